// Collects what linking finds: each problem and each reference once, however many nodes they concern.
import type { Report } from "../../catalog/value-type.ts";
import type { Diagnostic } from "../../diagnostics/code.ts";
import type { Source, Span } from "../../text/source.ts";
import type { Reference } from "./references.ts";
import { memoize } from "../../../support/memoize.ts";

export interface Findings {
  readonly report: Report;
  readonly note: (reference: Reference) => void;
  /** In the order they were found. */
  readonly diagnostics: readonly Diagnostic[];
  readonly references: readonly Reference[];
}

/** A collection that keeps the first of each: the same setting is read for many nodes. */
export function collectFindings(): Findings {
  const diagnostics: Diagnostic[] = [];
  const references: Reference[] = [];
  const isNew = createFilter();
  const targetsAt = memoize((_: Source) => new Map<number, Set<Span>>());
  return {
    diagnostics,
    references,
    report(diagnostic) {
      const { source, start, end } = diagnostic.span;
      if (isNew(source, `${diagnostic.code.code} ${start} ${end}`)) diagnostics.push(diagnostic);
    },
    note(reference) {
      const { span, target } = reference;
      const starts = targetsAt(span.source);
      const targets = starts.get(span.start) ?? new Set<Span>();
      if (targets.has(target)) return;
      starts.set(span.start, targets.add(target));
      references.push(reference);
    },
  };
}

/** Returns true the first time it sees a key for a source. */
function createFilter(): (source: Source, key: string) => boolean {
  const seen = new Map<Source, Set<string>>();
  return (source, key) => {
    const keys = seen.get(source) ?? new Set();
    seen.set(source, keys);
    const { size } = keys;
    return keys.add(key).size > size;
  };
}
