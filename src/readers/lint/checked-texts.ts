// Reads each checked file once, so that all diagnostics in a file share one `Source`.
import { withoutMark } from "../../compiler/text/decode.ts";
import type { Source } from "../../compiler/text/source.ts";
import { memoizeText } from "../../support/memoize.ts";
import { tryTo } from "../../support/try-to.ts";
import type { FileStore } from "../hosts/files/node-files.ts";
import { unknownMarker } from "../hosts/syntax/shell-words.ts";
import type { UserFiles } from "../import/loose-files/user-files.ts";
import { encodingAt, type RawFile } from "./zoo-cfg/raw-file.ts";

export interface CheckedTexts {
  /** Never throws. A file that can't be read has an unknown content. */
  readonly disk: UserFiles;
  readonly sourceOf: (path: string) => Source;
  readonly rawFileAt: (path: string) => RawFile;
  /** The reverse of `sourceOf`. */
  readonly pathOf: (source: Source) => string | undefined;
}

export function openTexts(files: UserFiles): CheckedTexts {
  // The store's own `read` would judge the mode of a file, which says nothing about secrets in a checkout.
  const read = memoizeText((path) => files.tryRead(path) ?? unknownMarker);
  const entries: FileStore["entries"] = (folder) => tryTo(() => files.store.entries(folder));
  const disk = { ...files, store: { ...files.store, read, entries } };
  const paths = new Map<Source, string>();
  const sourceOf = memoizeText((path): Source => {
    const name = disk.displayPath(path);
    const source = { uri: name, name, text: withoutMark(read(path)) };
    paths.set(source, path);
    return source;
  });
  const rawFileAt = memoizeText((path): RawFile => ({
    source: sourceOf(path),
    encoding: encodingAt(path, read(path), disk.store),
  }));
  return { disk, sourceOf, rawFileAt, pathOf: (source) => paths.get(source) };
}
