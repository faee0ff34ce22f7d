// Runs the executor's unit tests, which are written in Python.
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { lacks } from "../helpers/needs.ts";

test
  .skipIf(lacks("python3"))
  .each([
    "advice_test",
    "after_restore_test",
    "divergence_test",
    "gate_test",
    "plan_test",
    "pool_test",
    "quorum_test",
    "reelection_test",
    "reports_test",
    "session_test",
    "stalled_logs_test",
    "damaged_logs_test",
    "unloadable_test",
  ])("%s.py passes", (name) => {
  const env = { ...process.env, PYTHONPATH: "src/runtime/executor:test" };
  const { stderr } = spawnSync("python3", ["-B", "-m", "unittest", `simulation.${name}`], {
    env,
    encoding: "utf8",
  });
  expect(stderr).toMatch(/^OK$/m);
});
