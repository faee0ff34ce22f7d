// For snapshots of mesosc 0.6 to 0.11, which name neither roles nor daemons: infers the roles from the cluster file.
// Without this, the checks of changes would treat every service in such a snapshot as one that was removed.
import { withCurrentRoles } from "../../../../compiler/checks/changes/renamed-roles.ts";
import type { Cluster } from "../../../../compiler/model/cluster.ts";
import type { NodeRecord, ServiceRecord } from "../../../../compiler/record/record.ts";
import { isAddress, printRecordValue } from "../../../../compiler/record/value.ts";
import { groupBy } from "../../../../support/group-by.ts";

/**
 * Servers with the same list of servers are one ensemble. It gets the name that most of them have, unless that name is taken. An
 * ensemble without a name was removed from the cluster file, and is named after its first server: "at z1:2181", which messages
 * print after the word "ensemble".
 */
export function inferRoles(unnamed: readonly NodeRecord[], cluster: Cluster): readonly NodeRecord[] {
  const { nodes } = withCurrentRoles(cluster, { cluster: cluster.name, nodes: unnamed });
  const servers = nodes.flatMap(({ name: node, services }) =>
    services.filter(({ id }) => id !== undefined).map((service) => ({ node, service })),
  );
  const ensembles = groupBy(servers, ({ service }) => {
    const peers = Object.entries(service.options).filter(([, value]) => isAddress(value));
    // A standalone server has no list.
    return peers.length === 0 ? service : JSON.stringify(peers);
  });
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
