// A step of a plan: an action on a set of nodes, with its preconditions and postconditions.
import type { Version } from "../../../compiler/catalog/version.ts";
import type { Predecessor } from "../../../compiler/record/record.ts";
import type { RolloutFacts } from "../../../compiler/targets/target.ts";
import type { ClientChange } from "../clients/client-change.ts";
import type { AbandonedData } from "../changes/abandoned-data.ts";
import type { Product } from "../changes/planned-change.ts";
import type { FinalSettings, Phase, RotationStage } from "../strategy/phase.ts";

export interface Step {
  /**
   * `copy`: the only existing member stops, and its state is copied to the nodes. `pause`: the nodes stop until the next step.
   * `replace`: agents are drained, and then started as new agents. `backup`: running servers save their data.
   * `open`: firewalls admit the new connections too. `close`: they admit only those. `install`: hosts get missing software.
   * `extend`: a leaving server restarts with one more voter in its list. `yield`: the node that leads restarts.
   */
  readonly action:
    | "start"
    | "copy"
    | "restart"
    | "replace"
    | "pause"
    | "stop"
    | "backup"
    | "open"
    | "close"
    | "install"
    | "extend"
    | "yield";
  /**
   * `each`: each node must be healthy before the next one follows. `together`: the nodes need each other to become healthy.
   * `later`: the nodes become healthy during the next step.
   */
  readonly wait: "each" | "together" | "later";
  readonly service: string;
  /** See `groupOf`. */
  readonly group: string;
  readonly nodes: readonly string[];
  /** Before a node stops, `count` other nodes from `of` must be healthy. */
  readonly needs: { readonly of: readonly string[]; readonly count: number };
  /** Whether all nodes must be reachable, as in a membership change. Otherwise, a node that is down gets its files later. */
  readonly isWhole: boolean;
  /** The step opens ports by turning the firewall off on all its nodes. */
  readonly removesFirewall?: boolean;
  /** The step that opens ports also loads a new rule for dynamic ports into an existing table. */
  readonly restrictsDynamicPorts?: boolean;
  /** The versions to install on the nodes first. */
  readonly installs: readonly Version[];
  /** What `install = true` installs in this step, where it is missing. Empty if an earlier step has provided `installs`. */
  readonly software?: readonly string[];
  /** For `copy`: the only existing member. */
  readonly from?: string | undefined;
  /** For a `restart` that promotes or demotes servers: their new role. They keep their data. */
  readonly becomes?: "voter" | "observer";
  /** For a `restart` that needs the votes of the servers that the previous step starts: the old servers with their IDs. */
  readonly replaced?: readonly string[] | undefined;
  /** For `extend`: the `server.N=…` to add. */
  readonly line?: string | undefined;
  /** For a `restart` that needs the vote of a leaving server: its node. */
  readonly retained?: string | undefined;
  /** For the `yield` of masters: their quorum, with which the next leader writes the registry again. */
  readonly quorum?: number;
  /** For the text in a rollout, which has read the hosts, and has a different sentence for a full restart. */
  readonly omitsFallback?: boolean;
  /** Whether an election could fail until all other nodes have taken the step. */
  readonly keepsLeader?: boolean;
  /** Why the replacement of a server needs this full restart. */
  readonly cause?: string | undefined;
  /** The interim settings that apply until the next step for these services. */
  readonly phase: Phase | undefined;
  /** The changes that the last restart applies, after the phases. */
  readonly final: FinalSettings | undefined;
  /** The step's part in a CA rotation. */
  readonly rotation?: RotationStage | undefined;
  /** The product to install, if the daemon has no package of its own. */
  readonly product: Product | undefined;
  /** The options whose directories change, which requires copying the state. */
  readonly moves: readonly string[];
  /** Set if the rollout stops after this step until the clients are updated. Describes what the clients can do now. */
  readonly awaitsClients?: string;
  /** Set if the clients must be updated before this step, and no earlier step stops for them. Describes what they can do now. */
  readonly presumesClients?: string;
  /** The changes to declared clients that belong in the stop after this step. */
  readonly clientChanges?: readonly ClientChange[];
  /** The other services that this step interrupts. The step is complete only when they are healthy again. */
  readonly interrupts?: readonly Dependent[];
  /** Whether the step leaves some members of its role running, one of which may be the leader. */
  readonly maySpareLeader?: boolean;
  /** The predecessors that this step stops and disables, each at its node's turn. */
  readonly handovers?: readonly Handover[];
  /** For `backup`. Undefined if the deployed state is unknown. */
  readonly purpose?: BackupPurpose | undefined;
  /** For a `stop` after which no member has the data, and for the `backup` before it. */
  readonly abandons?: AbandonedData;
  /** Whether each master's replicated log is backed up while the step has stopped that master. */
  readonly savesLogs?: true;
  readonly rollout: RolloutFacts;
}

/** A step that affects no service, so that all its nodes take it at once. */
export function nodeLevelStep(action: Step["action"], service: string, nodes: Step["nodes"]): Omit<Step, "rollout"> {
  return {
    action,
    wait: "together",
    service,
    group: "",
    nodes,
    needs: { of: [], count: 0 },
    isWhole: false,
    installs: [],
    phase: undefined,
    final: undefined,
    product: undefined,
    moves: [],
  };
}

/** A change that can damage stored data. The names are the reasons in the archives' metadata. */
export type Risk = "upgrade" | "data-move" | "membership";

export interface BackupPurpose {
  readonly risk: Risk;
  /** The service that changes: the ensemble's own, or one that keeps its state there. */
  readonly service: string;
}

export interface Handover {
  readonly node: string;
  readonly predecessor: Predecessor;
}

export interface Dependent {
  readonly role: string;
  readonly service: string;
  /** See `InterruptionFacts`. */
  readonly effect: string;
  readonly onlyByDowntime: boolean;
  readonly onlyByLeader: boolean;
}

/** A manual action outside the cluster file, such as reconfiguring clients. */
export interface ManualAction {
  readonly service: string;
  /** `clients of the API need the new port`. */
  readonly text: string;
}

export interface TimedAction extends ManualAction {
  /** The step that the action has to precede, from 1. */
  readonly before?: number;
}

/** The timing of a manual action in a pause for clients. Undefined unless the rollout pauses before the group's last step. */
export function describePause(group: string, steps: readonly Step[]): string | undefined {
  const last = steps.findLastIndex((step) => step.group === group);
  const pauses = steps.some(({ awaitsClients }, index) => awaitsClients !== undefined && index < last);
  return pauses ? "when the rollout pauses" : undefined;
}
