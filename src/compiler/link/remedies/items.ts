// Finds the setting or section at a position in a file, along with the syntax that encloses it.
import { memoize } from "../../../support/memoize.ts";
import type {
  BlockSyntax,
  FileSyntax,
  SectionSyntax,
  SettingSyntax,
  Syntax,
  ValueSyntax,
} from "../../syntax/syntax.ts";
import { visit } from "../../syntax/walk.ts";
import type { SectionArea } from "../values/blocks.ts";
import { sectionsIn } from "../values/language-settings.ts";

export interface Item {
  readonly syntax: SettingSyntax | SectionSyntax;
  /** Undefined for a section, and for a setting whose value is missing. */
  readonly value: ValueSyntax | undefined;
  /** The innermost block that contains the item. */
  readonly block: BlockSyntax;
  /** The name of the section that `block` belongs to, if any. */
  readonly section: string | undefined;
  readonly declaration: Syntax["kind"];
}

/** Lists each item under the offset of its key, and under the offset of its value. */
export const indexItems = memoize((file: FileSyntax): ReadonlyMap<number, Item> => {
  const items = new Map<number, Item>();
  visit(file, (syntax, ancestors) => {
    if (syntax.kind !== "setting" && syntax.kind !== "section") return;
    const block = ancestors.at(-1);
    if (block?.kind !== "block") return;
    const owner = ancestors.at(-2);
    const section = owner?.kind === "section" ? owner.key.text : undefined;
    const value = syntax.kind === "setting" ? syntax.value : undefined;
    const item = { syntax, value, block, section, declaration: ancestors[1]?.kind ?? "file" };
    items.set(syntax.key.span.start, item);
    if (value !== undefined) items.set(value.span.start, item);
  });
  return items;
});

/** Whether a section with this name could be written in place of the item. Sections can't be nested. */
export function isAllowedSection(name: string, { section, declaration }: Item): name is SectionArea {
  const allowed: Partial<Record<string, readonly string[]>> = sectionsIn;
  return section === undefined && allowed[declaration]?.includes(name) === true;
}
