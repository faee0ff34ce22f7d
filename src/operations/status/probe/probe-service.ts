// Probes one service for its health and configuration. This file finds an endpoint and a client certificate that the service
// accepts. probe-health.ts interprets the health check, and probe-details.ts sends the other requests that the target defines.
import { healthOf, type Health } from "../../../compiler/model/health.ts";
import type { QueryFacts } from "../../../compiler/targets/target.ts";
import { openConnection, type ProbeResponse, type Connection, type Endpoint, type ProbeFailure } from "./connection.ts";
import type { LiveService } from "./service.ts";
import { emptyProbeResult, isRecognized, type ProbeResult } from "./probe-result.ts";
import { classifyFailure, classifyResponse, hasMatch } from "./probe-health.ts";
import { createPageReader, maxResponseBytes, probeDetails } from "./probe-details.ts";

interface ProbeRequest {
  /** The timeout for each response. */
  readonly milliseconds: number;
  readonly firstPage: string;
  readonly queries: readonly QueryFacts[];
}

/** The outcome at one endpoint. */
interface Attempt {
  readonly probe: ProbeResult;
  /** Whether the first request failed in a way that makes further ones pointless, such as a timeout. */
  readonly skipsRemainingRequests?: boolean;
  /** Whether any response had status 401. */
  readonly wasChallenged?: boolean;
}

/**
 * Sends one request at a time, and none after a timeout. A page is an HTTP path or a command such as `srvr`. If `firstPage`
 * isn't the health check, only the `facts` of the result are valid.
 */
export async function probeService(
  service: LiveService,
  milliseconds: number,
  queries: readonly QueryFacts[] = service.member.role.target.status.asks,
  firstPage = findHealthCheck(service)?.request ?? "",
): Promise<ProbeResult> {
  const { endpoint, otherEndpoint } = service;
  if (endpoint === undefined) return emptyProbeResult;
  const request = { milliseconds, firstPage, queries };
  const { probe, skipsRemainingRequests, wasChallenged } = await probeEndpoint({ ...service, endpoint }, request);
  if (skipsRemainingRequests === true || otherEndpoint === undefined) return probe;

  // The other endpoint has TLS if the first has none, or the reverse. It is tried in two cases: the service may not have
  // the TLS mode of the cluster file, or it accepts both modes and requires credentials, which are then sent only over TLS.
  const needsTls = wasChallenged === true && endpoint.secure !== undefined;
  if (isRecognized(probe) && !needsTls) return probe;
  const other = await probeEndpoint({ ...service, endpoint: otherEndpoint, otherEndpoint: endpoint }, request);
  return isRecognized(other.probe) ? { ...other.probe, hasOtherTls: !needsTls } : probe;
}

/** If the service rejects a client certificate, tries the next one. */
async function probeEndpoint(
  service: LiveService & { readonly endpoint: Endpoint },
  request: ProbeRequest,
  certificates = service.endpoint.tls === undefined ? [] : service.clientCertificates,
): Promise<Attempt> {
  const { milliseconds, firstPage } = request;
  const [certificate, ...untried] = certificates;
  const connection = service.connectOnHost?.(service.endpoint) ?? openConnection(service.endpoint, certificate);
  try {
    const first = await connection.ask(firstPage, { milliseconds, bytes: maxResponseBytes.usual });
    const hasFailed = "why" in first;
    if (!hasFailed) return await completeProbe(first, service, connection, request);
    if (first.isRejection === true && untried.length > 0) return await probeEndpoint(service, request, untried);
    return { probe: describeFailure(first, service, connection), skipsRemainingRequests: first.skipsRemainingRequests };
  } finally {
    connection.close();
  }
}

/** Reads the health from the `first` response. If that came from the service itself, sends the other requests. */
async function completeProbe(
  first: ProbeResponse,
  service: LiveService,
  connection: Connection,
  { milliseconds, firstPage, queries }: ProbeRequest,
): Promise<Attempt> {
  const connected = { ...emptyProbeResult, reached: connection.reached };
  const health = findHealthCheck(service);
  if (health === undefined) return { probe: connected };
  const probe = { ...connected, ...classifyResponse(first, firstPage, service, health) };
  if (!isRecognized(probe)) return { probe };

  const read = createPageReader(connection, new Map([[firstPage, first]]), milliseconds);
  const leads = !probe.isStandalone && hasMatch(first, health.leads);
  const detailed = await probeDetails(queries, { ...probe, leads }, service, read);
  return { probe: detailed, wasChallenged: connection.wasChallenged };
}

function describeFailure(
  failure: ProbeFailure,
  service: LiveService,
  { reached, hasConnected }: Connection,
): ProbeResult {
  const probe = { ...emptyProbeResult, ...classifyFailure(failure, service), reached };
  const crossesFirewall = service.node.firewall !== undefined && service.connectOnHost === undefined;
  const mayBeDropped = failure.isTimeout === true && !hasConnected && crossesFirewall;
  const remedy = mayBeDropped ? suggestFirewallRemedy(service) : probe.remedy;
  return { ...probe, remedy, isUnreachable: failure.skipsRemainingRequests && !hasConnected };
}

function suggestFirewallRemedy({ member }: LiveService): string {
  return `if the host is up, its firewall may block you: use \`--ssh\`, or declare your address as a client with \`uses = [${member.role.name}]\``;
}

/** Undefined for a service that counts as healthy if it accepts a connection. */
function findHealthCheck({ member }: LiveService): Health | undefined {
  return member.role.target.status.connectOnly === true ? undefined : healthOf(member);
}
