// Finds the nodes that each role of the previous state has lost.
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { membersOn, type Cluster, type Role } from "../../model/cluster.ts";
import type { ClusterRecord, NodeRecord, ServiceRecord } from "../../record/record.ts";
import type { DaemonTarget } from "../../targets/target.ts";
import { previousNode } from "./previous.ts";

export interface FormerRole {
  readonly name: string;
  readonly target: DaemonTarget;
  /** Undefined if the role is no longer declared, or no longer has members. */
  readonly role: Role | undefined;
  readonly services: readonly { readonly node: NodeRecord; readonly service: ServiceRecord }[];
  /** The previous names of the hosts that no longer run the role. */
  readonly lost: readonly string[];
}

/** `previous` must have the current names of the roles. The snapshots of early releases don't name a role that was removed. */
export function listFormerRoles(cluster: Cluster, previous: ClusterRecord): readonly FormerRole[] {
  return formerRoles(cluster)(previous);
}

const formerRoles = memoize((cluster: Cluster) =>
  memoize((previous: ClusterRecord): readonly FormerRole[] => {
    const current = new Map(cluster.nodes.map((node) => [previousNode(node, previous), node]));
    const all = previous.nodes.flatMap((node) =>
      node.unreached === undefined ? node.services.map((service) => ({ node, service })) : [],
    );
    const groups = groupBy(all, ({ service }) => `${service.program} ${service.role ?? ""}`);
    return [...groups.values()].flatMap((services) => {
      const [{ service }] = services;
      const target = cluster.daemons?.get(service.program);
      if (target === undefined) return [];
      const role = cluster.roles.find(
        (each) => each.target.name === target.name && each.name === service.role && each.members.length > 0,
      );
      const lost = services.filter(({ node }) => {
        const kept = current.get(node);
        return kept === undefined || !membersOn(cluster, kept).some((member) => member.role === role);
      });
      return { name: service.role ?? service.name, target, role, services, lost: lost.map(({ node }) => node.name) };
    });
  }),
);

/** Whether the cluster loses data if the role is deleted. Mesos-DNS, for example, has none. */
export function hasData({ role, contracts, statePaths }: DaemonTarget): boolean {
  if (role !== "framework") return role !== "agents";
  return statePaths.length > 0 || contracts.registration !== undefined;
}
