// Reads two snapshots to compare them node by node, because one setting on one node can add a second variant of a whole file.
//
// A snapshot has the files of all nodes as one text. Each section starts with `on`, and lists what its nodes have in common:
//
//     node z[1..3] at 192.0.2.[1..3]
//
//     on z[1..3]
//     file /etc/zookeeper/conf/myid 0644 root:root
//       | {{1}}
//         {{1}} = [1..3] on z[1..3]
//     link /var/lib/zookeeper/myid
//       -> /etc/zookeeper/conf/myid
//
// `|` begins a line of a file, and `->` the target of a link. `{{1}}` is a numbered variable, whose values follow its line.
// Reading this gives an entry for each node and each of its files, such as one for z2 whose content is "2\n".
import { escapeControls } from "../diagnostics/escape-controls.ts";
import { printChanges } from "./snapshot-changes.ts";
import { withoutGroups } from "./snapshot-groups.ts";
import { expandNodes, joinNodeLists, unescapeText, type Host } from "./snapshot-lines.ts";
import { clusterOfSnapshot, isSameSnapshot, printEntries, type Entry } from "./snapshot.ts";
import { textDifference } from "./unified.ts";

/**
 * Lines such as "z[1..3]: changed file /etc/zookeeper/conf/zoo.cfg", each followed by its diff. Empty if the snapshots are
 * equal. `path` names `before`, which is empty for a snapshot that hasn't been written yet.
 */
export function snapshotDifference(path: string, before: string, after: string): string {
  const old = before === "" ? [] : readIntactEntries(before);
  const cluster = clusterOfSnapshot(after) ?? "";
  const oldCluster = clusterOfSnapshot(before) ?? cluster;
  const renamed = oldCluster === cluster ? "" : `renamed cluster\n- ${escapeControls(oldCluster)}\n+ ${cluster}\n`;
  const changes = old === undefined ? "" : renamed + printChanges(old, readEntries(after));
  if (changes !== "" || isSameSnapshot(before, after)) return changes;
  const problem = `${path} was edited or has a merge conflict, so its lines are compared instead of its nodes`;
  return `${problem}\n${textDifference(path, before, after, 0)}`;
}

/** Undefined if the snapshot was edited in a way that makes its entries unreliable, as a merge conflict does. */
export function readIntactEntries(snapshot: string): readonly Entry[] | undefined {
  const entries = readEntries(snapshot);
  return isSameSnapshot(printEntries(clusterOfSnapshot(snapshot) ?? "", entries), snapshot) ? entries : undefined;
}

/** The inverse of `printEntries`. Skips or misreads text that it didn't print. */
function readEntries(snapshot: string): readonly Entry[] {
  const [head = "", ...sections] = joinNodeLists(withoutGroups(snapshot)).split(/^on /m);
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
      // Each line gets a line break below. The last is dropped for a link, and for a file with the line "\ no final newline".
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
    return unescapeText(fill(filled, host));
  };
}

function fill(text: string, { name, address = "" }: Host): string {
  return text.replaceAll("{{node}}", () => name).replaceAll("{{address}}", () => address);
}

/** Pairs each node of a list with its value. A value without a range applies to all nodes. */
function pairs(nodes = "", value?: string): readonly (readonly [string, string | undefined])[] {
  const values = value === undefined ? [] : expandNodes(value);
  const names = expandNodes(nodes);
  return names.map((name, index) => [name, values[index] ?? value]);
}
