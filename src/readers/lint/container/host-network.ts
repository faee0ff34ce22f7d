// Reports the mistakes of Compose services with `network_mode: host`, which have neither their own ports nor DNS names.
//
// A list with the services' names gets only warnings, because each service may be started alone, on a host of that name.
import portClash from "../../../compiler/checks/network/port-clash.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isLoopback } from "../../../compiler/model/network/loopback.ts";
import { groupsOfSeveral } from "../../../support/group-by.ts";
import { standsForHost } from "../../hosts/syntax/placeholders.ts";
import type { Span } from "../../../compiler/text/source.ts";
import { serverListMismatch } from "../codes.ts";
import { finding } from "../finding.ts";
import { locateDaemon, locateNames } from "../locate.ts";
import type { ContainerizedServer } from "./context.ts";
import { findListeners } from "./listeners.ts";

/** Takes the servers of one ensemble. */
export function* checkHostNetwork(servers: readonly ContainerizedServer[]): Iterable<Diagnostic> {
  const together = servers.filter(
    ({ spec, host }) => spec.scheduling?.hasPlacement === false && host.path === servers[0]?.host.path,
  );
  const onHost = together.filter(({ spec }) => spec.network?.mode === "host");
  if (together.length < 2) return;
  yield* checkClientPorts(onHost);

  const named = onHost.filter(isListedAsService);
  if (named[0] === undefined) return;
  yield finding(serverListMismatch, locateNetworkMode(named[0]), {
    message: `the server list has ${formatList(named.map(findListedHost))}, but the name of a service on the host's network doesn't resolve`,
    label: "Compose provides no DNS names on this network",
    help: "remove `network_mode`, or list the servers by the addresses of their hosts",
    severity: "warning",
  });
}

function* checkClientPorts(servers: readonly ContainerizedServer[]): Iterable<Diagnostic> {
  const identify = (server: ContainerizedServer): string | undefined => {
    const { clientPorts, clientAddress = "" } = findListeners(server);
    const host = findListedHost(server);
    if (clientPorts[0] === undefined || host === "" || standsForHost(host)) return undefined;
    return [isLoopback(host) || isListedAsService(server) ? "" : host, clientAddress, clientPorts[0]].join(" ");
  };
  const [group = []] = groupsOfSeveral(servers, identify).values();
  const [first, second] = group;
  if (first === undefined || second === undefined) return;
  const isCertain = group.every((each) => !isListedAsService(each) && each.spec.scheduling?.mayUseSwarm === false);
  yield finding(portClash, locateNetworkMode(second), {
    message: `${formatList(group.map(({ spec }) => spec.name))} use the host's network and the same client port, ${findListeners(first).clientPorts[0]}, so only one of them starts on a host`,
    label: "shares the ports of the host",
    help: "remove `network_mode`, or give each server its own client, quorum and election ports",
    severity: isCertain ? "error" : "warning",
  });
}

/** The host in the server's line, after `extra_hosts`. Empty if the line is unknown. */
function findListedHost({ ensemble, daemon, spec }: ContainerizedServer): string {
  const { host = "" } = ensemble.majorityLines.find(({ id }) => id === daemon.id) ?? {};
  return spec.network?.extraHosts.get(host) ?? host;
}

function isListedAsService(server: ContainerizedServer): boolean {
  const { name, network } = server.spec;
  const isMapped = server.ensemble.servers.some(({ host }) => host.container?.spec?.network?.extraHosts.has(name));
  return findListedHost(server) === name.toLowerCase() && !isMapped && network?.resolvesExternalNames === false;
}

function locateNetworkMode(server: ContainerizedServer): Span {
  return locateNames(server, ["network_mode", "net"])?.value ?? locateDaemon(server);
}
