// A model of voters that take a plan's steps while a client makes one write, which step-search.ts explores.
//
// The model tracks which nodes are certain to have the write. A node only receives it where ZooKeeper, Mesos or a health check
// guarantees that, so slow followers, crashes and partitions need no transitions: any quorum may serve in any state.
//
// It assumes that disks keep their data, that a removed node stays stopped, and that the executor follows the steps and enforces
// their `needs`. It has no observers, reruns or reverts. `Masters` in mesos.py lists the tests behind the rules for masters.
import { majority } from "../../src/compiler/model/voters.ts";
import type { Step } from "../../src/operations/plan/steps/step.ts";
import type { ClusterChange } from "./changes.ts";

/** A set of nodes, as the bits of an integer. A single node is a set with one bit. */
type Nodes = number;

const none: Nodes = 0;

export interface State {
  /** The index of the current step. After the last step, it is the number of steps. */
  readonly index: number;
  /** The nodes that have taken the current step. */
  readonly done: Nodes;
  /** The node that has passed the gate, but hasn't changed yet. */
  readonly permitted: Nodes;
  /** The nodes that have the write. There are none until it is acknowledged. */
  readonly holders: Nodes;
  /** The nodes that this step has started since the write. Their health checks therefore follow the write. */
  readonly unchecked: Nodes;
}

interface Settings {
  /** The server list. Masters ignore it. */
  readonly voters: Nodes;
  readonly quorum: number;
}

/** The settings of each running node. */
type Running = ReadonlyMap<Nodes, Settings>;

const actions: readonly Step["action"][] = ["start", "restart", "extend", "stop", "copy", "yield"];

export class StepModel {
  readonly beginning: State = { index: 0, done: none, permitted: none, holders: none, unchecked: none };
  private readonly change: ClusterChange;
  private readonly steps: readonly Step[];
  private readonly names: readonly string[];
  private readonly hasMasters: boolean;
  private readonly serverIds = new Map<Nodes, string>();
  private readonly knownQuorums = new Map<string, readonly Nodes[]>();

  constructor(change: ClusterChange, steps: readonly Step[]) {
    const unknown = steps.find(({ action, becomes }) => !actions.includes(action) || becomes !== undefined);
    if (unknown !== undefined) throw new Error(`${change.name}: the model has no rule for this ${unknown.action} step`);
    this.change = change;
    this.steps = steps;
    this.names = [...new Set([...change.old, ...change.now])];
    this.hasMasters = change.service === "mesos-master";
    for (const name of this.hasMasters ? [] : this.names) this.serverIds.set(this.setOf([name]), idOf(name, change));
  }

  /**
   * The beginnings with a write that precedes the change. An earlier change only ensures that each quorum has a holder. Among an
   * even number of voters, that takes one node fewer than a write does.
   */
  inheritedWrites(): readonly State[] {
    const { old } = this.change;
    const fewest = old.length - majority(old.length) + 1;
    return subsetsOf(this.setOf(old), fewest).map((holders) => ({ ...this.beginning, holders }));
  }

  successors(state: State): readonly State[] {
    const writes = isWritten(state) ? [] : this.quorums(state).map((holders) => ({ ...state, holders }));
    return [...writes, ...this.progress(state)];
  }

  /** Whether the client has made its write, and the last step has left exactly the new voters, with their final settings. */
  isFinal(state: State): boolean {
    if (state.index < this.steps.length || !isWritten(state)) return false;
    const final = this.settingsOf(this.change.now);
    const running = this.running(state);
    const isCurrent = ({ voters, quorum }: Settings): boolean =>
      quorum === final.quorum && (this.hasMasters || voters === final.voters);
    return union(running.keys()) === final.voters && [...running.values()].every(isCurrent);
  }

  /** Describes a quorum that could serve without the write. Undefined if there is none. */
  lossIn(state: State): string | undefined {
    const quorum = isWritten(state) ? this.quorums(state).find((each) => (each & state.holders) === none) : undefined;
    if (quorum === undefined) return undefined;
    const steps = this.steps.map(({ action, nodes }) => `${action} ${nodes.join("+")}`).join(", ");
    const moment = state.index < this.steps.length ? `in step ${state.index + 1}` : "at the end";
    return `${this.print(quorum)} can serve without the write on ${this.print(state.holders)}, ${moment} of: ${steps}`;
  }

  /** The nodes of a step take their turns in any order, which includes the order with the leader last. */
  private progress(state: State): readonly State[] {
    const step = this.steps[state.index];
    if (step === undefined) return [];
    if (step.action === "yield") return this.elect(state, step).map((each) => this.endStep(each));
    if (state.permitted !== none) return this.takeTurn(state, step);
    const waiting = this.setOf(step.nodes) & ~state.done;
    if (waiting === none) return [this.endStep(state)];
    return membersOf(waiting).flatMap((node) => this.passGate(state, step, node));
  }

  /** Any nodes that satisfy `needs` may be the healthy ones. In a rolling step, the previous nodes must be healthy too. */
  private passGate(state: State, step: Step, node: Nodes): readonly State[] {
    // Nodes that change together pass the gate once, and only a membership change checks their peers.
    const checksPeers = step.wait !== "together" || (step.isWhole && state.done === none);
    const peers = this.setOf(step.needs.of) & ~node;
    const previous = step.wait === "each" && awaitsHealth(step) ? state.done : none;
    return subsetsOf(peers, checksPeers ? step.needs.count : 0).map((healthy) => ({
      ...this.checkHealth(state, healthy | previous),
      permitted: node,
    }));
  }

  private takeTurn(state: State, step: Step): readonly State[] {
    const node = state.permitted;
    const next = { ...state, done: state.done | node, permitted: none };
    if (!isWritten(state)) return [next];
    if (!this.hasMasters) return [awaitsHealth(step) ? { ...next, unchecked: state.unchecked | node } : next];
    return this.logSources(state, step).map((sources) => (sources & state.holders ? receive(next, node) : next));
  }

  /** The sets of masters whose log the permitted master may copy before it votes. With an empty set, it copies nothing. */
  private logSources(state: State, step: Step): readonly Nodes[] {
    if (step.action === "copy") return [this.sourceOf(step)];
    const { quorum } = this.settingsIn(step);
    // Empty masters can start a new log if they start together, or if one of them is a quorum.
    if (step.action !== "start" || step.wait !== "each" || quorum === 1) return [none];
    return subsetsOf(union(this.running(state).keys()), quorum);
  }

  /**
   * A new leading master writes the registry to a quorum again. Only a `yield` that waits for the new leader guarantees an
   * election, and only if it includes every master that could lead. The `yield` of a server changes neither settings nor data.
   */
  private elect(state: State, step: Step): readonly State[] {
    const includesLeader = (union(this.running(state).keys()) & ~this.setOf(step.nodes)) === none;
    if (!this.hasMasters || step.wait === "later" || !includesLeader) return [state];
    return this.quorums(state).map((quorum) => receive(state, quorum));
  }

  private endStep(state: State): State {
    return { ...this.beginning, index: state.index + 1, holders: this.checkHealth(state, state.unchecked).holders };
  }

  /** A server's health check is a transaction, so a healthy server has caught up. A healthy master can stay behind. */
  private checkHealth(state: State, nodes: Nodes): State {
    return this.hasMasters ? state : receive(state, nodes);
  }

  /** The smallest sets of nodes that could elect a leader and acknowledge a write. The leader's settings decide. */
  private quorums(state: State): readonly Nodes[] {
    const key = `${state.index} ${state.done}`;
    let quorums = this.knownQuorums.get(key);
    if (quorums === undefined) {
      const running = this.running(state);
      quorums = [...new Set([...running].flatMap(([leader, own]) => this.quorumsOf(leader, own, running)))];
      this.knownQuorums.set(key, quorums);
    }
    return quorums;
  }

  /**
   * A master accepts any master's vote. A server only follows a leader whose address is in its list. The leader counts each ID in
   * its own list once, whichever host has that ID.
   */
  private quorumsOf(leader: Nodes, own: Settings, running: Running): readonly Nodes[] {
    const candidates = (followers: Nodes): readonly Nodes[] =>
      subsetsOf(followers & ~leader, own.quorum - 1).map((chosen) => chosen | leader);
    if (this.hasMasters) return candidates(union(running.keys()));
    const listed = this.idsOf(own.voters);
    const followers = [...running]
      .filter(([node, { voters }]) => (voters & leader) !== none && listed.has(this.serverIds.get(node)))
      .map(([node]) => node);
    return candidates(union(followers)).filter((quorum) => this.idsOf(quorum).size === own.quorum);
  }

  private running({ index, done }: State): Running {
    const old = this.settingsOf(this.change.old);
    const running = new Map(membersOf(old.voters).map((node) => [node, old]));
    for (const [position, step] of this.steps.slice(0, index + 1).entries()) {
      for (const node of membersOf(position < index ? this.setOf(step.nodes) : done)) {
        if (step.action === "stop") running.delete(node);
        else if (step.action === "copy") running.delete(this.sourceOf(step));
        else if (step.action === "extend") running.set(node, this.extended(running.get(node), step));
        else if (step.action !== "yield") running.set(node, this.settingsIn(step));
      }
    }
    return running;
  }

  private settingsIn({ phase }: Step): Settings {
    const settings = this.settingsOf(phase?.voters ?? this.change.now);
    return { ...settings, quorum: Number(phase?.settings["quorum"] ?? settings.quorum) };
  }

  private settingsOf(voters: readonly string[]): Settings {
    return { voters: this.setOf(voters), quorum: majority(voters.length) };
  }

  /** An `extend` adds its line to the server's deployed list, instead of deploying the list of the phase. */
  private extended(deployed: Settings | undefined, { line = "" }: Step): Settings {
    const added = this.change.now.find((name) => line.startsWith(`server.${idOf(name, this.change)}=`));
    if (deployed === undefined || added === undefined) throw new Error(`${this.change.name}: can't add "${line}"`);
    return this.settingsOf(this.namesOf(deployed.voters | this.setOf([added])));
  }

  private sourceOf({ from = "" }: Step): Nodes {
    return this.setOf([from]);
  }

  private idsOf(nodes: Nodes): ReadonlySet<string | undefined> {
    return new Set(membersOf(nodes).map((node) => this.serverIds.get(node)));
  }

  private setOf(names: readonly string[]): Nodes {
    const unknown = names.find((name) => !this.names.includes(name));
    if (unknown !== undefined) throw new Error(`${this.change.name}: "${unknown}" is not a voter`);
    return union(names.map((name) => 1 << this.names.indexOf(name)));
  }

  private namesOf(nodes: Nodes): readonly string[] {
    return this.names.filter((_, position) => (nodes >> position) & 1);
  }

  private print(nodes: Nodes): string {
    return this.namesOf(nodes).join("+");
  }
}

function isWritten({ holders }: State): boolean {
  return holders !== none;
}

/** The nodes receive the write, if the client has made it. */
function receive(state: State, nodes: Nodes): State {
  return isWritten(state) ? { ...state, holders: state.holders | nodes, unchecked: state.unchecked & ~nodes } : state;
}

/** Whether each node must become healthy before the step ends. */
function awaitsHealth({ action, wait }: Step): boolean {
  return (action === "start" || action === "restart") && wait !== "later";
}

/** Reads `ids` in the cluster files. A server that is in both files has the same ID in both. */
function idOf(name: string, { before, after }: ClusterChange): string {
  const id = new RegExp(`\\b${name}: (\\d+)`).exec(before + after)?.[1];
  if (id === undefined) throw new Error(`${name} has no server ID`);
  return id;
}

function union(sets: Iterable<Nodes>): Nodes {
  return [...sets].reduce((all, each) => all | each, none);
}

function membersOf(nodes: Nodes): readonly Nodes[] {
  const lowest = nodes & -nodes;
  return nodes === none ? [] : [lowest, ...membersOf(nodes & ~lowest)];
}

function subsetsOf(nodes: Nodes, size: number): readonly Nodes[] {
  if (size === 0) return [none];
  if (nodes === none) return [];
  const lowest = nodes & -nodes;
  const rest = nodes & ~lowest;
  return [...subsetsOf(rest, size - 1).map((subset) => subset | lowest), ...subsetsOf(rest, size)];
}
