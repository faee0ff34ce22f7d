// Suggests `amend` for a declaration that repeats one in an included file.
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import { messageOf } from "../../diagnostics/describe.ts";
import type { FileSyntax } from "../../syntax/syntax.ts";
import { partOf, type Span } from "../../text/source.ts";
import { duplicateName } from "../codes.ts";
import { includedBy, type Includes } from "../includes.ts";
import { declarationAround, titleOf } from "./heads.ts";

/** Also moves the error to the including file, if that was linked first. Returns other diagnostics unchanged. */
export function suggestAmend(diagnostic: Diagnostic, files: readonly FileSyntax[], includes: Includes): Diagnostic {
  const first = diagnostic.code.code === duplicateName.code ? diagnostic.related[0]?.span : undefined;
  if (first === undefined) return diagnostic;
  const isIncluded = (inner: Span, outer: Span): boolean => includedBy(includes)(outer.source).has(inner.source);
  const [span, included] = isIncluded(first, diagnostic.span) ? [diagnostic.span, first] : [first, diagnostic.span];
  if (!isIncluded(included, span)) return diagnostic;
  const [repeated, original] = [declarationAround(span, files), declarationAround(included, files)];
  if (repeated === undefined || repeated.kind !== original?.kind || repeated.modifier !== undefined) return diagnostic;
  const help = `to change the included declaration, write \`amend ${titleOf(repeated)}\``;
  const words = { message: messageOf(diagnostic), label: "already declared", help };
  const edits = [{ span: partOf(repeated.span, 0, 0), text: "amend " }];
  return diagnose(duplicateName, span, words, {
    related: [{ span: included, message: "first declared here" }],
    fix: { title: "Amend the included declaration", edits },
  });
}
