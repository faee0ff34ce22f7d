// Reports the published ports of a container that lead to nothing.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { isLoopback } from "../../../compiler/model/network/loopback.ts";
import { endpointUnavailable } from "../codes.ts";
import { parsePort } from "../../../compiler/record/server-line.ts";
import { memoize } from "../../../support/memoize.ts";
import type { ContainerFacts, ContainerPort } from "../../hosts/containers/container-facts.ts";
import { finding } from "../finding.ts";
import { locateOrDaemon, replaceWritten, type ContainedServer } from "./context.ts";
import { findListeners, findMeantListener } from "./listeners.ts";

/** Images expose these for SSH and for peers, so files publish them out of habit. */
const habitualPorts: ReadonlySet<number> = new Set([22, 2888, 3888]);

export function* checkPublishedPorts(server: ContainedServer): Iterable<Diagnostic> {
  const { name, ports: declared = [], network } = server.facts;
  const { ports, clientPorts, clientAddress } = findListeners(server);
  const [clientPort] = clientPorts;
  if (ports === undefined || clientPort === undefined) return;
  // The host's network ignores published ports, and in a shared one they can be those of another container.
  if ((network !== undefined && network.mode !== "own") || hasSharedNetwork(server.host.container?.project ?? []))
    return;

  const forClients = declared.filter((each) => clientPorts.some((port) => mayCover(each, port)));
  const isClientPortForwarded = forClients.some(isForwarded);
  for (const each of declared) {
    const { target, isPublished, published } = each;
    const hasClientPort = isForwarded(each) ? isClientPortForwarded : forClients.length > 0;
    const port = parsePort(target.text);
    if (port === undefined || habitualPorts.has(port) || (!isPublished && hasClientPort)) continue;
    const subject = `${name} ${isForwarded(each) ? "publishes" : "declares"} the container's port ${port}`;
    if (isPublished && port === clientPort && clientAddress !== undefined && isLoopback(clientAddress))
      yield finding(endpointUnavailable, locateOrDaemon(server, target), {
        message: `${subject}, but the server listens there only on ${clientAddress}`,
        label: "unreachable from outside the container",
        help: `replace the client address ${clientAddress} with 0.0.0.0`,
      });
    if (ports.has(port)) continue;

    const meant = findMeantListener(server, port);
    const replacement = meant === undefined && !hasClientPort ? String(clientPort) : meant?.port;
    const otherwise = meant?.howToEnable === undefined ? "" : `, or ${meant.howToEnable}`;
    const kept = published === undefined ? "" : `, and keep ${published} as the published port`;
    yield finding(endpointUnavailable, locateOrDaemon(server, target), {
      message: `${subject}, but ${meant?.state ?? `the client port is ${clientPort}`}`,
      label: "nothing listens on this port",
      help:
        replacement === undefined ? `remove the port${otherwise}` : `use ${replacement} as the container's port${kept}`,
      fix: replaceWritten(server, target, replacement),
      // A port without a recognizable purpose is only superfluous.
      severity: hasClientPort && meant === undefined ? "information" : "warning",
    });
  }
}

export function hasSharedNetwork(project: readonly ContainerFacts[]): boolean {
  return listNetworkModes(project).has("shared");
}

const listNetworkModes = memoize(
  (project: readonly ContainerFacts[]) => new Set(project.map(({ network }) => network?.mode)),
);

/** A Kubernetes Service forwards a port too, although only within the cluster. */
function isForwarded({ isPublished, published }: ContainerPort): boolean {
  return isPublished || published !== undefined;
}

/** An unknown port can be any port. */
function mayCover({ target }: ContainerPort, port: number): boolean {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(target.text) ?? [];
  return first === undefined || (Number(first) <= port && port <= Number(last));
}
