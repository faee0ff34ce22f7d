// Finds the manifests that Kustomize uses, because those aren't applied as they are written.
import { listAt, parseResources, textAt } from "../../hosts/containers/kubernetes/resources.ts";
import { textOf } from "../../hosts/containers/compose/yaml.ts";
import { createNodeFiles, normalize, storeOf } from "../../hosts/files/node-files.ts";
import { tryTo } from "../../../support/try-to.ts";
import { folderOf, joinPath } from "./paths.ts";
import type { UserFiles } from "./user-files.ts";

export interface KustomizeFiles {
  /** An overlay in any directory, or even in another repository, can change the files at these paths. */
  readonly bases: ReadonlySet<string>;
  /** Kustomize merges the files at these paths into other manifests. */
  readonly patches: ReadonlySet<string>;
  /** The names of the workloads whose `replicas` a kustomization replaces. */
  readonly scaled: ReadonlySet<string>;
}

/** Reads the kustomization of a directory and that of its parent, which can list `zookeeper/statefulset.yaml`. */
export function findKustomizeFiles(folder: string, files: UserFiles): KustomizeFiles {
  const [bases, patches, scaled] = [new Set<string>(), new Set<string>(), new Set<string>()];
  for (const searchedFolder of new Set([folder, folderOf(folder)])) {
    const kustomization = readKustomization(searchedFolder, files);
    const listPaths = (...keys: readonly string[]): readonly string[] =>
      keys
        .flatMap((key) => listAt(kustomization, key))
        .map((entry) => normalize(joinPath(searchedFolder, textOf(entry) ?? textAt(entry, "path"))));
    for (const path of listPaths("resources")) bases.add(path);
    for (const path of listPaths("patches", "patchesStrategicMerge")) patches.add(path);
    for (const entry of listAt(kustomization, "replicas")) scaled.add(textAt(entry, "name"));
  }
  return { bases, patches, scaled };
}

function readKustomization(folder: string, files: UserFiles): unknown {
  const names = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
  const content = names.map((name) => files.tryRead(joinPath(folder, name))).find((text) => text !== undefined);
  if (content === undefined) return undefined;
  const path = "/kustomization.yaml";
  return tryTo(() => parseResources(path, createNodeFiles(storeOf([{ kind: "file", path, content }])))[0]?.value);
}
