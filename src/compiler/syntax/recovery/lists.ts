// Recovers from errors in comma-separated lists: decides where a list ends, and reports missing commas and items.
//
// `[1 2]` and `on m1 m2` are read as two items, with the error "expected `,` after …". While `continues` is true, the parser
// reads a comma and calls `comma`, or reads an item between `beforeItem` and `afterItem`. Then it calls `end`.
//
// `Parts` is what a grammar rule has matched so far: its `first` token, the list's `items`, the kind of the `previous` element,
// and each of its keywords, such as `on` or `drop`. `parent` is the enclosing rule.
import type { ListHooks } from "../../../../grammar/parser.ts";
import * as t from "../../../../grammar/tokens.ts";
import { isOf, type Token } from "../../../../grammar/tokens.ts";
import { spanText } from "../../text/source.ts";
import * as problems from "../problem.ts";
import type { Reader } from "../reader.ts";
import { skipUnexpected } from "../skip.ts";
import type { Syntax } from "../syntax.ts";
import type { Parts } from "../tree.ts";
import { continuesWithLabel, reportSecondCondition } from "./labels.ts";

type BracketedList = "list" | "map" | "call";
/** The lists without brackets: `node NAMES`, `on NODES` and `at ADDRESSES`. */
type HeaderList = "names" | "nodes" | "addresses";

const itemDescriptions: Readonly<Record<BracketedList | HeaderList, string>> = {
  list: "a value",
  map: "a key",
  call: "a value",
  names: "a name",
  nodes: "a node or a group",
  addresses: "an address",
};

export function expectBracketedList(reader: Reader, kind: BracketedList): ListHooks<Parts> {
  return {
    ...expectCommas(reader, kind),
    continues: () => !reader.atEnd(),
    unexpected: (token) => skipUnexpected(reader, token, kind),
  };
}

/** An empty list is reported after the token that `getKeyword` returns, by default the first token of the rule. */
export function expectHeaderList(
  reader: Reader,
  kind: HeaderList,
  getKeyword = (parts: Parts): Token | undefined => parts.first,
): ListHooks<Parts> {
  return {
    ...expectCommas(reader, kind),
    continues(parts) {
      if (reader.isNext(t.Comma)) return true;
      return parts.previous === "item" ? continuesWithoutComma(reader, kind, parts) : startsItem(reader, kind);
    },
    end(parts) {
      if (parts.previous !== "item" && reportValueAsItem(reader, kind)) return;
      if (parts.previous === "comma") reader.missing(itemDescriptions[kind], reader.peek(0));
      if (parts.items.length === 0) reader.missing(itemDescriptions[kind], getKeyword(parts));
    },
  };
}

function startsItem(reader: Reader, kind: HeaderList): boolean {
  const hasKeyOnNextLine = !reader.sameLine() && reader.isNext(t.Equals, 2);
  const isSettingOnNextLine = hasKeyOnNextLine && (kind === "names" || !continuesWithLabel(reader));
  return !isSettingOnNextLine && (startsAddressValue(reader, kind) || reader.startsName());
}

function continuesWithoutComma(reader: Reader, kind: HeaderList, parts: Parts): boolean {
  // In `node m1 10.0.0.1`, the missing token is `at`.
  if (kind === "names") return false;
  // No block follows the selector in `drop on m1`, so the next word starts another item of the enclosing block.
  if (isInRemoval(reader, parts)) return false;
  // This comes first, because `isWordInHeader` skips unmatched brackets, which changes the next token.
  const isAddressValue = startsAddressValue(reader, kind);
  // Only a word or string on the same line, before the block or the next declaration, can be a further item.
  if (!reader.isWordInHeader()) return false;
  if (!reader.isNext(t.Equals, 2)) return isAddressValue || reader.isNext(t.Name);
  // `on role = agent rack = a` has a second condition, whereas `on m1 quorum = 2` lacks a brace.
  return kind === "nodes" && reader.isNext(t.Name) && reader.isNext(t.Equals, -1);
}

/** Unlike a node, an address can be a string or a variable. */
function startsAddressValue(reader: Reader, kind: HeaderList): boolean {
  return kind === "addresses" && (reader.isNext(t.Text) || reader.isNext(t.LetReference));
}

/** Whether the list is one of the two in `drop on m* except m1`, inside a block. */
function isInRemoval(reader: Reader, { parent }: Parts): boolean {
  // The rule with `on` is the parent of the first list's rule, and the grandparent of the second one's.
  const placement = parent?.on === undefined ? parent?.parent : parent;
  const isInBrackets = reader.innermost() !== undefined;
  return placement?.parent?.drop !== undefined && isInBrackets;
}

/** Reports `on [` or `on $hosts`, and returns whether it did. */
function reportValueAsItem(reader: Reader, kind: HeaderList): boolean {
  const next = reader.peek(1);
  const isValue = isOf(next, t.LeftBracket) || isOf(next, t.LetReference);
  if (kind === "names" || !isValue || !reader.sameLine()) return false;
  const problem = next.image === "[" ? problems.bracketedNames(kind) : problems.variableAsNodes(next.image);
  reader.report(reader.spanOf(next), problem);
  return true;
}

function expectCommas(reader: Reader, kind: BracketedList | HeaderList): Omit<ListHooks<Parts>, "continues"> {
  // `{, a: 1}` and `at , a` are accepted without an error, although the grammar has no such comma.
  const allowsLeadingComma = kind === "map" || kind === "addresses";
  return {
    beforeItem({ previous, items }) {
      if (previous !== "item") return;
      if (kind === "nodes" && reader.isNext(t.Equals, 2)) reportSecondCondition(reader, items);
      else reportMissingComma(reader, items.at(-1) as Syntax);
    },
    afterItem(parts) {
      // The comma after a URL is part of the URL's token.
      if (reader.consumedComma()) parts.previous = "comma";
    },
    comma({ previous }) {
      const isItemMissing = previous === "comma" || (previous === "nothing" && !allowsLeadingComma);
      if (isItemMissing) reader.missing(itemDescriptions[kind], reader.peek(-1));
    },
  };
}

const connective = /^(?:[-+.]+|to|and)$/;

function reportMissingComma(reader: Reader, lastItem: Syntax): void {
  // In `10.0.0.1 - 10.0.0.3` and `m1 to m3`, the middle word is not an item, so a comma would be the wrong fix.
  const hasConnective = connective.test(spanText(lastItem.span)) || connective.test(reader.peek(1).image);
  const edits = [{ span: { ...lastItem.span, start: lastItem.span.end }, text: "," }];
  reader.missing("`,`", lastItem, hasConnective ? undefined : { title: "Add a comma", edits });
}
