// Verifies the fixes of a daemon's own files by checking the edited files again.
import type { Diagnostic, Edit, Fix } from "../../compiler/diagnostics/code.ts";
import { applyEdits } from "../../compiler/diagnostics/fixes.ts";
import type { Span } from "../../compiler/text/source.ts";
import { findFailures, type Attempt } from "../../compiler/workspace/verify-fixes.ts";
import { groupBy, without } from "../../support/group-by.ts";
import { createPartition } from "../import/loose-files/partition.ts";
import { lint, type LintInput, type LintResult } from "./lint.ts";

/** Verifies one fix on its own, as an editor applies it. `before` is the result for the input as it is. */
export function verifyLintFix(input: LintInput, before: LintResult, diagnostic: Diagnostic, { edits }: Fix): boolean {
  return findFailures(before.unmerged, lintEdited(input, before, edits), [{ diagnostic, edits }]).length === 0;
}

/** The files of a cluster. A fix in them doesn't affect the diagnostics of other clusters. */
type Scope = readonly string[];

/** The edits of a fix in one scope. A mistake that several clusters share has a part in each. */
interface Part extends Attempt {
  readonly owner: Diagnostic;
  readonly scope: Scope;
}

/**
 * The diagnostics with only the fixes that were verified, and without the alternatives, which only editors offer.
 *
 * A run takes as long as the check itself, so each one tries a batch of fixes in every cluster. With two runs, a cluster's fixes
 * `a b c` form the batches `a c` and `b`. A batch that fails as a whole is split, and tried again if a run is left.
 */
export function keepVerifiedLintFixes(input: LintInput, before: LintResult): readonly Diagnostic[] {
  const scopeOf = findScopes(input, before);
  const byScope = (diagnostics: readonly Diagnostic[]): ReadonlyMap<Scope, readonly Diagnostic[]> =>
    groupBy(diagnostics, ({ span }) => scopeOf(span));
  const former = byScope(before.unmerged);
  const parts = before.diagnostics.flatMap((diagnostic) => listParts(diagnostic, scopeOf));
  const runs = countRuns(before);
  // Half of the runs of a small input are kept for the batches that fail.
  const width = Math.max(2, runs / 2);
  const queues = new Map(
    Array.from(
      groupBy(parts, ({ scope }) => scope),
      ([scope, scopeParts]) => [scope, splitIntoBatches(scopeParts, width)],
    ),
  );

  const verified = new Set<Part>();
  for (let run = 0; run < runs; run++) {
    const batches = [...queues].flatMap(([scope, queue]) =>
      queue.length === 0 ? [] : { scope, queue, batch: takeBatch(queue) },
    );
    if (batches.length === 0) break;
    const edits = batches.flatMap(({ batch }) => batch.flatMap((part) => part.edits));
    const later = byScope(lintEdited(input, before, edits));
    for (const { scope, queue, batch } of batches) {
      const failures = findFailures(former.get(scope) ?? [], later.get(scope) ?? [], batch);
      for (const part of without(batch, failures)) verified.add(part);
      if (batch.length > 1 && failures.length === batch.length) queue.push(...splitIntoBatches(batch, 2));
    }
  }

  const rejected = new Set(parts.filter((part) => !verified.has(part)).map(({ owner }) => owner));
  return before.diagnostics.map((each) => ({
    ...each,
    fix: rejected.has(each) ? undefined : each.fix,
    otherFix: undefined,
  }));
}

/** A report with fixes should take at most three times as long as one without. For a small input, most of that time is startup. */
function countRuns({ clusters, unmerged }: LintResult): number {
  const isSmall = clusters.flatMap(({ hosts }) => hosts).length <= 10 && unmerged.length <= 50;
  return isSmall ? 8 : 2;
}

/** Files share a scope if they belong to one cluster, or if one diagnostic refers to both. */
function findScopes({ disk }: LintInput, { clusters, unmerged }: LintResult): (span: Span) => Scope {
  const links = [
    ...clusters.map(({ hosts }) => hosts.flatMap(({ paths }) => paths.map(disk.displayPath))),
    ...unmerged.map((each) => [each, ...each.related, ...(each.fix?.edits ?? [])].map(({ span }) => span.source.uri)),
  ];
  const partition = createPartition([...new Set(links.flat())]);
  for (const files of links) partition.link(files);
  return ({ source }) => partition.findGroup(source.uri);
}

function listParts(owner: Diagnostic, scopeOf: (span: Span) => Scope): readonly Part[] {
  if (owner.fix === undefined) return [];
  const places = groupBy([owner, ...owner.related.filter(({ isRepetition }) => isRepetition)], ({ span }) =>
    scopeOf(span),
  );
  return Array.from(
    groupBy(owner.fix.edits, ({ span }) => scopeOf(span)),
    ([scope, edits]) => {
      const { span } = places.get(scope)?.[0] ?? owner;
      return { owner, scope, edits, diagnostic: { ...owner, span } };
    },
  );
}

/** Neighbors go to different batches, because their fixes are the most likely to interact. */
function splitIntoBatches(parts: readonly Part[], count: number): (readonly Part[])[] {
  return [...groupBy(parts.entries(), ([index]) => index % count).values()].map((batch) =>
    batch.map(([, part]) => part),
  );
}

/** Removes the first batch from the queue. A fix that touches an earlier one's text can't be applied with it, and is queued again. */
function takeBatch(queue: (readonly Part[])[]): readonly Part[] {
  const batch = queue.shift() ?? [];
  const edits = batch.flatMap((part) => part.edits.map(({ span }) => ({ span, part })));
  const postponed = new Set<Part>();
  const ends = new Map<string, number>();
  for (const { span, part } of edits.sort((left, right) => left.span.start - right.span.start)) {
    const last = ends.get(span.source.uri);
    if (last !== undefined && span.start < last) postponed.add(part);
    else ends.set(span.source.uri, span.end);
  }
  if (postponed.size > 0) queue.push([...postponed]);
  return batch.filter((part) => !postponed.has(part));
}

/** The diagnostics after the edits. The search isn't repeated for the files in which it found nothing. */
function lintEdited(input: LintInput, { relevantFiles }: LintResult, edits: readonly Edit[]): readonly Diagnostic[] {
  const { disk } = input;
  const byFile = groupBy(edits, ({ span }) => span.source.uri);
  const texts = new Map([...byFile].map(([uri, fileEdits]) => [uri, applyEdits(fileEdits[0].span.source, fileEdits)]));
  const tryRead: typeof disk.tryRead = (path) => texts.get(disk.displayPath(path)) ?? disk.tryRead(path);
  return lint({ ...input, disk: { ...disk, tryRead, isExamined: (path) => relevantFiles.has(path) } }).unmerged;
}
