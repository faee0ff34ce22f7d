// Resolves the keys in a role's blocks, including aliases, to the options that they set.
//
// Most keys name one option of the daemon: `tickTime = 2s`. A language setting belongs to mesosc instead, and sets none
// (`version`) or several: for Chronos, `zk = main/jobs` sets `zk_hosts` to the servers of `main`, and `zk_path` to /jobs.
import type { Datum, DatumEntry } from "../../catalog/datum.ts";
import { optionIn, type Option } from "../../catalog/option.ts";
import type { Version } from "../../catalog/version.ts";
import { referenceIn } from "../../catalog/zk-reference.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import type { Deployment, UnsetOption } from "../../model/cluster.ts";
import type { DaemonTarget } from "../../targets/target.ts";
import { spanText, type Span } from "../../text/source.ts";
import { duplicateSetting, optionUnknown, versionNewer } from "../codes.ts";
import { viewOf } from "../nodes/nodes.ts";
import { optionAreas, type Entry } from "../values/blocks.ts";
import { isOwnOption, languageSetting } from "../values/language-settings.ts";
import { protecting, type Interpret } from "../values/passwords.ts";
import { makeSetting, readSetting, reportLiteralSecrets } from "../values/read-setting.ts";
import { unsetsOption } from "../values/unset.ts";
import { readReference, readUrl, readZk, zkPart } from "../values/zk.ts";
import type { EffectiveEntry, EffectiveSection, EffectiveSettings } from "./cascade.ts";
import { diagnoseDeprecated, diagnoseUnknown } from "./check-key.ts";
import type { RoleContext, SettingSource } from "./context.ts";
import { derivationsIn, isZkPart } from "./derive.ts";
import { findOption, optionNamesIn } from "./option-lookup.ts";

/** An option that the cluster file sets, and its location. */
export interface AssignedOption extends SettingSource {
  /** The number of `on` blocks around the entry. If an option is set under two names, the deeper entry wins. */
  readonly depth: number;
  readonly keySpan: Span;
  /** Set for `OPTION = unset`. */
  readonly unset?: UnsetOption;
}

/** `release` is installed. `version` is the same, or the closest one that mesosc has data on if `release` is newer. */
type InstalledVersion = Pick<Deployment, "release" | "version">;

/** The assigned options by name. Reports unknown keys, and options that are set under two names. */
export function assignOptions(
  { settings, sections }: EffectiveSettings,
  installed: InstalledVersion,
  context: RoleContext,
): ReadonlyMap<string, AssignedOption> {
  const { target, report } = context;
  const { version } = installed;
  const assigned = new Map<string, AssignedOption>();
  const add = (option: AssignedOption): void => {
    const other = assigned.get(option.option.name);
    if (other?.depth === option.depth) {
      const related = [{ span: other.keySpan, message: "first set here" }];
      const message = `\`${spanText(option.keySpan)}\` and \`${spanText(other.keySpan)}\` are the same setting`;
      const words = { message, label: "duplicate", help: "remove one of them" };
      report(diagnose(duplicateSetting, option.keySpan, words, { related }));
    } else if (other === undefined || other.depth < option.depth) {
      assigned.set(option.option.name, option);
    }
  };
  for (const { entry, depth } of settings.values()) {
    for (const assignment of optionsOf(entry, installed, context)) {
      add(assignEntry({ entry, depth }, assignment, context));
    }
  }
  for (const { entry, depth } of settings.values()) {
    if (assigned.has(entry.key)) continue;
    const option = misspelledOption(entry.key, version, context);
    if (option === undefined || assigned.has(option.name)) continue;
    assigned.set(option.name, { option, depth, keySpan: entry.keySpan, isPerNode: false, read: () => "invalid" });
  }
  // The sections `resources`, `attributes` and `users` are each the value of one option.
  for (const area of optionAreas) {
    const section = sections.get(area);
    if (section === undefined) continue;
    const option = findOption(target, version, area);
    if (option !== undefined) add(assignSection(section, option, context));
    else report(diagnoseUnknown({ key: area, keySpan: section.keySpan }, version, context));
  }
  return assigned;
}

/** An option that an entry sets. `interpret` overrides the parser of the option's type. */
interface Assignment {
  readonly option: Option;
  readonly interpret?: Interpret | undefined;
}

/** The options that an entry sets. Empty for a language setting that another module reads, and after an error. */
function optionsOf(entry: Entry, installed: InstalledVersion, context: RoleContext): readonly Assignment[] {
  const { version } = installed;
  const { target, report } = context;
  const key = withoutPrefix(entry.key, target);
  // `isOwnOption`: a custom target has an option with the name of a language setting, such as `tls`, and the option wins.
  const language = key === entry.key && !isOwnOption(key, target) ? languageSetting(key, target.role) : undefined;
  if (language !== undefined) {
    // A derivation says where mesosc would get an option's value `from`. `master` replaces the options that come from the
    // masters' URL ("masters-zk"), and `zk` those that come from the role's own URL, or from its hosts or its path
    // (`isZkPart`).
    const derived = key === "zk" || key === "master" ? derivationsIn(version, context) : [];
    const assignments = derived.flatMap(({ option, from }): readonly Assignment[] => {
      if (from === "masters-zk") {
        // Mesos-DNS calls this option `zk`.
        const isMatch = key === "master" || key === option.name;
        return isMatch ? [{ option, interpret: readMaster(option, context) }] : [];
      }
      if (key === "master" || !isZkPart(from)) return [];
      const interpret: Interpret = (datum, reportError) => {
        // If the daemon has this very option, as Marathon has `zk`, the URL must be in a form that the option accepts.
        const syntax = option.type === "zk" && option.name === key ? option : undefined;
        const zk = readZk(datum, context.statePath, { ...context, report: reportError }, syntax);
        return zk === undefined ? undefined : zkPart(zk.value, from);
      };
      return [{ option, interpret }];
    });
    // mesosc's other settings aren't daemon options. `zk` and `master` can be, if no option is derived from them.
    if (assignments.length > 0 || (key !== "zk" && key !== "master")) return assignments;
  }
  const option = findOption(target, version, key);
  if (option === undefined) return unknownOption(entry, installed, context);
  const deprecated = diagnoseDeprecated(entry, option, version, context);
  if (deprecated !== undefined) report(deprecated);
  return [{ option }];
}

/** Option names end up in file names and command lines. */
const optionName = /^[A-Za-z][\w.-]*$/;

/** Reports an unknown key. A version that is newer than the data may have added it, and receives it as a string. */
function unknownOption(entry: Entry, { release, version }: InstalledVersion, context: RoleContext): Assignment[] {
  const { key, keySpan } = entry;
  const { target, report } = context;
  const error = diagnoseUnknown(entry, version, context);
  const mayBeNew = release !== version && error.code === optionUnknown && optionName.test(key);
  const option = mayBeNew ? optionIn({ name: key, type: "string" }, version) : undefined;
  if (option === undefined) {
    report(error);
    return [];
  }
  const words = {
    message: `${target.title} ${version} has no option \`${key}\`, so mesosc passes it to ${release} unchecked`,
    label: didYouMean(nearest(key, optionNamesIn(target, version)), "unknown option"),
    help: `check its name and value in the documentation of ${target.title} ${release}`,
  };
  report(diagnose(versionNewer, keySpan, words));
  return [{ option }];
}

/** The option that an unknown key probably means. That option is treated as set to an unknown value. */
function misspelledOption(key: string, version: Version, { target }: RoleContext): Option | undefined {
  if (languageSetting(key, target.role) !== undefined || findOption(target, version, key) !== undefined)
    return undefined;
  const near = nearest(key, optionNamesIn(target, version));
  return near === undefined ? undefined : findOption(target, version, near);
}

/** `chronos.user` refers to the Chronos option, because `user` alone is a mesosc setting. */
function withoutPrefix(key: string, { name, role }: DaemonTarget): string {
  const own = key.startsWith(`${name}.`) ? key.slice(name.length + 1) : key;
  return languageSetting(own, role) === undefined ? key : own;
}

/** Accepts an ensemble's path, or any value of the option's type. */
function readMaster(option: Option, context: RoleContext): Interpret {
  return (datum, report) => {
    const reference = referenceIn(datum);
    if (reference === undefined) return readUrl(datum, option, { ...context, report });
    return readReference(datum, reference, context.mastersPath, { ...context, report }, option)?.value;
  };
}

function assignEntry(
  { entry, depth }: EffectiveEntry,
  { option, interpret }: Assignment,
  context: RoleContext,
): AssignedOption {
  const { resolver, target } = context;
  if (unsetsOption(entry, option.name, target)) {
    const unset = { option, keySpan: entry.keySpan, valueSpan: entry.value.span };
    return { option, depth, keySpan: entry.keySpan, unset, isPerNode: false, read: () => undefined };
  }
  const isPerNode = resolver.dependsOnNode(entry.value);
  return {
    option,
    depth,
    keySpan: entry.keySpan,
    isPerNode,
    // `tick` is ZooKeeper's `tickTime` in milliseconds. The result is "invalid" after an error, whereas undefined means no value.
    read(node, tick) {
      const view = isPerNode ? viewOf(node, resolver) : undefined;
      return readSetting(entry, option, view, context, tick, protecting(option, interpret)) ?? "invalid";
    },
  };
}

/** Converts a section such as `resources { … }` to a map. Its entries may come from blocks at several depths. */
export function assignSection(section: EffectiveSection, option: Option, context: RoleContext): AssignedOption {
  const { resolver, report } = context;
  const { keySpan, span, depth } = section;
  const entries = [...section.entries.values()].map(({ entry }) => entry);
  const origins = new Map(entries.map(({ key, value }) => [key, resolver.origin(value)]));
  const isPerNode = entries.some(({ value }) => resolver.dependsOnNode(value));
  return {
    option,
    depth,
    keySpan,
    isPerNode,
    read(node, tick) {
      const view = isPerNode ? viewOf(node, resolver) : undefined;
      const data: DatumEntry[] = [];
      for (const entry of entries) {
        const value = resolver.datum(entry.value, view);
        if (value !== undefined) data.push({ key: entry.key, keySpan: entry.keySpan, value });
      }
      const isHalfTyped = entries.length === 0 && !spanText(span).endsWith("}");
      if (data.length < entries.length || isHalfTyped) return "invalid";
      const map: Datum = { kind: "map", entries: data, span };
      const value = protecting(option)(map, report);
      reportLiteralSecrets(map, option, value, span, report);
      if (value === undefined) return "invalid";
      return makeSetting(option, value, { kind: "written", span, entries: origins }, tick, {
        keySpan,
        valueSpan: span,
      });
    },
  };
}
