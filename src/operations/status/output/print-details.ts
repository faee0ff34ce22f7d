// Prints everything that the services report, for the status of selected nodes.
import type { Palette } from "../../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { addressOf } from "../../clients/connection-settings.ts";
import { formatAge, formatAgo } from "../../backup/amounts.ts";
import { lastBackup } from "../../backup/listing.ts";
import { formatDay, formatName } from "../problems/certificate-problems.ts";
import { isKnownCertificate, type PresentedCertificate } from "../probe/presented-certificates.ts";
import { epochOf } from "../../backup/restore/recommend.ts";
import { zxidOf } from "../members/history.ts";
import { isHealthy, knownBackups, runningVersion, type ClusterStatus, type ServiceStatus } from "../status.ts";
import { logsErrors } from "../problems/verdict.ts";

export function printDetails(cluster: ClusterStatus, palette: Palette): string {
  return cluster.services.map((status) => printService(status, cluster, palette)).join("");
}

function printService(status: ServiceStatus, { services, agents }: ClusterStatus, palette: Palette): string {
  const { service, probe, notKnown } = status;
  const uptime = status.diagnosis?.uptimeSeconds ?? undefined;
  const details = {
    state: stateOf(status, agents?.has(status) === true),
    address: service.endpoint === undefined ? undefined : addressOf(service.endpoint),
    uptime: uptime === undefined ? undefined : formatAge(uptime),
    version: runningVersion(status),
    connections: probe.facts.connections as string | number | undefined,
    transaction: transactionOf(status, services),
    "last backup": lastBackupOf(status),
    ...Object.fromEntries((status.certificates ?? []).map((each) => [`port ${each.at.port}`, certificateOf(each)])),
    unreported: notKnown.map((name) => (name === "release" ? "version" : name)).join(", "),
  };
  const lines = [palette.strong(`${service.node.name} ${service.desired.name}`)];
  for (const [name, value = ""] of Object.entries(details)) {
    if (value !== "") lines.push(`  ${name.padEnd(11)}  ${escapeControls(String(value))}`);
  }
  return `${lines.join("\n")}\n\n`;
}

function stateOf(status: ServiceStatus, isRegistered: boolean): string {
  const { probe } = status;
  if (isHealthy(status) === undefined) return probe.why || "health not checked";
  if (probe.state !== "working") return probe.why;
  const words = ["healthy"];
  if (probe.leads) words.push("leader");
  if (isRegistered) words.push("registered");
  if (logsErrors(status)) words.push("but logs errors");
  return words.join(", ");
}

function certificateOf(certificate: PresentedCertificate): string {
  if (!isKnownCertificate(certificate)) return `certificate unknown: ${certificate.unknown}`;
  const { subject, issuer } = certificate.leaf;
  return `certificate expiry ${formatDay(certificate.expires)}; ${formatName(subject)}, issued by ${formatName(issuer)}`;
}

function lastBackupOf(status: ServiceStatus): string | undefined {
  const listing = knownBackups(status);
  if (listing === undefined) return undefined;
  const last = lastBackup(listing);
  return last === undefined ? "none" : `${formatAgo(last.ageSeconds)}, ${last.archive}`;
}

/** `0x1000004e, 12 behind m3` */
function transactionOf({ service, probe }: ServiceStatus, services: readonly ServiceStatus[]): string | undefined {
  const text = probe.facts.transaction;
  if (typeof text !== "string") return undefined;
  const leader = services.find((each) => each.probe.leads && each.service.member.role === service.member.role);
  if (leader === undefined) return text;
  const serverZxid = zxidOf(probe);
  const last = zxidOf(leader.probe);
  if (serverZxid === undefined || last === undefined || serverZxid >= last) return text;
  const isSameTerm = epochOf(serverZxid) === epochOf(last);
  const behind = `behind ${leader.service.node.name}`;
  return isSameTerm ? `${text}, ${String(last - serverZxid)} ${behind}` : `${text}, ${behind}`;
}
