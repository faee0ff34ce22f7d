// Assigns ZooKeeper server IDs. The default is the 1-based position in the selector, and `ids` overrides it.
import { rejectValue } from "../../catalog/types/text.ts";
import { plainText, type Datum, type DatumEntry } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import type { Span } from "../../text/source.ts";
import { myidRange, myidUnknown } from "../codes.ts";
import { type Findings, withoutQuotes } from "../names/findings.ts";
import { nearestPattern } from "../names/nearest-pattern.ts";
import type { NodeDraft } from "../nodes/nodes.ts";
import type { Origin } from "../../model/cluster.ts";
import { reportTwice } from "../values/blocks.ts";
import type { SelectedNode } from "../nodes/selectors.ts";

/** 0 is accepted here, and the check `myid-zero` warns about it. */
const lowestId = 0;
/** The documented limit. Only `ids` can exceed it. */
const highestId = 255;

export interface MemberId {
  readonly id: number;
  readonly origin: Origin;
  readonly key?: "name" | "address";
}

/**
 * Members that aren't listed in `ids` use their position, so each entry changes only one ID. The check `myid-duplicate`
 * reports two members with the same ID. Members whose ID is invalid are omitted from the result.
 */
export function assignIds(
  ensemble: string,
  members: readonly SelectedNode[],
  ids: Datum | undefined,
  selector: Span,
  report: Report,
  note: Findings["note"],
): ReadonlyMap<NodeDraft, MemberId> {
  const given = ids === undefined ? new Map<string, DatumEntry>() : readIds(ensemble, members, ids, report);
  const assigned = new Map<NodeDraft, MemberId>();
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
    const id = index + 1;
    if (id > highestId) {
      report(invalidId(name, String(id), span));
      continue;
    }
    assigned.set(draft, { id, origin: { kind: "derived", how: `position ${id} in the selector`, from: [selector] } });
  }
  return assigned;
}

function readIds(
  ensemble: string,
  members: readonly SelectedNode[],
  ids: Datum,
  report: Report,
): ReadonlyMap<string, DatumEntry> {
  if (ids.kind !== "map") {
    rejectValue(ids, { name: "ids" }, "a map such as { master1: 1, master3: 9 }", report);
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
    const help = "in a running ensemble, keep the ID and allow this warning";
    report(
      diagnose(myidRange, datum.span, { message, label: `should be between 1 and ${highestId}`, help, nodes: [node] }),
    );
  }
  return id;
}

function invalidId(node: string, id: string, span: Span): Diagnostic {
  const label = `must be between 1 and ${highestId}`;
  const message = `${node} has ZooKeeper server ID ${id}, but IDs ${label}`;
  return diagnose({ ...myidRange, severity: "error" }, span, { message, label });
}
