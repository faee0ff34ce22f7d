// Upgrading mesosc doesn't fail a project's `check --strict`, `compile --check` or `plan --check`, and hides no change from them.
import { appendFileSync, chmodSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { mesosc } from "../helpers/cli.ts";
import { temporaryFolder } from "../helpers/folder.ts";
import { environment } from "./record/projects.ts";
import { outputPattern, releaseOf, releasesWith } from "./releases.ts";

test.each(releasesWith("strict.json.gz"))(
  "cluster files that pass `check --strict` in %s still do",
  async (_, release) => {
    const texts = release.json("strict.json.gz") as readonly string[];
    expect(texts.length).toBeGreaterThan(100);
    const folder = temporaryFolder();
    const findings: string[] = [];
    for (const input of texts) {
      const { exitCode, results } = await mesosc(["check", "--strict", "--format", "github", "-"], {
        folder,
        environment,
        input,
      });
      if (exitCode !== 0)
        findings.push(...(results.match(/(?<=^::(?:error|warning) .*?title=).*?(?=%0A|$)/gm) ?? [input]));
    }
    release.expectOnlyExceptions("strict", findings);
  },
);

test.each(releasesWith("outputs.tar.gz"))("the unchanged outputs of %s pass `--check`", async (_, release) => {
  const { folder, call } = release.unpack();
  const commands = release.list("outputs.tar.gz").flatMap((out) => {
    const [, cluster, format] = outputPattern.exec(out) ?? [];
    if (cluster === undefined) return [];
    const plan = `plan ${cluster}.mesos --from ${out}`;
    // The archives have only the manifest of clients-ansible.
    return cluster === "clients" ? [plan] : [plan, `compile ${cluster}.mesos -o ${out} --format ${format}`];
  });
  const snapshots = release.has("snapshots.json.gz")
    ? (release.json("snapshots.json.gz") as Record<string, string>)
    : {};
  for (const [file, text] of Object.entries(snapshots)) {
    writeFileSync(join(folder, `${file}.snap`), text);
    commands.push(`compile ${file} -o ${file}.snap --format snapshot`);
  }
  const findings: string[] = [];
  for (const command of commands) {
    const { exitCode } = await call([...command.split(" "), "--check"]);
    if (exitCode !== 0) findings.push(`${command}: exits with ${exitCode}`);
  }
  release.expectOnlyExceptions("pipelines", findings);
});

test.each(releasesWith("snapshots.json.gz"))("the up-to-date snapshots of %s aren't rewritten", async (_, release) => {
  const { folder, call } = release.unpack();
  let upToDate = 0;
  for (const [file, text] of Object.entries(release.json("snapshots.json.gz") as Record<string, string>)) {
    writeFileSync(join(folder, `${file}.snap`), text);
    const command = ["compile", file, "-o", `${file}.snap`];
    if (!(await call([...command, "--check"])).messages.includes("is up to date")) continue;
    await call(command);
    expect(readFileSync(join(folder, `${file}.snap`), "utf8"), file).toBe(text);
    upToDate++;
  }
  expect(upToDate).toBeGreaterThan(0);
});

function edit(path: string, before: string, after: string): void {
  writeFileSync(path, readFileSync(path, "utf8").replace(before, after));
}

// The start guard of 0.6.0 differs from today's.
describe("beside the scripts of another version", () => {
  const library = "cluster-tree/m1/etc/mesosc/lib/guard.sh";
  const compileTree = ["compile", "cluster.mesos", "-o", "cluster-tree", "--check"];

  test("both commands say why they pass", async () => {
    const { call } = releaseOf("0.6.0").unpack("outputs.tar.gz", "cluster-tree");
    expect((await call(compileTree)).messages).toContain("mesosc's own scripts, which are from version 0.6.0");
    const { messages } = await call(["plan", "cluster.mesos", "--from", "cluster-tree", "--check"]);
    expect(messages).toContain("only mesosc's own scripts change");
  });

  test.each([
    ["cluster", "tree", "on m[1..3]\n", "on m[1..3] { tickTime = 3000 }\n"],
    ["secrets", "tar", "on m[1..3]\n", "on m[1..3] { tickTime = 3000 }\n"],
    ["secrets", "tar", "mesos = 1.9.0", "mesos = 1.8.1"],
    ["secrets", "ansible", 'TOKEN = secret("env:TOKEN")', 'TOKEN = secret("env:AGENT_PASSWORD")'],
  ])("a change to %s.mesos as %s fails both commands: %#", async (cluster, format, before, after) => {
    const [file, out] = [`${cluster}.mesos`, `${cluster}-${format}`];
    const { folder, call } = releaseOf("0.6.0").unpack("outputs.tar.gz", out);
    edit(join(folder, file), before, after);
    expect((await call(["compile", file, "-o", out, "--format", format, "--check"])).exitCode).toBe(1);
    expect((await call(["plan", file, "--from", out, "--check"])).exitCode).toBe(1);
  });

  test.each([
    ['"/backup/zookeeper"', '"/backup/other"'],
    ["at 10.30.0.0/24", "at 10.31.0.0/24"],
  ])("a change of node-level files from %s fails `plan --check`", async (before, after) => {
    const { folder, call } = releaseOf("0.6.0").unpack("outputs.tar.gz", "clients-ansible");
    edit(join(folder, "clients.mesos"), before, after);
    expect((await call(["plan", "clients.mesos", "--from", "clients-ansible", "--check"])).exitCode).toBe(1);
  });

  test.each([
    ["edited", (path: string) => appendFileSync(path, "# by hand\n")],
    ["deleted", (path: string) => rmSync(path)],
    ["private", (path: string) => chmodSync(path, 0o600)],
  ])("a library that is %s fails `compile --check`", async (_, change) => {
    const { folder, call } = releaseOf("0.6.0").unpack("outputs.tar.gz", "cluster-tree");
    change(join(folder, library));
    expect(await call(compileTree)).toMatchObject({
      exitCode: 1,
      results: expect.stringContaining("m1/etc/mesosc/lib/guard.sh"),
    });
  });

  test.each(["tar", "ansible"])("a change of the format to %s fails `compile --check`", async (format) => {
    const { call } = releaseOf("0.6.0").unpack("outputs.tar.gz", "cluster-tree");
    expect((await call([...compileTree, "--format", format])).exitCode).toBe(1);
  });
});
