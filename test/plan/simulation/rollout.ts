// Follows the steps of a plan as the playbook does, on all paths that failures can lead to.
import { stepText } from "../../../src/operations/plan/step-text.ts";
import type { Step } from "../../../src/operations/plan/step.ts";
import {
  contains,
  has,
  indexesOf,
  none,
  only,
  sizeOf,
  smallestOf,
  unionOf,
  without,
  type NodeSet,
} from "./node-set.ts";
import { nothing, type Service, type State } from "./service.ts";

/** A step with sets of nodes. */
export interface SimulatedStep {
  readonly step: Step;
  readonly nodes: NodeSet;
  /** Who has to work before one of the nodes takes it, and how many of them. */
  readonly needed: NodeSet;
  /** For `copy`: the only old one. */
  readonly from: NodeSet;
  /** What the nodes have after it, counted from 1; see `State`. */
  readonly configuration: number;
}

/** The machines, and who has a write that a client got an answer for. */
interface Moment extends State {
  readonly written: NodeSet;
  /** A machine that left the cluster because it is broken. If it came back with its old files, nobody could help. */
  readonly gone: NodeSet;
}

/** A run of the playbook that has come to a step. */
interface Turn {
  readonly each: SimulatedStep;
  /** The nodes that still have to take it. */
  readonly todo: NodeSet;
}

export interface Outcome {
  readonly states: number;
  readonly problems: readonly string[];
}

export function simulate(
  names: readonly string[],
  steps: readonly SimulatedStep[],
  service: Service,
  start: State,
): Outcome {
  const problems = new Set<string>();
  const leaving = unionOf(steps.filter(({ step }) => step.action === "stop").map(({ nodes }) => nodes));
  const seen = new Set<string>();
  const open: Moment[] = [{ ...start, written: none, gone: none }];
  const listed = (nodes: NodeSet): string =>
    indexesOf(nodes)
      .map((node) => names[node])
      .join(" ") || "nobody";
  for (let moment = open.pop(); moment !== undefined; moment = open.pop()) {
    const { configurations, running, filled, written, gone } = moment;
    const key = [configurations.join(), running, filled, written, gone].join(" ");
    if (seen.has(key)) continue;
    seen.add(key);
    const state = (): string => names.map((name, node) => `${name}:${configurations[node] ?? ""}`).join(" ");
    if (written === none) {
      for (const nodes of service.writes(moment)) open.push({ ...moment, written: nodes });
      // A broken machine can be replaced, unless the others can't do without it, or more of them leave at the same time.
      const isWhole = gone === none || (gone === leaving && sizeOf(start.running) > 2);
      const found = isWhole ? stuckAt(steps, service, moment) : [];
      for (const problem of found) problems.add(`${problem}, at ${state()}`);
    } else if (service.canServe(moment, without(running, written))) {
      problems.add(`a write on ${listed(written)} is lost without them, at ${state()}`);
      continue;
    }
    for (const node of joinedIn(service, moment))
      open.push({ ...moment, filled: filled | node, written: written === none ? none : written | node });
    for (const unreachable of [none, ...indexesOf(without(running, leaving)).map(only)]) {
      const turn = turnAt(steps, moment, unreachable);
      if (turn !== undefined) open.push(...after(turn, service, moment, unreachable));
    }
    if (gone === none) open.push(...indexesOf(running & leaving).map((node) => withoutOne(moment, node)));
  }
  return { states: seen.size, problems: [...problems] };
}

/** Those that have got the data of the others by now. */
function joinedIn(service: Service, state: State): readonly NodeSet[] {
  return indexesOf(without(unionOf(service.working(state)), state.filled)).map(only);
}

/** One of those that leave is broken, and nobody waits for it. */
function withoutOne(moment: Moment, node: number): Moment {
  return {
    ...moment,
    configurations: moment.configurations.with(node, nothing),
    running: without(moment.running, only(node)),
    gone: only(node),
  };
}

/** The first step that some nodes still have to take. Undefined if there is none, or if the playbook stops there. */
function turnAt(steps: readonly SimulatedStep[], state: State, unreachable: NodeSet): Turn | undefined {
  for (const each of steps) {
    // It may have taken this step, or not: nobody knows.
    if (each.step.isWhole && (each.nodes & unreachable) !== none) return undefined;
    const todo = nodesFor(each, state, unreachable);
    if (todo !== none) return { each, todo };
  }
  return undefined;
}

/** See `planned` in targets/ansible/action_plugins/mesosc_rollout/steps.py. */
function nodesFor({ step, nodes, from, configuration }: SimulatedStep, state: State, unreachable: NodeSet): NodeSet {
  const { configurations, running, filled } = state;
  const there = indexesOf(without(nodes, unreachable));
  const at = (node: number): number => Math.max(0, configurations[node] ?? 0);
  if (step.action === "stop") return setOf(there.filter((node) => configurations[node] !== nothing));
  if (step.action === "copy") {
    const isOver =
      indexesOf(from).some((node) => at(node) >= configuration) || (!(running & from) && contains(filled, nodes));
    return isOver ? none : nodes;
  }
  return setOf(
    there.filter((node) => {
      // One that was away meanwhile goes where all others are.
      const others = there.filter((other) => other !== node).map(at);
      return at(node) < configuration && (others.length === 0 || configuration >= Math.min(...others));
    }),
  );
}

function setOf(indexes: readonly number[]): NodeSet {
  return unionOf(indexes.map(only));
}

/** Where one node more takes the step. The playbook can end there, before that node works with the others. */
function after(turn: Turn, service: Service, moment: Moment, unreachable: NodeSet): readonly Moment[] {
  const { each, todo } = turn;
  const { step, from } = each;
  const { written } = moment;
  const reachable = { ...moment, running: without(moment.running, unreachable) };
  if (step.action === "copy") {
    const copied = (written & from) === none ? written : written | todo;
    return [{ ...moment, running: without(moment.running, from), filled: moment.filled | todo, written: copied }];
  }
  const next = indexesOf(todo).map((node) => changed(moment, each, node));
  // Who works has all writes.
  return workingBefore(turn, service, reachable).flatMap((working) =>
    next.map((one) => ({ ...one, written: written === none ? none : written | working })),
  );
}

/** The smallest sets of nodes that can work when the playbook begins with a step. */
function workingBefore(turn: Turn, service: Service, state: State): readonly NodeSet[] {
  if (isAllowed(turn, none)) return [none];
  return smallestOf(service.groups(state).filter((working) => isAllowed(turn, working)));
}

/** See `turn` in rollout.py. If a node doesn't work, a restart may help, but it can't help to change who votes. */
function isAllowed({ each: { step, needed }, todo }: Turn, working: NodeSet): boolean {
  const there = needed & (step.isWhole ? working : working | todo);
  const isEnough = indexesOf(todo).every((node) => sizeOf(without(there, only(node))) >= step.needs.count);
  return isEnough || (working === none && !step.isWhole);
}

function changed<Some extends State>(state: Some, { step, configuration }: SimulatedStep, node: number): Some {
  const isStop = step.action === "stop";
  return {
    ...state,
    configurations: state.configurations.with(node, isStop ? nothing : configuration),
    running: isStop ? without(state.running, only(node)) : state.running | only(node),
  };
}

/** Why the playbook doesn't go on, or clients have to wait, though all machines are there. */
function stuckAt(steps: readonly SimulatedStep[], service: Service, state: State): readonly string[] {
  const turn = turnAt(steps, state, none);
  if (turn === undefined || turn.each.step.action === "copy" || joinedIn(service, state).length > 0) return [];
  const { each, todo } = turn;
  const { step } = each;
  const text = stepText(step);
  const found = service.working(state);
  const allowed = (found.length === 0 ? [none] : found).filter((working) => isAllowed(turn, working));
  if (allowed.length === 0) return [`the playbook refuses "${text}"`];
  return allowed.flatMap((working) => {
    const broken = without(todo, working);
    const isTogether = step.wait !== "each" || (working === none && step.action === "restart");
    if (isTogether) {
      const next = indexesOf(todo).reduce((all, node) => changed(all, each, node), state);
      const isOver = step.wait === "later" || areIn(todo, service.working(next));
      return isOver ? [] : [`they don't work after "${text}"`];
    }
    return indexesOf(broken === none ? todo : broken).flatMap((node) => {
      const meanwhile = { ...state, running: without(state.running, only(node)) };
      const isInterrupted = has(working, node) && service.working(meanwhile).length === 0;
      const problems = isInterrupted && !text.includes("clients wait") ? [`clients wait during "${text}"`] : [];
      const next = changed(state, each, node);
      if (step.action !== "stop" && !areIn(only(node), service.working(next, only(node))))
        problems.push(`one doesn't work after "${text}"`);
      return problems;
    });
  });
}

/** Whether they work, no matter who leads. */
function areIn(nodes: NodeSet, found: readonly NodeSet[]): boolean {
  return found.length > 0 && found.every((working) => contains(working, nodes));
}
