// Computes semantic tokens for syntax highlighting.
import { Clause, endOf, From, isOf, tokenize } from "../../../grammar/tokens.ts";
import type { FileSyntax, Syntax } from "../../compiler/syntax/syntax.ts";
import { namedChildren, visit } from "../../compiler/syntax/walk.ts";
import { partOf, spanText, type Span } from "../../compiler/text/source.ts";
import { nameIn } from "../../compiler/link/names/findings.ts";
import { keywordAt } from "./block-context.ts";

export const tokenTypes = [
  "keyword",
  "namespace",
  "class",
  "variable",
  "property",
  "enumMember",
  "number",
  "string",
  "function",
  "comment",
  "macro",
] as const;

type TokenType = (typeof tokenTypes)[number];

export interface SemanticToken {
  readonly span: Span;
  readonly type: TokenType;
  readonly isDeclaration: boolean;
}

/** The token type of a word, keyed by its field in the syntax tree. Words in other fields are values. */
const uses: Readonly<Record<string, TokenType>> = {
  "unknown-declaration.keyword": "keyword",
  "framework.target": "enumMember",
  "node.addresses": "number",
  "client.target": "enumMember",
  "client.addresses": "number",
  "selector.terms": "class",
  "selector.except": "class",
  "label.key": "property",
  "section.key": "namespace",
  "setting.key": "property",
  "removal.key": "property",
  "entry.key": "property",
  "call.callee": "function",
};
const declarations: Readonly<Record<string, TokenType>> = {
  "let.name": "variable",
  "node.pattern": "class",
  "group.name": "class",
  "cluster.name": "namespace",
  "ensemble.name": "namespace",
  "agents.name": "namespace",
  "framework.name": "namespace",
  "client.name": "namespace",
};

/** Tokens are sorted, don't nest, and don't span lines. */
export function semanticTokensOf(file: FileSyntax, from = 0, to = file.span.end): readonly SemanticToken[] {
  const found: SemanticToken[] = [];
  const add = (span: Span | undefined, type: TokenType, isDeclaration = false): void => {
    if (span !== undefined && span.end > span.start) found.push({ span, type, isDeclaration });
  };
  for (const declaration of file.declarations) {
    if (declaration.span.end < from || declaration.span.start > to) continue;
    if (declaration.kind !== "unknown-declaration") add(keywordAt(declaration), "keyword");
    visit(declaration, (syntax) => {
      for (const [field, word] of namedChildren(syntax)) {
        if (word.kind !== "word" || word.label !== undefined) continue;
        const name = `${syntax.kind}.${field}`;
        const value = /^-?\d/.test(word.text) ? "number" : "enumMember";
        add(
          word.span,
          declarations[name] ?? uses[name] ?? (field === "modifier" ? "keyword" : value),
          name in declarations,
        );
      }
      for (const span of clausesOf(syntax)) add(span, "keyword");
      if (syntax.kind === "removal") add(partOf(syntax.span, 0, "drop".length), "keyword");
      // Interpolations are highlighted separately.
      if (syntax.kind === "string") for (const part of piecesOf(syntax.span, syntax.parts)) add(part, "string");
      if (syntax.kind === "interpolation") add(nameIn(syntax), syntax.path.includes(".") ? "property" : "variable");
      if (syntax.kind === "let-reference") add(syntax.span, "variable");
    });
  }
  for (const { span } of file.comments) if (span.end >= from && span.start <= to) add(span, "comment");
  return found.flatMap(byLine).sort((left, right) => left.span.start - right.span.start);
}

/** The keywords `from`, `on`, `at`, `as` and `except`, which precede a block. */
function clausesOf(syntax: Syntax): readonly Span[] {
  if (!("selector" in syntax) && !("addresses" in syntax)) return [];
  const { source, start, end } = syntax.span;
  const block = "block" in syntax ? syntax.block : undefined;
  const { tokens } = tokenize(source.text.slice(start, block?.span.start ?? end));
  // Except before the data of a node, `from` is an ordinary name.
  const data = syntax.kind === "node" ? syntax.data : undefined;
  const from = data && tokens.findLast((token) => isOf(token, From) && start + token.startOffset <= data.span.start);
  const clauses = tokens.filter((token) => token === from || isOf(token, Clause));
  return clauses.map((token) => partOf(syntax.span, token.startOffset, endOf(token)));
}

/** The parts of a string around its interpolations. */
function piecesOf(span: Span, parts: readonly Syntax[]): readonly Span[] {
  const pieces: Span[] = [];
  let start = 0;
  for (const part of parts) {
    if (part.kind !== "interpolation") continue;
    const name = nameIn(part);
    pieces.push(partOf(span, start, name.start - span.start));
    start = name.end - span.start;
  }
  return [...pieces, partOf(span, start, span.end - span.start)];
}

/** Editors don't support multi-line tokens. */
function byLine({ span, ...rest }: SemanticToken): readonly SemanticToken[] {
  const lines = [...spanText(span).matchAll(/[^\n\r]+/g)];
  return lines.map(({ index, 0: line }) => ({ span: partOf(span, index, index + line.length), ...rest }));
}
