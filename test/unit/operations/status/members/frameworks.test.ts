// `mesosc status` with the responses of Marathon and Chronos, as their sources define them.
import type { RequestListener } from "node:http";
import { expect, test } from "vitest";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { startServices, type Answers, type FakeServices } from "../fake-services.ts";

const cluster = (versions: string, framework: string): string => `cluster c { versions { mesos = 1.11.0  ${versions} } }
ensemble main { servers = ["127.0.94.9:2181"] }
node m1 at 127.0.94.1
node f[1..2] at 127.0.94.[11..12]
masters on m1
${framework}
`;

/** The output, with single spaces between the columns. */
async function statusOf(text: string, others: FakeServices, frameworks: readonly object[]): Promise<string> {
  await startServices(text, { m1: { "/master/state-summary": { slaves: [], frameworks } }, ...others });
  const folder = temporaryFolder({ "c.mesos": text });
  const { results } = await mesosc(["status", "c.mesos", "--timeout", "30"], { folder });
  return results.replaceAll(/ +/g, " ");
}

/** `InfoResource.scala` of 1.9.109, with the defaults. */
const defaults = {
  access_control_allow_origin: null,
  checkpoint: true,
  decline_offer_duration: 120_000,
  default_network_name: null,
  env_vars_prefix: null,
  executor: "//cmd",
  failover_timeout: 604_800,
  features: [],
  framework_name: "marathon",
  ha: true,
  hostname: "127.0.94.11",
  launch_token: 100,
  launch_token_refresh_interval: 30_000,
  leader_proxy_connection_timeout_ms: 5000,
  leader_proxy_read_timeout_ms: 10_000,
  local_port_max: 20_000,
  local_port_min: 10_000,
  master: "zk://127.0.94.9:2181/mesos",
  max_instances_per_offer: 5,
  mesos_bridge_name: "mesos-bridge",
  mesos_heartbeat_failure_threshold: 5,
  mesos_heartbeat_interval: 15_000,
  mesos_leader_ui_url: "http://127.0.94.1:5050/",
  mesos_role: "*",
  mesos_user: "root",
  new_group_enforce_role: "Off",
  min_revive_offers_interval: 5000,
  offer_matching_timeout: 3000,
  on_elected_prepare_timeout: 180_000,
  reconciliation_initial_delay: 15_000,
  reconciliation_interval: 600_000,
  scale_apps_initial_delay: 15_000,
  scale_apps_interval: 300_000,
  store_cache: true,
  task_launch_confirm_timeout: 300_000,
  task_launch_timeout: 300_000,
  task_lost_expunge_initial_delay: 300_000,
  task_lost_expunge_interval: 30_000,
  task_reservation_timeout: 20_000,
  webui_url: null,
  maintenance_mode: true,
};

const zookeeperDefaults = {
  zk: "zk://127.0.94.9:2181/marathon",
  zk_compression: true,
  zk_compression_threshold: 65_536,
  zk_connection_timeout: 10_000,
  zk_max_node_size: 1_024_000,
  zk_max_versions: 50,
  zk_session_timeout: 10_000,
  zk_timeout: 10_000,
};

/** A standby forwards all requests, so both instances return these responses. */
function marathon(config: object = {}, info: object = {}): Answers {
  const leader = "127.0.94.11:8080";
  return {
    "/ping": "pong",
    "/v2/leader": { leader },
    "/v2/info": {
      version: "1.9.109",
      elected: true,
      leader,
      marathon_config: { ...defaults, ...config },
      zookeeper_config: zookeeperDefaults,
      http_config: { http_port: 8080, https_port: 8443 },
      ...info,
    },
  };
}

function marathonStatus(settings: string, f1: Answers, { f2 = f1, version = "1.9.109" } = {}): Promise<string> {
  const text = cluster(`marathon = ${version}`, `framework marathon on f* { ${settings} }`);
  return statusOf(text, { f1, f2 }, [{ name: "marathon" }]);
}

const inSync = "all 3 services are in sync";

test("Marathon's defaults are in sync, and the standby doesn't get the leader's settings", async () => {
  const results = await marathonStatus("", marathon());
  expect(results).toContain("marathon 1.9.109 leader f1 in sync (not all settings reported)");
  expect(results).toContain(inSync);
});

const settings = [
  ["new_group_enforce_role = top", { new_group_enforce_role: "Top" }, "new_group_enforce_role off, not top"],
  ["enable_features = [vips, secrets]", { features: ["secrets", "vips"] }, "enable_features without"],
  ["max_instances_per_offer = 7", { max_instances_per_offer: 7 }, "max_instances_per_offer 5, not 7"],
  ["launch_tokens = 7", { launch_token: 7 }, "launch_tokens 100, not 7"],
  ["leader_proxy_read_timeout = 3s", { leader_proxy_read_timeout_ms: 3000 }, "read_timeout 10000, not 3000"],
  ["leader_proxy_connection_timeout = 3s", { leader_proxy_connection_timeout_ms: 3000 }, "timeout 5000, not 3000"],
  ['env_vars_prefix = "APP_"', { env_vars_prefix: "APP_" }, "no env_vars_prefix; the cluster file has APP_"],
] as const;

test.each(settings)("%s is recognized", async (setting, config) => {
  expect(await marathonStatus(setting, marathon(config))).toContain(inSync);
});

test.each(settings)("%s differs from the default", async (setting, _, difference) => {
  expect(await marathonStatus(setting, marathon())).toContain(difference);
});

test("a value that the option's type rejects is shown, not called a secret", async () => {
  const results = await marathonStatus("", marathon({ new_group_enforce_role: "Deep" }));
  expect(results).toContain("f1 marathon new_group_enforce_role Deep, not off");
});

test.each([
  ["", 5],
  ["max_tasks_per_offer = 7", 7],
  ["max_instances_per_offer = 7", 7],
])("Marathon 1.4 reports one limit for two options: %s", async (setting, limit) => {
  const config = { max_instances_per_offer: limit };
  const answers = marathon({}, { version: "1.4.13", marathon_config: config, event_subscriber: null });
  expect(await marathonStatus(setting, answers, { version: "1.4.13" })).toContain(inSync);
});

test("Marathon 0.8 reports derived values, and Scala durations", async () => {
  const zookeeper = { zk_hosts: "127.0.94.9:2181", zk_timeout: { length: 10, unit: "SECONDS" } };
  const answers = marathon({}, { version: "0.8.2", marathon_config: {}, zookeeper_config: zookeeper });
  expect(await marathonStatus("", answers, { version: "0.8.2" })).toContain(inSync);
});

test("an instance that becomes a standby between two requests doesn't get the new leader's settings", async () => {
  const leader = "127.0.94.12:8080";
  const f1 = marathon({ hostname: "127.0.94.12" }, { leader });
  const results = await marathonStatus("", f1, { f2: { ...f1, "/v2/leader": { leader } } });
  expect(results).toContain("leader f2 in sync");
  expect(results).toContain(inSync);
});

test("a standby with the leader's short name is not the leader", async () => {
  const leader = "f2.east.example.com:8080";
  const answers = { ...marathon({ hostname: "f2.east.example.com" }, { leader }), "/v2/leader": { leader } };
  const results = await marathonStatus('on f1 { hostname = "f2.east.example.com" }', answers);
  expect(results).toContain("leader f1 in sync");
});

test("without elections, the leader is unknown and not missing", async () => {
  expect(await marathonStatus("", { "/ping": "pong" })).toContain(inSync);
});

test.each([
  ["2.4.0", [{ name: "chronos-2.4.0", pid: "scheduler-1@127.0.94.12:40000" }], "chronos - in sync"],
  ["3.0.2", [{ name: "chronos", pid: "scheduler-1@127.0.94.12:40000" }], "chronos - leader f2 in sync"],
  ["3.0.2", [{ name: "chronos", hostname: "127.0.94.11" }], "chronos - leader f1 in sync"],
  ["3.0.2", [{ name: "chronos", active: false }], "f[1..2] chronos not registered with the leading master m1"],
])("Chronos %s gets no request, which could crash it: %j", async (version, frameworks, expected) => {
  const requests: unknown[] = [];
  const chronos: RequestListener = ({ url }, response) => {
    requests.push(url);
    response.end("pong");
  };
  const text = cluster(`chronos = ${version}`, 'framework chronos on f* { zk_path = "/chronos" }');
  const results = await statusOf(text, { f1: chronos, f2: chronos }, frameworks);
  expect(results).toContain(expected);
  expect(results).not.toContain("no leader");
  expect(requests).toEqual([]);
});
