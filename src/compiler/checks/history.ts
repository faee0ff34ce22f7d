// Chooses the earlier state that a cluster is compared with, and names that state in the findings about changes.
import { diagnose, type Diagnostic, reword } from "../diagnostics/code.ts";
import type { Cluster } from "../model/cluster.ts";
import type { ClusterRecord } from "../record/record.ts";
import type { Targets } from "../targets/target.ts";
import { comparisonSkipped } from "./codes.ts";
import { either } from "../diagnostics/advice.ts";
import { helpOf } from "../diagnostics/describe.ts";
import { areExampleAddresses } from "../catalog/example-address.ts";

/** Where an earlier state is stored. */
export type Origin =
  | { readonly kind: "state file"; readonly path: string; readonly directory: string }
  | { readonly kind: "last compile" | "example compile" | "collected files"; readonly path: string }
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

interface Context {
  readonly targets: Targets;
  /** The clusters that this one amends. */
  readonly bases: readonly Cluster[];
  /** Set for `-D`. */
  readonly hasVariables: boolean;
}

/** A committed snapshot is the same in every checkout, whereas the last compile may predate a `git pull`. */
const preference: readonly (Origin["kind"] | undefined)[] = ["state file", undefined, "snapshot", "last compile"];

/** The preferred candidate that belongs to the cluster. If that can't be read, the next one is compared, with a gap that says so. */
export function chooseEarlierState(
  candidates: readonly Candidate[],
  cluster: Cluster,
  { targets, bases, hasVariables }: Context,
): History | undefined {
  const own = candidates
    // Variables often select an environment, which has its own output directory and its own snapshot.
    .filter((each) => !(hasVariables && each.use === "guessed") && !isExampleCompile(each))
    .filter((each) => belongsTo(each, cluster, bases))
    .sort((left, right) => preference.indexOf(left.origin?.kind) - preference.indexOf(right.origin?.kind));
  const unreadable: History[] = [];
  for (const candidate of own) {
    const history = { ...candidate, ...candidate.recover?.(cluster, targets) };
    if (leavesExample(history, cluster)) continue;
    if (history.problem === undefined) {
      const skipped = unreadable.map(
        ({ problem }) => `a different earlier state was compared, because ${problem?.message}`,
      );
      return skipped.length === 0 ? history : { ...history, gaps: [...skipped, ...(history.gaps ?? [])] };
    }
    unreadable.push(history);
  }
  return unreadable[0];
}

/** A compile for addresses that are reserved for documentation was never deployed. */
export function isExampleCompile({ origin, record }: History): boolean {
  return origin?.kind === "last compile" && areExampleAddresses(record?.nodes.map(({ address }) => address) ?? []);
}

/** A snapshot with those addresses still serves as a golden test, until the user enters real ones. */
function leavesExample({ origin, record }: History, { nodes }: Cluster): boolean {
  const wasExample = areExampleAddresses(record?.nodes.map(({ address }) => address) ?? []);
  return origin?.kind === "snapshot" && wasExample && !areExampleAddresses(nodes.map(({ address }) => address?.text));
}

/** A state with the cluster's name applies even if no host remains, because that is the change that loses the most. */
function belongsTo({ owner, record, origin, use }: History, cluster: Cluster, bases: readonly Cluster[]): boolean {
  if (owner === cluster.name) return true;
  if (owner === undefined) {
    // An imported state names no cluster. Staging shares the default directory with the cluster that it amends.
    if (use !== "guessed" || record === undefined || sharesHost(record, cluster)) return true;
    return !bases.some((base) => sharesHost(record, base));
  }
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
    case "example compile":
      return `an empty cluster, because the last compile (${origin.path}/) has only addresses that are reserved for documentation`;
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
  const { origin, undo } = history;
  if (origin === undefined || diagnostic.code.comparesCompiles !== true) return diagnostic;
  const compared = `compared with ${describeOrigin(origin)}`;
  if (diagnostic.allowed !== undefined) return { ...diagnostic, note: compared };

  // Nothing shows that a last compile was ever deployed, so starting over is the likeliest remedy.
  const isBlocked = diagnostic.code.severity === "error";
  const undoing =
    isBlocked && origin.kind === "last compile" && undo && `if the last compile was never deployed, ${undo}`;
  const help = undoing ? either([undoing, helpOf(diagnostic)], "\notherwise, ") : undefined;
  const reworded = help === undefined ? diagnostic : reword(diagnostic, { help }, diagnostic.fix);
  return { ...reworded, note: [compared, ...adviceFor(diagnostic, history)].join("\n") };
}

function* adviceFor(
  { code: { code, severity }, hasSpentAllow }: Diagnostic,
  { origin, undo }: History,
): Iterable<string> {
  if (origin?.kind === "state file")
    yield `if the change is already deployed, refresh that file with \`mesosc apply\`, or only its settings with \`mesosc status --save ${origin.directory}\``;
  if (severity === "information") return;
  if (severity === "error" && undo !== undefined && origin?.kind === "snapshot")
    yield `if that version was never deployed, ${undo}`;
  yield hasSpentAllow === true
    ? "that state already has the `allow` comment, which accepts only one change; to accept this one, give the comment a new reason"
    : `to accept the consequences, add \`# mesosc: allow ${code} REASON\` above this line`;
}

/** Reports that the earlier state, or a part of it, can't be read. */
export function reportUnreadable({ problem, gaps = [] }: History, { span }: Cluster): readonly Diagnostic[] {
  const label = "not compared with its earlier state";
  if (problem === undefined) return gaps.map((message) => diagnose(comparisonSkipped, span, { message, label }));
  const message = `changes were not checked: ${problem.message}`;
  return [diagnose(comparisonSkipped, span, { message, label, help: problem.help })];
}
