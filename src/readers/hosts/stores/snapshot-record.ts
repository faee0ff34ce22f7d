// Recovers the record of a cluster from its snapshot.
//
// A snapshot is mesosc's generated files for all nodes as one text, with masked secrets. It has nothing to do with ZooKeeper's
// data.
import type { Entry } from "../../../compiler/emit/snapshot.ts";
import { layoutOf } from "../../../compiler/model/layout-of.ts";
import { membersOf, type Cluster } from "../../../compiler/model/cluster.ts";
import type { ClusterRecord, NodeRecord, ServiceRecord } from "../../../compiler/record/record.ts";
import { recordOf } from "../../../compiler/record/record-of.ts";
import { parseServerId } from "../../../compiler/record/server-line.ts";
import { isAddress, unreadValue } from "../../../compiler/record/value.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { groupBy } from "../../../support/group-by.ts";
import { memoize, memoizeByText } from "../../../support/memoize.ts";
import { inferRoles } from "../../compat/hosts/stores/snapshot-roles.ts";
import { readNodes, type SavedNode } from "./snapshot-services.ts";

/**
 * `cluster` supplies only what a snapshot doesn't state: the nodes that aren't `selected` or that a partial snapshot lacks, and
 * the names of the settings in files that can't be read. The values of those settings are unknown.
 */
export function recoverRecord(
  entries: readonly Entry[],
  cluster: Cluster,
  selected: ReadonlySet<string> | undefined,
  targets: Targets,
): ClusterRecord {
  const { hasRoles, isPartial } = survey(entries);
  const saved = readOnce(entries)(targets, hasRoles ? "[]" : listPrograms(cluster));
  const read = saved.some(({ unread }) => unread.length > 0) ? withUnread(saved, cluster, targets) : saved;
  const nodes = hasRoles ? read : inferRoles(read, cluster);
  const isOmitted = (name: string): boolean => isPartial || selected?.has(name) === false;
  const others = isPartial || selected !== undefined ? describeOmitted(nodes, cluster, isOmitted) : [];
  return { cluster: cluster.name, nodes: [...nodes, ...others] };
}

/** mesosc 0.11 and earlier wrote neither roles nor clients. */
export function recordsClients(entries: readonly Entry[]): boolean {
  return survey(entries).hasRoles;
}

// The editor passes the same entries after every keystroke.
const survey = memoize((entries: readonly Entry[]) => ({
  hasRoles: entries.every(({ kind, content }) => kind !== "service" || content !== ""),
  isPartial: entries.some(({ kind }) => kind === "partial"),
}));

const readOnce = memoize((entries: readonly Entry[]) =>
  memoizeByText((targets: Targets, programs) =>
    readNodes(entries, targets, new Map(JSON.parse(programs) as [string, string][])),
  ),
);

/** The daemon of each service, as JSON. */
function listPrograms({ roles }: Cluster): string {
  const programs = membersOf(roles).map((member) => [layoutOf(member)?.service.name, member.role.target.name] as const);
  return JSON.stringify([...new Map(programs)]);
}

/** Adds the services whose files can't be read. The cluster file's service of the same name has the names of their settings. */
function withUnread(nodes: readonly SavedNode[], cluster: Cluster, { daemons }: Targets): readonly NodeRecord[] {
  const current = recordOf(cluster).nodes.flatMap(({ name, services }) =>
    services.flatMap((service) => [[service.name, service] as const, [`${service.name} ${name}`, service] as const]),
  );
  const namesakes = new Map(current);
  return nodes.map(({ unread, ...node }) => {
    const services = unread.flatMap((facts) => {
      const namesake = namesakes.get(`${facts.name} ${node.name}`) ?? namesakes.get(facts.name);
      const target = daemons.get(facts.program ?? namesake?.program ?? "");
      if (target === undefined) return [];
      // An absent option would have its default. `weight.N` stands for a family of options, and is never set itself.
      const options = [...target.options.keys()].filter((name) => !name.endsWith(".N"));
      return { program: target.name, instance: namesake?.instance, ...facts, ...forgetSettings(namesake, options) };
    });
    return { ...node, services: [...node.services, ...services] };
  });
}

/** Makes the service's settings unknown, and also the options in `more`. */
function forgetSettings(
  service: ServiceRecord | undefined,
  more: readonly string[] = [],
): Pick<ServiceRecord, "options" | "environment" | "jvm"> {
  const { options = {}, environment = {}, jvm = [] } = service ?? {};
  const forget = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, unreadValue]));
  return {
    options: forget([...Object.keys(options), ...more]),
    environment: forget(Object.keys(environment)),
    jvm: jvm.map(() => unreadValue),
  };
}

/** The other servers list the ID of an omitted server. If they don't list its host, the server is new. */
function describeOmitted(
  nodes: readonly NodeRecord[],
  cluster: Cluster,
  isOmitted: (node: string) => boolean,
): readonly NodeRecord[] {
  const present = new Set(nodes.flatMap(({ name, address }) => [name, address ?? name]));
  const servers = nodes.flatMap(({ services }) =>
    services.flatMap(({ program, role, options }) =>
      Object.entries(options).flatMap(([key, value]) =>
        isAddress(value) ? { ensemble: `${program} ${role}`, host: value.host, id: parseServerId(key) } : [],
      ),
    ),
  );
  const lists = groupBy(servers, ({ ensemble }) => ensemble);
  return recordOf(cluster)
    .nodes.filter(({ name, address = name }) => isOmitted(name) && !present.has(name) && !present.has(address))
    .map((node) => {
      const services = node.services.flatMap((service) => {
        const { name, program, role, instance, consents } = service;
        const list = lists.get(`${program} ${role}`);
        const id = list?.find(({ host }) => host === (node.address ?? node.name))?.id;
        if (list !== undefined && id === undefined) return [];
        return { name, program, role, instance, id, consents, ...forgetSettings(service) };
      });
      return { ...node, services };
    });
}
