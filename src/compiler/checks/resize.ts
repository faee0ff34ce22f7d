// Changes the number of a role's members with an edit of its selector or its observers. No server gets a different ID.
//
// For `ensemble main on z[1..2]` and an unused node z3, `addNodes` offers "add z3 to tolerate 1 failure: write `on z[1..3]`".
import { firstOfEach, groupBy } from "../../support/group-by.ts";
import type { Edit, Fix } from "../diagnostics/code.ts";
import { formatList } from "../diagnostics/wording.ts";
import { existingFilesAt } from "../diagnostics/spell.ts";
import { collapseRanges } from "../link/names/collapse-ranges.ts";
import { compileGlob, isGlob } from "../link/names/glob.ts";
import { expandPattern } from "../link/names/patterns.ts";
import { isOpenEnded } from "../link/nodes/selectors.ts";
import { numberInName } from "../link/roles/ids.ts";
import { membersOn, type Cluster, type Ensemble, type Member, type Node, type Role } from "../model/cluster.ts";
import { blockSetting } from "../model/member-settings.ts";
import { nodeNames } from "../model/role-title.ts";
import { majority, toleratedFailures } from "../model/voters.ts";
import { addItem, removeItem } from "../syntax/edits.ts";
import type { SelectorSyntax, WordSyntax } from "../syntax/syntax.ts";
import { isWithin, spanText, type Span } from "../text/source.ts";
import { keptIds } from "./changes/myid-changed.ts";
import type { Problem } from "./check.ts";
import { changeSetting } from "./fixes.ts";
import { findStrays } from "./strays.ts";
import { writtenQuorums } from "./mesos/written-quorums.ts";

/** An edit, and the help that describes it. It changes the membership, so it is never a safe fix. */
export interface Resize {
  readonly help: string;
  readonly edits: readonly Edit[];
}

/** One part of a resize. `shown` is its instruction in the help. */
interface Step {
  readonly shown: string;
  readonly edit: Edit;
}

/** The help and the fixes for the first two alternatives that are possible. Undefined if none is. */
export function offer(...alternatives: readonly (Resize | undefined)[]): Omit<Problem, "message"> | undefined {
  const present = alternatives.filter((each) => each !== undefined);
  // Two rules can arrive at the same edit, as when the last node is also a stray.
  const possible = firstOfEach(present, ({ help }) => help).slice(0, 2);
  if (possible.length === 0) return undefined;
  const [fix, otherFix] = possible.map(({ help, edits }): Fix => ({
    title: help.charAt(0).toUpperCase() + help.slice(1),
    edits,
  }));
  return { help: possible.map(({ help }) => help).join("\nor "), fix, otherFix };
}

/** Where the user adds a member by hand: "after `on`", or "with `role = master` to hosts.json". */
export function whereToAdd({ members, syntax }: Role): string {
  for (const { node, span } of members) {
    const term = syntax.selector?.terms.find((each) => each.span === span);
    if (node.entry === undefined || term === undefined || !isOpenEnded(term)) continue;
    return `${term.label === undefined ? "that matches" : "with"} \`${spanText(span)}\` to ${node.entry.source.name}`;
  }
  return "after `on`";
}

/** Adds `count` declared nodes at the end of the selector. */
export function addNodes(role: Role, count: number, cluster: Cluster): Resize | undefined {
  const selector = editableSelector(role);
  // IDs follow the order of the nodes, and observers outside the selector come last. A new node could change their IDs.
  if (selector === undefined || role.members.some(({ observer }) => observer)) return undefined;
  const names = findSuitableNodes(role, cluster).slice(0, count);
  if (names.length < count) return undefined;
  const total = role.members.length + count;
  const purpose = role.kind === "framework" ? "as a standby" : `to tolerate ${toleratedFailures(total)}`;
  return combine(`add ${formatList(names)} ${purpose}`, [
    extendSelector(selector, names),
    ...(role.kind === "ensemble" ? numberNewServers(role, names) : adjustQuorum(role, total)),
  ]);
}

/** Leaves out the last voting member that no override names. */
export function leaveOutLast(role: Role, cluster: Cluster): Resize | undefined {
  const overridden = namesInOverrides(role);
  const member = role.members.findLast(({ node, observer }) => !observer && !overridden.has(node.name));
  return member && leaveOut(role, [member], cluster);
}

/**
 * Leaves out the nodes that a wildcard probably matches by accident, such as monitor1 for `m*`. The role has an even number of
 * members, so only leaving out an odd number corrects it.
 */
export function leaveOutStray(role: Role, cluster: Cluster): Resize | undefined {
  const strays = findStrays(role, namedNodes(role));
  if (strays.length % 2 === 1) return leaveOut(role, strays, cluster);

  // The even count already suggests a mistake, so weaker evidence is enough: one name that is unlike all others, whatever the
  // wildcard.
  const byStem = groupBy(role.members, ({ node }) => stemOf(node));
  const [stray, other] = [...byStem.values()].filter(({ length }) => length === 1).flat();
  if (stray === undefined || other !== undefined || !isGlob(spanText(stray.span))) return undefined;
  return stray.observer || namesInOverrides(role).has(stray.node.name) ? undefined : leaveOut(role, [stray], cluster);
}

/**
 * Replaces a wildcard with the names of the nodes that it selects, in their order. Undefined for a selector with `except`, which
 * could be left with nothing to exclude.
 */
export function replaceWildcard(role: Role, wildcard: Span): Resize | undefined {
  const selector = editableSelector(role);
  if (selector === undefined || selector.except.length > 0 || !isWithin(wildcard, selector.span)) return undefined;
  const names = nodeNames(role.members.filter(({ span }) => span === wildcard));
  return combine("keep all of them", [editSelector(selector, wildcard, collapse(names).join(", "))]);
}

/** Makes the last voter an observer. It stays in the selector, and so keeps its position. */
export function demoteVoter(ensemble: Ensemble): Resize | undefined {
  const voter = ensemble.members.findLast(({ observer }) => !observer);
  if (voter === undefined || editableSelector(ensemble) === undefined) return undefined;
  const observers = ensemble.members.filter((member) => member.observer || member === voter);
  return combine(`make ${voter.node.name} an observer`, [listObservers(ensemble, observers)]);
}

/** Lets the first `count` observers vote. Those outside the selector move to its end, which is their position already. */
export function promoteObservers(ensemble: Ensemble, count: number): Resize | undefined {
  const selector = editableSelector(ensemble);
  const observers = ensemble.members.filter(({ observer }) => observer);
  const promoted = observers.slice(0, count);
  if (selector === undefined || promoted.length < count) return undefined;
  const outside = nodeNames(promoted.filter(({ span }) => !isWithin(span, selector.span)));
  // `except` may be the reason why an observer is outside the selector, and would also exclude the appended name.
  if (outside.length > 0 && selector.except.length > 0) return undefined;
  return combine(`let ${formatList(nodeNames(promoted))} vote`, [
    ...(outside.length === 0 ? [] : [extendSelector(selector, outside)]),
    listObservers(ensemble, observers.slice(count)),
  ]);
}

/** Undefined if one of the steps is impossible. */
function combine(action: string, steps: readonly (Step | undefined)[]): Resize | undefined {
  if (!steps.every((step) => step !== undefined)) return undefined;
  return { help: `${action}: ${steps.map(({ shown }) => shown).join(" and ")}`, edits: steps.map(({ edit }) => edit) };
}

/** Undefined if the check runs on files such as a zoo.cfg. Their selector is in a cluster file that exists only in memory. */
function editableSelector(role: Role): SelectorSyntax | undefined {
  return existingFilesAt(role) === undefined ? role.syntax.selector : undefined;
}

/** The names of the nodes that could join the role, best first. */
function findSuitableNodes(role: Role, cluster: Cluster): readonly string[] {
  const own = role.members.map(({ node }) => node);
  const runs = (node: Node, kind: Role["kind"]): boolean =>
    membersOn(cluster, node).some((member) => member.role.kind === kind);
  const isNamedAlike = (node: Node): boolean => own.some((each) => stemOf(each) === stemOf(node));
  const isControlNode = (node: Node): boolean => runs(node, "ensemble") || runs(node, "masters");
  const sharesWithAgents = own.every((node) => runs(node, "agents"));
  const suits = (node: Node): boolean => {
    if (!own.some(({ platform }) => platform.name === node.platform.name)) return false;
    // The first server from data would change how the IDs of all servers are derived.
    if (role.kind === "ensemble" && role.hasIdsFromNames !== true && node.entry !== undefined) return false;
    if (cluster.idleNodes?.has(node) === true) return true;
    const members = membersOn(cluster, node);
    // A node that has no role, but isn't idle, is a client's host, or was excluded with `except`. And if this role has an
    // `except` of its own, that may exclude any of the busy nodes.
    if (members.length === 0 || role.syntax.selector?.except.length !== 0) return false;
    if (members.some((member) => member.role.target === role.target)) return false;
    // With fewer than three members, the role tolerates no failure, so even a node with an unlike name is worth suggesting:
    // masters on m1 and m2 may get the ZooKeeper node z1. A fifth master must be named alike, or idle.
    if (isControlNode(node)) return isNamedAlike(node) || own.length < 3;
    return isNamedAlike(node) && (sharesWithAgents || !runs(node, "agents"));
  };
  // Among nodes with like names, those that run ZooKeeper or a master come first. Among the rest, an idle node comes before one
  // that already has such a role.
  const rank = (node: Node): number => {
    if (isNamedAlike(node)) return isControlNode(node) ? 0 : 1;
    return isControlNode(node) ? 3 : 2;
  };
  const suitable = cluster.nodes.filter(suits).sort((left, right) => rank(left) - rank(right));
  return suitable.map(({ name }) => name);
}

function stemOf({ name }: Node): string {
  return name.replaceAll(/\d+/g, "");
}

/** The nodes that the role's `on` blocks name. */
function namesInOverrides({ syntax }: Role): ReadonlySet<string> {
  const terms = syntax.block?.items.flatMap((item) => (item.kind === "narrowing" ? (item.selector?.terms ?? []) : []));
  return new Set(terms?.flatMap(expandTerm));
}

/** The nodes that the role's selector or its `on` blocks name, so that the user evidently wants them. */
export function namedNodes(role: Role): ReadonlySet<string> {
  return new Set([...(role.syntax.selector?.terms.flatMap(expandTerm) ?? []), ...namesInOverrides(role)]);
}

/** Removes members from a role, with `except` or with a shorter selector. */
export function leaveOut(role: Role, members: readonly Member[], cluster: Cluster): Resize | undefined {
  const selector = editableSelector(role);
  const [first, second] = members;
  if (selector === undefined || first === undefined) return undefined;
  // Shortening `m[1..4]` to `m[1..3]` works for one node. If that node has no other role, it would then be reported as unused,
  // whereas `except` states that it has no role on purpose.
  const canShorten = second === undefined && membersOn(cluster, first.node).length > 1;
  const shortened = canShorten ? shortenSelector(selector, first.node.name) : undefined;
  const names = nodeNames(members);
  const excepted = `${selector.except.length === 0 ? " except" : ","} ${collapse(names).join(", ")}`;
  const remaining = role.members.length - members.length;
  return combine(`leave out ${formatList(names)}`, [
    shortened ?? editSelector(selector, endOf(selector.span), excepted),
    ...(role.kind === "ensemble" ? keepOtherIds(role, members) : adjustQuorum(role, remaining)),
  ]);
}

/**
 * Adds names in the user's style: `m[1..2]` or a lone `m1` grows into `m[1..3]`, whereas the list `m1, m2` becomes `m1, m2, m3`.
 * Names that follow a wildcard, or don't continue the last range, also become terms of their own.
 */
function extendSelector(selector: SelectorSyntax, names: readonly string[]): Step | undefined {
  const last = selector.terms.at(-1);
  if (last === undefined) return undefined;
  const [range, rest] = collapse([...expandTerm(last), ...names]);
  const canMerge = !isOpenEnded(last) && (last.text.includes("[") || selector.terms.length === 1);
  return canMerge && range !== undefined && rest === undefined
    ? editSelector(selector, last.span, range)
    : editSelector(selector, endOf(last.span), `, ${collapse(names).join(", ")}`);
}

/** Undefined unless `name` is the last node that the selector lists, and no wildcard matches it. */
function shortenSelector(selector: SelectorSyntax, name: string): Step | undefined {
  const names = selector.terms.flatMap(expandTerm);
  const hasLabels = selector.terms.some(({ label }) => label !== undefined);
  const isAlsoMatched = hasLabels || names.some((each) => isGlob(each) && compileGlob(each)(name));
  if (selector.except.length > 0 || isAlsoMatched || names.indexOf(name) !== names.length - 1) return undefined;
  const terms = selector.terms.slice(0, -1).map(({ span }) => spanText(span));
  const rest = collapse(selector.terms.slice(-1).flatMap(expandTerm).slice(0, -1));
  return editSelector(selector, selector.span, [...terms, ...rest].join(", "));
}

function editSelector({ span: whole }: SelectorSyntax, span: Span, text: string): Step {
  const edited = whole.source.text.slice(whole.start, span.start) + text + whole.source.text.slice(span.end, whole.end);
  return { shown: `write \`on ${edited.replaceAll(/\s+/g, " ")}\``, edit: { span, text } };
}

function listObservers(ensemble: Ensemble, observers: readonly Member[]): Step | undefined {
  const terms = collapse(nodeNames(observers));
  if (terms.length > 0)
    return setValue(ensemble, "observers", terms.length > 1 ? `[${terms.join(", ")}]` : terms.join(""));
  const setting = blockSetting(ensemble, "observers");
  return setting && { shown: "remove `observers`", edit: removeItem(setting) };
}

/** A new server is numbered by its position or its name, unless that number may be in use, or a gap that a retired server has left. */
function numberNewServers(ensemble: Ensemble, names: readonly string[]): readonly (Step | undefined)[] {
  // A new server needs a label that only the user can set.
  if (hasIdLabels(ensemble)) return [undefined];
  const ids = ensemble.members.map(({ id = 0 }) => id);
  const defaults = names.map((name, index) =>
    ensemble.hasIdsFromNames === true ? numberInName(name) : ids.length + 1 + index,
  );
  if (new Set(defaults).size === names.length && defaults.every((id) => id > Math.max(...ids) && id <= 255)) return [];
  const map = blockSetting(ensemble, "ids")?.value;
  const last = map?.kind === "map" ? map.entries.at(-1) : undefined;
  const entries = names.map((name, index) => `${name}: ${Math.max(...ids) + 1 + index}`).join(", ");
  return [last && { shown: `add \`${entries}\` to \`ids\``, edit: { span: endOf(last.span), text: `, ${entries}` } }];
}

/** The servers after a removed one would move up, unless their names have their IDs, and `ids` can list only members. */
function keepOtherIds(ensemble: Ensemble, removed: readonly Member[]): readonly (Step | undefined)[] {
  if (hasIdLabels(ensemble)) return [];
  const isRemoved = (member: Member | undefined): boolean => member !== undefined && removed.includes(member);
  const areLast = ensemble.members.slice(-removed.length).every(isRemoved);
  const areListed = ensemble.servers.some(({ member, idKey }) => isRemoved(member) && idKey !== undefined);
  if ((areLast || ensemble.hasIdsFromNames === true) && !areListed) return [];
  const servers = ensemble.servers.filter(({ member }) => !isRemoved(member));
  return [setValue(ensemble, "ids", keptIds({ ...ensemble, servers }, new Map()))];
}

function hasIdLabels({ servers }: Ensemble): boolean {
  return servers.some(({ idKey }) => idKey === "label");
}

/** An explicit quorum must remain a majority. */
function adjustQuorum(role: Role, count: number): readonly (Step | undefined)[] {
  const right = majority(count);
  const wrong = role.kind === "masters" ? writtenQuorums(role).filter(({ quorum }) => quorum !== right) : [];
  return wrong.map(({ setting }) => {
    const [edit] = changeSetting(setting, String(right))?.edits ?? [];
    return edit && { shown: `set \`quorum = ${right}\``, edit };
  });
}

function setValue(role: Role, key: string, text: string): Step {
  const span = blockSetting(role, key)?.value?.span;
  const edit = span === undefined ? addItem(role.syntax, `${key} = ${text}`) : { span, text };
  return { shown: `set \`${key} = ${text}\``, edit };
}

function expandTerm({ text }: WordSyntax): readonly string[] {
  const expansion = expandPattern(text);
  return "names" in expansion ? expansion.names : [];
}

function collapse(names: readonly string[]): readonly string[] {
  return collapseRanges(names.map((name) => [name])).flat();
}

function endOf(span: Span): Span {
  return { ...span, start: span.end };
}
