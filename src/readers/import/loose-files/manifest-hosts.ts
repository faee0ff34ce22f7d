// Reads each replica in the Kubernetes manifests of a directory as a host, and each zoo.cfg in a ConfigMap that none of them uses.
//
// A StatefulSet `zk` with three replicas of `zookeeper:3.9` becomes the hosts zk-0, zk-1 and zk-2, with `fileKind: "manifest"`.
// They share one `replicas` object.
import { firstOfEach, groupBy, groupsOfSeveral } from "../../../support/group-by.ts";
import { readContainers, type PodContainer } from "../../hosts/containers/kubernetes/containers.ts";
import { seemsToRunEnsemble } from "../../hosts/containers/kubernetes/mentions.ts";
import {
  indexConfigMaps,
  parseResources,
  readConfigMap,
  type ConfigMap,
  type Resource,
} from "../../hosts/containers/kubernetes/resources.ts";
import { findWorkloads, type Workload } from "../../hosts/containers/kubernetes/workloads.ts";
import { createNodeFiles, nameOf } from "../../hosts/files/node-files.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { indexByName, join, toText, type Traced } from "../../hosts/syntax/traced.ts";
import { mentionsServerLine } from "../../../compiler/record/server-line.ts";
import { readServiceHosts } from "./container-hosts.ts";
import { seemsToRunDaemon } from "./recognized-service.ts";
import { createVirtualStore, withEmbeddedFiles, type VirtualStore } from "./virtual-store.ts";
import { unknownServers, withoutSubstitutions } from "../../hosts/syntax/placeholders.ts";
import { nodeNameOf, readHost, withRealPathsInErrors, type HostReader, type InferredHost } from "./read-host.ts";
import { myidVirtualPath, mayRunDaemon, zooCfgVirtualPath, recognizeFile } from "./recognize.ts";
import { findYamlFormat } from "./yaml-format.ts";
import { joinPath } from "./paths.ts";
import { findKustomizeFiles } from "./kustomize.ts";

interface Directory {
  readonly reader: HostReader;
  /** The path of a resource's file. */
  readonly pathOf: (resource: Resource) => string;
  /** The manifests, with the given parts of them as files of their own. */
  readonly createStore: (embedded: ReadonlyMap<string, Traced>) => VirtualStore;
  /** The values of ConfigMaps that a daemon has read as files. */
  readonly read: Set<Traced>;
}

/** `paths` are the manifests to check. The others in the directory supply ConfigMaps, Services and clients. */
export function readManifestHosts(
  folder: string,
  paths: readonly string[],
  reader: HostReader,
): readonly InferredHost[] {
  // A path without such an extension is standard input, which has nothing to do with the files in the working directory.
  const isInFolder = (path: string): boolean => isYamlName(path) || path.endsWith(".json");
  const [inFolder, piped] = [paths.filter(isInFolder), paths.filter((path) => !isInFolder(path))];
  const names = inFolder.length === 0 ? [] : [...(reader.files.store.entries(folder)?.keys() ?? [])];
  const isSibling = (path: string): boolean =>
    isYamlName(path) &&
    reader.files.isExcluded?.(path) !== true &&
    findYamlFormat(reader.files.tryRead(path) ?? "") === "manifest";
  const siblings = names.map((name) => joinPath(folder, name)).filter(isSibling);
  const groups = [[...new Set([...siblings, ...inFolder])].sort(), ...piped.map((path) => [path])];
  return groups.flatMap((group) => readTogether(folder, group, new Set(paths), reader));
}

function isYamlName(path: string): boolean {
  return /\.ya?ml$/.test(path);
}

function readTogether(
  folder: string,
  paths: readonly string[],
  checked: ReadonlySet<string>,
  reader: HostReader,
): readonly InferredHost[] {
  const store = createVirtualStore(
    reader.files.store,
    { files: new Map(paths.map((path) => [`/${nameOf(path)}`, path])) },
    new Map(paths.map((path) => [path, { kind: "manifest", path, virtualPath: "" }])),
  );
  const read = new Set<Traced>();
  const pathOf = ({ file }: Resource): string => joinPath(folder, nameOf(file));
  const directory: Directory = {
    reader,
    pathOf,
    read,
    createStore: (embedded) => withEmbeddedFiles(store, embedded, read),
  };
  // Kustomize can change the files in `bases`, merges those in `patches` into others, and sets the replicas of the `scaled`
  // workloads.
  const { bases, patches, scaled } = findKustomizeFiles(folder, reader.files);
  const { configMaps, containers } = withRealPathsInErrors(paths[0] ?? folder, store, reader.files, () => {
    const files = createNodeFiles(store);
    const resources = paths.flatMap((path) => parseResources(`/${nameOf(path)}`, files, mayRunDaemon));
    const all = resources.filter(({ kind }) => kind === "ConfigMap").map(readConfigMap);
    const index = indexConfigMaps(all);
    const allContainers = findWorkloads(resources).flatMap((each) =>
      readContainers(
        scaled.has(each.resource.name) ? withUnknownCount(each) : each,
        index,
        patches.has(pathOf(each.resource)),
      ),
    );
    return { configMaps: all, containers: allContainers };
  });

  // 1. The pods of the containers that run a daemon.
  const isChecked = ({ resource }: { readonly resource: Resource }): boolean => checked.has(pathOf(resource));
  const selected = containers.filter(({ workload, sources }) => isChecked(workload) || sources.some(isChecked));
  const daemons: Daemons = new Map(
    selected.flatMap((each) => readDaemon(each, directory).map((host) => [each, host] as const)),
  );
  const replicas = groupIntoProjects(containers).flatMap((project) => listReplicas(project, daemons, directory));

  // 2. Each zoo.cfg in a ConfigMap that no daemon has read. A container may still use it, unless it is a daemon without
  // uncertainties.
  const opaque = containers.filter((each) => daemons.get(each)?.uncertainties?.length !== 0);
  const users = new Map(opaque.flatMap((user) => user.sources.map((configMap) => [configMap, user] as const)));
  const variables = new Set(containers.flatMap(({ specByPod }) => specByPod[0]?.variables.map(toText) ?? []));
  const loose = configMaps
    .filter(isChecked)
    .flatMap((each) => readUnusedFiles(each, users.get(each), variables, directory));

  // 3. The workloads that have no host so far, but seem to run ZooKeeper with an unknown image.
  const withHosts = new Set([...replicas, ...loose].map((host) => host.replicas));
  const ensembles = selected.filter((each) => !withHosts.has(each.workload.replicas) && seemsToRunEnsemble(each));
  const assumedServers = firstOfEach(ensembles, ({ workload }) => workload).flatMap((each) =>
    assumeServers(each, directory),
  );

  // 4. The remaining containers that seem to run a daemon are reported as skipped.
  const partlyRead = new Set(assumedServers.map(({ podContainer }) => podContainer));
  const unread = selected.filter(
    (each) => !daemons.has(each) && !partlyRead.has(each) && seemsToRunDaemon(each.service),
  );

  // 5. A patch, or a zoo.cfg whose container already has hosts from step 1, is checked without counting as a further server.
  const fragments = new Set(
    loose.filter(({ podContainer }) => podContainer !== undefined && daemons.has(podContainer)),
  );
  const hosts = [...replicas, ...loose, ...assumedServers]
    .map((host) => (patches.has(host.path) || fragments.has(host) ? { ...host, isFragment: true } : host))
    .map((host) => (bases.has(host.path) ? markAsBase(host) : host));
  return withUnreadServices(hosts, unread, directory);
}

type Daemons = ReadonlyMap<PodContainer, InferredHost>;

function withUnknownCount(workload: Workload): Workload {
  return { ...workload, replicas: { ...workload.replicas, count: undefined } };
}

function markAsBase(host: InferredHost): InferredHost {
  return {
    ...host,
    uncertainties: [...(host.uncertainties ?? []), { cause: "base", reason: "Kustomize can change its manifest" }],
  };
}

/** If two files declare the same workload, the directory has alternatives, and each file stands alone. */
function groupIntoProjects(containers: readonly PodContainer[]): readonly (readonly PodContainer[])[] {
  const resources = [...new Set(containers.map(({ workload }) => workload.resource))];
  const readsVariants = groupsOfSeveral(resources, ({ namespace, name }) => `${namespace}/${name}`).size > 0;
  const projectOf = ({ workload: { resource } }: PodContainer): string =>
    readsVariants ? `${resource.file}\0${resource.namespace}` : "";
  return [...groupBy(containers, projectOf).values()];
}

/** Empty unless the container runs a daemon. */
function readDaemon(container: PodContainer, directory: Directory): readonly InferredHost[] {
  const { workload, service, files } = container;
  const services = workload.pods.flatMap((pod) => pod.services);
  const used = new Set([...listResources(container), ...services].map(directory.pathOf));
  const createStore = (): VirtualStore => directory.createStore(files);
  return readServiceHosts(directory.pathOf(workload.resource), [service], { createStore, used }, directory.reader);
}

function listResources({ workload, sources }: PodContainer): readonly Resource[] {
  return [workload, ...sources].map(({ resource }) => resource);
}

function listReplicas(
  project: readonly PodContainer[],
  daemons: Daemons,
  { pathOf }: Directory,
): readonly InferredHost[] {
  // The replicas of a client all have the same connection string.
  const facts = project.flatMap((each) => (daemons.has(each) ? each.specByPod : each.specByPod.slice(0, 1)));
  const daemonContainers = project.filter((each) => daemons.has(each));
  const namespaces = new Set(
    daemonContainers.map(({ workload }) => workload.resource.namespace).filter((name) => name !== ""),
  );
  const [first, ...others] = daemonContainers.flatMap((container) => {
    const { pods, replicas, resource } = container.workload;
    const host = daemons.get(container);
    if (host === undefined) return [];
    return pods.map(({ name, ownNames }, index): InferredHost => ({
      ...host,
      node: {
        ...host.node,
        name: nodeNameOf(name),
        addresses: ownNames,
        // A container runs each daemon once, even if the script of an unknown image is read as several starts.
        daemons: firstOfEach(host.node.daemons, ({ target }) => target).map((each) => ({ ...each })),
      },
      fileKind: "manifest",
      // Servers in different namespaces get different keys, so they form no ensemble.
      projectKey: namespaces.size > 1 ? `${host.path}\0${resource.namespace}` : undefined,
      replicas,
      podContainer: container,
      isCountUnknown: replicas.count !== pods.length,
      ...(host.container && {
        container: { ...host.container, spec: container.specByPod[index], siblingContainers: facts },
      }),
    }));
  });
  if (first === undefined) return [];
  // A file counts as checked if any host has it in `paths`, so the first host is enough.
  const clients = findClients(project, daemonContainers).flatMap(listResources).map(pathOf);
  return [{ ...first, paths: [...new Set([...first.paths, ...clients])] }, ...others];
}

/** The containers whose variables name a server. They count as checked, because their connection strings are. */
function findClients(project: readonly PodContainer[], servers: readonly PodContainer[]): readonly PodContainer[] {
  const names = new Set(servers.flatMap(({ specByPod }) => specByPod.flatMap(({ network }) => network?.names ?? [])));
  const namesServer = ({ text }: Traced): boolean => text.split(/[^\w-]+/).some((word) => names.has(word));
  return project.filter(
    ({ specByPod, service }) => specByPod[0]?.variables.some(namesServer) === true && !seemsToRunDaemon(service),
  );
}

/**
 * `user` is a container that mounts the ConfigMap, but whose image or start script mesosc has no data on. `variables` has the
 * values of all containers' variables.
 */
function readUnusedFiles(
  { resource, data }: ConfigMap,
  user: PodContainer | undefined,
  variables: ReadonlySet<string>,
  directory: Directory,
): readonly InferredHost[] {
  const { reader } = directory;
  const path = directory.pathOf(resource);
  // `ZOO_SERVERS` resembles a zoo.cfg, but has the syntax of its image. `envFrom` makes a variable of a real zoo.cfg too.
  const isVariable = (key: string, value: Traced): boolean =>
    /^[A-Z\d_]+$/.test(key) || (!/\.(?:cfg|properties)\b/.test(key) && variables.has(withoutSubstitutions(value).text));
  const isConfiguration = (key: string, value: Traced): boolean =>
    !isVariable(key, value) && recognizeFile(key, value.text, reader.targets)?.kind === "zoo-cfg";
  return [...data].flatMap(([key, { value }]) => {
    if (directory.read.has(value) || !isConfiguration(key, value)) return [];
    // A start script usually appends the servers.
    const content = user === undefined || mentionsServerLine(value.text) ? value : join([value, unknownServers], "\n");
    const id = data.get("myid")?.value;
    const files = new Map([
      [zooCfgVirtualPath, content],
      ...(id === undefined ? [] : [[myidVirtualPath, id] as const]),
    ]);
    const { node } = readHost(path, directory.createStore(files), reader);
    const uncertainty = { cause: "edited-configuration", reason: "a start script can change the file" } as const;
    const replicas = user && { replicas: user.workload.replicas, podContainer: user, uncertainties: [uncertainty] };
    return {
      node: { ...node, name: nodeNameOf(resource.name) },
      path,
      paths: [path],
      fileKind: "manifest" as const,
      ...replicas,
    };
  });
}

/** The pods of an unknown image, as servers whose settings are all unknown, so that their count and names are checked. */
function assumeServers(podContainer: PodContainer, directory: Directory): readonly InferredHost[] {
  const { resource, replicas, pods } = podContainer.workload;
  const path = directory.pathOf(resource);
  // These are the settings whose absence a check would report.
  const lines = ["dataDir", "autopurge.purgeInterval"].map((option) => `${option}=${unknownMarker}`);
  const files = new Map([[zooCfgVirtualPath, join([...lines, unknownServers], "\n")]]);
  const { node } = readHost(path, directory.createStore(files), directory.reader);
  const names = indexByName(podContainer.service.traced?.keys ?? []);
  return pods.map(({ name }) => ({
    node: {
      ...node,
      name: nodeNameOf(name),
      daemons: node.daemons.map((daemon) => ({ ...daemon, traced: { ...daemon.traced, names } })),
    },
    path,
    paths: [...new Set(listResources(podContainer).map(directory.pathOf))],
    containerName: resource.name,
    fileKind: "manifest",
    replicas,
    podContainer,
    uncertainties: [{ cause: "unread-script", reason: "mesosc has no data on its image" }],
  }));
}

/**
 * Gives each file's unread containers to its first host, for the report. A file without any host is reported as a whole instead.
 */
function withUnreadServices(
  hosts: readonly InferredHost[],
  unread: readonly PodContainer[],
  { pathOf }: Directory,
): readonly InferredHost[] {
  const byPath = new Map(groupBy(unread, ({ workload }) => pathOf(workload.resource)));
  return hosts.map((host) => {
    const unreadInFile = byPath.get(host.path) ?? [];
    byPath.delete(host.path);
    const unreadServices = unreadInFile.map(({ service: { name, traced } }) => ({
      name,
      keys: indexByName(traced?.keys ?? []),
    }));
    return { ...host, unreadServices };
  });
}
