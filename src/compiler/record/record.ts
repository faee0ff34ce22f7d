// The record of a cluster: the configuration of each service on each host, independent of where it was read from.
// These types also define the state file: run `npm run generate` after changing them.
//
// For `ensemble main on zk* { maxClientCnxns = 200 }`, the node zk1 has this service record, among other fields:
//
//     { name: "zookeeper", release: "3.8.0", id: 1, options: { maxClientCnxns: "200", "server.1": { host, ports }, … } }
//
//     record-of.ts    builds the records of a cluster file, with value.ts for each option's value
//     stored.ts       converts a record to JSON and back, with a digest in place of each secret
//     state-file.ts   parses the state file, whose lines are the records of what is deployed
//
// `plan` compares the records of the cluster file with the deployed ones. `import` builds the same records from a host's files. A
// bundle is a set of node-level files that belong to no daemon, such as a firewall, and has a record too.
import type { Version } from "../catalog/version.ts";
import type { Launch } from "../model/launch.ts";
import type { SecretDigest, Text } from "../../support/secret.ts";

export interface ClusterRecord {
  /** The cluster's name, if known. */
  readonly cluster: string | undefined;
  readonly nodes: readonly NodeRecord[];
}

export interface NodeRecord {
  readonly name: string;
  readonly address?: string | undefined;
  /** The date, such as `2026-12-21`, on which the host was removed while unreachable. Its services may come back. */
  readonly unreached?: string | undefined;
  /** The name of its operating system: `debian12`. */
  readonly os?: string | undefined;
  readonly services: readonly ServiceRecord[];
  /** Its node-level files. Undefined if they are unknown. */
  readonly bundles?: readonly BundleRecord[] | undefined;
}

/** A named set of node-level files. */
export interface BundleRecord {
  /**
   * `zookeeper-backup`
   * @minLength 1
   */
  readonly name: string;
  /** The service that the files work with. */
  readonly service?: string | undefined;
  /**
   * Named as in the cluster file.
   * @default {}
   */
  readonly settings: Readonly<Record<string, RecordText>>;
  /** A digest of its files without their secrets and of its commands, or `driftedFiles`. Undefined if it is unknown. */
  readonly files?: string | undefined;
}

/** The name of a bundle wherever bundles and services are listed together. No service can have this name. */
export function bundleId(name: string): string {
  return `bundle@${name}`;
}

/** The configuration that a daemon starts with. A missing field is unknown, and isn't compared. */
export interface ServiceRecord {
  /**
   * `mesos-slave`
   * @minLength 1
   */
  readonly name: string;
  /**
   * The name of its target: `mesos-agent`.
   * @minLength 1
   */
  readonly program: string;
  /** The name of its role in the cluster file: `main`. */
  readonly role?: string | undefined;
  /** The instance name, if this is an additional instance of the daemon on the node. */
  readonly instance?: string | undefined;
  readonly release?: Version | undefined;
  readonly packaging?: string | undefined;
  /** The init system that starts it: `systemd`. Earlier records have none. */
  readonly init?: string | undefined;
  readonly user?: string | undefined;
  /** The server ID in `myid`. */
  readonly id?: number | undefined;
  /** Other services in its package that must not run on the host: `mesos-master`. Earlier records lack it. */
  readonly switchedOff?: string | undefined;
  /**
   * `open_files`, `restart`, …, named as in the `service` section of a cluster file. `hardening` and systemd
   * directives are present only if they are set. A repeated directive has a line for each value.
   * @default {}
   */
  readonly limits?: Readonly<Record<string, string>> | undefined;
  /**
   * Keyed by the names that this version uses. All other options have their defaults.
   * @default {}
   */
  readonly options: Readonly<Record<string, RecordValue>>;
  /**
   * Variables that are not options.
   * @default {}
   */
  readonly environment: Readonly<Record<string, RecordText>>;
  /** The installation, if the cluster file describes it: `classpath`, `main_class`, … */
  readonly launch?: Launch | undefined;
  /**
   * The arguments of the JVM.
   * @default []
   */
  readonly jvm: readonly RecordText[];
  /** Lets `plan` distinguish a new password between servers from other changes of the JAAS file. Earlier records lack it. */
  readonly peerCredentials?: PeerCredentials | undefined;
  /** Only with `tls = true`: the trusted CAs, in a form that can be compared without the digest key. */
  readonly ca?: string | undefined;
  /** A digest of its generated files without their secrets, or `driftedFiles`. Imported and earlier records lack it. */
  readonly files?: string | undefined;
  /** Only in an imported record, until the first rollout hands the daemon over to this service. */
  readonly predecessor?: Predecessor | undefined;
  /** The sessions of the declared clients. Only ZooKeeper servers and masters store them, and they are not settings. */
  readonly clients?: readonly ClientRecord[] | undefined;
  /** The parts of the files that control access, by `AccessFile`. Only if clients are declared. */
  readonly access?: Readonly<Record<string, AccessParts>> | undefined;
  /**
   * By option: the ensemble in which it keeps its state, if the option lists external servers or an alias. No other record has
   * the name for such addresses. The name is empty if they aren't declared. It is not a setting, and earlier records lack it.
   */
  readonly ensembles?: Readonly<Record<string, string>> | undefined;
  /** The servers of that ensemble, if it is external and the option lists an alias. Like `ensembles`, it is not a setting. */
  readonly aliasedServers?: readonly string[] | undefined;
  /** The cluster file's `allow` comments for changes, by `consentOf`. They are not settings, and earlier records lack them. */
  readonly consents?: readonly string[] | undefined;
  /** By option or variable: the secrets that it is made of, such as `env:A env:B`. Not a setting, and earlier records lack it. */
  readonly references?: Readonly<Record<string, string>> | undefined;
  /** Only in the state file: 1 for the first server that joined a running ensemble, 2 for the next, and so on. */
  readonly joined?: number | undefined;
}

/** Passwords by user, or CAs. Each value is a secret. */
export type AccessParts = Readonly<Record<string, RecordText>>;

/** The effective settings of a declared client's ZooKeeper session. */
export interface ClientRecord {
  /** @minLength 1 */
  readonly name: string;
  /** Only if it differs from the name: `kafka` in `client kafka as events`. Earlier records lack it. */
  readonly product?: string | undefined;
  /** @minLength 1 */
  readonly ensemble: string;
  /** The servers of the original, if `ensemble` is an alias. Earlier records lack it. */
  readonly aliasedServers?: readonly string[] | undefined;
  /** `10.0.0.1:2181` */
  readonly servers: readonly string[];
  readonly path: string;
  readonly tls: boolean;
  /** The versions that the servers accept. Undefined without TLS, or if they are unknown. */
  readonly tlsVersions: readonly string[] | undefined;
  /** Undefined without credentials; empty if the name is unknown. */
  readonly user: string | undefined;
  /** In milliseconds. */
  readonly timeout: number | undefined;
  /** In bytes. */
  readonly maxBuffer: number | undefined;
}

/** What runs an imported daemon in place of the service that mesosc manages. It has no PID, which may change before the rollout. */
export interface Predecessor {
  /** A `process` belongs to no service. A `service` of systemd, upstart or SysV has a different name. */
  readonly kind: "process" | "service" | "runit" | "supervisor" | "container";
  /** The name of the service, or of the supervised program. */
  readonly name?: string | undefined;
  /** Set if the daemon runs in a container, whatever starts that. */
  readonly image?: string | undefined;
  /** The word of its command line that identifies the daemon: a main class, or the name of an executable or a JAR file. */
  readonly entryPoint?: string | undefined;
  /** The configuration file on the daemon's command line. */
  readonly configuration?: string | undefined;
  /**
   * The files that start the daemon outside the init system, such as `/etc/rc.local`. A supervised program's own file is first.
   * @default []
   */
  readonly bootFiles: readonly string[];
}

/** Each value is a secret that represents a user and a password. */
export interface PeerCredentials {
  /** The credentials that the server presents when it connects to another one. */
  readonly presents: RecordText;
  readonly accepts: readonly RecordText[];
}

/** A rollout stores this instead of a digest if the host is out of sync. */
export const driftedFiles = "drifted";

/** Marks collected files that differ from the generated ones. It never equals a digest. */
export const otherFiles = "other";

/** The `files` of a service or a bundle has a separate digest for its libraries, because a change to those needs no restart. */
export function withLibraryDigest(files: string, libraries: string): string {
  return `${withoutLibraryDigest(files)}_${libraries}`;
}

export function withoutLibraryDigest(files: string): string {
  return files.replace(/_.*/, "");
}

/** The `files` of each service and bundle of a node, by the name of the service or by `bundleId`. */
export type FileDigests = ReadonlyMap<string, string>;

export type RecordText = Text | SecretDigest;

/** A string in the daemon's own syntax, or a structured value if its parts are compared separately. */
export type RecordValue = RecordText | readonly RecordText[] | ServerList | ServerAddress | Parts;

/** How clients find an ensemble. The order doesn't matter. */
export interface ServerList {
  /** `10.0.0.1:2181` */
  readonly servers: readonly string[];
  /** Undefined for a plain list of hosts. */
  readonly path?: string | undefined;
  /** `user:password` */
  readonly login?: RecordText | undefined;
}

/** The address at which the other servers of an ensemble reach a server: the value of `server.1`. */
export interface ServerAddress {
  readonly host: string;
  /** `2888:3888`, and the server's role if it is an observer. */
  readonly ports: string;
  /** The server's additional addresses, sorted and separated by `|`: `10.1.0.1:2888:3888`. */
  readonly others?: string | undefined;
  /** The client suffix: `2181` or `10.0.0.1:2181`. */
  readonly client?: string | undefined;
}

/** Resources and attributes by name. The order doesn't matter. */
export interface Parts {
  readonly parts: Readonly<Record<string, string>>;
}
