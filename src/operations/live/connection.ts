// Asks a running service over the network. Each answer has a limit for its time and size, and no redirect is followed.
import { Agent, request as requestHttp, type IncomingMessage } from "node:http";
import { Agent as TlsAgent, request as requestHttps } from "node:https";
import { connect, isIP, type Socket } from "node:net";
import { checkServerIdentity, connect as connectTls, type ConnectionOptions } from "node:tls";
import type { HostPort } from "../../compiler/catalog/value.ts";
import { reveal, type Text } from "../../support/secret.ts";

/** Where a service listens, and how it lets a client in. */
export interface Door extends HostPort {
  /** `user:password`, sent only to a service that asks for it; empty without one. */
  readonly login: Text;
  /** Undefined without TLS. */
  readonly tls: ClientTls | undefined;
}

export interface ClientTls {
  /** The certificate can be for one of these, or for the address. */
  readonly names: readonly string[];
  /** The service's own certificate with its key, in PEM format. A client gets in with it, too. */
  readonly certificate: Text | undefined;
}

export interface Limits {
  readonly milliseconds: number;
  readonly bytes: number;
}

export interface Answer {
  /** 200 for everything that is not HTTP. */
  readonly status: number;
  readonly body: Buffer;
  /** Where a redirect leads. */
  readonly location: string | undefined;
}

/** Why there is no answer. After `silence`, nobody should wait for the next one either. */
export interface NoAnswer {
  readonly why: string;
  readonly silence: boolean;
  /** A TLS server is running there, but it or mesosc rejected the other's certificate or ciphers. */
  readonly isTlsRefusal?: boolean;
}

export interface Connection {
  /**
   * An HTTP path, a command, or bytes in hexadecimal; an empty text only connects. Ask one after the other. Rejects with `TextUnknown`
   * if the service wants a login that is missing.
   */
  readonly ask: (request: string, limits: Limits) => Promise<Answer | NoAnswer>;
  /** The IP address behind a name; undefined before the first answer. */
  readonly reached: string | undefined;
  readonly close: () => void;
}

/** Throws `TextUnknown` if the certificate is missing. */
export function openConnection(door: Door): Connection {
  const { host, port, tls } = door;
  const agent = new (tls === undefined ? Agent : TlsAgent)({ keepAlive: true, maxSockets: 1 });
  const secure = tls === undefined ? {} : tlsOptions(host, tls);
  let reached: string | undefined;
  let login = "";
  // A login goes only to a service that proves who it is.
  const options = (): ConnectionOptions => ({
    host,
    port,
    ...secure,
    rejectUnauthorized: login !== "",
  });

  const get = (path: string, limits: Limits): Promise<Answer | NoAnswer> =>
    limited(limits, (settle) => {
      const headers: Record<string, string> = { Accept: "application/json, text/plain" };
      if (login !== "") headers["Authorization"] = `Basic ${login}`;
      const send = tls === undefined ? requestHttp : requestHttps;
      const request = send({ ...options(), path, agent, headers }, (response: IncomingMessage) => {
        reached ??= response.socket.remoteAddress;
        const { statusCode: status = 0, headers: told } = response;
        collect(response, limits, (body) => settle({ status, body, location: told.location }), settle);
      });
      request.on("error", (error: Error) => settle(reasonOf(error, limits)));
      request.on("socket", (socket) => expectConnection(socket, host, limits, settle));
      request.end();
      return request;
    });

  const exchange = (bytes: Buffer, limits: Limits): Promise<Answer | NoAnswer> =>
    limited(limits, (settle) => {
      const socket = tls === undefined ? connect({ host, port }) : connectTls(options());
      const answer = (body: Buffer): void => settle({ status: 200, body, location: undefined });
      socket.once(tls === undefined ? "connect" : "secureConnect", () => {
        reached ??= socket.remoteAddress;
        if (bytes.length > 0) socket.write(bytes);
        else answer(bytes);
      });
      socket.on("error", (error: Error) => settle(reasonOf(error, limits)));
      collect(socket, limits, answer, settle);
      expectConnection(socket, host, limits, settle);
      return socket;
    });

  return {
    async ask(request, limits) {
      if (!request.startsWith("/")) return exchange(bytesOf(request), limits);
      const answer = await get(request, limits);
      const wantsLogin = "status" in answer && answer.status === 401;
      const hasUntriedLogin = login === "" && door.login !== "";
      if (!wantsLogin || !hasUntriedLogin) return answer;
      login = Buffer.from(reveal(door.login)).toString("base64");
      const retried = await get(request, limits);
      return "why" in retried && retried.isTlsRefusal === true
        ? { ...retried, why: `it requires credentials, and its certificate can't be verified (${retried.why})` }
        : retried;
    },
    get reached(): string | undefined {
      return reached;
    },
    close: (): void => agent.destroy(),
  };
}

function tlsOptions(address: string, { names, certificate }: ClientTls): ConnectionOptions {
  const pem = certificate === undefined ? undefined : reveal(certificate);
  return {
    ...(pem === undefined ? {} : { cert: pem, key: pem }),
    checkServerIdentity(_, shown) {
      const faults = [address, ...names].map((name) => checkServerIdentity(name, shown));
      return faults.includes(undefined) ? undefined : faults[0];
    },
  };
}

function bytesOf(request: string): Buffer {
  return /^(?:[0-9a-f]{2}){8,}$/.test(request) ? Buffer.from(request, "hex") : Buffer.from(request);
}

type Settle = (answer: Answer | NoAnswer) => void;

/** Ends what `start` returns when the time is over, or if there is no answer for another reason. */
function limited(limits: Limits, start: (settle: Settle) => { destroy(): void }): Promise<Answer | NoAnswer> {
  return new Promise((resolve) => {
    let isSettled = false;
    const settle: Settle = (answer) => {
      if (isSettled) return;
      isSettled = true;
      clearTimeout(timer);
      resolve(answer);
      // A socket that has delivered its answer is kept for the next request.
      if (!("status" in answer)) started.destroy();
    };
    // On a busy machine, the answer may be here already, and wait to be read.
    const timer = setTimeout(() => setImmediate(() => settle(silent(limits))), limits.milliseconds);
    const started = start(settle);
  });
}

function collect(
  stream: IncomingMessage | Socket,
  { bytes }: Limits,
  finish: (body: Buffer) => void,
  settle: Settle,
): void {
  const chunks: Buffer[] = [];
  let size = 0;
  stream.on("data", (chunk: Buffer) => {
    size += chunk.length;
    if (size <= bytes) chunks.push(chunk);
    else settle({ why: `its answer has more than ${String(Math.round(bytes / 1e6))} MB`, silence: false });
  });
  stream.on("end", () => finish(Buffer.concat(chunks)));
  // Half an answer is none.
  stream.on("error", () => undefined);
  stream.on("close", () => settle({ why: "it closed the connection", silence: false }));
}

/** Which part of the time a machine can take to accept a connection, before anybody has to work for an answer. */
const forConnection = 0.35;

/** A machine that is cut off says nothing at all. Names are looked up first, which can take longer. */
function expectConnection(socket: Socket, host: string, { milliseconds }: Limits, settle: Settle): void {
  if (!socket.connecting || isIP(host) === 0) return;
  const most = milliseconds * forConnection;
  const check = (): void => {
    if (socket.connecting) settle({ why: `no connection within ${String(most / 1000)} s`, silence: true });
  };
  setTimeout(() => setImmediate(check), most).unref();
}

function silent({ milliseconds }: Limits): NoAnswer {
  return { why: `no answer within ${String(milliseconds / 1000)} s`, silence: true };
}

const reasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: "connection refused",
  ECONNRESET: "it closed the connection",
  EHOSTUNREACH: "no route to this address",
  ENETUNREACH: "no route to this address",
  ENOTFOUND: "no such host name",
  EAI_AGAIN: "the name can't be looked up",
  ERR_TLS_CERT_ALTNAME_INVALID: "its certificate is for another name",
};

function reasonOf(error: NodeJS.ErrnoException, limits: Limits): NoAnswer {
  const { code = "", message } = error;
  if (code === "ETIMEDOUT") return silent(limits);
  if (code.startsWith("HPE_")) return { why: "it doesn't speak HTTP", silence: false };
  const alert = /(?:ssl|tls)[\w/.]* alert ([a-z ]+)/.exec(message)?.[1];
  if (alert !== undefined) return { why: `it rejects the TLS handshake (${alert})`, silence: true, isTlsRefusal: true };
  const isTlsRefusal = /^(ERR_TLS_CERT|CERT_|DEPTH_|SELF_|UNABLE_)/.test(code);
  const isTls = isTlsRefusal || /^(ERR_TLS|ERR_SSL)/.test(code);
  if (message.includes("wrong version number")) return { why: "it doesn't speak TLS", silence: false };
  // Node 24 adds advice about its own switches.
  const [problem = ""] = message.split(/[\n;]/);
  const inGeneral = isTls ? `TLS: ${problem}` : code || message;
  return { why: reasons[code] ?? inGeneral, silence: false, isTlsRefusal };
}
