// Starts the remote shell through sudo, and answers its password prompt.
import pLimit, { type LimitFunction } from "p-limit";
import { memoize } from "../../support/memoize.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";
import { sudoDenial, type LoginFailure } from "./failure.ts";
import { passwordVariable, type SshSettings } from "./settings.ts";
import type { SshProcess } from "./process.ts";

const granted = "mesosc: sudo granted";
const denied = "mesosc: sudo denied";
/** The command line has `%%` instead, so a login script that echoes the command doesn't print the prompt. */
const prompt = "mesosc-sudo-%:";

interface Password {
  text?: Promise<string>;
  isAccepted: boolean;
  /** Set if the first host didn't accept the password. */
  failure?: LoginFailure;
  /** One host at a time, until one has accepted the password. */
  readonly attempts: LimitFunction;
}

const passwordOf = memoize((_: SshSettings): Password => ({ isAccepted: false, attempts: pLimit(1) }));

/** The password that a host has accepted during this command. Throws `UsageError` if it was rejected. */
export async function acceptedPassword(settings: SshSettings): Promise<string | undefined> {
  const { isAccepted, text, failure } = passwordOf(settings);
  if (failure !== undefined) throw new UsageError("sudo didn't accept the password", failure.help);
  return isAccepted ? text : undefined;
}

export function canAnswerSudo({ sudo }: SshSettings, { environment, askSecret }: CliContext): boolean {
  const given = environment[passwordVariable] ?? "";
  // sudo reads one line, and the shell would run the others.
  if (sudo && /[\r\n]/.test(given))
    throw new UsageError(`${passwordVariable} contains a line break`, "set it to the password alone");
  return sudo && (given !== "" || askSecret !== undefined);
}

/** Waits for a line before it lets sudo prompt, because PAM can count an unanswered prompt as a failed login. */
export function sudoCommand(interpreter: string): string {
  const start = `${interpreter} -s`;
  const withoutPassword = `sudo -n ${start} </dev/null 2>/dev/null && echo ${granted} && exec sudo -n ${start}`;
  const withPassword = `exec sudo -S -p ${prompt.replace("%", "%%")} ${interpreter} -c "echo ${granted}; exec ${start}"`;
  return `sh -c '${withoutPassword}; echo ${denied}; read line && ${withPassword}'`;
}

export function hasReachedSudo(ssh: SshProcess): boolean {
  return ssh.hasPrinted(granted) || ssh.hasPrinted(denied);
}

/** Continues `sudoCommand`. Without a failure, either the shell is ready for input, or `ssh` has ended. */
export async function answerSudo(
  ssh: SshProcess,
  name: string,
  settings: SshSettings,
  cli: CliContext,
): Promise<LoginFailure | undefined> {
  if (ssh.hasPrinted(granted)) return undefined;
  const password = passwordOf(settings);
  const given = cli.environment[passwordVariable] ?? "";
  const help = given !== "" ? `check ${passwordVariable}` : "run the command again, and enter the SSH user's password";
  const promptsAfter = async (line: string): Promise<boolean> => {
    ssh.stderr = "";
    ssh.input.write(`${line}\n`);
    ssh.setDeadline(settings.deadline);
    await ssh.until(() => ssh.hasPrinted(granted) || ssh.stderr.includes(prompt));
    ssh.setDeadline("none");
    return !ssh.hasPrinted(granted) && ssh.stderr.includes(prompt);
  };
  ssh.setDeadline("none");
  return password.attempts(async () => {
    if (password.failure !== undefined) return password.failure;
    if (!(await promptsAfter(""))) return undefined;
    password.text ??= Promise.resolve(given || (cli.askSecret?.(`sudo password for ${name}: `) ?? ""));
    const text = await password.text;
    if (ssh.hasEnded || ssh.hasPrinted(granted)) return undefined;
    if (text === "") {
      password.failure = { reason: "sudo requires a password, and none was entered", help, refusedBy: "host" };
      return password.failure;
    }
    const promptsAgain = await promptsAfter(text);
    if (ssh.hasPrinted(granted)) {
      password.isAccepted = true;
      password.attempts.concurrency = Infinity;
      return undefined;
    }
    // sudo reports a missing permission only after a correct password.
    if (!promptsAgain && (sudoDenial.test(ssh.stderr) || ssh.stderr.includes("not found"))) return undefined;
    const isRejected = promptsAgain || ssh.exitCode === 1;
    if (!password.isAccepted)
      password.failure = {
        reason: `sudo wasn't tried, because ${name} didn't accept the password`,
        help,
        refusedBy: "host",
      };
    return isRejected ? { reason: "sudo rejected the password", help, refusedBy: "host" } : undefined;
  });
}
