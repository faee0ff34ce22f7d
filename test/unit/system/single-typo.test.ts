// A single typo yields a single diagnostic that names the cause.
import { describe, expect, test } from "vitest";
import { applyFix } from "../../../src/compiler/diagnostics/fixes.ts";
import { describe as inWords } from "../../../src/compiler/diagnostics/describe.ts";
import { specificDiagnosticsOf } from "../../helpers/analyze.ts";

const valid = {
  cluster: "cluster c",
  nodes: "node m[1..3] at 10.0.0.[1..3]",
  ensemble: "ensemble main on m[1..3]",
  masters: "masters on m[1..3]",
} as const;

/** A valid cluster file with some lines replaced. */
function clusterFile(instead: Partial<Record<keyof typeof valid | "more", string>>): string {
  return Object.values({ ...valid, ...instead }).join("\n") + "\n";
}

function messagesOf(text: string): string[] {
  return specificDiagnosticsOf(text).map((diagnostic) => `${diagnostic.code.code}: ${inWords(diagnostic).message}`);
}

test("the cluster file without typos is valid", () => {
  expect(messagesOf(clusterFile({}))).toEqual([]);
});

describe("typos with a fix", () => {
  test.each([
    [{ ensemble: "ensemble main { servers = [a:2181, b:2181, c:2181] }" }, "syntax-error: `a:2181` must be in quotes"],
    [
      { nodes: "node m1, m2, m3 at 10.0.0.1, 10.0.0.2, 10.0.0.3" },
      "syntax-error: expected one name or pattern in a `node` declaration, found 3",
    ],
    [{ ensemble: "ensemble: main on m[1..3]" }, "syntax-error: unexpected `:` after `ensemble`"],
    [{ cluster: "cluster my cluster {\n}" }, "syntax-error: a name must be a single word, found `cluster`"],
    [{ cluster: "CLUSTER c" }, "syntax-error: unknown keyword `CLUSTER`: keywords are lowercase"],
    [{ nodes: "Node m[1..3] at 10.0.0.[1..3]" }, "syntax-error: unknown keyword `Node`: keywords are lowercase"],
    [
      { masters: "masters on m[1..3] { offer_timeout = 30 secs }" },
      "syntax-error: unexpected space between a number and its unit: `30 secs`",
    ],
    [{ masters: "masters on m[1..3] { work_dir = '/srv/mesos' }" }, "syntax-error: `'/srv/mesos'` is in single quotes"],
    [
      { more: 'framework marathon on m[1..2]\nframework marathon as "x y" on m3 { http_port = 8081 }' },
      'syntax-error: a name must not be in quotes: `"x y"`',
    ],
    [
      { nodes: "node m[1..3] at 10.0.0.[1..3]:5050" },
      "syntax-error: unexpected port after the address `10.0.0.[1..3]:5050`",
    ],
    [
      { masters: "masters on m[1..3] { hostname = '${node.name}.example.com' }" },
      "syntax-error: `'${node.name}.example.com'` is in single quotes",
    ],
    [{ masters: "masters on m[1..3] { cluster = “a b” }" }, "syntax-error: `“a b”` is in curly quotes"],
    [{ nodes: "node m[1..3] = 10.0.0.[1..3]" }, "syntax-error: expected `at` before an address, found `=`"],
    [{ cluster: 'cluster "c"' }, 'syntax-error: a name must not be in quotes: `"c"`'],
    [{ masters: 'masters on m[1..3] { "quorum" = 2 }' }, 'syntax-error: a key must not be in quotes: `"quorum"`'],
    [
      { masters: "masters on m[1..3] { fair_sharing_excluded_resource_names = gpus, disk }" },
      "syntax-error: missing brackets around the list for `fair_sharing_excluded_resource_names`",
    ],
  ])("%o", (instead, sentence) => {
    const text = clusterFile(instead);
    const found = specificDiagnosticsOf(text).filter(({ code }) => code.severity !== "information");
    expect(found.map((diagnostic) => `${diagnostic.code.code}: ${inWords(diagnostic).message}`)).toEqual([sentence]);
    const fix = found[0]?.fix;
    const afterFix = fix === undefined ? undefined : [...applyFix(fix).values()][0];
    expect(messagesOf(afterFix ?? "").filter((sentence) => !sentence.startsWith("framework-single"))).toEqual([]);
  });
});

describe("typos without a fix", () => {
  test.each([
    [{ nodes: "node m[1..3] at 10.0.0.[1..3" }, "syntax-error: expected `]` after `10.0.0.[1..3`"],
    [{ nodes: "node m[1..3 at 10.0.0.[1..3]" }, "syntax-error: expected `]` after `m[1..3`"],
    [{ ensemble: "ensemble on m[1..3]" }, "syntax-error: expected a name after `ensemble`"],
    [{ ensemble: "ensmble main on m[1..3]" }, "unknown-declaration: unknown declaration `ensmble`"],
    [{ cluster: "clutser c" }, "unknown-declaration: unknown declaration `clutser`"],
    [{ cluster: "include nodes.mesos\ncluster c", nodes: "" }, "syntax-error: `nodes.mesos` must be in quotes"],
    [{ masters: 'masters on m[1..3] { hostname = "${node.name" }' }, "invalid-escape: missing `}` after `${`"],
    [
      { masters: 'masters on m[1..3] { work_dir = "\\u{110000}" }' },
      "invalid-escape: `\\u{110000}` is not a Unicode character",
    ],
    [{ masters: 'masters on m[1..3] {\n  quorum = "2\n}' }, 'unterminated-string: unterminated string: missing `"`'],
    [
      { masters: 'masters on m[1..3] {\n  cluster = "my\n  cluster"\n}' },
      'unterminated-string: unterminated string: missing `"`',
    ],
    [
      { more: "framework marathon on m[1..2]\nframework marathon as on m[2..3]" },
      "syntax-error: expected a name after `as`",
    ],
  ])("%o", (instead, sentence) => {
    expect(messagesOf(clusterFile(instead))).toEqual([sentence]);
  });

  test.each([
    ["a binary file", "\x7fELF\0\0\0\x01", "syntax-error: this is a binary file, not a cluster file"],
    ["UTF-16", "c\0l\0u\0s\0t\0e\0r\0", "syntax-error: the file is encoded as UTF-16"],
    ["an open comment", `/* ${clusterFile({})}`, "syntax-error: unterminated comment"],
    [
      "an open comment before the nodes",
      clusterFile({ nodes: "", more: `/* ${valid.nodes}` }),
      "syntax-error: unterminated comment",
    ],
  ])("%s", (_, text, sentence) => {
    expect(messagesOf(text)).toEqual([sentence]);
  });
});

describe("terms from other tools", () => {
  test.each([
    [{ nodes: "node m[1..3] at 10.0.0.1-3" }, "`10.0.0.[1..3]`"],
    [{ nodes: "node m1..3 at 10.0.0.[1..3]", ensemble: "", masters: "" }, "`m[1..3]`"],
    [{ cluster: "cluster c { os = debian }" }, "`debian13`"],
    [{ cluster: "cluster c { versions { clusterd = 1.11.0-0.6.0 } }" }, "`mesos`"],
    [{ masters: "masters on m[1..3] { logging_level = warn }" }, "`WARNING`"],
    [{ ensemble: "ensemble main on m[1..3] { logging_level = warning }" }, "`WARN`"],
    [{ ensemble: "ensemble main on m[1..3] { port = 2181 }" }, "`clientPort`"],
    [{ ensemble: "ensemble main on m[1..3] { heap = 1GB }" }, "`jvm { heap = … }`"],
    [{ ensemble: "ensemble main on m[1..3] { user { kafka = k } }" }, "`users`"],
    [{ ensemble: "ensemble main on m[1..3] { docker = true }" }, "`packaging = container`"],
  ])("%o", (instead, expected) => {
    const [first] = specificDiagnosticsOf(clusterFile(instead));
    const { label = "", help = "" } = first === undefined ? {} : inWords(first);
    expect(`${label} ${help}`).toContain(expected);
  });
});

test("a synonym for a keyword gets a suggestion", () => {
  const [diagnostic] = specificDiagnosticsOf(clusterFile({ more: "slaves on m[1..3]" }));
  expect(diagnostic?.data).toMatchObject({ nearest: "agents" });
});

test("a property name of JavaScript objects gets no suggestion", () => {
  const [diagnostic] = specificDiagnosticsOf(clusterFile({ more: "constructor on m[1..3]" }));
  expect(diagnostic?.data).toMatchObject({ keyword: "constructor", nearest: undefined });
});

test("observers are a selector with commas", () => {
  const nodes = `${valid.nodes}\nnode a[1..2] at 10.0.1.[1..2]`;
  expect(messagesOf(clusterFile({ nodes, ensemble: "ensemble main on m[1..3] { observers = a1, a2 }" }))).toEqual([]);
});

test("a fragment of a cluster file gets a single error", () => {
  const part = "agents on a[1..9] { on a1 { gc_delay = 2d } }\n";
  expect(messagesOf(part)).toEqual(["missing-cluster: missing `cluster` declaration"]);
  expect(messagesOf(clusterFile({ more: `node a[1..9] at 10.0.1.[1..9]\ninclude "agnets.mesos"` }))).toEqual([
    "include-not-found: cannot include `agnets.mesos`: no such file",
  ]);
});

test("an include pattern does not match the including file", () => {
  const { cluster, ...others } = valid;
  const files = { "cluster.mesos": `${cluster}\ninclude "*.mesos"\n`, "rest.mesos": Object.values(others).join("\n") };
  expect(specificDiagnosticsOf(files)).toEqual([]);
  const alone = { "cluster.mesos": `${clusterFile({})}include "*.mesos"\n` };
  expect(specificDiagnosticsOf(alone).map((diagnostic) => inWords(diagnostic).message)).toEqual([
    "cannot include `*.mesos`: no other file matches",
  ]);
});
