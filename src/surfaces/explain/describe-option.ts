// Describes an option across the versions of its daemon, for `explain`, the editor and the website.
import { valuesByVersion, versionIntervals, type VersionInterval } from "../../compiler/catalog/availability.ts";
import { describeLimits, describeRange, specialValues } from "../../compiler/catalog/number-range.ts";
import { optionIn, type DefaultFacts, type Option, type OptionFacts } from "../../compiler/catalog/option.ts";
import { expectedOf } from "../../compiler/catalog/types.ts";
import { entryForVersion, inVersionRange, type Version, type VersionRange } from "../../compiler/catalog/version.ts";
import {
  describeExternalActions,
  describeIneffectiveCases,
  describeRisks,
  describeTransitions,
  describeUnsafeChanges,
} from "./describe-caveats.ts";
import { describeComparisons, describeConflicts, describeRequirements } from "./describe-relations.ts";
import { describeWithVersions, findInterval, type DaemonOptions, type OptionContext } from "./option-context.ts";

export type OptionDescription = ReturnType<typeof describeOption>;

export interface NamedRange extends VersionInterval {
  readonly name: string;
}

/**
 * `daemonVersions` is sorted from oldest to newest. `mesosc explain --format json` prints the result, so its keys are
 * public.
 */
export function describeOption(facts: OptionFacts, options: DaemonOptions, daemonVersions: readonly Version[]) {
  const versions = daemonVersions.filter((version) => optionIn(facts, version) !== undefined);
  const context: OptionContext = { facts, options, versions };
  const { formats, managed, shape } = facts;
  const fields = shape === undefined ? [] : facts.shapes?.get(shape)?.fields;
  const isManaged = managed !== undefined && findInterval(managed, versions) !== undefined;
  return {
    name: facts.name,
    summary: facts.summary,
    type: valuesByVersion(versions, (version) => describeType(facts, version)),
    /** The unit of a plain number. Values in the notation of Mesos, such as `10secs`, include their own. */
    unit: facts.unit === "mesos" ? undefined : facts.unit,
    /** The syntax of structured strings; see `OptionFacts.formats`. */
    format:
      formats === undefined
        ? []
        : valuesByVersion(versions, (version) => entryForVersion(formats, version)?.format ?? ""),
    default: valuesByVersion(versions, (version) =>
      describeDaemonDefault(entryForVersion(facts.default ?? [], version)),
    ),
    releases: versionIntervals(daemonVersions, (version) => versions.includes(version)),
    required: findRequiredVersions(context),
    environment: facts.environment,
    systemProperty: facts.systemProperty,
    aliases: describeAliases(context),
    deprecated: describeDeprecation(context),
    renamedFrom: facts.renamedFrom,
    renamedTo: facts.renamedTo,
    conflicts: describeConflicts(context),
    requires: describeRequirements(context),
    compared: describeComparisons(context),
    ineffective: describeIneffectiveCases(context),
    risky: describeRisks(context),
    outside: describeExternalActions(context),
    unsafe: describeUnsafeChanges(context),
    detours: describeTransitions(context),
    /** The allowed values, if they depend on the version. */
    words: describeWithVersions(facts.words, versions, ({ name }) => ({ name })),
    /** The fields of a JSON value. */
    fields: describeWithVersions(fields, versions, ({ name }) => ({ name })),
    /** The reason why users shouldn't set the option themselves. */
    managed: isManaged ? managed.why : undefined,
    notes: describeWithVersions(facts.notes, versions, ({ text }) => ({ text })),
  };
}

function describeType(facts: OptionFacts, version: Version): string {
  const option = optionIn(facts, version);
  if (option === undefined) return "";

  // Values that depend on the version are listed in `words`, so the type doesn't repeat them.
  const { values: _, ...withoutValues } = option;
  let type = expectedOf(facts.words === undefined ? option : withoutValues);
  if (option.expects !== undefined && !type.includes(option.expects)) type += `: ${option.expects}`;
  const bounds = describeBounds(option);
  if (bounds !== undefined) type += `, ${bounds}`;

  const remarks = [...specialValues(option)];
  if (option.form === "flag") remarks.push("can only be enabled");
  return [type, ...remarks].join("; ");
}

function describeBounds(option: Option): string | undefined {
  const hasLimits = (option.minimum ?? option.maximum ?? option.above) !== undefined;
  return describeRange(option) ?? (hasLimits ? describeLimits(option, String) : undefined);
}

/** `null` if the daemon has no default. */
function describeDaemonDefault(entry: DefaultFacts | undefined): string | number | boolean | null {
  if (entry?.words !== undefined) return entry.words;
  if (entry?.variable !== undefined) return `the variable ${entry.variable}`;
  return entry?.value ?? null;
}

function findRequiredVersions({ facts: { required = false }, versions }: OptionContext): readonly VersionInterval[] {
  if (required === false) return [];
  const range: VersionRange = required === true ? {} : required;
  return versionIntervals(versions, (version) => inVersionRange(range, version));
}

interface AliasDescription {
  readonly name: string;
  readonly deprecated: boolean;
  readonly releases: readonly VersionInterval[];
}

function describeAliases({ facts: { aliases = [] }, versions }: OptionContext): readonly AliasDescription[] {
  return aliases.flatMap((alias) => {
    const releases = versionIntervals(versions, (version) => inVersionRange(alias, version));
    return releases.length === 0 ? [] : [{ name: alias.name, deprecated: alias.deprecated === true, releases }];
  });
}

interface DeprecationDescription extends VersionInterval {
  readonly use: string | undefined;
  readonly note: string | undefined;
}

function describeDeprecation({ facts: { deprecated }, versions }: OptionContext): DeprecationDescription | undefined {
  if (deprecated === undefined) return undefined;
  const interval = findInterval(deprecated, versions);
  return interval && { ...interval, use: deprecated.use, note: deprecated.note };
}
