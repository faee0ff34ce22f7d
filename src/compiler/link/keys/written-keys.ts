// Lists the keys of a declaration, each with the section and the override that contain it.
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Role } from "../../model/cluster.ts";
import type { BlockOwner } from "../../syntax/edits.ts";
import {
  sectionWords,
  type ClientSyntax,
  type ClusterSyntax,
  type NarrowingSyntax,
  type NodeSyntax,
  type RoleSyntax,
  type SectionSyntax,
  type SettingSyntax,
  type ValueSyntax,
} from "../../syntax/syntax.ts";
import { plainText } from "../../syntax/literal-value.ts";
import type { Span } from "../../text/source.ts";
import type { Nodes } from "../nodes/nodes.ts";
import type { SectionArea } from "../values/blocks.ts";

/** A declaration that has a block, after amendments. */
export interface Owner {
  readonly syntax: ClusterSyntax | NodeSyntax | RoleSyntax | ClientSyntax;
  readonly role?: Role | undefined;
  /** The names of the nodes that a `node` declaration creates. */
  readonly nodes?: ReadonlySet<string>;
}

export interface WrittenKey {
  readonly key: string;
  readonly keySpan: Span;
  /** Undefined for a section. */
  readonly value: ValueSyntax | undefined;
  /** Undefined for an entry of a map. */
  readonly item: SettingSyntax | SectionSyntax | undefined;
  readonly owner: Owner;
  readonly section?: SectionArea | undefined;
  /** The section, if the key is its only item. Some sections must not be empty. */
  readonly soleItemOf?: SectionSyntax | undefined;
  /** The innermost `on` block. */
  readonly override?: NarrowingSyntax | undefined;
}

export const nodeOwners = memoize(({ drafts }: Nodes): ReadonlyMap<NodeSyntax, Owner> => {
  const declared = groupBy([...drafts.values()], ({ syntax }) => syntax);
  return new Map(
    Array.from(declared, ([syntax, own]) => [syntax, { syntax, nodes: new Set(own.map(({ node }) => node.name)) }]),
  );
});

export function keysOf(owner: Owner): readonly WrittenKey[] {
  const keys: WrittenKey[] = [];
  const add = (parent: BlockOwner | SectionSyntax, section?: SectionArea, override?: NarrowingSyntax): void => {
    const items = parent.block?.items ?? [];
    const soleItemOf = "key" in parent && items.length === 1 ? parent : undefined;
    for (const item of items) {
      if (item.kind === "narrowing" && section === undefined) add(item, section, item);
      if (item.kind !== "setting" && item.kind !== "section") continue;
      const value = item.kind === "setting" ? item.value : undefined;
      keys.push({ key: item.key.text, keySpan: item.key.span, value, item, owner, section, soleItemOf, override });
      const inner = section === undefined ? sectionWords.find((word) => word === item.key.text) : undefined;
      if (inner === undefined) continue;
      if (item.kind === "section") add(item, inner, override);
      for (const entry of value?.kind === "map" ? value.entries : []) {
        const [key, keySpan] = [plainText(entry.key) ?? "", entry.key.span];
        keys.push({ key, keySpan, value: entry.value, item: undefined, owner, section: inner, override });
      }
    }
  };
  add(owner.syntax);
  return keys;
}

const wordBoundary = /[a-z\d][A-Z_.]|[A-Z]{2}[a-z]/;

/** Whether a key has several words, like `work_dir` or `dataDir`. Such a name is rarely chosen by coincidence. */
export function isCompound(key: string): boolean {
  return wordBoundary.test(key);
}
