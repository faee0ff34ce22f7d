// `mesosc check` compares the addresses, ports and ZooKeeper paths of all the cluster files that it checks.
import { expect, test } from "vitest";
import type { DiagnosticsJson } from "../../../../../src/compiler/diagnostics/formats/json.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { examples } from "../../../../helpers/examples.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";

type Files = Readonly<Record<string, string>>;

async function found(files: Files, ...names: string[]): Promise<readonly string[]> {
  const words = ["check", "--format", "json", "--omit-allowed", ...names];
  const { results } = await mesosc(words, { folder: temporaryFolder(files) });
  const { diagnostics } = JSON.parse(results) as DiagnosticsJson;
  return diagnostics.filter(({ severity }) => severity !== "information").map(({ file, code }) => `${file} ${code}`);
}

const cluster = (name: string, more = "", at = "10.0.0.[1..3]", header = ""): string =>
  `cluster ${name} { os = debian12  firewall = none ${header} }\nnode z[1..3] at ${at}\nensemble main on z* ${more}\n`;
const environment = (name: string, more: string): string => `include "a.mesos"\namend cluster ${name}\n${more}\n`;
const moved = "amend node z[1..3] at 10.1.0.[1..3]";
const stated = "{ forceSnapshotSync = true }";
const otherPorts = "{ clientPort = 2182  peerPort = 2889  electionPort = 3889 }";

test.each<readonly [string, Files, readonly string[]]>([
  ["a copy", { "b.mesos": cluster("b") }, ["b.mesos port-shared"]],
  ["one shared host", { "b.mesos": cluster("b", "", "10.0.0.[3..5]") }, ["b.mesos port-shared"]],
  ["only the peers' ports", { "b.mesos": cluster("b", "{ clientPort = 2182 }") }, ["b.mesos port-shared"]],
  ["other ports", { "b.mesos": cluster("b", otherPorts) }, []],
  ["an alternative with the same name", { "b.mesos": cluster("a") }, []],
  ["an allow comment", { "b.mesos": cluster("b", "# mesosc: allow port-shared the successor") }, []],
  [
    "mesosc.json",
    {
      "a.mesos": cluster("a", stated),
      "b.mesos": cluster("b", stated),
      "mesosc.json": '{ "severities": { "port-shared": "off" } }',
    },
    [],
  ],
  ["an environment", { "b.mesos": environment("b", moved) }, []],
  ["an environment on its base's hosts", { "b.mesos": environment("b", "") }, ["b.mesos cluster-overlap"]],
  [
    "two environments on the same hosts",
    { "b.mesos": environment("b", moved), "c.mesos": environment("c", moved) },
    ["c.mesos port-shared"],
  ],
  [
    "different jump hosts",
    {
      "a.mesos": cluster("a", "", undefined, 'ssh { jump = "east.example.com" }'),
      "b.mesos": cluster("b", "", undefined, 'ssh { jump = "west.example.com" }'),
    },
    [],
  ],
])("%s", async (_, files, expected) => {
  expect(await found({ "a.mesos": cluster("a"), ...files })).toEqual(expected);
});

test("the order of the arguments doesn't matter, and a comment isn't unused if its file is checked alone", async () => {
  const files = { "a.mesos": cluster("a"), "b.mesos": cluster("b", "# mesosc: allow port-shared the successor") };
  expect(await found(files, "b.mesos", "a.mesos")).toEqual([]);
  expect(await found(files, "b.mesos")).toEqual([]);
});

test.each(examples.filter(({ code }) => ["port-shared", "state-shared"].includes(code.code)))(
  "the $kind example of $code.code",
  async ({ code, kind, texts }) => {
    expect(await found(texts)).toEqual(kind === "bad" ? [`cluster.mesos ${code.code}`] : []);
  },
);

const mesos = (name: string, at: string, roles = "masters on m*", servers = "10.9.0.1:2181"): string =>
  `cluster ${name} { os = debian12  versions { mesos = 1.11.0-0.9.0 } }
node m[1..3] at ${at}.[1..3]
ensemble main { servers = ["${servers}"] }
${roles}\n`;
const chronos = 'framework chronos on m[1..2] { zk = main/jobs  jvm { home = "/opt/java" }  chronos.user = root }';
const ownMasters = "masters on m* { zk = main/other }";

test.each<readonly [string, string, readonly string[]]>([
  ["a copy on other hosts", mesos("b", "10.1.0"), ["b.mesos state-shared"]],
  ["a copy with the same name", mesos("a", "10.1.0"), ["b.mesos state-shared"]],
  ["only a framework's path", mesos("b", "10.1.0", `${ownMasters}\n${chronos}`), ["b.mesos state-shared"]],
  ["the first cluster's alias", mesos("b", "10.1.0", undefined, "ZK.example.com:2181"), ["b.mesos state-shared"]],
  [
    "a host in common for agents",
    mesos("b", "10.1.0", "masters on m*\nnode g at 10.0.0.1\nagents on g"),
    ["b.mesos state-shared"],
  ],
  ["another path", mesos("b", "10.1.0", ownMasters), []],
  ["another ensemble", mesos("b", "10.1.0", undefined, "10.9.0.1:2182"), []],
  ["an alternative for the same hosts", mesos("a", "10.0.0"), []],
  ["an allow comment", mesos("b", "10.1.0", "masters on m*  # mesosc: allow state-shared the successor"), []],
])("ZooKeeper paths: %s", async (_, other, expected) => {
  const alias = 'ensemble lb { servers = ["zk.example.com:2181"]  alias_of = main }';
  const files = {
    "a.mesos": mesos("a", "10.0.0", `${alias}\nmasters on m* { zk = main/mesos }\n${chronos}`),
    "b.mesos": other,
  };
  const all = await found(files, "b.mesos", "a.mesos");
  expect(all.filter((each) => /shared|allow|overlap/.test(each))).toEqual(expected);
});

const list = (...hosts: readonly number[]): string =>
  `{ servers = [${hosts.map((host) => `"10.0.0.${host}:2181"`).join(", ")}] }`;
const user = (name: string, servers: string, more = ""): string =>
  `cluster ${name} { os = debian12  firewall = none }\nensemble main ${servers}\n${more}\n`;
const relevant = (all: readonly string[]): readonly string[] =>
  all.filter((each) => /shared|allow|overlap|outdated/.test(each));

test.each<readonly [string, string, readonly string[]]>([
  ["another Kafka", "client kafka at 10.4.0.0/24", ["b.mesos state-shared"]],
  ["a Kafka without addresses", "client kafka", ["b.mesos state-shared"]],
  ["another product", "client solr { zk = main/kafka }", ["b.mesos state-shared"]],
  ["the same Kafka", "client kafka at 10.3.0.0/24", []],
  ["another path", "client kafka { zk = main/events }", []],
  ["a client that may only read", "client app { zk = main/kafka }", []],
])("the path of a Kafka: %s", async (_, client, expected) => {
  const files = {
    "a.mesos": cluster("a", "\nclient kafka at 10.3.0.0/24"),
    "b.mesos": user("b", list(1, 2, 3), client),
  };
  expect(relevant(await found(files))).toEqual(expected);
});

test("two environments of one base can't share the path of a Kafka", async () => {
  const amended = (name: string): string => environment(name, "amend client kafka { zk = main/other }");
  const files = {
    "a.mesos": user("a", list(1, 2, 3), "client kafka"),
    "b.mesos": amended("b"),
    "c.mesos": amended("c"),
  };
  expect(relevant(await found(files))).toEqual(["c.mesos state-shared"]);
});

const outdated = ["b.mesos ensemble-outdated"];

test.each<readonly [string, Files, readonly string[]]>([
  ["the current servers", { "b.mesos": user("b", list(3, 2, 1)) }, []],
  ["unrelated servers", { "b.mesos": user("b", list(7, 8, 9)) }, []],
  ["a replaced server", { "b.mesos": user("b", list(1, 2, 9)) }, outdated],
  ["a missing server", { "b.mesos": user("b", list(1)) }, outdated],
  ["removed servers", { "b.mesos": user("b", list(1, 2, 3, 4, 5)) }, outdated],
  [
    "an alternative that has them",
    { "b.mesos": user("b", list(1, 2, 9)), "c.mesos": cluster("a", "", "10.0.0.[1,2,9]") },
    [],
  ],
  ["an allow comment", { "b.mesos": user("b", `${list(1)}  # mesosc: allow ensemble-outdated the nearest`) }, []],
  ["an environment", { "b.mesos": environment("b", `${moved}\nensemble shared ${list(1, 2, 9)}`) }, outdated],
])("external servers: %s", async (_, files, expected) => {
  expect(relevant(await found({ "a.mesos": cluster("a"), ...files }))).toEqual(expected);
});
