// A compile that is killed at any of its steps is left alone by the commands that read, and repaired by the next compile.
// `MESOSC` names the build of an earlier release to kill instead.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { isFull } from "../../../helpers/fuzz.ts";
import { contents } from "./folder.ts";

const root = join(import.meta.dirname, "../../../..");
const executable = process.env["MESOSC"] ?? join(root, "dist/mesosc.js");
const cluster = (agent: string, port: number): string =>
  `cluster c { os = debian12 }\nnode m at 192.0.2.1\nnode ${agent} at 192.0.2.2\nensemble main on m\nmasters on m { port = ${port} }\nagents on ${agent}\n`;

function compile(folder: string, killAt = 0) {
  const words = [
    "--require",
    join(root, "test/helpers/kill-at-step.cjs"),
    executable,
    "compile",
    "c.mesos",
    "-o",
    "out",
  ];
  return spawnSync(process.execPath, words, {
    cwd: folder,
    env: { KILL_AT_STEP: String(killAt), NODE_DISABLE_COMPILE_CACHE: "1" },
  });
}

test("a compile that is killed before each of its changes recovers", { timeout: 900_000 }, async () => {
  // The edit changes a file, removes a node and adds another one.
  const [start, expected] = [
    temporaryFolder({ "c.mesos": cluster("a", 5050) }),
    temporaryFolder({ "c.mesos": cluster("b", 5060) }),
  ];
  expect(compile(start).stderr.toString()).not.toContain("error");
  writeCluster(join(start, "c.mesos"), cluster("b", 5060));
  await mesosc(["compile"], { folder: expected });
  let journals = 0;
  // Without FUZZ, every step is tried only while the journal exists.
  for (let step = 1, hasJournal = false; ; step += isFull || hasJournal ? 1 : 5) {
    const folder = temporaryFolder();
    spawnSync("cp", ["-a", `${start}/.`, folder]);
    if (compile(folder, step).signal === null) break;
    const left = contents(folder);
    hasJournal = ["out/.mesosc", ".out.mesosc"].some((staging) => existsSync(join(folder, staging, "journal")));
    if (hasJournal) journals++;
    for (const line of ["check", "plan", "compile --check"]) {
      const { results, messages } = await mesosc(line.split(" "), { folder });
      expect((results + messages).includes("`mesosc compile` has to run first"), `${line} after step ${step}`).toBe(
        hasJournal,
      );
    }
    expect(contents(folder)).toEqual(left);
    expect(await mesosc(["compile"], { folder }), `step ${step}`).toMatchObject({ exitCode: 0 });
    expect(contents(folder), `step ${step}`).toEqual(contents(expected));
  }
  expect(journals).toBeGreaterThan(1);
});
