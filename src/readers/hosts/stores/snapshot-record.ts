// Recovers the record of a cluster from the files in its snapshot, as import does from the files of hosts.
//
// A snapshot is mesosc's generated files for all nodes as one text, with masked secrets. It has nothing to do with ZooKeeper's
// data.
import { withCurrentRoles } from "../../../compiler/checks/changes/renamed-roles.ts";
import type { Entry } from "../../../compiler/emit/snapshot.ts";
import { unescapeText } from "../../../compiler/emit/snapshot-lines.ts";
import type { Cluster } from "../../../compiler/model/cluster.ts";
import type { ClusterRecord, NodeRecord, RecordValue, ServiceRecord } from "../../../compiler/record/record.ts";
import { recordOf } from "../../../compiler/record/record-of.ts";
import { parseServerId } from "../../../compiler/record/server-line.ts";
import { isAddress, isServerList, printRecordValue } from "../../../compiler/record/value.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { groupBy } from "../../../support/group-by.ts";
import { Secret } from "../../../support/secret.ts";
import { daemonRecord } from "../daemon-record.ts";
import { createNodeFiles, storeOf } from "../files/node-files.ts";
import { readDaemons } from "../read-daemons.ts";

/** A mask has blanks and parentheses, which would change how a script is parsed. This word replaces it. */
const masked = "masked7f3c9a1e";

const unknown = Secret.missing("value in the snapshot");

/**
 * `cluster` supplies only what a snapshot doesn't state: the names of roles, the daemons of services whose files can't be read,
 * and the nodes that aren't `selected`, which the snapshot lacks. The settings of unreadable services and of unselected nodes are
 * unknown.
 */
export function recoverRecord(
  entries: readonly Entry[],
  cluster: Cluster,
  selected: ReadonlySet<string> | undefined,
  targets: Targets,
): ClusterRecord {
  const current = recordOf(cluster);
  const known = new Map(current.nodes.flatMap(({ services }) => services.map((each) => [each.name, each])));
  const read = Array.from(groupBy(entries, ({ host }) => host.name).values(), (nodeEntries) =>
    readNode(nodeEntries, known, targets),
  );
  const nodes = nameEnsembles(withCurrentRoles(cluster, { cluster: cluster.name, nodes: read }).nodes);
  const others = current.nodes
    .filter(({ name }) => selected?.has(name) === false && !nodes.some((node) => node.name === name))
    .map((node) => ({
      ...node,
      services: node.services.flatMap((service) => describeUnselected(service, node, nodes, targets)),
    }));
  return { cluster: current.cluster, nodes: [...nodes, ...others] };
}

function readNode(
  entries: readonly [Entry, ...Entry[]],
  known: ReadonlyMap<string, ServiceRecord>,
  targets: Targets,
): NodeRecord {
  const { name, address } = entries[0].host;
  const releases = new Map(entries.filter(({ kind }) => kind === "service").map((each) => [each.name, each.details]));
  const files = entries.flatMap(({ kind, name: path, content }) =>
    kind === "file" || kind === "link" ? { kind, path: unescapeText(path), content: replaceMasks(content) } : [],
  );
  // A custom framework can have the same files as the built-in one that it was copied from. The first daemon that fits wins, so
  // those of the cluster file come first. A `Map` keeps the position at which a key was first inserted.
  const programs = new Set([...releases.keys()].map((service) => known.get(service)?.program));
  const likeliest = new Map([...[...targets.daemons].filter(([program]) => programs.has(program)), ...targets.daemons]);
  const daemons = readDaemons(createNodeFiles(storeOf(files)), { ...targets, daemons: likeliest }, (_, service) =>
    releases.get(service),
  );
  const services = [...releases].flatMap(([service, release]) => {
    // A custom target can keep all options in a format that has no reader.
    const daemon = daemons.find((each) => each.service === service && each.options.size > 0);
    if (daemon !== undefined) return forgetMasked(daemonRecord(daemon, release, address));
    // The cluster file's service of that name stands in. Its role is left to `withCurrentRoles`, as for the services that were
    // read.
    const namesake = known.get(service);
    return namesake === undefined ? [] : { ...forgetSettings(namesake, targets), role: undefined, release };
  });
  return { name, address, services };
}

function replaceMasks(content: string): string {
  // The credentials in a URL are a user and a password.
  return content.replaceAll(/(:\/\/)?\(secret[^)]*\)(@)?/g, (_, start = "", end = "") =>
    start && end ? `${start}${masked}:${masked}${end}` : `${start}${masked}${end}`,
  );
}

function forgetMasked(service: ServiceRecord): ServiceRecord {
  // A path in ZooKeeper is known even if the credentials before it aren't.
  const isMasked = (value: RecordValue): boolean =>
    printRecordValue(isServerList(value) ? { ...value, login: undefined } : value).includes(masked);
  const options = Object.entries(service.options).map(
    ([name, value]) => [name, isMasked(value) ? unknown : value] as const,
  );
  return { ...service, options: Object.fromEntries(options) };
}

/** An absent option would have its default, so each one is marked as unknown. */
function forgetSettings({ name, program, role, instance }: ServiceRecord, { daemons }: Targets): ServiceRecord {
  const options = Array.from(daemons.get(program)?.options.keys() ?? [], (option) => [option, unknown] as const);
  return { name, program, role, instance, options: Object.fromEntries(options), environment: {}, jvm: [] };
}

/** The other servers list the ID of an unselected server. If they don't list its host, the server is new. */
function describeUnselected(
  service: ServiceRecord,
  { name, address = name }: NodeRecord,
  nodes: readonly NodeRecord[],
  targets: Targets,
): readonly ServiceRecord[] {
  const peers = nodes.flatMap(({ services }) => services.filter(({ role }) => role === service.role));
  const servers = peers.flatMap(listPeers);
  const id = servers.find(({ host }) => host === address)?.id;
  return servers.length > 0 && id === undefined ? [] : [{ ...forgetSettings(service, targets), id }];
}

function listPeers({ options }: ServiceRecord): readonly { id: number | undefined; host: string; ports: string }[] {
  return Object.entries(options).flatMap(([key, value]) =>
    isAddress(value) ? { ...value, id: parseServerId(key) } : [],
  );
}

/**
 * Servers with the same list of servers are one ensemble. It gets the name that most of them have, unless that name is taken. An
 * ensemble without a name was removed from the cluster file, and is named after its first server: "at z1:2181", which messages
 * print after the word "ensemble".
 */
function nameEnsembles(nodes: readonly NodeRecord[]): readonly NodeRecord[] {
  const servers = nodes.flatMap(({ name: node, services }) =>
    services.filter(({ id }) => id !== undefined).map((service) => ({ node, service })),
  );
  // A standalone server has no list.
  const ensembles = groupBy(servers, ({ service }) =>
    listPeers(service).length === 0 ? service : JSON.stringify(listPeers(service)),
  );
  const names = new Map<ServiceRecord, string>();
  for (const members of ensembles.values()) {
    const taken = new Set(names.values());
    const roles = members.flatMap(({ service: { role } }) => (role === undefined || taken.has(role) ? [] : role));
    const [commonest] = [...groupBy(roles, (role) => role).values()].sort((left, right) => right.length - left.length);
    const [{ node, service: first }] = members;
    const port = first.options["clientPort"] ?? first.options["secureClientPort"];
    const name = commonest?.[0] ?? `at ${node}${port === undefined ? "" : `:${printRecordValue(port)}`}`;
    for (const { service } of members) names.set(service, name);
  }
  return nodes.map((node) => ({
    ...node,
    services: node.services.map((service) => ({ ...service, role: names.get(service) ?? service.role })),
  }));
}
