// Keeps a shell open on each host, so that many commands need only one login.
import { randomUUID } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import type { Writable } from "node:stream";
import pLimit from "p-limit";
import { maxArchiveSize } from "../../support/limits.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import { endOfInput, InputEncoder, type InputPart } from "./session-input.ts";
import { checkHost, lastLine, lostConnection, type Failure } from "./failure.ts";
import type { SshSettings } from "./settings.ts";
import { logIn, startMarker, type RemoteHost } from "./login.ts";
import type { SshProcess } from "./process.ts";
import { outputTooLarge, remoteFailure, type RemoteFailure } from "./run-scripts.ts";

interface Request extends RemoteHost {
  /** The time limit for the command, and separately for a login before it. */
  readonly seconds: number;
}

interface Command extends Request {
  readonly input: readonly InputPart[];
  /** It may run twice, even at the same time, which saves a round trip. */
  readonly isRepeatable?: boolean;
}

export interface SessionOutput {
  readonly kind: "output";
  readonly status: number;
  readonly stdout: Buffer;
  /** Without trailing line breaks. */
  readonly stderr: string;
}

export interface Upload {
  readonly kind: "upload";
  readonly path: string;
}

export interface Sessions {
  /** Runs `bash -s` with this input. After a failure, it is unknown whether the command ran, or still runs. */
  run(command: Command): Promise<SessionOutput | RemoteFailure>;
  /** Copies a file to a private temporary file, which the host deletes when the connection ends. */
  upload(request: Request & { readonly file: string }): Promise<Upload | RemoteFailure>;
  close(): Promise<void>;
}

const gzipMarker = "mesosc: gzip is installed";

/**
 * Each function prints an empty reply, reads the given number of bytes, and prints its result. Incomplete input ends the
 * shell, so that no part of it runs. Input and output stay in memory: they can contain secrets, and the disk can be full.
 */
const remoteFunctions = (token: string): string => `uploads=()
trap 'rm -f "\${uploads[@]}"' EXIT
reply() { echo "${token} $1"; }
run() {
  local input errors
  reply
  input=$(head -c "$1" | unpack) && [[ $input = *'${endOfInput}' ]] && eval "$input" || exit 1
  reply "$({
    errors=$(print_input | bash -s 2>&1 >&3 3>&-)
    printf %s "${token} $? $errors"
  } 3>&1 | base64 -w 0)"
  unset -f print_input
}
upload() {
  local file
  file=$(mktemp /var/tmp/mesosc-upload.XXXXXXXX) || exit 1
  uploads+=("$file")
  reply
  head -c "$1" >"$file" && [ "$(stat -c %s "$file")" = "$1" ] || exit 1
  reply "$file"
}
unpack() { exec cat; }
gzip -V &>/dev/null && unpack() { exec gzip -dc; } && echo '${gzipMarker}'
echo '${startMarker}'
`;

/** Beyond this number, the connection that has been idle for the longest time is closed. */
const maxIdle = 200;
/** In seconds. An idle connection that doesn't respond in this time is replaced. */
const staleAfter = 10;

class Session {
  readonly ssh: SshProcess;
  readonly destination: string;
  readonly encoder: InputEncoder;
  hasUploads = false;
  #line = "";
  readonly #replies: string[] = [];

  constructor(ssh: SshProcess, destination: string, token: string) {
    this.ssh = ssh;
    this.destination = destination;
    this.encoder = new InputEncoder(ssh.hasPrinted(gzipMarker));
    ssh.stream((bytes) => {
      const [first = "", ...others] = bytes.toString("latin1").split("\n");
      this.#line += first;
      for (const next of others) {
        const [, reply] = this.#line.split(`${token} `);
        if (reply !== undefined) this.#replies.push(reply);
        this.#line = next;
      }
      if (this.#line.length > maxArchiveSize) ssh.end();
    }, startMarker);
  }

  /** After a failure, the session has ended. */
  async nextReply(seconds: number): Promise<string | Failure> {
    const { ssh } = this;
    ssh.setDeadline(seconds);
    await ssh.until(() => this.#replies.length > 0);
    ssh.setDeadline("none");
    const reply = this.#replies.shift();
    if (reply !== undefined) return reply;
    if (this.#line.length > maxArchiveSize) return outputTooLarge;
    if (ssh.hasTimedOut) return { reason: `no answer in ${Math.ceil(seconds)} s`, help: checkHost };
    if (ssh.exitCode === 1) return { reason: lastLine(ssh.stderr) ?? "the transfer was incomplete", help: undefined };
    return lostConnection(ssh.stderr);
  }
}

/** A call of one of `remoteFunctions`. */
interface Call {
  readonly name: "run" | "upload";
  readonly size: number;
  readonly send: (input: Writable) => void;
}

/** Connects on demand. At most `settings.parallel` commands run at once; the others wait. */
export function openSessions(settings: SshSettings, cli: CliContext): Sessions {
  const token = randomUUID();
  const limit = pLimit(settings.parallel);
  const idle = new Set<Session>();
  const busy = new Set<Session>();
  const closed: Failure = { reason: "the connection was closed", help: undefined };
  let isClosed = false;

  const open = async (request: Request): Promise<Session | Failure> => {
    const seconds = Math.min(Math.ceil(request.seconds), settings.deadline);
    const begin = (input: Writable): void => void input.write(remoteFunctions(token));
    const ssh = await logIn({ ...request, interpreter: "bash", seconds, begin }, settings, cli);
    if ("reason" in ssh) return ssh;
    if (isClosed) ssh.end();
    return new Session(ssh, request.destination, token);
  };

  const release = (session: Session): void => {
    busy.delete(session);
    if (!session.ssh.hasEnded) idle.add(session);
    const oldest = idle.size > maxIdle ? [...idle].find(({ hasUploads }) => !hasUploads) : undefined;
    if (oldest === undefined) return;
    idle.delete(oldest);
    oldest.ssh.end();
  };

  const call = async (
    request: Request & Pick<Command, "isRepeatable">,
    prepare: (session: Session) => Call,
  ): Promise<string | Failure> => {
    if (isClosed) return closed;
    const reused = [...idle].find(({ destination }) => destination === request.destination);
    const session = reused ?? (await open(request));
    if ("reason" in session) return session;
    idle.delete(session);
    busy.add(session);
    try {
      const { ssh } = session;
      const { name, size, send } = prepare(session);
      // An idle connection may be dead. Trying another one is safe if the command is repeatable, or hasn't been sent.
      const awaitsReady = reused !== undefined && request.isRepeatable !== true;
      ssh.stderr = "";
      // After a separate write, TCP can delay the input until the host has acknowledged the call.
      ssh.input.cork();
      ssh.input.write(`${name} ${size}\n`);
      if (!awaitsReady) send(ssh.input);
      ssh.input.uncork();
      const ready = await session.nextReply(reused ? Math.min(request.seconds, staleAfter) : request.seconds);
      if (typeof ready !== "string") return reused ? await call(request, prepare) : ready;
      if (awaitsReady) send(ssh.input);
      session.hasUploads ||= name === "upload";
      return await session.nextReply(request.seconds);
    } finally {
      release(session);
    }
  };

  return {
    run: (request) =>
      limit(async () => {
        const reply = await call(request, ({ encoder }) => {
          const bytes = encoder.encode(request.input);
          return { name: "run", size: bytes.length, send: (input) => void input.write(bytes) };
        });
        const result = typeof reply === "string" ? outputIn(Buffer.from(reply, "base64"), token) : reply;
        return "reason" in result ? remoteFailure(request, result) : result;
      }),
    upload: (request) =>
      limit(async () => {
        const { size } = statSync(request.file);
        const send = (input: Writable): void => sendFile(request.file, size, input);
        const reply = await call(request, () => ({ name: "upload", size, send }));
        return typeof reply === "string" ? { kind: "upload", path: reply } : remoteFailure(request, reply);
      }),
    async close() {
      isClosed = true;
      for (const { ssh } of busy) ssh.end();
      const closing = [...idle].map(({ ssh }) => {
        ssh.input.end();
        ssh.setDeadline(2);
        return ssh.untilEnd();
      });
      idle.clear();
      await Promise.all(closing);
    },
  };
}

function outputIn(reply: Buffer, token: string): SessionOutput | Failure {
  const end = reply.indexOf(token);
  const [, status, stderr = ""] = /^ (\d+) (.*)$/s.exec(reply.subarray(end + token.length).toString()) ?? [];
  if (end === -1 || status === undefined) return { reason: "the host's reply is incomplete", help: undefined };
  return { kind: "output", status: Number(status), stdout: reply.subarray(0, end), stderr };
}

/** Sends at most `size` bytes even if the file has grown, because the shell would run the others. */
function sendFile(file: string, size: number, input: Writable): void {
  if (size === 0) return;
  const content = createReadStream(file, { end: size - 1 });
  input.once("unpipe", () => content.destroy());
  content.on("error", () => input.end()).pipe(input, { end: false });
}
