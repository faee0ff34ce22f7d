// Reads the value that a running service reports for one option. Daemons reformat, sort, round and mask their settings, and
// none of that may count as drift.
import { normalHost } from "../../../compiler/model/network/normal-host.ts";
import type { Option } from "../../../compiler/catalog/option.ts";
import { entryForVersion } from "../../../compiler/catalog/version.ts";
import { readText } from "../../../compiler/catalog/types.ts";
import { addressWith, linePartsOf, otherAddressesOf } from "../../../compiler/record/server-address.ts";
import { isObject, parseJson } from "../../../support/json.ts";
import type { RecordValue, ServerAddress } from "../../../compiler/record/record.ts";
import {
  isAddress,
  isSecret,
  isServerList,
  isUnknownText,
  printRecordValue,
  parseOptionValue,
} from "../../../compiler/record/value.ts";
import { isSameText, mapText, Secret } from "../../../support/secret.ts";
import { mentionsPassword } from "../../../support/plain-passwords.ts";

/** A `value` goes into the record of the running service, and may still prove equal to the expected one. */
type Reading = { readonly value: RecordValue } | "in sync" | "unknown";

/** `expected` is the value from the cluster file, or else the option's default. */
export function readReportedValue(option: Option, text: string, expected: RecordValue | undefined): Reading {
  if (isUnknownText(expected)) return "unknown";
  if (expected === undefined && hasVaryingDefault(option)) return "in sync";
  const expectedText = printUnlessSecret(expected);
  if (expectedText === text || expectedText === `file://${text}`) return "in sync";
  if (expected !== undefined && isPathVersusContent(option, text, expectedText)) return "unknown";
  if (option.type === "json") return readJsonValue(option, text, expected);
  if (expectedText !== undefined && isReformatted(option, text, expectedText)) return "in sync";
  return readTypedValue(option, text, expected);
}

function printUnlessSecret(value: RecordValue | undefined): string | undefined {
  return isSecret(value) ? undefined : printRecordValue(value ?? "");
}

function readJsonValue(option: Option, text: string, expected: RecordValue | undefined): Reading {
  const json = parseJson(text);
  // Some structured values are reported only in a form that can't be parsed.
  if (json === undefined && expected !== undefined) return "unknown";
  const expectedText = expected instanceof Secret ? expected : (printUnlessSecret(expected) ?? "");
  if (isSameText(mapText(expectedText, normalizeJson), normalizeJson(text))) return "in sync";
  if (mayBeSecret(option, text, expected)) return { value: new Secret(text) };
  return { value: json === undefined ? text : JSON.stringify(json) };
}

function readTypedValue(option: Option, text: string, expected: RecordValue | undefined): Reading {
  const isValid = readText(text, option) !== undefined;
  if (!isValid) {
    if (expected === undefined) return "in sync";
    return { value: mayBeSecret(option, text, expected) ? new Secret(text) : text };
  }
  const value = parseOptionValue(text, option, "argument");
  if (isAddress(value) && isAddress(expected)) return { value: readServerLine(value, expected) };
  // Each daemon masks or omits the credentials in its own way.
  if (isServerList(value) && isServerList(expected))
    return { value: { servers: value.servers, path: value.path, login: expected.login } };
  return { value: typeof value === "string" && isSecret(expected) ? new Secret(value) : value };
}

/** ZooKeeper sorts a server's addresses, and some versions append the client port from zoo.cfg to the server's own line. */
function readServerLine(reported: ServerAddress, expected: ServerAddress): ServerAddress {
  const hasSameAddresses = normalizeAddresses(reported) === normalizeAddresses(expected);
  const host = normalHost(reported.host) === normalHost(expected.host) ? expected.host : reported.host;
  const line = hasSameAddresses ? expected : { ...reported, host };
  const isSameClient =
    expected.client === undefined || normalizeIpv6(reported.client) === normalizeIpv6(expected.client);
  const client = isSameClient ? expected.client : reported.client;
  return addressWith({ host: line.host, ports: line.ports }, otherAddressesOf(line), client);
}

/** A server's addresses and its role, in canonical form. */
function normalizeAddresses(line: ServerAddress): string {
  return linePartsOf({ ...line, client: "" })
    .map(normalizeIpv6)
    .sort()
    .join();
}

const bracketedHost = /^\[(.*)\]/;

/** Java prints all eight groups of an IPv6 address. */
function normalizeIpv6(text = ""): string {
  return text.replace(bracketedHost, (_, host: string) => normalHost(host));
}

/** Whether to hide a whole value, because a password in it can't be isolated: it is JSON, or invalid for the option's type. */
function mayBeSecret({ facts }: Option, text: string, expected: RecordValue | undefined): boolean {
  return isSecret(expected) || facts.sensitive === true || mentionsPassword(text);
}

/** Whether one value is a file's path and the other is content, so they can't be compared. `expected` is undefined for a secret. */
function isPathVersusContent({ type }: Option, reported: string, expected: string | undefined): boolean {
  const reportsPath = reported.startsWith("/");
  if (expected === undefined) return reportsPath;
  return type !== "path" && reportsPath !== expected.startsWith("/");
}

/** Whether the default depends on the host, or on how the daemon was built. */
function hasVaryingDefault({ facts, version }: Option): boolean {
  return entryForVersion(facts.default ?? [], version)?.words !== undefined;
}

const groupOption = /^group\.\d+$/;

/** Whether the reported value is the expected value in a different format. */
function isReformatted(option: Option, reported: string, expected: string): boolean {
  if (option.type === "path") return normalizePath(reported) === normalizePath(expected);
  // The IDs in a ZooKeeper group are a set.
  if (groupOption.test(option.name)) return isSameList(reported.replaceAll(":", ","), expected.replaceAll(":", ","));
  return isSameList(reported, expected) || isRounded(option, reported, expected);
}

const repeatedSlashes = /\/+/g;
const trailingSlash = /(?<=.)\/$/;

/** Java removes repeated and trailing slashes. */
function normalizePath(path: string): string {
  return path.replaceAll(repeatedSlashes, "/").replace(trailingSlash, "");
}

/** Mesos prints numbers with 6 digits, and durations with 15: `3700secs` becomes `1.02777777777778hrs`. */
function isRounded(option: Option, reported: string, expected: string): boolean {
  if (option.type === "number") return Number(reported) === Number(Number(expected).toPrecision(6));
  if (option.type !== "duration") return false;
  const [left, right] = [readText(reported, option), readText(expected, option)];
  if (left?.kind !== "duration" || right?.kind !== "duration") return false;
  return Math.abs(left.milliseconds - right.milliseconds) <= right.milliseconds * 1e-13;
}

/** `{ foo, gpus }` for `gpus,foo`, and `0.5` for `0.50`. */
function isSameList(left: string, right: string): boolean {
  return normalizeList(left).join() === normalizeList(right).join();
}

const surroundingBraces = /^\{ ?(.*?) ?\}$/;
const itemSeparator = /, ?/;
const decimalNumber = /^\d+\.\d+$/;

function normalizeList(list: string): readonly string[] {
  const items = list.replace(surroundingBraces, "$1").split(itemSeparator);
  return items.map((item) => (decimalNumber.test(item) ? String(Number(item)) : item)).sort();
}

/** Mesos sorts the fields, and leaves out empty lists. A string that isn't JSON stays as it is. */
function normalizeJson(text: string): string {
  const normalize = (_: string, value: unknown): unknown => {
    if (!isObject(value)) return value;
    const fields = Object.entries(value).filter(([, field]) => !Array.isArray(field) || field.length > 0);
    return Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1)));
  };
  const value = parseJson(text);
  return value === undefined ? text : JSON.stringify(value, normalize);
}
