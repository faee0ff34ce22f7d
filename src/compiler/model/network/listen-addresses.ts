// The addresses that a service listens on.
import { inVersionRange } from "../../catalog/version.ts";
import { settingOf, type Member } from "../cluster.ts";
import { healthOf } from "../health.ts";
import { isWildcard } from "./loopback.ts";
import { effectiveText } from "../member-settings.ts";

export function withoutBrackets(host: string): string {
  return host.replace(/^\[(.*)\]$/, "$1");
}

/** The address of the member's main port, unless it listens on all addresses. */
export function listenAddress(member: Member): string | undefined {
  const text = settingOf(member, healthOf(member)?.address ?? "")?.text;
  return text === undefined || isWildcard(text) ? undefined : text;
}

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
