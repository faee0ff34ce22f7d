// For output directories of mesosc 0.1 and 0.2, whose manifests have no records: recovers a node's records from its files.
// Without this, `compile` and `plan` would have nothing to compare with, and would miss unsafe changes.
import { lstatSync } from "node:fs";
import type { MissingFiles, UnrecordedNode } from "../../../../compiler/output/read-output.ts";
import type { NodeRecord } from "../../../../compiler/record/record.ts";
import type { Targets } from "../../../../compiler/targets/target.ts";
import { isObject } from "../../../../support/json.ts";
import { daemonRecord } from "../../../hosts/daemon-record.ts";
import { createNodeFiles, type FileStore } from "../../../hosts/files/node-files.ts";
import { readDaemons } from "../../../hosts/read-daemons.ts";
import { directoryStore } from "../../../hosts/stores/directory-store.ts";
import { readArchive } from "../../../hosts/stores/read-archive.ts";

/** Reads the node's files as import does. */
export async function recoverNode(
  { name, address, os, releases, entry }: UnrecordedNode,
  root: string,
  targets: Targets,
): Promise<NodeRecord | MissingFiles> {
  const { services } = entry;
  if (Array.isArray(services) && services.length === 0) return { name, address, os, services: [] };
  const store = await openNodeFiles(`${root}/${name}`);
  if (store === undefined) return { gone: name };
  const likeliest = { ...targets, daemons: sortByLikelihood(targets.daemons, entry["fixed"]) };
  const daemons = readDaemons(createNodeFiles(store), likeliest, (_, service) => releases[service]);
  const ids = isObject(entry["ids"]) ? Object.entries(entry["ids"]) : [];
  const instances = new Set(daemons.map(({ instance }) => instance));
  return {
    name,
    address,
    os,
    bundles: [],
    services: daemons.map((daemon) => {
      const { service, instance, id } = daemon;
      // The manifest lists IDs by ensemble, and additional ensembles on a node are named after their instances.
      const role = instance ?? ids.find(([ensemble, serverId]) => serverId === id && !instances.has(ensemble))?.[0];
      return { ...daemonRecord(daemon, releases[service], address), role };
    }),
  };
}

/**
 * A custom framework can have the same files as the built-in one that it was copied from. Manifests from 0.2.0 name the framework in
 * `fixed`. For those from 0.1.0, a custom target is the likelier match, and it follows the built-in ones in `daemons`.
 */
function sortByLikelihood(daemons: Targets["daemons"], fixed: unknown): Targets["daemons"] {
  const named = new Set(isObject(fixed) ? Object.keys(fixed) : []);
  const likely = [...daemons].filter(([name]) => named.has(name));
  return new Map([...likely, ...[...daemons].reverse()]);
}

/** A link counts as missing, because it leads out of the output directory. */
async function openNodeFiles(path: string): Promise<FileStore | undefined> {
  if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true) return directoryStore(path);
  const archive = `${path}.tar`;
  return lstatSync(archive, { throwIfNoEntry: false })?.isFile() === true ? readArchive(archive) : undefined;
}
