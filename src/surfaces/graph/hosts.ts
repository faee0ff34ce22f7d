// Groups the nodes of a cluster by rack or zone. Equivalent nodes are collapsed into one stack, and so are racks.
import { groupBy } from "../../support/group-by.ts";
import { portsOf, type Port } from "../../compiler/model/network/ports.ts";
import { membersOn, type Cluster, type Member, type Node } from "../../compiler/model/cluster.ts";
import { countDomains, failureDomains } from "../../compiler/model/failure-domains.ts";
import { faultToleranceOf } from "../../operations/status/members/fault-tolerance.ts";
import type { DiagramFinding } from "./findings.ts";
import { serviceName } from "./short-names.ts";

export interface Hosts {
  /** `rack`, `zone`; undefined if the cluster has only one, or none. */
  readonly domain: string | undefined;
  readonly racks: readonly Rack[];
}

/** A failure domain, or several equivalent ones. */
export interface Rack {
  /** Contains undefined for nodes without a failure domain. */
  readonly names: readonly (string | undefined)[];
  /** The services that stop if it fails. */
  readonly stops: readonly string[];
  /** Nodes without a rack. If they were in this rack, losing it would stop a service. */
  readonly unplaced: readonly Node[];
  /** Whether the cluster has errors, which make its fault tolerance unknown. */
  readonly hasErrors: boolean;
  readonly stacks: readonly Stack[];
}

/** A node, or several equivalent ones. */
export interface Stack {
  readonly nodes: readonly Node[];
  readonly services: readonly DrawnService[];
  /** The findings about the nodes themselves. */
  readonly findings: readonly DiagramFinding[];
}

export interface DrawnService {
  readonly member: Member;
  readonly ports: readonly Port[];
  readonly findings: readonly DiagramFinding[];
}

/** Larger groups are collapsed into a stack. The limit is higher for voters, because each one affects the quorum. */
const maxUncollapsed = { voters: 9, others: 3 };

export function hostsOf(cluster: Cluster, findings: readonly DiagramFinding[]): Hosts {
  const domain = failureDomains.find((key) => countDomains(cluster, key) > 1);
  const nodes = cluster.nodes.map((node) => describeNode(node, cluster, findings));
  const byRack = groupBy(nodes, ({ node }) => (domain && node.settings.get(domain)?.text) ?? "");
  const racks = [...byRack].map(([name, own]) => ({
    name: name === "" ? undefined : name,
    own,
    shape: own
      .map(({ shape }) => shape)
      .sort()
      .join("\n"),
    votes: own.some(({ votes }) => votes),
  }));
  return {
    domain,
    racks: collapseEquivalent(racks).map((group) => ({
      names: group.map(({ name }) => name),
      ...lossOf(group[0]?.own.map(({ node }) => node) ?? [], domain, cluster),
      hasErrors: findings.some(({ severity }) => severity === "error"),
      stacks: collapseEquivalent(group.flatMap(({ own }) => own)).flatMap(([first, ...others]) =>
        first === undefined ? [] : [{ ...first, nodes: [first.node, ...others.map(({ node }) => node)] }],
      ),
    })),
  };
}

function describeNode(node: Node, cluster: Cluster, findings: readonly DiagramFinding[]) {
  const here = findings.filter(({ nodes }) => nodes?.has(node));
  const services = membersOn(cluster, node).map((member) => ({
    member,
    ports: portsOf(member),
    findings: here.filter(({ role }) => role === member.role),
  }));
  const own = here.filter(({ role }) => role === undefined);
  const numbers = (of: readonly DiagramFinding[]): number[] => of.map(({ number }) => number);
  const shape = JSON.stringify([
    numbers(own),
    services.map((service) => [
      serviceName(service.member.role),
      service.member.observer,
      service.ports.map(({ port }) => port),
      numbers(service.findings),
    ]),
  ]);
  const votes = services.some(
    ({ member: { role, observer } }) => ["ensemble", "masters"].includes(role.kind) && !observer,
  );
  return { node, services, findings: own, shape, votes };
}

interface Collapsible {
  /** Equal for items that are drawn identically. */
  readonly shape: string;
  readonly votes: boolean;
}

/** Collapses large groups of equivalent items. */
function collapseEquivalent<Item extends Collapsible>(items: readonly Item[]): readonly (readonly Item[])[] {
  const groups = groupBy(items, ({ shape }) => shape);
  return [...groups.values()].flatMap((group) => {
    const limit = group[0].votes ? maxUncollapsed.voters : maxUncollapsed.others;
    return group.length > limit ? [group] : group.map((item) => [item]);
  });
}

/** The impact on the services if all nodes of a rack fail. */
function lossOf(
  nodes: readonly Node[],
  domain: string | undefined,
  { roles }: Cluster,
): Pick<Rack, "stops" | "unplaced"> {
  if (domain === undefined) return { stops: [], unplaced: [] };
  const failed = new Set(nodes);
  const stops: string[] = [];
  const unplaced: Node[] = [];
  for (const role of roles) {
    const tolerance = faultToleranceOf(role);
    if (tolerance === undefined) continue;
    const lost = tolerance.nodes.filter((node) => failed.has(node)).length;
    const unknown = tolerance.nodes.filter(({ settings }) => !settings.has(domain));
    if (lost > tolerance.tolerated) stops.push(serviceName(role));
    else if (lost + unknown.length > tolerance.tolerated) unplaced.push(...unknown);
  }
  return { stops, unplaced: [...new Set(unplaced)] };
}
