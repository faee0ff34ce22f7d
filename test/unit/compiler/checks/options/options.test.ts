// Tests option-conflict, option-required and option-managed for several versions.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";
import { completeCluster } from "../../../../helpers/findings.ts";

/** The errors of a cluster with these versions and one block. */
function found(versions: string, role: string, settings: string): string[] {
  const on = { ensemble: "ensemble main", masters: "masters", agents: "agents", marathon: "framework marathon" }[role];
  const text = completeCluster(`cluster c { versions { ${versions} } }\n${on ?? ""} on m[1..3] { ${settings} }`);
  return diagnosticsOf(text, { environment: { SECRET: "s3cr3t" } })
    .filter(({ code }) => code.severity === "error")
    .map((diagnostic) => `${diagnostic.code.code}: ${inWords(diagnostic).message}`);
}

test.each([
  ["mesos = 1.11.0", "masters", 'ip = "10.0.0.1"  ip_discovery_command = "/x"', "ip_discovery_command", "ip"],
  [
    "mesos = 0.28.3",
    "masters",
    "registry_strict = true  registry = in_memory",
    "registry = in_memory",
    "registry_strict",
  ],
  ["mesos = 1.11.0", "masters", "zk = main/mesos  master_detector = x  master_contender = x", "master_detector", "zk"],
  ["mesos = 1.11.0", "agents", 'ip6 = "::1"  ip6_discovery_command = "/x"', "ip6_discovery_command", "ip6"],
  [
    "marathon = 1.4.13",
    "marathon",
    'mesos_authentication_secret = secret("env:SECRET")  mesos_authentication_secret_file = "/s"',
    "mesos_authentication_secret_file",
    "mesos_authentication_secret",
  ],
  ["marathon = 0.13.0", "marathon", "metrics = false  enable_metrics = true", "enable_metrics", "metrics"],
])("%s, %s { %s }: %s conflicts with %s", (versions, role, settings, later, first) => {
  expect(found(versions, role, settings)).toContainEqual(
    expect.stringMatching(`^option-conflict: \`${later}\` and \`${first}\\b.* cannot be used together in `),
  );
});

test.each([
  ["mesos = 1.11.0", "masters", "authenticate_http_frameworks = true", "`http_framework_authenticators`"],
  ["mesos = 1.11.0", "masters", "master_detector = x", "`master_contender`"],
  ["mesos = 1.4.0", "agents", "authenticate_http_executors = true", "`executor_secret_key`"],
  ["mesos = 1.5.0", "agents", "authenticate_http_executors = true", "`jwt_secret_key`"],
  ["mesos = 1.4.0", "agents", "image_providers = docker", "`filesystem/linux` in `isolation`"],
  // Without another network isolator, the agent adds network/cni.
  ["mesos = 1.11.0", "agents", 'network_cni_config_dir = "/c"', "`network_cni_plugins_dir`"],
  ["marathon = 1.11.24", "marathon", "metrics_statsd = true  metrics_statsd_host = h", "`metrics_statsd_port`"],
  [
    "marathon = 1.11.24",
    "marathon",
    "metrics_datadog = true  metrics_datadog_protocol = api",
    "`metrics_datadog_api_key`",
  ],
  ["marathon = 1.4.13", "marathon", 'plugin_dir = "/p"', "`plugin_conf`"],
  ["marathon = 1.5.15", "marathon", "gpu_scheduling_behavior = restricted", "`gpu_resources` in `enable_features`"],
  [
    "zookeeper = 3.8.0",
    "ensemble",
    "secureClientPort = 2281",
    "`org.apache.zookeeper.server.NettyServerCnxnFactory` in `serverCnxnFactory`",
  ],
])("%s, %s { %s } requires %s", (versions, role, settings, needed) => {
  const [name = ""] = settings.split(" ");
  expect(found(versions, role, settings)).toContainEqual(
    expect.stringMatching(
      `^option-required: \`${name}\\b.*\` requires ${needed} in .* ${versions.replace(/.*= /, "")}$`,
    ),
  );
});

test.each([
  ["zookeeper = 3.8.0", "ensemble", 'dynamicConfigFile = "/x"', "mesosc writes the list of servers to zoo.cfg"],
  ["zookeeper = 3.8.0", "ensemble", "peerType = observer", "mesosc derives it from `observers`"],
  ["mesos = 1.11.0", "masters", "help = true", "the daemon would print its options and exit"],
  ["marathon = 0.8.2", "marathon", 'zk_hosts = "a:2181"', "mesosc sets `zk`, and Marathon accepts only one of the two"],
])("%s, %s { %s } is managed: %s", (versions, role, settings, reason) => {
  const [name = ""] = settings.split(" ");
  expect(found(versions, role, settings)).toContainEqual(
    expect.stringMatching(`^option-managed: \`${name}\` (?:cannot be set manually|is observer, .*): ${reason}$`),
  );
});

test.each([
  ["mesos = 1.11.0", "masters", 'ip_discovery_command = "/bin/ip"'],
  ["mesos = 1.11.0", "masters", "master_detector = x  master_contender = x"],
  ["mesos = 1.11.0", "masters", "authenticate_http_frameworks = false"],
  ["mesos = 1.11.0", "agents", 'containerizers = docker  network_cni_config_dir = "/c"'],
  ["mesos = 1.3.2", "agents", 'image_providers = docker  isolation = ["docker/runtime"]'],
  ["marathon = 1.7.236", "marathon", "gpu_scheduling_behavior = undefined"],
  ["marathon = 1.8.180", "marathon", "gpu_scheduling_behavior = restricted"],
  ["marathon = 0.11.1", "marathon", "metrics_statsd = true"],
  ["zookeeper = 3.8.0", "ensemble", "peerType = participant"],
  // The password can come from its environment variable.
  [
    "marathon = 1.4.13",
    "marathon",
    'disable_http = true  ssl_keystore_path = "/k"  environment { MESOSPHERE_KEYSTORE_PASS = secret("env:SECRET") }',
  ],
])("%s, %s { %s } is accepted", (versions, role, settings) => {
  const all = found(versions, role, settings);
  expect(all.filter((each) => /^option-(conflict|required|managed)/.test(each))).toEqual([]);
});

test("a conflict shows both options, and the fix removes the later one", () => {
  const [conflict] = diagnosticsOf(
    completeCluster('masters on m[1..3] { modules_dir = "/m"  modules = { libraries: [] } }'),
  );
  expect(conflict?.related.map(({ message }) => message)).toEqual(["set here"]);
  expect(conflict?.fix?.title).toBe("Remove `modules`");
});
