// The addresses that a service listens on.
import { settingOf, type Member, type Setting } from "../cluster.ts";
import { healthOf } from "../health.ts";
import { isWildcard } from "./loopback.ts";

export function withoutBrackets(host: string): string {
  return host.replace(/^\[(.*)\]$/, "$1");
}

/** The address of the member's main port, unless it listens on all addresses. */
export function listenAddress(member: Member): string | undefined {
  const text = listenSetting(member)?.text;
  return text === undefined || isWildcard(text) ? undefined : text;
}

/** The main port of a server without a plaintext port is its TLS port. */
export function listenSetting(member: Member): Setting | undefined {
  const isClosed = settingOf(member, "clientPort")?.text === "0";
  return settingOf(member, isClosed ? "secureClientPortAddress" : (healthOf(member)?.address ?? ""));
}
