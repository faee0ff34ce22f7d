// The errors for a ZooKeeper version without a safe default or without a package, and the two answers to each.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { remediesOf } from "../../../../../src/compiler/diagnostics/advice.ts";
import { helpOf, messageOf } from "../../../../../src/compiler/diagnostics/describe.ts";
import { applyFix } from "../../../../../src/compiler/diagnostics/fixes.ts";
import { printSnapshot } from "../../../../../src/compiler/emit/snapshot.ts";
import { generate } from "../../../../../src/compiler/generate/generate.ts";
import { analyze } from "../../../../../src/compiler/analysis.ts";
import { isError } from "../../../../../src/compiler/reporting.ts";
import { fixFor } from "../../../../../src/surfaces/lsp/fixes/remedies.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { backupArchive } from "../../../../helpers/backup-archive.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { strictFolder } from "../../../../helpers/folder.ts";

const servers = (cluster: string, block = "", third = ""): string => `cluster c { firewall = none  ${cluster} }
node z[1..2] at 127.0.0.[1..2]
node z3 at 127.0.0.3 ${third}
ensemble main on z* { ${block} }
`;

const analyzed = (source: string) => analysisOf(source, { unstated: true, mayBeDeployed: true });
const codesOf = (source: string): readonly string[] => analyzed(source).diagnostics.map(({ code }) => code.code);
const errorsOf = (source: string): readonly string[] =>
  analyzed(source)
    .diagnostics.filter(isError)
    .map(({ code }) => code.code);

/** The cluster file after each quick fix that an editor derives from the help of this code. */
function answersTo(code: string, source: string): readonly string[] {
  const analysis = analyzed(source);
  const error = analysis.diagnostics.find((each) => each.code.code === code) ?? expect.unreachable(source);
  expect(error.fix, "nothing may choose automatically").toBeUndefined();
  return remediesOf(helpOf(error)).flatMap((remedy) => [
    ...applyFix(fixFor(remedy, analysis, undefined) ?? expect.unreachable(source)).values(),
  ]);
}

/** The files that the commands for an outage work with. */
function assumedFiles(source: string): string {
  const { checked } = analyze({ ...analyzed(source).input, acceptsAssumptions: true });
  return printSnapshot(generate(checked ?? expect.unreachable(source)));
}

const releasesOf = (source: string): readonly string[] | undefined =>
  analyzed(source).checked?.ensembles[0]?.members.map(({ release }) => release);

describe("sync-undecided", () => {
  test.each([
    servers("os = debian12"),
    servers("os = debian13"),
    servers("os = ubuntu24.04"),
    servers("os = debian12  versions { zookeeper = 3.8.0 }"),
    servers("os = debian12", "", "{ os = debian13 }"),
    `${servers("os = debian12", "observers = z4")}node z4 at 127.0.0.4\n`,
    servers("os = debian12", "on z[1..2] { forceSnapshotSync = true }"),
    servers("os = debian12", "packaging = kafka  version = 3.8.4"),
    servers("os = rhel9", "version = 3.5.5"),
    servers("os = rhel9", "version = 3.9.7  on z3 { version = 3.9.3 }"),
  ])("is the only error, and either answer compiles: %s", (source) => {
    expect(errorsOf(source)).toEqual(["sync-undecided"]);
    expect(codesOf(source)).not.toContain("sync-unsafe");
    const [moved = "", kept = "", ...others] = answersTo("sync-undecided", source);
    expect(others).toEqual([]);
    expect([...new Set(releasesOf(moved))]).toEqual(["3.9.7"]);
    expect(codesOf(moved)).not.toContain("sync-unsafe");
    expect(errorsOf(kept)).toEqual([]);
    expect(codesOf(kept)).toContain("sync-unsafe");
    expect(assumedFiles(kept)).toBe(assumedFiles(source));
  });

  test.each([
    servers("os = ubuntu26.04"),
    ...["3.5.4", "3.8.7", "3.9.2", "3.9.4"].map((version) => servers("os = rhel9", `version = ${version}`)),
    servers("os = debian11", "version = 3.4.13"),
    ...["true", "false", "unset"].map((value) => servers("os = debian12", `forceSnapshotSync = ${value}`)),
    servers("os = debian12").replace("on z*", "on z1"),
  ])("isn't reported for %s", (source) => {
    expect(errorsOf(source)).toEqual([]);
  });

  test("explains both risks", () => {
    expect(analyzed(servers("os = debian13")).diagnostics.filter(isError).map(messageOf)).toEqual([
      "with `forceSnapshotSync = true`, a rolling restart of ZooKeeper 3.9.3 can make znodes with a new ACL unreadable (ZOOKEEPER-4846). Without it, a change of leader can lose acknowledged writes (ZOOKEEPER-4925)",
    ]);
  });

  test("fits into a message on mixed systems", () => {
    const { diagnostics } = analyzed(servers("os = debian12", "", "{ os = debian13 }"));
    expect(diagnostics.filter(isError).map(messageOf)).toEqual([
      expect.stringMatching(/^[^…]* these ZooKeeper versions [^…]*ZOOKEEPER-4785 and ZOOKEEPER-4925\)$/),
    ]);
  });
});

describe("release-unpackaged", () => {
  test.each([
    servers("os = debian13  versions { zookeeper = 3.9.7 }"),
    servers("os = debian12", "version = 3.9.7"),
    servers("os = ubuntu24.04", "version = 3.9.7  forceSnapshotSync = false"),
    servers("os = ubuntu26.04", "version = 3.9.7"),
    servers("os = debian11", "version = 3.9.7"),
    servers("os = debian12", "forceSnapshotSync = true  on z3 { version = 3.9.7 }"),
    servers("os = debian12", "forceSnapshotSync = true", "{ versions { zookeeper = 3.9.7 } }"),
    servers("os = rhel9", "version = 3.9.7", "{ os = debian13 }"),
  ])("is the only error, and either answer compiles: %s", (source) => {
    expect(errorsOf(source)).toEqual(["release-unpackaged"]);
    const [moved = "", kept = ""] = answersTo("release-unpackaged", source);
    expect(releasesOf(moved)?.at(-1)).toBe("3.9.7");
    expect(errorsOf(kept)).toEqual([]);
    expect(assumedFiles(kept)).toBe(assumedFiles(source));
  });

  test("moves only the node that names the version", () => {
    const source = servers("os = debian12", "forceSnapshotSync = true  on z3 { version = 3.9.7 }");
    expect(releasesOf(answersTo("release-unpackaged", source)[0] ?? "")).toEqual(["3.8.0", "3.8.0", "3.9.7"]);
  });

  test("is reported for a version that Kafka doesn't bundle", () => {
    const source = servers("os = debian12", "packaging = kafka  version = 3.9.7");
    expect(errorsOf(source)).toEqual(["release-unpackaged"]);
    expect(answersTo("release-unpackaged", source).map(errorsOf)).toEqual([[]]);
  });

  test("doesn't hide the package's defects once it is allowed", () => {
    const source = `# mesosc: allow release-unpackaged a test\n${servers("os = debian13  versions { zookeeper = 3.9.7 }")}`;
    expect(errorsOf(source)).toEqual(["sync-undecided"]);
  });
});

describe.each([
  ["sync-undecided", servers("os = debian12", "clientPort = 1")],
  ["release-unpackaged", servers("os = debian12", "clientPort = 1  version = 3.9.7")],
])("with the error %s", (code, source) => {
  const project = (): { folder: string } => ({ folder: strictFolder({ "cluster.mesos": source }) });

  test.each([["check", "--fix"], ["compile"], ["apply", "--dry-run"]])(
    "`%s` fails, and edits nothing",
    async (...words) => {
      const { folder } = project();
      const { exitCode, results, messages } = await mesosc(words, { folder });
      expect(exitCode).toBe(1);
      expect(results + messages).toContain(`error[${code}]`);
      expect(readFileSync(join(folder, "cluster.mesos"), "utf8")).toBe(source);
    },
  );

  test("`status` probes the servers", async () => {
    expect((await mesosc(["status"], project())).results).toContain("3 of 3 services down");
  });

  test.each(["stop", "start", "restart"])("`%s` gets as far as its operands", async (command) => {
    const { messages } = await mesosc([command, "z9"], project());
    expect(messages).toContain("z9");
    expect(messages).not.toContain(code);
  });

  test("`restore` plans from a backup", async () => {
    const { folder } = project();
    writeFileSync(join(folder, "a.tar"), backupArchive());
    const { exitCode, messages } = await mesosc(["restore", "a.tar", "--dry-run"], { folder });
    expect(exitCode, messages).toBe(0);
  });

  test("the commit that keeps the cluster has an empty plan", async () => {
    const { folder } = project();
    for (const words of [
      ["init", "-q"],
      ["add", "."],
      ["commit", "-qm", "first"],
    ])
      execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@t", ...words], { cwd: folder });
    writeFileSync(join(folder, "cluster.mesos"), answersTo(code, source)[1] ?? "");
    expect(await mesosc(["plan", "--since", "HEAD", "--check"], { folder })).toMatchObject({ exitCode: 0 });
  });
});

test.each(["true", "false"])(
  "`import` writes the servers' `forceSnapshotSync = %s`, and keeps the package",
  async (value) => {
    const folder = strictFolder({
      "cluster.mesos": servers("os = debian12", `forceSnapshotSync = ${value}`).replaceAll("127.", "10."),
    });
    expect(await mesosc(["compile", "-o", "out"], { folder })).toMatchObject({ exitCode: 0 });
    const { results } = await mesosc(["import", "out"], { folder });
    expect(results).toMatch(new RegExp(`forceSnapshotSync += ${value}`));
    expect(results.replaceAll(/# TODO.*/g, "")).not.toMatch(/allow|tarball/);
    expect(errorsOf(results)).toEqual([]);
  },
);
