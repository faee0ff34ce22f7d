// Keeps a shell open on each host, so that many commands need only one login.
import { randomUUID } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import type { Writable } from "node:stream";
import { maxArchiveSize } from "../../../support/limits.ts";
import { Slots } from "../../../support/slots.ts";
import type { Shell } from "../shell.ts";
import { base64Chunks } from "./base64-chunks.ts";
import { checkHost, lastLine, lostConnection, type Failure } from "./ssh-failure.ts";
import type { SshSettings } from "./ssh-flags.ts";
import { logIn, startMarker, type RemoteHost } from "./ssh-login.ts";
import type { SshProcess } from "./ssh-process.ts";
import { outputTooLarge, remoteFailure, type RemoteFailure } from "./ssh.ts";

interface Request extends RemoteHost {
  /** The time limit for the command, and separately for a login before it. */
  readonly seconds: number;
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
  /** Runs `bash -s` with this input, at most once. After a failure, it is unknown whether the command ran, or still runs. */
  run(request: Request & { readonly input: Buffer | readonly Buffer[] }): Promise<SessionOutput | RemoteFailure>;
  /** Copies a file to a private temporary file, which the host deletes when the connection ends. */
  upload(request: Request & { readonly file: string }): Promise<Upload | RemoteFailure>;
  close(): Promise<void>;
}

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
  input=$(head -c "$1") && [ "\${#input}" = "$1" ] || exit 1
  reply "$({
    errors=$(printf %s "$input" | base64 -d | bash -s 2>&1 >&3 3>&-)
    printf %s "${token} $? $errors"
  } 3>&1 | base64 -w 0)"
}
upload() {
  local file
  file=$(mktemp /var/tmp/mesosc-upload.XXXXXXXX) || exit 1
  uploads+=("$file")
  reply
  head -c "$1" >"$file" && [ "$(stat -c %s "$file")" = "$1" ] || exit 1
  reply "$file"
}
echo '${startMarker}'
`;

/** Beyond this number, the connection that has been idle for the longest time is closed. */
const maxIdle = 200;
/** In seconds. An idle connection that doesn't respond in this time is replaced. */
const staleAfter = 10;

class Session {
  readonly ssh: SshProcess;
  readonly destination: string;
  hasUploads = false;
  #line = "";
  readonly #replies: string[] = [];

  constructor(ssh: SshProcess, destination: string, token: string) {
    this.ssh = ssh;
    this.destination = destination;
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

  /** Returns the reply to what `send` writes. After a failure, the session has ended. */
  async exchange(send: (input: Writable) => void, seconds: number): Promise<string | Failure> {
    const { ssh } = this;
    ssh.stderr = "";
    ssh.setDeadline(seconds);
    send(ssh.input);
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

/** Connects on demand. At most `settings.parallel` commands run at once; the others wait. */
export function openSessions(settings: SshSettings, shell: Shell): Sessions {
  const token = randomUUID();
  const slots = new Slots(settings.parallel);
  const idle = new Set<Session>();
  const busy = new Set<Session>();
  const closed: Failure = { reason: "the connection was closed", help: undefined };
  let isClosed = false;

  const open = async (request: Request): Promise<Session | Failure> => {
    const seconds = Math.min(Math.ceil(request.seconds), settings.deadline);
    const begin = (input: Writable): void => void input.write(remoteFunctions(token));
    const ssh = await logIn({ ...request, interpreter: "bash", seconds, begin }, settings, shell);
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
    request: Request,
    name: "run" | "upload",
    size: number,
    send: (input: Writable) => void,
  ): Promise<string | Failure> => {
    if (isClosed) return closed;
    const reused = [...idle].find(({ destination }) => destination === request.destination);
    const session = reused ?? (await open(request));
    if ("reason" in session) return session;
    idle.delete(session);
    busy.add(session);
    try {
      const seconds = reused === undefined ? request.seconds : Math.min(request.seconds, staleAfter);
      const ready = await session.exchange((input) => input.write(`${name} ${size}\n`), seconds);
      // The command hasn't been sent yet, so this is the only point at which trying again is safe.
      if (typeof ready !== "string") return reused === undefined ? ready : await call(request, name, size, send);
      session.hasUploads ||= name === "upload";
      return await session.exchange(send, request.seconds);
    } finally {
      release(session);
    }
  };

  return {
    run: (request) =>
      slots.run(async () => {
        const chunks = base64Chunks([request.input].flat());
        const size = chunks.reduce((sum, { length }) => sum + length, 0);
        const send = (input: Writable): void => {
          input.cork();
          for (const chunk of chunks) input.write(chunk);
          input.uncork();
        };
        const reply = await call(request, "run", size, send);
        const result = typeof reply === "string" ? outputIn(Buffer.from(reply, "base64"), token) : reply;
        return "reason" in result ? remoteFailure(request, result) : result;
      }),
    upload: (request) =>
      slots.run(async () => {
        const { size } = statSync(request.file);
        const reply = await call(request, "upload", size, (input) => sendFile(request.file, size, input));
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
