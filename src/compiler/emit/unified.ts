// Unified diffs of single files, for git and patch. For a file with secrets, the diff states only that it differs.
import { structuredPatch } from "diff";
import { tryTo } from "../../support/try-to.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";

export interface Side {
  readonly kind: "file" | "link" | "other";
  /** Permission bits, for files only. */
  readonly mode: number;
  /** The text of a file or the target of a link; undefined for anything that is not text. */
  readonly text: string | undefined;
}

/** Whether the content may be shown. */
export type Visibility = "shown" | "secret";

/** A diff in git's extended format, ending in a newline. */
export function unifiedDifference(
  path: string,
  before: Side | undefined,
  after: Side | undefined,
  visibility: Visibility,
): string {
  if (before !== undefined && after !== undefined && before.kind !== after.kind) {
    return (
      unifiedDifference(path, before, undefined, visibility) + unifiedDifference(path, undefined, after, visibility)
    );
  }
  const [from, to] = [before && quoted(`a/${path}`), after && quoted(`b/${path}`)];
  const lines = [`diff --git ${quoted(`a/${path}`)} ${quoted(`b/${path}`)}`, ...modeLines(before, after)];
  if (before === undefined || after === undefined || before.text !== after.text || visibility !== "shown") {
    lines.push(...contentLines(path, from ?? "/dev/null", to ?? "/dev/null", before, after, visibility));
  }
  return lines.join("\n") + "\n";
}

/** A diff of two files with the same name, without git's first line. */
export function textDifference(path: string, before: string, after: string, context = 3): string {
  const name = (side: string): string => quoted(`${side}/${path}`);
  return [`--- ${name("a")}`, `+++ ${name("b")}`, ...hunkLines("", before, after, context)].join("\n") + "\n";
}

/** Decodes bytes; undefined if they are not UTF-8 text. */
export function asText(bytes: Uint8Array): string | undefined {
  if (bytes.includes(0)) return undefined;
  return tryTo(() => new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes));
}

function modeLines(before: Side | undefined, after: Side | undefined): readonly string[] {
  if (before === undefined) return after === undefined ? [] : [`new file mode ${gitMode(after)}`];
  if (after === undefined) return [`deleted file mode ${gitMode(before)}`];
  return gitMode(before) === gitMode(after) ? [] : [`old mode ${gitMode(before)}`, `new mode ${gitMode(after)}`];
}

function gitMode({ kind, mode }: Side): string {
  return kind === "link" ? "120000" : `100${(mode & 0o777).toString(8).padStart(3, "0")}`;
}

function contentLines(
  path: string,
  from: string,
  to: string,
  before: Side | undefined,
  after: Side | undefined,
  visibility: Visibility,
): readonly string[] {
  if (visibility === "secret") return [`Secret files ${from} and ${to} differ`];
  const isBinary = [before, after].some((side) => side !== undefined && side.text === undefined);
  if (isBinary) return [`Binary files ${from} and ${to} differ`];
  const hunks = hunkLines(path, before?.text ?? "", after?.text ?? "");
  return hunks.length === 0 ? [] : [`--- ${from}`, `+++ ${to}`, ...hunks];
}

// With more changed lines, the shortest diff takes long to find and is no easier to read.
const MOST_EDITS = 4000;

/** Compares the real lines, and then masks their passwords. In a directory of options, the file's path is the key of its line. */
export function hunkLines(path: string, saved: string, after: string, context = 3): readonly string[] {
  // In a snapshot of mesosc 0.8 to 0.11, a mask has a checksum, against which guesses can be tested.
  const before = saved.replaceAll(/\(secret #[\da-f]{4}\)/g, "(secret)");
  const name = [before, after].some((text) => /\n./.test(text)) ? "" : path;
  const removed = new Set<string>();
  return unmaskedHunks(before, after, context).map((line) => {
    if (!/^[ +-]/.test(line)) return line;
    const [sign, text] = [line.charAt(0), line.slice(1)];
    const masked = maskPasswords(text, name);
    if (sign === "-") removed.add(masked);
    const isOnlyChange = sign === "+" && masked !== text && removed.has(masked);
    return sign + (isOnlyChange ? masked.replaceAll("(secret)", "(secret, changed)") : masked);
  });
}

function unmaskedHunks(before: string, after: string, context: number): readonly string[] {
  const options = { context, maxEditLength: MOST_EDITS };
  const patch = structuredPatch("", "", before, after, "", "", options);
  if (patch === undefined) return wholeHunk(before, after);
  return patch.hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => [
    `@@ -${range(oldStart, oldLines)} +${range(newStart, newLines)} @@`,
    ...lines,
  ]);
}

function wholeHunk(before: string, after: string): readonly string[] {
  const [old, fresh] = [linesOf(before), linesOf(after)];
  const marked = (lines: readonly string[], mark: string, text: string): readonly string[] => [
    ...lines.map((line) => mark + line),
    ...(text === "" || text.endsWith("\n") ? [] : ["\\ No newline at end of file"]),
  ];
  const head = `@@ -${range(1, old.length)} +${range(1, fresh.length)} @@`;
  return [head, ...marked(old, "-", before), ...marked(fresh, "+", after)];
}

function linesOf(text: string): readonly string[] {
  return text === "" ? [] : text.replace(/\n$/, "").split("\n");
}

/** An empty range starts before its first line. */
function range(start: number, lines: number): string {
  const from = lines === 0 ? Math.max(0, start - 1) : start;
  return lines === 1 ? `${from}` : `${from},${lines}`;
}

/** Quotes names with control characters or quotes, like git. */
function quoted(path: string): string {
  return /[\0-\x1f"\\\x7f]/.test(path) ? JSON.stringify(path) : path;
}
