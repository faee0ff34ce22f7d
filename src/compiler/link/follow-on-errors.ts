// Suppresses cascading errors, such as "unknown name" for a name whose declaration has a syntax error.
import type { Diagnostic } from "../diagnostics/code.ts";
import { nearestDeclaration } from "./names/unknown-keywords.ts";
import { memoize } from "../../support/memoize.ts";
import { declarationWords, type DeclarationSyntax, type FileSyntax } from "../syntax/syntax.ts";
import { isWithin } from "../text/source.ts";
import { visit } from "../syntax/walk.ts";

/** Codes that an incorrect version can cause. */
const versionErrors = ["option-deprecated", "option-removed", "option-too-new", "packaging-unsupported"];

/**
 * The codes that a missing or incomplete declaration can cause, by keyword. Some codes are followed by a subject, which
 * must match `what` in the diagnostic's data.
 */
const followOnErrors: Readonly<Record<string, readonly string[]>> = {
  let: ["unknown-name variable"],
  cluster: ["missing-cluster", ...versionErrors],
  group: ["unknown-name node or group", "selector-unmatched", "unused-declaration"],
  node: ["unknown-name node or group", "empty-selector", "selector-unmatched"],
  ensemble: ["unknown-name ensemble", "unknown-name role", "ensemble-missing", "unused-declaration"],
  masters: ["masters-missing", "unknown-name role", "unused-declaration"],
  agents: ["unknown-name role", "unused-declaration"],
  framework: ["unknown-name role", "unused-declaration"],
  client: ["unused-declaration"],
};
const allFollowOnErrors = Object.values(followOnErrors).flat();

/** An included file that wasn't read can declare anything. */
const afterUnreadFile = [...allFollowOnErrors, "amend-invalid"];

function errorsWithout(keyword: string): readonly string[] {
  return keyword === "include" ? afterUnreadFile : [...(followOnErrors[keyword] ?? []), `amend-invalid ${keyword}`];
}

/** A misspelled name leaves the intended declaration unused. */
const unusedAfterUnknown: Readonly<Record<string, readonly string[]>> = {
  variable: ["unused-declaration let"],
  "node or group": ["unused-declaration group", "unused-declaration node"],
  ensemble: ["unused-declaration ensemble"],
};

/**
 * Removes diagnostics that may be caused by another error: a file that is missing or only partly parsed, a half-typed
 * declaration, or a misspelled keyword or name.
 */
export function withoutFollowOnErrors(
  diagnostics: readonly Diagnostic[],
  files: readonly FileSyntax[],
): readonly Diagnostic[] {
  const unknown = diagnostics.filter(({ code }) => code.code === "unknown-name").map(subjectOf);
  const clusters = files.flatMap(({ declarations }) => declarations.filter(({ kind }) => kind === "cluster"));
  // Any other error in the cluster block makes the versions unreliable.
  const isInCluster = ({ code, span }: Diagnostic): boolean =>
    code.severity === "error" &&
    !versionErrors.includes(code.code) &&
    clusters.some((cluster) => isWithin(span, cluster.span));
  // An included file that is checked on its own refers to declarations in the files that include it.
  const isIncludedFile =
    diagnostics.some(({ code }) => code.code === "missing-cluster") &&
    !files.some(({ declarations }) => declarations.some(({ kind }) => kind === "node"));
  const suppressed = new Set([
    ...(isIncludedFile ? allFollowOnErrors.filter((code) => code !== "missing-cluster") : []),
    ...files.flatMap(followOnErrorsIn),
    ...(diagnostics.some(({ code }) => code.code === "amend-invalid") ? allFollowOnErrors : []),
    ...unknown.flatMap((what) => unusedAfterUnknown[what] ?? []),
    ...(diagnostics.some(isInCluster) ? versionErrors : []),
  ]);
  const halfTyped = new Map(files.map((file) => [file.span.source, keysWithoutValue(file)]));
  return diagnostics.filter((diagnostic) => {
    const { code, span } = diagnostic;
    const isSuppressed = suppressed.has(code.code) || suppressed.has(`${code.code} ${subjectOf(diagnostic)}`);
    return !isSuppressed && halfTyped.get(span.source)?.has(span.start) !== true;
  });
}

/** The offsets of settings without a value. That error is already reported, and their keys may be half-typed too. */
const keysWithoutValue = memoize((file: FileSyntax): ReadonlySet<number> => {
  const starts = new Set<number>();
  if (file.hasError !== true) return starts;
  visit(file, (syntax) => {
    if (syntax.kind === "setting" && syntax.value === undefined) starts.add(syntax.span.start);
    return undefined;
  });
  return starts;
});

function subjectOf({ data }: Diagnostic): string {
  return typeof data === "object" && data !== null && "what" in data ? String(data.what) : "";
}

const followOnErrorsIn = memoize(({ isIncomplete, hasError, declarations }: FileSyntax): readonly string[] => {
  if (isIncomplete === true) return afterUnreadFile;
  // References to a declaration may not be typed yet, or may contain the syntax error.
  const unused = hasError === true ? ["unused-declaration"] : [];
  return [...unused, ...declarations.flatMap(followOnErrorsOf)];
});

function followOnErrorsOf(declaration: DeclarationSyntax): readonly string[] {
  if (declaration.kind === "unknown-declaration") {
    const keywords = candidateKeywords(declaration.keyword.text);
    // The keyword may be a daemon's name, in a declaration that uses the otherwise unused names.
    if (keywords.length === 0) return ["unused-declaration"];
    return keywords.flatMap(errorsWithout);
  }
  if (declaration.kind === "include") {
    return declaration.path === undefined || declaration.path.hasError === true ? afterUnreadFile : [];
  }
  // An ensemble without a selector or block may have a half-typed name.
  const isHalfTyped =
    declaration.kind === "ensemble" &&
    declaration.modifier === undefined &&
    declaration.selector === undefined &&
    declaration.block === undefined;
  return declaration.hasError === true || isHalfTyped ? errorsWithout(declaration.kind) : [];
}

/** The keywords that a half-typed word could be completed to or, if there are none, the most similar keyword. */
function candidateKeywords(word: string): readonly string[] {
  const completions = declarationWords.filter(
    (keyword) => keyword.startsWith(word.slice(0, 1)) && hasLettersInOrder(keyword, word),
  );
  return completions.length > 0 ? completions : [nearestDeclaration(word) ?? []].flat();
}

function hasLettersInOrder(text: string, letters: string): boolean {
  let found = -1;
  return [...letters].every((letter) => (found = text.indexOf(letter, found + 1)) >= 0);
}
