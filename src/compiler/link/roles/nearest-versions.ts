// Accepts a version in a cluster file, or suggests known versions for it.
import { compareVersions, versionParts, type Version } from "../../catalog/version.ts";
import { knownVersion } from "../../catalog/newer-version.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import type { DaemonTarget } from "../../targets/target.ts";
import type { Span } from "../../text/source.ts";
import { treatedLike, versionNewer } from "../codes.ts";

/** The maximum number of versions that a diagnostic lists. */
const maxListed = 12;

/** Whether the version is known, or newer than the data, which is reported as a warning. */
export function acceptVersion(target: DaemonTarget, text: string, span: Span, report: Report): boolean {
  const known = knownVersion(target, text);
  if (known !== undefined && known !== text)
    report(diagnose(versionNewer, span, treatedLike(`${target.program} ${text}`, `${target.program} ${known}`)));
  return known !== undefined;
}

/** The data of `not-in-enum` for an unknown version, with the closest versions listed oldest first. */
export function unknownVersion(key: string, text: string, versions: readonly Version[]) {
  const neighbors = nearestVersions(text, versions);
  const values = neighbors.slice(0, maxListed).sort(compareVersions);
  const excerpt = neighbors.length > maxListed ? ({ excerpt: "nearest" } as const) : {};
  // In `null`, `39.5` or `1.1l.0`, nothing indicates which version was meant.
  const [major] = /^\D*\d+(?:\.\d+)?[a-z]/i.test(text) ? [] : (readNumber(text, versions)?.split(".") ?? []);
  const isRelated = neighbors[0]?.startsWith(`${major}.`) === true;
  return { key, found: `\`${text}\``, values, nearest: isRelated ? neighbors[0] : undefined, ...excerpt };
}

/** The version number in a text. Users paste `v3.8.0`, or a package version such as `3.8.0-11+deb12u2`. */
function readNumber(written: string, versions: readonly Version[]): string | undefined {
  const [text] = /\d+(?:[.-]\d+)*/.exec(written.replaceAll(/[._,]+/g, ".")) ?? [];
  return text === undefined ? undefined : (expandForkVersion(text, versions) ?? text);
}

/**
 * A fork is known by the suffix of its versions, so ClusterD's `0.9.0` becomes `1.11.0-0.9.0`. Undefined if the number is
 * closer to the original product's versions, as `0.18.0` is to Mesos 0.19.0.
 */
function expandForkVersion(text: string, versions: readonly Version[]): Version | undefined {
  const ordered = versions.toSorted(compareVersions);
  const [oldest = ""] = ordered;
  const [base, suffix] = ordered.findLast((version) => version.includes("-"))?.split("-") ?? [];
  if (suffix === undefined || versionParts(text)[0] !== versionParts(suffix)[0]) return undefined;
  const minorDistance = (version: Version): number =>
    Math.abs(Number(versionParts(version)[1]) - Number(versionParts(text)[1]));
  const isOfFork = compareVersions(text, oldest) < 0 && minorDistance(suffix) < minorDistance(oldest);
  return isOfFork ? `${base}-${text}` : undefined;
}

/** Sorts known versions, closest first: by the number of matching leading parts, then by distance in the list. */
export function nearestVersions(written: string, versions: readonly Version[]): readonly Version[] {
  const text = readNumber(written, versions);
  if (text === undefined) return [...versions].sort(compareVersions).reverse();
  const ordered = [...versions].sort(compareVersions);
  // `3.9` means the newest 3.9.x. A version with a suffix belongs to a different product.
  const newestOfSeries = ordered.findLastIndex(
    (version) => version.startsWith(`${text}.`) && version.includes("-") === text.includes("-"),
  );
  const older = ordered.filter((version) => compareVersions(version, text) < 0);
  const place = newestOfSeries >= 0 ? newestOfSeries : older.length - 0.5;
  const distance = new Map(ordered.map((version, index) => [version, Math.abs(index - place)]));
  const shared = (version: Version): number => {
    const parts = versionParts(text);
    const own = versionParts(version);
    const index = own.findIndex((part, at) => part !== parts[at]);
    return index < 0 ? own.length : index;
  };
  return ordered.sort(
    (left, right) => shared(right) - shared(left) || (distance.get(left) ?? 0) - (distance.get(right) ?? 0),
  );
}
