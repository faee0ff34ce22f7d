// Writes the source of an imported cluster file, with shared settings stated once and host-specific values in node blocks.
import { isIPv6 } from "../../compiler/catalog/ip-address.ts";
import { groupBy, type Group } from "../../support/group-by.ts";
import type { Header } from "./header.ts";
import type { ImportedNode } from "./nodes/imported-node.ts";
import type { ExternalEnsemble, ImportedRole } from "./roles/imported-role.ts";
import type { ImportedCluster } from "./roles/infer-roles.ts";
import { secretOfVariable } from "./settings/extracted-files.ts";
import { createNodeSettings, type NodeSettings } from "./settings/node-settings.ts";
import { collapseRows, createSelector, selectorText, type Selector, type Term } from "./nodes/node-names.ts";
import { placeSettings, type PlacedSetting, type DaemonSettings } from "./settings/place-settings.ts";
import { printQuestion } from "./report/question.ts";
import { listOf, type SettingEntry } from "./settings/setting-values.ts";
import { toWordOrString, wordOf, writeValue } from "../../formatter/write-value.ts";

/** Returns unformatted source. A setting with at most `maxInRole` different values doesn't move to the nodes. */
export function writeSource(cluster: ImportedCluster, header: Header, settings: DaemonSettings, maxInRole = 0): string {
  // Settings can move to the nodes, so they are placed first. Nodes are then declared in groups, which changes their order.
  const nodeSettings = createNodeSettings(cluster, header);
  const selectInAnyOrder = createSelector(cluster.nodes.map(({ name }) => name));
  const roles = cluster.roles.map((role) => ({
    role,
    placed: placeSettings(role, settings, nodeSettings, selectInAnyOrder, maxInRole),
  }));
  const groups = similarNodes(cluster.nodes, nodeSettings);
  const select = createSelector(groups.flat().map(({ name }) => name));
  const text = [
    writeHeader(header),
    ...groups.flatMap((similar) => nodeLines(similar, nodeSettings)),
    "\n",
    ...writeVariables(roles.flatMap(({ placed }) => placed)),
    "\n",
    ...cluster.external.map(writeExternal),
    ...roles.map(({ role, placed }) => writeRole(role, placed, select)),
  ].join("");
  return text.replaceAll(/\n{3,}/g, "\n\n");
}

function writeHeader({ name, platform, firewall, versions, ssh = {}, questions, unconfirmed }: Header): string {
  const settings: SettingEntry[] = [["os", toWordOrString(platform)]];
  if (firewall !== undefined) settings.push(["firewall", wordOf(firewall)]);
  for (const [daemon, version] of versions) settings.push([`versions ${daemon}`, toWordOrString(version)]);
  for (const [key, value] of Object.entries(ssh))
    if (value !== undefined) settings.push([`ssh ${key}`, toWordOrString(String(value))]);
  const comments = questions.map((question) => `# TODO: ${printQuestion(question)}\n`).join("");
  const note = unconfirmed === undefined ? "" : `# ${unconfirmed}\n`;
  return `${note}${comments}cluster ${writeValue(toWordOrString(name))}${writeBlock(settings)}\n\n`;
}

/** Groups the nodes that one line can declare: their names differ only in numbers, and they have the same block. */
function similarNodes(nodes: readonly ImportedNode[], nodeSettings: NodeSettings): readonly Group<ImportedNode>[] {
  const groups = groupBy(nodes, ({ name, address }) =>
    JSON.stringify([name.replaceAll(/\d+/g, "0"), address === undefined, [...nodeSettings.settingsOf(name)]]),
  );
  return [...groups.values()];
}

function nodeLines(similar: Group<ImportedNode>, nodeSettings: NodeSettings): readonly string[] {
  const settings = [...nodeSettings.settingsOf(similar[0].name)].map(
    ([name, text]) => `${name} = ${writeValue(toWordOrString(text))}`,
  );
  const block = settings.length === 0 ? "" : ` { ${settings.join("  ")} }`;
  const rows = similar.map(({ name, address = name }) => (address === name ? [name] : [name, address]));
  return collapseRows(rows).map(([name = "", address = ""]) => `node ${name}${writeAddress(address)}${block}\n`);
}

function writeAddress(address: string): string {
  if (address === "") return "";
  const isHostName = /[a-z]/i.test(address) && !isIPv6(address);
  return isHostName ? ` at "${address}"` : ` at ${address}`;
}

/** Apart from the nodes' settings, an imported string only refers to secrets. */
function writeVariables(placed: readonly PlacedSetting[]): readonly string[] {
  const parts = placed.flatMap(({ setting: [, value] }) => (value.kind === "string" ? value.parts : []));
  const names = parts.flatMap((part) => (part.kind === "interpolation" && !part.path.includes(".") ? part.path : []));
  return [...new Set(names)].map((name) => `let ${name} = ${writeValue(secretOfVariable(name))}\n`);
}

function writeExternal({ name, servers, aliasOf }: ExternalEnsemble): string {
  const settings: SettingEntry[] = [["servers", listOf(servers)]];
  if (aliasOf !== undefined) settings.push(["alias_of", toWordOrString(aliasOf)]);
  return `ensemble ${name}${writeBlock(settings)}\n`;
}

function writeRole(role: ImportedRole, placed: readonly PlacedSetting[], select: Selector): string {
  const all = role.kind === "ensemble" ? [...role.servers.keys()] : role.members.map(({ node }) => node.name);
  const nodes = select(all.filter((name) => !role.observers.includes(name)));
  const settings = [...serverSettings(role, nodes, select(role.observers))];
  const narrowings: string[] = [];
  for (const [selector, group] of groupBy(placed, (each) => each.selector)) {
    const groupSettings = group.map(({ setting }) => setting);
    if (selector === "") settings.push(...groupSettings);
    else narrowings.push(`on ${selector}${writeBlock(groupSettings)}`);
  }
  const block = writeBlock(settings, narrowings);
  const text = `${titleOf(role)} on ${selectorText(nodes)}${block}\n`;
  return block.includes("\n") ? `\n${text}\n` : text;
}

/** Servers are numbered by position unless `ids` overrides that. */
function* serverSettings(
  { kind, servers }: ImportedRole,
  voters: readonly Term[],
  observers: readonly Term[],
): Iterable<SettingEntry> {
  if (kind !== "ensemble") return;
  const inOrder = [...voters, ...observers].flatMap(({ nodes }) => nodes);
  const entries = [];
  for (const [index, name] of inOrder.entries()) {
    const id = servers.get(name);
    if (id !== undefined && id !== index + 1)
      entries.push({ kind: "entry", key: wordOf(name), value: wordOf(String(id)) } as const);
  }
  if (entries.length > 0) yield ["ids", { kind: "map", entries }];
  if (observers.length > 0) yield ["observers", wordOf(selectorText(observers))];
}

function titleOf({ kind, name, members }: ImportedRole): string {
  if (kind === "masters" || kind === "agents") return name === kind ? kind : `${kind} ${name}`;
  if (kind === "ensemble") return `ensemble ${name}`;
  const daemon = members[0]?.daemon.target.name ?? name;
  return daemon === name ? `framework ${name}` : `framework ${daemon} as ${name}`;
}

/** The maximum length of a section that is written on one line. */
const maxLineLength = 90;

/** Sections come after the other settings. */
function writeBlock(settings: readonly SettingEntry[], narrowings: readonly string[] = []): string {
  const lines = (entries: readonly SettingEntry[]): readonly string[] =>
    entries.map(([name, value]) => `${name.split(" ").at(-1) ?? ""} = ${writeValue(value)}`);
  const sections = groupBy(settings, ([name]) => (name.includes(" ") ? name.split(" ")[0] : ""));
  const plain = lines(sections.get("") ?? []);
  sections.delete("");
  const inner = [...sections].map(([name, sectionSettings]) => {
    const text = lines(sectionSettings).join("  ");
    return `${name} { ${text.length > maxLineLength ? `\n${lines(sectionSettings).join("\n")}\n` : text} }`;
  });
  const all = [...plain, ...inner, ...narrowings];
  if (all.length < 2) return all.map((only) => ` { ${only} }`).join("");
  return ` {\n${all.join("\n")}\n}`;
}
