// A second compile into the same directory is rejected while the first one is running.
import { spawn, spawnSync } from "node:child_process";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { once } from "node:events";
import { join } from "node:path";
import { expect, test } from "vitest";
import { contents, files, put } from "./folder.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { trees } from "./trees.ts";
import { writeTree } from "../../../helpers/write-trees.ts";

const version = "1";
const given = trees({ m1: { "/a": "1" } });

function locked(holder: string) {
  const folder = temporaryFolder();
  const lock = join(folder, "out/.mesosc/lock");
  mkdirSync(join(folder, "out/.mesosc"), { mode: 0o700, recursive: true });
  if (holder === "") writeFileSync(lock, "");
  else symlinkSync(holder, lock);
  return { folder, out: join(folder, "out"), lock };
}

test("names the process that holds the lock", async () => {
  const other = spawn("sleep", ["600"]);
  const { folder, out, lock } = locked(`${other.pid}`);
  const { problems } = await writeTree(given, out, { version });
  expect(problems).toEqual([
    {
      code: "output-busy",
      message: `process ${other.pid} is already writing to ${out}`,
      help: `wait for it to finish and try again; if process ${other.pid} is not mesosc, remove ${lock}`,
    },
  ]);
  expect(Object.keys(contents(folder))).toEqual(["out", "out/.mesosc", "out/.mesosc/lock"]);
  other.kill();
  await once(other, "exit");
  expect((await writeTree(given, out, { version })).problems).toEqual([]);
  expect(Object.keys(files(folder))).toEqual(["out/m1/a", "out/mesosc.json"]);
});

test("ignores a lock whose process ID was reused", async () => {
  const { out } = locked(`${process.pid}:1`);
  expect((await writeTree(given, out, { version })).problems).toEqual([]);
});

test("ignores an empty lock", async () => {
  const { out } = locked("");
  expect((await writeTree(given, out, { version })).problems).toEqual([]);
});

test("rejects a second compile in the same process", async () => {
  const out = join(temporaryFolder(), "out");
  const [first, second] = await Promise.all([writeTree(given, out, { version }), writeTree(given, out, { version })]);
  expect([first.problems.length, second.problems.map(({ code }) => code)]).toEqual([0, ["output-busy"]]);
});

test("does not follow a link in place of the staging directory", async () => {
  const folder = temporaryFolder();
  put(join(folder, "elsewhere/stage/mine"), "mine");
  mkdirSync(join(folder, "out"));
  symlinkSync("../elsewhere", join(folder, "out/.mesosc"));
  const { problems } = await writeTree(given, join(folder, "out"), { version });
  expect(problems.map(({ code }) => code)).toEqual(["output-foreign"]);
  expect(files(folder)["elsewhere/stage/mine"]).toBe("0644 mine");
});

test("does not use a directory that mesosc did not create for staging", async () => {
  const folder = temporaryFolder();
  put(join(folder, "out/.mesosc/mine"), "mine");
  const { problems } = await writeTree(given, join(folder, "out"), { version });
  expect(problems.map(({ code }) => code)).toEqual(["output-foreign"]);
  expect(files(folder)).toEqual({ "out/.mesosc/mine": "0644 mine" });
});

test("cleans up after a process that was killed while it took the lock", async () => {
  const folder = temporaryFolder();
  put(join(folder, "out/.mesosc/lock.4194305"), "");
  spawnSync("chmod", ["700", join(folder, "out/.mesosc")]);
  expect((await writeTree(given, join(folder, "out"), { version })).problems).toEqual([]);
  expect(Object.keys(files(folder))).toEqual(["out/m1/a", "out/mesosc.json"]);
});
