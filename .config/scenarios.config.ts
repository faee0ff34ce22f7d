// Runs the failure scenarios one at a time: they measure outages, so they must not compete for the CPU.
import { defineConfig } from "vitest/config";
import tests from "./vitest.config.ts";

export default defineConfig({
  ...tests,
  test: { ...tests.test, include: ["test/scenarios/*.scenario.ts"], maxWorkers: 1, disableConsoleIntercept: true },
});
