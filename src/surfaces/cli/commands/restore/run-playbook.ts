// Runs `ansible-playbook` in the foreground.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { accessSync, constants } from "node:fs";
import { delimiter, resolve } from "node:path";
import { stopSignals } from "../../../../compiler/emit/system.ts";
import { quoteShell } from "../../../../compiler/generate/quote/shell.ts";
import { UsageError, type Shell } from "../../shell.ts";
import type { SshSettings } from "../../hosts/ssh-flags.ts";

/** Returns the command that runs a playbook, and connects as mesosc does. Throws `UsageError` without Ansible. */
export function ansibleCommand(ssh: SshSettings, { environment, folder }: Shell): readonly string[] {
  const paths = (environment["PATH"] ?? "").split(delimiter).map((each) => resolve(folder, each, "ansible-playbook"));
  const program = paths.find(isExecutable);
  if (program === undefined) {
    throw new UsageError(
      "cannot find `ansible-playbook`, so nothing was changed",
      "install Ansible, such as with `apt install ansible-core` or `pipx install ansible-core`, and add it to the PATH",
    );
  }
  return [
    program,
    ...(ssh.arguments.length === 0 ? [] : [`--ssh-common-args=${ssh.arguments.map(quoteShell).join(" ")}`]),
    ...(ssh.sudo ? ["--become"] : []),
  ];
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

export type PlaybookOutcome = "succeeded" | "failed" | "interrupted";

/** Ansible's exit code after Ctrl-C. */
const interruptedCode = 99;

/** Waits for the playbook to end, also after a signal. `output` is the stream for the playbook's standard output. */
export async function runPlaybook(
  [program = "", ...words]: readonly string[],
  shell: Shell,
  output: "results" | "messages",
): Promise<PlaybookOutcome> {
  const child = spawn(program, words, {
    cwd: shell.folder,
    env: shell.environment,
    stdio: [0, output === "results" ? 1 : 2, 2],
  });
  const forward = (signal: NodeJS.Signals): void => {
    // A terminal sends Ctrl-C to the playbook too.
    if (signal !== "SIGINT" || shell.ask === undefined) child.kill(signal);
  };
  for (const signal of stopSignals) process.on(signal, forward);
  try {
    await once(child, "exit");
  } finally {
    for (const signal of stopSignals) process.off(signal, forward);
  }
  if (child.exitCode === 0) return "succeeded";
  return child.killed || child.exitCode === null || child.exitCode === interruptedCode ? "interrupted" : "failed";
}
