// Runs installed programs.
import { execFile, spawnSync } from "node:child_process";
import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";

/** The path of a program on the PATH. */
export function findProgram(name: string): string | undefined {
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  return folders.map((folder) => join(folder, name)).find(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

export interface RunResult {
  /** The exit status; -1 if a signal ended the program. */
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a program and blocks until it ends. */
export function run(program: string, args: readonly string[], input = ""): RunResult {
  const path = findProgram(program) ?? program;
  const { status, stdout, stderr } = spawnSync(path, args, { encoding: "utf8", input });
  return { status: status ?? -1, stdout, stderr };
}

/** Runs a program without blocking. */
export function runAsync(program: string, args: readonly string[], input = ""): Promise<RunResult> {
  const options = { encoding: "utf8", maxBuffer: 1 << 26 } as const;
  return new Promise((resolve) => {
    const child = execFile(findProgram(program) ?? program, args, options, (_, stdout, stderr) => {
      resolve({ status: child.exitCode ?? -1, stdout, stderr });
    });
    // A program may exit without reading its input.
    child.stdin?.on("error", () => {}).end(input);
  });
}
