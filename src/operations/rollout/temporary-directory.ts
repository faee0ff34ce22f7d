// A directory for files with secrets, which doesn't outlive the command.
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { resolve } from "node:path";
import type { CliContext } from "../../compiler/cli-context.ts";

/** Its input closes however mesosc ends, even by SIGKILL. The executor may still be writing during the first attempt. */
const watchdogScript = `trap '' HUP INT TERM; read -r line; rm -rf "$1" || { sleep 1; rm -rf "$1"; }`;

/** Only this user can read the directory. */
export async function withTemporaryDirectory<Result>(
  { environment, folder }: CliContext,
  use: (directory: string) => Promise<Result>,
): Promise<Result> {
  // Many systems keep /tmp in memory.
  const { TMPDIR: chosen = "" } = environment;
  const parent = chosen !== "" ? chosen : existsSync("/var/tmp") ? "/var/tmp" : tmpdir();
  const directory = mkdtempSync(resolve(folder, parent, "mesosc-"));
  const watchdog = spawn("/bin/sh", ["-c", watchdogScript, "sh", directory], {
    cwd: "/",
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  });
  watchdog.on("error", () => undefined);
  try {
    return await use(directory);
  } finally {
    rmSync(directory, { recursive: true, force: true });
    watchdog.kill("SIGKILL");
  }
}
