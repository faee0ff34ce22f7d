// Addresses and other values from JSON files, and the server IDs of such nodes.
import { describe, expect, test } from "vitest";
import { describe as describeDiagnostic } from "../../../../src/compiler/diagnostics/describe.ts";
import { printText } from "../../../../src/compiler/diagnostics/formats/text.ts";
import type { Analysis } from "../../../../src/compiler/analysis.ts";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import { applyFix } from "../../../../src/compiler/diagnostics/fixes.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { check } from "../../../../src/surfaces/library/browser.ts";
import { specificAnalysisOf, type Given } from "../../../helpers/analyze.ts";

const list = ["10.0.0.7", "10.0.0.5", "10.0.0.9"];
const map = { zk3: "10.0.0.9", zk1: "10.0.0.7", zk2: "10.0.0.5" };
const output = (value: unknown, sensitive = false): unknown => ({ sensitive, type: "any", value });
const cluster = (at: string, nodes = "zk[1..3]"): string =>
  `cluster c { os = debian12 }\nnode ${nodes} at ${at}\nensemble main on zk*`;
const whole = cluster('json("h.json")');

function analyzed(text: string, json: unknown, given: Given = {}): Analysis {
  return specificAnalysisOf(text, {
    ...given,
    otherFiles: { "h.json": typeof json === "string" ? json : JSON.stringify(json) },
  });
}

function found({ diagnostics }: Analysis): readonly string[] {
  return diagnostics.map(({ code, span }) => `${code.code} ${span.source.uri} ${spanText(span)}`);
}

function idsOf({ checked }: Analysis): Readonly<Record<string, number | undefined>> | undefined {
  return (
    checked && Object.fromEntries(checked.ensembles.flatMap(({ servers }) => servers.map(({ host, id }) => [host, id])))
  );
}

function fixed({ diagnostics }: Analysis): string {
  const fix = diagnostics.find(({ code }) => code.code === "myid-unstable")?.fix;
  return [...(fix === undefined ? [] : applyFix(fix).values())].join("");
}

const ids = { "10.0.0.7": 1, "10.0.0.5": 2, "10.0.0.9": 3 };

test.each([
  ["", map],
  ["", { value: map }],
  ["", { zk1: output(map.zk1), zk2: output(map.zk2), zk3: output(map.zk3) }],
  ["", `\uFEFF${JSON.stringify({ ...map, web1: "10.1.0.1", db1: null }, undefined, 2)}\n`],
  ["#/zk", { zk: output(map), password: output("hunter2", true) }],
  ["#zk/value", { zk: output(map) }],
  ["#/a~1b/c", { "a/b": { c: map } }],
  ["#/hosts/${node.name}", { hosts: { ...map, zk2: { __ansible_unsafe: map.zk2 } } }],
])("addresses from h.json%s in %j", (keys, json) => {
  const analysis = analyzed(cluster(`json("h.json${keys}")`), json);
  expect(found(analysis)).toEqual([]);
  expect(idsOf(analysis)).toEqual(ids);
});

test.each([
  ['{ "zk1": "10.0.0.7", }', "json-invalid h.json }"],
  ['{ "zk1": "10.0.0.7", "zk1": "10.0.0.8" }', 'json-invalid h.json "zk1"'],
  [" \n", 'json-invalid cluster.mesos json("h.json")'],
  ["[".repeat(5000), "json-invalid h.json ["],
  [`"${"x".repeat(4_000_000)}"`, 'limit-exceeded cluster.mesos json("h.json")'],
  [`["${"x".repeat(3_900_000)}", "b"]`, 'address-count cluster.mesos json("h.json")'],
  [["10.0.0.7", null, "10.0.0.9"], "json-invalid h.json null"],
  [[], 'address-count cluster.mesos json("h.json")'],
  [{ ...map, zk2: "10.0.0.500" }, 'wrong-type h.json "10.0.0.500"'],
  [{ ...map, zk2: "${cluster.name}" }, expect.stringMatching(/^json-invalid h.json/)],
  [{ ...map, zk2: { ip: "10.0.0.5" } }, "wrong-type h.json {"],
  [{ ...map, zk2: null }, 'address-unmapped cluster.mesos json("h.json")'],
  [{ ...map, zk4: "10.0.0.4" }, 'unused-declaration h.json "zk4"'],
  [output(map, true), "json-invalid h.json {"],
])("mistake %# gets one diagnostic", (json, expected) => {
  expect(found(analyzed(whole, json))).toEqual([expected]);
});

test("diagnostics show no passwords from the JSON file, and no fix changes it", () => {
  const json = JSON.stringify({
    a: output("hunter2", true),
    port: "2182",
    ansible_password: "hunter2",
    tokens: ["x", "hunter2"],
  });
  for (const text of [json, json.slice(0, -1)]) {
    const [diagnostic] = analyzed(
      `${cluster("10.0.0.[1..3]")} { clientPort = json("h.json#/port") }`,
      text,
    ).diagnostics;
    expect(diagnostic?.span.source.uri).toBe("h.json");
    expect(diagnostic?.span.source.text).not.toContain("hunter2");
    expect(diagnostic?.fix).toBeUndefined();
  }
});

test.each([
  ['{"port":"x","api_key":"hunter2","other":"hunter2","pin":271828,"list":["hunter2"]}', "#/port"],
  ['{"a":"hunter2",\n"b":"hunter2",\n"port":{}}', "#/port/missing"],
  ['{"api_key":"hunter2-with-a-very-long-end-that-messages-shorten-to-fit-on-their-line"}', "#/api_key"],
  ['{"pinKey":271828}', "#/pinKey"],
  ['{"db":"postgres://app:hunter2@db"}', "#/db"],
  ['{"z1":"10.0.0.1","apiKey":"hunter2!"}', ""],
  ['{"a":["hunter2",271828', ""],
  ["hunter2", ""],
  ["A=hunter2\n", ""],
])("no diagnostic for %j shows a secret", (json, keys) => {
  const call = `json("h.json${keys}")`;
  for (const text of [cluster(call), `${cluster("10.0.0.[1..3]")} { clientPort = ${call} }`]) {
    const { diagnostics } = analyzed(text, json);
    expect(diagnostics).not.toEqual([]);
    expect(printText(diagnostics) + JSON.stringify(diagnostics.map(describeDiagnostic))).not.toMatch(/hunter2|271828/);
  }
});

test("an excerpt shows the value that its diagnostic is about", () => {
  const { diagnostics } = analyzed(whole, '{"zk1":"10.0.0.7","zk2":"10.0.0.500","zk3":"10.0.0.9"}');
  expect(printText(diagnostics)).toContain('{"zk1":"********","zk2":"10.0.0.500","zk3":"********"}');
});

test("diagnostics show no passwords from a list or an object", () => {
  const json = { passwords: ["hunter2"], secrets: { db: "hunter2" }, zk: null };
  const [diagnostic] = analyzed(cluster('json("h.json#/zk")'), json).diagnostics;
  expect(diagnostic?.span.source.text).toMatch(/"zk": ?null/);
  expect(diagnostic?.span.source.text).not.toContain("hunter2");
});

test("a comment at the call allows a diagnostic about a value in the file", () => {
  const text = cluster('json("h.json")  # mesosc: allow unused-declaration zk4 is a spare');
  expect(found(analyzed(text, { ...map, zk4: "10.0.0.4" }))).toEqual([]);
});

test("paths are relative to the including file, also in the browser", async () => {
  const files = {
    "c.mesos":
      'cluster c { os = debian12  firewall = none }\ninclude "a/nodes.mesos"\nensemble main on zk* { packaging = tarball  version = 3.9.7 }',
    "a/nodes.mesos": 'node zk[1..3] at json("h.json")',
    "a/h.json": JSON.stringify({ ...map, zk2: "a b" }, undefined, 1).replaceAll("\n", "\r\n"),
  };
  const { diagnostics } = await check({ source: { file: "c.mesos" }, files });
  expect(diagnostics).toMatchObject([{ code: "wrong-type", file: "a/h.json", range: { start: { line: 4 } } }]);
});

test("clients take a list, or the values of a map", () => {
  const text = `${cluster("10.9.0.[1..3]")}\nclient kafka at json("h.json#/a"), json("h.json#/b")`;
  const { checked } = analyzed(text, { a: ["10.1.0.0/24"], b: { k1: "10.2.0.1" } });
  expect(checked?.clients[0]?.addresses.map(({ text }) => text)).toEqual(["10.1.0.0/24", "10.2.0.1"]);
});

describe("server IDs without a state file", () => {
  test("a list requires IDs by address, which then survive any order", () => {
    const first = analyzed(whole, list);
    expect(found(first)).toEqual(["myid-unstable cluster.mesos zk*"]);
    expect(analyzed(`${whole} { ids = { zk1: 1, zk2: 2, zk3: 3 } }`, list).checked).toBeUndefined();
    for (const order of [list, list.toReversed(), list.toSorted()])
      expect(idsOf(analyzed(fixed(first), order))).toEqual(ids);
  });

  test("a list from -D does too", () => {
    const text = `let ips = [10.0.0.[1..3]]\n${cluster("$ips")}`;
    expect(found(analyzed(text, ""))).toEqual([]);
    expect(found(analyzed(text, "", { definitions: { ips: JSON.stringify(list) } }))).toEqual([
      "myid-unstable cluster.mesos zk*",
    ]);
  });

  test("a replaced address in a list is an error", () => {
    const codes = analyzed(fixed(analyzed(whole, list)), ["10.0.0.7", "10.0.0.9", "10.0.0.20"]).diagnostics;
    expect(codes.map((each) => inWords(each).message)).toEqual(["`10.0.0.5` is not a member of ensemble `main`"]);
  });

  test("removing a node from the middle of a map doesn't renumber the others", () => {
    const json = { zk1: "10.0.0.1", zk3: "10.0.0.3", zk4: "10.0.0.4" };
    const shrunk = analyzed(cluster('json("h.json")', "zk[1,3,4]"), json);
    expect(found(shrunk)).toEqual(["myid-unstable cluster.mesos zk*"]);
    expect(idsOf(analyzed(fixed(shrunk), json))).toEqual({ "10.0.0.1": 1, "10.0.0.3": 3, "10.0.0.4": 4 });
  });

  test("names without numbers require IDs", () => {
    const json = { "zk-a": "10.0.0.7", "zk-b": "10.0.0.5", "zk-c": "10.0.0.9" };
    expect(idsOf(analyzed(fixed(analyzed(cluster('json("h.json")', "zk-[a,b,c]"), json)), json))).toEqual(ids);
  });
});
