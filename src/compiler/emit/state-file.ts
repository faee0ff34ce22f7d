// Reads and writes the state file, which is next to the output directory. The playbook also writes it.
import { mkdirSync, readFileSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { lineOfOtherCluster, parseState, withSeen, type StateLine } from "../record/state-file.ts";
import type { DigestOf } from "../record/stored.ts";
import { decodeText } from "../text/decode.ts";
import { createKey, digestWith, readAliases, readKey, saveKey, secretDigests, type KeyLocation } from "./digest.ts";
import { stateDamaged, stateNewer, stateOtherCluster, stateUnreadable } from "./output-codes.ts";
import { STATE_SUFFIX } from "./output.ts";
import { OutputError, outputProblem } from "./problem.ts";
import { errnoOf, pathExists, kindOf } from "./system.ts";
import { systemReason } from "./system-reason.ts";
import { replaceFile } from "./whole-file.ts";

/** An output directory, which doesn't have to exist. */
export interface OutputLocation extends KeyLocation {
  /** Its name in messages, without a trailing slash. */
  readonly shown: string;
}

/** Empty if there is no state file. Throws `OutputError` if there is one that can't be used. */
export function readState(output: OutputLocation, digestOf?: DigestOf): readonly StateLine[] {
  const path = output.shown + STATE_SUFFIX;
  // After a recovery, the file keeps the digests of the lost key, because a modified file would block `git pull`.
  const aliases = new Map(Object.entries(digestOf === undefined ? {} : readAliases(output)));
  const text = stateText(output.root + STATE_SUFFIX, path);
  const current = text.replaceAll(/(?<=\{"secret":")[^"]+/g, (each) => aliases.get(each) ?? each);
  const parsed = parseState(current, digestOf);
  if (!("kind" in parsed)) return parsed;
  if (parsed.kind === "newer") throw new OutputError(outputProblem(stateNewer, { path, line: parsed.line }));
  throw new OutputError(outputProblem(stateDamaged, { path, ...parsed }));
}

function stateText(file: string, path: string): string {
  const unreadable = (reason: string): OutputError => new OutputError(outputProblem(stateUnreadable, { path, reason }));
  try {
    if (!pathExists(file)) return "";
    const status = statSync(file, { throwIfNoEntry: false });
    if (status === undefined) throw unreadable("it is a broken symbolic link");
    if (!status.isFile()) throw unreadable(`it is ${kindOf(status)}`);
    return decodeText(readFileSync(file));
  } catch (error) {
    const errno = errnoOf(error);
    throw errno === undefined ? error : unreadable(systemReason(errno));
  }
}

/** Throws `OutputError`. A plan from the state of a different cluster would stop all of that cluster's services. */
export function requireCluster(lines: readonly StateLine[], shown: string, cluster: string): void {
  const other = lineOfOtherCluster(lines, cluster);
  if (other === undefined) return;
  const data = { path: shown + STATE_SUFFIX, line: other.number, found: other.cluster ?? "", cluster };
  throw new OutputError(outputProblem(stateOtherCluster, data));
}

/** `change` receives the current lines and returns the new content. A damaged file is never overwritten. */
export function updateState(
  output: OutputLocation,
  change: (lines: readonly StateLine[], digestOf: DigestOf) => string,
): void {
  const { root } = output;
  const key = readKey(output) ?? createKey();
  const digestOf = secretDigests(digestWith(key));
  const lines = readState(output, digestOf);
  const text = withSeen(change(lines, digestOf), lines);
  mkdirSync(dirname(root), { recursive: true });
  // The next compile needs the same key to compare the secrets.
  if (text.includes('{"secret":')) saveKey(output, key);
  replaceFile(root + STATE_SUFFIX, text);
}
