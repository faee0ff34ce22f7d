// Sends requests to a running service. Each response has a timeout and a size limit, and redirects aren't followed.
import { Agent, request as requestHttp, type IncomingMessage } from "node:http";
import { Agent as TlsAgent, request as requestHttps } from "node:https";
import { connect, isIP, type Socket } from "node:net";
import { Duplex } from "node:stream";
import {
  checkServerIdentity,
  connect as connectTls,
  createSecureContext,
  type ConnectionOptions,
  type DetailedPeerCertificate,
  type SecureContext,
  type TLSSocket,
} from "node:tls";
import type { HostPort } from "../../../compiler/catalog/value.ts";
import type { TlsFiles } from "../../../compiler/generate/endpoint.ts";
import { readDer, type Certificate } from "../../../support/pem.ts";
import { ifKnown, reveal, type Text } from "../../../support/secret.ts";
import { tryTo } from "../../../support/try-to.ts";

/** Where a service listens, and how a client authenticates. */
export interface Endpoint extends HostPort {
  /** `user:password`, sent only after a 401 response; empty if there are no credentials. */
  readonly credentials: Text;
  /** Undefined without TLS. */
  readonly tls: ClientTls | undefined;
  /** The endpoint with the credentials, if the service accepts both plaintext and TLS. */
  readonly secure?: Endpoint;
}

export interface ClientTls {
  /** The certificate must match one of these names, or the address. */
  readonly names: readonly string[];
  /** The CAs that verify the certificate. Defaults to those of Node.js. */
  readonly authorities?: readonly Certificate[] | undefined;
  /** The client certificate for a connection from the service's own host. */
  readonly files?: TlsFiles;
}

export interface Limits {
  readonly milliseconds: number;
  readonly bytes: number;
}

export interface ProbeResponse {
  /** 200 for everything that is not HTTP. */
  readonly status: number;
  readonly body: Buffer;
  /** The target of a redirect. */
  readonly location: string | undefined;
}

/** Why a request failed. `skipsRemainingRequests` is set after a timeout, for example. */
export interface ProbeFailure {
  readonly why: string;
  readonly skipsRemainingRequests: boolean;
  /**
   * What the failure proves about the port; most failures prove nothing. `no listener`: the host refused the connection.
   * `other protocol`: a different application listens. `tls server`: a TLS server listens, but it or mesosc rejected the
   * other's certificate or ciphers.
   */
  readonly proves?: "no listener" | "other protocol" | "tls server";
  /** The request timed out, as it does when a firewall drops it. */
  readonly isTimeout?: true;
  /** No connection was established, and the host didn't refuse one. */
  readonly isUnreachable?: true;
  /** The server ended the connection. */
  readonly isRejection?: true;
  /** What the operator can do to get a response. */
  readonly remedy?: string | undefined;
  /** The part of the response that arrived before the failure. Undefined for HTTP. */
  readonly received?: Buffer;
}

export interface Connection {
  /**
   * Sends an HTTP path, a command, or bytes in hexadecimal; an empty string only connects. Requests must not overlap. Rejects
   * with `TextUnknown` if the service requires credentials whose secret is missing.
   */
  readonly ask: (request: string, limits: Limits) => Promise<ProbeResponse | ProbeFailure>;
  /** The resolved IP address; undefined before the first response. */
  readonly reached: string | undefined;
  /** Whether a TCP connection was established. */
  readonly hasConnected: boolean;
  /** Whether any response had status 401. */
  readonly wasChallenged: boolean;
  /** For a relayed connection, how long the last request took on the host, without the time that SSH adds. */
  readonly seconds?: number;
  readonly close: () => void;
}

/** `certificate` is a client certificate with its key, in PEM format. Throws `TextUnknown` if that secret is missing. */
export function openConnection(endpoint: Endpoint, certificate?: Text): Connection {
  const { host, port, tls } = endpoint;
  const agent = new (tls === undefined ? Agent : TlsAgent)({ keepAlive: true, maxSockets: 1 });
  const secure = tls === undefined ? {} : tlsOptions(host, tls, certificate);
  const state = { reached: undefined as string | undefined, hasConnected: false, wasChallenged: false };
  let credentials = "";
  // Credentials are sent only to a service whose certificate is verified.
  const options = (): ConnectionOptions => ({
    host,
    port,
    ...secure,
    rejectUnauthorized: credentials !== "",
  });

  const watch = (socket: Socket, limits: Limits, settle: Settle): void => {
    if (socket.connecting) socket.once("connect", () => (state.hasConnected = true));
    expectConnection(socket, host, limits, settle);
  };

  const get = (path: string, limits: Limits): Promise<ProbeResponse | ProbeFailure> =>
    limited(limits, (settle) => {
      const headers: Record<string, string> = { Accept: "application/json, text/plain" };
      if (credentials !== "") headers["Authorization"] = `Basic ${credentials}`;
      const send = tls === undefined ? requestHttp : requestHttps;
      const request = send({ ...options(), path, agent, headers }, (response: IncomingMessage) => {
        state.reached ??= response.socket.remoteAddress;
        collectHttp(response, limits, settle);
      });
      request.on("error", (error: Error) => settle(reasonOf(error, limits)));
      request.on("socket", (socket) => watch(socket, limits, settle));
      request.end();
      return request;
    });

  const exchange = async (bytes: Buffer, limits: Limits): Promise<ProbeResponse | ProbeFailure> => {
    const chunks: Buffer[] = [];
    const outcome = await limited(limits, (settle) => {
      const socket = tls === undefined ? connect({ host, port }) : connectTls(options());
      socket.on("data", (chunk: Buffer) => chunks.push(chunk));
      const result = (body: Buffer): void => settle({ status: 200, body, location: undefined });
      socket.once(tls === undefined ? "connect" : "secureConnect", () => {
        state.reached ??= socket.remoteAddress;
        if (bytes.length > 0) socket.write(bytes);
        else result(bytes);
      });
      socket.on("error", (error: Error) => settle(reasonOf(error, limits)));
      collect(socket, limits, (body) => (body.length > 0 ? result(body) : settle(closed)), settle);
      watch(socket, limits, settle);
      return socket;
    });
    return "why" in outcome ? { ...outcome, received: Buffer.concat(chunks) } : outcome;
  };

  const ask: Connection["ask"] = async (request, limits) => {
    if (!request.startsWith("/")) return exchange(bytesOf(request), limits);
    const result = await get(request, limits);
    const requiresCredentials = "status" in result && result.status === 401;
    state.wasChallenged ||= requiresCredentials;
    const hasUntriedCredentials = credentials === "" && endpoint.credentials !== "";
    if (!requiresCredentials || !hasUntriedCredentials) return result;
    credentials = Buffer.from(reveal(endpoint.credentials)).toString("base64");
    const retried = await get(request, limits);
    return "why" in retried && retried.proves === "tls server"
      ? { ...retried, why: `it requires credentials, and its certificate can't be verified (${retried.why})` }
      : retried;
  };
  return Object.assign(state, { ask, close: (): void => agent.destroy() });
}

/** The certificates that a server presents, starting with its own. They aren't verified, and nothing is sent afterward. */
export async function requestChain(
  { host, port }: HostPort,
  certificate: Text | undefined,
  milliseconds: number,
): Promise<readonly Certificate[] | ProbeFailure> {
  const limits = { milliseconds, bytes: 0 };
  // Without CAs, Node.js adds none of its own to the chain.
  const secureContext = ifKnown(() => contextWith(certificate, [])) ?? contextWith(undefined, []);
  let chain: readonly Certificate[] = [];
  let hasConnected = false as boolean;
  const result = await limited(limits, (settle) => {
    const socket = connectTls({ host, port, secureContext, rejectUnauthorized: false });
    socket.once("connect", () => (hasConnected = true));
    // With TLS 1.2, a server that rejects the client aborts the handshake. Only this event occurs before that.
    socket.once("keylog", () => (chain = chainOf(socket)));
    socket.once("secureConnect", () => {
      chain = chainOf(socket);
      socket.end().resume();
    });
    socket.on("error", (error: Error) => settle(reasonOf(error, limits)));
    socket.on("close", () => settle(closed));
    expectConnection(socket, host, limits, settle);
    return socket;
  });
  if (chain.length > 0 || !("why" in result)) return chain;
  return !hasConnected && result.skipsRemainingRequests ? { ...result, isUnreachable: true } : result;
}

function chainOf(socket: TLSSocket): readonly Certificate[] {
  const chain = new Set<Buffer>();
  let next: Partial<DetailedPeerCertificate> | null | undefined = socket.getPeerCertificate(true);
  // A root is its own issuer.
  for (; next?.raw !== undefined && !chain.has(next.raw); next = next.issuerCertificate) chain.add(next.raw);
  return Array.from(chain, readDer);
}

/** Omits a certificate whose key is encrypted or damaged. */
function contextWith(certificate: Text | undefined, authorities: ClientTls["authorities"]): SecureContext {
  const pem = certificate === undefined ? undefined : reveal(certificate);
  const ca = authorities?.map(String);
  return tryTo(() => createSecureContext({ ca, cert: pem, key: pem })) ?? createSecureContext({ ca });
}

function tlsOptions(
  address: string,
  { names, authorities }: ClientTls,
  certificate: Text | undefined,
): ConnectionOptions {
  return {
    secureContext: contextWith(certificate, authorities),
    checkServerIdentity(_, shown) {
      const faults = [address, ...names].map((name) => checkServerIdentity(name, shown));
      return faults.includes(undefined) ? undefined : faults[0];
    },
  };
}

export function bytesOf(request: string): Buffer {
  return /^(?:[0-9a-f]{2}){8,}$/.test(request) ? Buffer.from(request, "hex") : Buffer.from(request);
}

type Settle = (result: ProbeResponse | ProbeFailure) => void;

/** Destroys the result of `start` on a timeout or any other failure. */
function limited(
  limits: Limits,
  start: (settle: Settle) => { destroy(): void },
): Promise<ProbeResponse | ProbeFailure> {
  return new Promise((resolve) => {
    let isSettled = false;
    const settle: Settle = (result) => {
      if (isSettled) return;
      isSettled = true;
      clearTimeout(timer);
      resolve(result);
      // After a successful response, the socket is kept for the next request.
      if (!("status" in result)) started.destroy();
    };
    // On a busy host, the response may already have arrived and be waiting to be read.
    const timer = setTimeout(() => setImmediate(() => settle(silent(limits))), limits.milliseconds);
    const started = start(settle);
  });
}

/** Reads an HTTP response that was received elsewhere. */
export function parseHttp(bytes: Buffer, limits: Limits): Promise<ProbeResponse | ProbeFailure> {
  return limited(limits, (settle) => {
    const socket = new Duplex({ read: (): void => undefined, write: (_chunk, _encoding, done): void => done() });
    const request = requestHttp({ createConnection: () => socket }, (response) =>
      collectHttp(response, limits, settle),
    );
    request.on("error", (error: Error) => settle(reasonOf(error, limits)));
    return request.end(() => {
      socket.push(bytes);
      socket.push(null);
    });
  });
}

function collectHttp(response: IncomingMessage, limits: Limits, settle: Settle): void {
  const { statusCode: status = 0, headers } = response;
  collect(response, limits, (body) => settle({ status, body, location: headers.location }), settle);
}

function collect(
  stream: IncomingMessage | Socket,
  limits: Limits,
  finish: (body: Buffer) => void,
  settle: Settle,
): void {
  const chunks: Buffer[] = [];
  let size = 0;
  stream.on("data", (chunk: Buffer) => {
    size += chunk.length;
    if (size <= limits.bytes) chunks.push(chunk);
    else settle(tooLarge(limits));
  });
  stream.on("end", () => finish(Buffer.concat(chunks)));
  // A partial response counts as a failure.
  stream.on("error", () => undefined);
  stream.on("close", () => settle(closed));
}

/** The fraction of the timeout that is allowed for establishing the connection. */
const connectFraction = 0.35;

/** Fails early for an unreachable host, which sends nothing at all. Host names are exempt, because resolving them takes time. */
function expectConnection(socket: Socket, host: string, { milliseconds }: Limits, settle: Settle): void {
  if (!socket.connecting || isIP(host) === 0) return;
  const most = milliseconds * connectFraction;
  const check = (): void => {
    if (socket.connecting)
      settle({
        why: `no connection within ${String(most / 1000)} s`,
        skipsRemainingRequests: true,
        isTimeout: true,
        remedy: checkNetwork,
      });
  };
  setTimeout(() => setImmediate(check), most).unref();
}

export function tooLarge({ bytes }: Limits): ProbeFailure {
  return { why: `its response exceeds ${String(Math.round(bytes / 1e6))} MB`, skipsRemainingRequests: false };
}

export function silent({ milliseconds }: Limits): ProbeFailure {
  return {
    why: `no response within ${String(milliseconds / 1000)} s`,
    skipsRemainingRequests: true,
    isTimeout: true,
    remedy: "raise `--timeout`",
  };
}

const checkNetwork = "check the host and its firewall";

/** A healthy service does this too, for example at its connection limit. */
export const closed: ProbeFailure = {
  why: "it closed the connection",
  skipsRemainingRequests: false,
  isRejection: true,
  remedy: "check its log",
};
export const refused: ProbeFailure = {
  why: "connection refused",
  skipsRemainingRequests: false,
  proves: "no listener",
};
const noRoute: ProbeFailure = { why: "no route to this address", skipsRemainingRequests: true, remedy: checkNetwork };
const checkName = "run `status` where the name resolves";

const failures: Readonly<Record<string, ProbeFailure>> = {
  ECONNREFUSED: refused,
  ECONNRESET: closed,
  EPIPE: closed,
  EHOSTUNREACH: noRoute,
  ENETUNREACH: noRoute,
  ENOTFOUND: { why: "no such host name", skipsRemainingRequests: true, remedy: checkName },
  EAI_AGAIN: { why: "the name can't be resolved", skipsRemainingRequests: true, remedy: checkName },
  ERR_TLS_CERT_ALTNAME_INVALID: {
    why: "its certificate is for a different name",
    skipsRemainingRequests: false,
    proves: "tls server",
  },
};

function reasonOf(error: NodeJS.ErrnoException, limits: Limits): ProbeFailure {
  const { code = "", message } = error;
  const known = code === "ETIMEDOUT" ? silent(limits) : failures[code];
  if (known !== undefined) return known;
  if (code.startsWith("HPE_"))
    return { why: "it doesn't speak HTTP", skipsRemainingRequests: false, proves: "other protocol" };
  const alert = /(?:ssl|tls)[\w/.]* alert ([a-z ]+)/.exec(message)?.[1];
  if (alert !== undefined)
    return {
      why: `it rejects the TLS handshake (${alert})`,
      skipsRemainingRequests: true,
      isRejection: true,
      proves: "tls server",
    };
  if (message.includes("wrong version number")) return { why: "it doesn't speak TLS", skipsRemainingRequests: false };
  // Node appends advice about its own flags.
  const [problem = ""] = message.split(/[\n;]/);
  if (/^(ERR_TLS_CERT|CERT_|DEPTH_|SELF_|UNABLE_)/.test(code))
    return { why: `TLS: ${problem}`, skipsRemainingRequests: false, proves: "tls server" };
  return { why: /^(ERR_TLS|ERR_SSL)/.test(code) ? `TLS: ${problem}` : code || message, skipsRemainingRequests: false };
}
