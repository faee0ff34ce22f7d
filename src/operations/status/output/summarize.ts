// Counts the services of a role, or of the cluster, by category: `1 down, 2 out of sync`.
import { describe } from "../../../compiler/diagnostics/describe.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { groupBy } from "../../../support/group-by.ts";
import { listCounterClauses } from "../counters/print-counters.ts";
import {
  isNonFailing,
  isHealthy,
  unsuppressedProblems,
  readThresholdViolation,
  type ClusterStatus,
  type Problem,
  type ServiceStatus,
} from "../status.ts";
import { keepsCrashing, logsErrors } from "../problems/verdict.ts";

/** `in sync`, or `1 down, 2 out of sync` */
export function summarizeRole(members: readonly ServiceStatus[], status: ClusterStatus): string {
  return [countInRole(members, status), ...loggingNote(members)].join("; ");
}

function loggingNote(services: readonly ServiceStatus[]): readonly string[] {
  const nodes = new Set(services.filter(logsErrors).map(({ service }) => service.node.name));
  return nodes.size === 0 ? [] : [`errors are being logged on ${joinNames([...nodes])}`];
}

function countInRole(members: readonly ServiceStatus[], { problems, source }: ClusterStatus): string {
  const roleMembers = new Set(members);
  const roleProblems = problems.filter(
    (each) => each.status !== undefined && roleMembers.has(each.status) && !isNonFailing(each),
  );
  const unsuppressed = roleProblems.filter(({ diagnostic }) => diagnostic.allowed === undefined);
  if (unsuppressed.length > 0) return countServices(unsuppressed);
  const unknown = roleProblems.filter(isUnknown);
  if (unknown.length > 0) return `${countServices(unknown)}, allowed`;
  const known = describeInSync(members, source);
  return roleProblems.length > 0 ? `${known}, with ${pluralize(roleProblems.length, "allowed difference")}` : known;
}

function isUnknown(problem: Problem): boolean {
  return categoryOf(problem) === "unknown";
}

/** Some daemons never report their settings, and others only if they are configured to. */
function reportsSettings({ service, probe }: ServiceStatus): boolean {
  return !probe.withholdsSettings && (probe.options.length > 0 || Object.keys(service.desired.options).length === 0);
}

function describeInSync(services: readonly ServiceStatus[], source: ClusterStatus["source"]): string {
  const gaps: string[] = [];
  // `programs` means that the services were only probed, so the settings that they don't report weren't read from files either.
  if (source === "probes" && !services.every(reportsSettings)) gaps.push("not all settings reported");
  const { length } = services.filter((status) => isHealthy(status) === undefined);
  if (length > 0) gaps.push(length === services.length ? "health not checked" : `health of ${length} not checked`);
  return gaps.length === 0 ? "in sync" : `in sync (${gaps.join(", ")})`;
}

/** In the order in which they are printed. */
const categories = [
  "unknown",
  "down",
  "stopped",
  "standalone",
  "unhealthy",
  "cut off",
  "at risk",
  "with stalled writes",
  "overloaded",
  "diverged",
  "with corrupt data",
  "not registered",
  "disabled",
  "with an expired certificate",
  "out of sync",
  "with backup errors",
] as const;

type StatusCategory = (typeof categories)[number];

const conditionsByCode: Readonly<Record<string, StatusCategory>> = {
  "writes-stalled": "with stalled writes",
  "log-stalled": "unhealthy",
  "master-unreachable": "cut off",
  "service-at-risk": "at risk",
  "log-write-failed": "at risk",
  "gc-constant": "overloaded",
  "request-backlog": "overloaded",
  "data-diverged": "diverged",
  "service-unregistered": "not registered",
  "service-unmanaged": "out of sync",
  "service-disabled": "disabled",
  "service-differs": "out of sync",
  "file-differs": "out of sync",
  "file-overrides": "out of sync",
  "bundle-differs": "out of sync",
  "certificate-differs": "out of sync",
  "certificate-expired": "with an expired certificate",
  "backup-failed": "with backup errors",
  "backup-overdue": "with backup errors",
  "backup-unverified": "with backup errors",
  "data-corrupt": "with corrupt data",
  "backup-unknown": "unknown",
  "status-unknown": "unknown",
};

/** Undefined for a problem of the cluster as a whole. */
function categoryOf({ status, diagnostic: { code } }: Problem): StatusCategory | undefined {
  if (code.code !== "service-down") return conditionsByCode[code.code];
  if (status?.stop !== undefined) return "stopped";
  if (status?.probe.isStandalone) return "standalone";
  if (status?.probe.state === "starting") return "unhealthy";
  // If the host's files weren't collected, the service is unknown unless there is evidence that it has failed.
  const isUncollected = status?.collectionFailure !== undefined && isHealthy(status) !== false;
  return isUncollected || status?.probe.state === "unknown" ? "unknown" : "down";
}

/** `1 down, 2 out of sync` */
function countServices(problems: readonly Problem[]): string {
  const byCategory = groupBy(problems, categoryOf);
  const counts: string[] = [];
  for (const category of categories) {
    const { size } = servicesWith(byCategory.get(category) ?? []);
    if (size > 0) counts.push(`${size} ${category}`);
  }
  return counts.join(", ");
}

function servicesWith(problems: readonly Problem[]): ReadonlySet<ServiceStatus> {
  return new Set(problems.flatMap(({ status }) => status ?? []));
}

/** `2 of 12 services down, 1 out of sync, 1 unknown`. An unknown service never counts as in sync, even if a comment allows it. */
function countProblems(status: ClusterStatus): string {
  const { services, problems } = status;
  const unsuppressed = unsuppressedProblems(status).filter((problem) => !isNonFailing(problem));
  const byCategory = groupBy([...unsuppressed, ...problems.filter(isUnknown)], summaryCondition);
  const all = pluralize(services.length, "service");
  const parts: string[] = [];
  const counted = new Set<ServiceStatus>();
  for (const category of summaryCategories) {
    const found = servicesWith(byCategory.get(category) ?? []).difference(counted);
    for (const service of found) counted.add(service);
    if (found.size > 0) parts.push(`${found.size}${parts.length === 0 ? ` of ${all}` : ""} ${category}`);
  }
  parts.push(...clusterProblems(unsuppressed));
  return parts.join(", ");
}

/** The start of the last line of `status`: `1 of 3 services down`, or `all 3 services are in sync`. */
export function summarySentence(status: ClusterStatus): string {
  const { services, source } = status;
  const all = pluralize(services.length, "service");
  return (
    countProblems(status) ||
    `${services.length === 1 ? `${all} is` : `all ${all} are`} ${describeInSync(services, source)}`
  );
}

/**
 * The findings that don't affect the exit code, such as `errors are being logged on z1`. A counter's clause looks like
 * `nearly full heap on z1`, and a "past" one ends with `, possibly in the past`.
 */
export function summaryNotes(status: ClusterStatus): readonly string[] {
  const nonFailing = unsuppressedProblems(status).filter(isNonFailing);
  // Those that aren't threshold violations are about certificates.
  const warnings = nonFailing.filter((each) => readThresholdViolation(each) === undefined).length;
  const crashing = status.services.filter(keepsCrashing).length;
  return [
    ...loggingNote(status.services),
    ...listCounterClauses(nonFailing, "present"),
    ...(warnings > 0 ? [pluralize(warnings, "certificate warning")] : []),
    ...(crashing > 0 ? [`${crashing} crashing repeatedly`] : []),
    ...(status.unfinished?.length ? ["a run is unfinished"] : []),
    ...listCounterClauses(nonFailing, "past"),
  ];
}

/** All findings, with the most important one first: `["1 of 3 services down"]`. Empty if there are none. */
export function summaryClauses(status: ClusterStatus): readonly string[] {
  // Clients can suffer from what a service logs, but rarely from drift.
  const isAnyUnhealthy = status.services.some((each) => isHealthy(each) === false);
  const first = isAnyUnhealthy ? [] : loggingNote(status.services);
  return [...new Set([...first, countProblems(status), ...summaryNotes(status)])].filter((clause) => clause !== "");
}

/**
 * Each service counts once, under the first of these that applies. The summary is coarser than the row of a role: it counts
 * "diverged", "not registered" and "disabled" as "out of sync".
 */
const summaryCategories: readonly StatusCategory[] = [
  "down",
  "stopped",
  "standalone",
  "unhealthy",
  "cut off",
  "at risk",
  "with stalled writes",
  "overloaded",
  "with corrupt data",
  "with an expired certificate",
  "out of sync",
  "with backup errors",
  "unknown",
];

function summaryCondition(problem: Problem): StatusCategory {
  return summaryCategories.find((category) => category === categoryOf(problem)) ?? "out of sync";
}

/** Problems that belong to no service in the cluster file: `2 services not in the cluster file`, `main has no leader`. */
function clusterProblems(unsuppressed: readonly Problem[]): readonly string[] {
  const parts: string[] = [];
  let unlisted = 0;
  for (const { status, diagnostic } of unsuppressed) {
    if (status !== undefined) continue;
    if (["service-unknown", "agent-unknown"].includes(diagnostic.code.code)) unlisted++;
    else parts.push(escapeControls(describe(diagnostic).message));
  }
  if (unlisted > 0) parts.unshift(`${pluralize(unlisted, "service")} not in the cluster file`);
  return parts;
}
