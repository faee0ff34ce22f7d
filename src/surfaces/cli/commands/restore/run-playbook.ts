// Runs `ansible-playbook` in the foreground.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { accessSync, constants } from "node:fs";
import { delimiter, resolve } from "node:path";
import { stopSignals } from "../../../../compiler/emit/system.ts";
import { quoteShell } from "../../../../compiler/generate/quote/shell.ts";
import type { Node, SshSection } from "../../../../compiler/model/cluster.ts";
import { UsageError, type Shell } from "../../shell.ts";
import type { SshSettings } from "../../hosts/ssh-flags.ts";
import { acceptedPassword, canAnswerSudo } from "../../hosts/ssh-sudo.ts";
import { destinationOf, runOverSsh } from "../../hosts/ssh.ts";

/** Returns the command that runs a playbook, and connects as mesosc does. Throws `UsageError` without Ansible. */
export function ansibleCommand(
  ssh: SshSettings,
  declared: SshSection | undefined,
  { environment, folder }: Shell,
): readonly string[] {
  const paths = (environment["PATH"] ?? "").split(delimiter).map((each) => resolve(folder, each, "ansible-playbook"));
  const program = paths.find(isExecutable);
  if (program === undefined) {
    throw new UsageError(
      "cannot find `ansible-playbook`, so nothing was changed",
      "install Ansible, such as with `apt install ansible-core` or `pipx install ansible-core`, and add it to the PATH",
    );
  }
  const common = ssh.arguments.map(quoteShell).join(" ");
  // Only extra variables override the inventory. Ansible also names its shared connections after this user and port.
  const variables = JSON.stringify({
    ansible_user: ssh.user,
    ansible_port: ssh.port,
    ansible_become: declared?.sudo === undefined ? undefined : ssh.sudo,
    ansible_ssh_common_args: declared?.jump === undefined ? undefined : common,
  });
  return [
    program,
    ...(ssh.arguments.length === 0 ? [] : [`--ssh-common-args=${common}`]),
    ...(ssh.sudo ? ["--become"] : []),
    ...(variables === "{}" ? [] : ["-e", variables]),
  ];
}

/** Adds the sudo password to Ansible's environment. Verifies it first, because Ansible would try it on every host. */
export async function withSudoPassword(nodes: readonly Node[], ssh: SshSettings, shell: Shell): Promise<Shell> {
  if (!canAnswerSudo(ssh, shell)) return shell;
  const scripts = nodes.map((node) => ({
    name: node.name,
    destination: destinationOf(node),
    interpreter: "sh" as const,
    script: "true",
  }));
  await runOverSsh(scripts, ssh, shell, "Checking sudo");
  const password = await acceptedPassword(ssh);
  return password === undefined
    ? shell
    : { ...shell, environment: { ...shell.environment, ANSIBLE_BECOME_PASS: password } };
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
