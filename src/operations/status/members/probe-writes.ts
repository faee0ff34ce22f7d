// Checks that writes commit, which a server's own report doesn't show: with hung disks, ZooKeeper still reports that it is serving.
// Each server gets the client request of a rollout's health check. Opening its session requires a commit, but changes no znode.
import { diagnose } from "../../../compiler/diagnostics/code.ts";
import { applies } from "../../../compiler/model/conditions.ts";
import { healthOf } from "../../../compiler/model/health.ts";
import type { Text } from "../../../support/secret.ts";
import { writesStalled } from "../codes.ts";
import { openConnection, type Endpoint } from "../probe/connection.ts";
import { maxResponseBytes } from "../probe/probe-details.ts";
import type { LiveService } from "../probe/service.ts";
import { hasUnknownRole, withServices, type ClusterStatus, type ServiceStatus, type WriteResult } from "../status.ts";

/** A busy disk can delay a commit for longer than the default `--timeout`. The request's session expires after 6 seconds. */
const minSeconds = 5;

/** The result for each service, in their order. `milliseconds` is the timeout of the command. */
export function probeWrites(
  { services }: ClusterStatus,
  milliseconds: number,
): Promise<readonly (WriteResult | undefined)[]> {
  return Promise.all(services.map((each) => probeWrite(each, Math.max(milliseconds, minSeconds * 1000))));
}

/** Adds the results of `probeWrites`, and a problem for each write that has timed out. */
export function withWrites(status: ClusterStatus, writes: readonly (WriteResult | undefined)[]): ClusterStatus {
  const services = status.services.map((each, index) => ({ ...each, write: writes[index] }));
  const stalled = services.filter(({ write }) => write?.isCommitted === false);
  const problems = stalled.map((each) => {
    const { node, desired, member } = each.service;
    const data = { service: desired.name, node: node.name, seconds: minSeconds };
    return { status: each, diagnostic: diagnose(writesStalled, member.span, data) };
  });
  const result = withServices(status, services);
  return { ...result, problems: [...problems, ...result.problems] };
}

async function probeWrite(status: ServiceStatus, milliseconds: number): Promise<WriteResult | undefined> {
  const { service, probe } = status;
  const client = healthOf(service.member)?.client;
  const endpoint = probe.hasOtherTls ? service.otherEndpoint : service.endpoint;
  if (service.member.role.kind !== "ensemble" || client === undefined || endpoint === undefined) return undefined;
  if (hasUnknownRole(status)) return { isCommitted: null, unknown: "the health check had no result" };
  // This omits read-only servers, and members that run standalone, whose commits say nothing about the ensemble.
  if (probe.state !== "working") return undefined;

  const result = await sendRequest(service, endpoint, { ...client, milliseconds });
  const unknown = explainSkippedCommit(service);
  return result.isCommitted === true && unknown !== undefined ? { isCommitted: null, unknown } : result;
}

/** Why the request causes no write, according to the cluster file or the deployed settings. Undefined if it causes one. */
export function explainSkippedCommit({ member, deployed = member }: LiveService): string | undefined {
  const skipsCommit = healthOf(member)?.client?.skipsCommit;
  return skipsCommit && [member, deployed].some((each) => applies(skipsCommit, each)) ? skipsCommit.means : undefined;
}

interface WriteRequest {
  /** The bytes to send, and a pattern for the response, both in hexadecimal. */
  readonly sends: string;
  readonly gets: string;
  readonly milliseconds: number;
}

/** If the server rejects a client certificate, tries the next one. */
async function sendRequest(
  service: LiveService,
  endpoint: Endpoint,
  request: WriteRequest,
  certificates: readonly (Text | undefined)[] = endpoint.tls === undefined ? [] : service.clientCertificates,
): Promise<WriteResult> {
  const { sends, gets, milliseconds } = request;
  const [certificate, ...untried] = certificates;
  const connection = service.connectOnHost?.(endpoint) ?? openConnection(endpoint, certificate);
  const wait = AbortSignal.timeout(minSeconds * 1000);
  const response = await connection.ask(sends, { milliseconds, bytes: maxResponseBytes.usual });
  const hasWaited = connection.seconds === undefined ? wait.aborted : connection.seconds >= minSeconds;
  connection.close();

  // A server that requires SASL commits the session, rejects the next request, and may then reset the connection.
  const received = "why" in response ? response.received : response.body;
  if (received !== undefined && new RegExp(gets).test(received.toString("hex"))) return { isCommitted: true };
  if (!("why" in response))
    return hasWaited ? { isCommitted: false } : { isCommitted: null, unknown: "the response was unexpected" };

  // With a long timeout, the server closes the connection first, because the session has expired.
  const isStalled = response.isTimeout === true || (response.isRejection === true && hasWaited);
  // A connection that a firewall drops times out too, but no firewall is in the way on the host.
  const wasSent = connection.hasConnected || service.connectOnHost !== undefined;
  if (isStalled && wasSent) return { isCommitted: false };
  if (response.isRejection === true && untried.length > 0) return sendRequest(service, endpoint, request, untried);
  return { isCommitted: null, unknown: response.why };
}
