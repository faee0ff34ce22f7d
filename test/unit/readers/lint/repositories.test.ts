// Layouts that public repositories have, and in which `check` must find every daemon once.
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import {
  basicSettings,
  composeFile,
  mastersUrl,
  problemsIn,
  zooCfg,
  type Files,
} from "../../../helpers/daemon-files.ts";

const mounting = (name: string): string =>
  `  ${name}:\n    image: zookeeper:3.9\n    volumes:\n      - /srv/${name}/conf:/conf\n      - /srv/${name}/data:/data\n`;
const compose = `services:\n${["z1", "z2", "z3"].map(mounting).join("")}`;
const mounted: Files = Object.fromEntries(
  [1, 2, 3].flatMap((id) => [
    [`z${id}/conf/zoo.cfg`, zooCfg().replace("/var/lib/zookeeper", "/data")],
    [`z${id}/conf/zoo.cfg.dynamic.next`, zooCfg(undefined, "")],
    [`z${id}/data/myid`, String(id)],
  ]),
);
const job = "start on runlevel [2345]\nexec /usr/share/zookeeper/bin/zkServer.sh start-foreground\n";
const master = { "etc/mesos/zk": mastersUrl, "etc/mesos-master/quorum": "2\n" };

test.each<[string, Files, string]>([
  [
    "mounts of absolute paths",
    { "docker-compose.yml": compose, ...mounted },
    "3 ZooKeeper servers; skipped z1/conf/zoo.cfg.dynamic.next and 2 more (sample or copy)",
  ],
  ["only a URL", { "etc/mesos/zk": mastersUrl }, "1 Mesos agent"],
  [
    "Debian's directory without its link",
    { ...master, "etc/zookeeper/conf_example/zoo.cfg": zooCfg() },
    "1 Mesos master and 1 ZooKeeper server",
  ],
  [
    "a start file for only one daemon",
    { ...master, "etc/init/zookeeper.conf": job, "etc/zookeeper/conf/zoo.cfg": zooCfg() },
    "1 ZooKeeper server and 1 Mesos master",
  ],
  [
    "a disabled service",
    { ...master, "etc/init/mesos-slave.override": "\nmanual\n", "etc/mesos-slave/ip": "10.0.0.1\n" },
    "1 Mesos master",
  ],
  [
    "two files for one server",
    { "etc/zookeeper/conf/zoo.cfg": zooCfg(), "etc/kafka/config/zookeeper.properties": zooCfg() },
    "2 ZooKeeper servers, in 2 separate clusters",
  ],
])("%s", async (_, files, checked) => {
  const { exitCode, messages } = await mesosc(["check", "--strict", "."], { folder: temporaryFolder(files) });
  expect(messages).toContain(`checked ${checked}\n`);
  expect(exitCode).toBe(0);
});

test("a mounted file is checked as part of its service", async () => {
  const files = { "docker-compose.yml": compose, ...mounted, "z3/data/myid": "2" };
  expect(await problemsIn(files)).toEqual(["error myid-duplicate z3/data/myid:1"]);
});

test("a configuration that is only on the host is unknown", async () => {
  const { results } = await mesosc(["check", "."], { folder: temporaryFolder({ "docker-compose.yml": compose }) });
  expect(results).not.toContain("ensemble-single");
});

test("standalone servers are a mistake only if a client lists them together", async () => {
  const servers = composeFile("confluentinc/cp-zookeeper:7.5.0", {
    a: { ZOOKEEPER_CLIENT_PORT: "2181" },
    b: { ZOOKEEPER_CLIENT_PORT: "2181" },
  });
  const withClient = (list: string): Files => ({
    "compose.yaml": `${servers}  kafka:\n    image: kafka\n    environment:\n      CONNECT: ${list}\n`,
  });
  expect(await problemsIn(withClient("a:2181,b:2181"))).toEqual(["error server-list-mismatch compose.yaml:13"]);
  expect(await problemsIn(withClient("a:2181"))).toEqual([]);
  expect(await problemsIn({ "a/zoo.cfg": basicSettings, "b/zoo.cfg": basicSettings })).toEqual([]);
});

test("a warning can be allowed, even if its code is an error in a cluster file", async () => {
  const text = `${basicSettings}# mesosc: allow option-unknown our fork has it\nmaxClientCnxn=1\n`;
  expect(await problemsIn({ "zoo.cfg": text })).toEqual([]);
});

test("the help for an option that is set as a variable names the image's variable", async () => {
  const file = composeFile("bitnami/zookeeper:3.8", {
    zk: { ALLOW_ANONYMOUS_LOGIN: "yes", quorumListenOnAllIPs: "true" },
  });
  const { results } = await mesosc(["check", "."], { folder: temporaryFolder({ "compose.yaml": file }) });
  expect(results).toContain("`quorumListenOnAllIPs` is only an environment variable");
  expect(results).toContain('help: set `ZOO_LISTEN_ALLIPS_ENABLED: "true"`');
});

test("the search recognizes a long file whose name says nothing", async () => {
  const comments = "# A license.\n".repeat(1000);
  expect(await problemsIn({ "a/settings": `${comments}${basicSettings}maxClientCnxns=many\n` })).toEqual([
    "error wrong-type a/settings:1007",
  ]);
});
