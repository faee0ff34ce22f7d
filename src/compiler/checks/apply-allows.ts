// Applies `# mesosc: allow CODE reason` comments, and reports those that are invalid or unused.
import { diagnose, type Code, type Diagnostic, type Words } from "../diagnostics/code.ts";
import { nearest } from "../diagnostics/nearest.ts";
import { didYouMean } from "../diagnostics/wording.ts";
import { pathTo } from "../link/fix-safety.ts";
import { findAllows, type Allow, consentOf } from "../syntax/allows.ts";
import type { FileSyntax } from "../syntax/syntax.ts";
import { position } from "../text/line-column.ts";
import { inClusterFile, type Source, type Span } from "../text/source.ts";
import { allowMalformed, allowUnused } from "./codes.ts";
import { groupBy } from "../../support/group-by.ts";

type Codes = ReadonlyMap<string, Pick<Code, "allowable" | "isExact">>;

/** An upgrade of mesosc that corrects a check must not fail `--strict`. */
const maybeCorrected: typeof allowUnused = { ...allowUnused, severity: "information" };

/**
 * Splits diagnostics into the allowed ones, each with its reason, and the rest, including those about the comments
 * themselves. A comment is reported as unused only if its check ran on the whole cluster file.
 */
export function applyAllows(
  files: readonly FileSyntax[],
  found: readonly Diagnostic[],
  context: {
    readonly codes: Codes;
    /** Whether every role was checked. */
    readonly isComplete: boolean;
    /** Codes of checks that did not run. */
    readonly skipped: ReadonlySet<string>;
    /** The comments that the earlier state was compiled with, by `consentOf`. They accept no further change. */
    readonly spent?: ReadonlySet<string> | undefined;
  },
) {
  const allows = files.flatMap((file) => findAllows(file));
  if (allows.length === 0) return { diagnostics: found, allowed: [] };
  const allowedCodes = new Set(allows.map(({ code }) => code));
  const candidates = found.filter(({ code }) => allowedCodes.has(code.code));
  const byLine = groupBy(
    candidates.flatMap((diagnostic) => lineKeysOf(diagnostic, files).map((key) => ({ key, diagnostic }))),
    ({ key }) => key,
  );
  const reasons = new Map<Diagnostic, string>();
  const spentAllows = new Map<Diagnostic, Span>();
  const ownDiagnostics: Diagnostic[] = [];
  for (const allow of allows) {
    const { code, span, targetLines, reason } = allow;
    const problem = validateComment(allow, context.codes);
    if (problem !== undefined) ownDiagnostics.push(diagnose(allowMalformed, span, problem));
    else if (context.codes.get(code)?.allowable === false) {
      ownDiagnostics.push(diagnose(allowUnused, span, { code, why: "not-allowable" }));
    } else {
      const covered = targetLines.flatMap((line) => byLine.get(lineKey(code, span.source, line)) ?? []);
      const isSpent = context.spent?.has(consentOf(allow)) === true;
      for (const { diagnostic } of covered) {
        if (isSpent) spentAllows.set(diagnostic, span);
        else reasons.set(diagnostic, reason);
      }
      if (covered.length === 0 && context.isComplete && !context.skipped.has(code)) {
        const unused = context.codes.get(code)?.isExact === true ? allowUnused : maybeCorrected;
        ownDiagnostics.push(diagnose(unused, span, { code, why: "no-finding" }));
      }
    }
  }
  const remaining = found.filter((diagnostic) => !reasons.has(diagnostic));
  return {
    diagnostics: [...remaining.map((each) => withSpentAllow(each, spentAllows.get(each))), ...ownDiagnostics],
    allowed: [...reasons].map(([diagnostic, allowed]) => ({ ...diagnostic, allowed })),
  };
}

function withSpentAllow(diagnostic: Diagnostic, span: Span | undefined): Diagnostic {
  if (span === undefined) return diagnostic;
  const related = [...diagnostic.related, { span, message: "written for an earlier change" }];
  return { ...diagnostic, related, hasSpentAllow: true };
}

/** Validates the comment itself, regardless of whether it matches a diagnostic. */
function validateComment({ instead, code, reason }: Allow, codes: Codes): Words | undefined {
  if (instead !== undefined) {
    const help = "write `# mesosc: allow CODE reason`, or start the comment with a different word";
    return { message: `expected \`allow\` in a mesosc comment, found \`${instead}\``, label: "expected `allow`", help };
  }
  const help = "`mesosc explain` lists all codes";
  if (code === "") return { message: "the allow comment has no code", label: "add a code and a reason", help };
  if (!codes.has(code)) {
    const near = nearest(code, codes.keys());
    return { message: `unknown code \`${code}\``, label: didYouMean(near, "unknown code"), help, nearest: near };
  }
  if (reason !== "" || codes.get(code)?.allowable === false) return undefined;
  return {
    message: `the allow comment for \`${code}\` has no reason`,
    label: "add a reason",
    help: `after \`${code}\`, write why the problem is acceptable here`,
  };
}

/** An option in a list of several lines can also be allowed where the list starts, because existing cluster files have comments there. */
function lineKeysOf(diagnostic: Diagnostic, files: readonly FileSyntax[]): readonly string[] {
  const [{ code }, span] = [diagnostic.code, inClusterFile(diagnostic.span)];
  const lists = code === "jvm-refused" ? pathTo(span, files).filter(({ kind }) => kind === "list") : [];
  const starts = [span.start, ...lists.map((list) => list.span.start)];
  return starts.map((start) => lineKey(code, span.source, position(span.source, start).line));
}

function lineKey(code: string, source: Source, line: number): string {
  return `${code} ${line} ${source.uri}`;
}
