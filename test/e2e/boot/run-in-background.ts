// Runs commands in the lab without blocking the test.
import { spawn, type ChildProcess } from "node:child_process";
import { quickJava } from "../../helpers/java.ts";
import { waitTimeout } from "../../helpers/timeouts.ts";
import type { RunResult } from "../../helpers/installed.ts";

// Nodes must not inherit the test host's environment.
const environment = {
  PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
  HOME: "/root",
  LANG: "C.UTF-8",
  JAVA_TOOL_OPTIONS: quickJava,
};

/** Runs a command without input. */
export function runInBackground([program = "", ...args]: readonly string[], timeout = waitTimeout): Promise<RunResult> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { env: environment, stdio: ["ignore", "pipe", "pipe"] });
    const output = { stdout: "", stderr: "" };
    child.stdout.on("data", (data: Buffer) => (output.stdout += data.toString()));
    child.stderr.on("data", (data: Buffer) => (output.stderr += data.toString()));
    const late = setTimeout(() => {
      child.kill("SIGKILL");
      // Processes started by nsenter can outlive it until the lab is closed, and keep these streams open.
      child.stdout.destroy();
      child.stderr.destroy();
    }, timeout);
    child.on("error", reject);
    child.on("close", (status) => {
      clearTimeout(late);
      resolve({ status: status ?? -1, ...output });
    });
  });
}

export function isRunning({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode === null && signalCode === null;
}
