// Finds the root of a node's files in a backup, which can have folders around it.
import { composeFiles } from "./init/compose/project.ts";
import type { FileStore } from "./node-files.ts";

const inRoot = ["etc", "usr", "lib", "var", "opt", "mesosc"];

/** Whether a node's `/etc` and the like are directly in it, or a compose file, which can be all that a node has. */
export function isTree(store: FileStore): boolean {
  const entries = store.entries("/");
  return (
    inRoot.some((name) => entries?.get(name) === "directory") ||
    composeFiles.some((name) => entries?.get(name) === "file")
  );
}

/** The same files with paths as on the node, without folders around them; undefined if there is no tree. */
export function treeIn(store: FileStore): FileStore | undefined {
  if (isTree(store)) return store;
  const directories = [...(store.entries("/") ?? [])].filter(([, kind]) => kind === "directory");
  const [only, ...others] = directories.map(([name]) => `/${name}`);
  if (only === undefined || others.length > 0) return undefined;
  return treeIn(inside(store, only));
}

/** With `folder` as the root. */
function inside(store: FileStore, folder: string): FileStore {
  return {
    entries: (directory) => store.entries(directory === "/" ? folder : folder + directory),
    read: (path) => store.read(folder + path),
    readLink: (path) => store.readLink(folder + path),
  };
}
