// Finds text in zoo.cfg and myid that ZooKeeper rejects or misreads, such as a blank after a server's address. The readers
// tolerate such text, so `import` reports what it left out. Lint uses the same predicates.
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { isServerKey, parseServerValue } from "../../compiler/record/server-line.ts";
import type { ImportIssue } from "./daemon-arguments.ts";
import { findLostBackslashes, readPropertyEntries, trimLikeJava, type Property } from "./syntax/properties.ts";
import type { Traced } from "./syntax/traced.ts";

/** Yields one entry for trailing blanks and one for backslashes. An entry without names isn't reported. */
export function* describeCleanedProperties({ text, origin }: Traced, file: string): Iterable<ImportIssue> {
  if (origin?.kind !== "file") return;
  const properties = readPropertyEntries(text);

  const keysWithBlank = properties.filter(hasHarmfulBlank).map(({ key }) => key);
  yield {
    names: keysWithBlank,
    file,
    reason: `the blank after ${formatList(keysWithBlank)}, with which current versions of ZooKeeper don't start`,
  };

  const hasLostBackslash = ({ valueAt }: Property): boolean =>
    findLostBackslashes(text.slice(valueAt.start, valueAt.end)).length > 0;
  const keysWithBackslash = properties.filter(hasLostBackslash).map(({ key }) => key);
  yield {
    names: keysWithBackslash,
    file,
    reason: `the single backslashes in ${formatList(keysWithBackslash)}, which ZooKeeper reads as escape sequences`,
  };
}

/** ZooKeeper parses the first line of `myid` as a number, without trimming it. */
export function* describeCleanedId({ text, origin }: Traced, file: string): Iterable<ImportIssue> {
  const [firstLine = ""] = text.split(/[\r\n]/);
  if (origin?.kind !== "file" || isJavaLong(firstLine)) return;
  yield { names: ["myid"], file, reason: "the characters around the server ID, with which ZooKeeper doesn't start" };
}

/** Whether a blank around the value stops current versions of ZooKeeper. Since 3.5, the values of membership keys aren't trimmed. */
export function hasHarmfulBlank({ key, value }: Property): boolean {
  if (!isMembershipKey(key) || trimLikeJava(value) === value) return false;
  // Since 3.6, ZooKeeper trims a server's role, so a blank after `zk1:2888:3888:observer` is harmless.
  const isAfterRole =
    isServerKey(key) && parseServerValue(value).faults.some(({ kind }) => kind === "blank-after-role");
  return !isAfterRole;
}

/** ZooKeeper takes any key with these prefixes for a group or a weight, even without a dot. */
export function isGroupOrWeightKey(key: string): boolean {
  return /^(?:group|weight)/.test(key);
}

/** The keys that describe the ensemble. They are the only ones in a dynamic file. */
export function isMembershipKey(key: string): boolean {
  return isServerKey(key) || isGroupOrWeightKey(key);
}

/** Whether Java's `Long.parseLong` accepts the text. */
export function isJavaLong(text: string): boolean {
  return /^[+-]?\d+$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
}
