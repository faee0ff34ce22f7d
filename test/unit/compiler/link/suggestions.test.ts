// Suggestions for common mistakes in a first cluster file.
import { describe, expect, test } from "vitest";
import { nearestVersions } from "../../../../src/compiler/link/roles/nearest-versions.ts";
import { specificDiagnosticsOf } from "../../../helpers/analyze.ts";
import { afterFix, help, messages, testFixes, testMessages } from "../../../helpers/findings.ts";

const cluster = (rest: string): string => `cluster c
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2] { rack = r1 }
ensemble main on m*
masters on m*
${rest}`;
const agents = (block: string): string => cluster(`agents on a* { ${block} }`);
const codes = (text: string): readonly string[] => specificDiagnosticsOf(text).map(({ code }) => code.code);

describe("a word that looks like a reference", () => {
  const ensemble = "cluster c\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on";

  test("is advised to become a secret only if its name suggests one", () => {
    const advice = help("unknown-name", `${ensemble} z* { dataDir = "\${ZK_HOME}/data" }`);
    expect(advice).toContain('`-D ZK_HOME="$ZK_HOME"`');
    expect(advice).not.toContain("secret");
  });

  test("inside a password is advised to get braces", () => {
    const text = `${ensemble} z*\nmasters on z*\nframework marathon on z* { http_credentials = "ops:$WEB_SECRET" }`;
    expect(help("secret-in-source", text)).toContain("write `${NAME}`");
  });

  test("to a node gets the declared nodes, if none is similar", () => {
    expect(help("empty-selector", `${ensemble} zk*`)).toBe("the declared nodes are z[1..3]");
    expect(help("unknown-name", `${ensemble} z* { on z4 { tickTime = 3s } }`)).toBe("the declared nodes are z[1..3]");
  });

  testFixes("interpolation-missing", {
    "to a key of a node": [agents("attributes { rack = node.rack }"), agents('attributes { rack = "${node.rack}" }')],
    "to the cluster": [agents("attributes { of = cluster.name }"), agents('attributes { of = "${cluster.name}" }')],
  });
  test.each(["node.example.com", '"node.rack"'])("%s is treated as a plain string", (value) => {
    expect(codes(agents(`attributes { rack = ${value} }`))).toEqual([]);
  });
});

describe("an unknown variable", () => {
  const credential = (secret: string): string => agents(`credential = { principal: a, secret: ${secret} }`);
  testFixes("unknown-name", {
    "that nodes have": [agents("attributes { rack = $rack }"), agents('attributes { rack = "${node.rack}" }')],
    "in a string": [agents('attributes { rack = "x-${rack}" }'), agents('attributes { rack = "x-${node.rack}" }')],
    "in capitals": [credential("$PW"), credential('secret("env:PW")')],
  });
  test("in capitals, in a string", () => {
    expect(help("unknown-name", credential('"${PW}"'))).toContain('`let PW = secret("env:PW")`');
  });
  test("in capitals, but similar to a let", () => {
    expect(afterFix("unknown-name", `let PORT = 5052\n${agents("port = $PROT")}`)).toContain("port = $PORT");
  });
});

test("a node that lacks a key that a role uses is shown", () => {
  const text = `node a3 at 10.0.1.3\n${agents('attributes { rack = "${node.rack}" }')}`;
  expect(help("unknown-name", text)).toBe("add `{ rack = … }` to the declaration of a3");
  expect(specificDiagnosticsOf(text).flatMap(({ related }) => related.map(({ span }) => span.start))).toEqual([
    text.indexOf("a3"),
  ]);
});

describe("amounts of resources", () => {
  const resources = (text: string): string => agents(`resources { ${text} }`);
  testFixes("resources-malformed", {
    "30G": [resources("mem = 30G"), resources("mem = 30GB")],
    "1.5Ti": [resources("disk = 1.5Ti"), resources("disk = 1.5TB")],
  });
  testMessages("unit-missing", {
    "few megabytes": [
      resources("mem = 30  disk = 500"),
      "`mem = 30` is only 30 megabytes",
      "`disk = 500` is only 500 megabytes",
    ],
    "reserved for a role": [resources("mem = { web: 8 }"), 1],
    "with a unit, large, or nothing": [resources("mem = { a: 30MB, b: 256, c: 0 }  cpus = 8"), 0],
    "in Mesos' own syntax": [agents('resources = "mem:128"'), 0],
  });
  test("a fix doesn't replace a whole entry in Mesos' own syntax", () => {
    const found = specificDiagnosticsOf(agents('resources = "cpus:8;mem:30G"'));
    expect(found.map(({ code, fix }) => [code.code, fix])).toEqual([["resources-malformed", undefined]]);
  });
});

test.each([
  ["marathon", "framework marathon"],
  ["maraton", "framework marathon"],
  ["mesos-agent", "agents"],
])("%s as a keyword means %s", (keyword, meant) => {
  const text = cluster(`${keyword} on a*`);
  expect(afterFix("unknown-declaration", text)).toBe(cluster(`${meant} on a*`));
  expect(codes(text)).toEqual(["unknown-declaration"]);
});

describe("an additional ZooKeeper server", () => {
  const ensemble = (block: string): string =>
    `cluster c\nnode zk[1..5] at 10.0.0.[1..5]\nensemble main on zk[1..3] ${block}`;
  test("as a server line", () => {
    expect(help("option-managed", ensemble('{ server.4 = "10.0.0.4:2888:3888" }'))).toContain(
      "declare a `node` and list it after `on`",
    );
  });
  test("that is only declared", () => {
    expect(help("unused-declaration", ensemble(""))).toContain("add them after `on` in ensemble main,");
  });
});

test("the help for a node without a role names the roles of the nodes in the same declaration", () => {
  expect(help("unused-declaration", cluster("agents on a1"))).toContain("add it after `on` in agents,");
});

test.each([
  ["3.9", "3.9.10"],
  ["3", "3.9.10"],
  ["3.8", "3.8.1"],
])("version %s gets the suggestion %s", (written, meant) => {
  expect(nearestVersions(written, ["3.8.0", "3.8.1", "3.8.1-0.2.0", "3.9.0", "3.9.2", "3.9.10"])[0]).toBe(meant);
});

test("the packages of a guessed version are not checked", () => {
  const text = "cluster c { versions { zookeeper = 3.9 } }\nnode zk[1..3] at 10.0.0.[1..3]\nensemble main on zk*";
  expect(codes(text)).toEqual(["not-in-enum"]);
});

describe("a glob for nodes whose pattern is malformed", () => {
  const text = "cluster c\nnode m[1-3] at 10.0.0.[1..3]\nensemble main on m*\nmasters on m*\n";
  test("causes no follow-on error", () => {
    expect(codes(text)).toEqual(["pattern-malformed"]);
  });
  test("is still reported if it couldn't have matched those nodes", () => {
    expect(messages("empty-selector", `${text}agents on a*`)).toEqual(["no node matches `a*`"]);
  });
});

test.each([
  ["framework marathon on m1\nframework marathon on m2", "`framework marathon on m1, m2`"],
  ["framework chronos as c on m1\nframework chronos as c on m2\nframework chronos as c on m3", "as c on m1, m2, m3`"],
  ["framework marathon on m* except m2\nframework marathon on m2", "`framework marathon on NODE, NODE`"],
  ["framework marathon as f on m1\nframework chronos as f on m2", /^give them different names/],
  ["ensemble main on a1", "`ensemble main on m*, a1`"],
])("the advice for a role that is declared twice: %j", (roles, advice) => {
  expect(help("duplicate-name", cluster(roles))).toMatch(advice);
});

describe("pasted server lines", () => {
  const ensemble = (...items: readonly string[]): string =>
    `cluster c\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* {\n${items.map((item) => `  ${item}\n`).join("")}}`;
  const line = (id: number, host: string, ports = "2888:3888"): string => `server.${id} = "${host}:${ports}"`;
  const ids = "ids = { z1: 11, z3: 13 }";
  testFixes("option-managed", {
    "become `ids`": [ensemble(line(11, "10.0.0.1"), "tickTime = 3s", line(13, "z3")), ensemble(ids, "tickTime = 3s")],
    "are removed if the IDs are already the same": [ensemble(ids, line(11, "z1"), line(2, "z2")), ensemble(ids)],
  });

  test.each([
    [[line(11, "z1"), line(14, "10.0.0.4")], "declare a `node`"],
    [[line(11, "z1", "2889:3888")], "`peerPort`"],
    [[line(11, "z1", "2888:3888:observer")], "`observers`"],
    [[line(11, "z1", "2888:3888;2182")], "`clientPort`"],
    [[ids, line(12, "z2")], "`z2: 12`"],
  ])("have no fix that loses a part of %j", (items, advice) => {
    expect(specificDiagnosticsOf(ensemble(...items)).map(({ fix }) => fix)).toEqual([undefined]);
    expect(help("option-managed", ensemble(...items))).toContain(advice);
  });
});
