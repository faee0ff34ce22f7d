// The editor treats production as a cluster of its own, and as the base of staging.
import { expect, test } from "vitest";
import { completion } from "../../../../src/surfaces/lsp/requests/completion.ts";
import { definition } from "../../../../src/surfaces/lsp/requests/definition.ts";
import { hover } from "../../../../src/surfaces/lsp/requests/hover.ts";
import { rename } from "../../../../src/surfaces/lsp/requests/rename.ts";
import { openTexts, placeAt, placeOf } from "./in-memory.ts";

const prod =
  "cluster prod\nnode m[1..5] at 10.0.0.[1..5]\nensemble main on m* { tickTime = 2000  jvm { heap = 4GB } }\n";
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
