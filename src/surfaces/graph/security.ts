// Summarizes the encryption and authentication of a role.
import type { Cluster, Member, Role } from "../../compiler/model/cluster.ts";
import { applies } from "../../compiler/model/conditions.ts";
import { healthOf } from "../../compiler/model/health.ts";
import { findEnabled, tlsVariablesOf } from "../../compiler/model/tls/libprocess-tls.ts";
import { effectiveText } from "../../compiler/model/member-settings.ts";
import { portsOf } from "../../compiler/model/network/ports.ts";
import { groupBy } from "../../support/group-by.ts";
import { nodeNames } from "./short-names.ts";

/** One line each for TLS and authentication, if the role uses them. */
export function securityFacts(role: Role, cluster: Cluster): readonly string[] {
  return [
    ...summarize("TLS", role, (member) => encryptedConnections(member, cluster)),
    ...summarize("authenticates", role, authenticatedParties),
  ];
}

/** Names the nodes of an item that applies to only some members. */
function summarize(title: string, { members }: Role, itemsOf: (member: Member) => readonly string[]): string[] {
  const found = members.flatMap((member) => [...new Set(itemsOf(member))].map((item) => ({ item, node: member.node })));
  const items = Array.from(
    groupBy(found, ({ item }) => item),
    ([item, group]) =>
      group.length === members.length ? item : `${item} on ${nodeNames(group.map(({ node }) => node))}`,
  );
  return items.length === 0 ? [] : [`${title}: ${items.join(", ")}`];
}

function encryptedConnections(member: Member, { masters }: Cluster): readonly string[] {
  const health = healthOf(member);
  const ports = portsOf(member).filter(({ key }) => health?.tls?.some(({ port }) => port === key));
  const connections = ports.map(({ port }) => `port ${port}`);
  if (effectiveText(member, health?.peers?.tls ?? "") === "true") connections.push("between servers");

  // A framework loads libmesos, which reads the same variables as the masters.
  const variables = tlsVariablesOf(member.role.kind === "framework" ? (masters?.members[0] ?? member) : member);
  if (findEnabled(member.environment, variables) !== undefined) {
    const isOptional = findEnabled(member.environment, variables, "unless") !== undefined;
    connections.push(isOptional ? "Mesos traffic (optional)" : "Mesos traffic");
  }
  return connections;
}

function authenticatedParties(member: Member): readonly string[] {
  return member.role.target.authenticates.filter((facts) => applies(facts, member)).map(({ party }) => party);
}
