// An assumption about grouping or roles causes at most a notice, and a disagreement never splits an ensemble silently.
import { describe, expect, test } from "vitest";
import {
  basicSettings,
  checkFiles,
  composeFile,
  mastersUrl,
  mistakesIn,
  withoutSyncNotice,
  zooCfg,
  type Files,
} from "../../../helpers/daemon-files.ts";

/** The errors and warnings, and the notices that an assumption about the grouping can cause. */
async function findProblems(files: Files, words?: readonly string[]): Promise<readonly string[]> {
  const found = await mistakesIn(files, words);
  return found.filter(
    (each) => !each.startsWith("information") || /mismatch|myid|option-unknown|masters-even/.test(each),
  );
}

const addresses = ["10.0.0.1", "10.0.0.2", "10.0.0.3"];
const [right, wrong] = [zooCfg(addresses), zooCfg(addresses.with(2, "10.0.0.33"))];
const inDirectories = (lists: Files, hasIds = true): Files =>
  Object.fromEntries(
    Object.entries(lists).flatMap(([name, text], index) => [
      [`${name}/zoo.cfg`, text],
      ...(hasIds ? [[`${name}/myid`, String(index + 1)]] : []),
    ]),
  );

describe("ZooKeeper servers", () => {
  const hidden = inDirectories({
    host1: zooCfg(addresses.with(0, "0.0.0.0")),
    host2: zooCfg(["10.0.0.1", "0.0.0.0", "10.0.0.33"]),
    host3: zooCfg(addresses.with(2, "0.0.0.0")),
  });
  const inDomain = (domain: string): string => zooCfg([1, 2, 3].map((id) => `z${id}.${domain}`));
  const list = [1, 2, 3].map((id) => `server.${id}=oak${id}:2888:3888;2181`).join(" ");
  const members = [1, 2, 3].map((id) => [`oak${id}`, { ZOO_MY_ID: String(id), ZOO_SERVERS: list }]);

  test.each<[string, Files, readonly string[]]>([
    ["a wrong address beside 0.0.0.0", hidden, ["error server-list-mismatch host2/zoo.cfg:9"]],
    [
      "a standalone service beside an ensemble",
      { "compose.yaml": composeFile("zookeeper:3.9", { oak0: { TZ: "UTC" }, ...Object.fromEntries(members) }) },
      [],
    ],
    [
      "a server without a list, which only its number connects",
      inDirectories({ host1: right, host2: basicSettings, host3: right }),
      ["information server-list-mismatch host2/zoo.cfg:4"],
    ],
    [
      "as many files as lines",
      inDirectories({ dev: wrong, prod: right, staging: right }, false),
      ["information server-list-mismatch dev/zoo.cfg:9"],
    ],
    [
      "environments with the same ID",
      { "dev/zoo.cfg": right, "dev/myid": "1", "prod/zoo.cfg": right, "prod/myid": "1" },
      ["information myid-duplicate prod/myid:1"],
    ],
    [
      "environments in different domains",
      inDirectories({ dev: inDomain("dev.test"), prod: inDomain("prod.test"), qa: inDomain("qa.test") }, false),
      [],
    ],
    [
      "a wrong domain",
      inDirectories({ a1: inDomain("a.test"), a2: inDomain("a.test").replace("z1.a", "z1.b"), a3: inDomain("a.test") }),
      ["warning server-list-mismatch a2/zoo.cfg:7"],
    ],
    [
      "a wrong address in the server's own line",
      inDirectories({ host1: right, host2: right, host3: wrong }),
      ["warning server-list-mismatch host3/zoo.cfg:9"],
    ],
    [
      "private addresses in all own lines",
      inDirectories(
        Object.fromEntries([0, 1, 2].map((at) => [`h${at + 1}`, zooCfg(addresses.with(at, `10.1.1.${at}`))])),
      ),
      [],
    ],
  ])("%s", async (_, files, expected) => {
    expect(await findProblems(files)).toEqual(expected);
  });

  test("files that are named together may be variants", async () => {
    const files = inDirectories({ dev: right, prod: wrong }, false);
    expect(await findProblems(files, Object.keys(files))).toEqual(["information server-list-mismatch prod/zoo.cfg:9"]);
  });

  test("a split is reported", async () => {
    const { diagnostics } = await checkFiles({
      ...inDirectories({ dev: right, prod: wrong }, false),
      ...withoutSyncNotice,
    });
    expect(diagnostics).toMatchObject([{ code: "server-list-mismatch", severity: "information" }]);
  });

  test("a tie between two lines has no fix", async () => {
    expect((await checkFiles(hidden)).diagnostics).toMatchObject([{ fix: null }]);
  });
});

describe("Mesos daemons", () => {
  const role = (name: string, more: Files = {}): Files =>
    Object.fromEntries(
      Object.entries({ zk: "zk://{{ servers }}/mesos", hostname: "{{ name }}", ip: "{{ ip }}", ...more }).map(
        ([option, text]) => [`roles/${name}/templates/${option}.j2`, `${text}\n`],
      ),
    );
  const master = (name: string, url = mastersUrl, quorum = 2): Files => ({
    [`${name}/etc/mesos/zk`]: url,
    [`${name}/etc/mesos-master/quorum`]: `${quorum}\n`,
  });
  const otherUrl = mastersUrl.replaceAll("192.168", "172.16");
  const three = { ...master("m1"), ...master("m2"), ...master("m3") };

  test.each<[string, Files, readonly string[]]>([
    ["a role for agents", { ...role("mesos-master", { quorum: "2" }), ...role("mesos-slave") }, []],
    ["a role with any name", { ...role("mesos-master", { quorum: "2" }), ...role("compute") }, []],
    ["two roles for masters", { ...role("a", { quorum: "2" }), ...role("b", { quorum: "2" }) }, []],
    [
      "a file for another daemon in a role",
      role("mesos", { quorum: "2", cluster: "a", containerizers: "docker" }),
      ["information option-unknown roles/mesos/templates/containerizers.j2:1"],
    ],
    ["two environments", { ...master("dev", "zk://dev:2181/mesos", 1), ...master("prod") }, []],
    ["two clusters", { ...three, ...master("n1", otherUrl), ...master("n2", otherUrl), ...master("n3", otherUrl) }, []],
    [
      "a master with a foreign URL",
      { ...three, ...master("m3", otherUrl) },
      ["information zk-mismatch m3/etc/mesos/zk:1"],
    ],
    [
      "an agent with a foreign URL",
      { ...three, "a/etc/mesos/zk": otherUrl },
      ["information zk-mismatch a/etc/mesos/zk:1"],
    ],
    [
      "two masters of possibly more",
      { ...master("m1", "zk://z:2181/mesos"), ...master("m2", "zk://z:2181/mesos") },
      ["information masters-even m2/etc/mesos-master/quorum:1"],
    ],
  ])("%s", async (_, files, expected) => {
    expect(await findProblems(files)).toEqual(expected);
  });
});
