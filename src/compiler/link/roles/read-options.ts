// Reads the options of a role's members, both explicit and derived.
import { firstOfEach } from "../../../support/group-by.ts";
import type { Version } from "../../catalog/version.ts";
import type { Deployment, Member, Setting, UnsetOption } from "../../model/cluster.ts";
import type { NodeDraft } from "../nodes/nodes.ts";
import { assignOptions } from "./assign-options.ts";
import type { EffectiveSettings } from "./cascade.ts";
import type { RoleContext, SettingSource } from "./context.ts";
import { deriveOptions } from "./derive.ts";
import { findOption } from "./option-lookup.ts";

export type OptionSettings = Pick<Member, "settings" | "invalidOptions" | "unsetOptions">;

/** Creates a reader for members with the same blocks and version. Shared settings are read once. */
export function createSettingsReader(
  effective: EffectiveSettings,
  installed: Deployment,
  roleVersions: readonly Version[],
  context: RoleContext,
): (node: NodeDraft) => OptionSettings {
  const { version } = installed;
  const assigned = assignOptions(effective, installed, context);
  const byPrecedence = [...assigned.values(), ...deriveOptions(effective, version, roleVersions, assigned, context)];
  const sources = firstOfEach(byPrecedence, ({ option }) => option.name);
  const shared = sources.filter(({ isPerNode }) => !isPerNode);
  const perNode = sources.filter(({ isPerNode }) => isPerNode).map(sharingEqualSettings);
  const tickTime = sources.find(({ option }) => option.name === "tickTime");
  const unsetOptions = new Map<string, UnsetOption>();
  for (const [name, { unset }] of assigned) if (unset !== undefined) unsetOptions.set(name, unset);
  let common: OptionSettings | undefined;
  let tick: number | undefined;
  return (node) => {
    tick ??= tickOf(tickTime, node, version, context);
    common ??= readAll(shared, node, tick, { settings: new Map(), invalidOptions: new Set(), unsetOptions });
    return perNode.length === 0 ? common : readAll(perNode, node, tick, common);
  };
}

/** Reuses the previous node's setting if it is equal (such as a rack), so it is checked and rendered only once. */
function sharingEqualSettings(source: SettingSource): SettingSource {
  let latest: Setting | undefined;
  return {
    ...source,
    read(node, tick) {
      const setting = source.read(node, tick);
      if (typeof setting !== "object") return setting;
      if (latest === undefined || !isEqual(latest, setting)) latest = setting;
      return latest;
    },
  };
}

/** Compares two settings from the same source. Only derived settings can differ in their origin. */
function isEqual(left: Setting, right: Setting): boolean {
  const hasSecret = left.secret !== undefined || right.secret !== undefined;
  return left.text === right.text && !hasSecret && (left.origin.kind !== "derived" || left.origin === right.origin);
}

/** Reads `sources`, and merges the result with `others`. */
function readAll(
  sources: readonly SettingSource[],
  node: NodeDraft,
  tick: number,
  others: OptionSettings,
): OptionSettings {
  const settings = new Map(others.settings);
  const invalid: string[] = [];
  for (const { option, read } of sources) {
    const setting = read(node, tick);
    if (setting === "invalid") invalid.push(option.name);
    else if (setting !== undefined) settings.set(option.name, setting);
  }
  const invalidOptions = invalid.length === 0 ? others.invalidOptions : new Set([...others.invalidOptions, ...invalid]);
  return { settings, invalidOptions, unsetOptions: others.unsetOptions };
}

/** ZooKeeper's default length of a tick. */
const defaultTick = 3000;

/** The role's tick length, for converting durations to ticks. */
function tickOf(source: SettingSource | undefined, node: NodeDraft, version: Version, { target }: RoleContext): number {
  const setting = source?.read(node, defaultTick);
  const value = typeof setting === "object" ? setting.value : undefined;
  const length =
    value?.kind === "duration"
      ? value.milliseconds
      : value?.kind === "number"
        ? value.value
        : Number(findOption(target, version, "tickTime")?.default ?? defaultTick);
  return Number.isFinite(length) && length > 0 ? length : defaultTick;
}
