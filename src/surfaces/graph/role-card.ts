// Draws a role: its daemon, its quorum and its fault tolerance.
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { addressOf } from "../../operations/clients/connection-settings.ts";
import { formatInterval } from "../../compiler/model/backup.ts";
import type { Cluster, Role } from "../../compiler/model/cluster.ts";
import { destinationsOf } from "../../compiler/model/network/destinations.ts";
import { portsOf } from "./arrows.ts";
import { cardAround, cardPadding, markedCard, paragraph, titleLine } from "./card.ts";
import { securityFacts } from "./security.ts";
import type { DrawCard, RoleView } from "./picture.ts";
import { verdictLine } from "./marks.ts";
import { nodeNames, serviceName } from "./short-names.ts";
import { textLine, type Drawing } from "./svg.ts";
import { backupGroups } from "../explain/backup-groups.ts";

export function roleCard(view: RoleView, cluster: Cluster, width: number, card: DrawCard): Drawing {
  const { role, tolerance, verdicts, connectsTo, findings } = view;
  const inner = width - 2 * cardPadding;
  const facts = [...factsOf(role, verdicts.length === 0), ...callbackFacts(role), ...securityFacts(role, cluster)];
  const quorum = tolerance?.quorum === undefined ? [] : [`quorum ${tolerance.quorum} of ${tolerance.nodes.length}`];
  const lines = [
    titleLine(serviceName(role), role.members[0]?.release ?? "", inner),
    ...quorum.map((text): Drawing => ({ height: 16, draw: (x, y) => textLine(text, "text", x, y + 12) })),
    ...facts.map((text) => paragraph(text, inner)),
    ...verdicts.map((verdict) => verdictLine(verdict, inner)),
  ];
  const label = [
    serviceName(role),
    ...facts,
    ...quorum,
    ...verdicts.map(({ text }) => text),
    ...(connectsTo.length === 0 ? [] : [`connects to ${formatList(connectsTo.map(serviceName))}`]),
  ].join("\n");
  const about = { label, nodes: role.members.map(({ node }) => node), findings, span: role.span };
  return markedCard(cardAround(lines, width, role), width, about, card);
}

/** The role's observers and backups, and its nodes unless a verdict already names them. */
function factsOf(role: Role, needsNodes: boolean): readonly string[] {
  if (role.kind === "ensemble" && role.external) {
    return [`external: ${role.servers.map(({ host, clientPort: port }) => addressOf({ host, port })).join(", ")}`];
  }
  const nodes = role.members.map(({ node }) => node);
  const observers = role.members.filter(({ observer }) => observer).map(({ node }) => node);
  return [
    ...(needsNodes ? [nodes.length > 3 ? `${nodes.length} nodes` : nodeNames(nodes)] : []),
    ...(observers.length === 0
      ? []
      : [`${observers.length === 1 ? "observer" : "observers"}: ${nodeNames(observers)}`]),
    ...backupFacts(role),
  ];
}

/** The port on which a framework listens for the masters. */
function callbackFacts(role: Role): readonly string[] {
  const ports = portsOf(destinationsOf(role).filter(({ serves }) => serves === "mesos"));
  return ports.length === 0 ? [] : [`libprocess port: ${ports.join(", ")}`];
}

/** One line for each interval. It names the servers, unless all of them have that interval. */
function backupFacts({ members }: Role): readonly string[] {
  return backupGroups(members, ({ everySeconds }) => formatInterval(everySeconds)).map(({ key, nodes }) =>
    nodes.length === members.length ? `backup every ${key}` : `backup every ${key}: ${nodeNames(nodes)}`,
  );
}
