// Finds and reads the earlier states that a cluster file in the editor is compared with.
import { basename, dirname, join, relative } from "node:path";
import type { Comparison } from "../../compiler/analysis.ts";
import { MANIFEST, STATE_SUFFIX } from "../../compiler/emit/output.ts";
import type { DigestFiles } from "../../operations/plan/changes/file-changes.ts";
import type { Disk } from "../../support/disk.ts";

/** Access to output directories. The caller of `serve` supplies it, because browsers have none. */
export interface Outputs {
  /** Returns the same object while the directory and the snapshot are unchanged. `output` and `file` are relative to `folder`. */
  readonly readHistory: (folder: string, output: string, file: string) => Promise<Comparison | undefined>;
  /** Without it, a plan compares only settings. */
  readonly digestFiles?: DigestFiles;
}

/** Both paths are absolute. */
export async function comparisonIn(
  outputs: Outputs | undefined,
  output: string,
  file: string,
): Promise<Comparison | undefined> {
  return outputs?.readHistory(dirname(output), basename(output), relative(dirname(output), file));
}

/** The manifest and the state file of an output directory. */
export function historyFiles(output: string): readonly string[] {
  return [join(output, MANIFEST), output + STATE_SUFFIX];
}

/** Whether the output directory has a manifest or a state file. Either may still belong to another cluster. */
export function isCompiled(output: string, disk: Disk): boolean {
  return historyFiles(output).some((path) => disk.kind(path) === "file");
}
