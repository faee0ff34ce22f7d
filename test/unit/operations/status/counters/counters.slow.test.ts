// `status` judges ZooKeeper servers by two samples of their counters.
import { describe, expect, test } from "vitest";
import { plain } from "../../../../../src/compiler/diagnostics/palette.ts";
import { parseListing } from "../../../../../src/operations/backup/listing.ts";
import { verdictOf } from "../../../../../src/operations/status/problems/verdict.ts";
import { allowProblems } from "../../../../../src/operations/status/problems/allow-problems.ts";
import { withCounterProblems } from "../../../../../src/operations/status/counters/counter-problems.ts";
import { readHeap } from "../../../../../src/operations/status/probe/perf-data.ts";
import { withCounters } from "../../../../../src/operations/status/counters/sample-counters.ts";
import type { Connection } from "../../../../../src/operations/status/probe/connection.ts";
import type { Relay } from "../../../../../src/operations/status/probe/host-connection.ts";
import { statusMetrics } from "../../../../../src/operations/status/monitoring/status-metrics.ts";
import { printStatus } from "../../../../../src/operations/status/output/print-status.ts";
import { emptyProbeResult } from "../../../../../src/operations/status/probe/probe-result.ts";
import { servicesOf } from "../../../../../src/operations/status/probe/service.ts";
import { statusJson } from "../../../../../src/operations/status/output/status-json.ts";
import { isNonFailing, unsuppressedProblems, type ClusterStatus } from "../../../../../src/operations/status/status.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { stalledLogCases } from "../../../../helpers/stalled-logs.ts";

/** A pair has the values of the two samples. */
type Counters = Readonly<Record<string, number | readonly [number, number]>>;

const pick = (counters: Counters, sample: number): readonly (readonly [string, number])[] =>
  Object.entries(counters).map(([name, value]) => [name, typeof value === "number" ? value : (value[sample] ?? 0)]);

const healthyServer: Counters = {
  uptime: [600_000, 601_000],
  outstanding_requests: 0,
  packets_sent: [5000, 5020],
  avg_latency: 5,
  watch_count: 10,
  digest_mismatches_count: 0,
  unrecoverable_error_count: 0,
  sync_processor_request_queued: 6,
  cnt_sync_processor_queue_time_ms: 6,
  max_client_response_size: -1,
  cnt_updatelatency: [1000, 1020],
  sum_updatelatency: [5000, 5100],
};

/** Times are in milliseconds. */
const healthyJvm: Counters = {
  "os.hrt.frequency": 1000,
  "os.hrt.ticks": [600_000, 601_000],
  "gc.policy.generations": 3,
  "gc.generation.1.maxCapacity": 100e6,
  "gc.generation.1.space.0.used": 20e6,
  "gc.collector.0.lastExitTime": 599_000,
  "gc.collector.1.invocations": 1,
  "gc.collector.1.lastExitTime": 100_000,
};

function writePerfData(counters: readonly (readonly [string, number])[]): Buffer {
  const prologue = Buffer.alloc(32);
  prologue.write("cafec0c001", "hex");
  prologue.writeUInt32LE(prologue.length, 24);
  const entries = counters.map(([name, value]) => {
    const entry = Buffer.alloc(80);
    entry.writeUInt32LE(entry.length, 0);
    entry.writeUInt32LE(20, 4);
    entry.write("J", 12);
    entry.writeUInt32LE(72, 16);
    entry.write(`sun.${name}`, 20);
    entry.writeBigInt64LE(BigInt(value), 72);
    return entry;
  });
  return Buffer.concat([prologue, ...entries]);
}

/** How z1 differs from its healthy peers. */
interface Case {
  readonly mntr?: Counters;
  /** The response of a server that rejects `mntr`. */
  readonly srvr?: string;
  /** Replaces `mntr` and `srvr`. */
  readonly respond?: (request: string) => string;
  readonly jvm?: Counters;
  /** The numbers of a `disk` line. */
  readonly disk?: string;
  /** Replaces the host's whole report. */
  readonly report?: string;
  /** The host's verdict on the writes of the transaction log. */
  readonly logWrites?: string;
  readonly settings?: string;
  readonly comment?: string;
  readonly isPlain?: boolean;
}

function connectTo({ mntr, srvr, respond: custom }: Case): () => Connection {
  let sample = 0;
  const respond = (request: string): string => {
    if (custom !== undefined) return custom(request);
    if (srvr !== undefined)
      return request === "srvr" ? srvr : "mntr is not executed because it is not in the whitelist.";
    const lines = pick({ ...healthyServer, ...mntr }, sample++).map(([name, value]) => `zk_${name}\t${value}\n`);
    return lines.join("");
  };
  return () => ({
    ask: (request) => Promise.resolve({ status: 200, body: Buffer.from(respond(request)), location: undefined }),
    reached: undefined,
    hasConnected: true,
    wasChallenged: false,
    seconds: 0,
    close: () => undefined,
  });
}

function relayTo({ jvm, disk = "4096 1000000 500000 500000 100 90", report, logWrites = "" }: Case): Relay {
  let sample = 0;
  return (code) => {
    if (code.includes("judge_log_writes 7 ")) return Promise.resolve({ stdout: Buffer.from(logWrites), stderr: "" });
    const file = writePerfData(pick({ ...healthyJvm, ...jvm }, sample)).toString("base64");
    const text = report ?? `disk 1 ${disk} /data\nprocess 7\nclock ${sample++}\njvm ${file}\n`;
    return Promise.resolve({ stdout: Buffer.from(text), stderr: "" });
  };
}

async function check(given: Case): Promise<ClusterStatus> {
  const { checked, files } = analysisOf(`cluster c { os = debian12 }
node z[1..3] at 127.0.0.[1..3]
${given.comment ?? ""}
ensemble main on z* { dataDir = "/data"  ${given.settings ?? ""} }`);
  const cluster = checked ?? expect.unreachable();
  const caseAt = (index: number): Case => (index === 0 ? given : {});
  const services = servicesOf(cluster).map((service, index) => ({
    service: { ...service, connectOnHost: connectTo(caseAt(index)) },
    probe: { ...emptyProbeResult, leads: index === 2 },
    record: service.desired,
    notKnown: [],
    changes: [],
  }));
  const relays = new Map(given.isPlain ? [] : cluster.nodes.map((node, index) => [node, relayTo(caseAt(index))]));
  const probed = {
    cluster,
    source: given.isPlain ? "probes" : "both",
    services,
    problems: [],
    agents: undefined,
  } as const;
  const sampled = await withCounters(probed, { milliseconds: 1000, relays, pauseMilliseconds: 0, stallSeconds: 3 });
  return allowProblems(withCounterProblems(sampled), files).status;
}

/** `heap-full 95/90` */
function listFindings(status: ClusterStatus): readonly string[] {
  const problems = statusJson(status).services.flatMap((each) => each.problems);
  return problems.map(
    ({ code, counter }) => `${code} ${counter?.value}/${counter?.threshold}${counter?.mayBePast ? " past" : ""}`,
  );
}

const print = (status: ClusterStatus): string => printStatus(status, plain, { width: 500 });
const srvr = (outstanding: number, latency: number): string =>
  `Latency min/avg/max: 0/${latency}/900\nSent: 5000\nOutstanding: ${outstanding}\nMode: follower\n`;

const oldGeneration = "gc.generation.1.space.0.used";
const fullHeap: Counters = { [oldGeneration]: 99e6, "gc.collector.1.lastExitTime": 599_500 };
const noWrites: Counters = { cnt_updatelatency: 1000, sum_updatelatency: 5000 };
const large: Counters = { max_client_response_size: 1_260_088 };
const pool = (name: string, used: number): Counters => ({
  [`jvm_memory_pool_bytes_used{pool="${name}"}`]: used,
  [`jvm_memory_pool_bytes_max{pool="${name}"}`]: 100e6,
});

test.each<readonly [string, Case, string]>([
  ["a backlog", { mntr: { outstanding_requests: [383, 1000] } }, "request-backlog 383/100"],
  ["a backlog in srvr", { srvr: srvr(383, 5) }, "request-backlog 383/100"],
  [
    "a backlog that a sample misses",
    { mntr: { outstanding_requests: [400, 20], sum_updatelatency: [0, 300_000] } },
    "request-backlog 300/100",
  ],
  ["a saturated server", { mntr: { outstanding_requests: 500, packets_sent: [0, 30_000] } }, "request-backlog 500/250"],
  ["a full heap", { jvm: fullHeap }, "heap-full 99/90"],
  ["a full heap in mntr", { isPlain: true, mntr: pool("G1 Old Gen", 95e6) }, "heap-full 95/90"],
  [
    "constant collection, but not its backlog",
    { jvm: { ...fullHeap, "gc.collector.1.time": [0, 750] }, mntr: { outstanding_requests: 400 } },
    "gc-constant 75/50, heap-full 99/90",
  ],
  [
    "a collection that doesn't end",
    { jvm: { ...fullHeap, "gc.collector.1.lastEntryTime": 599_600 } },
    "gc-constant 100/50, heap-full 99/90",
  ],
  ["leaked watches", { mntr: { watch_count: 190_000 } }, "watches-excessive 190000/100000"],
  ["an earlier large response", { mntr: large }, "response-large 1260088/943718 past"],
  ["a large response", { mntr: { max_client_response_size: [90, 1_000_000] } }, "response-large 1000000/943718"],
  [
    "a response near a lowered limit",
    { mntr: { max_client_response_size: 95_000 }, settings: "jute.maxbuffer = 100000" },
    "response-large 95000/90000 past",
  ],
  ["a slow server", { mntr: { sum_updatelatency: [5000, 6340] } }, "server-slow 67/40"],
  [
    "a slow server without recent writes",
    { mntr: { ...noWrites, sum_updatelatency: 67_000 } },
    "server-slow 67/40 past",
  ],
  [
    "a server that is so slow that it completes only one write",
    { mntr: { cnt_updatelatency: [999, 1000], sum_updatelatency: [66_600, 67_000] } },
    "server-slow 67/40",
  ],
  ["a slow server in srvr", { srvr: srvr(0, 67) }, "server-slow 67/40 past"],
  ["a full disk", { disk: "4096 1000000 30000 30000 100 90" }, "disk-filling 97/90"],
  ["a lack of inodes", { disk: "4096 1000000 500000 500000 100 2" }, "disk-filling 98/90"],
])("finds %s", async (_, given, expected) => {
  expect(listFindings(await check(given)).join(", ")).toBe(expected);
});

test.each<readonly [string, Case]>([
  ["a healthy server", {}],
  ["a burst of requests", { mntr: { outstanding_requests: [900, 0] } }],
  ["many requests that don't wait", { mntr: { outstanding_requests: 150, packets_sent: [0, 30_000] } }],
  ["a heap that is full of garbage", { jvm: { [oldGeneration]: 99e6 } }],
  [
    "one long collection that frees the heap",
    {
      jvm: {
        ...fullHeap,
        [oldGeneration]: [99e6, 20e6],
        "gc.collector.1.time": [0, 900],
        "gc.collector.1.invocations": [1, 2],
      },
    },
  ],
  ["a response below a raised limit", { mntr: large, settings: "jute.maxbuffer = 4MB" }],
  [
    "a response below a limit in a JVM option",
    { mntr: large, settings: 'jvm { options = ["-Djute.maxbuffer=0x400000"] }' },
  ],
  ["the latency of a server that has just started", { mntr: { uptime: [5000, 6000], sum_updatelatency: [0, 9000] } }],
  ["a server that is fast again", { mntr: { sum_updatelatency: [900_000, 900_100] } }],
  ["a few slow writes", { mntr: { cnt_updatelatency: 5, sum_updatelatency: 900 } }],
  [
    "counters that a restart has reset",
    { mntr: { uptime: [600_000, 500], cnt_updatelatency: [1000, 0], sum_updatelatency: [5000, 0] } },
  ],
  ["a file system without inodes", { disk: "4096 1000000 500000 500000 0 0" }],
])("accepts %s", async (_, given) => {
  expect(listFindings(await check(given))).toEqual([]);
});

describe("the output", () => {
  test("has the verdict, each number with its cause and remedy, and the past last", async () => {
    const status = await check({ mntr: { ...large, outstanding_requests: 383 }, disk: "4096 1000000 30000 30000 0 0" });
    expect(printStatus(status, plain)).toMatchInlineSnapshot(`
      "degraded: ensemble main is serving, and tolerates 1 failure; backlog of requests on z1; nearly full
        disk on z1; very large response on z1, possibly in the past

      z[1..3]  zookeeper  3.8.0  leader z3  1 overloaded

      backlog of requests on z1 (request-backlog):
        z1      383 requests are outstanding (threshold: 100)
        cause   requests arrive faster than the ensemble completes them, which increases the latency for
                all clients
        remedy  Slow down or stop the client that sends the most. On z1, \`ss -tn sport = :2181\` shows its
                connections with a large Recv-Q. If no client stands out, check the disk of the
                transaction log.

      nearly full disk on z1 (disk-filling):
        z1      the disk of /data is 97% full, with 122.9 MB free (threshold: 90%)
        cause   snapshots, transaction logs or other files fill the disk, and the server fails when it
                can't write
        remedy  Enlarge the disk, or delete other files from it. Don't delete snapshots or logs yourself:
                to keep fewer, set \`autopurge.snapRetainCount = 3\` and \`autopurge.purgeInterval = 1h\`, and
                run \`mesosc apply\`.

      very large response on z1, possibly in the past (response-large):
        z1      since the server's start 10m ago, the largest response had 1,260,088 bytes, above the
                \`jute.maxbuffer\` of 1,048,575 (threshold: 943,718)
        cause   a znode has too many children or too much data, and a client disconnects if a response
                exceeds its limit
        remedy  If a client fails with \`ConnectionLoss\` for a znode, split that znode, or delete some of
                its children. To read it, start the client with \`-Djute.maxbuffer=2520176\`.

      1 of 3 services overloaded; nearly full disk on z1; very large response on z1, possibly in the past
      "
    `);
  });

  test.each<readonly [Case, string, boolean]>([
    [{ mntr: { outstanding_requests: 383 } }, "degraded", false],
    [{ jvm: { ...fullHeap, "gc.collector.1.time": [0, 750] } }, "degraded", false],
    [{ jvm: fullHeap, mntr: { ...large, watch_count: 190_000 } }, "warning", true],
    [{ mntr: { outstanding_requests: 383 }, comment: "# mesosc: allow request-backlog an import runs" }, "ok", true],
  ])("fails only while requests are delayed: %j", async (given, level, passes) => {
    const status = await check(given);
    expect([statusJson(status).verdict.level, unsuppressedProblems(status).every(isNonFailing)]).toEqual([
      level,
      passes,
    ]);
  });

  test.each<readonly [Case, string | undefined]>([
    [{}, undefined],
    [{ isPlain: true }, "heap and disk space (use `--ssh`)"],
    [{ isPlain: true, mntr: pool("PS Old Gen", 20e6) }, "disk space (use `--ssh`); heap on z[2..3] (use `--ssh`)"],
    [{ isPlain: true, mntr: pool("PS Old Gen", 99e6) }, "heap and disk space (use `--ssh`)"],
    [
      { srvr: srvr(0, 5) },
      "watches, response sizes, digests, log stalls and failed log writes on z1 (deploy a `4lw.commands.whitelist` with `mntr`)",
    ],
    [{ report: "" }, "heap and disk space on z1 (use `--sudo`)"],
    [
      { report: "process 7\ndisk 1 4096 9 9 9 0 0 /data" },
      "heap on z1 (requires the JVM's hsperfdata file, and neither ZGC nor Shenandoah)",
    ],
    [
      { settings: "localSessionsEnabled = true" },
      "log stalls (with `localSessionsEnabled`, opening a session requires no commit)",
    ],
  ])("says how to enable what is unknown: %j", async (given, expected) => {
    expect(/^Not checked: (.*)\.$/m.exec(print(await check(given)))?.[1]).toBe(expected);
  });
});

test("a truncated hsperfdata file shows no heap", () => {
  const file = writePerfData(pick(healthyJvm, 0));
  for (let length = 0; length < 400; length += 7) expect(readHeap(file.subarray(0, length))).toBeUndefined();
});

test("the metrics have one sample for each kind of finding, for the alert rules", async () => {
  const report = ["1 4096 100 3 3 0 0 /data", "2 4096 100 1 1 0 0 /log"].map((disk) => `disk ${disk}\n`).join("");
  const metrics = statusMetrics(await check({ mntr: large, report }), 0);
  expect(metrics.match(/(?<=^mesosc_zookeeper_threshold_reached.*)node=.*/gm)).toEqual([
    'node="z1",service="zookeeper",code="disk-filling",past="false"} 1',
    'node="z1",service="zookeeper",code="response-large",past="true"} 1',
  ]);
});

describe("a failed write of the transaction log", () => {
  const errors = { unrecoverable_error_count: 14 };
  const flushes = (begun: number): Counters => ({
    ...errors,
    cnt_sync_processor_batch_size: begun,
    cnt_sync_processor_queue_flush_time_ms: 100,
  });

  test.each<Case>([
    { mntr: errors, logWrites: "failed" },
    { mntr: errors, logWrites: "suspected" },
    { mntr: flushes(113), isPlain: true },
  ])("puts the server at risk: %j", async (given) => {
    const status = await check(given);
    const text = print(status).replaceAll(/\s+/g, " ");
    expect(text).toMatch(/^degraded: ensemble main is serving, but tolerates no failures; z1 is at risk; failed write/);
    expect(text).toContain("Then run `mesosc restart zookeeper`");
    expect(listFindings(status)).toEqual([expect.stringMatching(/^log-write-failed /)]);
    expect(statusMetrics(status, 0)).toMatch(/^mesosc_zookeeper_data_corrupt{.*node="z1".*} 1$/m);
  });

  test("needs a resync if no digests can verify the restart", async () => {
    const text = print(await check({ srvr: srvr(0, 5), logWrites: "failed" })).replaceAll(/\s+/g, " ");
    expect(text).toContain("`mesosc apply --set resync=z1:zookeeper`");
  });

  test("isn't reported for an error that the host shows to be harmless", async () => {
    expect(print(await check({ mntr: errors, logWrites: "intact" }))).toMatch(/^ok: .*tolerates 1 failure/);
  });

  test("is unknown for an unexplained error without --ssh", async () => {
    const text = print(await check({ mntr: flushes(101), isPlain: true })).replaceAll(/\s+/g, " ");
    expect(text).toContain("is serving, with unknown fault tolerance");
    expect(text).toContain("failed log writes on z1 (the server has had an unrecoverable error; use `--ssh`)");
  });

  test("has a counterpart in corruption that a backup has found, which adds no fault tolerance either", async () => {
    const status = await check({});
    const backups = parseListing("z1", "format=1\nto=/b\nnow=2027-01-01T00:00:00Z\nevery=60\ncorrupt=CRC check failed");
    const services = status.services.map((each, index) => (index === 0 ? { ...each, backups } : each));
    expect(verdictOf({ ...status, services })).toMatchObject({ level: "degraded", tolerates: { atMost: 0 } });
  });
});

describe("a stalled transaction log", () => {
  test.concurrent.for(stalledLogCases)("is judged with $name", async ({ responses, isStalled, writes }) => {
    // The check starts from the second sample.
    const remaining = [...responses.slice(0, 1), ...responses];
    let sent = 0;
    const respond = (request: string): string => {
      if (request === "mntr") return (remaining.length > 1 ? remaining.shift() : remaining[0]) ?? "";
      if (request !== "srvr") sent++;
      return "";
    };
    const status = await check({ respond });
    expect([listFindings(status), sent]).toEqual([isStalled ? ["log-stalled 10/10"] : [], writes]);
    expect(statusJson(status).verdict.level).toBe(isStalled ? "degraded" : "ok");
    expect(print(status).split("\n")[0]).toContain(
      isStalled ? "but tolerates no more failures; stalled transaction log on z1" : "and tolerates 1 failure",
    );
  });

  test.each([true, false])("announces a pause only for the leader: %s", async (leads) => {
    const healthy = await check({});
    const services = healthy.services.map((each) => ({ ...each, isLogStalled: each.probe.leads === leads }));
    const text = print(withCounterProblems({ ...healthy, services }));
    expect(text.includes("writes can then pause until the others elect")).toBe(leads);
  });
});
