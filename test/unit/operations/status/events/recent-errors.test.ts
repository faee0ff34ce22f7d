// The errors that `status --ssh` finds in the recent log of a service. Real daemons have logged these lines.
import { expect, test } from "vitest";
import { entriesIn } from "../../../../../src/operations/logs/log-entries.ts";
import { parseReport, type HostReport } from "../../../../../src/operations/status/events/host-report.ts";
import { findRecentError, type LogContext } from "../../../../../src/operations/status/events/recent-errors.ts";
import type { Disruption } from "../../../../../src/operations/status/events/runs.ts";
import { servicesOf } from "../../../../../src/operations/status/probe/service.ts";
import type { ServiceStatus } from "../../../../../src/operations/status/status.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";

const now = Date.parse("2027-01-02T15:00:00Z") / 1000;
const cluster = analysisOf(`cluster c { os = debian12  versions { mesos = 1.11.0  chronos = 3.0.2 } }
node m at 10.0.0.1
ensemble main on m
masters on m
agents on m
framework chronos on m { zk_path = "/chronos" }`);

/** The daemon's time zone is 5:30 hours ahead of UTC. */
function at(secondsAgo: number): string {
  return new Date(1000 * (now + 19_800 - secondsAgo)).toISOString().slice(0, 19).replace("T", " ");
}

/** An entry each second, in which `#` counts up. */
function repeated(count: number, entry: string, secondsAgo = 0): readonly string[] {
  return Array.from({ length: count }, (_, index) =>
    `${at(secondsAgo + count - index)},123 [Thread-#] ${entry}`.replaceAll("#", String(100 + index)).split("\n"),
  ).flat();
}

interface Options extends Partial<LogContext> {
  readonly name?: string;
  readonly disruptions?: readonly Disruption[];
}

function loggedIn(lines: readonly string[], { name = "zookeeper", disruptions = [], ...logContext }: Options = {}) {
  const service = servicesOf(cluster.checked ?? expect.unreachable()).find(({ desired }) => desired.name === name);
  const facts = [`written ${now}`, ...lines.map((line) => `recent ${line}`)].map((line) => `report ${name} ${line}`);
  const report = parseReport([...facts, `now ${now}`].join("\n")) as HostReport;
  const usual = {
    isWorking: true,
    isUnregistered: false,
    hasFailingPeer: false,
    hasStrugglingPeer: false,
    leadsFailedPeers: false,
    uptimeSeconds: 7200,
    observed: {},
  };
  return findRecentError(
    { service } as ServiceStatus,
    report,
    { disruptions, foundations: [] },
    { ...usual, ...logContext },
  )?.logged;
}

const fsync =
  "WARN  FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took 4#ms which will adversely effect operation latency.";
const tooMany = "WARN  NettyServerCnxnFactory: Too many connections from /10.0.0.9 - max is 60";
const handshake = "ERROR NettyServerCnxnFactory: Unsuccessful handshake with session 0x0";
const unknown = "WARN  Widget: session 0x1a#f has lost 10.0.0.#";
const reset = "WARN  NIOServerCnxn: Close of session 0x#\njava.net.SocketException: Connection reset";
const following = "WARN  Learner: Exception when following the leader";
const unreachable = "WARN  QuorumCnxManager: Cannot open channel to 3 at election address z3/10.0.0.3:3888";
const timedOut = `${unreachable}\njava.net.SocketTimeoutException: Connect timed out`;
const saslFailure = "ERROR SaslQuorumAuthServer: Failed to authenticate using SASL";
const emptyConnections = [
  `${saslFailure}\njava.io.EOFException`,
  "ERROR LearnerHandler: Server failed to authenticate quorum learner, addr: /10.0.0.2:57#, closing connection\njavax.security.sasl.SaslException: Failed to authenticate using SASL: null",
  "ERROR Leader: Exception while connecting to quorum learner\njavax.security.sasl.SaslException: Authentication failure: Failed to authenticate using SASL: null",
].flatMap((entry) => repeated(20, entry));
const election = [
  `${following}\njava.io.EOFException`,
  "WARN  QuorumPeer: PeerState set to LOOKING",
  `${unreachable}\njava.net.ConnectException: Connection refused`,
  "WARN  Learner: Unexpected exception, tries=0, remaining init limit=20000, connecting to z2/10.0.0.2:2888",
].flatMap((entry) => repeated(4, entry));

test.each<[string, readonly string[], string]>([
  ["a slow disk, even once", repeated(1, fsync), "took more than a second"],
  [
    "a connection limit, not its failed handshakes",
    [...repeated(20, handshake), ...repeated(19, tooMany)],
    "maxClientCnxns",
  ],
  [
    "the exception below a message",
    repeated(2, "WARN  NettyServerCnxn: Closing connection\njava.io.IOException: Len error 2000#"),
    "jute.maxbuffer",
  ],
  [
    "a cause that only the stack frames show",
    repeated(
      3,
      `${following}\njava.net.SocketTimeoutException: Read timed out\n\tat org.apache.zookeeper.server.quorum.Learner.syncWithLeader(Learner.java:600)`,
    ),
    "initLimit",
  ],
  [
    "a known message among more unknown ones",
    [...repeated(50, unknown), ...repeated(2, fsync)],
    "took more than a second",
  ],
  ["current errors before earlier ones", [...repeated(50, fsync, 120), ...repeated(3, tooMany)], "maxClientCnxns"],
  [
    "an unknown message that continues before a past cause",
    [...repeated(50, fsync, 180), ...repeated(3, unknown)],
    "unknown",
  ],
  ["a client that keeps failing its handshake", repeated(30, handshake), "without TLS"],
  [
    "a peer's incorrect password among the connection tests of preflight",
    [
      ...repeated(
        3,
        `${saslFailure}\njavax.security.sasl.SaslException: DIGEST-MD5: digest response format violation. Mismatched response.`,
      ),
      ...emptyConnections,
    ],
    "incorrect",
  ],
  ["a blocked election port", repeated(3, timedOut), "firewall"],
  ["an uncaught error", ['Exception in thread "A" java.lang.OutOfMemoryError: Java heap space'], "heap size"],
  ["no group for any NullPointerException", repeated(3, "ERROR A: Failed\njava.lang.NullPointerException"), "unknown"],
])("a healthy server shows %s", (_, lines, cause) => {
  expect(loggedIn(lines)?.cause).toContain(cause);
});

test("entries that differ only in numbers and IDs are counted together, even if they are unknown", () => {
  expect(loggedIn([...repeated(70, unknown, 5), `${at(0)},000 [main] INFO  A: ERROR is only a word here`])).toEqual({
    line: "WARN Widget: session 0x1a169f has lost 10.0.0.169",
    exception: null,
    count: 70,
    minutes: 2,
    ageSeconds: 6,
    cause: "unknown",
    remedy: null,
    isPast: false,
  });
});

const run = { from: now - 60, ended: now, until: now + 90, services: undefined };

test.each<[string, readonly string[], Options?]>([
  ["clients that come and go", repeated(200, reset)],
  ["an election", election],
  ["the probes of status", repeated(5, handshake)],
  ["the connection tests of preflight", emptyConnections],
  ["a stray warning", repeated(2, unknown)],
  ["old errors", [...repeated(9, fsync, 400), `${at(0)},000 [main] INFO  A: now`]],
  ["the errors of an earlier process", repeated(9, fsync, 100), { uptimeSeconds: 90 }],
  ["the warnings of its start", repeated(9, unknown), { uptimeSeconds: 30 }],
  ["the consequences of a rollout", repeated(9, timedOut), { disruptions: [run] }],
  ["the consequences of a dead peer", repeated(9, timedOut), { hasFailingPeer: true }],
])("a healthy server shows nothing for %s", (_, lines, options) => {
  expect(loggedIn(lines, options)).toBeUndefined();
});

test.each([
  [[30], false],
  [[90], true],
  [[182, 181, 180], true],
  [[290, 181, 180], true],
  [[280, 180, 80], false],
])("the entries of %j seconds ago are past: %s", (ages, isPast) => {
  const logged = loggedIn(ages.flatMap((age) => repeated(1, fsync, age)));
  expect([logged?.isPast, logged?.remedy === null]).toEqual([isPast, isPast]);
});

test("the leader shows why it has dropped a follower, but only if that follower is still running", () => {
  const lines = repeated(
    1,
    "ERROR LearnerHandler: Unexpected exception in LearnerHandler: \njava.net.SocketTimeoutException: Read timed out",
  );
  expect(loggedIn(lines, { hasFailingPeer: true, hasStrugglingPeer: true })?.cause).toContain("initLimit");
  expect(loggedIn(lines, { hasFailingPeer: true })).toBeUndefined();
});

test("an unhealthy server shows even a single unknown entry", () => {
  expect(loggedIn(repeated(1, unknown), { isWorking: false })).toMatchObject({ count: 1, cause: "unknown" });
});

test("Mesos' everyday warnings don't count, but its errors do", () => {
  const glog = (start: string) =>
    [1, 2, 3].map((each) => `${start} 14:59:5${each}.1   7 a.cpp:1] Widget ${each} is odd`);
  const name = "mesos-master";
  expect(
    [glog("W20270102"), glog("E20270102"), glog("E0102")].map((lines) => loggedIn(lines, { name })?.count),
  ).toEqual([undefined, 3, 3]);
});

test("a Chronos that has failed to register shows that", () => {
  const line = `[${at(9)},123] ERROR Listener (org.apache.mesos.chronos.scheduler.jobs.JobScheduler$$anon$1@1) threw an exception`;
  expect(loggedIn([line], { name: "chronos", uptimeSeconds: 20 })?.remedy).toContain("mesosc restart chronos");
  const earlier = [line.replace(at(9), at(200))];
  expect(loggedIn(earlier, { name: "chronos", isUnregistered: true })?.isPast).toBe(false);
  expect(loggedIn(earlier, { name: "chronos" })?.isPast).toBe(true);
});

test.each([
  `${at(7)},123 [myid:1] - WARN  [SyncThread:1:FileTxnLog@408] - slow`,
  `${at(7)},123 - WARN  [QuorumPeer[myid=1]/0.0.0.0:2181:Follower@89] - slow`,
  `[${at(7)},123] WARN slow`,
  `${at(7).replace(" ", "T")},123 [main] WARN  slow`,
])("the layout of %s is read", (line) => {
  expect(entriesIn([line], now)).toMatchObject([{ time: now - 7, message: "WARN slow" }]);
});
