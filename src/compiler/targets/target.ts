// Daemons, init systems and platforms, as described by the directories under `targets/`.
// The schemas in targets/schemas are generated from these types.
//
// A target is data that mesosc has about a daemon or an init system: a manifest, tables of options, and templates. For example,
// the entry `maxClientCnxns` in targets/zookeeper/options/limits.yaml, which the build converts to JSON, passes through these
// files:
//
//     read-folder.ts   reads the directory's files as text, a `RawTarget`
//     validate/        checks them against the schemas and each other; for the built-in targets, only a test does that
//     link.ts          builds a `DaemonTarget`, whose `options.get("maxClientCnxns")` has the type "integer" and the default 60
//     render.ts        fills in a template such as zoo.cfg.hbs, once a cluster has given the option a value
//
// load.ts runs the first three for the directories in `--targets`. Types that end in `Facts` are parts of those files. A platform
// is an operating system, and a layout has the files and the service of one packaging of a daemon.
import type { Condition, Conditional, Conditions, OptionCondition } from "../catalog/condition.ts";
import type {
  Distinct,
  SingleLine,
  NonEmpty,
  OptionName,
  SettingName,
  Sources,
  NonEmptyString,
  RoleKind,
} from "../catalog/data-types.ts";
import type { MessageFacts } from "../catalog/message.ts";
import type { NumberFacts, OptionFacts } from "../catalog/option.ts";
import type { VersionRange, Version } from "../catalog/version.ts";
import type { Source } from "../text/source.ts";
import type { Contracts } from "./facts/contracts.ts";
import type { DerivedValue } from "./derived-value.ts";
import type { FeatureFacts } from "./facts/feature-facts.ts";
import type { StatusFacts } from "./facts/health-facts.ts";
import type { ImageFacts } from "./facts/image-facts.ts";
import type { JavaFacts } from "./facts/java-facts.ts";
import type { FileFacts, LayoutFacts, OverrideFacts, Reader } from "./facts/layout-facts.ts";
import type { LifecycleFacts } from "./facts/lifecycle-facts.ts";
import type { AbsoluteGlob, VariablePattern } from "./facts/manifest-strings.ts";
import type { Cgroups, Platform } from "./facts/platform-facts.ts";
import type { RolloutFacts } from "./facts/rollout-facts.ts";
import type { DependencyFacts } from "./facts/software-facts.ts";

export type * from "./facts/feature-facts.ts";
export type * from "./facts/health-facts.ts";
export type * from "./facts/image-facts.ts";
export type * from "./facts/java-facts.ts";
export type * from "./facts/layout-facts.ts";
export type * from "./facts/lifecycle-facts.ts";
export type * from "./facts/platform-facts.ts";
export type * from "./facts/rollout-facts.ts";
export type * from "./facts/software-facts.ts";

/** A derivation applies in these versions, if the option `with` is set and no option in `unless` is set. */
export interface DerivationConditions extends VersionRange {
  readonly with?: OptionName;
  readonly unless?: Distinct<OptionName>;
  /**
   * The value applies to additional instances of the daemon on a node, and to other instances only if `with` is set.
   */
  readonly for?: "further-instances";
  /** The drawback of the daemon's own default, which `check` reports. Completes "with `OPTION = VALUE`, …". */
  readonly otherwise?: SingleLine;
  /** The value is a workaround. It applies to all members of a role, if the version of any member has one of these defects. */
  readonly prevents?: NonEmpty<PreventedDefect>;
  /** A defect that damages znodes, and that the workaround makes likely. No help recommends the workaround for its versions. */
  readonly causes?: SyncDefect;
  /** The workaround is no safer than its absence, so a role with several members has to set the option (`sync-undecided`). */
  readonly isAssumed?: boolean;
}

/** A defect that loses data when a follower syncs with its leader. */
export interface SyncDefect {
  /** Completes "because of …". */
  readonly name: SingleLine;
  readonly versions: NonEmpty<VersionRange>;
  readonly sources: Sources;
}

/** A defect that loses acknowledged writes. */
export interface PreventedDefect extends SyncDefect {
  /** Each of these conditions prevents the defect. */
  readonly unless: Conditions;
}

/**
 * A computed value, with or without conditions, or a literal `value` in cluster file syntax. In a literal, `{instance}`
 * is `-NAME` for an additional instance on a node, and a number without a unit has the option's unit. Options that a
 * version lacks get no value.
 * @expects the name of a computed value such as "node-ip", or an object with "from" or "value"
 */
export type Derivation =
  | DerivedValue
  | (DerivationConditions & ComputedValue)
  | (DerivationConditions & { readonly value: string | number | boolean });

export interface ComputedValue {
  readonly from: DerivedValue;
  /** Why the daemon needs the credentials in `masters-zk`. Without a reason, the URL has none. Completes "because …". */
  readonly needsCredentials?: SingleLine;
}

/** The cgroups versions that a daemon version, or one of its options, does not support. */
export interface CgroupsLimit extends Conditional {
  readonly on: NonEmpty<Cgroups>;
  /** The limit applies only to this option, if it is set. Without `when`, the daemon does not start at all. */
  readonly when?: Condition;
  /** Where the fact was read. */
  readonly source: SingleLine;
}

/** A port that a service listens on. It is only open if the conditions are met. */
export interface PortFacts extends Conditional {
  /** The option, environment variable or Java property with the port number. */
  readonly setting: SettingName;
  /**
   * The option with the listen address, which mesosc sets on a node at a loopback address. The main port defaults to the health
   * check's `address`, and the others to all addresses.
   */
  readonly address?: OptionName;
  /** The purpose, for messages: `clients`, `admin server`. */
  readonly purpose: SingleLine;
  /**
   * Who connects to it. `api`, the default: the clients that use the role, and its own instances. `sessions`: ZooKeeper
   * clients. `peers`, `observers`: those members of the role. `mesos`: masters and agents. `nodes`: all nodes, and the
   * clients that use the role. `monitoring`: the clients that use `metrics`.
   */
  readonly serves?: "api" | "sessions" | "peers" | "observers" | "mesos" | "nodes" | "monitoring";
  /** The daemon listens on UDP as well as TCP. */
  readonly udp?: true;
  /**
   * For a framework's port that is random unless the environment variable in `setting` is set: the port to use on a node
   * with a firewall. If it is taken, the next free port is used.
   * @asType integer
   * @minimum 1
   * @maximum 65535
   * @expects a port between 1 and 65535
   */
  readonly behindFirewall?: number;
  /** The daemon may start even if another process has the port. */
  readonly optional?: true;
  /**
   * The URL of the web interface: `http://{host}:{port}/`.
   * @pattern ^https?://\{host\}:\{port\}/
   * @expects the address of a web page such as "http://{host}:{port}/"
   */
  readonly page?: string;
  /**
   * The port if the option is not set and has no default.
   * @asType integer
   * @minimum 1
   * @maximum 65535
   * @expects a port between 1 and 65535
   */
  readonly fallback?: number;
}

/** An option whose value identifies the service, so that changing it discards the service's state. */
export interface IdentityOption extends VersionRange {
  readonly option: OptionName;
  /** An option that takes precedence as the advertised value, if it is set. */
  readonly announced?: OptionName;
  /** If this condition is met, the service accepts a new value that only adds to the old one. */
  readonly extensibleWith?: OptionCondition;
}

/** A place where the daemon discloses secrets, such as its log. */
export interface SecretLeak extends Conditional {
  /** `options`: values that are passed directly. `loaded-files`: values that are read from `file://` URLs. */
  readonly exposes: NonEmpty<"options" | "loaded-files" | "variables">;
  /** Additional instances on a node are started differently, and aren't affected. */
  readonly firstInstanceOnly?: true;
  /** Completes a sentence whose subject is the daemon: `writes {secret} to its log`. */
  readonly how: SingleLine;
  readonly label: SingleLine;
  readonly help: SingleLine;
  readonly sources?: Sources;
}

/** Version-specific behavior of a daemon that the checks depend on. */
export interface Traits {
  /** Does not start if the number of GPUs in `resources` differs from the number of listed devices. */
  readonly "counts-gpus"?: NonEmpty<VersionRange>;
  /** With `executor_environment_variables`, executors don't get the agent's `LIBPROCESS_IP`. */
  readonly "replaces-executor-address"?: NonEmpty<VersionRange>;
  /** With authentication between servers, an observer can't join voters that have higher IDs. */
  readonly "authenticates-only-observers-with-higher-ids"?: NonEmpty<VersionRange>;
  /** In FIPS mode, servers can authenticate to each other only with Kerberos. */
  readonly "rejects-peer-passwords-in-fips-mode"?: NonEmpty<VersionRange>;
  /** Does not start if one data directory has files that match the first pattern of another (`rollout.data`). */
  readonly "rejects-misplaced-data"?: NonEmpty<VersionRange>;
  /** Requires as many IDs in the groups as there are voters, and ignores the groups of a standalone server. */
  readonly "counts-group-members"?: NonEmpty<VersionRange>;
  /** Does not start if a variable has its `environmentPrefix`, but names no option. */
  readonly "rejects-unknown-variables"?: NonEmpty<VersionRange>;
  /** Does not start with `minSessionTimeout` alone. */
  readonly "needs-both-session-limits"?: NonEmpty<VersionRange>;
  /** The server exits if a `server.N` line ends with a client port. */
  readonly "has-no-client-port-in-server-lines"?: NonEmpty<VersionRange>;
  /** Accepts the TLS port after the client port of a `server.N` line: `;2181;2281` or `;;2281`. */
  readonly "has-secure-port-in-server-lines"?: NonEmpty<VersionRange>;
  /** Ignores blanks at the end of a `server.N` line. */
  readonly "trims-server-lines"?: NonEmpty<VersionRange>;
  /** Ignores blanks around the role in a `server.N` line. */
  readonly "trims-server-roles"?: NonEmpty<VersionRange>;
  /** Ignores what follows the role in a `server.N` line, and requires the election port only if it holds an election. */
  readonly "skips-unused-server-fields"?: NonEmpty<VersionRange>;
  /** Does not start if the quorum port of a `server.N` line is also its election port. */
  readonly "rejects-equal-server-ports"?: NonEmpty<VersionRange>;
  /** Does not start if a `server.N` line has several addresses. */
  readonly "has-one-address-per-server"?: NonEmpty<VersionRange>;
  /** Does not start if it authenticates others and has no credentials. */
  readonly "needs-credentials"?: NonEmpty<VersionRange>;
  /** Accepts hierarchical roles such as `eng/web`. */
  readonly "nests-roles"?: NonEmpty<VersionRange>;
  /** Accepts a unit in `autopurge.purgeInterval`, as in `30m`. */
  readonly "reads-units-in-purge-interval"?: NonEmpty<VersionRange>;
  /** Accepts `1` for true and `0` for false. */
  readonly "reads-digits-as-booleans"?: NonEmpty<VersionRange>;
  /** Doesn't start if a key of its configuration file is neither `true` nor `false`. Other versions read that as false. */
  readonly "rejects-invalid-booleans"?: NonEmpty<VersionRange>;
  /** Sends the address in its own server line to the other servers for their connections to it, even if that is 0.0.0.0. */
  readonly "advertises-wildcard-address"?: NonEmpty<VersionRange>;
  /** Can lose acknowledged writes, and has no setting that prevents it. Such a version is only used if the cluster file names it. */
  readonly "cannot-prevent-lost-writes"?: NonEmpty<VersionRange>;
  /** Cannot parse IPv6 server addresses. */
  readonly "splits-addresses-at-colons"?: NonEmpty<VersionRange>;
  /** Does not start with malformed or duplicate items in `masters`, `resolvers` or `IPSources`. */
  readonly "validates-dns-lists"?: NonEmpty<VersionRange>;
  /** Does not start with malformed or overlapping `zoneResolvers`. */
  readonly "validates-dns-zones"?: NonEmpty<VersionRange>;
  /** Keeps a framework's previous role when the framework registers again, until another master becomes the leader. */
  readonly "keeps-framework-roles"?: NonEmpty<VersionRange>;
  /** Rejects frameworks whose role has an invalid name. */
  readonly "validates-roles"?: NonEmpty<VersionRange>;
}

/** @expects a list of layouts */
type Layouts = NonEmpty<LayoutFacts>;

/** The manifest of a daemon. */
export interface DaemonManifest {
  /**
   * @pattern ^[a-z][a-z0-9-]*$
   * @expects a lowercase name such as "marathon"
   */
  readonly name: string;
  readonly title: SingleLine;
  readonly role: RoleKind;
  /**
   * The key in `versions { … }`, which several targets can share. Defaults to the target's name.
   * @pattern ^[a-z][a-z0-9-]*$
   * @expects a lowercase name such as "mesos"
   */
  readonly program?: string;
  /**
   * The supported versions, oldest first.
   * @minItems 1
   * @expects a list of at least one version, oldest first
   */
  readonly releases: Distinct<Version>;
  /** The version for cluster files that don't specify one. Without it, they must, unless there is only one version. */
  readonly defaultRelease?: Version;
  /**
   * Without `defaultRelease`: the version that stands in for a missing one, and that the quick fix of `version-unpinned` writes.
   * Defaults to the newest.
   */
  readonly assumedRelease?: Version;
  /** The versions that are tested against the real daemon, oldest first. Advice prefers them. */
  readonly testedReleases?: Distinct<Version>;
  readonly lifecycle?: LifecycleFacts;
  /** The systemd directives that `service { hardening = true }` sets. mesosc adds `ReadWritePaths`. */
  readonly hardening?: Readonly<Record<string, string>>;
  /**
   * @minProperties 1
   * @expects an object with at least one packaging
   */
  readonly packagings: Readonly<Record<string, Layouts>>;
  /** Packaging by platform family; `*` for all others. */
  readonly defaultPackaging: Readonly<Partial<Record<Platform["family"] | "*", SingleLine>>>;
  readonly images?: readonly ImageFacts[];
  /** @keysReferTo option */
  readonly derived?: Readonly<Record<string, Derivation>>;
  /** What each feature setting of the role, such as `metrics`, expands to. */
  readonly features?: Readonly<Record<string, FeatureFacts>>;
  readonly ports?: readonly PortFacts[];
  readonly leaks?: readonly SecretLeak[];
  readonly contracts?: Contracts;
  readonly cgroups?: readonly CgroupsLimit[];
  /** Options that name a cgroup (v2) which the daemon requires, but doesn't create. Its service creates them. */
  readonly requiredCgroups?: readonly (Conditional & { readonly option: OptionName })[];
  /** Paths, or options that contain one. Before each start, the service closes those that exist to other users. */
  readonly logDirectories?: readonly SingleLine[];
  /** The supported Java versions. The first entry that includes a daemon version applies. */
  readonly java?: readonly JavaFacts[];
  readonly dependencies?: readonly DependencyFacts[];
  readonly rollout?: RolloutFacts;
  readonly status?: StatusFacts;
  /** The options, settings and sections that clusters set most often, in the order in which editors suggest them. */
  readonly common?: Distinct<NonEmptyString>;
  /** Options with a directory for the daemon's state. Two services on a node cannot share one. */
  readonly stateDirectories?: Distinct<OptionName>;
  /**
   * Options with a directory or cgroup from which the daemon removes unrecognized entries. Two services cannot share
   * one either.
   */
  readonly runtimeDirectories?: Distinct<OptionName>;
  /** Options with a ZooKeeper path for the daemon's state, alone or at the end of a URL. */
  readonly statePaths?: Distinct<OptionName>;
  readonly identity?: readonly IdentityOption[];
  readonly traits?: Traits;
  /** The parties that must authenticate to the daemon, such as `agents`, for `mesosc graph`. */
  readonly authenticates?: readonly (Conditional & { readonly party: SingleLine })[];
  /** The conditions under which ports require credentials. One entry is enough for a port. JMX needs no entry. */
  readonly authenticatedPorts?: readonly AuthenticatedPorts[];
  /** The interfaces through which anyone can run or kill tasks until a setting closes them, for `tasks-unrestricted`. */
  readonly taskAccess?: readonly TaskAccess[];
  /**
   * The daemon reads variables with this prefix, such as `MESOS_`, as options, except those in `freeVariables`. An
   * option's variable defaults to the prefix followed by the option's name in uppercase.
   * @pattern ^[A-Z_][A-Z0-9_]*$
   * @expects a prefix of environment variables such as "MARATHON_"
   */
  readonly environmentPrefix?: string;
  /** How the daemon stores the numbers, durations and sizes of options that don't specify it themselves. */
  readonly numbers?: NumberFacts;
  /** A trailing `*` matches any suffix. */
  readonly freeVariables?: Distinct<VariablePattern>;
  /** The daemon also reads its options from Java system properties with this prefix, such as `zookeeper.`. */
  readonly propertyPrefix?: SingleLine;
  /** Options that the daemon reads only from its configuration file. */
  readonly notProperties?: Distinct<OptionName>;
  /** System properties that the daemon reads in addition to a key in its configuration file, each with that option. */
  readonly otherProperties?: Readonly<Record<string, OptionName>>;
  /**
   * All names after `propertyPrefix` that are read although they aren't options. A final `.` stands for any ending. If
   * the list isn't empty, other properties with the prefix are reported.
   */
  readonly extraProperties?: Distinct<NonEmptyString>;
  /** Strings, such as Java package names, that identify a log line as this daemon's. */
  readonly inLogs?: Distinct<NonEmptyString>;
  /**
   * Options that can be set to `file://PATH` to read the value from that file, with the first version that supports it;
   * `*` for all other options. mesosc uses this for secrets.
   * @keysReferTo option
   */
  readonly fileUrls?: Readonly<Record<string, Version>>;
  /** `from` is the name of a file in `variables/`. */
  readonly variables?: readonly (Omit<VariablesUse, "known"> & {
    /**
     * @minLength 1
     * @expects the name of a file in variables/
     * @refersTo variables
     */
    readonly from: string;
  })[];
}

/** The manifest keys that are always present after defaults are applied. */
type Defaulted = Required<Omit<DaemonManifest, Optional | "variables" | "numbers">>;
type Optional =
  | "assumedRelease"
  | "testedReleases"
  | "common"
  | "environmentPrefix"
  | "propertyPrefix"
  | "lifecycle"
  | "hardening";

/** A daemon that runs on nodes, such as Marathon. */
export interface DaemonTarget extends Defaulted, Pick<DaemonManifest, Optional> {
  /** Whether `defaultRelease` is only assumed, so that a cluster file has to state a version. */
  readonly requiresVersion: boolean;
  readonly variables: readonly VariablesUse[];
  readonly options: ReadonlyMap<string, OptionFacts>;
  /** All names and aliases, for suggestions. */
  readonly optionNames: readonly string[];
  readonly templates: ReadonlyMap<string, Template>;
  /** Error messages of the daemon, for `mesosc explain`. */
  readonly messages: readonly MessageFacts[];
  readonly source: Source;
}

export interface Template {
  readonly name: string;
  readonly text: string;
}

/** The manifest of an init system. A platform selects one of its flavors, such as `debian`. */
export interface InitManifest {
  /**
   * @pattern ^[a-z][a-z0-9-]*$
   * @expects a lowercase name such as "systemd"
   */
  readonly name: string;
  readonly title: NonEmptyString;
  /**
   * @minProperties 1
   * @expects an object with at least one flavor
   */
  readonly flavours: Readonly<Record<string, InitFlavor>>;
  /**
   * The command that starts a failed service, for messages; `{service}` is the name. The default is `service {service}
   * start`.
   */
  readonly start?: NonEmptyString;
}

/** The source of the script that prevents a service from starting without its data: targets/runtime/host/guard. */
export interface GuardSource {
  /** Sets the values of one service. */
  readonly values: Template;
  /** The library, which is the same for all services. */
  readonly code: string;
  /** The library that unpacks the Java agent of ZooKeeper's servers: targets/runtime/host/exit. */
  readonly exitOnLogError: string;
}

/** The library that hides a service's log file from other users, and limits its size: targets/runtime/host/log. */
export interface LogSource {
  readonly code: string;
}

/** The templates of the nftables table, and of the files that load it: targets/runtime/host/firewall. */
export type FirewallSource = Readonly<
  Record<"table" | "script" | "unit" | "dropIn" | "guard" | "serviceDropIn" | "initScript" | "job", Template>
>;

/** The source of the backup script, and of the files that schedule it: targets/runtime/host/backup. */
export interface BackupSource {
  /** Sets the values of one service. */
  readonly values: Template;
  /** The library, which is the same for all daemons. */
  readonly code: string;
  readonly service: Template;
  readonly timer: Template;
  readonly cron: Template;
}

export interface InitTarget extends InitManifest {
  readonly templates: ReadonlyMap<string, Template>;
  readonly guard: GuardSource;
  readonly log: LogSource;
  readonly backup: BackupSource;
  readonly firewall: FirewallSource;
  readonly source: Source;
}

export interface InitFlavor {
  /** Written for each service. Paths can contain `{service}`, `{order}` and `{stopOrder}`. */
  readonly files: readonly InitFile[];
  /** Written for each service that must not run. */
  readonly switchedOff: readonly InitFile[];
  readonly overrides?: readonly InitOverride[];
  /** Installs /etc/mesosc/lib/log.sh, with which the templates hide a service's log file from other users and limit its size. */
  readonly logLibrary?: true;
  /** The command that enables a service at boot, if its files alone do not; `{service}` is the name. */
  readonly enable?: NonEmptyString;
}

/** A file of an init system. Exactly one of `template` and `link` defines its content. */
export interface InitFile
  extends
    VersionRange,
    Pick<FileFacts, "path" | "template" | "view" | "reader" | "mode" | "owner" | "group" | "shared"> {
  /**
   * A symbolic link to this path.
   * @pattern ^(/|(\.\./)+[^/])
   * @expects a path such as "/dev/null" or "../init.d/{service}"
   */
  readonly link?: string;
  /** The file is a script with no values other than the service's name, so a snapshot omits its content. */
  readonly isLibrary?: boolean;
  /** Write the file only for a service that creates its own user. */
  readonly createsUser?: true;
  /** Write the file only if the platform also has this init system. */
  readonly when?: NonEmptyString;
}

/** Files that the init system also reads, and that must be removed. */
export interface InitOverride extends VersionRange, Pick<OverrideFacts, "line"> {
  /** Shell globs. */
  readonly paths: NonEmpty<AbsoluteGlob>;
  /** Remove the files only if the platform also has this init system. */
  readonly when?: NonEmptyString;
}

/** An application that uses ZooKeeper without being part of the cluster, such as Kafka. */
export interface ClientFacts {
  /**
   * @pattern ^[a-z][a-z0-9.-]*$
   * @expects a lowercase name such as "kafka"
   */
  readonly name: string;
  /** Other names that `--for` accepts. */
  readonly aliases?: NonEmpty<NonEmptyString>;
  readonly title: NonEmptyString;
  /**
   * The client's default path in ZooKeeper.
   * @pattern ^(/[^\s/]+)+$
   * @expects a ZooKeeper path such as "/kafka"
   */
  readonly path?: string;
  /** The client cannot use the ZooKeeper root. */
  readonly needsPath?: true;
  /** The client doesn't use ZooKeeper's Java library, so it has no `jute.maxbuffer` to adjust. */
  readonly ignoresMaxBuffer?: true;
  /** A command-line tool, which reads certificates and credentials from the working directory. */
  readonly interactive?: true;
  /** The top-level znodes that the client creates if it uses the ZooKeeper root, such as `/brokers`. */
  readonly znodes?: NonEmpty<NonEmptyString>;
  /** The credentials with which the printed settings make the client protect the znodes that it creates. */
  readonly setsAclsWith?: NonEmpty<"password" | "kerberos" | "digest" | "certificate">;
  /** What the product supports, oldest version first. Each entry overrides properties of the earlier ones. */
  readonly versions?: NonEmpty<ClientVersion>;
  /** The ensemble settings that the client requires, for `mesosc init --for`. */
  readonly settings?: readonly ClientSetting[];
  /**
   * The lines of the client's connection configuration. They can use the values in `clientNames` (available-values.ts).
   */
  readonly template: NonEmpty<string>;
  /** The template has a part for each file, which starts with an empty line and a comment such as `# FILE on every host`. */
  readonly multipleFiles?: true;
  /** How values are quoted in the template. */
  readonly reader: Exclude<Reader, "systemd" | "upstart">;
  /** Where a container gets the client's connection string, which `mesosc check` compares with the servers beside it. */
  readonly connection?: ClientConnection;
  /** The paths at which the client's images have data that is unusable without the client's znodes. */
  readonly dataDirectories?: NonEmpty<NonEmptyString>;
  readonly imagesWithoutZooKeeper?: NonEmpty<ImagesWithoutZooKeeper>;
  /** The client's error messages about ZooKeeper, for `mesosc explain`. */
  readonly messages?: readonly MessageFacts[];
  readonly sources: Sources;
}

/** Images of a client that no longer supports ZooKeeper. `latest` is one of their tags. */
export interface ImagesWithoutZooKeeper {
  /** Without registry and tag: `confluentinc/cp-kafka`. */
  readonly names: NonEmpty<NonEmptyString>;
  /** The first tag without support. */
  readonly since: Version;
  /** The newest series of tags with support, which the help suggests. */
  readonly last: NonEmptyString;
  /** The variable that configures the replacement for ZooKeeper. The container exits without it. */
  readonly requires: NonEmptyString;
  readonly sources: Sources;
}

export interface ClientConnection {
  /** Environment variables, in any image. A leading `*` stands for any prefix. */
  readonly variables?: NonEmpty<NonEmptyString>;
  /** Flags such as `--zookeeper` or `-DzkHost`. They count only if the image or the command contains the client's name. */
  readonly flags?: NonEmpty<NonEmptyString>;
}

/** A missing property is unknown, and isn't checked. */
export interface ClientAbilities {
  /** False if the product no longer supports ZooKeeper. */
  readonly usesZooKeeper?: boolean;
  /** The schemes for which the product can send credentials. `ip` and `x509` depend only on the connection. */
  readonly schemes?: readonly ("sasl" | "digest")[];
  /** False if the product supports SASL only with passwords. */
  readonly kerberos?: boolean;
  /** The TLS versions that the product can use with the settings of its template. Empty if it doesn't support TLS. */
  readonly tlsVersions?: readonly ("TLSv1.2" | "TLSv1.3")[];
  /** The ZooKeeper versions that the product works with: `since` is the first that works, and `before` the first that doesn't. */
  readonly zookeeper?: { readonly since?: Version; readonly before?: Version };
  /** The features of the product that fail with some ZooKeeper versions. */
  readonly limitations?: readonly ClientLimitation[];
  /** False if the product rejects IPv6 addresses in its connection string. */
  readonly ipv6?: boolean;
  /** The session timeout that the product requests by default, in milliseconds. */
  readonly sessionTimeout?: number;
}

/** The version range is that of the affected ZooKeeper servers. */
export interface ClientLimitation extends VersionRange {
  /** Follows the name of the product: `can't elect a coordinator`. */
  readonly effect: NonEmptyString;
  /** Standalone servers aren't affected. */
  readonly replicated?: true;
}

export interface ClientVersion extends ClientAbilities {
  /** The first version of the product that this entry applies to. */
  readonly since?: Version;
  readonly sources?: Sources;
}

export interface ClientSetting {
  readonly option: NonEmptyString;
  /** In cluster file syntax, without quotes. */
  readonly value: string | number;
  /** For a list: the items that the client requires, if `value` has others too. */
  readonly items?: NonEmpty<NonEmptyString>;
  /** A comment for the cluster file. */
  readonly why: NonEmptyString;
}

/** The built-in targets, and those in the user's directories. */
export interface Targets {
  readonly daemons: ReadonlyMap<string, DaemonTarget>;
  readonly inits: ReadonlyMap<string, InitTarget>;
  readonly platforms: ReadonlyMap<string, Platform>;
  readonly variables: ReadonlyMap<string, VariableSet>;
  readonly clients: ReadonlyMap<string, ClientFacts>;
}

/** The environment variables of a library, such as libprocess. */
export interface VariableSet {
  readonly known: ReadonlyMap<string, OptionFacts>;
}

/** A library that a daemon uses, with its environment variables. */
export interface VariablesUse extends VariableSet {
  /**
   * Unknown variables with this prefix are reported.
   * @minLength 1
   * @expects a prefix of variable names
   */
  readonly prefix: string;
  /**
   * The daemon whose version determines which variables exist: `mesos` for Marathon's libprocess.
   * @minLength 1
   * @expects a daemon such as "mesos"
   */
  readonly program: string;
}

/** Ports that reject clients without credentials if the conditions apply. */
export interface AuthenticatedPorts extends Conditional {
  /** The `setting` of each port. */
  readonly ports: NonEmpty<SingleLine>;
}

/** An interface of a daemon. It is open if the conditions apply. */
export interface TaskAccess extends Conditional {
  /** Such as `the operator API`. */
  readonly through: SingleLine;
  /** The setting that closes it. Completes "missing: …", such as "`http_credentials`". */
  readonly missing: SingleLine;
  /**
   * The `setting` of each port, if the interface has ports of its own. It is then open only if one of them accepts other hosts
   * without credentials.
   */
  readonly ports?: NonEmpty<SingleLine>;
  /** The interface is the daemon's znodes, so the firewall that closes it is the ensemble's. */
  readonly inZooKeeper?: true;
}
