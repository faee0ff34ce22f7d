// Prints a summary of the files that `compile` wrote.
import { pluralize } from "../diagnostics/wording.ts";
import { escapeControls } from "../diagnostics/escape-controls.ts";
import type { Counts, WriteResult } from "../emit/write-outcome.ts";
import { collapseRanges } from "../link/names/collapse-ranges.ts";

interface Row {
  /** A node, or a pattern for several with the same counts. */
  readonly name: string;
  readonly files: Counts;
}

/** `master[1..3]  23 files each  (3 written, 20 unchanged)` for consecutive nodes with the same counts, then the total. */
export function printWriteSummary(result: WriteResult, directory: string): string {
  const rows = foldNodes(result.nodes);
  const remaining = result.nodes.filter((files) => countOf(files) > 0 || files.removed === 0);
  const total: Row = { name: pluralize(remaining.length, "node"), files: result };
  const nameWidth = Math.max(...[...rows, total].map(({ name }) => name.length));
  const countWidth = String(countOf(result)).length;
  const unitWidth = rows.some(({ name }) => isPattern(name)) ? "files each".length : "files".length;
  const line = ({ name, files }: Row): string => {
    const count = countOf(files);
    const unit = `${count === 1 ? "file" : "files"}${isPattern(name) ? " each" : ""}`.padEnd(unitWidth);
    return `${name.padEnd(nameWidth)}  ${String(count).padStart(countWidth)} ${unit}  ${changes(files)}`;
  };
  return `${rows.map((row) => `${line(row)}\n`).join("")}${line(total)} in ${escapeControls(directory)}\n`;
}

function foldNodes(nodes: WriteResult["nodes"]): readonly Row[] {
  const runs: { readonly files: Counts; readonly names: string[] }[] = [];
  for (const files of nodes) {
    const last = runs.at(-1);
    if (last !== undefined && hasSameCounts(last.files, files)) last.names.push(files.node);
    else runs.push({ files, names: [files.node] });
  }
  return runs.flatMap(({ files, names }) =>
    collapseRanges(names.map((name) => [name])).flatMap((texts) => texts.map((name) => ({ name, files }))),
  );
}

function hasSameCounts(one: Counts, other: Counts): boolean {
  return one.written === other.written && one.unchanged === other.unchanged && one.removed === other.removed;
}

/** Node names can't contain brackets. */
function isPattern(name: string): boolean {
  return name.includes("[");
}

function countOf({ written, unchanged }: Counts): number {
  return written + unchanged;
}

function changes({ written, unchanged, removed }: Counts): string {
  const parts = [
    ...(written > 0 ? [`${written} written`] : []),
    ...(unchanged > 0 ? [`${unchanged} unchanged`] : []),
    ...(removed > 0 ? [`${removed} removed`] : []),
  ];
  return `(${parts.length === 0 ? "nothing to write" : parts.join(", ")})`;
}
