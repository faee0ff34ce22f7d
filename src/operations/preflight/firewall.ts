// Requires that firewalld or ufw on the host admits the cluster's ports. With `firewall = nftables`, it also requires the command
// `nft`, and that the node connects to its peers from an address that their rules admit.
//
// The keys of `failures` are outcomes of the host's test, and `{detail}` is what the host has found.
import { portFiltered } from "./codes.ts";
import { membersOn, type Cluster, type Node } from "../../compiler/model/cluster.ts";
import { addressKind, sourceAddressesOf } from "../../compiler/model/network/connection-sources.ts";
import { ownPortsOn, restrictedPorts, type OwnPort } from "../../compiler/model/network/connections.ts";
import { formatPorts } from "../../compiler/model/network/destinations.ts";
import { isLoopback } from "../../compiler/model/network/loopback.ts";
import { firstOfEach, groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import { errorIf, failure, type Requirement } from "./requirement.ts";
import { toolRequirement } from "./tools.ts";

/** `isNew` is false if the state file has services on the node. */
export function firewallRequirements(cluster: Cluster, node: Node, isNew: boolean): readonly Requirement[] {
  return [...toolRequirements(node), ...hostRequirements(cluster, node, isNew), ...routeRequirements(cluster, node)];
}

/**
 * The ports of a ZooKeeper server are `2181/tcp 2888/tcp! 3888/tcp!`, where `!` marks those that its peers need. If a marked
 * port is blocked, the outcome has the mark too (`ufw!`), and is an error on a new node. Any other blocked port is a warning.
 */
function hostRequirements(cluster: Cluster, node: Node, isNew: boolean): readonly Requirement[] {
  const isRemote = ({ sources }: OwnPort): boolean =>
    sources.some(({ client, members }) => client !== undefined || members.some((member) => member.node !== node));
  // ZooKeeper's clients don't have to be declared, so their port ("sessions") always counts.
  const ports = ownPortsOn(cluster, node).filter(
    (port) => port.ports !== undefined && (port.serves === "sessions" || isRemote(port)),
  );
  if (ports.length === 0 || isLoopback(node.address?.text ?? node.name)) return [];
  const words = ports.map((port) => `${formatPorts(port.ports)}/${port.protocol}${port.serves === "peers" ? "!" : ""}`);
  const scope =
    node.firewall === undefined ? "any host; `mesosc ports` lists who needs each port" : "only the declared sources";
  const remedy = `run \`{detail}\` there as root, which admits ${scope}`;
  const entries = ["firewalld", "ufw"].flatMap((name) => {
    const message = `${name} blocks ports that other nodes or clients connect to`;
    return [
      [name, failure(portFiltered, "warning", message, remedy)] as const,
      [`${name}!`, failure(portFiltered, errorIf(isNew), message, remedy)] as const,
    ];
  });
  const [claim, failures] = ["the host's firewall admits the cluster's ports", Object.fromEntries(entries)];
  const address = node.address?.text ?? node.name;
  return [
    { test: "host_firewall", arguments: [address, ...words], claim, failures, service: undefined, span: node.span },
  ];
}

function toolRequirements({ firewall }: Node): readonly Requirement[] {
  if (firewall === undefined) return [];
  return [{ ...toolRequirement("nft", "the firewall", firewall.span), service: undefined, isForFirewall: true }];
}

/** Tests the route to one IPv4 peer of each role. */
function routeRequirements(cluster: Cluster, node: Node): readonly Requirement[] {
  const candidates = membersOn(cluster, node).flatMap(({ role }) => protectedPeers(cluster).get(role) ?? []);
  const peers = firstOfEach(
    candidates.filter(({ member }) => member?.node !== node),
    ({ member }) => member?.role,
  );
  return [...new Set(peers.map(({ host }) => host))].map((host) => {
    const admitted = sourceAddressesOf(cluster, node).filter(({ kind }) => kind === "ipv4");
    const message = `connections to ${host} come from {detail}, which the firewall doesn't admit`;
    return {
      test: "source_address",
      arguments: [host, ...admitted.map(({ text }) => text)],
      claim: `connections to ${host} come from a declared address`,
      failures: {
        undeclared: failure(portFiltered, "warning", message, "add that address to the node's `source_addresses`"),
      },
      service: undefined,
      isForFirewall: true,
      span: node.address?.span ?? node.span,
    };
  });
}

/** By the role that connects. Two endpoints of each role, because one can be on the source's own node. */
const protectedPeers = memoize((cluster: Cluster) => {
  const peers = [...groupBy(restrictedPorts(cluster), ({ role }) => role).values()].flatMap((ports) => {
    const usable = ports
      .flatMap(({ endpoints }) => endpoints)
      .filter(
        ({ member, host }) => member?.node.firewall !== undefined && addressKind(host) === "ipv4" && !isLoopback(host),
      );
    const endpoints = firstOfEach(usable, ({ member }) => member).slice(0, 2);
    const sources = new Set(ports.flatMap((port) => port.sources));
    return [...sources].flatMap(({ role: from }) => endpoints.map(({ member, host }) => ({ from, member, host })));
  });
  return groupBy(peers, ({ from }) => from);
});
