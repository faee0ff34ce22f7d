// Reads one host from a `VirtualStore`, and replaces the virtual paths with the user's own paths.
//
// The importer expects a host's file system, so a `VirtualStore` shows it each of the user's files at the path where a package
// would install it. With /repo/zk1/zoo.cfg at /etc/zookeeper/conf/zoo.cfg, `readHost("/repo/zk1", …)` returns the node zk1 with a
// ZooKeeper daemon, whose option `dataDir` has the `file` /repo/zk1/zoo.cfg.
import type { Version } from "../../../compiler/catalog/version.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { parentDirectoryMarker, type Project } from "../../hosts/containers/compose/project.ts";
import type { ContainerSpec } from "../../hosts/containers/container-spec.ts";
import type { PodContainer } from "../../hosts/containers/kubernetes/containers.ts";
import type { Replicas } from "../../hosts/containers/kubernetes/workloads.ts";
import { locateExpansionErrors } from "../../hosts/expansion-limit.ts";
import { nameOf } from "../../hosts/files/node-files.ts";
import type { ComposeService, ServiceDefinition } from "../../hosts/init/service-definition.ts";
import { withoutTemplateSuffix } from "../../hosts/syntax/placeholders.ts";
import { readNode, type ImportedDaemon, type ImportedNode } from "../nodes/imported-node.ts";
import type { VirtualStore } from "./virtual-store.ts";
import type { RecognizedInput, RoleConfidence } from "./recognize.ts";
import type { UserFiles } from "./user-files.ts";
import type { TracedSetting } from "../../hosts/syntax/traced.ts";
import type { Uncertainty } from "../../hosts/containers/uncertainty.ts";

/** A host or a container. The `file` of each option is an absolute path, or empty for the default of a package. */
export interface InferredHost {
  /** Set for a part of another host's settings, such as a patch for Kustomize. It is checked, but isn't a further server. */
  readonly isFragment?: boolean;
  readonly node: ImportedNode;
  /** Its directory, or its file if it has no directory of its own. */
  readonly path: string;
  /** The files that it was read from. */
  readonly paths: readonly string[];
  /** The name in the Compose file, the Kubernetes manifest or the script at `path`. */
  readonly containerName?: string;
  /** Undefined unless `path` is a Kubernetes manifest or a script with `docker run`. */
  readonly fileKind?: "manifest" | "script";
  /** Distinguishes the sets of containers in one file that never run together. */
  readonly projectKey?: string | undefined;
  /** Set if the container can run any number of times, as in a loop or a DaemonSet. */
  readonly isCountUnknown?: boolean;
  /** The hosts of one workload share this object. A Compose service has it only with several replicas, and is one host. */
  readonly replicas?: Replicas;
  /** Set together with `replicas`, for a pod. */
  readonly podContainer?: PodContainer;
  readonly container?: ContainerSettings;
  /** Why its settings can differ from what the files show. Checks ask `lint/certainty.ts` instead. */
  readonly uncertainties?: readonly Uncertainty[];
  /** Set if a daemon was inferred from the names of the files in a directory. */
  readonly assumedRole?: RoleConfidence | undefined;
  readonly compose?: ComposeContainer;
  /** The services in the same file that seem to run a daemon, but whose settings can't be read. Only one host has them. */
  readonly unreadServices?: readonly UnreadService[];
  /** The hosts that start together share this object, and are never compared with other hosts. */
  readonly composeVariant?: ComposeVariant;
  /** The files with profiles or overlays beyond the limit. Only one host has them. */
  readonly uncheckedVariants?: readonly string[];
}

/** One of several ways to start a Compose project. */
export interface ComposeVariant {
  readonly profiles: readonly string[];
  readonly overlay: ComposeOverlay | undefined;
  /** Whether another profile has more masters, which can run on other hosts. */
  readonly lacksMasters: boolean;
}

/** A Compose file that runs on top of a project. */
export interface ComposeOverlay<Base = { readonly path: string }> {
  readonly path: string;
  readonly base: Base;
  /** Whether the file could also run alone, or on top of a different base. */
  readonly isAssumed: boolean;
}

export interface ComposeDefinition {
  readonly project: Project;
  /** Those that start together. */
  readonly services: ReadonlySet<string>;
  /** Whether it is the default project of its directory, and has no overlay that could declare what it lacks. */
  readonly isStandalone: boolean;
  /** Whether a Compose file outside the project has the name in a top-level section such as `networks`. */
  readonly isDeclaredElsewhere: (section: string, name: string) => boolean;
}

export interface UnreadService {
  readonly name: string;
  readonly keys: ReadonlyMap<string, TracedSetting>;
}

export interface ComposeContainer extends ComposeService {
  /** The options and the arguments of the service, as `docker run` would get them. */
  readonly words: readonly string[];
  readonly definition?: ComposeDefinition;
}

/** The facts about a container that a cluster file has no place for. */
export interface ContainerSettings {
  /** The variables that the files set. */
  readonly variables: ReadonlyMap<string, string>;
  /** As it is written: `512m`. */
  readonly memory: string | undefined;
  /** Whether `myid` is in a directory of the host, which can have that file although the repository lacks it. */
  readonly mountsIdFile: boolean;
  /** Whether the host provides the configuration, which the image would otherwise write from its variables. */
  readonly mountsConfiguration?: boolean;
  /** The paths in the container of the files that the image writes only once, if they outlive the container. */
  readonly keptIdFile?: string | undefined;
  readonly keptConfiguration?: string | undefined;
  /** Its mounts, ports, health checks and names. */
  readonly spec?: ContainerSpec | undefined;
  /** All containers that start together, including this one. The hosts of a project share one array. */
  readonly siblingContainers?: readonly ContainerSpec[] | undefined;
}

export interface HostReader {
  readonly files: UserFiles;
  readonly targets: Targets;
  /** The versions that the user states, by program. */
  readonly stated?: ReadonlyMap<string, Version> | undefined;
  /** By path. */
  readonly inputs: ReadonlyMap<string, RecognizedInput>;
}

/** With `services`, it reads only those containers, instead of searching the files for services. */
export function readHost(
  path: string,
  store: VirtualStore,
  { files, targets }: HostReader,
  services?: readonly ServiceDefinition[],
): InferredHost {
  const source = { name: nodeNameOf(nameOf(path)), files: store, onlyServices: services };
  const node = withRealPathsInErrors(path, store, files, () => readNode(source, targets));
  const real = (virtualPath: string): string => store.realPath(virtualPath) ?? "";
  // A missing file has no real path. In its virtual path, `parentDirectoryMarker` stands for a directory above a Compose file.
  const shown = (virtualPath: string): string =>
    real(virtualPath) === ""
      ? virtualPath.replaceAll(`/${parentDirectoryMarker}`, "/..")
      : files.displayPath(real(virtualPath));
  const daemons = node.daemons.map((daemon): ImportedDaemon => ({
    ...daemon,
    realPathOf: store.realPath,
    options: new Map([...daemon.options].map(([name, given]) => [name, { ...given, file: real(given.file) }])),
    importIssues: daemon.importIssues.map((each) => ({
      ...each,
      reason: each.explain?.(each.names, shown(each.file)) ?? each.reason,
    })),
  }));
  // The files of the servers that the importer left out are read again, as hosts of their own.
  const skipped = new Set(node.colocated.flatMap(({ options }) => [...options.values()].map(({ file }) => real(file))));
  const inUse = new Set(daemons.flatMap(({ options }) => [...options.values()].map(({ file }) => file)));
  // The search for services also opens configuration files that no daemon uses. Leaving them out of `paths` lets them become
  // hosts of their own. For containers, there is no such search.
  const isConfiguration = (each: string): boolean => services === undefined && /\.(?:cfg|properties)$/.test(each);
  const isUsed = (each: string): boolean => inUse.has(each) || (!skipped.has(each) && !isConfiguration(each));
  const unread = node.unread.map((each) => ({ ...each, path: shown(each.path) }));
  return { node: { ...node, daemons, colocated: [], unread }, path, paths: [...store.used].filter(isUsed) };
}

/**
 * Calls `read`. If a variable or a YAML alias expands beyond the size limit, the error is rethrown with the user's path in place
 * of the virtual path. An error without a position has the virtual path "", and gets `hostPath`.
 */
export function withRealPathsInErrors<Result>(
  hostPath: string,
  store: VirtualStore,
  files: UserFiles,
  read: () => Result,
): Result {
  return locateExpansionErrors(read, (virtualPath) => {
    const path = (virtualPath === "" ? undefined : store.realPath(virtualPath)) ?? hostPath;
    return { path, displayPath: files.displayPath(path) };
  });
}

/** `zoo1` for `zoo1.cfg`. */
export function nodeNameOf(name: string): string {
  const stem = withoutTemplateSuffix(name).replace(/(?:\.(?:cfg|conf|properties|ya?ml))+$/, "");
  const valid = stem.replaceAll(/[^A-Za-z\d.-]+/g, "-").replaceAll(/^[.-]+|[.-]+$/g, "");
  return /^[A-Za-z]/.test(valid) ? valid : `host${valid.replaceAll(".", "-")}`;
}
