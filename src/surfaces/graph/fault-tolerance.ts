// Describes the fault tolerance of a role.
import type { Cluster } from "../../compiler/model/cluster.ts";
import { countDomains, failureDomains } from "../../compiler/model/failure-domains.ts";
import { majority } from "../../compiler/model/voters.ts";
import type { FaultTolerance } from "../../operations/status/members/fault-tolerance.ts";
import { nodeNames } from "./short-names.ts";

export interface Verdict {
  /** Whether the failure is tolerated; undefined if unknown. */
  readonly isTolerated: boolean | undefined;
  readonly text: string;
}

/** Takes the place of a check mark, because a cluster with errors may not run at all. */
export const unknownUntilFixed: Verdict = { isTolerated: undefined, text: "fix the errors to see its fault tolerance" };

/** `tolerates losing 1 of master1–3`, `tolerates losing any one zone`, `fails if rack r1 is lost`. */
export function verdictsOf(tolerance: FaultTolerance, cluster: Cluster, hasErrors: boolean): readonly Verdict[] {
  const { nodes, tolerated, quorum } = tolerance;
  const names = nodeNames(nodes);
  if (quorum !== undefined && quorum < majority(nodes.length))
    return [{ isTolerated: false, text: "not a majority, so a partition can lose data" }];
  if (tolerated === 0) {
    return [{ isTolerated: false, text: `fails if ${nodes.length === 1 ? names : `any of ${names}`} is lost` }];
  }
  if (hasErrors) return [unknownUntilFixed];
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
