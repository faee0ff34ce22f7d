// Effects of ZooKeeper options on clients, on the data and on a running ensemble.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";
import { planBetween, stepsBetween } from "../../../../helpers/plan.ts";

const ensemble = (
  release: string,
  settings = "",
): string => `cluster c { os = debian12  packaging = tarball  versions { zookeeper = ${release} } }
node m[1..3] at 10.0.0.[1..3]
node o1 at 10.0.0.9
ensemble main on m[1..3] { observers = o1  ${settings} }
`;

const netty = "serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory";
const optimized = "watchManagerName = org.apache.zookeeper.server.watch.WatchManagerOptimized";

/** Each row has a version, settings, and the expected message, if any. */
test.each([
  // Votes
  ["3.8.4", "weight.1 = 2", "`weight.1` requires `group.N`"],
  ["3.4.14", "weight.1 = 2", "weights apply only within groups"],
  ["3.8.4", 'group.1 = "1:2:3"'],
  ["3.8.4", 'group.1 = "1:2:3"  weight.1 = 2', "ensemble main has a majority only while m1 is up"],
  ["3.8.4", 'group.1 = "1:2"  group.2 = "3"', "ensemble main has a majority only while m1, m2 and m3 are up"],
  ["3.8.4", 'group.1 = "1:2:3:4"', "group.1 contains 4, but o1 is an observer"],
  ["3.8.4", 'group.1 = "1:2:3:4"  weight.4 = 0'],
  ["3.8.4", 'group.1 = "1:2"  oraclePath = "/o"', "with `oraclePath`, all votes have the same weight"],
  // Data
  ["3.8.4", "closeSessionTxn.enabled = false", "writes a transaction log that servers can't read"],
  ["3.8.4", "closeSessionTxn.enabled = false  digest.enabled = false"],
  ["3.8.4", "forceSync = no", "can lose acknowledged writes"],
  ["3.8.4", "snapshot.trust.empty = true", "start with incomplete data"],
  ["3.5.6", "snapshot.trust.empty = true", "deletes the data of a server without a snapshot"],
  ["3.8.4", "emulate353TTLNodes = true", "TTL nodes are disabled unless `extendedTypesEnabled = true`"],
  ["3.8.4", "emulate353TTLNodes = true  extendedTypesEnabled = true"],
  ["3.8.4", "emulate353TTLNodes = true  extendedTypesEnabled = true  ids = { m3: 128 }", "mistake ephemeral nodes"],
  ["3.8.4", "autopurge.snapRetainCount = 5  autopurge.purgeInterval = 0", "nothing is purged"],
  ["3.8.4", "autopurge.snapRetainCount = 5"],
  ["3.8.4", "commitLogCount = 499", "the server keeps at least 500 requests"],
  ["3.8.4", "commitLogCount = 1000"],
  ["3.8.4", "snapshotSizeFactor = 1.5", "the server uses 0.33"],
  ["3.8.4", "snapshotSizeFactor = 1"],
  ["3.8.4", 'jvm { options = ["-XX:MaxRAMPercentage=75"] }', "-Xmx1000m from the start script takes precedence"],
  ["3.4.14", 'jvm { options = ["-XX:MaxRAMPercentage=75"] }'],
  ["3.8.4", 'jvm { options = ["-XX:InitialRAMPercentage=5"] }'],
  // Clients
  ["3.8.4", "jute.maxbuffer = 1GB", "must be between 1B and 1073741823B"],
  ["3.9.3", "jute.maxbuffer = 1GB"],
  ["3.8.4", "localSessionsEnabled = true", "prevents clients from creating ephemeral nodes"],
  ["3.8.4", "localSessionsEnabled = true  localSessionsUpgradingEnabled = true"],
  ["3.8.4", "localSessionsUpgradingEnabled = true", "local sessions are disabled unless `localSessionsEnabled = true`"],
  ["3.5.10", `maxClientCnxns = 100  ${netty}`, "ignores it before 3.6.0"],
  ["3.6.0", `maxClientCnxns = 100  ${netty}`],
  ["3.8.4", `nio.numWorkerThreads = 4  ${netty}`, "`NettyServerCnxnFactory` ignores it"],
  ["3.8.4", "nio.numWorkerThreads = 4"],
  ["3.8.4", "connection_throttle_fill_count = 5", "throttled only if `connection_throttle_tokens` is set"],
  ["3.8.4", "connection_throttle_fill_count = 5  connection_throttle_tokens = 9"],
  ["3.8.4", "connection_throttle_local_session_weight = 5", "requires `connection_throttle_weight_enabled = true`"],
  ["3.8.4", "request_throttle_stall_time = 5ms", "throttled only if `request_throttle_max_requests` is set"],
  ["3.8.4", "largeRequestMaxBytes = 1MB", "no request is treated as large without `largeRequestThreshold`"],
  // Other options that only work together
  ["3.8.4", "observerMaster.sizeLimit = 1MB", "observers connect to followers only if `observerMasterPort` is set"],
  ["3.8.4", "observerMaster.sizeLimit = 1MB  observerMasterPort = 2191"],
  ["3.8.4", "multiAddress.reachabilityCheckEnabled = false", "it requires `multiAddress.enabled = true`"],
  ["3.6.0", "multiAddress.reachabilityCheckEnabled = false"],
  ["3.4.11", 'dataLogDir = "/srv/log"', "is swapped with `dataDir` in this version"],
  ["3.4.12", 'dataLogDir = "/srv/log"'],
  ["3.8.4", "maxWriteQueuePollTime = 5ms", "writes are delayed only if `flushDelay` is set"],
  ["3.8.4", "watcherCleanThreshold = 5", "only `WatchManagerOptimized` uses it"],
  ["3.8.4", `watcherCleanThreshold = 5  ${optimized}`],
  // Values with which the server exits or rejects all clients
  ["3.8.4", 'dataDir = "file:///srv/zk"', "expected an absolute path, not a URL"],
  ["3.9.6", 'prefix = "/opt/apache-zookeeper-3.9.5-bin"', "is named after 3.9.5"],
  ["3.8.4", "connection_throttle_fill_time = 0  connection_throttle_tokens = 9", "must be between 1 and"],
  ["3.8.4", "intBufferStartingSizeBytes = 16B", "must be between 32B and"],
  ["3.8.4", "nio.numSelectorThreads = 0", "must be between 1 and"],
  ["3.8.4", "znode.container.checkIntervalMs = 0", "must be between 1ms and"],
])("%s with %s: %s", (release, settings, message?: string) => {
  const effects = specificDiagnosticsOf(ensemble(release, settings)).filter(
    ({ code }) => code.code !== "default-recommended",
  );
  const messages = effects.map((diagnostic) => inWords(diagnostic).message);
  expect(messages).toEqual(message === undefined ? [] : [expect.stringContaining(message)]);
});

test("with two groups, both are required for a quorum", () => {
  const text = `cluster c\nnode m[1..6] at 10.0.0.[1..6]\nensemble main on m* { group.1 = "1:2:3"  group.2 = "4:5:6" }\n`;
  expect(specificDiagnosticsOf(text).map((diagnostic) => inWords(diagnostic).message)).toEqual([
    "ensemble main requires a majority in both of its groups",
  ]);
});

/** Each row has the version and settings before and after a change, and the required manual action. */
test.each([
  [["3.8.4", "closeSessionTxn.enabled = false"], ["3.8.4"], "roll out `digest.enabled = false` first"],
  [["3.8.4"], ["3.8.4", "closeSessionTxn.enabled = false"], undefined],
  [["3.8.4", "extendedTypesEnabled = true"], ["3.8.4"], "the next leader deletes all TTL nodes"],
  [["3.8.4"], ["3.8.4", "extendedTypesEnabled = true"], undefined],
  [["3.4.14"], ["3.5.5"], "choose 3.5.10 or newer"],
  [["3.4.14"], ["3.6.3"], "in which case 3.6.3 starts only with `snapshot.trust.empty = true`"],
  [["3.4.14"], ["3.6.3", "snapshot.trust.empty = true"], undefined],
  [["3.4.14"], ["3.6.4"], undefined],
  [["3.5.7"], ["3.6.0"], "choose 3.6.1 or newer"],
  [["3.5.7"], ["3.6.0", "multiAddress.reachabilityCheckEnabled = false"], undefined],
  [["3.5.7"], ["3.6.1"], undefined],
] as const)("from %j to %j: %s", ([before, old], [after, now], problem) => {
  const decisions = stepsBetween(ensemble(before, old), ensemble(after, now))
    .split("\n")
    .filter((line) => line.startsWith("- "));
  expect(decisions).toEqual(problem === undefined ? [] : [expect.stringContaining(problem)]);
});

test("servers of 3.4.5 stop before newer ones start", () => {
  expect(stepsBetween(ensemble("3.4.5"), ensemble("3.8.4"))).toContain("(a few seconds of downtime)");
  expect(stepsBetween(ensemble("3.4.6"), ensemble("3.8.4"))).not.toContain("downtime");
});

test.each([
  ["leaderServes = no", "not currently serving requests"],
  ["readonlymode.enabled = true", "Mode: read-only"],
  ["tickTime = 3s", "between 2 and 20 ticks"],
  ['clientPortAddress = "0.0.0.0"', "`mesosc client-config` prints"],
  ["datadir.autocreate = false", "create `version-2`"],
  ["db.autocreate = false", "an empty file named `initialize`"],
  ["serializeLastProcessedZxid.enabled = false", "`snapshot` and `restore`"],
  ["enforceQuota = true", "QuotaExceededException"],
  ["throttled_op_wait_time = 5s", "ThrottledOpException"],
  ["multiAddress.enabled = true", "TCP port 7"],
])("%s requires action outside the cluster file", (settings, text) => {
  const { outside } = planBetween(ensemble("3.9.4"), ensemble("3.9.4", settings));
  expect(outside.map((each) => each.text)).toEqual([expect.stringContaining(text)]);
});

test.each([
  ['clientPortAddress = "192.168.0.7"', "192.168.0.7:2181"],
  ['clientPortAddress = "0.0.0.0"', "10.0.0.1:2181"],
  // A router may translate the address of the node.
  ['clientPortAddress = "192.168.0.7"  quorumListenOnAllIPs = true', "10.0.0.1:2181"],
])("clients of a server with %s use %s", async (settings, address) => {
  const input = ensemble("3.8.4", `on m1 { ${settings} }`);
  const { results } = await mesosc(["client-config", "-", "--for", "plain"], { input });
  expect(results).toBe(`${address},10.0.0.2:2181,10.0.0.3:2181\n`);
});

test("client configurations include a larger buffer", async () => {
  const input = ensemble("3.8.4", "jute.maxbuffer = 16MB");
  const { messages } = await mesosc(["client-config", "-", "main/", "--for", "kafka"], { input });
  expect(messages).toBe("# Java clients need `-Djute.maxbuffer=16777216` to match the servers of main\n");
});

test.each(["hadoop", "hbase", "kafka", "nifi", "pulsar", "solr", "zkcli"])(
  "%s gets the servers' buffer size",
  async (program) => {
    const settingsWith = async (settings: string): Promise<string> =>
      (await mesosc(["client-config", "-", "--for", program], { input: ensemble("3.8.4", settings) })).results;
    expect(await settingsWith("jute.maxbuffer = 16MB")).toContain(
      `${program === "nifi" ? "\nnifi.zookeeper." : " -D"}jute.maxbuffer=16777216`,
    );
    expect(await settingsWith("")).not.toContain("jute.maxbuffer");
  },
);

test("TLS clients use the address of the TLS port", async () => {
  const tls = `secureClientPort = 2281  ${netty}  ssl.keyStore.location = "/k.jks"  ssl.trustStore.location = "/t.jks"`;
  const input = ensemble("3.8.4", `${tls}  on m1 { secureClientPortAddress = "192.168.0.7" }`);
  const { results } = await mesosc(["client-config", "-", "--for", "plain", "--tls"], { input });
  expect(results).toBe("192.168.0.7:2281,10.0.0.2:2281,10.0.0.3:2281\n");
});

test.each([
  ["3.4.11", "3.4.12", 'dataLogDir = "/srv/log"', "3.4.11, which swaps the two directories"],
  ["3.4.14", "3.5.10", "", "needs more than 1000 MB"],
  ["3.5.4", "3.5.5", "", "`-bin.tar.gz`"],
  ["3.5.10", "3.6.4", netty, "`maxClientCnxns`"],
  ["3.8.3", "3.8.4", "", "`NoAuth`"],
  ["3.8.3", "3.9.2", "", "`NoAuth`"],
])("an upgrade from %s to %s with %j reports once: %s", (before, after, settings, text) => {
  const { outside } = planBetween(ensemble(before, settings), ensemble(after, settings));
  expect(outside.filter((each) => each.text.includes(text))).toHaveLength(1);
});

test("Mesos is incompatible with the ZooKeeper of Ubuntu 24.04", () => {
  const text = `cluster c { os = ubuntu24.04  versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
masters on m*
`;
  const messages = specificDiagnosticsOf(text).map((diagnostic) => inWords(diagnostic).message);
  expect(messages).toContainEqual(expect.stringContaining("Mesos master 1.11.0 is incompatible with ZooKeeper 3.9.1"));
});
