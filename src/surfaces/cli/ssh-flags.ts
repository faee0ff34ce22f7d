// The flags of the commands that connect to hosts through `ssh`.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { Command } from "commander";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import type { Cluster } from "../../compiler/model/cluster.ts";
import type { SshSettings } from "../../operations/ssh/settings.ts";
import { repeatable, repeated, single, type Flags } from "./flags.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";

const defaultDeadline = 60;
const defaultParallel = 100;

export function withSshFlags(command: Command): void {
  command
    .optionsGroup("SSH options:")
    .option("--sudo", "run as root through sudo")
    .option("--no-sudo", "don't use sudo, even if the cluster file does")
    .option("--ssh-user <name>", "log in as this user")
    .option("--ssh-config <file>", "use this file instead of ~/.ssh/config")
    .addOption(repeatable("--ssh-option <name=value>", "pass an option to ssh, such as ProxyJump=bastion (repeatable)"))
    .option("--deadline <seconds>", `give up on a host after this time (default: ${defaultDeadline})`)
    .option("--parallel <hosts>", `work on at most this many hosts at once (default: ${defaultParallel})`)
    .optionsGroup("Options:");
}

/** The flags override the cluster's `ssh` section. */
export function sshSettings(flags: Flags, { folder }: CliContext, cluster?: Cluster): SshSettings {
  const [user, config] = [single(flags, "sshUser"), single(flags, "sshConfig")];
  if (config !== undefined && !existsSync(resolve(folder, config)))
    throw new UsageError(`--ssh-config ${escapeControls(config)}: no such file`);
  if (user !== undefined && !/^[^-"\p{Cc}][^"\p{Cc}]*$/u.test(user))
    throw new UsageError(`--ssh-user ${escapeControls(user)}: invalid user name`);
  const declared = cluster?.ssh;
  // For `ssh`, the first value wins.
  const options = [
    ...option("User", user),
    ...repeated(flags, "sshOption"),
    ...option("User", declared?.user),
    ...option("Port", declared?.port?.toString()),
    ...option("ProxyJump", declared?.jump),
  ];
  return {
    arguments: [...(config === undefined ? [] : ["-F", config]), ...options.flatMap((each) => ["-o", each])],
    config,
    user: firstValue(options, "User"),
    port: firstValue(options, "Port"),
    jump: firstValue(options, "ProxyJump"),
    sudo: (flags["sudo"] ?? declared?.sudo) === true,
    deadline: wholeNumber(flags, "deadline", 3600) ?? defaultDeadline,
    parallel: wholeNumber(flags, "parallel", 1000) ?? defaultParallel,
  };
}

/** `ssh` splits an option into words, like a line of its configuration file. */
function option(name: string, value: string | undefined): readonly string[] {
  if (value === undefined) return [];
  return [/[ '#]/.test(value) ? `${name}="${value}"` : `${name}=${value}`];
}

function firstValue(options: readonly string[], name: string): string | undefined {
  return new RegExp(`^ *${name}[ =]+"?(.*?)"? *$`, "im").exec(options.join("\n"))?.[1];
}

function wholeNumber(flags: Flags, name: string, max: number): number | undefined {
  const text = single(flags, name);
  if (text === undefined) return undefined;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= max) return Number(text);
  throw new UsageError(`--${name} ${escapeControls(text)}: expected a whole number from 1 to ${max}`);
}

/** For commands that connect only with `--ssh`. Without that flag, returns undefined, and rejects the other flags. */
export function optionalSshSettings(flags: Flags, cli: CliContext, cluster?: Cluster): SshSettings | undefined {
  if (flags["ssh"] === true) return sshSettings(flags, cli, cluster);
  rejectSshFlags(flags, "--ssh");
  return undefined;
}

/** `missing` is the flag without which the command doesn't connect. */
export function rejectSshFlags(flags: Flags, missing: string): void {
  const given = ["sudo", "sshUser", "sshConfig", "sshOption", "deadline", "parallel"].find((name) => name in flags);
  if (given === undefined) return;
  const flag = `--${flags[given] === false ? "no-" : ""}${given.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`;
  throw new UsageError(`${flag} requires ${missing}`, `add ${missing}, or remove ${flag}`);
}
