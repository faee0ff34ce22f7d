// The lines of JSON that mesosc exchanges with the executor (src/runtime/adapters/ssh).
// `npm run generate` derives the executor's types from these.
//
// A run goes from `start` to `end`. One process serves any number of runs in sequence, and exits when its input is closed.

export type ToExecutor = StartMessage | ReplyMessage | InterruptMessage;
export type FromExecutor = RunRequest | UploadRequest | ExecutorEvent;
export type ExecutorEvent = ReviewEvent | ActionEvent | EndEvent;

export interface StartMessage {
  readonly type: "start";
  /** The directory with plan.json. The state file is beside it. */
  readonly project: string;
  readonly operation: "rollout" | "restore" | "maintenance";
  readonly maintenance?: Maintenance;
  /** The `approval` of a review. Without one, the run is a review: it takes no lock, and changes no host. */
  readonly approval?: string;
  /** No prompt lies between the review and this run, so the review's preflight results still apply. */
  readonly followsReview?: boolean;
  /**
   * Whether the operator has already allowed downtime; by default, true. Every full restart then lists the consent to downtime.
   * If false, that consent isn't required for a service that is already down, but the run stops if it has recovered.
   */
  readonly allowsDowntime?: boolean;
  /** How many hosts run a task at the same time. */
  readonly parallel: number;
  /** The nodes that may change; by default, all. */
  readonly nodes?: readonly string[];
  /** The playbook's variables without the prefix `mesosc_`. Install commands are named `install.SERVICE`. */
  readonly variables: Readonly<Record<string, string>>;
}

/** What `mesosc restart`, `stop` or `start` requests. */
export interface Maintenance {
  readonly command: "restart" | "stop" | "start";
  /** It applies to the members of these groups on these nodes. */
  readonly groups: readonly string[];
  readonly nodes: readonly string[];
  /**
   * The operands and the --node values, sorted: `["m1", "zookeeper"]`. They identify a restart to resume, even if nodes change.
   */
  readonly selection: readonly string[];
  /** The shell command of --run, which each host runs before its restart, or "". */
  readonly run: string;
  readonly reboots: boolean;
  /** Ignores the progress of an unfinished restart. */
  readonly isFresh: boolean;
  readonly reason: string;
}

/** Ends the run after the current action, or after the current downtime. A rollback that is due still runs. */
export interface InterruptMessage {
  readonly type: "interrupt";
}

interface HostRequest {
  readonly id: number;
  /** For messages: a node's name, a departed host's former name, or else its address. */
  readonly host: string;
  readonly address: string;
  /** The deadline, which mesosc enforces. */
  readonly seconds: number;
}

/** Runs `bash -s` as root. Requests overlap, and each gets one reply. Both can contain secrets. */
export interface RunRequest extends HostRequest {
  readonly type: "run";
  /** The parts of the standard input, which are concatenated. */
  readonly input: readonly RunInput[];
  /** It may run twice, even at the same time. */
  readonly isRepeatable: boolean;
}

export interface RunInput {
  /** A `file` is a script that many commands contain, and that never changes. Its `value` is its path instead of its content. */
  readonly kind: "base64" | "file";
  readonly value: string;
}

/** Copies a file to the host. The `stdout` of the reply is the path of the copy, which the executor removes. */
export interface UploadRequest extends HostRequest {
  readonly type: "upload";
  readonly file: string;
}

export interface ReplyMessage {
  readonly type: "reply";
  readonly id: number;
  /** Why the connection failed, or that the deadline passed. The other fields are then omitted. */
  readonly failure?: string;
  readonly status?: number;
  readonly stdout?: string;
  readonly stderr?: string;
}

/** Everything that the run will do. A run that is refused can end without this event. */
export interface ReviewEvent {
  readonly type: "review";
  /** How many hosts were read. */
  readonly hosts: number;
  readonly unreachable: readonly string[];
  /** The hosts that have left the cluster file are identified by address. Sentences use these names for them. */
  readonly formerNames: Readonly<Record<string, string>>;
  /** A line for each service. */
  readonly health: readonly string[];
  /** Who deployed last, and when; "" if no host has recorded that. */
  readonly lastChange: string;
  /** In order. Empty if there are no changes. */
  readonly steps: readonly ReviewStep[];
  readonly drift: readonly Drift[];
  /** What the declared clients have to change. */
  readonly clients: readonly string[];
  readonly warnings: readonly string[];
  /** The caller must obtain these before it passes `approval` on. */
  readonly consents: readonly Consent[];
  /**
   * How to refer to each step of `mesosc plan`, in the plan's order. The review only numbers the steps that remain, so if the
   * first of two is complete, this is `["the rollout", "step 1"]`.
   */
  readonly citations: readonly string[];
  /** A digest of the steps and of what they overwrite. The next run only changes hosts if it gets the same digest. */
  readonly approval: string;
}

export interface ReviewStep {
  /** From 1. */
  readonly number: number;
  // `open` is the change of a firewall that admits new connections before the services' steps.
  /** Such as `restart`, `backup` or `open`. */
  readonly action: string;
  /** A service, or a bundle of node-level files. */
  readonly subject: string;
  readonly hosts: readonly string[];
  /** The whole sentence: `zookeeper: rolling restart of z[1..3], leader last`. */
  readonly text: string;
  /** For node-level files, which need no restart: the sentence's main part, such as `update on z1 and z2`. Otherwise, "". */
  readonly brief: string;
  /** Further effects of the step, such as an install command. */
  readonly details: readonly string[];
}

/** A manual change that the steps overwrite. It contains no secrets. */
export interface Drift {
  readonly hosts: readonly string[];
  readonly subject: string;
  readonly file: string;
  /** From the host's value to the new one: `-Xmx4g → -Xmx1024m`, `maxClientCnxns 500 → unset`, or `missing`. */
  readonly change: string;
}

export interface Consent {
  readonly kind: "downtime" | "data-loss" | "revert";
  readonly reason: string;
  /** For `data-loss` in a rollout: the name that the operator has to give. */
  readonly name?: string;
}

/** The progress of an action. `started` precedes `done` or `failed` with the same `phase`, `step` and `host`. */
export interface ActionEvent {
  readonly type: "action";
  readonly state: "started" | "waiting" | "done" | "failed";
  /** `verify` is a health check of the cluster. */
  readonly phase: "step" | "verify" | "rollback";
  /** The `number` of the step that is taken, verified or rolled back; 0 for other health checks. */
  readonly step: number;
  readonly subject: string;
  /** "" for `verify`. */
  readonly host: string;
  /** "" if a finished action has nothing to report. */
  readonly text: string;
  /** Further messages from the host. */
  readonly details: readonly string[];
}

export interface EndEvent {
  readonly type: "end";
  /**
   * `finished` includes a review that found no obstacle. `paused`: steps remain for a later run. `refused`: no step began.
   * `outdated`: no step began, because the hosts have changed since the review.
   */
  readonly outcome: "finished" | "paused" | "interrupted" | "refused" | "outdated" | "failed";
  /** Lines for the operator: the cause of a failure, what was done, the state of the cluster, and warnings. */
  readonly summary: readonly string[];
  /** The lines of the summary that say why the run has failed. */
  readonly causes: readonly string[];
  /** The lines of the summary that only repeat the plan or the `action` events. The text output omits them. */
  readonly repeated: readonly string[];
  /** Lines that name the backups from before this change, and how to restore them. */
  readonly backups?: readonly string[];
  /** A line for each service, if the cluster was read after a failure, an interruption or a maintenance. */
  readonly health: readonly string[];
  /** What the operator has to do after a failure, or "". */
  readonly next: string;
  /** The questions whose answers would let the run continue. */
  readonly decisions: readonly Decision[];
  /** Set if the run was refused, and variables can remove all obstacles that the gathered facts show. */
  readonly needs?: Needs;
  /** Set if a service didn't become healthy, or didn't stay healthy. */
  readonly logged?: LoggedErrors;
  /** Unless it is empty: the checkout lacks the hosts' last change, which this text describes. */
  readonly stale?: string;
}

export interface Needs {
  /** Begins the sentence that names the next command: `if you agree to all of the above`. */
  readonly condition: string;
  // For example, `down=z2` can be followed by `down=z2,z3`, which supersedes it.
  /** All of them are required. A later value of a variable includes the earlier one. */
  readonly decisions: readonly Decision[];
  /** The consents of the plan that the decisions lead to. */
  readonly consents: readonly Consent[];
}

export interface LoggedErrors {
  readonly host: string;
  readonly service: string;
  /** The first errors in its log since the run has started it. */
  readonly lines: readonly string[];
  /** The command that shows the log on the host. */
  readonly command: string;
}

export interface Decision {
  readonly question: string;
  /** A key of `variables`. */
  readonly variable: string;
  readonly value: string;
}
