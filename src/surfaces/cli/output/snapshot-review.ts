// Compares a cluster with its snapshot, and decides whether the snapshot may be replaced. It prints and writes nothing.
import { relative, resolve } from "node:path";
import { analyzeAgain, type Analysis } from "../../../compiler/analysis.ts";
import { comparisonSkipped } from "../../../compiler/checks/codes.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { snapshotDifference } from "../../../compiler/emit/snapshot-diff.ts";
import { escapeText } from "../../../compiler/emit/snapshot-lines.ts";
import { clusterOfSnapshot, isSnapshot, printSnapshot } from "../../../compiler/emit/snapshot.ts";
import { generate } from "../../../compiler/generate/generate.ts";
import { comparesStates, isError } from "../../../compiler/reporting.ts";
import { repeated, type Flags } from "../flags.ts";
import { comparing, defaultComparison, undoAdvice } from "../history-reader.ts";
import { selectedNodes } from "../node-selection.ts";

export interface SnapshotPair {
  /** The cluster file and the snapshot, relative to the working directory. */
  readonly file: string;
  readonly output: string;
  /** The analysis of the cluster file without an earlier state. */
  readonly alone: Analysis;
  /** The snapshot's text. Undefined if the file doesn't exist. */
  readonly existing: string | undefined;
}

export type SnapshotReview =
  /** The cluster file has errors of its own, or its change is blocked and can't be written. */
  | { readonly kind: "invalid" | "blocked"; readonly analysis: Analysis }
  | { readonly kind: "current"; readonly analysis: Analysis; readonly message: string }
  /** With `--check`, or if the snapshot can't be read. */
  | { readonly kind: "different"; readonly analysis: Analysis; readonly message: string; readonly difference: string }
  /** Only without `--check`. */
  | { readonly kind: "writable"; readonly analysis: Analysis; readonly text: string };

export async function reviewSnapshot(pair: SnapshotPair, flags: Flags, folder: string): Promise<SnapshotReview> {
  const { output, alone, existing } = pair;
  const [name, isCheck] = [escapeControls(output), flags["check"] === true];
  if (alone.checked === undefined) return { kind: "invalid", analysis: await judge(pair, flags, folder) };

  // 1. Compare the texts, because a snapshot that is up to date needs no verdict.
  const text = printSnapshot(generate(alone.checked), selectedNodes(repeated(flags, "node"), alone));
  if (text === existing) return { kind: "current", analysis: alone, message: `${name} is up to date` };

  // 2. Judge the change. An update removes the earlier state, so neither a blocked change nor an unknown one may be written.
  const analysis = await judge(pair, flags, folder);
  const { problem, undo } = analysis.history ?? {};
  if (!isCheck && problem !== undefined && isSnapshot(existing ?? "")) {
    const message = `${name} can't be compared, so it wasn't updated; to replace it anyway, ${escapeControls(undo ?? "")}`;
    return { kind: "different", analysis, message, difference: "" };
  }
  if (!isCheck)
    return analysis.checked === undefined ? { kind: "blocked", analysis } : { kind: "writable", analysis, text };
  const path = relative(folder, resolve(folder, output));
  const difference = existing === undefined ? "" : snapshotDifference(path, existing, text);
  return { kind: "different", analysis, message: describeDifference(pair, analysis), difference };
}

async function judge(
  { file, output, alone, existing = "" }: SnapshotPair,
  flags: Flags,
  folder: string,
): Promise<Analysis> {
  if (flags["undeployed"] === true || output === "-") return alone;
  // A first snapshot would otherwise record a change that the state file or the last compile blocks.
  if (!isSnapshot(existing)) return analyzeAgain(alone, await defaultComparison({ folder }, flags)?.(file));
  const { snapshotState } = await import("../../../readers/hosts/stores/snapshot-state.ts");
  const state = snapshotState(existing, output, alone.cluster && selectedNodes(repeated(flags, "node"), alone));
  return analyzeAgain(alone, await comparing([{ ...state, undo: undoAdvice(file, output, flags) }]));
}

function describeDifference(pair: SnapshotPair, { diagnostics }: Analysis): string {
  const name = escapeControls(pair.output);
  if (pair.existing === undefined) return `${name} does not exist; to create it, repeat the command without --check`;
  const findings = diagnostics.filter(comparesStates);
  const codes = formatList([...new Set(findings.map(({ code }) => code.code))]);
  if (findings.some(isError)) return `${name} differs by a change that is blocked; follow the help for ${codes} above`;
  const owner = otherOwner(pair);
  if (owner !== undefined)
    return `${name} is the snapshot of cluster ${owner}; after a rename, repeat the command with --force and without --check`;
  if (findings.length > 0)
    return `${name} is out of date, and the change needs care on a running cluster; before you update it, read ${codes} above`;
  if (diagnostics.some(({ code }) => code.code === comparisonSkipped.code))
    return `${name} is out of date; before you update it, review the values that weren't compared`;
  return `${name} is out of date; to update it, repeat the command without --check`;
}

/** The cluster in the snapshot's title, for a message, if the cluster file declares a different one. */
export function otherOwner({ alone, existing = "" }: SnapshotPair): string | undefined {
  const owner = clusterOfSnapshot(existing);
  if (owner === undefined || alone.checked === undefined || owner === titleOf(alone)) return undefined;
  return escapeControls(owner);
}

/** The cluster's name as the title of its snapshot has it. */
export function titleOf({ cluster }: Analysis): string | undefined {
  return cluster && escapeText(cluster.name);
}
