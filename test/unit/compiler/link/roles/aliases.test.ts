// `alias_of`: other addresses for the servers of an ensemble.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { settingOf } from "../../../../../src/compiler/model/cluster.ts";
import { diagnosticsOf, analysisOf } from "../../../../helpers/analyze.ts";

const start = `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
node s1 at 10.1.0.1
ensemble main on m[1..3]
masters on m[1..3]
`;
const consul = `ensemble consul { servers = ["zookeeper.service.consul:2181"]  alias_of = main }\n`;
const found = (text: string): string[] =>
  diagnosticsOf(text)
    .map(inWords)
    .filter(({ severity }) => severity !== "information")
    .map(({ code, message }) => `${code}: ${message}`);

test("agents can use the alias, and the masters keep the ensemble as their default", () => {
  const text = `${start}${consul}agents on s1 { master = consul/mesos }\n`;
  expect(found(text)).toEqual([]);
  const { checked } = analysisOf(text);
  const [agent] = checked?.agents[0]?.members ?? [];
  expect(agent && settingOf(agent, "master")?.text).toBe("zk://zookeeper.service.consul:2181/mesos");
  const [master] = checked?.masters?.members ?? [];
  expect(master && settingOf(master, "zk")?.text).toBe("zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos");
});

test("a ZooKeeper URL with the alias's addresses matches too", () => {
  expect(found(`${start}${consul}agents on s1 { master = zk://zookeeper.service.consul:2181/mesos }\n`)).toEqual([]);
});

test("a different path is still an error", () => {
  expect(found(`${start}${consul}agents on s1 { master = consul/meso }\n`).join()).toContain("zk-mismatch");
});

test("a framework that shares a path through the alias is still an error", () => {
  expect(found(`${start}${consul}framework marathon on m1 { zk = consul/mesos }\n`).join()).toContain("zk-path-shared");
});

test.each([
  ["mian", "unknown ensemble `mian`"],
  ["consul", "unknown ensemble `consul`"],
])("alias_of = %s is rejected", (name, message) => {
  expect(found(`${start}${consul.replace("main", name)}agents on s1\n`)).toEqual([`unknown-name: ${message}`]);
});

test("an alias needs addresses", () => {
  expect(found(`${start}ensemble consul { alias_of = main }\nagents on s1\n`)).toEqual([
    "ensemble-external: ensemble consul is an alias without addresses",
  ]);
});

const kafka = "node z[1..3] at 10.0.2.[1..3]\nensemble kafka on z*\n";
const viaAlias = "agents on s1 { master = lb/mesos }\n";
const mismatches = (servers: string, rest: string): string[] =>
  diagnosticsOf(
    `${start}ensemble lb { servers = [${servers}]  alias_of = main }\n${rest}`.replace(
      "masters on m[1..3]",
      "masters on m[1..3] { zk = main/mesos }",
    ),
  )
    .map(inWords)
    .filter(({ code }) => code === "zk-mismatch")
    .map(
      ({ severity, message }) => `${severity}: ${message.replace("ensemble lb is an alias of main, but lists ", "")}`,
    );

test.each([
  ['"10.0.2.1:2181", "10.0.2.2:2181"', kafka + viaAlias, "error: 10.0.2.1:2181 and 10.0.2.2:2181 of ensemble kafka"],
  ['"m1:2181", "m2:2181", "z3:2181"', kafka + viaAlias, "error: z3:2181 of ensemble kafka"],
  ['"z1:2181"', `${kafka}agents on s1\n`, "warning: z1:2181 of ensemble kafka"],
  ['"x:2181"', `ensemble other { servers = ["x:2181"] }\n${viaAlias}`, "warning: x:2181 of ensemble other"],
  [
    '"x:2181"',
    `${kafka}ensemble k { servers = ["x:2181"]  alias_of = kafka }\n${viaAlias}`,
    "warning: x:2181 of ensemble kafka",
  ],
])("an alias with %s lists a different ensemble (%#)", (servers, rest, expected) => {
  expect(mismatches(servers, rest)[0]).toBe(expected);
});

test.each([
  ['"z1:12181"', kafka],
  ['"m1:2181", "m2:2181", "m3:2181"', 'ensemble twin { servers = ["10.0.0.1:2181"] }\n'],
  ['"localhost:2181"', `${kafka}ensemble k { servers = ["localhost:2181"]  alias_of = kafka }\n`],
])("an alias with %s is accepted beside another ensemble", (servers, rest) => {
  expect(mismatches(servers, rest + viaAlias)).toEqual([]);
});
