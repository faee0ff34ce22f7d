// Compares the clusters of the files that are checked in one run.
import { groupBy } from "../../../support/group-by.ts";
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import type { Cluster } from "../../model/cluster.ts";
import { applySeverities } from "../../settings/settings.ts";
import { applyAllows } from "../apply-allows.ts";
import ensembleOutdated, { findOutdatedLists } from "../clients/ensemble-outdated.ts";
import { portShared, stateShared } from "../codes.ts";
import { amends, areSeparateNetworks, ownSpan, type Analyzed, type ClusterFile, type Shared } from "./cluster-file.ts";
import { findSharedPorts } from "./shared-ports.ts";
import { findSharedState } from "./shared-state.ts";

const codes = new Map([portShared, stateShared, ensembleOutdated].map((code) => [code.code, code]));

/**
 * Includes the diagnostics that a comment allows. A shared port or path is reported in the file whose name sorts last, so the
 * order of the arguments doesn't matter. Files with errors are skipped.
 */
export function compareClusters(files: readonly Analyzed[]): readonly Diagnostic[] {
  if (files.length < 2) return [];
  const nameOf = (file: Analyzed): string => file.files[0]?.span.source.uri ?? "";
  const sorted = files
    .filter((file): file is ClusterFile => file.checked !== undefined)
    .sort((left, right) => (nameOf(left) < nameOf(right) ? -1 : 1));
  const byFile = groupBy(
    [...findSharedPorts(sorted), ...findSharedState(sorted), ...findOutdated(sorted)],
    ({ file }) => file,
  );
  return [...byFile].flatMap(([file, shared]) => {
    const found = shared.map(({ diagnostic }) => diagnostic);
    const { diagnostics, allowed } = applyAllows(file.files, found, { codes, isComplete: false, skipped: new Set() });
    // Drops the diagnostics about the comments for other codes.
    const own = [...diagnostics, ...allowed].filter(({ code }) => codes.has(code.code));
    return applySeverities(own, file.settings);
  });
}

/** The analysis of each file has compared it with its own ensembles, and with those of its bases. */
function findOutdated(files: readonly ClusterFile[]): readonly Shared[] {
  return files.flatMap((file) => {
    const isComparable = (other: ClusterFile): boolean =>
      other !== file && !amends(file, other) && !areSeparateNetworks(file, other);
    const listOwners = (): readonly Cluster[] => files.filter(isComparable).map(({ checked }) => checked);
    return [...findOutdatedLists(file.checked, listOwners)].map((finding) => ({
      file,
      diagnostic: diagnose(ensembleOutdated, ownSpan(file, [finding.span]), finding),
    }));
  });
}
