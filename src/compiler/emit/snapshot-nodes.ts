// Pairs the nodes of two snapshots, and finds the services that have left or joined a node.
import { groupBy } from "../../support/group-by.ts";
import { compareNames } from "../link/names/collapse-ranges.ts";
import { readFacts, type Facts } from "./snapshot-facts.ts";
import { unescapeText, type Host } from "./snapshot-lines.ts";
import type { Entry } from "./snapshot.ts";
import { allNodes, nameNodes, type NameNodes } from "../link/names/name-sets.ts";

export interface SnapshotNode {
  readonly host: Host;
  readonly os: string | undefined;
  /** The named sets that it is in, such as `all agents` and `rack = a`. */
  readonly sets: readonly string[];
  /** The cluster file's `allow` comments for changes. */
  readonly consents: readonly string[];
  /** The facts about each service, which include its version. */
  readonly services: ReadonlyMap<string, Facts>;
  readonly clients: ReadonlyMap<string, Facts>;
  /** Its files, links and libraries, by kind and path. */
  readonly files: ReadonlyMap<string, Entry>;
}

/** A node that both snapshots have. */
export interface Kept {
  readonly before: SnapshotNode;
  readonly after: SnapshotNode;
}

/** Each list is sorted by name. */
export interface NodePairing {
  readonly removed: readonly SnapshotNode[];
  readonly added: readonly SnapshotNode[];
  readonly kept: readonly Kept[];
  /** Uses the sets of the later snapshot. */
  readonly nameNodes: NameNodes;
}

/** A new name with the address of a removed node is a renamed node. */
export function pairNodes(before: readonly Entry[], after: readonly Entry[]): NodePairing {
  const [old, fresh] = [groupNodes(before), groupNodes(after)];
  const gone = [...old.values()].filter(({ host }) => !fresh.has(host.name));
  const byAddress = new Map(gone.map((node) => [node.host.address, node]));
  const [added, kept]: [SnapshotNode[], Kept[]] = [[], []];
  for (const [name, node] of fresh) {
    const { address } = node.host;
    const earlier = old.get(name) ?? (address === undefined ? undefined : byAddress.get(address));
    if (earlier === undefined) added.push(node);
    else kept.push({ before: earlier, after: node });
  }
  const paired = new Set(kept.map((pair) => pair.before));
  const memberships = [...fresh].flatMap(([node, { sets }]) => [allNodes, ...sets].map((set) => ({ set, node })));
  const groups = groupBy(memberships, ({ set }) => set);
  const sets = new Map(Array.from(groups, ([set, own]) => [set, new Set(own.map(({ node }) => node))]));
  return {
    removed: gone.filter((node) => !paired.has(node)),
    added,
    kept,
    nameNodes: (names) => nameNodes(names, sets),
  };
}

function groupNodes(all: readonly Entry[]): ReadonlyMap<string, SnapshotNode> {
  const groups = [...groupBy(all, ({ host }) => host.name)].sort(([left], [right]) => compareNames(left, right));
  return new Map(groups.map(([name, own]) => [name, toNode(own)]));
}

function toNode(entries: readonly [Entry, ...Entry[]]): SnapshotNode {
  const services = entries.filter(({ kind }) => kind === "service");
  const clients = entries.filter(({ kind }) => kind === "client");
  const files = entries.filter(({ kind }) => kind === "file" || kind === "link" || kind === "library");
  return {
    host: entries[0].host,
    os: entries.find(({ kind }) => kind === "os")?.name,
    sets: entries.find(({ kind }) => kind === "node")?.content.match(/[^, ][^,]*/g) ?? [],
    consents: entries.filter(({ kind }) => kind === "allow").map(({ name }) => name),
    services: new Map(
      services.map(({ name, details, content }) => [name, readFacts(`version: ${details}\n${content}`)]),
    ),
    clients: new Map(clients.map(({ name, content }) => [name, readFacts(content)])),
    files: new Map(files.map((entry) => [`${entry.kind} ${unescapeText(entry.name)}`, entry])),
  };
}

/** A service whose nodes have changed. */
export interface Placement {
  readonly service: string;
  /** Nodes of the earlier snapshot. */
  readonly left: readonly SnapshotNode[];
  /** Nodes of the later snapshot. */
  readonly joined: readonly SnapshotNode[];
}

export function findPlacements({ removed, added, kept }: NodePairing): readonly Placement[] {
  const onlyOn = (node: SnapshotNode, other?: SnapshotNode): readonly { service: string; node: SnapshotNode }[] =>
    [...node.services.keys()]
      .filter((name) => other?.services.has(name) !== true)
      .map((service) => ({ service, node }));
  const left = [
    ...kept.flatMap(({ before, after }) => onlyOn(before, after)),
    ...removed.flatMap((node) => onlyOn(node)),
  ];
  const joined = [
    ...kept.flatMap(({ before, after }) => onlyOn(after, before)),
    ...added.flatMap((node) => onlyOn(node)),
  ];
  return [...new Set([...left, ...joined].map(({ service }) => service))].sort().map((service) => ({
    service,
    left: left.filter((each) => each.service === service).map(({ node }) => node),
    joined: joined.filter((each) => each.service === service).map(({ node }) => node),
  }));
}
