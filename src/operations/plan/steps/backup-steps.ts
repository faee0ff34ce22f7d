// The backups that precede an upgrade, a data move, a membership change or a removal.
import { backupOf } from "../../../compiler/model/backup.ts";
import type { Cluster, Ensemble, Member, Role } from "../../../compiler/model/cluster.ts";
import { stateDirectoriesOf } from "../../../compiler/model/state-directories.ts";
import { usesEnsemble } from "../../../compiler/model/clients/zk-uses.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { groupOf, groupOfMember, serviceName } from "../groups.ts";
import { voterChange } from "../strategy/membership.ts";
import { changeFinder, movedDirectories, needsInstallation, type PlannedChange } from "../changes/planned-change.ts";
import type { AbandonedData } from "../changes/abandoned-data.ts";
import { kindOf } from "./step-kinds.ts";
import { nodeLevelStep, type BackupPurpose, type Risk, type Step } from "./step.ts";
import type { GroupChange } from "../strategy/strategy.ts";

/** Undefined if the change leaves the stored data in its format, in its place, and with its voters. */
export function riskOf({ changes, voters }: GroupChange): Risk | undefined {
  if (changes.some(needsInstallation)) return "upgrade";
  if (changes.some((change) => movedDirectories(change).length > 0)) return "data-move";
  const { staying, joining, leaving } = voterChange(changes, voters);
  return staying.length + leaving.length > 0 && joining.length + leaving.length > 0 ? "membership" : undefined;
}

/** Whether the member has a backup script. */
export function takesBackups(member: Member, cluster: Cluster): boolean {
  return backupOf(member, cluster) !== undefined && stateDirectoriesOf(member).length > 0;
}

/** The groups that keep state in the ensemble, in start order. A framework's upgrade can migrate that state. */
export function protectedGroups(ensemble: Ensemble, cluster: Cluster): readonly string[] {
  const isProtected = (role: Role): boolean =>
    role === ensemble || (role.kind !== "agents" && usesEnsemble(role, ensemble, cluster));
  return [...new Set(cluster.roles.filter(isProtected).flatMap(({ members }) => members.map(groupOfMember)))];
}

/** A step for each ensemble with `backup` whose data the change puts at risk. */
export function backupSteps(groups: readonly GroupChange[], cluster: Cluster): readonly Step[] {
  return cluster.ensembles.flatMap((ensemble) => {
    const members = ensemble.members.filter((member) => takesBackups(member, cluster));
    if (members.length === 0) return [];
    const protects = protectedGroups(ensemble, cluster);
    // One backup covers all risky changes, so its text just names the first.
    const [purpose] = groups.filter(({ group }) => protects.includes(group)).flatMap((group) => purposeOf(group) ?? []);
    if (purpose === undefined) return [];
    const changeOf = changeFinder(groups.flatMap(({ changes }) => changes.filter(isAdded)));
    const holders = members.filter((member) => changeOf(member) === undefined);
    return backupStepsOn(holders, purpose);
  });
}

/**
 * A master's replicated log can only be backed up while the master is stopped, so there is no separate step. If the masters'
 * change is risky, their first restart gets `savesLogs`, and backs up each log between that master's stop and its start.
 */
export function withSavedLogs(
  steps: readonly Step[],
  groups: readonly GroupChange[],
  cluster: Cluster,
): readonly Step[] {
  const masters = cluster.masters?.members.filter((member) => takesBackups(member, cluster)) ?? [];
  const risky = groups.filter(
    (each) => masters.some((member) => groupOfMember(member) === each.group) && riskOf(each) !== undefined,
  );
  const restarts = steps.filter((step) =>
    risky.some(({ changes }) => kindOf(step).starts && changes.some((change) => isRestartedBy(step, change))),
  );
  const first = firstOfEach(restarts, ({ group }) => group);
  return steps.map((step) => (first.includes(step) ? { ...step, savesLogs: true } : step));
}

/**
 * Data is abandoned if no member keeps it, as when a whole ensemble is removed. Marks those stops, and backs the data up: in a
 * step before all others for ZooKeeper (`isBackedUpRunning`), and during the stop itself for masters. The cluster file no longer
 * has their `backup`, so the hosts run their deployed scripts.
 */
export function withAbandonedData(steps: readonly Step[], abandoned: readonly AbandonedData[]): readonly Step[] {
  const marked = steps.map((step): Step => {
    const abandons = abandoned.find(({ group }) => group === step.group && kindOf(step).removes);
    if (abandons === undefined) return step;
    const savesLogs = !abandons.isBackedUpRunning && abandons.backupNodes.length > 0;
    return { ...step, abandons, ...(savesLogs && { savesLogs }) };
  });
  const backups = abandoned.flatMap((abandons): Step[] => {
    const stop = marked.find((step) => step.abandons === abandons);
    if (stop === undefined || !abandons.isBackedUpRunning || abandons.backupNodes.length === 0) return [];
    return [{ ...backupStep(stop, abandons.backupNodes), abandons }];
  });
  return [...backups, ...marked];
}

function isRestartedBy({ group, nodes }: Step, change: PlannedChange): boolean {
  return !isAdded(change) && groupOf(change.service) === group && nodes.includes(change.node);
}

function isAdded({ kind }: PlannedChange): boolean {
  return kind === "added";
}

function purposeOf(group: GroupChange): BackupPurpose | undefined {
  const risk = riskOf(group);
  return risk && { risk, service: group.changes[0].service.name };
}

/** One for each group of the servers. */
export function backupStepsOn(members: readonly Member[], purpose?: BackupPurpose): readonly Step[] {
  return Array.from(groupBy(members, groupOfMember), ([group, groupMembers]): Step => {
    const [member] = groupMembers;
    const nodes = groupMembers.map(({ node }) => node.name);
    return {
      ...backupStep({ service: serviceName(member), group, rollout: member.role.target.rollout }, nodes),
      purpose,
    };
  });
}

function backupStep(
  { service, group, rollout }: Pick<Step, "service" | "group" | "rollout">,
  nodes: Step["nodes"],
): Step {
  return {
    ...nodeLevelStep("backup", service, nodes),
    wait: "each",
    group,
    rollout: { ...rollout, until: "its archive is verified" },
  };
}
