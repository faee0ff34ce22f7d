// Converts option values to their form in a record.
import { optionIn, type Option } from "../catalog/option.ts";
import { compareVersions, inVersionRange, type Version } from "../catalog/version.ts";
import { printValue, readText } from "../catalog/types.ts";
import type { Value } from "../catalog/value.ts";
import { findCounterpart, findOption } from "../link/roles/option-lookup.ts";
import { isSameList } from "../../support/group-by.ts";
import { memoize, memoizeByText, memoizeText } from "../../support/memoize.ts";
import type { Member, Setting } from "../model/cluster.ts";
import { passedText } from "../model/secret-settings.ts";
import { isKnown, mapText, Secret, SecretDigest, type Text } from "../../support/secret.ts";
import type { DaemonTarget } from "../targets/target.ts";
import { withoutHeader } from "../text/generated-header.ts";
import type { RecordText, RecordValue, ServerAddress, ServerList } from "./record.ts";
import { parseServerAddress, suffixOf } from "./server-address.ts";
import { hasServerId } from "./server-line.ts";

/** The value of a setting in the cluster file. */
export const settingValue = memoize((setting: Setting): RecordValue => {
  return toRecordValue(setting.value, setting.option, passedText(setting));
});

/** A member's effective value for an option: its own setting, or the default. */
export function optionValue({ role, version, settings }: Member, name: string): RecordValue | undefined {
  const setting = settings.get(name);
  return setting === undefined ? impliedValue(role.target, version, name) : settingValue(setting);
}

/** The value that a daemon reads from an argument, or from the file that the option refers to. */
export function parseOptionValue(text: string, option: Option, from: "argument" | "file"): RecordValue {
  return from === "argument" ? readArgument(option, text) : read(text, option, from);
}

/** Most nodes have the same values. */
const readArgument = memoizeByText((option: Option, text) => read(text, option, "argument"));

function read(text: string, option: Option, from: "argument" | "file"): RecordValue {
  if (hasServerId(option.name)) return parseServerAddress(text);
  const value = readText(from === "file" ? text.replace(/\n$/, "") : text, option, from);
  if (value === undefined) return from === "file" ? new Secret(withoutHeader(text)) : hidePasswords(text);
  const printed = printValue(value, option);
  // A file can contain passwords even if the option isn't marked as sensitive; a JAAS file is an example.
  const isHidden = typeof printed === "string" && (from === "file" || option.facts.sensitive === true);
  return toRecordValue(value, option, isHidden ? new Secret(printed) : printed);
}

/** The value that the daemon uses if the option isn't set. */
export function defaultOf(target: DaemonTarget, version: Version, name: string): RecordValue | undefined {
  const option = findOption(target, version, name);
  return option?.default === undefined ? undefined : readArgument(option, String(option.default));
}

/**
 * Like `defaultOf`, but also for a version that doesn't have the option. Such a version behaves as the option's default
 * does in the nearest version that has it, so adding or removing an option is not a change in itself.
 */
export function impliedValue(target: DaemonTarget, version: Version, name: string): RecordValue | undefined {
  return impliedValues(target, version)(name);
}

/** Cached, because a comparison asks for the same options on every node. */
const impliedValues = memoizeByText((target: DaemonTarget, version) =>
  memoizeText((name) => findImpliedValue(target, version, name)),
);

function findImpliedValue(target: DaemonTarget, version: Version, name: string): RecordValue | undefined {
  const facts = target.options.get(name);
  const own = findCounterpart(target, version, name);
  if (facts === undefined || own !== undefined) return defaultOf(target, version, own?.name ?? name);
  const supporting = target.releases.filter((each) => inVersionRange(facts, each));
  const nearest = supporting.findLast((each) => compareVersions(each, version) < 0) ?? supporting[0];
  const option = nearest === undefined ? undefined : optionIn(facts, nearest);
  const value = facts.implied ?? option?.default;
  return option === undefined || value === undefined ? undefined : readArgument(option, String(value));
}

function toRecordValue(value: Value, { type }: Option, text: Text): RecordValue {
  switch (value.kind) {
    case "zk": {
      if (type === "zk-path") return text;
      const servers = value.servers.map(({ host, port }) => `${host}:${port}`);
      const list = type === "zk-hosts" ? { servers } : { servers, path: value.path };
      return value.credentials === undefined ? list : { ...list, login: value.credentials };
    }
    case "pairs":
      return {
        parts: Object.fromEntries(value.pairs.map(({ name, text: own }) => [name, own.replaceAll(/,\s+/g, ",")])),
      };
    case "content":
      return contentValue(text);
    default:
      return text;
  }
}

/** The contents of a file, without mesosc's header and the optional trailing newline. */
export function contentValue(text: Text): Secret {
  const content = mapText(text, (own) => withoutHeader(own).replace(/\n$/, ""));
  return typeof content === "string" ? new Secret(content) : content;
}

/** Treats an unparsable value as a secret if it could contain a password: `user:password@host`, or credentials as JSON. */
export function hidePasswords(text: string): Text {
  return /[@{]/.test(text) ? new Secret(text) : text;
}

/** Prints a value in the daemon's syntax. */
export function printRecordValue(value: RecordValue): string {
  if (isList(value)) return value.join(" ");
  if (isRecordText(value)) return String(value);
  if ("host" in value) return `${value.host}:${value.ports}${suffixOf(value)}`;
  if ("parts" in value)
    return Object.entries(value.parts)
      .map(([name, text]) => `${name}:${text}`)
      .join(";");
  const { servers, path, login } = value;
  if (login !== undefined) return String(login);
  return path === undefined ? servers.join(",") : `zk://${servers.join(",")}${path}`;
}

/** A fast path for comparisons: most values are unchanged, in the same order, and have no secret. */
export function isIdentical(before: RecordValue | undefined, after: RecordValue | undefined): boolean {
  if (before === after) return true;
  if (typeof before !== "object" || typeof after !== "object") return false;
  if ("parts" in before && "parts" in after) {
    const names = Object.keys(before.parts);
    return (
      isSameList(names, Object.keys(after.parts)) && names.every((name) => before.parts[name] === after.parts[name])
    );
  }
  if (!isServerList(before) || !isServerList(after)) return false;
  const hasCredentials = before.login !== undefined || after.login !== undefined;
  return !hasCredentials && before.path === after.path && isSameList(before.servers, after.servers);
}

export function isRecordText(value: RecordValue): value is RecordText {
  return typeof value === "string" || value instanceof Secret || value instanceof SecretDigest;
}

/** The value of a setting in a file that can't be read. Unlike a missing secret, the setting may also have been unset. */
export const unreadValue = Secret.missing("setting in the snapshot");

/** Whether a missing secret makes even the kind of the value unknown. */
export function isUnknownText(value: RecordValue | undefined): boolean {
  return value !== undefined && isRecordText(value) && !isKnown(value);
}

/** Whether the value, or an item in the list, is hidden. */
export function isSecret(value: RecordValue | undefined): boolean {
  if (value === undefined || typeof value === "string") return false;
  return isRecordText(value) || (isList(value) && value.some(isSecret));
}

/** Whether the value is a `server.N` address. */
export function isAddress(value: RecordValue | undefined): value is ServerAddress {
  return typeof value === "object" && "host" in value;
}

/** Whether the value is a client's server list, with or without a path. */
export function isServerList(value: RecordValue | undefined): value is ServerList {
  return typeof value === "object" && "servers" in value;
}

export function isList(value: RecordValue): value is readonly RecordText[] {
  return Array.isArray(value);
}
