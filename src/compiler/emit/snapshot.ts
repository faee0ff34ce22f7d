// A snapshot: the files of all nodes as one text, for code review and golden-file tests. docs/reference/output.md describes the format.
//
// Only headings start in the first column, so content can't imitate them, and Git shows them in the header of a hunk.
import { groupBy } from "../../support/group-by.ts";
import { memoizeText } from "../../support/memoize.ts";
import { maskPasswordsInFile } from "../../support/plain-passwords.ts";
import { mask } from "../../support/secret.ts";
import { libraryDirectory } from "../generate/library.ts";
import type { ClusterTrees, NodeTree, TreeFile } from "../generate/tree.ts";
import { collapseRanges, compareNames } from "../link/names/collapse-ranges.ts";
import { printClientFacts, printServiceFacts } from "./snapshot-facts.ts";
import {
  abbreviateNodes,
  escapeText,
  generalize,
  mergeLines,
  shapeOf,
  type Host,
  type PrintNodes,
} from "./snapshot-lines.ts";
import { allNodes, type NodeSets } from "../link/names/name-sets.ts";

const title = "# mesosc snapshot of cluster ";

/** The second and the last line. The first announces the other, so that a truncated file isn't taken for an earlier format. */
export const [formatLine, endLine] = ["format 2", "end of snapshot"];

/** The names of fewer nodes are easier to read than the name of their set. */
const smallestSet = 10;

export interface Entry {
  readonly host: Host;
  /** A snapshot of only some nodes has the line `partial snapshot`. */
  readonly kind: "node" | "os" | "partial" | "allow" | "service" | "client" | "file" | "link" | "library";
  /** A name or a path, escaped. */
  readonly name: string;
  /** The address of a node, the version of a service, or the mode and owner of a file. */
  readonly details: string;
  /** The text of a file, the target of a link, the facts about a service or a client, or the sets that a node is in. */
  readonly content: string;
  /** The service or bundle that the entry is listed under. Undefined if it has none or several, or was read from a snapshot. */
  readonly service?: string | undefined;
  /** Set if it was read from a snapshot. Entries with the same template differ only in their nodes' names and addresses. */
  readonly template?: Template;
}

export type Template = (host: Host) => Entry;

/** The entries of several nodes, printed once. */
interface Block {
  /** Empty for the files that don't belong to exactly one service. */
  readonly service: string;
  /** Never depends on the nodes, so that a block stays in place when they change. */
  readonly order: string;
  readonly nodes: readonly string[];
  /** The `on` line, for a block that starts a section. */
  readonly start: readonly string[];
  readonly lines: readonly string[];
}

/** With `selected`, has only those nodes. */
export function printSnapshot(trees: ClusterTrees, selected?: ReadonlySet<string>): string {
  const own = Array.from(trees.nodeSets(), ([name, nodes]) => [name, selected?.intersection(nodes) ?? nodes] as const);
  const sets = new Map(own.filter(([, nodes]) => nodes.size >= smallestSet));
  return printEntries(escapeText(trees.cluster), collectEntries(trees, selected), sets);
}

/** The order of the nodes in `all` doesn't matter, and so neither does the order of their declarations. */
function printEntries(cluster: string, all: readonly Entry[], sets: NodeSets): string {
  const byNode = groupBy(all, ({ host }) => host.name);
  const sorted = [...byNode.keys()].sort(compareNames).flatMap((name) => byNode.get(name) ?? []);
  const hosts = sorted.filter(({ kind }) => kind === "node").map(({ host }) => host);
  const entries = sorted.filter(({ kind }) => kind !== "node");
  const shape = memoizeText(shapeOf);
  const variants = [...groupBy(withCommonPaths(entries), headingOf).values()].flatMap((same) => [
    ...groupBy(same, ({ content }) => shape(content)).values(),
  ]);
  const printList = abbreviateNodes(sets);
  const blocks = variants
    .map((same) => blockOf(same, printList))
    .sort((left, right) => (left.order < right.order ? -1 : 1));
  const lines = [
    `${title}${cluster}`,
    formatLine,
    "",
    ...printHosts(hosts, sets),
    ...blocks.flatMap((block, index) => [
      ...(isSameSection(block, blocks[index - 1]) ? [] : ["", ...block.start]),
      ...block.lines,
    ]),
    "",
    endLine,
  ];
  return `${lines.join("\n")}\n`;
}

/** `node a[1..20] at 10.0.1.[1..20] in all agents, rack = a` */
function printHosts(hosts: readonly Host[], sets: NodeSets): readonly string[] {
  const memberships = [...sets].flatMap(([set, nodes]) =>
    set === allNodes ? [] : Array.from(nodes, (node) => ({ set, node })),
  );
  const setsOf = groupBy(memberships, ({ node }) => node);
  const tailOf = ({ name }: Host): string =>
    setsOf
      .get(name)
      ?.map(({ set }) => set)
      .join(", ") ?? "";
  return [...groupBy(hosts, (host) => `${host.address === undefined} ${tailOf(host)}`).values()].flatMap((same) => {
    const rows = same.map(({ name, address }) => (address === undefined ? [name] : [name, address]));
    const tail = tailOf(same[0]);
    return collapseRanges(rows).map((row) => `node ${row.join(" at ")}${tail && ` in ${tail}`}`);
  });
}

/** A section lists its nodes once, so that a new node changes one line for each section instead of one for each file. */
function isSameSection(block: Block, previous: Block | undefined): boolean {
  return block.service === previous?.service && block.nodes.join(" ") === previous.nodes.join(" ");
}

function collectEntries(trees: ClusterTrees, selected: ReadonlySet<string> | undefined): readonly Entry[] {
  // The cache also makes equal files share one string.
  const maskerFor = memoizeText((name) =>
    memoizeText((content) => maskPasswordsInFile(withoutCertificates(content), name)),
  );
  const shown = ({ path, content }: TreeFile): string =>
    maskerFor(path.slice(path.lastIndexOf("/") + 1))(mask(content));
  const isPartial = trees.nodeNames.some((name) => selected?.has(name) === false);
  const entries: Entry[] = [];
  for (const tree of trees.nodes()) {
    if (selected?.has(tree.node) === false) continue;
    const host = { name: tree.node, address: tree.address };
    entries.push(...entriesOf(tree, host, shown));
    if (isPartial) entries.push({ host, kind: "partial", name: "snapshot", details: "", content: "" });
  }
  return entries;
}

function entriesOf(tree: NodeTree, host: Host, shown: (file: TreeFile) => string): Entry[] {
  const { os, record, files } = tree;
  const entry = (kind: Entry["kind"], name: string, details = "", content = "", service?: string): Entry => ({
    host,
    service,
    kind,
    name: escapeText(name, "word"),
    details: escapeText(details),
    content,
  });
  const fileEntry = (file: TreeFile): Entry => {
    const { kind, path, mode, owner, group, isLibrary } = file;
    const details = kind === "link" ? "" : `${mode.toString(8).padStart(4, "0")} ${owner}:${group}`;
    const service = serviceOf(file, tree);
    if (isLibrary !== true) return entry(kind, path, details, shown(file), service);
    // Most libraries are shared, but zookeeper-java-agent.sh is listed under zookeeper.
    const isOwn = service !== undefined && path.startsWith(`${libraryDirectory}${service}-`);
    return entry("library", path, details, "", isOwn ? service : undefined);
  };
  const services = record.services.map((service) =>
    entry("service", service.name, service.release, printServiceFacts(service), service.name),
  );
  // A service that stores clients has all of them. The tilde sorts their section after those of the services.
  const clients = (record.services.find((service) => service.clients !== undefined)?.clients ?? []).map((client) =>
    entry("client", client.name, "", printClientFacts(client), "~clients"),
  );
  const consents = (record.services[0]?.consents ?? []).map((consent) => entry("allow", consent, "", "", "~consents"));
  return [
    entry("node", "", host.address),
    entry("os", os),
    ...services,
    ...clients,
    ...consents,
    ...files.map(fileEntry),
  ];
}

/** The link that disables mesos-master on an agent is listed under mesos-agent, whose package installs both. */
function serviceOf({ bundle, services }: TreeFile, tree: NodeTree): string | undefined {
  const [name] = services;
  if (name === undefined || services.length > 1) return bundle;
  return Object.hasOwn(tree.releases, name)
    ? name
    : tree.services.find(({ switchedOff }) => switchedOff.includes(name))?.name;
}

/** A renewal doesn't change the configuration. */
function withoutCertificates(content: string): string {
  return content.replaceAll(/-----BEGIN CERTIFICATE-----[\s\w+/=]*-----END CERTIFICATE-----/g, "(certificate)");
}

/** Gives `/data/zk1/myid` and `/data/zk2/myid` one name. A path that merely contains the name of one node stays as it is. */
function withCommonPaths(entries: readonly Entry[]): readonly Entry[] {
  const generalized = entries.map((entry) => generalize(entry.name, entry.host));
  const paths = groupBy(entries.keys(), (index) => generalized[index]);
  return entries.map((entry, index) => {
    const name = generalized[index] ?? "";
    return name !== entry.name && (paths.get(name)?.length ?? 0) > 1 ? { ...entry, name } : entry;
  });
}

function headingOf({ kind, name, details }: Entry): string {
  return `${kind} ${name} ${details}`.trimEnd();
}

/** The entries have the same heading, and contents of the same shape. */
function blockOf(entries: readonly [Entry, ...Entry[]], printList: PrintNodes): Block {
  const [first] = entries;
  const { kind, name, content } = first;
  const service = entries.every((entry) => entry.service === first.service) ? (first.service ?? "") : "";
  const nodes = entries.map(({ host }) => host.name);
  const isFact = kind !== "file" && kind !== "link" && kind !== "library";
  const prefix = isFact ? " " : kind === "link" ? "  ->" : "  |";
  const body = mergeLines(entries, printList).flatMap(({ text, values }) => [`${prefix} ${text}`.trimEnd(), ...values]);
  const ending = kind === "file" && content !== "" && !content.endsWith("\n") ? ["  \\ no final newline"] : [];
  return {
    service,
    order: [service, isFact ? "" : name, headingOf(first), shapeOf(content)].join("\n"),
    nodes,
    get start() {
      return printList("on", nodes);
    },
    lines: [...(isFact ? [] : [""]), headingOf(first), ...body, ...ending],
  };
}

/** Also recognizes a snapshot that starts with a merge conflict. */
export function isSnapshot(text: string): boolean {
  return text.replace(/^<{7}.*\r?\n/, "").startsWith(title);
}

/** Undefined if the text doesn't start like a snapshot. */
export function clusterOfSnapshot(text: string): string | undefined {
  return text.startsWith(title) ? text.slice(title.length).split("\n", 1)[0] : undefined;
}

/** Whether `--node` has left out some nodes. */
export function isPartialSnapshot(text: string): boolean {
  return text.includes("\npartial snapshot\n");
}
