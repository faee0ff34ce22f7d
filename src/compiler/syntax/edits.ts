// Edits of a block, for fixes.
import type { Edit, Fix } from "../diagnostics/code.ts";
import { partOf, spanText, type Span } from "../text/source.ts";
import type { BlockItemSyntax, BlockSyntax, RoleSyntax } from "./syntax.ts";

/** A declaration, a section or an override. */
export interface BlockOwner {
  readonly span: Span;
  readonly block?: BlockSyntax | undefined;
}

/** Adds an item to a block, which is created if there is none. */
export function addItem({ span, block }: BlockOwner, text: string): Edit {
  if (block === undefined || !spanText(block.span).startsWith("{")) {
    return { span: { ...span, start: span.end }, text: ` { ${text} }` };
  }
  const indented = /^\{[\t ]*\r?\n([\t ]*)/.exec(spanText(block.span));
  return { span: partOf(block.span, 1, 1), text: indented === null ? ` ${text} ` : `\n${indented[1] ?? ""}${text}` };
}

/** Adds items at the end of a block, in its layout. Creates the block if there is none. */
export function appendItems({ span, block }: BlockOwner, items: readonly string[]): Edit {
  // An amendment without a block has one with an empty span, for the inherited items.
  const text = block === undefined ? "" : spanText(block.span);
  if (block === undefined || text === "")
    return { span: { ...span, start: span.end }, text: ` { ${items.join("  ")} }` };
  const [closing = ""] = /(?<!\s)\s*\}?$/.exec(text) ?? [];
  const end = text.length - closing.length;
  const [lineStart] = /\r?\n[ \t]*(?=\}$)/.exec(closing) ?? [];
  if (lineStart !== undefined)
    return { span: partOf(block.span, end, end), text: items.map((item) => `${lineStart}  ${item}`).join("") };
  const [before, after] = [end === 1 ? " " : "  ", closing === "}" ? " " : ""];
  return { span: partOf(block.span, end, end), text: before + items.join("  ") + after };
}

/** Removes an item with the spaces before it, and its line if nothing else is on it. */
export function removeItem({ span }: Pick<BlockItemSyntax, "span">): Edit {
  const { source, end } = span;
  let { start } = span;
  while (/[\t ]/.test(source.text.charAt(start - 1))) start -= 1;
  const lineEnd = source.text[start - 1] === "\n" ? /^[\t ]*\r?\n/.exec(source.text.slice(end))?.[0] : undefined;
  return { span: { source, start, end: end + (lineEnd?.length ?? 0) }, text: "" };
}

/** Replaces a role with an override in the block of another role of the same file. */
export function moveToOverride(role: RoleSyntax, into: RoleSyntax): Fix | undefined {
  const { selector, block } = role;
  if (selector === undefined || block === undefined || role.span.source !== into.span.source) return undefined;
  const head = `on ${spanText(selector.span)}`;
  const override = `${head} ${indentLines(spanText(block.span))}`;
  return {
    title: `Move the settings into \`${head} { … }\``,
    edits: [appendItems(into, [override]), removeItem(role)],
  };
}

/** Indents all lines but the first, unless that could change a string of several lines. */
export function indentLines(text: string): string {
  return text.includes('"""') ? text : text.replaceAll(/\n(?=[^\r\n])/g, "\n  ");
}
