// The addresses that a service listens on.
import { settingOf, type Member } from "../cluster.ts";
import { healthOf } from "../health.ts";
import { isWildcard } from "./loopback.ts";

export function withoutBrackets(host: string): string {
  return host.replace(/^\[(.*)\]$/, "$1");
}

/** The address of the member's main port, unless it listens on all addresses. */
export function listenAddress(member: Member): string | undefined {
  const text = settingOf(member, healthOf(member)?.address ?? "")?.text;
  return text === undefined || isWildcard(text) ? undefined : text;
}
