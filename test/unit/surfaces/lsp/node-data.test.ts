// Nodes from JSON and terms that select by label, in the editor and in `why`.
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { CodeAction, CodeLens, InlayHint, Location, SymbolInformation } from "vscode-languageserver";
import { describeOrigin } from "../../../../src/compiler/generate/describe-origin.ts";
import { generateNode } from "../../../../src/compiler/generate/generate.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { originsOf, pathsOf } from "../../../../src/surfaces/explain/why.ts";
import { findingsOf } from "../../../../src/surfaces/graph/findings.ts";
import * as requests from "../../../../src/surfaces/lsp/requests.generated.ts";
import { semanticTokensOf } from "../../../../src/surfaces/lsp/tokens.ts";
import { accepted, offeredAt } from "./accept.ts";
import { startEditorInProcess } from "./editor.ts";
import { openTexts, placeAt } from "./in-memory.ts";
import { renamed } from "./two-environments.ts";

const hosts = {
  m1: { ip: "10.0.0.1", role: "master" },
  m2: { ip: "10.0.0.2", role: "master" },
  m3: { ip: "10.0.0.3", role: "master" },
  a1: { ip: "10.0.1.1", role: "agent", rack: "a", cpus: 8, tags: ["ssd", "big $disk"], ansible_password: "hunter2" },
  a2: { ip: "10.0.1.2", role: "agent", rack: "a", cpus: 4, os: "debian13", ansible_password: "hunter2" },
  a3: { ip: "10.0.1.3", role: "agent", rack: "r2", cpus: 4, ansible_password: "hunter2" },
};

/** m1 is on line 2, and a1 on line 5. */
function jsonOf(entries: object): string {
  const lines = Object.entries(entries).map(([name, entry]) => `"${name}": ${JSON.stringify(entry)}`);
  return `{\n${lines.join(",\n")}\n}\n`;
}

const head =
  'cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0 } }\nnode * from json("hosts.json")\n';
const base = `${head}ensemble main on role = master\nmasters on role = master\n`;

/** `|` is the cursor. */
function open(marked: string, entries: object = hosts) {
  const [text, offset] = [marked.replace("|", ""), Math.max(0, marked.indexOf("|"))];
  const session = openTexts(text, { otherFiles: { "hosts.json": jsonOf(entries) } });
  const found = session.analyzedFile(session.uri());
  if (found === undefined) throw new Error("the file isn't analyzed");
  const position = placeAt(text, offset);
  return { ...found, text, offset, session, params: { textDocument: { uri: session.uri() }, position } };
}

async function labelsAt(marked: string): Promise<readonly string[]> {
  const { session, text, offset } = open(marked);
  return (await offeredAt(session, text, offset)).map(({ label }) => label);
}

test.each([
  [`${head.replace(/ from.*\n/, " |")}`, "from"],
  [`${base}|`, "drop"],
  [`${base}amend |`, "node"],
  [`${base}amend node |`, "a2"],
  [`${base}drop node |`, "rack"],
  [`${base}drop node * |`, "except"],
  [`${base}drop node * except |`, "role"],
  [`${base}drop node * except ro|`, "role"],
  [`${base}drop node rack = |`, "r2"],
])("%j completes with %s", async (marked, label) => expect(await labelsAt(marked)).toContain(label));

const places = [
  "agents on TERM",
  "agents on TERM\ngroup later = a1",
  "agents on m1, TERM { gc_delay = 1days }",
  "agents on * except TERM",
  "group g = TERM",
  "agents on a* { on TERM }",
  "agents on a* {\n  on TERM\n  gc_delay = 1days\n}",
  "agents on a* { on TERM { gc_delay = 1days } }",
  "amend agents on a* { drop on TERM }",
  "ensemble other on m* { observers = TERM }",
  "ensemble other on m* { observers = [a1, TERM] }",
  "client ops at 10.9.0.0/24, TERM { uses = masters }",
];

test.each(places)("completes labels and their values in %j", async (place) => {
  const at = (term: string): Promise<readonly string[]> => labelsAt(base + place.replace("TERM", term));
  for (const term of ["|", "ra|", "ra| = a"]) expect(await at(term), term).toContain("rack");
  for (const term of ["rack = |", "rack =|", "rack = r|", 'rack = "|"'])
    expect(await at(term), term).toEqual(["a", "r2"]);
});

test.each([
  ["agents on ra|", "rack", "agents on rack = x"],
  ["agents on ra| = a", "rack", "agents on rack = a"],
  ["agents on tags = | {}", '"big \\$disk"', 'agents on tags = "big \\$disk" {}'],
  ['agents on tags = "b|"', "big \\$disk", 'agents on tags = "big \\$disk"'],
  ["agents on os = |", "debian13", "agents on os = debian13"],
  ['agents on a* { hostname = "${node.|}" }', "node.cpus", 'agents on a* { hostname = "${node.cpus}" }'],
  ["node b* |", "from", "node b* from "],
  ["node b* from |", "json", 'node b* from json("")'],
  ['node b* from json("|")', "hosts.json", 'node b* from json("hosts.json")'],
  ['node b* from json("hosts.json#/|")', "a1", 'node b* from json("hosts.json#/a1")'],
  ['node b* from json("hosts.json") |', "at", 'node b* from json("hosts.json") at x'],
])("%s is completed with %s", async (marked, label, result) => {
  const { session, text, offset } = open(base + marked);
  const items = (await offeredAt(session, text, offset)).filter((item) => item.label === label);
  expect(items.map((item) => accepted(text, item).slice(base.length))).toEqual([result]);
});

test("completes the field for the address", async () => {
  expect(await labelsAt(head.replace(/\n$/, ' at "${node.|}"\n'))).toContain("node.ip");
});

async function hoverAt(marked: string, entries?: object): Promise<string> {
  const { session, params } = open(marked, entries);
  return JSON.stringify(await requests.hover.answer(params, session));
}

test.each([
  [`${base}agents on ra|ck = a`, "`rack = a`** · 2 nodes"],
  [`${base}agents on rack =| "a"`, "2 nodes"],
  [`${base}agents on rack = "|a"`, "2 nodes"],
  [`${base}client ops at rack = |a`, "2 nodes"],
  [`${base}ensemble other on m* { observers = rack = |a }`, "2 nodes"],
  [`${base}let r = a\nagents on rack = $|r`, "let r = a"],
  [`${base}agents on a|1`, "hosts.json:5:1"],
  [`${base}amend node a|3 { rack = a }`, "hosts.json:7:1"],
  [base.replace("from", "fr|om"), "6 nodes"],
  [base.replace("*", "|*"), "6 nodes"],
])("hover %# shows the nodes", async (marked, expected) => {
  expect(await hoverAt(marked)).toContain(expected);
});

const many = Object.fromEntries(
  Array.from({ length: 600 }, (_, index) => [
    `a${index + 1}`,
    { ip: `10.1.${index >> 7}.${(index % 128) + 1}`, role: "agent", odd: index % 2 },
  ]),
);

async function definitionsAt(marked: string, entries?: object): Promise<readonly string[]> {
  const { session, params } = open(marked, entries);
  const found = (await requests.definition.answer(params, session)) as Location[];
  return found.map(({ uri, range }) => `${uri.split("/").at(-1)}:${range.start.line + 1}`);
}

test("many nodes are collapsed and bounded", async () => {
  expect(await hoverAt(`${head}agents on ro|le = agent`, many)).toContain("`a[1..600]`");
  expect((await hoverAt(`${head}agents on o|dd = 1`, many)).length).toBeLessThan(1500);
  expect(await definitionsAt(`${head}agents on ro|le = agent`, many)).toHaveLength(100);
});

test.each([
  "agents on a|1",
  "agents on ansible_password = |",
  "agents on login = |",
  "agents on |",
  'agents on a* { hostname = "${node.|}" }',
  'agents on a* { hostname = "${node.ansible_pass|word}" }',
  'agents on a* { hostname = "${node.lo|gin}" }',
  'let x = "${node.login}"\nagents on a* { hostname = $|x }',
])("a password from the data isn't shown at %j", async (marked) => {
  const text = `${base}amend node a* { login = "\${node.ansible_password}" }\n${marked}`;
  const { session, params } = open(text);
  expect(JSON.stringify([await hoverAt(text), await requests.completion.answer(params, session)])).not.toContain(
    "hunter2",
  );
});

test.each([
  ["agents on a|2", ["hosts.json:6"]],
  ["agents on ra|ck = a", ["hosts.json:5", "hosts.json:6"]],
  ['agents on a3 { hostname = "${node.ra|ck}" }', ["hosts.json:7"]],
  ["amend node a|3 { rack = a }", ["hosts.json:7"]],
  ["ensemble other on m* { ids = { m|2: 7 } }", ["hosts.json:3"]],
  ["node x1 at 10.2.0.1 { rack = r2 }\nagents on rack = r|2", ["hosts.json:7", "cluster.mesos:5"]],
])("the definition at %j is in the data", async (marked, expected) => {
  expect(await definitionsAt(base + marked)).toEqual(expected);
});

async function renameAt(marked: string, name: string, before = base): Promise<string | undefined> {
  const { text, session } = open(before + marked);
  return (await renamed(marked, name, { "cluster.mesos": text }, session))["cluster.mesos"]?.slice(before.length);
}

test.each([
  ["agents on a|2", "b2", "get their names from the data"],
  ["amend node a|3 { rack = a }", "b3", "get their names from the data"],
  ["agents on ra|ck = a", "row", "`rack` is a field in hosts.json"],
  ["agents on rack = |a", "b", "value isn't a name"],
  ['agents on a3 { hostname = "${node.ra|ck}" }', "row", "`rack` is a field in hosts.json"],
  ["node x1 at 10.2.0.1 { ra|ck = a }", "row", "`rack` is a field in hosts.json"],
  ["node x1 at 10.2.0.1 { ro|w = a }", "rack", "`rack` is a field in hosts.json"],
  ["node m|4 at 10.2.0.4 { role = master }", "m7", "would change a server ID"],
])("the rename at %j is rejected", async (marked, name, message) => {
  await expect(renameAt(marked, name)).rejects.toThrow(message);
});

test.each([
  [
    "node x|1 at 10.2.0.1 { row = x1 }\nagents on row = x1",
    "y1",
    "node y1 at 10.2.0.1 { row = x1 }\nagents on row = x1",
  ],
  ["node x1 at 10.2.0.1 { r|ow = b }\nagents on row = b", "bay", "node x1 at 10.2.0.1 { bay = b }\nagents on bay = b"],
  ["let r = a\nagents on rack = $|r", "q", "let q = a\nagents on rack = $q"],
])("the rename at %j keeps the selected nodes", async (marked, name, result) => {
  expect(await renameAt(marked, name)).toBe(result);
});

test("renaming a node keeps the pattern that selects entries", async () => {
  const text = 'node a* from json("hosts.json")\nnode a|9 at 10.2.0.1';
  expect(await renameAt(text, "b9", "cluster c {}\n")).toBe(text.replace("a|9", "b9"));
});

test("tokens, symbols, hints and lenses cover the data", async () => {
  const { file, session, params, text } = open(`${base}agents on rack = r2\namend node a[1..2] { cpus = 2 }`);
  const tokens = semanticTokensOf(file).map(({ span, type }) => `${spanText(span)}:${type}`);
  expect(tokens.join(" ")).toContain("*:class from:keyword json:function");
  expect(tokens.join(" ")).toContain("on:keyword rack:property r2:enumMember amend");
  expect(JSON.stringify(await requests.documentSymbol.answer(params, session))).toContain("from json(");
  const symbols = (await requests.workspaceSymbol.answer({ query: "a3" }, session)) as SymbolInformation[];
  expect(symbols).toMatchObject([{ name: "node a3", location: { uri: session.uri("hosts.json") } }]);
  const range = { start: params.position, end: placeAt(text, text.length) };
  const hints = (await requests.inlayHint.answer({ ...params, range }, session)) as InlayHint[];
  expect(hints.map(({ label }) => label)).toEqual(["× 6", "ids 1–3", "× 3", "quorum 2", "× 1", "× 2"]);
  const [lens] = ((await requests.codeLens.answer(params, session)) as CodeLens[]).slice(-1);
  expect(lens && (await requests.codeLensResolve.answer(lens, session)).command?.title).toMatch(/^2 nodes/);
});

async function actionsAt(marked: string, entries?: object): Promise<readonly CodeAction[]> {
  const { session, params } = open(marked, entries);
  const range = { start: params.position, end: params.position };
  return (await requests.codeAction.answer(
    { ...params, range, context: { diagnostics: [] } },
    session,
  )) as CodeAction[];
}

test.each([`${base}agents on rack = "|z*"`, `${base}node z|* from json("hosts.json")`])(
  "no node is declared for a label or a pattern without a match %#",
  async (marked) => {
    expect((await actionsAt(marked)).map(({ title }) => title).join()).not.toContain("Declare");
  },
);

test("a warning in the data is allowed at the call, and marks its node in the diagram", async () => {
  const entries = { ...hosts, a3: { ...hosts.a3, az: "x" } };
  const text = `${base.replace("json(", "js|on(")}agents on a*`;
  const actions = await actionsAt(text, entries);
  expect(actions.find(({ title }) => title === "Allow label-unused here")?.edit?.documentChanges).toMatchObject([
    { textDocument: { uri: "file:///memory/cluster.mesos" }, edits: [{ range: { start: { line: 1 } } }] },
  ]);
  expect(JSON.stringify(actions.map(({ edit }) => edit))).not.toContain("memory/hosts.json");
  const { analysis } = open(text, entries);
  const { findings = [] } = (analysis.cluster && findingsOf(analysis, analysis.cluster)) ?? {};
  expect([...(findings.find(({ code }) => code === "label-unused")?.nodes ?? [])]).toMatchObject([{ name: "a3" }]);
});

test("the diagnostics follow the JSON file when it is created, changed and deleted", async () => {
  const editor = await startEditorInProcess({ "cluster.mesos": base });
  await editor.open("cluster.mesos", base);
  const errorsIn = async (name: string): Promise<readonly string[]> =>
    (await editor.diagnostics(name))
      .filter(({ severity }) => severity === 1)
      .map(({ code, range }) => `${code} ${range.start.line + 1}`);
  const after = async (type: number, entries?: object): Promise<readonly (readonly string[])[]> => {
    const path = join(editor.folder, "hosts.json");
    if (entries === undefined) rmSync(path);
    else writeFileSync(path, jsonOf(entries));
    await editor.notify("workspace/didChangeWatchedFiles", { changes: [{ uri: editor.uri("hosts.json"), type }] });
    return [await errorsIn("cluster.mesos"), await errorsIn("hosts.json")];
  };
  const missing = await errorsIn("cluster.mesos");
  expect(missing).toHaveLength(1);
  expect(JSON.stringify(editor.serverMessages)).toContain("**/hosts.json");
  const invalid = { ...hosts, a1: "10.0.1.300" };
  expect(await after(1, invalid)).toEqual([["wrong-type 2"], ["wrong-type 5"]]);
  expect(await after(2, hosts)).toEqual([[], []]);
  await after(2, invalid);
  expect(await after(3)).toEqual([missing, []]);
});

const explained = `${base}let delay = 3days
group fast = tags = ssd
amend node a3 at "\${node.ip}" { row = "\${node.rack}" }
agents on role = agent {
  resources { cpus = "\${node.cpus}" }
  on rack = a { gc_delay = $delay }
  on fast { resources { mem = 2GB } }
  on a3 { attributes { row = "\${node.row}" } }
}`;

test.each([
  ["a1", "/ip", "the node's address (hosts.json:5:"],
  ["a3", "/ip", "the node's address (hosts.json:7:"],
  ["a1", "/cpus", "the cpus of a1 (hosts.json:5:"],
  ["a3", "/row", "(hosts.json:7:"],
  ["a2", "/gc_delay", "selected by the rack of a2 (hosts.json:6:"],
  ["a1", "/mem", "selected by the tags of a1 (hosts.json:5:"],
  ["a2", "/work_dir", "the os of a2 (hosts.json:6:"],
  ["m2", "conf/myid", "the number in the name m2 (hosts.json:3:"],
])("`why` cites the data for %s:%s", (name, end, origin) => {
  const { analysis } = open(explained);
  const [cluster, node] = [analysis.checked, analysis.checked?.nodes.find((each) => each.name === name)];
  if (cluster === undefined || node === undefined)
    throw new Error(analysis.diagnostics.map(({ code }) => code.code).join());
  const path = pathsOf(cluster, node).find((each) => each.endsWith(end)) ?? "";
  const { lines = [], whole = [] } = originsOf(cluster, node, path, analysis) ?? {};
  expect([...lines.flatMap(({ origins }) => origins), ...whole].map(describeOrigin).join("\n")).toContain(origin);
});

test("the recorded origins don't depend on the order of the data", () => {
  const reversed = (value: object): object => Object.fromEntries(Object.entries(value).reverse());
  const reordered = reversed(Object.fromEntries(Object.entries(hosts).map(([name, entry]) => [name, reversed(entry)])));
  const [first, second] = [hosts, reordered].map((entries) => {
    const { checked } = open(explained, entries).analysis;
    return checked?.nodes.map((node) => generateNode(checked, node).files);
  });
  expect(first).toHaveLength(6);
  expect(second).toEqual(first);
});
