// Verifies a fix before it is offered: applied in memory, it must remove its diagnostic without adding an error.
import { groupBy } from "../../support/group-by.ts";
import { analyze, type Analysis, type AnalysisInput } from "../analysis.ts";
import { knownCodes } from "../codes.generated.ts";
import type { Diagnostic, Edit, Fix } from "../diagnostics/code.ts";
import { applyEdits } from "../diagnostics/fixes.ts";
import type { FindFiles, FoundFile } from "../link/includes.ts";
import { isError } from "../reporting.ts";
import { lastBefore, spanText, type Span } from "../text/source.ts";

/** Each verification is a whole analysis, so a limit keeps the time linear. Fixes beyond it are not offered. */
export const maxVerifications = 50;

/**
 * The diagnostics of an analysis, including the allowed ones, with only the fixes that were verified, and without the alternatives
 * and the unfinished fixes, which only editors offer.
 */
export function keepVerifiedFixes(analysis: Analysis): readonly Diagnostic[] {
  const diagnostics = listDiagnostics(analysis);
  const fixable = diagnostics.filter(({ fix }) => fix !== undefined && fix.isUnfinished !== true);
  const candidates = new Set(fixable.slice(0, maxVerifications));
  return diagnostics.map((diagnostic) => {
    const { fix } = diagnostic;
    const isVerified = fix !== undefined && candidates.has(diagnostic) && verifyFix(analysis, diagnostic, fix);
    return { ...diagnostic, fix: isVerified ? fix : undefined, otherFix: undefined };
  });
}

/** Without a diagnostic, as for a refactoring or for another cluster that shares the file, the edits must only add no error. */
export function verifyFix(
  analysis: Analysis,
  diagnostic: Diagnostic | undefined,
  { edits, isUnfinished }: Fix,
): boolean {
  if (isUnfinished === true) return true;
  const byFile = groupBy(edits, ({ span }) => span.source.uri);
  const after = analyzeThrough(analysis.input, (file) => {
    const own = byFile.get(file.source.uri);
    return own === undefined ? file : { ...file, source: { ...file.source, text: applyEdits(file.source, own) } };
  });
  return findFailures(listDiagnostics(analysis), listDiagnostics(after), [{ diagnostic, edits }]).length === 0;
}

/** Analyzes a cluster, and passes each of its files through `edit` first. */
export function analyzeThrough(input: AnalysisInput, edit: (file: FoundFile) => FoundFile): Analysis {
  const find: FindFiles = (pattern, from) => {
    const found = input.find(pattern, from);
    return "reason" in found ? found : found.map(edit);
  };
  return analyze({ ...input, main: edit(input.main), find });
}

export function listDiagnostics({ diagnostics, allowed }: Analysis): readonly Diagnostic[] {
  return [...diagnostics, ...allowed];
}

/** Edits, and the diagnostic that they should remove. */
export interface Attempt {
  readonly diagnostic: Diagnostic | undefined;
  readonly edits: readonly Edit[];
}

/** The attempts that failed, given the diagnostics before and after all of them were applied. */
export function findFailures<Each extends Attempt>(
  before: readonly Diagnostic[],
  after: readonly Diagnostic[],
  attempts: readonly Each[],
): readonly Each[] {
  const changes = traceChanges(attempts);
  const former = groupBy(before, (each) => identify(each, changes.before));
  const later = groupBy(after, (each) => identify(each, changes.after));
  const failed = new Set<Each>();

  // 1. The diagnostic must be gone. One place can have several with the same code, such as one for each missing option.
  for (const attempt of attempts) {
    const key = attempt.diagnostic && identify(attempt.diagnostic, changes.before);
    if (key !== undefined && (later.get(key)?.length ?? 0) >= (former.get(key)?.length ?? 0)) failed.add(attempt);
  }

  // 2. A new error, or the same problem in a new place, must be one that a fixed error was hiding.
  const fixed = attempts.flatMap(({ diagnostic }) => diagnostic ?? []);
  const firstHidden = Math.min(...new Set(fixed.filter(isError).map(findFirstHiddenStage)));
  const [countBefore, countFixed, countAfter] = [countByCode(before), countByCode(fixed), countByCode(after)];
  for (const found of [...later].flatMap(([key, same]) => same.slice(former.get(key)?.length ?? 0))) {
    const hasOnlyMoved = countAfter(found) <= countBefore(found) - countFixed(found);
    const matters = (isError(found) && found.allowed === undefined) || countFixed(found) > 0;
    if (hasOnlyMoved || !matters) continue;
    // Text that a fix wrote can't have been hidden.
    const author = [found, ...found.related].map(({ span }) => findAuthor(span, changes.after)).find(Boolean);
    if (author !== undefined) failed.add(author);
    else if (findStage(found) < firstHidden) return attempts;
  }
  return [...failed];
}

function countByCode(diagnostics: readonly Diagnostic[]): (like: Diagnostic) => number {
  const groups = groupBy(diagnostics, ({ code }) => code.code);
  return ({ code }) => groups.get(code.code)?.length ?? 0;
}

const stages = { syntax: 0, link: 1, checks: 2, generate: 3, plan: 4 };

function findStage({ code }: Diagnostic): number {
  const layer = knownCodes.get(code.code)?.layer;
  return layer === "syntax" || layer === "checks" || layer === "generate" || layer === "plan"
    ? stages[layer]
    : stages.link;
}

/** An error hides the later stages. The parser and the linker also skip input after an error, but checks are independent. */
function findFirstHiddenStage(error: Diagnostic): number {
  const stage = findStage(error);
  return stage < stages.checks ? stage : stage + 1;
}

/** An edit, located in the old or in the new text. */
interface Change<Each> {
  readonly span: Span;
  /** The text that it replaces. */
  readonly replaced: Span;
  readonly attempt: Each;
}

type Changes<Each> = ReadonlyMap<string, readonly Change<Each>[]>;

/** The edits of each file in order, as they are located before and after they are applied. */
function traceChanges<Each extends Attempt>(attempts: readonly Each[]): Record<"before" | "after", Changes<Each>> {
  const edits = attempts.flatMap((attempt) => attempt.edits.map((edit) => ({ ...edit, replaced: edit.span, attempt })));
  edits.sort((left, right) => left.span.start - right.span.start);
  const before = groupBy(edits, ({ span }) => span.source.uri);
  const after = new Map<string, readonly Change<Each>[]>();
  for (const [uri, changes] of before) {
    let growth = 0;
    const moved = changes.map(({ span, text, ...change }) => {
      const start = span.start + growth;
      growth += text.length - (span.end - span.start);
      return { ...change, span: { ...span, start, end: start + text.length } };
    });
    after.set(uri, moved);
  }
  return { before, after };
}

/** Identifies a diagnostic by its code and its offset in the old text. All of an edit counts as one offset. */
function identify({ code, span: { source, start } }: Diagnostic, changes: Changes<unknown>): string {
  const change = lastBefore(start, changes.get(source.uri) ?? []);
  let offset = start;
  if (change !== undefined) {
    const { span, replaced } = change;
    offset = start < span.end ? replaced.start : replaced.end + (start - span.end);
  }
  return `${code.code} ${offset} ${source.uri}`;
}

/** The attempt that wrote all of a span of the new text, unless it only copied the user's text. */
function findAuthor<Each>(span: Span, changes: Changes<Each>): Each | undefined {
  const change = lastBefore(span.start, changes.get(span.source.uri) ?? []);
  if (change === undefined || span.end > change.span.end) return undefined;
  return spanText(change.replaced).includes(spanText(span)) ? undefined : change.attempt;
}
