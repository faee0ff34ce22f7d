// The parts of `plan.json` that protect running tasks: deadlines, drains, and registration with the masters.
import { frameworkName } from "../../compiler/model/health.ts";
import { durationOf } from "../../compiler/model/timing.ts";
import { isSameValue } from "../../readers/records/compare-values.ts";
import type { Change } from "../../readers/records/compare-settings.ts";
import { defaultOf, isServerList, printRecordValue } from "../../compiler/record/value.ts";
import { downtimeBlocker, takesDown, type DowntimeLimits } from "../plan/steps/downtime.ts";
import { replacesStore } from "../plan/certificates/store-changes.ts";
import { groupOf } from "../plan/groups.ts";
import type { Plan } from "../plan/plan.ts";
import type { PlannedChange } from "../plan/changes/planned-change.ts";
import type { ServiceGroup } from "./service-groups.ts";
import type { Step } from "../plan/steps/step.ts";
import { drains } from "../plan/steps/step-kinds.ts";

export interface TaskProtection {
  /** The seconds after which a restart is abandoned, so that the rollback finishes in time; 0 if there is no limit. */
  readonly deadline: number;
  /** The deadline for a service that doesn't respond on its port yet. */
  readonly silentDeadline: number;
  /** The seconds that a healthy service may deliberately wait before it registers. */
  readonly backoff: number;
  /** Why an unplanned restart would kill tasks. */
  readonly restartProblems: readonly string[];
  /** The name under which a framework registers; "" for other services. A trailing `*` matches any suffix. */
  readonly registersAs: string;
}

/**
 * `limits` has each role's timeouts, shortest first. By default, the masters give up on an agent after 75 s if it doesn't respond
 * on its port (`whileSilent`), and after 600 s if it doesn't register. The deadlines are half of those, 37 s and 300 s, which
 * leaves the other half for a rollback. Once a service responds, only the limits without `whileSilent` apply.
 */
export function taskProtection(
  group: ServiceGroup,
  all: readonly ServiceGroup[],
  limits: DowntimeLimits,
): TaskProtection {
  const { role, dependents } = group;
  // If the tasks are lost anyway, a deadline could only fail a healthy service.
  const roleLimits = downtimeBlocker(role, limits) === undefined ? (limits.get(role.name) ?? []) : [];
  const half = (seconds = 0): number => Math.floor(seconds / 2);
  const restartProblems = all.flatMap((other) => {
    const blocker = takesDown(role, other.role, dependents) ? downtimeBlocker(other.role, limits) : undefined;
    // `first` is the manual action that has to precede the restart, such as raising a timeout.
    return blocker === undefined ? [] : [`${other.service}: ${blocker.problem}. To avoid that, ${blocker.first}.`];
  });
  return {
    deadline: half(roleLimits.find(({ whileSilent }) => !whileSilent)?.seconds),
    silentDeadline: half(roleLimits[0]?.seconds),
    restartProblems,
    backoff: backoffOf(group),
    registersAs: namePattern(group),
  };
}

/** A default name that is only known at run time starts with the daemon's name: `chronos-2.4.0`. */
function namePattern({ target, members: [member] }: ServiceGroup): string {
  if (target.status.registersAs === undefined || member === undefined) return "";
  return frameworkName(member) ?? `${target.name}*`;
}

function backoffOf({ target, members }: ServiceGroup): number {
  const options = target.rollout.downtime?.backoff ?? [];
  const backoffs = members.map((member) => options.reduce((sum, option) => sum + (durationOf(member, option) ?? 0), 0));
  return Math.ceil(backoffs.reduce((longest, each) => Math.max(longest, each), 0) / 1000);
}

/**
 * By node: the deployed file with the ID of each agent that the step drains. The plan has to supply that path, because a host
 * that mesosc hasn't deployed yet has stored no facts about it.
 */
export function identityFiles(step: Step, changes: readonly PlannedChange[]): Readonly<Record<string, string>> {
  const { identity } = step.rollout;
  if (identity === undefined || !drains(step)) return {};
  const nodes = new Set(step.nodes);
  const files: Record<string, string> = {};
  for (const { node, service, previous = service, target } of changes) {
    if (!nodes.has(node) || groupOf(service) !== step.group) continue;
    const directory =
      previous.options[identity.in] ?? defaultOf(target, previous.release ?? target.defaultRelease, identity.in);
    if (directory !== undefined) files[node] = `${printRecordValue(directory)}/${identity.file}`;
  }
  return files;
}

/** Whether agents and frameworks may be unable to register until a later step changes them or the masters. */
export function mayDisconnect(plan: Plan | undefined): boolean {
  // Without a plan, or with an unsafe one, nothing guarantees that the services stay compatible between the steps.
  if (plan === undefined || plan.unsafe.length > 0) return true;
  // A new leader connects to each agent and framework, and rejects its expired certificate.
  if (plan.expired.some(({ target }) => target.role !== "ensemble")) return true;
  // Turning TLS on or off changes the masters' variables in phases, during which they also accept plaintext (a downgrade). Such
  // a master doesn't always keep its connection to a framework without TLS. A new CA has phases too, but only replaces files.
  const hasInterimVariables = (change: PlannedChange): boolean =>
    change.target.role === "masters" &&
    change.changes.some((each) => each.kind === "variable" && !replacesStore(change, each)) &&
    (plan.strategies.get(groupOf(change.service))?.phases.length ?? 0) > 0;
  return plan.changes.some((change) => change.changes.some(breaksDiscovery) || hasInterimVariables(change));
}

/** Whether a ZooKeeper URL has any change other than added servers. Credentials that can't be compared may have changed. */
function breaksDiscovery({ before, after }: Change): boolean {
  if (!isServerList(before) || !isServerList(after)) return isServerList(before) || isServerList(after);
  const hasSameCredentials = isSameValue(before.login ?? "", after.login ?? "") === true;
  return (
    before.path !== after.path || !hasSameCredentials || before.servers.some((each) => !after.servers.includes(each))
  );
}
