// Finds the step that cuts off clients with an outdated server list. ZooKeeper's clients never learn of new servers.
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { isVoter } from "./endpoints.ts";
import type { Server, Timeline } from "./timeline.ts";

export interface StaleList {
  readonly step: number;
  /** Whether an earlier server list is known to lose its last server. */
  readonly isCertain: boolean;
  /** The servers that stop, and those that a client needs one of, as code spans. */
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
  return { step, isCertain, leaving: names(oldest), remaining: names(staying.length > 0 ? staying : last) };
}

/** For the clients that the cluster file doesn't declare. */
export function staleListText({ isCertain, leaving, remaining }: StaleList): string {
  const reason = isCertain
    ? `stopping ${leaving} removes the last server of an earlier list, and cuts off the clients that still have that list`
    : `stopping ${leaving} cuts off a client if that is the only running server in its list, as after several replacements`;
  return `make sure that every client lists one of ${remaining}: ${reason}`;
}

function joined({ service }: Server): number {
  return service.joined ?? 0;
}

function names(servers: readonly Server[]): string {
  return `\`${joinNames(servers.map(({ node }) => node))}\``;
}
