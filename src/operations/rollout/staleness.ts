// Asks the executor whether a checkout is stale, so that `status` gives the same answer as `apply` and `restore`.
//
// A checkout, the operator's cluster file and state file, is stale if it lacks the last change that the hosts have recorded,
// such as a colleague's. The verdict then starts with "This checkout is stale: it lacks the last change".
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import type { Analysis } from "../../compiler/analysis.ts";
import { createKey, digestWith, readKey, secretDigests } from "../../compiler/emit/digest.ts";
import { STATE_SUFFIX } from "../../compiler/emit/output.ts";
import { fileDigests } from "../../compiler/emit/service-files.ts";
import { readState, type OutputLocation } from "../../compiler/emit/state-file.ts";
import type { CheckedCluster } from "../../compiler/model/cluster.ts";
import { lineOfOtherCluster } from "../../compiler/record/state-file.ts";
import { sshAdapter } from "../runtime-files.ts";
import { tryTo } from "../../support/try-to.ts";
import { version } from "../../support/version.ts";
import { serviceScripts } from "../deploy/service-script.ts";
import { recordSources } from "../output/sources.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";
import { findPrerequisites } from "./executor.ts";
import { withTemporaryDirectory } from "./temporary-directory.ts";
import { treeOf } from "../output/node-trees.ts";

/** `Verdict` in the executor's staleness.py. */
export interface Verdict {
  /** The message for a stale checkout; empty for any other. */
  readonly stale: string;
  /** Why the answer is unknown. */
  readonly warnings: readonly string[];
}

interface Request {
  readonly analysis: Analysis;
  readonly cluster: CheckedCluster;
  readonly output: OutputLocation;
  /** By node: the lines of `list_membership` in diagnose.sh. */
  readonly facts: ReadonlyMap<string, readonly string[]>;
  /** Whether any service differs from the cluster file, or is unhealthy. */
  readonly hasProblems: boolean;
}

const current: Verdict = { stale: "", warnings: [] };

export async function judgeCheckout(request: Request, cli: CliContext): Promise<Verdict> {
  const { analysis, cluster, output, facts, hasProblems } = request;
  // A line that starts with "history" is a host's record of a deployment. Without any, there is no change to lack.
  if (![...facts.values()].flat().some((line) => line.startsWith("history "))) return current;
  const records = analysis.missingSecrets.length > 0 ? undefined : recordLines(cluster, output);
  // Without the secrets, the executor can't compare the cluster file with the deployed configuration. That is unnecessary if all
  // services are in sync and healthy.
  if (records === undefined && !hasProblems) return current;
  const state = tryTo(() => readState(output));
  const isOwnState = state !== undefined && lineOfOtherCluster(state, cluster.name) === undefined;
  const verdict = await withTemporaryDirectory(cli, (directory) => {
    // This lists the cluster file and its other inputs, so that the executor can look them up in Git.
    recordSources(directory, analysis, {});
    const input = {
      mesosc: version,
      cluster: cluster.name,
      nodes: Object.fromEntries(cluster.nodes.map(({ name, address }) => [name, address?.text ?? name])),
      records: records ?? [],
      facts: Object.fromEntries(facts),
      state: isOwnState ? output.root + STATE_SUFFIX : "",
      project: directory,
    };
    return Promise.resolve(ask(JSON.stringify(input), cli));
  });
  // An unknown verdict isn't worth a warning while all services are in sync and healthy.
  return hasProblems ? verdict : { ...verdict, warnings: [] };
}

/**
 * The services' records, as a rollout would store them. Secrets are replaced with digests, which depend on the output
 * directory's key. If that can't be read, a new key is used, and the executor doesn't compare those digests.
 */
function recordLines(cluster: CheckedCluster, output: OutputLocation): readonly string[] {
  const digestOf = secretDigests(digestWith(tryTo(() => readKey(output)) ?? createKey()));
  const scriptsOf = serviceScripts(cluster);
  const scripts = cluster.nodes.flatMap((node) => [
    ...scriptsOf(node.name, digestOf, fileDigests(treeOf(cluster, node))).values(),
  ]);
  return scripts.map(({ record }) => record).filter(Boolean);
}

function ask(input: string, cli: CliContext): Verdict {
  const python = findPrerequisites(cli);
  if (python instanceof UsageError) return unknown(python.message);
  const options = { input, cwd: cli.folder, env: cli.environment, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync(python, ["-I", "-B", join(sshAdapter, "checkout.py")], options);
  return status === 0 ? (JSON.parse(stdout) as Verdict) : unknown(stderr.trim().split("\n").at(-1) ?? "");
}

function unknown(reason: string): Verdict {
  return { stale: "", warnings: [`It is unknown whether this checkout is stale: ${reason}.`] };
}
