// End of life and critical advisories, also of versions that are only assumed.
import { expect, test } from "vitest";
import { describe } from "../../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";
import { noSettings, type Settings } from "../../../../../src/compiler/settings/settings.ts";

function ensemble(settings: string, os = "debian12"): string {
  return `cluster c { os = ${os} }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* { user = zk  ${settings} }\n`;
}

/** Some advice is only for a version that the file doesn't name, which requires this setting. */
const settings: Settings = { ...noSettings, severities: new Map([["version-unpinned", "off"]]) };

function findings(source: string): readonly string[] {
  return diagnosticsOf(source, { settings, unstated: ["version-unpinned"] })
    .filter(({ code }) => code.code.startsWith("version-") && code.severity === "information")
    .map((each) => `${describe(each).message} | ${describe(each).help ?? ""}`);
}

test.each([
  ["3.4.9", "2018-8012 2019-0201 2023-44981"],
  ["3.5.5", "2023-44981"],
  ["3.7.1", "2023-44981 2024-23944"],
  ["3.7.2", "2024-23944"],
  ["3.8.2", "2023-44981 2024-23944 2026-59739 2026-79993"],
  ["3.8.3", "2024-23944 2026-59739 2026-79993"],
  ["3.8.6", "2026-59739 2026-79993"],
  ["3.8.7", ""],
  ["3.8.70", ""],
  ["3.9.0", "2023-44981 2024-23944 2026-59739 2026-79993"],
  ["3.9.2", "2026-59739 2026-79993"],
  ["3.9.6", ""],
])("the advisories of %s", (version, ids) => {
  const text = findings(ensemble(`packaging = tarball  version = ${version}`)).join("\n");
  expect(text.match(/(?<=CVE-)[\d-]+/g)?.join(" ") ?? "").toBe(ids);
  expect(text.includes("end of life")).toBe(version < "3.8");
});

test.each([
  ["", "debian12", []],
  [
    "",
    "ubuntu22.04",
    [/^ZooKeeper 3.4.13 reached its end of life in 2020-06 \| move to Ubuntu 26.04 \(set `os = ubuntu26.04`/],
  ],
  ["packaging = bigtop", "rhel9", []],
  ["packaging = kafka  version = 3.8.4", "rhel9", [/advisories: .* upgrade to 3.9.7 /]],
  ["", "rhel9", [/^ZooKeeper 3.8.0 has critical/]],
  ['prefix = "/opt/zk"', "rhel9", []],
  ["packaging = container", "debian12", [/^ZooKeeper 3.8.0 has critical/]],
  ["on z2 { packaging = tarball  version = 3.8.0 }", "debian12", [/^ZooKeeper 3.8.0 has critical/]],
])("`%s` on %s", (settings, os, expected) => {
  expect(findings(ensemble(settings, os))).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
});

test("Apache Mesos is reported once for all roles, and ClusterD is not", () => {
  const mesos = `${ensemble("")}node a[1..20] at 10.0.1.[1..20]\nmasters on z*\nagents on a*\n`;
  expect(findings(mesos)).toEqual([expect.stringMatching(/^Mesos 1.11.0 reached .* 2025-08 \| .*ClusterD/)]);
  expect(findings(mesos.replace("os =", "versions { mesos = 1.11.0-0.9.0 }  os ="))).toEqual([]);
});

test("check and compile report an outdated version, and fail only if the project raises it", async () => {
  const files = { "c.mesos": ensemble("packaging = tarball  version = 3.9.3") };
  const strict = { ...files, "mesosc.json": '{ "severities": { "version-vulnerable": "error" } }' };
  for (const [contents, severity, code] of [
    [files, "notice", 0],
    [strict, "error", 1],
  ] as const) {
    const folder = temporaryFolder(contents);
    for (const command of ["check --strict c.mesos", "compile c.mesos -o out"]) {
      const { exitCode, results, messages } = await mesosc(command.split(" "), { folder });
      const isFolded = severity === "notice" && command.startsWith("compile");
      expect(results + messages).toContain(
        isFolded ? "3.9.3 (critical security advisories)" : `${severity}[version-vulnerable]`,
      );
      expect(exitCode).toBe(code);
    }
  }
});
