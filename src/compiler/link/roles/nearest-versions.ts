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
  const [major] = /^\D*\d+(?:\.\d+)?[a-z]/i.test(text) ? [] : (/\d+/.exec(text) ?? []);
  const isRelated = neighbors[0]?.startsWith(`${major}.`) === true;
  return { key, found: `\`${text}\``, values, nearest: isRelated ? neighbors[0] : undefined, ...excerpt };
}

/** Sorts known versions, closest first: by the number of matching leading parts, then by distance in the list. */
export function nearestVersions(written: string, versions: readonly Version[]): readonly Version[] {
  // Users paste `v3.8.0`, or a package version such as `3.8.0-11+deb12u2`.
  const [text] = /\d+(?:[.-]\d+)*/.exec(written.replaceAll(/[._,]+/g, ".")) ?? [];
  if (text === undefined) return [...versions].sort(compareVersions).reverse();
  const ordered = [...versions].sort(compareVersions);
  // `3.9` means the newest 3.9.x. A version with a suffix belongs to a different product.
  const newestOfSeries = ordered.findLastIndex((version) => version.startsWith(`${text}.`) && !version.includes("-"));
  const older = ordered.filter((version) => compareVersions(version, text) < 0);
  const place = newestOfSeries >= 0 ? newestOfSeries : older.length - 0.5;
  const distance = new Map(ordered.map((version, index) => [version, Math.abs(index - place)]));
  const shared = (version: Version): number => {
    const parts = versionParts(text);
    const index = versionParts(version).findIndex((part, at) => part !== parts[at]);
    return index < 0 ? parts.length : index;
  };
  return ordered.sort(
    (left, right) => shared(right) - shared(left) || (distance.get(left) ?? 0) - (distance.get(right) ?? 0),
  );
}
