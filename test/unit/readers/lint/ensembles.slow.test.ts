// The founding checks across a user's own files, and which files belong to one ensemble.
import { describe, expect, test } from "vitest";
import {
  basicSettings,
  composeFile,
  mastersUrl,
  problemsIn,
  walkthroughByHand,
  zooCfg,
  type Files,
} from "../../../helpers/daemon-files.ts";

const without = (files: Files, pattern: RegExp): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !pattern.test(path)));

describe("the walkthrough's cluster, written by hand", () => {
  const files = walkthroughByHand();
  const four = zooCfg(["192.168.5.51", "192.168.5.52", "192.168.5.53", "192.168.5.54"]);
  const zooCfgOf = (number: number): string => `master${number}/opt/zookeeper-3.4.6/conf/zoo.cfg`;

  test.each<[string, Files, readonly string[]]>([
    ["nothing", {}, []],
    [
      "a wrong quorum",
      { "master2/etc/mesos-master/quorum": "1\n" },
      ["error quorum-wrong master2/etc/mesos-master/quorum:1"],
    ],
    [
      "a duplicate ID",
      { "master3/var/lib/zookeeper/myid": "2\n" },
      ["error myid-duplicate master3/var/lib/zookeeper/myid:1"],
    ],
    [
      "an ID that isn't listed",
      { "master3/var/lib/zookeeper/myid": "4\n" },
      ["error myid-wrong master3/var/lib/zookeeper/myid:1"],
    ],
    ["an empty myid", { "master3/var/lib/zookeeper/myid": "" }, ["error myid-wrong master3/var/lib/zookeeper/myid:1"]],
    [
      "an agent with a wrong server",
      { "slave2/etc/mesos/zk": mastersUrl.replace(".53", ".35") },
      ["error zk-mismatch slave2/etc/mesos/zk:1"],
    ],
    [
      "an agent with a wrong path",
      { "slave2/etc/mesos/zk": mastersUrl.replace("/mesos", "/meso") },
      ["error zk-mismatch slave2/etc/mesos/zk:1"],
    ],
    [
      "a master with a wrong server",
      { "master3/etc/mesos/zk": mastersUrl.replace(".51", ".15") },
      ["error zk-mismatch master3/etc/mesos/zk:1"],
    ],
    [
      "a server with a wrong peer",
      { [zooCfgOf(1)]: zooCfg(["192.168.5.51", "192.168.5.25", "192.168.5.53"]) },
      [`error server-list-mismatch ${zooCfgOf(1)}:8`],
    ],
    ["a server with an extra peer", { [zooCfgOf(2)]: four }, [`error server-list-mismatch ${zooCfgOf(2)}:10`]],
    ["a server without a list", { [zooCfgOf(2)]: basicSettings }, [`error server-list-mismatch ${zooCfgOf(2)}:4`]],
  ])("with %s planted", async (_, changes, expected) => {
    expect(await problemsIn({ ...files, ...changes })).toEqual(expected);
  });

  test("with four servers", async () => {
    const changes = Object.fromEntries([1, 2, 3].map((number) => [zooCfgOf(number), four]));
    expect(await problemsIn({ ...files, ...changes })).toContain(`error ensemble-even ${zooCfgOf(3)}:10`);
  });

  test("with two masters", async () => {
    expect(await problemsIn(without(files, /^master3\/etc/))).toEqual([
      "error masters-even master2/etc/mesos-master/quorum:1",
    ]);
  });

  test.each(["master1", "master1/etc", "master1/etc/mesos-master", "slave1", "master1 master2 slave3"])(
    "the files of the other hosts are unknown in %s",
    async (operands) => {
      expect(await problemsIn(files, operands.split(" "))).toEqual([]);
    },
  );
});

describe("a server list", () => {
  test.each<[string, string, readonly string[]]>([
    ["three servers", zooCfg(), []],
    ["no servers", basicSettings, []],
    ["four servers", zooCfg(["a", "b", "c", "d"]), ["error ensemble-even zoo.cfg:10"]],
    [
      "two servers on this host",
      zooCfg(["localhost:2888:3888", "localhost:2889:3889"]),
      ["error ensemble-even zoo.cfg:8"],
    ],
    ["three voters and an observer", zooCfg(["a", "b", "c", "d:2888:3888:observer"]), []],
    ["three ports of one address", zooCfg(["10.0.0.1:2888:3888", "10.0.0.1:2889:3889", "10.0.0.1:2890:3890"]), []],
    ["its own address as 0.0.0.0", zooCfg(["a", "0.0.0.0", "c"]), []],
    ["IPv6 addresses", zooCfg([1, 2, 3].map((number) => `[2001:db8::${number}]:2888:3888`)), []],
    [
      "client ports",
      zooCfg(
        ["a", "b", "c"].map((host) => `${host}:2888:3888;2181`),
        basicSettings.replace("clientPort", "#"),
      ),
      [],
    ],
    ["one host twice", zooCfg(["a", "b", "b"]), ["error port-clash zoo.cfg:9"]],
    ["one ID twice", `${zooCfg()}server.3=z4:2888:3888\n`, ["error myid-duplicate zoo.cfg:10"]],
    ["no election port", zooCfg(["a", "b:2888", "c"]), ["error server-line-invalid zoo.cfg:8"]],
    ["no initLimit", zooCfg().replace("initLimit", "#"), ["error option-required zoo.cfg:4"]],
  ])("with %s", async (_, text, expected) => {
    expect(await problemsIn({ "zoo.cfg": text }, ["zoo.cfg"])).toEqual(expected);
  });
});

describe("files that may belong together", () => {
  const [three, five] = [zooCfg(), zooCfg(["z1", "z2", "z3", "z4", "z5"])];
  const local = (number: number, port = 2180 + number): string =>
    zooCfg(
      [1, 2, 3].map((each) => `localhost:${2887 + each}:${3887 + each}`),
      basicSettings.replace("2181", String(port)).replace("/var/lib/zookeeper", `/srv/zk/data${number}`),
    );

  test.each<[string, Files, readonly string[]]>([
    ["environments", { "dev/zoo.cfg": three, "prod/zoo.cfg": five }, []],
    ["a backup", { "zoo.cfg": three, "zoo.cfg.bak": zooCfg(["z1", "z2"]) }, []],
    [
      "examples with their own servers",
      { "a/z1/zoo.cfg": three, "a/z2/zoo.cfg": three, "b/z1/zoo.cfg": five, "b/z2/zoo.cfg": five },
      [],
    ],
    [
      "numbered files",
      { "zoo1.cfg": three, "zoo2.cfg": three, "zoo3.cfg": zooCfg(["z1", "z9", "z3"]) },
      ["error server-list-mismatch zoo3.cfg:8"],
    ],
    [
      "names and addresses",
      { "z1/zoo.cfg": three, "z2/zoo.cfg": zooCfg(["10.0.0.1", "z2", "z3"]), "z3/zoo.cfg": three },
      [],
    ],
    [
      "one zoo.cfg with an ID for each host",
      { "conf/zoo.cfg": three, "z1/myid": "1", "z2/myid": "2", "z3/myid": "2" },
      ["error myid-duplicate z3/myid:1"],
    ],
    [
      "swapped IDs",
      { "z1/zoo.cfg": three, "z1/myid": "2", "z2/zoo.cfg": three, "z2/myid": "1" },
      ["error myid-wrong z1/myid:1", "error myid-wrong z2/myid:1"],
    ],
    ["servers on one host", { "conf/zoo1.cfg": local(1), "conf/zoo2.cfg": local(2), "conf/zoo3.cfg": local(3) }, []],
    [
      "one client port twice",
      { "conf/zoo1.cfg": local(1), "conf/zoo2.cfg": local(2), "conf/zoo3.cfg": local(3, 2182) },
      ["error port-clash conf/zoo3.cfg:5"],
    ],
    [
      "IDs in the data directories",
      { "conf/zoo1.cfg": local(1), "conf/zoo2.cfg": local(2), "data1/myid": "1", "data2/myid": "1" },
      ["error myid-duplicate data2/myid:1"],
    ],
  ])("%s", async (_, files, expected) => {
    expect(await problemsIn(files)).toEqual(expected);
  });
});

describe.each([
  [
    "zookeeper:3.9",
    "ZOO_MY_ID",
    "ZOO_SERVERS",
    (hosts: string[]) => hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888;2181`).join(" "),
    {},
  ],
  [
    "bitnamilegacy/zookeeper:3.8",
    "ZOO_SERVER_ID",
    "ZOO_SERVERS",
    (hosts: string[]) => hosts.map((host) => `${host}:2888:3888`).join(","),
    { ALLOW_ANONYMOUS_LOGIN: "yes" },
  ],
  [
    "confluentinc/cp-zookeeper:7.5.0",
    "ZOOKEEPER_SERVER_ID",
    "ZOOKEEPER_SERVERS",
    (hosts: string[]) => hosts.map((host) => `${host}:2888:3888`).join(";"),
    { ZOOKEEPER_CLIENT_PORT: "2181" },
  ],
])("a Compose file for %s", (image, idVariable, listVariable, listOf, more) => {
  async function codesFor(ids: readonly string[], change = (_: number, hosts: string[]) => hosts): Promise<string[]> {
    const hosts = ids.map((_, index) => `zoo${index + 1}`);
    const services = hosts.map((name, index) => {
      const id = ids[index] === "" ? {} : { [idVariable]: ids[index] };
      return [name, { ...id, [listVariable]: listOf(change(index, hosts)), ...more }];
    });
    const problems = await problemsIn({ "stack.yml": composeFile(image, Object.fromEntries(services)) }, ["stack.yml"]);
    return problems.map((problem) => problem.replace(/ stack\.yml:\d+$/, ""));
  }

  test("is correct with three servers, which may list themselves as 0.0.0.0", async () => {
    expect(await codesFor(["1", "2", "3"])).toEqual([]);
    expect(await codesFor(["1", "2", "3"], (own, hosts) => hosts.with(own, "0.0.0.0"))).toEqual([]);
  });

  test("has the founding mistakes reported", async () => {
    expect(await codesFor(["1", "2"])).toEqual(["error ensemble-even"]);
    expect(await codesFor(["1", "1", "1"])).toEqual(["error myid-duplicate", "error myid-duplicate"]);
    expect(await codesFor(["1", "", "3"])).toEqual(["error myid-wrong"]);
    expect(await codesFor(["1", "2", "3"], (own, hosts) => (own === 0 ? hosts.with(2, "zoo9") : hosts))).toEqual([
      "error server-list-mismatch",
    ]);
  });

  test("has no problems if the IDs are variables that no file sets", async () => {
    expect(await codesFor(["$ONE", "${TWO}", "${THREE:?}"])).toEqual([]);
  });
});
