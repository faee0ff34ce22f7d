// Assigns ZooKeeper server IDs. The default is the 1-based position in the selector or, if data decides which nodes are
// servers, the number in the node's name. `ids` overrides it, with a map or with a value of each node, such as "${node.zoo_id}".
import { rejectValue } from "../../catalog/types/text.ts";
import { plainText, type Datum, type DatumEntry } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import { didYouMean, formatList } from "../../diagnostics/wording.ts";
import { type Span, inClusterFile } from "../../text/source.ts";
import { myidMissing, myidRange, myidUnknown } from "../codes.ts";
import { withoutQuotes } from "../names/findings.ts";
import { nearestPattern } from "../names/nearest-pattern.ts";
import { type NodeDraft, viewOf } from "../nodes/nodes.ts";
import type { Ensemble, Origin, EnsembleServer } from "../../model/cluster.ts";
import { addItem } from "../../syntax/edits.ts";
import type { EnsembleSyntax, ValueSyntax } from "../../syntax/syntax.ts";
import { reportTwice } from "../values/blocks.ts";
import type { SelectedNode, Selection } from "../nodes/selectors.ts";
import type { LinkContext } from "../context.ts";
import { asTyped } from "../values/json-text.ts";
import { findIdLabel } from "../nodes/labels.ts";
import { adviseOnIds } from "../../diagnostics/deployed-advice.ts";

/** 0 is accepted here, and the check `myid-zero` warns about it. */
const lowestId = 0;
/** The documented limit. Only `ids` can exceed it. */
const highestId = 255;

export interface MemberId {
  readonly id: number;
  readonly origin: Origin;
  readonly key?: EnsembleServer["idKey"];
}

/**
 * Members that aren't listed in `ids` use their default, so each entry changes only one ID. The check `myid-duplicate`
 * reports two members with the same ID. Members whose ID is invalid are omitted from the result.
 */
export function assignIds(
  {
    name: ensemble,
    syntax,
    span: head,
    hasIdsFromNames,
  }: Pick<Ensemble, "name" | "syntax" | "span" | "hasIdsFromNames">,
  { nodes: members, isValid }: Selection,
  written: ValueSyntax | undefined,
  { report, note, resolver, baseSources }: Pick<LinkContext, "report" | "note" | "resolver" | "baseSources">,
): ReadonlyMap<NodeDraft, MemberId> {
  if (written !== undefined && resolver.dependsOnNode(written) && resolver.definition(written).kind !== "map")
    return idsFromLabels(members, written, { report, resolver });
  const ids = written && resolver.datum(written, undefined);
  const selector = syntax.selector?.span ?? head;
  // If the data has an error, the members are unknown.
  const reportIds = isValid || hasIdsFromNames !== true ? report : () => undefined;
  // The data of a base may have servers that this cluster lacks. The base's own check reports a misspelled one.
  const keys = new Set(members.flatMap(({ draft: { node } }) => [node.name, node.address?.text]));
  const withoutOthers = (map: Datum): Datum =>
    map.kind === "map" && hasIdsFromNames === true && baseSources?.has(inClusterFile(map.span).source) === true
      ? { ...map, entries: map.entries.filter(({ key }) => keys.has(key)) }
      : map;
  const given =
    ids === undefined ? new Map<string, DatumEntry>() : readIds(ensemble, members, withoutOthers(ids), reportIds);
  const assigned = new Map<NodeDraft, MemberId>();
  const unnumbered: string[] = [];
  for (const [index, { draft, span }] of members.entries()) {
    const { name, address } = draft.node;
    const [byName, byAddress] = [given.get(name), address && given.get(address.text)];
    const entry = byAddress ?? byName;
    if (entry !== undefined) {
      const key = entry === byName ? "name" : "address";
      if (byName !== undefined) note({ kind: "node", span: withoutQuotes(byName.keySpan), target: draft.node.span });
      if (byName !== undefined && key === "address") reportTwice(`ids.${name}`, entry.keySpan, byName.keySpan, report);
      const id = readId(name, entry.value, report);
      if (id !== undefined) assigned.set(draft, { id, key, origin: { kind: "written", span: entry.value.span } });
      continue;
    }
    if (hasIdsFromNames === true) {
      const id = numberInName(name);
      const from = [draft.node.entry ?? draft.node.span];
      if (id >= 1 && id <= highestId)
        assigned.set(draft, { id, origin: { kind: "derived", how: `the number in the name ${name}`, from } });
      else unnumbered.push(name);
      continue;
    }
    const id = index + 1;
    if (id > highestId) {
      report(invalidId(name, String(id), span));
      continue;
    }
    assigned.set(draft, { id, origin: { kind: "derived", how: `position ${id} in the selector`, from: [selector] } });
  }
  if (unnumbered.length > 0) reportIds(diagnoseUnnumbered(unnumbered, members, assigned, syntax, selector));
  return assigned;
}

function idsFromLabels(
  members: readonly SelectedNode[],
  written: ValueSyntax,
  { report, resolver }: Pick<LinkContext, "report" | "resolver">,
): ReadonlyMap<NodeDraft, MemberId> {
  const assigned = new Map<NodeDraft, MemberId>();
  for (const { draft } of members) {
    const value = resolver.datum(written, viewOf(draft, resolver));
    const datum = value && asTyped(value, report);
    // Inventories often have numbers as strings.
    const id = datum && readId(draft.node.name, datum.kind === "string" ? { ...datum, kind: "word" } : datum, report);
    if (datum !== undefined && id !== undefined)
      assigned.set(draft, { id, key: "label", origin: { kind: "written", span: datum.span } });
  }
  return assigned;
}

/** `10.0.0.3`, or a name that a cloud provider forms from it, such as `ip-10-0-0-3.ec2.internal`. */
export function isAddressName(name: string): boolean {
  return /^\d+(?:\.\d+){3}$|^[^.]*?(?<!\d)\d{1,3}(?:[-_]\d{1,3}){3}(?:\.|$)/.test(name);
}

/** 3 for `zk3` and `zk03.example.com`. NaN if the name has no such number, or only as part of an address. */
export function numberInName(name: string): number {
  return isAddressName(name) ? NaN : Number(/(?<!\d)\d+$/.exec(name.split(".", 1)[0] ?? "")?.[0]);
}

/** The suggested IDs follow the highest one in use, because a gap may be a retired server's. */
function diagnoseUnnumbered(
  names: readonly string[],
  members: readonly SelectedNode[],
  assigned: ReadonlyMap<NodeDraft, MemberId>,
  syntax: EnsembleSyntax,
  selector: Span,
): Diagnostic {
  const written = syntax.block?.items.find((item) => item.kind === "setting" && item.key.text === "ids");
  // Without `ids`, all servers are listed: zk0, zk1 and zk2 get 1, 2 and 3, as they would by position.
  const listed = written === undefined ? members.map(({ draft }) => draft.node.name) : names;
  const highest = written === undefined ? 0 : Math.max(0, ...Array.from(assigned.values(), ({ id }) => id));
  const entries = listed
    .slice(0, highestId)
    .map((name, index) => `${name}: ${highest + index + 1}`)
    .join(", ");
  const key = written === undefined ? findIdLabel(members.map(({ draft }) => draft.node)) : undefined;
  const setting = key === undefined ? `ids = { ${entries} }` : `ids = "\${node.${key}}"`;
  const remedy = written === undefined ? `set \`${setting}\`` : `add \`${entries}\` to \`ids\``;
  const orLabel =
    written === undefined && key === undefined ? ', or take them from a label: `ids = "${node.LABEL}"`' : "";
  const words = {
    message: `${formatList(names)} ${names.length === 1 ? "has" : "have"} no server ID, because a position in data doesn't identify a server`,
    label: names.some(isAddressName)
      ? "an address doesn't give an ID"
      : `no number from 1 to ${highestId} at the end of the name`,
    help: adviseOnIds(`${remedy}${orLabel}`),
  };
  const fix = written === undefined ? { title: `Add \`${setting}\``, edits: [addItem(syntax, setting)] } : undefined;
  return diagnose(myidMissing, selector, words, { fix });
}

function readIds(
  ensemble: string,
  members: readonly SelectedNode[],
  ids: Datum,
  report: Report,
): ReadonlyMap<string, DatumEntry> {
  if (ids.kind !== "map") {
    rejectValue(
      ids,
      { name: "ids" },
      'a map such as { master1: 1, master3: 9 }, or a label such as "${node.zoo_id}"',
      report,
    );
    return new Map();
  }
  const names = new Set(members.map(({ draft }) => draft.node.name));
  const addresses = new Set(members.map(({ draft }) => draft.node.address?.text));
  const hasInvalidAddress = members.some(({ draft }) => draft.invalidKeys.has("address"));
  for (const { key, keySpan, value } of ids.entries) {
    if (names.has(key) || addresses.has(key) || (hasInvalidAddress && /[.:]/.test(key))) continue;
    const near = nearestPattern(key, names);
    const message = `\`${key}\` is not a member of ensemble \`${ensemble}\``;
    const node = plainText(value) ?? "";
    const help =
      names.has(node) || addresses.has(node) ? `the node comes first, and then its ID: \`${node}: ${key}\`` : undefined;
    report(diagnose(myidUnknown, keySpan, { message, label: didYouMean(near, "not a member"), help, nearest: near }));
  }
  return new Map(ids.entries.map((entry) => [entry.key, entry]));
}

function readId(node: string, datum: Datum, report: Report): number | undefined {
  const text = plainText(datum);
  if (text === undefined || datum.kind !== "word" || !/^-?\d+$/.test(text)) {
    return rejectValue(datum, { name: `ids.${node}` }, "a whole number", report);
  }
  const id = Number(text);
  if (id < lowestId || !Number.isSafeInteger(id)) return report(invalidId(node, text, datum.span));
  if (id > highestId) {
    const message = `${node} has ZooKeeper server ID ${id}, which is above the documented limit of ${highestId}`;
    const label = `should be between 1 and ${highestId}`;
    const helpIfDeployed = "in a running ensemble, keep the ID and allow this warning";
    report(
      diagnose(myidRange, datum.span, {
        message,
        label,
        help: "choose a lower ID, before the first rollout",
        helpIfDeployed,
        nodes: [node],
      }),
    );
  }
  return id;
}

function invalidId(node: string, id: string, span: Span): Diagnostic {
  const label = `must be between 1 and ${highestId}`;
  const message = `${node} has ZooKeeper server ID ${id}, but IDs ${label}`;
  return diagnose({ ...myidRange, severity: "error" }, span, { message, label });
}
