// The lines of a snapshot. Merges contents that differ only in values such as an address, so that their common text appears once.
import { groupBy } from "../../support/group-by.ts";
import { memoizeText } from "../../support/memoize.ts";
import { collapseRanges, compareNames } from "../link/names/collapse-ranges.ts";
import { expandPattern } from "../link/names/patterns.ts";
import { selectionOf, type NodeSets, type Terms } from "../link/names/name-sets.ts";

export interface Host {
  readonly name: string;
  readonly address: string | undefined;
}

interface NodeContent {
  readonly host: Host;
  readonly content: string;
}

interface MergedLine {
  /** Has a variable such as `{{address}}` or `{{1}}` for each value that differs between the nodes. */
  readonly text: string;
  /** The lines that define the numbered variables. */
  readonly values: readonly string[];
}

/**
 * A value that may differ between merged contents: an IPv6 address, or a word that isn't the key of an assignment. It needs no
 * escapes, and has no brackets, which denote ranges.
 */
const valuePattern = /(?<![\w.-])((?:[\da-f]{0,4}:){2,7}[\w.]+|[\w.-]+(?![\w.=-]))/g;

/** Contents can be merged if they have the same shape. */
export function shapeOf(content: string): string {
  return content.replaceAll(valuePattern, "_");
}

/** The contents must have the same shape. */
export function mergeLines(contents: readonly NodeContent[], printList: PrintNodes): readonly MergedLine[] {
  // In a line, text and values alternate.
  const piecesOf = memoizeText((line) => line.split(valuePattern));
  const linesOf = memoizeText((content) =>
    content === "" ? [] : content.replace(/\n$/, "").split("\n").map(piecesOf),
  );
  const nodes = contents.map(({ host, content }) => ({ host, lines: linesOf(content) }));
  const distinct = [...new Set(nodes.map(({ lines }) => lines))];
  return (distinct[0] ?? []).map((pieces, row) => {
    const values: string[][] = [];
    const merged = pieces.map((piece, column) => {
      if (distinct.every((lines) => lines[row]?.[column] === piece)) return escapeText(piece, "part");
      const own = nodes.map(({ host, lines }) => ({ host, content: lines[row]?.[column] ?? "" }));
      const groups = groupBy(own, ({ host, content }) => generalize(content, host));
      if (groups.size === 1) return [...groups.keys()].join("");
      const variable = `{{${values.length + 1}}}`;
      values.push(printValues(variable, groups, printList));
      return variable;
    });
    return { text: escapeEnd(merged.join("")), values: values.flat() };
  });
}

/** `{{1}} = r1 on a[1..20]`, or `{{1}} = [1..3] on zk[1..3]` if the values are as consecutive as their nodes. */
function printValues(
  variable: string,
  groups: ReadonlyMap<string, readonly NodeContent[]>,
  printList: PrintNodes,
): string[] {
  const all = Array.from(groups, ([value, own]) => ({ value, nodes: own.map(({ host }) => host.name) }));
  const shared = all.filter(({ nodes }) => nodes.length > 1);
  const unique = all.filter(({ nodes }) => nodes.length === 1).map(({ value, nodes }) => [value, ...nodes]);
  return [
    ...shared.flatMap(({ value, nodes }) => printList(`    ${variable} = ${value} on`, nodes)),
    ...collapseRanges(unique).map((row) => `    ${variable} = ${row.join(" on ")}`),
  ];
}

/** Replaces the node's own address and name, where they aren't part of a longer word. */
export function generalize(text: string, { name, address }: Host): string {
  // The address can contain the name: `zk1.example.com`.
  const parts = address === undefined ? [text] : splitAtWord(text, address);
  return parts.map((part) => splitAtWord(part, name).join("{{node}}")).join("{{address}}");
}

function splitAtWord(text: string, word: string): readonly string[] {
  const parts: string[] = [];
  let start = 0;
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + word.length)) {
    // A brace or a plus sign is part of an escape.
    if (/[a-z\d{}+]/i.test(text.charAt(at - 1) + text.charAt(at + word.length))) continue;
    parts.push(text.slice(start, at));
    start = at + word.length;
  }
  return [...parts, text.slice(start)];
}

const maxListLength = 80;

/** A long list has one line for each range, so that a new node adds a short line. */
export function printNodes(start: string, nodes: readonly string[]): readonly string[] {
  const ranges = collapseRanges(nodes.map((name) => [name])).flat();
  const list = ranges.join(", ");
  if (list.length <= maxListLength) return [`${start} ${list}`];
  const indent = " ".repeat(start.search(/\S/) + 2);
  return [`${start} these nodes:`, ...ranges.map((range) => indent + range)];
}

export type PrintNodes = typeof printNodes;

/** Like `printNodes`, but with the names of `sets`, so that a new agent changes one line instead of many lists. */
export function abbreviateNodes(sets: NodeSets): PrintNodes {
  return (start, nodes) => {
    const { except, ...selection } = selectionOf(nodes, sets);
    const print = (prefix: string, terms: Terms): readonly string[] => {
      if (terms.sets.length === 0) return printNodes(prefix, terms.nodes.toSorted(compareNames));
      const named = `${prefix} ${terms.sets.join(", ")}`;
      return terms.nodes.length === 0 ? [named] : printNodes(`${named},`, terms.nodes.toSorted(compareNames));
    };
    const [first = "", ...more] = print(start, selection);
    if (except === undefined) return [first, ...more];
    // Only the last list can have several lines.
    return more.length === 0 ? print(`${first} except`, except) : printNodes(start, nodes);
  };
}

/** Turns each "these nodes:", with its line for each range, back into "a[1..9], b[1..9]". */
export function joinNodeLists(text: string): string {
  return text.replaceAll(/these nodes:((?:\n +[\w[]\S*$)+)/gm, (_, list: string) =>
    list.trim().replaceAll(/\s+/g, ", "),
  );
}

/** The items of a list such as "a[1..9], b1". */
export function expandNodes(list: string): readonly string[] {
  return list.split(", ").flatMap((pattern) => {
    const expansion = expandPattern(pattern);
    return "names" in expansion ? expansion.names : [pattern];
  });
}

/** Escapes the start of a variable, and the characters that Git, editors or terminals would change or hide. A word has no spaces. */
export function escapeText(text: string, extent: "word" | "part" = "part"): string {
  const escaped = text.replaceAll(/\{(?=\{)|(?![\t ])[\p{Cc}\p{Cf}\p{Cs}\p{Z}]/gu, escapeCharacter);
  return extent === "word" ? escaped.replaceAll(/[\t ]/g, escapeCharacter) : escaped;
}

/** The inverse of `escapeText`. */
export function unescapeText(text: string): string {
  return text.replaceAll(/\{\{U\+((?:10|[\dA-F])?[\dA-F]{4})\}\}/g, (_, code: string) =>
    String.fromCodePoint(Number.parseInt(code, 16)),
  );
}

/** Editors and Git hooks remove trailing blanks. */
function escapeEnd(line: string): string {
  return line.replace(/[\t ]$/, escapeCharacter);
}

function escapeCharacter(character: string): string {
  return `{{U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}}}`;
}
