// Finds a managed ensemble that is removed while another one takes its place, for the check `state-moved`.
//
// `ensemble main on z*` may become `ensemble core on k*`, or `ensemble main { servers = […] }`. Its clients needn't be declared, so
// the data is reported as a whole. If a managed ensemble keeps its name, the planner decides whether enough servers remain.
import { joinNames } from "../../link/names/collapse-ranges.ts";
import type { Cluster, Ensemble } from "../../model/cluster.ts";
import type { ClusterRecord } from "../../record/record.ts";
import type { Finding } from "../check.ts";
import { isDeclaredServer } from "./ensemble-moves.ts";
import { previousServicesOf } from "./framework-state.ts";
import { findTakeovers } from "./takeovers.ts";
import { listFormerRoles, type FormerRole } from "./removed-roles.ts";

export function* findReplacedEnsembles(cluster: Cluster, previous: ClusterRecord): Iterable<Finding> {
  for (const { name, target, role, services } of listFormerRoles(cluster, previous)) {
    // A server without a role, as in the snapshot of an earlier release, may belong to any ensemble.
    if (role !== undefined || target.role !== "ensemble" || services[0]?.service.role === undefined) continue;
    const successor = findSuccessor(name, services, cluster, previous);
    // `service-reassigned` reports an ensemble that replaces another on the same hosts.
    if (successor === undefined || findTakeovers(cluster, previous).some(({ member }) => member.role === successor))
      continue;
    const hosts = joinNames(services.map(({ node }) => node.address ?? node.name));
    yield {
      span: successor.span,
      message: `ensemble ${successor.name} has none of the servers of the earlier ensemble ${name}, whose data stays on ${hosts}`,
      label: `replaces ensemble ${name}`,
      help: `to keep the data, keep ensemble ${name} and replace its servers one at a time; if you have moved the data, or don't need it, allow the change`,
    };
  }
}

/** The ensemble that takes the place of a removed one, on other servers. */
export function findSuccessor(
  name: string,
  servers: FormerRole["services"],
  cluster: Cluster,
  previous: ClusterRecord,
): Ensemble | undefined {
  if (servers.some(({ node, service }) => isDeclaredServer(node, service, cluster))) return undefined;
  return (
    cluster.ensembles.find((each) => each.name === name && each.aliasOf === undefined) ??
    cluster.ensembles.find((each) => !each.external && previousServicesOf(each, previous).length === 0)
  );
}
