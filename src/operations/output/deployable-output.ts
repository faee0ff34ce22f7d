// What deploying adds to an output directory: the plan against its state file, and the playbook.
import { existsSync } from "node:fs";
import type { Analysis } from "../../compiler/analysis.ts";
import { STATE_SUFFIX, topOf, type ClusterOutput } from "../../compiler/emit/output.ts";
import { otherCluster } from "../../compiler/emit/output-codes.ts";
import { OutputError, outputProblem } from "../../compiler/emit/problem.ts";
import { requireCluster } from "../../compiler/emit/state-file.ts";
import type { ClusterTrees } from "../../compiler/generate/tree.ts";
import type { CheckedCluster } from "../../compiler/model/cluster.ts";
import { deployedBaseline, type OutputDirectory, otherOwner } from "../../compiler/output/output-directory.ts";
import { plainOutput } from "../../compiler/output/write-output.ts";
import { UsageError } from "../../compiler/cli-context.ts";
import { SecretDigest } from "../../support/secret.ts";
import { ansibleOutput, type AnsibleParts } from "../deploy/ansible.ts";
import { executorProject, type PreviousState } from "../deploy/executor-project.ts";
import { planChange, type Plan } from "../plan/plan.ts";
import type { Policy } from "../preflight/allows.ts";
import { ansibleFiles } from "../runtime-files.ts";
import { serviceLines } from "../state/lines.ts";
import { updateState } from "../state/update-state.ts";
import { fileDigestsOf } from "./node-trees.ts";

/** For commands that change the hosts before they write the directory. */
export function requireOwnOutput({ compiled, state }: OutputDirectory, { name: cluster }: CheckedCluster): void {
  requireCluster(state, compiled.shown, cluster);
  const found = otherOwner(compiled, cluster);
  if (found === undefined) return;
  const problem = outputProblem(otherCluster, { directory: compiled.shown, found, cluster });
  const help = "give each cluster its own output directory with -o; after a rename, run `mesosc apply --set adopt=all`";
  throw new OutputError({ ...problem, help });
}

/** Undefined without a deployed state, because every compile would then produce a different plan for the same files. */
export function previousState(
  output: OutputDirectory,
  cluster: CheckedCluster,
  analysis: Analysis,
): PreviousState | undefined {
  const record = deployedBaseline(output);
  return record && { record, plan: planChange(record, cluster, analysis, fileDigestsOf) };
}

/** Saves a deployed state that came from the output directory's previous files, which a write replaces. */
export function ensureStateFile({ compiled }: OutputDirectory, previous: PreviousState | undefined): void {
  if (previous !== undefined && !existsSync(compiled.root + STATE_SUFFIX))
    updateState(compiled, (_, digestOf) => serviceLines(previous.record, digestOf));
}

export function outputIn(
  format: string | undefined,
  trees: ClusterTrees,
  cluster: CheckedCluster,
  previous: PreviousState | undefined,
  policy: Policy,
): ClusterOutput {
  if (format !== "ansible") return plainOutput(format, trees);
  const output = playbookOutput(trees, executorProject(cluster, ansibleFiles(), previous, policy));
  return previous !== undefined && usesDigests(previous.plan) ? { ...output, uncertainPaths: plannedPaths } : output;
}

/** Whether the digest key may affect the plan: it compares secrets, and finds the deployed keys when the CA changes. */
function usesDigests({ notCompared, changes }: Plan): boolean {
  const deployed = changes.flatMap(({ previous }) => Object.values(previous?.options ?? {}));
  return notCompared.length > 0 || deployed.some((value) => value instanceof SecretDigest);
}

/** The files that depend on the plan's steps. Which phases a node has depends on them too. */
const plannedPaths = /^(?:plan\.json$|rollout\.yml$|[^/]+\/\.services\/round\d+\/)/;

export function playbookOutput(trees: ClusterTrees, parts: AnsibleParts): ClusterOutput {
  const names = new Set(parts.playbook.map(({ path }) => topOf(path)));
  const conflict = trees.nodeNames.find((name) => names.has(name));
  if (conflict === undefined) return ansibleOutput(trees, parts);
  throw new UsageError(`--format ansible: a node can't be named ${conflict}`, "the playbook has a file with that name");
}
