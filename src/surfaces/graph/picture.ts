// The content of a cluster's picture, independent of layout: roles, clients, connections, hosts and findings.
import type { Analysis } from "../../compiler/analysis.ts";
import type { Client } from "../../compiler/model/clients/client.ts";
import type { Cluster, Node, Role } from "../../compiler/model/cluster.ts";
import type { Span } from "../../compiler/text/source.ts";
import { groupBy } from "../../support/group-by.ts";
import { arrowsOf, type Arrow } from "./arrows.ts";
import { faultToleranceOf, type FaultTolerance } from "../../operations/status/members/fault-tolerance.ts";
import { verdictsOf, type Verdict } from "./fault-tolerance.ts";
import { findingsOf, type DiagramFinding } from "./findings.ts";
import { hostsOf, type Hosts } from "./hosts.ts";

export interface Picture {
  readonly cluster: Cluster;
  readonly roles: readonly RoleView[];
  readonly clients: readonly ClientView[];
  readonly arrows: readonly Arrow[];
  readonly hosts: Hosts;
  readonly findings: readonly DiagramFinding[];
  /** The number of omitted findings. */
  readonly more: number;
}

export interface RoleView {
  readonly role: Role;
  readonly tolerance: FaultTolerance | undefined;
  readonly verdicts: readonly Verdict[];
  readonly connectsTo: readonly Role[];
  readonly findings: readonly DiagramFinding[];
}

export interface ClientView {
  readonly client: Client;
  readonly arrows: readonly Arrow[];
  readonly findings: readonly DiagramFinding[];
}

/** Also works for a cluster with errors. Undefined if there is no cluster. */
export function pictureOf(analysis: Analysis): Picture | undefined {
  const { cluster } = analysis;
  if (cluster === undefined) return undefined;
  const { findings, more } = findingsOf(analysis, cluster);
  // An alias refers to an ensemble that is already drawn.
  const roles = cluster.roles.filter((role) => role.kind !== "ensemble" || role.aliasOf === undefined);
  const arrows = arrowsOf(cluster, roles);
  const outgoing = groupBy(arrows, ({ from }) => from);
  const errors = findings.filter(({ severity }) => severity === "error");
  return {
    cluster,
    roles: roles.map((role) => {
      const tolerance = faultToleranceOf(role);
      // An error without a role, such as a duplicate address, can affect every role.
      const hasErrors = errors.some((error) => error.role === role || error.role === undefined);
      return {
        role,
        tolerance,
        verdicts: tolerance === undefined ? [] : verdictsOf(tolerance, cluster, hasErrors),
        connectsTo: (outgoing.get(role) ?? []).map(({ to }) => to),
        findings: findings.filter((finding) => finding.role === role),
      };
    }),
    clients: cluster.clients.map((client) => ({
      client,
      arrows: outgoing.get(client) ?? [],
      findings: findings.filter((finding) => finding.client === client),
    })),
    arrows,
    hosts: hostsOf(cluster, findings),
    findings,
    more,
  };
}

/** A labeled part of the picture. In an HTML page, a card also links to its details. */
export interface Card {
  /** The first line is the title. */
  readonly label: string;
  /** Additional paragraphs for the HTML page. */
  readonly notes?: readonly string[];
  readonly nodes?: readonly Node[];
  readonly findings?: readonly DiagramFinding[];
  /** Its declaration in the cluster file. */
  readonly span: Span | undefined;
}

export type DrawCard = (card: Card, ...children: readonly string[]) => string;
