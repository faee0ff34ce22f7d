// Tests that an imported cluster file adds nothing to a daemon that runs with its own defaults.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { inVersionRange } from "../../../../src/compiler/catalog/version.ts";
import { messageOf } from "../../../../src/compiler/diagnostics/describe.ts";
import type { CheckedCluster, Member } from "../../../../src/compiler/model/cluster.ts";
import { isRequired } from "../../../../src/compiler/model/conditions.ts";
import { isWritten } from "../../../../src/compiler/model/spans.ts";
import { compare } from "../../../../src/readers/records/compare.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { fewOf, runs } from "../../../helpers/fuzz.ts";
import { importAgain } from "../../../helpers/import-again.ts";
import { requiredSettings, targets } from "../../../helpers/init.ts";
import { hasInvisibleValue, validCluster } from "../../../helpers/valid-cluster.ts";
import { importHosts, unit, zooKeeperHost } from "./hosts.ts";

/** Removes the derived options that `drops` selects, as if the hosts had been configured by hand. */
function withoutDerived(cluster: CheckedCluster, drops: (name: string, member: Member) => boolean): CheckedCluster {
  const strip = (member: Member): Member => {
    const kept = [...member.settings].filter(([name, setting]) => {
      const isNeeded = isRequired(setting.option, member) || isWritten(setting) || /^(?:zk|master)/.test(name);
      return isNeeded || !drops(name, member);
    });
    return { ...member, settings: new Map(kept) };
  };
  return { ...cluster, roles: cluster.roles.map((role) => ({ ...role, members: role.members.map(strip) })) };
}

async function expectNoChange(hosts: CheckedCluster): Promise<void> {
  const { comparison, text, files, deployed } = await importAgain(hosts);
  expect(
    comparison?.flatMap(({ differences }) => differences),
    text,
  ).toEqual([]);
  if (files.length > 0) return;
  // The state file and the cluster file must agree with the original, and not only with each other.
  const { checked } = analysisOf(text);
  for (const record of [deployed, checked && recordOf(checked)]) {
    const { services } = compare(recordOf(hosts), record ?? { cluster: undefined, nodes: [] }, targets);
    expect(
      services.filter(({ kind }) => kind !== "changed"),
      text,
    ).toEqual([]);
    const changes = services
      .flatMap((service) => service.changes)
      .filter(({ kind }) => /option|variable|jvm/.test(kind));
    // Marathon's tasks run as its own user by default, which import records as an option.
    expect(
      changes.filter(({ name }) => name !== "mesos_user"),
      text,
    ).toEqual([]);
  }
}

const heads = { ensemble: "ensemble main", masters: "masters", agents: "agents" };

const layouts = [...targets.daemons.values()].flatMap((target) =>
  Object.entries(target.packagings).flatMap(([packaging, own]) =>
    own.flatMap((layout) => {
      const version = target.releases.findLast((each) => inVersionRange(layout, each)) ?? "";
      const head = target.role === "framework" ? `framework ${target.name}` : heads[target.role];
      const sourceFor = (os: string): string => `
        cluster c { os = ${os}  cgroups = ${version === "1.11.0-0.9.0" ? "v2" : "v1"} }
        node m1 at 10.0.0.1
        ${target.role === "ensemble" ? "" : 'ensemble main { servers = ["10.0.0.9:2181"] }'}
        ${head} on m1 {
          packaging = ${packaging}
          ${requiredSettings(target)}
          ${layout.ofPlatform === true ? "" : `version = ${version}`}
          ${target.options.has("MESOS_MASTER") ? 'MESOS_MASTER = "10.0.0.9:5050"' : ""}
          ${target.options.has("master") ? "master = main/mesos" : ""}
        }`;
      for (const os of ["debian12", "ubuntu16.04", "centos7"]) {
        const { checked } = analysisOf(sourceFor(os));
        if (checked !== undefined) return [{ name: `${target.title} ${version} (${packaging})`, checked }];
      }
      return [];
    }),
  ),
);

test.each(fewOf(layouts))("$name without any of mesosc's defaults", async ({ checked }) => {
  await expectNoChange(withoutDerived(checked, () => true));
});

test("generated clusters, in which each node lacks different defaults", async () => {
  await fc.assert(
    fc.property(validCluster(), fc.func(fc.boolean()), async (source, drops) => {
      const { checked } = analysisOf(source);
      fc.pre(checked !== undefined && !hasInvisibleValue(source));
      await expectNoChange(withoutDerived(checked, (name, { node }) => drops(name, node.name)));
    }),
    runs(150),
  );
});

test("a setting that the version lacks is reported, but isn't a change", async () => {
  const { skipped, comparison } = await importHosts({ z1: zooKeeperHost("maxClientCnxn=10") });
  expect(skipped.map(({ reason }) => reason)).toEqual(["ZooKeeper 3.8.4 has no option maxClientCnxn"]);
  expect(comparison?.flatMap(({ differences }) => differences)).toEqual([]);
});

test("Debian's package without servlet-api keeps running without an admin server", async () => {
  const debian = {
    ...zooKeeperHost(""),
    ...unit("zookeeper", "/usr/share/zookeeper/bin/zkServer.sh start-foreground"),
  };
  const withClassPath = async (jars: string): Promise<string> =>
    (await importHosts({ z1: { ...debian, "/etc/zookeeper/conf/environment": `CLASSPATH=${jars}\n` } })).text;
  expect(await withClassPath("/usr/share/java/zookeeper.jar")).not.toContain("admin.enableServer");
  expect(await withClassPath("/usr/share/java/servlet-api.jar")).toMatch(/admin.enableServer += true/);
});

test("a server that lists itself as 0.0.0.0 keeps listening on all addresses", async () => {
  const lines = "initLimit=5\nsyncLimit=2\nserver.1=0.0.0.0:2888:3888\nserver.2=z2:2888:3888\nserver.3=z3:2888:3888";
  expect((await importHosts({ z1: zooKeeperHost(lines) })).text).toMatch(/quorumListenOnAllIPs += true/);
});

test("check suggests the safer defaults, as information with a fix that is never applied automatically", async () => {
  const { text, diagnostics } = await importHosts({ z1: zooKeeperHost("") });
  expect(text).toMatch(/tickTime += 3000\n +initLimit += unset/);
  const suggestions = diagnostics.filter(({ code }) => code.code === "default-recommended");
  expect(
    suggestions.map((each) => [
      each.code.severity,
      each.fix && each.fix.safe !== true,
      /`.*?`/.exec(messageOf(each))?.[0],
    ]),
  ).toEqual([
    ["information", true, "`autopurge.purgeInterval = 0`"],
    ["information", true, "`admin.enableServer = true`"],
    ["information", true, "`4lw.commands.whitelist = [srvr]`"],
  ]);
});

test.each([
  ["log4j.properties", "3.6.3", "log4j.rootLogger=WARN, FILE\n", "log4j.configuration"],
  ["log4j.properties", "3.6.3", "log4j.rootLogger=${zookeeper.root.logger}\n", undefined],
  ["logback.xml", "3.8.4", '<root level="INFO"><appender-ref ref="FILE" /></root>\n', "logback.configurationFile"],
  ["logback.xml", "3.8.4", '<root level="INFO"><appender-ref ref="CONSOLE" /><!-- ref="FILE" --></root>\n', undefined],
])("%s of %s is kept only if it is customized: %s", async (name, version, content, option) => {
  const host = { ...zooKeeperHost("", { version }), [`/etc/zookeeper/conf/${name}`]: content };
  const { text, files, comparison } = await importHosts({ z1: host });
  expect(/(log\S+) += file\(/.exec(text)?.[1]).toBe(option);
  expect(files.map((file) => file.content)).toEqual(option === undefined ? [] : [content]);
  expect(comparison?.flatMap(({ differences }) => differences)).toEqual([]);
});

test.each([
  ["ensemble main on m* { initLimit = unset }", "option-required"],
  ["ensemble main on m* { dataDir = unset }", "option-required"],
  ["ensemble main on m* { clientPort = unset }", "option-required"],
  ["ensemble main on m* { maxClientCnxns = unset }", "wrong-type"],
  ["ensemble main on m*  masters on m* { work_dir = unset }", "option-required"],
  ["ensemble main on m*  masters on m* { quorum = unset }", "option-required"],
  ["ensemble main on m*  masters on m* { zk = unset }", "option-required"],
  ["ensemble main on m*  masters on m*  agents on m* { master = unset }", "option-required"],
  ["ensemble main on m*  masters on m1 { zk = unset }  agents on m*", "masters-missing"],
])("%s is an error", (roles, code) => {
  const { diagnostics } = analysisOf(`cluster c { os = debian12 }  node m[1..3] at 10.0.0.[1..3]  ${roles}`);
  expect(diagnostics.filter((each) => each.code.severity === "error").map((each) => each.code.code)).toEqual([code]);
});

test("an option with its default value stays if it turns off one of mesosc's defaults", async () => {
  const { text, comparison } = await importHosts({ z1: zooKeeperHost("admin.serverPort=8080") });
  expect(
    comparison?.flatMap(({ differences }) => differences),
    text,
  ).toEqual([]);
});
