// Prints diagnostics for terminals. Errors and warnings have a frame with source lines and help; a notice takes one line.
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { position } from "../../text/line-column.ts";
import type { Source, Span } from "../../text/source.ts";
import { isAllowedChange, type Diagnostic } from "../code.ts";
import { countDiagnostics, summarize } from "../count.ts";
import { describe } from "../describe.ts";
import { blankOut } from "../mask-passwords.ts";
import { plain, type Palette } from "../palette.ts";
import { listRepetitions } from "../repetitions.ts";
import { snippetRows, type Pointer } from "../snippet.ts";
import { sortDiagnostics } from "../sort.ts";
import { findSourcePasswords } from "../source-passwords.ts";
import { escapeControls } from "../escape-controls.ts";
import { severityNames } from "../wording.ts";

/** All unsuppressed diagnostics, the allowed changes, and a summary line (`2 errors, 1 warning`). Empty if there are none. */
export function printText(diagnostics: readonly Diagnostic[], palette: Palette = plain): string {
  return printInOrder(sortDiagnostics(diagnostics), palette);
}

/** Like `printText`, for diagnostics that are already sorted. */
export function printInOrder(sorted: readonly Diagnostic[], palette: Palette): string {
  const counts = countDiagnostics(sorted);
  const shown = sorted.filter(({ allowed }) => allowed === undefined);
  const allowedChanges = sorted.filter(isAllowedChange);
  if (shown.length + counts.allowedErrors === 0) return printLines(allowedChanges, palette);
  const secrets = collectSecrets(sorted);
  const problems = shown.filter(({ code }) => code.severity !== "information");
  const notices = shown.filter(({ code }) => code.severity === "information");
  const paragraphs = problems.map((problem) => printDiagnostic(problem, palette, secrets));
  const lines = printLines([...notices, ...allowedChanges], palette);
  if (lines !== "") paragraphs.push(lines);
  const hint = explainHint([...problems.filter(({ omitsAdvice }) => omitsAdvice === true), ...notices]);
  return [...paragraphs, `${palette.strong(summarize(counts))}${hint}\n`].join("\n");
}

/** Refers to the rest of the diagnostics that aren't printed in full. */
function explainHint(abridged: readonly Diagnostic[]): string {
  const [first, ...others] = new Set(abridged.map(explainCommand));
  if (first === undefined) return "";
  return `; for details, run ${others.length > 0 ? "a command such as " : ""}\`${first}\``;
}

function explainCommand({ code, explainArguments }: Diagnostic): string {
  return `mesosc explain ${code.code}${explainArguments === undefined ? "" : ` ${explainArguments}`}`;
}

/** The text that every snippet must hide, even a snippet of a different diagnostic. */
export function collectSecrets(diagnostics: readonly Diagnostic[]): readonly Span[] {
  return [...new Set(diagnostics.map(({ redact }) => redact))].flat();
}

/** One line for each diagnostic. Those with the same note are adjacent, and the note follows them once. */
function printLines(diagnostics: readonly Diagnostic[], palette: Palette): string {
  const lines = [...groupBy(diagnostics, ({ note }) => note ?? "").values()].flatMap((group) => [
    ...group.map((diagnostic) => printLine(diagnostic, palette)),
    ...framedText("note", group[0].note, "  ", palette),
  ]);
  return lines.map((line) => `${line}\n`).join("");
}

function printLine(diagnostic: Diagnostic, palette: Palette): string {
  const { code, severity, message } = describe(diagnostic);
  const head =
    diagnostic.allowed === undefined
      ? palette[severity](`${severityNames[severity]}[${code}]`)
      : palette.aside(`allowed[${code}]`);
  return `${head}: ${escapeControls(message)} ${palette.frame(`(${startOf(diagnostic.span)})`)}`;
}

/** One diagnostic in its frame; ends in a newline. */
export function printDiagnostic(
  diagnostic: Diagnostic,
  palette: Palette = plain,
  secrets: readonly Span[] = diagnostic.redact,
): string {
  const { code, severity, message, label, help, note } = describe(diagnostic);
  const related = diagnostic.related.filter(({ isRepetition }) => isRepetition !== true);
  const repetitions = listRepetitions(diagnostic);
  const pointers: Pointer[] = [
    { kind: "caret", span: diagnostic.span, label },
    ...related.map(({ span, message: text }): Pointer => ({ kind: "dash", span, label: text })),
  ];
  const colors = { caret: palette[severity], dash: palette.aside };
  const bySource = diagnostic.code.isAboutFile === true ? [] : [...groupBy(pointers, ({ span }) => span.source)];
  const snippets = bySource.map(([source, own]) => {
    return { position: startOf(own[0].span), rows: snippetRows(redactorOf(secrets)(source), own, colors) };
  });
  const numbers = snippets.flatMap((snippet) => snippet.rows.flatMap((row) => row.number ?? []));
  const gutter = " ".repeat(String(Math.max(0, ...numbers)).length);
  const framed = (number: string, bar: string, text: string) => `${palette.frame(number + bar)} ${text}`.trimEnd();
  const lines = [
    `${palette[severity](`${severityNames[severity]}[${code}]`)}${palette.strong(`: ${escapeControls(message)}`)}`,
    ...snippets.flatMap(({ position: start, rows }) => [
      framed(gutter, "┌─", start),
      ...rows.map((row) =>
        framed(String(row.number ?? "").padStart(gutter.length), row.gap === true ? "·" : "│", row.text),
      ),
    ]),
    ...(repetitions === undefined ? [] : [framed(gutter, "=", escapeControls(repetitions))]),
    ...framedText("help", help, gutter, palette),
    ...framedText("note", note, gutter, palette),
  ];
  return `${lines.join("\n")}\n`;
}

/** `cluster.mesos:14:12`. */
function startOf({ source, start }: Span): string {
  const { line, column } = position(source, start);
  return `${escapeControls(source.uri)}:${line}:${column}`;
}

/** The help or the note, with all lines aligned. */
function framedText(title: "help" | "note", text: string | undefined, gutter: string, palette: Palette): string[] {
  return (text?.split("\n") ?? []).map((line, index) => {
    const head =
      index === 0 ? `${palette.frame(`${gutter}=`)} ${palette.aside(`${title}:`)}` : " ".repeat(gutter.length + 7);
    return `${head} ${escapeControls(line)}`.trimEnd();
  });
}

/** Masks each source once, because many diagnostics can show it. */
const redactorOf = memoize((secrets: readonly Span[]) => {
  const bySource = groupBy(secrets, ({ source }) => source);
  return memoize((source: Source) => withMasks(source, bySource.get(source) ?? []));
});

/** The diagnostics of `plan` and `status` quote cluster files too, but no analysis has marked the passwords in them. */
const passwordsIn = memoize((source: Source) => (source.name.endsWith(".mesos") ? findSourcePasswords([source]) : []));

function withMasks(source: Source, marked: readonly Span[]): Source {
  const spans = [...marked, ...passwordsIn(source)];
  return spans.length === 0 ? source : { ...source, text: blankOut(source, spans) };
}
