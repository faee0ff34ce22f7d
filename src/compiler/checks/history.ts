// Decides whether the contents of an output directory, which the user didn't name, are the earlier state of a cluster.
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import type { Cluster } from "../model/cluster.ts";
import type { ClusterRecord } from "../record/record.ts";
import { comparisonSkipped } from "./codes.ts";

/** The contents of a default output directory. All cluster files in one directory share it. */
export interface History {
  /** The name of the cluster that it belongs to. Undefined for an imported state, or if the name can't be read. */
  readonly owner: string | undefined;
  /** The deployed state, or else the last compile. Undefined if there is a `problem`. */
  readonly record?: ClusterRecord;
  /** Why the directory or its state file can't be read. */
  readonly problem?: { readonly code: string; readonly message: string; readonly help: string | undefined };
}

/** Undefined if the history belongs to a different cluster. */
export function ownHistory(history: History | undefined, cluster: Cluster | undefined): History | undefined {
  if (history === undefined || cluster === undefined) return undefined;
  const { owner, record } = history;
  if (owner !== undefined) return owner === cluster.name ? history : undefined;
  // An unreadable history may belong to any cluster.
  return record === undefined || sharesHost(record, cluster) ? history : undefined;
}

/** Names don't count if there are addresses, because staging often has the same node names as production. */
function sharesHost(record: ClusterRecord, { nodes }: Cluster): boolean {
  const hosts = new Set(nodes.map(({ name, address }) => address?.text ?? name));
  const names = new Set(nodes.map(({ name }) => name));
  return record.nodes.some(({ name, address }) => (address === undefined ? names.has(name) : hosts.has(address)));
}

export function reportUnreadable(history: History | undefined, { span }: Cluster): readonly Diagnostic[] {
  if (history?.problem === undefined) return [];
  const { message, help } = history.problem;
  const words = { message: `changes were not checked: ${message}`, label: "not compared with its earlier state", help };
  return [diagnose(comparisonSkipped, span, words)];
}
