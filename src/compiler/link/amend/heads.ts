// Names and locates declarations of any kind, for messages about amendments.
import type { DeclarationSyntax, FileSyntax, WordSyntax } from "../../syntax/syntax.ts";
import { lastBefore, type Span } from "../../text/source.ts";
import { declaredName } from "../names/declarations.ts";

/** The name or pattern that identifies a declaration. */
export function subjectOf(declaration: DeclarationSyntax): WordSyntax | undefined {
  return declaration.kind === "node" ? declaration.pattern : declaredName(declaration);
}

/** `ensemble main`, `node zk[1..3]`, `masters`. */
export function titleOf(declaration: DeclarationSyntax): string {
  return `${declaration.kind} ${subjectOf(declaration)?.text ?? ""}`.trimEnd();
}

/** The keyword and the name. */
export function headOf(declaration: DeclarationSyntax): Span {
  const { kind, span, keywordStart: start = span.start } = declaration;
  return { ...span, start, end: subjectOf(declaration)?.span.end ?? start + kind.length };
}

export function isDrop({ modifier }: DeclarationSyntax): boolean {
  return modifier?.text === "drop";
}

export function declarationAround(span: Span, files: readonly FileSyntax[]): DeclarationSyntax | undefined {
  const file = files.find((each) => each.span.source === span.source);
  return lastBefore(span.start, file?.declarations ?? []);
}
