// Vitest configuration for the whole suite. All test files share one pool of workers.
import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Long enough that only a hanging test reaches it, even on a busy machine. */
const halfAnHour = 1_800_000;

/** The slowest files, in starting order. If one of them started late, the run would end with idle cores. */
const slowFiles = [
  /\/e2e\//,
  /\/other-clusters\./,
  /\/vscode\.test/,
  /\/git-install\./,
  /\/test\/(integration|editors|system|sources)/,
  /\/(round-trip|every-value|built)\.test|\.slow\.test/,
];

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number =>
      [...slowFiles, /./].findIndex((pattern) => pattern.test(moduleId));
    return (await super.sort(files)).sort((left, right) => rank(left) - rank(right));
  }
}

export default defineConfig({
  root: join(import.meta.dirname, ".."),
  test: {
    include: ["test/**/*.test.ts"],
    globalSetup: ["test/helpers/global-setup.ts"],
    setupFiles: ["test/helpers/setup.ts"],
    // More workers than two cores can run, because integration tests spend half of their time waiting.
    maxWorkers: 5,
    sequence: { sequencer: SlowestFirst },
    // Each worker loads the sources once, so a test must leave modules and globals unchanged.
    isolate: false,
    // Keeps the transformed sources between runs, which saves about five seconds per run.
    experimental: { fsModuleCache: true },
    // Most optimized code doesn't run long enough in a worker to repay its compilation.
    execArgv: ["--no-turbo-inlining", ...(process.version.startsWith("v20.") ? ["--interrupt-budget=1000000"] : [])],
    testTimeout: halfAnHour,
    hookTimeout: halfAnHour,
    expect: { requireAssertions: true, poll: { timeout: halfAnHour } },
  },
});
