// What `install = true` installs for each finding, and what it can't install.
import { expect, test } from "vitest";
import { messageOf } from "../../../../src/compiler/diagnostics/describe.ts";
import { planJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { printPlan } from "../../../../src/operations/plan/output/print-plan.ts";
import { requirementsOf } from "../../../../src/operations/preflight/requirements.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { planBetween } from "../../../helpers/plan.ts";

const source = (ensemble: string, more = "", cluster = "os = debian12  install = true"): string =>
  `cluster c { ${cluster} }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* { ${ensemble} }\n${more}`;
const tarball = "packaging = tarball  version = 3.9.7  user = zk";

function failures(text: string, outcome = "missing") {
  const { cluster } = analysisOf(text, { withoutSecrets: true });
  if (cluster?.nodes[0] === undefined) throw new Error("the cluster file has no nodes");
  return requirementsOf(cluster, cluster.nodes[0]).flatMap((each) => each.failures[outcome] ?? []);
}

const installs = (text: string, outcome?: string) => failures(text, outcome).flatMap((each) => each.installs ?? []);

test("a rollout requires tar and flock, and with TLS also openssl", () => {
  const tools = (settings: string): readonly string[] =>
    failures(source(settings, "", "os = debian12"))
      .filter(({ severity }) => severity === "error")
      .flatMap(({ message }) => /needs (\w+), which/.exec(message)?.[1] ?? []);
  expect(tools("")).toEqual(["tar", "flock"]);
  expect(tools(`${tarball}  tls = true`)).toEqual(["openssl", "tar", "flock"]);
});

test.each([
  ["debian12", "1.11.0-0.9.0", ["ZooKeeper", "Mesos"], ["Marathon", "Chronos"]],
  ["ubuntu20.04", "1.11.0-0.9.0", ["ZooKeeper"], ["Mesos", "Marathon", "Chronos"]],
  ["debian12", "1.11.0", ["ZooKeeper"], ["Mesos", "Marathon", "Chronos"]],
])("on %s with Mesos %s, only published packages are advised", (os, version, packaged, built) => {
  const roles = "masters on z*\nagents on z*\nframework marathon on z*\nframework chronos on z* { http_port = 4400 }";
  const found = JSON.stringify(failures(source("", roles, `os = ${os}  versions { mesos = ${version} }`)));
  const named = (pattern: RegExp): readonly unknown[] => [
    ...new Set([...found.matchAll(pattern)].map(([, name]) => name)),
  ];
  expect(named(/install the \w+ package of (\w+)/g)).toEqual(packaged);
  expect(named(/install your own build of (\w+)/g)).toEqual(built);
});

test("nothing is installed without the setting", () => {
  expect(installs(source(tarball, "", "os = debian12"))).toEqual([]);
});

test("a tarball comes with Java, its user and the tools", () => {
  const url = "https://archive.apache.org/dist/zookeeper/zookeeper-3.9.7/apache-zookeeper-3.9.7-bin.tar.gz";
  expect(installs(source(tarball, "", "os = rhel9  install = true"))).toMatchObject([
    { tarball: { url, prefix: "/opt/apache-zookeeper-3.9.7-bin" } },
    { package: "java-17-openjdk-headless" },
    { user: "zk" },
    ...["gzip", "tar", "util-linux", "diffutils", "findutils"].map((name) => ({ package: name })),
  ]);
});

test.each([
  ["3.9.7", "", "https://downloads.apache.org/zookeeper/zookeeper-3.9.7/apache-zookeeper-3.9.7-bin.tar.gz"],
  ["3.9.7", 'software { mirror = "https://example.com/zk" }', ""],
  ["3.5.4", "", "https://downloads.apache.org/zookeeper/zookeeper-3.5.4-beta/zookeeper-3.5.4-beta.tar.gz"],
])("the first site for %s with `%s`", (version, settings, firstUrl) => {
  const [first] = installs(source(`packaging = tarball  version = ${version}  ${settings}`));
  expect(first).toMatchObject({ tarball: { firstUrl, prefix: expect.not.stringContaining("beta") } });
});

test.each(['home = "/opt/jdk-17"', "version = 21"])("the default Java isn't installed for `%s`", (setting) => {
  expect(installs(source(`${tarball}  jvm { ${setting} }`))).not.toContainEqual({ package: "default-jre-headless" });
});

test("only a pinned package replaces another version", () => {
  const upgrade = (name: string) =>
    installs(source(tarball, `masters on z* { version = 1.11.0  software { packages = ["${name}"] } }`), "different");
  expect(upgrade("mesos")).toEqual([]);
  expect(upgrade("mesos=1.11.0*")).toMatchObject([{ daemon: { packages: ["mesos=1.11.0*"], isUpgrade: true } }]);
});

test.each([
  ["error: installing the tarball of ZooKeeper requires an explicit version", source("packaging = tarball")],
  ["warning: Debian 12 has no package of", source("", "masters on z*")],
  ["warning: mesosc can't upgrade ZooKeeper in /opt/zk", source(`${tarball}  prefix = "/opt/zk"`)],
  ["downloaded without TLS", source(`${tarball}  software { mirror = "http://mirror.example" }`)],
  ["`tarball` has no effect", source('software { tarball = "vendor" }')],
  ["`software` has no effect", source("software { packages = [extra] }", "", "os = debian12")],
])("reports %s", (expected, text) => {
  const own = analysisOf(text, { unstated: true }).diagnostics.filter(({ code }) => code.code === "install-incomplete");
  expect(own.map((each) => `${each.code.severity}: ${messageOf(each)}`)).toEqual([expect.stringContaining(expected)]);
});

test.each([
  'packages = ["--purge"]',
  'packages = ["a b"]',
  'packages = ["sudo-"]',
  'sha512 = "abc"',
  'mirror = "ftp://x"',
])("rejects `%s`", (setting) =>
  expect(analysisOf(source(`${tarball}  software { ${setting} }`)).checked).toBeUndefined(),
);

test.each([
  ["debian12", "cron"],
  ["centos6", "cronie"],
])("backups on %s without systemd come with %s", (os, name) => {
  const text = source(`${tarball}  backup { to = "/backup" }`, "", `os = ${os}  init = sysv  install = true`);
  expect(installs(text)).toContainEqual({ package: name });
});

const planned = (after: string, before = source(tarball, "", "os = debian12")) =>
  planJson(planBetween(before, after)).steps;
const masters = (version: string, name: string): string =>
  source(tarball, `masters on z* { version = ${version}  software { packages = ["${name}"] } }`);

test("`plan` begins with an installation only for new and upgraded services", () => {
  expect(planned(source(tarball))).toEqual([]);
  expect(planned(source(`${tarball}  maxClientCnxns = 9`))).toMatchObject([{ action: "restart" }]);
  expect(planned(source(tarball.replace("3.9.7", "3.9.6"))).map(({ text }) => text)).toEqual([
    "software: install on z[1..3], where missing: ZooKeeper 3.9.6",
    "zookeeper: switch to 3.9.6 during a rolling restart of z[1..3], leader last",
  ]);
  expect(planned(source(tarball).replaceAll("1..3", "1..5"))[0]).toMatchObject({
    action: "install",
    nodes: ["z4", "z5"],
    software: ["default-jre-headless", "ZooKeeper 3.9.7", "the user zk"],
  });
});

test("on hosts with services, `plan` installs packages in the step of their role", () => {
  expect(planned(masters("1.11.0", "mesos"))).toMatchObject([
    { software: ["mesos"], text: expect.stringContaining("install mesos where missing, and start z[1..3]") },
  ]);
});

test("`plan` leaves an upgrade to the operator unless the package is pinned", () => {
  const upgrade = (name: string): string =>
    printPlan(planBetween(masters("1.10.0", "mesos"), masters("1.11.0", name)), "text");
  expect(upgrade("mesos")).toContain("Install the new version before");
  expect(upgrade("mesos=1.11.0")).not.toContain("Install the new version before");
});

const logger = (parameters: string): string => `container_logger = org_apache_mesos_LogrotateContainerLogger
  modules = '{"libraries": [{"file": "/usr/lib/l.so", "modules": [{"name": "org_apache_mesos_LogrotateContainerLogger"${parameters}}]}]}'`;

test.each([
  ["dvdcli", "error", "isolation = [filesystem/linux, docker/volume]"],
  ["dvdcli", "warning", "isolation = [filesystem/linux, docker/volume]  containerizers = [docker]"],
  ["ip", "error", "isolation = [network/port_mapping]"],
  ["tc", "error", "isolation = [network/port_mapping]"],
  ["ethtool", "error", "isolation = [network/port_mapping]"],
  ["perf", "error", "isolation = [cgroups/perf_event]  perf_events = [cycles]"],
  ["perf", "warning", "isolation = [cgroups/perf_event]"],
  ["logrotate", "error", logger("")],
  ["logrotate", "warning", logger(', "parameters": [{"key": "logrotate_path", "value": "/opt/l"}]')],
  ["du", "warning", "isolation = [disk/du]"],
])("an agent without %s gets the severity %s with `%s`", (program, severity, settings) => {
  const text = source("", `masters on z*\nagents on z1 { ${settings} }`, "os = debian10  versions { mesos = 1.11.0 }");
  expect(failures(text).find(({ message }) => message.startsWith(`${program} is not`))?.severity).toBe(severity);
  // The agent only checks that some of them exist.
  const errors = failures(text, "failed").filter((each) => each.severity === "error");
  expect(errors.filter(({ message }) => !message.startsWith("Docker"))).toEqual([]);
});
