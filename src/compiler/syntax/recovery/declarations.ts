// Recovers from errors between declarations and in their headers. A header is the part before the block.
import type { ListHooks, PartHooks } from "../../../../grammar/parser.ts";
import * as t from "../../../../grammar/tokens.ts";
import { isOf, type Token } from "../../../../grammar/tokens.ts";
import { cover, isWithin, spanText } from "../../text/source.ts";
import * as problems from "../problem.ts";
import { reportUnquoted } from "../read-token.ts";
import { replace, type Reader } from "../reader.ts";
import { skipRestOfHeader, skipUndeclared } from "../skip.ts";
import { findCommonPattern } from "../suggest-patterns.ts";
import type { DeclarationSyntax, NodeSyntax, Syntax, WordSyntax } from "../syntax.ts";
import type { Parts } from "../tree.ts";

/** Parses to the end of the file. A declaration with an error in its header is marked, since it may be incomplete. */
export function expectDeclarations(reader: Reader): ListHooks<Parts> {
  let earlierErrorCount = 0;
  return {
    continues: () => !reader.atEnd(),
    beforeItem: () => (earlierErrorCount = reader.problems.length),
    afterItem({ items }) {
      const parsed = items.pop() as DeclarationSyntax;
      // Splitting comes first, because it reports an error that must mark the declarations too.
      const declarations = parsed.kind === "node" && !("selector" in parsed) ? splitNode(reader, parsed) : [parsed];
      const errors = reader.problems.slice(earlierErrorCount);
      const block = "block" in parsed ? parsed.block?.span : undefined;
      const hasError = errors.some(({ span }) => block === undefined || !isWithin(span, block));
      for (const declaration of declarations) items.push(hasError ? { ...declaration, hasError } : declaration);
    },
    unexpected(token, { items }) {
      const unknown = skipUndeclared(reader, token);
      if (unknown !== undefined) items.push(unknown);
    },
  };
}

/** Reports `node m1, m2`, and returns one declaration for each name, so that references to the names still resolve. */
function splitNode(reader: Reader, node: NodeSyntax): readonly NodeSyntax[] {
  const names = reader.nodeNames;
  const [first, last] = [names[0], names.at(-1)];
  if (first === undefined || last === undefined || first === last) return [node];
  const replacement = findCommonPattern(names.map(({ text }) => text));
  const span = cover(first.span, last.span);
  reader.report(span, problems.severalNames(names.length, replacement), replace(span, replacement));
  // An amendment declares no names.
  if (node.modifier !== undefined) return [node];
  const addresses = node.addresses.slice(0, 1).map((address) => ({ ...address, hasError: true }) as const);
  return names.map((pattern) => ({ ...node, pattern, addresses, span: pattern === first ? node.span : pattern.span }));
}

/** Whether `drop node` has more than a name, with which it is an amendment like any other. */
export function startsNodeRemoval(reader: Reader): boolean {
  if (!reader.isNext(t.Drop) || !reader.isNext(t.Node, 2) || !reader.isNext(t.Name, 3)) return false;
  return [t.Equals, t.Comma, t.Except].some((type) => reader.isNext(type, 4));
}

/** The `amend` or `drop` before a declaration. The rules nest as `amendment`, `declaration`, and then `node` or the like. */
export function getModifier(parts: Parts): string | undefined {
  const amendment = parts.parent?.parent;
  return (amendment?.amend ?? amendment?.drop)?.image;
}

/** Also accepts a name in quotes, which `readName` reports. */
export function expectName(reader: Reader, description: string): PartHooks<Parts> {
  return {
    when: () => reader.startsName(),
    accept: [t.Name, t.Text],
    missing: ({ first }) => reader.missing(description, first),
  };
}

/** A missing `on` is reported after the part that `getPrevious` returns, and not at all if there is none. */
export function expectPlacement(
  reader: Reader,
  getPrevious: (parts: Parts) => Token | Syntax | undefined,
): PartHooks<Parts> {
  return {
    missing(parts) {
      // An amendment needs no placement, unless something like a selector follows.
      const isFollowed = reader.isWordInHeader();
      if (getModifier(parts) !== undefined && !isFollowed) return;
      const name = isOf(parts.first, t.Agents) ? parts.NAME : undefined;
      // In `agents a*` and `agents a* except a1`, the selector was read as the name.
      if (name !== undefined && (!isFollowed || reader.peek(1).image === "except")) {
        const edits = [{ span: { ...name.span, end: name.span.start }, text: "on " }];
        reader.missing("`on`", name, {
          title: `Add \`on\` before \`${problems.excerpt(spanText(name.span))}\``,
          edits,
        });
      } else {
        // An address isn't a node, so `on` would be wrong too.
        reader.missingToken("on", getPrevious(parts), isFollowed && !/^\d+\.\d/.test(reader.peek(1).image));
      }
    },
    after: () => void skipRestOfHeader(reader),
  };
}

/** Reads `at`, or a mistake in its place: `node zk1 = 10.0.0.1`, `client solr on 10.0.0.1`. */
export function readAtKeyword(reader: Reader, token: Token): Token {
  if (isOf(token, t.At)) return reader.keyword(token);
  const span = reader.spanOf(token);
  const text = isOf(token, t.On) ? "at" : " at ";
  reader.correct(span, problems.insteadOfAt(token.image), { title: "Write `at`", edits: [{ span, text }] });
  return token;
}

/** Reports an `include` without a path, or with an unquoted one. */
export function reportMissingPath(reader: Reader, keyword: Token): void {
  const [word] = skipRestOfHeader(reader, "return-words");
  if (word === undefined) reader.missing("a path in quotes", keyword);
  else reportUnquoted(reader, [word]);
}

/** Reports `cluster my cluster`, and any other extra tokens in the header. */
export function reportSpacesInName(reader: Reader, name: WordSyntax | undefined): void {
  const words = skipRestOfHeader(reader, "return-words");
  const [first, last] = [words[0], words.at(-1)];
  if (name === undefined || first === undefined || last === undefined) return;
  const replacement = [name.span, ...words].map(spanText).join("-");
  const span = cover(first, last);
  reader.report(span, problems.nameOfWords(spanText(span), replacement), replace(cover(name.span, last), replacement));
}

export function reportMissingInstanceName(reader: Reader, parts: Parts): void {
  reader.missing("a name", parts.first);
  // The placeholder keeps a framework or a client from getting its default name.
  parts.NAME = { kind: "word", text: "", span: reader.spanOf(parts.first), hasError: true };
}

/** At most three numbers, because four are an IPv4 address. */
const versionNumber = /^\d+(?:\.\d+){0,2}$/;

/** Reports a word after a client's name: its version, or an address without `at`. */
export function reportWordAfterClient(reader: Reader, name: WordSyntax | undefined): void {
  if (!reader.isWordInHeader()) return;
  const next = reader.peek(1);
  if (versionNumber.test(next.image)) reader.report(reader.spanOf(next), problems.versionInHeader(next.image));
  else reader.missingToken("at", name, true);
}

/** Reports `as` or `except` after a client's addresses. */
export function reportLateClause(reader: Reader): void {
  const next = reader.peek(1);
  if (!reader.sameLine() || (next.image !== "as" && next.image !== "except")) return;
  reader.report(reader.spanOf(next), problems.lateClause(next.image));
}
