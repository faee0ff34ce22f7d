// Derives a service's state from the response to its health check, or from the way that the request failed.
import { certificateFiles } from "../../../compiler/model/tls/certificates.ts";
import { featureOf } from "../../../compiler/model/cluster.ts";
import { healthOf, type Health } from "../../../compiler/model/health.ts";
import type { ProbeResponse, ProbeFailure } from "./connection.ts";
import type { LiveService } from "./service.ts";
import type { ProbeResult } from "./probe-result.ts";
import { parseFields } from "./response-fields.ts";

type Classification = Pick<ProbeResult, "state" | "why"> & Partial<ProbeResult>;

const markupStart = /^\s*</;

export function classifyResponse(
  response: ProbeResponse,
  page: string,
  service: LiveService,
  health: Health,
): Classification {
  const { target, kind, members } = service.member.role;
  const refusal = explainRefusal(response, page, service);
  if (refusal !== undefined) return { state: "closed", why: refusal, refused: [refusal] };
  if (response.location !== undefined) return { state: "strange", why: `it redirects to ${response.location}` };
  const starting = health.starting.find(({ says }) => hasMatch(response, says));
  if (starting !== undefined) return { state: "starting", why: starting.means };
  // A standalone server also matches `health.works`, so this test comes first.
  if (kind === "ensemble" && members.length > 1 && hasMatch(response, health.sole)) {
    const why = "it runs standalone: the other servers don't get the writes of its clients";
    return { state: "starting", why, isStandalone: true };
  }
  if (hasMatch(response, health.works)) return { state: "working", why: "" };

  // No pattern of the target matches, so only the form of the response shows whether it comes from this daemon.
  if (response.status !== 200) return { state: "strange", why: `it responds with status ${String(response.status)}` };
  if (parseFields(response.body) === undefined || markupStart.test(response.body.toString("latin1")))
    return { state: "strange", why: `something other than ${target.title} responds` };
  return { state: "starting", why: "it is running but not ready" };
}

/** A service is down only if the failure proves it. */
export function classifyFailure(
  { why, proves, isRejection, remedy }: ProbeFailure,
  service: LiveService,
): Classification {
  if (proves === "no listener") return { state: "down", why };
  if (proves === "other protocol") return { state: "strange", why };
  // A server that requires a client certificate either sends an alert, or just closes the connection.
  const mayNeedCertificate = service.endpoint?.tls !== undefined && isRejection === true;
  const advice = mayNeedCertificate ? (suggestCertificateRemedy(service) ?? remedy) : remedy;
  return proves === "tls server"
    ? { state: "closed", why, refused: [why], remedy: advice }
    : { state: "unknown", why, remedy: advice };
}

function suggestCertificateRemedy({ member, clientCertificates, connectOnHost }: LiveService): string | undefined {
  if (connectOnHost !== undefined) return "check its log, and that the SSH user can read its key (`--sudo`)";
  if (featureOf(member, "tls") !== undefined) {
    // `certs --check` passes in a checkout without keys.
    if (clientCertificates.length === 0 && member.role.kind === "ensemble")
      return `${certificateFiles.mesosc} is missing or unreadable: restore it, or use \`--ssh\`; if the keys are lost, run \`mesosc certs --recover\``;
    return `check ${certificateFiles.mesosc} with \`mesosc certs --check\`, and the service's log`;
  }
  if (clientCertificates.length > 0) return undefined;
  return "if it requires a client certificate, load its PEM key store with `secret(…)` instead of giving a path";
}

/** Why a service rejected a request, including the setting that causes it. Undefined if the response is no rejection. */
export function explainRefusal(
  { status, body }: ProbeResponse,
  page: string,
  service: LiveService,
): string | undefined {
  const health = healthOf(service.member);
  if (status === 401) return explainUnauthorized(service, health);
  // The target's patterns can match the status line as well as the body.
  const text = `HTTP/1.1 ${String(status)}\n${body.toString("latin1")}`;
  const refusal = health?.refuses?.find(({ says }) => new RegExp(says).test(text));
  if (refusal !== undefined) return refusal.means.replace("{page}", page);
  return status === 403 ? `its ACLs don't allow mesosc to read \`${page}\`` : undefined;
}

function explainUnauthorized({ endpoint, otherEndpoint }: LiveService, health: Health | undefined): string {
  const hasSentCredentials = endpoint?.credentials !== "";
  if (hasSentCredentials) {
    const option = health?.login === undefined ? "" : ` in \`${health.login}\``;
    return `it rejects the credentials${option}`;
  }
  const hasCredentialsForTls = otherEndpoint !== undefined && otherEndpoint.credentials !== "";
  return hasCredentialsForTls
    ? "it requires credentials, which mesosc doesn't send without the TLS of the cluster file"
    : "it requires credentials that aren't in the cluster file";
}

export function hasMatch({ body }: ProbeResponse, pattern: string | undefined): boolean {
  return pattern !== undefined && new RegExp(pattern).test(body.toString("latin1"));
}
