// Completions inside strings: interpolations, file paths and quoted values.
import { dirname, resolve } from "node:path";
import { keysAfter } from "../../../compiler/link/values/json-file.ts";
import { literal, type Completions, type Suggestion, type Suggestions } from "../completion-items.ts";
import type { Cursor, StringCursor } from "../cursor.ts";
import type { FilePosition } from "../session.ts";
import { scopeAt } from "../block-context.ts";
import { pathOf } from "../documents.ts";
import { letsOf } from "./declared-names.ts";
import { labelOnly } from "./fit.ts";
import { suggestMapKeys } from "./nested-values.ts";
import { takesSecret } from "./valid.ts";
import { findCursorOption, findListSeparator } from "./cursor-option.ts";
import { suggestWords } from "./values.ts";
import { asValue } from "../../../compiler/link/nodes/label-selectors.ts";
import { labelExamples, suggestLabelValues } from "./labels.ts";

export function suggestInString(
  position: FilePosition,
  cursor: Cursor,
  { text, rest, start }: StringCursor,
): Completions {
  const { source, offset } = position;
  /** From an offset to the cursor, extended by what `tail` matches after it. */
  const span = (from: number, tail = /^/) => ({
    source,
    start: from,
    end: offset + (tail.exec(rest)?.[0].length ?? 0),
  });
  const opener = text.lastIndexOf("${");
  if (opener >= 0 && !text.slice(opener).includes("}")) {
    const typed = /[^\s{$]*$/.exec(text.slice(opener + 2))?.[0] ?? "";
    const tail = /^[A-Za-z0-9_.-]*/;
    const closer = /^[A-Za-z0-9_.-]*[ \t]*\}/.test(rest) ? "" : "}";
    const paths = suggestPaths(position, cursor).map((path) => ({ ...path, snippet: literal(path.label + closer) }));
    return { suggestions: paths, span: span(offset - typed.length, tail) };
  }
  const [, jsonPath, pointer = "", key = ""] = /^([^#]+)#(.*\/)?(.*)$/s.exec(text) ?? [];
  if (cursor.callee === "json" && jsonPath !== undefined) {
    const keys = keysAfter(pointer, position.analysis.host.file(jsonPath, source) ?? "").filter(isPlain);
    return { suggestions: keys.map((label) => ({ kind: "option", label })), span: span(offset - key.length, /^[^/]*/) };
  }
  const isInclude = cursor.declaration?.kind === "include";
  const isPath = isInclude || cursor.callee === "file" || cursor.callee === "json";
  const prefix = cursor.callee === "secret" ? /^file:/.exec(text)?.[0] : isPath ? "" : undefined;
  if (prefix !== undefined) {
    const typed = text.slice(prefix.length);
    const last = typed.slice(typed.lastIndexOf("/") + 1);
    const from = offset - last.length;
    const files = suggestFiles(position, typed, isInclude ? ".mesos" : "").map((file) =>
      file.kind === "folder" ? { ...file, span: span(from, /^[^/]*\/?/) } : file,
    );
    return { suggestions: files, span: span(from, cursor.callee === "json" ? /^[^/#]*/ : /^[^/]*/) };
  }
  if (cursor.callee === "secret") {
    const kinds: Suggestions = [
      { kind: "value", label: "env:", detail: "an environment variable" },
      { kind: "value", label: "file:", detail: "a file, relative to this one" },
    ];
    return { suggestions: kinds, span: span(start, /^[a-z]*:?/) };
  }
  const whole = span(start, /^[^]*/);
  if (cursor.expected === "label-value") {
    const withoutQuotes = (value: string): string => asValue(value).replace(/^"|"$/g, "");
    return { suggestions: suggestLabelValues(position, cursor, withoutQuotes), span: whole };
  }
  if (cursor.expected === "map-key") {
    const keys = suggestMapKeys(position, cursor, findCursorOption(position, cursor)).map(labelOnly);
    return { suggestions: keys, span: whole };
  }
  const isBegun = /(?<!\\)(?:\\\\)*\$$/.test(text);
  const paths = suggestPaths(position, cursor).map((path) => ({ ...path, label: `\${${path.label}}`, rank: 6 }));
  const words = suggestQuoted(position, cursor, { text, rest, start });
  return { suggestions: [...words, ...paths], span: isBegun ? span(offset - 1, /^\{[^}$]*\}/) : span(offset) };
}

/** Suggests the values of an option. In a comma-separated list each part is completed separately. */
function suggestQuoted(position: FilePosition, cursor: Cursor, { text, rest, start }: StringCursor): Suggestions {
  const { source, offset } = position;
  const isZk = cursor.section === undefined && ["zk", "master"].includes(cursor.setting?.key.text ?? "");
  // Only the ensemble after the credentials is replaced, as if `@` separated the items of a list.
  if (isZk && (rest.includes("@") || (text.includes("@") && text.startsWith("zk://")))) return [];
  const listSeparator = findListSeparator(position, cursor);
  const separator = isZk ? "@" : listSeparator;
  const [before, after] = separator === undefined ? [[text], [rest]] : [text.split(separator), rest.split(separator)];
  const others = new Set([...before.slice(0, -1), ...after.slice(1)].map((part) => part.trim()));
  const [typed = "", tail = ""] = [before.at(-1)?.trimStart(), after[0]?.trimEnd()];
  const span = { source, start: Math.max(start, offset - typed.length), end: offset + tail.length };
  const words = suggestWords(position, listSeparator === undefined ? cursor : { ...cursor, steps: [{ kind: "item" }] });
  // A quoted `"true"` isn't a boolean.
  const quotable = words.filter(({ label }) => label !== "true" && label !== "false" && !others.has(label));
  const fitting = isZk && text.includes("@") ? quotable.filter(({ kind }) => kind === "ensemble") : quotable;
  return fitting.map((word) => ({ ...word, snippet: literal(word.label), span }));
}

/** Suggests names for `${…}`. */
function suggestPaths(position: FilePosition, cursor: Cursor): Suggestions {
  const { declaration } = cursor;
  const { analysis } = position;
  const { nodes } = scopeAt(position);
  const keys = new Map<string, string>([
    ["name", "the node's name"],
    ["address", "the node's address"],
    ["os", "the node's operating system"],
  ]);
  for (const [key, text] of labelExamples(analysis.cluster?.nodes)) {
    // The nodes that a variable will be used for are unknown.
    if (declaration?.kind === "let" || nodes.every(({ settings }) => settings.has(key)))
      keys.set(key, `node setting, for example ${text}`);
  }
  return [
    ...[...keys].map(([key, detail]): Suggestion => ({ kind: "option", label: `node.${key}`, detail })),
    { kind: "option", label: "cluster.name", detail: analysis.cluster?.name ?? "the cluster's name", rank: 2 },
    ...letsOf(position, declaration, ({ kind }) =>
      kind === "secret" ? takesSecret(findCursorOption(position, cursor)) : kind !== "list" && kind !== "map",
    ),
  ];
}

/** Suggests files after `include` when the opening quote is still missing. */
export function suggestIncludes(position: FilePosition, { following }: Cursor): Suggestions {
  if (following[0]?.image.startsWith('"') === true) return [];
  const files = suggestFiles(position, "", ".mesos").map((file): Suggestion => {
    const open = file.kind === "folder" ? "$0" : "";
    return { ...file, snippet: `"${literal(file.label)}${open}"` };
  });
  return [...files, { kind: "value", label: '"…"', detail: "a path or a glob", snippet: '"$0"', rank: 3 }];
}

/** Paths are relative to the current file. */
function suggestFiles({ clusterFile, source }: FilePosition, typed: string, extension: string): Suggestions {
  const own = pathOf(source.uri);
  const folder = resolve(dirname(own), typed.slice(0, typed.lastIndexOf("/") + 1));
  return clusterFile.disk.entries(folder).flatMap(({ name, kind }): Suggestions => {
    if (name.startsWith(".") || !isPlain(name) || resolve(folder, name) === own) return [];
    if (kind === "folder") return [{ kind: "folder", label: `${name}/`, rank: 2 }];
    return name.endsWith(extension) ? [{ kind: "file", label: name }] : [];
  });
}

/** False for the rare names that would need escaping in a string. */
function isPlain(name: string): boolean {
  return name !== "" && !/["\\\p{Cc}]|\$\{/u.test(name);
}
