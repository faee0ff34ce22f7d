// The parts of `plan.json` that protect running tasks: deadlines, drains, and who has to register with the masters.
import { effectiveText } from "../../compiler/model/effective-text.ts";
import type { Change } from "../../compiler/record/compare.ts";
import { defaultOf, isServerList, printRecordValue } from "../../compiler/record/value.ts";
import { downtimeObstacle, takesDown, type DowntimeLimits } from "./downtime.ts";
import { groupOf } from "./groups.ts";
import type { Plan } from "./plan.ts";
import type { PlannedChange } from "./planned-change.ts";
import type { ServiceGroup } from "./service-groups.ts";
import type { Step } from "./step.ts";

export interface TaskProtection {
  /** The seconds after which a restart is given up, so that the rollback is in time; 0 without a limit. */
  readonly deadline: number;
  /** The same for a service that doesn't answer at its port yet. */
  readonly silentDeadline: number;
  /** Why a restart that the plan doesn't have would kill tasks. */
  readonly restartProblems: readonly string[];
  /** The name of a framework at the masters; "" for other services. A trailing `*` matches any suffix. */
  readonly registersAs: string;
}

export function taskProtection(
  group: ServiceGroup,
  all: readonly ServiceGroup[],
  limits: DowntimeLimits,
): TaskProtection {
  const { role, dependents } = group;
  // If the tasks are lost anyway, hurrying can only fail a healthy service.
  const own = downtimeObstacle(role, limits) === undefined ? (limits.get(role.name) ?? []) : [];
  const half = (seconds = 0): number => Math.floor(seconds / 2);
  const restartProblems = all.flatMap((other) => {
    const obstacle = takesDown(role, other.role, dependents) ? downtimeObstacle(other.role, limits) : undefined;
    return obstacle === undefined ? [] : [`${other.service}: ${obstacle.problem}. To avoid that, ${obstacle.first}.`];
  });
  return {
    deadline: half(own.find(({ whileSilent }) => !whileSilent)?.seconds),
    silentDeadline: half(own[0]?.seconds),
    restartProblems,
    registersAs: frameworkName(group),
  };
}

/** A default that is only known at run time begins with the name of the program: `chronos-2.4.0`. */
function frameworkName({ target, members: [member] }: ServiceGroup): string {
  const option = target.status.registersAs;
  if (option === undefined || member === undefined) return "";
  return effectiveText(member, option) ?? `${target.name}*`;
}

export function drains({ action, rollout }: Step): boolean {
  return rollout.drained === true && (action === "stop" || action === "replace");
}

/** By node: the deployed file with the ID of each agent that the step drains. An imported host has no record of it. */
export function identityFiles(step: Step, changes: readonly PlannedChange[]): Readonly<Record<string, string>> {
  const { identity } = step.rollout;
  if (identity === undefined || !drains(step)) return {};
  const nodes = new Set(step.nodes);
  const files: Record<string, string> = {};
  for (const { node, service, former = service, target } of changes) {
    if (!nodes.has(node) || groupOf(service) !== step.group) continue;
    const directory =
      former.options[identity.in] ?? defaultOf(target, former.release ?? target.defaultRelease, identity.in);
    if (directory !== undefined) files[node] = `${printRecordValue(directory)}/${identity.file}`;
  }
  return files;
}

/** Whether agents and frameworks may be unable to register until they, or the masters, have taken a later step. */
export function mayDisconnect(plan: Plan | undefined): boolean {
  if (plan === undefined || plan.unsafe.length > 0) return true;
  return plan.changes.some(({ changes }) => changes.some(losesRendezvous));
}

/** Whether a ZooKeeper URL changes in another way than by gaining servers. */
function losesRendezvous({ before, after }: Change): boolean {
  if (!isServerList(before) || !isServerList(after)) return isServerList(before) || isServerList(after);
  const isSameLogin = printRecordValue(before.login ?? "") === printRecordValue(after.login ?? "");
  return before.path !== after.path || !isSameLogin || before.servers.some((each) => !after.servers.includes(each));
}
