// Keeps a leaving ZooKeeper server as a fourth voter, so that three others get their new list without downtime.
//
// To replace C with D, the lists go from ABC through ABCD to ABD. Any three of ABCD include two of ABC and two of ABD, so ABCD
// can be in use together with either list. ABC and ABD must never be in use together: each could have its own quorum.
import { isIPv6 } from "../../../compiler/catalog/ip-address.ts";
import { isSameValue } from "../../../readers/records/compare-values.ts";
import type { ServerAddress, ServiceRecord } from "../../../compiler/record/record.ts";
import { suffixOf } from "../../../compiler/record/server-address.ts";
import { isAddress } from "../../../compiler/record/value.ts";
import { isObserverLine, ownLine } from "../changes/observers.ts";
import type { PlannedChange } from "../changes/planned-change.ts";
import type { Phase } from "./phase.ts";
import { changesOnlyServers, lineOf, mixedListsBlocker } from "./mixed-lists.ts";

export interface Overlap {
  readonly leaving: PlannedChange;
  /** The phase with the list ABCD. Empty if every list has D already, so that only the step to ABD remains. */
  readonly phases: readonly Phase[];
  /** The `server.N=…` that the leaving server needs for that phase. */
  readonly line: string | undefined;
}

/** Undefined unless one of four voters leaves, at most one is new, and nothing else changes. `voters` are the final voters. */
export function overlapFor(changes: readonly PlannedChange[], voters: readonly string[]): Overlap | undefined {
  const leaving = changes.find(({ kind }) => kind === "removed");
  const kept = changes.filter(({ kind }) => kind === "changed");
  const joining = changes.find(({ kind, node }) => kind === "added" && voters.includes(node));
  // A removed server that is still a member moves to another ensemble.
  if (leaving === undefined || leaving.member !== undefined || voters.length !== 3) return undefined;
  if (changes.some((change) => change !== leaving && change !== joining && !kept.includes(change))) return undefined;
  const [address, running] = [ownLine(leaving.previous), [...kept, leaving]];
  if (address === undefined || isObserverLine(address) || !kept.every(changesOnlyServers)) return undefined;
  // An imported daemon that still runs outside its generated service has no deployed files to which a line could be added.
  if (running.some(({ previous }) => previous?.predecessor !== undefined)) return undefined;

  // `all` is ABCD, and `lists` are the deployed lists. They can differ after an interrupted rollout.
  const all = votersIn(kept[0]?.service).set(lineOf(leaving), address);
  const lists = running.map(({ previous }) => votersIn(previous));
  if (all.size !== 4 || !lists.every((list) => isPartOf(list, all))) return undefined;
  // The voters of ABCD that some server doesn't have in its list. Usually, that is only D.
  const unlisted = new Set(lists.flatMap((list) => [...all.keys()].filter((name) => !list.has(name))));
  if (joining !== undefined) unlisted.add(lineOf(joining));
  // A voter without a change has the final list, ABD, which lacks C.
  if (voters.some((voter) => !changes.some(({ node }) => node === voter))) unlisted.add(lineOf(leaving));
  // If some servers lack D while others lack C, ABC and ABD are already in use together.
  if (unlisted.size > 1) return undefined;

  // D's line, if a list lacks it. `joining` is D's change, and is undefined if an interrupted rollout has already started D.
  const newcomer = [...all].find(([name]) => unlisted.has(name) && name !== lineOf(leaving));
  // Not every version works with different lists, and some accept a new server only if its ID is higher. Without a joining
  // server, `Infinity` skips that comparison.
  if (mixedListsBlocker(running, joining?.service.id ?? Infinity) !== undefined) return undefined;
  if (newcomer !== undefined) {
    const phase = { facts: [], settings: {}, voters: [...voters, leaving.node] };
    return { leaving, phases: [phase], line: printLine(...newcomer) };
  }
  // All servers list D. If no voter lists C any longer, C can simply stop.
  const isLeavingStillListed = kept.some(({ node, changes: own }) => voters.includes(node) && own.length > 0);
  return isLeavingStillListed ? { leaving, phases: [], line: undefined } : undefined;
}

/** By `server.N`. */
function votersIn(service: ServiceRecord | undefined): Map<string, ServerAddress> {
  const lines = new Map<string, ServerAddress>();
  for (const [name, value] of Object.entries(service?.options ?? {}))
    if (isAddress(value) && !isObserverLine(value)) lines.set(name, value);
  return lines;
}

function isPartOf(list: ReadonlyMap<string, ServerAddress>, all: ReadonlyMap<string, ServerAddress>): boolean {
  return [...list].every(([name, address]) => isSameValue(address, all.get(name) ?? "") === true);
}

function printLine(name: string, address: ServerAddress): string {
  const { host, ports } = address;
  return `${name}=${isIPv6(host) ? `[${host}]` : host}:${ports}${suffixOf(address)}`;
}
