// Reads the state file of an output directory, for commands that work without one too.
import { dirname, resolve } from "node:path";
import { keyFileOf } from "../emit/secrets-directory.ts";
import { readState, type OutputLocation } from "../emit/state-file.ts";
import type { ClusterRecord } from "../record/record.ts";
import { deployedRecord, lineOfOtherCluster } from "../record/state-file.ts";
import type { Shell } from "../shell.ts";

/** The state file may belong to another cluster file in the same directory, and is then ignored. */
export function deployedState(shell: Shell, output: string, cluster: string): ClusterRecord {
  const lines = readState(locationOf(shell, output));
  const own = lineOfOtherCluster(lines, cluster) === undefined ? deployedRecord(lines) : undefined;
  return own ?? { cluster: undefined, nodes: [] };
}

/** Without `file`, the cluster file is in the working directory. */
export function locationOf({ folder }: Shell, output: string, file = "."): OutputLocation {
  const root = resolve(folder, output);
  return { root, shown: output.replace(/(?<=.)\/+$/, ""), keyFile: keyFileOf(root, resolve(folder, dirname(file))) };
}
