// Recognizes addresses that other hosts cannot reach.
import type { Address, Node } from "../cluster.ts";

/** Matches every loopback address; rejects most others quickly. */
const hint = /127|1\]?\.?$|localhost|loopback/i;

/** 127.0.0.0/8, also as IPv4-mapped IPv6, ::1, and localhost names. */
export function isLoopback(address: string): boolean {
  if (!hint.test(address)) return false;
  const bare = address
    .toLowerCase()
    .replace(/^\[(.*)\]$/, "$1")
    .replace(/\.$/, "");
  return (
    /^(?:::ffff:)?127(?:\.\d{1,3}){3}$/.test(bare) ||
    /^(?:0{0,4}:){2,7}0{0,3}1$/.test(bare) ||
    /^(?:.+\.)?localhost(?:\.localdomain)?$|^ip6-(?:localhost|loopback)$/.test(bare)
  );
}

/** `isLoopback` for a node's address. */
export function isLoopbackAddress({ kind, text }: Address): boolean {
  return kind === "ipv4" ? text.startsWith("127.") : isLoopback(text);
}

/** The node's address, or else its name, if that is a loopback address. */
export function loopbackAddressOf({ address, name }: Node): string | undefined {
  if (address === undefined) return isLoopback(name) ? name : undefined;
  return isLoopbackAddress(address) ? address.text : undefined;
}

/** The address for Mesos, which supports only IPv4. For a node at `localhost` or `::1`, it is 127.0.0.1. */
export function ipv4Of(node: Node): string | undefined {
  if (node.address?.kind === "ipv4") return node.address.text;
  return loopbackAddressOf(node) === undefined ? undefined : "127.0.0.1";
}

/** 0.0.0.0 and `::`, which listen on all addresses of a host. */
export function isWildcard(address: string): boolean {
  return /^(?:0\.0\.0\.0|\[?(?:::|(?:0{1,4}:){7}0{1,4})\]?)$/.test(address);
}
