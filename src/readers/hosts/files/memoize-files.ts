// Caches results that are computed from a host's files, and shares them between hosts, most of which are identical.
import { memoize } from "../../../support/memoize.ts";
import { createNodeFiles, readStates, type FileStore, type ReadState, type NodeFiles } from "./node-files.ts";

type Method = "entries" | "read" | "readLink";

interface RecordedRead {
  readonly method: Method;
  readonly path: string;
  readonly result: unknown;
}

/** Calls `make` once for all hosts whose stores return the same results for the reads that it performs. */
export function memoizeFiles<T extends object>(make: (files: NodeFiles) => T): (files: NodeFiles) => T {
  let known: readonly { readonly value: T; readonly reads: readonly RecordedRead[]; readonly state: ReadState }[] = [];
  return memoize((files) => {
    const readState = readStates.get(files);
    // Equal embedded files are still at different places in their sources.
    if (readState === undefined || readState.store.embedded !== undefined) return make(files);
    const { store } = readState;
    let match = known.find(({ reads }) =>
      reads.every(({ method, path, result }) => isSame(store[method](path), result)),
    );
    if (match === undefined) {
      const reads: RecordedRead[] = [];
      const recorded = createNodeFiles(recording(store, reads));
      match = { value: make(recorded), reads, state: readStates.get(recorded) ?? readState };
      // Equal texts can come from different encodings, which the stray characters report.
      if (match.state.strayCharacters.size === 0) known = [match, ...known.slice(0, 3)];
    }
    const { value, state } = match;
    for (const [path, text] of state.texts) readState.texts.set(path, text);
    for (const path of state.seen) readState.seen.add(path);
    for (const [path, what] of state.strayCharacters) readState.strayCharacters.set(path, what);
    return value;
  });
}

/** Each store has its own listings of directories. */
function isSame(left: unknown, right: unknown): boolean {
  if (!(left instanceof Map && right instanceof Map)) return left === right;
  return left.size === right.size && left.entries().every(([name, kind]) => right.get(name) === kind);
}

/** Wraps a store to record every read and its result. */
function recording(store: FileStore, reads: RecordedRead[]): FileStore {
  const record =
    <T>(method: Method, read: (path: string) => T) =>
    (path: string): T => {
      const result = read(path);
      reads.push({ method, path, result });
      return result;
    };
  return {
    ...store,
    entries: record("entries", store.entries),
    read: record("read", store.read),
    readLink: record("readLink", store.readLink),
  };
}
