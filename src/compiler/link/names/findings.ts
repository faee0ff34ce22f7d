// Collects the diagnostics that linking produces, and the references from names to declarations for the editor.
import type { Report } from "../../catalog/value-type.ts";
import type { Diagnostic } from "../../diagnostics/code.ts";
import { type Source, type Span, partOf, spanText } from "../../text/source.ts";
import { memoize } from "../../../support/memoize.ts";
import type { InterpolationSyntax, LetReferenceSyntax } from "../../syntax/syntax.ts";

export interface Findings {
  readonly report: Report;
  readonly note: (reference: Reference) => void;
  /** In the order in which they were reported. */
  readonly diagnostics: readonly Diagnostic[];
  readonly references: readonly Reference[];
}

/** Deduplicates diagnostics and references, because the same setting is read for many nodes. */
export function collectFindings(): Findings {
  const diagnostics: Diagnostic[] = [];
  const references: Reference[] = [];
  const reportedIn = memoize((_: Source) => new Set<string>());
  const targetsAt = memoize((_: Source) => new Map<number, Set<Span>>());
  return {
    diagnostics,
    references,
    report(diagnostic) {
      const { source, start, end } = diagnostic.span;
      const reported = reportedIn(source);
      const key = `${diagnostic.code.code} ${start} ${end}`;
      if (reported.has(key)) return;
      reported.add(key);
      diagnostics.push(diagnostic);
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

/** `setting` is a custom node setting, as in `${node.rack}`. */
export type ReferenceKind = "node" | "group" | "let" | "ensemble" | "agents" | "framework" | "cluster" | "setting";

export interface Reference {
  readonly kind: ReferenceKind;
  /** The name where it is used: the `x` of `${x}` or `$x`. */
  readonly span: Span;
  /** The name in its declaration. */
  readonly target: Span;
}

/** The name in `$name` or `${name}`. */
export function nameIn(use: LetReferenceSyntax | InterpolationSyntax): Span {
  const name = use.kind === "interpolation" ? use.path : use.name;
  const start = spanText(use.span).indexOf(name);
  return partOf(use.span, start, start + name.length);
}

/** A name's span without its quotes, if it has any. */
export function withoutQuotes(span: Span): Span {
  const { length } = spanText(span);
  return spanText(span).startsWith('"') ? partOf(span, 1, Math.max(1, length - 1)) : span;
}
