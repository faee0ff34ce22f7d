// Runs one script on each of many hosts in parallel.
//
// To run a script on z1, this folder takes these steps:
//
//     settings.ts   has the options of the command, such as the user, sudo and the deadline
//     route.ts      turns them into the arguments of `ssh`
//     login.ts      starts `ssh` (process.ts) with a remote shell, through sudo if that is requested (sudo.ts)
//     this file     sends the script on standard input, and returns its output and exit code as a `RemoteOutput`
//     failure.ts    finds the reason and the remedy if the script didn't run, for a `RemoteFailure`
//
// That costs one login for each script. sessions.ts keeps the shell open instead, for the many commands of `apply` and `status`.
// A host's `name` appears in messages, and its `destination` is what `ssh` connects to.
import type { Writable } from "node:stream";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import type { Node } from "../../compiler/model/cluster.ts";
import { maxArchiveSize } from "../../support/limits.ts";
import { reveal, type Text } from "../../support/secret.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import { lostConnection, type Failure } from "./failure.ts";
import type { SshSettings } from "./settings.ts";
import { logIn, startMarker, type RemoteHost } from "./login.ts";

export interface RemoteScript extends RemoteHost {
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
export interface RemoteFailure extends Failure {
  readonly kind: "failure";
  readonly name: string;
}

export type RemoteResult = RemoteOutput | RemoteFailure;

export function scriptOn(node: Node, interpreter: RemoteScript["interpreter"], script: Text): RemoteScript {
  return { name: node.name, destination: destinationOf(node), interpreter, script };
}

/** Connects to the same address as the playbook's inventory. */
export function destinationOf({ name, address }: Node): string {
  return address?.text ?? name;
}

/** Returns the results in the order of `scripts`. `activity` labels the progress line, as in "Checking hosts". */
export function runOverSsh(
  scripts: readonly RemoteScript[],
  settings: SshSettings,
  cli: CliContext,
  activity: string,
): Promise<readonly RemoteResult[]> {
  return onEachHost(scripts, (script) => runScript(script, settings, cli), settings, cli, activity);
}

/** Like `runOverSsh`, for any action. */
export async function onEachHost<Host extends RemoteHost, Result>(
  hosts: readonly Host[],
  act: (host: Host) => Promise<Result>,
  settings: SshSettings,
  cli: CliContext,
  activity: string,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  const running = new Set<string>();
  let finished = 0;
  const showLine = (line: string): void => {
    // Returns to the start of the line, and erases it. Wrapping is off meanwhile, so that a long line is cut.
    if (cli.stderr.terminal === "terminal") cli.stderr.write(`\r\u001b[K\u001b[?7l${line}\u001b[?7h`);
  };
  const showProgress = (): void =>
    showLine(
      `${activity}: ${finished} of ${hosts.length} done, waiting for ${escapeControls(formatList([...running]))}`,
    );

  // The workers share this iterator, so each host has one turn.
  const queue = hosts.entries();
  const work = async (): Promise<void> => {
    for (const [index, host] of queue) {
      running.add(host.name);
      showProgress();
      results[index] = await act(host);
      running.delete(host.name);
      finished++;
      if (running.size > 0) showProgress();
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(settings.parallel, hosts.length) }, work));
  } finally {
    showLine("");
  }
  return results;
}

/** The exit code with which `ssh` reports its own errors. */
const sshError = 255;

export async function runScript(remote: RemoteScript, settings: SshSettings, cli: CliContext): Promise<RemoteResult> {
  const { name, script, receive } = remote;
  const { deadline } = settings;
  let sentAt = 0;
  const begin = (input: Writable): void => {
    sentAt = Date.now();
    // The shell parses the whole group first, so it can't run half a script, and no command can read the script as its input.
    input.end(`{ echo '${startMarker}'\n${reveal(script)}\n} </dev/null\n`);
  };
  const ssh = await logIn({ ...remote, seconds: deadline, begin }, settings, cli);
  if ("reason" in ssh) return remoteFailure(remote, ssh);

  const chunks: Buffer[] = [];
  let size = 0;
  ssh.stream((bytes) => {
    if (receive !== undefined) {
      ssh.setDeadline(deadline);
      return receive(bytes);
    }
    chunks.push(bytes);
    size += bytes.length;
    if (size > maxArchiveSize) ssh.end();
  }, startMarker);
  await ssh.untilEnd();

  const { stderr, exitCode, hasTimedOut } = ssh;
  if (size > maxArchiveSize) return remoteFailure(remote, outputTooLarge);
  if (hasTimedOut)
    return remoteFailure(remote, { reason: `the script didn't finish within ${deadline} s`, help: "raise --deadline" });
  if (exitCode === undefined || exitCode === sshError) return remoteFailure(remote, lostConnection(stderr));
  return { kind: "output", name, stdout: Buffer.concat(chunks), stderr, exitCode, sentAt, receivedAt: Date.now() };
}

export function remoteFailure({ name }: RemoteHost, { reason, help }: Failure): RemoteFailure {
  return { kind: "failure", name, reason, help };
}

export const outputTooLarge: Failure = { reason: `its output exceeds ${maxArchiveSize / 1e6} MB`, help: undefined };

/** The exit code of a script that requires root: EX_NOPERM. */
export const rootRequired = 77;
export const rootHelp = "add --sudo, or use --ssh-user root";
