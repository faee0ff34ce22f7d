// The watchdog kills a process that is blocked, and only such a process.
import { join } from "node:path";
import { buildSync } from "esbuild";
import { expect, test } from "vitest";
import { runAsync, type RunResult } from "../../helpers/installed.ts";

function runWatched(timeout: number, code: string): Promise<RunResult> {
  const contents = `require("./watchdog.ts").watch("a test", ${timeout}); ${code}`;
  const stdin = { contents, resolveDir: join(import.meta.dirname, "../../helpers") };
  const { outputFiles } = buildSync({ stdin, bundle: true, platform: "node", write: false });
  return runAsync(process.execPath, [], outputFiles[0]?.text);
}

test.each([
  ["a loop", "for (;;);"],
  ["a synchronous child process", 'require("node:child_process").spawnSync("sleep", ["60"]); for (;;);'],
])("reports %s", async (_, code) => {
  expect(await runWatched(200, code)).toMatchObject({ status: -1, stderr: "\n HUNG a test: blocked for 0.2 s\n" });
});

test("doesn't keep a process alive", async () => {
  expect(await runWatched(600_000, "")).toMatchObject({ status: 0, stderr: "" });
});
