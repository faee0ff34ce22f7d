// Masters and agents report nothing about TLS, and one port can accept both protocols, so the other protocol is tried too.
import { healthOf } from "../../compiler/model/health.ts";
import { findEnabled, tlsVariablesOf } from "../../compiler/model/tls/libprocess-tls.ts";
import { openConnection, requestChain, type Endpoint } from "./connection.ts";
import { isRecognized, type ProbeResult } from "./probe-result.ts";
import type { LiveService } from "./service.ts";

/** `optional` means that plaintext is accepted too. */
export type TlsMode = "off" | "optional" | "required";

export interface TlsDifference {
  readonly running: TlsMode;
  readonly written: TlsMode;
}

/** Undefined if the mode is in sync, or unknown. `hasOtherTls` covers a service that doesn't answer with the expected protocol. */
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
  const isEnabled = findEnabled(member.environment, tlsVariablesOf(member)) !== undefined;
  // Nothing depends on an agent's leftover TLS, which isn't worth a handshake with each of them.
  if (!isEnabled && kind === "agents") return undefined;
  const result = await requestChain(endpoint, undefined, milliseconds);
  if ("why" in result && result.proves !== "tls server")
    return isEnabled && !result.skipsRest && result.proves === undefined
      ? { running: "off", written: "optional" }
      : undefined;
  return isEnabled ? undefined : { running: "optional", written: "off" };
}

async function answersPlaintext(endpoint: Endpoint, page: string, milliseconds: number): Promise<boolean> {
  const connection = openConnection({ ...endpoint, credentials: "", tls: undefined });
  try {
    return !("why" in (await connection.ask(page, { milliseconds, bytes: 4e6 })));
  } finally {
    connection.close();
  }
}
