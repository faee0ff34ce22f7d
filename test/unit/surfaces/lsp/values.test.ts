// Ranking, hovers, definitions and refactorings for values. `|` marks the cursor.
import { expect, test } from "vitest";
import type { CompletionItem, MarkupContent, TextDocumentEdit, TextEdit } from "vscode-languageserver";
import { applyEdits } from "../../../../src/compiler/diagnostics/fixes.ts";
import { spanOf } from "../../../../src/surfaces/lsp/positions.ts";
import { codeAction } from "../../../../src/surfaces/lsp/requests/code-action.ts";
import { completion } from "../../../../src/surfaces/lsp/requests/completion.ts";
import { definition } from "../../../../src/surfaces/lsp/requests/definition.ts";
import { hover } from "../../../../src/surfaces/lsp/requests/hover.ts";
import { startEditorInProcess } from "./editor.ts";
import { openTexts, placeOf } from "./in-memory.ts";

const head =
  "cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0 } }\nnode z[1..3] at 10.0.0.[1..3]\n";
const ensemble = "ensemble main on z*\n";

function open(body: string, otherFiles: Readonly<Record<string, string>> = {}) {
  const text = head + body.replace("|", "");
  const session = openTexts(text, { otherFiles });
  return { text, session, at: { textDocument: { uri: session.uri() }, position: placeOf(head + body, "|") } };
}

test.each([
  ["|", ["node", "ensemble", "client"]],
  ["node a { os = | }", ["ubuntu26.04"]],
  [`${ensemble}client |`, ["kafka", "solr", "hbase"]],
  ["ensemble main on z* { packaging = | }", ["debian", "tarball", "container"]],
])("the likely completions come first: %s", async (body, first) => {
  const { session, at } = open(body);
  const items = (await completion.answer(at, session)) as CompletionItem[];
  expect(items.slice(0, first.length).map(({ label }) => label)).toEqual(first);
});

const servers = "10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181";

test.each([
  ["node a { os = ubuntu22|.04 }", "system packages: Java 11, ZooKeeper 3.4.13"],
  [`${ensemble}client kafka { zk = main/ka|fka }`, `\`${servers}/kafka\``],
  [`${ensemble}masters on z* { zk = "main/ot|her" }`, `\`${servers}/other\``],
  [`${ensemble}cli|ent kafka { zk = main/kafka }`, `zookeeper.connect=${servers}/kafka`],
  [`${ensemble}client bil|ling { zk = main/billing }`, `${servers}/billing`],
  ['ensemble main on z* { users { kafka = "hunter2" } }\nclient ka|fka { user = kafka }', "zookeeper.connect="],
])("hover: %s", async (body, expected) => {
  const { session, at } = open(body);
  const { value } = (await hover.answer(at, session))?.contents as MarkupContent;
  expect(value).toContain(expected);
  expect(value).not.toContain("hunter2");
});

test.each([
  ['json("hosts.json#/zk/z|2")', [3]],
  ['json("hosts.json#/z|k/z2")', [1]],
  ['json("hosts.json#/zk/|${node.name}")', [2, 3]],
  ['json("hosts.json#/miss|ing")', [0]],
])("the definition of %s is its key", async (call, lines) => {
  const { session, at } = open(`let a = ${call}`, { "hosts.json": '{\n"zk": {\n"z1": 1,\n"z2": 2 } }' });
  const expected = lines.map((line) => ({ uri: session.uri("hosts.json"), range: { start: { line } } }));
  expect(await definition.answer(at, session)).toMatchObject(expected);
});

async function apply(body: string, title: string): Promise<string | undefined> {
  const { text, session, at } = open(body);
  const range = { start: at.position, end: at.position };
  const actions = await codeAction.answer({ ...at, range, context: { diagnostics: [], triggerKind: 1 } }, session);
  const action = actions?.find((each) => each.title.startsWith(title));
  if (action === undefined || !("edit" in action)) return undefined;
  const source = { uri: "", name: "", text };
  const edits = (action.edit.documentChanges?.[0] as TextDocumentEdit).edits as TextEdit[];
  const changes = edits.map((edit) => ({ span: spanOf(source, edit.range), text: edit.newText }));
  return applyEdits(source, changes).slice(head.length);
}

test.each([
  ["jvm { heap = 2|GB }", "let heap = 2GB\nensemble main on z* { jvm { heap = $heap } }"],
  ['dataDir = "/|${node.name}"', 'let dataDir = "/${node.name}"\nensemble main on z* { dataDir = $dataDir }'],
  ["tick|Time = 2s", undefined],
])("extracts a variable: %s", async (setting, expected) => {
  expect(await apply(`ensemble main on z* { ${setting} }`, "Extract")).toBe(expected);
});

test("an extracted variable gets an unused name", async () => {
  expect(await apply("let heap = 1\nensemble main on z* { jvm { heap = 2|GB } }", "Extract")).toContain("let heap_2");
});

test.each([
  ['users { kafka = "hun|ter2" }', 'kafka = secret("env:KAFKA_PASSWORD")'],
  ['users { kafka = "env:K|AFKA" }', 'kafka = secret("env:KAFKA")'],
  ['users { a = secret("env:B_PASSWORD")  b = "hun|ter2" }', 'b = secret("env:B_PASSWORD_2")'],
  ['environment { API_TOKEN = "c0f|fee42" }', 'API_TOKEN = secret("env:API_TOKEN")'],
  ['environment { DB = "pg://app:hun|ter2@db" }', 'DB = "pg://app:${db_password}@db"'],
  ['}\nmasters on z* { zk = "mesos:hun|ter2@main"', 'zk = "mesos:${zk_password}@main"'],
  ['}\nmasters on z* { zk = "mesos:hun|ter2@main/mesos"', 'zk = "mesos:${zk_password}@main/mesos"'],
  ['}\nmasters on z* { credentials = [{ principal: web, secret: "hun|ter2" }]', 'secret("env:WEB_PASSWORD")'],
])("replaces a password: %s", async (setting, expected) => {
  expect(await apply(`ensemble main on z* { ${setting} }`, "Replace the password")).toContain(expected);
});

test("an inherited variable is renamed in all environments, unless its file is outside the workspace", async () => {
  const staging = 'include "../prod/cluster.mesos"\namend cluster staging\namend let heap = 1GB\n';
  const files = {
    "prod/cluster.mesos": `${head}let heap = 4GB\nensemble main on z* { jvm { heap = $heap } }\n`,
    "staging/cluster.mesos": staging,
    "test/cluster.mesos": staging.replace("staging", "test"),
  };
  async function renameIn(folder: string): Promise<readonly string[]> {
    const editor = await startEditorInProcess(files, { folders: [folder] });
    await editor.open("staging/cluster.mesos", staging);
    const textDocument = { uri: editor.uri("staging/cluster.mesos") };
    const params = { textDocument, position: placeOf(staging, "heap"), newName: "size" };
    const edit = await editor.request<{ documentChanges: TextDocumentEdit[] }>("textDocument/rename", params);
    return edit.documentChanges.map((each) => `${editor.nameOf(each.textDocument.uri)} ${each.edits.length}`).sort();
  }
  expect(await renameIn(".")).toEqual(["prod/cluster.mesos 2", "staging/cluster.mesos 1", "test/cluster.mesos 1"]);
  await expect(renameIn("staging")).rejects.toThrow("inherited from outside the workspace");
});
