// The size of a node's nftables table, the files that load it with a custom init system, and the services' guards.
import { expect, test } from "vitest";
import { messageOf } from "../../../../src/compiler/diagnostics/describe.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import type { Platform } from "../../../../src/compiler/targets/facts/platform-facts.ts";
import type { InitTarget } from "../../../../src/compiler/targets/target.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { unhandledSettings } from "../../../../src/readers/hosts/init/unit-settings.ts";
import { parseUnit } from "../../../../src/readers/hosts/syntax/unit.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

test.each([
  ["10.1.0.0/24", ["10.1.0.0/24"]],
  ["10.1.0.0/30", ["10.1.0.1, 10.1.0.5", "10.1.0.0-10.1.0.3"]],
])("lists scattered agents unless the client at %s has all their addresses", (network, sources) => {
  const cluster = analysisOf(`cluster c { os = debian12  firewall = nftables }
    node a1 at 10.1.0.1
    node a2 at 10.1.0.5
    node m[1..3] at 10.0.0.[1..3]
    ensemble main on m*
    masters on m*
    agents on a*
    client neighbors at ${network} { uses = [masters, tasks] }`).checked as CheckedCluster;
  const [agent] = generate(cluster).nodes();
  const table = String(agent?.files.find(({ path }) => path.endsWith(".nft"))?.content);
  const entriesOf = (set: string): string | undefined =>
    new RegExp(`set ${set} {[^{]*{([^}]*),`).exec(table)?.[1]?.trim().replaceAll(/\s+/g, " ");
  expect(table.match(/(?<=tcp dport 31000-32000 ip saddr @)\w+/g)?.map(entriesOf)).toEqual(sources);
});

test("each source has one set, with a short name of its own", () => {
  const cluster = analysisOf(`cluster c { os = debian12  firewall = nftables }
    node z at 10.0.0.1
    ensemble main on z
    masters on z
    client application-servers-east at 10.1.0.0/24, 10.1.0.7, "fd00::1" { uses = [main, masters] }
    client application-servers-west at 10.2.0.0/24, 10.2.1.0/24 { uses = [main, masters] }`).checked as CheckedCluster;
  const [node] = generate(cluster).nodes();
  const table = String(node?.files.find(({ path }) => path.endsWith(".nft"))?.content);
  expect(table.match(/(?<=^ +set )\w+|\S+(?=,$)/gm)?.join(" ")).toBe(
    "masters_ipv4 10.0.0.1 client_application_se_ipv4 10.1.0.0/24 client_application_se_ipv6 fd00::1 " +
      "client_application_se_ipv4_2 10.2.0.0/24 10.2.1.0/24",
  );
});

test("the table and its script avoid what nft 0.9.0 can't load", () => {
  const { checked } = analysisOf(`cluster c { os = debian12  firewall = nftables }
    node a[1..2] at 10.0.0.[1..2]
    ensemble main on a1
    masters on a1
    agents on a*
    client app at 10.1.0.1 { uses = [masters] }`);
  const [node] = generate(checked as CheckedCluster).nodes();
  const contentOf = (name: string): string => String(node?.files.find(({ path }) => path.endsWith(name))?.content);
  expect(contentOf("c-firewall.nft")).toMatch(/auto-merge\s+elements = \{\s+10\.0\.0\.1,\s+10\.0\.0\.2,/);
  expect(contentOf("c-firewall.sh")).not.toContain("add element inet");
});

/** The boot files, the script and the diagnostics of a firewall, on a copy of Debian 12 with a custom init system. */
function withCustomInit(family: Platform["family"], paths: readonly string[], enable?: string) {
  const builtin = linkedBuiltinTargets();
  const files = paths.map((path) => ({ path, link: "/dev/null" }));
  const flavours = { plain: { files, switchedOff: [], ...(enable !== undefined && { enable }) } };
  const init = { ...(builtin.inits.get("sysv") as InitTarget), name: "custom", title: "Custom", flavours };
  const debian = builtin.platforms.get("debian12") as Platform;
  const platform = { ...debian, family, defaultInit: "custom", inits: { custom: "plain" } };
  const targets = { ...builtin, inits: new Map([["custom", init]]), platforms: new Map([["debian12", platform]]) };
  const { checked, diagnostics } = analysisOf(
    `cluster c { os = debian12  firewall = nftables }
    node z[1..3] at 10.0.0.[1..3]
    ensemble main on z* { packaging = tarball  version = 3.8.4 }
    client app at 10.1.0.1 { zk = main/app }`,
    { targets },
  );
  const [node] = generate(checked as CheckedCluster).nodes();
  const own = node?.files.filter(({ path }) => path.includes("c-firewall")) ?? [];
  return {
    bootFiles: own.map(({ path }) => path).filter((path) => !path.startsWith("/etc/mesosc/")),
    script: String(own.find(({ path }) => path.endsWith(".sh"))?.content),
    messages: diagnostics.filter(({ code }) => code.code === "firewall-unsupported").map(messageOf),
  };
}

const linkedScript = (root: string): readonly string[] => [
  `${root}/init.d/c-firewall`,
  ...[2, 3, 4, 5].map((level) => `${root}/rc${level}.d/S09c-firewall`),
];

test.each([
  ["debian", ["/etc/init.d/{service}", "/etc/rc3.d/S80{service}"], "/etc"],
  ["redhat", ["/etc/rc.d/init.d/{service}", "/etc/rc.d/rc3.d/S80{service}"], "/etc/rc.d"],
  ["redhat", ["/etc/supervisord.d/{service}.ini"], "/etc/rc.d"],
] as const)("on %s, a custom init system with %j loads the firewall from %s", (family, paths, root) => {
  expect(withCustomInit(family, paths)).toMatchObject({ bootFiles: linkedScript(root), messages: [] });
});

test("a custom init system enables the firewall's init script with its own command", () => {
  expect(withCustomInit("debian", ["/etc/init.d/{service}"], "rc-update add {service}")).toEqual({
    bootFiles: ["/etc/init.d/c-firewall"],
    script: expect.stringContaining("rc-update add c-firewall"),
    messages: [],
  });
});

test.each([undefined, "update-service --add /etc/sv/{service}"])(
  "an init system without init scripts gets none for the firewall, with the enable command %s",
  (enable) => {
    expect(withCustomInit("debian", ["/etc/sv/{service}/run"], enable)).toEqual({
      bootFiles: [],
      script: expect.not.stringContaining("update-service"),
      messages: ["Custom doesn't load the firewall at boot on z1, z2 and z3"],
    });
  },
);

function filesOf(os: string, init: string, firewall: string): ReadonlyMap<string, string> {
  const { checked } = analysisOf(`cluster c { os = ${os}  init = ${init}  firewall = ${firewall} }
    node z at 10.0.0.1
    ensemble main on z { packaging = tarball  version = 3.8.4 }
    client app at 10.1.0.1 { zk = main/app }`);
  const [node] = generate(checked as CheckedCluster).nodes();
  return new Map(node?.files.map(({ path, content }) => [path, String(content)]));
}

test.each([
  ["debian12", "[Service]\nExecStartPre=+/bin/sh"],
  ["amazonlinux2", "[Service]\nPermissionsStartOnly=true\nExecStartPre=/bin/sh"],
])("on %s, a drop-in runs the firewall guard as root, and import doesn't report it", (os, lines) => {
  const dropIn =
    filesOf(os, "systemd", "nftables").get("/etc/systemd/system/zookeeper.service.d/c-firewall.conf") ?? "";
  expect(dropIn).toContain(lines);
  expect(unhandledSettings(parseUnit(dropIn), { user: "zookeeper", enabled: [] })).toEqual([]);
});

test.each(["systemd", "sysv"])("with %s, a firewall only adds files", (init) => {
  const without = Object.fromEntries(filesOf("debian12", init, "none"));
  expect(Object.fromEntries(filesOf("debian12", init, "nftables"))).toMatchObject(without);
});
