// Fixes that several checks offer.
import type { Fix } from "../diagnostics/code.ts";
import type { Cluster, Role, Setting } from "../model/cluster.ts";
import { addItem, appendItems } from "../syntax/edits.ts";
import type { SectionSyntax } from "../syntax/syntax.ts";
import { partOf } from "../text/source.ts";
import { writtenKey } from "../model/spans.ts";

/** Removes `key = value`, and its line if nothing else is on it; undefined if the value is elsewhere (in a `let`). */
export function removeSetting(setting: Pick<Setting, "option" | "keySpan" | "valueSpan">): Fix | undefined {
  const { keySpan, valueSpan } = setting;
  if (keySpan === undefined || valueSpan?.source !== keySpan.source) return undefined;
  const { source } = keySpan;
  if (!/^\s*=\s*$/.test(source.text.slice(keySpan.end, valueSpan.start))) return undefined;
  // Also remove whitespace: the indentation of a whole line, or the spaces before the next setting.
  const before = /(?<![\t ])[\t ]*$/.exec(source.text.slice(0, keySpan.start))?.[0].length ?? 0;
  const ownLine = keySpan.start === before || source.text[keySpan.start - before - 1] === "\n";
  const behind = source.text.slice(valueSpan.end);
  const line = ownLine ? /^[\t ]*\r?\n/.exec(behind)?.[0].length : undefined;
  const after = line ?? /^[\t ]*/.exec(behind)?.[0].length ?? 0;
  const start = line === undefined ? 0 : -before;
  const span = partOf(keySpan, start, valueSpan.end + after - keySpan.start);
  return { title: `Remove \`${writtenKey(setting)}\``, edits: [{ span, text: "" }] };
}

/** Replaces the value in `key = value`; undefined if the value is elsewhere (in a `let`). */
export function changeSetting(setting: Setting, text: string): Fix | undefined {
  const { valueSpan } = setting;
  if (valueSpan === undefined || removeSetting(setting) === undefined) return undefined;
  return { title: `Change to \`${text}\``, edits: [{ span: valueSpan, text }] };
}

/** Adds `key = value` to a role's block, which is created if there is none. */
export function addSetting(role: Role, text: string): Fix {
  return { title: `Add \`${text}\``, edits: [addItem(role.syntax, text)] };
}

/** Adds `key = value` to the cluster block, or to one of its sections. Both are created if necessary. */
export function addClusterSetting({ syntax }: Cluster, text: string, section?: string): Fix | undefined {
  if (syntax === undefined) return undefined;
  const existing = syntax.block?.items.find(
    (item): item is SectionSyntax => item.kind === "section" && item.key.text === section,
  );
  const item = section === undefined ? text : `${section} { ${text} }`;
  return {
    title: `Add \`${item}\``,
    edits: [existing === undefined ? appendItems(syntax, [item]) : appendItems(existing, [text])],
  };
}
