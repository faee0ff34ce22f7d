// Creates sessions inside the test process, with open documents and no files on disk.
import type { ClientCapabilities, Position } from "vscode-languageserver";
import { clientOf } from "../../../../src/surfaces/lsp/client.ts";
import { createDocuments } from "../../../../src/surfaces/lsp/documents.ts";
import { createFiles } from "../../../../src/surfaces/lsp/files.ts";
import { createProject } from "../../../../src/surfaces/lsp/project.ts";
import { createSession, type Session } from "../../../../src/surfaces/lsp/session.ts";
import { memoryDisk } from "../../../../src/surfaces/library/memory-disk.ts";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { definitionValues, linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { capableEditor } from "./editor.ts";

export interface Opened extends Session {
  uri(name?: string): string;
  /** Replaces the text of a document. */
  type(text: string, name?: string): void;
  /** URIs of the virtual documents that were opened. */
  readonly opened: readonly string[];
}

export interface OpenOptions {
  readonly capabilities?: ClientCapabilities;
  readonly definitions?: Readonly<Record<string, string>>;
  readonly environment?: Readonly<Record<string, string>>;
  /** Saves the documents and these files on a disk in memory. */
  readonly otherFiles?: Readonly<Record<string, string>>;
}

/** Opens documents by name. A single string becomes `cluster.mesos`. */
export function openTexts(texts: string | Readonly<Record<string, string>>, options: OpenOptions = {}): Opened {
  const client = clientOf(options.capabilities ?? capableEditor);
  const folder = "/memory";
  const named = typeof texts === "string" ? { "cluster.mesos": texts } : texts;
  const saved = Object.entries({ ...named, ...options.otherFiles }).map(
    ([name, text]) => [`${folder}/${name}`, text] as const,
  );
  const disk = options.otherFiles === undefined ? realDisk : memoryDisk(new Map(saved));
  const documents = createDocuments(disk, folder);
  const files = createFiles(disk, documents, () => []);
  const project = createProject({
    disk,
    documents,
    files,
    settingsOf: () => ({
      definitions: definitionValues(new Map(Object.entries(options.definitions ?? {}))),
      targets: { targets: linkedBuiltinTargets(), diagnostics: [] },
      output: folder,
    }),
    environment: options.environment ?? {},
  });
  const opened: string[] = [];
  const open = (uri: string) => Promise.resolve(void opened.push(uri));
  const session = createSession({ disk, client, documents, project, files, folder, open });
  const uri = (name = "cluster.mesos") => `file:///memory/${name}`;
  for (const [name, text] of Object.entries(named)) {
    documents.open(uri(name), 1, text);
  }
  return {
    ...session,
    uri,
    type(text, name) {
      const document = documents.change(uri(name), 2, [{ text }]);
      if (document !== undefined) project.edited(document.identity);
    },
    opened,
  };
}

/** The position of the first `word` in a source, plus `into` characters. */
export function placeOf(text: string, word: string, into = 0): Position {
  const found = text.indexOf(word);
  if (found < 0) throw new Error(`no ${word} in the text`);
  return placeAt(text, found + into);
}

/** The position of an offset in UTF-16 units. */
export function placeAt(text: string, offset: number): Position {
  const before = text.slice(0, offset).split("\n");
  return { line: before.length - 1, character: (before.at(-1) ?? "").length };
}
