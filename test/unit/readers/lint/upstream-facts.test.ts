// Checks what images do with their variables, and the values that stop a server after its configuration was parsed.
import { describe, expect, test } from "vitest";
import { basicSettings, checkFiles, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

type Service = Readonly<Record<string, unknown>>;

function project(services: Readonly<Record<string, Service>>): Files {
  return { "compose.yaml": `services: ${JSON.stringify(services)}\n` };
}

/** Expects one error or warning, as `error wrong-type: message; help`, or none. */
async function expectOnly(files: Files, expected: RegExp | undefined): Promise<void> {
  const { diagnostics } = await checkFiles(files);
  const problems = diagnostics
    .filter(({ severity }) => severity !== "information")
    .map(({ severity, code, message, help }) => `${severity} ${code}: ${message}; ${help}`);
  expect(problems).toEqual(expected === undefined ? [] : [expect.stringMatching(expected)]);
}

const anonymous = { ALLOW_ANONYMOUS_LOGIN: "yes" };
const port = { ZOOKEEPER_CLIENT_PORT: "2181" };
const bitnami = "bitnamilegacy/zookeeper:3.9.2";
const confluent = "confluentinc/cp-zookeeper:7.5.0";

describe("the version of an image", () => {
  const withClientPort = { ZOO_PORT: "2181", ZOO_SERVERS: "server.1=zk:2888:3888;2181" };
  test.each<[string, Files, RegExp | undefined]>([
    ["zookeeper", withClientPort, undefined],
    ["zookeeper:latest", withClientPort, undefined],
    ["bitnamilegacy/zookeeper", {}, /^error option-required: .*ALLOW_ANONYMOUS_LOGIN/],
    ["bitnamilegacy/zookeeper", { ...anonymous, ZOO_CFG_cnxTimeout: "5000" }, undefined],
    ["confluentinc/cp-zookeeper:latest", { ZOOKEEPER_TICK_TIME: "2000" }, /^error option-required/],
  ])("%s with %j", (image, environment, expected) => expectOnly(project({ zk: { image, environment } }), expected));

  test.each(["zookeeper:3.9.3", "zookeeper"])("each server has its own, beside %s", async (newer) => {
    const list = "server.1=zk1:2888:3888 server.2=zk2:2888:3888 server.3=zk3:2888:3888";
    const server = (id: number, image: string, more: Files = {}): Service => ({
      image,
      environment: { ZOO_MY_ID: id, ZOO_SERVERS: list, ...more },
    });
    const current = { ZOO_CFG_EXTRA: "clientPort=2181", ZOO_ADMINSERVER_ENABLED: "false" };
    const old = "zookeeper:3.4.14";
    await expectOnly(project({ zk1: server(1, old), zk2: server(2, old), zk3: server(3, newer, current) }), undefined);
  });

  test("an image's default directory counts as set", async () => {
    const environment = { MESOS_QUORUM: 1, MESOS_ZK: "zk://zk:2181/mesos" };
    const command = ["--registry=replicated_log"];
    const files = (image: string): Files =>
      project({ zk: { image: "zookeeper:3.4.14" }, m: { image, environment, command } });
    await expectOnly(files("mesoscloud/mesos-master:0.28.1-centos-7"), undefined);
    await expectOnly(files("mesosphere/mesos-master:1.7.1"), /^error option-required: .*--work_dir/);
  });
});

describe("the heap of Bitnami's image", () => {
  test.each<[Files, RegExp | undefined]>([
    [{ JVMFLAGS: "-Xmx512m" }, /^warning setting-ineffective: `-Xmx512m` has no effect.*`ZOO_HEAP_SIZE: 512`/],
    [{ JVMFLAGS: "-Xmx4g", ZOO_HEAP_SIZE: "2048" }, /^warning .*appends `-Xmx2048m.*`ZOO_HEAP_SIZE: 4096`/],
    [{ JVMFLAGS: "-Xmx1g" }, undefined],
    [{ JVMFLAGS: "-Xms2g" }, undefined],
    [{ JVMFLAGS: "-Xms256m -Xmx512m" }, undefined],
    [{ JVMFLAGS: "-Xms1g -Xmx512m" }, /^error jvm-refused/],
    [{ JVMFLAGS: "-Xmx512m ${MORE}" }, undefined],
  ])("%j", (variables, expected) =>
    expectOnly(project({ zk: { image: bitnami, environment: { ...anonymous, ...variables } } }), expected),
  );

  test.each<[Files, RegExp | undefined]>([
    [{ JVMFLAGS: "-Xmx512m" }, undefined],
    [{ ZOO_HEAP_SIZE: "4096" }, /^warning .*ignores `ZOO_HEAP_SIZE`, because its configuration file is mounted/],
  ])("%j with a mounted zoo.cfg", (variables, expected) => {
    const volumes = ["./zoo.cfg:/opt/bitnami/zookeeper/conf/zoo.cfg"];
    const files = project({ zk: { image: bitnami, environment: { ...anonymous, ...variables }, volumes } });
    return expectOnly({ ...files, "zoo.cfg": basicSettings }, expected);
  });
});

describe("Kafka's login module", () => {
  const kafka = "org.apache.kafka.common.security.plain.PlainLoginModule";
  const digest = "org.apache.zookeeper.server.auth.DigestLoginModule";
  const section = (name: string, module: string): string =>
    `${name} { ${module} required username="a" password="made-up-1" user_a="made-up-1"; };\n`;
  const flags =
    "-Djava.security.auth.login.config=/etc/jaas.conf -Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider";
  const volumes = ["./jaas.conf:/etc/jaas.conf"];

  test.each<[string, Files, RegExp | undefined]>([
    [confluent, { ...port, KAFKA_OPTS: flags }, undefined],
    ["zookeeper:3.9.3", { JVMFLAGS: flags }, /^warning login-unusable: .*lacks the library/],
    ["zookeeper:3.9.3", { JVMFLAGS: flags, CLASSPATH: "/kafka/*" }, undefined],
  ])("%s with %j", (image, environment, expected) =>
    expectOnly(
      { ...project({ zk: { image, environment, volumes } }), "jaas.conf": section("Server", kafka) },
      expected,
    ),
  );

  test.each<[string, RegExp | undefined]>([
    ["3.6.4", undefined],
    ["3.9.3", /^error login-unusable: .*`QuorumServer`/],
  ])("in `QuorumServer` of %s", (version, expected) => {
    // A standalone server doesn't read that section.
    const quorum = { ZOO_STANDALONE_ENABLED: "false", ZOO_CFG_EXTRA: "quorum.auth.enableSasl=true" };
    const environment = { JVMFLAGS: flags, CLASSPATH: "/kafka/*", ...quorum };
    const jaas = section("Server", digest) + section("QuorumServer", kafka) + section("QuorumLearner", kafka);
    const files = project({ zk: { image: `zookeeper:${version}`, environment, volumes } });
    return expectOnly({ ...files, "jaas.conf": jaas }, expected);
  });
});

describe("a broker without support for ZooKeeper", () => {
  const environment = { KAFKA_ZOOKEEPER_CONNECT: "zk:2181" };
  const image = "confluentinc/cp-kafka:8.0.0";
  const fails = /^error client-incompatible: \S+ doesn't support ZooKeeper, so it doesn't start/;
  const mayFail = /^warning client-incompatible: the newest/;
  test.each<[Service, RegExp | undefined]>([
    [{ image, environment }, fails],
    [{ image: "confluentinc/cp-server", environment }, mayFail],
    [{ image: "mirror.example.com/hub/apache/kafka:4.1", environment }, fails],
    [{ image: "bitnamilegacy/kafka:latest", environment: { KAFKA_CFG_ZOOKEEPER_CONNECT: "zk:2181" } }, mayFail],
    [{ image, environment, env_file: "kafka.env" }, /^warning client-incompatible/],
    [{ image, environment, command: "/start.sh" }, /^warning client-incompatible/],
    [{ image: "confluentinc/cp-kafka:7.9.2", environment }, undefined],
    [{ image: "confluentinc/cp-kafka:${TAG}", environment }, undefined],
    [{ image: "${KAFKA_IMAGE}", environment }, undefined],
    [{ image: `confluentinc/cp-kafka@sha256:${"0".repeat(64)}`, environment }, undefined],
    [{ image, environment: { ...environment, KAFKA_PROCESS_ROLES: "broker" } }, undefined],
    [{ image, environment: { ...environment, KAFKA_PROCESS_ROLES: null } }, undefined],
  ])("%j", (kafka, expected) => expectOnly(project({ zk: { image: confluent, environment: port }, kafka }), expected));
});

describe("quotes in a list of variables", () => {
  test.each<[string, readonly string[], RegExp | undefined]>([
    ["zookeeper:3.9.4", ['ZOO_MY_ID="1"'], /^error myid-wrong: the image writes `"1"` into `myid`/],
    ["zookeeper:3.9.4", ["ZOO_MY_ID=1"], undefined],
    // This version reads `myid` only in an ensemble.
    ["zookeeper:3.4.14", ['ZOO_MY_ID="1"'], undefined],
    ["zookeeper:3.9.4", ['ZOO_TICK_TIME="2000"'], /^error wrong-type/],
    [bitnami, ["ALLOW_ANONYMOUS_LOGIN=yes", "ZOO_SERVER_ID='1'"], /^error myid-wrong/],
    [bitnami, ['ALLOW_ANONYMOUS_LOGIN="yes"'], /^error option-required/],
    [confluent, ["ZOOKEEPER_CLIENT_PORT=2181", 'ZOOKEEPER_SERVER_ID="1"'], /^error myid-wrong/],
    [confluent, ['ZOOKEEPER_CLIENT_PORT="2181"'], /^error wrong-type/],
  ])("%s with %j", (image, environment, expected) => expectOnly(project({ zk: { image, environment } }), expected));

  test.each([
    ["zookeeper:3.9.4", "server.1=zk:2888:3888;2181 server.2=b:2888:3888;2181 server.3=c:2888:3888;2181"],
    [bitnami, "zk:2888:3888,b:2888:3888,c:2888:3888"],
  ])("a quoted server list of %s is one error", async (image, list) => {
    const environment = ["ALLOW_ANONYMOUS_LOGIN=yes", "ZOO_MY_ID=1", `ZOO_SERVERS="${list}"`];
    const { diagnostics } = await checkFiles(project({ zk: { image, environment } }));
    expect(diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message)).toEqual([
      expect.stringMatching(/^the quotes around `ZOO_SERVERS`/),
    ]);
  });
});

describe("a value that only the running server rejects", () => {
  const prometheus = "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
  test.each<[string, RegExp | undefined]>([
    ["cnxTimeout=5s", /^error wrong-type: .* does not start/],
    ["cnxTimeout=0x1388", /^error wrong-type/],
    ["cnxTimeout=99999999999", /^error wrong-type/],
    ["connection_throttle_drop_increase=2%", /^error wrong-type/],
    ["connection_throttle_drop_increase=2e-2", undefined],
    ["pathStats.sampleRate=0,1", /^error wrong-type/],
    ["nio.numSelectorThreads=0", /^error out-of-range/],
    ["nio.numSelectorThreads=two", /^warning wrong-type/],
    ["intBufferStartingSizeBytes=16", /^error out-of-range/],
    ["intBufferStartingSizeBytes=-1", /^error /],
    ["messageTracker.BufferSize=0", /^error setting-fatal/],
    ["pathStats.slotCapacity=0", /^error setting-fatal/],
    ["connection_throttle_tokens=-1", /^error setting-fatal/],
    ["maxResponseCacheSize=-100", /^error setting-fatal/],
    ["maxResponseCacheSize=-1", undefined],
    ["commitProcessor.maxCommitBatchSize=0", /^error setting-fatal/],
    [`${prometheus}\nmetricsProvider.httpPort=7000/tcp`, /^error wrong-type/],
    ["snapCount=many", /^warning wrong-type/],
    ["snapshotSizeFactor=half", /^warning wrong-type/],
  ])("%s", (line, expected) => expectOnly({ "zoo.cfg": `${zooCfg()}${line}\n`, myid: "1\n" }, expected));

  test("a standalone server doesn't read `cnxTimeout`", () =>
    expectOnly({ "zoo.cfg": `${basicSettings}cnxTimeout=5s\n` }, /^warning wrong-type/));
});
