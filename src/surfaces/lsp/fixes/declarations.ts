// Fixes that remove an unused declaration, or declare a missing variable.
import type { Analysis } from "../../../compiler/analysis.ts";
import type { Diagnostic, Edit, Fix } from "../../../compiler/diagnostics/code.ts";
import { unknownName, unusedDeclaration } from "../../../compiler/link/codes.ts";
import type { DeclarationSyntax } from "../../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { lastBefore } from "../../../compiler/text/source.ts";
import { historyOf } from "../amended-items.ts";
import { commentsAround } from "../hover/comments.ts";
import type { AnalyzedFile } from "../session.ts";

/** Removes a variable or a group with its comment, unless one of the clusters that include the file uses or amends it. */
export function removeUnused({ code, span }: Diagnostic, files: readonly AnalyzedFile[]): Fix | undefined {
  if (code.code !== unusedDeclaration.code) return undefined;
  const isUnused = files.every(({ analysis, file, source }) => {
    const own = lastBefore(span.start, file.declarations);
    const isUsed = analysis.references.some(({ target }) => target.source === source && target.start === span.start);
    return own !== undefined && !isUsed && historyOf(analysis, own).length === 1;
  });
  const [first] = files;
  const declaration = first && lastBefore(span.start, first.file.declarations);
  if (first === undefined || !isUnused || (declaration?.kind !== "let" && declaration?.kind !== "group"))
    return undefined;
  const { source, analysis } = first;
  const parts = [declaration, ...commentsAround(declaration, analysis)].map((each) => each.span);
  let [start, end] = [Math.min(...parts.map((each) => each.start)), Math.max(...parts.map((each) => each.end))];
  const lineStart = source.text.slice(0, start).lastIndexOf("\n") + 1;
  const [rest = "", lineEnd] = /^[ \t]*(\r?\n)?/.exec(source.text.slice(end)) ?? [];
  const isAlone = source.text.slice(lineStart, start).trim() === "";
  if (isAlone && lineEnd !== undefined) start = lineStart;
  if (isAlone || lineEnd === undefined) end += rest.length;
  const title = `Remove unused ${declaration.kind === "let" ? "variable" : "group"} \`${declaration.name?.text ?? ""}\``;
  return { title, edits: [{ span: { source, start, end }, text: "" }] };
}

/** Declares an unknown variable that is named like an environment variable. Only the user has the value of any other. */
export function declareVariable({ code, span }: Diagnostic, { file, analysis }: AnalyzedFile): Fix | undefined {
  const use = code.code === unknownName.code ? syntaxAt(file, span.start + 1).at(-1) : undefined;
  const name = use?.kind === "let-reference" ? use.name : use?.kind === "interpolation" ? use.path : "";
  const declaration = lastBefore(span.start, file.declarations);
  if (!/^[A-Z][A-Z\d_]*$/.test(name) || declaration === undefined) return undefined;
  const value = `secret("env:${name}")`;
  return { title: `Declare \`let ${name} = ${value}\``, edits: [letAbove(declaration, name, value, analysis)] };
}

/** Inserts a `let` above a declaration and its comment. */
export function letAbove(declaration: DeclarationSyntax, name: string, value: string, analysis: Analysis): Edit {
  const { source } = declaration.span;
  const start = Math.min(...[declaration, ...commentsAround(declaration, analysis)].map(({ span }) => span.start));
  const text = `let ${name} = ${value}${source.text.includes("\r\n") ? "\r\n" : "\n"}`;
  return { span: { source, start, end: start }, text };
}
