// Runs `ansible-playbook` in the foreground, for a restore that depends on Ansible's arguments or settings.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { OutputLocation } from "../../compiler/emit/state-file.ts";
import { attempt, handleStopSignals } from "../../compiler/emit/system.ts";
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import type { Node, SshSection } from "../../compiler/model/cluster.ts";
import { findProgram } from "../rollout/executor.ts";
import { inventoryVariables } from "../rollout/variables.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";
import type { SshSettings } from "../ssh/settings.ts";
import { acceptedPassword, canAnswerSudo } from "../ssh/sudo.ts";
import { runOverSsh, scriptOn } from "../ssh/run-scripts.ts";

/** Returns the command that runs a playbook, and connects as mesosc does. Throws `UsageError` without Ansible. */
export function ansibleCommand(ssh: SshSettings, declared: SshSection | undefined, cli: CliContext): readonly string[] {
  const program = findProgram("ansible-playbook", cli);
  if (program === undefined) {
    throw new UsageError(
      "cannot find `ansible-playbook`, so nothing was changed",
      "install Ansible, such as with `pipx install --python python3.15 ansible-core`, and add it to the PATH",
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
export async function withSudoPassword(nodes: readonly Node[], ssh: SshSettings, cli: CliContext): Promise<CliContext> {
  if (!canAnswerSudo(ssh, cli)) return cli;
  const scripts = nodes.map((node) => scriptOn(node, "sh", "true"));
  await runOverSsh(scripts, ssh, cli, "Checking sudo");
  const password = await acceptedPassword(ssh);
  return password === undefined ? cli : { ...cli, environment: { ...cli.environment, ANSIBLE_BECOME_PASS: password } };
}

/** Matches the names of the settings that determine how Ansible logs in, or where it writes on a host. */
const connectionSetting = /^(remote_|private_key|become|ask_|ssh_|host_key|transport|connection_|vault_)/im;

/** Names a setting that only the playbook applies, and without which the restore may not reach the hosts. */
export function ansibleSetting(output: OutputLocation, { environment, folder }: CliContext): string | undefined {
  const { ANSIBLE_CONFIG: given, HOME: home = "" } = environment;
  const defaults = ["ansible.cfg", `${home}/.ansible.cfg`, "/etc/ansible/ansible.cfg"];
  const configuresConnection = (file: string): boolean => {
    const text = attempt(() => readFileSync(resolve(folder, file), "utf8"), "ENOENT", "ENOTDIR", "EISDIR", "EACCES");
    return typeof text === "string" && connectionSetting.test(text);
  };
  return (
    inventoryVariables(output).ignored[0]?.what ??
    Object.keys(environment).find((name) => connectionSetting.test(/^ANSIBLE_(.*)/.exec(name)?.[1] ?? "")) ??
    (given ? [given, `${given}/ansible.cfg`] : defaults).find(configuresConnection)
  );
}

export type PlaybookOutcome = "succeeded" | "failed" | "interrupted";

/** Ansible's exit code after Ctrl-C. */
const interruptedCode = 99;

/** Waits for the playbook to end, also after a signal. `output` is the stream for the playbook's standard output. */
export async function runPlaybook(
  [program = "", ...words]: readonly string[],
  cli: CliContext,
  output: "results" | "messages",
): Promise<PlaybookOutcome> {
  const child = spawn(program, words, {
    cwd: cli.folder,
    env: cli.environment,
    stdio: [0, output === "results" ? 1 : 2, 2],
  });
  using _signals = handleStopSignals((signal) => {
    // A terminal sends Ctrl-C to the playbook too.
    if (signal !== "SIGINT" || cli.ask === undefined) child.kill(signal);
  });
  await once(child, "exit");
  if (child.exitCode === 0) return "succeeded";
  return child.killed || child.exitCode === null || child.exitCode === interruptedCode ? "interrupted" : "failed";
}
