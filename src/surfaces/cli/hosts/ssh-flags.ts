// The flags of the commands that connect to hosts through `ssh`.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { Command } from "commander";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { repeatable, repeated, single, type Flags } from "../flags.ts";
import { UsageError, type Shell } from "../shell.ts";

export interface SshSettings {
  /** The options for `ssh`. Ansible also passes them to `sftp` and `scp`, where `-l` has another meaning. */
  readonly arguments: readonly string[];
  readonly sudo: boolean;
  /** The time limit for each host, in seconds. */
  readonly deadline: number;
  /** The maximum number of simultaneous connections. */
  readonly parallel: number;
}

const defaultDeadline = 60;
const defaultParallel = 100;

export function withSshFlags(command: Command): void {
  command
    .option("--sudo", "run as root through sudo, which must not ask for a password")
    .option("--ssh-user <name>", "log in as this user")
    .option("--ssh-config <file>", "use this file instead of ~/.ssh/config")
    .addOption(repeatable("--ssh-option <name=value>", "pass an option to ssh, such as ProxyJump=bastion (repeatable)"))
    .option("--deadline <seconds>", `give up on a host after this time (default: ${defaultDeadline})`)
    .option("--parallel <hosts>", `connect to at most this many hosts at once (default: ${defaultParallel})`);
}

export function sshSettings(flags: Flags, { folder }: Shell): SshSettings {
  const [user, config] = [single(flags, "sshUser"), single(flags, "sshConfig")];
  if (config !== undefined && !existsSync(resolve(folder, config)))
    throw new UsageError(`--ssh-config ${visible(config)}: no such file`);
  return {
    arguments: [
      ...(config === undefined ? [] : ["-F", config]),
      ...(user === undefined ? [] : ["-o", `User=${user}`]),
      ...repeated(flags, "sshOption").flatMap((option) => ["-o", option]),
    ],
    sudo: flags["sudo"] === true,
    deadline: wholeNumber(flags, "deadline", 3600) ?? defaultDeadline,
    parallel: wholeNumber(flags, "parallel", 1000) ?? defaultParallel,
  };
}

function wholeNumber(flags: Flags, name: string, max: number): number | undefined {
  const text = single(flags, name);
  if (text === undefined) return undefined;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= max) return Number(text);
  throw new UsageError(`--${name} ${visible(text)}: expected a whole number from 1 to ${max}`);
}

/** For commands that connect only with `--ssh`. Without that flag, returns undefined, and rejects the other flags. */
export function optionalSshSettings(flags: Flags, shell: Shell): SshSettings | undefined {
  if (flags["ssh"] === true) return sshSettings(flags, shell);
  const given = ["sudo", "sshUser", "sshConfig", "sshOption", "deadline", "parallel"].find((name) => name in flags);
  if (given === undefined) return undefined;
  const flag = `--${given.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`;
  throw new UsageError(`${flag} requires --ssh`, `add --ssh, or remove ${flag}`);
}
