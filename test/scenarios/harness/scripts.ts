// Runs the scripts in ../scripts on the network of a lab.
import { spawn, type ChildProcess, type SpawnOptions } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { buildSync } from "esbuild";
import type { Lab } from "../../e2e/boot/lab.ts";
import { isRunning } from "../../e2e/boot/run-in-background.ts";
import { workerFolder } from "./worker-folder.ts";

/** The command that runs a script, which is bundled on first use. */
export function scriptCommand(
  name:
    | "write"
    | "inspect"
    | "list"
    | "values"
    | "tree"
    | "read"
    | "hold-connections"
    | "name-servers"
    | "watch-mesos"
    | "scheduler",
): [string, string] {
  const outfile = join(workerFolder(), `${name}.mjs`);
  const entryPoints = [join(import.meta.dirname, "../scripts", `${name}.ts`)];
  if (!existsSync(outfile)) buildSync({ entryPoints, outfile, bundle: true, platform: "node", format: "esm" });
  return [process.execPath, outfile];
}

/** Starts a command in a process group of its own. It ends with the lab at the latest. */
export function startInLab(lab: Lab, command: readonly string[], options: SpawnOptions = {}): ChildProcess {
  const [enter = "", ...args] = lab.enter;
  return spawn(enter, [...args, ...command], { stdio: ["ignore", "pipe", "inherit"], ...options, detached: true });
}

/** Kills a command from `startInLab`, and its children. */
export function killGroup(child: ChildProcess): void {
  if (child.pid !== undefined && isRunning(child)) process.kill(-child.pid, "SIGKILL");
}
