// The documentation of an option, as rows and notes for `explain`, the editor and the website.
//
// For ZooKeeper's `maxClientCnxns`, whose facts are an entry in targets/zookeeper/options:
//
//     describe-option.ts      collects each fact with its versions   the default is 60 in all versions
//     describe-relations.ts   adds its relations to other options
//     describe-caveats.ts     adds what can go wrong                 no effect with Netty's server, up to 3.5.10
//     this file               turns all that into rows and notes     ["default", "60"], ["versions", "since 3.4.5"]
import { describeOption, type NamedRange, type OptionDescription } from "./describe-option.ts";
import type { OptionFacts } from "../../compiler/catalog/option.ts";
import { formatVersions, type VersionInterval } from "../../compiler/catalog/availability.ts";
import { compareVersions, type Version } from "../../compiler/catalog/version.ts";
import { groupBy } from "../../support/group-by.ts";
import { citationsIn } from "./citation.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { describeDefault } from "./defaults.ts";

/** Describes an option in one version, or in all versions. */
export function optionDetails(target: DaemonTarget, facts: OptionFacts, version?: Version) {
  const allVersions = describeOption(facts, target.options, target.releases);
  const inVersion = version === undefined ? allVersions : describeOption(facts, target.options, [version]);
  const isAvailable = inVersion.releases.length > 0;
  const description = isAvailable ? inVersion : allVersions;
  const title = version === undefined ? target.title : `${target.title} ${version}`;
  const kind = target.options.has(facts.name) ? "option" : "environment variable";
  const notes = [
    description.notes,
    description.risky,
    description.unsafe,
    description.detours,
    description.outside,
  ].flat();
  return {
    title: isAvailable ? `${kind} of ${title}` : `not available in ${title}`,
    summary: facts.summary === undefined ? undefined : `${facts.summary}.`,
    rows: [
      ...rowsOf(description, allVersions, target, version),
      ...(facts.sensitive === true ? [["secret", 'use secret("env:NAME") or secret("file:PATH")'] as const] : []),
    ],
    notes: [...new Set(notes.map((note) => note.text + aside(note, description)))],
    releases: allVersions.releases,
    citations: citationsIn(facts, isAvailable ? version : undefined),
  };
}

/** Such as `default` and `none`. */
type Row = readonly [name: string, value: string];

function rowsOf(
  description: OptionDescription,
  allVersions: OptionDescription,
  target: DaemonTarget,
  version: Version | undefined,
): readonly Row[] {
  const { deprecated, environment, systemProperty, renamedFrom, renamedTo, managed, required, unit } = description;
  /** One row for each item; only the first has the name. */
  const each = <Item extends VersionInterval>(
    name: string,
    items: readonly Item[],
    cellText: (item: Item) => string,
  ): Row[] => items.map((item, index) => [index === 0 ? name : "", cellText(item) + aside(item, description)]);
  const one = (name: string, value: string | undefined): Row[] => (value === undefined ? [] : [[name, value]]);
  const aliases = description.aliases.map((alias) => ({ ...alias, ...whole(alias.releases) }));
  const old = deprecated && [
    when(deprecated, description),
    ...(deprecated.use === undefined ? [] : [`use ${deprecated.use}`]),
    ...(deprecated.note === undefined ? [] : [deprecated.note]),
  ];
  return [
    ...each("type", description.type, ({ value }) => value),
    ...each("default", description.default, ({ value }) => shownValue(value, unit)),
    ...each("format", description.format, ({ value }) => formats[value] ?? value),
    ...one("mesosc sets", describeDefault(target, description.name, version)),
    ...one("no safe default", target.options.get(description.name)?.unsafeDefault?.why),
    ...one("do not set", managed),
    ...each("values", joinedByVersion(description.words), ({ name }) => name),
    ...each("fields", joinedByVersion(description.fields), ({ name }) => name),
    ...one("required", required.map((range) => when(range, description)).join(", ") || undefined),
    ["versions", formatVersions(allVersions.releases, target.releases)],
    ...one("environment", environment),
    ...one("system property", systemProperty),
    ...each("alias", aliases, (alias) => `${alias.name}${alias.deprecated ? ", deprecated" : ""}`),
    ...one("deprecated", old?.join("; ")),
    ...one("renamed from", renamedFrom),
    ...one("renamed to", renamedTo),
    ...each("conflicts with", description.conflicts, ({ words }) => words),
    ...each("requires", description.requires, ({ words }) => words),
    ...each("must be", description.compared, ({ words }) => words),
    ...each("no effect", description.ineffective, ({ condition, why }) =>
      condition === undefined ? why : `${condition}: ${why}`,
    ),
  ];
}

/** Joins names with the same version range, sorted by their first version. */
function joinedByVersion(all: readonly NamedRange[]): readonly NamedRange[] {
  const sorted = [...all].sort((left, right) => compareVersions(left.first, right.first));
  const groups = groupBy(sorted, ({ first, last }) => `${first} ${last}`);
  return [...groups.values()].map((same) => ({ ...same[0], name: same.map(({ name }) => name).join(", ") }));
}

/** Descriptions of the structured formats that differ in what a value may contain. */
const formats: Readonly<Record<string, string>> = {
  "one-colon": "values without colons",
  colons: "values may contain colons",
  finite: "values may contain colons, but numbers must be finite and not negative",
};

export function shownValue(value: string | number | boolean | null, unit: string | undefined): string {
  if (value === null) return "none";
  if (typeof value === "number" && value > 0 && unit !== undefined) return `${value} ${unit}`;
  return value === "" ? "empty" : String(value);
}

function whole(ranges: readonly VersionInterval[]): VersionInterval {
  return { first: ranges[0]?.first ?? "", last: ranges.at(-1)?.last ?? "" };
}

/** `since 1.0.0`, relative to the versions that have the option. */
function when({ first, last }: VersionInterval, { releases }: OptionDescription): string {
  const { first: oldest, last: newest } = whole(releases);
  if (oldest === newest) return "yes";
  if (first === oldest) return last === newest ? "always" : `up to ${last}`;
  if (last === newest) return `since ${first}`;
  return first === last ? `in ${first}` : `${first} to ${last}`;
}

/** ` (since 1.0.0)`; empty if it covers all versions. */
function aside(range: VersionInterval, description: OptionDescription): string {
  const words = when(range, description);
  return words === "yes" || words === "always" ? "" : ` (${words})`;
}
