// The editor treats production as a cluster of its own, and as the base of staging.
import { expect, test } from "vitest";
import { openDiagnostics } from "../../../../src/surfaces/lsp/diagnostics.ts";
import { codeAction } from "../../../../src/surfaces/lsp/requests/code-action.ts";
import { completion } from "../../../../src/surfaces/lsp/requests/completion.ts";
import { definition } from "../../../../src/surfaces/lsp/requests/definition.ts";
import { hover } from "../../../../src/surfaces/lsp/requests/hover.ts";
import { rename } from "../../../../src/surfaces/lsp/requests/rename.ts";
import { openTexts, placeAt, placeOf } from "./in-memory.ts";
import { renamed } from "./two-environments.ts";

const prod =
  "cluster prod { os = ubuntu26.04  firewall = none }\nnode m[1..5] at 10.0.0.[1..5]\nensemble main on m* { tickTime = 2000  jvm { heap = 4GB } }\n";
const start = 'include "prod.mesos"\namend cluster dev\namend node m[1..3] at 10.1.0.[1..3]\n';
const dev = `${start}amend ensemble main { initLimit = 20  drop jvm }\n`;

function open(text = dev) {
  const session = openTexts({ "dev.mesos": text, "prod.mesos": prod });
  return { session, textDocument: { uri: session.uri("dev.mesos") }, base: { uri: session.uri("prod.mesos") } };
}

test("production's file belongs to production first", () => {
  const { session, base } = open();
  expect(session.analyzedFiles(base.uri).map(({ analysis }) => analysis.cluster?.name)).toEqual(["prod", "dev"]);
});

test.each([
  ["amend |", ["ensemble main"]],
  ["drop ensemble |", ["main"]],
  ["amend ensemble main |", ["on"]],
  ["amend ensemble main { drop | }", ["jvm", "tickTime"]],
  ["amend ensemble main { jvm { drop | } }", ["heap"]],
  ["amend ensemble main { | }", expect.arrayContaining(["tickTime"])],
])("completes %s", async (line, labels) => {
  const text = start + line;
  const { session, textDocument } = open(text.replace("|", ""));
  const items = await completion.answer({ textDocument, position: placeAt(text, text.indexOf("|")) }, session);
  expect(Array.isArray(items) && items.map(({ label }) => label).sort()).toEqual(labels);
});

test("an amendment leads to its declaration, and shows the merged role", async () => {
  const { session, textDocument, base } = open();
  const params = { textDocument, position: placeOf(dev, "ensemble", 1) };
  expect(await definition.answer(params, session)).toMatchObject([{ ...base, range: { start: { line: 2 } } }]);
  expect(JSON.stringify(await hover.answer(params, session))).toContain("10.1.0.3");
});

test("a rename in production updates the amendment, but a rename in staging doesn't edit production", async () => {
  const { session, textDocument, base } = open();
  const edit = await rename.answer({ textDocument: base, position: placeOf(prod, "main"), newName: "core" }, session);
  expect(edit?.documentChanges).toMatchObject([{ textDocument: base }, { textDocument }]);
  const params = { textDocument, position: placeOf(dev, "main"), newName: "core" };
  await expect(async () => rename.answer(params, session)).rejects.toThrow("rename it in line 3 of prod.mesos");
});

test.each([
  ["amend node m[1..3] at 10.1.0.[1..3]", "amend node zk[1..3] at 10.1.0.[1..3]"],
  ["amend node m[1..7] at 10.1.0.[1..7]", "amend node zk[1..7] at 10.1.0.[1..7]"],
  [
    "drop node m*\nnode m1 at 10.1.0.1\nnode m[2,3] at 10.1.0.[2,3]",
    "drop node zk*\nnode zk1 at 10.1.0.1\nnode zk[2,3] at 10.1.0.[2,3]",
  ],
])("renaming production's nodes follows `%s`", async (before, after) => {
  const head = 'include "prod.mesos"\namend cluster dev\n';
  const files = await renamed("node m|[1..5]", "zk[1..5]", { "prod.mesos": prod, "dev.mesos": head + before });
  expect(files).toEqual({ "prod.mesos": prod.replace("m[", "zk[").replace("m*", "zk*"), "dev.mesos": head + after });
});

test("nodes are renamed in production, not in an amendment", async () => {
  const files = { "prod.mesos": prod, "dev.mesos": dev };
  await expect(renamed("amend node m|[", "zk[1..3]", files)).rejects.toThrow("rename it in line 2 of prod.mesos");
});

test("a rename is rejected if it would add production's nodes to a role of staging", async () => {
  const files = { "prod.mesos": prod, "dev.mesos": `${dev}node z9 at 10.1.0.9\nmasters on m1\nagents on z*\n` };
  await expect(renamed("node m|[1..5]", "zk[1..5]", files)).rejects.toThrow("the nodes of agents in dev.mesos");
});

test("a variable that a shared file uses is renamed in every cluster that declares it", async () => {
  const cluster = (name: string) => `cluster c\nlet ${name} = 9\ninclude "shared.mesos"\n`;
  const shared = (name: string) => `node m1\nensemble main on m1 { initLimit = $${name} }\n`;
  const files = (name: string) => ({
    "a.mesos": cluster(name),
    "b.mesos": cluster(name),
    "shared.mesos": shared(name),
  });
  expect(await renamed("let |x", "limit", files("x"))).toEqual(files("limit"));
});

test("fix-all repeats its fixes, and skips one that would break staging", async () => {
  const masters = "masters on m* { slave_ping_timeout = 9s  max_completed_frameworks = '9'; }";
  const files = {
    "prod.mesos": `${prod.replace("prod", "prod { os = centos7  versions { mesos = 1.11.0 } }")}${masters}\n`,
    "dev.mesos": `${start}amend masters { drop slave_ping_timeout }\n`,
  };
  const session = openTexts(files);
  const range = { start: placeAt("", 0), end: placeAt("", 0) };
  const context = { diagnostics: [], only: ["source.fixAll"] };
  const actions = await codeAction.answer(
    { textDocument: { uri: session.uri("prod.mesos") }, range, context },
    session,
  );
  const edits = [{ newText: masters.replace("'9';", "9") }];
  expect(actions).toMatchObject([{ edit: { documentChanges: [{ edits }] } }]);
});

test.each([
  'include "../pr',
  'include "../pr"',
  'include "x*.mesos"',
  'include "',
  "include",
  "include prod.mesos",
  'inclde "prod.mesos"',
  "incl",
])("`%s` has one error, and the amendments have none", (line) => {
  const { session } = open(`${dev.replace(/.*/, line)}drop masters\n`);
  expect([...openDiagnostics(session).values()].flat().map(({ range }) => range.start.line)).toEqual([0]);
});

test("a misspelled keyword in production hides only the errors of amendments that it may cause", () => {
  const session = openTexts({ "dev.mesos": `${dev}drop masters\n`, "prod.mesos": prod.replace("ensemble", "ensembl") });
  expect(openDiagnostics(session).get(session.uri("dev.mesos"))).toMatchObject([{ range: { start: { line: 4 } } }]);
});
