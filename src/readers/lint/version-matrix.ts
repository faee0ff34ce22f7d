// Lists the versions and operating systems that a user's files leave possible, and picks a few combinations of them to check.
//
// A lone zoo.cfg yields the newest ZooKeeper on the newest Ubuntu, then the oldest ZooKeeper that has its options on Debian 10,
// and then a few versions between them. A finding must hold at both ends (across-versions.ts).
import type { Version } from "../../compiler/catalog/version.ts";
import { findOption } from "../../compiler/link/roles/option-lookup.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import { groupBy } from "../../support/group-by.ts";
import { versionOfLatest } from "../hosts/containers/container-images.ts";
import type { ImportedDaemon, ImportedNode } from "../import/nodes/imported-node.ts";
import { canRun, plausibleVersions } from "../import/nodes/likely-version.ts";

export interface VersionCombination {
  readonly platform: string;
  /** By program. */
  readonly versions: ReadonlyMap<string, Version>;
}

export interface VersionMatrix {
  /** The newest comes first, then the oldest, and then those between them. */
  readonly all: readonly VersionCombination[];
  /** The programs whose version is unknown, each with its newest plausible version. */
  readonly unknownVersions: ReadonlyMap<string, Version>;
  /** By program, every version that fits the daemons' options and layouts, from the oldest to the newest. */
  readonly plausible: ReadonlyMap<string, readonly Version[]>;
  /** The programs whose daemons have different versions. There, the assumed version applies only to daemons without their own. */
  readonly mixed: ReadonlySet<string>;
  readonly isPlatformUnknown: boolean;
  /** What the user gave on the command line, which overrides the files. */
  readonly stated: ReadonlyMap<string, string>;
}

/** `stated` has what the user gave on the command line: versions by program, and `os`. */
export function buildVersionMatrix(
  nodes: readonly ImportedNode[],
  stated: ReadonlyMap<string, string>,
  { platforms }: Targets,
): VersionMatrix {
  const daemons = nodes.flatMap((node) => node.daemons);
  const choices = new Map<string, readonly Version[]>();
  const unknownVersions = new Map<string, Version>();
  const plausible = new Map<string, readonly Version[]>();
  const mixed = new Set<string>();
  for (const [program, programDaemons] of groupBy(daemons, ({ target }) => target.program)) {
    plausible.set(program, fittingVersions(programDaemons));
    const given = stated.get(program);
    if (given === undefined && programDaemons.some(({ version }) => version !== programDaemons[0].version))
      mixed.add(program);
    const possible = given === undefined ? possibleVersions(programDaemons) : [given];
    choices.set(program, representatives(possible));
    const newest = possible.at(-1);
    if (given === undefined && newest !== undefined && programDaemons.every(({ version }) => version === undefined))
      unknownVersions.set(program, newest);
  }
  const known = stated.get("os") ?? nodes.find(({ platform }) => platform !== undefined)?.platform?.name;
  // `lacks` has the packagings that a platform can't run, such as `container` on Debian 7.
  const usable = [...platforms.values()].filter((platform) =>
    daemons.every(
      (daemon) => canRun(platform, daemon) && platform.lacks?.[daemon.container?.packaging ?? ""] === undefined,
    ),
  );
  // The platforms are sorted by name, so these are usually the newest Ubuntu and `debian10`.
  const sameFamily = usable.filter(({ family }) => family === usable.at(-1)?.family);
  const systems = known === undefined ? [usable.at(-1), sameFamily[0]].flatMap((each) => each?.name ?? []) : [known];
  // Each combination costs a whole analysis, so the lists are paired by index: newest with newest, and oldest with oldest.
  const count = Math.max(systems.length, ...choices.values().map(({ length }) => length));
  const all = Array.from({ length: count }, (_, index) => ({
    platform: systems[index] ?? systems[0] ?? "",
    versions: new Map(
      [...choices].map(([program, programVersions]) => [program, programVersions[index] ?? programVersions[0] ?? ""]),
    ),
  }));
  const onHosts = daemons.some(({ container }) => container === undefined);
  return { all, stated, unknownVersions, plausible, mixed, isPlatformUnknown: known === undefined && onHosts };
}

function possibleVersions(daemons: readonly ImportedDaemon[]): readonly Version[] {
  const byVersion = [...groupBy(daemons, ({ version }) => version).values()];
  const [mostCommon] = byVersion.sort((left, right) => right.length - left.length);
  const first = mostCommon?.[0];
  return (first && namedVersions(first)) ?? fittingVersions(daemons);
}

/** The versions that have the daemons' options. A `dynamicConfigFile` in zoo.cfg counts too, and excludes ZooKeeper 3.4. */
function fittingVersions(daemons: readonly ImportedDaemon[]): readonly Version[] {
  const versions = plausibleVersions(daemons);
  const dynamic = daemons.find(({ traced }) => traced.properties.has("dynamicConfigFile"));
  const supporting = versions.filter((each) => dynamic && findOption(dynamic.target, each, "dynamicConfigFile"));
  return supporting.length > 0 ? supporting : versions;
}

/** The versions that a daemon's own files suggest, if any. A tag such as `3.9` stands for whichever version was pulled. */
export function namedVersions(daemon: ImportedDaemon): readonly Version[] | undefined {
  const { target, container, unknownVersion } = daemon;
  // An image with the tag `latest` has the version that a pull yields today.
  const version = daemon.version ?? (container && versionOfLatest(container.image, target));
  if (version === undefined) return undefined;
  // `unknownVersion` is set if the stated version is incomplete, like `3.9`, or unsupported. Otherwise, `series` is empty.
  const series = target.releases.filter((each) => each.startsWith(`${unknownVersion ?? ""}.`));
  return series.length > 0 ? series : [version];
}

/**
 * The newest version, the oldest, and then the last versions of a few series, such as 3.4.14 and 3.6.4. These replace the oldest
 * if it can't be installed together with the other daemons.
 */
function representatives(versions: readonly Version[]): readonly Version[] {
  const lastOfSeries = [...groupBy(versions, (version) => version.split(".").slice(0, 2).join(".")).values()].map(
    (seriesVersions) => seriesVersions.at(-1),
  );
  const step = Math.ceil(lastOfSeries.length / maxBetween);
  const between = lastOfSeries.filter((_, index) => index % step === 0);
  return [...new Set([versions.at(-1), versions[0], ...between])].filter((version) => version !== undefined);
}

const maxBetween = 6;
