// Prints diagnostics as SARIF 2.1.0, the format that code hosts import.
import { groupBy } from "../../../support/group-by.ts";
import type { Span } from "../../text/source.ts";
import { version } from "../../../support/version.ts";
import { exampleText, examplesOf } from "../examples.ts";
import { blocksOf } from "../explanation.ts";
import type { Code, Diagnostic, Severity } from "../code.ts";
import { describe, fullText } from "../describe.ts";
import { fileRange } from "../file-range.ts";
import { sortDiagnostics } from "../sort.ts";

const levels: Readonly<Record<Severity, string>> = { error: "error", warning: "warning", information: "note" };

/** A log with one run, and a rule with the full documentation for each code that occurs. */
export function printSarif(diagnostics: readonly Diagnostic[]): string {
  const sorted = sortDiagnostics(diagnostics);
  const codes = [...new Map(sorted.map(({ code }) => [code.code, code]))].sort(([left], [right]) =>
    left < right ? -1 : 1,
  );
  const names = codes.map(([name]) => name);
  const driver = { name: "mesosc", version, semanticVersion: version, rules: codes.map(([, code]) => ruleOf(code)) };
  const results = sorted.map((diagnostic) => resultOf(diagnostic, names.indexOf(diagnostic.code.code)));
  const run = { tool: { driver }, columnKind: "unicodeCodePoints", results };
  const $schema = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";
  return `${JSON.stringify({ $schema, version: "2.1.0", runs: [run] }, undefined, 2)}\n`;
}

function ruleOf(code: Code<never>): object {
  const paragraphs = blocksOf(code.why).map((block) =>
    block.kind === "list" ? block.items.map((item) => `- ${item}`).join("\n") : block.text,
  );
  const { bad, good } = examplesOf(code);
  const help = (block?: (text: string) => string) =>
    [...paragraphs, "Incorrect:", exampleText(bad.lines, block), "Correct:", exampleText(good.lines, block)].join(
      "\n\n",
    );
  return {
    id: code.code,
    shortDescription: { text: code.title },
    fullDescription: { text: paragraphs.join("\n\n") },
    help: { text: help(), markdown: help((text) => `\`\`\`text\n${text}\n\`\`\``) },
    defaultConfiguration: { level: levels[code.severity] },
  };
}

function resultOf(diagnostic: Diagnostic, ruleIndex: number): object {
  const description = describe(diagnostic);
  const { code, severity } = description;
  const { fix, related, allowed } = diagnostic;
  return {
    ruleId: code,
    ruleIndex,
    level: levels[severity],
    message: { text: withoutLinks(fullText(description)) },
    locations: [{ physicalLocation: physicalLocation(diagnostic.span) }],
    ...(related.length === 0 ? {} : { relatedLocations: related.map(relatedLocation) }),
    ...(fix === undefined || fix.quotesPassword === true ? {} : { fixes: [fixOf(fix)] }),
    ...(allowed === undefined ? {} : { suppressions: [{ kind: "inSource", justification: allowed }] }),
  };
}

function relatedLocation({ span, message }: Diagnostic["related"][number], id: number): object {
  return { id, physicalLocation: physicalLocation(span), message: { text: withoutLinks(message) } };
}

/** Escapes `[text](address)`, which SARIF treats as a link even in plain text. */
function withoutLinks(text: string): string {
  return text.replaceAll(/\[([^[\]]*)\](?=\()/g, "\\[$1\\]");
}

function fixOf({ title, edits, safe }: NonNullable<Diagnostic["fix"]>): object {
  const artifactChanges = [...groupBy(edits, ({ span }) => span.source.uri)].map(([file, own]) => ({
    artifactLocation: { uri: uriOf(file) },
    replacements: own.map(({ span, text }) => ({ deletedRegion: regionOf(span), insertedContent: { text } })),
  }));
  return { description: { text: title }, artifactChanges, ...(safe === true && { properties: { safe } }) };
}

function physicalLocation(span: Span): object {
  return { artifactLocation: { uri: uriOf(span.source.uri) }, region: regionOf(span) };
}

function regionOf(span: Span): object {
  const { start, end } = fileRange(span).range;
  return { startLine: start.line, startColumn: start.column, endLine: end.line, endColumn: end.column };
}

/** A path as a URI reference. Code hosts resolve relative ones from the root of the repository. */
function uriOf(path: string): string {
  const escaped = path
    .replace(/^(?:\.\/)+/, "")
    .split("/")
    .map(encodeURIComponent)
    .join("/");
  return path.startsWith("/") ? `file://${escaped}` : escaped;
}
