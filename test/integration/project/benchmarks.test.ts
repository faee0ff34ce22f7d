// Each benchmark still runs. They check their own results, such as exit codes and the files that a peer writes.
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { test } from "vitest";
import { lacks, rollouts } from "../../helpers/needs.ts";
import { scaledSeconds } from "../../helpers/timeouts.ts";

const program = join(import.meta.dirname, "../../../bench/run.ts");

test.skipIf(lacks(...rollouts, "git")).for([
  ["compiler", []],
  ["rollout", ["rollout"]],
  ["backup", ["backup"]],
  ["restore", ["restore"]],
] as const)(
  "the %s benchmark runs at its smallest size",
  { timeout: scaledSeconds(1200) * 1000 },
  async ([, words], { expect }) => {
    const env = { ...process.env, SMALLEST: "1", OTHER_NODES: process.execPath };
    const { stdout } = await promisify(execFile)(process.execPath, [program, ...words], { env });
    expect(stdout).toMatch(/\w/);
    expect(stdout).not.toMatch(/skipped/i);
  },
);
