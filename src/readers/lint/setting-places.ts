// Finds the place in a user's files that a setting of the imported cluster file comes from.
import type { Key } from "../../compiler/text/existing-files.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import { linesIn } from "../import/loose-files/server-lines.ts";
import {
  locateDaemon,
  locateHeap,
  locateId,
  locateJvmOption,
  locateNames,
  locateOption,
  type Place,
  type CheckedDaemon,
} from "./locate.ts";

/** The settings of the language that come from a server's own line. */
const fromServerLine: ReadonlySet<string> = new Set([
  "peerPort",
  "electionPort",
  "otherPeerAddresses",
  "advertiseClientPort",
]);

/** `word` selects one of the JVM options. */
export function placeOfSetting(checkedDaemon: CheckedDaemon, key: Key, word = ""): Place | undefined {
  if (typeof key !== "string") return placeInSection(checkedDaemon, key, word);
  if (key === "ids") return placeOfOwnLine(checkedDaemon) ?? locateId(checkedDaemon);
  if (fromServerLine.has(key)) return placeOfOwnLine(checkedDaemon);
  const option = givenName(checkedDaemon, key);
  const { systemProperty } = checkedDaemon.daemon.target.options.get(option) ?? {};
  const place = locateOption(checkedDaemon, option);
  return place ?? (systemProperty === undefined ? undefined : locateJvmOption(checkedDaemon, `-D${systemProperty}`));
}

function placeInSection(
  checkedDaemon: CheckedDaemon,
  [section, key]: Exclude<Key, string>,
  word: string,
): Place | undefined {
  if (section === "jvm") return key === "heap" ? locateHeap(checkedDaemon) : locateJvmOption(checkedDaemon, word);
  // The import presents the memory limit of a container as that of a unit.
  if (key === "MemoryLimit" && checkedDaemon.host.containerName !== undefined)
    return locateNames(checkedDaemon, ["mem_limit", "memory"]);
  if (section === "environment" || section === "service") return locateNames(checkedDaemon, [key]);
  // Other sections are options with several parts, such as `resources`.
  return placeOfSetting(checkedDaemon, section);
}

/** The name under which the files have an option. It can be a negation or an older name. */
export function givenName({ daemon: { target, options } }: CheckedDaemon, key: string): string {
  const option = key.replace(`${target.name}.`, "");
  const aliases = target.options.get(option)?.aliases ?? [];
  return [option, `no-${option}`, ...aliases.map(({ name }) => name)].find((name) => options.has(name)) ?? option;
}

function placeOfOwnLine(checkedDaemon: CheckedDaemon): Place | undefined {
  const lines = linesIn(checkedDaemon.daemon.options);
  const line = lines.find(({ id }) => id === checkedDaemon.daemon.id) ?? lines[0];
  return line && locateOption(checkedDaemon, line.key);
}

/** The last line of the server list, or the masters' quorum. */
export function placeOfMembers(checkedDaemon: CheckedDaemon): Span {
  const option = linesIn(checkedDaemon.daemon.options).at(-1)?.key ?? "quorum";
  return locateOption(checkedDaemon, option)?.value ?? locateDaemon(checkedDaemon);
}

/** The same text within the user's value, or else all of that value. */
export function narrowTo(value: Span, part: string): Span {
  // The value is then in another file, and the ZooKeeper path /meso is no part of `file:///etc/mesos/zk`.
  const isElsewhere =
    part.startsWith("/") && spanText(value).startsWith("file:///") && spanText(value) !== `file://${part}`;
  const at = part === "" || isElsewhere ? -1 : spanText(value).indexOf(part);
  return at < 0 ? value : { ...value, start: value.start + at, end: value.start + at + part.length };
}
