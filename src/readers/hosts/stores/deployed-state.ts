// Loads the deployed state or the last compile from an output directory.
import { readState } from "../../../compiler/emit/state-file.ts";
import {
  openOutput,
  readBaseline,
  type MissingFiles,
  type OpenedOutput,
} from "../../../compiler/output/read-output.ts";
import type { ClusterRecord } from "../../../compiler/record/record.ts";
import type { StateLine } from "../../../compiler/record/state-file.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { recoverNode } from "../../compat/hosts/stores/recover-node.ts";

/** Undefined if nothing was deployed or compiled. Throws `OutputError` if the state file or the manifest is damaged. */
export async function readDeployedCluster(
  directory: string,
  targets: Targets,
  output: OpenedOutput = openOutput(directory),
  state: readonly StateLine[] = readState(output, output.digestOf),
): Promise<ClusterRecord | MissingFiles | undefined> {
  return readBaseline(output, state, targets, recoverNode);
}
