// Compares two snapshots node by node, because one setting on one node can move whole files to other sections.
import { groupBy } from "../../support/group-by.ts";
import { joinNames } from "../link/names/collapse-ranges.ts";
import { expandPattern } from "../link/names/patterns.ts";
import { mergeLines, shapeOf, type Host } from "./snapshot-lines.ts";
import { clusterOfSnapshot, printEntries, withCommonPaths, type Entry } from "./snapshot.ts";
import { hunkLines, textDifference } from "./unified.ts";

/** Prints a diff of the two texts instead if the entries don't explain all of `before`, as after a merge conflict. */
export function snapshotDifference(path: string, before: string, after: string): string {
  const [old, fresh] = [readEntries(before), readEntries(after)];
  const isIntact = printEntries(clusterOfSnapshot(after) ?? "", old) === before;
  return (isIntact ? printChanges(changesBetween(old, fresh)) : "") || textDifference(path, before, after);
}

/** The `name` of a change is a sentence about an entry, and its `content` is a diff. */
function changesBetween(before: readonly Entry[], after: readonly Entry[]): readonly Entry[] {
  const keyOf = ({ host, kind, name }: Entry): string => `${host.name} ${kind} ${name}`;
  const [old, fresh] = [groupBy(before, keyOf), groupBy(after, keyOf)];
  return [...new Map([...old, ...fresh])].flatMap(([key, [entry]]) => {
    const [from, to] = [old.get(key)?.[0], fresh.get(key)?.[0]];
    if (from?.details === to?.details && from?.content === to?.content) return [];
    // The files of an added or removed node aren't listed.
    const node = keyOf({ ...entry, kind: "node", name: "" });
    if (key !== node && old.has(node) !== fresh.has(node)) return [];
    const details = from?.details === to?.details ? [] : [`-${from?.details ?? ""}`, `+${to?.details ?? ""}`];
    const hunks = to === undefined ? [] : hunkLines(entry.name, from?.content ?? "", to.content, 0);
    // Without the space, a sign would be merged as a part of the value after it.
    const lines = [...details.filter((line) => line.length > 1), ...hunks].map((line) =>
      line.replace(/^[+-](?=.)/s, "$& "),
    );
    const verb = from === undefined ? "added" : to === undefined ? "removed" : "changed";
    return { ...entry, name: `${verb} ${entry.kind} ${entry.name}`.trimEnd(), content: lines.join("\n") };
  });
}

/** Like a snapshot, prints a change once for all nodes that have it. */
function printChanges(changes: readonly Entry[]): string {
  const groups = groupBy(withCommonPaths(changes), ({ name, content }) => `${name}\n${shapeOf(content)}`);
  const lines = [...groups.values()].flatMap((same) => [
    `${joinNames(same.map(({ host }) => host.name))}: ${same[0].name}`,
    ...mergeLines(same).flatMap(({ text, values }) => [text, ...values]),
  ]);
  return lines.map((line) => `${line}\n`).join("");
}

/** The inverse of `printEntries`. Skips or misreads text that it didn't print. */
function readEntries(snapshot: string): readonly Entry[] {
  const text = snapshot.replaceAll(/these nodes:((?:\n +[\w[]\S*$)+)/gm, (_, list: string) =>
    list.trim().replaceAll(/\s+/g, ", "),
  );
  const [head = "", ...sections] = text.split(/^on /m);
  const rows = [...head.matchAll(/^node (\S+)(?: at (\S+))?$/gm)].flatMap(([, names, at]) => pairs(names, at));
  const addresses = new Map(rows);
  const entries = rows.map(([name, address]): Entry => {
    return { host: { name, address }, kind: "node", name: "", details: address ?? "", content: "" };
  });
  for (const section of sections) {
    const hosts = pairs(section.split("\n", 1)[0]).map(([name]) => ({ name, address: addresses.get(name) }));
    const blocks = section.matchAll(/^(os|service|file|link|library) (\S+) ?(.*)\n((?: .*\n)*)/gm);
    for (const [, kind, name = "", details = "", body = ""] of blocks) {
      const lines = Array.from(body.matchAll(/^ {2}(?:\||->) ?(.*)\n((?: {4}.*\n)*)/gm), readLine);
      const end = kind === "link" || /^ {2}\\/m.test(body) ? -1 : undefined;
      for (const host of hosts) {
        const content = lines.map((line) => `${line(host)}\n`).join("");
        entries.push({
          host,
          kind: kind as Entry["kind"],
          name: fill(name, host),
          details,
          content: content.slice(0, end),
        });
      }
    }
  }
  return entries;
}

/** Returns a function for the line of each node. `definitions` has the values of its numbered variables. */
function readLine([, text = "", definitions = ""]: RegExpExecArray): (host: Host) => string {
  const values = new Map<string, string | undefined>();
  for (const [, variable, value, nodes] of definitions.matchAll(/(\S+) = (\S+) on (.*)/g))
    for (const [node, own] of pairs(nodes, value)) values.set(`${variable} ${node}`, own);
  return (host) => {
    const filled = text.replaceAll(/\{\{\d+\}\}/g, (variable) => values.get(`${variable} ${host.name}`) ?? "");
    return fill(filled, host).replaceAll(/\{\{U\+((?:10|[\dA-F])?[\dA-F]{4})\}\}/g, (_, code: string) =>
      String.fromCodePoint(Number.parseInt(code, 16)),
    );
  };
}

function fill(text: string, { name, address = "" }: Host): string {
  return text.replaceAll("{{node}}", () => name).replaceAll("{{address}}", () => address);
}

/** Pairs each node of a list with its value. A value without a range applies to all nodes. */
function pairs(nodes = "", value?: string): readonly (readonly [string, string | undefined])[] {
  const values = value === undefined ? [] : expand(value);
  const names = nodes.split(", ").flatMap(expand);
  return names.map((name, index) => [name, values[index] ?? value]);
}

function expand(pattern: string): readonly string[] {
  const expansion = expandPattern(pattern);
  return "names" in expansion ? expansion.names : [pattern];
}
