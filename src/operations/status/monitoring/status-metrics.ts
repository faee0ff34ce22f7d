// The output of `mesosc status --format prometheus`. An unknown value has no sample.
import type { Measurement } from "../../../compiler/targets/target.ts";
import { groupBy } from "../../../support/group-by.ts";
import { isOverdue, lastBackup, type BackupListing } from "../../backup/listing.ts";
import { parseCounter } from "../probe/counter-sample.ts";
import { leadersOf, reportsLeader } from "../problems/find-problems.ts";
import { isKnownCertificate } from "../probe/presented-certificates.ts";
import { mayLeadSilently } from "../members/silent-leader.ts";
import {
  hasDamagedLog,
  isNonFailing,
  isHealthy,
  knownBackups,
  unsuppressedProblems,
  readThresholdViolation,
  runningVersion,
  type ClusterStatus,
  type Problem,
  type ServiceStatus,
} from "../status.ts";
import {
  measurementMetrics,
  metricHelp,
  monitoredRoles,
  roleLabel,
  series,
  type Labels,
  type MetricName,
  type Source,
} from "./series.ts";

type Sample = readonly [name: MetricName, value: number | boolean | undefined, labels?: Labels];

/** `now` is in milliseconds since 1970. It is a metric, because the textfile collector rejects sample timestamps. */
export function statusMetrics(status: ClusterStatus, now: number): string {
  const source: Source = status.source === "probes" ? "services" : "hosts";
  const known = [...clusterSamples(status, now)].filter(([, value]) => Number.isFinite(Number(value)));
  const byName = groupBy(known, ([name]): string => name);
  const lines: string[] = [];
  for (const [name, help] of Object.entries(metricHelp)) {
    const samples = byName.get(name);
    if (samples === undefined) continue;
    lines.push(`# HELP ${name} ${help}`, `# TYPE ${name} ${name.endsWith("_total") ? "counter" : "gauge"}`);
    for (const [, value, labels] of samples)
      lines.push(`${series(name, { cluster: status.cluster.name, source, ...labels })} ${Number(value)}`);
  }
  return `${lines.join("\n")}\n`;
}

function* clusterSamples(status: ClusterStatus, now: number): Iterable<Sample> {
  yield ["mesosc_status_timestamp_seconds", Math.floor(now / 1000)];
  const problems = unsuppressedProblems(status);
  for (const [code, { length }] of groupBy(problems, ({ diagnostic }) => diagnostic.code.code))
    yield ["mesosc_problems", length, { code }];
  const problemsOf = groupBy(problems, (problem) => (isNonFailing(problem) ? undefined : problem.status));
  const byLabel = groupBy(status.services, ({ service }) => roleLabel(status.cluster, service.member.role));
  for (const role of monitoredRoles(status.cluster)) {
    const label = roleLabel(status.cluster, role);
    const members = byLabel.get(label);
    if (members === undefined) continue;
    yield ["mesosc_role_services", role.members.length, { role: label }];
    yield ["mesosc_role_leaders", leadersOf(role, members)?.length, { role: label }];
    const hasLeader = members.some(({ probe }) => probe.leads);
    for (const member of members) {
      const { node, desired } = member.service;
      const serviceLabels = { role: label, node: node.name, service: desired.name };
      yield ["mesosc_service_problems", problemsOf.get(member)?.length ?? 0, serviceLabels];
      for (const [name, value, labels] of [...healthSamples(member, hasLeader), ...detailSamples(member, status)])
        yield [name, value, { ...serviceLabels, ...labels }];
    }
  }
}

function* healthSamples(status: ServiceStatus, hasLeader: boolean): Iterable<Sample> {
  const { state, leads, facts } = status.probe;
  const { role } = status.service.member;
  // A service without a port isn't probed, and a leader that serves no clients responds as if it were starting.
  const isUnprobed = status.service.endpoint === undefined && state === "working";
  const isKnown = isHealthy(status) !== undefined && (hasLeader || !mayLeadSilently(status));
  const reportsRole = role.target.rollout.health?.leads !== undefined || (reportsLeader(role) && "leader" in facts);
  if (!isUnprobed) yield ["mesosc_service_state", 1, { state }];
  if (isKnown) yield ["mesosc_service_healthy", state === "working"];
  if (leads || (isKnown && (hasLeader || reportsRole))) yield ["mesosc_service_leader", leads];
}

function* detailSamples(status: ServiceStatus, { agents, problems }: ClusterStatus): Iterable<Sample> {
  const { kind } = status.service.member.role;
  const version = runningVersion(status);
  if (version !== undefined) yield ["mesosc_service_info", 1, { version }];
  yield* certificateSamples(status);
  if (kind === "agents") {
    yield ["mesosc_agent_registered", agents?.has(status)];
    yield ["mesosc_agent_draining", agents?.get(status)?.isDraining];
  }
  if (kind !== "ensemble") return;
  const facts = { ...status.probe.facts, ...status.counters?.[1].values };
  yield ["mesosc_zookeeper_write_committed", status.write?.isCommitted ?? undefined];
  yield ["mesosc_zookeeper_znodes", parseCounter(facts.znodes)];
  for (const [fact, { name, divisor = 1 }] of Object.entries(measurementMetrics))
    yield [name, parseCounter(facts[fact as Measurement]) / divisor];
  yield* thresholdSamples(problems.filter((problem) => problem.status === status));
  const backups = knownBackups(status);
  const isCorrupt = status.hasLoggedCorruption === true || backups?.corruption !== undefined || hasDamagedLog(status);
  if (isCorrupt || backups !== undefined) yield ["mesosc_zookeeper_data_corrupt", isCorrupt];
  if (backups !== undefined) yield* backupSamples(backups);
}

/** A server can have two full disks, but Prometheus rejects repeated series. */
function* thresholdSamples(problems: readonly Problem[]): Iterable<Sample> {
  for (const [code, [first]] of groupBy(problems, ({ diagnostic }) => diagnostic.code.code)) {
    const violation = readThresholdViolation(first);
    if (violation !== undefined)
      yield ["mesosc_zookeeper_threshold_reached", 1, { code, past: String(violation.isPast === true) }];
  }
}

function* certificateSamples({ certificates = [] }: ServiceStatus): Iterable<Sample> {
  for (const each of certificates) {
    const labels = { port: String(each.at.port) };
    const isKnown = isKnownCertificate(each);
    if (isKnown) yield ["mesosc_certificate_expiry_timestamp_seconds", each.expires / 1000, labels];
    if (isKnown || each.remedy !== undefined) yield ["mesosc_certificate_readable", isKnown, labels];
  }
}

function* backupSamples(listing: BackupListing): Iterable<Sample> {
  const [last, result] = [lastBackup(listing), listing.lastRun?.result];
  yield ["mesosc_backup_overdue", isOverdue(listing)];
  if (result === "ok" || result === "failed") yield ["mesosc_backup_failed", result === "failed"];
  yield ["mesosc_backup_archives", listing.backups.length];
  yield ["mesosc_backup_last_timestamp_seconds", last && Date.parse(last.time) / 1000];
  if (last !== undefined) yield ["mesosc_backup_last_verified", last.loadable === "yes"];
  yield ["mesosc_backup_last_size_bytes", last?.bytes];
}
