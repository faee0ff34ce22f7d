// The documents that are open in the editor, and conversion between URIs and paths. Open documents override the files on disk.
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { TextDocumentContentChangeEvent } from "vscode-languageserver";
import type { Disk } from "../../support/disk.ts";
import { tryTo } from "../../support/try-to.ts";
import { spanOf } from "./positions.ts";

export interface OpenDocument {
  /** The URI that the editor uses. */
  readonly uri: string;
  /** The real path, which is the same whichever link the editor opened the file through. */
  readonly identity: string;
  readonly version: number;
  readonly text: string;
}

export type Documents = ReturnType<typeof createDocuments>;

/** Includes of a document that was never saved are resolved relative to `folder`. */
export function createDocuments(disk: Disk, folder: string) {
  const documents = new Map<string, OpenDocument>();
  return {
    all: (): readonly OpenDocument[] => [...documents.values()],
    get: (identity: string) => documents.values().find((document) => document.identity === identity),
    withUri: (uri: string) => documents.get(uri),
    open: (uri: string, version: number, text: string): void =>
      void documents.set(uri, { uri, version, text, identity: identityOfUri(uri, disk, folder) }),
    /** Returns the changed document, or undefined if it isn't open. */
    change(uri: string, version: number, changes: readonly TextDocumentContentChangeEvent[]): OpenDocument | undefined {
      const before = documents.get(uri);
      if (before === undefined) return undefined;
      const document = { ...before, version, text: changes.reduce(applyChange, before.text) };
      documents.set(uri, document);
      return document;
    },
    close: (uri: string): void => void documents.delete(uri),
  };
}

/** The real path of a file, or a synthetic path in `folder` for a non-file URI. */
export function identityOfUri(uri: string, disk: Disk, folder: string): string {
  const path = pathOf(uri);
  return path === uri ? join(folder, encodeURIComponent(uri)) : disk.identity(path);
}

function applyChange(text: string, change: TextDocumentContentChangeEvent): string {
  if (!("range" in change)) return change.text;
  const { start, end } = spanOf({ uri: "", name: "", text }, change.range);
  return text.slice(0, start) + change.text + text.slice(end);
}

/** URIs that aren't files, such as `untitled:Untitled-1`, are returned unchanged. */
export function pathOf(uri: string): string {
  if (!uri.startsWith("file:")) return uri;
  // A file on another host has no path.
  return tryTo(() => fileURLToPath(uri)) ?? uri;
}

/** URIs are returned unchanged. */
export function uriOf(path: string): string {
  return /^[A-Za-z][A-Za-z0-9+.-]+:/.test(path) ? path : pathToFileURL(path).href;
}
