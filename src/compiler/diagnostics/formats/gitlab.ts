// Prints diagnostics as a Code Quality report, which GitLab shows in a merge request.
// The format is described at https://docs.gitlab.com/ci/testing/code_quality/#code-quality-report-format.
import { createHash } from "node:crypto";
import { position } from "../../text/line-column.ts";
import type { Diagnostic, Severity } from "../code.ts";
import { describe } from "../describe.ts";
import { sortDiagnostics } from "../sort.ts";

const severities: Readonly<Record<Severity, string>> = { error: "major", warning: "minor", information: "info" };

/** The format can't mark a diagnostic as suppressed, so the allowed ones are omitted. */
export function printGitlab(diagnostics: readonly Diagnostic[]): string {
  const active = diagnostics.filter(({ allowed }) => allowed === undefined);
  const fingerprint = createFingerprinter();
  const report = sortDiagnostics(active.flatMap(splitRepetitions)).map((diagnostic) => {
    const { code, severity, message, label, help, note } = describe(diagnostic);
    const { source, start } = diagnostic.span;
    const path = source.uri.replace(/^(?:\.\/)+/, "");
    return {
      // GitLab shows the description as one paragraph.
      description: [`${code}: ${message}`, label, help && `help: ${help}`, note?.replace("\n", "; ")]
        .filter(Boolean)
        .join("; "),
      check_name: code,
      fingerprint: fingerprint([path, code, message]),
      severity: severities[severity],
      location: { path, lines: { begin: position(source, start).line } },
    };
  });
  return `${JSON.stringify(report, undefined, 2)}\n`;
}

/** The format has no related locations, so a mistake that several hosts share is listed for each file. */
function splitRepetitions(diagnostic: Diagnostic): readonly Diagnostic[] {
  const repetitions = diagnostic.related.filter(({ isRepetition }) => isRepetition === true);
  return [diagnostic, ...repetitions.map(({ span }) => ({ ...diagnostic, span }))];
}

/**
 * GitLab finds a merge request's new problems by their fingerprints, and drops duplicates. Equal problems are therefore numbered,
 * because their lines can move. The source isn't hashed, because a password could be guessed from the hash.
 */
function createFingerprinter(): (parts: readonly string[]) => string {
  const counts = new Map<string, number>();
  return (parts) => {
    const problem = JSON.stringify(parts);
    const occurrence = (counts.get(problem) ?? 0) + 1;
    counts.set(problem, occurrence);
    return createHash("sha256").update(`${problem} ${occurrence}`).digest("hex");
  };
}
