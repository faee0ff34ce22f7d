// Directives and hardening in the `service` section. test/integration/compiler/services verifies the units with systemd.
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { originsOf } from "../../../../src/surfaces/explain/why.ts";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { parseUnit } from "../../../../src/readers/hosts/syntax/unit.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf, diagnosticsOf } from "../../../helpers/analyze.ts";
import { everyDirective } from "../../../helpers/directives.ts";
import { importAgain } from "../../../helpers/import-again.ts";
import { planBetween } from "../../../helpers/plan.ts";
import { expectInSync } from "../../operations/status/in-sync.ts";

const unitPath = "/etc/systemd/system/zookeeper.service";

function ensemble(service: string, more = "user = zk", os = "debian12"): string {
  return `cluster c { os = ${os} }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* { ${more}  service { ${service} } }`;
}

function checked(source: string): CheckedCluster {
  const { checked: cluster, diagnostics } = analysisOf(source);
  if (cluster === undefined) throw new Error(diagnostics.map((each) => describe(each).message).join("\n"));
  return cluster;
}

/** `Service.MemoryMax=4G` for each line of the first node's unit. */
function unitOf(source: string): readonly string[] {
  const [tree] = generate(checked(source)).nodes();
  const file = tree?.files.find(({ path }) => path === unitPath);
  return parseUnit(file?.kind === "file" ? reveal(file.content) : "").map(({ key, value }) => `${key}=${value}`);
}

function added(service: string, more?: string, os?: string): readonly string[] {
  const plain = unitOf(ensemble("", more, os));
  return unitOf(ensemble(service, more, os)).filter((line) => !plain.includes(line));
}

test.each([
  ["MemoryMax = 4GB", ["Service.MemoryMax=4G"]],
  ["CPUQuota = 150%  UMask = 0027", ["Service.CPUQuota=150%", "Service.UMask=0027"]],
  ["After = [a.service, b.mount]", ["Unit.After=a.service b.mount"]],
  ['OnFailure = "mail@%n.service"', ["Unit.OnFailure=mail@%n.service"]],
  ['ExecStopPost = ["/bin/a 1", "-/bin/b"]', ["Service.ExecStopPost=/bin/a 1", "Service.ExecStopPost=-/bin/b"]],
  ['SyslogIdentifier = "zk-${node.name}"', ["Service.SyslogIdentifier=zk-z1"]],
  ["WantedBy = kafka.target", ["Install.WantedBy=kafka.target"]],
  ["hardening = false", []],
])("%s", (service, lines) => {
  expect(added(service)).toEqual(lines);
});

test("the guard runs before the user's commands, and `[Install]` creates its links", () => {
  const source = ensemble('ExecStartPre = "/bin/a"  WantedBy = [k.target, multi-user.target]  RequiredBy = b.service');
  expect(unitOf(source).filter((line) => line.includes("ExecStartPre"))).toMatchObject({
    0: expect.stringContaining("guard"),
    1: "Service.ExecStartPre=/bin/a",
  });
  const [tree] = generate(checked(source)).nodes();
  expect(tree?.files.flatMap(({ path }) => /[^/]+\.(?:wants|requires)/.exec(path)?.[0] ?? [])).toEqual([
    "b.service.requires",
    "k.target.wants",
    "multi-user.target.wants",
  ]);
});

test.each([
  ["MemoryMx = 4G", "unknown-setting", "did you mean `MemoryMax`?"],
  ["memory_max = 4G", "unknown-setting", "did you mean `MemoryMax`?"],
  ["User = zk", "directive-reserved", "`user = …`"],
  ["LimitNOFILE = 9999", "directive-reserved", "open_files"],
  ['ExecStart = "/bin/a"', "directive-reserved", "packaging = custom"],
  ["Type = forking", "directive-reserved", "foreground"],
  ['ExecStartPre = ""', "wrong-type", "absolute path"],
  ["After = consul", "wrong-type", "consul.service"],
  ["MemoryMax = 4096", "wrong-type", "4GB"],
  ["After = a.service  After = b.service", "duplicate-setting", "in a list"],
  ["Nice = 20", "wrong-type", "-20 to 19"],
  ["MemoryMax = [1G, 2G]", "wrong-type", "a list"],
  [String.raw`SyslogIdentifier = "a\nUser=root"`, "wrong-type", "one line"],
  [String.raw`Documentation = ["a", "b\\"]`, "wrong-type", "backslash"],
  ['SyslogIdentifier = secret("env:A")', "wrong-type", "a secret"],
  ['WantedBy = "../../x.target"', "wrong-type", "unit names"],
  ['ReadWritePaths = ["/srv/a b"]', "wrong-type", "a single word"],
])("%s is refused", (service, code, words) => {
  const found = diagnosticsOf(ensemble(service), { environment: { A: "a" } }).map(describe);
  expect(found).toMatchObject([{ code }]);
  expect(JSON.stringify(found)).toContain(words);
});

test.each([
  ["MemoryMax = 4G", "init = sysv", "debian12", "requires systemd"],
  ["hardening = true", "", "ubuntu14.04", "requires systemd"],
  ["hardening = true", "packaging = container", "debian12", "on the container"],
])("`%s` with `%s` on %s is a warning, and changes nothing", (service, more, os, reason) => {
  const [before, after] = [ensemble("", more, os), ensemble(service, more, os)];
  expect(diagnosticsOf(after).map((each) => describe(each).message)).toContainEqual(expect.stringContaining(reason));
  expect(planBetween(before, after).steps).toEqual([]);
});

test("hardening keeps every directory writable that the server uses", () => {
  const options = '["-Xlog:gc*:file=/gc/zk.log:time", "-XX:HeapDumpPath=/dumps", "-XX:ErrorFile=/crash/%p.log"]';
  const more = `user = zk  dataLogDir = "/srv/log%"  reconfigEnabled = true  jvm { options = ${options} }`;
  expect(added("hardening = true", more).at(-1)).toBe(
    'Service.ReadWritePaths=-/var/lib/zookeeper "-/srv/log%%" -/var/log/zookeeper -/etc/zookeeper/conf -/gc -/dumps -/crash -/tmp',
  );
});

test("a directive replaces that of the hardening, and root keeps its capabilities", () => {
  const lines = added("hardening = true  ProtectSystem = full", "user = root").join("\n");
  expect(lines.match(/ProtectSystem=.*/g)).toEqual(["ProtectSystem=full"]);
  expect(lines).not.toContain("Capability");
});

test("an older systemd gets only the directives that it has, and none that would confine the guard", () => {
  const names = (os: string): string[] =>
    added("hardening = true", undefined, os).map((line) => line.split(/[.=]/)[1] ?? "");
  expect(names("centos7").join(" ")).toBe(
    "NoNewPrivileges CapabilityBoundingSet RestrictAddressFamilies SystemCallArchitectures",
  );
  expect(names("rhel8")).toContain("ProtectSystem");
  expect(names("rhel8")).not.toContain("ProtectClock");
});

test.each([
  ["", "MemoryMax = 4G", ["MemoryMax"]],
  ["MemoryMax = 4G  hardening = true", "MemoryMax = 4GB", ["hardening"]],
  ["After = a.service", "After = [a.service, b.service]", ["After"]],
])("a change from `%s` to `%s` restarts the servers", (before, after, names) => {
  const { changes, steps } = planBetween(ensemble(before), ensemble(after));
  expect(changes[0]?.changes.map(({ name }) => name)).toEqual(names);
  expect(steps).toMatchObject([{ nodes: ["z1", "z2", "z3"] }]);
});

test("status and import recognize every directive", async () => {
  const cluster = checked(ensemble(`hardening = true  ${everyDirective}`));
  await expectInSync(cluster);
  const { comparison, text } = await importAgain(cluster);
  expect(comparison?.flatMap(({ differences }) => differences)).toEqual([]);
  expect(unitOf(text).toSorted()).toEqual(unitOf(ensemble(`hardening = true  ${everyDirective}`)).toSorted());
});

test("`why` traces each line to its setting", () => {
  const cluster = checked(ensemble("hardening = true  Nice = -5"));
  const lines = cluster.nodes.flatMap((node) => originsOf(cluster, node, unitPath)?.lines ?? []);
  const sourceOf = (text: string): readonly string[] | undefined =>
    lines
      .find((line) => line.text === text)
      ?.origins.map((each) => (each.kind === "written" ? spanText(each.span) : ""));
  expect([sourceOf("Nice=-5"), sourceOf("NoNewPrivileges=yes")]).toEqual([["-5"], ["true"]]);
});
