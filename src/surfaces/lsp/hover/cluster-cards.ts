// Hover texts for clusters, nodes, roles and clients.
import { formatInterval, type BackupSettings } from "../../../compiler/model/backup.ts";
import type { Client } from "../../../compiler/model/clients/client.ts";
import { portsOf } from "../../../compiler/model/network/ports.ts";
import { addressOf } from "../../../operations/clients/connection-settings.ts";
import { formatList, pluralize } from "../../../compiler/diagnostics/wording.ts";
import {
  membersOn,
  settingsOf,
  type Cluster,
  type Member,
  type Node,
  type Role,
  type Setting,
} from "../../../compiler/model/cluster.ts";
import type { Span } from "../../../compiler/text/source.ts";
import { roleTitle } from "../../../compiler/model/role-title.ts";
import { maskPasswords } from "../../../support/plain-passwords.ts";
import { backupGroups } from "../../explain/backup-groups.ts";
import { codeSpan, prose, tableCell } from "../../../support/markdown.ts";
import { formatPosition } from "../../../compiler/generate/describe-origin.ts";
import { collapseRanges } from "../../../compiler/link/names/collapse-ranges.ts";
import { shownLabel } from "../labels.ts";

/** Markdown, and the span that it describes. */
export interface HoverText {
  readonly text: string;
  readonly span: Span;
}

/** Joins the parts that exist. */
export function paragraphs(...parts: readonly (string | undefined)[]): string {
  return parts.filter((part) => part !== undefined && part !== "").join("\n\n");
}

const maxRows = 10;
const maxRanges = 40;
const maxLabels = 30;

export function clusterCard(cluster: Cluster): string {
  const rows = cluster.roles.map((role) => [
    roleTitle(role),
    [role.target.title, ...(role.members[0] === undefined ? [] : [role.members[0].release])].join(" "),
    pluralize(role.members.length, "node"),
  ]);
  const head = `**cluster ${cluster.name}** · ${pluralize(cluster.nodes.length, "node")}`;
  return rows.length === 0 ? head : `${head}\n\n${table(["role", "daemon", "nodes"], rows)}`;
}

export function roleCard(role: Role): string {
  const [first] = role.members;
  const daemon = first === undefined ? role.target.title : `${role.target.title} ${first.release}`;
  const head = `**${roleTitle(role)}** · ${daemon} · ${pluralize(role.members.length, "node")}`;
  return [head, ...derived(first), ...zkOf(role), backups(role), members(role)]
    .filter((part) => part !== "")
    .join("\n\n");
}

/** Includes the ensemble, path and roles that the declaration implies. */
export function clientCard({ name, product, version, addresses, zk, uses }: Client): string {
  const title = [product?.title, version && prose(version.value)].filter((part) => part !== undefined).join(" ");
  const used = uses.map(({ role, access }) => inlineCode(access === "api" ? role.name : `${role.name}/${access}`));
  const lines = [
    ...(addresses.length === 0 ? [] : [`- at ${formatList(addresses.map(({ text }) => prose(text)))}`]),
    ...(zk === undefined ? [] : [`- path ${inlineCode(zk.path || "/")} in ensemble ${zk.ensemble}`]),
    ...(used.length === 0 ? [] : [`- uses ${formatList(used)}`]),
  ];
  return `**client ${name}**${title === "" ? "" : ` · ${title}`}\n\n${lines.join("\n")}`.trimEnd();
}

/** A table of nodes. A single node is shown with its roles and ports. */
export function nodesCard(title: string, nodes: readonly Node[], cluster: Cluster): string {
  const [only] = nodes;
  if (only !== undefined && nodes.length === 1) return nodeCard(only, cluster);
  // The table has only the first nodes.
  const ranges = nodes.length > maxRows ? collapseRanges(nodes.map(({ name }) => [name])) : [];
  const rows = nodes.map((node) => [node.name, node.address?.text ?? "–", rolesOf(node, cluster)]);
  const names = ranges.flat().filter((range) => range !== title);
  const listed = [...names.slice(0, maxRanges).map(codeSpan), ...(names.length > maxRanges ? ["…"] : [])];
  return paragraphs(
    `**${codeSpan(title)}** · ${pluralize(nodes.length, "node")}`,
    listed.join(", "),
    table(["node", "address", "roles"], rows),
  );
}

function nodeCard(node: Node, cluster: Cluster): string {
  const address = node.address === undefined ? "" : ` · ${prose(node.address.text)}`;
  const rows = membersOn(cluster, node).map((member) => [
    roleTitle(member.role),
    `${member.role.target.title} ${member.release}`,
    portsText(member),
  ]);
  const labels = [...node.settings.values()].slice(0, maxLabels);
  const shown = labels.map(
    (label) => `${codeSpan(label.key)} ${prose(shownLabel(node, label).slice(0, maxCharacters))}`,
  );
  const own = [...shown, ...(node.settings.size > maxLabels ? ["…"] : [])].join(", ");
  return [
    `**${codeSpan(node.name)}**${address} · ${node.platform.title}`,
    ...(own === "" ? [] : [own]),
    ...(node.entry === undefined ? [] : [`from ${codeSpan(formatPosition(node.entry))}`]),
    rows.length === 0 ? "no roles" : table(["role", "daemon", "ports"], rows),
  ].join("\n\n");
}

/** The effective value of a setting, unless it is secret. */
export function shownText({ secret, option, text }: Setting): string {
  return secret !== undefined || option.facts.sensitive === true ? "secret" : inlineCode(text, option.name);
}

const maxCharacters = 120;

/** Formats a value as inline code: its first line, shortened, and the number of further lines. `name` is its key. */
export function inlineCode(text: string, name?: string): string {
  const [line = "", ...more] = maskPasswords(text, name).trimEnd().split(/\r?\n/);
  const shown = line.length > maxCharacters ? `${line.slice(0, maxCharacters)}…` : line;
  const quoted = codeSpan(shown);
  return more.length === 0 ? quoted : `${quoted} and ${pluralize(more.length, "more line")}`;
}

function derived(member: Member | undefined): readonly string[] {
  if (member === undefined) return [];
  const { span, address } = member.node;
  const lines = settingsOf(member).flatMap((setting) => {
    const { origin, option } = setting;
    if (origin.kind !== "derived" || origin.from.some((each) => each === span || each === address?.span)) return [];
    return [`- ${codeSpan(option.name)} ${shownText(setting)} – ${prose(origin.how)}`];
  });
  return lines.length === 0 ? [] : [lines.join("\n")];
}

/** The address that clients of an ensemble connect to. */
function zkOf(role: Role): readonly string[] {
  if (role.kind !== "ensemble") return [];
  const voters = role.servers.filter(({ observer }) => !observer);
  const hosts = voters.map(({ clientHost: host, clientPort: port }) => addressOf({ host, port }));
  return hosts.length === 0 ? [] : [`- clients connect to ${codeSpan(`zk://${hosts.join(",")}`)}`];
}

/** The effective backup settings, with the servers that have them unless all do. Empty if there are none. */
function backups(role: Role): string {
  const describe = ({ to, everySeconds, keep }: BackupSettings): string =>
    `every ${formatInterval(everySeconds)} to ${inlineCode(to)}, keeping ${keep}`;
  const lines = backupGroups(role.members, describe).map(({ key, nodes }) => {
    const which = nodes.length === role.members.length ? "each server" : formatList(nodes.map(({ name }) => name));
    return `- backups of ${which}: ${key}`;
  });
  return lines.join("\n");
}

function members(role: Role): string {
  if (role.members.length === 0) return "";
  const rows = role.members.map((member) => [
    ...(role.kind === "ensemble" ? [`${member.id ?? "–"}${member.observer ? " (observer)" : ""}`] : []),
    member.node.name,
    member.node.address?.text ?? "–",
    portsText(member),
  ]);
  return table([...(role.kind === "ensemble" ? ["id"] : []), "node", "address", "ports"], rows);
}

function portsText(member: Member): string {
  return portsOf(member)
    .map(({ port, purpose }) => `${port} ${purpose}`)
    .join(", ");
}

function rolesOf(node: Node, cluster: Cluster): string {
  return membersOn(cluster, node)
    .map(({ role }) => roleTitle(role))
    .join(", ");
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map(tableCell).join(" | ")} |`;
  const shown = rows.slice(0, maxRows).map((row) => line(row.map(prose)));
  const rest = rows.length - shown.length;
  const more = rest > 0 ? `\n\n… and ${rest} more` : "";
  return [line(head), line(head.map(() => "---")), ...shown].join("\n") + more;
}
