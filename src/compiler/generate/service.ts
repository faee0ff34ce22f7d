// How a member runs as a service: the manifest's facts, overridden by the cluster file's `service` section.
import { listOf, type Condition } from "../catalog/condition.ts";
import { settingOf } from "../model/cluster.ts";
import { applies, meets } from "../model/conditions.ts";
import { convertedKeystoreOf } from "../model/tls/converted-keystore.ts";
import { generatedEnvironmentOf } from "../model/java/java-environment.ts";
import { effectiveText } from "../model/member-settings.ts";
import { isOnCommandLine } from "../model/secret-settings.ts";
import { limitsOf } from "../model/service-settings.ts";
import { createsUser, serviceUser } from "../model/service-user.ts";
import { isSystemDirectory, isWithin, normalizePath, stateDirectoriesOf } from "../model/state-directories.ts";
import { joinTexts, Secret, type Text } from "../../support/secret.ts";
import type { ArgumentFacts, LayoutFacts } from "../targets/target.ts";
import { argumentsOf, type Argument } from "./arguments.ts";
import type { Installation } from "./installation.ts";
import { fillPath, fillPlaceholders, placeholdersKnown } from "./placeholders.ts";
import type { Service } from "./tree.ts";
import { unitLinesOf } from "./unit-lines.ts";
import { defaultVariable } from "../model/default-variables.ts";

/** `after` names the services of the node that start before this one. `onNode` has all daemons of the node. */
export function serviceOf(
  installation: Installation,
  after: readonly string[],
  onNode: readonly Installation[] = [installation],
): Service {
  const { member, layout } = installation;
  const facts = layout.service;
  const fill = (text: string): string => fillPlaceholders(text, installation);
  const variables = generatedEnvironmentOf(member);
  // The service sets the variables itself, unless one of the daemon's files does.
  const inService = variables.length === 0 || hasFileWith(layout, "environment") ? [] : variables;
  // These include `JAVA_HOME` and `PATH`, and replace the packaging's default variables.
  const overridden = new Set(variables.map(({ name }) => name));
  // A word or a default variable is optional if its placeholder can lack a value: `LIBPROCESS_IP: "{ipv4}"` is omitted on a node
  // without an IPv4 address.
  const command = facts.command.filter((word) => placeholdersKnown(word, installation)).map(fill);
  const daemonArguments = argumentsOf(installation, (setting) => isOnCommandLine(installation, setting));
  const { defaults = {}, form } = facts.arguments ?? {};
  const unset = Object.entries(defaults).filter(([name]) => settingOf(member, name) === undefined);
  const state = stateDirectoriesOf(member).map(({ base, below }) => base + below);
  const logs = closedDirectories(installation, onNode);
  const service: Service = {
    name: facts.name,
    description: fill(facts.description),
    role: member.role.kind === member.role.name ? member.role.kind : `${member.role.kind} ${member.role.name}`,
    command: [
      ...command,
      ...daemonArguments.flatMap((argument) => wordsOf(argument, form)),
      ...unset.flatMap(([name, text]) => wordsOf({ name, text: fill(text) }, form)),
    ],
    environment: [
      ...Object.entries(facts.environment ?? {})
        .filter(([name]) => !overridden.has(name) && defaultVariable(member, name) !== undefined)
        .filter(([, value]) => placeholdersKnown(value, installation))
        .map(([name, value]) => ({ name, value: fill(value) })),
      ...inService.map(({ name, text }) => ({ name, value: text })),
    ],
    environmentFile: facts.environmentFile === undefined ? undefined : fill(facts.environmentFile),
    user: serviceUser(member, layout),
    ...(createsUser(member, layout) && { createsUser: true }),
    workingDirectory: facts.workingDirectory === undefined ? undefined : fill(facts.workingDirectory),
    directories: [
      ...(facts.directories ?? []).flatMap((entry) => directory(entry, installation)),
      // The daemon writes new files next to the old ones.
      ...rewrittenFiles(installation).map((path) => path.replace(/\/[^/]*$/, "")),
      ...requiredCgroups(installation),
    ],
    ...(logs.length > 0 && { logDirectories: logs }),
    ...(convertedKeystoreOf(member) && { buildsKeystore: true }),
    stateDirectories: state.length === 0 ? undefined : [...new Set(state)],
    after,
    // Services of the host that must start first, such as `docker`.
    needs: facts.needs,
    kill: facts.kill ?? "group",
    successStatus: facts.successStatus ?? [],
    // The package's other services, which must not run unless the cluster file assigns them to this node.
    switchedOff: layout.switchedOff ?? [],
    secret: [...daemonArguments, ...inService].some(({ text }) => text instanceof Secret),
    ...limitsOf(member),
  };
  const unitLines = unitLinesOf(member, service);
  return unitLines.length === 0 ? service : { ...service, unitLines };
}

/**
 * The log directories to close to other users. Omits those that other users must be able to enter: a system directory, a
 * directory with data, such as the sandboxes of an agent's tasks, and the parent of a directory that a service of the node uses.
 */
function closedDirectories(installation: Installation, onNode: readonly Installation[]): readonly string[] {
  const own = logDirectoriesOf(installation);
  if (own.length === 0) return [];
  const logs = onNode.flatMap((each) => (each === installation ? own : logDirectoriesOf(each)));
  const data = onNode.flatMap(dataDirectoriesOf);
  const isShared = (path: string): boolean =>
    isSystemDirectory(path) ||
    data.some((other) => isWithin(other, path)) ||
    logs.some((other) => other !== path && isWithin(other, path));
  return [...new Set(own)].filter((path) => !isShared(path));
}

function logDirectoriesOf(installation: Installation): readonly string[] {
  return pathsOf(installation.member.role.target.logDirectories, installation);
}

function dataDirectoriesOf(installation: Installation): readonly string[] {
  const { member, layout } = installation;
  const isDataOption = (entry: string): boolean =>
    !entry.startsWith("/") && !member.role.target.logDirectories.includes(entry);
  return pathsOf((layout.service.directories ?? []).filter(isDataOption), installation);
}

function pathsOf(entries: readonly string[], installation: Installation): readonly string[] {
  return entries.flatMap((entry) => directory(entry, installation)).map(normalizePath);
}

/**
 * The cgroups that the daemon requires, but doesn't create, such as the one that an agent's `cgroups_root` names. A cgroup is
 * created by making its directory. `option` has its name, and `unless` lists the settings that make it unnecessary, such as
 * `launcher = posix`.
 */
function requiredCgroups({ member }: Installation): readonly string[] {
  // `applies` is false if an `unless` is unknown, as the default of `launcher` is. In that case, the cgroup may still be needed.
  const isKnownToHold = (condition: Condition): boolean => meets(member, condition) === true;
  return member.role.target.requiredCgroups
    .filter(({ unless, ...facts }) => applies(facts, member) && !listOf(unless).some(isKnownToHold))
    .map(({ option }) => `/sys/fs/cgroup/${effectiveText(member, option) ?? ""}`);
}

/** The files that the daemon rewrites at runtime, so that they differ from the generated ones. */
export function rewrittenFiles(installation: Installation): readonly string[] {
  const { member, layout } = installation;
  const { rewrites } = member.role.target.rollout;
  if (rewrites === undefined || !applies(rewrites, member)) return [];
  return layout.files
    .filter(({ path, template }) => path.endsWith(`/${rewrites.file}`) || template === rewrites.file)
    .map(({ path }) => fillPath(path, installation));
}

/**
 * Whether a source of values is written to one of the daemon's own files. A file's `view` maps its template's variables to such
 * sources: a file with `view: { jvm: "jvm.arguments", environment: "environment" }` has the source `environment`.
 */
export function hasFileWith({ files }: LayoutFacts, source: string): boolean {
  return files.some(({ view = {} }) => Object.values(view).includes(source));
}

function wordsOf({ name, text }: Pick<Argument, "name" | "text">, form: ArgumentFacts["form"]): readonly Text[] {
  if (text === undefined) return [`--${name}`];
  return form === "--name=value" ? [joinTexts([`--${name}=`, text])] : [`--${name}`, text];
}

/**
 * The directory to create. `entry` is a path, or names the option that has one: `dataDir`, `setting:dataDir` or
 * `{setting:dataDir}`.
 */
function directory(entry: string, installation: Installation): string[] {
  if (entry.startsWith("/"))
    return placeholdersKnown(entry, installation) ? [fillPlaceholders(entry, installation)] : [];
  const text = settingOf(installation.member, entry.replace(/^\{?setting:|\}$/g, ""))?.text;
  return text?.startsWith("/") === true ? [text] : [];
}
