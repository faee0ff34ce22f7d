// Builds a partially changed cluster for the checks: some services have the old configuration, and others have the new one.
import { checks } from "../../../compiler/checks/checks.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import {
  membersOf,
  type CheckedCluster,
  type Cluster,
  type Member,
  type Role,
} from "../../../compiler/model/cluster.ts";
import { printRecordValue } from "../../../compiler/record/value.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { groupOf } from "../groups.ts";
import { withSettings } from "../strategy/interim.ts";
import { changeFinder, type PlannedChange } from "../changes/planned-change.ts";
import { previousSetting, settingsIn } from "../strategy/phase.ts";
import type { GroupChange } from "../strategy/strategy.ts";
import { withRelease } from "../../../compiler/model/member-settings.ts";

/** A service that represents all services of its group that have the same change. */
export interface Representative {
  /** After the change. */
  readonly member: Member;
  readonly change: PlannedChange;
}

/** The configuration of each service at one point in the rollout. */
export type State = (representative: Representative) => Member;

/** A group after some of its stages. */
export interface GroupState {
  readonly group: GroupChange;
  readonly completed: number;
  readonly representatives: readonly Representative[];
  /** The representatives that run in this state, with their settings at that time. */
  readonly members: readonly Member[];
}

/** The state of a group before the change, and after each stage. */
export type GroupStates = readonly [GroupState, ...GroupState[]];

export function statesOf(groups: readonly GroupChange[], cluster: CheckedCluster): readonly GroupStates[] {
  const all = representativesOf(
    cluster,
    groups.flatMap(({ changes }) => changes),
  );
  const byGroup = groupBy(all, ({ change }) => groupOf(change.service));
  return groups.map((group) => {
    const representatives: readonly Representative[] = byGroup.get(group.group) ?? [];
    const inPhases = group.strategy.phases.map((phase) =>
      representatives.map(({ member, change }) => withSettings(member, settingsIn(phase, change))),
    );
    const stateAfter = (completed: number, members: readonly Member[]): GroupState => ({
      group,
      completed,
      representatives,
      members,
    });
    const later = [...inPhases, representatives.map(afterChange)].map((members, index) =>
      stateAfter(index + 1, members),
    );
    return [stateAfter(0, representatives.filter(isDeployed).map(beforeChange)), ...later];
  });
}

/** A removed service has no member to check. */
export function representativesOf(
  cluster: CheckedCluster,
  changes: readonly PlannedChange[],
): readonly Representative[] {
  const changeOf = changeFinder(changes.filter(({ kind }) => kind !== "removed"));
  const all: Representative[] = [];
  for (const member of membersOf(cluster.roles)) {
    const change = changeOf(member);
    if (change !== undefined) all.push({ member, change });
  }
  return firstOfEach(all, representativeKey);
}

export function isDeployed({ change }: Representative): boolean {
  return change.kind !== "added";
}

function representativeKey({ member, change }: Representative): string {
  const settings = change.changes.map(({ kind, name, before = "", after = "" }) =>
    [kind, name, printRecordValue(before), printRecordValue(after)].join(),
  );
  return [member.role.name, change.service.name, change.kind, ...settings].join("\0");
}

export function beforeChange({ member, change }: Representative): Member {
  const settings = change.changes.map(previousSetting);
  const version = settings.find(({ kind }) => kind === "release")?.value ?? member.release;
  return withRelease(withSettings(member, settings), String(version));
}

export function afterChange({ member }: Representative): Member {
  return member;
}

/** The cluster with only these members. */
export function mixedCluster(cluster: CheckedCluster, members: readonly Member[]): Cluster {
  const byRole = groupBy(members, ({ role }) => role);
  const roles = cluster.roles
    .filter((role) => byRole.has(role) || role.kind === "ensemble")
    .map((role): Role => ({ ...role, members: byRole.get(role) ?? [] }));
  return {
    ...cluster,
    roles,
    ensembles: roles.filter((role) => role.kind === "ensemble"),
    masters: roles.find((role) => role.kind === "masters"),
    agents: roles.filter((role) => role.kind === "agents"),
    frameworks: roles.filter((role) => role.kind === "framework"),
  };
}

export function problemsIn(cluster: Cluster): readonly Diagnostic[] {
  return checks
    .filter(({ appliesDuringRollout }) => appliesDuringRollout === true)
    .flatMap((check) => check.run(cluster));
}
