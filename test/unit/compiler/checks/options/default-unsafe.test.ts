// The defaults of daemons: the unsafe ones are replaced or removed, and a running cluster can keep them.
import { describe, expect, test } from "vitest";
import { noSettings } from "../../../../../src/compiler/settings/settings.ts";
import { messageOf } from "../../../../../src/compiler/diagnostics/describe.ts";
import { applyEdits } from "../../../../../src/compiler/diagnostics/fixes.ts";
import { analysisOf, diagnosticsOf } from "../../../../helpers/analyze.ts";
import { importAgain } from "../../../../helpers/import-again.ts";

const cluster = (framework: string): string => `cluster c { os = centos7  versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
masters on m*
framework ${framework}
`;

const found = (source: string) => diagnosticsOf(source).filter(({ code }) => code.code === "default-unsafe");

const valueOf = (source: string, option: string): string | undefined =>
  analysisOf(source).checked?.roles.at(-1)?.members[0]?.settings.get(option)?.text;

describe("an option without a safe default", () => {
  test.each([
    ["chronos on m[1..2]", "zk_path", "/chronos"],
    ['chronos on m[1..2] { zk_hosts = "10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181" }', "zk_path", "/chronos"],
    ["chronos on m[1..2] { on m1 { zk = main/chronos } }", "zk_path", "/chronos"],
    ["mesos-dns on m1", "resolvers", '["8.8.8.8"]'],
    ["mesos-dns on m1 { externalOn = true }", "resolvers", '["8.8.8.8"]'],
  ])("is an error in %s, whose fix keeps the value", (framework, option, value) => {
    const source = cluster(framework);
    const [error, ...others] = found(source);
    expect([error?.code.severity, others]).toEqual(["error", []]);
    if (error?.fix === undefined) throw new Error("the error has no fix");
    expect(messageOf(error)).toContain(`has to set \`${option}\``);
    expect(valueOf(applyEdits(error.span.source, error.fix.edits), option)).toBe(value);
  });

  test.each([
    "chronos on m[1..2] { zk = main/chronos }",
    'chronos on m[1..2] { zk_path = "/chronos/state" }',
    "chronos as batch on m[1..2]",
    "mesos-dns on m1 { resolvers = [10.0.0.53] }",
    "mesos-dns on m1 { externalOn = false }",
  ])("isn't missing in %s", (framework) => {
    expect(found(cluster(framework))).toEqual([]);
  });

  test.each([
    ["chronos on m[1..2]", /zk_path += "\/chronos"/],
    ["mesos-dns on m1", /resolvers += .*8\.8\.8\.8/],
    ['m3s on m1 { MESOS_MASTER = "10.0.0.1:5050" }', /K3S_TOKEN += unset/],
  ])("is written by import for %s", async (framework, setting) => {
    const settings = { ...noSettings, severities: new Map([["default-unsafe", "off"] as const]) };
    const { checked } = analysisOf(cluster(framework), { settings });
    const { text = "", comparison } = checked === undefined ? {} : await importAgain(checked);
    expect(text).toMatch(setting);
    expect(found(text)).toEqual([]);
    expect(comparison?.flatMap(({ differences }) => differences)).toEqual([]);
  });
});

describe("the user of a framework's tasks", () => {
  const strict = { unstated: ["default-unsafe"] };
  const missingIn = (source: string) =>
    diagnosticsOf(source, strict).filter(({ code }) => code.code === "default-unsafe");

  test.each([
    ["marathon on m1 { version = 1.9.109 }", "mesos_user"],
    ["marathon on m1 { version = 1.9.109  user = web }", "mesos_user"],
    ["marathon on m1 { version = 1.4.13 }", "mesos_user"],
    ["marathon on m[1..2] { version = 1.9.109  on m1 { mesos_user = root } }", "mesos_user"],
    ["chronos on m1 { zk = main/chronos  user = web }", "chronos.user"],
    ['mesos-compose on m1 { MESOS_MASTER = "10.0.0.1:5050" }', "FRAMEWORK_USER"],
    ['m3s on m1 { MESOS_MASTER = "10.0.0.1:5050"  K3S_TOKEN = unset  DS_MYSQL_PASSWORD = unset }', "FRAMEWORK_USER"],
  ])("has no default in %s, and the fix keeps root", (framework, key) => {
    const [error, ...others] = missingIn(cluster(framework));
    expect([error?.fix?.title, others]).toEqual([`Add \`${key} = root\``, []]);
    expect(error?.fix && missingIn(applyEdits(error.span.source, error.fix.edits))).toEqual([]);
  });

  test.each([
    "marathon on m1 { version = 1.9.109  mesos_user = nobody }",
    "marathon on m1 { version = 1.9.109  mesos_user = unset }",
    "marathon on m1 { version = 1.4.13  user = web }",
  ])("is chosen in %s", (framework) => {
    expect(missingIn(cluster(framework))).toEqual([]);
  });
});

describe("a quiet Mesos", () => {
  const withRoles = (roles: string): string => `cluster c { os = debian12  versions { mesos = 1.11.0-0.9.0 } }
node m1 at 10.0.0.1
ensemble main on m1
${roles}
`;

  test.each([
    ["masters on m1 { quiet = true }", "/var/log/mesos"],
    ["masters on m1\nagents on m1 { quiet = true }", "/var/log/mesos"],
    ["masters on m1\nagents on m1\nagents as gpu on m1 { port = 5052  quiet = true }", "/var/log/mesos-gpu"],
  ])("requires log_dir in %j, and the fix keeps the log", (roles, directory) => {
    const [error] = found(withRoles(roles));
    if (error?.fix === undefined) throw new Error("there is no error with a fix");
    const fixed = applyEdits(error.span.source, error.fix.edits);
    expect(fixed).toContain(`log_dir = "${directory}"`);
    expect(found(fixed)).toEqual([]);
  });

  test("can do without log files, as import states", async () => {
    const { checked } = analysisOf(withRoles("masters on m1 { quiet = true  log_dir = unset }"));
    const { text = "" } = checked === undefined ? {} : await importAgain(checked);
    expect(text).toMatch(/log_dir += unset/);
    expect(found(text)).toEqual([]);
  });
});

const kept = "K3S_TOKEN = unset  DS_MYSQL_PASSWORD = unset";
const withMaster = (framework: string, settings: string): string =>
  cluster(`${framework} on m1 { MESOS_MASTER = "10.0.0.1:5050"  ${settings} }`);

test("M3s doesn't log its tasks, which contain passwords", () => {
  expect(valueOf(withMaster("m3s", kept), "LOGLEVEL")).toBe("info");
});

test.each([
  ["m3s", "", ["DS_MYSQL_PASSWORD", "K3S_TOKEN"]],
  ["m3s", "DS_MYSQL = false  DS_ETCD = true", ["K3S_TOKEN"]],
  ["m3s", kept, []],
  ["m3s", `${kept}  MESOS_SSL = true  MESOS_PASSWORD = a`, ["SKIP_SSL"]],
  ["mesos-compose", "MESOS_SSL = true  MESOS_PASSWORD = a", ["SKIP_SSL"]],
  ["mesos-compose", "MESOS_SSL = true  MESOS_PASSWORD = a  SKIP_SSL = true", []],
  ["mesos-compose", "MESOS_PASSWORD = a", []],
])("%s with %j has to set %j", (framework, settings, options) => {
  const names = found(withMaster(framework, settings)).map((error) => /`(\w+)`/.exec(messageOf(error))?.[1] ?? "");
  expect(names.toSorted()).toEqual(options);
});

test("the jobs of an old Chronos survive its downtime and the restart of an agent", () => {
  const source = cluster("chronos on m1 { version = 2.1.0  packaging = tarball  zk = main/chronos }");
  expect([valueOf(source, "failover_timeout"), valueOf(source, "mesos_checkpoint")]).toEqual(["604800", "true"]);
});
