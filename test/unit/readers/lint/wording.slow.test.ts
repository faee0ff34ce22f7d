// What `mesosc check` reports about the values in a user's own files, and in which syntax.
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import {
  basicSettings,
  checkFiles,
  composeFile,
  mastersUrl,
  problemsIn,
  walkthroughByHand,
  zooCfg,
  type Files,
} from "../../../helpers/daemon-files.ts";

/** The line replaces the one for the same option. */
function withLine(line: string): Files {
  const others = basicSettings.split("\n").filter((each) => each.split("=")[0] !== line.split("=")[0]);
  return { "zoo.cfg": `${line}\n${zooCfg(undefined, others.join("\n"))}` };
}

// ZooKeeper 3.8.0's `QuorumPeerConfig` rejects the errors, and accepts the other lines.
test.each([
  ["tickTime=2s", "error wrong-type"],
  ["tickTime=2000 # ms", "error wrong-type"],
  ['tickTime="2000"', "error wrong-type"],
  ["tickTime=0", "error out-of-range"],
  ["maxClientCnxns=", "error wrong-type"],
  ["autopurge.purgeInterval=1hour", "error wrong-type"],
  // Only 3.10 accepts this one.
  // Only a notice, because the newest version accepts a unit.
  ["autopurge.purgeInterval=1h", undefined],
  ["standaloneEnabled=no", "error wrong-type"],
  ["peerType=x", "error not-in-enum"],
  ["snapCount=10k", "warning wrong-type"],
  ["admin.enableServer=no", "warning wrong-type"],
  ["autopurge.snapRetainCount=1", "warning out-of-range"],
  ["dataDir=/var/lib/zookeeper # data", "error wrong-type"],
  ["tickTime=2000  ", undefined],
  ["standaloneEnabled=True", undefined],
  [String.raw`dataDir=D:\\zk\\data`, undefined],
  ["dataDir=./data", undefined],
  ["globalOutstandingLimit=0x3e8", undefined],
  ["jute.maxbuffer=0xfffff", "warning setting-ineffective"],
  ["autopurge.purgeInterval=-1", undefined],
  ["minSessionTimeout=-1", undefined],
  ["secureClientPort=2281", undefined],
])("`%s` is reported as %s", async (line, problem) => {
  expect(await problemsIn(withLine(line))).toEqual(problem === undefined ? [] : [`${problem} zoo.cfg:1`]);
});

test("the version decides whether ZooKeeper tolerates a line", async () => {
  const inVersion = (line: string, version: string): Promise<readonly string[]> =>
    problemsIn(withLine(line), ["--as", `zookeeper=${version}`, "."]);
  expect(await inVersion("syncEnabled=yes", "3.6.4")).toEqual(["warning wrong-type zoo.cfg:1"]);
  expect(await inVersion("syncEnabled=yes", "3.8.0")).toEqual(["error wrong-type zoo.cfg:1"]);
  expect(await inVersion("admin.enableServer=false", "3.4.6")).toEqual(["warning option-too-new zoo.cfg:1"]);
});

const zookeeper = (image: string, variables: Files): Files => ({
  "compose.yml": composeFile(image, { zk: variables }),
});
const byHand = (files: Files): Files => ({ ...walkthroughByHand(), ...files });

test.each<[string, Files, string]>([
  ["wrong-type", withLine("tickTime=2s"), "set `tickTime=2000`"],
  ["wrong-type", zookeeper("zookeeper:3.9", { ZOO_TICK_TIME: "2s" }), "set `ZOO_TICK_TIME: 2000`"],
  ["default-recommended", zookeeper("zookeeper:3.9", { ZOO_MY_ID: "1" }), "set `ZOO_AUTOPURGE_PURGEINTERVAL: 24`"],
  [
    "version-end-of-life",
    zookeeper("confluentinc/cp-zookeeper:7.0.1", { ZOOKEEPER_CLIENT_PORT: "2181" }),
    "`confluentinc/cp-zookeeper:7.",
  ],
  [
    "wrong-type",
    {
      "compose.yml":
        "services:\n  m:\n    image: mesosphere/marathon:v1.5.12\n    command: --master zk://z:2181/mesos --task_launch_timeout 5min\n",
    },
    "set `--task_launch_timeout=300000`",
  ],
  ["ensemble-even", { "zoo.cfg": zooCfg(["a", "b", "c", "d"]) }, "`:observer`"],
  ["quorum-wrong", byHand({ "master1/etc/mesos-master/quorum": "1\n" }), "write 2 into `quorum`"],
  ["wrong-type", byHand({ "slave1/etc/mesos-slave/gc_delay": "5min\n" }), "write `5mins` into `gc_delay`"],
  [
    "zk-mismatch",
    byHand({ "slave1/etc/mesos/zk": mastersUrl.replace("/mesos", "/meso") }),
    `write \`${mastersUrl.trim()}\` into \`zk\``,
  ],
])("the help of %s uses the files' syntax (%#)", async (code, files, help) => {
  const { diagnostics } = await checkFiles(files);
  expect(diagnostics.find((each) => each.code === code)?.help).toContain(help);
});

test.each<[Files, string]>([
  [withLine("tickTime=2s"), "2000"],
  [withLine("cnxTimeout=5"), "5000"],
  [withLine("tickTme=2000"), "tickTime"],
  [byHand({ "master1/etc/mesos-master/quorum": "1\n" }), "2"],
])("a fix writes the daemon's notation (%#)", async (files, text) => {
  const { diagnostics } = await checkFiles(files);
  expect(diagnostics.flatMap(({ fix }) => fix?.title ?? [])).toEqual([`Write \`${text}\``]);
});

test("a wrong port in a ZooKeeper URL is reported", async () => {
  const files = byHand({ "slave2/etc/mesos/zk": mastersUrl.replace("52:2181", "52:2182") });
  expect(await problemsIn(files)).toEqual(["error zk-mismatch slave2/etc/mesos/zk:1"]);
});

test("no message names a version that the files don't state", async () => {
  const { diagnostics } = await checkFiles(byHand({ "master1/etc/mesos-master/authenticate_slaves": "true\n" }));
  const messages = diagnostics.map(({ message }) => message).filter((message) => message.includes("Mesos"));
  expect(messages).toEqual([expect.not.stringMatching(/\d\.\d/)]);
});

test("a mistake on several hosts is reported once", async () => {
  const files = byHand(Object.fromEntries([1, 2, 3].map((host) => [`slave${host}/etc/mesos-slave/hostnam`, "a\n"])));
  const { diagnostics } = await checkFiles(files);
  expect(diagnostics).toMatchObject([
    { code: "option-unknown", related: [{ message: "also here" }, { message: "also here" }] },
  ]);
});

const password = "s3cretWord";
const withLogin = mastersUrl.replace("//", `//user:${password}@`);

test.each(["text", "json", "sarif", "github", "gitlab"])("the format %s masks passwords", async (format) => {
  const folder = temporaryFolder({
    ...byHand({
      "slave1/etc/mesos/zk": withLogin.replace("/mesos", "/meso"),
      "slave2/etc/mesos/zk": withLogin.replace("zk://", "zk:/"),
      "master1/etc/marathon/conf/http_credential": `user:${password}\n`,
      "master1/etc/marathon/conf/ssl_keystore_pasword": `${password}\n`,
      "master2/etc/marathon/conf/ssl_keystore_password": `${password}\n`,
      "master2/etc/marathon/conf/http_credentials": `${password}\n`,
    }),
    "a/zoo.cfg": `${basicSettings}ssl.keyStore.password=${password}\nssl.keyStore.password=${password}2\nssl.trustStore.pasword=${password}\n`,
    "b/compose.yml": composeFile("zookeeper:3.9", {
      zk: { ZOO_CFG_EXTRA: `snapCount=1k ssl.keyStore.password=${password}` },
    }),
  });
  const { results, messages } = await mesosc(["check", "--format", format, "."], { folder });
  expect(results).toContain("zk-mismatch");
  expect((results + messages).split("\n").filter((line) => line.includes(password))).toEqual([]);
});

test("a risky value that no line has is called the default", async () => {
  const file = (variables = {}) => ({
    "compose.yaml": composeFile("mesosphere/mesos-slave:0.28.1", {
      agent: { MESOS_MASTER: "zk://z1:2181/mesos", ...variables },
    }),
  });
  const messageIn = async (files: Files) =>
    (await checkFiles(files)).diagnostics.find(({ code }) => code === "setting-risky")?.message;
  expect(await messageIn(file())).toMatch(/^the default `MESOS_WORK_DIR.*\/tmp\/mesos` risks/);
  expect(await messageIn(file({ MESOS_WORK_DIR: "/tmp/mesos" }))).toMatch(/^`MESOS_WORK_DIR.*\/tmp\/mesos` risks/);
});

test("the message and the label that a check declares for existing files replace its own", async () => {
  const { diagnostics } = await checkFiles({ "zoo.cfg": `${basicSettings}\nserver.1=10.0.0.1:2888:3888\n` });
  expect(diagnostics.find(({ code }) => code === "ensemble-single")).toMatchObject({
    message: "the server runs standalone: if it is down, every service that depends on ZooKeeper is unavailable",
    label: "no other servers",
  });
});
