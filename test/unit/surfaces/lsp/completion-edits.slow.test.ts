// Accepting a completion keeps a valid file valid.
import { expect, test } from "vitest";
import type { CompletionItem, TextEdit } from "vscode-languageserver";
import { someOf } from "../../../helpers/fuzz.ts";
import { parse } from "../../../../src/compiler/syntax/parse.ts";
import { accept, accepted, labelsAt, offeredAt } from "./accept.ts";
import { openTexts, placeAt, type Opened } from "./in-memory.ts";

test.each([
  ['cluster = "|"', "${node.name}", 'cluster = "${node.name}"'],
  ['cluster = "$|"', "${node.name}", 'cluster = "${node.name}"'],
  ['cluster = "ab-|"', "${node.name}", 'cluster = "ab-${node.name}"'],
  ['cluster = "$|-x"', "${node.name}", 'cluster = "${node.name}-x"'],
  ['cluster = "${|"', "node.name", 'cluster = "${node.name}"'],
  ['cluster = "${node.|}"', "node.name", 'cluster = "${node.name}"'],
  ['cluster = "${node.|rack}"', "node.name", 'cluster = "${node.name}"'],
  ['cluster = "$|{node.rack}"', "${node.name}", 'cluster = "${node.name}"'],
  ["quo|rum = 2", "quorum", "quorum = 2"],
  ["| quorum = 2", "cluster", "cluster = x quorum = 2"],
  ["registry = in_|memory", "replicated_log", "registry = replicated_log"],
  ["registry = | in_memory", "replicated_log", "registry = replicated_log"],
  ["registry = | quorum = 2", "replicated_log", "registry = replicated_log quorum = 2"],
  ['credentials = fi|le("x")', "secret", 'credentials = secret("x")'],
])("%s, %s", async (marked, label, expected) => {
  const around = (setting: string) => `cluster c\nnode m1 at 10.0.0.1 { rack = r1 }\nmasters on m1 { ${setting} }\n`;
  expect(await accept(around(marked), label)).toBe(around(expected));
});

test("no key is offered between a section's name and its block", async () => {
  expect(await labelsAt("cluster c { versions |{ mesos = 1.11.0 } }\n")).toEqual([]);
});

const files = [
  `include "nodes.mesos"
let dir = "/srv/\${node.rack}"
cluster c { os = debian12  versions { mesos = 1.11.0 } }
`,
  `node m[1..3] at 10.0.0.[1..3], "x.example.com" { rack = "r-\${node.name}" }
group g = m[1..3] except m3
ensemble main on m*, g { ids = { m1: 4, "m2": 5 }  observers = m3  tickTime = 2000 }
`,
  `masters on g {
  work_dir = $dir  acls = { permissive: true, run_tasks: [{ principals: { type: ANY } }] }
  credentials = [{ principal: "p", secret: secret("env:X") }]  logging_level = "INFO"
  on m1 { ip = 10.0.0.9 } service { restart = always } environment { LIBPROCESS_IP = 10.0.0.1 } }
`,
  `agents big on a1 except a2 { isolation = "posix/cpu,posix/mem"  resources { cpus = 8  ports = [31000..32000] } }
framework marathon as big on m1 { zk = main/big }
# mesosc: allow masters-single a test
`,
];

test.each(files)("at every offset of %s", async (text) => {
  const declared = files.map((file, index) => [file === text ? "cluster.mesos" : `${index}.mesos`, file] as const);
  const session = openTexts(Object.fromEntries(declared));
  const faultsOf = (source: string) => parse({ uri: "a", name: "a", text: source }).diagnostics.length;
  const worse = new Set<string>();
  const offsets = Array.from({ length: text.length + 1 }, (_, offset) => offset);
  for (const offset of someOf(offsets)) {
    for (const item of await shownAt(session, text, offset)) {
      if (faultsOf(accepted(text, item)) === 0) continue;
      worse.add(`${text.slice(Math.max(0, offset - 30), offset)}|${text.slice(offset, offset + 20)}: ${item.label}`);
    }
  }
  expect(faultsOf(text)).toBe(0);
  expect([...worse]).toEqual([]);
});

/** Editors only show completions that match the typed text. */
async function shownAt(session: Opened, text: string, offset: number): Promise<readonly CompletionItem[]> {
  const items = await offeredAt(session, text, offset);
  return items.filter(({ filterText = "", textEdit }) => {
    const { start } = (textEdit as TextEdit).range;
    const line = text.split("\n")[start.line] ?? "";
    const typed = line.slice(start.character, placeAt(text, offset).character);
    return filterText.toLowerCase().startsWith(typed.toLowerCase());
  });
}

const base = `cluster prod
let hosts = 10.0.0.8
node m[1..3] at 10.0.0.[1..3]
group g = m1
ensemble main on m*
masters on m*
agents big on m*
framework marathon as web on m1
client kafka as events at 10.0.1.1
`;

// Each word can be completed, except for the new names in parentheses.
test.each([
  "node (a[1..2]) at (10.0.0.9,) $hosts",
  "ensemble (two) on g except m3",
  "(masters) on g",
  "agents (small) on (m1,) m2",
  "framework chronos as (jobs) on m1",
  "client solr as (search) at (10.0.0.7,) m1",
  "client solr at g",
  "amend cluster (dev)",
  "amend node m[1..3] at $hosts",
  "amend ensemble main on m1",
  "amend masters on m1",
  "amend agents big on m1",
  "amend agents on m1",
  "amend framework web on m1",
  "amend client events at m1",
  "amend ensemble main ({) on g except m2",
])("each word of `%s` is offered, whether or not a block follows", async (header) => {
  const words = header.split(" ");
  const session = openTexts({ "cluster.mesos": "", "prod.mesos": base });
  for (const [index, word] of words.entries()) {
    if (word.startsWith("(")) continue;
    const before = `include "prod.mesos"\n${[...words.slice(0, index), ""].join(" ").replaceAll(/[()]/g, "")}`;
    for (const typed of ["", word.slice(0, 1)]) {
      for (const block of ["", " {}", "{\n}", " { a = 1 }", "\n{\n}"]) {
        const text = `${before}${typed}${block}${before.includes("{") ? "\n}" : ""}\n`;
        session.type(text);
        const items = await offeredAt(session, text, before.length + typed.length);
        expect(
          items.map(({ label }) => label.split(" ")[0]),
          text,
        ).toContain(word);
      }
    }
  }
});

test.each([
  ["amend | {}", "ensemble main", "amend ensemble main {}"],
  ["amend | main {}", "ensemble", "amend ensemble main {}"],
  ["amend ens|e main {}", "ensemble", "amend ensemble main {}"],
  ["amend ensemble |on m1 {}", "main", "amend ensemble main on m1 {}"],
  ["amend let | = 10.0.0.9", "hosts", "amend let hosts = 10.0.0.9"],
  ["client solr at | {}", "g", "client solr at g {}"],
])("%s, %s", async (marked, label, expected) => {
  const line = `include "prod.mesos"\n${marked}`;
  const text = line.replace("|", "");
  const items = await offeredAt(openTexts({ "cluster.mesos": text, "prod.mesos": base }), text, line.indexOf("|"));
  const item = items.find((each) => each.label === label);
  expect(item && accepted(text, item).split("\n")[1]).toBe(expected);
});
