// Whole editing sessions: typing one character at a time, completion, renaming and closing.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { CompletionItem, TextDocumentEdit, TextEdit, WorkspaceEdit } from "vscode-languageserver";
import { mesosc } from "../../helpers/cli.ts";
import type { DiagnosticsJson } from "../../../src/compiler/diagnostics/formats/json.ts";
import { startEditor, type Editor } from "../surfaces/lsp/editor.ts";
import { placeAt, placeOf } from "../surfaces/lsp/in-memory.ts";
import { temporaryFolder } from "../../helpers/folder.ts";

const walkthrough = readFileSync(join(import.meta.dirname, "../../../fixtures/walkthrough/cluster.mesos"), "utf8");
const name = "cluster.mesos";

/** The codes and zero-based start positions that `check` reports for a source. */
async function checked(text: string) {
  const folder = temporaryFolder({ [name]: text });
  const { results } = await mesosc(["check", "--format", "json", name], { folder });
  const { diagnostics } = JSON.parse(results) as DiagnosticsJson;
  return diagnostics.map(({ code, range: { start } }) => ({ code, line: start.line - 1, character: start.column - 1 }));
}

async function shownDiagnostics(editor: Editor) {
  return (await editor.diagnostics(name)).map(({ code, range: { start } }) => ({ code, ...start }));
}

/** Types characters one by one at an offset, and returns the new source. */
async function type(editor: Editor, text: string, offset: number, letters: string): Promise<string> {
  let now = text;
  for (const [index, letter] of [...letters].entries()) {
    const place = placeAt(now, offset + index);
    await editor.change(name, [{ range: { start: place, end: place }, text: letter }]);
    now = now.slice(0, offset + index) + letter + now.slice(offset + index);
  }
  return now;
}

function applied(text: string, edits: readonly TextEdit[]): string {
  const lines = text.split("\n");
  const offsetOf = ({ line, character }: TextEdit["range"]["start"]) =>
    lines.slice(0, line).reduce((sum, each) => sum + each.length + 1, 0) + character;
  const sorted = [...edits].sort((left, right) => offsetOf(right.range.start) - offsetOf(left.range.start));
  let result = text;
  for (const { range, newText } of sorted) {
    result = result.slice(0, offsetOf(range.start)) + newText + result.slice(offsetOf(range.end));
  }
  return result;
}

test("typing the cluster of the walkthrough into an empty file", async () => {
  const editor = await startEditor({ [name]: "" });
  await editor.open(name, "");
  expect(await shownDiagnostics(editor)).toEqual(await checked(""));
  let text = "";
  for (const line of walkthrough.split(/(?<=\n)/)) {
    text = await type(editor, text, text.length, line);
    const answer = await editor.request<CompletionItem[]>("textDocument/completion", {
      textDocument: { uri: editor.uri(name) },
      position: placeAt(text, text.length),
    });
    expect(answer.length, `after ${line}`).toBeGreaterThan(0);
  }
  expect(text).toBe(walkthrough);
  expect(await shownDiagnostics(editor)).toEqual(await checked(walkthrough));
  await editor.close(name);
  expect(await editor.quit()).toBe(0);
});

test("typing a mistake, undoing it, and renaming nodes", async () => {
  const editor = await startEditor({ [name]: walkthrough });
  await editor.open(name, walkthrough);
  const at = walkthrough.indexOf("  work_dir");
  const mistaken = await type(editor, walkthrough, at, "  quorum = 1\n");
  expect(await shownDiagnostics(editor)).toEqual(await checked(mistaken));
  expect(await shownDiagnostics(editor)).toContainEqual({ code: "quorum-wrong", line: 12, character: 11 });
  await editor.change(name, [
    { range: { start: { line: 12, character: 0 }, end: { line: 13, character: 0 } }, text: "" },
  ]);
  expect(await shownDiagnostics(editor)).toEqual(await checked(walkthrough));

  const edit = await editor.request<WorkspaceEdit>("textDocument/rename", {
    textDocument: { uri: editor.uri(name) },
    position: placeOf(walkthrough, "slave[1..3]", 2),
    newName: "agent[1..3]",
  });
  const changes = (edit.documentChanges ?? []) as TextDocumentEdit[];
  expect(changes.map(({ textDocument }) => editor.nameOf(textDocument.uri))).toEqual([name]);
  const edits = changes.flatMap((change) => change.edits) as TextEdit[];
  const renamed = applied(walkthrough, edits);
  expect(renamed).toBe(walkthrough.replaceAll("slave[1..3]", "agent[1..3]"));
  await editor.change(
    name,
    [...edits].reverse().map(({ range, newText }) => ({ range, text: newText })),
  );
  expect(await shownDiagnostics(editor)).toEqual(await checked(renamed));
  await editor.close(name);
  // The file on disk still has the old name.
  expect(await shownDiagnostics(editor)).toEqual([]);
  expect(await editor.quit()).toBe(0);
});
