// Versions of daemons and operating systems that are newer than the target data.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { knownVersion } from "../../../../src/compiler/catalog/newer-version.ts";
import { entryForVersion } from "../../../../src/compiler/catalog/version.ts";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { serviceRecord } from "../../../../src/compiler/record/record-of.ts";
import { membersOf } from "../../../../src/compiler/model/cluster.ts";
import { platformNamed } from "../../../../src/compiler/targets/newer-platform.ts";
import type { DaemonTarget } from "../../../../src/compiler/targets/target.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { versionOfImage } from "../../../../src/readers/hosts/containers/container-images.ts";
import { closestVersion } from "../../../../src/readers/import/nodes/daemon-version.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { specificAnalysisOf, specificDiagnosticsOf } from "../../../helpers/analyze.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { planBetween, stepsBetween } from "../../../helpers/plan.ts";

const { daemons, platforms } = linkedBuiltinTargets();
const target = (name: string): DaemonTarget => daemons.get(name) as DaemonTarget;

/** The newest version in the data that starts with `prefix`, such as `3.9.`. */
const newest = (name: string, prefix = ""): string =>
  target(name).releases.findLast((version) => version.startsWith(prefix)) ?? "";
const [newest38, newest39] = [newest("zookeeper", "3.8."), newest("zookeeper", "3.9.")];

const ensemble = (version: string, packaging = "tarball", os = "debian12"): string => `
cluster c { os = ${os}  versions { zookeeper = ${version} } }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = ${packaging} }`;

const findings = (text: string): readonly string[] =>
  specificDiagnosticsOf(text).map((each) => `${each.code.severity} ${each.code.code}: ${describe(each).label ?? ""}`);

test.each([
  ["zookeeper", "3.9.70", newest39],
  ["zookeeper", "3.8.90", newest38],
  ["zookeeper", "3.4.15", "3.4.14"],
  ["zookeeper", "3.20.0", newest("zookeeper", "3.")],
  ["zookeeper", "9.0.0", newest("zookeeper")],
  ["mesos-master", "1.4.4", "1.4.3"],
  ["mesos-master", "1.12.0", "1.11.0"],
  ["mesos-master", "1.11.0-0.20.0", newest("mesos-master", "1.11.0-")],
  ["mesos-master", "1.11.0-0.7.2", "1.11.0-0.7.1"],
  ["marathon", "1.9.200", "1.9.136"],
  // Gaps, typos and package revisions.
  ["marathon", "1.2.0", undefined],
  ["marathon", "1.9.101", undefined],
  ["zookeeper", "3.3.6", undefined],
  ["zookeeper", "3.10", undefined],
  ["zookeeper", "3.9.07", undefined],
  ["zookeeper", "3.9.7.1", undefined],
  ["zookeeper", "3.9.7-1", undefined],
  ["zookeeper", "v3.9.8", undefined],
  ["mesos-master", "1.11.0-2.0.1", undefined],
])("%s %s uses the data of %s", (name, version, known) => {
  expect(knownVersion(target(name), version)).toBe(known);
});

test("a newer patch of any series is checked and configured like the newest known one", () => {
  const roles: Readonly<Record<string, string>> = { zookeeper: "", mesos: "masters on m*\nagents on m*" };
  const outcome = (program: string, version: string) => {
    const { cluster, diagnostics } =
      specificAnalysisOf(`cluster c { os = centos7  versions { ${program} = ${version} } }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
${roles[program] ?? `masters on m*\nframework ${program} on m*`}`);
    const records = membersOf(cluster?.roles ?? []).map((member) => serviceRecord(member));
    return { codes: diagnostics.map(({ code }) => code.code).sort(), records };
  };
  for (const { program, releases } of daemons.values()) {
    for (const known of releases) {
      const newer = known.replace(/\d+$/, "9000");
      if (knownVersion({ releases }, newer) !== known) continue;
      const { codes, records } = outcome(program, known);
      expect(outcome(program, newer), `${program} ${newer}`).toEqual({
        codes: [...codes, "version-newer"].sort(),
        records: records.map((record) =>
          daemons.get(record?.program ?? "")?.program === program ? { ...record, release: newer } : record,
        ),
      });
    }
  }
});

test.each([
  "ensemble main on z* { packaging = tarball  version = 3.8.90 }",
  "ensemble main on z* { packaging = tarball  on z1 { version = 3.8.90 } }",
  "let v = 3.8.90\nensemble main on z* { packaging = tarball  version = $v }",
])("%s warns once", (role) => {
  const found = findings(`cluster c { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3]\n${role}`);
  expect(found).toEqual([`warning version-newer: treated like zookeeper ${newest38}`]);
});

test("a gap stays an error with a suggestion", () => {
  expect(findings(ensemble("3.3.6"))).toEqual(["error not-in-enum: did you mean `3.4.5`?"]);
});

test.each([
  ["tarball", "z1/etc/systemd/system/zookeeper.service", "/opt/apache-zookeeper-3.8.90-bin/"],
  ["container", "z1/etc/zookeeper/.env", "3.8.90"],
])("packaging %s uses the written version", async (packaging, path, text) => {
  const folder = temporaryFolder({ "c.mesos": ensemble("3.8.90", packaging) });
  expect((await mesosc(["compile", "c.mesos", "-o", "out"], { folder })).exitCode).toBe(0);
  expect(readFileSync(join(folder, "out", path), "utf8")).toContain(text);
  expect((await mesosc(["plan", "c.mesos", "--from", "out"], { folder })).results).toContain("no changes");
});

test("a change between two newer versions is an upgrade", () => {
  expect(stepsBetween(ensemble("3.9.70"), ensemble("3.9.71"))).toMatch(/install .*3\.9\.71/);
});

test("an upgrade from a newer patch has the precautions of its series", () => {
  const plan = (from: string) => planBetween(ensemble(from), ensemble("3.9.7"));
  expect(plan("3.4.15").outside).toEqual(plan("3.4.14").outside);
  expect(stepsBetween(ensemble("3.4.15"), ensemble("3.9.7"))).toContain("snapshot.trust.empty");
});

test("`explain --version` warns, and describes the known version", async () => {
  const { results, messages } = await mesosc(["explain", "zookeeper", "tickTime", "--version", "3.8.90"]);
  expect(messages).toContain(`ZooKeeper 3.8.90 is newer than the data in mesosc, and is treated like ${newest38}`);
  expect(results).toContain(`option of ZooKeeper ${newest38}`);
});

test("import keeps a newer version from a package or an image", () => {
  expect(closestVersion(target("zookeeper"), "3.8.90-1+deb14u1")).toBe("3.8.90");
  expect(closestVersion(target("mesos-master"), "1.11.0-2.0.1.ubuntu1804")).toBe("1.11.0");
  expect(closestVersion(target("mesos-master"), "1.11.0-0.20.0.debian12")).toBe("1.11.0-0.20.0");
  expect(versionOfImage("zookeeper:3.9.70-jre-17", target("zookeeper"))).toBe("3.9.70");
});

test.each([
  ["debian20", "debian13"],
  ["ubuntu40.04", "ubuntu26.04"],
  ["rocky20", "rocky10"],
  ["amazonlinux2040", "amazonlinux2023"],
  ["ubuntu23.10", undefined],
  ["ubuntu2204", undefined],
  ["debian122", undefined],
  ["centos9", undefined],
])("%s uses the data of %s", (name, like) => {
  expect(platformNamed(platforms, name)?.like?.name).toBe(like);
});

test("the package of a newer operating system can have any version", () => {
  const text = ensemble("3.9.7", "debian", "debian20");
  expect(findings(text)).toEqual(["warning version-newer: treated like debian13"]);
  expect(specificAnalysisOf(text).cluster?.roles[0]?.members[0]?.release).toBe("3.9.7");
});

test("a version that no Kafka bundles is reported", () => {
  const unbundled = "error release-unpackaged: not available with `packaging = kafka`";
  expect(findings(ensemble("3.9.7", "kafka"))).toEqual([unbundled]);
  expect(findings(ensemble("3.8.4", "kafka"))).toEqual([]);
});

test("an unknown option is passed to a newer version, and rejected for a known one", async () => {
  const text = (version: string, settings: string): string => ensemble(version, `tarball  ${settings}`);
  expect(findings(text("3.9.7", "newLimit = 5"))).toEqual(["error option-unknown: unknown option"]);
  expect(findings(text("3.9.70", '"../x" = 5'))).toContain("error option-unknown: unknown option");
  expect(findings(text("3.9.70", "tickTme = 5"))).toContain("warning version-newer: did you mean `tickTime`?");
  expect(stepsBetween(text("3.9.70", "newLimit = 5"), text("3.9.70", "newLimit = 6"))).toContain("restart");

  const folder = temporaryFolder({ "c.mesos": text("3.9.70", "newLimit = 5") });
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  expect(readFileSync(join(folder, "out/z1/etc/zookeeper/conf/zoo.cfg"), "utf8")).toContain("newLimit=5\n");
  expect((await mesosc(["plan", "c.mesos", "--from", "out"], { folder })).results).toContain("no changes");
});

test("a newer version may have modules and classes that the data lacks", () => {
  const provider = "tarball  metricsProvider.className = org.apache.zookeeper.metrics.TimelineMetricsProvider";
  expect(findings(ensemble("3.9.7", provider))).toEqual(["warning class-unknown: unknown class"]);
  expect(findings(ensemble("3.9.70", provider))).toEqual([`warning version-newer: treated like zookeeper ${newest39}`]);
  const agents = `${ensemble("3.8.4", "tarball", "centos7")}
masters on z*
agents on z* { version = 1.12.0  isolation = [brand/new] }`;
  expect(findings(agents)).toContain("warning module-missing: not found");
});

test("the versions in Kafka match its POMs", () => {
  const poms = `2.5.0=3.5.7 2.5.1=3.5.8 2.6.1=3.5.8 2.6.2=3.5.9 2.6.3=3.5.9 2.7.0=3.5.8 2.7.1=3.5.9 2.7.2=3.5.9 2.8.2=3.5.9
    3.4.0=3.6.3 3.4.1=3.6.4 3.5.1=3.6.4 3.6.0=3.8.2 3.6.1=3.8.3 3.6.2=3.8.4 3.7.0=3.8.3 3.7.1=3.8.4 3.9.0=3.8.4`;
  const table = target("zookeeper").packagings["kafka"]?.[0]?.partOf as readonly { since: string; release: string }[];
  for (const [kafka = "", zookeeper] of poms.split(/\s+/).map((pair) => pair.split("=")))
    expect(entryForVersion(table, kafka)?.release, kafka).toBe(zookeeper);
});

test.each([
  ["3.8.4", "3.9.4", true],
  ["3.9.3", "3.9.70", true],
  ["3.9.2", "3.9.3", false],
  ["3.9.4", "3.9.5", false],
])("ZooKeeper %s → %s: a warning about gaps in the transaction log is %s", (before, after, isExpected) => {
  const texts = planBetween(ensemble(before), ensemble(after)).outside.map(({ text }) => text);
  expect(texts.some((text) => /cached out of order.*--set resync/.test(text))).toBe(isExpected);
});
