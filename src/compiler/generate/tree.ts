// The generated files and services of each node, in memory.
import type { ServiceLimits } from "../targets/service-limits.ts";
import type { NodeRecord } from "../record/record.ts";
import type { Text } from "../../support/secret.ts";
import type { Origin } from "../model/cluster.ts";
import type { UnitSection } from "../targets/directives.ts";
import type { NodeSets } from "../link/names/name-sets.ts";

/** One file or symbolic link of a node's tree. */
export interface TreeFile {
  readonly kind: "file" | "link";
  /** The absolute path on the host. It is normalized, so it cannot escape the node's output directory. */
  readonly path: string;
  /** Permission bits such as 0o644; ignored for links. */
  readonly mode: number;
  readonly owner: string;
  readonly group: string;
  /** The content of a file, or the target of a link. It is a `Secret` if it contains one; then only the owner can read the file. */
  readonly content: Text;
  /** If `content` is a `Secret`: the same content with a placeholder for each value that contains a secret. */
  readonly redacted?: string;
  /** The services that need the file. */
  readonly services: readonly string[];
  /** The bundle that the file belongs to, instead of a service. */
  readonly bundle?: string | undefined;
  /** Set if the content is mesosc's own shell code, with no values other than names. A snapshot omits the content. */
  readonly isLibrary?: true;
  /** Where the values in the file came from, in order of appearance without duplicates. Each is a single line. */
  readonly origins: readonly string[];
}

/** A service that a node runs. Its values are not quoted yet. */
export interface Service extends ServiceLimits {
  readonly name: string;
  readonly description: string;
  /** `masters` or `framework marathon`, for messages and the manifest. */
  readonly role: string;
  readonly command: readonly Text[];
  readonly environment: readonly { readonly name: string; readonly value: Text }[];
  /** An existing file with `KEY="value"` lines. */
  readonly environmentFile: string | undefined;
  readonly user: string;
  /** Set if its guard creates `user` on a host that lacks it. */
  readonly createsUser?: true | undefined;
  readonly workingDirectory: string | undefined;
  /** Created before the service starts, and owned by `user`. */
  readonly directories: readonly string[];
  /** Closed to other users before the service starts, if they exist. */
  readonly logDirectories?: readonly string[];
  /** The directories that its guard script checks before each start. Undefined if it has no state. */
  readonly stateDirectories?: readonly string[] | undefined;
  /** Set if a script builds its Java keystore before each start. */
  readonly buildsKeystore?: true;
  /** Services of this node that start before it. */
  readonly after: readonly string[];
  /** Services of the host that it depends on, and that mesosc doesn't manage. */
  readonly needs?: readonly string[] | undefined;
  /** The lines that the `service` section adds to a systemd unit. */
  readonly unitLines?: readonly UnitLine[];
  readonly kill: "process" | "group";
  readonly successStatus: readonly number[];
  /** The package's other services, which must not run on this host unless the cluster file assigns them to it. */
  readonly switchedOff: readonly string[];
  /** The command or the environment contains a secret, so the file that defines the service does too. */
  readonly secret: boolean;
}

/** A named set of node-level files, such as a script and its timer. The files are delivered and removed together. */
export interface Bundle {
  /** Unique on the node: `zookeeper-backup`. */
  readonly name: string;
  /** The service that the files work with, if there is one. They are delivered after that service's steps. */
  readonly service?: string | undefined;
  /** The settings that `plan` shows, named as in the cluster file: `{ every: "1h" }`. */
  readonly settings: Readonly<Record<string, Text>>;
  readonly onChange: OnChange;
  /** The paths of its libraries. Bundles can share one, whose `bundle` is then the first of them. */
  readonly libraries?: readonly string[] | undefined;
}

/** What a change of a bundle's files requires. A file that requires a restart belongs to its service, where the gate protects it. */
export type OnChange = { readonly kind: "nothing" } | Reload;

/** Commands run as root, in order, until one fails. They must be idempotent, because an interrupted run repeats them. */
export interface Reload {
  readonly kind: "reload";
  /** Runs after the files are in place. If it fails, the previous files are restored. */
  readonly activate: readonly Command[];
  /** Runs before the files are removed. Must succeed even if the files are already gone, or were never activated. */
  readonly deactivate: readonly Command[];
  /** Read-only. Succeeds if the files are in effect; a failure is drift, which `activate` corrects. */
  readonly verify?: readonly Command[];
}

/** The words of a command, not quoted yet. */
export type Command = readonly string[];

export interface NodeTree {
  readonly node: string;
  readonly address: string | undefined;
  /** The name of its operating system: `debian12`. */
  readonly os: string;
  /** Sorted by path. */
  readonly files: readonly TreeFile[];
  /** In start order. */
  readonly services: readonly Service[];
  /** The node-level files. */
  readonly bundles: readonly Bundle[];
  /** The version of each service's daemon, by service name. */
  readonly releases: Readonly<Record<string, string>>;
  /**
   * The settings that can't simply change on an existing service: the location of its state, and its identity. The keys are daemon,
   * service and option. Contains no secrets: a ZooKeeper URL is reduced to its path.
   */
  readonly fixed: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, string>>>>>>;
  /** The node's server ID in each ensemble that it belongs to, by ensemble. */
  readonly ids: Readonly<Record<string, number>>;
  readonly optionFolders: readonly OptionFolder[];
  /** The configuration of the node's services. */
  readonly record: NodeRecord;
}

/** A directory in which the daemon reads every file as an option, so it must not contain other files. */
export interface OptionFolder {
  readonly path: string;
  /** A regular expression: files with such names are not read. */
  readonly ignores: string;
}

/** Nodes are generated one at a time, so that a large cluster does not have to fit into memory. */
export interface ClusterTrees {
  readonly cluster: string;
  /** The names of all nodes, in the order of the cluster file. */
  readonly nodeNames: readonly string[];
  nodeSets(): NodeSets;
  /** An absolute path, which the output directory must not contain. Undefined unless a role has `tls = true`. */
  readonly certificateDirectory?: string | undefined;
  nodes(): Iterable<NodeTree>;
}

export interface UnitLine {
  readonly section: UnitSection;
  readonly text: string;
  readonly origin?: Origin;
}
