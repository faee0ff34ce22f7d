// Builds the record of a running service from its probe. An unreported setting is assumed to be in sync, and is listed as unknown.
import { normalHost } from "../../compiler/checks/inherited/compare-with-base.ts";
import type { Option } from "../../compiler/catalog/option.ts";
import { entryForVersion, type Version } from "../../compiler/catalog/version.ts";
import { readText } from "../../compiler/catalog/types.ts";
import { addressWith, linePartsOf, otherAddressesOf } from "../../compiler/record/server-address.ts";
import { hasServerId } from "../../compiler/record/server-line.ts";
import { isObject, parseJson } from "../../support/json.ts";
import type { RecordValue, ServerAddress } from "../../compiler/record/record.ts";
import { findOption } from "../../compiler/link/roles/option-lookup.ts";
import {
  defaultOf,
  isAddress,
  isSecret,
  isServerList,
  isUnknownText,
  printRecordValue,
  parseOptionValue,
} from "../../compiler/record/value.ts";
import { isSameText, mapText, Secret } from "../../support/secret.ts";
import { mentionsPassword } from "../../support/plain-passwords.ts";
import type { ProbeResult, ReportedOptions } from "./probe-service.ts";
import type { LiveService } from "./service.ts";
import type { ServiceStatus } from "./status.ts";
import { lacksSuffixOf } from "../../readers/records/version-suffix.ts";

type RunningService = Pick<ServiceStatus, "record" | "notKnown">;

/** The value is undefined for an option that is known not to be set. */
type KnownOption = readonly [name: string, value: RecordValue | undefined];

export function runningService(service: LiveService, probe: ProbeResult): RunningService {
  const { desired } = service;
  // `1.11.0` in `1.11.0-b5ea6dd, built on …`.
  const { release: built } = probe.facts;
  const named = typeof built === "string" ? /\d+(?:\.\d+)+/.exec(built)?.[0] : undefined;
  const version = lacksSuffixOf(named, desired.release) ? undefined : named;
  const known = new Map(probe.options.flatMap((reported) => optionsIn(reported, service, version)));

  const options = new Map(Object.entries(desired.options));
  for (const [name, value] of known) {
    if (value === undefined) options.delete(name);
    else options.set(name, value);
  }
  const notKnown = Object.keys(desired.options).filter((name) => !known.has(name));
  if (version === undefined) notKnown.unshift("release");
  if (Object.keys(desired.environment).length > 0) notKnown.push("environment");
  if (desired.jvm.length > 0) notKnown.push("jvm");
  return {
    record: { ...desired, release: version ?? desired.release, options: Object.fromEntries(options) },
    notKnown,
  };
}

/** The options in one response. `version` is the running version, if known. */
function optionsIn(
  { values, asked }: ReportedOptions,
  { desired, member }: LiveService,
  version: Version | undefined,
): readonly KnownOption[] {
  const { target } = member.role;
  const known: KnownOption[] = [];
  const mentioned = new Set<string>();
  const optionNamed = (name: string): Option | undefined =>
    findOption(target, member.version, name) ?? findOption(target, version ?? member.version, name);
  const renames = new Map(Object.entries(asked.renames ?? {}));
  const except = new Set(asked.except);
  for (const [field, value] of Object.entries(values)) {
    if (except.has(field)) continue;
    const renamed = Object.hasOwn(desired.options, field) ? undefined : renames.get(field);
    const option = optionNamed(renamed ?? field) ?? optionNamed(field);
    if (option === undefined || option.facts.managed?.follows !== undefined) continue;
    if (value === null || (Array.isArray(value) && value.length === 0)) {
      // An empty list in the cluster file has the same effect.
      known.push([option.name, desired.options[option.name] === "" ? "" : undefined]);
      continue;
    }
    const text = reportedText(value, option, asked.adds);
    if (text === undefined) continue;
    mentioned.add(option.name);
    const own = desired.options[option.name];
    const read = readReported(option, text, own ?? defaultOf(target, member.version, option.name));
    if (read === "in sync") known.push([option.name, own]);
    else if (read !== "unknown") known.push([option.name, read.value]);
  }
  // An ensemble reports its list of servers as a whole.
  const listsServers = [...mentioned].some(hasServerId);
  for (const name of Object.keys(desired.options)) {
    const wouldMention = asked.tellsAll === true || (listsServers && hasServerId(name));
    if (wouldMention && !mentioned.has(name) && !except.has(name)) known.push([name, undefined]);
  }
  return known;
}

/** Undefined for an empty value, and for an object that is an internal form of the value, such as a Scala duration. */
function reportedText(value: unknown, option: Option, adds = ""): string | undefined {
  if (value === undefined || value === "" || (isObject(value) && option.type !== "json")) return undefined;
  if (Array.isArray(value)) return value.join(",");
  const text = typeof value === "string" ? value : JSON.stringify(value);
  // Enumerations are reported by the names of their constants: `Off` for `off`.
  const choices = option.values ?? [];
  const choice = choices.includes(text) ? text : choices.find((each) => each.toLowerCase() === text.toLowerCase());
  return choice ?? (adds !== "" && text.endsWith(adds) ? text.slice(0, -adds.length) : text);
}

type Reading = { readonly value: RecordValue } | "in sync" | "unknown";

/** Daemons report some values in a different format from their input. */
function readReported(option: Option, text: string, expected: RecordValue | undefined): Reading {
  if (isUnknownText(expected)) return "unknown";
  if (expected === undefined && hasVaryingDefault(option)) return "in sync";
  // Undefined for a secret.
  const own = isSecret(expected) ? undefined : printRecordValue(expected ?? "");
  if (own === text || own === `file://${text}`) return "in sync";
  if (expected !== undefined && isNameForContent(option, text, own)) return "unknown";
  const shown = (value: RecordValue): Reading => ({
    value: own === undefined || mayBeSecret(option, text) ? new Secret(text) : value,
  });
  // Some structured values are reported only in a form that can't be parsed.
  if (option.type === "json") {
    const value = parseJson(text);
    if (value === undefined && expected !== undefined) return "unknown";
    const isSame = isSameText(
      mapText(expected instanceof Secret ? expected : (own ?? ""), canonicalJson),
      canonicalJson(text),
    );
    return isSame ? "in sync" : shown(value === undefined ? text : JSON.stringify(value));
  }
  if (own !== undefined && isReformatted(option, text, own)) return "in sync";
  if (readText(text, option) === undefined) return expected === undefined ? "in sync" : shown(text);
  const value = parseOptionValue(text, option, "argument");
  if (isAddress(value) && isAddress(expected)) return { value: reportedLine(value, expected) };
  // Each daemon masks or omits the credentials in its own way.
  if (isServerList(value) && isServerList(expected))
    return { value: { servers: value.servers, path: value.path, login: expected.login } };
  return { value: typeof value === "string" && own === undefined ? new Secret(value) : value };
}

/** ZooKeeper sorts a server's addresses, and some versions append the client port from zoo.cfg to the server's own line. */
function reportedLine(reported: ServerAddress, expected: ServerAddress): ServerAddress {
  const hasSameAddresses = addressesIn(reported) === addressesIn(expected);
  const host = normalHost(reported.host) === normalHost(expected.host) ? expected.host : reported.host;
  const line = hasSameAddresses ? expected : { ...reported, host };
  const isSameClient =
    expected.client === undefined || canonicalHosts(reported.client) === canonicalHosts(expected.client);
  const client = isSameClient ? expected.client : reported.client;
  return addressWith({ host: line.host, ports: line.ports }, otherAddressesOf(line), client);
}

/** A server's addresses and its role, in canonical form. */
function addressesIn(line: ServerAddress): string {
  return linePartsOf({ ...line, client: "" })
    .map(canonicalHosts)
    .sort()
    .join();
}

/** Java prints all eight groups of an IPv6 address. */
function canonicalHosts(text = ""): string {
  return text.replace(/^\[(.*)\]/, (_, host: string) => normalHost(host));
}

/** For a value that the option's type doesn't parse into parts: JSON, or a value that the type rejects. */
function mayBeSecret({ facts }: Option, text: string): boolean {
  return facts.sensitive === true || mentionsPassword(text);
}

/** Daemons report only the path of a file, and a path can't be compared with file contents. */
function isNameForContent({ type }: Option, reported: string, desired: string | undefined): boolean {
  const isName = reported.startsWith("/");
  if (desired === undefined) return isName;
  return type !== "path" && isName !== desired.startsWith("/");
}

/** Whether the default depends on the host, or on how the daemon was built. */
function hasVaryingDefault({ facts, version }: Option): boolean {
  return entryForVersion(facts.default ?? [], version)?.words !== undefined;
}

/** Whether the reported value is the desired value in a different format. */
function isReformatted(option: Option, reported: string, desired: string): boolean {
  if (option.type === "path") return canonicalPath(reported) === canonicalPath(desired);
  // The IDs in a ZooKeeper group are a set.
  if (/^group\.\d+$/.test(option.name)) return isSameList(reported.replaceAll(":", ","), desired.replaceAll(":", ","));
  return isSameList(reported, desired) || isRounded(option, reported, desired);
}

/** Java removes repeated and trailing slashes. */
function canonicalPath(path: string): string {
  return path.replaceAll(/\/+/g, "/").replace(/(?<=.)\/$/, "");
}

/** Mesos prints numbers with 6 digits, and durations with 15: `3700secs` becomes `1.02777777777778hrs`. */
function isRounded(option: Option, reported: string, desired: string): boolean {
  if (option.type === "number") return Number(reported) === Number(Number(desired).toPrecision(6));
  if (option.type !== "duration") return false;
  const [left, right] = [readText(reported, option), readText(desired, option)];
  if (left?.kind !== "duration" || right?.kind !== "duration") return false;
  return Math.abs(left.milliseconds - right.milliseconds) <= right.milliseconds * 1e-13;
}

/** `{ foo, gpus }` for `gpus,foo`, and `0.5` for `0.50`. */
function isSameList(left: string, right: string): boolean {
  return sortedItems(left).join() === sortedItems(right).join();
}

function sortedItems(list: string): readonly string[] {
  const items = list.replace(/^\{ ?(.*?) ?\}$/, "$1").split(/, ?/);
  return items.map((item) => (/^\d+\.\d+$/.test(item) ? String(Number(item)) : item)).sort();
}

/** Mesos sorts the fields, and leaves out empty lists. A string that isn't JSON stays as it is. */
function canonicalJson(text: string): string {
  const normalize = (_: string, value: unknown): unknown => {
    if (!isObject(value)) return value;
    const fields = Object.entries(value).filter(([, field]) => !Array.isArray(field) || field.length > 0);
    return Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1)));
  };
  const value = parseJson(text);
  return value === undefined ? text : JSON.stringify(value, normalize);
}
