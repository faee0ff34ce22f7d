// Describes the differences between the entries of two snapshots, with real values instead of a snapshot's variables.
//
// A snapshot has the files of all nodes as one text, with variables such as `{{address}}` for the values that differ by node.
// Its entries include each file of each node, and their `details` are the mode and the owner. For a new option,
// `printChanges` returns:
//
//     z[1..3]: changed file /etc/zookeeper/conf/zoo.cfg
//     @@ -7,0 +8 @@
//     + maxClientCnxns=200
//
// `Kept` is a node that both snapshots have, as it is `before` and `after`. A `Placement` lists the nodes that a service has
// `left` and `joined`. Snapshots escape `{{` and invisible characters, so that no content looks like a variable.
import { groupBy } from "../../support/group-by.ts";
import { escapeControls } from "../diagnostics/escape-controls.ts";
import { escapeText, generalize, unescapeText } from "./snapshot-lines.ts";
import { findPlacements, pairNodes, type Kept, type Placement, type SnapshotNode } from "./snapshot-nodes.ts";
import { summarize } from "./snapshot-summary.ts";
import type { Entry } from "./snapshot.ts";
import { hunkLines } from "./unified.ts";
import type { NameNodes } from "../link/names/name-sets.ts";

/** One part of the change of a file on one node. */
interface Hunk extends Kept {
  /** `changed file /etc/mesos/zk` */
  readonly heading: string;
  /** `@@ -9 +9 @@`, or nothing for a file's mode. Equal hunks can be at different positions. */
  readonly position: readonly string[];
  readonly lines: readonly string[];
}

/** A summary, followed by the changes of files that the summary doesn't imply. */
export function printChanges(before: readonly Entry[], after: readonly Entry[]): string {
  const pairing = pairNodes(before, after);
  const placements = findPlacements(pairing);
  const summary = summarize(pairing);
  const details = describeHunks(
    pairing.kept.flatMap((node) => findHunks(node, placements)),
    pairing.nameNodes,
  );
  const gap = summary.length > 0 && details.length > 0 ? [""] : [];
  return [...summary, ...gap, ...details].map((line) => `${showInvisible(line)}\n`).join("");
}

function findHunks(node: Kept, placements: readonly Placement[]): readonly Hunk[] {
  const [old, { files }] = [expectFiles(node, placements), node.after];
  const hasNewService = placements.some(({ joined }) => joined.includes(node.after));
  return [...new Map([...old, ...files])].flatMap(([key, { name }]): readonly Hunk[] => {
    const [from, to] = [old.get(key), files.get(key)];
    if (from?.details === to?.details && from?.content === to?.content) return [];
    const heading = `${from === undefined ? "added" : to === undefined ? "removed" : "changed"} ${key}`;
    const mode = from?.details === to?.details ? [] : [`-${from?.details ?? ""}`, `+${to?.details ?? ""}`];
    // The content of a removed file is omitted. So is that of an added file on a node with a new service, which it probably
    // belongs to. A file with a single line is shown anyway, because it may be a new option of another service.
    const isOmitted = to === undefined || (from === undefined && hasNewService && /\n./.test(to.content));
    const diff = [
      ...mode.filter((line) => line.length > 1).map(unescapeText),
      ...(isOmitted ? [] : hunkLines(name, from?.content ?? "", to.content, 0)),
    ].map((line) => line.replace(/^[+-](?=.)/s, "$& "));
    if (from === undefined || to === undefined) return [{ ...node, heading, position: [], lines: diff }];
    return splitHunks(diff).map((hunk) => ({ ...node, heading, ...hunk }));
  });
}

function splitHunks(diff: readonly string[]): readonly Pick<Hunk, "position" | "lines">[] {
  const hunks: { position: string[]; lines: string[] }[] = [{ position: [], lines: [] }];
  for (const line of diff) {
    if (line.startsWith("@@")) hunks.push({ position: [line], lines: [] });
    else hunks.at(-1)?.lines.push(line);
  }
  return hunks.filter(({ lines }) => lines.length > 0);
}

/**
 * The files that a node would have if only the placement of services had changed. A moved service brings the files of its
 * previous node, so a setting that changes along with the move still appears.
 */
function expectFiles({ before, after }: Kept, placements: readonly Placement[]): ReadonlyMap<string, Entry> {
  const files = new Map(before.files);
  const names = [...before.services.keys(), ...after.services.keys()];
  for (const { service, left, joined } of placements) {
    if (!left.includes(before) && !joined.includes(after)) continue;
    // The first node that the service has joined counts as the successor of the first that it has left, and so on. Without a
    // predecessor, or if the node only loses the service, its files are expected to be as they are now, so none is reported.
    const origin = left[joined.indexOf(after)] ?? after;
    // Of the files that stay on the node, only the one that defines or disables the service is its own.
    const isOwn = (key: string): boolean =>
      before.files.has(key) && after.files.has(key)
        ? key.replace(/\.\w+$/, "").endsWith(`/${service}`)
        : findOwner(key, [...names, ...origin.services.keys()]) === service;
    for (const key of [...files.keys()].filter(isOwn)) files.delete(key);
    for (const [key, entry] of origin.files) if (isOwn(key)) files.set(key, moveFile(entry, after, key));
  }
  return files;
}

/** A snapshot doesn't state a file's service, but most paths name it. The longest name wins: `zookeeper-kafka`. */
function findOwner(path: string, services: readonly string[]): string | undefined {
  return services.filter((name) => path.includes(`/${name}`)).sort((left, right) => right.length - left.length)[0];
}

/** Replaces the lines that differ on the new node only in the node's own name or address. */
function moveFile(entry: Entry, { host, files }: SnapshotNode, key: string): Entry {
  const lines = files.get(key)?.content.split("\n") ?? [];
  const byPattern = new Map(lines.map((line) => [generalize(line, host), line]));
  const moved = entry.content
    .split("\n")
    .map((line) => (lines.includes(line) ? line : (byPattern.get(generalize(line, entry.host)) ?? line)));
  return { ...entry, content: moved.join("\n") };
}

/** Prints each hunk once, below the headings of all nodes and files that have it. */
function describeHunks(hunks: readonly Hunk[], nameNodes: NameNodes): readonly string[] {
  const toPattern = createGeneralizer(hunks);
  const distinct = groupBy(hunks, (hunk) => hunk.lines.map((line) => toPattern(line, hunk)).join("\n") || hunk.heading);
  const sections = Array.from(distinct.values(), (same) => {
    const [{ after, position, lines }] = same;
    const isUniform = same.every((other) => other.lines.every((line, index) => line === lines[index]));
    const headings = Array.from(groupBy(same, (hunk) => toPattern(hunk.heading, hunk)).values(), (file) => {
      const isSamePath = file.every(({ heading }) => heading === file[0].heading);
      const shown = isUniform ? file[0].after : after;
      const note =
        isUniform && isSamePath ? "" : ` (shown for ${shown.host.name}; each node has its own name or address)`;
      return `${nameNodes([...new Set(file.map((hunk) => hunk.after.host.name))])}: ${file[0].heading}${note}`;
    });
    return { headings, body: [...position, ...lines] };
  });
  return [...groupBy(sections, ({ headings }) => headings.join("\n")).values()].flatMap((same) => [
    ...same[0].headings,
    ...same.flatMap(({ body }) => body),
  ]);
}

/** Returns a function that makes lines equal if they differ only in each node's own name or address. */
function createGeneralizer(hunks: readonly Hunk[]): (line: string, node: Kept) => string {
  const uses = hunks.flatMap(({ after, heading, lines }) => [heading, ...lines].map((line) => ({ line, after })));
  // A line that other nodes have too, such as a server list, isn't specific to the node that it names.
  const shared = new Set(
    [...groupBy(uses, ({ line }) => line)].flatMap(([line, same]) =>
      same.some(({ after }) => after !== same[0].after) ? line : [],
    ),
  );
  return (line, { before, after }) => {
    const { host } = line.startsWith("-") ? before : after;
    return shared.has(line) ? escapeText(line) : generalize(escapeText(line), host);
  };
}

/** A change of a control character or a trailing blank would otherwise look like no change. */
function showInvisible(line: string): string {
  return line.replaceAll(/[^\t]+|\t$/g, escapeControls).replace(/ $/, "␠");
}
