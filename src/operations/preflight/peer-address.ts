// The address at which a ZooKeeper server accepts connections from its peers.
import { inVersionRange } from "../../compiler/catalog/version.ts";
import type { Member } from "../../compiler/model/cluster.ts";
import { healthOf } from "../../compiler/model/health.ts";
import { effectiveText } from "../../compiler/model/member-settings.ts";

/** The address of a server in its ensemble, if it has to resolve to the server's own host: the server binds it, or sends it to its peers. */
export function ownPeerHost(member: Member): string | undefined {
  const { role, version } = member;
  const peers = healthOf(member)?.peers;
  if (peers === undefined || role.kind !== "ensemble" || role.servers.length < 2) return undefined;
  const sendsAddress = peers.sendsAddress !== undefined && inVersionRange(peers.sendsAddress, version);
  if (listensOnAllAddresses(member) && !sendsAddress) return undefined;
  return role.servers.find((server) => server.member === member)?.host;
}

/** Whether a server listens for its peers on all addresses. */
export function listensOnAllAddresses(member: Member): boolean {
  return effectiveText(member, healthOf(member)?.peers?.anyAddress ?? "") === "true";
}
