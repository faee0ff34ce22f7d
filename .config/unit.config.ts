// Vitest configuration for `npm run test:unit`: the compiler and the planner, without a build, root or other programs.
import { availableParallelism } from "node:os";
import { defineConfig } from "vitest/config";
import all from "./vitest.config.ts";

export default defineConfig({
  ...all,
  test: {
    ...all.test,
    include: ["test/unit/**/*.test.ts"],
    // These tests never wait, and each additional worker has to load the sources.
    maxWorkers: Math.min(availableParallelism(), 4),
  },
});
