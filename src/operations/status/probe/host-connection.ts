// Sends the requests of a probe from the service's own host, through src/runtime/host/relay.sh.
//
// A request is an HTTP path (`/health`), a command (`srvr`), bytes in hexadecimal, or empty, which only tests the connection. The
// relay writes the response to stdout, and these lines to stderr:
//
//     status 0              the exit status of the exchange
//     connection accepted   or `refused` or `unknown`; only after a failure, and for an empty request
//     reached 192.0.2.1     the service's IP address
//     seconds 1             how long the exchange took
//     problem TEXT          instead of all others, if the request can't be sent
import { quoteShell } from "../../../compiler/generate/quote/shell.ts";
import { ifKnown, reveal } from "../../../support/secret.ts";
import {
  bytesOf,
  closed,
  parseHttp,
  refused,
  silent,
  tooLarge,
  type Connection,
  type Endpoint,
  type Limits,
  type ProbeFailure,
  type ProbeResponse,
} from "./connection.ts";

/** Runs relay.sh on a host, followed by `code`, which can contain secrets and take this many seconds. */
export type Relay = (code: string, seconds: number) => Promise<RelayOutput | { readonly reason: string }>;

interface RelayOutput {
  readonly stdout: Buffer;
  readonly stderr: string;
}

/** As in a rollout's health check. It includes the start of `openssl` on a busy host. */
const minSeconds = 10;
/** The exit status of `timeout`. */
const timedOut = "124";

export function openHostConnection(service: string, endpoint: Endpoint, relay: Relay): Connection {
  const state = { reached: undefined as string | undefined, hasConnected: false, wasChallenged: false, seconds: 0 };
  let isAuthenticated = false;

  const ask: Connection["ask"] = async (request, { milliseconds, bytes }) => {
    const seconds = Math.max(minSeconds, Math.ceil(milliseconds / 1000));
    const limits = { milliseconds: seconds * 1000, bytes };
    // Resolving the name and classifying a failure have their own timeouts.
    const output = await relay(relayCall(service, endpoint, request, isAuthenticated, limits), 3 * seconds);
    if ("reason" in output) return { why: output.reason, skipsRemainingRequests: true };
    state.seconds = Number(lineOf(output, "seconds") ?? 0);
    const result = await resultOf(output, request, limits);
    if ("why" in result) return result;
    state.hasConnected = true;
    state.reached ??= lineOf(output, "reached");
    state.wasChallenged ||= result.status === 401;
    // Credentials are sent only after a 401 response: the request is repeated with them, and later requests have them too.
    if (result.status !== 401 || isAuthenticated || endpoint.credentials === "") return result;
    isAuthenticated = true;
    return ask(request, limits);
  };
  return Object.assign(state, { ask, close: (): void => undefined });
}

/**
 * The shell code for one request: assignments such as `port=2181`, and then a call. For `srvr`, with limits of 10 s and 1000
 * bytes, that is `relay '\x73\x72\x76\x72' anonymous 10 1001`. The extra byte reveals a response that is too large.
 *
 * A missing secret is passed as an empty string. The relay prefers the secrets that the last rollout has left on the host anyway.
 */
export function relayCall(
  service: string,
  { host, port, credentials, tls }: Endpoint,
  request: string,
  isAuthenticated: boolean,
  { milliseconds, bytes }: Limits,
): string {
  const variables = {
    service,
    address: host,
    port: String(port),
    login: isAuthenticated ? credentials : "",
    tls: tls === undefined ? "" : "yes",
    key_store: tls?.files?.keyStore,
    certificate: tls?.files?.certificate,
    password: tls?.files?.password,
    password_file: tls?.files?.passwordFile,
  };
  const assignments = Object.entries(variables).map(
    ([name, value = ""]) => `${name}=${quoteShell(ifKnown(() => reveal(value)) ?? "")}\n`,
  );
  const sent = request.startsWith("/") ? request : bytesOf(request).toString("hex").replaceAll(/../g, "\\x$&");
  const mode = isAuthenticated ? "authenticated" : "anonymous";
  return `${assignments.join("")}relay ${quoteShell(sent) || "''"} ${mode} ${milliseconds / 1000} ${bytes + 1}\n`;
}

function lineOf({ stderr }: RelayOutput, keyword: string): string | undefined {
  return new RegExp(`^${keyword} (.+)$`, "m").exec(stderr)?.[1];
}

async function resultOf(output: RelayOutput, request: string, limits: Limits): Promise<ProbeResponse | ProbeFailure> {
  const { stdout: body } = output;
  const [status, connection] = [lineOf(output, "status"), lineOf(output, "connection")];
  if (status === undefined)
    return { why: lineOf(output, "problem") ?? "the probe on its host gave no result", skipsRemainingRequests: true };
  if (body.length > limits.bytes) return tooLarge(limits);
  // `openssl` prints this if the server rejects the handshake, which at least proves that a TLS server listens.
  const alert = /^.*(SSL alert number \d+)/.exec(body.toString("latin1", 0, 1000))?.[1];
  if (alert !== undefined)
    return {
      why: `it rejects the TLS handshake (${alert})`,
      skipsRemainingRequests: true,
      isRejection: true,
      proves: "tls server",
    };
  if (body.length > 0 && request.startsWith("/")) return parseHttp(body, limits);
  if (status === timedOut) return { ...silent(limits), received: body };
  const hasPassedConnectionTest = request === "" && connection === "accepted";
  // Protocols other than HTTP have no status, so each success counts as 200.
  if (body.length > 0 || hasPassedConnectionTest) return { status: 200, body, location: undefined };
  if (connection === "unknown") return { why: "no connection from its own host", skipsRemainingRequests: true };
  return connection === "refused" ? refused : closed;
}
