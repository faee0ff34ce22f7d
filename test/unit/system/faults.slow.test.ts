// After an interrupted compile, the next write finds either the old or the new output, and cleans up.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, utimesSync, watch, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { beforeAll, expect, test } from "vitest";
import { locate } from "../../../src/compiler/emit/output-folder.ts";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { runs } from "../../helpers/fuzz.ts";
import {
  executable,
  clusterWith,
  cluster,
  environment,
  type Format,
  words,
  compile,
  digestOf,
  completeOutputs,
  recordOutputs,
  expectRecovery,
} from "./recovery.ts";

/** Writing it takes long enough to be interrupted. */
const largeCluster = clusterWith(37);

beforeAll(() => recordOutputs(cluster, largeCluster));

/** Starts a compile and kills it some milliseconds after it created its first file. */
async function killed(folder: string, format: Format, path: string, milliseconds: number): Promise<boolean> {
  const watcher = watch(join(folder, "out"));
  const child = spawn(process.execPath, [executable, ...words(format, path)], {
    cwd: folder,
    env: environment,
    stdio: "ignore",
  });
  const exited = once(child, "exit");
  const kill = (): void => {
    if (milliseconds < 1) child.kill("SIGKILL");
    else setTimeout(() => child.kill("SIGKILL"), milliseconds);
  };
  watcher.once("change", kill);
  const [, signal] = (await exited) as [number | null, NodeJS.Signals | null];
  watcher.close();
  return signal === "SIGKILL";
}

test.each(["tree", "tar"] as const)(
  "a compile that is killed while writing a %s leaves a whole output",
  async (format) => {
    const folder = temporaryFolder({ "c.mesos": largeCluster });
    expect((await compile(folder, format, "a")).exitCode).toBe(0);
    let current = "a";
    let kills = 0;
    const moments = await fc.sample(fc.integer({ min: 0, max: 120 }), runs(50));
    for (const moment of moments) {
      const next = current === "a" ? "b" : "a";
      if (await killed(folder, format, next, moment)) kills++;
      const out = join(folder, "out");
      // Every write starts with this.
      locate(out, "write");
      const found = completeOutputs[format].get(digestOf(out));
      expect(["a", "b"]).toContain(found);
      current = found ?? current;
    }
    expect(kills).toBeGreaterThan(moments.length / 5);
    await expectRecovery(folder, format, "b");
  },
);

test("concurrent compiles write their whole output or report that the directory is busy", async () => {
  const folder = temporaryFolder({ "c.mesos": largeCluster });
  for (let round = 0; round < runs(20).numRuns; round++) {
    const answers = await Promise.all(
      ["a", "b", "a", "b"].map(async (path) => {
        const child = spawn(process.execPath, [executable, ...words("tree", path)], { cwd: folder, env: environment });
        let said = "";
        child.stderr.on("data", (data: Buffer) => (said += data.toString()));
        const [status] = (await once(child, "close")) as [number];
        return { status, said };
      }),
    );
    for (const { status, said } of answers) {
      expect([0, 2]).toContain(status);
      if (status === 2) expect(said).toContain("error[output-busy]");
    }
    expect(answers.some(({ status }) => status === 0)).toBe(true);
    expect(["a", "b"]).toContain(completeOutputs.tree.get(digestOf(join(folder, "out"))));
  }
  await expectRecovery(folder, "tree", "a");
});

test("after the clock went back, a changed secret is still distinguished from a manual edit", async () => {
  const folder = temporaryFolder({ "c.mesos": cluster });
  const secret = join(folder, "out/m1/etc/marathon/mesos_authentication_secret_file");
  expect((await compile(folder, "tree", "a")).exitCode).toBe(0);
  // Simulates a compile with a clock that was years ahead, followed by one with the right clock.
  const future = new Date("2099-01-01");
  utimesSync(secret, future, future);
  expect((await compile(folder, "tree", "b")).exitCode).toBe(0);
  const other = { ...environment, SECRET: "another" };
  // A new password for a running Marathon is a blocked change.
  const again = async () =>
    (await mesosc([...words("tree", "b"), "--undeployed"], { folder, environment: other })).exitCode;
  expect(await again()).toBe(0);
  expect(readFileSync(secret, "utf8")).toBe("another");
  writeFileSync(secret, "by hand");
  expect(await again()).toBe(2);
});
