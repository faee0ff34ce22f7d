// Prints diagnostics as JSON. Lines and columns start at 1, and columns count code points.
import type { Diagnostic, Severity } from "../code.ts";
import { countDiagnostics, type Counts } from "../count.ts";
import { describe, helpWithNote } from "../describe.ts";
import { fileRange, type FileRange } from "../file-range.ts";
import type { FixedProblem, Skipped } from "../format.ts";
import type { Palette } from "../palette.ts";
import { sortDiagnostics } from "../sort.ts";

export interface DiagnosticJson extends FileRange {
  /**
   * `mesosc explain CODE` prints its documentation.
   * @pattern ^[a-z0-9]+(-[a-z0-9]+)*$
   */
  readonly code: string;
  readonly severity: Severity;
  /**
   * What is wrong, on one line.
   * @pattern ^[^\n\r]+$
   */
  readonly message: string;
  /** A short note about the range, which often contains the answer: `did you mean …?`, `must be 2`. */
  readonly label: string | null;
  /** Other locations that help to explain the problem. */
  readonly related: readonly (FileRange & { readonly message: string })[];
  /** What to do. Can have several lines. */
  readonly help: string | null;
  /** Edits that fix the problem. Apply all of them or none. */
  readonly fix: FixJson | null;
}

interface FixJson {
  readonly title: string;
  /** Set if the fix keeps the author's evident meaning, so that `--fix` applies it. Other fixes are suggestions. */
  readonly safe?: true;
  /** @minItems 1 */
  readonly edits: readonly (FileRange & {
    /** Replaces the text in the range. */
    readonly text: string;
  })[];
}

/** A diagnostic that a comment suppresses: `# mesosc: allow CODE reason`. */
export interface SuppressedJson {
  /**
   * The reason given in the comment.
   * @minLength 1
   */
  readonly reason: string;
  readonly diagnostic: DiagnosticJson;
}

/** The output of `mesosc check --format json`. `npm run generate` generates its JSON Schema. */
export interface DiagnosticsJson {
  /** Sorted by file and position. */
  readonly diagnostics: readonly DiagnosticJson[];
  /** Diagnostics that `allow` comments suppress. */
  readonly suppressed: readonly SuppressedJson[];
  /** The number of unsuppressed diagnostics by severity, and the number of suppressed errors. */
  readonly counts: Counts;
  /** Missing secrets, such as `env:PASSWORD`. Checks of their values were skipped. Omitted if there are none. */
  readonly missingSecrets?: readonly string[];
  /** Only with `--fix`: the problems that were corrected. */
  readonly fixed?: readonly FixedProblem[];
  /** Only for the files of daemons: the relevant input that was not checked. Omitted if there is none. */
  readonly skipped?: readonly Skipped[];
}

export function diagnosticsJson(diagnostics: readonly Diagnostic[]): DiagnosticsJson {
  const sorted = sortDiagnostics(diagnostics);
  return {
    diagnostics: sorted.filter(({ allowed }) => allowed === undefined).map(diagnosticJson),
    suppressed: sorted.flatMap((diagnostic) =>
      diagnostic.allowed === undefined ? [] : [{ reason: diagnostic.allowed, diagnostic: diagnosticJson(diagnostic) }],
    ),
    counts: countDiagnostics(sorted),
  };
}

export function printJson(
  diagnostics: readonly Diagnostic[],
  _palette?: Palette,
  missingSecrets: readonly string[] = [],
  fixed?: readonly FixedProblem[],
  skipped: readonly Skipped[] = [],
): string {
  const json: DiagnosticsJson = {
    ...diagnosticsJson(diagnostics),
    ...(missingSecrets.length > 0 && { missingSecrets }),
    ...(fixed !== undefined && { fixed }),
    ...(skipped.length > 0 && { skipped }),
  };
  return `${JSON.stringify(json, undefined, 2)}\n`;
}

function diagnosticJson(diagnostic: Diagnostic): DiagnosticJson {
  const description = describe(diagnostic);
  const { code, severity, message, label } = description;
  const { fix } = diagnostic;
  return {
    code,
    severity,
    message,
    label: label ?? null,
    ...fileRange(diagnostic.span),
    related: diagnostic.related.map((related) => ({ ...fileRange(related.span), message: related.message })),
    help: helpWithNote(description) ?? null,
    fix:
      fix === undefined || fix.quotesPassword === true
        ? null
        : {
            title: fix.title,
            ...(fix.safe === true && { safe: true }),
            edits: fix.edits.map(({ span, text }) => ({ ...fileRange(span), text })),
          },
  };
}
