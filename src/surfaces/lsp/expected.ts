// Decides what the grammar allows at the cursor, from the syntax around it.
import { Clause, Comma, isOf, Opener, Separator, type Token } from "../../../grammar/tokens.ts";
import type { Syntax } from "../../compiler/syntax/syntax.ts";
import { childrenOf } from "../../compiler/syntax/walk.ts";

/** `clause` is a keyword that continues a declaration, `framework` a kind of framework, `product` a kind of client. */
export type Expected =
  | "declaration"
  | "clause"
  | "path"
  | "framework"
  | "product"
  | "selector"
  | "label-key"
  | "label-value"
  | "address"
  | "key"
  | "inherited-key"
  | "map-key"
  | "value"
  | "nothing";

/** `item` is the child of `parent` at the cursor, or undefined if no word fits there. `previous` is the token before it. */
export function findExpected(
  parent: Syntax | undefined,
  item: Syntax | undefined,
  previous: Token | undefined,
): Expected {
  if (parent === undefined) return "declaration";
  // An operand follows a token such as `[`, `,`, `=` or `on`. Directly after another operand, a separator is missing.
  const expectsOperand = [Opener, Comma, Separator, Clause].some((type) => isOf(previous, type));
  const isAddress = "addresses" in parent && parent.addresses.some((address) => address === item);
  if (isAddress && expectsOperand) return "address";
  if (parent.kind === "node" && item !== undefined && parent.data === item) return "address";
  switch (parent.kind) {
    case "file":
    case "unknown-declaration":
      return "declaration";
    case "include":
      return parent.path === undefined || parent.path === item ? "path" : "nothing";
    case "selector":
      return expectsOperand ? "selector" : "clause";
    case "label":
      return parent.key === item ? "label-key" : "label-value";
    case "setting":
    case "section":
      if (parent.key === item) return "key";
      return expectsOperand ? "value" : "nothing";
    case "removal":
      return parent.key === item ? "inherited-key" : "nothing";
    case "entry":
      if (!expectsOperand) return "nothing";
      return parent.key === item ? "map-key" : "value";
    case "let":
    case "list":
    case "map":
    case "call":
      return expectsOperand ? "value" : "nothing";
    case "framework":
    case "client":
      if (item !== undefined && parent.target === item) return parent.kind === "client" ? "product" : "framework";
      return expectsOperand ? "nothing" : "clause";
    case "block":
      return "nothing";
    default:
      return expectsOperand ? "nothing" : "clause";
  }
}

/** Lists the keywords that can continue a declaration or an `on` block at the offset, such as `at` after `node m1`. */
export function listNextClauses(owner: Syntax, offset: number): readonly string[] {
  if ("modifier" in owner && owner.modifier.text === "drop") {
    const hasTerms = owner.kind === "node" && (owner.pattern !== undefined || owner.selector?.except.length === 0);
    return hasTerms ? ["except"] : [];
  }
  const writtenParts = childrenOf(owner).filter(({ span }) => owner.span.start < span.start && span.start < offset);
  const last = writtenParts.at(-1);
  if (last?.kind === "block") return [];
  if (last?.kind === "selector") return last.except.some(({ span }) => span.start < offset) ? [] : ["except"];
  const hasOnlyName = writtenParts.length === 1;
  switch (owner.kind) {
    case "node":
      if (hasOnlyName) return ["at", "from"];
      return last !== undefined && last === owner.data ? ["at"] : [];
    case "ensemble":
      return hasOnlyName ? ["on"] : [];
    case "masters":
    case "agents":
      return ["on"];
    case "framework":
      if (last === undefined) return [];
      return hasOnlyName ? ["on", "as"] : ["on"];
    case "client":
      if (last === undefined) return [];
      if (last === owner.target) return ["at", "as"];
      return last === owner.name ? ["at"] : [];
    default:
      return [];
  }
}
