// Masters and agents report nothing about TLS, and one port can accept both protocols, so the other protocol is tried too.
import { healthOf } from "../../../compiler/model/health.ts";
import { findEnabled, tlsVariablesOf } from "../../../compiler/model/tls/libprocess-tls.ts";
import { openConnection, requestChain, type Endpoint } from "./connection.ts";
import { isRecognized, type ProbeResult } from "./probe-result.ts";
import type { LiveService } from "./service.ts";

/** `optional` means that plaintext is accepted too. */
export type TlsMode = "off" | "optional" | "required";

export interface TlsDifference {
  readonly running: TlsMode;
  readonly written: TlsMode;
}

/**
 * Compares the mode of a master or an agent with the cluster file's (`written`). If that requires TLS, but the service also
 * answers in plaintext, the result is `{ running: "optional", written: "required" }`. Undefined if the mode is in sync, or
 * unknown.
 *
 * `probe` has used the expected protocol. If the service answered only with the other one, `probe.hasOtherTls` is set, and
 * find-problems.ts reports that instead.
 */
export async function tlsDifference(
  { member, endpoint }: LiveService,
  probe: ProbeResult,
  milliseconds: number,
): Promise<TlsDifference | undefined> {
  const { kind } = member.role;
  const usesLibprocess = kind === "masters" || kind === "agents";
  if (!usesLibprocess || endpoint === undefined || !isRecognized(probe) || probe.hasOtherTls) return undefined;
  if (endpoint.tls !== undefined) {
    const isOpen = await answersPlaintext(endpoint, healthOf(member)?.request ?? "/", milliseconds);
    return isOpen ? { running: "optional", written: "required" } : undefined;
  }
  // The endpoint has TLS only if the cluster file requires it. So if TLS is enabled here, it is optional.
  const isEnabled = findEnabled(member.environment, tlsVariablesOf(member)) !== undefined;
  // Nothing depends on an agent's leftover TLS, which isn't worth a handshake with each of them.
  if (!isEnabled && kind === "agents") return undefined;
  const result = await requestChain(endpoint, undefined, milliseconds);
  // A server that rejects the handshake with a TLS alert speaks TLS too.
  const speaksTls = !("why" in result) || result.proves === "tls server";
  if (speaksTls) return isEnabled ? undefined : { running: "optional", written: "off" };
  // A plaintext server closes the connection, or answers without TLS. A timeout or a missing route (`skipsRemainingRequests`)
  // shows nothing about the mode, and neither does a refused connection (`proves: "no listener"`).
  const isPlaintextOnly = !result.skipsRemainingRequests && result.proves === undefined;
  return isEnabled && isPlaintextOnly ? { running: "off", written: "optional" } : undefined;
}

async function answersPlaintext(endpoint: Endpoint, page: string, milliseconds: number): Promise<boolean> {
  const connection = openConnection({ ...endpoint, credentials: "", tls: undefined });
  try {
    return !("why" in (await connection.ask(page, { milliseconds, bytes: 4e6 })));
  } finally {
    connection.close();
  }
}
