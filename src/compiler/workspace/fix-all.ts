// Applies all safe fixes in memory, for `mesosc check --fix` and the editor's fix-all.
import { firstOfEach, groupBy } from "../../support/group-by.ts";
import type { Analysis, AnalysisInput } from "../analysis.ts";
import type { Diagnostic, Edit } from "../diagnostics/code.ts";
import { applyEdits } from "../diagnostics/fixes.ts";
import type { FoundFile } from "../link/includes.ts";
import { spanText, type Source } from "../text/source.ts";
import { analyzeThrough, findFailures, listDiagnostics, maxVerifications } from "./verify-fixes.ts";

/** The new texts of files, by their identity. */
export type Texts = ReadonlyMap<string, string>;

export interface FixRequest {
  /** The clusters whose problems are fixed. */
  readonly clusters: readonly AnalysisInput[];
  /** Other clusters that read the same files. No fix may change their meaning. */
  readonly others: readonly AnalysisInput[];
  /** Whether a diagnostic's fix, which edits the file with this identity, may be applied. */
  readonly accepts: (identity: string, diagnostic: Diagnostic) => boolean;
}

export interface AppliedFix {
  readonly identity: string;
  /** Its spans refer to the text at the time of the fix. */
  readonly diagnostic: Diagnostic;
  readonly edits: readonly [Edit, ...Edit[]];
}

export interface FixResult {
  /** Only the files that changed. */
  readonly texts: Texts;
  readonly applied: readonly AppliedFix[];
}

/** The parser reports one error per line, so a long line can take many passes. Each pass analyzes every cluster. */
const maxPasses = 100;

/** One fix can expose another, so this repeats until none is left. Suppressed diagnostics are not fixed. */
export function fixAll({ clusters, others, accepts }: FixRequest): FixResult {
  const inputs = [...clusters, ...others];
  let texts: Texts = new Map();
  let current = inputs.map((input) => analyzeEdited(input, texts));
  const applied: AppliedFix[] = [];
  let remainingFailures = maxVerifications;

  function tryToApply(fixes: readonly AppliedFix[]): boolean {
    if (fixes.length === 0 || remainingFailures === 0) return false;
    const edited = new Map(texts);
    for (const [identity, own] of groupBy(fixes, (fix) => fix.identity)) {
      const edits = own.flatMap((fix) => fix.edits);
      edited.set(identity, applyEdits(own[0].edits[0].span.source, edits));
    }
    const next: EditedAnalysis[] = [];
    for (const before of current) {
      const after = analyzeEdited(before.input, edited);
      const wrong = findWrongFixes(fixes, before, after);
      if (wrong.size > 0) {
        remainingFailures -= 1;
        return tryToApply(fixes.filter((fix) => !wrong.has(fix)));
      }
      next.push(after);
    }
    [texts, current] = [edited, next];
    for (const fix of fixes) applied.push(fix);
    return true;
  }

  for (let pass = 0; pass < maxPasses; pass++) {
    const found = current.slice(0, clusters.length).flatMap(safeFixes);
    const accepted = found.filter(({ identity, diagnostic }) => accepts(identity, diagnostic));
    if (!batchesOf(withoutOverlaps(accepted)).some(tryToApply)) break;
  }
  return { texts, applied };
}

export interface EditedAnalysis {
  readonly input: AnalysisInput;
  readonly analysis: Analysis;
  /** The identity of each of the cluster's files. */
  readonly identities: ReadonlyMap<Source, string>;
}

/** Analyzes a cluster with new texts for some of its files. */
export function analyzeEdited(input: AnalysisInput, texts: Texts): EditedAnalysis {
  const identities = new Map<Source, string>();
  const edit = ({ identity, source }: FoundFile): FoundFile => {
    const text = texts.get(identity);
    const edited = text === undefined ? source : { ...source, text };
    identities.set(edited, identity);
    return { identity, source: edited };
  };
  return { input, analysis: analyzeThrough(input, edit), identities };
}

/** Excludes fixes of anything other than one cluster file, such as a `-D` value. */
function safeFixes({ analysis, identities }: EditedAnalysis): readonly AppliedFix[] {
  return analysis.diagnostics.flatMap((diagnostic): AppliedFix[] => {
    const [first, ...rest] = diagnostic.fix?.safe === true ? diagnostic.fix.edits : [];
    const identity = first && identities.get(first.span.source);
    if (first === undefined || identity === undefined) return [];
    if (rest.some(({ span }) => span.source !== first.span.source)) return [];
    return [{ identity, diagnostic, edits: [first, ...rest] }];
  });
}

function keyOf({ identity, edits }: AppliedFix): string {
  return JSON.stringify([identity, edits.map(({ span, text }) => [span.start, span.end, text])]);
}

/** Of fixes that overlap or touch, keeps the first. The next pass finds the others again if they still apply. */
function withoutOverlaps(fixes: readonly AppliedFix[]): readonly AppliedFix[] {
  const ranges = firstOfEach(fixes, keyOf).map((fix) => ({
    fix,
    start: fix.edits.reduce((least, { span }) => Math.min(least, span.start), Infinity),
    end: fix.edits.reduce((most, { span }) => Math.max(most, span.end), 0),
  }));
  const ends = new Map<string, number>();
  const kept: AppliedFix[] = [];
  for (const { fix, start, end } of ranges.sort((left, right) => left.start - right.start)) {
    if (start <= (ends.get(fix.identity) ?? -1)) continue;
    ends.set(fix.identity, end);
    kept.push(fix);
  }
  return kept;
}

/**
 * The sets of fixes to try, in order: those of errors, then the others. If a set is wrong for a cluster, its parts are
 * tried. Equal replacements stay together, because an amendment must have the same key as the setting that it replaces.
 */
function batchesOf(fixes: readonly AppliedFix[]): readonly (readonly AppliedFix[])[] {
  return [true, false].flatMap((blocks) => {
    const batch = fixes.filter(({ diagnostic }) => isBlocking(diagnostic) === blocks);
    const parts = [...groupBy(batch, ({ edits: [{ span, text }] }) => `${spanText(span)}\n${text}`).values()];
    return parts.length > 1 ? [batch, ...parts] : parts;
  });
}

/** Unlike the severity, this doesn't depend on mesosc.json. */
function isBlocking({ code }: Diagnostic): boolean {
  return code.allowable === false;
}

/** The fixes that fail verification in one cluster, or all of them if they change its settings. */
function findWrongFixes(
  fixes: readonly AppliedFix[],
  before: EditedAnalysis,
  after: EditedAnalysis,
): ReadonlySet<AppliedFix> {
  // A fix may come from another cluster, which has its own diagnostic and its own name for a shared file.
  const diagnostics = new Map(safeFixes(before).map((fix) => [keyOf(fix), fix.diagnostic]));
  const sources = new Map([...before.identities].map(([source, identity]) => [identity, source]));
  const attempts = fixes.flatMap((fix) => {
    const source = sources.get(fix.identity);
    if (source === undefined) return [];
    const edits = fix.edits.map(({ span, text }) => ({ span: { ...span, source }, text }));
    return { fix, edits, diagnostic: diagnostics.get(keyOf(fix)) };
  });
  const failures = findFailures(listDiagnostics(before.analysis), listDiagnostics(after.analysis), attempts);
  if (failures.length > 0) return new Set(failures.map(({ fix }) => fix));
  // A cluster that didn't compile had no settings to preserve.
  const isRepaired = attempts.some(({ diagnostic }) => diagnostic !== undefined && isBlocking(diagnostic));
  return new Set(isRepaired || settingsText(before.analysis) === settingsText(after.analysis) ? [] : fixes);
}

function settingsText({ cluster }: Analysis): string {
  const members = cluster?.roles.flatMap((role) => role.members) ?? [];
  const texts = members.map(({ settings }) => [...settings].map(([name, { text }]) => `${name}=${text}`).join("\n"));
  return texts.join("\n\n");
}
