// A compile that is killed leaves only complete files.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { locate } from "../../../../src/compiler/emit/output-folder.ts";
import { bundleChild } from "./bundled-child.ts";
import { contents } from "./folder.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { waitTimeout } from "../../../helpers/timeouts.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { largeCluster } from "./trees.ts";
import { writeTree } from "../../../helpers/write-trees.ts";

const NODES = 150;
let folder: string;
let child: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "mesosc-child-"));
  child = bundleChild(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Compiles in a process that is killed after some milliseconds. */
async function killed(out: string, salt: string, milliseconds: number): Promise<"killed" | "finished"> {
  const running = spawn(process.execPath, [child, out, String(NODES), salt], { stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(running, "exit");
  await once(running.stdout, "data");
  const timer = setTimeout(() => running.kill("SIGKILL"), milliseconds);
  const [, signal] = (await exited) as [number | null, string | null];
  clearTimeout(timer);
  return signal === null ? "finished" : "killed";
}

test("after a kill at any time, the next write finds all old or all new files, and cleans up", async () => {
  const parent = temporaryFolder();
  const out = join(parent, "out");
  const trees = new Map<string, string>();
  for (const salt of ["a", "b"]) {
    await writeTree(largeCluster(NODES, salt), join(folder, salt), { version: "1" });
    trees.set(JSON.stringify(contents(join(folder, salt))), salt);
  }
  await writeTree(largeCluster(NODES, "a"), out, { version: "1" });
  let current = "a";
  let kills = 0;
  const { numRuns } = runs(60);
  for (let moment = 0; kills < numRuns; moment = (moment + 67) % 160) {
    const next = current === "a" ? "b" : "a";
    if ((await killed(out, next, moment)) === "killed") kills++;
    locate(out, "write");
    const found = trees.get(JSON.stringify(contents(out)));
    expect(["a", "b"]).toContain(found);
    current = found ?? current;
  }
  expect((await writeTree(largeCluster(NODES, "a"), out, { version: "1" })).problems).toEqual([]);
  expect(trees.get(JSON.stringify(contents(out)))).toBe("a");
  expect(Object.keys(contents(parent)).filter((path) => !path.startsWith("out"))).toEqual([]);
});

test("Ctrl-C during the exchange leaves no mix of old and new files", async () => {
  const out = join(temporaryFolder(), "out");
  await writeTree(largeCluster(NODES, "a"), out, { version: "1" });
  const first = join(out, "slave1/etc/mesos/zk");
  const { ino } = statSync(first);
  const running = spawn(process.execPath, [child, out, String(NODES), "b"], { stdio: "ignore" });
  const deadline = Date.now() + waitTimeout;
  while (statSync(first, { throwIfNoEntry: false })?.ino === ino && Date.now() < deadline);
  running.kill("SIGINT");
  await once(running, "exit");
  expect(readFileSync(join(out, `slave${NODES}/etc/mesos/zk`), "utf8")).toContain("/mesosb");
});

test("reports a name that is too long for the file system", async () => {
  const parent = temporaryFolder();
  const { nodeTree, treesOf } = await import("./trees.ts");
  const { problems } = await writeTree(treesOf(nodeTree("m1", { [`/${"x".repeat(300)}`]: "" })), join(parent, "out"), {
    version: "1",
  });
  expect(problems[0]).toMatchObject({
    code: "output-unwritable",
    message: expect.stringContaining("(ENAMETOOLONG)") as string,
  });
  expect(problems[0]?.message).toContain(join(parent, "out/m1/xxx"));
  expect(contents(parent)).toEqual({});
});

test("reports an output directory below a file", async () => {
  const parent = temporaryFolder();
  execFileSync("touch", [join(parent, "file")]);
  const { problems } = await writeTree(largeCluster(1), join(parent, "file/out"), { version: "1" });
  expect(problems.map(({ code }) => code)).toEqual(["output-unwritable"]);
});
