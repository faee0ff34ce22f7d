// Chooses the earlier state that a cluster is compared with, and names that state in the findings about changes.
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import type { Cluster } from "../model/cluster.ts";
import type { ClusterRecord } from "../record/record.ts";
import type { Finding } from "./check.ts";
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
  readonly owner: string | undefined;
  /** Undefined if there is a `problem`. */
  readonly record?: ClusterRecord;
  /** Without it, findings don't name the state. */
  readonly origin?: Origin;
  /** Why the directory or its state file can't be read. */
  readonly problem?: { readonly code: string; readonly message: string; readonly help: string | undefined };
  /**
   * Why it was read. By default, it is `guessed`: all cluster files in one directory share the default output directory. A
   * `named` history is the one that the command works on. A `forced` one is accepted even if the cluster was renamed.
   */
  readonly use?: "guessed" | "named" | "forced";
}

interface Candidates {
  /** An earlier state that applies in any case, and that the caller names itself, as `plan` does. */
  readonly previous: ClusterRecord | undefined;
  readonly history?: History | undefined;
  readonly host: { readonly definitions: ReadonlyMap<string, unknown> };
}

/** Undefined if there is nothing to compare the cluster with. */
export function chooseEarlierState(
  { previous, history, host }: Candidates,
  cluster: Cluster | undefined,
): History | undefined {
  if (previous !== undefined) return { owner: previous.cluster, record: previous, use: "named" };
  // Variables often select an environment, which has its own output directory.
  if (isGuessed(history) && host.definitions.size > 0) return undefined;
  return ownHistory(history, cluster);
}

/** Undefined if the history belongs to a different cluster. */
export function ownHistory(history: History | undefined, cluster: Cluster | undefined): History | undefined {
  return history !== undefined && cluster !== undefined && belongsTo(history, cluster) ? history : undefined;
}

function belongsTo({ owner, record, origin, use = "guessed" }: History, cluster: Cluster): boolean {
  const hasSameName = owner === undefined || owner === cluster.name;
  // A command that works on the history must also notice that all hosts are replaced.
  if (record === undefined || use === "named") return hasSameName;
  if (use === "guessed") return hasSameName && sharesHost(record, cluster);
  // `--force` overwrites another cluster's files, but a playbook's plan still starts from the state file.
  return origin?.kind === "state file" || sharesHost(record, cluster);
}

function isGuessed(history: History | undefined): boolean {
  return (history?.use ?? "guessed") === "guessed";
}

/** Names don't count if there are addresses, because staging often has the same node names as production. */
export function sharesHost(record: ClusterRecord, { nodes }: Cluster): boolean {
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

/** Nothing is deleted: an output directory can have the user's own files, and the first rollout after an import needs the state file. */
function suggestRefresh(origin: Origin): string | undefined {
  const { kind, path } = origin;
  if (kind === "state file")
    return `if the change is already deployed, refresh that file with \`mesosc apply\`, or only its settings with \`mesosc status --save ${origin.directory}\``;
  if (kind === "last compile")
    return `if that compile was never deployed, move ${path}/ away, and compile the deployed version of the cluster file`;
  if (kind === "snapshot") return "if it was never deployed, restore the snapshot of the deployed version from Git";
  return undefined;
}

/** Adds the earlier state to the findings about changes, or reports that it is unreadable. */
export function withEarlierState(
  found: readonly Diagnostic[],
  history: History | undefined,
  { span }: Cluster,
): readonly Diagnostic[] {
  if (history === undefined) return found;
  const { problem, origin } = history;
  if (problem !== undefined) {
    const message = `changes were not checked: ${problem.message}`;
    const words = { message, label: "not compared with its earlier state", help: problem.help };
    return [...found, diagnose(comparisonSkipped, span, words)];
  }
  const note = origin && [`compared with ${describeOrigin(origin)}`, suggestRefresh(origin)].filter(Boolean).join("\n");
  return found.map((diagnostic) => {
    const { code, data } = diagnostic;
    if (code.comparesCompiles !== true) return diagnostic;
    // A guessed state is often behind the hosts or ahead of them, so only a possible loss may fail `--strict`.
    const { isMovedByPlaybook = false, losesNothing = false } = data as Finding;
    const isNotice = isGuessed(history) && (isMovedByPlaybook || losesNothing);
    return { ...diagnostic, code: isNotice ? { ...code, severity: "information" } : code, note };
  });
}
