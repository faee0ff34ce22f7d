// The language server on a zoo.cfg that ZooKeeper reads differently from how the editor shows it.
import { expect, test } from "vitest";
import type { CodeAction, Diagnostic, TextDocumentEdit, TextEdit } from "vscode-languageserver";
import { applyEdits } from "../../../../src/compiler/diagnostics/fixes.ts";
import { spanOf } from "../../../../src/surfaces/lsp/positions.ts";
import { basicSettings, zooCfg } from "../../../helpers/daemon-files.ts";
import { startEditorInProcess, type Editor } from "./editor.ts";

/** Like VS Code, the editor sends the text without its byte order mark. */
async function open(files: Readonly<Record<string, string | Uint8Array>>, text: string): Promise<Editor> {
  const editor = await startEditorInProcess(files);
  const textDocument = { uri: editor.uri("zoo.cfg"), version: 0, languageId: "properties", text };
  await editor.notify("textDocument/didOpen", { textDocument });
  return editor;
}

async function problemsOf(editor: Editor, name = "zoo.cfg"): Promise<readonly Diagnostic[]> {
  return (await editor.diagnostics(name)).filter(({ severity }) => severity !== 3);
}

async function applyFirstFix(editor: Editor, text: string, name = "zoo.cfg"): Promise<string> {
  const [uri, [problem]] = [editor.uri(name), await problemsOf(editor, name)];
  const params = { textDocument: { uri }, range: problem?.range, context: { diagnostics: [] } };
  const [action] = await editor.request<CodeAction[]>("textDocument/codeAction", params);
  const [{ edits }] = (action?.edit?.documentChanges ?? [{ edits: [] }]) as [TextDocumentEdit];
  const source = { uri, name, text };
  const changes = (edits as TextEdit[]).map(({ range, newText }) => ({ span: spanOf(source, range), text: newText }));
  const fixed = applyEdits(source, changes);
  await editor.change(name, [{ text: fixed }]);
  return fixed;
}

test.each([
  ["dataLogDir=C:\\users\\zk\\\\log", "dataLogDir=C:\\\\users\\\\zk\\\\log"],
  ["dataLogDir=\\\\nas\\zk", "dataLogDir=\\\\\\\\nas\\\\zk"],
  ["dataLogDir=/srv/é", "dataLogDir=/srv/\\u00e9"],
  ["\u00a0maxClientCnxns\u00a0=\u200b100\u00a0", "maxClientCnxns =100"],
  ["maxClientCnxns=100\\\r\nsnapCount=50000", "maxClientCnxns=100\r\nsnapCount=50000"],
  ["group.1=1:2:3 \t", "group.1=1:2:3"],
  ["group.1=1, 2, 3", "group.1=1:2:3"],
])("the quick fix turns %j into %j", async (line, expected) => {
  const text = `${zooCfg()}${line}\n`;
  const editor = await open({}, text);
  expect(await applyFirstFix(editor, text)).toBe(`${zooCfg()}${expected}\n`);
  expect(await problemsOf(editor)).toEqual([]);
});

test("a byte order mark on disk is reported, and a first comment makes it harmless", async () => {
  const editor = await open({ "zoo.cfg": `\uFEFF${basicSettings}` }, basicSettings);
  expect((await problemsOf(editor))[0]?.message).toContain("without a byte order mark");
  expect(await applyFirstFix(editor, basicSettings)).toBe(`# ZooKeeper\n${basicSettings}`);
  expect(await problemsOf(editor)).toEqual([]);
});

test("the help for UTF-16 says how to save the file", async () => {
  const editor = await open({ "zoo.cfg": Buffer.from(`\uFEFF${basicSettings}`, "utf16le") }, basicSettings);
  expect(await problemsOf(editor)).toMatchObject([{ message: expect.stringContaining("save the file as UTF-8") }]);
});

test("the quick fix in an open myid removes the blank", async () => {
  const editor = await open({ "zoo.cfg": zooCfg(), myid: "1 \n" }, zooCfg());
  const textDocument = { uri: editor.uri("myid"), version: 0, languageId: "plaintext", text: "1 \n" };
  await editor.notify("textDocument/didOpen", { textDocument });
  expect(await applyFirstFix(editor, "1 \n", "myid")).toBe("1\n");
  expect(await problemsOf(editor, "myid")).toEqual([]);
});
