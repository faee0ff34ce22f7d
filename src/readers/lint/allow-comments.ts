// Applies the `# allow` comments of existing files.
import { applyAllows } from "../../compiler/checks/apply-allows.ts";
import { knownCodes } from "../../compiler/codes.generated.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { isError } from "../../compiler/reporting.ts";
import type { FileSyntax } from "../../compiler/syntax/syntax.ts";
import type { Source } from "../../compiler/text/source.ts";
import { identifyMistake } from "./merge-repeated.ts";

interface AllowResult {
  readonly diagnostics: readonly Diagnostic[];
  readonly allowed: readonly Diagnostic[];
}

/** `found` belongs to one cluster. A mistake that several of its hosts share needs a comment in only one of their files. */
export function withAllows(findings: readonly Diagnostic[]): AllowResult {
  const { diagnostics, allowed } = applyComments(findings);
  if (allowed.length === 0) return { diagnostics, allowed };
  const reasons = new Map(allowed.map((each) => [identifyMistake(each), each.allowed]));
  const active: Diagnostic[] = [];
  const repetitions: Diagnostic[] = [];
  for (const diagnostic of diagnostics) {
    const reason = reasons.get(identifyMistake(diagnostic));
    if (reason === undefined) active.push(diagnostic);
    else repetitions.push({ ...diagnostic, allowed: reason });
  }
  return { diagnostics: active, allowed: [...allowed, ...repetitions] };
}

function applyComments(findings: readonly Diagnostic[]): AllowResult {
  const sources = [...new Set(findings.map(({ span }) => span.source))];
  // Some errors of cluster files are only warnings here, such as an option that ZooKeeper ignores.
  const errors = new Set(findings.filter(isError).map(({ code }) => code.code));
  const allowable = new Map([...knownCodes].map(([name, code]) => [name, errors.has(name) ? code : {}]));
  return applyAllows(sources.map(commentsOf), findings, { codes: allowable, isComplete: false, skipped: new Set() });
}

/** Properties, YAML and shell scripts all have comments that start with `#`. */
function commentsOf(source: Source): FileSyntax {
  const comments = [...source.text.matchAll(/(?<!\S)#[^\r\n]*/g)].map(({ 0: text, index: start }) => ({
    kind: "comment" as const,
    text,
    span: { source, start, end: start + text.length },
  }));
  return { kind: "file", span: { source, start: 0, end: source.text.length }, declarations: [], comments };
}
