// Renaming or moving files updates the paths in cluster files, none of which is open here.
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { TextDocumentEdit, WorkspaceEdit } from "vscode-languageserver";
import { spanOf } from "../../../../src/surfaces/lsp/positions.ts";
import { startEditorInProcess, type Editor } from "./editor.ts";

type Texts = Readonly<Record<string, string>>;

/** The new texts of the edited files, by their old names. */
async function rename(editor: Editor, texts: Texts, moves: Texts): Promise<Texts> {
  const files = Object.entries(moves).map(([from, to]) => ({ oldUri: editor.uri(from), newUri: editor.uri(to) }));
  const answer = await editor.request<WorkspaceEdit | null>("workspace/willRenameFiles", { files });
  const changes = (answer?.documentChanges ?? []) as TextDocumentEdit[];
  return Object.fromEntries(
    changes.map(({ textDocument: { uri }, edits }) => {
      const name = editor.nameOf(uri);
      let text = texts[name] ?? "";
      for (const edit of edits.toReversed()) {
        const { start, end } = spanOf({ uri, name, text }, edit.range);
        text = text.slice(0, start) + ("newText" in edit ? edit.newText : "") + text.slice(end);
      }
      return [name, text];
    }),
  );
}

const parts = { "n/a.mesos": "node a", "n/b.mesos": "node b" };

test.each<[string, Texts, string | undefined]>([
  ['include "n/a.mesos"', { "n/a.mesos": "n/c.mesos" }, 'include "n/c.mesos"'],
  ['include "./n/a.mesos"', { n: "x/y" }, 'include "./x/y/a.mesos"'],
  ['include "n/a.mesos"', { "c.mesos": "prod/c.mesos" }, 'include "../n/a.mesos"'],
  ['include "n/a.mesos"', { "c.mesos": "p/c.mesos", n: "p/n" }, undefined],
  ['include "n/a.mesos"', { "n/a": "n/z", "n/b.mesos": "b.mesos" }, undefined],
  ['include "n/a.mesos"', { "n/a.mesos": 'n/"a".mesos' }, String.raw`include "n/\"a\".mesos"`],
  ['include "n/a.mesos"', { "n/a.mesos": "n/a[1].mesos" }, String.raw`include "n/a\\[1\\].mesos"`],
  ['include "n/*.mesos"', { n: "nodes" }, 'include "nodes/*.mesos"'],
  ['include "n/*.mesos"', { "n/a.mesos": "n/c.mesos" }, undefined],
  ['include "n/*.mesos"', { "n/a.mesos": "n/a.mesos.off" }, undefined],
  ['include "n/*.mesos"', { "n/a.mesos": "a.mesos" }, 'include "n/*.mesos"\ninclude "a.mesos"'],
  [
    'include "n/{a,b}.mesos"',
    { "n/a.mesos": "x.mesos", "n/b.mesos": "y.mesos" },
    'include "x.mesos"\ninclude "y.mesos"',
  ],
  ['include "**/a.mesos"', { n: "m" }, undefined],
  ['let x = json("h.json#/a/${node.name}")', { "h.json": "d/i.json" }, 'let x = json("d/i.json#/a/${node.name}")'],
  ['let x = secret("file:s/key")', { s: "t" }, 'let x = secret("file:t/key")'],
  ['let x = secret("env:s")', { "c.mesos": "p/c.mesos" }, undefined],
  ['let x = file("s/k-${node.name}")', { s: "t" }, 'let x = file("t/k-${node.name}")'],
  ['let x = file("${node.name}.pem")', { "c.mesos": "p/c.mesos" }, 'let x = file("../${node.name}.pem")'],
  ['let x = file("${dir}/a")', { "c.mesos": "p/c.mesos" }, undefined],
  ['let x = file("/etc/a")', { "c.mesos": "p/c.mesos" }, undefined],
  [
    'cluster c { certificates { directory = "pki" } }',
    { pki: "ca" },
    'cluster c { certificates { directory = "ca" } }',
  ],
])("%s after %o", async (text, moves, expected) => {
  const texts = { ...parts, "c.mesos": text };
  const edited = await rename(await startEditorInProcess(texts), texts, moves);
  expect(edited).toEqual(expected === undefined ? {} : { "c.mesos": expected });
});

test("a file that two clusters share is edited once, from its unsaved text", async () => {
  const texts = { ...parts, "p.mesos": 'include "s.mesos"', "q.mesos": 'include "s.mesos"', "s.mesos": "" };
  const editor = await startEditorInProcess(texts);
  const unsaved = '\ninclude "n/a.mesos"';
  await editor.open("s.mesos", unsaved);
  expect(await rename(editor, { ...texts, "s.mesos": unsaved }, { "s.mesos": "n/s.mesos" })).toEqual({
    "p.mesos": 'include "n/s.mesos"',
    "q.mesos": 'include "n/s.mesos"',
    "s.mesos": '\ninclude "a.mesos"',
  });
});

test("the editor may reach the files through a symbolic link", async () => {
  const texts = { "real/c.mesos": 'include "a.mesos"', "real/a.mesos": "node a" };
  const editor = await startEditorInProcess(texts);
  symlinkSync("real", join(editor.folder, "link"));
  expect(await rename(editor, texts, { "link/a.mesos": "link/new/a.mesos" })).toEqual({
    "real/c.mesos": 'include "new/a.mesos"',
  });
  expect(editor.initialized.capabilities.workspace).toMatchObject({ workspaceFolders: {}, fileOperations: {} });
});
