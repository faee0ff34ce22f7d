// Evaluates the alert rules with `promtool test rules`. Each case lists all alerts that fire, so the others must be quiet.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { alertRules } from "../../../src/operations/status/monitoring/alert-rules.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { runAsync } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";

/** The values of each series: a constant, or `START+STEP` per minute. Undefined removes the series. */
type Series = Readonly<Record<string, number | string | undefined>>;
type Case = readonly [name: string, changes: Series, alerts: readonly string[]];

function rulesOf(roles: string, name = "c"): string {
  const text = `cluster ${name} { os = debian12  packaging = tarball }\nnode n[1..6] at 10.0.0.[1..6]\n${roles}`;
  const { checked, diagnostics } = analysisOf(text);
  if (checked === undefined) throw new Error(diagnostics.map(({ code }) => code.code).join(" "));
  return alertRules(checked);
}

/** Adds a case for the healthy cluster. Returns the alerts that fire in no case. */
async function expectAlerts(rules: readonly string[], healthy: Series, cases: readonly Case[]): Promise<string[]> {
  const tests = [["healthy", {}, []] as Case, ...cases].map(([name, changes, alerts]) => ({
    name,
    interval: "1m",
    input_series: Object.entries({ ...healthy, ...changes }).flatMap(([series, value]) =>
      value === undefined ? [] : { series, values: `${typeof value === "number" ? `${value}+0` : value}x70` },
    ),
    promql_expr_test: [
      {
        expr: 'count by (alertname) (group by (alertname, cluster, role) (ALERTS{alertstate="firing"}))',
        eval_time: "70m",
        exp_samples: alerts.map((alert) => ({ labels: `{alertname="${alert}"}`, value: 1 })),
      },
    ],
  }));
  const files = Object.fromEntries(rules.map((text, index) => [`${index}.yml`, text]));
  const suite = JSON.stringify({ rule_files: Object.keys(files), evaluation_interval: "5m", tests });
  const folder = temporaryFolder({ ...files, "tests.yml": suite });
  for (const args of [
    ["check", "rules", "--lint-fatal", join(folder, "0.yml")],
    ["test", "rules", join(folder, "tests.yml")],
  ]) {
    const { status, stdout, stderr } = await runAsync("promtool", args);
    expect(status, stdout + stderr).toBe(0);
  }
  const fired = new Set(cases.flatMap(([, , alerts]) => alerts));
  return (rules.join("").match(/(?<=alert: )\w+/g) ?? []).filter((alert) => !fired.has(alert));
}

function onNodes(ids: readonly number[], values: Series, labels: string): Series {
  const entries = Object.entries(values);
  return Object.fromEntries(
    ids.flatMap((id) => entries.map(([name, value]) => [`${name}{${labels},node="n${id}"}`, value])),
  );
}

const scraped = (ids: readonly number[], values: Series, job = "c/main"): Series =>
  onNodes(ids, values, `job="${job}"`);
const probed = (ids: readonly number[], values: Series, role = "main", more = ""): Series =>
  onNodes(ids, values, `cluster="c",source="services",role="${role}"${more}`);
const timestamp = (source: string, value: Series[string]): Series => ({
  [`mesosc_status_timestamp_seconds{cluster="c",source="${source}"}`]: value,
});
const reached = (source: string, code: string, past = false): Series => ({
  ...timestamp(source, "0+60"),
  ...onNodes(
    [1],
    { mesosc_zookeeper_threshold_reached: 1 },
    `cluster="c",source="${source}",role="main",code="${code}",past="${past}"`,
  ),
});

const serving = { up: 1, quorum_size: 3 };
const stopped = { up: 0, quorum_size: undefined };
const [down, atRisk, noLeader] = ["ZooKeeperServerDown", "ZooKeeperQuorumAtRisk", "ZooKeeperNoLeader"];

test("roles with the same name don't repeat a group, which Prometheus rejects", () => {
  const rules = rulesOf(`ensemble marathon on n[1..3]
masters on n[1..3]
agents on n4
agents on n[5..6]
framework marathon on n1`);
  const groups = ["c/ensemble marathon", "c/masters", "c/agents", "c/framework marathon", "c"];
  expect(rules.match(/(?<=- name: ).+/g)).toEqual(groups);
  expect(rules).toContain("of 3 agents");
});

describe.skipIf(lacks("prometheus"))("alert rules", () => {
  test("an ensemble with an endpoint, an observer and backups", async () => {
    const rules = rulesOf(`ensemble main on n[1..3] {
      observers = n4  metrics = true  backup { to = "/backup" }
      on n1 { jute.maxbuffer = 4MB  maxCnxns = 100  fsync.warningthresholdms = 300ms } }`);
    const collected = (values: Series): Series => onNodes([1], values, 'cluster="c",source="hosts",role="main"');
    const load = {
      num_alive_connections: 80,
      fsynctime_sum: "0+990",
      fsynctime_count: "0+10",
      connection_rejected: 7,
      looking_count: 9,
      outstanding_requests: 99,
      watch_count: 99_999,
      max_client_response_size: 943_717,
      updatelatency_count: "0+100",
      updatelatency_sum: "0+1000",
    };
    const oldGeneration = (values: Series): Series => onNodes([1], values, 'job="c/main",pool="G1 Old Gen"');
    const collector = (gc: string, values: Series): Series => onNodes([1], values, `job="c/main",gc="${gc}"`);
    const fullHeap = oldGeneration({ jvm_memory_pool_bytes_used: 90, jvm_memory_pool_bytes_max: 100 });
    const healthy = {
      ...scraped([1, 2, 3, 4], { ...serving, ...load }),
      ...timestamp("hosts", "0+60"),
      ...collected({ mesosc_backup_overdue: 0, mesosc_zookeeper_data_corrupt: 0, mesosc_service_problems: 0 }),
    };
    const untested = await expectAlerts([rules], healthy, [
      ["a voter stops", scraped([1], stopped), [down, atRisk]],
      ["the observer stops", scraped([4], stopped), [down]],
      ["no quorum", scraped([1, 2, 3, 4], { quorum_size: undefined }), [down, noLeader]],
      ["only a follower is reachable", scraped([1, 2], stopped), [down]],
      ["a missing target", scraped([1], { ...stopped, up: undefined }), ["ZooKeeperHealthUnknown"]],
      ["connections", scraped([1], { num_alive_connections: 81 }), ["ZooKeeperConnectionsNearLimit"]],
      ["connections below another limit", scraped([2], { num_alive_connections: 13_000 }), []],
      ["fsync", scraped([2], { fsynctime_sum: "0+1010" }), ["ZooKeeperSlowFsync"]],
      ["fsync below another limit", scraped([1], { fsynctime_sum: "0+2990" }), []],
      ["no writes", scraped([2], { fsynctime_sum: 9000, fsynctime_count: 1 }), []],
      ["rejections", scraped([1], { connection_rejected: "0+1" }), ["ZooKeeperConnectionsRejected"]],
      ["digests", scraped([1], { digest_mismatches_count: 1 }), ["ZooKeeperDigestMismatch"]],
      ["elections", scraped([1], { looking_count: "0+1" }), ["ZooKeeperFrequentElections"]],
      ["backlog", scraped([1], { outstanding_requests: 100 }), ["ZooKeeperRequestBacklog"]],
      ["watches", scraped([1], { watch_count: 100_000 }), ["ZooKeeperTooManyWatches"]],
      ["a response", scraped([2], { max_client_response_size: 943_718 }), ["ZooKeeperLargeResponse"]],
      ["a response below another limit", scraped([1], { max_client_response_size: 1_260_088 }), []],
      ["a slow voter", scraped([2], { updatelatency_sum: "0+4100" }), ["ZooKeeperServerSlow"]],
      ["a slow observer", scraped([4], { updatelatency_sum: "0+4100" }), []],
      ["two slow voters", scraped([1, 2], { updatelatency_sum: "0+4100" }), []],
      ["a few slow writes", scraped([2], { updatelatency_count: "0+1" }), []],
      ["garbage", { ...fullHeap, ...collector("G1 Old Generation", { jvm_gc_collection_seconds_count: 3 }) }, []],
      [
        "live objects",
        { ...fullHeap, ...collector("G1 Old Generation", { jvm_gc_collection_seconds_count: "0+1" }) },
        ["ZooKeeperHeapNearlyFull"],
      ],
      [
        "pauses",
        collector("G1 Old Generation", { jvm_gc_collection_seconds_sum: "0+31" }),
        ["ZooKeeperConstantGarbageCollection"],
      ],
      ["concurrent cycles", collector("ZGC Cycles", { jvm_gc_collection_seconds_sum: "0+59" }), []],
      ["disk", reached("hosts", "disk-filling"), ["ZooKeeperDiskNearlyFull"]],
      ["backup", collected({ mesosc_backup_overdue: 1 }), ["ZooKeeperBackupOverdue"]],
      ["corruption", collected({ mesosc_zookeeper_data_corrupt: 1 }), ["ZooKeeperDataCorrupt"]],
      ["drift", collected({ mesosc_service_problems: 2 }), ["MesoscProblems"]],
      ["no output", timestamp("hosts", undefined), ["MesoscStatusStale"]],
    ]);
    expect(untested).toEqual([]);
  });

  test("servers of two versions, whose metrics have different names", async () => {
    const rules = rulesOf("ensemble main on n[1..3] { metrics = true  version = 3.9.7  on n3 { version = 3.10.0 } }");
    const fullHeap = {
      ...onNodes(
        [3],
        { jvm_memory_pool_used_bytes: 90, jvm_memory_pool_max_bytes: 100 },
        'job="c/main",pool="G1 Old Gen"',
      ),
      ...onNodes([3], { jvm_gc_collection_seconds_count: "0+1" }, 'job="c/main",gc="G1 Old Generation"'),
    };
    await expectAlerts([rules], { ...scraped([1, 2, 3], serving), ...timestamp("hosts", "0+60") }, [
      ["elections in 3.9", scraped([1], { looking_count: "0+1" }), ["ZooKeeperFrequentElections"]],
      ["elections in 3.10", scraped([3], { looking_count_total: "0+1" }), ["ZooKeeperFrequentElections"]],
      ["rejections", scraped([3], { connection_rejected_total: "0+1" }), ["ZooKeeperConnectionsRejected"]],
      ["digests", scraped([3], { digest_mismatches_count_total: 1 }), ["ZooKeeperDigestMismatch"]],
      ["live objects", fullHeap, ["ZooKeeperHeapNearlyFull"]],
    ]);
  });

  test("five servers without an endpoint", async () => {
    const all = [1, 2, 3, 4, 5];
    const failed = { mesosc_service_healthy: 0, mesosc_service_problems: 1 };
    const inState = (ids: readonly number[], state: string): Series => ({
      ...probed(ids, { mesosc_service_healthy: undefined }),
      ...probed(ids, { mesosc_service_state: 1 }, "main", `,state="${state}"`),
    });
    const fsyncs = { mesosc_zookeeper_fsyncs_total: "0+10", mesosc_zookeeper_fsync_seconds_total: "0+0.9" };
    const healthy = { ...timestamp("services", "0+60"), ...probed(all, { mesosc_service_healthy: 1, ...fsyncs }) };
    const untested = await expectAlerts([rulesOf("ensemble main on n[1..5]")], healthy, [
      ["one stops", probed([1], failed), [down]],
      ["two are unreachable", inState([1, 2], "unknown"), [down, atRisk]],
      ["no quorum", probed(all, failed), [down, noLeader]],
      ["rejected health checks", inState(all, "closed"), ["ZooKeeperHealthUnknown"]],
      ["stale output", { ...probed(all, failed), ...timestamp("services", 0) }, ["MesoscStatusStale"]],
      ["drift", probed([1], { mesosc_service_problems: 1 }), ["MesoscProblems"]],
      ["fsync", probed([1], { mesosc_zookeeper_fsync_seconds_total: "0+1.1" }), ["ZooKeeperSlowFsync"]],
      ["backlog", reached("services", "request-backlog"), ["ZooKeeperRequestBacklog"]],
      ["watches", reached("services", "watches-excessive"), ["ZooKeeperTooManyWatches"]],
      ["a response", reached("services", "response-large", true), ["ZooKeeperLargeResponse"]],
      ["latency", reached("services", "server-slow"), ["ZooKeeperServerSlow"]],
      ["past latency", reached("services", "server-slow", true), []],
      ["heap", reached("hosts", "heap-full"), ["ZooKeeperHeapNearlyFull"]],
      ["pauses", reached("hosts", "gc-constant"), ["ZooKeeperConstantGarbageCollection"]],
      ["disk", reached("hosts", "disk-filling"), ["ZooKeeperDiskNearlyFull"]],
      ["connections", probed([1], { mesosc_zookeeper_connections: 14_000 }), ["ZooKeeperConnectionsNearLimit"]],
      [
        "rejections",
        probed([1], { mesosc_zookeeper_rejected_connections_total: "0+1" }),
        ["ZooKeeperConnectionsRejected"],
      ],
      [
        "corruption",
        {
          ...timestamp("hosts", "0+60"),
          ...onNodes([1], { mesosc_zookeeper_data_corrupt: 1 }, 'cluster="c",source="hosts",role="main"'),
        },
        ["ZooKeeperDataCorrupt"],
      ],
      ["old output with --ssh", timestamp("hosts", "-4000+0"), ["MesoscStatusStale"]],
      ["digests", probed([1], { mesosc_zookeeper_digest_mismatches_total: 1 }), ["ZooKeeperDigestMismatch"]],
      ["elections", probed([1], { mesosc_zookeeper_elections_total: "0+1" }), ["ZooKeeperFrequentElections"]],
    ]);
    expect(untested).toEqual([]);
  });

  test("certificates, from either source", async () => {
    const rules = rulesOf(`ensemble main on n[1..3] { metrics = true  sslQuorum = true
      ssl.quorum.keyStore.location = "/k.pem"  ssl.quorum.trustStore.location = "/ca.pem" }`);
    const at = (source: string, port: number, days: number | undefined): Series =>
      onNodes(
        [1],
        {
          mesosc_certificate_expiry_timestamp_seconds: days === undefined ? undefined : days * 86_400,
          mesosc_certificate_readable: Number(days !== undefined),
        },
        `cluster="c",source="${source}",role="main",port="${port}"`,
      );
    const fresh = { ...timestamp("services", "0+60"), ...timestamp("hosts", "0+60") };
    await expectAlerts([rules], { ...scraped([1, 2, 3], serving), ...fresh, ...at("services", 2281, 31) }, [
      ["due", at("services", 2281, 29), ["MesoscCertificateRenewalDue"]],
      ["urgent at another port", at("hosts", 3888, 7), ["MesoscCertificateExpiring"]],
      ["expired", at("services", 3888, 0), ["MesoscCertificateExpired"]],
      ["renewed since the last collection", at("hosts", 2281, 0), []],
      ["unknown", at("services", 3888, undefined), ["MesoscCertificateUnknown"]],
      ["known only on the host", { ...at("services", 3888, undefined), ...at("hosts", 3888, 31) }, []],
      ["stale output", { ...at("services", 2281, 0), ...timestamp("services", 0) }, ["MesoscStatusStale"]],
    ]);
  });

  test("single servers of several ensembles and clusters", async () => {
    const roles = "ensemble main on n1 { metrics = true }\nensemble other on n2 { metrics = true }";
    const healthyIn = (cluster: string): Series => ({
      ...scraped([1], { up: 1, uptime: 5 }, `${cluster}/main`),
      ...scraped([2], { up: 1, uptime: 5 }, `${cluster}/other`),
    });
    await expectAlerts([rulesOf(roles), rulesOf(roles, "d")], { ...healthyIn("c"), ...healthyIn("d") }, [
      ["one stops", scraped([1], { up: 0, uptime: undefined }), [down, noLeader]],
    ]);
  });

  test("every combination of failures in a hierarchical quorum", async () => {
    const all = [1, 2, 3, 4, 5, 6];
    const rules = rulesOf(`ensemble main on n* {
      metrics = true  group.1 = "1:2:3:4"  group.2 = "5"  group.3 = "6"  weight.1 = 2 }`);
    const hasQuorum = (ids: readonly number[]): boolean => {
      const first = ids.filter((id) => id <= 4).length + Number(ids.includes(1));
      return [first >= 3, ids.includes(5), ids.includes(6)].filter(Boolean).length >= 2;
    };
    const subsets = Array.from({ length: 63 }, (_, bits) => all.filter((id) => (bits >> (id - 1)) & 1));
    const cases = subsets.filter(hasQuorum).map((running): Case => {
      const isAtRisk = running.some((next) => !hasQuorum(running.filter((id) => id !== next)));
      return [
        running.join(" "),
        { ...scraped(all, stopped), ...scraped(running, serving) },
        isAtRisk ? [down, atRisk] : [down],
      ];
    });
    await expectAlerts([rules], scraped(all, serving), [
      ...cases,
      ["no quorum", scraped(all, stopped), [down, noLeader]],
    ]);
  });

  test("masters, agents and a framework", async () => {
    const rules = rulesOf(`ensemble main { servers = ["10.0.0.9:2181"] }
      masters on n[1..3]\nagents on n[4..6]\nframework marathon on n[1..2]`);
    const health = (role: string, ids: readonly number[], value?: number): Series =>
      probed(ids, { mesosc_service_healthy: value }, role);
    const leaders = (role: string, count: number): Series => ({
      [`mesosc_role_leaders{cluster="c",source="services",role="${role}"}`]: count,
    });
    const healthy = {
      ...timestamp("services", "0+60"),
      ...health("masters", [1, 2, 3], 1),
      ...health("agents", [4, 5, 6], 1),
      ...health("marathon", [1, 2], 1),
      ...leaders("masters", 1),
    };
    const untested = await expectAlerts([rules], healthy, [
      ["a master stops", health("masters", [1], 0), ["MesosMasterDown", "MesosMasterQuorumAtRisk"]],
      ["two masters stop", health("masters", [1, 2], 0), ["MesosMasterDown", "MesosMasterNoLeader"]],
      [
        "no elections",
        { ...leaders("masters", 0), ...leaders("marathon", 0) },
        ["MesosMasterNoLeader", "MesosFrameworkNoLeader"],
      ],
      ["an agent stops", health("agents", [4], 0), ["MesosAgentsMissing"]],
      ["an unregistered agent", probed([4], { mesosc_agent_registered: 0 }, "agents"), ["MesosAgentsMissing"]],
      ["an instance stops", health("marathon", [1], 0), ["MesosFrameworkDown"]],
      ["an unknown master", health("masters", [1]), ["MesosMasterHealthUnknown"]],
      ["an unknown agent", health("agents", [4]), ["MesosAgentHealthUnknown"]],
      ["an unknown instance", health("marathon", [1]), ["MesosFrameworkHealthUnknown"]],
    ]);
    expect(untested).toEqual(["MesoscStatusStale", "MesoscProblems"]);
  });
});
