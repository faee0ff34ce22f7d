// The language server on Compose files, manifests and other YAML files.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { FileChangeType, type CodeAction } from "vscode-languageserver";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { createRouter, type DaemonFilesContext } from "../../../../src/surfaces/lsp/daemon-files/router.ts";
import { checkFiles, composeFile, type Files } from "../../../helpers/daemon-files.ts";
import { invalidCluster } from "../cli/cluster-files.ts";
import { startEditorInProcess, type Editor } from "./editor.ts";

const image = "zookeeper:3.9.2";
const valid = composeFile(image, { main: { ZOO_TICK_TIME: "2000" } });
const misspelled = composeFile(image, { main: { ZOO_TICK_TIM: "2000" } });
const overlay = "services:\n  main:\n    environment:\n      ZOO_INIT_LIMT: 10\n";

async function open(files: Files, ...names: readonly string[]): Promise<Editor> {
  const editor = await startEditorInProcess(files);
  for (const name of names) {
    const languageId = name.endsWith(".env") ? "plaintext" : "yaml";
    const textDocument = { uri: editor.uri(name), version: 0, languageId, text: files[name] };
    await editor.notify("textDocument/didOpen", { textDocument });
  }
  return editor;
}

async function problemsOf(editor: Editor, name: string): Promise<readonly string[]> {
  const found = await editor.diagnostics(name);
  return found.filter(({ severity }) => severity !== 3).map(({ code, range }) => `${code} ${range.start.line + 1}`);
}

async function actionsFor(editor: Editor, name: string): Promise<readonly CodeAction[]> {
  const problem = (await editor.diagnostics(name)).find(({ severity }) => severity !== 3);
  const params = { textDocument: { uri: editor.uri(name) }, range: problem?.range, context: { diagnostics: [] } };
  return editor.request("textDocument/codeAction", params);
}

async function expectFix(editor: Editor, name: string, newText: string): Promise<void> {
  const actions = await actionsFor(editor, name);
  expect(actions[0]?.edit?.documentChanges).toMatchObject([
    { textDocument: { uri: editor.uri(name) }, edits: [{ newText }] },
  ]);
  expect(new Set(actions.map(({ title }) => title)).size).toBe(actions.length);
}

test.each(["compose.yaml", "stack.yml"])("%s has the findings of `check`, and their fixes", async (name) => {
  const editor = await open({ [name]: misspelled }, name);
  const { diagnostics } = await checkFiles({ [name]: misspelled });
  expect((await editor.diagnostics(name)).map(({ code }) => code)).toEqual(diagnostics.map(({ code }) => code));
  await expectFix(editor, name, "ZOO_TICK_TIME");
  await editor.change(name, [{ text: valid }]);
  expect(await problemsOf(editor, name)).toEqual([]);
});

test("every cluster of a Compose file is checked with its own files", async () => {
  const service = (name: string) => `  ${name}:\n    image: ${image}\n    env_file: ${name}.env\n`;
  const files = { "compose.yaml": `services:\n${service("a")}${service("b")}`, "a.env": "ZOO_TICK_TIM=1\n" };
  const editor = await open({ ...files, "b.env": "ZOO_INIT_LIMT=1\n" }, "compose.yaml");
  for (const name of ["a.env", "b.env"]) expect(await problemsOf(editor, name)).toHaveLength(1);
});

test.each([[["compose.override.yaml"]], [["compose.yaml", "compose.override.yaml"]]])(
  "a finding in an overlay is shown and fixed there, if %j are open",
  async (names) => {
    const editor = await open({ "compose.yaml": valid, "compose.override.yaml": overlay }, ...names);
    expect(await problemsOf(editor, "compose.override.yaml")).toEqual([expect.stringMatching(/ 4$/)]);
    expect(await problemsOf(editor, "compose.yaml")).toEqual([]);
    await expectFix(editor, "compose.override.yaml", "ZOO_INIT_LIMIT");
  },
);

test("a value from .env is reported there, and an unsaved edit rechecks the project", async () => {
  const files = { "compose.yaml": composeFile(image, { main: { ZOO_TICK_TIME: "${TICK}" } }), ".env": "TICK=2s\n" };
  const editor = await open(files, "compose.yaml", ".env");
  expect(await problemsOf(editor, ".env")).toEqual(["wrong-type 1"]);
  await editor.change(".env", [{ text: "TICK=2000\n" }]);
  expect(await editor.diagnostics(".env")).toEqual([]);
});

test("a new file of the project rechecks it", async () => {
  const [editor, name] = [await open({ "compose.yaml": valid }, "compose.yaml"), "compose.override.yaml"];
  expect(await problemsOf(editor, name)).toEqual([]);
  expect(JSON.stringify(editor.serverMessages)).toContain("**/*.{yml,yaml,env}");
  writeFileSync(join(editor.folder, name), overlay);
  const changes = [{ uri: editor.uri(name), type: FileChangeType.Created }];
  await editor.notify("workspace/didChangeWatchedFiles", { changes });
  expect(await problemsOf(editor, name)).toHaveLength(1);
});

test("the findings of another project in the directory aren't shown", async () => {
  const editor = await open({ "a.yml": valid, "b.yml": misspelled }, "a.yml");
  expect([await problemsOf(editor, "a.yml"), await problemsOf(editor, "b.yml")]).toEqual([[], []]);
});

test("a syntax error is reported in a Compose file with a daemon's image", async () => {
  const editor = await open({ "compose.yaml": `${valid}    ports: [\n` }, "compose.yaml");
  expect(await problemsOf(editor, "compose.yaml")).toEqual([expect.stringContaining("syntax-error")]);
});

const statefulSet = (container: string): string => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: main }
spec:
  template:
    spec:
      containers:
        - name: server
          image: ${image}
          ${container}
`;

test("a manifest has findings and fixes", async () => {
  const editor = await open({ "a.yaml": statefulSet('env: [{ name: ZOO_TICK_TIM, value: "1" }]') }, "a.yaml");
  expect(await problemsOf(editor, "a.yaml")).toEqual(["environment-unknown 10"]);
  await expectFix(editor, "a.yaml", "ZOO_TICK_TIME");
});

test.each(["a.yaml", "a.json"])("a manifest in JSON has findings, if it is named %s", async (name) => {
  const spec = { containers: [{ image, env: [{ name: "ZOO_TICK_TIM", value: "1" }] }] };
  const text = JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "main" }, spec });
  const editor = await startEditorInProcess({ [name]: text });
  const textDocument = { uri: editor.uri(name), version: 0, languageId: name.slice("a.".length), text };
  await editor.notify("textDocument/didOpen", { textDocument });
  expect(await problemsOf(editor, name)).toEqual(["environment-unknown 1"]);
});

test.each(["a.yaml", "b.yaml"])("a finding in a ConfigMap is shown in its own file, if %s is open", async (name) => {
  const files = {
    "a.yaml": statefulSet("envFrom: [{ configMapRef: { name: settings } }]"),
    "b.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\ndata:\n  ZOO_TICK_TIME: 2s\n",
  };
  const editor = await open(files, name);
  expect([await problemsOf(editor, "a.yaml"), await problemsOf(editor, "b.yaml")]).toEqual([[], ["wrong-type 5"]]);
});

const kafka = composeFile("apache/kafka", { kafka: { KAFKA_ZOOKEEPER_CONNECT: "elsewhere:2181" } });

test.each([
  ["docker-compose.web.yml", composeFile("nginx", { web: { A: "1" } })],
  ["kafka-compose.yml", kafka],
  ["kafka-compose.yml", `${kafka}    ports: [\n`],
  ["web.yaml", "apiVersion: v1\nkind: Pod\nspec:\n  containers:\n    - image: nginx\n   name: [\n"],
  ["playbook.yml", "- hosts: zookeeper\n  vars:\n    tickTime: 2s\n"],
  ["notes.yml", "cluster name"],
  ["workflow.yml", `steps:\n  - run: |\n${invalidCluster.replaceAll(/^/gm, "      ")}`],
  ["web.env", "A=1\n"],
])("the unrelated file %s gets nothing (%#)", async (name, text) => {
  const editor = await open({ [name]: text, "zk/compose.yaml": misspelled }, "zk/compose.yaml", name);
  expect(await editor.diagnostics(name)).toEqual([]);
  const position = { line: 0, character: 1 };
  const range = { start: position, end: position };
  const params = { textDocument: { uri: editor.uri(name) }, position, range, context: { diagnostics: [] } };
  for (const method of ["hover", "completion", "formatting", "codeAction"])
    expect((await editor.request(`textDocument/${method}`, params)) ?? []).toEqual([]);
});

test("an unrelated YAML file doesn't load the readers", () => {
  const load = vi.fn(() => new Promise<never>(() => {}));
  const router = createRouter({ disk: realDisk } as DaemonFilesContext, "/", load);
  router.open({ uri: "file:///web.yml", version: 1, languageId: "yaml", text: composeFile("nginx", { web: {} }) });
  expect(load).not.toHaveBeenCalled();
  router.open({ uri: "file:///a.yml", version: 1, languageId: "yaml", text: valid });
  expect(load).toHaveBeenCalledOnce();
});
