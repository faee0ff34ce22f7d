// Decides where each setting of a role goes: in the role, in an `on` block for some of its nodes, or in the node blocks.
//
// For the agents a1, a2 and gpu1, these are the three placements:
//
//     all have work_dir /data             `work_dir = "/data"` in the role, whose selector is ""
//     only gpu1 has gc_delay 1days        the majority's value in the role, and `gc_delay = 1days` with the selector "gpu1"
//     each has a different rack           `attributes { rack = "${node.rack}" }` in the role, and `node a1 { rack = r1 }`
import { plainText, type NewValue } from "../../../compiler/syntax/literal-value.ts";
import { groupBy, type Group } from "../../../support/group-by.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import type { ImportedRole } from "../roles/imported-role.ts";
import type { NodeSettings } from "./node-settings.ts";
import { selectorText, type Selector } from "../nodes/node-names.ts";
import { withReferences, type NodeValue } from "./node-references.ts";
import type { SettingEntry } from "./setting-values.ts";
import { writeValue } from "../../../formatter/write-value.ts";

export type DaemonSettings = ReadonlyMap<ImportedDaemon, ReadonlyMap<string, NewValue>>;

/** A setting of a role. The selector is empty if all its nodes have it. */
export interface PlacedSetting {
  readonly selector: string;
  readonly setting: SettingEntry;
}

interface RoleContext {
  readonly role: ImportedRole;
  /** The nodes of the role whose settings are known. */
  readonly all: readonly string[];
  readonly nodeSettings: NodeSettings;
  readonly select: Selector;
  /** A setting with at most this many different values stays in the role's `on` blocks, and never moves to the node blocks. */
  readonly maxInRole: number;
}

/** Writes shared values once. A new node either inherits them, or must define the node setting that the role references. */
export function placeSettings(
  role: ImportedRole,
  settings: DaemonSettings,
  nodeSettings: NodeSettings,
  select: Selector,
  maxInRole = 0,
): readonly PlacedSetting[] {
  const all: string[] = [];
  const valuesByName = new Map<string, NodeValue[]>();
  for (const { node, daemon } of role.members) {
    const daemonSettings = settings.get(daemon);
    if (daemonSettings === undefined) continue;
    all.push(node.name);
    for (const [name, value] of daemonSettings) {
      const values = valuesByName.get(name) ?? [];
      valuesByName.set(name, values);
      values.push([node, value]);
    }
  }
  return [...valuesByName].flatMap(([name, values]) =>
    placeSetting(name, values, { role, all, nodeSettings, select, maxInRole }),
  );
}

function placeSetting(name: string, values: readonly NodeValue[], context: RoleContext): readonly PlacedSetting[] {
  const { role, all, nodeSettings, maxInRole } = context;
  const place = (nodes: readonly NodeValue[], value: NewValue): PlacedSetting => ({
    selector: scopeOf(nodes, context).selector,
    setting: [name, value],
  });
  // `withReferences` replaces a node's own name or address with `${node.name}` or `${node.address}` if that makes values equal.
  const groups = [...groupBy(withReferences(name, values), ([, value]) => writeValue(value)).values()];
  const [largest, ...smaller] = groups.sort((left, right) => right.length - left.length);
  if (largest === undefined) return [];
  // The majority value goes in the role, unless some nodes must not have the setting at all.
  const hasMajority = values.length === all.length && largest.length * 2 > all.length;
  const exceptions = hasMajority ? smaller : groups;

  // An explicit list of nodes doesn't cover new nodes. A reference to a node setting forces new nodes to define it.
  const needsList = exceptions.some((group) => !scopeOf(group, context).matchesNewNodes);
  if (needsList && groups.length > maxInRole && scopeOf(values, context).matchesNewNodes) {
    // If new nodes can inherit the majority's value, the setting only moves if the nodes already have a setting with the same
    // values ("shared"). Otherwise, a new node setting may be created ("any"). There is no reference if the move isn't possible.
    const canInherit = hasMajority && !isIdentity(name, largest, role);
    const reference = nodeSettings.move(name, role.name, values, canInherit ? "shared" : "any");
    if (reference !== undefined) return [place(values, reference)];
  }
  const placed = exceptions.map((group) => place(group, valueIn(group)));
  return hasMajority ? [place(values, valueIn(largest)), ...placed] : placed;
}

function valueIn([[, value]]: Group<NodeValue>): NewValue {
  return value;
}

/**
 * A daemon can't change these settings later, so a new node must not silently inherit another group's value.
 * The option of "attributes rack" is `attributes`. A value such as "${node.name}" is safe, because it differs on each node.
 */
function isIdentity(name: string, majority: readonly NodeValue[], { members }: ImportedRole): boolean {
  const [section] = name.split(" ");
  const identity = members[0]?.daemon.target.identity ?? [];
  return (
    identity.some(({ option }) => option === section) && majority.every(([, value]) => plainText(value) !== undefined)
  );
}

/** A subset of a role's nodes. */
interface Scope {
  readonly selector: string;
  /** Whether new nodes get the setting. True for `gpu*` and `a* except a7`, and false for `a[1..20]`. */
  readonly matchesNewNodes: boolean;
}

/** The largest fraction of a role's nodes that is excluded with `except`. */
const fewNodes = 1 / 4;

function scopeOf(values: readonly NodeValue[], { all, select }: RoleContext): Scope {
  const selected = new Set(values.map(([node]) => node.name));
  const others = all.filter((node) => !selected.has(node));
  if (others.length === 0) return { selector: "", matchesNewNodes: true };

  const terms = select([...selected]);
  if (terms.every(({ matchesNewNodes }) => matchesNewNodes))
    return { selector: selectorText(terms), matchesNewNodes: true };

  if (others.length <= all.length * fewNodes) {
    const whole = select(all);
    if (whole.every(({ matchesNewNodes }) => matchesNewNodes))
      return { selector: `${selectorText(whole)} except ${selectorText(select(others))}`, matchesNewNodes: true };
  }
  return { selector: selectorText(terms), matchesNewNodes: false };
}
