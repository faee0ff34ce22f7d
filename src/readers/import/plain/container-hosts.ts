// Reads each daemon's service in a Compose file as a host of its own.
import { createNodeFiles, nameOf } from "../../hosts/files/node-files.ts";
import type { ServiceDefinition } from "../../hosts/init/service-definition.ts";
import { unknownDirectory, unknownValue } from "../../hosts/unknown-values.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import { knownService, seemsToRunDaemon } from "./known-service.ts";
import { type MountedStore } from "./mounts.ts";
import { nodeNameOf, readHost, type HostReader, type PlainHost, type UnreadService } from "./read-host.ts";
import { indexByName } from "../../hosts/syntax/traced.ts";
import { hidesDefaults, type Doubt } from "../../hosts/containers/doubt.ts";
import { isServerKey } from "../../../compiler/record/server-line.ts";

interface ProjectFiles {
  /** Creates a store that has read no file yet. */
  readonly mounted: () => MountedStore;
  /** The files that define the services. */
  readonly used: ReadonlySet<string>;
}

/** Reads the containers that start together, however they are spelled. */
export function readServiceHosts(
  path: string,
  services: readonly ServiceDefinition[],
  { mounted, used }: ProjectFiles,
  reader: HostReader,
): readonly PlainHost[] {
  const hosts: PlainHost[] = [];
  const unreadServices: UnreadService[] = [];
  const containers = services.flatMap(({ compose }) => compose?.facts ?? []);
  for (const written of services) {
    const { name = "", hosts: addresses = [] } = written.compose ?? {};
    const store = mounted();
    const known = knownService(written, createNodeFiles(store).untracked(), reader);
    const startScripts = [...store.used].filter((each) => each.endsWith(".sh"));
    const { node, paths } = readHost(path, mounted(), reader, [known?.service ?? written]);
    if (node.daemons.length === 0) {
      if (seemsToRunDaemon(written)) unreadServices.push({ name, keys: indexByName(written.written?.keys ?? []) });
      continue;
    }
    const daemons = node.daemons.map((daemon) => withUnknownOptions(daemon, known?.doubts ?? []));
    const own = { ...node, daemons, name: nodeNameOf(name), addresses: [...addresses, ...node.addresses] };
    const all = [...new Set([...paths, ...used, ...startScripts])];
    const compose = written.compose && { ...written.compose, words: written.commands[0] ?? [] };
    const scale = compose?.facts.scheduling?.replicas;
    const count = Number(scale?.text);
    hosts.push({
      node: own,
      path,
      paths: all,
      service: name,
      doubts: known?.doubts ?? [{ cause: "guessed-image", reason: "mesosc has no data on its image" }],
      ...(compose && { compose }),
      ...(count > 1 && { replicas: { kind: "service", name, count, written: scale, firstOrdinal: 1 } }),
      ...(known && {
        container: { ...known.container, facts: compose?.facts, project: containers },
      }),
    });
  }
  const [first, ...others] = hosts;
  if (first === undefined) return [];
  const unread = unreadServices.map(({ name }) => ({
    path: reader.files.shown(path),
    reason: `mesosc has no data on the image or the command of the service ${name}`,
  }));
  return [{ ...first, node: { ...first.node, unread: [...first.node.unread, ...unread] }, unreadServices }, ...others];
}

/** Removes the options that a script mentions, so that no check judges a value that the script replaces. */
function withUnknownOptions(daemon: ImportedDaemon, doubts: readonly Doubt[]): ImportedDaemon {
  const { target, definedIn = "" } = daemon;
  if (target.role !== "ensemble" || doubts.length === 0) return daemon;
  const mentioned = doubts.flatMap(({ names = [] }) => [...names]);
  const unknown = new Set(mentioned.filter((name) => target.options.has(name) || isServerKey(name)));
  // Another script or version can give the server its client port.
  if (doubts.some(hidesDefaults) && !daemon.options.has("clientPort")) unknown.add("clientPort");

  const options = new Map(daemon.options);
  const unused = [...daemon.unused];
  for (const name of unknown) {
    const given = options.get(name);
    if (given !== undefined && target.stateDirectories.includes(name))
      options.set(name, { ...given, text: unknownDirectory });
    else options.delete(name);
    unused.push(unknownValue(target, name, nameOf(definedIn), "may come from a script or a missing file"));
  }
  return { ...daemon, options, unused };
}
