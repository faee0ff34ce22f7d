// The quick fixes that only editors offer.
import { expect, test } from "vitest";
import { applyEdits } from "../../../../src/compiler/diagnostics/fixes.ts";
import { spanOf } from "../../../../src/surfaces/lsp/positions.ts";
import { codeAction } from "../../../../src/surfaces/lsp/requests/code-action.ts";
import type { CodeAction, TextDocumentEdit, TextEdit } from "vscode-languageserver";
import { openTexts, placeAt } from "./in-memory.ts";

const head = `cluster c { os = ubuntu26.04  firewall = none  versions { mesos = 1.11.0  marathon = 1.11.24 } }
node z[1..3] at 10.0.0.[1..3]
`;

/** Applies the first fix whose title matches, and returns the new text and its errors. */
async function fix(body: string, title: RegExp, others: Readonly<Record<string, string>> = {}) {
  const text = head + body;
  const session = openTexts({ "cluster.mesos": text, ...others });
  const range = { start: placeAt(text, head.length), end: placeAt(text, text.length) };
  const params = { textDocument: { uri: session.uri() }, range, context: { diagnostics: [] } };
  const action = ((await codeAction.answer(params, session)) as CodeAction[]).find((each) => title.test(each.title));
  if (action === undefined) return undefined;
  const source = { uri: "", name: "", text };
  const edits = (action.edit?.documentChanges?.[0] as TextDocumentEdit).edits as TextEdit[];
  const result = applyEdits(
    source,
    edits.map((edit) => ({ span: spanOf(source, edit.range), text: edit.newText })),
  );
  session.type(result);
  const errors = session
    .analyzedFile(session.uri())
    ?.analysis.diagnostics.filter(({ code }) => code.severity === "error");
  return { text: result.slice(head.length), errors: errors?.map(({ code }) => code.code) };
}

const mesos = "ensemble main on z*\nmasters on z*\n";

test.each([
  ["ensemble main on z* { backup {} }", 'ensemble main on z* { backup { to = "/backup/zookeeper" } }'],
  [
    "ensemble main on z* {\n  backup {\n    keep = 3 # days\n  }\n}",
    'ensemble main on z* {\n  backup {\n    keep = 3 # days\n    to = "/backup/zookeeper"\n  }\n}',
  ],
  [
    `${mesos}agents on z1 { image_providers = docker }`,
    `${mesos}agents on z1 { image_providers = docker  isolation = ["posix/cpu", "posix/mem", "filesystem/linux", "docker/runtime"] }`,
  ],
])("required settings are added to %s", async (body, text) => {
  expect(await fix(body, /^Add required/)).toEqual({ text, errors: [] });
});

test.each([
  "ensemble main on z* { packaging = custom  version = 3.9.7  user = zookeeper }",
  "ensemble main on z* { kerberos {} }",
  'ensemble main on z* { dataDir = "/${disk}" }',
  `${mesos}framework marathon on z1 { metrics_statsd = true  metrics_statsd_port = 8125  mesos_user = root }`,
  "ensemble main on z*\nmasters on z* { authenticate_http_readwrite = true }",
])("no fix invents a value that only the user has: %s", async (body) => {
  expect(await fix(body, /^(?:Add|Set|Declare) /)).toBeUndefined();
});

test.each([
  ["ensemble main z*", "ensemble main on z*"],
  ["ensemble main z1, z2, z3 { tickTime = 2s }", "ensemble main on z1, z2, z3 { tickTime = 2s }"],
  ["ensemble main on z*\nmasters z*", "ensemble main on z*\nmasters on z*"],
  [`${mesos}agents z*`, `${mesos}agents on z*`],
  [`${mesos}agents z1, z2`, `${mesos}agents on z1, z2`],
  [`${mesos}agents z* except z1`, `${mesos}agents on z* except z1`],
  [`${mesos}agents gpu z1`, `${mesos}agents gpu on z1`],
  [
    `${mesos}framework marathon z[1..2] { mesos_user = root }`,
    `${mesos}framework marathon on z[1..2] { mesos_user = root }`,
  ],
  [`${mesos}node a1 10.0.1.1`, `${mesos}node a1 at 10.0.1.1`],
  [`${mesos}client app 10.30.0.0/24 { zk = main/app }`, `${mesos}client app at 10.30.0.0/24 { zk = main/app }`],
  [`${mesos}let tick 2s`, `${mesos}let tick = 2s`],
  [`${mesos}let map = { a 1 }`, `${mesos}let map = { a: 1 }`],
  [`${mesos}let list = [a, b`, `${mesos}let list = [a, b]`],
  ["ensemble main on z* { tickTime 2s }", "ensemble main on z* { tickTime = 2s }"],
  ["ensemble main on z* { tickTime = 2s", "ensemble main on z* { tickTime = 2s }"],
  ["ensemble main on z* {\n  tickTime = 2s # usual\n", "ensemble main on z* {\n  tickTime = 2s # usual\n}\n"],
])("the missing token is added to %s", async (body, text) => {
  expect(await fix(body, /^Add `/)).toEqual({ text, errors: [] });
});

test.each(["masters", "masters 10.0.0.1", "framework marathon { }"])("`on` is not added to %s", async (body) => {
  expect(await fix(`ensemble main on z*\n${body}`, /^Add `on`/)).toBeUndefined();
});

test.each([
  ["10.0.1.[1..2]", '10.0.1.[1..2], ""', ["wrong-type"]],
  ["10.0.1.1", '10.0.1.1, "", ""', ["wrong-type", "wrong-type"]],
  ['"a[1..2].example.com" { rack = r1 }', '"a[1..2].example.com", "" { rack = r1 }', ["wrong-type"]],
  ["10.0.1.1, 10.0.1.2, 10.0.1.3:5051", "10.0.1.1, 10.0.1.2, 10.0.1.3", []],
])("the fix for three nodes at %s invents no address that compiles", async (addresses, fixed, errors) => {
  const start = `${mesos}agents on a*\nnode a[1..3] at `;
  expect(await fix(start + addresses, /^(?:Add|Write|Remove)/)).toEqual({ text: start + fixed, errors });
});

const property = '"-Dzookeeper.noSuchThing=1"';

test.each([
  ["quorum = 2  tickTime = 2s", "tickTime = 2s"],
  ["service { KillMode = process  Nice = 1 }", "service { Nice = 1 }"],
  ["service = { KillMode: process, Nice: 1 }", "service = { Nice: 1 }"],
  ['service = { Nice: 1, "KillMode": process }', "service = { Nice: 1 }"],
  ["tickTime = 2s  initLimit = 9  tickTime = 2s", "tickTime = 2s  initLimit = 9"],
  ["service = { Nice: 1, Nice: 1 }", "service = { Nice: 1 }"],
  ['jvm { options = ["-Da=1", "-XX:+UseConcMarkSweepGC"] }', 'jvm { options = ["-Da=1"] }'],
  [`jvm { options = [${property}]  heap = 1GB }`, "jvm { heap = 1GB }"],
  ["service { LimitNOFILE = 65536 }", "service { open_files = 65536 }"],
  ['group.1 = "1:2:3:4"', 'group.1 = "1:2:3"'],
  ['dataDir = "/srv/ zookeeper"', 'dataDir = "/srv/zookeeper"'],
  [`jvm { options = [${property}, "-Da=1"] }`, 'jvm { options = ["-Da=1"] }'],
  [`jvm { options = ["-Da=1", ${property}] }`, 'jvm { options = ["-Da=1"] }'],
  [`jvm { options = [\n  ${property},\n  "-Da=1", # needed\n] }`, 'jvm { options = [\n  "-Da=1", # needed\n] }'],
])("the edit that the help names is made in %s", async (settings, fixed) => {
  expect(await fix(`ensemble main on z* { ${settings} }`, /^(?:Remove|Write|Set `group)/)).toEqual({
    text: `ensemble main on z* { ${fixed} }`,
    errors: [],
  });
});

test.each([
  "let unit = { KillMode: process }\nensemble main on z* { service = $unit }",
  'ensemble main on z* { dataDir = "/a"  dataDir = "/b" }',
  "ensemble main on z* { on z[1..2] { maxClientCnxns = 9 }  on z[2..3] { maxClientCnxns = 9 } }",
  `${mesos}agents on z* { on z1 { docker = true }  on z2 { docker = "/opt/docker" } }`,
])("no fix removes a setting that may be the intended one: %s", async (body) => {
  expect(await fix(body, /^Remove/)).toBeUndefined();
});

test.each(["\n", "\r\n"])("a fix removes the last line of a block and adds another, with %j", async (lineBreak) => {
  const agents = (setting: string): string =>
    `${mesos}${["agents on z* {", "  version = 1.11.0-0.9.0", `  ${setting}`, "}"].join(lineBreak)}`;
  expect((await fix(agents("docker = true"), /^Remove/))?.text).toBe(agents("containerizers = [mesos, docker]"));
});

test("an allow comment is an error until it has a reason", async () => {
  expect(await fix("ensemble main on z1", /^Allow ensemble-single/)).toEqual({
    text: "# mesosc: allow ensemble-single \nensemble main on z1",
    errors: ["allow-malformed"],
  });
});

test("a fix that adds an error is not offered", async () => {
  const body = "ensemble main on z* { maxClientCnxn = 100  maxClientCnxns = 200 }";
  expect(await fix(body, /^Write/)).toBeUndefined();
});

test.each([
  ["# The old disk.\nlet old = 1 # unused\n\n# Servers.\n", "\n# Servers.\n"],
  ["let old = [\n  1,\n]\r\n", ""],
  ["group old = z1\n", ""],
])("an unused declaration is removed from %j", async (before, after) => {
  const ensemble = "ensemble main on z*\n";
  expect(await fix(before + ensemble, /^Remove unused/)).toEqual({ text: after + ensemble, errors: [] });
});

test("a variable that another environment uses is not removed", async () => {
  const staging = 'include "cluster.mesos"\namend cluster staging\namend ensemble main { tickTime = $tick }\n';
  expect(
    await fix("let tick = 3s\nensemble main on z*\n", /^Remove unused/, { "staging.mesos": staging }),
  ).toBeUndefined();
});

test("a variable that is named like an environment variable is declared as a secret", async () => {
  const framework =
    '# Scheduler.\nframework marathon on z1 { http_credentials = "admin:${PASSWORD}"  mesos_user = root }';
  expect(await fix(mesos + framework, /^Declare/)).toEqual({
    text: `${mesos}let PASSWORD = secret("env:PASSWORD")\n${framework}`,
    errors: [],
  });
});

test("the changes that a help recommends are fixes, even in another declaration", async () => {
  const client = "\nclient kafka at 10.0.1.1 { tls = true }";
  expect(await fix(`ensemble main on z*${client}`, /^Set `tls = true` in ensemble main$/)).toEqual({
    text: `ensemble main on z* { tls = true }${client}`,
    errors: [],
  });
  expect((await fix(`ensemble main on z*${client}`, /^Remove `tls`$/))?.errors).toEqual([]);
});

test("a fix in one environment doesn't change the file that it amends", async () => {
  const text = 'include "prod.mesos"\namend cluster staging\nclient kafka at 10.0.1.1 { tls = true }\n';
  const session = openTexts({ "cluster.mesos": text, "prod.mesos": `${head}ensemble main on z*\n` });
  const range = { start: placeAt(text, 0), end: placeAt(text, text.length) };
  const params = { textDocument: { uri: session.uri() }, range, context: { diagnostics: [] } };
  const actions = (await codeAction.answer(params, session)) as CodeAction[];
  expect(actions.map(({ title }) => title)).toContain("Remove `tls`");
  expect(JSON.stringify(actions.map(({ edit }) => edit))).not.toContain("prod.mesos");
});
