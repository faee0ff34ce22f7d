// Daemon versions (numbers separated by dots or hyphens) and version ranges.
import { memoizeText } from "../../support/memoize.ts";
import type { Distinct } from "./data-types.ts";

/**
 * An upstream version number: `0.23.0`, `1.5.1.1`, `1.11.0-0.9.0`.
 * @pattern ^\d+([.-]\d+)*$
 * @expects a version such as "1.5.0"
 */
export type Version = string;

/** `["1", "11", "0"]` for `1.11.0`. */
export function versionParts(version: Version): readonly string[] {
  return version.split(/[.-]/);
}

/** `3.8` for 3.8.4. */
export function seriesOf(version: Version): string {
  return version.replace(/\.\d+$/, "");
}

/** Negative if `left` is older than `right`, positive if it is newer. Missing parts count as 0. */
export function compareVersions(left: Version, right: Version): number {
  return comparedWith(left)(right);
}

/** Cached, because the same few versions are compared for every option of every node. */
const comparedWith = memoizeText((left) => memoizeText((right) => compareParts(left, right)));

function compareParts(left: Version, right: Version): number {
  const leftParts = versionParts(left);
  const rightParts = versionParts(right);
  for (let index = 0; index < Math.max(leftParts.length, rightParts.length); index++) {
    const difference = Number(leftParts[index] ?? 0) - Number(rightParts[index] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** A range of versions that includes both ends and excludes the versions in `absentIn`. */
export interface VersionRange {
  readonly since?: Version;
  readonly until?: Version;
  readonly absentIn?: Distinct<Version>;
}

export function inVersionRange({ since, until, absentIn }: VersionRange, version: Version): boolean {
  return (
    (since === undefined || compareVersions(since, version) <= 0) &&
    (until === undefined || compareVersions(version, until) <= 0) &&
    absentIn?.includes(version) !== true
  );
}

/** The entry in effect in `version`: the last of `entries` (oldest first) whose `since` is not later. */
export function entryForVersion<T extends { readonly since?: Version }>(
  entries: readonly T[],
  version: Version,
): T | undefined {
  return entries.findLast((entry) => entry.since === undefined || compareVersions(entry.since, version) <= 0);
}
