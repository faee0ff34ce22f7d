// Reports the connection strings in a project that don't match its servers.
//
// If the server `zk` has `ports: ["2182:2181"]`, the string `zk:2182` is reported, with the fix `zk:2181`. A `zk://` URL or the
// value of `KAFKA_ZOOKEEPER_CONNECT` is always checked, and any other list of addresses only if all its hosts are servers.
import type { Problem } from "../../../compiler/checks/check.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { nearestNode } from "../../../compiler/diagnostics/nearest.ts";
import { didYouMean } from "../../../compiler/diagnostics/wording.ts";
import { connectionStringWrong } from "../codes.ts";
import type { ContainerSpec } from "../../hosts/containers/container-spec.ts";
import type { Traced } from "../../hosts/syntax/traced.ts";
import { isAddress, isReachable } from "../../import/nodes/host-names.ts";
import { isPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import { finding } from "../finding.ts";
import type { ConnectionString, ServerAddress } from "./connection-strings.ts";
import { isCutOff, locateOrDaemon, replaceWritten, type ContainerizedServer } from "./context.ts";
import { findListeners } from "./listeners.ts";
import type { ContainerProject } from "./project.ts";
import { hasSharedNetwork } from "./published-ports.ts";

interface ResolvedAddress extends ServerAddress {
  /** In lowercase. */
  readonly name: string;
  /** Several servers can share an alias. Undefined if no container has the name. */
  readonly servers: readonly ContainerizedServer[] | undefined;
}

interface StringContext extends ConnectionString {
  readonly project: ContainerProject;
  readonly resolved: readonly ResolvedAddress[];
  /** The servers of the same ensemble that the string doesn't name. */
  readonly omitted: readonly ContainerizedServer[];
}

interface Mistake extends Pick<Problem, "message" | "label" | "help"> {
  readonly at: Traced;
  readonly replacement?: string | undefined;
}

const defaultPort = 2181;

export function* checkClients(project: ContainerProject): Iterable<Diagnostic> {
  const [checkedDaemon] = project.servers;
  for (const string of project.connectionStrings) {
    for (const { at, replacement, ...words } of findMistakes(resolveString(string, project)))
      yield finding(connectionStringWrong, locateOrDaemon(checkedDaemon, at), {
        ...words,
        fix: replaceWritten(checkedDaemon, at, replacement),
      });
  }
}

function resolveString(string: ConnectionString, project: ContainerProject): StringContext {
  const resolved = string.addresses.map((address) => {
    const name = address.host.text.toLowerCase();
    return { ...address, name, servers: project.resolve(name, string.client) };
  });
  const named = new Set(resolved.flatMap(({ servers = [] }) => servers));
  const [first] = named;
  const omitted = project.servers.filter(
    (server) => !named.has(server) && (first === undefined || server.ensemble === first.ensemble),
  );
  return { ...string, project, resolved, omitted };
}

function* findMistakes(context: StringContext): Iterable<Mistake> {
  const { client, chroot, resolved, isKnownToBeZooKeeper } = context;
  if (!isKnownToBeZooKeeper && !resolved.every(({ servers = [] }) => servers.length > 0)) return;
  if (/^\/[^,?]*,[\w.-]+:\d/.test(chroot.text))
    yield {
      at: chroot,
      message: `${client.name} connects only to ${context.list.text}, because everything after the first slash is the chroot`,
      label: "read as one path",
      help: "write the chroot once, after the last server; if the client has already run, its data is below the whole path",
    };

  const seen = new Set<unknown>();
  for (const address of resolved) {
    const { name, port, servers = [] } = address;
    // A server has several ports, and a list of unknown purpose can name them all.
    const identity = servers.length === 1 && isKnownToBeZooKeeper ? servers[0] : `${name}:${port?.text ?? defaultPort}`;
    const mistake = seen.has(identity) ? describeRepetition(address, context) : findAddressMistake(address, context);
    seen.add(identity);
    if (mistake !== undefined) yield mistake;
  }
}

function describeRepetition({ sourceText, host, servers = [] }: ResolvedAddress, context: StringContext): Mistake {
  const [omitted, ...others] = servers.length === 0 ? [] : context.omitted;
  const replacement = omitted && formatAddress(omitted);
  return {
    at: sourceText,
    message: `the connection string of ${context.client.name} lists ${host.text} more than once${omitted === undefined ? "" : `, and lacks ${omitted.host.node.name}`}`,
    label: "repeated",
    help: replacement === undefined ? "list each server once" : `write ${replacement} instead`,
    replacement: others.length === 0 ? replacement : undefined,
  };
}

function findAddressMistake(address: ResolvedAddress, context: StringContext): Mistake | undefined {
  const { name, servers } = address;
  const { network } = context.client;
  // With "shared", the client uses another container's network, so its own settings don't show what it can reach.
  if (network === undefined || network.mode === "shared") return undefined;
  if (!isReachable(name) || name === "host.docker.internal") return findHostAddressMistake(address, context);
  // On the host's network, the names are those of the host.
  if (network.mode === "host") return undefined;
  if (servers === undefined) return findWorkloadName(address, context) ?? findUnknownHostMistake(address, context);
  return findNetworkMistake(address, context) ?? findPortMistake(address, context);
}

function findPortMistake(
  address: ResolvedAddress,
  { client, isKnownToBeZooKeeper }: StringContext,
): Mistake | undefined {
  const { sourceText, host, port, servers = [] } = address;
  const used = readPort(address, client);
  const [server] = servers;
  if (server === undefined || used === undefined) return undefined;
  const accepts = (each: ContainerizedServer): boolean => {
    const { clientPorts, ports } = findListeners(each);
    // A Kubernetes Service has its own port, which other pods use too.
    const isForwarded = each.spec.engine === "kubernetes" && findPublished(each, used) !== undefined;
    return (
      clientPorts.length === 0 ||
      clientPorts.includes(used) ||
      isForwarded ||
      (!isKnownToBeZooKeeper && ports?.has(used) !== false)
    );
  };
  if (servers.some(accepts)) return undefined;
  const [clientPort] = findListeners(server).clientPorts;
  // The name of a pod has a number, and any other name is that of a Service.
  const isService = server.spec.engine === "kubernetes" && !/^[^.]*-\d+(?:\.|$)/.test(host.text);
  const forwarded = server.spec.ports?.find((each) => each.published && each.target.text === String(clientPort));
  const right = (isService ? forwarded?.published : undefined) ?? clientPort;
  const isPublished = findPublished(server, used) !== undefined;
  return {
    at: sourceText,
    message: `${client.name} connects to ${port === undefined ? "the default port" : "port"} ${used} of ${host.text}, but the client port is ${right}`,
    label: isPublished ? "a published port applies only on the host" : "wrong port",
    help: `write ${host.text}:${right}`,
    replacement: `${host.text}:${right}`,
  };
}

function findNetworkMistake(
  { host, name, servers = [] }: ResolvedAddress,
  { client }: StringContext,
): Mistake | undefined {
  const [network] = servers[0]?.spec.network?.networks ?? [];
  if (network === undefined || !servers.every(({ spec }) => isCutOff(client, spec, name))) return undefined;
  return {
    at: host,
    message: `${client.name} can't reach ${host.text}, because the two containers have no network in common`,
    label: `on the network ${network}`,
    help: "attach both containers to the same network",
  };
}

/** A loopback address is that of the host only on the host's network. */
function findHostAddressMistake(address: ResolvedAddress, { client, project }: StringContext): Mistake | undefined {
  const { sourceText, host, name } = address;
  const used = readPort(address, client);
  // If any containers share a network, `localhost` may be a server there.
  if (used === undefined || client.engine !== "docker" || hasSharedNetwork(project.containers)) return undefined;
  const listensOn = (server: ContainerizedServer): boolean => findListeners(server).clientPorts.includes(used);
  const isOnHost = (server: ContainerizedServer): boolean =>
    findPublished(server, used) !== undefined || (server.spec.network?.mode === "host" && listensOn(server));
  // Any other port can be that of an embedded server, or of a server outside the project.
  const server = project.servers.find(isOnHost) ?? project.servers.find(listensOn);
  if (server === undefined) return undefined;

  if (!isReachable(name) && client.network?.mode === "own") {
    const replacement = server.spec.network?.mode === "own" ? formatAddress(server) : undefined;
    return {
      at: sourceText,
      message: `${client.name} can't reach ${server.spec.name} at ${host.text}, because each container has its own network`,
      label: "this is the client's own container",
      help: `write ${replacement ?? "an address of the host"}`,
      replacement,
    };
  }
  const published = server.spec.ports?.find(({ target }) => target.text === String(used))?.published;
  if (isOnHost(server) || published === undefined || !/^\d+$/.test(published)) return undefined;
  return {
    at: sourceText,
    message: `${client.name} connects to port ${used} of the host, but ${server.spec.name} publishes its client port as ${published}`,
    label: "wrong port",
    help: `write ${host.text}:${published}`,
    replacement: `${host.text}:${published}`,
  };
}

/** Another manifest could define a Service of any name, but not likely a second one for a workload that has its own. */
function findWorkloadName({ host, name }: ResolvedAddress, { client, project }: StringContext): Mistake | undefined {
  const workload = name.replace(/\.[\w-]+\.svc\b.*/, "");
  const server = project.servers.find(
    ({ host: { podContainer } }) => podContainer?.workload.resource.name === workload,
  );
  const [service] = server?.spec.network?.services ?? [];
  if (service === undefined) return undefined;
  const replacement = service + name.slice(workload.length);
  return {
    at: host,
    message: `${client.name} connects to ${host.text}, but that is the name of a workload, which only its Service makes resolvable`,
    label: didYouMean(replacement, undefined),
    help: "write the name of the Service",
    replacement,
  };
}

function findUnknownHostMistake(
  { sourceText, host, name }: ResolvedAddress,
  context: StringContext,
): Mistake | undefined {
  const { client, resolved, omitted, project } = context;
  if (isAddress(name) || isPlaceholderHost(name)) return undefined;
  // A name that differs from a server's only in its number was meant for the same ensemble, whatever else resolves.
  const withoutNumbers = (text: string): string => text.replaceAll(/\d+/g, "0");
  const sibling = resolved.find((each) => each.servers?.[0] && withoutNumbers(each.name) === withoutNumbers(name));
  const { servers = [], majorityLines = [] } = sibling?.servers?.[0]?.ensemble ?? {};
  // If all servers in the `server.N` lines of that ensemble are in this project, `zk4` next to `zk1` can't be a further one.
  const isEnsembleComplete = majorityLines.length > 1 && servers.length >= majorityLines.length;
  const mayBeOutside = name.includes(".") || client.network?.resolvesExternalNames !== false;
  const isListed = project.servers.some((server) => server.serverLines.some((line) => line.host === name));
  // A name that could resolve outside the project is reported only if the ensemble is complete and no server lists that name.
  if (mayBeOutside && (!isEnsembleComplete || isListed)) return undefined;

  const names = omitted.map(({ spec }) => spec.name);
  const near = nearestNode(name, names);
  // A single word that resembles no server can be a dummy, such as `ignored` in a container that only runs tools.
  if (near === undefined && resolved.length === 1 && sourceText.text === host.text && !/zk|zoo/.test(name))
    return undefined;
  const meant = near ?? (names.length === 1 ? names[0] : undefined);
  const replacement = client.engine === "docker" ? meant : undefined;
  return {
    at: host,
    message: `${client.name} connects to ${host.text}, but no container of the project has that name`,
    label: didYouMean(replacement, "unknown server"),
    help: omitted.length === 0 ? `remove ${sourceText.text}` : "write the name of a server",
    replacement,
  };
}

/** Undefined if the address has no port, and another variable seems to provide it. */
function readPort({ port }: ServerAddress, { variables }: ContainerSpec): number | undefined {
  if (port !== undefined) return Number(port.text);
  return variables.some(({ origin: { name } }) => /zoo|zk/i.test(name.text) && /port/i.test(name.text))
    ? undefined
    : defaultPort;
}

function findPublished({ spec }: ContainerizedServer, port: number): Traced | undefined {
  return spec.ports?.find(({ published }) => published === String(port))?.target;
}

/** Undefined for a pod, whose address has the name of a Service. */
function formatAddress(server: ContainerizedServer): string | undefined {
  const [port] = findListeners(server).clientPorts;
  return port === undefined || server.spec.engine !== "docker" ? undefined : `${server.spec.name}:${port}`;
}
