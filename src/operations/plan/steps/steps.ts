// The steps of all groups, for an order of their stages. `order.ts` chooses the order.
//
// A group of services, such as an ensemble's servers, can need several stages. When the ensemble z[1..3] grows to seven servers:
//
//     ../strategy          plans the phases       one, with the voters z[1..5]
//     ../order/stages.ts   lists the stages       from three voters to five, and from five to seven
//     stage-steps.ts       orders each stage      start z4, restart z[1..3], start z5; then restart z[1..5], start z[6..7]
//     this file            joins the stages       those five steps, since there is no other group
//     step-text.ts         describes each step    "zookeeper: rolling restart of z[1..3], leader last"
//
// backup-steps.ts, software-steps.ts and firewall-steps.ts add steps before and after these. A step's `rollout` has its daemon's
// facts about restarts, such as the health check.
import type { PhaseFacts } from "../../../compiler/catalog/option.ts";
import { stepsIn } from "./stage-steps.ts";
import { stagesFor } from "../order/stages.ts";
import type { GroupChange } from "../strategy/strategy.ts";
import { drains, kindOf } from "./step-kinds.ts";
import type { Step } from "./step.ts";
import { rotationStages } from "../strategy/phase.ts";

/** A group occurs once for each of its stages. */
export type Order = readonly GroupChange[];

/**
 * Start order, except for the stages that wait for the other groups: those of a CA rotation, and the last one of a group with
 * `comesLast`. For example, the masters stop accepting plaintext only after all other services have switched to TLS.
 */
export function defaultOrder(groups: readonly GroupChange[]): Order {
  const stages = groups.flatMap((group) => {
    const { phases, comesLast } = group.strategy;
    return Array.from({ length: phases.length + 1 }, (_, index) => {
      const isLast = comesLast && index === phases.length;
      return { group, rank: isLast ? rotationStages.length : (rotationRank(group, index) ?? 0) };
    });
  });
  return stages.sort((left, right) => left.rank - right.rank).map(({ group }) => group);
}

/** The position of a group's stage in `rotationStages`, if it is part of a CA rotation. */
export function rotationRank({ strategy }: GroupChange, stage: number): number | undefined {
  const name = strategy.rotation?.[stage];
  return name && rotationStages.indexOf(name);
}

/** The groups are in start order. */
export function stepsFor(groups: readonly GroupChange[], order: Order = defaultOrder(groups)): readonly Step[] {
  const remaining = new Map(groups.map((group) => [group, stepsByStage(group)]));
  return withStopForNewCa(drainsAfterStarts(order.flatMap((group) => remaining.get(group)?.shift() ?? [])));
}

/** Once all services trust both CAs, a client can change its truststore and its certificate together. */
function withStopForNewCa(steps: readonly Step[]): readonly Step[] {
  const last = steps.findLast(({ rotation }) => rotation === "trust-both");
  const awaitsClients = "clients can use new certificates, and have to trust both CAs";
  return steps.map((step) => (step === last ? { ...step, awaitsClients } : step));
}

/** The tasks of a drained agent need capacity, so new agents start first, unless one of them takes over its node. */
function drainsAfterStarts(steps: readonly Step[]): readonly Step[] {
  // `rollout.drained` only says that the services are agents. `drains` says that the step itself drains some, as `replace` does.
  const starts = steps.filter((step) => step.rollout.drained === true && kindOf(step).adds && !drains(step));
  const end = steps.findLastIndex((step) => starts.includes(step)) + 1;
  // A step of another role in between may depend on the drain.
  const begin = steps.findLastIndex(({ rollout }, index) => index < end && rollout.drained !== true) + 1;
  const taken = new Set(starts.flatMap(({ nodes }) => nodes));
  const moved = steps.slice(begin, end).filter((step) => drains(step) && !step.nodes.some((node) => taken.has(node)));
  return [...steps.slice(0, end).filter((step) => !moved.includes(step)), ...moved, ...steps.slice(end)];
}

function stepsByStage(group: GroupChange): (readonly Step[])[] {
  const [first = [], ...others] = withStopForClients(stagesFor(group).map(stepsIn));
  return [group.strategy.pauses ? [...pausesBefore(first), ...first] : first, ...others];
}

/**
 * With `strategy.pauses`, old and new instances must not run together, as in an upgrade of Marathon. Each restart is therefore
 * preceded by a step that stops all of its nodes.
 */
function pausesBefore(steps: readonly Step[]): readonly Step[] {
  const restarts = steps.filter((step) => kindOf(step).restartsInPlace);
  return restarts.map((step) => ({ ...step, action: "pause", installs: [] }));
}

/** The rollout waits for clients after the last step whose settings still accept the old clients. */
function withStopForClients(stages: readonly (readonly Step[])[]): readonly (readonly Step[])[] {
  const last = stages.flat().findLast((step) => kindOf(step).starts && factsForClients(step).length > 0);
  if (last === undefined) return stages;
  const results = new Set(factsForClients(last).map(({ result }) => result));
  const awaiting = { ...last, awaitsClients: [...results].join(", ") };
  return stages.map((steps) => steps.map((step) => (step === last ? awaiting : step)));
}

function factsForClients({ phase }: Step): readonly PhaseFacts[] {
  return phase?.facts.filter(({ until }) => until === "clients") ?? [];
}
