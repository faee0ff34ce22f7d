// Moves host-specific values, such as a rack or a size, to node blocks. Roles reference them, so new nodes must set them too.
import { languageSetting } from "../../../compiler/link/values/language-settings.ts";
import { plainText, type NewValue } from "../../../compiler/syntax/literal-value.ts";
import type { Header } from "../header.ts";
import type { ImportedCluster } from "../roles/infer-roles.ts";
import type { NodeValue } from "./node-references.ts";
import { stringOf } from "./setting-values.ts";

export interface NodeSettings {
  /** The settings in the node's block. */
  readonly settingsOf: (node: string) => ReadonlyMap<string, string>;
  /**
   * Moves a setting to the nodes, and returns a reference to it. Returns undefined if a node block can't hold the value, or if
   * `which` is `shared` and no existing node setting has the same values.
   */
  readonly move: (
    name: string,
    role: string,
    values: readonly NodeValue[],
    which: "any" | "shared",
  ) => NewValue | undefined;
}

/** A node's block, and the part of a value to store in it. */
interface NodePart {
  readonly block: Map<string, string>;
  readonly text: string;
}

/** Each block starts with the settings in which its node differs from the cluster block. */
export function createNodeSettings({ nodes, absent }: ImportedCluster, header: Header): NodeSettings {
  const blocks = new Map<string, Map<string, string>>();
  for (const { name, platform, firewall } of nodes) {
    const block = new Map<string, string>();
    if (platform !== undefined && platform.name !== header.platform) block.set("os", platform.name);
    // A host whose files weren't provided may have the firewall too.
    if (header.firewall === "nftables" && firewall === undefined && !absent.has(name)) block.set("firewall", "none");
    blocks.set(name, block);
  }
  const blockOf = (node: string): Map<string, string> => blocks.get(node) ?? new Map<string, string>();
  return {
    settingsOf: blockOf,
    move(name, role, values, which) {
      const texts = values.map(([, value]) => plainText(value));
      if (!texts.every((text) => text !== undefined)) return undefined;
      const [before, after] = commonEnds(texts);
      const parts = values.map(([node], index): NodePart => {
        const text = texts[index] ?? "";
        return { block: blockOf(node.name), text: text.slice(before.length, text.length - after.length) };
      });
      // A JSON fragment such as `{"begin":1` isn't a meaningful node setting.
      const isFragment = ({ text }: NodePart): boolean => text === "" || (text !== texts[0] && /["{}[\]]/.test(text));
      if (parts.some(isFragment)) return undefined;
      const key = sharedKey(parts) ?? (which === "any" ? freeKey(name, role, parts) : undefined);
      if (key === undefined) return undefined;
      for (const { block, text } of parts) block.set(key, text);
      return referenceTo(key, before, after);
    },
  };
}

/** Finds an existing setting that has the same values on all of the nodes. */
function sharedKey(parts: readonly NodePart[]): string | undefined {
  // Equal numbers can mean different things.
  const isDistinctive = (text: string): boolean => /^[a-z]|\..*\./i.test(text);
  const keys = [...(parts[0]?.block.keys() ?? [])].filter((key) => key !== "firewall");
  return keys.find((key) => parts.every(({ block, text }) => block.get(key) === text && isDistinctive(text)));
}

/** Returns `rack` for `attributes rack`, or `agents_rack` if `rack` is taken. */
function freeKey(name: string, role: string, parts: readonly NodePart[]): string | undefined {
  const last = name.split(" ").at(-1) ?? name;
  const isFree = (key: string): boolean =>
    languageSetting(key, "node") === undefined &&
    /^(?!name$|address$)[a-z_][\w.-]*$/i.test(key) &&
    parts.every(({ block }) => !block.has(key));
  return [last, `${role}_${last}`].find(isFree);
}

function referenceTo(key: string, before: string, after: string): NewValue {
  return stringOf([
    { kind: "text", text: before },
    { kind: "interpolation", path: `node.${key}` },
    { kind: "text", text: after },
  ]);
}

/** The common prefix and suffix, at word boundaries: `"zone":"a"` and `"zone":"b"` differ only in `a` and `b`. */
function commonEnds(texts: readonly string[]): readonly [before: string, after: string] {
  const [first = "", ...others] = texts;
  let start = 0;
  while (start < first.length && others.every((text) => text[start] === first[start])) start++;
  let end = 0;
  const hasSameEnd = (text: string): boolean => end < text.length - start && text.at(-1 - end) === first.at(-1 - end);
  while (texts.every(hasSameEnd)) end++;
  const [before = ""] = /^.*[\s"'{}[\],;=]/s.exec(first.slice(0, start)) ?? [];
  const [after = ""] = /[\s"'{}[\],;=].*$/s.exec(first.slice(first.length - end)) ?? [];
  return [before, after];
}
