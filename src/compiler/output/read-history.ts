// Reads the earlier state in an output directory for `check` and editors, which must not fail if it is unreadable.
import type { History } from "../checks/history.ts";
import { damaged } from "../emit/output-codes.ts";
import { MANIFEST } from "../emit/output.ts";
import { OutputError, outputProblem, type OutputProblem } from "../emit/problem.ts";
import { readState, requireCluster } from "../emit/state-file.ts";
import { systemReason } from "../emit/system-reason.ts";
import { errnoOf, pathOf } from "../emit/system.ts";
import { linkedBuiltinTargets } from "../workspace/workspace.ts";
import { locationOf } from "./output-location.ts";
import { openOutput, readBaseline, toHistory, type OpenedOutput, type RecoverNode } from "./read-output.ts";

/** `output` and the cluster `file` are relative to `folder`. Undefined if nothing was compiled or deployed. */
export async function readHistory(
  folder: string,
  output: string,
  file: string,
  recoverNode: RecoverNode,
): Promise<History | undefined> {
  const { root, keyFile } = locationOf({ folder }, output, file);
  const compiled = openOutput(root, output, keyFile);
  try {
    return await readOpened(compiled, recoverNode);
  } catch (error) {
    return { owner: compiled.manifest?.cluster, problem: problemOf(error, compiled) };
  }
}

async function readOpened(compiled: OpenedOutput, recoverNode: RecoverNode): Promise<History | undefined> {
  const { manifest, systemError, shown } = compiled;
  if (systemError !== undefined) throw systemError;
  const state = readState(compiled, compiled.digestOf);
  const record = await readBaseline(compiled, state, linkedBuiltinTargets(), recoverNode);
  if (record === undefined) return undefined;
  if ("gone" in record) {
    const what = `it has no records of ${record.gone}, whose files are missing`;
    return { owner: manifest?.cluster, problem: outputProblem(damaged, { path: `${shown}/${MANIFEST}`, what }) };
  }
  if (manifest !== undefined) requireCluster(state, shown, manifest.cluster);
  return toHistory(compiled, state, record);
}

/** Rethrows anything other than a problem with the directory. */
function problemOf(error: unknown, { shown }: OpenedOutput): OutputProblem {
  if (error instanceof OutputError) return error.problem;
  const errno = errnoOf(error);
  if (errno === undefined) throw error;
  return outputProblem(damaged, { path: pathOf(error) ?? shown, what: `it can't be read: ${systemReason(errno)}` });
}
