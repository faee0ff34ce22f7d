// Reads the text of a snapshot.
//
// Each section starts with `on`, and lists the blocks that its nodes have in common:
//
//     node z[1..3] at 192.0.2.[1..3]
//
//     on z[1..3]
//     service zookeeper 3.8.0
//       role: main
//     file /etc/zookeeper/conf/myid 0644 root:root
//       | {{1}}
//         {{1}} = [1..3] on z[1..3]
//     link /var/lib/zookeeper/myid
//       -> /etc/zookeeper/conf/myid
//
// A large cluster has lines such as `node a1 at 192.0.2.21 in all agents, rack = a`, and its sections name those sets.
// `|` begins a line of a file, and `->` the target of a link. `{{1}}` is a numbered variable, whose values follow its line.
// Reading this gives an entry for each node and each of its blocks, such as one for z2 whose content is "2\n".
import { groupBy } from "../../support/group-by.ts";
import { memoizeText } from "../../support/memoize.ts";
import { expandNodes, joinNodeLists, unescapeText, type Host } from "./snapshot-lines.ts";
import { clusterOfSnapshot, type Entry, type Template, endLine, formatLine } from "./snapshot.ts";
import { allNodes } from "../link/names/name-sets.ts";

const nodePattern = /^node (\S+)(?: at (\S+))?(?: in (.+))?\n/gm;
const blockPattern = /^(os|partial|allow|service|client|file|link|library) (\S+) ?(.*)\n((?: {2}.*\n)*)/gm;

/** Thrown for text that mesosc doesn't print. */
class Malformed extends Error {}

/** Undefined if the snapshot was edited in a way that makes its entries unreliable, as a merge conflict does, or is cut off. */
export function readIntactEntries(snapshot: string): readonly Entry[] | undefined {
  try {
    return readEntries(snapshot);
  } catch (error) {
    if (error instanceof Malformed) return undefined;
    throw error;
  }
}

function expect(isWellFormed: boolean): asserts isWellFormed {
  if (!isWellFormed) throw new Malformed();
}

/** Returns the nodes in a list such as `all agents, m[1..3] except a7`. */
type HostsIn = (list: string) => readonly Host[];

function readEntries(snapshot: string): readonly Entry[] {
  expect(clusterOfSnapshot(snapshot) !== undefined);
  const [head = "", ...texts] = joinNodeLists(bodyOf(snapshot)).split(/^on /m);
  const hosts = new Map<string, Host>();
  const setsOf = new Map<string, string>();
  for (const [, names = "", at, sets = ""] of matchWhole(head, nodePattern)) {
    for (const [name, address] of pairUp(expandNodes(names), at)) {
      expect(!hosts.has(name));
      hosts.set(name, { name, address });
      setsOf.set(name, sets);
    }
  }
  const sections = texts.map((text) => {
    const [list = ""] = text.split("\n", 1);
    return { list, blocks: matchWhole(text.slice(list.length), blockPattern) };
  });
  const blocks = sections.flatMap(({ list, blocks: own }) => own.map((block) => ({ list, block })));
  const memberships = [
    ...[...setsOf].flatMap(([node, sets]) => [allNodes, ...sets.split(", ")].map((set) => ({ set, node }))),
    // Before format 2, `{{mesos-agent}}` stood for the nodes of that service.
    ...blocks.flatMap(({ list, block: [, kind, name] }) =>
      kind === "service" && !hasEndLine(snapshot)
        ? expandNodes(list).map((node) => ({ set: `{{${name}}}`, node }))
        : [],
    ),
  ];
  const sets = groupBy(memberships, ({ set }) => set || undefined);
  const hostsNamed = (list: string): readonly Host[] =>
    expandNodes(list)
      .flatMap((item) => sets.get(item)?.map(({ node }) => node) ?? item)
      .map((name) => {
        const host = hosts.get(name);
        expect(host !== undefined);
        return host;
      });
  const hostsIn: HostsIn = memoizeText((list) => {
    const [included = "", excluded] = list.split(/(?<![=,]) except /);
    return [...new Set(hostsNamed(included)).difference(new Set(excluded === undefined ? [] : hostsNamed(excluded)))];
  });

  // A node has each file only once.
  for (const same of groupBy(blocks, ({ block: [, kind, name] }) => `${kind} ${name}`).values()) {
    const all = same.length === 1 ? [] : same.flatMap(({ list }) => hostsIn(list));
    expect(new Set(all).size === all.length);
  }
  const entries = Array.from(hosts.values(), (host): Entry => ({
    host,
    kind: "node",
    name: "",
    details: host.address ?? "",
    content: setsOf.get(host.name) ?? "",
  }));
  for (const { list, block } of blocks) {
    const templateOf = readBlock(block, hostsIn);
    for (const host of hostsIn(list)) entries.push(templateOf(host)(host));
  }
  return entries;
}

/** Snapshots of mesosc 0.12 and earlier have none, so nothing proves that they are complete. */
export function hasEndLine(snapshot: string): boolean {
  return snapshot.startsWith(`\n${formatLine}\n`, snapshot.indexOf("\n"));
}

/** The text after the title, without the lines that frame it. */
function bodyOf(snapshot: string): string {
  const text = snapshot.slice(snapshot.indexOf("\n"));
  if (!hasEndLine(snapshot)) return text;
  expect(text.trimEnd().endsWith(`\n${endLine}`));
  return text.slice(formatLine.length + 1, text.lastIndexOf(endLine));
}

/** The matches of `pattern`, between which there may only be empty lines. */
function matchWhole(text: string, pattern: RegExp): readonly RegExpExecArray[] {
  expect(/^\n*$/.test(text.replaceAll(pattern, "")));
  return [...text.matchAll(pattern)];
}

/** Nodes share a template if all numbered variables have the same values on them. */
function readBlock([, kind, name = "", details = "", body = ""]: RegExpExecArray, hostsIn: HostsIn) {
  const variables: ReadonlyMap<Host, string | undefined>[] = [];
  const isCut = kind === "link" || body.endsWith("  \\ no final newline\n");
  const linePattern =
    kind === "file" || kind === "link" ? /^ {2}(?:\||->) ?(.*)\n((?: {4}.*\n)*)/gm : /^ {2}(\S.*)\n((?: {4}.*\n)*)/gm;
  // The numbers start at 1 in each line. They become indexes in `variables`.
  const lines = matchWhole(body.replace(/^ {2}\\ no final newline\n$/m, ""), linePattern).map(
    ([, text = "", rest = ""]) => {
      const definitions = groupBy(matchWhole(rest, /^ {4}(\S+) = (\S+) on (.*)\n/gm), ([, variable]) => variable);
      return text.replaceAll(/\{\{\d+\}\}/g, (variable) => {
        const rows = definitions.get(variable) ?? [];
        const values = rows.flatMap(([, , value, list = ""]) => pairUp(hostsIn(list), value));
        return `{{${variables.push(new Map(values)) - 1}}}`;
      });
    },
  );
  const text = lines.join("\n") + (isCut || lines.length === 0 ? "" : "\n");
  const templateFor = memoizeText((joined) => {
    const values = joined.split(" ");
    const content = text.replaceAll(/\{\{(\d+)\}\}/g, (_, index: string) => values[Number(index)] ?? "");
    return createTemplate(kind as Entry["kind"], name, details, content);
  });
  return (host: Host): Template => {
    const values = variables.map((byHost) => byHost.get(host));
    expect(!values.includes(undefined));
    return templateFor(values.join(" "));
  };
}

function createTemplate(kind: Entry["kind"], name: string, details: string, text: string): Template {
  const [nameOn, contentOn] = [compileText(name, (part) => part), compileText(text, unescapeText)];
  const template: Template = (host) => ({
    host,
    kind,
    name: nameOn(host),
    details,
    content: contentOn(host),
    template,
  });
  return template;
}

/** Returns a function that fills in `{{node}}` and `{{address}}`. All nodes share the text between those. */
function compileText(text: string, decode: (part: string) => string): (host: Host) => string {
  const parts = text.split(/\{\{(node|address)\}\}/).map(decode);
  return ({ name, address = "" }) =>
    parts.reduce((all, part, index) => all + (index % 2 === 0 ? part : part === "node" ? name : address));
}

/** Pairs each node of a list with its value. A value without a range applies to all nodes. */
function pairUp<Node>(
  nodes: readonly Node[],
  value: string | undefined,
): readonly (readonly [Node, string | undefined])[] {
  const values = value === undefined ? [] : expandNodes(value);
  expect(values.length <= 1 || values.length === nodes.length);
  return nodes.map((node, index) => [node, values[index] ?? value]);
}
