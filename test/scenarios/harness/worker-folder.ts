// The part `samples` runs several scenarios at a time, so each worker has its own directory.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { currentRun } from "../../helpers/test-run.ts";

/** It stays until the run ends, and has the same path for all scenarios of a file. */
export function workerFolder(): string {
  const folder = join(currentRun().folders[0], `worker-${process.pid}`);
  mkdirSync(folder, { recursive: true });
  return folder;
}
