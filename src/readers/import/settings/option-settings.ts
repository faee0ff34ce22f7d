// Converts a daemon's options to settings: plain values, secrets, files and ensemble paths.
import type { Option } from "../../../compiler/catalog/option.ts";
import { readText } from "../../../compiler/catalog/types.ts";
import { splitZkUrl } from "../../../compiler/catalog/zk-url.ts";
import type { Ensemble, Member } from "../../../compiler/model/cluster.ts";
import { optionKey } from "../../../compiler/link/values/language-settings.ts";
import { hasUnsafeDefault } from "../../../compiler/model/conditions.ts";
import { isSameValue, withHosts, type HostName } from "../../records/compare-values.ts";
import type { RecordValue } from "../../../compiler/record/record.ts";
import { isServerKey } from "../../../compiler/record/server-line.ts";
import { isServerList, optionValue } from "../../../compiler/record/value.ts";
import type { NewValue } from "../../../compiler/syntax/literal-value.ts";
import { memoizeByText } from "../../../support/memoize.ts";
import { Secret } from "../../../support/secret.ts";
import { mentionsPassword } from "../../../support/plain-passwords.ts";
import { resolveOption, type ResolvedOption } from "../../hosts/resolve-option.ts";
import { givenValue } from "../../hosts/daemon-record.ts";
import { isAssumed, replacementsOf } from "../../../compiler/targets/defaults.ts";
import { withoutPort } from "../nodes/host-names.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import type { ExtractedFiles } from "./extracted-files.ts";
import { listOf, settingsFor, stringOf, type SettingEntry } from "./setting-values.ts";
import { toWordOrString, wordOf } from "../../../formatter/write-value.ts";

export interface OptionContext {
  readonly ensembles: readonly Ensemble[];
  /** Returns the name or address that the cluster file uses for a host in a connection string. */
  readonly hostName: HostName;
  readonly files: ExtractedFiles;
  /** Reports an option that can't be imported. */
  readonly reportSkipped: (file: string, reason: string, lines?: readonly number[]) => void;
}

/** A NUL, or the replacement character for bytes that aren't UTF-8. */
const binaryCharacter = /[\0\uFFFD]/;

/**
 * `member` is the same daemon in a draft of the cluster file that doesn't set these options yet, so it has the values that
 * mesosc would choose. An option with such a value needs no setting.
 */
export function* convertOptions(
  daemon: ImportedDaemon,
  member: Member,
  context: OptionContext,
  isWanted: (key: string) => boolean,
): Iterable<SettingEntry> {
  const { target, options, secrets, version = member.version } = daemon;
  for (const [name, given] of options) {
    if (binaryCharacter.test(given.text ?? "")) {
      context.reportSkipped(given.file, "the value isn't valid text");
      continue;
    }
    if (given.assumed === null) continue;
    const resolved = resolveOption(target, version, name, given.assumed ? { ...given, text: given.assumed } : given);
    if (resolved === undefined) {
      context.reportSkipped(given.file, `${target.title} ${version} has no option ${name}`, daemon.lines.get(name));
      continue;
    }
    const key = optionKey(target, resolved.option.name);
    if (isWanted(key)) yield* convertOption(key, resolved, secrets.has(name), member, context);
  }
}

/** `isPrivate` is true if the option comes from a file that only its owner can read. */
function convertOption(
  key: string,
  resolved: ResolvedOption,
  isPrivate: boolean,
  member: Member,
  context: OptionContext,
): readonly SettingEntry[] {
  const { option, text = "true", content } = resolved;
  // The name in `secrets/` or `files/`, if the value is extracted from the cluster file.
  const fileName = `${member.role.name}-${option.name}`;
  // An invalid value is written unchanged, so that import asks the user to correct it.
  if (content === undefined && !isValid(option, text)) {
    const isSecret = isPrivate || givenValue(resolved) instanceof Secret;
    return [[key, isSecret ? context.files.addSecret(fileName, text) : toWordOrString(text)]];
  }
  if (followsFromRoles(option)) return [];
  const configured = withHosts(givenValue(resolved), context.hostName);
  if (isRedundant(option, configured, member, context.hostName)) return [];

  if (content !== undefined) return [[key, convertContent(option, content, isPrivate, fileName, context.files)]];
  // The contents of a file can be secret, but its path isn't.
  if (hasSecret(configured) && !isFilePath(option, text))
    return [[key, toReferenceWithCredentials(option, text, context) ?? extractSecret(text, fileName, context)]];
  const ensemblePath = toEnsemblePath(text, context);
  return ensemblePath === undefined ? settingsFor(option, key, text) : [[key, ensemblePath]];
}

/** Whether the cluster file has the same effect without a setting for the option. */
function isRedundant(option: Option, configured: RecordValue, member: Member, hostName: HostName): boolean {
  const draftValue = optionValue(member, option.name);
  if (draftValue === undefined || hasUnsafeDefault(option.facts, member)) return false;
  if (member.role.members.length > 1 && isAssumed(member.role.target, option.name)) return false;
  return isSameValue(configured, withHosts(draftValue, hostName)) === true && !disablesDerivation(option, member);
}

/** For example, setting `hostname_lookup`, even to its default, stops mesosc from deriving `hostname`. */
function disablesDerivation({ name }: Option, { role: { target } }: Member): boolean {
  return Object.keys(target.derived).some((derived) => replacementsOf(target, derived).includes(name));
}

/** Cached, because most nodes have the same values. */
const isValid = memoizeByText((option: Option, text) => readText(text, option) !== undefined);

/** Whether the option is derived from the roles, like an ensemble's server list. */
function followsFromRoles({ name, facts: { managed } }: Option): boolean {
  return managed !== undefined && (managed.follows !== undefined || isServerKey(name));
}

function hasSecret(value: RecordValue): boolean {
  return value instanceof Secret || (isServerList(value) && value.login !== undefined);
}

/** Converts the contents of the file that an option references. */
function convertContent(
  option: Option,
  content: string,
  isPrivate: boolean,
  fileName: string,
  files: ExtractedFiles,
): NewValue {
  const hosts = option.type === "whitelist" ? content.match(/\S+/g) : null;
  if (hosts !== null) return listOf(hosts);
  const isConfiguration = option.type === "path" && option.facts.certificates === undefined;
  // The file is already readable by other users, and contains no passwords.
  const isPublic = isConfiguration && !isPrivate && !mentionsPassword(content);
  return isPublic ? files.addFile(fileName, content) : files.addSecret(fileName, content);
}

const absolutePathOrFileUrl = /^(?:file:\/\/)?\//;

function isFilePath(option: Option, text: string): boolean {
  return option.type !== "string" && absolutePathOrFileUrl.test(text);
}

/** Moves the text to a file in `secrets/`, and returns the reference to that file. */
function extractSecret(text: string, fileName: string, context: OptionContext): NewValue {
  const { servers = [] } = splitZkUrl(text) ?? {};
  const isEnsembleUrl = findEnsemble(servers, context) !== undefined;
  return context.files.addSecret(fileName, isEnsembleUrl ? renameServers(text, context) : text);
}

/** Converts `zk://a:2181,b:2181/mesos` to `main/mesos`, if `a` and `b` are the servers of the ensemble `main`. */
function toEnsemblePath(text: string, context: OptionContext): NewValue | undefined {
  const { credentials, servers = [], path = "" } = splitZkUrl(text) ?? {};
  const ensemble = findEnsemble(servers, context);
  if (ensemble === undefined || credentials !== undefined || path === "") return undefined;
  return wordOf(`${ensemble.name}${path}`);
}

/** Converts `zk://mesos:hunter2@a:2181,b:2181/mesos` to `"mesos:${zk_password}@main/mesos"`, and extracts the password. */
function toReferenceWithCredentials({ type }: Option, text: string, context: OptionContext): NewValue | undefined {
  const { credentials = "", servers = [], path = "" } = splitZkUrl(text) ?? {};
  const [, user, password] = /^([\w.-]+):(\S+)$/.exec(credentials) ?? [];
  const ensemble = findEnsemble(servers, context);
  if (ensemble === undefined || user === undefined || password === undefined) return undefined;
  if ((type !== "zk" && type !== "master") || !/^[^:,@]+$/.test(path)) return undefined;
  // A URL with another port or a repeated server stays as it is, so that the checks report the mistake.
  const ports = ensemble.servers.map(({ clientPort }) => `:${clientPort}`);
  if (servers.length !== ports.length || !servers.every((server) => ports.some((port) => server.endsWith(port))))
    return undefined;
  const variable = context.files.addSecretVariable("zk-password", password);
  return stringOf([{ kind: "text", text: `${user}:` }, variable, { kind: "text", text: `@${ensemble.name}${path}` }]);
}

/** The ensemble that has exactly these servers. */
function findEnsemble(servers: readonly string[], { ensembles, hostName }: OptionContext): Ensemble | undefined {
  const used = new Set(servers.map((server) => hostName(withoutPort(server))));
  return ensembles.find((ensemble) => {
    const ensembleHosts = new Set(ensemble.servers.map(({ clientHost }) => hostName(clientHost)));
    return used.size === ensembleHosts.size && used.isSubsetOf(ensembleHosts);
  });
}

const hostBeforePort = /[\w.-]+(?=:\d)/g;

/** Rewrites a ZooKeeper URL with credentials to use the cluster file's names for the servers. */
function renameServers(url: string, { hostName }: OptionContext): string {
  const start = url.lastIndexOf("@") + 1;
  const list = url.slice(start).replaceAll(hostBeforePort, (host) => hostName(host));
  return url.slice(0, start) + list;
}
