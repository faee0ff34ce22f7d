// For an upgrade that would interrupt services, finds an intermediate version that is compatible with the old and the new one.
import { compareVersions, type Version } from "../../../compiler/catalog/version.ts";
import { areSupported } from "../../../compiler/checks/mesos/version-conflicts.ts";
import { messageOf } from "../../../compiler/diagnostics/describe.ts";
import { recommendedVersion } from "../../../compiler/model/recommended-version.ts";
import type { CheckedCluster } from "../../../compiler/model/cluster.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { groupOf } from "../groups.ts";
import {
  afterChange,
  beforeChange,
  mixedCluster,
  problemsIn,
  type Representative,
  type State,
} from "../order/mixed-cluster.ts";
import { changesVersion } from "../changes/planned-change.ts";
import { withRelease } from "../../../compiler/model/member-settings.ts";

/**
 * `mesos 1.2.0`: the newest version that makes the change safe in two rollouts. If there is none, the newest version that is
 * compatible with the old one; the next plan continues from there. Messages in `unrelated` are ignored.
 */
export function intermediateVersion(
  cluster: CheckedCluster,
  representatives: readonly Representative[],
  unrelated: ReadonlySet<string>,
): string | undefined {
  const works = (from: State, to: State): boolean =>
    statesBetween(from, to, representatives).every((state) => {
      const mixed = mixedCluster(cluster, representatives.map(state));
      return problemsIn(mixed).every((problem) => unrelated.has(messageOf(problem))) && areSupported(mixed.roles);
    });
  const changing = representatives.filter(({ change }) => changesVersion(change));
  let partial: string | undefined;
  for (const upgrade of firstOfEach(changing, softwareOf)) {
    const daemon = softwareOf(upgrade);
    const reachable = candidateVersions(upgrade).filter((version) =>
      works(beforeChange, onlyUpgraded(daemon, version)),
    );
    const sufficient = reachable.filter((version) => works(onlyUpgraded(daemon, version), afterChange));
    const complete = adviceFor(daemon, sufficient, representatives);
    if (complete !== undefined) return complete;
    // Software that can be upgraded directly isn't the cause.
    if (!reachable.includes(upgrade.member.version)) partial ??= adviceFor(daemon, reachable, representatives);
  }
  return partial;
}

/** The states in which the groups change one after the other. */
function statesBetween(from: State, to: State, representatives: readonly Representative[]): readonly State[] {
  const groups = [...new Set(representatives.map(({ change }) => groupOf(change.service)))];
  return groups.map((_, index): State => {
    const done = groups.slice(0, index + 1);
    return (representative) =>
      done.includes(groupOf(representative.change.service)) ? to(representative) : from(representative);
  });
}

/** Other software and all settings stay unchanged until the final rollout. */
function onlyUpgraded(daemon: string, version: Version): State {
  return (representative) =>
    softwareOf(representative) === daemon
      ? withRelease(beforeChange(representative), version)
      : beforeChange(representative);
}

/** The versions after the old one, up to and including the new one, newest first. */
function candidateVersions(upgrade: Representative): readonly Version[] {
  const old = beforeChange(upgrade).version;
  const { version: now, role } = upgrade.member;
  return role.target.releases
    .filter((each) => compareVersions(old, each) < 0 && compareVersions(each, now) <= 0)
    .reverse();
}

function adviceFor(
  daemon: string,
  versions: readonly Version[],
  representatives: readonly Representative[],
): string | undefined {
  const members = representatives
    .filter((representative) => softwareOf(representative) === daemon)
    .flatMap(({ member }) => member.role.members);
  const advised = recommendedVersion(members, versions);
  return advised === undefined ? undefined : `${daemon} ${advised.version}${advised.remark}`;
}

function softwareOf({ member }: Representative): string {
  return member.role.target.program;
}
