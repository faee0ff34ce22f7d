// Selects the blocks of a cluster that a misplaced key was probably meant for, and moves the key there.
//
// An `Owner` is a declaration with a block, such as `ensemble main`. A `Home` is a kind of block that accepts a key: its `kind`,
// the daemon (`target`) if it is a role's block, possibly a `section`, and the key's `meaning` there. That is a daemon's
// "option", mesosc's own "setting", a "section", a "resource", a "label" such as `rack`, or a "product", which is a key of
// `versions`.
//
// A `WrittenKey` is the key as the user wrote it. `item` is its whole setting or section, and is undefined for an entry of a map.
// `value` is undefined for a section. `override` is the innermost `on` block around the key, if there is one.
import type { Datum } from "../../catalog/datum.ts";
import type { Option } from "../../catalog/option.ts";
import { readValue } from "../../catalog/types.ts";
import { allOf } from "../../catalog/value-type.ts";
import type { Edit, Fix } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { membersOf, type Role } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { addItem, removeItem, type BlockOwner } from "../../syntax/edits.ts";
import type { BlockItemSyntax, ClusterSyntax, ValueSyntax } from "../../syntax/syntax.ts";
import { plainText } from "../../syntax/literal-value.ts";
import { spanText } from "../../text/source.ts";
import { findOption } from "../roles/option-lookup.ts";
import { mapTypes } from "../roles/roles.ts";
import { languageSetting } from "../values/language-settings.ts";
import { blockTitle, type Home } from "./homes.ts";
import type { Owner, WrittenKey } from "./written-keys.ts";

/** The declarations that a key can move to. */
export interface Declared {
  readonly cluster: ClusterSyntax | undefined;
  readonly roles: readonly Role[];
}

export interface Destination extends Home {
  readonly title: string;
  /** Undefined unless the home is a particular declaration of this cluster. */
  readonly owner?: Owner | undefined;
}

/**
 * The nearest of: the key's own declaration, the roles of its nodes, any declaration, and undeclared daemons. For `tickTime` in
 * `masters`, the only home is an ensemble's block, and the result is that home with the title "ensemble main" and its `owner`.
 */
export function destinationsOf(
  written: WrittenKey,
  homes: readonly Home[],
  declared: Declared,
): readonly Destination[] {
  const { owner, section } = written;
  const candidates = { ...declared, roles: rolesNear(owner, declared.roles) };
  const all = homes.flatMap((home) => instancesOf(home, written, candidates));
  const own = all.find((each) => each.owner?.syntax === owner.syntax);
  // The key's own declaration wins, except for a key directly in the cluster block: `port` there can be meant for `ssh { }` of
  // the same block, but just as well for a role.
  if (own !== undefined && (own.kind !== "cluster" || section !== undefined)) return [own];
  // "A node block" has no `owner`, but every cluster has one, so it counts as present. If `own` is set, the key is in the cluster
  // block, which has a home for it already. For `port`, the result is then the cluster's `ssh { }`, and not also a node's.
  const present = all.filter((each) => each.owner !== undefined || (each.kind === "node" && own === undefined));
  const local = present.filter((each) => nodesIn(each.owner?.role, owner).length > 0);
  const nearest = [local, present, all].find(({ length }) => length > 0) ?? [];
  return firstOfEach(nearest, ({ title }) => title);
}

const indexRoles = memoize((roles: readonly Role[]) => ({
  byNode: groupBy(membersOf(roles), ({ node }) => node.name),
  examples: [...groupBy(roles, ({ target }) => target).values()].flatMap((same) => same.slice(0, 2)),
}));

/** A cluster can have thousands of roles. Two of each daemon suffice to show that a destination is ambiguous. */
function rolesNear({ syntax, role, nodes = new Set() }: Owner, roles: readonly Role[]): readonly Role[] {
  if (syntax.kind === "cluster") return roles;
  const { byNode, examples } = indexRoles(roles);
  const onNodes = [...nodes].flatMap((name) => byNode.get(name) ?? []).map((member) => member.role);
  return [...new Set([...(role === undefined ? onNodes : [role]), ...examples])];
}

function instancesOf(home: Home, { key, owner }: WrittenKey, { cluster, roles }: Declared): readonly Destination[] {
  const title = blockTitle(home);
  if (home.kind === "cluster") return [{ ...home, title, owner: cluster && { syntax: cluster } }];
  // A node block or a client block. Only the key's own one can be singled out: `rack` in `masters` just gets "a node block".
  if (home.target === undefined)
    return [{ ...home, title, owner: home.kind === owner.syntax.kind ? owner : undefined }];
  const instances = roles.flatMap((role) => {
    const [member] = role.members;
    if (role.target !== home.target || member === undefined) return [];
    const option = home.option ?? findOption(role.target, member.version, key);
    if (home.meaning === "option" && option === undefined) return [];
    return [{ ...home, option: optionOf(home, option), title: roleTitle(role), owner: { syntax: role.syntax, role } }];
  });
  return instances.length > 0 ? instances : [{ ...home, title }];
}

/**
 * The option that validates the value. A section keeps it, because `resources`, `attributes` and `users` are also options. A
 * label or a resource has nothing to do with an option of the same name.
 */
function optionOf({ meaning }: Home, option: Option | undefined): Option | undefined {
  return meaning === "label" || meaning === "resource" ? undefined : option;
}

/** Whether the key is written in this kind of block, and in this section. */
export function isAlreadyAt(written: WrittenKey, { kind, target, section }: Home): boolean {
  const { syntax, role } = written.owner;
  return kind === syntax.kind && target === role?.target && section === written.section;
}

export function isSameDeclaration(written: WrittenKey, { owner }: Destination): boolean {
  return owner?.syntax === written.owner.syntax;
}

/** Whether the destination is the key's own declaration or, for a key in a node block, a role on those nodes. */
export function isRelated(written: WrittenKey, destination: Destination): boolean {
  return isSameDeclaration(written, destination) || nodesIn(destination.owner?.role, written.owner).length > 0;
}

const nodesOf = memoize(({ members }: Role) => new Set(members.map(({ node }) => node.name)));

/** The nodes of a `node` declaration that run a role. */
export function nodesIn(role: Role | undefined, { nodes = new Set() }: Owner): readonly string[] {
  return role === undefined ? [] : [...nodes].filter((name) => nodesOf(role).has(name));
}

/** Whether the value is valid at the destination. Undefined if that depends on a variable or a function. */
export function fits({ value, item }: WrittenKey, { meaning, option }: Destination): boolean | undefined {
  if (item?.kind === "section" || value?.kind === "map") {
    if (meaning === "section") return true;
    return mapTypes.includes(option?.type) ? undefined : false;
  }
  const datum = value && literalDatum(value);
  // The key has a plain value, which a section accepts only if it is also an option.
  if (meaning === "section" && option === undefined) return false;
  if (value === undefined || datum === undefined) return undefined;
  if (meaning === "resource") return /^[["\s]*\d/.test(spanText(value.span));
  // `docker = true` describes a host, although the option `docker` accepts any string.
  if (meaning === "option" && /^(?:true|false)$/.test(spanText(value.span))) return option?.type === "boolean";
  // `zookeeper = 3.9.3` fits `versions`, but `zookeeper = true` doesn't.
  if (meaning === "product") return /^"?\d+\.\d/.test(spanText(value.span));
  return option === undefined || readValue(datum, option, () => undefined) !== undefined;
}

function literalDatum(value: ValueSyntax): Datum | undefined {
  const { kind, span } = value;
  if (kind === "list") {
    const items = allOf(value.items.map(literalDatum));
    return items && { kind, items, span };
  }
  const text = plainText(value);
  return text !== undefined && (kind === "word" || kind === "string") ? { kind, text, span } : undefined;
}

/**
 * Undefined if the move would need a change in another file, replace a value, or change the nodes that the key applies to. Also
 * undefined if a destination isn't one particular declaration, or doesn't accept the key or its value.
 */
export function moveTo(written: WrittenKey, destinations: readonly Destination[]): Fix | undefined {
  const { item } = written;
  const additions = allOf(destinations.map((destination) => addTo(destination, written)));
  if (item === undefined || additions === undefined) return undefined;
  if (additions.some(({ span }) => span.source !== item.span.source)) return undefined;
  const titles = destinations.map(({ title, section, owner }) =>
    section !== undefined && owner?.syntax === written.owner.syntax ? `\`${section}\`` : title,
  );
  // If the key is the only item of its section, the whole section is removed, because some must not be empty.
  return { title: `Move it to ${formatList(titles)}`, edits: [...additions, removeItem(written.soleItemOf ?? item)] };
}

function addTo(destination: Destination, written: WrittenKey): Edit | undefined {
  const { owner, section, option } = destination;
  const { item, key, override } = written;
  // Users must not set a `managed` option in any block, for example because mesosc derives its value.
  if (owner === undefined || item === undefined || option?.facts.managed !== undefined) return undefined;
  if (fits(written, destination) === false || (item.kind === "setting" && item.value === undefined)) return undefined;
  const isOwn = owner.syntax === written.owner.syntax;
  const selector = isOwn ? undefined : selectorFor(written, owner.role);
  // The key must keep applying to the same nodes.
  if (!isOwn && (override !== undefined || (written.owner.nodes !== undefined && owner.role === undefined)))
    return undefined;
  const isPartial = selector !== undefined || override !== undefined;
  if (isPartial && isForWholeRole(key, destination)) return undefined;
  const path = [...(selector === undefined ? [] : [`on ${selector}`]), ...(section === undefined ? [] : [section])];
  return insert(
    override ?? owner.syntax,
    path,
    key,
    key + item.span.source.text.slice(item.key.span.end, item.span.end),
  );
}

/** Whether an `on` block can't have the key, as with an ensemble's `ids` and `observers`. */
export function isForWholeRole(key: string, { target }: Home): boolean {
  return target !== undefined && languageSetting(key, target.role)?.narrowing === "refused";
}

/** The nodes of the key's `node` declaration, unless they are all nodes of the role. */
export function selectorFor({ owner }: WrittenKey, role: Role | undefined): string | undefined {
  const names = nodesIn(role, owner);
  if (owner.syntax.kind !== "node" || names.length === 0 || names.length === role?.members.length) return undefined;
  return names.length === owner.nodes?.size ? owner.syntax.pattern?.text : names.join(", ");
}

/** Adds an item below the overrides and sections in `path`, and creates those that don't exist. */
function insert(parent: BlockOwner, path: readonly string[], key: string, text: string): Edit | undefined {
  const [head = key, ...rest] = path;
  const existing = parent.block?.items.find((item) => headOf(item) === head);
  if (existing === undefined)
    return addItem(
      parent,
      path.reduceRight((inner, each) => `${each} { ${inner} }`, text),
    );
  const canEnter = path.length > 0 && (existing.kind === "section" || existing.kind === "narrowing");
  return canEnter ? insert(existing, rest, key, text) : undefined;
}

function headOf(item: BlockItemSyntax): string | undefined {
  return item.kind === "narrowing" ? item.selector && `on ${spanText(item.selector.span)}` : item.key?.text;
}
