// The completions that the server suggests, and their order.
import { expect, test } from "vitest";
import { optionIn } from "../../../../src/compiler/catalog/option.ts";
import { codes } from "../../../../src/surfaces/explain/codes.generated.ts";
import { isLaunchName } from "../../../../src/compiler/model/launch.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { accept, labelsAt, offered, offeredAt } from "./accept.ts";
import { openTexts } from "./in-memory.ts";

function around(setting: string, role = "masters"): string {
  return `cluster c { versions { mesos = 1.11.0 } }
let dir = "/srv"
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
${role} on m[1..3] { ${setting} }
`;
}

const general = ["$dir", "file", "json", "secret"];

test.each([
  ["acls = { permissive: true, run_tasks: [{ | }] }", ["principals", "users"]],
  ["acls = { run_tasks: [{ principals: { | } }] }", ["type", "values"]],
  ["acls = { run_tasks: [{ principals: { type: ANY, | } }] }", ["values"]],
  ["acls = { run_tasks: [{ principals: { type: | } }] }", ["ANY", "NONE", "SOME"]],
  ['acls = { run_tasks: [{ principals: { type: "|" } }] }', ["ANY", "NONE", "SOME"]],
  ["acls = { permissive: | }", ["false", "true"]],
  ['acls = { permissive: "|" }', []],
  ["credentials = [{ | }]", ["principal", "secret"]],
  ['credentials = [{ principal: "p", | }]', ["secret"]],
  ['credentials = [{ "|" }]', ["principal", "secret"]],
  ['credentials = [{ principal: "p", secret: | }]', general],
  ["weights = { | }", []],
  ["work_dir = { | }", []],
])("masters { %s }", async (setting, expected) => {
  const labels = await labelsAt(around(setting));
  expect(labels.filter((label) => !label.startsWith("${"))).toEqual(expected);
});

test.each([
  ["masters", "packaging = custom  service { | }", ["executable"]],
  ["masters", "service { | }", []],
  ["ensemble other", "packaging = custom  service { | }", ["config_file", "working_directory"]],
  ["ensemble other", "packaging = custom  jvm { | }", ["classpath", "jar", "main_class"]],
  ["framework marathon", "packaging = custom  service { | }", ["working_directory"]],
  ["framework marathon", "jvm { | }", []],
])("%s { %s } suggests only the installation settings that apply", async (role, setting, expected) => {
  expect((await labelsAt(around(setting, role))).filter(isLaunchName).sort()).toEqual(expected);
});

test("fields depend on the version", async () => {
  expect(await labelsAt(around("acls = { | }"))).toContain("view_tasks");
  expect(await labelsAt(around("acls = { | }").replace("1.11.0", "0.28.0"))).not.toContain("view_tasks");
});

test.each([
  ["isolation = [|]", "cgroups/mem"],
  ["isolation = [posix/cpu, |]", "cgroups/mem"],
  ['isolation = "|"', "cgroups/mem"],
  ['isolation = "posix/cpu,|"', "cgroups/mem"],
  ['logging_level = "|"', "WARNING"],
  ['init = "|"', "systemd"],
  ['launcher = "|"', "posix"],
  ['version = "|"', "1.9.0"],
])("agents { %s }", async (setting, expected) => {
  expect(await labelsAt(around(setting, "agents"))).toContain(expected);
});

test("unique list items are suggested once", async () => {
  expect(await labelsAt(around("isolation = [posix/cpu, |]", "agents"))).not.toContain("posix/cpu");
  expect(await labelsAt(around("isolation = [posix/cpu|]", "agents"))).toContain("posix/cpu");
  expect(await labelsAt(around('isolation = "posix/cpu, |"', "agents"))).not.toContain("posix/cpu");
});

test.each([
  ['isolation = "|"', "cgroups/mem", 'isolation = "cgroups/mem"'],
  ['isolation = "posix/cpu, po|six/mem,disk/du"', "cgroups/mem", 'isolation = "posix/cpu, cgroups/mem,disk/du"'],
  ['isolation = "posix/cpu,|"', "cgroups/mem", 'isolation = "posix/cpu,cgroups/mem"'],
  ['logging_level = "IN|FO"', "WARNING", 'logging_level = "WARNING"'],
  ["isolation = |", "posix/cpu,posix/mem", 'isolation = "posix/cpu,posix/mem"'],
  ["acls = { | }", "run_tasks", "acls = { run_tasks: [{  }] }"],
  ["acls = { permissive| }", "permissive", "acls = { permissive: x }"],
  ['acls = { "|": 1 }', "permissive", 'acls = { "permissive": 1 }'],
])("%s, %s", async (setting, label, expected) => {
  expect(await accept(around(setting, "agents"), label)).toBe(around(expected, "agents"));
});

const observed = `cluster c
node m[1..5] at 10.0.0.[1..5]
ensemble main on m[1..3] { observers = m[4..5]  ids = { m4: 9, | } }
`;

test("observers are suggested in `ids`", async () => {
  expect(await labelsAt(observed)).toEqual(["m1", "m2", "m3", "m5"]);
});

test.each([
  ["environment { | }", "LIBPROCESS_SSL_ENABLED"],
  ["environment { LIBPROCESS_SSL_ENABLED = | }", "true"],
  ["environment { LIBPROCESS_SSL_HOSTNAME_VALIDATION_SCHEME = | }", "openssl"],
])("masters { %s }", async (setting, expected) => {
  expect(await labelsAt(around(setting))).toContain(expected);
});

test("Java daemons have a `jvm` section", async () => {
  expect(await labelsAt(around("|", "framework marathon"))).toContain("jvm");
  expect(await labelsAt(around("|", "framework m3s"))).not.toContain("jvm");
});

test("environment variables depend on the version, and exclude the ones that mesosc sets", async () => {
  const framework = (version: string) => around("environment { | }", "framework marathon").replace("1.11.0", version);
  expect(await labelsAt(framework("1.11.0"))).toContain("LIBPROCESS_SSL_VERIFY_SERVER_CERT");
  expect(await labelsAt(framework("1.9.0"))).not.toContain("LIBPROCESS_SSL_VERIFY_SERVER_CERT");
  expect(await labelsAt(around("environment { | }"))).not.toContain("LIBPROCESS_PORT");
});

test("custom node settings are suggested for other nodes", async () => {
  const labels = await labelsAt("cluster c\nnode a { rack = r1  zone = z }\nnode b { rack = r2  | }\n");
  expect(labels).toContain("zone");
  expect(labels).not.toContain("rack");
});

test.each([
  ["let a = |\nlet b = $a\nlet c = 1\n", ["$c", "file", "json", "secret"]],
  ['let a = "${|}"\nlet b = "x${a}"\nlet c = 1\n', ["node.address", "node.name", "node.os", "cluster.name", "c"]],
  ["cluster c\nnode m1\ngroup g = |\ngroup h = g\ngroup i = m1\n", ["i", "m1"]],
])("names that would create a cycle aren't suggested: %s", async (text, expected) => {
  expect(await labelsAt(text)).toEqual(expected);
});

test.each([
  ["include |", ['"…"']],
  ["ensemble |", []],
  ["node x |", ["at", "from"]],
  ["agents |", ["on"]],
  ["group g |", []],
  ["cluster c |", []],
])("in the header of %s", async (text, expected) => {
  expect(await labelsAt(text)).toEqual(expected);
});

test("the most common options come first, and deprecated ones last", async () => {
  const items = await offered("cluster c { versions { chronos = 3.0.2 } }\nframework chronos { | }\n");
  // Omits the settings of sections, such as `jvm { heap = … }`.
  const labels = items.filter(({ detail = "" }) => !detail.endsWith(" = … }")).map(({ label }) => label);
  const common = ["http_port", "jvm", "service", "http_credentials"];
  expect(labels.slice(0, common.length)).toEqual(common);
  expect(labels.at(-1)).toBe("assets_path");
  const others = labels.slice(labels.indexOf("version") + 1, -1);
  expect(others.length).toBeGreaterThan(30);
  expect(others).toEqual([...others].sort());
});

test("all operating systems are suggested, and all codes that a comment can allow", async () => {
  expect(new Set(await labelsAt("cluster c { os = | }\n"))).toEqual(
    new Set([...linkedBuiltinTargets().platforms.keys(), "json"]),
  );
  const allowable = [...codes].filter(([, { allowable }]) => allowable !== false).map(([code]) => code);
  expect(new Set(await labelsAt("# mesosc: allow |\n"))).toEqual(new Set(allowable));
});

test.each(["|", "on m1 { | }"])("only the options of the version are suggested at %s", async (place) => {
  const labels = await labelsAt(around(place));
  const options = [...(linkedBuiltinTargets().daemons.get("mesos-master")?.options.values() ?? [])];
  const suggested = options.filter(({ name }) => labels.includes(name));
  const known = options.filter((facts) => optionIn(facts, "1.11.0") !== undefined && facts.name !== "help");
  expect(suggested.map(({ name }) => name)).toEqual(known.map(({ name }) => name));
});

test("cgroups suggests the versions of control groups", async () => {
  expect(await labelsAt("cluster c { cgroups = | }\n")).toEqual(["hybrid", "v1", "v2"]);
});

test("nodes are sorted by number, and versions newest first", async () => {
  const nodes = await labelsAt("cluster c\nnode m[1..10]\nmasters on |\n");
  expect(nodes).toEqual(["m[1..10]", ...Array.from({ length: 10 }, (_, index) => `m${index + 1}`)]);
  const some = ["1.11.0-0.9.0", "1.11.0-0.8.0", "1.11.0", "1.10.0", "1.9.0", "0.19.0"];
  const versions = await labelsAt(around("version = |"));
  expect(versions.filter((version) => some.includes(version))).toEqual(some);
});

test.each([
  ["masters", "packaging", "mesosphere | apache | aventer | …"],
  ["masters", "init", "systemd | sysv | upstart"],
  ["masters", "work_dir", "path, default /var/lib/mesos"],
  ["agents", "isolation", "process | cgroups | appc/runtime | …, default posix/cpu,posix/mem"],
])("%s: the type of %s is summarized", async (role, label, expected) => {
  const items = await offered(around("|", role));
  expect(items.find((item) => item.label === label)?.detail).toBe(expected);
});

test("the default is the value that mesosc sets, not the daemon's own", async () => {
  const items = await offered(around("zk = |", "framework marathon"));
  expect(items.slice(0, 2).map(({ label, detail }) => [label, detail])).toEqual([
    ["main/marathon", "ensemble main (default)"],
    ["main", "ensemble main with the default path"],
  ]);
  expect(items.map(({ label }) => label).join(" ")).not.toContain("localhost");
  expect(await labelsAt(around("work_dir = |"))).toContain("/var/lib/mesos");
});

test("the editor's settings override a let", async () => {
  const text = "let rel = 1.9.0\ncluster c { versions { mesos =  } }\n";
  const session = openTexts(text, { definitions: { rel: "1.8.0" } });
  const items = await offeredAt(session, text, text.indexOf(" }"));
  expect(items.find(({ label }) => label === "$rel")?.detail).toBe("1.8.0 (from mesosc.definitions)");
});

test.each([
  ['secret("e|nv:X")', "env:", 'secret("env:X")'],
  ['secret("|X")', "file:", 'secret("file:X")'],
])("a complete string stays complete: %s", async (value, label, expected) => {
  expect(await accept(around(`work_dir = ${value}`), label)).toBe(around(`work_dir = ${expected}`));
});

test("a key is not suggested before itself", async () => {
  expect(await labelsAt(around('|work_dir = "/x"'))).not.toContain("work_dir");
  expect(await labelsAt(around('work_|dir = "/x"'))).toContain("work_dir");
  const cluster = around("").replace("on m[1..3]\n", "on m[1..3] { ids = { m1: 1, |m2: 2 } }\n");
  expect(await labelsAt(cluster)).toEqual(["m3"]);
});

test("the rest of a code in a comment is replaced", async () => {
  const text = `# mesosc: allow masters-|even because\n${around("")}`;
  expect(await accept(text, "masters-single")).toBe(`# mesosc: allow masters-single because\n${around("")}`);
});

const mixed = `cluster c { os = debian12  versions { mesos = 1.11.0 } }
node z[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
group workers = a*
agents on a*
`;

test.each([
  ["ensemble main on z* { | }", ["tls", "backup", "jvm", "service"]],
  ["ensemble main on z* { maxCnxns = 9  on z1 { | } }", ["maxCnxns", "tls"]],
  ["ensemble main on z* { enforce.auth.enabled = true  | }", ["enforce.auth.schemes", "tls"]],
  ["ensemble main on z* { tls = | }", ["true", "false"]],
  ["ensemble main on z* { jvm { heap = 4| } }", ["4", "4GB"]],
  ["ensemble main on z* { jvm { heap = 512M| } }", ["512MB"]],
  ["ensemble main on z* { jvm { heap = | } }", ["1GB"]],
  ["ensemble main on z* { tickTime = 2m| }", ["2m", "2s"]],
  ["ensemble main on z* { 4lw.commands.whitelist = [mntr, |] }", ["ruok", "srvr"]],
  ['ensemble main on z* { 4lw.commands.whitelist = "mntr,|" }', ["ruok", "srvr"]],
  ["ensemble main on z* { ids { z1 = 7  | } }", ["z2", "z3"]],
  ["ensemble main on z* { ids { z1 = 2  z2 = | } }", ["4"]],
  ["ensemble main on z*\nmasters on z* { acls { run_tasks = [{ | }] } }", ["principals", "users"]],
  ["ensemble main on z* except |", ["z1", "z2", "z3"]],
  ["ensemble main on |", ["workers", "z[1..3]", "a[1..2]"]],
])("the first suggestions in %s", async (text, expected) => {
  expect((await labelsAt(mixed + text)).slice(0, expected.length)).toEqual(expected);
});

test.each([
  ["masters on z* { on | }", ["z[1..3]", "z1", "z2", "z3"]],
  ["masters on z* {\n  on z1, |\n}", ["z2", "z3"]],
  ["masters on z* { on z[1..2] { on | {} } }", ["z1", "z2"]],
  ["masters on z* { on z[1..2] except | }", ["z1", "z2", "z3"]],
  ["ensemble other { | }", ["alias_of", "servers"]],
])("only what is valid is suggested in %s", async (text, expected) => {
  expect(await labelsAt(`${mixed}ensemble main on z*\n${text}`)).toEqual(expected);
});
