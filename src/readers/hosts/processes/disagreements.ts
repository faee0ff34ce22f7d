// Finds where a daemon's start files disagree with its running process. The process wins, and each difference is a question.
//
// For example, one question is "Which port should Mesos master use", with the reason "…/mesos-master.service has 5050, but the
// running process has 5051. Imported what runs."
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isServerKey } from "../../../compiler/record/server-line.ts";
import { isJava } from "../syntax/command-words.ts";
import type { DaemonArguments, ConfiguredOption, ImportIssue } from "../daemon-arguments.ts";
import { isReadByDaemon } from "./launcher-variables.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { environmentOfProcess, wordsIn } from "./process-facts.ts";
import { readLimits } from "../init/service-limits.ts";
import { isSameOption } from "../daemon-record.ts";

/** Something other than an option or a variable. Its value is never secret. */
interface Property {
  /** Its form in a list of settings: `the user`. */
  readonly name: string;
  /** Its form in "Which … should ZooKeeper use": `user`. */
  readonly noun: string;
}

export const property = (noun: string, name = `the ${noun}`): Property => ({ name, noun });

/**
 * `subject` is the name of an option or a variable, or else a property. `configured` and `running` are undefined if it is
 * missing.
 */
export function disagreement(
  { target }: Pick<DaemonArguments, "target">,
  subject: string | Property,
  file: string,
  configured: string | undefined,
  running: string | undefined,
): ImportIssue {
  const { name, noun } = typeof subject === "string" ? { name: subject, noun: subject } : subject;
  // A value is shown only if it can't be a secret: a property, a number or the like, a data directory, or a server's address.
  const isPublic = /^(?:integer|number|port|boolean|duration|size)$/.test(target.options.get(name)?.type ?? "");
  const canShow =
    typeof subject !== "string" || isPublic || target.stateDirectories.includes(name) || isServerKey(name);
  const inFile = canShow ? (configured ?? "no value") : configured === undefined ? "no value" : "a value";
  const other = configured === undefined ? "a value" : "a different one";
  const inProcess = running === undefined ? "none" : canShow ? running : other;
  return {
    names: [name],
    file,
    reason: `${file} has ${inFile}, but the running process has ${inProcess}. Imported what runs.`,
    question: {
      ask: `Which ${noun} should ${target.title} use`,
      help: "If the file is right, make the same change in the cluster file.",
    },
  };
}

/** `service` is the daemon as its start files describe it, and `running` is the same daemon as its process shows it. */
export function disagreementsBetween(
  service: DaemonArguments,
  running: DaemonArguments,
  files: NodeFiles,
): readonly ImportIssue[] {
  // A setting that already has a question gets no second one. Either its value in the start files is unknown, or the daemon has
  // reported a value that contradicts its file.
  const asked = [...service.importIssues, ...running.importIssues].filter(({ question }) => question !== undefined);
  const names = new Set(asked.flatMap((each) => each.names));
  const all = [
    ...inOptions(service, running),
    ...inJvm(service, running, files),
    ...inVariables(service, running, files),
    ...inService(service, running, files),
  ];
  return all.filter((each) => !each.names.some((name) => names.has(name)));
}

function* inOptions(service: DaemonArguments, running: DaemonArguments): Iterable<ImportIssue> {
  const { definedIn, options } = service;
  // Start scripts turn variables such as ZOO_LOG4J_PROP into options in their own ways, so only one side may have such an option.
  // The layout lists these variables. If one stands for an option, its `instead` starts with that name, as `log_dir = …` does.
  const fromVariables = new Set(service.layout.reservedVariables?.map(({ instead = "" }) => /^\w+/.exec(instead)?.[0]));
  const isImplicit = (name: string, { text }: ConfiguredOption): boolean => {
    const defaults = service.target.options.get(name)?.default ?? [];
    return fromVariables.has(name) || (defaults.length > 0 && defaults.every(({ value }) => String(value) === text));
  };
  const textOf = (option: ConfiguredOption | undefined): string | undefined => option && (option.text ?? "true");
  for (const [name, configured] of options) {
    const given = running.options.get(name);
    const differs =
      given === undefined ? !isImplicit(name, configured) : !isSameOption(service.target, name, configured, given);
    if (differs) yield disagreement(service, name, configured.file, textOf(configured), textOf(given));
  }
  if (definedIn === undefined || !isFullyKnown(service)) return;
  for (const [name, given] of running.options) {
    if (!options.has(name) && !isImplicit(name, given))
      yield disagreement(service, name, definedIn, undefined, textOf(given));
  }
}

/**
 * Whether a setting that the start files lack is certainly absent from them. That requires the service's definition, all files
 * that it reads, and no value that only the host can compute. A container's image can add settings, and so can the start script
 * of a packaging that only resembles the installed one (not `fitsExactly`).
 */
function isFullyKnown({ definedIn, container, importIssues, missing, fitsExactly }: DaemonArguments): boolean {
  const isComputed = importIssues.some(({ cause, question }) => cause === "unknown" && question !== undefined);
  return definedIn !== undefined && container === undefined && fitsExactly && missing.length === 0 && !isComputed;
}

function* inJvm(service: DaemonArguments, running: DaemonArguments, files: NodeFiles): Iterable<ImportIssue> {
  if (running.process === undefined) return;
  const command = wordsIn(running.process, files);
  // With `java @FILE`, the command line doesn't show all arguments.
  if (command.some((word) => word.startsWith("@"))) return;
  const about = (words: readonly string[], reason: string): ImportIssue => {
    // A value can be a password.
    const names = words.map((word) => word.replace(/=.*/s, ""));
    const question = {
      ask: `Should ${service.target.title} run with ${formatList(names)}`,
      help: "If the files are right, make the same change in `jvm { }`.",
    };
    return { names, file: service.definedIn ?? service.service, reason: `${reason} Imported what runs.`, question };
  };
  const notRunning = service.jvm.filter((word) => !command.includes(word));
  if (notRunning.length > 0) yield about(notRunning, "Its start files have this, but the running process doesn't.");

  // Another packaging has other start scripts, whose additions can't be distinguished from the owner's options.
  if (!isFullyKnown(service) || service.packaging !== running.packaging) return;
  const keyOf = (word: string): string => /^-X(?:m[nsx]|ss)/.exec(word)?.[0] ?? word.replace(/=.*/s, "");
  const configured = new Set(service.jvm.map(keyOf));
  const ofScript = running.layout.scriptJvmOptions?.flatMap(({ options = [] }) => options) ?? [];
  const notWritten = running.jvm.filter((word) => !configured.has(keyOf(word)) && !ofScript.includes(word));
  if (notWritten.length > 0) yield about(notWritten, "The running process has this, but its start files don't.");
}

function* inVariables(service: DaemonArguments, running: DaemonArguments, files: NodeFiles): Iterable<ImportIssue> {
  if (running.process === undefined) return;
  const { target, layout, definedIn: file = service.service } = service;
  const actual = environmentOfProcess(running.process, files);
  const missing: string[] = [];
  for (const [name, configured] of service.environment) {
    const value = running.environment.get(name);
    if (value !== undefined) {
      if (value !== configured) yield disagreement(service, name, file, configured, value);
      continue;
    }
    // A variable that only configures the start script doesn't have to be exported. `startWords` are the JVM arguments that the
    // script adds, with the variables that it uses for them.
    const isForScript =
      name.startsWith("JAVA") ||
      name === layout.service.disablesJmx?.variable ||
      layout.startWords?.some((word) => word.includes(name)) === true;
    if (isForScript || actual.has(name)) continue;
    if (isReadByDaemon(service, name)) yield disagreement(service, name, file, configured, undefined);
    else missing.push(name);
  }
  // An entry without names is never reported.
  yield { names: missing, file, reason: `${target.title} is running without the variable ${formatList(missing)}` };

  if (!isFullyKnown(service)) return;
  for (const [name, value] of running.environment) {
    // Start scripts export variables of their own, but not these.
    const isSetting = target.variables.some(({ known }) => known.has(name));
    if (isSetting && !service.environment.has(name)) yield disagreement(service, name, file, undefined, value);
  }
}

function* inService(service: DaemonArguments, running: DaemonArguments, files: NodeFiles): Iterable<ImportIssue> {
  const { definedIn: file = service.service, user = "root", container } = service;
  const configured = readLimits(service.serviceSettings);
  const isJvm = isJava(wordsIn(running.process ?? "", files)[0] ?? "");
  for (const [name, value] of Object.entries(readLimits(running.serviceSettings))) {
    if (configured[name] === undefined || configured[name] === value) continue;
    // A script may have set only the soft limit, which the JVM has raised.
    const isRaised =
      name === "open_files" && isJvm && service.init !== "systemd" && Number(value) > Number(configured[name]);
    if (!isRaised)
      yield disagreement(
        service,
        name === "open_files" ? property(name, name) : property(name),
        file,
        configured[name],
        value,
      );
  }
  // A script can switch from root to another user in ways that aren't recognized.
  if (!/^(?:root|\d+)$/.test(user) && running.user !== undefined && running.user !== user)
    yield disagreement(service, property("user"), file, user, running.user);
  if (container !== undefined && running.container !== undefined && container.image !== running.container.image)
    yield disagreement(service, property("image"), file, container.image, running.container.image);
}
