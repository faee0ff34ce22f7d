// Prints diagnostics as workflow commands, which GitHub Actions shows next to the lines of a pull request.
import { groupBy } from "../../../support/group-by.ts";
import { isAllowedChange, type Diagnostic, type Severity } from "../code.ts";
import { countDiagnostics, summarize } from "../count.ts";
import { describe, fullText } from "../describe.ts";
import { fileRange } from "../file-range.ts";
import { listRepetitions } from "../repetitions.ts";
import { sortDiagnostics } from "../sort.ts";
import { escapeControls } from "../escape-controls.ts";
import { severityNames } from "../wording.ts";

const commands: Readonly<Record<Severity, string>> = { error: "error", warning: "warning", information: "notice" };

/** GitHub shows this many annotations of each severity per step, and silently drops the others. */
export const annotationLimit = 10;

/** Annotations up to the limit, then log lines for the others, and a summary. */
export function printGithub(diagnostics: readonly Diagnostic[]): string {
  const sorted = sortDiagnostics(diagnostics);
  const counts = countDiagnostics(sorted);
  const shown = sorted.filter(({ allowed }) => allowed === undefined);
  const allowedChanges = sorted.filter(isAllowedChange).map(logLine);
  if (shown.length + allowedChanges.length + counts.allowedErrors === 0) return "";
  const bySeverity = [...groupBy(shown, ({ code }) => code.severity).values()];
  const annotated = new Set(bySeverity.flatMap((same) => same.slice(0, annotationLimit)));
  const annotations = shown.filter((diagnostic) => annotated.has(diagnostic)).map(annotation);
  const others = shown.filter((diagnostic) => !annotated.has(diagnostic)).map(logLine);
  const note =
    others.length === 0
      ? []
      : [`GitHub shows ${annotationLimit} annotations per severity. The remaining diagnostics are:`];
  return [...annotations, ...allowedChanges, ...note, ...others, summarize(counts)]
    .filter(Boolean)
    .map((line) => `${line}\n`)
    .join("");
}

function annotation(diagnostic: Diagnostic): string {
  const description = describe(diagnostic);
  const { code, severity } = description;
  const { file, range } = fileRange(diagnostic.span);
  const { start, end } = range;
  // GitHub only accepts columns for a single line. The end column is inclusive.
  const columns =
    start.line === end.line ? { col: start.column, endColumn: Math.max(start.column, end.column - 1) } : {};
  const properties = Object.entries({ file, line: start.line, endLine: end.line, ...columns, title: code })
    .map(([name, value]) => `${name}=${escapeData(String(value)).replaceAll(":", "%3A").replaceAll(",", "%2C")}`)
    .join(",");
  const lines = [fullText(description), listRepetitions(diagnostic)].filter((line) => line !== undefined);
  return `::${commands[severity]} ${properties}::${escapeData(lines.join("\n"))}`;
}

function logLine(diagnostic: Diagnostic): string {
  const { code, severity, message, label, note } = describe(diagnostic);
  const { file, range } = fileRange(diagnostic.span);
  const words = [message, label, note?.replace("\n", "; "), listRepetitions(diagnostic)]
    .filter((part) => part !== undefined)
    .join("; ");
  const head = diagnostic.allowed === undefined ? severityNames[severity] : "allowed";
  return escapeControls(`${head}[${code}] ${file}:${range.start.line}:${range.start.column}: ${words}`);
}

function escapeData(text: string): string {
  return text.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
}
