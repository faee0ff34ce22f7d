// Writes the state file, which the compiler only reads. The executor also writes it, during a rollout.
import type { StateLine } from "../../compiler/record/state-file.ts";
import { readService, storedService, type DigestOf } from "../../compiler/record/stored.ts";
import {
  createKey,
  digestWith,
  readKey,
  secretDigests,
  keepKey,
  readKeyFile,
  type KeyLocation,
} from "../../compiler/emit/digest.ts";
import { IGNORE, KEY } from "../../compiler/emit/output.ts";
import { outputRoot } from "../../compiler/emit/output-folder.ts";
import { removeOwn, writeOwn } from "../../compiler/emit/own-files.ts";
import { readState, writeState, type OutputLocation } from "../../compiler/emit/state-file.ts";
import { isObject, parseJson } from "../../support/json.ts";
import { readLineFields } from "../../compiler/record/readers.generated.ts";
import { ignoreText } from "../../compiler/emit/ignore-file.ts";
import { tryTo } from "../../support/try-to.ts";
import { withHiddenPasswords } from "./lines.ts";

/**
 * `change` receives the current lines and returns the new content. A damaged file is never overwritten. An import passes
 * `keepsSeen: false`, because its records come from the hosts, and not from the checkout's last deployment.
 */
export function updateState(
  output: OutputLocation,
  change: (lines: readonly StateLine[], digestOf: DigestOf) => string,
  { keepsSeen = true }: { readonly keepsSeen?: boolean } = {},
): void {
  const key = readKey(output) ?? createKey();
  const digestOf = secretDigests(digestWith(key));
  const lines = readState(output, digestOf).map((line) => withoutPasswords(line, digestOf));
  const text = withSharedSettings(withSeen(change(lines, digestOf), keepsSeen ? lines : []), lines);
  // The next compile needs the same key to compare the secrets.
  if (text.includes('{"secret":')) saveKey(output, key);
  writeState(output, text);
}

/** Appends the settings that the remaining lines refer to. */
export function withSharedSettings(text: string, previous: readonly StateLine[]): string {
  if (!text.includes('"settingsId"')) return text;
  return (
    text + [...new Set(previous.flatMap(({ shared }) => (shared === undefined ? [] : `${shared.text}\n`)))].join("")
  );
}

/** Any other line keeps its text, with the fields that this version doesn't read. */
function withoutPasswords(line: StateLine, digestOf: DigestOf): StateLine {
  const fields = parseJson(line.text);
  if (!isObject(fields) || !isObject(fields["service"])) return line;
  // The line of a service that has ended keeps its last record, although `line.service` is undefined.
  const own = line.service ?? tryTo(() => readService(fields["service"], digestOf));
  if (own === undefined) return line;
  const [before, service] = [own, withHiddenPasswords(own)].map((each) => storedService(each, digestOf));
  if (JSON.stringify(before) === JSON.stringify(service)) return line;
  return { ...line, text: JSON.stringify({ ...fields, service }) };
}

/**
 * The goal of the latest deployment that the checkout includes, or "unknown" if the file was rebuilt from the hosts.
 * A goal is a digest of the whole deployed configuration, such as "0e23efd8cc2dfedc". The first line has it, as `seen`.
 */
function seenIn(lines: readonly StateLine[]): string | undefined {
  return lines.map((line) => readLineFields(parseJson(line.text), "").seen).find(Boolean);
}

/** Copies `seen` from the previous lines to the new contents, if those name their `cluster`. */
export function withSeen(text: string, previous: readonly StateLine[]): string {
  const seen = seenIn(previous);
  if (seen === undefined) return text;
  return text.replace(/^[^\n]+/, (first) => {
    const fields = parseJson(first);
    return isObject(fields) && "cluster" in fields ? JSON.stringify({ ...fields, seen }) : first;
  });
}

/**
 * Saves the key with which a state file's secrets are hashed, as out/.mesosc.key, unless that file has a key already. `keepKey`
 * then copies it to secrets/out.digest-key, if that is missing, so that it survives the deletion of out/. Throws system errors.
 */
export function saveKey(location: KeyLocation, key: string): void {
  const root = outputRoot(location.root);
  if (readKeyFile(`${root}/${KEY}`) === undefined) {
    // Git must ignore the key. This adds it to .gitignore, and keeps all other entries. The text is undefined if nothing changes.
    const ignoreFile = ignoreText(root, [], () => true);
    if (ignoreFile !== undefined) writeOwn(root, IGNORE, ignoreFile);
    // An empty file counts as a missing key too, and is in the way.
    removeOwn(root, KEY);
    writeOwn(root, KEY, key, 0o600);
  }
  keepKey(location);
}
