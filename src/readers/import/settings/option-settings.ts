// Converts a daemon's options to settings: plain values, secrets, files and ensemble paths.
import type { Option } from "../../../compiler/catalog/option.ts";
import { readText } from "../../../compiler/catalog/types.ts";
import { splitZkUrl } from "../../../compiler/catalog/zk-url.ts";
import type { Ensemble, Member } from "../../../compiler/model/cluster.ts";
import { isSameValue, withHosts, type HostName } from "../../records/compare.ts";
import type { RecordValue } from "../../../compiler/record/record.ts";
import { isServerKey } from "../../../compiler/record/server-line.ts";
import { isServerList, optionValue } from "../../../compiler/record/value.ts";
import type { NewValue } from "../../../compiler/syntax/literal-value.ts";
import { memoizeByText } from "../../../support/memoize.ts";
import { Secret } from "../../../support/secret.ts";
import { mentionsPassword } from "../../../support/plain-passwords.ts";
import { resolveOption, type ResolvedOption } from "../../hosts/given-option.ts";
import { givenValue } from "../../hosts/daemon-record.ts";
import { replacementsOf } from "../../../compiler/targets/defaults.ts";
import { withoutPort } from "../nodes/host-names.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import type { ExtractedFiles } from "./extracted-files.ts";
import { listOf, settingsFor, type Setting } from "./setting-values.ts";
import { toWordOrString, wordOf } from "../../../formatter/write-value.ts";

export interface OptionContext {
  readonly ensembles: readonly Ensemble[];
  /** Returns the name or address that the cluster file uses for a host in a connection string. */
  readonly hostName: HostName;
  readonly files: ExtractedFiles;
  /** Reports an option that can't be imported. */
  readonly reportSkipped: (file: string, reason: string, lines?: readonly number[]) => void;
}

/** Omits the options that `member` already has with the same value. */
export function* optionSettings(
  daemon: ImportedDaemon,
  member: Member,
  context: OptionContext,
  isWanted: (key: string) => boolean,
): Iterable<Setting> {
  const { target, options, secrets, version = member.version } = daemon;
  for (const [name, given] of options) {
    if (/[\0\uFFFD]/.test(given.text ?? "")) {
      context.reportSkipped(given.file, "the value isn't valid text");
      continue;
    }
    const resolved = resolveOption(target, version, name, given);
    if (resolved === undefined) {
      context.reportSkipped(given.file, `${target.title} ${version} has no option ${name}`, daemon.lines.get(name));
      continue;
    }
    // An unqualified `user` is the service's user.
    const key = resolved.option.name === "user" ? `${target.name}.user` : resolved.option.name;
    if (isWanted(key)) yield* settingsOf(key, resolved, secrets.has(name), member, context);
  }
}

/** `isPrivate` is true if the option comes from a file that only its owner can read. */
function settingsOf(
  key: string,
  resolved: ResolvedOption,
  isPrivate: boolean,
  member: Member,
  context: OptionContext,
): readonly Setting[] {
  const { option, text = "true", content } = resolved;
  // An invalid value is written unchanged, and becomes a question.
  if (content === undefined && !isValid(option, text)) {
    const isSecret = isPrivate || givenValue(resolved) instanceof Secret;
    return [[key, isSecret ? context.files.addSecret(fileName(member, option), text) : toWordOrString(text)]];
  }
  if (followsFromRoles(option)) return [];
  const configured = withHosts(givenValue(resolved), context.hostName);
  const expected = optionValue(member, option.name);
  const isExpected = expected !== undefined && isSameValue(configured, withHosts(expected, context.hostName)) === true;
  if (isExpected && !replacesDerived(option, member)) return [];

  const name = fileName(member, option);
  if (content !== undefined) return [[key, contentValue(option, content, isPrivate, name, context.files)]];
  const value = reference(option, text, hasSecret(configured), name, context);
  return value === undefined ? settingsFor(option, key, text) : [[key, value]];
}

/** Such an option has an effect on the cluster file even with its default value. */
function replacesDerived({ name }: Option, { role: { target } }: Member): boolean {
  return Object.keys(target.derived).some((derived) => replacementsOf(target, derived).includes(name));
}

/** Most nodes have the same values. */
const isValid = memoizeByText((option: Option, text) => readText(text, option) !== undefined);

/** Whether the option is derived from the roles, like an ensemble's server list. */
function followsFromRoles({ name, facts: { managed } }: Option): boolean {
  return managed !== undefined && (managed.follows !== undefined || isServerKey(name));
}

/** The name of the option's file in `secrets/` or `files/`. */
function fileName(member: Member, option: Option): string {
  return `${member.role.name}-${option.name}`;
}

function hasSecret(value: RecordValue): boolean {
  return value instanceof Secret || (isServerList(value) && value.login !== undefined);
}

/** Converts the contents of the file that an option references. */
function contentValue(
  option: Option,
  content: string,
  isPrivate: boolean,
  name: string,
  files: ExtractedFiles,
): NewValue {
  const hosts = option.type === "whitelist" ? content.match(/\S+/g) : null;
  if (hosts !== null) return listOf(hosts);
  const isConfiguration = option.type === "path" && option.facts.certificates === undefined;
  // The file is already readable by other users, and contains no passwords.
  const isPublic = isConfiguration && !isPrivate && !mentionsPassword(content);
  return isPublic ? files.addFile(name, content) : files.addSecret(name, content);
}

/** Returns a reference to a secret or an ensemble path, if the value needs one. */
function reference(
  option: Option,
  text: string,
  isSecret: boolean,
  name: string,
  context: OptionContext,
): NewValue | undefined {
  const { credentials, servers = [], path = "" } = splitZkUrl(text) ?? {};
  const ensemble = ensembleOf(servers, context);
  // The contents of a file can be secret, but its path isn't.
  const isPath = option.type !== "string" && /^(?:file:\/\/)?\//.test(text);
  if (isSecret && !isPath)
    return context.files.addSecret(name, ensemble === undefined ? text : withHostsOf(text, context));
  if (ensemble === undefined || credentials !== undefined || path === "") return undefined;
  return wordOf(`${ensemble.name}${path}`);
}

/** The ensemble that has exactly these servers. */
function ensembleOf(servers: readonly string[], { ensembles, hostName }: OptionContext): Ensemble | undefined {
  const used = new Set(servers.map((server) => hostName(withoutPort(server))));
  return ensembles.find((ensemble) => {
    const own = new Set(ensemble.servers.map(({ clientHost }) => hostName(clientHost)));
    return used.size === own.size && [...used].every((host) => own.has(host));
  });
}

/** Rewrites a ZooKeeper URL with credentials to use the cluster file's names for the servers. */
function withHostsOf(url: string, { hostName }: OptionContext): string {
  const start = url.lastIndexOf("@") + 1;
  const list = url.slice(start).replaceAll(/[\w.-]+(?=:\d)/g, (host) => hostName(host));
  return url.slice(0, start) + list;
}
