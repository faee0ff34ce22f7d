// Finds a managed ensemble that is removed while another one takes its place, for the check `state-moved`.
//
// `ensemble main on z*` may become `ensemble core on k*`, or `ensemble main { servers = […] }`. Its clients needn't be declared, so
// the data is reported as a whole. If a managed ensemble keeps its name, the planner decides whether enough servers remain.
import { groupBy } from "../../../support/group-by.ts";
import { joinNames } from "../../link/names/collapse-ranges.ts";
import type { Cluster } from "../../model/cluster.ts";
import type { ClusterRecord } from "../../record/record.ts";
import type { Finding } from "../check.ts";
import { isDeclaredServer } from "./ensemble-moves.ts";
import { previousServicesOf } from "./framework-state.ts";
import { findTakeovers } from "./takeovers.ts";

export function* findReplacedEnsembles(cluster: Cluster, previous: ClusterRecord): Iterable<Finding> {
  const { ensembles } = cluster;
  const managed = new Set(ensembles.filter(({ external }) => !external).map(({ name }) => name));
  // A server without a role, as in the snapshot of an earlier release, may belong to any ensemble.
  const removed = previous.nodes.flatMap((node) =>
    node.services.flatMap((service) => {
      const { id, role } = service;
      const isRemoved = id !== undefined && role !== undefined && !managed.has(role) && node.unreached === undefined;
      return isRemoved ? { node, service, role } : [];
    }),
  );
  for (const [name, servers] of groupBy(removed, ({ role }) => role)) {
    if (servers.some(({ node, service }) => isDeclaredServer(node, service, cluster))) continue;
    const successor =
      ensembles.find((each) => each.name === name && each.aliasOf === undefined) ??
      ensembles.find((each) => !each.external && previousServicesOf(each, previous).length === 0);
    // `service-reassigned` reports an ensemble that replaces another on the same hosts.
    if (successor === undefined || findTakeovers(cluster, previous).some(({ member }) => member.role === successor))
      continue;
    const hosts = joinNames(servers.map(({ node }) => node.address ?? node.name));
    yield {
      span: successor.span,
      message: `ensemble ${successor.name} has none of the servers of the earlier ensemble ${name}, whose data stays on ${hosts}`,
      label: `replaces ensemble ${name}`,
      help: `to keep the data, keep ensemble ${name} and replace its servers one at a time; if you have moved the data, or don't need it, allow the change`,
    };
  }
}
