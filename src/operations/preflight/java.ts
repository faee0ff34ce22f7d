// Requires a supported Java that accepts the service's JVM options.
import { javaCommand } from "../../compiler/generate/load-check.ts";
import { javaMismatch, jvmOptionRejected, softwareMissing } from "./codes.ts";
import type { Member } from "../../compiler/model/cluster.ts";
import { formatJavaRange, supportedJava } from "../../compiler/model/java/java-runtime.ts";
import { launchOf, launchSetting, type LaunchName } from "../../compiler/model/launch.ts";
import { daemonTitle } from "../../compiler/model/role-title.ts";
import { wordsIn } from "../../compiler/model/java/jvm-words.ts";
import { jvmArguments } from "../../compiler/model/service-settings.ts";
import { settingSpan } from "../../compiler/model/spans.ts";
import type { Span } from "../../compiler/text/source.ts";
import { accessRequirement, type Access } from "./paths.ts";
import { errorIf, softwareFailure, type Failure, type ServiceContext, type ServiceRequirement } from "./requirement.ts";
import { daemonInstallation, searchPathOf } from "./software.ts";
import { javaPackageOf } from "./packages.ts";

export function javaRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { member, layout, service } = context;
  const supported = supportedJava(member.role.target, member.version);
  if (layout.isImage === true || (supported === undefined && member.jvm.size === 0)) return [];
  const java = javaCommand(context);
  const range = supported === undefined ? "Java" : formatJavaRange(supported);
  const remedy = `install ${range}, or set \`jvm { home = … }\` to its directory`;
  const problem = (message: string, help = remedy): Failure => softwareFailure(softwareMissing, "error", message, help);
  const javaPackage = javaPackageOf(member);
  const selection = [java, searchPathOf(context), service.user];
  const version: ServiceRequirement = {
    test: "java",
    arguments: [...selection, String(supported?.oldest ?? 0), String(supported?.newest ?? "")],
    claim: `${java} is ${range}`,
    failures: {
      missing: {
        ...problem(java.startsWith("/") ? `${java} doesn't exist` : "there is no `java` on the service's PATH"),
        installs: javaPackage === undefined ? undefined : { package: javaPackage },
      },
      denied: problem(`the user ${service.user} can't run {detail}`, "correct the permissions of its directories"),
      broken: problem(`${java} doesn't run: {detail}`),
      unsupported: softwareFailure(
        javaMismatch,
        errorIf(supported?.newest === undefined || !addsClasses(context)),
        `${daemonTitle(member)} requires ${range}, but ${java} is Java {detail}`,
        remedy,
      ),
    },
    span: settingSpan(member.jvm.get("home"), member.role),
  };
  return [version, ...optionRequirements(selection, context), ...launchRequirements(context)];
}

/** The cluster file may supply the classes that a newer Java lacks. */
function addsClasses({ member }: ServiceContext): boolean {
  const pattern = /^(?:--add-modules|-Xbootclasspath|--class-path|-classpath$|-cp$)/;
  const words = [...jvmArguments(member), ...wordsInEnvironment(member)];
  return Boolean(launchOf(member)?.classpath) || words.some((word) => pattern.test(String(word)));
}

/** Java and its start scripts read options from several variables. */
function wordsInEnvironment({ environment }: Member): readonly string[] {
  return environment.flatMap(({ text }) => wordsIn(text)).filter((word) => typeof word === "string");
}

/** The class path, JAR and working directory that the cluster file declares. */
function launchRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { member, service } = context;
  const { classpath, jar, main_class: main = "", working_directory: directory = "/" } = launchOf(member) ?? {};
  const spanOf = (name: LaunchName): Span => settingSpan(launchSetting(member, name), member.role);
  const required = (path: string, name: LaunchName, access: Access): readonly ServiceRequirement[] =>
    accessRequirement({ path, span: spanOf(name), isCertain: true }, context, access);
  const paths = [
    ...(directory === "/" ? [] : required(directory, "working_directory", "enter")),
    ...(jar ? required(jar, "jar", "read").map((each) => installedWithDaemon(each, context)) : []),
  ];
  if (jar || !classpath) return paths;
  const remedy = `install ${daemonTitle(member)}, or correct \`jvm { classpath }\``;
  const problem = (isCertain: boolean, message: string): Failure =>
    softwareFailure(softwareMissing, errorIf(isCertain), message, remedy);
  // Java skips missing entries, and the class paths of start scripts have some. A JAR's manifest can add more.
  const failures = {
    empty: {
      ...problem(true, `the class path has no JAR file that ${service.user} can read`),
      installs: daemonInstallation(context),
    },
    "no-class": problem(false, `no entry of the class path has ${main}`),
    "no-jar": problem(false, `{detail} is on the class path, but ${service.user} can't read it or it doesn't exist`),
  };
  const words = [service.user, `${main.replaceAll(".", "/")}.class`, ...classpath.split(":")];
  const claim = `the class path has ${main}`;
  return [...paths, { test: "class_path", arguments: words, claim, failures, span: spanOf("classpath") }];
}

function installedWithDaemon(requirement: ServiceRequirement, context: ServiceContext): ServiceRequirement {
  const { missing, ...others } = requirement.failures;
  if (missing === undefined) return requirement;
  return { ...requirement, failures: { ...others, missing: { ...missing, installs: daemonInstallation(context) } } };
}

/** `selection` are the arguments that select the Java and its user. */
function optionRequirements(selection: readonly string[], context: ServiceContext): readonly ServiceRequirement[] {
  const { member } = context;
  const words = jvmArguments(member).filter((word) => typeof word === "string");
  const span = settingSpan(member.jvm.get("options"), member.role);
  // Java exits if an agent or a file with more options is missing.
  const paths = words.flatMap((word) => /^(?:-javaagent:|-agentpath:|@)(\/[^=\s]+)/.exec(word)?.[1] ?? []);
  const files = paths.flatMap((path) => accessRequirement({ path, span, isCertain: true }, context));
  const options = trialOptions(words);
  if (options.length === 0) return files;
  // These flags make Java accept other options, and a file with more options can contain them too.
  const others = wordsInEnvironment(member);
  const unlocking = others.filter((word) => /^-XX:\+(?:Unlock\w+|IgnoreUnrecognizedVMOptions)$/.test(word));
  const hasFile = [...words, ...others].some((word) => /^(?:@|-XX:(?:Flags|VMOptionsFile)=)/.test(word));
  const rejected = softwareFailure(
    jvmOptionRejected,
    errorIf(!hasFile),
    "Java rejects the JVM options: {detail}",
    "correct `jvm { options }`, or select a different Java with `jvm { home = … }`",
  );
  const claim = "Java accepts the JVM options";
  return [
    ...files,
    { test: "jvm_options", arguments: [...selection, ...unlocking, ...options], claim, failures: { rejected }, span },
  ];
}

/** Sizes that would make the trial allocate memory. Every Java accepts them if they are well-formed. */
const memorySize = /^(?:-Xm[nsx]|-XX:(?:(?:Initial|Min|Max|SoftMax)HeapSize|(?:Max)?NewSize|OldSize)=)\d+[kmgt]?$/i;

/** Flags that write files, open ports, wait, or commit memory. Turned off, they still show whether Java has them. */
const intrusiveFlag =
  /^-XX:\+(?=\w*(?:Log|Dump|PauseAt|Attach|Perf|PreTouch|(?:Large|Huge)Pages|UseSHM|HugeTLB|FlightRec|Management|Archive|CRaC|ShowMessageBox))/;

/** Options whose value can't be a path, a command or an address. */
const harmless = [
  /^-XX:[+-]\w+$/,
  /^-XX:(?!\w*FlightRec)\w+=[\d.]+[a-z]{0,2}$/i,
  /^-X(?!run|debug$|prof$)[a-z]+[\d.]*[a-z]{0,2}$/i,
  /^--(?:add-(?:opens|exports|reads)|illegal-access)=\S+$/,
  /^-(?!jar$|cp$|classpath$|[mp]$|[DX])[a-zA-Z]\w*$/,
];

/**
 * Selects the JVM options that can be tried on a host, next to the running service, without side effects.
 * Omits properties, agents, and other options that name a file or run a command.
 */
export function trialOptions(words: readonly string[]): readonly string[] {
  return words.flatMap((word, index) => {
    if (memorySize.test(word)) return [];
    if (/^-Xlog(?::|$)/.test(word)) return "-Xlog:disable";
    const joined = word.startsWith("--") && !word.includes("=") ? `${word}=${words[index + 1] ?? ""}` : word;
    return harmless.some((pattern) => pattern.test(joined)) ? joined.replace(intrusiveFlag, "-XX:-") : [];
  });
}
