// Runs the Python executor, and carries its commands to the hosts.
import { spawn, spawnSync, type ChildProcessWithoutNullStreams } from "node:child_process";
import { accessSync, constants, readFileSync } from "node:fs";
import { delimiter, resolve } from "node:path";
import { createInterface } from "node:readline";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { sshAdapter } from "../runtime-files.ts";
import { tryTo } from "../../support/try-to.ts";
import type {
  ActionEvent,
  EndEvent,
  FromExecutor,
  ReviewEvent,
  RunRequest,
  StartMessage,
  ToExecutor,
  UploadRequest,
} from "../deploy/protocol.ts";
import { memoizeText } from "../../support/memoize.ts";
import type { InputPart, SharedCode } from "../ssh/session-input.ts";
import type { Sessions } from "../ssh/sessions.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";

export function findProgram(name: string, { environment, folder }: CliContext): string | undefined {
  const paths = (environment["PATH"] ?? "").split(delimiter).map((each) => resolve(folder, each, name));
  return paths.find((path) => tryTo(() => accessSync(path, constants.X_OK) ?? true));
}

const oldestMinor = 15;
/** On most distributions, `python3` stays at the system's version when a later one is installed. */
const pythonNames = ["python3", `python3.${oldestMinor}`];

/** Returns the path of Python, or the error about a missing program. */
export function findPrerequisites(cli: CliContext): string | UsageError {
  if (findProgram("ssh", cli) === undefined)
    return new UsageError("cannot find `ssh`", "install the OpenSSH client, and add it to the PATH");
  let found = "";
  for (const path of pythonNames.flatMap((name) => findProgram(name, cli) ?? [])) {
    const { stdout } = spawnSync(path, ["-V"], { cwd: cli.folder, env: cli.environment, encoding: "utf8" });
    const [version, minor] = /^Python 3\.(\d+)/.exec(stdout) ?? [];
    if (Number(minor) >= oldestMinor) return path;
    found ||= `: ${escapeControls(path)} ${version === undefined ? "doesn't run" : `is ${version}`}`;
  }
  const help = `install it on this host, and add it to the PATH as \`${pythonNames.join("` or `")}\`; the cluster's hosts don't need it`;
  return new UsageError(`cannot find Python 3.${oldestMinor} or later${found}`, help);
}

/** An end that doesn't come from the executor. */
export function endEvent(outcome: EndEvent["outcome"], ...summary: readonly string[]): EndEvent {
  const causes = outcome === "finished" ? [] : summary;
  return { type: "end", outcome, summary, causes, repeated: [], health: [], next: "", decisions: [] };
}

export interface RunResult {
  readonly review: ReviewEvent | undefined;
  readonly end: EndEvent;
  /** By host: why its last command didn't get through. */
  readonly failures: ReadonlyMap<string, string>;
}

export interface Listener {
  onAction(event: ActionEvent): void;
  /** These hosts are slow to give their first answer. Another host has answered, so `ssh` is probably not prompting. */
  onSilence(hosts: readonly string[]): void;
}

const silenceMilliseconds = 5000;

export class Executor {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #lines: AsyncIterator<string, undefined>;
  readonly #closed: Promise<unknown>;
  readonly #sessions: Sessions;
  #stderr = "";
  readonly #codeIn = memoizeText((path): SharedCode => ({ code: readFileSync(path, "utf8") }));

  /** Python has no terminal, so Ctrl-C doesn't reach it. It exits when its input closes. */
  constructor(python: string, sessions: Sessions, { folder, environment }: CliContext) {
    const child = spawn(python, ["-I", "-B", sshAdapter], { cwd: folder, env: environment, detached: true });
    this.#child = child;
    this.#sessions = sessions;
    this.#lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    this.#closed = new Promise((done) => child.on("close", done));
    child.on("error", ({ message }) => (this.#stderr += message));
    child.stdin.on("error", () => undefined);
    child.stderr.setEncoding("utf8").on("data", (text: string) => (this.#stderr += text));
  }

  async run(start: StartMessage, listener: Listener): Promise<RunResult> {
    const failures = new Map<string, string>();
    const [asked, answered] = [new Set<string>(), new Set<string>()];
    using _timer = setInterval(() => {
      const silent = [...asked.difference(answered)];
      if (answered.size > 0 && silent.length > 0) listener.onSilence(silent);
    }, silenceMilliseconds);
    let review: ReviewEvent | undefined;
    this.#send(start);
    for (;;) {
      const { value: line } = await this.#lines.next();
      if (line === undefined) return { review, end: await this.#unexpectedEnd(), failures };
      const message = JSON.parse(line) as FromExecutor;
      if (message.type === "end") return { review, end: message, failures };
      if (message.type === "review") review = message;
      else if (message.type === "action") listener.onAction(message);
      else {
        asked.add(message.host);
        void this.#serve(message, failures).then(() => answered.add(message.host));
      }
    }
  }

  interrupt(): void {
    this.#send({ type: "interrupt" });
  }

  async close(): Promise<void> {
    this.#child.kill();
    this.#child.stdin.end();
    await Promise.all([this.#closed, this.#sessions.close()]);
  }

  #send(message: ToExecutor): void {
    this.#child.stdin.write(`${JSON.stringify(message)}\n`);
  }

  /** Every request gets a reply, even after a local error, so that the executor can release the lock. */
  async #serve(request: RunRequest | UploadRequest, failures: Map<string, string>): Promise<void> {
    const { id, host: name, address: destination, seconds } = request;
    const perform = async () =>
      request.type === "run"
        ? this.#sessions.run({ ...request, name, destination, input: this.#inputOf(request) })
        : this.#sessions.upload({ name, destination, seconds, file: request.file });
    const result = await perform().catch((error: unknown) => {
      const { message, help } = error as UsageError;
      return { kind: "failure", reason: message, help } as const;
    });
    failures.delete(name);
    if (result.kind === "failure") {
      // Without the address, the hosts that reject the same user share a line.
      const reason = result.reason.replace(`@${destination}: `, ": ");
      failures.set(name, result.help === undefined ? reason : `${reason}; ${result.help}`);
      return this.#send({ type: "reply", id, failure: result.reason });
    }
    const { status, stdout, stderr } =
      result.kind === "output" ? result : { status: 0, stdout: result.path, stderr: "" };
    this.#send({ type: "reply", id, status, stdout: stdout.toString(), stderr });
  }

  #inputOf({ input }: RunRequest): readonly InputPart[] {
    return input.map(({ kind, value }) => (kind === "file" ? this.#codeIn(value) : Buffer.from(value, "base64")));
  }

  async #unexpectedEnd(): Promise<EndEvent> {
    await this.#closed;
    const { killed, signalCode, exitCode } = this.#child;
    const lock = "A host may still be finishing its action. The next run from this controller takes over the lock.";
    const crash = `The executor has ended unexpectedly (${signalCode ?? `exit code ${exitCode}`}).`;
    const summary = killed ? ["Aborted.", lock] : [crash, ...this.#stderr.split("\n").filter(Boolean).slice(-10), lock];
    return endEvent(killed ? "interrupted" : "failed", ...summary);
  }
}
