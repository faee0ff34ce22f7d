// Finds the step that cuts off clients with an outdated server list. ZooKeeper's clients never learn of new servers.
//
// Suppose that an ensemble began with z1, and that z2 and z3 joined later. A client may still list only z1. If step 2 stops z1,
// the result is `{ step: 2, isCertain: true }`, with z1 as `leaving`, and z2 or z3 as `remaining`.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isVoter } from "./endpoints.ts";
import type { Server, Timeline } from "./timeline.ts";

export interface StaleList {
  /** The number of the step that cuts such clients off, from 1. If that isn't certain, the first step that stops a voter. */
  readonly step: number;
  /** Whether an earlier server list is known to lose its last server. */
  readonly isCertain: boolean;
  /** The servers that stop, and those that a client needs one of: `z1` or `z2`. */
  readonly leaving: string;
  readonly remaining: string;
}

/** Undefined unless a voter stops and the ensemble remains. */
export function staleList({ states, first, last }: Timeline): StaleList | undefined {
  const kept = new Set(last.map(({ node }) => node));
  const voters = first.filter(isVoter);
  const leaving = voters.filter(({ node }) => !kept.has(node));
  if (leaving.length === 0 || last.length === 0) return undefined;
  const staying = voters.filter(({ node }) => kept.has(node));
  const earliest = Math.min(...voters.map(joined));
  // If all remaining voters joined later, the earliest list loses every server. Otherwise, any leaving voter may matter.
  const isCertain = staying.every((server) => joined(server) > earliest);
  const oldest = isCertain ? leaving.filter((server) => joined(server) === earliest) : leaving;
  // `states[n]` has the servers after step n, so an index is a step's number.
  const left = states.map((servers) => oldest.filter(({ node }) => servers.some((each) => each.node === node)).length);
  const step = left.findIndex((count) => (isCertain ? count === 0 : count < oldest.length));
  const remaining = names(staying.length > 0 ? staying : last).join(" or ");
  return { step, isCertain, leaving: formatList(names(oldest)), remaining };
}

/** `whose` is a possessive, such as `its`. */
export function staleListText({ isCertain, leaving, remaining }: StaleList, whose: string): string {
  const reason = isCertain
    ? `stopping ${leaving} removes the last server of an earlier list`
    : `${leaving} will stop, and clients don't discover new servers`;
  return `make sure that ${whose} server list includes ${remaining}, because ${reason}`;
}

/** The order in which the servers joined the running ensemble, from 1. Its founding servers have 0. */
function joined({ service }: Server): number {
  return service.joined ?? 0;
}

function names(servers: readonly Server[]): readonly string[] {
  return servers.map(({ node }) => `\`${node}\``);
}
