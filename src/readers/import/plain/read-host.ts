// Reads one host from mounted files, and replaces the mount paths with the user's own paths.
//
// The importer expects a host's file system, so a `MountedStore` shows it each of the user's files at an assumed path, the mount
// path. With /repo/zk1/zoo.cfg at /etc/zookeeper/conf/zoo.cfg, `readHost("/repo/zk1", …)` returns the node zk1 with a ZooKeeper
// daemon, whose option `dataDir` has the `file` /repo/zk1/zoo.cfg.
import type { Version } from "../../../compiler/catalog/version.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { parentName, type Project } from "../../hosts/containers/compose/project.ts";
import type { ContainerFacts } from "../../hosts/containers/container-facts.ts";
import type { PodContainer } from "../../hosts/containers/kubernetes/containers.ts";
import type { Replicas } from "../../hosts/containers/kubernetes/workloads.ts";
import { locateExpansionErrors } from "../../hosts/expansion-limit.ts";
import { nameOf } from "../../hosts/files/node-files.ts";
import type { ComposeService, ServiceDefinition } from "../../hosts/init/service-definition.ts";
import { withoutTemplateSuffix } from "../../hosts/syntax/placeholders.ts";
import { readNode, type ImportedDaemon, type ImportedNode } from "../nodes/imported-node.ts";
import type { MountedStore } from "./mounts.ts";
import type { RecognizedInput, RoleGuess } from "./recognize.ts";
import type { PlainFiles } from "./plain-files.ts";
import type { Setting } from "../../hosts/syntax/traced.ts";
import type { Doubt } from "../../hosts/containers/doubt.ts";

/** A host or a container. The `file` of each option is an absolute path, or empty for the default of a package. */
export interface PlainHost {
  /** Set for a part of another host's settings, such as a patch for Kustomize. It is checked, but isn't a further server. */
  readonly isFragment?: boolean;
  readonly node: ImportedNode;
  /** Its directory, or its file if it has no directory of its own. */
  readonly path: string;
  /** The files that it was read from. */
  readonly paths: readonly string[];
  /** Set only for a container: its name in the Compose file, the Kubernetes manifest or the script at `path`. */
  readonly service?: string;
  /** The kind of file at `path`, if it is a Kubernetes manifest or a script with `docker run`. Otherwise, undefined. */
  readonly spelling?: "manifest" | "script";
  /** Distinguishes the sets of containers in one file that never run together. */
  readonly project?: string | undefined;
  /** Set if the container can run any number of times, as in a loop or a DaemonSet. */
  readonly isCountUnknown?: boolean;
  /** The hosts of one workload share this object. A Compose service has it only with several replicas, and is one host. */
  readonly replicas?: Replicas;
  /** Set together with `replicas`, for a pod. */
  readonly podContainer?: PodContainer;
  readonly container?: PlainContainer;
  /** Why its settings can differ from what the files show. Checks ask `lint/certainty.ts` instead. */
  readonly doubts?: readonly Doubt[];
  /** Set if a daemon was inferred from the names of the files in a directory. */
  readonly guessedRole?: RoleGuess | undefined;
  readonly compose?: ComposeFacts;
  /** The services in the same file that seem to run a daemon, but whose settings can't be read. Only one host has them. */
  readonly unreadServices?: readonly UnreadService[];
  /** The hosts that start together share this object, and are never compared with other hosts. */
  readonly alternative?: Alternative;
  /** The files with profiles or overlays beyond the limit. Only one host has them. */
  readonly uncheckedAlternatives?: readonly string[];
}

/** One of several ways to start a Compose project. */
export interface Alternative {
  readonly profiles: readonly string[];
  readonly overlay: Overlay | undefined;
  /** Whether another profile has more masters, which can run on other hosts. */
  readonly lacksMasters: boolean;
}

/** A Compose file that runs on top of a project. */
export interface Overlay<Base = { readonly path: string }> {
  readonly path: string;
  readonly base: Base;
  /** Whether the file could also run alone, or on top of a different base. */
  readonly isGuess: boolean;
}

export interface ComposeDefinition {
  readonly project: Project;
  /** Those that start together. */
  readonly services: ReadonlySet<string>;
  /** Whether it is the default project of its directory, and has no overlay that could declare what it lacks. */
  readonly isStandalone: boolean;
}

export interface UnreadService {
  readonly name: string;
  readonly keys: ReadonlyMap<string, Setting>;
}

export interface ComposeFacts extends ComposeService {
  /** The options and the arguments of the service, as `docker run` would get them. */
  readonly words: readonly string[];
  readonly definition?: ComposeDefinition;
}

/** The facts about a container that a cluster file has no place for. */
export interface PlainContainer {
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
  readonly facts?: ContainerFacts | undefined;
  /** All containers that start together, including this one. The hosts of a project share one array. */
  readonly project?: readonly ContainerFacts[] | undefined;
}

export interface HostReader {
  readonly files: PlainFiles;
  readonly targets: Targets;
  /** The versions that the user states, by program. */
  readonly stated?: ReadonlyMap<string, Version> | undefined;
  /** By path. */
  readonly inputs: ReadonlyMap<string, RecognizedInput>;
}

/** With `services`, it reads only those containers, instead of searching the files for services. */
export function readHost(
  path: string,
  store: MountedStore,
  { files, targets }: HostReader,
  services?: readonly ServiceDefinition[],
): PlainHost {
  const source = { name: nodeNameOf(nameOf(path)), files: store, onlyServices: services };
  const node = readMounted(path, store, files, () => readNode(source, targets));
  const real = (mountPath: string): string => store.realPath(mountPath) ?? "";
  // A missing file has no real path. In its mount path, `parentName` stands for a directory above a Compose file.
  const shown = (mountPath: string): string =>
    real(mountPath) === "" ? mountPath.replaceAll(`/${parentName}`, "/..") : files.shown(real(mountPath));
  const daemons = node.daemons.map((daemon): ImportedDaemon => ({
    ...daemon,
    realPathOf: store.realPath,
    options: new Map([...daemon.options].map(([name, given]) => [name, { ...given, file: real(given.file) }])),
    unused: daemon.unused.map((each) => ({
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
 * of the mount path. An error without a position has the mount path "", and gets `hostPath`.
 */
export function readMounted<Result>(
  hostPath: string,
  store: MountedStore,
  files: PlainFiles,
  read: () => Result,
): Result {
  return locateExpansionErrors(read, (mountPath) => {
    const path = (mountPath === "" ? undefined : store.realPath(mountPath)) ?? hostPath;
    return { path, shown: files.shown(path) };
  });
}

/** `zoo1` for `zoo1.cfg`. */
export function nodeNameOf(name: string): string {
  const stem = withoutTemplateSuffix(name).replace(/(?:\.(?:cfg|conf|properties|ya?ml))+$/, "");
  const valid = stem.replaceAll(/[^A-Za-z\d.-]+/g, "-").replaceAll(/^[.-]+|[.-]+$/g, "");
  return /^[A-Za-z]/.test(valid) ? valid : `host${valid.replaceAll(".", "-")}`;
}
