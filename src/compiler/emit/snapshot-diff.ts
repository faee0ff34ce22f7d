// Compares two snapshots node by node, because one setting on one node can add a second variant of a whole file.
import { escapeControls } from "../diagnostics/escape-controls.ts";
import { printChanges } from "./snapshot-changes.ts";
import { readIntactEntries, hasEndLine } from "./snapshot-entries.ts";
import { clusterOfSnapshot } from "./snapshot.ts";
import { textDifference } from "./unified.ts";

/**
 * Lines such as "z[1..3]: changed file /etc/zookeeper/conf/zoo.cfg", each followed by its diff. Empty if the snapshots are
 * equal. `path` names `before`, which is empty for a snapshot that hasn't been written yet.
 */
export function snapshotDifference(path: string, before: string, after: string): string {
  if (before === after) return "";
  const old = before === "" ? [] : readIntactEntries(before);
  const cluster = clusterOfSnapshot(after) ?? "";
  const oldCluster = clusterOfSnapshot(before) ?? cluster;
  const renamed = oldCluster === cluster ? "" : `renamed cluster\n- ${escapeControls(oldCluster)}\n+ ${cluster}\n`;
  const format =
    before === "" || hasEndLine(before) ? "" : "updated the format, which is that of mesosc 0.12 or earlier\n";
  const changes = old === undefined ? "" : format + renamed + printChanges(old, readIntactEntries(after) ?? []);
  if (changes !== "") return changes;
  const problem = `${path} was edited, is cut off or has a merge conflict, so its lines are compared instead of its nodes`;
  return `${problem}\n${textDifference(path, before, after, 0)}`;
}
