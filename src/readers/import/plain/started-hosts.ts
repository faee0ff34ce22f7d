// Adds the containers that manifests and scripts start. Only `check` reads them, because a cluster file can't replace them.
//
// A manifest is a Kubernetes manifest. The script /repo/run.sh with `docker run --name zk1 zookeeper:3.9` adds the host
// `{ path: "/repo/run.sh", service: "zk1", spelling: "script", node, … }`, where `spelling` is the kind of file.
import { groupBy } from "../../../support/group-by.ts";
import { readRunScript } from "../../hosts/containers/run-script.ts";
import { createNodeFiles, nameOf } from "../../hosts/files/node-files.ts";
import { readServiceHosts } from "./container-hosts.ts";
import { readManifestHosts } from "./manifest-hosts.ts";
import { mount, type MountedStore } from "./mounts.ts";
import { readMounted, type HostReader, type PlainHost } from "./read-host.ts";
import type { RecognizedInput } from "./recognize.ts";
import { folderOf } from "./paths.ts";

export function withStartedHosts(hosts: readonly PlainHost[], reader: HostReader): readonly PlainHost[] {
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
  const mounted = new Set(started.flatMap(({ paths }) => paths));
  const isMounted = ({ service, paths }: PlainHost): boolean =>
    service === undefined && paths.some((path) => mounted.has(path) && reader.inputs.get(path)?.kind === "properties");
  return [...hosts.filter((host) => !isMounted(host)), ...started];
}

/**
 * One host for each container that runs a daemon. A project is a set of containers that run together: each function or branch of
 * an `if` in the script begins another.
 */
function readScriptHosts(path: string, reader: HostReader): readonly PlainHost[] {
  // A store shows the script's directory as `/`, can also read above it, and records its reads in `used`. Each container gets a
  // new one, so that its host has only the script and the files that it reads itself.
  const mounted = (): MountedStore =>
    mount(reader.files.store, { tree: ["/", folderOf(path)], files: new Map(), hasParents: true }, reader.inputs);
  const [store, file] = [mounted(), `/${nameOf(path)}`];
  const script = createNodeFiles(store).trace(file) ?? { text: "" };
  const projects = readMounted(path, store, reader.files, () => readRunScript(file, script));
  return projects.flatMap(({ services, repeated }, index) =>
    readServiceHosts(path, [...services.values()], { mounted, used: store.used }, reader).map((host): PlainHost => ({
      ...host,
      spelling: "script",
      // The number of running containers is unknown if a loop or a function can repeat one, or if the projects may run together.
      isCountUnknown: projects.length > 1 || repeated.has(host.service ?? ""),
      // A key that keeps the projects' servers apart.
      project: projects.length > 1 ? `${path}\0${index}` : undefined,
    })),
  );
}
