// Finds the step that cuts off clients with an outdated server list. ZooKeeper's clients never learn of new servers.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isVoter } from "./endpoints.ts";
import type { Server, Timeline } from "./timeline.ts";

export interface StaleList {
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
  const isCertain = staying.every((server) => joined(server) > earliest);
  const oldest = isCertain ? leaving.filter((server) => joined(server) === earliest) : leaving;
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

function joined({ service }: Server): number {
  return service.joined ?? 0;
}

function names(servers: readonly Server[]): readonly string[] {
  return servers.map(({ node }) => `\`${node}\``);
}
