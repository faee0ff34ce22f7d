// Requires the daemon in its planned version, and the other software that it depends on.
//
// The keys of `failures` are outcomes of the host's test.
//
// A `layout` describes how a packaging installs the daemon, and `layout.installed` names its executable or JAR. The packaging
// `custom` has `layout.launch` instead: the cluster file gives the executable or the class path, which `launchOf` returns.
import { compareVersions } from "../../compiler/catalog/version.ts";
import { fillPath, prefixOf } from "../../compiler/generate/placeholders.ts";
import { softwareMissing, versionMismatch } from "./codes.ts";
import { settingOf, type Member, type Origin } from "../../compiler/model/cluster.ts";
import { applies } from "../../compiler/model/conditions.ts";
import { defaultSearchPath, generatedEnvironmentOf } from "../../compiler/model/java/java-environment.ts";
import { launchOf } from "../../compiler/model/launch.ts";
import { effectiveText } from "../../compiler/model/member-settings.ts";
import { isUnpackaged } from "../../compiler/model/recommended-version.ts";
import { daemonTitle } from "../../compiler/model/role-title.ts";
import { jvmArguments } from "../../compiler/model/service-settings.ts";
import { settingSpan } from "../../compiler/model/spans.ts";
import { listOf } from "../../compiler/catalog/condition.ts";
import type { DependencyFacts } from "../../compiler/targets/target.ts";
import type { Span } from "../../compiler/text/source.ts";
import {
  errorIf,
  softwareFailure,
  type DaemonPackages,
  type Failure,
  type ServiceContext,
  type ServiceRequirement,
  type Software,
} from "./requirement.ts";
import { revealOutline } from "../../support/secret.ts";
import { daemonSoftware, namedPackages } from "../../compiler/model/software.ts";
import { hasPackageSource } from "./packages.ts";
import { withoutSuffix } from "../../readers/records/version-suffix.ts";

export function softwareRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { member, layout } = context;
  const dependencies = [...member.role.target.dependencies, ...(layout.dependencies ?? [])];
  return [
    ...executablesOf(context).map((path) => executableRequirement(path, context)),
    ...versionRequirements(context),
    ...packageRequirements(context),
    ...dependencies
      .filter((facts) => applies(facts, member))
      .flatMap((facts) => [...commandRequirement(facts, context), ...libraryRequirement(facts, context)]),
  ];
}

/**
 * The program that has to be installed for the service's command, such as /usr/bin/mesos-init-wrapper, if there is one.
 *
 * `generated` has the paths that mesosc writes, with the target of a link, or undefined for a file. A command that starts
 * with such a link runs its target, and one that starts with such a script runs its second word.
 */
function executablesOf({ service, layout, generated }: ServiceContext): readonly string[] {
  const [first, second] = service.command.slice(0, layout.service.command.length).map(String);
  const path = first !== undefined && generated.has(first) ? (generated.get(first) ?? second) : first;
  return path?.startsWith("/") === true && !generated.has(path) ? [path] : [];
}

function executableRequirement(path: string, context: ServiceContext): ServiceRequirement {
  const { user } = context.service;
  return {
    test: "access",
    arguments: [path, user, "execute"],
    claim: `${user} can run ${path}`,
    failures: {
      missing: notInstalled(`${path} doesn't exist`, context),
      denied: softwareFailure(
        softwareMissing,
        "error",
        `the user ${user} can't run ${path}`,
        "correct the permissions of the file and of the directories above it, and check for a `noexec` mount",
      ),
    },
    span: context.member.role.span,
  };
}

function notInstalled(message: string, context: ServiceContext, isCertain = true): Failure {
  const installs = isCertain ? daemonInstallation(context) : undefined;
  return { ...softwareFailure(softwareMissing, errorIf(isCertain), message, howToInstall(context)), installs };
}

/** What to install if the daemon is missing. */
export function daemonInstallation(context: ServiceContext): Software | undefined {
  const { tarball } = daemonSoftware(context.member);
  return tarball === undefined ? packageInstallation(context) : { tarball };
}

/**
 * Undefined unless a package or an install command provides the daemon. For an upgrade, a package only counts if its name pins
 * the planned version, because the package manager would otherwise install the newest one.
 */
function packageInstallation(context: ServiceContext, isUpgrade = false): Software | undefined {
  return hasPackageSource(context.member, isUpgrade) ? { daemon: daemonPackages(context, isUpgrade) } : undefined;
}

/**
 * For ZooKeeper's Debian package: `{ command: "", packages: ["zookeeper"], services: ["zookeeper"], isUpgrade: false }`. The
 * installation must not start these `services`. `switchedOff` are the package's other ones, such as `mesos-slave` on a master.
 */
export function daemonPackages({ member, service }: ServiceContext, isUpgrade = false): DaemonPackages {
  const { packages, command } = daemonSoftware(member);
  // This reveals any secret in the install command. `nodePreflight` then makes the file with these requirements private.
  return { command: revealOutline(command), packages, services: [service.name, ...service.switchedOff], isUpgrade };
}

function packageRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { cluster, member } = context;
  const span = settingSpan(member.software?.written.get("packages"), member.role);
  return (cluster.install === true ? namedPackages(member) : []).map((name) => {
    const missing = softwareFailure(softwareMissing, "error", `the package ${name} is not installed`, "install it");
    const failures = { missing: { ...missing, installs: packageInstallation(context) } };
    return { test: "package", arguments: [name], claim: `the package ${name} is installed`, failures, span };
  });
}

function howToInstall(context: ServiceContext): string {
  const { member, layout } = context;
  const [daemon, prefix] = [daemonTitle(member), prefixOf(context)];
  if (layout.isImage === true) return "install the container runtime";
  if (layout.launch !== undefined) return `install ${daemon}, or correct the path`;
  if (prefix !== undefined) return `unpack ${daemon} in ${prefix}, or set \`prefix\``;
  if (layout.unpublished === true || isUnpackaged(member, member.packaging, member.version))
    return `install your own build of ${daemon}, which has no maintained package for ${member.node.platform.title} (see docs/mesos/deploy.md), or set \`packaging\``;
  return `install the ${member.packaging} package of ${daemon}, or set \`packaging\``;
}

function versionRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { member, layout, service } = context;
  const { executable = launchOf(member)?.executable, jar } = layout.installed ?? {};
  const version = withoutSuffix(member.release);
  const common = { claim: `${daemonTitle(member)} is installed`, span: writtenSpan(member.versionOrigin, member) };
  const isUpgrade = isVerifiedUpgrade(context);
  const howToUpgrade =
    namedPackages(member).length > 0
      ? "pin its version in `software { packages }`"
      : "give the rollout an install command (see `mesosc explain software-missing`)";
  const alternative = isUpgrade ? howToUpgrade : "set the installed version in `versions`";
  const mismatch = softwareFailure(
    versionMismatch,
    errorIf(isUpgrade),
    `${member.role.target.title} {detail} is installed, not ${version}`,
    `install ${daemonTitle(member)}, or ${alternative}`,
  );
  const different = { ...mismatch, installs: packageInstallation(context, true) };
  // The executable is empty if `packaging = custom` requires one, but the cluster file doesn't give it.
  if (executable !== undefined && executable !== "") {
    const path = fillPath(executable, context);
    const broken = softwareFailure(softwareMissing, "error", `${path} doesn't run: {detail}`, "install its libraries");
    // The requirement for the command reports a missing executable.
    const missing = executablesOf(context).includes(path)
      ? {}
      : { missing: notInstalled(`${path} doesn't exist`, context) };
    const words = [path, service.user, version, variableOf(context, "LD_LIBRARY_PATH") ?? ""];
    return [{ ...common, test: "executable_version", arguments: words, failures: { ...missing, broken, different } }];
  }
  if (jar === undefined) {
    const classPathJars = jarsOnClassPath(member);
    return classPathJars.length === 0
      ? []
      : [{ ...common, test: "jar_version", arguments: [version, ...classPathJars], failures: { different } }];
  }
  const globs = jar.map((glob) => fillPath(glob, context));
  // Start scripts also search other places, and the JAR may have been renamed.
  const missing = notInstalled(`no file matches ${globs.join(" or ")}`, context, false);
  return [{ ...common, test: "jar_version", arguments: [version, ...globs], failures: { missing, different } }];
}

/** Globs for the daemon's own JAR, on a class path that the cluster file declares. */
function jarsOnClassPath(member: Member): readonly string[] {
  const { classpath = "", jar = "" } = launchOf(member) ?? {};
  const { program } = member.role.target;
  return (jar || classpath).split(":").flatMap((entry) => {
    if (entry.endsWith("/*")) return `${entry}${program}-[0-9]*.jar`;
    return new RegExp(`${program}-\\d[^/]*\\.jar$`).test(entry) ? entry : [];
  });
}

/** Whether the rollout changes the version, and fails if the service then reports a different one. */
function isVerifiedUpgrade({ member, deployed }: ServiceContext): boolean {
  // `asks` has the requests of `mesosc status`. One has to report the version, and not only on the leader (`of`).
  const isReported = member.role.target.status.asks.some(({ of, tells }) => !of && tells.release !== undefined);
  return isReported && withoutSuffix(deployed?.release ?? member.release) !== withoutSuffix(member.release);
}

/**
 * Requires a command that the daemon runs. Without Docker, an agent with that containerizer doesn't work, which is an error.
 *
 * With `onlyFor`, just one function fails, such as "unpacking an image" without gzip, which is a warning. It is an error again in
 * the cases of `requiredAtStart`, in which the daemon exits at its start. `service.needs` names the services that it depends on.
 */
function commandRequirement(facts: DependencyFacts, context: ServiceContext): readonly ServiceRequirement[] {
  const { member, service, layout } = context;
  if (facts.command === undefined) return [];
  const { title, onlyFor, requiredAtStart } = facts;
  const command = facts.command.map((word) =>
    word.replaceAll(/\{setting:([^{}]+)\}/g, (_, option: string) => effectiveText(member, option) ?? ""),
  );
  const [executable = ""] = command;
  // The init system starts the services that this one needs, so they may be stopped until then.
  const failed = softwareFailure(
    softwareMissing,
    errorIf(service.needs === undefined && onlyFor === undefined),
    `${title} doesn't respond: {detail}`,
    `install and start ${title}`,
  );
  // An image brings its own programs.
  const exits = requiredAtStart !== undefined && layout.isImage !== true && applies(requiredAtStart, member);
  const effect = exits ? `${service.name} exits at its start: ${onlyFor} requires it` : `${onlyFor} fails`;
  const message = `${executable} is not installed${onlyFor === undefined ? "" : `, so ${effect}`}`;
  // The requirement for the service's command reports a missing executable.
  const missing = executablesOf(context).includes(executable)
    ? {}
    : {
        missing: softwareFailure(softwareMissing, errorIf(exits || onlyFor === undefined), message, `install ${title}`),
      };
  const option = listOf(facts.when).find((condition) => condition.option !== undefined)?.option;
  return [
    {
      test: "command",
      arguments: [service.user, searchPathOf(context), ...command],
      claim: `${title} responds`,
      failures: { ...missing, failed },
      span: settingSpan(settingOf(member, option ?? ""), member.role),
    },
  ];
}

function libraryRequirement(facts: DependencyFacts, context: ServiceContext): readonly ServiceRequirement[] {
  const { member, service, layout } = context;
  const { title, library, bindings = "", variables = [] } = facts;
  if (library === undefined || layout.isImage === true) return [];
  const path = variables.map((name) => variableOf(context, name)).find((value) => value !== undefined);
  const oldest = (member.role.target.rollout.needs ?? [])
    .filter((need) => need.program === title && applies(need, member))
    .map(({ release }) => release)
    .toSorted(compareVersions)
    .at(-1);
  const property = "-Djava.library.path=";
  const directories = [
    variableOf(context, "LD_LIBRARY_PATH"),
    ...jvmArguments(member).map((word) =>
      String(word).startsWith(property) ? String(word).slice(property.length) : "",
    ),
  ];
  const [variable] = variables;
  const remedy = `install ${title}${variable === undefined ? "" : `, or set ${variable} in \`environment\` to its path`}`;
  const problem = (message: string, help: string): Failure => softwareFailure(softwareMissing, "error", message, help);
  return [
    {
      test: "library",
      arguments: [path ?? library, service.user, oldest ?? "0", directories.filter(Boolean).join(":"), bindings],
      claim: `${title} loads`,
      failures: {
        missing: problem(path === undefined ? `${library} is not installed` : `${path} doesn't exist`, remedy),
        broken: problem(`${path ?? library} doesn't load: {detail}`, `install the libraries that ${title} needs`),
        unbound: problem(
          `{detail} has no Java bindings, which ${daemonTitle(member)} requires`,
          `install a build of ${title} that has them (see docs/mesos/deploy.md); ClusterD's package doesn't`,
        ),
        old: problem(`${title} {detail} is too old for ${daemonTitle(member)}`, `install ${title} ${oldest} or newer`),
      },
      span: member.role.span,
    },
  ];
}

/** A variable of the service, unless it is a secret. */
export function variableOf({ member, service }: ServiceContext, name: string): string | undefined {
  const value =
    generatedEnvironmentOf(member).find((each) => each.name === name)?.text ??
    service.environment.find((each) => each.name === name)?.value;
  return typeof value === "string" && value !== "" ? value : undefined;
}

export function searchPathOf(context: ServiceContext): string {
  return variableOf(context, "PATH") ?? defaultSearchPath;
}

/** Where a value was written, or else the declaration of the role. */
export function writtenSpan(origin: Origin | undefined, { role }: Member): Span {
  return origin?.kind === "written" ? origin.span : role.span;
}
