// Finds the `allow` comments that an earlier state has used up.
//
// A comment accepts one change. Records store the comments that they were compiled with, so a comment that the earlier state already
// has was written for an earlier change, and accepts no other.
import { memoize } from "../../support/memoize.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";

/** Only those that every service has. After an interrupted rollout, a comment must still accept the rest of its change. */
export const spentConsents = memoize(({ nodes }: ClusterRecord): ReadonlySet<string> => {
  const services = nodes.flatMap((node) => (node.unreached === undefined ? node.services : []));
  const candidates = services[0]?.consents ?? [];
  return new Set(candidates.filter((each) => services.every(({ consents }) => consents?.includes(each))));
});
