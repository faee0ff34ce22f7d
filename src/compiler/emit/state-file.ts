// The state file next to the output directory, with which the checks compare a cluster with the deployed state.
import { statSync } from "node:fs";
import { basename, dirname } from "node:path";
import { maxOwnFileSize } from "../../support/limits.ts";
import { lineOfOtherCluster, parseState, type StateLine } from "../record/state-file.ts";
import type { DigestOf } from "../record/stored.ts";
import { decodeText } from "../text/decode.ts";
import { readAliases, type KeyLocation } from "./digest.ts";
import { stateDamaged, stateNewer, stateOtherCluster, stateUnreadable } from "./output-codes.ts";
import { STATE_SUFFIX } from "./output.ts";
import { readMounted, writeOwn } from "./own-files.ts";
import { OutputError, outputProblem } from "./problem.ts";
import { errnoOf, pathExists, kindOf } from "./system.ts";
import { systemReason } from "./system-reason.ts";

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
  const unreadable = (reason: string, help?: string): OutputError =>
    new OutputError(outputProblem(stateUnreadable, { path, reason, help }));
  try {
    if (!pathExists(file)) return "";
    const status = statSync(file, { throwIfNoEntry: false });
    if (status === undefined) throw unreadable("it is a broken symbolic link");
    if (!status.isFile()) throw unreadable(`it is ${kindOf(status)}`);
    if (status.size > maxOwnFileSize)
      throw unreadable(`it is larger than ${maxOwnFileSize / 1e6} MB`, `restore ${path} from version control`);
    return decodeText(readMounted(file) ?? Buffer.of());
  } catch (error) {
    const errno = errnoOf(error);
    throw errno === undefined ? error : unreadable(systemReason(errno));
  }
}

/** Throws `OutputError` if the file is a link, and system errors. */
export function writeState({ root }: KeyLocation, text: string): void {
  writeOwn(dirname(root), basename(root) + STATE_SUFFIX, text);
}

/** Throws `OutputError`. A plan from the state of a different cluster would stop all of that cluster's services. */
export function requireCluster(lines: readonly StateLine[], shown: string, cluster: string): void {
  const other = lineOfOtherCluster(lines, cluster);
  if (other === undefined) return;
  const data = { path: shown + STATE_SUFFIX, line: other.number, found: other.cluster ?? "", cluster };
  throw new OutputError(outputProblem(stateOtherCluster, data));
}
