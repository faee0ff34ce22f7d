// Reports the ports that a container publishes or declares, but on which its server can't be reached, and a port of the host
// that several servers publish.
import { isIPv4 } from "../../../compiler/catalog/ip-address.ts";
import portClash from "../../../compiler/checks/network/port-clash.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isLoopback } from "../../../compiler/model/network/loopback.ts";
import { endpointUnavailable } from "../codes.ts";
import { parsePort } from "../../../compiler/record/server-line.ts";
import { firstOfEach, groupBy, groupsOfSeveral } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { ContainerSpec, ContainerPort } from "../../hosts/containers/container-spec.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import type { Traced } from "../../hosts/syntax/traced.ts";
import { finding } from "../finding.ts";
import { locateOrDaemon, replaceWritten, type ContainerizedServer } from "./context.ts";
import { findListeners, findIntendedListener } from "./listeners.ts";

/** Images expose these for SSH and for peers, so files publish them out of habit. */
const habitualPorts: ReadonlySet<number> = new Set([22, 2888, 3888]);

/** `2181` or `2181-2183` */
const portRange = /^(\d+)(?:-(\d+))?$/;

/** A declaration of one known port, as opposed to a range or a placeholder. */
interface SinglePort extends ContainerPort {
  readonly number: number;
  /** Whether a client port is declared too, and is forwarded if this port is. If not, this port may be meant for clients. */
  readonly isClientPortCovered: boolean;
}

export function* checkPublishedPorts(server: ContainerizedServer): Iterable<Diagnostic> {
  const { ports: listeningPorts, clientPorts, clientAddress } = findListeners(server);
  const [clientPort] = clientPorts;
  if (listeningPorts === undefined || clientPort === undefined || !hasOwnNetwork(server)) return;

  const listensOnLoopback = clientAddress !== undefined && isLoopback(clientAddress);
  for (const port of selectPortsToCheck(server.spec.ports ?? [], clientPorts)) {
    const publishesClientPort = port.isPublished && port.number === clientPort;
    if (publishesClientPort && listensOnLoopback) yield reportLoopback(server, port, clientAddress);
    if (!listeningPorts.has(port.number)) yield reportNoListener(server, port, clientPort);
  }
}

/** A port of the host that a server publishes. */
interface PortUse {
  readonly server: ContainerizedServer;
  readonly target: Traced;
  readonly published: string;
  readonly address: string;
}

const allAddresses = "0.0.0.0";

/** Takes the servers of one ensemble. Only the first clash is reported, because a copied service repeats all its ports. */
export function* checkSharedPorts(servers: readonly ContainerizedServer[]): Iterable<Diagnostic> {
  const groups = groupBy(servers, (server) => (runsBesidePeers(server) ? server.host.path : server)).values();
  const [clash = []] = [...groups].flatMap((group) => findClashes(group.flatMap(listPortUses)));
  const [first, second] = clash;
  if (first === undefined || second === undefined) return;
  const names = [...new Set(clash.map(({ server }) => server.spec.name))];
  const problem =
    names.length > 1
      ? {
          message: `${formatList(names)} publish the same port of the host, ${first.published}, so only one of them starts`,
          help: "give each server its own port of the host, as in `2182:2181`",
        }
      : {
          message: `${first.server.spec.name} publishes the host's port ${first.published} twice, so it doesn't start`,
          help: "remove one of the two; an override file adds to `ports`, unless you write `ports: !override`",
        };
  yield finding(portClash, locateOrDaemon(second.server, second.target), {
    ...problem,
    label: "already in use",
    related: [{ span: locateOrDaemon(first.server, first.target), message: `used by ${first.server.spec.name}` }],
  });
}

function listPortUses(server: ContainerizedServer): readonly PortUse[] {
  const { ports = [], network, scheduling } = server.spec;
  if (scheduling === undefined || network?.mode !== "own" || scheduling.replicas?.text === "0") return [];
  const uses = ports.flatMap(({ target, published = "", address = "" }) => {
    if (!/^[1-9]\d*$/.test(published) || `${address}${target.text}`.includes(unknownMarker)) return [];
    return { server, target, published, address: address || allAddresses };
  });
  // Compose merges equal mappings.
  return firstOfEach(uses, ({ target, published, address }) => `${address} ${published} ${target.text}`);
}

/** A port that is published on all addresses is also taken on 127.0.0.1. */
function findClashes(uses: readonly PortUse[]): readonly (readonly PortUse[])[] {
  const onAll = new Set(uses.filter(({ address }) => address === allAddresses).map(({ published }) => published));
  const identify = ({ published, address }: PortUse): string =>
    onAll.has(published) && isIPv4(address) ? published : `${address} ${published}`;
  return [...groupsOfSeveral(uses, identify).values()];
}

/**
 * One Compose file can also have a service for each host. Its list then has names that don't come from the project's network.
 * Swarm makes no difference, because it publishes a port on all its hosts.
 */
function runsBesidePeers({ spec: { network }, ensemble }: ContainerizedServer): boolean {
  if (network?.mode !== "own" || network.resolvesExternalNames) return false;
  const isListed = ensemble.majorityLines.some(
    ({ host }) => network.addresses.includes(host) || (network.names.includes(host) && !host.includes(".")),
  );
  return isListed && !ensemble.majorityLines.some(({ host }) => network.extraHosts.has(host));
}

/** The host's network ignores published ports, and in a shared one they can be those of another container. */
function hasOwnNetwork({ spec, host }: ContainerizedServer): boolean {
  const mode = spec.network?.mode ?? "own";
  return mode === "own" && !hasSharedNetwork(host.container?.siblingContainers ?? []);
}

export function hasSharedNetwork(project: readonly ContainerSpec[]): boolean {
  return listNetworkModes(project).has("shared");
}

/** Cached, because it is needed for each server of the project. */
const listNetworkModes = memoize(
  (project: readonly ContainerSpec[]) => new Set(project.map(({ network }) => network?.mode)),
);

function* selectPortsToCheck(declared: readonly ContainerPort[], clientPorts: readonly number[]): Iterable<SinglePort> {
  const forClients = declared.filter((port) => clientPorts.some((number) => mayCover(port, number)));
  const isClientPortDeclared = forClients.length > 0;
  const isClientPortForwarded = forClients.some(isForwarded);
  for (const port of declared) {
    const number = parsePort(port.target.text);
    if (number === undefined || habitualPorts.has(number)) continue;
    const isClientPortCovered = isForwarded(port) ? isClientPortForwarded : isClientPortDeclared;
    // An unpublished port matters only if it may be a mistake for the client port.
    if (port.isPublished || !isClientPortCovered) yield { ...port, number, isClientPortCovered };
  }
}

/** An unknown port can be any port. */
function mayCover({ target }: ContainerPort, number: number): boolean {
  const [, first, last = first] = portRange.exec(target.text) ?? [];
  return first === undefined || (Number(first) <= number && number <= Number(last));
}

/** A Kubernetes Service forwards a port too, although only within the cluster. */
function isForwarded({ isPublished, published }: ContainerPort): boolean {
  return isPublished || published !== undefined;
}

function reportLoopback(server: ContainerizedServer, port: SinglePort, clientAddress: string): Diagnostic {
  return finding(endpointUnavailable, locateOrDaemon(server, port.target), {
    message: `${describePort(server, port)}, but the server listens there only on ${clientAddress}`,
    label: "unreachable from outside the container",
    help: `replace the client address ${clientAddress} with 0.0.0.0`,
  });
}

function reportNoListener(server: ContainerizedServer, port: SinglePort, clientPort: number): Diagnostic {
  const meantListener = findIntendedListener(server, port.number);
  const isMeantForClients = meantListener === undefined && !port.isClientPortCovered;
  const isOnlySuperfluous = meantListener === undefined && port.isClientPortCovered;
  const replacement = isMeantForClients ? String(clientPort) : meantListener?.port;
  const reason = meantListener?.state ?? `the client port is ${clientPort}`;
  return finding(endpointUnavailable, locateOrDaemon(server, port.target), {
    message: `${describePort(server, port)}, but ${reason}`,
    label: "nothing listens on this port",
    help:
      replacement === undefined ? suggestRemoval(meantListener?.howToEnable) : suggestReplacement(port, replacement),
    fix: replaceWritten(server, port.target, replacement),
    severity: isOnlySuperfluous ? "information" : "warning",
  });
}

function describePort({ spec }: ContainerizedServer, port: SinglePort): string {
  return `${spec.name} ${isForwarded(port) ? "publishes" : "declares"} the container's port ${port.number}`;
}

function suggestRemoval(howToEnable: string | undefined): string {
  return howToEnable === undefined ? "remove the port" : `remove the port, or ${howToEnable}`;
}

function suggestReplacement({ published }: ContainerPort, replacement: string): string {
  const help = `use ${replacement} as the container's port`;
  return published === undefined ? help : `${help}, and keep ${published} as the published port`;
}
