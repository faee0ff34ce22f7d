// Sorts diagnostics by file and position.
import type { Diagnostic } from "./code.ts";
import { messageOf } from "./describe.ts";
import { firstOfEach } from "../../support/group-by.ts";

/** Sorts by file name, position and code, and removes duplicates from files that several cluster files include. */
export function sortDiagnostics(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return firstOfEach(diagnostics.toSorted(compare), (diagnostic) => {
    const { span, code } = diagnostic;
    return JSON.stringify([span.source.uri, span.start, span.end, code.code, messageOf(diagnostic)]);
  });
}

function compare(left: Diagnostic, right: Diagnostic): number {
  return (
    compareStrings(left.span.source.uri, right.span.source.uri) ||
    left.span.start - right.span.start ||
    left.span.end - right.span.end ||
    compareStrings(left.code.code, right.code.code)
  );
}

/** Compares code units, so that the order is the same in every locale. */
function compareStrings(left: string, right: string): number {
  return left < right ? -1 : left > right ? 1 : 0;
}
