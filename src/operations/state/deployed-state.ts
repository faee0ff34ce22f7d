// Reads the state file of an output directory, for commands that work without one too.
import { readState } from "../../compiler/emit/state-file.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import { deployedRecord, lineOfOtherCluster } from "../../compiler/record/state-file.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import { locationOf } from "../../compiler/output/output-location.ts";

/** The state file may belong to another cluster file in the same directory, and is then ignored. */
export function deployedState(cli: CliContext, output: string, cluster: string): ClusterRecord {
  const lines = readState(locationOf(cli, output));
  const record = lineOfOtherCluster(lines, cluster) === undefined ? deployedRecord(lines) : undefined;
  return record ?? { cluster: undefined, nodes: [] };
}
