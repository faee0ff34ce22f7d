// The language server on a daemon's own files, such as a zoo.cfg.
import { expect, test, vi } from "vitest";
import type { CodeAction, CompletionItem, Hover, MarkupContent } from "vscode-languageserver";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { createRouter, type DaemonFilesContext } from "../../../../src/surfaces/lsp/daemon-files/router.ts";
import { basicSettings, checkFiles, zooCfg, type Files } from "../../../helpers/daemon-files.ts";
import { applyAction } from "../../../helpers/quick-fixes.ts";
import { invalidCluster } from "../cli/cluster-files.ts";
import { startEditorInProcess, type Editor } from "./editor.ts";
import { placeAt, placeOf } from "./in-memory.ts";

const even = zooCfg(["z1", "z2"]);

async function open(name: string, text: string, files: Files = {}): Promise<Editor> {
  const editor = await startEditorInProcess(files);
  const textDocument = { uri: editor.uri(name), version: 0, languageId: "properties", text };
  await editor.notify("textDocument/didOpen", { textDocument });
  return editor;
}

async function problemsOf(editor: Editor, name: string): Promise<readonly string[]> {
  const found = await editor.diagnostics(name);
  return found.filter(({ severity }) => severity !== 3).map(({ code, range }) => `${code} ${range.start.line + 1}`);
}

/** `|` marks the cursor. */
async function ask<Result>(method: string, marked: string, name = "zoo.cfg"): Promise<Result> {
  const editor = await open(name, marked.replace("|", ""));
  const position = placeAt(marked, marked.indexOf("|"));
  return editor.request(`textDocument/${method}`, { textDocument: { uri: editor.uri(name) }, position });
}

async function insertions(marked: string, name?: string): Promise<readonly (string | undefined)[]> {
  return (await ask<CompletionItem[]>("completion", marked, name)).map(({ textEdit }) => textEdit?.newText);
}

test.each(["zoo.cfg", "zookeeper.properties", "prod.cfg"])(
  "an unsaved %s has the findings of `check`",
  async (name) => {
    const editor = await open(name, even);
    const { diagnostics } = await checkFiles({ [name]: even }, [name]);
    expect(await problemsOf(editor, name)).toEqual(["ensemble-even 8"]);
    expect(await editor.diagnostics(name)).toMatchObject(
      diagnostics.map(({ code, message }) => ({ code, message: expect.stringContaining(message) as string })),
    );
    await editor.change(name, [{ text: zooCfg() }]);
    expect(await problemsOf(editor, name)).toEqual([]);
  },
);

test("closing a file removes its diagnostics", async () => {
  const editor = await open("zoo.cfg", even, { "zoo.cfg": even });
  expect(await problemsOf(editor, "zoo.cfg")).not.toEqual([]);
  await editor.close("zoo.cfg");
  expect(await editor.diagnostics("zoo.cfg")).toEqual([]);
});

test("the files of the other servers are checked too", async () => {
  const files = Object.fromEntries(
    [1, 2, 3].flatMap((number) => [
      [`z${number}/conf/zoo.cfg`, zooCfg()],
      [`z${number}/data/myid`, String(number)],
    ]),
  );
  const name = "z3/conf/zoo.cfg";
  const editor = await open(name, zooCfg(), files);
  expect(await problemsOf(editor, name)).toEqual([]);
  expect(JSON.stringify(editor.serverMessages)).toContain("**/myid");
  await editor.change(name, [{ text: zooCfg(["z1", "z2:2889:3888", "z3"]) }]);
  const [found] = await editor.diagnostics(name);
  expect(found).toMatchObject({ severity: 1, range: { start: { line: 7 } } });
  expect(editor.nameOf(found?.relatedInformation?.[0]?.location.uri ?? "")).toMatch(/^z[12]\/conf\/zoo\.cfg$/);
});

test("the findings of a different ensemble next to the file aren't shown", async () => {
  const editor = await open("zoo1.cfg", zooCfg(), { "zoo2.cfg": zooCfg(["a", "b"]) });
  expect([await problemsOf(editor, "zoo1.cfg"), await problemsOf(editor, "zoo2.cfg")]).toEqual([[], []]);
});

test.each([
  [{}, ["ensemble-single"]],
  [{ severities: { "ensemble-single": "off" } }, []],
  [{ exclude: ["*.cfg"] }, []],
])("mesosc.json applies: %j", async (json, codes) => {
  const editor = await open("zoo.cfg", basicSettings, { "mesosc.json": JSON.stringify(json) });
  const found = (await editor.diagnostics("zoo.cfg")).map(({ code }) => code);
  expect(found.filter((code) => code === "ensemble-single")).toEqual(codes);
});

test.each([
  ["log4j.properties", "log4j.rootLogger=INFO, CONSOLE\n"],
  ["setup.cfg", "[metadata]\nname = tool\n"],
  ["app.properties", "dataDir=/data\na=1\nb=2\nc=3\n"],
  ["empty.cfg", ""],
])("the unrelated file %s gets no diagnostics and no completions", async (name, text) => {
  expect(await (await open(name, text)).diagnostics(name)).toEqual([]);
  expect(await insertions(`${text}|`, name)).toEqual([]);
});

test("only a daemon's file loads the importer", () => {
  const load = vi.fn(() => new Promise<never>(() => {}));
  const router = createRouter({ disk: realDisk } as DaemonFilesContext, "/", load);
  const add = (name: string, text: string) => router.open({ uri: `file:///${name}`, version: 1, languageId: "", text });
  expect([add("c.mesos", invalidCluster), add("log4j.properties", "a=1\n")]).toEqual([false, true]);
  expect(load).not.toHaveBeenCalled();
  add("prod.cfg", even);
  expect(load).toHaveBeenCalledOnce();
});

test("a cluster file stays one under any name", async () => {
  const editor = await open("zoo.cfg", invalidCluster);
  await editor.open("same.mesos", invalidCluster);
  expect(await problemsOf(editor, "zoo.cfg")).toEqual(await problemsOf(editor, "same.mesos"));
});

test.each([
  [`${zooCfg()}maxClientCnxn=10\n`, "maxClient", "maxClientCnxns"],
  [even, "z2", "# mesosc: allow ensemble-even \n"],
])("a quick fix corrects a name, or allows the finding (%#)", async (text, word, newText) => {
  const editor = await open("zoo.cfg", text);
  const [uri, start] = [editor.uri("zoo.cfg"), placeOf(text, word)];
  const params = { textDocument: { uri }, range: { start, end: start }, context: { diagnostics: [] } };
  const actions = await editor.request<CodeAction[]>("textDocument/codeAction", params);
  expect(actions[0]?.edit?.documentChanges).toMatchObject([
    { textDocument: { uri, version: 0 }, edits: [{ newText, range: { start: { line: start.line, character: 0 } } }] },
  ]);
});

test.each([
  ["group.1=1:2:3:4", "group.1=1:2:3\n", ":4"],
  ["autopurge.purgeInterval=0", "autopurge.purgeInterval=24\n", "0\nserver"],
])("a quick fix follows the help for %s, but is not preferred", async (line, fixed, word) => {
  const settings = basicSettings.replace("autopurge.purgeInterval=24\n", "");
  const text = zooCfg(undefined, `${settings}${line}\n`);
  const editor = await open("zoo.cfg", text);
  const [uri, start] = [editor.uri("zoo.cfg"), placeOf(text, word)];
  const params = { textDocument: { uri }, range: { start, end: start }, context: { diagnostics: [] } };
  const [action = { title: "" }] = await editor.request<CodeAction[]>("textDocument/codeAction", params);
  expect(applyAction(action, uri, text)).toBe(zooCfg(undefined, settings + fixed));
  expect(action.isPreferred).toBeUndefined();
});

test.each([
  ["init|Limit=10", "initLimit"],
  ["  initLimit : 1|0", "initLimit"],
  ["4lw.commands.white|list=ruok", "4lw.commands.whitelist"],
  ["serv|er.1=z1:2888:3888", "server.N"],
  ["ssl.keyStore.pass|word=x", "ssl.keyStore.password"],
])("the hover of `%s` documents the option without the language's syntax", async (line, name) => {
  const { value } = (await ask<Hover>("hover", `${basicSettings}${line}\n`)).contents as MarkupContent;
  expect(value).toContain(`**\`${name}\`** · option of ZooKeeper\n`);
  expect(value).not.toMatch(/mesosc|secret\(|do not set|a (?:duration|list) such as|rollout/);
});

test("an empty zoo.cfg completes options, and resolves their documentation", async () => {
  const editor = await open("zoo.cfg", "");
  const params = { textDocument: { uri: editor.uri("zoo.cfg") }, position: { line: 0, character: 0 } };
  const [first] = await editor.request<CompletionItem[]>("textDocument/completion", params);
  expect(first?.textEdit?.newText).toBe("dataDir=$0");
  const { documentation } = await editor.request<CompletionItem>("completionItem/resolve", first);
  expect((documentation as MarkupContent).value).toContain("option of ZooKeeper");
  expect(await editor.diagnostics("zoo.cfg")).toEqual([]);
});

test("completion fits the line and the options that are already set", async () => {
  const keys = await insertions(`${zooCfg()}|`);
  expect(keys).toContain("server.4=$0");
  for (const key of ["tickTime", "users", "jute.maxbuffer"]) expect(keys).not.toContain(`${key}=$0`);
  expect(await insertions("tick|=2000")).toContain("tickTime");
  expect(await insertions("standaloneEnabled=|")).toEqual(["false", "true"]);
  const commands = await insertions("4lw.commands.whitelist=ruok, |");
  expect(commands).toContain("mntr");
  expect(commands).not.toContain("ruok");
  expect(await insertions("# tick|")).toEqual([]);
});

test.each(["formatting", "documentSymbol", "codeLens", "foldingRange", "documentLink", "definition"])(
  "%s returns nothing",
  async (method) => {
    expect((await ask(method, `|${even}`)) ?? []).toEqual([]);
  },
);

test("a mistake that the servers share is shown in each file", async () => {
  const text = `${zooCfg()}maxClientCnxn=10\n`;
  const editor = await open("z2/zoo.cfg", text, { "z1/zoo.cfg": text, "z2/zoo.cfg": text, "z3/zoo.cfg": text });
  for (const name of ["z1/zoo.cfg", "z2/zoo.cfg"])
    expect(await problemsOf(editor, name)).toEqual(["option-unknown 10"]);
});
