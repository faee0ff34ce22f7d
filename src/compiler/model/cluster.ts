// The cluster model: every reference is resolved, and every value records its origin.
//
// Linking builds it, and the checks and the generator read it. `ensemble main on m[1..3] { tickTime = 2s }` becomes:
//
//     Role      `main`, of the kind "ensemble". Its `target` is the data about ZooKeeper in targets/.
//     Member    one for each of the nodes m1, m2 and m3, with its version, its packaging and its settings
//     Setting   `tickTime`, with the text "2000" and the origin "written". `clientPort` is "2181", with the origin "default".
//
// The other files in this folder answer questions about the model. For example, member-settings.ts looks up an option with or
// without the daemon's default, and layout-of.ts finds a member's layout: the files and the service of its packaging and
// version.
import type { Option } from "../catalog/option.ts";
import type { Version } from "../catalog/version.ts";
import type { Value } from "../catalog/value.ts";
import type { Cgroups, InitTarget, DaemonTarget, Targets } from "../targets/target.ts";
import type { AgentsSyntax, ClusterSyntax, EnsembleSyntax, FrameworkSyntax, MastersSyntax } from "../syntax/syntax.ts";
import type { Secret, Text } from "../../support/secret.ts";
import type { Source, Span } from "../text/source.ts";
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import type { NamedPlatform } from "../targets/newer-platform.ts";
import type { Client, ClientAddress } from "./clients/client.ts";

export interface Cluster {
  readonly name: string;
  /** The name in `cluster NAME`. */
  readonly span: Span;
  /** For fixes. Undefined if the declaration is missing. */
  readonly syntax?: ClusterSyntax | undefined;
  /** In the order of the file, patterns expanded. */
  readonly nodes: readonly Node[];
  /** The nodes without a role, other than the hosts of clients and the nodes that `except` sets aside. */
  readonly idleNodes?: ReadonlySet<Node>;
  readonly ensembles: readonly Ensemble[];
  readonly masters: Masters | undefined;
  readonly agents: readonly Agents[];
  readonly frameworks: readonly Framework[];
  /** All roles in start order: ensembles, masters, agents, frameworks. */
  readonly roles: readonly Role[];
  /** In the order of the file. */
  readonly clients: readonly Client[];
  readonly certificates: CertificateSettings;
  readonly ssh?: SshSection | undefined;
  /** Whether a rollout installs missing software. */
  readonly install?: boolean;
  /** All known operating systems, for advice that names a different one. */
  readonly platforms?: Targets["platforms"];
  /** All known daemons, for the services of an earlier state. */
  readonly daemons?: Targets["daemons"];
  /** Set if the cluster file has errors, so that roles or nodes may be missing. */
  readonly isPartial?: true;
  /** The `allow` comments for changes, by `consentOf`. Undefined if there are none. */
  readonly consents?: readonly string[] | undefined;
  /** Only if the cluster file reads secrets: the same cluster, with a placeholder that names the secret in place of each value. */
  readonly withoutSecrets?: (() => Cluster | undefined) | undefined;
}

/** The cluster's `ssh { … }`. No value contains anything that `ssh`, a shell or Ansible would expand. */
export interface SshSection {
  readonly user?: string | undefined;
  readonly sudo?: boolean | undefined;
  /** In the syntax of OpenSSH's `ProxyJump`. */
  readonly jump?: string | undefined;
  readonly port?: number | undefined;
}

/** The cluster's `certificates { … }`, with the defaults applied. */
export interface CertificateSettings {
  /** Without a trailing slash. Unless it is absolute, it is relative to the directory of `from`. */
  readonly directory: string;
  /** The file that sets `directory`, or else the main cluster file. */
  readonly from: Source;
  /** The absolute path of `directory`, if the cluster file is on a disk. */
  readonly root: string;
  /** Where the private files are, unless `directory` has them. Like `directory` and `root`. Undefined if `directory` is set. */
  readonly keys?: { readonly directory: string; readonly root: string } | undefined;
  /** If `directory` is set, the default directories, where files may have been left. `shown` is relative to the main cluster file. */
  readonly unusedRoots?: readonly { readonly root: string; readonly shown: string }[];
  readonly validitySeconds: number;
  readonly renewBeforeSeconds: number;
  readonly issuer: "mesosc" | "external";
  /** The settings of the section, except `directory` and `names`. */
  readonly written: ReadonlyMap<string, Setting>;
  /** Additional DNS names and IP addresses, by node name. */
  readonly names: ReadonlyMap<string, readonly string[]>;
  /** The subjects of the clients' certificates, by client name. Omits those that are unknown. */
  readonly subjects: ReadonlyMap<string, string>;
  /** The clients without a certificate file, whether or not they need one. Empty before there is a CA. */
  readonly unissued: readonly Client[];
  /** The keyword `certificates`, or else the cluster's name. */
  readonly span: Span;
}

/** The declaration of a host. */
export interface Node {
  readonly name: string;
  /** The pattern that declares the node. */
  readonly span: Span;
  /** For a node from data: the key of its entry. */
  readonly entry?: Span | undefined;
  /** The value after `at` (`10.0.0.1`, `2001:db8::1`, `m1.example.com`); undefined without `at`. */
  readonly address: Address | undefined;
  /** The address is unknown because of an error, so the node's name doesn't stand for it. */
  readonly hasAddressError?: true | undefined;
  readonly platform: NamedPlatform;
  /** Set if neither the node nor the cluster has `os`, so that `platform` is only assumed. */
  readonly lacksOs?: true | undefined;
  /** The cgroups version that the host boots with; undefined if it is unknown. */
  readonly cgroups: Cgroups | undefined;
  /** Undefined for `firewall = none`, and if no block sets it. The span is the setting's value. */
  readonly firewall?: { readonly kind: "nftables"; readonly span: Span } | undefined;
  /** Set if neither the node nor the cluster has `firewall`. */
  readonly lacksFirewall?: true | undefined;
  /** `source_addresses`: additional addresses and networks that the node connects from. */
  readonly sourceAddresses?: readonly Address[] | undefined;
  /** Custom settings in the node's block (`rack`, `zone`), for `${node.rack}`. */
  readonly settings: ReadonlyMap<string, NodeSetting>;
}

export interface Address extends ClientAddress {
  /** Set if a node's address comes from a JSON file or a `-D` list: how it is matched with the node. */
  readonly matchedBy?: "name" | "position";
}

export interface NodeSetting {
  readonly key: string;
  /** The items of a list are joined with commas. */
  readonly text: string;
  readonly items?: readonly string[];
  readonly span: Span;
  /** A field of the node's data that nothing refers to. It is meant for another tool, and could be a secret. */
  readonly isUnusedData?: true;
}

interface RoleCommon {
  /** `main`, `marathon`, `batch`; `masters` and `agents` if they have no name. */
  readonly name: string;
  /** The keyword and name of its declaration, for messages about the whole role. */
  readonly span: Span;
  readonly target: DaemonTarget;
  /**
   * The name of an additional instance. It is set if another role runs the same daemon on some of this role's nodes, using
   * the package's own files and service. Undefined for that other role.
   */
  readonly instance: string | undefined;
  /** In the order of the selector. */
  readonly members: readonly Member[];
}

export interface Ensemble extends RoleCommon {
  readonly kind: "ensemble";
  readonly syntax: EnsembleSyntax;
  /** Declared with `servers = […]`: it is managed elsewhere and has no members. */
  readonly external: boolean;
  /** For an external ensemble: the ensemble whose servers it lists under different addresses. */
  readonly aliasOf?: string | undefined;
  /** Set if data decides which nodes are servers. A server's default ID is then the number in its name, and not its position. */
  readonly hasIdsFromNames?: boolean;
  /** The addresses for clients and for other members, in ID order. */
  readonly servers: readonly EnsembleServer[];
}

export interface EnsembleServer {
  /** Undefined for an external ensemble. */
  readonly id: number | undefined;
  readonly idOrigin: Origin;
  /** Whether `ids` lists the server by its node's name or by its address, or refers to a label; undefined for the default ID. */
  readonly idKey?: "name" | "address" | "label" | undefined;
  readonly host: string;
  /** The address for clients: `clientPortAddress`, if that is on a different network. */
  readonly clientHost: string;
  /** The TLS port if there is no plaintext port. */
  readonly clientPort: number;
  readonly peerPort: number;
  readonly electionPort: number;
  /** The settings of these two ports, if there are any. */
  readonly portOrigins?: readonly Origin[];
  readonly observer: boolean;
  /** Set if the server's line ends with its client port. `host` is undefined if it accepts clients on all addresses. */
  readonly advertised?: { readonly host: string | undefined; readonly span: Span } | undefined;
  /** Additional addresses for its peers, each as `host:peerPort:electionPort`. */
  readonly otherAddresses?: { readonly addresses: readonly string[]; readonly span: Span } | undefined;
  readonly member: Member | undefined;
  /** The address in `servers`, or the node's selector term. */
  readonly span: Span;
}

export interface Masters extends RoleCommon {
  readonly kind: "masters";
  readonly syntax: MastersSyntax;
}

export interface Agents extends RoleCommon {
  readonly kind: "agents";
  readonly syntax: AgentsSyntax;
}

export interface Framework extends RoleCommon {
  readonly kind: "framework";
  readonly syntax: FrameworkSyntax;
}

export type Role = Ensemble | Masters | Agents | Framework;

/** How a service is installed and run; the cluster, its nodes and roles may each set it. */
export interface Deployment {
  /** The installed version, for paths, records and messages. */
  readonly release: Version;
  /** The version to look up in the target data. Equals `release`, unless that is newer than the data. */
  readonly version: Version;
  readonly versionOrigin: Origin;
  /** The innermost block that sets the version, if any does. */
  readonly versionLevel?: "override" | "role" | "node" | "cluster" | undefined;
  /** The written version, if the operating system's package runs instead. */
  readonly ignoredVersion?: { readonly release: Version; readonly span: Span } | undefined;
  readonly packaging: string;
  readonly packagingOrigin: Origin;
  readonly init: InitTarget;
  readonly initFlavor: string;
  readonly user: string | undefined;
  readonly userOrigin?: Origin | undefined;
  readonly prefix: string | undefined;
}

/** One role on one node: a service. */
export interface Member extends Deployment {
  readonly role: Role;
  readonly node: Node;
  /** The selector term that selected the node. */
  readonly span: Span;
  /** The wildcard that matched the node: that term, or a term of the group that it names. */
  readonly wildcard?: Span | undefined;
  /** Keyed by option name. */
  readonly settings: ReadonlyMap<string, Setting>;
  /** The enabled features. Their options are in `settings`. */
  readonly features: readonly Feature[];
  /** Options whose value was rejected with an error: they count as set, with an unknown value. */
  readonly invalidOptions: ReadonlySet<string>;
  /** The options that the cluster file sets to `unset`, so that mesosc doesn't derive them. */
  readonly unsetOptions: ReadonlyMap<string, UnsetOption>;
  /** The same for the variables that mesosc generates. */
  readonly unsetVariables: ReadonlySet<string>;
  /** `service { … }`, `jvm { … }`: mesosc's own settings (src/compiler/link/values/language-settings.ts). */
  readonly service: ReadonlyMap<string, Setting>;
  readonly jvm: ReadonlyMap<string, Setting>;
  /** `backup { … }` of an ensemble's member. For a master, use `backupOf`. */
  readonly backup?: BackupSettings | undefined;
  /** `kerberos { … }` as written. For the values in effect, use `kerberosLogin`. */
  readonly kerberos?: ReadonlyMap<string, Setting> | undefined;
  /** `software { … }` as written. For what a rollout installs, use `daemonSoftware`. */
  readonly software?: SoftwareSection | undefined;
  /** `environment { … }`, in the order written. */
  readonly environment: readonly EnvironmentVariable[];
  /** The server ID of an ensemble member. */
  readonly id: number | undefined;
  readonly observer: boolean;
}

interface SoftwareSection {
  /** Shell code. */
  readonly command: Text | undefined;
  /** The keyword `software`. */
  readonly span: Span;
  readonly written: ReadonlyMap<string, Setting>;
  /** The resolved path of `tarball`. */
  readonly tarball: string | undefined;
}

/** An ensemble's `backup { … }` on one server, with the defaults applied. */
export interface BackupSettings {
  /** The directory for the archives. Absolute, without repeated or trailing slashes. */
  readonly to: string;
  /** One of `backupIntervals`. */
  readonly everySeconds: number;
  /** The number of scheduled archives to keep; at least 1. */
  readonly keep: number;
  /** A shell command. It is a secret if it contains one, or a hard-coded password. */
  readonly after?: Text | undefined;
  /** The keyword `backup`. */
  readonly span: Span;
  /** The settings that the cluster file sets, by key, with their spans and origins. */
  readonly written: ReadonlyMap<string, Setting>;
}

/** A setting such as `metrics = true`, which expands to options. */
export interface Feature {
  readonly name: string;
  /** The key in the cluster file. */
  readonly span: Span;
}

/** `OPTION = unset` */
export interface UnsetOption {
  readonly option: Option;
  readonly keySpan: Span;
  readonly valueSpan: Span;
}

/** An option of a daemon, with its value on a member. */
export interface Setting {
  readonly option: Option;
  readonly value: Value;
  /** The value in the daemon's own syntax, unquoted; `a secret` if it contains one. */
  readonly text: string;
  readonly secret: Secret | undefined;
  readonly origin: Origin;
  /** The location of the key in the cluster file. */
  readonly keySpan: Span | undefined;
  /** The location of the value in the cluster file. */
  readonly valueSpan: Span | undefined;
}

export interface EnvironmentVariable {
  readonly name: string;
  readonly text: Text;
  /** The content of the file that `text` names, if mesosc copies it to the host. */
  readonly content?: Text | undefined;
  /** Where the content was read from, for messages. */
  readonly file?: string | undefined;
  readonly origin: Origin;
  readonly keySpan: Span;
}

/** The services that a node runs, in start order. */
export function membersOn(cluster: Cluster, node: Node): readonly Member[] {
  return membersByNode(cluster).get(node) ?? [];
}

/** The nodes that run more than one service, where services can conflict. */
export function multiServiceNodes(cluster: Cluster): readonly Node[] {
  return cluster.nodes.filter((node) => membersOn(cluster, node).length > 1);
}

const membersByNode = memoize(({ roles }: Cluster) => groupBy(membersOf(roles), ({ node }) => node));

/** The members of all these roles. There can be thousands, and `flatMap` is much slower than a loop. */
export function membersOf(roles: readonly Role[]): readonly Member[] {
  const members: Member[] = [];
  for (const role of roles) for (const member of role.members) members.push(member);
  return members;
}

/** Undefined unless the feature is enabled. */
export function featureOf({ features }: Member, name: string): Feature | undefined {
  return features.find((feature) => feature.name === name);
}

export function settingOf(member: Member, key: string): Setting | undefined {
  return member.settings.get(key);
}

/** All settings of a member, sorted by name (by code unit). */
export function settingsOf({ settings }: Member): Setting[] {
  return [...settings.values()].sort((left, right) => (left.option.name < right.option.name ? -1 : 1));
}

declare const checked: unique symbol;
/** A cluster in which no check found an error. Files can be generated only from a checked cluster. */
export type CheckedCluster = Cluster & { readonly [checked]: true };

/** Where a value came from. */
export type Origin =
  /** Written in a cluster file. For a `let`, the span is the value's definition. A section has its `entries`, which can come from other blocks. */
  | { readonly kind: "written"; readonly span: Span; readonly entries?: ReadonlyMap<string, Origin> }
  /** Computed, such as `quorum`, with a short explanation (`a majority of 3 masters`) and the spans of its inputs. */
  | { readonly kind: "derived"; readonly how: string; readonly from: readonly Span[] }
  /** A default. `how` names its source: mesosc, or the daemon's package. */
  | { readonly kind: "default"; readonly how: string }
  /** `-D name=value`. */
  | { readonly kind: "command-line"; readonly name: string };
