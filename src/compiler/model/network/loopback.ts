// Recognizes addresses that other hosts cannot reach.
import type { Address } from "../cluster.ts";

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

/** 0.0.0.0 and `::`, which listen on all addresses of a host. */
export function isWildcard(address: string): boolean {
  return /^(?:0\.0\.0\.0|\[?(?:::|(?:0{1,4}:){7}0{1,4})\]?)$/.test(address);
}
