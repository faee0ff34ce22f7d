// Versions that were released after the target data was written. Each is treated like the known version before it.
import { compareVersions, versionParts, type Version } from "./version.ts";

interface Versioned {
  /** The known versions, oldest first. */
  readonly releases: readonly Version[];
}

/**
 * The known version whose data applies to `text`: that version itself, the newest of its series (3.8.8 for 3.8.9), or the
 * newest of all. Undefined for a gap between known versions, and for anything that isn't numbered like them.
 */
export function knownVersion({ releases }: Versioned, text: string): Version | undefined {
  if (releases.includes(text)) return text;
  if (!wellFormed.test(text)) return undefined;
  // Versions with a suffix belong to a fork that is numbered separately, such as ClusterD.
  const line = releases.filter((each) => each.includes("-") === text.includes("-"));
  const index = line.findLastIndex((each) => compareVersions(each, text) <= 0);
  const [previous, next] = [line[index], line[index + 1]];
  if (previous === undefined || shapeOf(previous) !== shapeOf(text)) return undefined;
  // `1.11.0-2.0.1` is the revision of a package, not the successor of `1.11.0-0.9.0`.
  if (suffixMajor(text) > suffixMajor(previous) + 1) return undefined;
  if (next === undefined) return previous;
  return seriesOf(previous) === seriesOf(text) && seriesOf(next) !== seriesOf(text) ? previous : undefined;
}

/** The version to look up in the target data, for a version from a record or a host. */
export function dataVersion(target: Versioned, release: Version): Version {
  return knownVersion(target, release) ?? release;
}

const wellFormed = /^(?:0|[1-9]\d{0,8})(?:[.-](?:0|[1-9]\d{0,8})){0,9}$/;

function shapeOf(version: Version): string {
  return version.replaceAll(/\d+/g, "0");
}

/** `3.8` for `3.8.7`. */
function seriesOf(version: Version): string {
  return versionParts(version).slice(0, -1).join(".");
}

function suffixMajor(version: Version): number {
  return Number(/-(\d+)/.exec(version)?.[1] ?? 0);
}
