// Summarizes the connection table as the arrows of a picture.
import type { Client } from "../../compiler/model/clients/client.ts";
import type { Cluster, Role } from "../../compiler/model/cluster.ts";
import { connectionsOf, type Connection } from "../../compiler/model/network/connections.ts";
import { destinationsOf, formatPorts, type Destination } from "../../compiler/model/network/destinations.ts";
import { groupBy } from "../../support/group-by.ts";

/** All connections from a role or a client to one role. */
export interface Arrow {
  /** A string for the clients that the cluster file doesn't declare. */
  readonly from: Role | Client | `clients of ${string}`;
  readonly to: Role;
  readonly ports: readonly string[];
}

/** `roles` are the roles in the picture. An ensemble without any declared session has undeclared clients. */
export function arrowsOf(cluster: Cluster, roles: readonly Role[]): readonly Arrow[] {
  const drawn = connectionsOf(cluster).filter(isDrawn);
  const byRole = groupBy(drawn, ({ destination }) => originalOf(destination.role, cluster));
  return roles.toReversed().flatMap((to) => {
    const incoming = byRole.get(to) ?? [];
    const arrows: Arrow[] = [];
    for (const [from, own] of groupBy(incoming, ({ source }) => source.role ?? source.client)) {
      const ports = portsOf(own.map(({ destination }) => destination));
      arrows.push({ from, to, ports });
    }
    if (to.kind === "ensemble" && !incoming.some(({ destination }) => acceptsSessions(destination)))
      arrows.push({ from: `clients of ${to.name}`, to, ports: portsOf(destinationsOf(to).filter(acceptsSessions)) });
    return arrows;
  });
}

/** Connections within a role, and those back to agents and frameworks, would hide the structure. */
function isDrawn({ source, destination: { role } }: Connection): boolean {
  if (source.client !== undefined) return true;
  return source.role !== role && (role?.kind === "ensemble" || role?.kind === "masters");
}

function originalOf(role: Role | undefined, { ensembles }: Cluster): Role | undefined {
  return role?.kind === "ensemble" ? (ensembles.find(({ name }) => name === role.aliasOf) ?? role) : role;
}

function acceptsSessions({ serves }: Destination): boolean {
  return serves === "sessions";
}

export function portsOf(destinations: readonly Destination[]): readonly string[] {
  return [...new Set(destinations.map(({ ports }) => formatPorts(ports)))];
}
