// Normalizes and compares the recorded values of a setting, which can contain secrets, digests and host names.
import { differInKnownText, ifKnown, isKnown, isSameText, SecretDigest, type Text } from "../../support/secret.ts";
import { certificatesOf } from "../../compiler/record/tls-stores.ts";
import type { RecordText, RecordValue } from "../../compiler/record/record.ts";
import { linePartsOf } from "../../compiler/record/server-address.ts";
import { isList, isRecordText, isUnknownText } from "../../compiler/record/value.ts";
import { normalizeNumber } from "../../compiler/catalog/types/number.ts";

/** Maps every name and address of a host to one canonical name. */
export type HostName = (host: string) => string;

/** Undefined if the result depends on a missing secret, or on the missing key of a digest. A missing secret equals itself. */
export function isSameValue(before: RecordValue, after: RecordValue): boolean | undefined {
  if (isRecordText(before) && isRecordText(after)) return isSameRecordText(before, after);
  if (isUnknownText(before) || isUnknownText(after)) return undefined;
  const partsBefore = listParts(before);
  const partsAfter = listParts(after);
  if (partsBefore.length !== partsAfter.length) return false;
  const matches = partsBefore.map((part, index) => isSameRecordText(part, partsAfter[index] ?? ""));
  if (matches.includes(false)) return false;
  return matches.includes(undefined) ? undefined : true;
}

function isSameRecordText(before: RecordText, after: RecordText): boolean | undefined {
  if (before instanceof SecretDigest) return after instanceof SecretDigest ? before.isSame(after) : before.isOf(after);
  if (after instanceof SecretDigest) return after.isOf(before);
  const isSame = ifKnown(() => isSameText(before, after));
  // A keystore whose private key is missing still contains its certificates, and a new one proves a change.
  if (isSame === undefined && isKnown(before) && hasNewCertificate(before, after)) return false;
  if (isSame === undefined && differInKnownText(before, after)) return false;
  return isSame;
}

/** False if either text has no certificates. */
function hasNewCertificate(before: Text, after: Text): boolean {
  const isNew = (certificate: string): boolean => certificatesOf(before)?.includes(certificate) === false;
  return certificatesOf(after)?.some(isNew) === true;
}

/** The strings of a value, in canonical order. */
function listParts(value: RecordValue): readonly RecordText[] {
  if (isRecordText(value)) return [value];
  if (isList(value)) return value;
  if ("host" in value) return linePartsOf(value);
  if ("parts" in value)
    return Object.entries(value.parts)
      .map(([name, text]) => `${name}:${normalizeNumber(text)}`)
      .sort();
  const { path = "", servers, login } = value;
  return login === undefined ? [path, ...servers] : [path, ...servers, login];
}

/** Replaces hosts with their canonical names. Servers are sorted, because clients shuffle them anyway. */
export function withHosts(value: RecordValue, hostName: HostName): RecordValue {
  if (isRecordText(value) || isList(value) || "parts" in value) return value;
  if ("host" in value) return { ...value, host: hostName(value.host) };
  const servers = value.servers.map((server) => {
    const colon = server.lastIndexOf(":");
    return hostName(server.slice(0, colon)) + server.slice(colon);
  });
  return { ...value, servers: servers.sort() };
}

/** Normalizes the order and the units of the JVM's memory flags: `-Xmx2g` equals `-Xmx2048m`. */
export function normalizeMemoryFlags(words: readonly RecordText[]): readonly RecordText[] {
  const memory: string[] = [];
  const others: RecordText[] = [];
  for (const word of words) {
    const parsed = parseMemoryFlag(String(word));
    if (parsed === undefined) others.push(word);
    else memory.push(`${parsed.name}${parsed.megabytes}m`);
  }
  // Repeated flags keep their order, because the JVM uses the last one.
  const nameOf = (flag: string): string => flag.slice(0, "-Xmx".length);
  return [...memory.sort((left, right) => nameOf(left).localeCompare(nameOf(right))), ...others];
}

const memoryFlag = /^(-Xm[nsx])(\d+)([kmg])$/i;
const kilobytesPerUnit: Readonly<Record<string, number>> = { k: 1, m: 1024, g: 1024 * 1024 };

/** `-Xmx2g` is 2048 megabytes. Undefined for other arguments. */
function parseMemoryFlag(word: string): { readonly name: string; readonly megabytes: number } | undefined {
  const [, name, size, unit = ""] = memoryFlag.exec(word) ?? [];
  if (name === undefined) return undefined;
  return { name, megabytes: (Number(size) * (kilobytesPerUnit[unit.toLowerCase()] ?? 1)) / 1024 };
}
