// The quick fixes that only editors offer.
import { expect, test } from "vitest";
import { applyEdits } from "../../../../src/compiler/diagnostics/fixes.ts";
import { spanOf } from "../../../../src/surfaces/lsp/positions.ts";
import { codeAction } from "../../../../src/surfaces/lsp/requests/code-action.ts";
import type { CodeAction, TextDocumentEdit, TextEdit } from "vscode-languageserver";
import { openTexts, placeAt } from "./in-memory.ts";

const head = `cluster c { os = debian12  versions { mesos = 1.11.0  marathon = 1.11.24 } }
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
  "ensemble main on z* { packaging = custom }",
  "ensemble main on z* { kerberos {} }",
  'ensemble main on z* { dataDir = "/${disk}" }',
  `${mesos}framework marathon on z1 { metrics_statsd = true  metrics_statsd_port = 8125 }`,
  "ensemble main on z*\nmasters on z* { authenticate_http_readwrite = true }",
])("no fix invents a value that only the user has: %s", async (body) => {
  expect(await fix(body, /^(?:Add|Set|Declare) /)).toBeUndefined();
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
  const framework = '# Scheduler.\nframework marathon on z1 { http_credentials = "admin:${PASSWORD}" }';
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
