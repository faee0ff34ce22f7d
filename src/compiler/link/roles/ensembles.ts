// Links ensembles: members with IDs, observers, and the addresses that clients use.
import { reportWithoutText } from "../../catalog/types/zk.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { plainText, type Datum } from "../../catalog/datum.ts";
import { isIPv6 } from "../../catalog/ip-address.ts";
import type { Option } from "../../catalog/option.ts";
import { readValue } from "../../catalog/types.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { Ensemble, EnsembleServer, Member, Setting } from "../../model/cluster.ts";
import { chooseClientHost } from "../../model/clients/client-endpoint.ts";
import { wordsOf } from "../../model/member-settings.ts";
import type { EnsembleSyntax, WordSyntax, ValueSyntax } from "../../syntax/syntax.ts";
import { partOf, type Span } from "../../text/source.ts";
import { emptySelector, ensembleExternal, unknownName } from "../codes.ts";
import { keywordSpan, roleSpan } from "../names/declarations.ts";
import { viewOf, type NodeDraft } from "../nodes/nodes.ts";
import type { SelectedNode, Selection } from "../nodes/selectors.ts";
import { readBlock, type Block, type Entry } from "../values/blocks.ts";
import { languageOption } from "../values/language-settings.ts";
import { readSetting } from "../values/read-setting.ts";
import type { KnownEnsemble } from "../values/zk.ts";
import { checkArchiveName } from "./backup.ts";
import type { RoleContext } from "./context.ts";
import { assignIds, type MemberId } from "./ids.ts";
import { addMembers } from "./members.ts";
import { draftRole, rolePlace, type Occupancy, type RoleDraft } from "./roles.ts";
import { findOption } from "./option-lookup.ts";
import { syntaxError } from "../../syntax/codes.ts";
import { misplaced } from "../../syntax/problem.ts";

/** ZooKeeper's default. */
const defaultClientPort = 2181;

/** The ensembles that `alias_of` can refer to, with the span of each name. */
export type Originals = ReadonlyMap<string, Span>;

/** Whether an ensemble is an alias, which lists alternative addresses of another ensemble. */
export function isAlias({ block }: EnsembleSyntax): boolean {
  return block?.items.some((item) => item.kind === "setting" && item.key.text === "alias_of") === true;
}

/** Returns the ensemble's model, and the server list that ZooKeeper URLs use. */
export function linkEnsemble(
  syntax: EnsembleSyntax,
  name: string,
  context: RoleContext,
  occupancy: Occupancy,
  originals: Originals,
) {
  const { target, report, selectors } = context;
  // `draftRole` reads the block again, but duplicate diagnostics are dropped.
  const block = readBlock(syntax.block, rolePlace(target), context);
  const servers = block.settings.get("servers");
  const alias = block.settings.get("alias_of");
  if (servers !== undefined) return linkExternal(syntax, name, block, servers, originals, context);
  if (alias !== undefined) {
    const message = `ensemble ${name} is an alias without addresses`;
    const help = 'list the addresses, such as `servers = ["zk.example.com:2181"]`';
    report(diagnose(ensembleExternal, alias.keySpan, { message, label: "requires `servers`", help }));
  } else if (syntax.selector === undefined && syntax.hasError !== true) {
    const message = `ensemble \`${name}\` has no nodes`;
    const help = 'add `on NODES`, or `{ servers = ["host:2181", …] }` for an external ensemble';
    report(diagnose(emptySelector, roleSpan(syntax), { message, label: "missing `on` or `servers`", help }));
  }

  const selected = syntax.selector === undefined ? emptySelection : selectors.select(syntax.selector, "role");
  const observerSelection = selectObservers(block.settings.get("observers"), context);
  const observers = new Set(observerSelection.nodes.map(({ draft }) => draft));
  // An observer that is also in the selector keeps its position. Other observers come last.
  const inSelector = new Set(selected.nodes.map(({ draft }) => draft));
  const selection: Selection = {
    nodes: [...selected.nodes, ...observerSelection.nodes.filter(({ draft }) => !inSelector.has(draft))],
    isValid: selected.isValid && observerSelection.isValid,
  };
  const role = draftRole(syntax, name, target, selection, occupancy, context);

  const members: Member[] = [];
  const list: EnsembleServer[] = [];
  const { span, instance } = role;
  const hasIdsFromNames = selected.dependsOnData === true || observerSelection.dependsOnData === true;
  const own = { name, span, target, instance, syntax, hasIdsFromNames };
  const ids = assignIds(own, selection, block.settings.get("ids")?.value, context);
  const ensemble: Ensemble = { kind: "ensemble", external: false, members, servers: list, ...own };
  addMembers(ensemble, members, role, { ...context, instance }, (node) => ({
    id: ids.get(node)?.id,
    observer: observers.has(node),
  }));
  checkArchiveName(ensemble, report);
  for (const [index, node] of role.nodes.entries()) {
    const member = members[index];
    if (member !== undefined) list.push(serverOf(node, member, ids.get(node.draft), role, context));
  }
  list.sort((left, right) => (left.id ?? Number.MAX_VALUE) - (right.id ?? Number.MAX_VALUE));
  const isValid = selection.isValid && ids.size === selection.nodes.length && list.length > 0;
  return { ensemble, known: clientView(ensemble, nameSpan(syntax), isValid) };
}

const emptySelection: Selection = { nodes: [], isValid: true };

function nameSpan(syntax: EnsembleSyntax): Span {
  return syntax.name?.span ?? keywordSpan(syntax);
}

function clientView(ensemble: Ensemble, span: Span, isValid: boolean): KnownEnsemble {
  const voters = ensemble.servers.filter(({ observer }) => !observer);
  const servers = voters.map(({ clientHost, clientPort }) => ({ host: clientHost, port: clientPort }));
  return {
    name: ensemble.name,
    span: ensemble.span,
    nameSpan: span,
    servers: isValid && servers.length > 0 ? servers : undefined,
  };
}

function serverOf(
  { draft, span }: SelectedNode,
  member: Member,
  id: MemberId | undefined,
  role: RoleDraft,
  context: RoleContext,
): EnsembleServer {
  const { target } = context;
  const { name, address } = draft.node;
  const portOfSetting = (key: string): number | undefined => {
    const value = member.settings.get(key)?.value;
    return value?.kind === "number" ? value.value : undefined;
  };
  const fallback = findOption(target, member.version, "clientPort")?.default ?? defaultClientPort;
  const clientPort = portOfSetting("clientPort") ?? Number(fallback);
  const host = address?.text ?? name;
  const read = (key: string): Setting | undefined => lineSetting(key, role, draft, context);
  const [peer, election] = [read("peerPort"), read("electionPort")];
  const peerPort = portIn(peer, "peerPort");
  const electionPort = portIn(election, "electionPort");
  return {
    id: id?.id,
    idOrigin: id?.origin ?? { kind: "default", how: "none, because of a reported error" },
    idKey: id?.key,
    host,
    clientHost: role.nodes.length > 1 ? chooseClientHost(member, host, "clientPortAddress") : host,
    // `clientPort = 0` disables the plaintext port.
    clientPort: clientPort === 0 ? (portOfSetting("secureClientPort") ?? defaultClientPort) : clientPort,
    peerPort,
    electionPort,
    portOrigins: [peer, election].flatMap((setting) => setting?.origin ?? []),
    advertised: advertisedBy(read("advertiseClientPort"), member),
    otherAddresses: otherAddressesIn(read("otherPeerAddresses"), `${peerPort}:${electionPort}`),
    observer: member.observer,
    member,
    span,
  };
}

/** One of mesosc's settings for the node's `server.N` line. */
function lineSetting(key: string, role: RoleDraft, node: NodeDraft, context: RoleContext): Setting | undefined {
  const entry = role.cascade.settingsOf(node).settings.get(key)?.entry;
  return entry && readSetting(entry, languageOption(key), viewOf(node, context.resolver), context);
}

function portIn(setting: Setting | undefined, key: string): number {
  return setting?.value.kind === "number" ? setting.value.value : Number(languageOption(key).default);
}

/** `advertiseClientPort` appends `;HOST:PORT` to the `server.N` line. ZooKeeper requires HOST to match `clientPortAddress`. */
function advertisedBy(setting: Setting | undefined, { settings, span }: Member): EnsembleServer["advertised"] {
  if (setting?.text !== "true") return undefined;
  return { host: settings.get("clientPortAddress")?.text, span: setting.keySpan ?? span };
}

/** An address without ports gets the server's own `ports`. */
function otherAddressesIn(setting: Setting | undefined, ports: string): EnsembleServer["otherAddresses"] {
  const addresses = wordsOf(setting?.value).map((text) => {
    if (isIPv6(text)) return `[${text}]:${ports}`;
    return /:\d+$/.test(text) ? text : `${text}:${ports}`;
  });
  return setting?.keySpan === undefined || addresses.length === 0 ? undefined : { addresses, span: setting.keySpan };
}

/** Resolves `observers = zk[4..5]`, or a list of such terms, to distinct nodes. */
function selectObservers(entry: Entry | undefined, context: RoleContext): Selection {
  const { resolver, report, selectors } = context;
  if (entry === undefined) return emptySelection;
  const { value } = entry;
  const written = value.kind === "list" && value.hasError !== true ? value.items : [value];
  const terms = written.flatMap((item, index) =>
    item.kind === "word"
      ? unlessSetting(item, written[index - 1], context)
      : termsIn(resolver.datum(item, undefined), report),
  );
  const selection = selectors.selectTerms(terms.filter((term) => term !== undefined));
  // In `observers =  tickTime = 2s`, the next setting is the term.
  const key = value.kind === "word" ? value.label?.key.text : undefined;
  if (key !== undefined && selection.nodes.length === 0 && rolePlace(context.target).settings.has(key)) {
    const words = { message: `\`observers\` has no value before \`${key}\``, label: "read as a selector" };
    report(diagnose(emptySelector, value.span, words));
    return { ...selection, isValid: false };
  }
  return { ...selection, isValid: selection.isValid && !terms.includes(undefined) };
}

/** In `observers = zk4, tickTime = 2s`, the comma makes the next setting a term. Undefined if that was reported. */
function unlessSetting(
  term: WordSyntax,
  previous: ValueSyntax | undefined,
  { target, report }: RoleContext,
): WordSyntax | undefined {
  const key = term.label?.key.text;
  if (key === undefined || previous === undefined || !rolePlace(target).settings.has(key)) return term;
  const { source, start } = term.span;
  const comma = source.text.indexOf(",", previous.span.end);
  const span = { source, start: comma, end: comma + 1 };
  const fix = { title: "Remove `,`", edits: [{ span, text: span.end === start ? "  " : " " }] };
  return report(diagnose(syntaxError, span, misplaced(",", "block"), { fix }));
}

/** An item is undefined if an error was reported. */
function termsIn(datum: Datum | undefined, report: Report): readonly (WordSyntax | undefined)[] {
  return (datum?.kind === "list" ? datum.items : [datum]).map((item) => {
    if (item === undefined) return undefined;
    const text = plainText(item);
    if (text) return { kind: "word", text, span: item.span };
    return rejectValue(item, { name: "observers" }, "nodes such as zk[4..5]", report);
  });
}

/** An ensemble whose servers are managed elsewhere. */
function linkExternal(
  syntax: EnsembleSyntax,
  name: string,
  block: Block,
  servers: Entry,
  originals: Originals,
  context: RoleContext,
) {
  const { target, resolver, report } = context;
  const reportIneffective = (part: string, span: Span): void => {
    const message = `\`${part}\` has no effect, because \`servers\` makes ensemble \`${name}\` external`;
    const help = "remove it, or remove `servers` to let mesosc configure the ensemble";
    report(diagnose(ensembleExternal, span, { message, label: "no effect", help }));
  };
  if (syntax.selector !== undefined) reportIneffective("on", syntax.selector.span);
  for (const { key, keySpan } of block.settings.values())
    if (key !== "servers" && key !== "alias_of") reportIneffective(key, keySpan);
  for (const { area, keySpan } of block.sections.values()) reportIneffective(area, keySpan);
  for (const { span } of block.narrowings) reportIneffective("on", partOf(span, 0, "on".length));

  const datum = resolver.datum(servers.value, undefined);
  const items = datum === undefined ? [] : datum.kind === "list" ? datum.items : [datum];
  const listed = items.flatMap((item) => readServer(item, report));
  // Reports an empty list.
  if (datum !== undefined && items.length === 0) readValue(datum, serversOption, report);
  const ensemble: Ensemble = {
    kind: "ensemble",
    name,
    span: roleSpan(syntax),
    target,
    instance: undefined,
    syntax,
    external: true,
    aliasOf: readAlias(block.settings.get("alias_of"), originals, context),
    members: [],
    servers: listed,
  };
  const isValid = items.length > 0 && listed.length >= items.length;
  return { ensemble, known: clientView(ensemble, nameSpan(syntax), isValid) };
}

/** `alias_of = main`. */
function readAlias(
  entry: Entry | undefined,
  originals: Originals,
  { resolver, report, note }: RoleContext,
): string | undefined {
  const datum = entry && resolver.datum(entry.value, undefined);
  if (datum === undefined) return undefined;
  const name = plainText(datum);
  if (name === undefined) return rejectValue(datum, { name: "alias_of" }, "the name of another ensemble", report);
  const target = originals.get(name);
  if (target !== undefined) {
    note({ kind: "ensemble", span: datum.span, target });
    return name;
  }
  const advice =
    originals.size === 0
      ? "there is no other ensemble"
      : "`alias_of` must name an ensemble that is not itself an alias";
  const near = nearest(name, originals.keys());
  return report(diagnose(unknownName, datum.span, { what: "ensemble", names: [name], nearest: near, advice }));
}

const serversOption: Option = { ...languageOption("zk"), name: "servers", type: "zk-hosts" };

function readServer(datum: Datum, report: Report): readonly EnsembleServer[] {
  const value = readValue(datum, serversOption, report);
  if (value?.kind !== "zk") return [];
  if (value.credentials !== undefined) {
    reportWithoutText("hosts-credentials", datum, serversOption, report);
    return [];
  }
  return value.servers.map(({ host, port }) => ({
    id: undefined,
    idOrigin: { kind: "written", span: datum.span },
    host,
    clientHost: host,
    clientPort: port,
    peerPort: Number(languageOption("peerPort").default),
    electionPort: Number(languageOption("electionPort").default),
    observer: false,
    member: undefined,
    span: datum.span,
  }));
}
