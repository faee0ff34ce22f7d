// Generates a Prometheus scrape configuration for the daemons' built-in metrics endpoints.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { hostInUrl } from "../../clients/connection-settings.ts";
import { certificatePath } from "../../../compiler/model/tls/certificates.ts";
import type { Cluster, Member, Role } from "../../../compiler/model/cluster.ts";
import { featureLimit } from "../../../compiler/model/conditions.ts";
import { isLoopback, isWildcard } from "../../../compiler/model/network/loopback.ts";
import { metricsPortOf } from "../../../compiler/model/network/metrics.ts";
import { nodeNames, roleTitle } from "../../../compiler/model/role-title.ts";
import { tlsPortsOf, type TlsPort } from "../probe/tls-ports.ts";
import { groupBy } from "../../../support/group-by.ts";
import { TRUST } from "../../certs/layout.ts";
import { jobName, monitoredRoles, roleLabel } from "./series.ts";

/** A fragment of prometheus.yml. Comments explain how to monitor the services without an endpoint. */
export function scrapeConfig(cluster: Cluster): string {
  const roles = monitoredRoles(cluster);
  const jobs = roles.flatMap((role) => jobLines(cluster, role));
  const notes = roles.flatMap(notesOn);
  if (roles.some(({ members }) => members.some((member) => metricsPortOf(member) === undefined)))
    notes.push("`mesosc status --format prometheus` covers every service; see `mesosc explain prometheus`");
  const lines = [...(jobs.length === 0 ? [] : ["scrape_configs:"]), ...jobs, ...notes.map((note) => `# ${note}`)];
  return lines.map((line) => `${line}\n`).join("");
}

/** A JSON string is also valid YAML. */
const quote = JSON.stringify;

function jobLines(cluster: Cluster, role: Role): readonly string[] {
  const secure = role.members.flatMap((member) => securePortOf(member) ?? []);
  const targets = role.members.flatMap((member) => {
    const port = metricsPortOf(member)?.port;
    if (port === undefined) return [];
    const scheme = secure.length > 0 && securePortOf(member) === undefined ? ", __scheme__: http" : "";
    return [
      "      - targets:",
      `          - ${quote(`${hostInUrl(hostOf(member))}:${port}`)}`,
      `        labels: { cluster: ${quote(cluster.name)}, role: ${quote(roleLabel(cluster, role))}, node: ${quote(member.node.name)}${scheme} }`,
    ];
  });
  if (targets.length === 0) return [];
  return [
    `  - job_name: ${quote(jobName(cluster, role))}`,
    `    metrics_path: ${role.target.status.metrics?.path ?? "/metrics"}`,
    ...(secure.length > 0 ? ["    scheme: https"] : []),
    ...(secure.some(({ store }) => store.isManaged) ? trustLines(cluster) : []),
    "    static_configs:",
    ...targets,
  ];
}

function securePortOf(member: Member): TlsPort | undefined {
  return tlsPortsOf(member).find(({ port }) => port === metricsPortOf(member)?.port);
}

function trustLines(cluster: Cluster): readonly string[] {
  return [
    "    tls_config:",
    `      # A copy of ${quote(certificatePath(cluster, TRUST))}, next to prometheus.yml.`,
    `      ca_file: ${quote(`${cluster.name}-ca.pem`)}`,
  ];
}

function addressOption(member: Member): string {
  return metricsPortOf(member)?.facts.address ?? member.role.target.status.metrics?.address ?? "";
}

function listenAddress(member: Member): string {
  const setting = member.settings.get(addressOption(member));
  return setting === undefined || setting.secret !== undefined ? "0.0.0.0" : setting.text;
}

/** A loopback address would make Prometheus scrape its own host. */
function hostOf(member: Member): string {
  const address = listenAddress(member);
  return isWildcard(address) || isLoopback(address) ? (member.node.address?.text ?? member.node.name) : address;
}

function notesOn(role: Role): readonly string[] {
  return [...groupBy(role.members, noteOn)].map(([note, members]) => {
    const nodes = members.length === role.members.length ? "" : ` on ${formatList(nodeNames(members))}`;
    return `${roleTitle(role)}${nodes}: ${note}`;
  });
}

/** Why Prometheus can't scrape the member as configured. */
function noteOn(member: Member): string | undefined {
  const { features, status } = member.role.target;
  if (status.metrics === undefined) return "no endpoint";
  if (metricsPortOf(member) === undefined) {
    const isEnabled = member.features.some(({ name }) => name === "metrics");
    if (features["metrics"] === undefined || isEnabled) return "no endpoint with this version and these settings";
    const limit = featureLimit(member, "metrics");
    return limit === undefined ? "add `metrics = true` to enable the endpoint" : `no endpoint, because ${limit.why}`;
  }
  const { login = "" } = status.metrics;
  if (isLoopback(listenAddress(member)) && !isLoopback(hostOf(member)))
    return `other hosts can't reach the endpoint, because \`${addressOption(member)}\` is a loopback address`;
  return member.settings.has(login) ? `add \`basic_auth\` with the credentials in \`${login}\` to the job` : undefined;
}
