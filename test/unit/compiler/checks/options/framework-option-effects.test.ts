// Effects of Marathon and Chronos options on other services, and options without effect.
import { expect, test } from "vitest";
import { messages, completeCluster } from "../../../../helpers/findings.ts";
import { planBetween, stepsBetween } from "../../../../helpers/plan.ts";

const framework = (settings: string, release = "marathon = 1.10.26", nodes = "m[1..2]"): string => {
  const [name = ""] = release.split(" ");
  const required = name === "chronos" ? '  zk_path = "/chronos"' : "";
  return `cluster c { versions { ${release} } }\nframework ${name} on ${nodes} { ${settings}${required} }\n`;
};
const chronos = "chronos = 3.0.2";

test.each([
  ["ha = false", "makes every instance a leader"],
  ['access_control_allow_origin = ["http://a", "http://b"]', "allows only the last origin in the list"],
  ["logging_level = warning", "logs at `debug`"],
  ['http_credentials = "user:pass:word"', "rejects all clients"],
  ["internal_store_backend = mem", "they are lost at a restart"],
])("Marathon with %s is risky", (settings, text) => {
  expect(messages("setting-risky", framework(settings))).toEqual([expect.stringContaining(text)]);
});

test.each([
  ['access_control_allow_origin = "http://a"', "marathon = 1.10.26"],
  ["logging_level = WARN", "marathon = 1.10.26"],
  ["logging_level = fatal", "marathon = 0.11.1"],
  ['http_credentials = "user:password"', "marathon = 1.10.26"],
  ["disable_http = true", "marathon = 1.10.26"],
])("%s is fine for %s", (settings, release) => {
  expect(messages("setting-risky", framework(settings, release))).toEqual([]);
});

test("some settings are only risky with several instances", () => {
  expect(messages("setting-risky", framework("ha = false", undefined, "m1"))).toEqual([]);
  expect(messages("setting-risky", framework("disable_http = true", chronos, "m1"))).toEqual([]);
  expect(messages("setting-risky", framework("disable_http = true", chronos))).toEqual([
    "`disable_http = true` prevents standbys from forwarding requests: they always connect to the leader over plain HTTP",
  ]);
});

test.each([
  ["marathon = 1.10.26", "https_port = 8444", "ssl_keystore_path"],
  ["marathon = 1.10.26", "http_realm = Apps", "http_credentials"],
  ["marathon = 1.10.26", 'metrics_statsd_host = "statsd"', "metrics_statsd"],
  ["marathon = 1.10.26", "max_apps = 10", "no longer limits"],
  ["marathon = 1.10.26", "zk_compression = false", "no longer compresses"],
  ["marathon = 1.4.13", "zk_compression = false", "legacy_zk"],
  ["marathon = 1.5.15", "draining_seconds = 60", "never declines offers"],
  ["marathon = 1.6.590", "draining_seconds = 60", "maintenance_mode"],
  ["marathon = 1.10.26", "maintenance_mode = false  draining_seconds = 60", "`maintenance_mode` is disabled"],
  [chronos, "cassandra_ttl = 30d", "the history is never deleted"],
  [chronos, "task_epsilon = 5min", "doesn't use it"],
  [chronos, "graphite_host_port = graphite", "host:port"],
  [chronos, 'cassandra_contact_points = "c1"  cassandra_user = chronos', "cassandra_password"],
])("%s ignores %s", (release, settings, text) => {
  expect(messages("setting-ineffective", framework(settings, release))).toEqual([expect.stringContaining(text)]);
});

test.each([
  ["marathon = 1.3.14", "max_apps = 10  zk_compression = false"],
  ["marathon = 1.1.7", "killsPerBatch = 10"],
  ["marathon = 1.4.13", "internal_store_backend = legacy_zk  zk_compression = false"],
  ["marathon = 1.10.26", "draining_seconds = 60"],
  ["chronos = 2.5.1", "task_epsilon = 5min"],
])("%s uses %s", (release, settings) => {
  expect(messages("setting-ineffective", framework(settings, release))).toEqual([]);
});

test("service ports need a range", () => {
  expect(messages("limits-disagree", framework("local_port_min = 30000"))).toHaveLength(1);
  expect(messages("limits-disagree", framework("local_port_min = 30000  local_port_max = 40000"))).toEqual([]);
});

test("links to Mesos can be paths", () => {
  expect(messages("wrong-type", framework('mesos_leader_ui_url = "/mesos"'))).toEqual([]);
  expect(messages("wrong-type", framework('mesos_leader_ui_url = "mesos:5050"'))).toHaveLength(1);
});

test("HTTPS-only instances verify each other's names in certificates", () => {
  const tls = 'disable_http = true  ssl_keystore_path = "/k"  ssl_keystore_password = "p"';
  const found = (settings: string, nodes?: string) =>
    messages("certificate-address", framework(`${tls}  ${settings}`, undefined, nodes));
  expect(found("")).toEqual([
    "instances of framework marathon verify each other's certificates against IP addresses, such as 10.0.0.1",
  ]);
  expect(found('hostname = "${node.name}.example.com"')).toEqual([]);
  expect(found("leader_proxy_ssl_ignore_hostname = true")).toEqual([]);
  expect(found("", "m1")).toEqual([]);
});

test("masters since 1.9 reject a changed principal", () => {
  const cluster = (mesos: string, settings: string) =>
    `cluster c { versions { mesos = ${mesos}  marathon = 1.8.222 } }\nmasters on m[1..3]\nframework marathon on m[1..2] { ${settings} }\n`;
  const changed = (mesos: string, before: string, after: string) =>
    messages("principal-changed", cluster(mesos, after), { previous: cluster(mesos, before) });
  const [apps, web] = ["apps", "web"].map((name) => `mesos_authentication_principal = ${name}`) as [string, string];
  expect(changed("1.9.0", apps, web)).toEqual([
    "framework marathon on m1 and m2 changes its principal, so the masters will reject it",
  ]);
  expect(changed("1.9.0", "", web)).toHaveLength(1);
  expect(changed("1.8.0", apps, web)).toEqual([]);
  expect(changed("1.9.0", apps, `${apps}  zk_timeout = 20s`)).toEqual([]);
  // With a different path, it is a different framework.
  expect(changed("1.9.0", apps, `${web}  zk = main/other`)).toEqual([]);
});

test.each([
  ["marathon = 1.8.222", "mesos_user = joe", "also set `user` in the apps"],
  ["marathon = 1.10.26", "env_vars_prefix = APP_", "update apps that read variables"],
  ["marathon = 1.10.26", "metrics_name_prefix = apps", "update dashboards and alerts"],
  ["marathon = 1.10.26", "mesos_role = web", "set the new `role` on all apps"],
  [chronos, "chronos.user = joe", "update `runAsUser` in existing jobs"],
])("the plan for %s with a new %s names the clients that need it", (release, settings, text) => {
  const { outside } = planBetween(
    completeCluster(framework("", release)),
    completeCluster(framework(settings, release)),
  );
  expect(outside.map((each) => each.text)).toEqual([expect.stringContaining(text)]);
});

test("only the previous credentials can read the data in ZooKeeper", () => {
  const marathon = (login: string) =>
    completeCluster(framework(`zk = "zk://${login}10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/marathon"`));
  const steps = (before: string, after: string) => stepsBetween(marathon(before), marathon(after));
  expect(steps("a:b@", "a:c@")).toContain("can be read only with the previous credentials");
  expect(steps("a:b@", "")).toContain("can be read only with the previous credentials");
  expect(steps("", "a:b@")).not.toContain("previous credentials");
  const auth = (settings: string) => completeCluster(framework(settings, chronos));
  expect(stepsBetween(auth('zk_auth = "a:b"'), auth('zk_auth = "a:c"'))).toContain(
    "can be modified only with the previous credentials",
  );
  expect(stepsBetween(auth('zk_auth = "a:b"'), auth(""))).toContain(
    "can be modified only with the previous credentials",
  );
});
