// Computes how many failures a role tolerates.
import { writtenQuorums } from "../../../compiler/checks/mesos/written-quorums.ts";
import type { Member, Node, Role } from "../../../compiler/model/cluster.ts";
import { faultTolerance, quorumOf } from "../../../compiler/model/quorum.ts";
import { nodeNames } from "../../../compiler/model/role-title.ts";
import { hasWeights, majority, votersOf } from "../../../compiler/model/voters.ts";

/** The nodes that a role depends on, and how many failures it tolerates. */
export interface FaultTolerance {
  readonly nodes: readonly Node[];
  readonly tolerated: number;
  /** Undefined for a role with one active member and standbys. */
  readonly quorum: number | undefined;
}

/** Undefined if the fault tolerance isn't a matter of counting, or if the members are independent of each other. */
export function faultToleranceOf(role: Role): FaultTolerance | undefined {
  const nodes =
    role.kind === "ensemble"
      ? votersOf(role).flatMap(({ member }) => member?.node ?? [])
      : role.members.map(({ node }) => node);
  if (nodes.length === 0 || role.kind === "agents" || (role.kind === "ensemble" && hasWeights(role))) return undefined;
  if (role.kind === "framework") return { nodes, tolerated: nodes.length - 1, quorum: undefined };
  const written = role.kind === "masters" ? writtenQuorums(role)[0]?.quorum : undefined;
  const quorum = written ?? majority(nodes.length);
  return { nodes, tolerated: Math.max(0, nodes.length - Math.max(quorum, majority(nodes.length))), quorum };
}

/** How many of these voters can fail, whichever they are. Negative if they aren't a quorum. */
export function toleratedAmong(role: Role, voters: readonly Member[]): number {
  const tolerance = faultToleranceOf(role);
  if (tolerance !== undefined) return tolerance.tolerated - (tolerance.nodes.length - voters.length);
  return faultTolerance(quorumOf(role.members), nodeNames(voters));
}
