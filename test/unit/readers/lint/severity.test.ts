// Certainty and harm decide the severity of a finding in existing files.
import { expect, test } from "vitest";
import {
  basicSettings,
  checkFiles,
  composeFile,
  problemsIn,
  zooCfg,
  type Files,
} from "../../../helpers/daemon-files.ts";

const compose = (...services: readonly string[]): Files => ({
  "compose.yaml": `services:\n${services.map((each) => `  ${each}\n`).join("")}`,
});
const server = "zk: { image: zookeeper:3.9.4 }";
const kafka = (name: string, tag: string, address = "zk:2181"): string =>
  `${name}: { image: "confluentinc/cp-kafka:${tag}", environment: { KAFKA_ZOOKEEPER_CONNECT: "${address}" } }`;

function statefulSet(name: string, replicas: number, container: string, rest = ""): string {
  const pod = `{ containers: [{ name: zk, ports: [{ containerPort: 2888 }, { containerPort: 3888 }], ${container} }]${rest} }`;
  const spec = `{ serviceName: ${name}, replicas: ${replicas}, template: { spec: ${pod} } }`;
  return `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: ${name} }\nspec: ${spec}\n---\n`;
}

const pods = (image: string, variables: string, command = ""): Files => ({
  "zk.yaml": statefulSet("zk", 3, `image: "${image}", env: [${variables}]${command}`),
});
const hiddenList = "{ name: ZOO_SERVERS, valueFrom: { secretKeyRef: { name: zk, key: servers } } }";
const oneId = `{ name: ZOO_MY_ID, value: "1" }, ${hiddenList}`;
const nameAsId = `{ name: ZOO_MY_ID, valueFrom: { fieldRef: { fieldPath: metadata.name } } }, ${hiddenList}`;
const [official, similar] = ["zookeeper:3.9.4", "acme/zookeeper:3.9.4"];
const inTmp = basicSettings.replace("/var/lib", "/tmp");
const withoutLogVolume = `services:\n  zk: { image: "${official}", volumes: ["./data:/data"] }\n`;
const withClientPort = zooCfg(["z1:2888:3888;2181"]);
const agent = (variables: Files): Files => ({
  "compose.yaml": composeFile("mesosphere/mesos-slave:1.7.1", {
    a: { MESOS_MASTER: "m:5050", MESOS_WORK_DIR: "/data", ...variables },
  }),
});
const agentFiles = (options: Files): Files => ({
  "etc/mesos/zk": "zk://z1:2181/mesos\n",
  ...Object.fromEntries(Object.entries(options).map(([name, value]) => [`etc/mesos-slave/${name}`, value])),
});
const mesos = (network: string): Files =>
  compose(
    `m: { image: "mesosphere/mesos-master:1.7.1", ${network} environment: { MESOS_IP: 127.0.0.1, MESOS_WORK_DIR: /data } }`,
    `a: { image: "mesosphere/mesos-slave:1.7.1", ${network} environment: { MESOS_MASTER: "m:5050", MESOS_WORK_DIR: /data } }`,
  );
const mounted = (text: string): Files => ({
  ...compose(`zk: { image: "${similar}", environment: [ZOO_MY_ID=1], volumes: ["./zoo.cfg:/conf/zoo.cfg"] }`),
  "zoo.cfg": text,
});

const split = (lines: string): Files => ({
  "zk.yaml":
    statefulSet(
      "west",
      2,
      "image: example/server:2.5",
      ", initContainers: [{ name: copy, image: busybox, volumeMounts: [{ name: c, mountPath: /c }] }], volumes: [{ name: c, configMap: { name: c } }]",
    ) + `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: c }\ndata: { servers: "${lines}" }\n`,
});

test.each<[string, string, readonly string[], Files]>([
  ["one ID for all pods", "myid-duplicate", ["error"], pods(official, oneId)],
  [
    "one ID from a script",
    "myid-duplicate",
    ["error"],
    pods(
      official,
      hiddenList,
      ', command: [sh, -c, "export ZOO_MY_ID=1; exec /docker-entrypoint.sh zkServer.sh start-foreground"]',
    ),
  ],
  ["one ID for the pods of a similar image", "myid-duplicate", ["warning"], pods(similar, oneId)],
  ["a pod's name as the ID of a similar image", "myid-wrong", ["information"], pods(similar, nameAsId)],
  [
    "an invalid variable of a similar image",
    "wrong-type",
    ["information"],
    { "compose.yaml": composeFile(similar, { zk: { ZOO_MY_ID: "1", ZOO_TICK_TIME: "2s" } }) },
  ],
  [
    "an invalid line in the zoo.cfg of a similar image",
    "wrong-type",
    ["warning"],
    mounted(basicSettings.replace("2000", "2s")),
  ],
  ["syntax that only old versions reject", "server-line-invalid", ["information"], { "zoo.cfg": withClientPort }],
  [
    "a removed flag beside a newer one",
    "option-removed",
    ["warning"],
    agentFiles({ checkpoint: "true", modules_dir: "/etc/modules" }),
  ],
  [
    "a removed flag beside several newer ones",
    "option-removed",
    ["warning"],
    agentFiles({ checkpoint: "true", modules_dir: "/etc/modules", runtime_dir: "/run/mesos" }),
  ],
  [
    "a file that a program completes",
    "option-required",
    ["information", "information"],
    { "zoo.cfg": "tickTime=2000\ninitLimit=10\nsyncLimit=5\n" },
  ],
  [
    "a missing class",
    "class-unknown",
    ["error"],
    { "zoo.cfg": `${basicSettings}serverCnxnFactory=NettyServerCnxnFactory\n` },
  ],
  [
    "an invalid admin port of a standalone server",
    "out-of-range",
    ["error"],
    { "zoo.cfg": `${basicSettings}admin.serverPort=80800\n` },
  ],
  [
    "an invalid admin port in an ensemble",
    "out-of-range",
    ["warning"],
    { "zoo.cfg": `${zooCfg()}admin.serverPort=80800\n` },
  ],
  ["data in /tmp", "setting-risky", ["warning"], { "latest/zoo.cfg": inTmp }],
  ["data in /tmp in a test", "setting-risky", ["information"], { "src/test/zoo.cfg": inTmp }],
  ["a missing volume in a demo", "data-not-persisted", ["warning"], { "demo/compose.yaml": withoutLogVolume }],
  ["a missing volume in a test", "data-not-persisted", ["information"], { "test/compose.yaml": withoutLogVolume }],
  ["skipACL=false", "not-in-enum", [], { "zoo.cfg": `${basicSettings}skipACL=false\n` }],
  ["skipACL=true", "not-in-enum", ["warning"], { "zoo.cfg": `${basicSettings}skipACL=true\n` }],
  [
    "an ignored timeout",
    "setting-ineffective",
    ["information"],
    agent({ MESOS_CONTAINERIZERS: "mesos", MESOS_DOCKER_STOP_TIMEOUT: "5secs" }),
  ],
  ["an ignored limit", "setting-ineffective", ["warning"], agent({ MESOS_CGROUPS_ENABLE_CFS: '"true"' })],
  [
    "log files of a container",
    "setting-ineffective",
    [],
    { "compose.yaml": composeFile(official, { zk: { ZOO_LOG4J_PROP: "INFO,ROLLINGFILE" } }) },
  ],
  ["loopback on one host", "address-loopback", [], mesos("network_mode: host,")],
  ["loopback in a container's own network", "address-loopback", ["warning"], mesos("")],
  ["the default registry of a single master", "setting-risky", ["information"], mesos("network_mode: host,")],
  ["a dummy connection string", "connection-string-wrong", [], compose(server, kafka("k", "7.9.2", "ignored"))],
  [
    "the URL of another store",
    "connection-string-wrong",
    [],
    compose(server, 'p: { image: apachepulsar/pulsar, environment: { metadataStoreUrl: "rocksdb://zookeeper/a" } }'),
  ],
  [
    "a health check with two commands",
    "endpoint-unavailable",
    [],
    compose(
      `zk: { image: "${official}", healthcheck: { test: "curl localhost:8080/commands/ruok && zkCli.sh -server localhost:2181 ls /" } }`,
    ),
  ],
  [
    "two pods of a larger ensemble",
    "ensemble-even",
    [],
    split("east-0.east:2888:3888 west-0.west:2888:3888 west-1.west:2888:3888"),
  ],
  ["two pods alone", "ensemble-even", ["warning"], split("west-0.west:2888:3888 west-1.west:2888:3888")],
  [
    "two brokers with `latest`",
    "client-incompatible",
    ["warning"],
    compose(server, kafka("k1", "latest"), kafka("k2", "latest")),
  ],
  ["two brokers of 8.0", "client-incompatible", ["error"], compose(server, kafka("k1", "8.0.0"), kafka("k2", "8.0.0"))],
  [
    "two brokers with one wrong port",
    "connection-string-wrong",
    ["warning"],
    compose(server, kafka("k1", "7.9.2", "zk:2182"), kafka("k2", "7.9.2", "zk:2182")),
  ],
  [
    "two brokers with different wrong ports",
    "connection-string-wrong",
    ["warning", "warning"],
    compose(server, kafka("k1", "7.9.2", "zk:2182"), kafka("k2", "7.9.2", "zk:2183")),
  ],
])("%s gives %s as %j", async (_name, code, expected, files) => {
  const { diagnostics } = await checkFiles(files);
  expect(diagnostics.filter((each) => each.code === code).map(({ severity }) => severity)).toEqual(expected);
});

test("a stated version turns a notice into an error", async () => {
  const problems = await problemsIn({ "zoo.cfg": withClientPort }, ["--as", "zookeeper=3.4.14", "."]);
  expect(problems).toEqual(["error server-line-invalid zoo.cfg:7"]);
});

test("a single pod of an unknown image counts as checked", async () => {
  expect(await problemsIn({ "zk.yaml": statefulSet("zk", 1, "image: example/server:2.5") })).toEqual([]);
});

test.each<[string, Files]>([
  ["a zoo.cfg", { "zoo.cfg": zooCfg(["z1", "z2"]) }],
  ["a test", { "tests/zoo.cfg": zooCfg(["z1", "z2"]) }],
  ["a template", { "zoo.cfg.j2": zooCfg(["{{ first }}", "{{ second }}"]) }],
  ["a list with an observer", { "zoo.cfg": zooCfg(["z1", "z2", "z3:2888:3888:observer"]) }],
  ["a Compose file", composeWithList(["z1", "z2"], ["z1", "z2"])],
])("two voters are an error in %s", async (_, files) => {
  expect(await problemsIn(files)).toContainEqual(expect.stringMatching(/^error ensemble-even/));
});

function composeWithList(services: readonly string[], hosts: readonly string[]): Files {
  const list = hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888;2181`).join(" ");
  const entries = services.map((name, index) => [name, { ZOO_MY_ID: `${index + 1}`, ZOO_SERVERS: list }]);
  return { "compose.yaml": composeFile(official, Object.fromEntries(entries)) };
}

test.each([
  [["z1", "z2", "zoo3"], "`server.3` has the host zoo3,"],
  [["z1", "zoo2", "zoo3"], "has the hosts zoo2 and zoo3,"],
  [["zoo1", "zoo2", "zoo3"], "has the hosts zoo1, zoo2 and zoo3,"],
])("the list %j of the services z1 to z3 gets one warning", async (hosts, words) => {
  const { diagnostics } = await checkFiles(composeWithList(["z1", "z2", "z3"], hosts));
  expect(diagnostics.filter(({ code }) => code === "server-list-mismatch")).toMatchObject([
    { severity: "warning", message: expect.stringContaining(words) },
  ]);
});

test("a list can name the Docker hosts if the servers publish their quorum ports", async () => {
  const { "compose.yaml": text = "" } = composeWithList(["z1", "z2", "z3"], ["oak", "elm", "fir"]);
  const problems = await problemsIn({ "compose.yaml": text.replaceAll("    image:", '    ports: ["2888:2888"]\n$&') });
  expect(problems.join()).not.toContain("server-list-mismatch");
});

test("brokers that all connect to localhost share one finding", async () => {
  const brokers = ["k1", "k2", "k3"].map((name) => kafka(name, "7.5.0", "localhost:2181"));
  const problems = await problemsIn(compose(server, ...brokers));
  expect(problems.filter((each) => each.includes("connection-string-wrong"))).toHaveLength(1);
});
