// The server tracks documents, files on disk, settings and workspace folders.
import { spawnSync } from "node:child_process";
import { mkdirSync, cpSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type {
  CodeAction,
  CodeLens,
  FoldingRange,
  Hover,
  InlayHint,
  SemanticTokens,
  SymbolInformation,
} from "vscode-languageserver";
import { mesosc } from "../../../helpers/cli.ts";
import { capableEditor, startEditor, startEditorInProcess, type Editor } from "./editor.ts";
import { writeCluster } from "../../../helpers/folder.ts";

const nodes = "node m[1..3] at 10.0.0.[1..3]\n";
const head = "cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0 } }";
const sound = `${head}\n${nodes}ensemble main on m[1..3]\nmasters on m[1..3] { log_dir = "/var/log/mesos" }\n`;

/** Omits the information about outdated versions, log files and open access. */
async function codes(editor: Editor, name: string): Promise<unknown[]> {
  const found = await editor.diagnostics(name);
  return found
    .map(({ code }) => code)
    .filter(
      (code) =>
        ![
          "logs-unpruned",
          "os-assumed",
          "sync-undecided",
          "tasks-unrestricted",
          "version-end-of-life",
          "version-unpinned",
        ].includes(String(code)),
    );
}

test("the server announces its capabilities and shuts down", async () => {
  const editor = await startEditor({});
  const { capabilities, serverInfo } = editor.initialized;
  expect(serverInfo?.name).toBe("mesosc");
  expect(Object.keys(capabilities).filter((name) => name.endsWith("Provider"))).toEqual([
    "codeActionProvider",
    "codeLensProvider",
    "completionProvider",
    "definitionProvider",
    "documentHighlightProvider",
    "documentLinkProvider",
    "documentSymbolProvider",
    "executeCommandProvider",
    "foldingRangeProvider",
    "documentFormattingProvider",
    "hoverProvider",
    "inlayHintProvider",
    "documentRangeFormattingProvider",
    "referencesProvider",
    "renameProvider",
    "selectionRangeProvider",
    "semanticTokensProvider",
    "signatureHelpProvider",
    "workspaceSymbolProvider",
  ]);
  expect(await editor.quit()).toBe(0);
});

test("the server exits when the editor disappears", async () => {
  const editor = await startEditor({});
  expect(await editor.disconnect()).toBe(1);
});

test("the server requires --stdio", async () => {
  const { exitCode, messages } = await mesosc(["lsp"]);
  expect(exitCode).toBe(2);
  expect(messages).toBe("mesosc: lsp: missing --stdio\n  use `mesosc lsp --stdio`\n");
});

test("invalid input doesn't produce anything but protocol messages on standard output", () => {
  const bundle = join(import.meta.dirname, "../../../../dist/mesosc.js");
  const input = "Content-Length: 9\r\n\r\n{nonsense";
  const { stdout, stderr } = spawnSync(process.execPath, [bundle, "lsp", "--stdio"], { input, encoding: "utf8" });
  expect(stdout).toMatch(/^(?:Content-Length: \d+\r\n\r\n\{.*\})?$/s);
  expect(stderr).not.toContain("    at ");
});

test("unsaved changes are analyzed, also in included files", async () => {
  const files = { "cluster.mesos": sound.replace(nodes, 'include "nodes.mesos"\n'), "nodes.mesos": nodes };
  const editor = await startEditorInProcess(files);
  await editor.open("cluster.mesos", files["cluster.mesos"]);
  expect(await codes(editor, "cluster.mesos")).toEqual([]);
  await editor.open("nodes.mesos", nodes);
  await editor.change("nodes.mesos", [{ text: nodes.replace("m[1..3]", "n[1..3]") }]);
  expect(await codes(editor, "cluster.mesos")).toEqual(["unknown-name", "unknown-name"]);
  await editor.close("nodes.mesos");
  expect(await codes(editor, "cluster.mesos")).toEqual([]);
});

test("an include finds a document that was never saved", async () => {
  const main = sound.replace(nodes, 'include "nodes.mesos"\n');
  const editor = await startEditorInProcess({ "cluster.mesos": main });
  await editor.open("cluster.mesos", main);
  expect(await codes(editor, "cluster.mesos")).toContain("include-not-found");
  await editor.open("nodes.mesos", nodes);
  expect(await codes(editor, "cluster.mesos")).toEqual([]);
});

test("an included file is checked in every cluster file that includes it", async () => {
  const files = {
    "one.mesos": sound.replace(nodes, 'include "parts/nodes.mesos"\n'),
    "two.mesos": sound.replace(nodes, 'include "parts/*.mesos"\n').replace("m[1..3]\nmasters", "m[1..4]\nmasters"),
    "parts/nodes.mesos": nodes,
  };
  const editor = await startEditorInProcess(files);
  await editor.open("parts/nodes.mesos", nodes);
  expect(await codes(editor, "parts/nodes.mesos")).toEqual([]);
  expect(await codes(editor, "one.mesos")).toEqual([]);
  expect(await codes(editor, "two.mesos")).toEqual(["unknown-name"]);
  await editor.close("parts/nodes.mesos");
  expect(await codes(editor, "two.mesos")).toEqual([]);
});

test("a new include makes one cluster file part of another", async () => {
  const main = sound.replace(nodes, "");
  const editor = await startEditorInProcess({ "cluster.mesos": main, "nodes.mesos": nodes });
  await editor.open("nodes.mesos", nodes);
  expect(await codes(editor, "nodes.mesos")).toContain("missing-cluster");
  await editor.open("cluster.mesos", main);
  expect(await codes(editor, "cluster.mesos")).toContain("unknown-name");
  await editor.change("cluster.mesos", [{ text: `${main}include "nodes.mesos"\n` }]);
  expect(await codes(editor, "nodes.mesos")).toEqual([]);
  expect(await codes(editor, "cluster.mesos")).toEqual([]);
});

test("without a workspace folder, the main file is found in a parent directory", async () => {
  const files = { "cluster.mesos": sound.replace(nodes, 'include "parts/nodes.mesos"\n'), "parts/nodes.mesos": nodes };
  const editor = await startEditorInProcess(files, { folders: [] });
  await editor.open("parts/nodes.mesos", nodes);
  expect(await codes(editor, "parts/nodes.mesos")).toEqual([]);
});

test("a change on disk is detected", async () => {
  const main = sound.replace(nodes, 'include "nodes.mesos"\n');
  const editor = await startEditorInProcess({ "cluster.mesos": main });
  await editor.open("cluster.mesos", main);
  expect(await codes(editor, "cluster.mesos")).toContain("include-not-found");
  expect(editor.serverMessages.map(({ method }) => method)).toContain("client/registerCapability");
  writeCluster(join(editor.folder, "nodes.mesos"), nodes);
  await editor.notify("workspace/didChangeWatchedFiles", { changes: [{ uri: editor.uri("nodes.mesos"), type: 1 }] });
  expect(await codes(editor, "cluster.mesos")).toEqual([]);
});

test("files that values refer to are watched", async () => {
  const text = `${sound.replace("log_dir", 'credentials = "/etc/mesos/users"  log_dir')}node a1 at 10.0.0.9\nagents on a1 { log_dir = "/var/log/mesos"  credential = secret("file:agent.json") }\n`;
  const editor = await startEditorInProcess({ "cluster.mesos": text });
  const watched = () =>
    JSON.stringify(editor.serverMessages.findLast(({ method }) => method === "client/registerCapability")?.params);
  await editor.open("cluster.mesos", text);
  expect(await codes(editor, "cluster.mesos")).toEqual([]);
  await expect.poll(watched).toContain('"**/agent.json"');
  writeFileSync(join(editor.folder, "agent.json"), "no credential at all");
  await editor.notify("workspace/didChangeWatchedFiles", { changes: [{ uri: editor.uri("agent.json"), type: 1 }] });
  expect(await codes(editor, "cluster.mesos")).toEqual(["wrong-type"]);
  rmSync(join(editor.folder, "agent.json"));
  await editor.change("cluster.mesos", [{ text: text.replace("agent.json", "other.json") }]);
  expect(await codes(editor, "cluster.mesos")).toEqual([]);
  await expect.poll(watched).toContain('"**/other.json"');
});

test("each folder of the workspace has its own settings", async () => {
  const text = `let release = "1.0.0"\n${sound.replace("1.11.0", () => "$release")}`;
  const editor = await startEditorInProcess(
    { "one/cluster.mesos": text, "two/cluster.mesos": text },
    {
      folders: ["one", "two"],
      settings: (folder: string) => (folder === "two" ? { definitions: { release: "0.9.9" } } : null),
    },
  );
  await editor.open("one/cluster.mesos", text);
  await editor.open("two/cluster.mesos", text);
  expect(await codes(editor, "one/cluster.mesos")).toEqual([]);
  expect(await codes(editor, "two/cluster.mesos")).toEqual(["not-in-enum"]);
});

test("custom targets are loaded again when they change", async () => {
  const text = `${sound}framework singularity on m[1..2] { version = 1.5.0 }\n`;
  const editor = await startEditorInProcess({ "cluster.mesos": text }, { settings: { targets: ["targets"] } });
  await editor.open("cluster.mesos", text);
  expect(await codes(editor, "cluster.mesos")).toContain("unknown-name");
  cpSync(join(import.meta.dirname, "../../../../fixtures/targets/singularity"), join(editor.folder, "targets"), {
    recursive: true,
  });
  await editor.notify("workspace/didChangeWatchedFiles", { changes: [{ uri: editor.uri("targets"), type: 1 }] });
  expect(await codes(editor, "cluster.mesos")).toEqual([]);
  writeFileSync(join(editor.folder, "targets/singularity/target.json"), "{");
  await editor.notify("workspace/didChangeWatchedFiles", { changes: [{ uri: editor.uri("targets"), type: 2 }] });
  expect(await codes(editor, "targets/singularity/target.json")).toContain("target-invalid");
});

test("mesosc.json takes effect and is watched", async () => {
  const text = `${sound}group unused = m1\n`;
  const settings = JSON.stringify({ severities: { "unused-declaration": "error" }, exclude: ["old/"] });
  const editor = await startEditorInProcess({
    "cluster.mesos": text,
    "mesosc.json": settings,
    "old/cluster.mesos": "oops",
  });
  await editor.open("cluster.mesos", text);
  expect((await editor.diagnostics("cluster.mesos"))[0]?.severity).toBe(1);
  await editor.open("old/cluster.mesos", "oops");
  expect(await codes(editor, "old/cluster.mesos")).toEqual([]);
  writeFileSync(join(editor.folder, "mesosc.json"), '{ "severities": { "unused": "off" } }');
  await editor.notify("workspace/didChangeWatchedFiles", { changes: [{ uri: editor.uri("mesosc.json"), type: 2 }] });
  expect(await codes(editor, "mesosc.json")).toEqual(["settings-invalid"]);
  expect((await editor.diagnostics("cluster.mesos")).at(-1)?.severity).toBe(2);
});

test("mesosc.json also excludes files that are not saved yet", async () => {
  const editor = await startEditorInProcess({ "mesosc.json": '{ "exclude": ["old/**"] }' });
  await editor.open("new.mesos", "let a = 1\n");
  expect(await codes(editor, "new.mesos")).toContain("missing-cluster");
  mkdirSync(join(editor.folder, "old"));
  await editor.open("old/new.mesos", "let a = 1\n");
  expect(await codes(editor, "old/new.mesos")).toEqual([]);
  writeCluster(join(editor.folder, "old/new.mesos"), "let a = 1\n");
  await editor.notify("textDocument/didSave", { textDocument: { uri: editor.uri("old/new.mesos") } });
  await editor.notify("workspace/didChangeWatchedFiles", {
    changes: [{ uri: editor.uri("old/new.mesos"), type: 1 }],
  });
  expect(await codes(editor, "old/new.mesos")).toEqual([]);
});

test("excluded files have no code actions", async () => {
  const text = sound.replace("m[1..3]\nmasters", "m[1..3] { tickTim = 3000 }\nmasters");
  const files = { "mesosc.json": '{ "exclude": ["old/"] }', "cluster.mesos": text, "old/cluster.mesos": text };
  const editor = await startEditorInProcess(files);
  const actions = async (name: string) => {
    await editor.open(name, text);
    const range = { start: { line: 2, character: 28 }, end: { line: 2, character: 28 } };
    const params = { textDocument: { uri: editor.uri(name) }, range, context: { diagnostics: [] } };
    return (await editor.request<{ title: string }[]>("textDocument/codeAction", params)).map(({ title }) => title);
  };
  expect(await actions("cluster.mesos")).toContain("Write `tickTime`");
  expect(await actions("old/cluster.mesos")).toEqual([]);
});

test.each([
  ["invalid", { "mesosc.json": '{ "exclude": ["*.mesos"], ' }],
  ["invalid and excludes the file", { "mesosc.json": '{ "exclude": ["*.mesos"], "other": 1 }' }],
  ["unreadable", { "mesosc.json/file": "" }],
])("a mesosc.json that is %s is reported, and disables fixes on save", async (_, files) => {
  const editor = await startEditorInProcess(files);
  await editor.open("cluster.mesos", `${sound}let a = 'b'\n`);
  expect(await codes(editor, "mesosc.json")).toEqual(["settings-invalid"]);
  const start = { line: 0, character: 0 };
  const context = { diagnostics: [], only: ["source.fixAll"] };
  const params = { textDocument: { uri: editor.uri("cluster.mesos") }, range: { start, end: start }, context };
  expect(await editor.request("textDocument/codeAction", params)).toEqual([]);
});

test("nothing is registered that the editor doesn't support", async () => {
  const editor = await startEditorInProcess({}, { capabilities: { workspace: { configuration: true } } });
  await editor.diagnostics("none");
  expect(editor.serverMessages.map(({ method }) => method)).not.toContain("client/registerCapability");
});

test("initialization options are used if the editor doesn't support workspace/configuration", async () => {
  const text = `let release = "1.0.0"\n${sound.replace("1.11.0", () => "$release")}`;
  const editor = await startEditorInProcess(
    { "cluster.mesos": text },
    { capabilities: {}, settings: { mesosc: { definitions: { release: "0.9.9" } } } },
  );
  await editor.open("cluster.mesos", text);
  expect(await codes(editor, "cluster.mesos")).toEqual(["not-in-enum"]);
});

test("positions are in UTF-16, whatever else the editor offers", async () => {
  const character = 17;
  const text = `/* é😀 */ ${sound}`.replace("cluster c", "cluster é");
  const editor = await startEditorInProcess(
    {},
    { capabilities: { general: { positionEncodings: ["utf-8", "utf-16"] } } },
  );
  expect(editor.initialized.capabilities.positionEncoding).toBe("utf-16");
  await editor.open("cluster.mesos", text);
  const [found] = await editor.diagnostics("cluster.mesos");
  expect(found?.range.start).toEqual({ line: 0, character });
  const hover = await editor.request<Hover>("textDocument/hover", {
    textDocument: { uri: editor.uri("cluster.mesos") },
    position: { line: 0, character: character - 6 },
  });
  expect(hover.range?.end.character).toBe(character);
});

test("unchanged diagnostics are not published again", async () => {
  const text = `${sound}group unused = m1\n`;
  const editor = await startEditorInProcess({});
  await editor.open("cluster.mesos", text);
  expect(await codes(editor, "cluster.mesos")).toEqual(["unused-declaration"]);
  const before = editor.published.length;
  await editor.change("cluster.mesos", [{ text: `${text}# a comment` }]);
  expect(await codes(editor, "cluster.mesos")).toEqual(["unused-declaration"]);
  expect(editor.published.length).toBe(before);
  await editor.change("cluster.mesos", [{ text: `\n${text}` }]);
  expect((await editor.diagnostics("cluster.mesos")).at(-1)?.range.start.line).toBe(5);
  expect(editor.published.at(-1)?.version).toBe(3);
});

test("a file with CRLF line endings and an untitled document are supported", async () => {
  const editor = await startEditorInProcess({});
  await editor.open("cluster.mesos", `${sound}oops`.replaceAll("\n", "\r\n"));
  expect((await editor.diagnostics("cluster.mesos")).at(-1)?.range.start).toEqual({ line: 4, character: 0 });
  const uri = "untitled:Untitled-1";
  await editor.notify("textDocument/didOpen", { textDocument: { uri, languageId: "mesos", version: 1, text: "oops" } });
  await editor.diagnostics("");
  expect(editor.published.find((each) => each.uri === uri)?.diagnostics.map(({ code }) => code)).toContain(
    "unknown-declaration",
  );
});

test("semantic tokens of a range are the same as in the whole file", async () => {
  const editor = await startEditorInProcess({});
  await editor.open("cluster.mesos", sound);
  const textDocument = { uri: editor.uri("cluster.mesos") };
  const whole = await editor.request<SemanticTokens>("textDocument/semanticTokens/full", { textDocument });
  const range = { start: { line: 0, character: 0 }, end: { line: 9, character: 0 } };
  expect(await editor.request("textDocument/semanticTokens/range", { textDocument, range })).toEqual(whole);
  const line = { start: { line: 3, character: 0 }, end: { line: 3, character: 7 } };
  const part = await editor.request<SemanticTokens>("textDocument/semanticTokens/range", { textDocument, range: line });
  expect(part.data.slice(0, 3)).toEqual([3, 0, 7]);
});

test("mesosc/programs returns the clusters that a file belongs to, and their nodes", async () => {
  const main = sound.replace(nodes, 'include "parts/nodes.mesos"\n');
  const files = { "one.mesos": main, "two.mesos": `${main}node a1 at 10.0.0.9\n`, "parts/nodes.mesos": nodes };
  const editor = await startEditorInProcess(files);
  await editor.open("parts/nodes.mesos", nodes);
  const ask = (name: string) => editor.request("mesosc/programs", { uri: editor.uri(name) });
  const both = [
    { program: editor.uri("one.mesos"), nodes: ["m1", "m2", "m3"] },
    { program: editor.uri("two.mesos"), nodes: ["a1", "m1", "m2", "m3"] },
  ];
  expect(await ask("parts/nodes.mesos")).toEqual(both);
  expect(await ask("two.mesos")).toEqual(both.slice(1));
  expect(await ask("none.mesos")).toEqual([]);
});

test("mesosc/clusterPage returns a page with links to the source, even after an error", async () => {
  const editor = await startEditorInProcess({});
  const clusterUri = editor.uri("cluster.mesos");
  await editor.open("cluster.mesos", `${sound}agents on m9\n`);
  const page = await editor.request<string>("mesosc/clusterPage", { program: clusterUri, theme: "dark" });
  expect(page).toContain("tolerates losing 1 of m1–3");
  expect(page).toContain(`href="${clusterUri}#L5,11"`);
  expect(page).not.toContain("prefers-color-scheme");
  expect(await editor.request("mesosc/clusterPage", { program: editor.uri("none.mesos") })).toBeNull();
});

test("mesosc/nodeFiles returns the files of a node without secrets", async () => {
  const text = `${sound.replace("log_dir", 'credentials = "/etc/mesos/users"  log_dir')}node a1 at 10.0.0.9\nagents on a1 { credential = secret("env:S") }\n`;
  const editor = await startEditorInProcess({}, { environment: { S: '{"principal": "a", "secret": "do-not-show"}' } });
  await editor.open("cluster.mesos", text);
  const files = await editor.request<{ path: string; mode: string; content: string }[]>("mesosc/nodeFiles", {
    program: editor.uri("cluster.mesos"),
    node: "a1",
  });
  expect(files.find(({ path }) => path === "/etc/mesos/zk")?.content).toMatch(/^zk:/);
  expect(files.find(({ mode }) => mode === "0600")?.content).toBe("This file contains a secret and is not shown.\n");
  expect(JSON.stringify(files)).not.toContain("do-not-show");
});

test("mesosc/nodes returns the nodes of a role or a pattern, and none while there are errors", async () => {
  const editor = await startEditorInProcess({});
  const text = `${sound}node a1 at 10.0.0.9\nagents on a1\n`;
  await editor.open("cluster.mesos", text);
  const ask = (node: string, role: string) =>
    editor.request("mesosc/nodes", { program: editor.uri("cluster.mesos"), node, role });
  expect(await ask("", "")).toEqual(["m1", "m2", "m3", "a1"]);
  expect(await ask("", "masters")).toEqual(["m1", "m2", "m3"]);
  expect(await ask("m[1..3]", "")).toEqual(["m1", "m2", "m3"]);
  expect(await ask("m2", "masters")).toEqual(["m2"]);
  await editor.change("cluster.mesos", [{ text: `${text}agents on a2\n` }]);
  expect(await ask("", "")).toBeNull();
});

test("a generated file in the editor is not treated as a cluster file", async () => {
  const editor = await startEditorInProcess({});
  await editor.open("cluster.mesos", sound);
  const uri = `mesosc:/node/m1/etc/mesos-master/quorum?${encodeURIComponent(editor.uri("cluster.mesos"))}`;
  await editor.notify("textDocument/didOpen", {
    textDocument: { uri, languageId: "plaintext", version: 1, text: "2" },
  });
  expect(await codes(editor, "cluster.mesos")).toEqual([]);
  expect(editor.published.filter((each) => each.uri === uri)).toEqual([]);
});

test("an editor without snippets and Markdown gets plain text", async () => {
  const { textDocument: _, ...rest } = capableEditor;
  const editor = await startEditorInProcess({}, { capabilities: rest });
  await editor.open("cluster.mesos", sound);
  const asked = { textDocument: { uri: editor.uri("cluster.mesos") }, position: { line: 3, character: 1 } };
  const hover = await editor.request<Hover>("textDocument/hover", asked);
  expect(hover.contents).toMatchObject({ kind: "plaintext" });
  const items = await editor.request<{ textEdit: { newText: string } }[]>("textDocument/completion", {
    ...asked,
    position: { line: 4, character: 0 },
  });
  expect(items.map(({ textEdit }) => textEdit.newText)).toContain("framework marathon on ");
});

/** The refreshes that the server has requested since an earlier message. */
function refreshed(editor: Editor, from: number): readonly string[] {
  return editor.serverMessages
    .slice(from)
    .filter(({ method }) => method.endsWith("/refresh"))
    .map(({ method, params }) => `${method}${params === undefined ? "" : ` ${JSON.stringify(params)}`}`);
}

test("after an edit, the server requests a refresh of the other files", async () => {
  const main = sound.replace(nodes, 'include "nodes.mesos"\n').replaceAll("m[1..3]", "m*");
  const editor = await startEditorInProcess({ "cluster.mesos": main, "nodes.mesos": nodes });
  await editor.open("cluster.mesos", main);
  await editor.open("nodes.mesos", nodes);
  const textDocument = { uri: editor.uri("cluster.mesos") };
  const range = { start: { line: 0, character: 0 }, end: { line: 9, character: 0 } };
  const hints = async () =>
    JSON.stringify(await editor.request<InlayHint[]>("textDocument/inlayHint", { textDocument, range }));
  expect(await hints()).toContain("quorum 2");
  await editor.diagnostics("cluster.mesos");
  const before = editor.serverMessages.length;
  await editor.change("nodes.mesos", [{ text: nodes.replaceAll("[1..3]", "[1..5]") }]);
  await editor.diagnostics("cluster.mesos");
  expect(refreshed(editor, before)).toEqual(["workspace/inlayHint/refresh", "workspace/codeLens/refresh"]);
  expect(await hints()).toContain("quorum 3");
});

test("a generated file that is open next to the cluster file is refreshed", async () => {
  const editor = await startEditorInProcess({});
  await editor.open("cluster.mesos", sound);
  const clusterUri = encodeURIComponent(editor.uri("cluster.mesos"));
  const uri = `mesosc:/node/m1/etc/zookeeper/conf/zoo.cfg?${clusterUri}`;
  const content = async () => (await editor.request<{ text: string }>("workspace/textDocumentContent", { uri })).text;
  expect(await content()).toContain("clientPort=2181");
  const before = editor.serverMessages.length;
  await editor.change("cluster.mesos", [
    { text: sound.replace("on m[1..3]\nmasters", "on m[1..3] { clientPort = 2182 }\nmasters") },
  ]);
  await editor.diagnostics("cluster.mesos");
  expect(refreshed(editor, before)).toContain(`workspace/textDocumentContent/refresh ${JSON.stringify({ uri })}`);
  expect(await content()).toContain("clientPort=2182");
});

test("without virtual documents the editor opens a temporary file, which is deleted on exit", async () => {
  const { workspace: { textDocumentContent: _, ...workspace } = {}, ...rest } = capableEditor;
  const editor = await startEditor({}, { capabilities: { ...rest, workspace } });
  await editor.open("cluster.mesos", sound);
  const run = async (command: string, operand: unknown) => {
    await editor.request("workspace/executeCommand", { command, arguments: [operand] });
    const { uri } = editor.serverMessages.findLast(({ method }) => method === "window/showDocument")?.params as {
      uri: string;
    };
    return fileURLToPath(uri);
  };
  const page = await run("mesosc.explain", "quorum-wrong");
  expect(page).toMatch(/\/quorum-wrong\.md$/);
  expect(readFileSync(page, "utf8")).toContain("# quorum-wrong");
  const quorum = { program: editor.uri("cluster.mesos"), node: "m1", path: "/etc/mesos-master/quorum" };
  const file = await run("mesosc.showFile", quorum);
  expect(file).toMatch(/\/m1\/etc\/mesos-master\/quorum$/);
  expect(readFileSync(file, "utf8")).toBe("2\n");
  expect(statSync(file).mode & 0o777).toBe(0o600);
  const folder = join(page, "../..");
  expect(statSync(folder).mode & 0o777).toBe(0o700);
  const strange = await run("mesosc.showFile", { ...quorum, node: "../..", path: "/../../../../x" });
  expect(strange.startsWith(`${folder}/`)).toBe(true);
  expect(await editor.quit()).toBe(0);
  expect(existsSync(folder)).toBe(false);
});

test("the lens of a declaration lists the files of its nodes, and stays while the cluster has errors", async () => {
  const editor = await startEditorInProcess({});
  const text = `${sound}agents on m3\n`;
  await editor.open("cluster.mesos", text);
  const textDocument = { uri: editor.uri("cluster.mesos") };
  const lenses = () => editor.request<CodeLens[]>("textDocument/codeLens", { textDocument });
  const resolved = await Promise.all(
    (await lenses()).map((lens) => editor.request<CodeLens>("codeLens/resolve", lens)),
  );
  expect(resolved.map(({ range, command }) => `${range.start.line}: ${command?.title ?? ""}`)).toEqual([
    "1: 3 nodes, 22 to 29 files each",
    "2: 3 nodes, 10 files each",
    "3: 3 nodes, 11 to 12 files each",
    "4: 8 files on m3",
  ]);
  const lists = await Promise.all(
    resolved.map(({ command }) => editor.request<string>("workspace/executeCommand", command)),
  );
  expect(lists.map((list) => list.match(/^.*:$/gm))).toEqual([
    ["m1, m2:", "m3:"],
    ["m1, m2, m3:"],
    ["m1, m2:", "m3:"],
    null,
  ]);
  const { uri } = editor.serverMessages.findLast(({ method }) => method === "window/showDocument")?.params as {
    uri: string;
  };
  const shown = await editor.request<{ text: string }>("workspace/textDocumentContent", { uri });
  expect(lists).toContain(shown.text);
  const before = resolved.map(
    ({ range, command }) => `${range.start.line + 1}: ${command?.title ?? ""} (last valid version)`,
  );
  for (const typed of ["=", "let a =", 'let a = "', "framework", "group g = m4", "client x {"]) {
    await editor.change("cluster.mesos", [{ text: `${typed}\n${text}` }]);
    const kept = await Promise.all((await lenses()).map((lens) => editor.request<CodeLens>("codeLens/resolve", lens)));
    expect(
      kept.map(({ range, command }) => `${range.start.line}: ${command?.title ?? ""}`),
      typed,
    ).toEqual(before);
    expect(await editor.request("workspace/executeCommand", kept[0]?.command)).toMatch(/zoo.cfg[^]*last valid version/);
  }
});

test("a file that has never been valid has lenses with the number of nodes", async () => {
  const editor = await startEditorInProcess({});
  await editor.open("cluster.mesos", `${sound}ensemble other { servers = ["zk:2181"] }\nlet a =`);
  const textDocument = { uri: editor.uri("cluster.mesos") };
  const lenses = await editor.request<CodeLens[]>("textDocument/codeLens", { textDocument });
  const resolved = await Promise.all(lenses.map((lens) => editor.request<CodeLens>("codeLens/resolve", lens)));
  expect(resolved.map(({ command }) => command?.title)).toEqual(["3 nodes", "3 nodes", "3 nodes"]);
});

test("the lens of the cluster shows the plan for the changes since the last compile", async () => {
  const editor = await startEditor({ "cluster.mesos": sound }, { settings: { output: "compiled" } });
  const textDocument = { uri: editor.uri("cluster.mesos") };
  await editor.open("cluster.mesos", sound);
  const lens = async () => {
    const lenses = await editor.request<CodeLens[]>("textDocument/codeLens", { textDocument });
    const first = lenses.find(({ range }) => range.start.line === 0);
    return first && (await editor.request<CodeLens>("codeLens/resolve", first)).command;
  };
  expect(await lens()).toBeUndefined();
  await mesosc(["compile", "cluster.mesos", "-o", "compiled"], { folder: editor.folder });
  expect((await lens())?.title).toBe("no changes since the last compile");
  await editor.change("cluster.mesos", [{ text: `${sound}agents on m3\n` }]);
  const command = await lens();
  expect(command?.title).toBe("1 restart since the last compile");
  expect(await editor.request("workspace/executeCommand", command)).toMatchInlineSnapshot(`
    "m3  mesos-master  switched off mesos-slave → nothing  restart
    m3  mesos-slave   new                                 start

    Steps
       1  mesos-master: restart m3, and wait until it has recovered its log
       2  mesos-slave: start m3, and wait until it has registered

    0 nodes to add, 1 to change, 0 to remove. 1 restart.
    "
  `);
  const { uri } = editor.serverMessages.findLast(({ method }) => method === "window/showDocument")?.params as {
    uri: string;
  };
  await editor.change("cluster.mesos", [{ text: sound }]);
  const { text } = await editor.request<{ text: string }>("workspace/textDocumentContent", { uri });
  expect(text).toBe("no changes: the configuration of every service is unchanged\n");
  rmSync(join(editor.folder, "compiled/m2"), { recursive: true });
  expect(await lens(), "the manifest records the previous contents").toMatchObject({
    title: "no changes since the last compile",
  });
  writeFileSync(join(editor.folder, "compiled.deployed"), "\n<<<<<<< HEAD\n");
  const damaged = await lens();
  expect(damaged?.title).toMatch(/^error\[state-damaged\]: compiled.deployed:2: /);
  expect(await editor.request("workspace/executeCommand", damaged)).toContain("= help: restore");
});

test("an edit is compared with the output directory next to the cluster file, from the first compile on", async () => {
  const before =
    "cluster p { os = ubuntu26.04  firewall = none }\nnode zk[1..3] at 10.0.0.[1..3]\nensemble main on zk*\n";
  const after = before.replaceAll("[1..3]", "[2..4]");
  const editor = await startEditor({ "prod/c.mesos": before });
  const codes = async () => (await editor.diagnostics("prod/c.mesos")).map(({ code }) => code);
  await editor.open("prod/c.mesos", after);
  expect(await codes()).toEqual(["myid-positional"]);

  await mesosc(["compile", "prod/c.mesos"], { folder: editor.folder });
  await editor.notify("workspace/didChangeWatchedFiles", {
    changes: [{ uri: editor.uri("prod/out/mesosc.json"), type: 1 }],
  });
  expect(await codes()).toEqual(["myid-changed"]);
  const actions = await editor.request<{ title: string }[]>("textDocument/codeAction", {
    textDocument: { uri: editor.uri("prod/c.mesos") },
    range: { start: { line: 2, character: 18 }, end: { line: 2, character: 18 } },
    context: { diagnostics: [] },
  });
  expect(actions[0]?.title).toBe("Add `ids = { zk2: 2, zk3: 3, zk4: 4 }`");

  // An editor that watches no files reports only the next edit.
  writeFileSync(join(editor.folder, "prod/out.deployed"), "<<<<<<< HEAD\n");
  await editor.change("prod/c.mesos", [{ text: before }]);
  expect(await codes()).toEqual(["comparison-skipped"]);
});

test.each([
  [{}, ["state-moved"]],
  [{ limit: "70" }, []],
])("with the definitions %j, a safe move gives %j, and the plan has its warning", async (definitions, codes) => {
  const before = `cluster p { os = ubuntu26.04  firewall = none }
let limit = 60
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk* { maxClientCnxns = $limit }
`;
  const editor = await startEditor({ "c.mesos": before }, { settings: { definitions } });
  await mesosc(["compile", "c.mesos"], { folder: editor.folder });
  await editor.open("c.mesos", before.replace("$limit", '$&  dataDir = "/data/zk"'));
  const note = expect.stringContaining("note: compared with the last compile (out/)");
  expect(await editor.diagnostics("c.mesos")).toMatchObject(
    codes.map((code) => ({ code, severity: 2, message: note })),
  );
  const textDocument = { uri: editor.uri("c.mesos") };
  const lenses = await editor.request<CodeLens[]>("textDocument/codeLens", { textDocument });
  const lens = lenses.find(({ range }) => range.start.line === 0);
  const { command } = await editor.request<CodeLens>("codeLens/resolve", lens);
  expect(await editor.request("workspace/executeCommand", command)).toContain("warning[state-moved]");
});

test("an editor that can't open documents gets no explanations and code lenses", async () => {
  const { window: _, ...capabilities } = capableEditor;
  const editor = await startEditorInProcess({}, { capabilities });
  expect(editor.initialized.capabilities.codeLensProvider).toBeUndefined();
  const text = `${sound}group unused = m1\n`;
  await editor.open("cluster.mesos", text);
  const actions = await editor.request<{ title: string }[]>("textDocument/codeAction", {
    textDocument: { uri: editor.uri("cluster.mesos") },
    range: { start: { line: 4, character: 6 }, end: { line: 4, character: 6 } },
    context: { diagnostics: [] },
  });
  expect(actions.map(({ title }) => title)).toEqual(["Remove unused group `unused`", "Allow unused-declaration here"]);
});

test("nested regions fold", async () => {
  const text = "# region all\n// #region nodes\nnode m1 at 10.0.0.1\n// #endregion\n# endregion\n# endregion\n";
  const editor = await startEditorInProcess({});
  await editor.open("cluster.mesos", text);
  const textDocument = { uri: editor.uri("cluster.mesos") };
  const ranges = await editor.request<FoldingRange[]>("textDocument/foldingRange", { textDocument });
  const regions = ranges.filter(({ kind }) => kind === "region");
  expect(regions.map(({ startLine, endLine }) => [startLine, endLine])).toEqual([
    [1, 3],
    [0, 4],
  ]);
});

test("an allow comment uses the line endings of the file", async () => {
  const editor = await startEditorInProcess({});
  await editor.open("cluster.mesos", `${sound}group unused = m1\n`.replaceAll("\n", "\r\n"));
  const place = { line: 4, character: 6 };
  const params = {
    textDocument: { uri: editor.uri("cluster.mesos") },
    range: { start: place, end: place },
    context: { diagnostics: [] },
  };
  const actions = await editor.request<CodeAction[]>("textDocument/codeAction", params);
  const silence = actions.find(({ title }) => title === "Allow unused-declaration here");
  expect(JSON.stringify(silence?.edit)).toContain(" \\r\\n");
});

test("a declaration that several cluster files include is one symbol", async () => {
  const main = sound.replace(nodes, 'include "nodes.mesos"\n');
  const files = { "one.mesos": main, "two.mesos": main.replace("cluster c", "cluster d"), "nodes.mesos": nodes };
  const editor = await startEditorInProcess(files);
  const found = await editor.request<SymbolInformation[]>("workspace/symbol", { query: "m2" });
  expect(found.map(({ name, containerName }) => [name, containerName])).toEqual([["node m[1..3]", "c"]]);
});

test("a formatting error names the line once", async () => {
  const editor = await startEditorInProcess({});
  await editor.open("cluster.mesos", "cluster c {\n  os = debian12\n");
  const textDocument = { uri: editor.uri("cluster.mesos") };
  const options = { tabSize: 2, insertSpaces: true };
  const refusal = await editor.request("textDocument/formatting", { textDocument, options }).catch(String);
  expect(refusal).toMatch(/missing `}` for the block opened on line 1$/);
});
