// Adds the containers that Kubernetes manifests and scripts start. Only `check` reads them, because a cluster file can't replace
// them.
//
// The script /repo/run.sh with `docker run --name zk1 zookeeper:3.9` adds the host `{ path: "/repo/run.sh", containerName: "zk1",
// fileKind: "script", node, … }`.
import { groupBy } from "../../../support/group-by.ts";
import { readRunScript } from "../../hosts/containers/run-script.ts";
import { createNodeFiles, nameOf } from "../../hosts/files/node-files.ts";
import { readServiceHosts } from "./container-hosts.ts";
import { readManifestHosts } from "./manifest-hosts.ts";
import { createVirtualStore, type VirtualStore } from "./virtual-store.ts";
import { withRealPathsInErrors, type HostReader, type InferredHost } from "./read-host.ts";
import type { RecognizedInput } from "./recognize.ts";
import { folderOf } from "./paths.ts";

export function withManifestAndScriptHosts(
  hosts: readonly InferredHost[],
  reader: HostReader,
): readonly InferredHost[] {
  // A service of a host can start a script, which was read with that host.
  const used = new Set(hosts.flatMap(({ paths }) => paths));
  const listPaths = (kind: RecognizedInput["kind"]): readonly string[] =>
    [...reader.inputs.values()].flatMap((input) => (input.kind === kind && !used.has(input.path) ? input.path : []));
  const started = [
    ...listPaths("script").flatMap((path) => readScriptHosts(path, reader)),
    ...[...groupBy(listPaths("manifest"), folderOf)].flatMap(([folder, paths]) =>
      readManifestHosts(folder, paths, reader),
    ),
  ];
  // A zoo.cfg that a container mounts isn't a server of its own.
  const createStore = new Set(started.flatMap(({ paths }) => paths));
  const isMounted = ({ containerName, paths }: InferredHost): boolean =>
    containerName === undefined &&
    paths.some((path) => createStore.has(path) && reader.inputs.get(path)?.kind === "zoo-cfg");
  return [...hosts.filter((host) => !isMounted(host)), ...started];
}

/**
 * One host for each container that runs a daemon. Each function or branch of an `if` begins another project, whose containers may
 * never run with the others.
 */
function readScriptHosts(path: string, reader: HostReader): readonly InferredHost[] {
  // A store shows the script's directory as `/`, can also read above it, and records its reads in `used`. Each container gets a
  // new one, so that its host has only the script and the files that it reads itself.
  const createStore = (): VirtualStore =>
    createVirtualStore(
      reader.files.store,
      { tree: ["/", folderOf(path)], files: new Map(), hasParents: true },
      reader.inputs,
    );
  const [store, file] = [createStore(), `/${nameOf(path)}`];
  const script = createNodeFiles(store).trace(file) ?? { text: "" };
  const projects = withRealPathsInErrors(path, store, reader.files, () => readRunScript(file, script));
  return projects.flatMap(({ services, repeated }, index) =>
    readServiceHosts(path, [...services.values()], { createStore, used: store.used }, reader).map(
      (host): InferredHost => ({
        ...host,
        fileKind: "script",
        // The number of running containers is unknown if a loop or a function can repeat one, or if the projects may run together.
        isCountUnknown: projects.length > 1 || repeated.has(host.containerName ?? ""),
        // A key that keeps the projects' servers apart.
        projectKey: projects.length > 1 ? `${path}\0${index}` : undefined,
      }),
    ),
  );
}
