// Checks that the versions of two roles are compatible (`contracts.releases` in target.json).
//
// For example, Marathon 1.11.24 has this entry:
//
//     { of: masters, accepts: { since: 1.5.0 }, library: also, otherwise: Marathon exits }
//
// With masters at 1.4.0, `versionConflicts` returns a conflict that `needs` 1.5.0. A daemon "accepts" the versions that it
// works with, and its maintainers may "support" fewer. With `library: "also"`, the range applies to the libmesos on the
// daemon's node too, and with `"only"`, to nothing else.
import { compareVersions, inVersionRange, type VersionRange } from "../../catalog/version.ts";
import { applies } from "../../model/conditions.ts";
import { recommendedVersion, type RecommendedVersion } from "../../model/recommended-version.ts";
import type { Member, Role } from "../../model/cluster.ts";
import type { AcceptedVersions } from "../../targets/facts/contracts.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";

/** Whether upstream supports this combination of versions. A combination can be accepted without being supported. */
export function areSupported(roles: readonly Role[]): boolean {
  return roles.every((role) => roles.every((other) => versionConflicts(role, other, "supports").length === 0));
}

/** A member, and a member of another role whose version it rejects. */
export interface VersionConflict {
  readonly member: Member;
  readonly other: Member;
  readonly accepts: VersionRange;
  /** The accepted version that is closest to the rejected ones, preferably one that the other role can install. */
  readonly needs: RecommendedVersion;
  /** The consequence of the conflict, such as `Marathon exits`. */
  readonly otherwise: string;
  readonly severity: "error" | "warning";
}

/** One conflict for each version of `role` that rejects a version of `other`, with the oldest such version. */
export function versionConflicts(
  role: Role,
  other: Role,
  by: "accepts" | "supports" = "accepts",
): readonly VersionConflict[] {
  return membersByRequirements(role).flatMap((member) => {
    const facts = acceptedBy(member).find((each) => each.of === other.kind && each.library !== "only");
    const rejected =
      facts && membersByRequirements(other).find(({ version }) => !inVersionRange(facts[by] ?? facts.accepts, version));
    return facts === undefined || rejected === undefined ? [] : [conflictOf(member, rejected, facts)];
  });
}

/** The conflict between a member and the native library that it loads, which comes with `provider`. */
export function libraryConflict(member: Member, provider: Member): VersionConflict | undefined {
  const facts = acceptedBy(member).find(({ library }) => library !== undefined);
  if (facts === undefined || inVersionRange(facts.accepts, provider.version)) return undefined;
  return conflictOf(member, provider, facts);
}

function acceptedBy(member: Member): readonly AcceptedVersions[] {
  return (member.role.target.contracts.releases ?? []).filter((each) => applies(each, member));
}

function conflictOf(member: Member, other: Member, facts: AcceptedVersions): VersionConflict {
  const { accepts, otherwise, severity = "error" } = facts;
  const accepted = other.role.target.releases.filter((each) => inVersionRange(accepts, each));
  // The releases are sorted oldest first. The closest is the oldest accepted one if there is a minimum, and else the newest.
  const nearest = recommendedVersion(
    other.role.members,
    accepts.since === undefined ? accepted.toReversed() : accepted,
  );
  // If the data lists no accepted release, the bound of the range is recommended. It has no remark about missing packages.
  const needs = nearest ?? { version: accepts.since ?? accepts.until ?? "", remark: "" };
  return { member, other, accepts, needs, otherwise, severity };
}

/** One member for each version in a role, oldest first. A requirement that depends on an option distinguishes members too. */
const membersByRequirements = memoize(({ members, target }: Role) => {
  const conditional = (target.contracts.releases ?? []).filter(({ when, unless }) => (when ?? unless) !== undefined);
  const keyOf = (member: Member): string =>
    `${member.version} ${conditional.map((each) => applies(each, member)).join()}`;
  return firstOfEach(members, keyOf).toSorted((left, right) => compareVersions(left.version, right.version));
});
