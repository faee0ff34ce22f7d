// Completions for the settings of a block's sections.
import { expect, test } from "vitest";
import { completionResolve } from "../../../../src/surfaces/lsp/requests/completion.ts";
import { offeredAt } from "./accept.ts";
import { openTexts } from "./in-memory.ts";
import { createWriter } from "./writer.ts";

const head = "cluster c\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m* ";

const blocks = [
  ["{ hea| }", "{ jvm { heap = | } }"],
  ["{\n  hea|\n  tickTime = 2s\n}", "{\n  jvm { heap = | }\n  tickTime = 2s\n}"],
  ["{ jvm { heap = 1GB }  on m1 { hea| } }", "{ jvm { heap = 1GB }  on m1 { jvm { heap = | } } }"],
  ["{\n  jvm { options = [] }\n  hea|", "{\n  jvm { options = []  heap = | }"],
  ["{\n  jvm {}\n  hea|\nmasters on m*", "{\n  jvm { heap = | }\nmasters on m*"],
  ["{ jvm {}  hea| }", "{  jvm { heap = | } }"],
  ["{ jvm { options = [] }| }", "{ jvm { options = []  heap = | } }"],
  ["{ initLimit = 5 jvm {}tickTime = 2s | }", "{ initLimit = 5 tickTime = 2s jvm { heap = | } }"],
  ["{ hea|  jvm { options = [] } }", "{ jvm { options = []  heap = | } }"],
  ["{\n  hea|\n  jvm { options = [] }\n}", "{\n  jvm { options = []  heap = | }\n}"],
  ['{\n  jvm { options = ["-Dn=${node.name}"] }\n  |\n}', '{\n  jvm { options = ["-Dn=${node.name}"]  heap = | }\n}'],
  [
    "{\n\t# Java.\n\tjvm {\n\t\toptions = [] # None.\n\t} # End.\n\thea|\n}",
    "{\n\t# Java.\n\tjvm {\n\t\toptions = [] # None.\n\t\theap = |\n\t} # End.\n}",
  ],
  [
    "{\r\n    jvm {\r\n        options = []\r\n    }\r\n    hea|\r\n}",
    "{\r\n    jvm {\r\n        options = []\r\n        heap = |\r\n    }\r\n}",
  ],
  ["{\n  jvm {} # Java.\n  hea| }", "{\n  jvm { heap = | } # Java.\n   }"],
  ["{\n  jvm = { options: [] }\n  hea|\n}", "{\n  jvm = { options: [], heap: | }\n}"],
  ["{\n  jvm = {\n    options: [],\n  }\n  hea|\n}", "{\n  jvm = {\n    options: [],\n    heap: |\n  }\n}"],
];

test.each(blocks)("`heap` in %j", async (before, after) => {
  expect(await createWriter(head + before).complete("heap")).toBe(head + after);
});

test.each(blocks)("without snippets, `heap` in %j", async (before, after) => {
  expect(await createWriter(head + before, { capabilities: {} }).complete("heap")).toBe(head + after.replace("|", ""));
});

test.each([
  [`${head}{ jvm.he| }`, "jvm.heap", "{ jvm { heap = | } }"],
  [`${head}{ kee| }`, "keep", '{ backup { to = "/backup/zookeeper"  keep = | } }'],
  [`${head}{ backup { to = "/b" }  on m1 { kee| } }`, "keep", "on m1 { backup { keep = | } } }"],
  [`${head}\nmasters on m* { | }`, "open_files", "{ service { open_files = | } }"],
  [`${head}\nmasters on m* { | }`, "LIBPROCESS_IP", "{ environment { LIBPROCESS_IP = | } }"],
  [`${head}\nmasters on m*\nagents on m* { | }`, "cpus", "{ resources { cpus = | } }"],
  ["cluster c { | }", "validity", "{ certificates { validity = | } }"],
  ["cluster c\nnode m1 { | }", "zookeeper", "{ versions { zookeeper = | } }"],
])("%j, %s", async (text, label, end) => {
  expect((await createWriter(text).complete(label)).slice(-end.length)).toBe(end);
});

test.each([
  `${head}{ jvm { heap = 1GB }  | }`,
  `${head}{ hea|\n  jvm = { "heap": 1GB } }`,
  `${head}{ jvm = $common  | }`,
  `${head}{ hea| = 1GB }`,
  `${head}{ service { | } }`,
  `${head}\nmasters on m* { | }`,
  `${head}\nensemble other { | }`,
  `${head}\nclient kafka { | }`,
])("`heap` isn't offered in %j", async (text) => {
  expect((await createWriter(text).completions()).map(({ label }) => label)).not.toContain("heap");
});

test("systemd's directives aren't offered for another init system", async () => {
  const items = await createWriter(`${head}{ init = sysv  | }`).completions();
  expect(items.map(({ label }) => label).filter((label) => /^(?:open_files|MemoryMax)$/.test(label))).toEqual([
    "open_files",
  ]);
});

test("the documentation is loaded on demand", async () => {
  const text = `${head}{  }`;
  const session = openTexts(text);
  const item = (await offeredAt(session, text, text.length - 2)).find(({ label }) => label === "heap");
  expect(item?.documentation).toBeUndefined();
  expect(JSON.stringify(item && (await completionResolve.answer(item, session)))).toContain("**`heap`**");
});

test("the block's own keys come first", async () => {
  const labels = (await createWriter(`${head}{ | }`).completions()).map(({ label }) => label);
  expect(labels.indexOf("heap")).toBeGreaterThan(labels.indexOf("syncEnabled"));
});
