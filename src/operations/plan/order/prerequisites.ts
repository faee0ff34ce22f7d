// Constraints on the order of two groups of services that the checks can't detect in a partially changed cluster.
//
// For example, in an upgrade of Mesos, masters (`first`) that have completed no stage and agents (`second`) that have completed
// one violate `upgradeOrder`. A rule's result has the `problem`, and in its own key `first` the advice on what to do first.
import { compareVersions, inVersionRange } from "../../../compiler/catalog/version.ts";
import { areCompared } from "../../../compiler/checks/mesos/credentials-mismatch.ts";
import { diagnose, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { missingAbility } from "../../../compiler/model/abilities.ts";
import type { Member } from "../../../compiler/model/cluster.ts";
import { roleTitle } from "../../../compiler/model/role-title.ts";
import { wayUnsafe } from "../codes.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import { isSecret, isServerList } from "../../../compiler/record/value.ts";
import { acceptsPreviousCredential, credentialChanges } from "../strategy/previous-credential.ts";
import { beforeChange, type GroupState, type Representative } from "./mixed-cluster.ts";
import type { Blocker } from "../strategy/blockers.ts";
import type { PlannedChange } from "../changes/planned-change.ts";
import { settingsIn } from "../strategy/phase.ts";

/** Why two groups must not be in these states at the same time. `first` precedes `second` in start order. */
export function unmetPrerequisites(first: GroupState, second: GroupState): readonly Diagnostic[] {
  const span = second.representatives[0]?.member.role.span;
  if (span === undefined) return [];
  const isAhead = first.completed === 0 && second.completed > 0;
  const rules = isAhead ? [startOrder, upgradeOrder, addressOrder, aclOrder, credentialOrder] : [credentialOrder];
  return rules.flatMap((rule) => rule(first, second) ?? []).map((blocker) => diagnose(wayUnsafe, span, blocker));
}

/** Agents and frameworks only become healthy with a master. */
function startOrder(first: GroupState, second: GroupState): Blocker | undefined {
  const role = first.representatives[0]?.member.role;
  const added = first.group.changes.filter(({ kind }) => kind === "added");
  if (role?.kind !== "masters" || added.length < role.members.length) return undefined;
  return {
    problem: `${titleOf(second)} would restart before any master is running`,
    first: "roll out the masters separately",
  };
}

/** Upstream upgrades masters before agents, and a framework can require the library in the package of either. */
function upgradeOrder(first: GroupState, second: GroupState): Blocker | undefined {
  const provider = first.representatives.find(isUpgraded);
  if (provider === undefined) return undefined;
  const { program } = provider.change.target;
  const requiresUpgrade = (representative: Representative): boolean => {
    const { target } = representative.change;
    if (target.program === program)
      return compareVersions(previousVersion(provider), representative.member.release) < 0;
    // A need such as Marathon's `libmesos 1.5.0` comes with the package of Mesos. Its range is looked up with `version`, which is
    // the `release` to install, unless that is newer than the target data.
    const needs = target.rollout.needs?.filter((need) => need.comesWith === program) ?? [];
    return needs.some(
      (need) =>
        inVersionRange(need, representative.member.version) &&
        compareVersions(previousVersion(provider), need.release) < 0,
    );
  };
  if (!second.representatives.filter(getsNewVersion).some(requiresUpgrade)) return undefined;
  return {
    problem: `${titleOf(second)} would get a new version before ${titleOf(first)}`,
    first: `roll out the upgrade of ${program} separately`,
  };
}

function previousVersion({ change, member }: Representative): string {
  return change.previous?.release ?? member.release;
}

function isUpgraded(representative: Representative): boolean {
  return compareVersions(previousVersion(representative), representative.member.release) < 0;
}

function getsNewVersion(representative: Representative): boolean {
  return representative.change.kind === "added" || isUpgraded(representative);
}

/**
 * The checks can't detect a ZooKeeper URL that is used too early: a mixed cluster has the final addresses of all servers, and no
 * check compares two generated URLs.
 */
function addressOrder(first: GroupState, second: GroupState): Blocker | undefined {
  const isEnsemble = first.group.changes[0].target.role === "ensemble";
  const movesUrl = ({ representatives }: GroupState): boolean =>
    representatives.some(({ change: { movedUrls = [] } }) => movedUrls.length > 0);
  const usesNewServers = ({ change }: Representative): boolean =>
    change.kind === "added" || change.changes.some(({ after }) => isServerList(after));
  // The URL has servers that the ensemble lacks so far, or an ensemble or a path that the masters don't use yet.
  const isTooEarly = isEnsemble ? second.representatives.some(usesNewServers) : movesUrl(first) && movesUrl(second);
  if (!isTooEarly) return undefined;
  return {
    problem: `${titleOf(second)} would use a new ZooKeeper URL before the change of ${titleOf(first)}`,
    first: "roll out the new ZooKeeper URL separately",
  };
}

/** The state file has only a digest of the deployed ACLs. */
function aclOrder(first: GroupState, second: GroupState): Blocker | undefined {
  if (mastersChange(first, "acls")?.before === undefined) return undefined;
  if (!second.representatives.some(({ change }) => changesIdentity(change))) return undefined;
  return {
    problem: `it is unknown whether the deployed \`acls\` of masters allow the new settings of ${titleOf(second)}`,
    first: "roll out `acls` that allow both the old and the new settings first",
  };
}

function changesIdentity(change: PlannedChange): boolean {
  const { role, user } = change.target.contracts.registration ?? {};
  const changesRole = change.changes.some(({ name }) => name === role?.option || name === user);
  return change.kind === "added" || changesRole || credentialChanges(change).length > 0;
}

/** The state file has only digests of the deployed credentials, so `credentials-mismatch` can't compare them. */
function credentialOrder(first: GroupState, second: GroupState): Blocker | undefined {
  const [masters, changed] = [first.representatives[0], mastersChange(first, "credentials")];
  if (masters === undefined || changed === undefined) return undefined;
  // The masters still have their deployed credentials before their first stage, and in a phase that holds that setting back.
  const phase = first.group.strategy.phases[first.completed - 1];
  const isKept = phase !== undefined && settingsIn(phase, masters.change).some(({ name }) => name === changed.name);
  const hasPrevious = first.completed === 0 || isKept;
  // The services whose credentials the masters check against that setting, and not with a module.
  const clients = second.representatives.filter(({ member }) =>
    areCompared(member.role, first.members[0] ?? masters.member),
  );
  const advice = "roll out `credentials` with both the old and the new principals first, and remove the old ones last";
  if (hasPrevious && second.completed > 0 && changed.before !== undefined && clients.some(presentsNewCredential)) {
    const problem = `it is unknown whether the deployed \`credentials\` of masters include the new credential of ${titleOf(second)}`;
    return { problem, first: advice };
  }
  // A changed password has a blocker with more specific advice.
  if (hasPrevious || second.completed > 0 || second.group.strategy.blockers.length > 0) return undefined;
  if (!clients.some((client) => losesCredential(client, masters.change))) return undefined;
  return {
    problem: `the new \`credentials\` of masters may lack the deployed credential of ${titleOf(second)}`,
    first: advice,
  };
}

function presentsNewCredential(representative: Representative): boolean {
  if (!authenticates(representative.member)) return false;
  const { change } = representative;
  return (
    change.kind === "added" || credentialChanges(change).length > 0 || !authenticates(beforeChange(representative))
  );
}

function losesCredential(representative: Representative, masters: PlannedChange): boolean {
  if (!credentialChanges(representative.change).some(({ before }) => isSecret(before))) return false;
  return authenticates(beforeChange(representative)) && !acceptsPreviousCredential(masters, representative.change);
}

function authenticates(member: Member): boolean {
  return missingAbility(member, "authentication") === undefined;
}

function mastersChange({ representatives }: GroupState, option: string): Change | undefined {
  const masters = representatives.filter(({ member }) => member.role.kind === "masters");
  return masters.flatMap(({ change }) => change.changes).find(({ name }) => name === option);
}

function titleOf({ representatives: [representative] }: GroupState): string {
  return representative === undefined ? "" : roleTitle(representative.member.role);
}
