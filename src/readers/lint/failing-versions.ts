// Decides how severe a mistake is if only some versions of a daemon fail on it, and names those versions.
import { compareVersions, inVersionRange, type Version } from "../../compiler/catalog/version.ts";
import { endOfLifeOf } from "../../compiler/checks/versions/lifecycle.ts";
import type { Severity } from "../../compiler/diagnostics/code.ts";
import type { ImageFacts, Traits } from "../../compiler/targets/target.ts";
import {
  factsOfTag,
  limitToPublished,
  numberOfTag,
  versionOfLatest,
  withVersion,
} from "../hosts/containers/container-images.ts";
import type { ImportedDaemon } from "../import/nodes/imported-node.ts";
import { namedVersions, type VersionMatrix } from "./version-matrix.ts";
import { decideSeverity, type SeverityCap } from "./severity.ts";

/** Whether a version fails. `has` queries the traits of that version. */
export type VersionPredicate = (has: (trait: keyof Traits) => boolean, version: Version) => boolean;

export interface VersionFailure {
  /** Undefined if every version that the daemon can have fails. */
  readonly severityCap: SeverityCap | undefined;
  /** The severity if the failure stops the daemon. */
  readonly severity: Severity;
  /** The singular subject of a message: `ZooKeeper`, `ZooKeeper 3.4.14` or `ZooKeeper 3.5.0 or later`. */
  readonly failingVersions: string;
}

/** Undefined if no version that the daemon is likely to have fails. */
export function findFailingVersions(
  daemon: ImportedDaemon,
  versionMatrix: VersionMatrix,
  fails: VersionPredicate,
): VersionFailure | undefined {
  const { title, traits, releases } = daemon.target;
  const failsIn = (version: Version): boolean =>
    fails((trait) => traits[trait]?.some((range) => inVersionRange(range, version)) ?? false, version);
  const { likely, possible } = possibleVersionsOf(daemon, versionMatrix);
  if (!likely.some(failsIn)) return undefined;
  // A pull of a tag such as `3.9` yields the newest version of its series.
  const failsIfPulled = daemon.container !== undefined && !isVersionAssumed(daemon) && likely.slice(-1).every(failsIn);
  const maintained = possible.filter((version) => endOfLifeOf(daemon.target, version) === undefined);
  // If the files rule out all maintained versions, the newest possible version takes their place.
  const failsIfMaintained = (maintained.length > 0 ? maintained : possible.slice(-1)).every(failsIn);
  const byMaintenance = failsIfMaintained ? "outdated-version" : "assumed-version";
  const ifPartial = failsIfPulled ? "moving-tag" : byMaintenance;
  const severityCap = possible.every(failsIn) ? undefined : ifPartial;
  const failingVersions = releases.every(failsIn) ? title : `${title} ${describeRanges(possible, failsIn, releases)}`;
  return { severityCap, severity: decideSeverity("error", severityCap), failingVersions };
}

/**
 * For a mistake that the assumed tag of a daemon's image has. Its severity is capped if the files leave a tag possible that lacks
 * it.
 */
export function findFailingTags(
  daemon: ImportedDaemon,
  versionMatrix: VersionMatrix,
  fails: (facts: ImageFacts) => boolean,
): { readonly severity: VersionFailure["severity"]; readonly affected: string } {
  const { target, container: { image } = { image: "" } } = daemon;
  const failsIn: VersionPredicate = (_has, version) => {
    const facts = factsOfTag(target, withVersion(image, target, limitToPublished(image, target, version)));
    return facts === undefined || fails(facts);
  };
  const isOpen = daemon.container !== undefined && isVersionAssumed(daemon);
  const failure = isOpen ? findFailingVersions(daemon, versionMatrix, failsIn) : undefined;
  if (failure?.severityCap === undefined) return { severity: "error", affected: "" };
  return { severity: failure.severity, affected: `; this affects the tags with ${failure.failingVersions}` };
}

interface PossibleVersions {
  /** The versions that the user states, that the files suggest, or else that fit the options. */
  readonly likely: readonly Version[];
  /** More than `likely` if the files only suggest a version. From the oldest to the newest. */
  readonly possible: readonly Version[];
}

export function possibleVersionsOf(daemon: ImportedDaemon, versionMatrix: VersionMatrix): PossibleVersions {
  const { releases, program } = daemon.target;
  const stated = versionMatrix.stated.get(program);
  const plausible = versionMatrix.plausible.get(program) ?? releases;
  const likely = stated === undefined ? (namedVersions(daemon) ?? plausible) : [stated];
  const isAssumed = stated === undefined && isVersionAssumed(daemon);
  return { likely, possible: isAssumed ? [...new Set([...plausible, ...likely])].sort(compareVersions) : likely };
}

/** A digest, a tag such as `dev` and a platform's default package only suggest a version. */
function isVersionAssumed({ target, container, layout, hasPlatformVersion }: ImportedDaemon): boolean {
  if (container === undefined) return layout.ofPlatform === true && hasPlatformVersion;
  return numberOfTag(container.image) === undefined && versionOfLatest(container.image, target) === undefined;
}

/** `3.4.14 or earlier`, or `3.5.0 to 3.5.4, or 3.7.0 or later`. */
function describeRanges(
  possible: readonly Version[],
  failsIn: (version: Version) => boolean,
  releases: readonly Version[],
): string {
  const runs: Version[][] = [[]];
  for (const version of possible) {
    if (failsIn(version)) runs.at(-1)?.push(version);
    else runs.push([]);
  }
  const ranges = runs.flatMap((run) => {
    const [first, last] = [run[0], run.at(-1)];
    if (first === undefined || first === last) return first ?? [];
    if (last === releases.at(-1)) return `${first} or later`;
    return first === releases[0] ? `${last} or earlier` : `${first} to ${last}`;
  });
  return ranges.join(", or ");
}
