// Chooses the earlier state that a cluster is compared with, and names that state in the findings about changes.
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import type { Cluster } from "../model/cluster.ts";
import type { ClusterRecord } from "../record/record.ts";
import type { Targets } from "../targets/target.ts";
import { comparisonSkipped } from "./codes.ts";

/** Where an earlier state is stored. */
export type Origin =
  | { readonly kind: "state file"; readonly path: string; readonly directory: string }
  | { readonly kind: "last compile" | "collected files"; readonly path: string }
  | { readonly kind: "snapshot"; readonly path: string | undefined }
  | { readonly kind: "revision" | "empty revision"; readonly path: string; readonly revision: string };

/** A stored state, which may belong to a different cluster. */
export interface History {
  /** The name of the cluster that it belongs to. Undefined for an imported state, or if the name can't be read. */
  readonly owner?: string | undefined;
  /** Undefined if there is a `problem`. */
  readonly record?: ClusterRecord;
  /** Without it, findings don't name the state. */
  readonly origin?: Origin;
  /** Why the state can't be read. */
  readonly problem?: { readonly code: string; readonly message: string; readonly help: string | undefined };
  /** Each sentence names a part of the record that is unknown. */
  readonly gaps?: readonly string[];
  /** How to replace a last compile or a snapshot that was never deployed: "run `mesosc compile …`". */
  readonly undo?: string | undefined;
  /**
   * Why it was read. A `guessed` one was found beside the cluster file, but all cluster files in one directory share the default
   * output directory. By default, it is the one that the user has `named`. A `forced` one applies even if the cluster was renamed.
   */
  readonly use?: "guessed" | "named" | "forced";
}

/** A snapshot's record can only be recovered once the cluster is known, which `recover` does. */
export interface Candidate extends History {
  readonly recover?: (cluster: Cluster, targets: Targets) => Pick<History, "record" | "problem" | "gaps">;
}

/** The first candidate that belongs to the cluster. `hasVariables` is set for `-D`. */
export function chooseEarlierState(
  candidates: readonly Candidate[],
  cluster: Cluster,
  targets: Targets,
  hasVariables: boolean,
): History | undefined {
  // Variables often select an environment, which has its own output directory and its own snapshot.
  const found = candidates.find((each) => !(hasVariables && each.use === "guessed") && belongsTo(each, cluster));
  return found?.recover === undefined ? found : { ...found, ...found.recover(cluster, targets) };
}

/** A state with the cluster's name applies even if no host remains, because that is the change that loses the most. */
function belongsTo({ owner, record, origin, use }: History, cluster: Cluster): boolean {
  if (owner === cluster.name) return true;
  if (owner === undefined) return use !== "guessed" || record === undefined || sharesHost(record, cluster);
  // `--force` overwrites another cluster's files, but a playbook's plan still starts from the state file.
  return use === "forced" && record !== undefined && (origin?.kind === "state file" || sharesHost(record, cluster));
}

/** Names don't count if there are addresses, because staging often has the same node names as production. */
function sharesHost(record: ClusterRecord, { nodes }: Cluster): boolean {
  const hosts = new Set(nodes.map(({ name, address }) => address?.text ?? name));
  const names = new Set(nodes.map(({ name }) => name));
  return record.nodes.some(({ name, address }) => (address === undefined ? names.has(name) : hosts.has(address)));
}

/** Completes the sentence "comparing with …". */
export function describeOrigin(origin: Origin): string {
  switch (origin.kind) {
    case "state file":
      return `the deployed state (${origin.path}), as last recorded by mesosc`;
    case "last compile":
      return `the last compile (${origin.path}/), which may not be deployed`;
    case "snapshot":
      return `the snapshot${origin.path === undefined ? "" : ` (${origin.path})`}, which may not be deployed`;
    case "collected files":
      return `the files collected from the hosts (${origin.path})`;
    case "revision":
      return `${origin.path} at git revision ${origin.revision}`;
    case "empty revision":
      return `an empty cluster, because ${origin.path} doesn't exist at git revision ${origin.revision}`;
  }
}

/** Adds a note to a finding about a change: the earlier state, and what to do if the change is intended. */
export function withEarlierState(diagnostic: Diagnostic, history: History): Diagnostic {
  if (history.origin === undefined || diagnostic.code.comparesCompiles !== true) return diagnostic;
  const advice = diagnostic.allowed === undefined ? adviceFor(diagnostic, history) : [];
  return { ...diagnostic, note: [`compared with ${describeOrigin(history.origin)}`, ...advice].join("\n") };
}

function* adviceFor({ code: { code, severity } }: Diagnostic, { origin, undo }: History): Iterable<string> {
  if (origin?.kind === "state file")
    yield `if the change is already deployed, refresh that file with \`mesosc apply\`, or only its settings with \`mesosc status --save ${origin.directory}\``;
  if (severity !== "error") return;
  if (undo !== undefined && origin?.kind !== "state file") yield `if that version was never deployed, ${undo}`;
  yield `to accept the consequences, add \`# mesosc: allow ${code} REASON\` above this line`;
}

/** Reports that the earlier state, or a part of it, can't be read. */
export function reportUnreadable({ problem, gaps = [] }: History, { span }: Cluster): readonly Diagnostic[] {
  const label = "not compared with its earlier state";
  if (problem === undefined) return gaps.map((message) => diagnose(comparisonSkipped, span, { message, label }));
  const message = `changes were not checked: ${problem.message}`;
  return [diagnose(comparisonSkipped, span, { message, label, help: problem.help })];
}
