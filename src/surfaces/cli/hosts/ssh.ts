// Runs a script on many hosts in parallel through the operator's own `ssh`, so that their keys, agent and jump hosts apply.
import { spawn } from "node:child_process";
import { once } from "node:events";
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { errnoOf } from "../../../compiler/emit/system.ts";
import type { Node } from "../../../compiler/model/cluster.ts";
import { maxArchiveSize } from "../../../support/limits.ts";
import { reveal, type Text } from "../../../support/secret.ts";
import { UsageError, type Shell } from "../shell.ts";
import type { SshSettings } from "./ssh-flags.ts";

export interface RemoteScript {
  /** The name of the host in messages. */
  readonly name: string;
  /** The argument for `ssh`: an address, a host name or an alias, optionally with `user@`. */
  readonly destination: string;
  readonly interpreter: "sh" | "bash";
  /** Sent on standard input, so it can contain secrets. */
  readonly script: Text;
  /** Receives the output as it arrives, instead of `stdout`. Its size is unlimited, and each chunk restarts the deadline. */
  readonly receive?: (bytes: Buffer) => void;
}

/** The script ran to its end, with any exit code. */
export interface RemoteOutput {
  readonly kind: "output";
  readonly name: string;
  readonly stdout: Buffer;
  readonly stderr: string;
  readonly exitCode: number;
  /** The local times between which the script ran, in milliseconds since 1970. */
  readonly sentAt: number;
  readonly receivedAt: number;
}

/** The script didn't start or didn't finish, so nothing is known about the host. */
export interface RemoteFailure {
  readonly kind: "failure";
  readonly name: string;
  readonly reason: string;
  readonly help: string | undefined;
}

export type RemoteResult = RemoteOutput | RemoteFailure;

/** Connects to the same address as the playbook's inventory. */
export function destinationOf({ name, address }: Node): string {
  return address?.text ?? name;
}

/** Returns the results in the order of `scripts`. `activity` labels the progress line, as in "Checking hosts". */
export async function runOverSsh(
  scripts: readonly RemoteScript[],
  settings: SshSettings,
  shell: Shell,
  activity: string,
): Promise<readonly RemoteResult[]> {
  const results: RemoteResult[] = [];
  const running = new Set<string>();
  let finished = 0;
  const showLine = (line: string): void => {
    // Returns to the start of the line, and erases it. Wrapping is off meanwhile, so that a long line is cut.
    if (shell.messages.terminal === "terminal") shell.messages.write(`\r\u001b[K\u001b[?7l${line}\u001b[?7h`);
  };
  const showProgress = (): void =>
    showLine(`${activity}: ${finished} of ${scripts.length} done, waiting for ${visible(formatList([...running]))}`);

  // The workers share this iterator, so each script runs once.
  const queue = scripts.entries();
  const work = async (): Promise<void> => {
    for (const [index, script] of queue) {
      running.add(script.name);
      showProgress();
      results[index] = await runWithRetries(script, settings, shell);
      running.delete(script.name);
      finished++;
      if (running.size > 0) showProgress();
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(settings.parallel, scripts.length) }, work));
  } finally {
    showLine("");
  }
  return results;
}

/** How `ssh` reports that sshd dropped a connection before the login, as a jump host does beyond its `MaxStartups`. */
const dropped = /(?:kex|ssh)_exchange_identification|Exceeded MaxStartups/;

/** In milliseconds. */
const retryDelays = [250, 500, 1000, 2000];

async function runWithRetries(script: RemoteScript, settings: SshSettings, shell: Shell): Promise<RemoteResult> {
  const deadline = Date.now() + settings.deadline * 1000;
  let session = await runSsh(script, settings, shell, deadline);
  for (const delay of retryDelays) {
    if (session.hasStarted || !dropped.test(session.stderr) || Date.now() + 2 * delay > deadline) break;
    await sleep(delay * (1 + Math.random()));
    session = await runSsh(script, settings, shell, deadline);
  }
  return resultOf(session, script, settings);
}

/** Precedes the script's output, to separate it from anything that the user's login scripts print. */
const startMarker = "mesosc: start of output\n";

interface Session {
  /** The output after the start marker. */
  readonly stdout: Buffer;
  readonly stderr: string;
  /** Undefined if a signal ended `ssh`. */
  readonly exitCode: number | undefined;
  readonly hasStarted: boolean;
  readonly sentAt: number;
  readonly receivedAt: number;
  readonly exceeded: "deadline" | "size" | undefined;
}

async function runSsh(script: RemoteScript, settings: SshSettings, shell: Shell, deadline: number): Promise<Session> {
  const sentAt = Date.now();
  const child = spawn("ssh", sshArguments(script, settings), { cwd: shell.folder, env: shell.environment });
  let exceeded: Session["exceeded"];
  const abort = (limit: Session["exceeded"]): void => {
    exceeded ??= limit;
    child.kill();
    child.stdout.destroy();
  };
  const timer = setTimeout(abort, deadline - Date.now(), "deadline");
  const receive = (bytes: Buffer): void => {
    timer.refresh();
    script.receive?.(bytes);
  };
  const stdout = capture(child.stdout, () => abort("size"), script.receive && receive);
  const stderr = capture(child.stderr, () => abort("size"));
  // A failed login closes the pipe, and the exit code reports that.
  child.stdin.on("error", () => undefined);
  // The shell parses the whole group first, so it can't run half a script, and no command can read the script as its input.
  child.stdin.end(`{ echo '${startMarker.trim()}'\n${reveal(script.script)}\n} </dev/null\n`);
  try {
    await Promise.all([once(child, "exit"), stdout.closed]);
    // A proxy command or a persistent control master can keep standard error open.
    await Promise.race([stderr.closed, sleep(200)]);
  } catch (error) {
    if (errnoOf(error) !== "ENOENT") throw error;
    throw new UsageError("cannot run `ssh`", "install the OpenSSH client, and add it to the PATH");
  } finally {
    clearTimeout(timer);
    child.kill();
    child.stderr.destroy();
  }
  const output = stdout.bytes();
  const marker = output.indexOf(startMarker);
  return {
    stdout: output.subarray(marker + startMarker.length),
    stderr: stderr.bytes().toString(),
    exitCode: child.exitCode ?? undefined,
    hasStarted: marker !== -1,
    sentAt,
    receivedAt: Date.now(),
    exceeded,
  };
}

function sshArguments({ destination, interpreter }: RemoteScript, settings: SshSettings): readonly string[] {
  // Prompts from parallel sessions would interleave, and port forwardings would collide. For `ssh`, the first value wins.
  const defaults = ["-T", "-o", "BatchMode=yes", "-o", "ClearAllForwardings=yes"];
  return [...settings.arguments, ...defaults, "--", destination, `${settings.sudo ? "sudo -n " : ""}${interpreter} -s`];
}

interface Captured {
  readonly closed: Promise<unknown>;
  bytes(): Buffer;
}

/** With `receive`, only the bytes up to the end of the start marker are kept. */
function capture(stream: Readable, onOverflow: () => void, receive?: (bytes: Buffer) => void): Captured {
  let chunks: Buffer[] = [];
  let size = 0;
  let consume = (data: Buffer): void => {
    size += data.length;
    if (size > maxArchiveSize) return onOverflow();
    chunks.push(data);
    if (receive === undefined) return;
    const start = Buffer.concat(chunks);
    const marker = start.indexOf(startMarker);
    if (marker === -1) return;
    chunks = [Buffer.from(startMarker)];
    consume = receive;
    receive(start.subarray(marker + startMarker.length));
  };
  const closed = new Promise((resolve, reject) => {
    stream.on("close", resolve).on("error", reject);
    stream.on("data", (data: Buffer) => {
      try {
        consume(data);
      } catch (error) {
        stream.destroy(error as Error);
      }
    });
  });
  return { closed, bytes: () => Buffer.concat(chunks) };
}

/** The exit code with which `ssh` reports its own errors. */
const sshError = 255;

function resultOf(session: Session, { name }: RemoteScript, { deadline }: SshSettings): RemoteResult {
  const { stdout, stderr, exitCode, hasStarted, sentAt, receivedAt, exceeded } = session;
  const failure = (reason: string, help?: string): RemoteFailure => ({ kind: "failure", name, reason, help });
  const tryByHand = "check that `ssh` can log in to the host without a prompt";
  if (exceeded === "size") return failure(`its output exceeds ${maxArchiveSize / 1e6} MB`);
  if (exceeded === "deadline") {
    return hasStarted
      ? failure(`the script didn't finish within ${deadline} s`, "raise --deadline")
      : failure(`no SSH login within ${deadline} s`, checkHost);
  }
  if (hasStarted && exitCode !== undefined && exitCode !== sshError)
    return { kind: "output", name, stdout, stderr, exitCode, sentAt, receivedAt };
  const reason = lastLine(stderr) ?? (hasStarted ? "the connection was lost" : "the script didn't start");
  return failure(reason, remedies.find(([message]) => message.test(stderr))?.[1] ?? tryByHand);
}

export const rootHelp = "add --sudo, or use --ssh-user root";

const checkHost = "check the address, and that the host is up and accepts SSH connections";

const remedies: readonly (readonly [message: RegExp, help: string])[] = [
  [/HOST IDENTIFICATION HAS CHANGED/, "find out why the host key has changed, then update your known_hosts file"],
  [/Host key verification failed/, "verify the host key, and add it to your known_hosts file"],
  [/Permission denied \(/, "load your key into ssh-agent, or choose another user with --ssh-user"],
  [/connect to host|Could not resolve hostname/, checkHost],
  [/^command-line:? line 0/m, "correct --ssh-option; `man ssh_config` lists the options"],
  [/bash: (?:command )?not found/, "install bash on the host"],
  [
    /sudo: (?!unable to resolve)/,
    "--sudo requires sudo without a password or a terminal; alternatively, use --ssh-user root",
  ],
];

export function lastLine(output: string): string | undefined {
  const line = output.split(/[\r\n]+/).findLast((each) => each.trim() !== "");
  return line === undefined ? undefined : visible(line.trim().replace(/^ssh: |\.$/g, ""));
}
