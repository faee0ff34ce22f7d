// An in-memory file system, for browsers and for library users whose cluster files aren't on disk.
import { posix } from "node:path";
import picomatch from "picomatch";
import type { Disk, Entry } from "../../support/disk.ts";

/** `files` maps absolute paths to their content. Later changes to the map are visible. */
export function memoryDisk(files: ReadonlyMap<string, string>): Disk {
  const below = (folder: string): readonly string[] =>
    [...files.keys()].filter((path) => path.startsWith(folder === "/" ? "/" : `${folder}/`)).sort();

  function kind(path: string): Entry["kind"] | undefined {
    return files.has(path) ? "file" : below(path).length > 0 ? "folder" : undefined;
  }

  function text(path: string): string {
    const found = files.get(path);
    if (found === undefined) throw new Error(kind(path) === "folder" ? "it is a directory" : "no such file");
    return found;
  }

  return {
    text,
    textOfAny: text,
    beginning: (path) => (kind(path) === undefined ? undefined : text(path).slice(0, 256)),
    identity: (path) => path,
    kind,
    entries(folder) {
      const names = new Set(below(folder).map((path) => posix.relative(folder, path).split("/")[0] ?? ""));
      return [...names].map((name) => ({ name, kind: kind(posix.join(folder, name)) ?? "file" }));
    },
    glob(pattern, folder) {
      const isMatch = picomatch(posix.resolve(folder, pattern), { posix: true });
      return below("/").filter((path) => isMatch(path));
    },
    clusterFilesBelow: (folder) => below(folder).filter((path) => path.endsWith(".mesos")),
    home: "/",
  };
}
