// Runs the checks that compare a cluster with its earlier state, with a snapshot as that state.
import type { Analysis } from "../../../compiler/analysis.ts";
import type { History } from "../../../compiler/checks/history.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { clusterOfSnapshot } from "../../../compiler/emit/snapshot.ts";
import { readIntactEntries } from "../../../compiler/emit/snapshot-diff.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import type { Cluster } from "../../../compiler/model/cluster.ts";
import { optionsWith } from "../../../compiler/model/option-relations.ts";
import type { ClusterRecord } from "../../../compiler/record/record.ts";
import { isUnknownText } from "../../../compiler/record/value.ts";
import { comparesStates } from "../../../compiler/reporting.ts";
import type { DaemonTarget, Targets } from "../../../compiler/targets/target.ts";
import { groupBy } from "../../../support/group-by.ts";
import { recoverRecord } from "./snapshot-record.ts";

export interface SnapshotRequest {
  /** The text of the earlier snapshot. */
  readonly saved: string;
  /** Its file, for messages. */
  readonly path?: string | undefined;
  readonly cluster: Cluster;
  readonly targets: Targets;
  /** The nodes of a partial snapshot. */
  readonly selected?: ReadonlySet<string> | undefined;
  /** Analyzes the cluster file again. */
  readonly analyzeWith: (history: History) => Analysis | Promise<Analysis>;
}

export interface SnapshotFindings extends Pick<Analysis, "diagnostics" | "allowed"> {
  /** Each sentence names something that couldn't be compared. */
  readonly skipped: readonly string[];
}

/** Reports no `allow` comment as unused, because the deployed state can need one that the snapshot no longer does. */
export async function checkAgainstSnapshot(request: SnapshotRequest): Promise<SnapshotFindings> {
  const { targets, selected } = request;
  const history = historyOfSnapshot(request);
  if (history === undefined) {
    const skipped =
      "the snapshot was edited or has a merge conflict, so server IDs and state locations weren't compared";
    return { diagnostics: [], allowed: [], skipped: [skipped] };
  }
  const { diagnostics, allowed } = await request.analyzeWith(history);
  const aboutChanges = (all: readonly Diagnostic[]): readonly Diagnostic[] => all.filter(comparesStates);
  const compared = history.record.nodes.filter(({ name }) => selected?.has(name) !== false);
  return {
    diagnostics: aboutChanges(diagnostics),
    allowed: aboutChanges(allowed),
    skipped: describeUnknown(compared, targets),
  };
}

/** Undefined if the snapshot isn't intact. */
export function historyOfSnapshot(
  request: Omit<SnapshotRequest, "analyzeWith">,
): (History & { readonly record: ClusterRecord }) | undefined {
  const { saved, path, cluster, targets, selected } = request;
  const entries = readIntactEntries(`${saved.trimEnd()}\n`);
  if (entries === undefined) return undefined;
  return {
    owner: clusterOfSnapshot(saved),
    record: recoverRecord(entries, cluster, selected, targets),
    origin: { kind: "snapshot", path },
    // A snapshot is also compared after a rename.
    use: "forced",
  };
}

function describeUnknown(nodes: ClusterRecord["nodes"], { daemons }: Targets): readonly string[] {
  const gaps = nodes.flatMap(({ name: node, services }) =>
    services.flatMap(({ name, program, options, id }) => {
      const target = daemons.get(program);
      if (target === undefined) return [];
      const unknown = listGuardedOptions(target).filter((option) => isUnknownText(options[option]));
      const lacksId = target.role === "ensemble" && id === undefined && unknown.length > 0;
      const settings = [...(lacksId ? ["the server ID"] : []), ...unknown.map((option) => `\`${option}\``)];
      return settings.length === 0 ? [] : { node, subject: `${formatList(settings)} of ${name}` };
    }),
  );
  return Array.from(
    groupBy(gaps, ({ subject }) => subject),
    ([subject, group]) =>
      `${subject} on ${joinNames(group.map(({ node }) => node))} can't be read from the snapshot, so an unsafe change wouldn't be detected`,
  );
}

/** The options whose earlier values the checks read. */
function listGuardedOptions(target: DaemonTarget): readonly string[] {
  const { stateDirectories, statePaths, identity, contracts } = target;
  const all = [
    ...stateDirectories,
    ...statePaths,
    ...identity.map(({ option }) => option),
    ...optionsWith(target, "invalidates").map(({ name }) => name),
    contracts.registration?.principal,
    contracts.registration?.role?.option,
  ];
  return [...new Set(all)].filter((name) => name !== undefined);
}
