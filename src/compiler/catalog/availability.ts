// Determines which versions support an option, for documentation and for errors about unsupported options.
import { optionIn, type OptionFacts } from "./option.ts";
import { inVersionRange, type Version } from "./version.ts";

/** A run of consecutive versions, including both ends. */
export interface VersionInterval {
  readonly first: Version;
  readonly last: Version;
}

/** The availability of a name that the selected version does not accept. */
export interface Absence {
  /** The versions that accept the name, oldest first. */
  readonly ranges: readonly VersionInterval[];
  /** The closest earlier and later versions that accept the name. */
  readonly before: Version | undefined;
  readonly after: Version | undefined;
  /** The first version without the name, if it was removed. */
  readonly removedIn: Version | undefined;
}

/** Groups consecutive versions with the same value. `versions` is sorted from oldest to newest. */
export function valuesByVersion<T>(versions: readonly Version[], valueIn: (version: Version) => T) {
  const found: { value: T; first: Version; last: Version }[] = [];
  for (const version of versions) {
    const value = valueIn(version);
    const current = found.at(-1);
    if (current !== undefined && current.value === value) current.last = version;
    else found.push({ value, first: version, last: version });
  }
  return found;
}

export function versionIntervals(
  versions: readonly Version[],
  predicate: (version: Version) => boolean,
): VersionInterval[] {
  return valuesByVersion(versions, predicate).flatMap(({ value, first, last }) => (value ? [{ first, last }] : []));
}

/** Whether the version accepts `name` as the option's name or as an alias. */
export function acceptsName(facts: OptionFacts, name: string, version: Version): boolean {
  if (optionIn(facts, version) === undefined) return false;
  return (
    facts.name === name || (facts.aliases ?? []).some((alias) => alias.name === name && inVersionRange(alias, version))
  );
}

/** Undefined if no version accepts the name. `all` contains every option of the daemon. */
export function absenceOf(
  name: string,
  all: Iterable<OptionFacts>,
  versions: readonly Version[],
  version: Version,
): Absence | undefined {
  const named = [...all].filter(
    (facts) => facts.name === name || (facts.aliases ?? []).some((alias) => alias.name === name),
  );
  const ranges = versionIntervals(versions, (each) => named.some((facts) => acceptsName(facts, name, each)));
  if (ranges.length === 0) return undefined;
  const index = versions.indexOf(version);
  const isAfter = ({ first }: VersionInterval): boolean => versions.indexOf(first) > index;
  const before = ranges.findLast((range) => !isAfter(range))?.last;
  const after = ranges.find(isAfter)?.first;
  const removedIn = before === undefined || after !== undefined ? undefined : versions[versions.indexOf(before) + 1];
  return { ranges, before, after, removedIn };
}

/** `since 1.6.1`, `in 1.4.2 to 1.4.3 and since 1.6.1`. */
export function inVersions(ranges: readonly VersionInterval[], versions: readonly Version[]): string {
  const formatted = formatVersions(ranges, versions);
  return /^\d/.test(formatted) ? `in ${formatted}` : formatted;
}

/** `1.4.2 to 1.4.3, 1.5.2 to 1.5.3 and since 1.6.1`. */
export function formatVersions(ranges: readonly VersionInterval[], versions: readonly Version[]): string {
  const newest = versions.at(-1);
  const formatted = ranges.map(({ first, last }) =>
    last === newest ? `since ${first}` : first === last ? first : `${first} to ${last}`,
  );
  return formatted.length < 2
    ? formatted.join("")
    : `${formatted.slice(0, -1).join(", ")} and ${formatted.at(-1) ?? ""}`;
}
