// The table at the top of a plan: the changes for each service, and their effect.
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { printSettingName } from "../../../readers/records/setting-name.ts";
import { groupBy, type Group } from "../../../support/group-by.ts";
import { describeChanges } from "./describe-change.ts";
import { describePredecessor } from "../../../readers/records/predecessor.ts";
import { movedDirectories, type PlannedChange } from "../changes/planned-change.ts";
import type { NameNodes } from "../../../compiler/link/names/name-sets.ts";

export interface Row {
  readonly nodes: string;
  readonly service: string;
  /** One for each setting. */
  readonly lines: readonly string[];
  readonly effect: string;
}

/** Up to this many nodes with different values get a row each. */
const fewNodes = 3;

/** Nodes with the same change share a row. So do many nodes that each get a different value, such as a host name. */
export function changeTable(changes: readonly PlannedChange[], nameNodes: NameNodes): readonly Row[] {
  const rows: Row[] = [];
  for (const similar of groupBy(changes, similarityKey).values()) {
    const equal = groupBy(similar, (change) => describeChanges(change).join("\n"));
    const allDiffer = similar.length > fewNodes && equal.size === similar.length;
    if (allDiffer) rows.push(rowWithExample(similar, nameNodes));
    else rows.push(...equal.values().map((group) => rowOf(group, nameNodes)));
  }
  return rows;
}

/** Equal for changes that differ only in their values. */
function similarityKey(change: PlannedChange): string {
  const names = change.changes.map((each) => printSettingName(each, change.target));
  return [change.service.name, effectOf(change), ...otherReasons(change), ...names].join("\0");
}

function rowOf(changes: Group<PlannedChange>, nameNodes: NameNodes): Row {
  const [first] = changes;
  return {
    nodes: nameNodes(changes.map(({ node }) => node)),
    service: first.service.name,
    lines: linesOf(first),
    effect: effectOf(first),
  };
}

/** Shows the values of the first node, followed by `…` where the other nodes differ. */
function rowWithExample(changes: Group<PlannedChange>, nameNodes: NameNodes): Row {
  const row = rowOf(changes, nameNodes);
  const all = changes.map(describeChanges);
  const isShared = (line: string): boolean => all.every((lines) => lines.includes(line));
  return { ...row, lines: row.lines.map((line) => (isShared(line) ? line : `${line}, …`)) };
}

export const fileReasons: Readonly<Record<NonNullable<PlannedChange["files"]>, string>> = {
  changed: "same settings, different files",
  drifted: "out of sync on the host (drift)",
  unknown: "same settings, deployed files unknown",
};

function linesOf(change: PlannedChange): readonly string[] {
  if (change.kind === "added") return ["new"];
  if (change.kind === "removed") return ["removed"];
  return [...describeChanges(change), ...otherReasons(change)];
}

/** The reasons for a restart other than settings. */
function otherReasons({ previous, files }: PlannedChange): readonly string[] {
  if (previous?.predecessor !== undefined)
    return [escapeControls(`handover from ${describePredecessor(previous.predecessor)}`)];
  return files === undefined ? [] : [fileReasons[files]];
}

function effectOf(change: PlannedChange): string {
  const { meanwhile, drained } = change.target.rollout;
  const effects = [...new Set(change.invalidated?.map(({ effect }) => effect))];
  switch (change.kind) {
    case "added":
      return "start";
    case "changed":
      if (change.losesRegistration === true) return "restart, after which the masters reject it";
      if (effects.length > 0) return `restart, after which ${formatList(effects)}`;
      if (change.risksTasks === true) return "restart, which can kill tasks";
      return meanwhile === undefined ? "restart" : `restart, ${meanwhile}`;
    case "refused":
      return "drain, then restart as a new agent";
    case "stateless":
      return movedDirectories(change).length > 0 ? "restart with a copy of its state" : "restart without its state";
    case "removed":
      return drained === true ? "drain, then stop" : "stop";
  }
}
