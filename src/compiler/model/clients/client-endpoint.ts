// Finds the address and port at which clients reach a ZooKeeper server.
import { isIPv4 } from "../../catalog/ip-address.ts";
import type { HostPort } from "../../catalog/value.ts";
import { settingOf, type EnsembleServer, type Member } from "../cluster.ts";
import { effectiveText, numericValue } from "../member-settings.ts";
import { isLoopback, isWildcard } from "../network/loopback.ts";

/** A server's TLS or plaintext endpoint. Undefined if the server has no port of that kind. */
export function findClientEndpoint(server: EnsembleServer, tls: boolean): HostPort | undefined {
  const { member, host, clientHost, clientPort } = server;
  const mainEndpoint = { host: clientHost, port: clientPort };
  // An external ensemble has no members, and lists the ports that its clients use.
  if (member === undefined) return mainEndpoint;
  if (!tls) return isTlsOnly(member) ? undefined : mainEndpoint;

  const tlsPort = numericValue(settingOf(member, "secureClientPort")?.value);
  if (tlsPort !== undefined) return { host: chooseClientHost(member, host, "secureClientPortAddress"), port: tlsPort };
  const mainPortAcceptsTls = effectiveText(member, "client.portUnification") === "true";
  return mainPortAcceptsTls ? mainEndpoint : undefined;
}

export function isTlsOnly(member: Member): boolean {
  return settingOf(member, "clientPort")?.text === "0";
}

/** Clients use the same host as the other servers do, unless `bindOption` binds their port to another network. */
export function chooseClientHost({ settings }: Member, quorumHost: string, bindOption: string): string {
  const bindAddress = settings.get(bindOption)?.text ?? quorumHost;
  const quorumListensOnAll = settings.get("quorumListenOnAllIPs")?.text === "true";
  return isOtherNetwork(bindAddress, quorumHost, quorumListensOnAll) ? bindAddress : quorumHost;
}

/** Whether remote clients can reach a port only at its `bindAddress`, and certainly not at `quorumHost`. */
export function isOtherNetwork(bindAddress: string, quorumHost: string, quorumListensOnAll: boolean): boolean {
  // Such a server never binds to `quorumHost`, which can therefore be a NAT address that forwards to `bindAddress`.
  if (quorumListensOnAll) return false;
  // Only IPv4 addresses can be compared as strings: a name can resolve to anything, and IPv6 has several spellings.
  const isDifferent = bindAddress !== quorumHost && isIPv4(bindAddress) && isIPv4(quorumHost);
  return isDifferent && !isWildcard(bindAddress) && !isLoopback(bindAddress);
}
