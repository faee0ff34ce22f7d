// Upgrading mesosc fails a project's `check --strict`, `compile --check` or `plan --check` only as announced, and hides no change.
import { createHash } from "node:crypto";
import { appendFileSync, chmodSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import fastGlob from "fast-glob";
import { describe, expect, test } from "vitest";
import { version } from "../../src/support/version.ts";
import { mesosc } from "../helpers/cli.ts";
import { strictFolder, temporaryFolder } from "../helpers/folder.ts";
import { hasOldDefaults } from "./old-defaults.ts";
import { clusters, environment } from "./record/projects.ts";
import { previous, outputPattern, releasesWith } from "./releases.ts";

test("cluster files that pass `check --strict` in the previous release still do", async () => {
  const texts = previous.json("strict.json.gz") as readonly string[];
  expect(texts.length).toBeGreaterThan(100);
  const folder = strictFolder();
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
  previous.expectOnlyExceptions("strict", findings);
});

test("the unchanged outputs of the previous release pass `--check`", async () => {
  const { folder, call } = previous.unpack();
  const commands = previous.list("outputs.tar.gz").flatMap((out) => {
    const [, cluster, format] = outputPattern.exec(out) ?? [];
    if (cluster === undefined) return [];
    const plan = `plan ${cluster}.mesos --from ${out}`;
    // The archives have only the manifest of clients-ansible.
    return cluster === "clients" ? [plan] : [plan, `compile ${cluster}.mesos -o ${out} --format ${format}`];
  });
  const snapshots = previous.json("snapshots.json.gz") as Record<string, string>;
  for (const [file, text] of Object.entries(snapshots)) {
    writeFileSync(join(folder, `${file}.snap`), text);
    commands.push(`compile ${file} -o ${file}.snap --format snapshot`);
  }
  const findings: string[] = [];
  for (const command of commands) {
    const { exitCode } = await call([...command.split(" "), "--check"]);
    if (exitCode !== 0) findings.push(`${command}: exits with ${exitCode}`);
  }
  previous.expectOnlyExceptions("pipelines", findings);
});

test.each(releasesWith("snapshots.json.gz"))("the snapshots of %s can be compared and updated", async (_, release) => {
  const { folder, call } = release.unpack();
  for (const [file, text] of Object.entries(release.json("snapshots.json.gz") as Record<string, string>)) {
    writeFileSync(join(folder, `${file}.snap`), text);
    const command = ["compile", file, "-o", `${file}.snap`];
    const { results } = await call([...command, "--check"]);
    expect(/^\+.*snapshotSizeFactor=-1$/m.test(results), file).toBe(hasOldDefaults(release.version));
    expect(await call(command), file).toMatchObject({ exitCode: 0 });
    expect((await call([...command, "--check"])).messages, file).toContain("is up to date");
  }
});

function edit(path: string, before: string, after: string): void {
  writeFileSync(path, readFileSync(path, "utf8").replace(before, after));
}

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

/** Compiles an output such as `cluster-tree`, and gives it the start guard's library of a different version. */
async function withOtherScripts(out: string) {
  const [, cluster = "", format = ""] = outputPattern.exec(out) ?? [];
  const folder = temporaryFolder(clusters);
  const call = (words: readonly string[]) => mesosc(words, { folder, environment });
  expect(await call(["compile", `${cluster}.mesos`, "-o", out, "--format", format])).toMatchObject({ exitCode: 0 });
  const manifest = join(folder, out, "mesosc.json");
  let text = readFileSync(manifest, "utf8")
    .replace(`"mesosc":"${version}"`, '"mesosc":"0.6.0"')
    .replaceAll(/("files":"[\da-f]{32}_)\w+/g, "$1former");
  for (const library of fastGlob.sync("*/etc/mesosc/lib/start-guard.sh", { cwd: join(folder, out), absolute: true })) {
    const code = readFileSync(library, "utf8");
    writeFileSync(library, `${code}# former\n`);
    text = text.replaceAll(sha256(code), sha256(`${code}# former\n`));
  }
  writeFileSync(manifest, text);
  return { folder, call };
}

describe("beside the scripts of another version", () => {
  const library = "cluster-tree/m1/etc/mesosc/lib/start-guard.sh";
  const compileTree = ["compile", "cluster.mesos", "-o", "cluster-tree", "--check"];

  test("both commands say why they pass", async () => {
    const { call } = await withOtherScripts("cluster-tree");
    expect((await call(compileTree)).messages).toContain("mesosc's own scripts, which are from version 0.6.0");
    const { messages } = await call(["plan", "cluster.mesos", "--from", "cluster-tree", "--check"]);
    expect(messages).toContain("only mesosc's own scripts change");
  });

  test.each([
    ["cluster", "tree", "forceSnapshotSync = true", "$&  tickTime = 3000"],
    ["secrets", "tar", "forceSnapshotSync = true", "$&  tickTime = 3000"],
    ["secrets", "tar", "mesos = 1.9.0", "mesos = 1.8.1"],
    ["secrets", "ansible", 'TOKEN = secret("env:TOKEN")', 'TOKEN = secret("env:AGENT_PASSWORD")'],
  ])("a change to %s.mesos as %s fails both commands: %#", async (cluster, format, before, after) => {
    const [file, out] = [`${cluster}.mesos`, `${cluster}-${format}`];
    const { folder, call } = await withOtherScripts(out);
    edit(join(folder, file), before, after);
    expect((await call(["compile", file, "-o", out, "--format", format, "--check"])).exitCode).toBe(1);
    expect((await call(["plan", file, "--from", out, "--check"])).exitCode).toBe(1);
  });

  test.each([
    ['"/backup/zookeeper"', '"/backup/other"'],
    ["at 10.30.0.0/24", "at 10.31.0.0/24"],
  ])("a change of node-level files from %s fails `plan --check`", async (before, after) => {
    const { folder, call } = await withOtherScripts("clients-ansible");
    edit(join(folder, "clients.mesos"), before, after);
    expect((await call(["plan", "clients.mesos", "--from", "clients-ansible", "--check"])).exitCode).toBe(1);
  });

  test.each([
    ["edited", (path: string) => appendFileSync(path, "# by hand\n")],
    ["deleted", (path: string) => rmSync(path)],
    ["private", (path: string) => chmodSync(path, 0o600)],
  ])("a library that is %s fails `compile --check`", async (_, change) => {
    const { folder, call } = await withOtherScripts("cluster-tree");
    change(join(folder, library));
    expect(await call(compileTree)).toMatchObject({
      exitCode: 1,
      results: expect.stringContaining("m1/etc/mesosc/lib/start-guard.sh"),
    });
  });

  test.each(["tar", "ansible"])("a change of the format to %s fails `compile --check`", async (format) => {
    const { call } = await withOtherScripts("cluster-tree");
    expect((await call([...compileTree, "--format", format])).exitCode).toBe(1);
  });
});
