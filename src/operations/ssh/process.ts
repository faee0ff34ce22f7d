// One running `ssh`: its output so far, its deadline, and its end.
import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import type { Writable } from "node:stream";
import { errnoOf } from "../../compiler/emit/system.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";

/** How much of standard error, and of what login scripts print, is kept. */
const maxNoise = 2 ** 16;

export class SshProcess {
  stderr = "";
  hasEnded = false;
  hasTimedOut = false;
  readonly #child: ChildProcessWithoutNullStreams;
  /** The argument for `kill`. A process group includes the `ssh` for a jump host. */
  readonly #target: number | undefined;
  #unread = Buffer.alloc(0);
  #receive: ((bytes: Buffer) => void) | undefined;
  #error: Error | undefined;
  #timer: NodeJS.Timeout | undefined;
  #notify = (): void => undefined;

  /** Unless it may prompt, `ssh` has no terminal, so Ctrl-C doesn't reach it. */
  constructor(words: readonly string[], { folder, environment }: CliContext, mayPrompt = false) {
    const child = spawn("ssh", words, { cwd: folder, env: environment, detached: !mayPrompt });
    this.#child = child;
    this.#target = child.pid && (mayPrompt ? child.pid : -child.pid);
    if (this.#target !== undefined) watchdog().write(`add ${this.#target}\n`);
    child.on("error", (error) => {
      const help = "install the OpenSSH client, and add it to the PATH";
      this.#error = errnoOf(error) === "ENOENT" ? new UsageError("cannot run `ssh`", help) : error;
      this.end();
    });
    // A failed login closes the pipe, and the exit code reports that.
    child.stdin.on("error", () => undefined);
    child.stdout.on("data", (bytes: Buffer) => this.#read(bytes));
    child.stderr.setEncoding("utf8").on("data", (text: string) => {
      this.stderr = this.stderr.slice(-maxNoise) + text;
      this.#notify();
    });
    child.on("close", () => this.end());
    // A proxy command or a persistent control master can keep standard error open.
    const endSoon = (): void => void setTimeout(() => setImmediate(() => this.end()), 200).unref();
    child.on("exit", () => (child.stdout.closed ? endSoon() : child.stdout.on("close", endSoon)));
  }

  get input(): Writable {
    return this.#child.stdin;
  }

  /** Undefined while `ssh` runs, and if a signal ended it. */
  get exitCode(): number | undefined {
    return this.#child.exitCode ?? undefined;
  }

  /** Replaces the previous deadline. */
  setDeadline(seconds: number | "none"): void {
    clearTimeout(this.#timer);
    if (seconds === "none" || this.hasEnded) return;
    const expire = (): void => {
      this.hasTimedOut = true;
      this.end();
    };
    this.#timer = setTimeout(expire, Math.min(Math.max(seconds * 1000, 0), 2 ** 31 - 1));
  }

  /** Resolves with false if `ssh` ends first. Only one caller may wait at a time. */
  async until(condition: () => boolean): Promise<boolean> {
    for (;;) {
      if (this.#error !== undefined) throw this.#error;
      if (condition()) return true;
      if (this.hasEnded) return false;
      await new Promise<void>((resolve) => (this.#notify = resolve));
    }
  }

  async untilEnd(): Promise<void> {
    await this.until(() => false);
  }

  hasPrinted(line: string): boolean {
    return this.#unread.includes(`${line}\n`);
  }

  /** Passes all output to `receive`, or only the output after a line that was printed. */
  stream(receive: (bytes: Buffer) => void, after?: string): void {
    this.#receive = receive;
    this.#read(this.#unread.subarray(after === undefined ? 0 : this.#unread.indexOf(`${after}\n`) + after.length + 1));
  }

  end(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    clearTimeout(this.#timer);
    const { stdin, stdout, stderr, exitCode, signalCode } = this.#child;
    if (this.#target !== undefined) {
      try {
        if (exitCode === null && signalCode === null) process.kill(this.#target);
      } catch {
        // It has just exited.
      }
      watchdog().write(`remove ${this.#target}\n`);
    }
    for (const stream of [stdin, stdout, stderr]) stream.destroy();
    this.#notify();
  }

  #read(bytes: Buffer): void {
    try {
      if (this.#receive === undefined) this.#unread = Buffer.concat([this.#unread.subarray(-maxNoise), bytes]);
      else this.#receive(bytes);
    } catch (error) {
      this.#error = error as Error;
      this.end();
    }
    this.#notify();
  }
}

const watchdogScript = `running=' '
while read -r action id; do
  if [ "$action" = add ]; then running="$running$id "; else running="\${running%% $id *} \${running#* $id }"; fi
done
for id in $running; do kill -s TERM -- "$id"; done`;

let watchdogInput: Writable | undefined;

/** A process that ends every remaining `ssh` when its input closes, which happens even if mesosc is killed. */
function watchdog(): Writable {
  if (watchdogInput !== undefined) return watchdogInput;
  const child = spawn("/bin/sh", ["-c", watchdogScript], {
    cwd: "/",
    env: {},
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  });
  child.on("error", () => undefined).unref();
  watchdogInput = child.stdin.on("error", () => undefined);
  return watchdogInput;
}
