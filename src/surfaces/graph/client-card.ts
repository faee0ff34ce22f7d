// Draws a client: where it runs, and what it connects to.
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { collapseRanges } from "../../compiler/link/names/collapse-ranges.ts";
import { clientAccess } from "../../compiler/model/clients/client-access.ts";
import type { Client } from "../../compiler/model/clients/client.ts";
import type { Cluster } from "../../compiler/model/cluster.ts";
import { cardAround, cardPadding, markedCard, paragraph, titleLine } from "./card.ts";
import type { ClientView, DrawCard } from "./picture.ts";
import { serviceName } from "./short-names.ts";
import { labeled, type Drawing } from "./svg.ts";

export function clientCard(view: ClientView, cluster: Cluster, width: number, card: DrawCard): Drawing {
  const { client, arrows, findings } = view;
  const inner = width - 2 * cardPadding;
  const title = titleOf(client);
  const addresses = collapseRanges(client.addresses.map(({ text }) => [text])).flat();
  const facts = [
    ...(addresses.length === 0 ? [] : [`at ${formatList(addresses)}`]),
    ...arrows.map(({ to, ports }) => `${serviceName(to)}: ${ports.join(", ")}`),
    ...sessionFacts(client, cluster),
  ];
  const lines = [titleLine(title, client.version?.value ?? "", inner), ...facts.map((text) => paragraph(text, inner))];
  const about = { label: [title, ...facts].join("\n"), findings, span: client.span };
  return markedCard(cardAround(lines, width, undefined), width, about, card);
}

/** `Solr`, `Kafka events`, `billing`. */
function titleOf({ name, product }: Client): string {
  if (product === undefined || product.name === "plain") return name;
  return name === product.name ? product.title : `${product.title} ${name}`;
}

function sessionFacts(client: Client, cluster: Cluster): readonly string[] {
  const access = clientAccess(client, cluster);
  if (access === undefined || client.zk === undefined) return [];
  const parts = [`path ${client.zk.path === "" ? "/" : client.zk.path}`, access.tls ? "TLS" : "plaintext"];
  if (access.login !== undefined) parts.push(access.user === undefined ? "authenticated" : `user ${access.user}`);
  return [parts.join(", ")];
}

export function undeclaredClientsCard(width: number): Drawing {
  const inner = width - 2 * cardPadding;
  const note = "not declared in the cluster file";
  const box = cardAround([titleLine("Clients", "", inner), paragraph(note, inner)], width, undefined);
  return { height: box.height, draw: (x, y) => labeled(`Clients, ${note}`, box.draw(x, y)) };
}
