// The worker thread that prefetches the files of nodes (see read-ahead.ts).
//
// A request names some nodes' directories or archives. The reply has a map for each, from the path to an entry:
//
//     d[["zoo.cfg","file"]]   a directory's listing
//     tTEXT                   a file's text or a link's target. The listing shows which.
//     sTEXT                   the text of a secret file
//     3                       the same as the entry with this index among the earlier ones for that path pattern
//
// A path pattern has 0 for every number, as in `/mesosc/processes/0`, so that it is the same on all nodes.
import { on } from "node:events";
import { parentPort } from "node:worker_threads";
import type { FileStore } from "../../../readers/hosts/files/node-files.ts";
import { archiveName } from "../../../readers/hosts/stores/read-archive.ts";
import { memoizeText } from "../../../support/memoize.ts";
import { reveal } from "../../../support/secret.ts";
import { filesAt } from "./node-sources.ts";
import { pathPattern, maxCached, type EncodedEntry, type EncodedEntries, type ReadRequest } from "./read-ahead.ts";

/** Handles requests until the main thread terminates the worker. */
export async function serve(): Promise<void> {
  if (parentPort === null) return;
  const wanted = new Set<string>();
  // The main thread builds the same lists from the replies, so an index is enough for a repeated entry.
  const cache = memoizeText((): string[] => []);
  const shorten = (path: string, entry: string): EncodedEntry => {
    const own = cache(pathPattern(path));
    const index = own.indexOf(entry);
    if (index < 0 && own.length < maxCached) own.push(entry);
    return index < 0 ? entry : index;
  };
  const entriesAt = async (root: string): Promise<EncodedEntries | undefined> => {
    const files = await filesAt(root);
    // The main thread can't read a single file from an archive later, so archives are sent whole.
    const isWanted = (path: string): boolean => archiveName.test(root) || wanted.has(pathPattern(path));
    return files && new Map([...readAll(files, "", isWanted)].map(([path, text]) => [path, shorten(path, text)]));
  };
  for await (const [request] of on(parentPort, "message")) {
    const { roots, missed } = request as ReadRequest;
    // `missed` has the patterns of the files that weren't prefetched, so that the main thread had to read them itself.
    for (const pattern of missed) wanted.add(pattern);
    const nodes = [];
    // After a failure, the main thread reads the node itself and reports the error.
    for (const root of roots) nodes.push(await entriesAt(root).catch(() => undefined));
    parentPort.postMessage(nodes);
  }
}

function* readAll(
  store: FileStore,
  folder: string,
  isWanted: (path: string) => boolean,
): Iterable<readonly [path: string, entry: string]> {
  const entries = [...(store.entries(folder || "/") ?? [])];
  yield [folder || "/", `d${JSON.stringify(entries)}`];
  for (const [name, kind] of entries) {
    const path = `${folder}/${name}`;
    if (!isWanted(path)) continue;
    if (kind === "directory") yield* readAll(store, path, isWanted);
    else {
      const text = kind === "link" ? store.readLink(path) : store.read(path);
      yield [path, (typeof text === "string" ? "t" : "s") + reveal(text)];
    }
  }
}
