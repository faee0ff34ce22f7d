// Vitest configuration. `--mode` selects the suites of a command; without it, all suites share one pool of workers.
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { defineConfig, type ViteUserConfig } from "vitest/config";
import { BaseSequencer, type Reporter, type TestSpecification } from "vitest/node";
import { waitTimeout } from "../test/helpers/timeouts.ts";
import { nativeSources } from "./native-sources.ts";

/** The slowest files, in starting order. If one of them started late, the run would end with idle cores. */
const slowFiles = [
  /\/e2e\/(ensemble|mesos|frameworks|imported)\./,
  // This file never waits, so it uses the cores while the first four do.
  /\/simulation\/rollout\./,
  /\/e2e\//,
  /\/(vscode|git-install|rollout-answers|runtime-linters|sources|mutations|corpus)\.test/,
  /\/test\/(integration|simulation)\//,
  /\/test\/unit\/(system|project|editors)\//,
  /\/(round-trip|every-value|built|certificates|own-ca|order)\.test/,
];

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number =>
      [...slowFiles, /./].findIndex((pattern) => pattern.test(moduleId));
    return (await super.sort(files)).sort((left, right) => rank(left) - rank(right));
  }
}

const failOnSkip: Reporter = {
  onTestRunEnd(files) {
    for (const test of files.flatMap(({ children }) => [...children.allTests("skipped")])) {
      console.error(`Skipped despite NO_SKIP: ${test.module.relativeModuleId} > ${test.fullName}`);
      process.exitCode = 1;
    }
  },
};

const modes: Readonly<Record<string, ViteUserConfig["test"]>> = {
  basic: {
    include: ["test/{unit,simulation}/**/*.test.ts"],
    // These tests rarely wait, and each additional worker has to load the sources.
    maxWorkers: Math.min(availableParallelism(), 6),
  },
  integration: { include: ["test/{integration,e2e}/**/*.test.ts"] },
  // Scenarios measure outages, so they must not compete for the CPU.
  scenarios: { include: ["test/scenarios/*.scenario.ts"], maxWorkers: 1, disableConsoleIntercept: true },
};

export default defineConfig(({ mode }) => ({
  root: join(import.meta.dirname, ".."),
  // Watch mode needs the sources in Vitest's module graph.
  plugins: process.argv.includes("run") ? [nativeSources] : [],
  test: {
    include: ["test/**/*.test.ts"],
    globalSetup: ["test/helpers/global-setup.ts"],
    setupFiles: ["test/helpers/setup.ts"],
    // More workers than two cores can run, because integration tests spend half of their time waiting.
    maxWorkers: 5,
    sequence: { sequencer: SlowestFirst },
    // Each worker loads the sources once, so a test must leave modules and globals unchanged.
    isolate: false,
    // Keeps the transformed tests between runs.
    experimental: { fsModuleCache: true },
    execArgv: [
      // Fewer garbage collections, which neither discard compiled functions nor compete with other workers for a core.
      "--min-semi-space-size=64",
      "--max-semi-space-size=64",
      "--no-flush-bytecode",
      "--single-threaded-gc",
      // Most optimized code doesn't run long enough in a worker to repay its compilation.
      "--no-turbo-inlining",
      ...(process.version.startsWith("v20.") ? ["--interrupt-budget=1000000"] : []),
    ],
    // test/helpers/suites.ts has the timeouts of tests and hooks.
    expect: { requireAssertions: true, poll: { timeout: waitTimeout } },
    reporters: [mode === "basic" ? "minimal" : "default", ...(process.env["NO_SKIP"] === "1" ? [failOnSkip] : [])],
    slowTestThreshold: 10_000,
    ...modes[mode],
  },
}));
