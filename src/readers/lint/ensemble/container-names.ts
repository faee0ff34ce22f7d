// Reports the hosts in a server list that the containers of a Compose file can't reach.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { nearestNode } from "../../../compiler/diagnostics/nearest.ts";
import { didYouMean, formatList } from "../../../compiler/diagnostics/wording.ts";
import { isLoopback } from "../../../compiler/model/network/loopback.ts";
import { serverListMismatch } from "../codes.ts";
import { isReachable } from "../../import/nodes/host-names.ts";
import { isPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import { isValidLine, lineMatchesHost, type Server, type ServerLine } from "../../import/loose-files/server-lines.ts";
import { isCutOff } from "../container/context.ts";
import { finding } from "../finding.ts";
import { locateDaemon, locateNames } from "../locate.ts";
import { nameOf, spanOfLine, type EnsembleContext } from "./context.ts";
import { certaintyOf } from "../certainty.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";

export function* checkContainerNames(context: EnsembleContext): Iterable<Diagnostic> {
  const { servers, checkedDaemonOf } = context;
  const isInProject = (server: Server): boolean =>
    server.host.container !== undefined &&
    certaintyOf(server, serverKey("N")) !== "unknown" &&
    server.host.path === servers[0].host.path;
  if (servers.length < 2 || !servers.every(isInProject)) return;
  if (servers.some((server) => locateNames(checkedDaemonOf(server), ["network_mode", "net"]) !== undefined)) return;
  yield* loopbackPeers(context);
  yield* unknownPeers(context);
  yield* separatedPeers(context);
}

/** Reports only the server that reaches the fewest peers, because its peers can't reach it either. */
function* separatedPeers({ servers, expectedIds, checkedDaemonOf }: EnsembleContext): Iterable<Diagnostic> {
  const byId = new Map(servers.map((server) => [expectedIds.get(server), server.host.container?.spec]));
  const results = servers.map((server) => {
    const ownSpec = server.host.container?.spec;
    const peers = server.serverLines.flatMap(({ id, host }) => {
      const peer = byId.get(id);
      // A name with a domain can also lead to a published port.
      if (ownSpec?.scheduling === undefined || peer?.network?.names.includes(host) !== true || !isShortName(host))
        return [];
      return isCutOff(ownSpec, peer, host) ? peer : [];
    });
    return { server, peers };
  });
  const [worst] = results.toSorted((left, right) => right.peers.length - left.peers.length);
  const network = worst?.peers[0]?.network?.networks?.[0];
  if (worst === undefined || network === undefined) return;
  const { server, peers } = worst;
  yield finding(serverListMismatch, locateDaemon(checkedDaemonOf(server)), {
    message: `${nameOf(server)} can't reach ${formatList(peers.map(({ name }) => name))}, because the containers have no network in common`,
    label: `not on the network ${network}`,
    help: "attach all servers to the same network",
    severity: "warning",
  });
}

function listing(line: ServerLine, servers: readonly Server[]): Server | undefined {
  return servers.find(({ serverLines }) => serverLines.some(({ id, host }) => id === line.id && host === line.host));
}

/** One finding is enough, because such a list was written for a single host. */
function* loopbackPeers(context: EnsembleContext): Iterable<Diagnostic> {
  const { servers, majorityLines, expectedIds } = context;
  for (const line of majorityLines.filter(({ host }) => isLoopback(host))) {
    const peer = servers.find((each) => expectedIds.get(each) === line.id);
    const others = servers.filter(
      (each) => each !== peer && each.daemon.id !== undefined && each.daemon.id !== line.id,
    );
    const server = listing(line, others);
    if (server === undefined) continue;
    yield finding(serverListMismatch, spanOfLine(server, line.key, context), {
      message: `${nameOf(server)} can't reach \`${line.key}\` at ${line.host}, because each container has its own network`,
      label: `this is ${nameOf(server)} itself`,
      help: `list each server by the name of its ${server.host.fileKind === "script" ? "container" : "service"}, such as \`${(peer ?? server).host.containerName ?? ""}\``,
    });
    return;
  }
}

/** Several unknown names share one finding, because they usually come from one copied list. */
function* unknownPeers(context: EnsembleContext): Iterable<Diagnostic> {
  const { servers, majorityLines, expectedIds } = context;
  const { network } = servers[0].host.compose ?? {};
  if (network === undefined || network.resolvesExternalNames) return;
  const unlisted = servers.filter((server) => !majorityLines.some((line) => lineMatchesHost(line, server)));
  const services = unlisted.flatMap((server) => server.host.containerName ?? []);
  const unmatched = majorityLines.filter((line) => !servers.some((server) => lineMatchesHost(line, server)));
  // If the servers publish their quorum ports, a list that has hardly any service can name the Docker hosts instead.
  const isPublished = ({ ports: [quorum] }: ServerLine): boolean =>
    servers.some(({ host }) => host.container?.spec?.ports?.some(({ published }) => published === quorum));
  if (majorityLines.length - unmatched.length < 2 && unmatched.some(isPublished)) return;
  const unknown = unmatched.flatMap((line) => {
    const server = listing(line, servers);
    if (server === undefined || !isValidLine(line) || !isShortName(line.host)) return [];
    return isDeclared(line.host, network.names, services)
      ? []
      : { ...line, span: spanOfLine(server, line.key, context) };
  });
  const [first, ...others] = unknown;
  if (first === undefined) return;
  if (others.length === 0) {
    const meant = nearestNode(first.host, services) ?? (services.length === 1 ? services[0] : undefined);
    yield finding(serverListMismatch, first.span, {
      message: `\`${first.key}\` has the host ${first.host}, which is not a service, an alias or an extra host in this file`,
      label: didYouMean(meant, "unknown host"),
      help: meant === undefined ? `add a service named ${first.host}, or correct the name` : undefined,
      severity: "warning",
    });
    return;
  }
  const replacements = unknown.flatMap(({ id, host }) => {
    const service = unlisted.find((server) => expectedIds.get(server) === id)?.host.containerName;
    return service === undefined ? [] : `${host} with ${service}`;
  });
  yield finding(serverListMismatch, first.span, {
    message: `the server list has the hosts ${formatList(unknown.map(({ host }) => host))}, which are not services, aliases or extra hosts in this file`,
    label: "unknown host",
    help:
      replacements.length === unknown.length
        ? `in every server's list, replace ${formatList(replacements)}`
        : "add services with these names, or correct the names",
    severity: "warning",
  });
}

function isShortName(host: string): boolean {
  return /^[a-z][\w-]{0,62}$/.test(host) && isReachable(host) && !isPlaceholderHost(host);
}

/** Compose also names containers `PROJECT-SERVICE-1`. */
function isDeclared(name: string, names: ReadonlySet<string>, services: readonly string[]): boolean {
  const container = name.replace(/[-_]\d+$/, "");
  if (container !== name && services.some((service) => container.endsWith(service))) return true;
  return names.has(name);
}
