// The addresses at which clients reach a role, and when a client has to switch from the old ones to the new ones.
//
// If step 1 changes `clientPort`, `addressChange` returns `{ urgency: "must", after: 1, before: 1 }` with the action "in its
// server list, change port 2181 to 2182". The new addresses work `after` that step, and step `before` ends the old ones.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { addressOf } from "../../clients/connection-settings.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { isOtherNetwork } from "../../../compiler/model/clients/client-endpoint.ts";
import { isWildcard } from "../../../compiler/model/network/loopback.ts";
import { clientOf } from "../../../compiler/record/server-address.ts";
import { memoizeByText } from "../../../support/memoize.ts";
import { ownLine } from "../changes/observers.ts";
import { timingOf, type RequiredChange } from "./client-change.ts";
import { appliesTo, settingText, type Server, type RoleSnapshot, type Timeline } from "./timeline.ts";

export type Purpose = "session" | "api" | "metrics";

export interface Endpoint {
  readonly node: string;
  readonly host: string;
  /** Whether the service listens only on `host`. */
  readonly isBound: boolean;
  readonly port: number;
  readonly tls: boolean;
}

/** The addresses that a client is configured with. Sessions don't list observers. */
export function endpointsOf(servers: RoleSnapshot, purpose: Purpose, tls: boolean): readonly Endpoint[] {
  const listed = purpose === "session" ? servers.filter(isVoter) : servers;
  // A server can have two listeners with TLS. Its dedicated TLS port comes last, and is preferred.
  return listed.flatMap((server) => listenersOf(server, purpose).findLast((each) => each.tls === tls) ?? []);
}

export function isVoter(server: Server): boolean {
  return ownLine(server.service)?.ports.includes("observer") !== true;
}

/**
 * The ports of a server, and whether each uses TLS. The target's `health.tls` describes two ways to enable TLS:
 *
 *   { port: "secureClientPort" }
 *       a separate port. With `unifiedPort` (`client.portUnification`), the main port accepts TLS too.
 *   { if: "LIBPROCESS_SSL_ENABLED", unless: "LIBPROCESS_SSL_SUPPORT_DOWNGRADE" }
 *       the main port switches to TLS. With the second variable, it still accepts plaintext.
 */
const listenersOf = memoizeByText((server: Server, purpose): readonly Endpoint[] => {
  const { rollout, ports, status } = server.target;
  const { health, access } = rollout;
  const main = health?.port ?? ports[0]?.setting;
  if (purpose === "metrics") {
    if (status.metrics === undefined || !appliesTo(status.metrics, server)) return [];
    // Metrics on the main port, as in Mesos, have that port's listeners below.
    if (status.metrics.port !== main) return listener(server, status.metrics.port, undefined, false);
  }
  const isOn = (option: string | undefined): boolean =>
    option !== undefined && appliesTo({ when: { option, is: "true" } }, server);
  const facts = health?.tls ?? [];
  const flag = facts.find((each) => isOn(each.if));
  return [
    ...(flag === undefined || isOn(flag.unless) ? listener(server, main, health?.address, false) : []),
    ...(flag !== undefined || isOn(access?.unifiedPort) ? listener(server, main, health?.address, true) : []),
    ...facts.flatMap(({ port }) => listener(server, port, access?.tlsAddress ?? health?.address, true)),
  ];
});

/** Empty if the port is closed. */
function listener(
  server: Server,
  portOption: string | undefined,
  addressOption: string | undefined,
  tls: boolean,
): readonly Endpoint[] {
  const { ports, rollout } = server.target;
  const facts = ports.find((each) => each.setting === portOption && appliesTo(each, server));
  if (facts === undefined) return [];
  // `clientPort`, the port of the health check, can also be in the server's own line: `server.1=z1:2888:3888;2181`.
  const line = portOption === rollout.health?.port ? ownLine(server.service) : undefined;
  const port = Number(settingText(server, portOption) ?? (line && clientOf(line).port) ?? facts.fallback);
  const address = settingText(server, addressOption ?? facts.address);
  const host = address !== undefined && isClientAddress(address, server) ? address : server.host;
  const isBound = address !== undefined && !isWildcard(address);
  return port > 0 ? [{ node: server.node, host, isBound, port, tls }] : [];
}

/** Whether clients connect to the address that the service listens on, instead of the node's address. */
function isClientAddress(address: string, server: Server): boolean {
  const { role, rollout } = server.target;
  if (role !== "ensemble") return !isWildcard(address);
  // Clients normally use the host in a server's line, unless `clientPortAddress` is certainly on a different network. With
  // `anyAddress` (`quorumListenOnAllIPs`), that host may be a NAT address that forwards to it.
  return isOtherNetwork(address, server.host, settingText(server, rollout.health?.peers?.anyAddress) === "true");
}

/** How many of a client's addresses the servers accept. */
export function countReachable(endpoints: readonly Endpoint[], servers: RoleSnapshot, purpose: Purpose): number {
  const byNode = new Map(endpoints.map((each) => [each.node, each]));
  const isUsed = ({ node, host, isBound, port, tls }: Endpoint): boolean => {
    const used = byNode.get(node);
    return used?.port === port && used.tls === tls && (!isBound || used.host === host);
  };
  return servers.filter((server) => listenersOf(server, purpose).some(isUsed)).length;
}

/** A client works while it reaches one of its addresses. `list` names them: `its server list`. */
export function addressChange(
  old: readonly Endpoint[],
  next: readonly Endpoint[],
  { states }: Timeline,
  purpose: Purpose,
  list: string,
): readonly RequiredChange[] {
  const edits = editsBetween(old, next);
  const switchesTls = old.length > 0 && next.length > 0 && old[0]?.tls !== next[0]?.tls;
  if (edits.length === 0 && !switchesTls) return [];
  const reachesAny = (endpoints: readonly Endpoint[]) => (servers: RoleSnapshot) =>
    endpoints.length === 0 || countReachable(endpoints, servers, purpose) > 0;
  // `states` are the servers before the rollout, and after each step.
  const timing = timingOf(states, reachesAny(old), reachesAny(next));
  const tlsEdit = `turn TLS ${next[0]?.tls === true ? "on" : "off"}`;
  const listEdit = `in ${list}, ${edits.join(", and ")}`;
  let action = listEdit;
  if (switchesTls) action = edits.length === 0 ? `${tlsEdit} in ${list}` : `${tlsEdit}; ${listEdit}`;
  // A scraper isn't cut off from metrics that no longer exist.
  const isUrgent = timing.urgency === "must" && (purpose !== "metrics" || next.length > 0);
  if (isUrgent) return [{ subject: "addresses", ...timing, action }];
  // The old list keeps working, so the client should wait until all of its new addresses do.
  const { after } = timingOf(
    states,
    () => true,
    (servers) => countReachable(next, servers, purpose) === next.length,
  );
  return [{ subject: "addresses", urgency: "should", after, action }];
}

function editsBetween(old: readonly Endpoint[], next: readonly Endpoint[]): readonly string[] {
  const [before, after] = [new Map(old.map((each) => [each.node, each])), new Set(next.map(({ node }) => node))];
  const edits = new Set<string>();
  const ports = new Set(next.map(({ port }) => port));
  const [added, removed]: [Endpoint[], Endpoint[]] = [[], old.filter(({ node }) => !after.has(node))];
  for (const endpoint of next) {
    const earlier = before.get(endpoint.node);
    if (earlier !== undefined && addressOf(earlier) === addressOf(endpoint)) continue;
    if (earlier?.host === endpoint.host && ports.size === 1)
      edits.add(`change port ${earlier.port} to ${endpoint.port}`);
    else {
      added.push(endpoint);
      if (earlier !== undefined) removed.push(earlier);
    }
  }
  if (added.length > 0) edits.add(`add ${listText(added)}`);
  if (removed.length > 0) edits.add(`remove ${listText(removed)}`);
  return [...edits];
}

const maxListed = 5;

export function listText(endpoints: readonly Endpoint[]): string {
  if (endpoints.length > maxListed) return `the addresses of \`${joinNames(endpoints.map(({ node }) => node))}\``;
  return formatList(endpoints.map((each) => `\`${addressOf(each)}\``));
}

/** Whether to assume that a client has used TLS. If the servers offer both modes, it may use the one that the rollout ends. */
export function likelyTls({ first, last }: Timeline, purpose: Purpose, preferred: boolean): boolean {
  const available = [preferred, !preferred].filter((tls) => endpointsOf(first, purpose, tls).length > 0);
  const ending = available.find((tls) => countReachable(endpointsOf(first, purpose, tls), last, purpose) === 0);
  return ending ?? available[0] ?? preferred;
}
