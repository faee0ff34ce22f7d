// firewall-source: a node or a client that firewall rules can't identify.
import { groupBy } from "../../../support/group-by.ts";
import { advise, asExample, newValue } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Client } from "../../model/clients/client.ts";
import type { Address, Cluster, Node } from "../../model/cluster.ts";
import { addressKind, sourceAddressesOf } from "../../model/network/connection-sources.ts";
import { connectionsOf, restrictedPorts, type OwnPort } from "../../model/network/connections.ts";
import { isLoopback } from "../../model/network/loopback.ts";
import { declareCheck, type Finding } from "../check.ts";
import { exampleSources } from "./firewall-advice.ts";

export default declareCheck({
  code: "firewall-source",
  severity: "error",
  // Only a cluster file declares the firewall.
  existingFiles: false,
  title: "source without an address for the firewall",
  why: `Firewall rules match IP addresses. They are loaded at boot, before DNS is available, and wouldn't follow a change of a name. So each node and client that connects to a node with a firewall needs an address or a network, in the address family of that node.

A node can keep its DNS name: add \`source_addresses\` to its block, or to the cluster block for all nodes.

A ZooKeeper URL with an undeclared name gets a warning. If the name leads to one of the cluster's own ensembles, the firewall blocks those connections.`,
  complete: true,
  bad: `
cluster prod { firewall = nftables }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk*
client kafka at "kafka.example.com"
                ^^^^^^^^^^^^^^^^^^^ not an IP address`,
  good: ['"kafka.example.com"', "10.30.0.0/24"],
  *run(cluster) {
    const ports = restrictedPorts(cluster);
    const uses = ports.flatMap((port) => {
      const needs = needsOf(port);
      return port.sources.flatMap((source) => needs.map((need) => ({ source, need })));
    });
    const byNode = new Map<Node, Need[]>();
    for (const [{ client, members, addresses }, group] of groupBy(uses, ({ source }) => source)) {
      const byFamily = groupBy(
        group.map(({ need }) => need),
        ({ family }) => family ?? "any",
      );
      if (client !== undefined && client.hasError !== true)
        yield* clientFindings(
          client,
          addresses,
          [...byFamily.values()].map(([need]) => need),
        );
      for (const { node } of members) {
        // Connections within a host are always allowed.
        const remote = [...byFamily.values()].flatMap((needs) => needs.find(({ to }) => to !== node) ?? []);
        if (remote.length > 0) byNode.set(node, remote.concat(byNode.get(node) ?? []));
      }
    }
    yield* nodeFindings(cluster, byNode);
    if (ports.some(({ serves }) => serves === "sessions")) yield* possibleAliases(cluster);
  },
});

/** A source needs an address that the firewall of this node can match. */
interface Need {
  readonly to: Node;
  /** Undefined if the node has a name, addresses of both families, or only loopback addresses. */
  readonly family: "ipv4" | "ipv6" | undefined;
}

const familyTitles = { ipv4: "IPv4", ipv6: "IPv6" };

/** At most two for each family, so that one of them differs from any source node. */
function needsOf({ endpoints }: OwnPort): readonly Need[] {
  const byNode = groupBy(endpoints, ({ member }) => member?.node.firewall && member.node);
  const needs = Array.from(byNode, ([to, own]): Need => {
    const [kind, other] = new Set(own.flatMap(({ host }) => (isLoopback(host) ? [] : addressKind(host))));
    return { to, family: other === undefined && kind !== "name" ? kind : undefined };
  });
  return [...groupBy(needs, ({ family }) => family ?? "any").values()].flatMap((group) => group.slice(0, 2));
}

/** Rules can't match a name. `localhost` needs no rule, because a host's own connections are always admitted. */
function isUnmatchable({ kind, text }: Address): boolean {
  return kind === "name" && !isLoopback(text);
}

function unmetNeed(
  addresses: readonly Address[],
  needs: readonly Need[],
): { readonly to: string; readonly family: string } | undefined {
  const need = needs.find(({ family }) => family !== undefined && !addresses.some(({ kind }) => kind === family));
  return need?.family && { to: need.to.name, family: familyTitles[need.family] };
}

function* clientFindings(
  { name, span, hasAt }: Client,
  addresses: readonly Address[],
  needs: readonly Need[],
): Generator<Finding> {
  const [first] = addresses;
  // `selector-unmatched` reports a client whose hosts have left.
  if (first === undefined && hasAt === true) return;
  if (first === undefined) {
    const at = asExample(newValue({ kind: "client", name }, "at", "10.30.0.0/24"));
    const help = advise`add \`at\` with its addresses or networks, such as \`at ${at}\`; \`at 0.0.0.0/0\` admits every IPv4 address`;
    yield { span, message: `the firewall blocks client ${name}, which has no addresses`, label: "no `at`", help };
    return;
  }
  const names = groupBy(addresses.filter(isUnmatchable), (address) => address.span);
  for (const [at, group] of names) {
    yield {
      span: at,
      message: `the firewall can't admit client ${name} by name: ${formatList(group.map(({ text }) => text))}`,
      label: "not an IP address",
      help: "write the client's IP addresses, or its network, such as `10.30.0.0/24`",
    };
  }
  const unmet = names.size === 0 ? unmetNeed(addresses, needs) : undefined;
  if (unmet === undefined) return;
  yield {
    span: first.span,
    message: `the firewall blocks client ${name}, which has no ${unmet.family} address, but connects to ${unmet.to} over ${unmet.family}`,
    label: `not ${unmet.family}`,
    help: `add the ${unmet.family} addresses that the client connects from`,
  };
}

/** One finding for each declaration of nodes. */
function* nodeFindings(cluster: Cluster, needs: ReadonlyMap<Node, readonly Need[]>): Generator<Finding> {
  const faults = [...needs].flatMap(([node, own]) => {
    if (node.hasAddressError === true) return [];
    const addresses = sourceAddressesOf(cluster, node);
    const name = addresses.find(isUnmatchable)?.text;
    if (name !== undefined) return { node, family: "IP", reason: `rules can't match a name such as ${name}` };
    const unmet = unmetNeed(addresses, own);
    return unmet === undefined
      ? []
      : { node, family: unmet.family, reason: `connections to ${unmet.to} use ${unmet.family}` };
  });
  for (const group of groupBy(faults, ({ node }) => node.span).values()) {
    const [{ node, family, reason }] = group;
    const nodes = group.map((each) => each.node.name);
    yield {
      span: node.address?.span ?? node.span,
      nodes,
      message: `the firewall blocks ${formatList(nodes)}: ${reason}`,
      label: `needs an ${family} address`,
      help: advise`add the addresses or networks that the nodes connect from to their block, or to the cluster block, for example ${exampleSources(cluster)}`,
    };
  }
}

function* possibleAliases(cluster: Cluster): Generator<Finding> {
  for (const { source, destination } of connectionsOf(cluster)) {
    if (source.role === undefined || destination.role !== undefined) continue;
    const names = destination.endpoints.map(({ host }) => host).filter((host) => addressKind(host) === "name");
    if (names.length === 0) continue;
    yield {
      span: source.role.span,
      severity: "warning",
      message: `the firewall has no rule for connections from ${source.title} to ${formatList(names)}`,
      label: "uses undeclared ZooKeeper servers",
      help: "declare them with `ensemble NAME { servers = […] }`, and add `alias_of` if they are this cluster's own servers",
    };
  }
}
