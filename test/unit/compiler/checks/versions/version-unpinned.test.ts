// The errors for a missing version or `os`, their fixes, and the commands that work in spite of them.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { describe } from "../../../../../src/compiler/diagnostics/describe.ts";
import { applyFix } from "../../../../../src/compiler/diagnostics/fixes.ts";
import { generate } from "../../../../../src/compiler/generate/generate.ts";
import { printSnapshot } from "../../../../../src/compiler/emit/snapshot.ts";
import { isError } from "../../../../../src/compiler/reporting.ts";
import { analysisOf, diagnosticsOf } from "../../../../helpers/analyze.ts";
import { backupArchive } from "../../../../helpers/backup-archive.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { testMessages } from "../../../../helpers/findings.ts";
import { strictFolder } from "../../../../helpers/folder.ts";
import { followHelp } from "../../../../helpers/follow-help.ts";
import { openTexts } from "../../../surfaces/lsp/in-memory.ts";
import { analyze } from "../../../../../src/compiler/analysis.ts";
import { statementCodes } from "../../../../helpers/statements.ts";

const strict = { unstated: ["os-assumed", "release-unpackaged", "version-unpinned"] };

const servers = (cluster: string, block = ""): string =>
  `cluster c ${cluster}\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* ${block}\n`;
const mesos = (cluster: string, frameworks = ""): string =>
  `${servers(cluster)}node a1 at 10.0.1.1\nmasters on z*\nagents on a1\n${frameworks}`;
const unset = (name: string): string => `the version of ${name} isn't set`;

testMessages(
  "version-unpinned",
  {
    "the system's package": [servers("{ os = debian12 }")],
    "a system without a package": [servers("{ os = rhel9 }"), unset("ZooKeeper")],
    ...Object.fromEntries(
      ["tarball", "kafka", "confluent", "bigtop"].map((packaging) => [
        `the packaging ${packaging}`,
        [servers("{ os = debian12 }", `{ packaging = ${packaging} }`), unset("ZooKeeper")],
      ]),
    ),
    "a package of 3.4": [
      servers("{ os = ubuntu22.04 }"),
      "Ubuntu 22.04 packages ZooKeeper 3.4.13, which can lose acknowledged writes and has no setting to prevent that",
    ],
    "a package of 3.4 that the file names": [servers("{ os = ubuntu22.04 }", "{ version = 3.4.13 }")],
    "masters and agents": [mesos("{ os = debian12 }"), unset("Mesos")],
    "a framework": [
      mesos("{ os = debian12  versions { mesos = 1.11.0 } }", "framework chronos on z*"),
      unset("Chronos"),
    ],
  },
  strict,
);

test.each([
  [servers("{ os = rhel9 }"), /^use 3\.9\.\d+ /],
  [servers("{ os = debian11 }"), /^use 3\.9\.\d+ .* with `packaging = tarball  user = zookeeper`/],
  [mesos("{ os = debian12 }"), /^use 1\.11\.0-0\.\d+\.\d+ /],
])("the help names a current version: %s", (source, expected) => {
  expect(diagnosticsOf(source, strict).map((each) => describe(each).help)).toEqual([expect.stringMatching(expected)]);
});

test("a version that the package overrides isn't reported as missing", () => {
  const errors = diagnosticsOf(servers("{ os = debian11 }", "{ version = 3.9.7 }"), strict).filter(isError);
  expect(errors.map(describe)).toMatchObject([{ code: "release-unpackaged" }]);
});

/** These errors have no fix that keeps the files. */
const otherAssumptions = ["firewall-missing", "sync-undecided"];
const asWritten = { unstated: statementCodes.filter((code) => code !== "default-unsafe") };

function filesOf(source: string, acceptsAssumptions: boolean | readonly string[]): string {
  const { checked } = analyze({ ...analysisOf(source, asWritten).input, acceptsAssumptions });
  return printSnapshot(generate(checked ?? expect.unreachable(source)));
}

test.each([
  servers(""),
  servers("{ os = rhel9 }"),
  servers("{\n  os = debian11\n}"),
  mesos("", 'framework marathon on z*\nframework chronos on z* { zk_path = "/chronos" }\n'),
  mesos("{ versions { marathon = 1.9.109 } }", "framework marathon on z*\n"),
  `cluster c\nnode z1 at 10.0.0.1 { os = debian11 }\nnode z2 at 10.0.0.2 { os = rhel9 }\nnode z3 at 10.0.0.3\nensemble main on z*\n`,
])("the fixes keep the files of a deployed cluster, and aren't safe: %s", (source) => {
  let fixed = source;
  for (let pass = 0; pass < 8; pass++) {
    const fix = diagnosticsOf(fixed, asWritten).find(
      ({ code }) => code.isAssumption && !otherAssumptions.includes(code.code),
    )?.fix;
    expect(fix?.safe).toBeUndefined();
    if (fix !== undefined) [fixed = ""] = applyFix(fix).values();
  }
  expect(fixed).not.toBe(source);
  expect(filesOf(fixed, otherAssumptions)).toBe(filesOf(source, true));
});

const unstated = servers(
  "",
  "{ packaging = tarball  user = zookeeper  clientPort = 1  forceSnapshotSync = true }",
).replace("10.0.0.[1..3]", "127.0.0.[1..3] { firewall = none }");

test.each([["check"], ["check", "--fix"], ["compile"], ["apply", "--dry-run"]])("`%s` fails", async (...words) => {
  const folder = strictFolder({ "cluster.mesos": unstated });
  const { exitCode, results, messages } = await mesosc([...words, "cluster.mesos"], { folder });
  expect(exitCode).toBe(1);
  expect(results + messages).toMatch(/error\[os-assumed][^]*error\[version-unpinned]/);
  expect(readFileSync(join(folder, "cluster.mesos"), "utf8")).toBe(unstated);
});

test.each([["ports"], ["client-config", "--for", "kafka"], ["why", "z1:zoo.cfg"]])("`%s` works", async (...words) => {
  const outcome = await mesosc(words, { folder: strictFolder({ "cluster.mesos": unstated }) });
  expect(outcome).toMatchObject({ exitCode: 0 });
});

test("`status` probes the servers", async () => {
  const { results, messages } = await mesosc(["status"], { folder: strictFolder({ "cluster.mesos": unstated }) });
  expect(results).toContain("3 of 3 services down");
  expect(results + messages).not.toMatch(/os-assumed|version-unpinned/);
});

test.each(["stop", "start", "restart"])("`%s` accepts the file, and gets as far as its operands", async (command) => {
  const { messages } = await mesosc([command, "z9"], { folder: strictFolder({ "cluster.mesos": unstated }) });
  expect(messages).toContain("z9");
  expect(messages).not.toMatch(/os-assumed|version-unpinned/);
});

test("`restore` plans from a backup", async () => {
  const folder = strictFolder({ "cluster.mesos": unstated });
  writeFileSync(join(folder, "a.tar"), backupArchive());
  const { exitCode, results, messages } = await mesosc(["restore", "a.tar", "--dry-run"], { folder });
  expect(exitCode, messages).toBe(0);
  expect(results).toMatch(/^Restore /);
});

test("the commit that adds the statements gets a plan, which compares the files", async () => {
  const folder = strictFolder({ "cluster.mesos": unstated });
  const git = (...words: string[]) =>
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@t", ...words], { cwd: folder });
  git("init", "-q");
  git("add", ".");
  git("commit", "-qm", "first");
  const stated = unstated.replace("cluster c", "cluster c { os = debian12  versions { zookeeper = 3.8.0 } }");
  writeFileSync(join(folder, "cluster.mesos"), stated);
  const { exitCode, results } = await mesosc(["plan", "--since", "HEAD", "--check"], { folder });
  expect(results).toMatch(/no changes/i);
  expect(exitCode).toBe(0);
});

test("the editor shows the errors, and still has a cluster from which it can generate files", () => {
  const session = openTexts(unstated);
  const { checked, cluster, diagnostics = [] } = session.analyzedFile(session.uri())?.analysis ?? {};
  expect(diagnostics.filter(isError).map(({ code }) => code.code)).toEqual(["os-assumed", "version-unpinned"]);
  expect(checked).toBeDefined();
  expect(checked).toBe(cluster);
});

test("an `allow` comment and mesosc.json can accept the assumptions", async () => {
  const folder = strictFolder({
    "cluster.mesos": unstated.replace("cluster c", "cluster c # mesosc: allow os-assumed a test"),
    "mesosc.json": '{ "severities": { "version-unpinned": "off" } }',
  });
  expect(await mesosc(["check"], { folder })).toMatchObject({ exitCode: 0 });
});

test("each answer of the help covers all ensembles that share a version", () => {
  const text = `cluster c { os = debian10  firewall = none  versions { zookeeper = 3.8.0 } }
node m[1..3] at 10.0.0.[1..3]
node z[1..3] at 10.0.1.[1..3]
ensemble main on m*
ensemble other on z*
`;
  const outcomes = followHelp({ "cluster.mesos": text }, {}, (code) => code === "release-unpackaged");
  expect(outcomes).toMatchObject([{ applications: 2, faults: [] }]);
});
