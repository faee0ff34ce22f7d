// Reads the services of a snapshot's nodes from their files, as import does from the files of hosts.
//
// Most nodes differ only in their names and addresses. Their files are read once, for a stand-in whose name and address are
// placeholders, and each node then gets a copy of the records with its own values.
import { readClientFacts, readServiceFacts, type ServiceFacts } from "../../../compiler/emit/snapshot-facts.ts";
import { unescapeText, type Host } from "../../../compiler/emit/snapshot-lines.ts";
import type { Entry, Template } from "../../../compiler/emit/snapshot.ts";
import type { NodeRecord, ServiceRecord } from "../../../compiler/record/record.ts";
import type { DaemonTarget, FileFacts, Targets } from "../../../compiler/targets/target.ts";
import { groupBy, type Group } from "../../../support/group-by.ts";
import { memoizeByText } from "../../../support/memoize.ts";
import { mapText, revealOutline, Secret } from "../../../support/secret.ts";
import type { DaemonArguments } from "../daemon-arguments.ts";
import { daemonRecord } from "../daemon-record.ts";
import { createNodeFiles, storeOf } from "../files/node-files.ts";
import { readDaemons } from "../read-daemons.ts";
import { withPlaceholders, withUnknownValues } from "./snapshot-masks.ts";

export interface SavedNode extends NodeRecord {
  /** The services whose files have no reader. Without facts, even their daemon is unknown. */
  readonly unread: readonly (Pick<ServiceRecord, "name" | "release"> & Partial<ServiceFacts>)[];
}

/** `programs` has the likeliest daemon of each service, for a snapshot that doesn't name it. */
export function readNodes(
  entries: readonly Entry[],
  targets: Targets,
  programs: ReadonlyMap<string, string>,
): readonly SavedNode[] {
  const ids = new Map<Template | undefined, number>();
  const keyOf = (own: Group<Entry>): string => {
    const templates = own.map(({ template }) => ids.get(template) ?? ids.set(template, ids.size).size - 1);
    return `${standInFor(own[0].host).address} ${templates.join()}`;
  };
  const nodes = groupBy(entries, ({ host }) => host);
  const read = new Map<Host, SavedNode>();
  for (const [first, ...others] of groupBy([...nodes.values()], keyOf).values()) {
    // A file that only one node has contains that node's address instead of a variable.
    const standIn = others.length === 0 ? first[0].host : standInFor(first[0].host);
    const node = readNode(
      first.map((entry) => entry.template?.(standIn) ?? entry),
      standIn,
      targets,
      programs,
    );
    const copy = others.length === 0 ? undefined : compileCopy(node, standIn);
    for (const [{ host }] of [first, ...others]) read.set(host, copy?.(host) ?? node);
  }
  return [...nodes.keys()].flatMap((host) => read.get(host) ?? []);
}

/** URLs have brackets around an IPv6 address, so its placeholder has to be one too. */
function standInFor({ address }: Host): Host {
  return { name: "node7f3c9a1e", address: address && (address.includes(":") ? "7f3c:9a1e::7f3c" : "address7f3c9a1e") };
}

/** Returns a function that copies a value for another host. Undefined if the value is the same on all hosts. */
function compileCopy<Value>(value: Value, standIn: Host): ((host: Host) => Value) | undefined {
  if (typeof value === "string" || value instanceof Secret) {
    const { name, address = name } = standIn;
    if (![name, address].some((word) => revealOutline(value).includes(word))) return undefined;
    return (host) =>
      mapText(value, (text) => text.replaceAll(name, host.name).replaceAll(address, host.address ?? "")) as Value;
  }
  if (typeof value !== "object" || value === null) return undefined;
  const copies = Object.entries(value).flatMap(([key, part]: [string, unknown]) => {
    const copyPart = compileCopy(part, standIn);
    return copyPart === undefined ? [] : { key, copyPart };
  });
  if (copies.length === 0) return undefined;
  return (host) => {
    const copy = (Array.isArray(value) ? [...value] : { ...value }) as Record<string, unknown>;
    for (const { key, copyPart } of copies) copy[key] = copyPart(host);
    return copy as Value;
  };
}

function readNode(
  entries: readonly Entry[],
  { name: node, address }: Host,
  targets: Targets,
  programs: ReadonlyMap<string, string>,
): SavedNode {
  const byKind = groupBy(entries, ({ kind }) => kind);
  const consents = byKind.get("allow")?.map(({ name }) => name);
  const declared = (byKind.get("service") ?? []).map(({ name, details: release, content }) => ({
    ...readServiceFacts(name, content),
    ...(consents && { consents }),
    name,
    release,
  }));
  const releases = new Map(declared.map(({ name, release }) => [name, release]));
  const clients = byKind.get("client")?.map(({ name, content }) => readClientFacts(name, content));
  const files = entries.flatMap(({ kind, name, content }) =>
    kind === "file" || kind === "link" ? { kind, path: unescapeText(name), content: withPlaceholders(content) } : [],
  );
  const nodeFiles = createNodeFiles({ ...storeOf(files), isExact: true });
  const [services, unread]: [ServiceRecord[], (typeof declared)[number][]] = [[], []];
  for (const facts of declared) {
    const { name, release, program = programs.get(name), packaging } = facts;
    const others = declared.flatMap((each) => each.program ?? [...targets.daemons.keys()]);
    const candidates = narrowTargets(targets, [packaging, program, ...new Set(others)].join(" "));
    const daemons = readDaemons(nodeFiles, candidates, (_, service) => releases.get(service));
    const daemon = daemons.find(({ service }) => service === name);
    if (daemon === undefined || hasUnreadOptions(daemon)) {
      unread.push(facts);
      continue;
    }
    const { target, layout } = daemon;
    services.push({
      ...withUnknownValues(daemonRecord(daemon, release, address), target),
      ...facts,
      ...(clients !== undefined && (target.role === "ensemble" || target.role === "masters") && { clients }),
      switchedOff: layout.switchedOff?.filter((other) => !releases.has(other)).join(" "),
    });
  }
  return { name: node, address, os: byKind.get("os")?.[0].name, services, unread };
}

/** A custom framework can keep some or all of its options in a format that has no reader. */
function hasUnreadOptions({ target, layout, options }: DaemonArguments): boolean {
  const isUnread = ({ reader = "plain", view = {} }: FileFacts): boolean =>
    reader === "plain" && Object.values(view).some((path) => /^setting(?:s$|:)/.test(path));
  return options.size === 0 || (target.role === "framework" && layout.files.some(isUnread));
}

/**
 * `key` has a service's packaging and daemon, and then the node's other daemons. Several packagings can have the same files, and so
 * can a custom framework and the built-in one that it was copied from. The first daemon that fits wins.
 */
const narrowTargets = memoizeByText((targets: Targets, key): Targets => {
  const [packaging = "", ...programs] = key.split(" ");
  const daemons = [...new Set(programs)].flatMap((program, index) => {
    const target = targets.daemons.get(program);
    if (target === undefined) return [];
    const narrowed = index === 0 ? withPackaging(target, packaging) : target;
    return [[program, narrowed] as const];
  });
  return { ...targets, daemons: new Map(daemons) };
});

const withPackaging = memoizeByText((target: DaemonTarget, packaging): DaemonTarget => {
  const layouts = Object.hasOwn(target.packagings, packaging) ? target.packagings[packaging] : undefined;
  return layouts === undefined ? target : { ...target, packagings: { [packaging]: layouts } };
});
