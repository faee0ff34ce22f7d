// The option that is being described, and the versions to which each of its facts applies.
import type { VersionInterval } from "../../compiler/catalog/availability.ts";
import type { OptionFacts } from "../../compiler/catalog/option.ts";
import { inVersionRange, type Version, type VersionRange } from "../../compiler/catalog/version.ts";

/** All options of one daemon, by name. */
export type DaemonOptions = ReadonlyMap<string, OptionFacts>;

export interface OptionContext {
  readonly facts: OptionFacts;
  readonly options: DaemonOptions;
  /** The requested versions that have the option, from oldest to newest. */
  readonly versions: readonly Version[];
}

/** Describes each fact, and adds the first and last version that it applies to. Omits the facts that apply to none. */
export function describeWithVersions<Fact extends VersionRange, Description>(
  facts: readonly Fact[] | undefined,
  versions: readonly Version[],
  describe: (fact: Fact) => Description,
): readonly (Description & VersionInterval)[] {
  return (facts ?? []).flatMap((fact) => {
    const interval = findInterval(fact, versions);
    return interval === undefined ? [] : [{ ...describe(fact), ...interval }];
  });
}

/** The first and last of `versions` that are in the range. */
export function findInterval(range: VersionRange, versions: readonly Version[]): VersionInterval | undefined {
  const matching = versions.filter((version) => inVersionRange(range, version));
  const [first, last] = [matching[0], matching.at(-1)];
  return first === undefined || last === undefined ? undefined : { first, last };
}
