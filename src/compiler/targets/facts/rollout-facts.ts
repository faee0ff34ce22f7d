// How a change is rolled out to a daemon in a running cluster: `rollout` in a manifest.
import type { Conditional, OptionCondition } from "../../catalog/condition.ts";
import type { SingleLine, NonEmpty, OptionName, Sources } from "../../catalog/data-types.ts";
import type { VersionRange, Version } from "../../catalog/version.ts";
import type { HealthFacts } from "./health-facts.ts";
import type { FileName } from "./manifest-strings.ts";

/** How `mesosc plan` rolls out a change to the services of a daemon. */
export interface RolloutFacts {
  /** `leader-last`: a rolling restart that ends with the leader. `batches`: several services at a time. */
  readonly restart: "leader-last" | "batches";
  /** Describes when the next service can restart: `it answers /ping`. */
  readonly until: SingleLine;
  /**
   * How long restarted services have to stay healthy before a step is done.
   * @asType integer
   * @minimum 0
   */
  readonly stableSeconds?: number;
  /** Whether added services start before or after the others restart. */
  readonly added: "first" | "last";
  /** Whether removed services stop before or after the others restart. */
  readonly removed: "first" | "last";
  /**
   * Versions in which a new server that reuses an ID can join only after the others are configured with its address.
   */
  readonly late?: VersionRange;
  /**
   * The versions in which a new server can vote with the ID of a removed one while the others restart with its address, `unless`
   * this option is set.
   */
  readonly succession?: { readonly versions: readonly VersionRange[]; readonly unless?: string };
  /**
   * State that must be copied from a single service to new ones, because they would outvote it: a subdirectory of the
   * option `in`. It is copied while all services are stopped, and then they start together.
   */
  readonly handover?: {
    readonly in: OptionName;
    readonly directory: SingleLine;
    readonly sources?: readonly SingleLine[];
  };
  /**
   * The data in each option of `stateDirectories`, which is moved when the option changes. Defaults to the entire
   * directory.
   */
  readonly data?: Readonly<Record<string, DataFacts>>;
  /** The oldest version whose stored state a version can read. The last matching entry applies. */
  readonly readsStateSince?: readonly { readonly since: Version; readonly oldest: Version }[];
  /** The backups that a service can't start from. `mesosc restore` reports the first entry that applies. */
  readonly unreadableBackups?: NonEmpty<UnreadableBackupFacts>;
  /** The option with the ZooKeeper path at which the services discover each other to elect a leader. */
  readonly meetAt?: OptionName;
  /** The effect of a restart: `tasks keep running`. */
  readonly meanwhile?: SingleLine;
  /** The other roles whose restart interrupts this daemon. */
  readonly interruptedBy?: NonEmpty<InterruptionFacts>;
  /** What a restore of the ensemble that it uses, and its own restart afterwards, mean for its tasks. */
  readonly afterRestore?: SingleLine;
  readonly downtime?: DowntimeFacts;
  /**
   * The default of `restart_delay` in seconds, for a daemon that should return soon, but not spin if it keeps failing.
   * @asType integer
   * @minimum 1
   */
  readonly restartDelay?: number;
  /** The services are Mesos agents: the masters drain them before they are removed or replaced. */
  readonly drained?: boolean;
  /**
   * The file, in the directory of the option `in`, that stores the service's identity. Without it, the service starts
   * as a new one.
   */
  readonly identity?: { readonly in: OptionName; readonly file: SingleLine; readonly sources?: readonly SingleLine[] };
  readonly outside?: readonly ExternalChangeFacts[];
  readonly access?: AccessFacts;
  /** Other software that must be installed on the host. */
  readonly needs?: NonEmpty<PrerequisiteFacts>;
  /** A file that the daemon modifies at runtime, or the template of that file. */
  readonly rewrites?: Conditional & { readonly file: SingleLine };
  readonly health?: HealthFacts;
}

export interface InterruptionFacts extends Conditional {
  readonly role: "ensemble" | "masters" | "agents";
  /** The effect and its cause: `it exits when its ZooKeeper connection drops`. */
  readonly effect: SingleLine;
  /** A rolling restart of that role is harmless. */
  readonly onlyByDowntime?: true;
  /** Stopping a member of that role is harmless unless it is the leader, or the role loses its quorum. */
  readonly onlyByLeader?: true;
  readonly sources?: Sources;
}

/** How long a service can be down before its tasks are killed. */
export interface DowntimeFacts {
  /**
   * A generous estimate of one restart. A limit has to allow for two, because a rollback may follow.
   * @asType integer
   * @minimum 1
   */
  readonly restartSeconds: number;
  readonly limits: NonEmpty<DowntimeLimitFacts>;
  /**
   * Options with the maximum random delay before the service registers. It responds to the masters during that delay.
   */
  readonly backoff?: NonEmpty<OptionName>;
  readonly sources?: Sources;
}

export interface DowntimeLimitFacts {
  /** The role that has the options, if it isn't this one. */
  readonly of?: "masters";
  /** An option with a duration, by its names in different versions. */
  readonly timeout: NonEmpty<SingleLine>;
  /** An option that multiplies the duration, by its names in different versions. */
  readonly times?: NonEmpty<SingleLine>;
  /**
   * The limit in versions that have no such option.
   * @asType integer
   * @minimum 1
   */
  readonly seconds?: number;
  /** The limit applies only until the service responds on its port. */
  readonly whileSilent?: true;
}

/** Software that some versions require on their host, and its oldest compatible version: `libmesos 1.5.0`. */
export interface PrerequisiteFacts extends Conditional {
  readonly program: SingleLine;
  readonly release: Version;
  /** The daemon whose packages include this software: `mesos`. */
  readonly comesWith?: SingleLine;
  readonly sources: Sources;
}

/** Data that a service must not start without. The conditions define when the daemon uses it. */
export interface DataFacts extends Conditional {
  /** A subdirectory of the option's directory. */
  readonly directory: FileName;
  /** Shell globs, without spaces, for the file names in that directory. */
  readonly files: NonEmpty<FileName>;
  /** The option that applies if this one isn't set. */
  readonly unset?: OptionName;
  readonly sources?: readonly SingleLine[];
}

/** A kind of backup. The versions and conditions select the services that can't read it. */
export interface UnreadableBackupFacts extends Conditional {
  /** The versions that took the backup. */
  readonly takenBy?: VersionRange;
  /**
   * `none` for a backup without a snapshot. Otherwise, regular expressions for the name of a snapshot, and for its last
   * bytes in hexadecimal.
   */
  readonly snapshot?: "none" | { readonly name?: SingleLine; readonly end?: SingleLine };
  /** What is wrong. Here and in `help`, `{version}` is the version that took the backup. */
  readonly problem: SingleLine;
  /** What to do. */
  readonly help: SingleLine;
  readonly sources: Sources;
}

/** The options and variables that affect declared clients, in addition to the ports and the TLS settings in `health`. */
export interface AccessFacts {
  /** The passwords that the service accepts. In each list of settings, the first one that is set applies. */
  readonly credentials?: NonEmpty<SingleLine>;
  /** The service's own certificate. */
  readonly certificate?: NonEmpty<SingleLine>;
  /** The CAs of client certificates. */
  readonly truststore?: NonEmpty<SingleLine>;
  /** Clients need credentials if one of these conditions matches. Only `option` and `is` are evaluated. */
  readonly requiresCredentials?: NonEmpty<OptionCondition>;
  /** The same for client certificates. */
  readonly requiresCertificate?: NonEmpty<OptionCondition>;
  /** The listen address of the TLS port, if it has its own. */
  readonly tlsAddress?: OptionName;
  /** The boolean option that makes the plaintext port accept TLS too. */
  readonly unifiedPort?: OptionName;
  /** The size limit of a message. */
  readonly maxBuffer?: OptionName;
  /** The options and service limits whose values appear in alert rules. */
  readonly alertSettings?: NonEmpty<SingleLine>;
  /** The files that change when the CA of `tls = true` is replaced. */
  readonly stores?: NonEmpty<StoreFacts>;
}

/** The options or variables with the PEM files for one kind of connection. */
export interface StoreFacts {
  readonly certificate: SingleLine;
  /** If the certificate's file doesn't have the key. */
  readonly key?: SingleLine;
  /** Other settings that describe the key, such as its format and its password. */
  readonly related?: NonEmpty<SingleLine>;
  readonly truststore: SingleLine;
  /** Whether the cluster's own services verify the certificate. */
  readonly peers?: true;
  /** Whether the daemon reads only one CA with each subject from the truststore. */
  readonly bySubject?: true;
  /** The manual action that a new CA requires. `{directory}` is replaced with the certificate directory. */
  readonly outside?: SingleLine;
}

/** A manual change that is required in software outside the cluster file. */
export interface ExternalChangeFacts {
  /**
   * The change is required if one of these options changes. `server.*` is the set of server hosts, `removed` is a
   * service that is removed from a node, `ended` is one that is removed from all nodes, and `promoted` is an observer
   * that becomes a voter.
   */
  readonly after: NonEmpty<SingleLine>;
  /** The change is required only if the option's number decreases, whether it is a setting, a system property or the default. */
  readonly lowered?: true;
  /** The change is not required if one of these options also changes. */
  readonly unless?: NonEmpty<SingleLine>;
  /** For `release`: the change is required by an upgrade from an older version to this one or later. */
  readonly since?: Version;
  /** For `release`: the change is not required by an upgrade to a version after this one. */
  readonly until?: Version;
  /** A condition on the service after the change. */
  readonly when?: Conditional["when"];
  /** The change is due when the rollout pauses for clients. In a plan without that pause, it precedes the service's first step. */
  readonly atPause?: true;
  readonly sources?: Sources;
  /** The instruction: `clients of the API need the new port`. */
  readonly text: SingleLine;
}
