// Chooses the order in which the groups of services, such as the masters and the agents, go through the stages of their changes:
// the default order if it is safe, and otherwise the first safe one that a search finds.
//
// Suppose that the masters and the agents are upgraded from Mesos 1.8.0 to 1.9.0:
//
//   stages.ts          gives each of the two groups a single stage
//   mixed-cluster.ts   builds the cluster in which only one of them has the new version
//   interruptions.ts   runs the checks on the cluster after each step
//   prerequisites.ts   adds the rules that no check has, such as that masters are upgraded before agents
//
// The default order, masters first, is safe here. If the masters instead stop accepting a role that the frameworks still use, it
// isn't, and the search puts the masters last.
import { messageOf } from "../../../compiler/diagnostics/describe.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import type { CheckedCluster } from "../../../compiler/model/cluster.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { findInterruptions } from "./interruptions.ts";
import { mixedCluster, problemsIn, statesOf, type GroupState, type GroupStates } from "./mixed-cluster.ts";
import { stopsFirst } from "../changes/moved-servers.ts";
import { unmetPrerequisites } from "./prerequisites.ts";
import type { Step } from "../steps/step.ts";
import { defaultOrder, rotationRank, stepsFor, type Order } from "../steps/steps.ts";
import type { GroupChange } from "../strategy/strategy.ts";

export interface OrderedSteps {
  readonly steps: readonly Step[];
  /** Empty if the order is safe. */
  readonly problems: readonly Diagnostic[];
}

/** The number of stages that each group has completed. A missing group has completed none. */
type Progress = ReadonlyMap<GroupChange, number>;

/** Two groups that depend on each other, in start order. */
type Pair = readonly [GroupStates, GroupStates];

/** The states of a pair that an order may pass through. */
type Constraint = (progress: Progress) => boolean;

/** The search only backtracks if three groups constrain each other in a cycle. With many groups, that could take forever. */
const MAX_STATES = 10_000;

/** The groups are in start order. `firstSteps` precede their steps. */
export function orderSteps(
  groups: readonly GroupChange[],
  cluster: CheckedCluster,
  firstSteps: readonly Step[],
): OrderedSteps {
  const states = statesOf(groups, cluster);
  const pairs = pairsOf(states);
  const evaluate = (order: Order): OrderedSteps => {
    const steps = [...firstSteps, ...stopsFirst(stepsFor(groups, order))];
    const unmet = pairs.flatMap((pair) => statesAlong(order, pair).flatMap((each) => unmetPrerequisites(...each)));
    return { steps, problems: [...findInterruptions(cluster, states, steps), ...firstOfEach(unmet, messageOf)] };
  };
  const preferred = defaultOrder(groups);
  const result = evaluate(preferred);
  if (result.problems.length === 0) return result;
  // A pair without a safe order keeps the default one, so that only the unavoidable problems are reported.
  const constraints = pairs.map((pair) => safeStates(pair, cluster) ?? sameOrder(pair, preferred));
  const found = search(preferred, [...constraints, rotatesTogether(groups)]);
  return found === undefined ? result : evaluate(found);
}

/** No group begins a stage of a CA rotation while another group has an earlier one left. */
function rotatesTogether(groups: readonly GroupChange[]): Constraint {
  return (progress) => {
    const ranks = (offset: number): readonly number[] =>
      groups.flatMap((group) => rotationRank(group, (progress.get(group) ?? 0) + offset) ?? []);
    return Math.max(...ranks(-1)) <= Math.min(...ranks(0));
  };
}

/** Checks compare two roles of different kinds at a time. */
function pairsOf(states: readonly GroupStates[]): readonly Pair[] {
  const kindOf = ([state]: GroupStates): string | undefined => state.representatives[0]?.member.role.kind;
  const compared = states.filter((each) => kindOf(each) !== undefined);
  return compared.flatMap((first, index) =>
    compared
      .slice(index + 1)
      .filter((second) => kindOf(second) !== kindOf(first))
      .map((second): Pair => [first, second]),
  );
}

function stateAt(states: GroupStates, progress: Progress): GroupState {
  const [initial] = states;
  return states[progress.get(initial.group) ?? 0] ?? initial;
}

function advance(progress: Progress, group: GroupChange): Progress {
  return new Map(progress).set(group, (progress.get(group) ?? 0) + 1);
}

function statesAlong(order: Order, [first, second]: Pair): readonly (readonly [GroupState, GroupState])[] {
  const pairOrder = order.filter((group) => group === first[0].group || group === second[0].group);
  let progress: Progress = new Map();
  return pairOrder.map((group) => {
    progress = advance(progress, group);
    return [stateAt(first, progress), stateAt(second, progress)];
  });
}

function sameOrder(pair: Pair, order: Order): Constraint {
  const visited = statesAlong(order, pair).map((each) => keyOf(...each));
  return constraintOf(pair, new Set(["0 0", ...visited]));
}

/**
 * The safe states from which the pair can finish safely. Excluding the dead ends here keeps the search from trying all
 * combinations of the other groups. Undefined if the pair has no safe order.
 */
function safeStates(pair: Pair, cluster: CheckedCluster): Constraint | undefined {
  const [firsts, seconds] = pair;
  const messagesIn = (states: readonly GroupState[]): readonly string[] =>
    problemsIn(
      mixedCluster(
        cluster,
        states.flatMap(({ members }) => members),
      ),
    ).map(messageOf);
  const [start, end] = [pair.flatMap((states) => states.slice(0, 1)), pair.flatMap((states) => states.slice(-1))];
  const unrelated = new Set([...messagesIn(start), ...messagesIn(end)]);
  const safe = new Set<string>();
  for (const first of firsts.toReversed()) {
    for (const second of seconds.toReversed()) {
      const successors = [
        keyOf({ completed: first.completed + 1 }, second),
        keyOf(first, { completed: second.completed + 1 }),
      ];
      const isEnd = end.includes(first) && end.includes(second);
      if (!isEnd && !successors.some((key) => safe.has(key))) continue;
      if (unmetPrerequisites(first, second).length > 0) continue;
      if (messagesIn([first, second]).every((message) => unrelated.has(message))) safe.add(keyOf(first, second));
    }
  }
  return safe.has("0 0") ? constraintOf(pair, safe) : undefined;
}

function keyOf(...states: readonly Pick<GroupState, "completed">[]): string {
  return states.map(({ completed }) => completed).join(" ");
}

function constraintOf([first, second]: Pair, keys: ReadonlySet<string>): Constraint {
  return (progress) => keys.has(keyOf(stateAt(first, progress), stateAt(second, progress)));
}

/** Depth first, always trying the earliest remaining stage of `preferred` first. */
function search(preferred: Order, constraints: readonly Constraint[]): Order | undefined {
  const groups = [...new Set(preferred)];
  const visited = new Set<string>();
  const complete = (progress: Progress, remaining: Order): Order | undefined => {
    if (remaining.length === 0) return [];
    for (const group of new Set(remaining)) {
      const next = advance(progress, group);
      const key = groups.map((each) => next.get(each) ?? 0).join();
      if (visited.has(key) || visited.size > MAX_STATES) continue;
      if (!constraints.every((allows) => allows(next))) continue;
      visited.add(key);
      const rest = complete(next, remaining.toSpliced(remaining.indexOf(group), 1));
      if (rest !== undefined) return [group, ...rest];
    }
    return undefined;
  };
  return complete(new Map(), preferred);
}
