// The destinations of the connection table: the ports of each role, with the members that listen on them.
//
// That table says which roles and clients connect to which ports. An ensemble has three destinations by default. The first is
// `{ title: "ensemble main", ports: { first: 2181, last: 2181 }, serves: "sessions", endpoints: [one for each server], … }`.
//
// `serves` names who connects: ZooKeeper clients ("sessions"), the role's own members ("peers", "observers"), masters and agents
// ("mesos"), clients that use `metrics` ("monitoring"), all nodes ("nodes"), or by default the users of the role's "api".
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { NumberRange } from "../../catalog/types/ranges.ts";
import type { PortFacts } from "../../targets/target.ts";
import type { Member, Role } from "../cluster.ts";
import { applies } from "../conditions.ts";
import { hasRandomRmiPort, opensRandomJmxPort } from "./jmx.ts";
import { listenAddress, withoutBrackets } from "./listen-addresses.ts";
import { isLoopback, isWildcard } from "./loopback.ts";
import { effectiveText } from "../member-settings.ts";
import { metricsPortsOf } from "./metrics.ts";
import { taskPortsOf } from "./offered-ports.ts";
import { portsOf, rmiPortProperty, serverOf, type Port } from "./ports.ts";
import { roleTitle } from "../role-title.ts";

export type Protocol = "tcp" | "udp";

/** What the members of a destination have in common. */
interface Listener {
  /** Undefined if the port is chosen at run time. A firewall then restricts the kernel's whole range of random ports. */
  readonly ports: NumberRange | undefined;
  readonly protocol: Protocol;
  readonly purpose: string;
  /** The setting that determines the port. */
  readonly key: string;
  /** `local`: it listens only on a loopback address. `host`: it listens on the network, but only its own host connects. */
  readonly serves: NonNullable<PortFacts["serves"]> | "tasks" | "local" | "host";
  /** Whether Prometheus can scrape it. */
  readonly hasMetrics?: boolean;
}

export interface Destination extends Listener {
  /** `ensemble main`. */
  readonly title: string;
  /** Undefined for the servers in a ZooKeeper URL that no ensemble declares. */
  readonly role: Role | undefined;
  /** A member with several addresses has an endpoint for each. */
  readonly endpoints: readonly Endpoint[];
}

export interface Endpoint {
  /** Undefined outside the cluster. */
  readonly member: Member | undefined;
  /** An address without brackets, or a name. */
  readonly host: string;
  /** Set for one of `otherPeerAddresses`. */
  readonly isAdditional?: boolean;
}

interface Socket {
  readonly listener: Listener;
  readonly endpoint: Endpoint;
}

export const destinationsOf = memoize((role: Role): readonly Destination[] => {
  const sockets = role.kind === "ensemble" && role.external ? externalSockets(role) : role.members.flatMap(socketsOf);
  const groups = groupBy(sockets, ({ listener: { key, ports, protocol, serves, hasMetrics = false } }) =>
    [key, ports?.first, ports?.last, protocol, serves, hasMetrics].join(" "),
  );
  return Array.from(groups.values(), (group) => ({
    title: roleTitle(role),
    role,
    endpoints: group.map(({ endpoint }) => endpoint),
    ...group[0].listener,
  }));
});

/** The client port of a ZooKeeper server that mesosc doesn't manage. */
export function externalListener(port: number): Listener {
  return { ports: only(port), protocol: "tcp", purpose: "clients", key: "servers", serves: "sessions" };
}

function externalSockets({ servers }: Extract<Role, { kind: "ensemble" }>): readonly Socket[] {
  return servers.map(({ clientHost, clientPort }) => ({
    listener: externalListener(clientPort),
    endpoint: { member: undefined, host: withoutBrackets(clientHost) },
  }));
}

function socketsOf(member: Member): readonly Socket[] {
  const endpoint = { member, host: listenAddress(member) ?? nodeHost(member) };
  return [
    ...portsOf(member).flatMap(fixedSockets),
    ...dynamicListeners(member).map((listener) => ({ listener, endpoint: { member, host: libprocessHost(member) } })),
    ...[...taskListeners(member), ...executorListeners(member)].map((listener) => ({ listener, endpoint })),
    ...jmxListeners(member).map((listener) => ({ listener, endpoint: { member, host: nodeHost(member) } })),
  ];
}

/** Whether every endpoint of the member is its node's address. Much cheaper than listing the endpoints. */
export function usesOnlyNodeHost(member: Member): boolean {
  const hosts = [listenAddress(member), libprocessHost(member), ...portsOf(member).map(hostOf)];
  const own = nodeHost(member);
  return hosts.every((host) => host === undefined || host === own) && serverOf(member)?.otherAddresses === undefined;
}

function fixedSockets(own: Port): readonly Socket[] {
  const { member, port, purpose, key, facts } = own;
  const endpoint = { member, host: withoutBrackets(hostOf(own)) };
  const isLocal = isLoopback(endpoint.host) && !isLoopback(nodeHost(member));
  const serves = isLocal ? "local" : (facts.serves ?? "api");
  const hasMetrics = metricsPortsOf(member).includes(own);
  const listener: Listener = { ports: only(port), protocol: "tcp", purpose, key, serves, hasMetrics };
  const udp: readonly Socket[] = facts.udp === true ? [{ listener: { ...listener, protocol: "udp" }, endpoint }] : [];
  return [{ listener, endpoint }, ...udp, ...additionalSockets(member, listener)];
}

/** The address or name at which a port is reached. */
export function hostOf({ member, facts: { address: addressOption, serves = "api" } }: Port): string {
  if (serves === "peers" || serves === "observers") return serverOf(member)?.host ?? nodeHost(member);
  if (serves === "mesos") return libprocessHost(member);
  if (addressOption === undefined) {
    // The listen address is that of the daemon's main port. It doesn't apply to JMX, whose port the JVM opens.
    return serves === "monitoring" ? nodeHost(member) : (listenAddress(member) ?? nodeHost(member));
  }
  const bound = effectiveText(member, addressOption) ?? "";
  return bound === "" || isWildcard(bound) ? nodeHost(member) : bound;
}

function libprocessHost(member: Member): string {
  const bound = member.environment.find(({ name }) => name === "LIBPROCESS_IP")?.text;
  return typeof bound === "string" && !isWildcard(bound) ? bound : nodeHost(member);
}

export function nodeHost({ node }: Member): string {
  return node.address?.text ?? node.name;
}

function additionalSockets(member: Member, listener: Listener): readonly Socket[] {
  if (listener.key !== "peerPort" && listener.key !== "electionPort") return [];
  return (serverOf(member)?.otherAddresses?.addresses ?? []).map((address) => {
    const [, host = "", peerPort, electionPort] = /^(.*):(\d+):(\d+)$/.exec(address) ?? [];
    return {
      listener: { ...listener, ports: only(Number(listener.key === "peerPort" ? peerPort : electionPort)) },
      endpoint: { member, host: withoutBrackets(host), isAdditional: true },
    };
  });
}

/**
 * The ports that are random unless a variable such as `LIBPROCESS_PORT` is set. Only those have `behindFirewall`, the number that
 * mesosc chooses on a node with a firewall. Once a port has a number, it is in `portsOf` instead.
 */
function dynamicListeners(member: Member): readonly Listener[] {
  return member.role.target.ports
    .filter((facts) => facts.behindFirewall !== undefined && applies(facts, member))
    .filter((facts) => !portsOf(member).some((port) => port.facts === facts))
    .map(({ setting: key, purpose, serves = "api" }) => ({ ports: undefined, protocol: "tcp", purpose, key, serves }));
}

/** The port ranges that an agent offers to tasks. If they are unknown, as with `resources` in a file, they count as dynamic. */
function taskListeners(member: Member): readonly Listener[] {
  return (taskPortsOf(member) ?? [undefined]).flatMap((ports) =>
    protocols.map((protocol): Listener => ({ ports, protocol, purpose: "tasks", key: "resources", serves: "tasks" })),
  );
}

/**
 * An agent starts each executor with `LIBPROCESS_PORT=0`, and relays all messages for it, so no other host connects
 * (apache/mesos: `executorEnvironment` in src/slave/slave.cpp, and src/exec/exec.cpp).
 */
function executorListeners({ role }: Member): readonly Listener[] {
  if (role.kind !== "agents") return [];
  return [{ ports: undefined, protocol: "tcp", purpose: "executors", key: "LIBPROCESS_PORT", serves: "host" }];
}

/** JMX always has a random port for local tools. Remote clients need another one, unless the RMI port is set. */
function jmxListeners(member: Member): readonly Listener[] {
  if (!opensRandomJmxPort(member)) return [];
  const common = { ports: undefined, protocol: "tcp" } as const;
  if (hasRandomRmiPort(member))
    return [{ ...common, purpose: "JMX connections", key: rmiPortProperty, serves: "monitoring" }];
  return [{ ...common, purpose: "local JMX", key: "com.sun.management.jmxremote.local.port", serves: "host" }];
}

const protocols: readonly Protocol[] = ["tcp", "udp"];

function only(port: number): NumberRange {
  return { first: port, last: port };
}

/** `2181`, `31000-32000` or `dynamic`. */
export function formatPorts(ports: NumberRange | undefined): string {
  if (ports === undefined) return "dynamic";
  return ports.first === ports.last ? String(ports.first) : `${ports.first}-${ports.last}`;
}
