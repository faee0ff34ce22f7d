// What `status --ssh` concludes from the hosts' reports. The lines are those that booted hosts have printed.
import { Ajv } from "ajv";
import { expect, test } from "vitest";
import { plain } from "../../../../../src/compiler/diagnostics/palette.ts";
import { fetchReports } from "../../../../../src/operations/ssh/host-reports.ts";
import { explainStatus } from "../../../../../src/operations/status/causes/explain-status.ts";
import type { Sessions } from "../../../../../src/operations/ssh/sessions.ts";
import { ownProblems, roleProblems } from "../../../../../src/operations/status/problems/find-problems.ts";
import { printHistory } from "../../../../../src/operations/status/output/print-diagnoses.ts";
import { printStatus } from "../../../../../src/operations/status/output/print-status.ts";
import { emptyProbeResult, type ProbeResult } from "../../../../../src/operations/status/probe/probe-result.ts";
import { servicesOf } from "../../../../../src/operations/status/probe/service.ts";
import { statusJson } from "../../../../../src/operations/status/output/status-json.ts";
import type { ServiceStatus } from "../../../../../src/operations/status/status.ts";
import type { ServiceRecord } from "../../../../../src/compiler/record/record.ts";
import schema from "../../../../../src/operations/status/status.schema.generated.json" with { type: "json" };
import { analysisOf } from "../../../../helpers/analyze.ts";
import { unwrapped } from "../../../../helpers/status-output.ts";

const now = Math.floor(Date.now() / 1000);
type Host = readonly [state: ProbeResult["state"], ...lines: readonly string[]];

const fact = (text: string): string => `report zookeeper ${text}`;
const ended = (secondsAgo: number, how: string): string => fact(`ended ${now - secondsAgo} ${how}`);
const healthy: Host = ["working", fact("uptime 7200")];
const waiting = (...peers: readonly string[]): Host => [
  "starting",
  ...peers.map((each) => fact(`unreached ${each} 3888`)),
];
const crashed = (error: string, how = "status 1"): Host => ["down", ended(20, how), fact(`crash-error 1 ${error}`)];
const withoutData: Host = ["down", ended(20, "status 1"), fact("data lost /var/lib/zookeeper/version-2")];

const statusOf = (...hosts: readonly Host[]) => statusWith(() => ({}), hosts);

/** `inFiles` returns what the files of z1 add to its status. */
async function statusWith(
  inFiles: (desired: ServiceRecord) => Partial<ServiceStatus>,
  hosts: readonly Host[],
  ensemble = "node z[1..3] at 10.0.0.[1..3]\nensemble main on z*",
) {
  const cluster = analysisOf(`cluster c { os = debian12 }\n${ensemble}`).checked ?? expect.unreachable();
  const services = servicesOf(cluster).map((service, index) => {
    const probe = { ...emptyProbeResult, state: hosts[index]?.[0] ?? "working", leads: index === 2 };
    return {
      service,
      probe,
      record: service.desired,
      notKnown: [],
      changes: [],
      next: [],
      ...(index === 0 && inFiles(service.desired)),
    };
  });
  const run: Sessions["run"] = ({ name }) => {
    const [, ...lines] = hosts[Number(name.slice(1)) - 1] ?? healthy;
    const stdout = lines[0]?.startsWith("problem")
      ? lines
      : [fact("log journalctl -u zookeeper"), ...lines, `now ${now}`];
    return Promise.resolve({ kind: "output", status: 0, stdout: Buffer.from(stdout.join("\n")), stderr: "" });
  };
  const request = { reached: new Set(["z1", "z2", "z3"]), hasHistory: true, seconds: 1 };
  const own = services.flatMap((status) => ownProblems(status).map((diagnostic) => ({ status, diagnostic })));
  const { problems, agents } = roleProblems(cluster, services);
  const probed = { cluster, source: "both", services, problems: [...own, ...problems], agents } as const;
  const status = explainStatus(probed, await fetchReports(probed, request, { run } as Sessions), Date.now());
  expect(new Ajv({ strict: false }).validate(schema, statusJson(status))).toBe(true);
  return { status, text: unwrapped(printStatus(status, plain)) };
}

const outOfMemory = crashed("java.lang.OutOfMemoryError: Java heap space", "signal KILL");

const retry =
  "00:30:15,945 [LeaderConnector] WARN  Learner: Unexpected exception, tries=0, connecting to /10.0.0.3:2888";

test.each<[string, Host, string]>([
  ["has crashed", crashed(retry), "unknown"],
  [
    "has no recorded end",
    ["down", fact(`error ${retry}`), fact("error java.net.ConnectException: Connection refused")],
    "unknown",
  ],
  ["is running", ["starting", fact(`error ${retry}`)], "unknown"],
])("a single warning explains no outage: a server that %s", async (_, host, cause) => {
  expect((await statusOf(host)).text).toContain(`cause   ${cause}`);
});

test.each<[ProbeResult["state"], string, boolean]>([
  ["working", "this ZooKeeper server is running", false],
  ["unknown", "one of these", false],
  ["down", "the master can't connect", true],
])("a master that has started before ZooKeeper, which is now %s", async (state, cause, advisesStart) => {
  const time = new Date(1000 * (now - 50)).toISOString().slice(0, 19).replace("T", " ");
  const refused = `${time},317:3(0x7f1a521186c0):ZOO_ERROR@check_events@2985: Socket 10.0.0.1:2181 zk retcode=-4, errno=111(Connection refused): server refused to accept the client`;
  const lines = ["uptime 55", `written ${now}`, `recent ${refused}`].map((line) => `report mesos-master ${line}`);
  const roles = "node z[1..2] at 10.0.0.[1..2]\nensemble main on z1\nmasters on z2 { version = 1.11.0 }";
  const { status } = await statusWith(() => ({}), [[state], ["working", ...lines]], roles);
  const logged = status.services[1]?.diagnosis?.logged;
  expect([logged?.cause, logged?.remedy?.startsWith("Start")]).toEqual([expect.stringContaining(cause), advisesStart]);
});

test("a deployed service isn't new, even if its host has logged no end, and no file starts it", async () => {
  const down: Host = ["down", fact("error java.lang.OutOfMemoryError: Java heap space")];
  const textOf = async (host: Host) => (await statusWith(() => ({ next: undefined }), [host])).text;
  expect(await textOf([...down, fact(`deployed ${now - 9000}`)])).toMatch(/cause .*heap/);
  expect(await textOf(down)).not.toContain("cause");
});

test("a service that a rollout has removed wasn't stopped by hand", async () => {
  const { text } = await statusWith(
    () => ({ next: undefined }),
    [["down", ended(50, "stopped"), "fact ended zookeeper c 0123abcd"]],
  );
  expect(text).not.toMatch(/cause|mesosc start/);
});

test("names the end, the error, the remedy and the log once for servers with one cause", async () => {
  const { text } = await statusOf(outOfMemory, outOfMemory, waiting("z1", "z2"));
  expect(text).toMatch(
    /\nzookeeper on z\[1\.\.2]:\n {2}ended {3}20s ago, killed by SIGKILL\n {2}error {3}java.lang.OutOfMemoryError.*\n {2}cause .*heap.*\n {2}remedy .*jvm { heap.*\n {2}log {5}on z1: journalctl -u zookeeper\n/,
  );
  expect(text).toContain("zookeeper on z3:\n  cause   it has no quorum without z1 and z2\n\n");
  expect(text).toContain("`mesosc apply --set full_restart=zookeeper --allow downtime`");
});

test.each<[string, Host, string]>([
  ["a limit", crashed("java.io.IOException: Unreasonable length = 3000278"), "jute.maxbuffer"],
  ["the OOM killer, for systemd", ["down", ended(5, "oom")], "ran out of memory"],
  ["the OOM killer, for the kernel", ["down", ended(5, "signal KILL"), `oom ${now - 6}`], "ran out of memory"],
  ["a signal without that evidence", ["down", ended(5, "signal KILL"), `oom ${now - 600}`], "cause   unknown"],
  ["a full disk", ["down", ended(5, "status 1"), fact("disk full /my data")], "Free space on /my data"],
  ["a read-only disk", ["down", fact("disk read-only /")], "/ is read-only"],
  ["a missing mount", ["down", fact("data unmounted /data")], "Mount /data"],
  ["a taken port", ["down", fact("intruder port 2181 is held by PID 7 (nc)")], "held by PID 7 (nc)"],
  ["a missing Java", crashed("zkServer.sh: line 193: /usr/bin/java: No such file or directory"), "Java"],
  ["a missing library", crashed("java.lang.NoClassDefFoundError: org/apache/jute/Record"), "Reinstall"],
  ["a manual stop", ["down", ended(900, "status 1"), ended(60, "stopped")], "1m ago, stopped\n"],
  ["an unknown error", crashed("ERROR something new"), "error   ERROR something new\n  cause   unknown"],
  ["a power failure", ["down", ended(900, "started")], "nothing has recorded its end"],
])("doesn't advise a restore or a resync for %s", async (_, host, expected) => {
  const { text } = await statusOf(host, host, host);
  expect(text).toContain(expected);
  expect(text).not.toMatch(/restore|resync/);
});

test("advises a resync for a minority without data, and a restore only for a majority", async () => {
  const { text } = await statusOf(withoutData, healthy, healthy);
  expect(text).toContain("`mesosc apply --set resync=z1:zookeeper`");
  expect(text).not.toContain("restore");
  expect((await statusOf(withoutData, withoutData, waiting("z1", "z2"))).text).toContain("run `mesosc restore`");
});

test("blames the network only if the unreachable peers are running", async () => {
  const { text } = await statusOf(waiting("z2", "z3"), healthy, healthy);
  expect(text).toContain("the network: it can't connect to port 3888 of z2 and z3, which are running");
});

test.each([
  ["an observer has no vote", "observers = [z1]"],
  ["weights count", 'group.1 = "1:2:3:4:5"  weight.2 = 2  weight.4 = 2'],
])("in the quorum that a starting server needs, %s", async (_, settings) => {
  const ensemble = `node z[1..5] at 10.0.0.[1..5]\n# mesosc: allow ensemble-even a test\nensemble main on z* { ${settings} }`;
  const { text } = await statusWith(() => ({}), [waiting("z2", "z4")], ensemble);
  expect(text).toContain("the network: it can't connect to port 3888 of z2 and z4");
});

test("shows the uptime and the recent crashes of healthy services", async () => {
  const recovered = (secondsAgo: number): Host => ["working", fact("uptime 30"), ended(secondsAgo, "signal KILL")];
  const { text, status } = await statusOf(recovered(40), recovered(2 * 86_400), healthy);
  expect(text).toMatch(/^ok: [^]*up 30s +in sync[^]*zookeeper on z1, past crash, healthy again:\n {2}ended {3}40s ago/);
  expect(status.problems).toEqual([]);
});

test("a blocked port outranks the logged failure to connect to it", async () => {
  const log = [
    "WARN Learner: Exception when following the leader",
    "java.io.IOException: Failed connect to /10.0.0.3:2888",
    "at org.apache.zookeeper.server.quorum.Learner.connectToLeader(Learner.java:354)",
  ].map((line) => fact(`recent ${line}`));
  const { text } = await statusOf(["starting", fact("unreached z3 2888"), fact(`written ${now}`), ...log]);
  expect(text).toContain("the network: it can't connect to port 2888 of z3");
});

test("blames the network if only the leader is unreachable", async () => {
  expect((await statusOf(["starting", fact("unreached z3 2888")])).text).toContain("can't connect to port 2888 of z3");
});

test("names a copy of another server's disk, and doesn't blame the original", async () => {
  const host: Host = ["down", fact(`deployed ${now - 600}`)];
  const { text } = await statusWith((desired) => ({ record: { ...desired, id: 2 }, drifted: [] }), [host]);
  expect(text).toMatch(/it has the ID 2 of z2, so its disk is probably a copy[^]*Leave z2 as it is/);
});

test("names a wrong `myid`, unless the cluster file has changed the ID", async () => {
  const host = crashed("ERROR QuorumCnxManager: Exception while listening to address /10.0.0.2:3888");
  const textWith = async (...drifted: string[]): Promise<string> =>
    (await statusWith((desired) => ({ record: { ...desired, id: 2 }, drifted }), [host])).text;
  expect(await textWith("/etc/myid")).toMatch(/cause +\/etc\/myid has the ID 2, not 1\n +remedy +Run `mesosc apply`/);
  expect(await textWith()).not.toContain("has the ID");
});

test.each<[string, Host]>([
  ["a crash", crashed("Unrecognized VM option 'X'")],
  ["a stop", ["down", ended(5, "stopped")]],
])("advises correcting drift first after %s", async (_, host) => {
  const { text } = await statusWith(() => ({ drifted: ["/etc/a"] }), [host]);
  expect(text).toContain("remedy  Run `mesosc apply` to undo the changes to /etc/a.");
});

test.each<[Host, string]>([
  [outOfMemory, "mesosc apply --set full_restart=zookeeper --allow downtime"],
  [waiting("z1"), "mesosc apply --set full_restart=zookeeper"],
])("corrects drift with a full restart if no server is healthy (%#)", async (second, command) => {
  const { text } = await statusWith(() => ({ drifted: ["/etc/a"] }), [outOfMemory, second, waiting("z1")]);
  expect(text).toContain(`remedy  Run \`${command}\` to undo the changes to /etc/a.`);
});

test("prefers the error of the running process to an earlier crash", async () => {
  const [, ...earlier] = crashed("chown: Read-only file system");
  const { text } = await statusOf(["unknown", fact("uptime 15"), ...earlier, fact("error Too many open files")]);
  expect(text).toContain("limit of open files");
  expect(text).not.toMatch(/read-only|ended/i);
});

test.each<[string, Host]>([
  ["a routine message", ["starting", fact("error ERROR Unexpected exception in LearnerHandler: ")]],
  ["an error before a SIGKILL", crashed("WARN Too many connections from /10.0.0.9 - max is 60", "signal KILL")],
])("doesn't take %s for the cause", async (_, host) => {
  const { text } = await statusOf(host);
  expect(text).toContain("cause   unknown");
  expect(text).not.toContain("mesosc restart");
});

test("has only one remedy for a frozen server, and for corrupt data", async () => {
  const probe = { ...emptyProbeResult, state: "unknown", remedy: "raise `--timeout`" } as const;
  const { text } = await statusWith(() => ({ probe }), [["unknown", fact("suspended 7")]]);
  expect(text).toContain("kill -CONT 7");
  expect(text).not.toContain("--timeout");
  const corrupt = await statusWith(() => ({ hasLoggedCorruption: true }), [crashed("CRC check failed")]);
  expect(corrupt.text).not.toContain("If the data is lost");
});

test("advises no full restart while servers may be healthy", async () => {
  expect((await statusOf(outOfMemory, ["unknown"], ["unknown"])).text).not.toContain("full_restart");
});

test.each<[string, Host, readonly number[], number, boolean]>([
  ["a single crash", outOfMemory, [], 9000, false],
  ["a series of failed starts", crashed("Unrecognized VM option 'X'"), [3600, 1800], 9000, false],
  ["a heap that keeps filling up", outOfMemory, [3600, 1800], 9000, true],
  ["a series that has ended", outOfMemory, [26, 23], 9000, false],
  ["a series before the last rollout", outOfMemory, [3600, 1800], 10, false],
])(
  "a healthy service has a remedy only if it keeps crashing: %s",
  async (_, [, ...last], ages, deployed, continues) => {
    const earlier = ages.map((age) => ended(age, "status 1"));
    const { text, status } = await statusOf(["working", ...earlier, ...last, fact(`deployed ${now - deployed}`)]);
    expect(text).toMatch(continues ? /^warning: .*z1 keeps crashing\n[^]*crashing repeatedly:/ : /^ok: [^]*past crash/);
    expect(text.includes("remedy")).toBe(continues);
    expect(status.services[0]?.diagnosis?.isPast).toBe(!continues);
  },
);

test("leaves a service that a rollout has paused to that rollout", async () => {
  expect((await statusOf(["down", ended(5, "stopped"), fact("paused yes")])).text).not.toContain("mesosc start");
});

test("says that crashes are unknown without root", async () => {
  const { text } = await statusOf(["working", "problem deploy can't manage services."]);
  expect(text).toContain("Crashes and unfinished runs on z1 are unknown: only root");
});

test("keeps log text from controlling the terminal", async () => {
  expect((await statusOf(crashed("ERROR \u001b[2J\r"))).text).not.toMatch(/\p{Cc}(?<!\n)/u);
});

const run = (cluster: string, id: string, result: string, secondsAgo: number, more = {}): string =>
  `history 1 ${cluster} ${id} ${result} ${JSON.stringify({ time: now - secondsAgo, by: "ann@pc", steps: "a step", ...more })}`;

test.each<[readonly string[], RegExp]>([
  [["locked 2026-12-30T13:00:00 ann@pc:7/a/b 30"], /ann@pc:7 holds the lock on z1, .* 30s ago[^]*unlock=true/],
  [["locked 2026-12-30T13:00:00 ann@pc:7/a/b 700"], /The next run takes it over/],
  [["busy the command is still running"], /On z1, the command is still running/],
  [[run("c-0123abcd", "a", "started", 60)], /rollout of .* by ann@pc was interrupted\. `mesosc apply` shows/],
  [[run("c-0123abcd", "a", "paused", 60), run("c-0123abcd", "b", "undone", 9)], /rollout of .* has paused/],
  [[run("c-0123abcd.maintenance", "a", "failed", 60)], /maintenance of .* has failed/],
])("shows what is unfinished: %s", async (lines, expected) => {
  const { text, status } = await statusOf(["working", ...lines]);
  expect(text).toMatch(expected);
  expect(status.problems).toEqual([]);
});

test("merges the hosts' histories, without those of other clusters", async () => {
  const changes = {
    changes: "zookeeper on z[1..3]: tickTime 2000 → 3000\tbackup on z1: keep 2 → 4",
    commit: "41c9e07aa",
  };
  const { status } = await statusOf(
    ["working", run("c-0123abcd", "b", "finished", 60, changes), run("c-2-0123abcd", "x", "failed", 5), "history 1 c"],
    ["working", run("c-0123abcd", "a", "finished", 9000), run("c-0123abcd", "b", "started", 60, changes)],
  );
  expect(status.unfinished).toEqual([]);
  expect(printHistory(status.history ?? [], plain)).toMatch(
    /^TIME .*\n.* ann@pc +- +finished +a step\n.* 41c9e07 +finished +zookeeper on z\[1\.\.3]: tickTime 2000 → 3000\n +backup on z1: keep 2 → 4\n\n$/,
  );
});
test("a stale checkout gets the causes, but no advice that follows from its cluster file", async () => {
  const { status, text } = await statusOf(outOfMemory, healthy, healthy);
  const stale = printStatus({ ...status, isStale: true }, plain);
  expect(text).toContain("mesosc apply");
  expect(stale).toMatch(/cause .*update this checkout/s);
  expect(stale).not.toContain("mesosc apply");
});

/** The facts for entries that the server has logged ten seconds ago. */
const logging = (...lines: readonly string[]): readonly string[] => loggedAt([10], ...lines);

function loggedAt(ages: readonly number[], ...lines: readonly string[]): readonly string[] {
  const entries = ages.flatMap((age) => {
    const time = new Date(1000 * (now - age)).toISOString().slice(0, 19);
    return lines.map((line) => `recent ${/^(WARN|ERROR)/.test(line) ? `${time} ${line}` : line}`);
  });
  return [`written ${now}`, ...entries].map(fact);
}

const noSpace = ["ERROR Severe unrecoverable error", "java.io.IOException: No space left on device"];
const gaveUp =
  "ERROR Learner: Unexpected exception, retries exceeded. tries=4, remaining init limit=19553, connecting to /10.0.0.3:2888";
const retrying = "WARN Learner: Unexpected exception, tries=0, connecting to /10.0.0.3:2888";

test("past errors follow a present fault and its advice, and have no remedy", async () => {
  const { text } = await statusOf([...healthy, ...loggedAt([182, 181, 180], ...noSpace)], outOfMemory);
  const [present, past] = text.split("zookeeper on z1, past errors, no longer logged:\n");
  expect(present).toMatch(/^degraded: [^]*jvm { heap[^]*mesosc start/);
  expect(present).not.toMatch(/z1 logs|being logged|No space/);
  expect(past).toMatch(/No space left[^]*last 3m ago/);
  expect(past).not.toContain("remedy");
});

test.each<[string, readonly string[]]>([
  ["an error that has stopped", [fact("uptime 7200"), ...loggedAt([180], ...noSpace)]],
  ["an old error of its run", [fact("uptime 7200"), fact(`error ${noSpace[1]}`)]],
  ["a warning of its start", [fact("uptime 30"), fact(`error ${retrying}`), ...loggedAt([25], retrying)]],
  ["the retries of its start", [fact("uptime 100"), ...loggedAt([97, 96, 95], retrying)]],
  ["an error of its start", [fact("uptime 100"), fact(`error ${gaveUp}`), ...loggedAt([95], gaveUp)]],
  ["a crash long before its start", [fact("uptime 30"), ended(9000, "oom")]],
])("an outage isn't blamed on %s", async (_, lines) => {
  const { status, text } = await statusOf(["unknown", ...lines]);
  expect(status.services[0]?.diagnosis).toMatchObject({ cause: "unknown", error: null, ended: null });
  expect(text).not.toMatch(/Open the port|Free /);
});

test.each<[string, readonly string[], string]>([
  ["retries that continue", loggedAt([45, 25, 5], retrying), "peer port"],
  ["an exhausted heap", [fact("error java.lang.OutOfMemoryError: Java heap space")], "heap size"],
])("an outage is blamed on %s", async (_, lines, cause) => {
  const { status } = await statusOf(["starting", fact("uptime 200"), ...lines]);
  expect(status.services[0]?.diagnosis?.cause).toContain(cause);
});

const readTimeout = "java.net.SocketTimeoutException: Read timed out";

test.each([
  [
    "a name that doesn't resolve",
    ["WARN Cannot open channel to 2 at election address z2:3888", "java.net.UnknownHostException: z2"],
    "hostname doesn't resolve",
  ],
  [
    "a timeout",
    ["WARN Exception when following the leader", readTimeout, "at org.apache.Follower.followLeader(F.java:1)"],
    "the network",
  ],
])("a server that can't reach its peers has logged %s", async (_, lines, cause) => {
  const { status } = await statusOf([...waiting("z2", "z3"), ...logging(...lines)]);
  expect(status.services[0]?.diagnosis?.cause).toContain(cause);
});

test("the leader's timeout only counts if the follower's own host doesn't show a cause", async () => {
  const leader: Host = [...healthy, ...logging("ERROR Unexpected exception in LearnerHandler: ", readTimeout)];
  expect((await statusOf(waiting(), healthy, leader)).text).toMatch(/z3, running, but logging[^]*initLimit[^]*on z1:/);
  expect((await statusOf(waiting("z2", "z3"), healthy, leader)).text).not.toContain("initLimit");
});

test("corrupt data is shown with the error that names the damage", async () => {
  const epoch = "java.io.IOException: The current epoch, 1, is older than the last zxid, 8589934592";
  const errors = ["WARN odd", "ERROR Unable to load database on disk", epoch].map((line) =>
    fact(`crash-error 1 ${line}`),
  );
  const { status } = await statusWith(
    () => ({ hasLoggedCorruption: true }),
    [["down", ended(20, "status 1"), ...errors]],
  );
  expect(status.services[0]?.diagnosis).toMatchObject({
    error: epoch,
    cause: expect.stringContaining("currentEpoch") as string,
  });
});

const following = "WARN Learner: Exception when following the leader";

test.each([
  "Leaders epoch, 1 is less than accepted epoch, 8",
  "Proposed leader epoch 1 is less than our accepted epoch 8",
])("a later epoch doesn't show which side has the data: %s", async (message) => {
  const { status } = await statusOf(["starting", ...logging(following, `java.io.IOException: ${message}`)]);
  const { cause, remedy } = status.services[0]?.diagnosis ?? {};
  expect(cause).toMatch(/^this server has accepted a later epoch/);
  expect(remedy).toMatch(/compare their data first: `mesosc restore --dry-run`/);
});

test.each<[Host, RegExp]>([
  [healthy, /^the connection between this server and the leader/],
  [waiting(), /^the follower connected to the leader, but the leader didn't/],
  [["unknown"], /^one of these/],
])("a timeout is blamed on the leader only if it serves no other server (%#)", async (peer, cause) => {
  const logged = logging(following, readTimeout, "at org.apache.Learner.registerWithLeader(L.java:1)");
  const { status } = await statusOf(["starting", ...logged], peer, peer);
  expect(status.services[0]?.diagnosis?.cause).toMatch(cause);
});

test.each<[string, ProbeResult["state"], Host, boolean]>([
  ["the leader has crashed", "starting", outOfMemory, false],
  ["the leader doesn't respond", "starting", ["unknown"], false],
  ["the server follows a leader again", "working", healthy, false],
  ["the other servers are healthy", "starting", healthy, true],
])("whether to open the peer port if %s", async (_, state, leader, isAdvised) => {
  const { text } = await statusOf([state, fact("uptime 7200"), ...logging(gaveUp)], healthy, leader);
  expect(text).toContain("retries exceeded");
  expect(text.includes("Open the port")).toBe(isAdvised);
});

test("names a digest mismatch of a server that is down, but no damage that has been repaired", async () => {
  const mismatch = crashed("ERROR DataTree: First digest mismatch on txn: 7,0,9,1,1");
  expect((await statusOf(mismatch)).text).toContain("cause   this server's data differs");
  expect((await statusOf(crashed("java.io.IOException: CRC check failed"))).text).toContain("cause   unknown");
});

test("the journal dates a line that has no time of its own", async () => {
  const received = `@${new Date(1000 * (now - 200)).toISOString().slice(0, 19)}+0000`;
  const lines = [`written ${now}`, `recent ${received}`, ...noSpace.map((line) => `recent ${line}`)].map(fact);
  const { status } = await statusOf([...healthy, ...lines]);
  expect(status.services[0]?.diagnosis?.logged).toMatchObject({ ageSeconds: 200, isPast: true });
});

test.each<[string, Host, boolean]>([
  ["can't reach it", waiting("z3"), false],
  ["shows no cause", ["starting"], true],
])("a leader's timeout, if the follower %s", async (_, follower, blamesDisk) => {
  const time = new Date(1000 * (now - 5)).toISOString().slice(0, 19).replace("T", " ");
  const timeout = `${time},317 [myid:3] - WARN  [QuorumPeer:LearnerHandler@1] - Closing connection to peer due to transaction timeout.`;
  const { text } = await statusOf(follower, healthy, [...healthy, fact(`written ${now}`), fact(`recent ${timeout}`)]);
  expect(text.includes("slow disk")).toBe(blamesDisk);
});

test("advises no restart for a running service whose settings differ from the cluster file", async () => {
  const hung: Host = ["unknown", fact("uptime 7200")];
  expect((await statusOf(hung)).text).toContain("mesosc restart");
  const { text } = await statusWith(() => ({ hasUnloadedFiles: true }), [hung]);
  expect([text.includes("restart"), text.includes("check your checkout first")]).toEqual([false, true]);
});
