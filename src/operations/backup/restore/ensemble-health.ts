// Whether an ensemble serves its data, according to the hosts that `mesosc restore` has read.
import { isQuorum, plainQuorum } from "../../../compiler/model/quorum.ts";
import type { HostCopies, ListedCopy } from "./find-copies.ts";

/** `unknown` if a server that doesn't answer may have a quorum, and `split` if there are several leaders. */
export type Health = "healthy" | "split" | "down" | "unknown";

export function serverCopy(host: HostCopies, copies: readonly ListedCopy[]): ListedCopy | undefined {
  return copies.find((copy) => copy.host === host.serverHost.host && copy.kind === "server");
}

export function healthOf(hosts: readonly HostCopies[], copies: readonly ListedCopy[]): Health {
  // Only servers with the ensemble's data count. A host that couldn't be read may have it, whereas an empty server doesn't. An
  // unmanaged server, such as one that its package has started, counts only if its data is known to be the ensemble's.
  const members = hosts.filter((host) => {
    const liveData = serverCopy(host, copies);
    return liveData === undefined
      ? host.problems.length > 0
      : liveData.origin !== "foreign" && (!liveData.isUnmanaged || liveData.origin === "own");
  });
  if (members.some(({ state }) => state === "serving")) return leadersIn(hosts).length > 1 ? "split" : "healthy";
  if (hosts.every(({ state }) => state === "unreachable")) return "unknown";
  const possible = members.filter(({ serverHost, state }) => serverHost.membership === "voter" && state !== "stopped");
  const mayServe = areQuorum(possible, votersIn(hosts)) && members.some(({ state }) => state === "unknown");
  return mayServe ? "unknown" : "down";
}

/** A former server may lead a different ensemble. */
export function leadersIn(hosts: readonly HostCopies[]): readonly string[] {
  const present = hosts.filter(({ serverHost }) => serverHost.membership !== "removed");
  return present.filter(({ leads }) => leads).map(({ serverHost }) => serverHost.host);
}

export function areQuorum(some: readonly HostCopies[], voters: readonly HostCopies[]): boolean {
  const names = (hosts: readonly HostCopies[]): readonly string[] => hosts.map(({ serverHost }) => serverHost.host);
  return isQuorum(voters[0]?.serverHost.weights ?? plainQuorum(names(voters)), names(some));
}

export function votersIn(hosts: readonly HostCopies[]): readonly HostCopies[] {
  return hosts.filter(({ serverHost }) => serverHost.membership === "voter");
}
