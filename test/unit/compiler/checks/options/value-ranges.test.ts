// Values that have the right type, but that a built-in daemon can't use.
import { describe, expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";
import { option, valueOrError, word } from "../../../../helpers/datum.ts";
import { messages, completeCluster } from "../../../../helpers/findings.ts";

const codes = [
  "dns-invalid",
  "number-unsupported",
  "out-of-range",
  "role-invalid",
  "setting-fatal",
  "wrong-type",
  "zk-malformed",
];

function cluster(program: string, settings: string, versions = "marathon = 1.9.109"): string {
  const declarations: Readonly<Record<string, string>> = {
    zookeeper: "ensemble main on m[1..3]",
    masters: "masters on m[1..3]",
    agents: "agents on a*",
  };
  const declaration = declarations[program] ?? `framework ${program} on m1`;
  return `cluster c { versions { ${versions} } }\n${declaration} { ${settings} }\n`;
}

/** `error out-of-range`, for each diagnostic about a value. */
function verdict(text: string, environment: Readonly<Record<string, string>> = {}): string {
  const found = diagnosticsOf(completeCluster(text), { environment });
  expect(
    found
      .map(({ code }) => code.code)
      .filter((code) => /^(?:option-|unknown-|syntax)/.test(code) && code !== "option-required"),
  ).toEqual([]);
  return found
    .filter(({ code }) => codes.includes(code.code))
    .map(({ code }) => `${code.severity} ${code.code}`)
    .join(", ");
}

const outOfRange = "error out-of-range";
const unsupported = "warning number-unsupported";
const fatal = "error setting-fatal";

describe("numbers", () => {
  test.each([
    ["marathon", "max_apps = 2147483647", ""],
    ["marathon", "max_apps = 2147483648", outOfRange],
    ["marathon", "max_apps = -2147483649", outOfRange],
    ["marathon", "max_apps = -1", unsupported],
    ["marathon", "launch_tokens = 0", outOfRange],
    ["marathon", "reconciliation_interval = 0s", outOfRange],
    ["marathon", "reconciliation_interval = 30d", ""],
    ["marathon", "reconciliation_interval = 99999999999999999999", outOfRange],
    ["marathon", "task_launch_timeout = 20000weeks", unsupported],
    ["marathon", "zk_connection_timeout = 30d", unsupported],
    ["marathon", "storage_compaction_interval = 0", ""],
    ["chronos", "job_history_limit = 2147483648", outOfRange],
    ["chronos", "disable_after_failures = 2147483648", ""],
    ["chronos", "mesos_task_cpu = -0.5", unsupported],
    ["mesos-dns", "refreshSeconds = 0", outOfRange],
    ["mesos-dns", "srvRecordDefaultWeight = -1", outOfRange],
    ["mesos-dns", "SOAExpire = 4294967296", outOfRange],
    ["mesos-compose", "DEFAULT_MEMORY = 0", unsupported],
    ["m3s", "K3S_AGENT_TCP_PORT = 65536", unsupported],
    ["masters", "max_completed_frameworks = 4294967296", ""],
    ["masters", "logbufsecs = 2147483648", outOfRange],
    ["masters", "offer_constraints_re2_max_mem = 0B", unsupported],
    ["masters", "allocation_interval = 0s", ""],
    ["masters", 'agent_removal_rate_limit = "2147483648/1s"', outOfRange],
    ["masters", "environment { LIBPROCESS_NUM_WORKER_THREADS = 2000 }", unsupported],
    ["agents", "ephemeral_ports_per_container = 65536", outOfRange],
    ["agents", "gc_delay = 0s", ""],
    ["zookeeper", "maxClientCnxns = 0", ""],
    ["zookeeper", "maxClientCnxns = 2147483648", outOfRange],
    ["zookeeper", "snapCount = 2147483648", unsupported],
    ["zookeeper", "largeRequestMaxBytes = 2GB", unsupported],
    ["zookeeper", "txnLogSizeLimitInKb = -1", ""],
    ["zookeeper", "preAllocSize = -1", "error wrong-type"],
    ["zookeeper", "initLimit = 0s", unsupported],
    ["zookeeper", "initLimit = 30d", unsupported],
    ["zookeeper", "leader.maxConcurrentSnapSyncs = 0", fatal],
  ])("%s: %s", (program, settings, expected) => {
    expect(verdict(cluster(program, settings))).toBe(expected);
  });

  test("messages state the value and the valid range", () => {
    expect(messages("out-of-range", cluster("marathon", "max_apps = 2147483648"))).toEqual([
      "`max_apps` is `2147483648`, but must be between 1 and 2147483647",
    ]);
    expect(messages("number-unsupported", cluster("zookeeper", "maxInProcessingDeadWatchers = -2"))).toEqual([
      "`maxInProcessingDeadWatchers` is -2, but should be between 0 and 2147483647, or -1",
    ]);
  });

  test("a duration is converted with the tickTime that mesosc writes", () => {
    expect(messages("number-unsupported", cluster("zookeeper", "initLimit = 30d"))).toEqual([
      "`initLimit` is 1296000 ticks of 2000ms, but should be at most 1073741 ticks",
    ]);
  });

  test("an option of a custom target has no implicit range", () => {
    expect(valueOrError(word("2147483648"), option({ type: "integer" }))).toBe("2147483648");
  });
});

describe("values that crash a daemon", () => {
  const sentry = 'sentry = "https://sentry.example.com/1"';
  test.each([
    ["marathon", "leader_proxy_max_open_connections = 128", ""],
    ["marathon", "leader_proxy_max_open_connections = 0", fatal],
    ["marathon", "disable_http = true  leader_proxy_ssl_ignore_hostname = true", fatal],
    ["marathon", "leader_proxy_ssl_ignore_hostname = true", fatal],
    ["marathon", `${sentry}  sentry_tags = ["env:prod", eu]`, fatal],
    ["marathon", `${sentry}  sentry_tags = ["env:prod", "region:eu"]`, ""],
    ["marathon", "sentry_tags = [prod]", ""],
    ["mesos-dns", "domain = my_cluster", fatal],
    ["mesos-dns", 'domain = "mesos."', fatal],
    ["mesos-dns", "domain = My-Cluster.example", ""],
    ["mesos-compose", 'HEARTBEAT_INTERVAL = "0m0s"', fatal],
    ["m3s", 'RECONCILE_WAIT = "0.5s"', ""],
  ])("%s: %s", (program, settings, expected) => {
    expect(verdict(cluster(program, settings))).toBe(expected);
  });

  test("a version without the restriction accepts the value", () => {
    expect(verdict(cluster("mesos-dns", "domain = my_cluster", "mesos-dns = 0.6.0"))).toBe("");
  });
});

describe("Marathon's ZooKeeper URL", () => {
  const fromSecret = 'zk = secret("env:ZK")';
  test.each([
    ["zk://user:p@ss@10.0.0.1:2181/marathon", fatal],
    ["zk://user@10.0.0.1:2181/marathon", fatal],
    ["zk://me@example.com:pass@10.0.0.1:2181/marathon", ""],
    ["zk://user:pa/ss@10.0.0.1:2181/marathon", ""],
    ["zk://user:p/a@ss@10.0.0.1:2181/marathon", "error wrong-type"],
    ["zk://us/er:pass@10.0.0.1/marathon", "error wrong-type"],
    ["zk://user:pass@10.0.0.1,10.0.0.2/marathon", ""],
  ])("%s", (url, expected) => {
    expect(verdict(cluster("marathon", fromSecret), { ZK: url })).toBe(expected);
  });

  test("a missing port defaults to ZooKeeper's port", () => {
    expect(valueOrError(word("zk://a,b:2182/x"), option({ type: "zk", defaultPort: 2181 }))).toBe(
      "zk://a:2181,b:2182/x",
    );
    expect(verdict(cluster("masters", 'zk = "zk://10.0.0.1/mesos"'))).toBe("error zk-malformed");
  });

  test("a slash in the password needs Marathon 1.3", () => {
    const text = cluster("marathon", 'zk = "zk://user:pa/ss@10.0.0.1:2181/marathon"', "marathon = 1.1.7");
    expect(verdict(text)).toBe("error zk-malformed");
  });

  test("`@` in the masters' password is only an error for Marathon, and no message shows the password", () => {
    const environment = { ZK: "zk://user:hunter@2@10.0.0.1:2181/mesos" };
    const masters = cluster("masters", fromSecret);
    const both = `${masters}framework marathon on m1\n`;
    expect(verdict(masters, environment)).toBe("");
    expect(verdict(both, environment)).toContain(fatal);
    expect(
      JSON.stringify(diagnosticsOf(completeCluster(both), { environment }).map((each) => inWords(each).message)),
    ).not.toContain("hunter");
  });
});

describe("role names", () => {
  const invalid = "error role-invalid";
  test.each([
    ["marathon", 'mesos_role = "eng/web"', ""],
    ["marathon", 'mesos_role = "*"', ""],
    ["marathon", 'mesos_role = "eng/*"', invalid],
    ["chronos", 'mesos_role = ".."', invalid],
    ["mesos-compose", 'FRAMEWORK_ROLE = "a b"', invalid],
    ["m3s", 'FRAMEWORK_ROLE = "eng//web"', invalid],
    ["agents", 'resources = [{ name: cpus, type: SCALAR, scalar: { value: 1 }, role: "-a" }]', invalid],
    [
      "masters",
      'acls = { register_frameworks: [{ principals: { type: ANY }, roles: { values: ["a b", "eng/%"] } }] }',
      "warning role-invalid",
    ],
  ])("%s: %s", (program, settings, expected) => {
    expect(verdict(cluster(program, settings))).toBe(expected);
  });

  test("validity depends on the masters' version", () => {
    expect(verdict(cluster("chronos", 'mesos_role = "eng/web"', "mesos = 1.2.0"))).toBe(invalid);
    expect(verdict(cluster("chronos", 'mesos_role = "a b"', "mesos = 0.28.3"))).toBe("warning role-invalid");
  });
});

describe("Mesos-DNS lists", () => {
  test.each([
    ['masters = ["m1:5050", "[::1]:5050"]', 0],
    ['masters = ["m1:5050", "m1:5050"]', 1],
    ['masters = ["m1:70000", "http://m2:5050"]', 2],
    ['resolvers = ["10.0.0.9", "10.0.0.9:53"]', 1],
    ['resolvers = ["10.0.0.9", "10.0.0.9:54"]', 0],
    ['resolvers = ["10.0.0.9", "10.0.0.9"]  externalOn = false', 0],
    ["IPSources = [host, host]", 1],
    ["IPSources = []", 1],
    ['zoneResolvers = { consul: ["10.0.0.9"], myconsul: ["10.0.0.9"] }', 0],
    ['zoneResolvers = { consul: ["10.0.0.9"], "dc.consul": ["10.0.0.9"] }', 1],
    ['zoneResolvers = { "a.mesos": ["10.0.0.9"] }', 1],
    ['zoneResolvers = { corp: ["10.0.0.9"] }  domain = mesos.corp', 1],
    ["zoneResolvers = { my_zone: [] }", 2],
  ])("%s", (settings, count) => {
    expect(verdict(cluster("mesos-dns", settings))).toBe(Array(count).fill("error dns-invalid").join(", "));
  });
});
