// Health checks and status queries for a running service: `rollout.health` and `status` in a manifest.
import type { Conditional, OptionCondition } from "../../catalog/condition.ts";
import type { SingleLine, NonEmpty, OptionName } from "../../catalog/data-types.ts";
import type { Version, VersionRange } from "../../catalog/version.ts";

/** The parts of a health check that can depend on the version or on a setting. */
interface VaryingHealth {
  /**
   * Responses that mean the service is running but not ready. These are matched first. A string is a pattern without an
   * explanation.
   * @expects a regular expression, or a list of objects with "says" and "means"
   */
  readonly starting?: SingleLine | NonEmpty<ResponsePattern>;
  /**
   * The setting with a port on which only the leader listens, if the leader responds differently from the other
   * members.
   */
  readonly leads_port?: SingleLine;
  /** Matches the value on `identity_pages` that must survive a restart, such as an agent's ID. */
  readonly identity?: SingleLine;
}

/** The health check of a service. Patterns are regular expressions that are matched against the response. */
export interface HealthFacts extends VaryingHealth {
  /** The setting with the port. Defaults to the first open port. */
  readonly port?: OptionName;
  /** The setting with the listen address, if it differs from the node's address. */
  readonly address?: OptionName;
  /** The option with the HTTP credentials. */
  readonly login?: OptionName;
  /** When the service requires TLS. The first matching entry applies. */
  readonly tls?: readonly TlsFacts[];
  /** The request to send. A path such as `/ping` is sent as an HTTP request. */
  readonly request: SingleLine;
  /** Matches the response of a healthy service. */
  readonly works: SingleLine;
  /** Responses that mean a setting forbids the request. `{page}` in `means` is replaced by the request. */
  readonly refuses?: NonEmpty<ResponsePattern>;
  /** Matches the response of the leader. */
  readonly leads?: SingleLine;
  /**
   * For a standby that forwards requests to its leader: matches responses that the leader may have caused. The standby
   * can't respond successfully until the leader has the same credentials and protocol.
   */
  readonly forwarding?: SingleLine;
  /** Matches if the service has no data to lose, such as a server that its package has just started. */
  readonly empty?: SingleLine;
  /** The HTTP path at which to match `sole`, if it differs from `request`. */
  readonly sole_page?: SingleLine;
  /** Matches the response of a leader that requires no other votes. */
  readonly sole?: SingleLine;
  /** The HTTP paths that report `identity`. */
  readonly identity_pages?: SingleLine;
  /** A client request and the expected response, both in hexadecimal. */
  readonly client?: {
    /** @pattern ^([0-9a-f]{2})+$ */
    readonly sends: string;
    readonly gets: SingleLine;
    /** With these settings, the response doesn't prove that writes commit. */
    readonly skipsCommit?: CommitException;
  };
  /** Matches a line that ends with the ID of the last transaction. The `client` request must cause a transaction. */
  readonly position?: SingleLine;
  /** Log messages that the health checks themselves cause. */
  readonly log_noise?: SingleLine;
  /** Log messages with which the daemon exits if its data is corrupt. A rollout then advises a resync. */
  readonly log_corruption?: SingleLine;
  readonly peers?: PeerFacts;
  /** Where the leader lists the registered agents and frameworks. */
  readonly members?: MembersFacts;
  /** Overrides for some versions or settings. */
  readonly variants?: readonly HealthVariant[];
  readonly sources?: readonly SingleLine[];
}

interface CommitException extends Conditional {
  /** The reason that `status` prints. */
  readonly means: SingleLine;
}

/** The requirements for a restarted server of an ensemble to rejoin the others. */
export interface PeerFacts {
  /** The boolean option that enables TLS between the servers. */
  readonly tls?: OptionName;
  /** The boolean option that makes a server listen on all addresses, regardless of what its own name resolves to. */
  readonly anyAddress?: OptionName;
  /** The versions in which `anyAddress` isn't enough, because a server sends its peers the address that it resolved. */
  readonly sendsAddress?: VersionRange;
  readonly sources?: readonly SingleLine[];
}

/** A regular expression for a response, and an explanation of that response: `it has found no master`. */
export interface ResponsePattern {
  readonly says: SingleLine;
  readonly means: SingleLine;
}

export interface HealthVariant extends Conditional, VaryingHealth {}

/** HTTP paths of a Mesos master. If a value has several space-separated paths, the first one that exists is used. */
export interface MembersFacts {
  /** The path that redirects to the leader. */
  readonly leader: SingleLine;
  /** The paths that list the agents. */
  readonly pages: SingleLine;
  /** The paths that list the frameworks. */
  readonly frameworks?: SingleLine;
}

/** The facts that a running service reports to `mesosc status`. `rollout.health` defines how to connect to it. */
export interface StatusFacts {
  readonly asks: readonly QueryFacts[];
  /**
   * A request can harm the service, so `status` only connects to its port. The masters report which instance is the
   * leader.
   */
  readonly connectOnly?: boolean;
  /**
   * The conventional port without TLS, if its option has no default. `status` tries it if the TLS port doesn't respond.
   */
  readonly plainPort?: number;
  /** The option with the name under which the service registers with the masters. */
  readonly registersAs?: OptionName;
  /** A prefix that the daemon adds to that name. */
  readonly namePrefix?: SingleLine;
  /** The ports whose certificates `status` reads, in addition to those in `rollout.health.tls`. */
  readonly tlsPorts?: readonly TlsPortFacts[];
  /** The Prometheus endpoint. */
  readonly metrics?: MetricsFacts;
  /** The counters that `mesosc status` samples twice. */
  readonly counters?: CounterFacts;
  /** An endpoint that exposes the options, including secrets, unless the condition enables authentication. */
  readonly shows?: { readonly at: SingleLine; readonly unless: OptionCondition };
  readonly sources?: readonly SingleLine[];
}

export interface MetricsFacts extends Conditional {
  readonly path: SingleLine;
  /** The option with the endpoint's port. No metrics are available while that port is closed. */
  readonly port: OptionName;
  /** The option with the port that serves the endpoint over HTTPS, which is used if `port` is closed or `login` is set. */
  readonly tlsPort?: OptionName;
  /** The option with the endpoint's listen address. */
  readonly address?: OptionName;
  /** The option that makes the endpoint require HTTP credentials. */
  readonly login?: OptionName;
  /**
   * The names of the metrics that alert rules use. `serving` exists only while a server serves clients, and `inQuorum`
   * only while it also has a leader.
   */
  readonly series?: Readonly<Record<BasicMeasurement | "serving" | "inQuorum", SingleLine>> & {
    readonly digestMismatches?: SingleLine;
  };
  /** The names of the metrics that alert rules compare with the `thresholds` of the counters. */
  readonly loadSeries?: LoadSeries;
  /** The versions in which metrics of `series` and `loadSeries` have other names. Oldest first; the last match applies. */
  readonly renames?: NonEmpty<MetricRenames>;
}

export interface MetricRenames {
  readonly since: Version;
  /** The new name for each old one. */
  readonly names: Readonly<Record<string, SingleLine>>;
}

/** The JVM's metrics have the label `pool` or `gc`. `collectionTime` is in seconds, and `writeTime` in milliseconds. */
export type LoadSeries = Readonly<
  Record<
    | "outstanding"
    | "watches"
    | "largestResponse"
    | "writes"
    | "writeTime"
    | "poolUsed"
    | "poolCapacity"
    | "collections"
    | "collectionTime",
    SingleLine
  >
>;

export interface TlsPortFacts extends Conditional {
  /** The `setting` of the port. */
  readonly port: SingleLine;
  /** The environment variable that enables TLS. */
  readonly if?: SingleLine;
  /** The option or variable with the certificate's file. */
  readonly certificate: SingleLine;
}

/** The condition says which servers have every `Measurement`, for the alert rules. `status` samples all servers. */
export interface CounterFacts extends Conditional {
  /** A later request overrides the facts of an earlier one. */
  readonly asks: NonEmpty<QueryFacts>;
  /** Without them, the counters are only exported as metrics. */
  readonly thresholds?: CounterThresholds;
  /** The option that lists the allowed requests. */
  readonly whitelist?: OptionName;
  /** The option with the size of the largest response that clients accept. */
  readonly responseLimit?: OptionName;
}

/** `status` reports a number that reaches its threshold. */
export interface CounterThresholds {
  /** Applies if the requests wait for at least `waitMilliseconds`. */
  readonly outstandingRequests: number;
  readonly waitMilliseconds: number;
  /** The number of outstanding requests that is a backlog, however short the wait. */
  readonly saturatedRequests: number;
  /** Of the old generation, after a collection. */
  readonly heapPercent: number;
  /** Of the time between the samples. */
  readonly collectionPercent: number;
  readonly watches: number;
  /** Of `responseLimit`. */
  readonly responsePercent: number;
  /** Of the space or the inodes of a data directory's file system. */
  readonly diskPercent: number;
  readonly latency: LatencyThresholds;
}

/** A server is slow if its mean latency reaches both `milliseconds`, and `factor` times that of its slowest peer. */
export interface LatencyThresholds {
  readonly milliseconds: number;
  readonly factor: number;
  /** The number of writes between the samples that a mean requires. */
  readonly recentWrites: number;
  /** The number of requests that a mean since the server's start requires. */
  readonly overallRequests: number;
  /** A server isn't judged for this time after its start. */
  readonly warmUpSeconds: number;
}

/**
 * The current number of `outstanding` requests and of `watches`, and the `uptime` in milliseconds. The others cover the
 * time since the start: the number of `responses`, the bytes of the largest one (-1 if none), the mean `latency` in milliseconds
 * (also as `MIN/MEAN/MAX`), and the number of `writes` with their duration in milliseconds.
 */
type LoadCounter =
  | "outstanding"
  | "watches"
  | "uptime"
  | "responses"
  | "largestResponse"
  | "latency"
  | "writes"
  | "writeTime";

/**
 * Totals since the start: the requests that were added to the queue of the transaction log and taken from it, the flushes of that
 * log that have begun and ended, and the errors that have ended one of the server's threads.
 */
type LogCounter = "logQueued" | "logDequeued" | "flushesBegun" | "flushesEnded" | "unrecoverableErrors";

/**
 * The bytes of the JVM's old generation, and the number and the seconds of its full collections. A collector that frees
 * that generation long before it is full has `heapLive`. The others have `heapUsed`, which includes garbage.
 */
type HeapCounter = "heapLive" | "heapUsed" | "heapCapacity" | "fullCollections" | "fullCollectionTime";

/**
 * The current client `connections`, and totals since the server started: rejected connections, leader elections, and
 * syncs of the transaction log with their duration in milliseconds.
 */
type BasicMeasurement = "connections" | "rejections" | "elections" | "fsyncs" | "fsyncTime";

/** `digestMismatches` counts how often the server's data differed from the leader's digest. */
export type Measurement = BasicMeasurement | "digestMismatches";

export interface QueryFacts {
  /**
   * HTTP paths, commands, or client requests in hexadecimal. They vary by version: the first one that the service
   * supports is used.
   */
  readonly pages: NonEmpty<SingleLine>;
  /** Only the leader can respond. */
  readonly of?: "leader";
  /** Fallbacks for `pages` that are up to date only on a healthy follower. */
  readonly followerPages?: readonly SingleLine[];
  /**
   * Where each fact is in the response: a JSON field such as `http_config.port`, or the name of a line in other
   * formats.
   */
  readonly tells: Readonly<Partial<Record<ReportedFact, SingleLine>>>;
  /** Options that the response omits are unset. By default, they are unknown. */
  readonly tellsAll?: boolean;
  /** A suffix that the service appends to some values. */
  readonly adds?: SingleLine;
  /** Option names under which the service reports something other than the option. */
  readonly except?: readonly OptionName[];
  /**
   * Maps a response field to the option that it reports, if the version has that option and the field's own name isn't
   * set.
   */
  readonly renames?: Readonly<Record<string, OptionName>>;
}

/**
 * - `release`, `connections`, `transaction`, `znodes`: the service's version, connection count, last transaction and znode count
 * - `options`: an object with the options; `*` if that is the whole response
 * - `leader`: `HOST:PORT` of the leader, possibly in a URL
 * - `agents`, `frameworks`: lists of the registered agents and frameworks
 * - `frameworkCount`: the number of frameworks, including any that the list hides
 */
export type ReportedFact =
  | "release"
  | "options"
  | "leader"
  | Measurement
  | LoadCounter
  | LogCounter
  | HeapCounter
  | "transaction"
  | "znodes"
  | "agents"
  | "frameworks"
  | "frameworkCount";

/** The service requires TLS on `port`, or if the variable `if` is true and the variable `unless` is not. */
export interface TlsFacts extends VersionRange {
  readonly port?: OptionName;
  readonly if?: SingleLine;
  readonly unless?: SingleLine;
  /** The variables that make the service verify the certificates of its peers. */
  readonly verifies?: readonly SingleLine[];
  /**
   * Options or variables that name the service's key and certificate, or one file with both. A client can also
   * authenticate with them.
   */
  readonly key?: SingleLine;
  readonly certificate?: SingleLine;
  readonly password?: SingleLine;
  readonly passwordFile?: SingleLine;
}
