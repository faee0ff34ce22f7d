// Computes the fault tolerance of a role.
import { hasWeights, votersOf, majority } from "../../compiler/model/voters.ts";
import { writtenQuorums } from "../../compiler/checks/mesos/written-quorums.ts";
import type { Cluster, Node, Role } from "../../compiler/model/cluster.ts";
import { countDomains, failureDomains } from "../../compiler/model/failure-domains.ts";
import { nodeNames } from "./short-names.ts";

/** The nodes that a role depends on, and how many failures it tolerates. */
export interface FaultTolerance {
  readonly nodes: readonly Node[];
  readonly tolerated: number;
  /** Undefined for a role with one active member and standbys. */
  readonly quorum: number | undefined;
}

/** Undefined if the fault tolerance is unknown, or if the members are independent of each other. */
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

export interface Verdict {
  /** Whether the failure is tolerated; undefined if unknown. */
  readonly isTolerated: boolean | undefined;
  readonly text: string;
}

/** `tolerates losing 1 of master1–3`, `tolerates losing any one zone`, `fails if rack r1 is lost`. */
export function verdictsOf(tolerance: FaultTolerance, cluster: Cluster): readonly Verdict[] {
  const { nodes, tolerated } = tolerance;
  const names = nodeNames(nodes);
  if (tolerated === 0) {
    return [{ isTolerated: false, text: `fails if ${nodes.length === 1 ? names : `any of ${names}`} is lost` }];
  }
  return [
    { isTolerated: true, text: `tolerates losing ${tolerated} of ${names}` },
    ...failureDomains.flatMap((key) => domainVerdicts(tolerance, cluster, key)),
  ];
}

function domainVerdicts({ nodes, tolerated }: FaultTolerance, cluster: Cluster, key: string): readonly Verdict[] {
  if (countDomains(cluster, key) < 2) return [];
  const values = nodes.map(({ settings }) => settings.get(key)?.text);
  const critical = [...new Set(values)].filter(
    (value) => value !== undefined && values.filter((each) => each === value).length > tolerated,
  );
  if (critical.length > 0)
    return critical.map((value) => ({ isTolerated: false, text: `fails if ${key} ${String(value)} is lost` }));
  return values.includes(undefined) ? [] : [{ isTolerated: true, text: `tolerates losing any one ${key}` }];
}
