// Assigns a fixed number to a port that is otherwise random, on nodes with a firewall.
import { groupBy } from "../../../support/group-by.ts";
import { membersOf, type Member, type Role } from "../../model/cluster.ts";
import { applies } from "../../model/conditions.ts";
import { taskPortsOf } from "../../model/network/offered-ports.ts";
import { portsOfAll } from "../../model/network/ports.ts";

/** Replaces members in `lists`, which are the frameworks' own lists. The ports of all `roles` are avoided. */
export function assignFixedPorts(lists: readonly Member[][], roles: readonly Role[]): void {
  if (!lists.some((members) => members.some(({ node }) => node.firewall !== undefined))) return;
  const byNode = groupBy(membersOf(roles), ({ node }) => node);
  for (const members of lists) {
    for (const [index, member] of members.entries())
      members[index] = withFixedPorts(member, byNode.get(member.node) ?? []);
  }
}

/** Adds the result to `neighbors`, so that the next service on the node gets a different port. */
function withFixedPorts(original: Member, neighbors: Member[]): Member {
  const { firewall } = original.node;
  if (firewall === undefined) return original;
  let member = original;
  for (const facts of member.role.target.ports) {
    const { setting: name, behindFirewall } = facts;
    const isExplicit = member.unsetVariables.has(name) || member.environment.some((each) => each.name === name);
    if (behindFirewall === undefined || isExplicit || !applies(facts, member)) continue;
    const origin = {
      kind: "derived",
      how: "a fixed port, because the node has a firewall",
      from: [firewall.span],
    } as const;
    const variable = { name, text: String(freePort(behindFirewall, neighbors)), origin, keySpan: firewall.span };
    member = { ...member, environment: member.environment.concat(variable) };
    neighbors.push(member);
  }
  return member;
}

/** Returns `preferred` if no port is free, so that the checks report the conflict. */
function freePort(preferred: number, neighbors: readonly Member[]): number {
  const taken = [
    ...portsOfAll(neighbors).map(({ port }) => ({ first: port, last: port })),
    ...neighbors.flatMap((member) => taskPortsOf(member) ?? []),
  ];
  let port = preferred;
  for (const { first, last } of taken.sort((left, right) => left.first - right.first)) {
    if (first <= port && port <= last) port = last + 1;
  }
  return port <= 65535 ? port : preferred;
}
