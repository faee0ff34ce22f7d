// Hovers for the words of the language that are neither names nor keys: clauses, `drop` in a block, functions and `unset`.
import type { Syntax } from "../../../compiler/syntax/syntax.ts";
import { isUnset } from "../../../compiler/syntax/literal-value.ts";
import type { BlockContext } from "../block-context.ts";
import type { FilePosition } from "../session.ts";
import { canUnset } from "../suggest/values.ts";
import { nodesCard, paragraphs, type HoverText } from "./cluster-cards.ts";
import { evaluatedText } from "./evaluated.ts";
import { meaningOf } from "./meaning.ts";
import { declarationDocs, wordDoc, type WordDoc } from "../../explain/language-docs.ts";
import { declaredNodes } from "../name-at.ts";

export function keywordCard({ form, summary }: Pick<WordDoc, "form" | "summary">): string {
  return `\`${form}\`\n\n${summary}`;
}

/**
 * On the `on` of `ensemble main on z*`, the card shows `on SELECTOR` and what it does. Undefined for names, keys and other
 * values.
 */
export function hoverWord(position: FilePosition, context: BlockContext): HoverText | undefined {
  const { path, leaf } = context;
  const parent = path.at(-2);
  const call = path.findLast((syntax) => syntax.kind === "call");
  // Within `json(…)`, the hover shows the result. `secret(…)` and `file(…)` show none, and a variable inside has its own hover.
  const isJson = call?.callee.text === "json" && leaf.kind !== "interpolation" && leaf.kind !== "let-reference";
  const value = isJson ? evaluatedText(position, call, context.setting?.key.text) : undefined;
  if (call !== undefined && value !== undefined) {
    // `meaningOf` adds what the value amounts to, and which other value it overrides.
    const doc = leaf === call.callee ? wordDoc(leaf.text) : undefined;
    return { text: paragraphs(value, meaningOf(position, context), doc && keywordCard(doc)), span: call.span };
  }
  // A keyword such as `on` isn't in the syntax tree, so the leaf is then the declaration or the block around it.
  if (leaf.kind !== "word") return leaf.kind === "string" ? undefined : hoverClause(position, path);
  const isFunction = parent?.kind === "call" && parent.callee === leaf;
  const isUnsetValue = leaf === context.setting?.value && isUnset(leaf) && canUnset(position, context);
  const doc = isFunction || isUnsetValue ? wordDoc(leaf.text) : undefined;
  return doc && { text: keywordCard(doc), span: leaf.span };
}

/** The syntax tree has no nodes for these keywords. */
function hoverClause(
  { source, offset, file, analysis: { cluster } }: FilePosition,
  path: readonly Syntax[],
): HoverText | undefined {
  const isText = path.some(({ kind }) => kind === "string" || kind === "let-reference");
  if (isText || file.comments.some(({ span }) => span.start <= offset && offset <= span.end)) return undefined;
  const before = /\w*$/.exec(source.text.slice(Math.max(0, offset - maxLength), offset))?.[0] ?? "";
  const word = before + (/^\w*/.exec(source.text.slice(offset, offset + maxLength))?.[0] ?? "");
  const doc = word === "drop" ? declarationDocs.drop : wordDoc(word);
  const start = offset - before.length;
  const leaf = path.at(-1);
  const pattern = word === "from" && leaf?.kind === "node" ? leaf.pattern : undefined;
  const nodes = cluster && pattern && nodesCard(pattern.text, declaredNodes(cluster, pattern.span), cluster);
  return doc && { text: paragraphs(nodes, keywordCard(doc)), span: { source, start, end: start + word.length } };
}

/** Longer than any keyword. */
const maxLength = 20;
