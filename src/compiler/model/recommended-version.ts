// Chooses the version to recommend in a message, preferring one that is tested and that the hosts can install.
import { inVersionRange, type Version } from "../catalog/version.ts";
import type { DaemonTarget } from "../targets/target.ts";
import type { Member } from "./cluster.ts";

export interface RecommendedVersion {
  readonly version: Version;
  /** Follows the version in a message: empty, or ` (no package for Ubuntu 14.04)`. */
  readonly remark: string;
}

/** The candidates that are tested against the real daemon. If none is, all of them. */
export function preferTested(
  { testedReleases = [] }: DaemonTarget,
  candidates: readonly Version[],
): readonly Version[] {
  const tested = candidates.filter((version) => testedReleases.includes(version));
  return tested.length > 0 ? tested : candidates;
}

/** The first of `candidates` that has a package for all `members`; otherwise the first one, with a remark. */
export function recommendedVersion(
  members: readonly Member[],
  candidates: readonly Version[],
): RecommendedVersion | undefined {
  const [best] = candidates;
  if (best === undefined) return undefined;
  const packaged = candidates.find((version) => members.every((member) => hasPackage(member, version)));
  if (packaged !== undefined) return { version: packaged, remark: "" };
  const systems = members.filter((member) => !hasPackage(member, best)).map(({ node }) => node.platform.title);
  return { version: best, remark: ` (no package for ${[...new Set(systems)].join(", ")})` };
}

/** True unless the data lists the version as unavailable. */
export function hasPackage(member: Member, version: Version): boolean {
  const { program, packagings } = member.role.target;
  const layoutIn = (name: string) => packagings[name]?.find((layout) => inVersionRange(layout, version));
  // If the member's packaging doesn't provide the version, try the other packagings.
  const packaging = [member.packaging, ...Object.keys(packagings)].find((name) => layoutIn(name) !== undefined);
  if (packaging === undefined) return false;
  const own = member.node.platform.packages?.[program];
  if (own !== undefined && layoutIn(packaging)?.ofPlatform === true) return own === version;
  return !isUnpackaged(member, packaging, version);
}

/** Whether the member's platform lists the version as one that the packaging has skipped. */
export function isUnpackaged({ node, role }: Member, packaging: string, version: Version): boolean {
  return (node.platform.unpackaged ?? [])
    .filter((gap) => gap.program === role.target.program && gap.packaging === packaging)
    .some((gap) => inVersionRange(gap, version) && (gap.releases?.includes(version) ?? true));
}
