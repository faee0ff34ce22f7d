// Vitest reporters that add to the output of the default one.
import type { Reporter, TestModule } from "vitest/node";

export const failOnSkip: Reporter = {
  onTestRunEnd(files) {
    for (const test of files.flatMap(({ children }) => [...children.allTests("skipped")])) {
      console.error(`Skipped despite NO_SKIP: ${test.module.relativeModuleId} > ${test.fullName}`);
      process.exitCode = 1;
    }
  },
};

/** Includes loading the file, during which some tests download or compile their inputs. */
function secondsOf(file: TestModule): number {
  const { collectDuration, duration } = file.diagnostic();
  return (collectDuration + duration) / 1000;
}

export const slowestFiles: Reporter = {
  onTestRunEnd(files) {
    const total = files.reduce((sum, file) => sum + secondsOf(file), 0);
    console.log(`The slowest of ${files.length} files, which took ${total.toFixed(0)} s in all workers together:`);
    for (const file of files.toSorted((left, right) => secondsOf(right) - secondsOf(left)).slice(0, 15)) {
      console.log(`${secondsOf(file).toFixed(0).padStart(6)} s  ${file.relativeModuleId}`);
    }
  },
};
