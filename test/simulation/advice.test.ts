// Runs advice_test.py.
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { lacks } from "../helpers/needs.ts";

test.skipIf(lacks("python3"))("messages leave the wording of advice to the drivers", () => {
  const env = { ...process.env, PYTHONPATH: "targets/runtime/executor:test" };
  const { stderr } = spawnSync("python3", ["-B", "-m", "unittest", "simulation.advice_test"], {
    env,
    encoding: "utf8",
  });
  expect(stderr).toMatch(/^OK$/m);
});
