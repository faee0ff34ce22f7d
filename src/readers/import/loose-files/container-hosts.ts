// Reads each daemon's service in a Compose file as a host of its own.
import { createNodeFiles, nameOf } from "../../hosts/files/node-files.ts";
import type { ServiceDefinition } from "../../hosts/init/service-definition.ts";
import { unknownDirectory, unknownValue } from "../../hosts/unknown-values.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import { rewriteForKnownImage, seemsToRunDaemon } from "./recognized-service.ts";
import type { VirtualStore } from "./virtual-store.ts";
import { nodeNameOf, readHost, type HostReader, type InferredHost, type UnreadService } from "./read-host.ts";
import { indexByName } from "../../hosts/syntax/traced.ts";
import { makesDefaultsUnknown, type Uncertainty } from "../../hosts/containers/uncertainty.ts";
import { isServerKey } from "../../../compiler/record/server-line.ts";
import { findOwnBuild } from "./builds.ts";
import { folderOf } from "./paths.ts";
import { memoizeText } from "../../../support/memoize.ts";

interface ProjectFiles {
  /** Creates a store that has read no file yet. */
  readonly createStore: () => VirtualStore;
  /** The files that define the services. */
  readonly used: ReadonlySet<string>;
}

/** Reads the containers that start together, however they are spelled. */
export function readServiceHosts(
  path: string,
  services: readonly ServiceDefinition[],
  { createStore, used }: ProjectFiles,
  reader: HostReader,
): readonly InferredHost[] {
  const hosts: InferredHost[] = [];
  const unreadServices: UnreadService[] = [];
  const containers = services.flatMap(({ compose }) => compose?.spec ?? []);
  const ownBuildOf = memoizeText((image) => findOwnBuild(image, folderOf(path), reader.files));
  for (const declared of services) {
    const { name = "", hosts: addresses = [] } = declared.compose ?? {};
    const store = createStore();
    const recognized = rewriteForKnownImage(declared, createNodeFiles(store).untracked(), reader, ownBuildOf);
    const startScripts = [...store.used].filter((each) => each.endsWith(".sh"));
    const { node, paths } = readHost(path, createStore(), reader, [recognized?.service ?? declared]);
    if (node.daemons.length === 0) {
      if (seemsToRunDaemon(declared)) unreadServices.push({ name, keys: indexByName(declared.traced?.keys ?? []) });
      continue;
    }
    const daemons = node.daemons.map((daemon) => withUnknownOptions(daemon, recognized?.uncertainties ?? []));
    const renamedNode = { ...node, daemons, name: nodeNameOf(name), addresses: [...addresses, ...node.addresses] };
    const allPaths = [...new Set([...paths, ...used, ...startScripts])];
    const compose = declared.compose && { ...declared.compose, words: declared.commands[0] ?? [] };
    const scale = compose?.spec.scheduling?.replicas;
    const count = Number(scale?.text);
    hosts.push({
      node: renamedNode,
      path,
      paths: allPaths,
      containerName: name,
      uncertainties: recognized?.uncertainties ?? [
        { cause: "assumed-image", reason: "mesosc has no data on its image" },
      ],
      ...(compose && { compose }),
      ...(count > 1 && { replicas: { kind: "service", name, count, tracedCount: scale, firstOrdinal: 1 } }),
      ...(recognized && {
        container: { ...recognized.container, spec: compose?.spec, siblingContainers: containers },
      }),
    });
  }
  const [first, ...others] = hosts;
  if (first === undefined) return [];
  const unread = unreadServices.map(({ name }) => ({
    path: reader.files.displayPath(path),
    reason: `mesosc has no data on the image or the command of the service ${name}`,
  }));
  return [{ ...first, node: { ...first.node, unread: [...first.node.unread, ...unread] }, unreadServices }, ...others];
}

/** Removes the options that a script mentions, so that no check judges a value that the script replaces. */
export function withUnknownOptions(daemon: ImportedDaemon, uncertainties: readonly Uncertainty[]): ImportedDaemon {
  const { target, definedIn = "" } = daemon;
  if (target.role !== "ensemble" || uncertainties.length === 0) return daemon;
  const mentioned = uncertainties.flatMap(({ settingsWritten = [] }) => [...settingsWritten]);
  const unknown = new Set(mentioned.filter((name) => target.options.has(name) || isServerKey(name)));
  // Another script or version can give the server its client port.
  if (uncertainties.some(makesDefaultsUnknown) && !daemon.options.has("clientPort")) unknown.add("clientPort");

  const options = new Map(daemon.options);
  const importIssues = [...daemon.importIssues];
  for (const name of unknown) {
    const given = options.get(name);
    if (given !== undefined && target.stateDirectories.includes(name))
      options.set(name, { ...given, text: unknownDirectory });
    else options.delete(name);
    importIssues.push(unknownValue(target, name, nameOf(definedIn), "may come from a script or a missing file"));
  }
  return { ...daemon, options, importIssues };
}
