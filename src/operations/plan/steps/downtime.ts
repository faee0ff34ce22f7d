// How long agents and frameworks can be down before their tasks are killed, according to the cluster's timeouts.
import { diagnose, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import type { CheckedCluster, Member, Role } from "../../../compiler/model/cluster.ts";
import { effectiveText, optionOf } from "../../../compiler/model/member-settings.ts";
import { identityDeletedBy } from "../../../compiler/model/state-directories.ts";
import { durationOf, formatTime } from "../../../compiler/model/timing.ts";
import { wayUnsafe } from "../codes.ts";
import type { DowntimeLimitFacts } from "../../../compiler/targets/target.ts";
import { roleOfStep } from "./dependents.ts";
import { serviceName } from "../groups.ts";
import { beforeChange, isDeployed, representativesOf } from "../order/mixed-cluster.ts";
import type { Blocker } from "../strategy/blockers.ts";
import { memberOf, type PlannedChange } from "../changes/planned-change.ts";
import type { Dependent, Step } from "./step.ts";
import { kindOf } from "./step-kinds.ts";

interface Timeout {
  readonly seconds: number;
  /** The options that it comes from, for messages. */
  readonly setting: string;
}

interface DowntimeLimit extends Timeout {
  /** Whether the limit applies only until the service responds on its port. */
  readonly whileSilent: boolean;
  /** Whether the cluster file has a longer timeout, which takes effect only after the restart. */
  readonly isReplaced: boolean;
}

/** Keyed by role name, shortest first. */
export type DowntimeLimits = ReadonlyMap<string, readonly DowntimeLimit[]>;

/** A rollout is subject to the deployed timeouts and to the new ones. */
export function downtimeLimits(cluster: CheckedCluster, changes: readonly PlannedChange[] = []): DowntimeLimits {
  const deployed = changes.length === 0 ? [] : representativesOf(cluster, changes).filter(isDeployed).map(beforeChange);
  const limitOfRole = (facts: DowntimeLimitFacts, own: Role): readonly DowntimeLimit[] => {
    const role = facts.of === "masters" ? cluster.masters : own;
    const planned = shortestLimit(facts, role?.members ?? []);
    const previous = shortestLimit(
      facts,
      deployed.filter((member) => member.role === role),
    );
    const isReplaced = previous !== undefined && previous.seconds < (planned?.seconds ?? Infinity);
    const constant =
      facts.seconds === undefined ? undefined : { seconds: facts.seconds, setting: "hard-coded in Mesos" };
    const limit = (isReplaced ? previous : planned) ?? constant;
    return limit === undefined ? [] : [{ ...limit, whileSilent: facts.whileSilent ?? false, isReplaced }];
  };
  const limitsOf = (role: Role): readonly DowntimeLimit[] =>
    (role.target.rollout.downtime?.limits ?? [])
      .flatMap((facts) => limitOfRole(facts, role))
      .sort((left, right) => left.seconds - right.seconds);
  return new Map(cluster.roles.map((role) => [role.name, limitsOf(role)]));
}

/** Why the role can't restart without losing tasks; undefined if it can. */
export function downtimeBlocker(role: Role, limits: DowntimeLimits): Blocker | undefined {
  const required = 2 * (role.target.rollout.downtime?.restartSeconds ?? 0);
  const [shortest] = limits.get(role.name) ?? [];
  if (shortest === undefined || shortest.seconds >= required) return undefined;
  const { seconds, setting, isReplaced } = shortest;
  const source = isReplaced ? `the deployed ${setting}` : setting;
  const allow = "while no important task is running, and allow this error for that rollout";
  return {
    problem: `its tasks are killed if it is down for ${formatTime(seconds * 1000)} (${source}), and a restart can take longer`,
    first: isReplaced
      ? `roll out the new value ${allow}`
      : `raise ${setting} to ${formatTime(required * 1000)} or more, and roll that out ${allow}`,
  };
}

/** Marks the changes whose restart can kill tasks. */
export function withTasksAtRisk(
  changes: readonly PlannedChange[],
  cluster: CheckedCluster,
  limits: DowntimeLimits,
): readonly PlannedChange[] {
  const atRisk = cluster.roles.filter((role) => downtimeBlocker(role, limits) !== undefined).map(({ name }) => name);
  return changes.map((change) => {
    const member = memberOf(change, cluster);
    const risksTasks = atRisk.includes(change.service.role ?? "") || (member !== undefined && dropsTasks(member));
    return risksTasks ? { ...change, risksTasks } : change;
  });
}

/** Whether the agent is configured not to recover its tasks. */
function dropsTasks(member: Member): boolean {
  return identityDeletedBy(member) !== undefined || member.settings.get("recover")?.text === "cleanup";
}

/** Whether restarting `role` takes `other` down. Frameworks have no deadline while the masters fail over. */
export function takesDown(role: Role, other: Role, dependents: readonly Dependent[]): boolean {
  return other === role || (role.kind === "ensemble" && dependents.some((each) => each.role === other.name));
}

/** Reports the roles that these steps take down, and that would lose their tasks. */
export function downtimeProblems(
  steps: readonly Step[],
  cluster: CheckedCluster,
  limits: DowntimeLimits,
): readonly Diagnostic[] {
  const restarts = steps.filter((step) => kindOf(step).restartsInPlace);
  return cluster.roles.flatMap((role) => {
    const blocker = downtimeBlocker(role, limits);
    const [member] = role.members;
    if (blocker === undefined || member === undefined) return [];
    const isAffected = restarts.some((step) => {
      const restarted = roleOfStep(step, cluster);
      return restarted !== undefined && takesDown(restarted, role, step.interrupts ?? []);
    });
    const problem = `${serviceName(member)}: ${blocker.problem}`;
    return isAffected ? [diagnose(wayUnsafe, role.span, { ...blocker, problem })] : [];
  });
}

function shortestLimit(facts: DowntimeLimitFacts, members: readonly Member[]): Timeout | undefined {
  let shortest: Timeout | undefined;
  for (const member of members) {
    const limit = limitOf(facts, member);
    if (limit !== undefined && limit.seconds < (shortest?.seconds ?? Infinity)) shortest = limit;
  }
  return shortest;
}

function limitOf(facts: DowntimeLimitFacts, member: Member): Timeout | undefined {
  const exists = (name: string): boolean => optionOf(member, name) !== undefined;
  const timeout = facts.timeout.find(exists);
  const milliseconds = timeout === undefined ? undefined : durationOf(member, timeout);
  if (timeout === undefined || milliseconds === undefined) return undefined;
  const times = facts.times?.find(exists);
  if (times === undefined) return { seconds: milliseconds / 1000, setting: `\`${timeout}\`` };
  const seconds = (milliseconds / 1000) * Number(effectiveText(member, times));
  return { seconds, setting: `\`${timeout}\` × \`${times}\`` };
}
