// A state file or manifest that can't be used is an error in every command that reads it.
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readState } from "../../../../src/compiler/emit/state-file.ts";
import { deployedRecord } from "../../../../src/compiler/record/state-file.ts";
import { compile } from "../../../../src/surfaces/library/api.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { mesosc, type Outcome } from "../../../helpers/cli.ts";

/** The playbook's reader is tested with the same files. */
const fixtures = join(import.meta.dirname, "../../../../fixtures/state-files");

// No process listens on these ports.
const cluster = `cluster c { os = debian12 }
node z[1..3] at 127.9.9.[1..3]
ensemble main on z* { clientPort = 1 }
`;

async function project(state?: string | Buffer) {
  const folder = temporaryFolder({ "c.mesos": cluster });
  const run = (...words: readonly string[]): Promise<Outcome> => mesosc(words, { folder });
  expect(await run("compile", "c.mesos", "-o", "out", "--format", "ansible")).toMatchObject({ exitCode: 0 });
  const [statePath, manifestPath] = [join(folder, "out.deployed"), join(folder, "out/mesosc.json")];
  if (state !== undefined) writeFileSync(statePath, state);
  return { folder, run, statePath, manifestPath };
}

/** The state file as the playbook writes it after a rollout. */
function rolledOut(folder: string): string {
  return ["z1", "z2", "z3"]
    .map((node) => readFileSync(join(folder, "out", node, ".services/records"), "utf8"))
    .join("");
}

function readFixture(kind: "valid" | "invalid", name: string) {
  return readState({ root: join(fixtures, kind, name.replace(/\.deployed$/, "")), shown: "out" });
}

test.each(readdirSync(join(fixtures, "valid")))("reads %s", (name) => {
  const nodes = deployedRecord(readFixture("valid", name))?.nodes.filter(({ unreached }) => unreached === undefined);
  const services = nodes?.flatMap((node) =>
    node.services.filter(({ role }) => role === "main").map(({ id }) => `${node.name} ${String(id)}`),
  );
  expect(services).toEqual(name.startsWith("empty") ? undefined : ["z1 1", "z2 2", "z3 3"]);
});

test.each(readdirSync(join(fixtures, "invalid")))("rejects %s", (name) => {
  const code = name.startsWith("newer") ? "state-newer" : "state-damaged";
  expect(() => readFixture("invalid", name)).toThrow(`${code}: out.deployed:${/line-(\d+)/.exec(name)?.[1] ?? ""}: `);
});

describe("a merge conflict in the state file", () => {
  const conflict = readFileSync(join(fixtures, "invalid/conflict.line-2.deployed"), "utf8");

  test.each([
    ["plan", "c.mesos"],
    ["plan", "c.mesos", "--from", "out.deployed", "--installed", "zookeeper=3.8.4"],
    ["compile", "c.mesos"],
    ["compile", "c.mesos", "--check"],
    ["compile", "c.mesos", "--force"],
    ["status", "c.mesos"],
    ["status", "c.mesos", "--save", "out/"],
    ["import", "out", "-o", "new.mesos"],
  ])("stops %s %s %s", async (...words) => {
    const { folder, run, statePath } = await project(conflict);
    const { exitCode, messages } = await run(...words);
    expect(messages).toMatch(/^error\[state-damaged\]: \S*out.deployed:2: .* unresolved merge conflict$/m);
    expect(exitCode).toBe(2);
    expect(readFileSync(statePath, "utf8")).toBe(conflict);
    expect(existsSync(join(folder, "new.mesos"))).toBe(false);
  });

  test("stops the library", async () => {
    const { folder } = await project(conflict);
    const result = compile({ source: { file: "c.mesos" }, folder, output: "out" });
    await expect(result).rejects.toMatchObject({ problems: [{ code: "state-damaged" }] });
  });
});

test.each<readonly [string, (path: string) => void]>([
  ["a directory", (path) => mkdirSync(path)],
  ["a broken symbolic link", (path) => symlinkSync("nowhere", path)],
  ["larger than 500 MB", (path) => (writeFileSync(path, ""), truncateSync(path, 501e6))],
])("a state file that is %s is an error", async (what, create) => {
  const { run, statePath } = await project();
  create(statePath);
  expect((await run("plan", "c.mesos")).messages).toContain(
    `error[state-unreadable]: cannot read the state file out.deployed: it is ${what}\n`,
  );
});

test.each([
  [600e6, "500 MB, and not in the format that mesosc writes"],
  [3e9, "2 GB"],
])("a manifest that has grown to %d bytes is an error", async (size, limit) => {
  const { folder, run } = await project();
  truncateSync(join(folder, "out/mesosc.json"), size);
  for (const command of ["plan", "compile"])
    expect((await run(command, "c.mesos")).messages).toContain(
      `out/mesosc.json is damaged: it is larger than ${limit}\n`,
    );
});

test("an empty state file counts as missing, but one whose services were all removed doesn't", async () => {
  const { folder, run, statePath } = await project("");
  expect((await run("plan", "c.mesos")).results).toMatch(/^no changes since the last compile/);
  writeFileSync(statePath, rolledOut(folder).replaceAll('{"node"', '{"ended":"2026-12-26","node"'));
  expect((await run("plan", "c.mesos")).results).toContain("3 nodes to add");
});

test("the state of a different cluster is an error, unless --force renames the cluster", async () => {
  const { folder, run, statePath } = await project();
  writeFileSync(statePath, rolledOut(folder).replace(/("node":"z2".*?"cluster":)"c"/, '$1"old"'));
  for (const words of [["plan"], ["compile"], ["status", "--save", "out"]]) {
    const { exitCode, messages } = await run(...words, "c.mesos");
    expect(messages).toMatch(
      /error\[state-other-cluster\]: \S*out.deployed:2: the state belongs to cluster old, not c/,
    );
    expect(exitCode).toBe(2);
  }
  expect((await run("status", "c.mesos")).messages).not.toContain("state-other-cluster");
  expect(await run("compile", "c.mesos", "--format", "ansible", "--force")).toMatchObject({ exitCode: 0 });
  expect(JSON.parse(readFileSync(join(folder, "out/plan.json"), "utf8"))).toMatchObject({ isKnown: true, steps: [] });
});

describe("the manifest", () => {
  test.each<readonly [string, (text: string) => string, number]>([
    ["a merge conflict", (text) => text.replace('\n"z2"', '\n<<<<<<< HEAD\n"z2"'), 8],
    ["a conflict in its header", (text) => text.replace("\n", "\n<<<<<<< HEAD\n"), 2],
    ["a missing end", (text) => text.slice(0, -100), 9],
    ["a node that is listed twice", (text) => text.replace('\n"z3"', '\n"z1"'), 9],
    ["a malformed record", (text) => text.replace('"id":2', '"id":"two"'), 8],
  ])("with %s is an error with a line", async (_, damage, line) => {
    const { run, manifestPath } = await project();
    writeFileSync(manifestPath, damage(readFileSync(manifestPath, "utf8")));
    for (const command of ["plan", "compile"]) {
      const { exitCode, messages } = await run(command, "c.mesos");
      expect(messages).toMatch(new RegExp(`^error\\[output-damaged\\]: \\S*out/mesosc.json:${line}: `));
      expect(exitCode).toBe(2);
    }
    expect(await run("compile", "c.mesos", "--force")).toMatchObject({ exitCode: 0 });
    expect(await run("plan", "c.mesos", "--check")).toMatchObject({ exitCode: 0 });
  });

  test("is checked by import, and by a plan from the state file", async () => {
    const { folder, run, statePath, manifestPath } = await project();
    writeFileSync(statePath, rolledOut(folder));
    writeFileSync(manifestPath, readFileSync(manifestPath, "utf8").slice(0, -100));
    expect((await run("plan", "c.mesos")).messages).toContain("error[output-damaged]: out/mesosc.json:9: ");
    expect((await run("import", "out")).messages).toContain("error[output-damaged]: out/mesosc.json:9: ");
    rmSync(manifestPath);
    expect(await run("plan", "c.mesos", "--check")).toMatchObject({ exitCode: 0 });
  });

  test.each(["utf8", "utf16le"] as const)("is read as %s with a byte-order mark and CRLF", async (encoding) => {
    const { run, manifestPath } = await project();
    writeFileSync(manifestPath, `\uFEFF${readFileSync(manifestPath, "utf8").replaceAll("\n", "\r\n")}`, encoding);
    expect(await run("plan", "c.mesos", "--check")).toMatchObject({ exitCode: 0 });
    expect(await run("compile", "c.mesos")).toMatchObject({ exitCode: 0 });
  });
});
