// Prints the status of a cluster as text: one line for each role, and one for each problem.
import { unknownSettings } from "../../compiler/record/compare.ts";
import { describeNotCompared } from "../plan/changes/hidden-values.ts";
import { groupBy } from "../../support/group-by.ts";
import { describe } from "../../compiler/diagnostics/describe.ts";
import type { Palette } from "../../compiler/diagnostics/palette.ts";
import { visible } from "../../compiler/diagnostics/visible.ts";
import { pluralize } from "../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import type { DifferenceData } from "../../compiler/record/codes.ts";
import { alignColumns } from "../../compiler/text/columns.ts";
import { position } from "../../compiler/text/line-column.ts";
import { formatAge, formatAgo } from "../backup/amounts.ts";
import { diagnosisParagraphs, repairAdvice } from "./print-diagnoses.ts";
import { lastBackup } from "../backup/listing.ts";
import { formatDay } from "./certificate-problems.ts";
import { isKnownCertificate } from "./presented-certificates.ts";
import {
  isAdvisory,
  isHealthy,
  knownBackups,
  openProblems,
  runningVersion,
  type ClusterStatus,
  type Problem,
  type ServiceStatus,
} from "./status.ts";

export function printStatus(status: ClusterStatus, palette: Palette): string {
  const open = openProblems(status);
  const roles = groupBy(status.services, ({ service }) => service.member.role);
  const rows = [...roles.values()].map((members) => roleRow(members, status));
  const lines = alignColumns(rows).map((line, index) => paintVerdict(line, rows[index]?.at(-1) ?? "", palette));
  const paragraphs = [
    lines.join("\n"),
    alignColumns(detailRows(open)).join("\n"),
    ...(open.length > 0 && isBlank(status)
      ? [status.isStale === true ? updateFirst : applyFirst]
      : explanations(status, palette)),
    ...(status.unfinished ?? []).map(({ message }) => visible(message)),
    summary(status, open, palette),
  ];
  return `${paragraphs.filter((each) => each !== "").join("\n\n")}\n${printNotCompared(status)}`;
}

const applyFirst = "None of these services is enabled. If they are new, run `mesosc apply`.";

const updateFirst = "For advice on these problems, update this checkout, and run `mesosc status --ssh` again.";

function isBlank({ from, services }: ClusterStatus): boolean {
  const isDisabled = ({ probe, next, stop }: ServiceStatus): boolean =>
    probe.state === "down" && (next ?? stop) === undefined;
  return from !== "programs" && services.length > 0 && services.every(isDisabled);
}

/** Why services have failed, and what to do. Without evidence, how to get it. */
function explanations(status: ClusterStatus, palette: Palette): readonly string[] {
  const failing = new Set(openProblems(status).flatMap((each) => each.status ?? []));
  if (status.from !== "both") {
    const isAnyDown = [...failing].some((each) => isHealthy(each) === false && each.stop === undefined);
    return isAnyDown ? ["To see why a service is unhealthy, or who has stopped it, run `mesosc status --ssh`."] : [];
  }
  // A comment can allow that a service is down.
  const shown = status.services.filter((each) => failing.has(each) || isHealthy(each) === true);
  const roles = groupBy(shown, ({ service }) => service.member.role);
  const unreported = [...groupBy(status.unreported ?? [], ([, reason]) => reason)].map(([reason, same]) =>
    visible(`Crashes and unfinished runs on ${joinNames(same.map(([node]) => node))} are unknown: ${reason}.`),
  );
  const advice = [...roles.values()].flatMap(repairAdvice);
  if (status.isStale !== true) return [...diagnosisParagraphs(shown, palette), ...advice, ...unreported];
  // Advice that follows from an outdated cluster file can revert a colleague's change.
  const causes = shown.flatMap((each) =>
    each.diagnosis ? { ...each, diagnosis: { ...each.diagnosis, remedy: null } } : [],
  );
  return [...diagnosisParagraphs(causes, palette), ...(failing.size > 0 ? [updateFirst] : []), ...unreported];
}

/** A line about the settings whose secrets are missing; empty if there are none. */
export function printNotCompared({ services }: ClusterStatus): string {
  const settings = services.flatMap(({ service: { desired, member } }) =>
    unknownSettings(desired, member.role.target).map((setting) => ({ service: desired.name, ...setting })),
  );
  return describeNotCompared(settings)
    .map((sentence) => `${sentence}\n`)
    .join("");
}

function roleRow(members: readonly ServiceStatus[], status: ClusterStatus): readonly string[] {
  const services = [...new Set(members.map(({ service }) => service.desired.name))].join(", ");
  const role = members[0]?.service.member.role;
  const isShared =
    role?.kind === "framework" && status.cluster.roles.some((each) => each !== role && each.target === role.target);
  const versions = members.map(runningVersion).filter((version) => version !== undefined);
  return [
    joinNames(members.map(({ service }) => service.node.name)),
    isShared && role.name !== services ? `${services} (${role.name})` : services,
    [...new Set(versions)].sort().join(", ") || "-",
    [summaryOf(members, status), shortestUptime(members), newestBackup(members), earliestExpiry(members)]
      .filter((part) => part !== "")
      .join(", "),
    verdictOn(members, status),
  ];
}

/** The leader, or the number of registered agents. */
function summaryOf(members: readonly ServiceStatus[], { agents, from }: ClusterStatus): string {
  const leaders = members.filter(({ probe }) => probe.leads).map(({ service }) => service.node.name);
  if (leaders.length > 0) return members.length === 1 ? "leader" : `leader ${leaders.join(", ")}`;
  if (from === "files" || members[0]?.service.member.role.kind !== "agents") return "";
  if (agents === undefined) return "registration unknown";
  const registered = members.flatMap((member) => agents.get(member) ?? []);
  const draining = registered.filter(({ isDraining }) => isDraining).length;
  const count =
    registered.length === members.length ? `${registered.length}` : `${registered.length} of ${members.length}`;
  return draining === 0 ? `${count} registered` : `${count} registered, ${draining} draining`;
}

function shortestUptime(members: readonly ServiceStatus[]): string {
  const times = members.filter(isHealthy).flatMap(({ diagnosis }) => diagnosis?.uptimeSeconds ?? []);
  return times.length === 0 ? "" : `up ${formatAge(times.reduce((left, right) => Math.min(left, right)))}`;
}

function newestBackup(members: readonly ServiceStatus[]): string {
  const listings = members.flatMap((member) => knownBackups(member) ?? []);
  const ages = listings.flatMap((listing) => lastBackup(listing)?.ageSeconds ?? []);
  return ages.length === 0 ? "" : `last backup ${formatAgo(Math.min(...ages))}`;
}

function earliestExpiry(members: readonly ServiceStatus[]): string {
  const known = members.flatMap(({ certificates = [] }) => certificates.filter(isKnownCertificate));
  return known.length === 0 ? "" : `certificate expiry ${formatDay(Math.min(...known.map(({ expires }) => expires)))}`;
}

function verdictOn(members: readonly ServiceStatus[], { problems, from }: ClusterStatus): string {
  const own = new Set(members);
  const found = problems.filter((each) => each.status !== undefined && own.has(each.status) && !isAdvisory(each));
  const open = found.filter(({ diagnostic }) => diagnostic.allowed === undefined);
  if (open.length > 0) return countServices(open);
  const unknown = found.filter(isUnknown);
  if (unknown.length > 0) return `${countServices(unknown)}, allowed`;
  const known = inSync(members, from);
  return found.length > 0 ? `${known}, with ${pluralize(found.length, "allowed difference")}` : known;
}

function isUnknown(problem: Problem): boolean {
  return verdictFor(problem) === "unknown";
}

/** Some daemons never report their settings, and others only if they are configured to. */
function reportsSettings({ service, probe }: ServiceStatus): boolean {
  return !probe.withholdsSettings && (probe.options.length > 0 || Object.keys(service.desired.options).length === 0);
}

function inSync(services: readonly ServiceStatus[], from: ClusterStatus["from"]): string {
  const gaps: string[] = [];
  if (from === "programs" && !services.every(reportsSettings)) gaps.push("not all settings reported");
  const { length } = services.filter((status) => isHealthy(status) === undefined);
  if (length > 0) gaps.push(length === services.length ? "health not checked" : `health of ${length} not checked`);
  return gaps.length === 0 ? "in sync" : `in sync (${gaps.join(", ")})`;
}

/** In the order in which they are printed. */
const verdicts = [
  "unknown",
  "down",
  "stopped",
  "unhealthy",
  "diverged",
  "with corrupt data",
  "not registered",
  "disabled",
  "with an expired certificate",
  "out of sync",
  "with backup errors",
] as const;

type Verdict = (typeof verdicts)[number];

const verdictsByCode: Readonly<Record<string, Verdict>> = {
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
function verdictFor({ status, diagnostic: { code } }: Problem): Verdict | undefined {
  if (code.code !== "service-down") return verdictsByCode[code.code];
  if (status?.stop !== undefined) return "stopped";
  if (status?.probe.state === "starting") return "unhealthy";
  // The state of a host without collected files is unknown.
  return status?.probe.state === "unknown" ? "unknown" : "down";
}

/** `1 down, 2 out of sync` */
function countServices(problems: readonly Problem[]): string {
  const byVerdict = groupBy(problems, verdictFor);
  const counts: string[] = [];
  for (const verdict of verdicts) {
    const { size } = servicesWith(byVerdict.get(verdict) ?? []);
    if (size > 0) counts.push(`${size} ${verdict}`);
  }
  return counts.join(", ");
}

function servicesWith(problems: readonly Problem[]): ReadonlySet<ServiceStatus> {
  return new Set(problems.flatMap(({ status }) => status ?? []));
}

/** Nodes with the same problem share a line. */
function detailRows(open: readonly Problem[]): readonly (readonly string[])[] {
  const described = open.map(({ status, diagnostic }) => {
    // The remedy for a failed probe is a guess, which a known cause replaces.
    const hasCause = status?.probe.state === "unknown" && (status.diagnosis?.cause ?? "unknown") !== "unknown";
    const data = hasCause ? { ...(diagnostic.data as object), remedy: undefined } : diagnostic.data;
    const { label, message } = describe({ ...diagnostic, data });
    const { source, start } = diagnostic.span;
    const { node, service } = diagnostic.data as Partial<DifferenceData>;
    const text = node === undefined ? message : (label ?? message);
    const place = `${source.name}:${String(position(source, start).line)}`;
    return { node, text: visible(text), place, service: service ?? "" };
  });
  const groups = groupBy(described, ({ service, text, place }) => `${service}\0${text}\0${place}`);
  return [...groups.values()].map((alike) => {
    const [{ service, text, place }] = alike;
    return [joinNames(alike.flatMap(({ node }) => node ?? [])), service, text, place];
  });
}

function paintVerdict(line: string, verdict: string, palette: Palette): string {
  if (/^in sync|, allowed$/.test(verdict)) return line;
  return line.slice(0, line.length - verdict.length) + palette.error(verdict);
}

function summary(status: ClusterStatus, open: readonly Problem[], palette: Palette): string {
  const allowed = status.problems.length - open.length;
  const more = allowed > 0 ? `; ${pluralize(allowed, "allowed difference")}` : "";
  const sentence = summarySentence(status);
  const { length } = open.filter(isAdvisory);
  const warnings = length > 0 ? `; ${palette.warning(pluralize(length, "certificate warning"))}` : "";
  const recovered = status.services.filter((each) => isHealthy(each) === true && each.diagnosis?.ended).length;
  const notes = [
    ...(recovered > 0 ? [`${recovered} recently crashed`] : []),
    ...(status.unfinished?.length ? ["a run is unfinished"] : []),
  ].map((note) => `; ${palette.warning(note)}`);
  return [open.length === length ? palette.strong(sentence) : palette.error(sentence), warnings, ...notes, more].join(
    "",
  );
}

/** `2 of 12 services down, 1 out of sync, 1 unknown`. An unknown service never counts as in sync, even if a comment allows it. */
export function summarySentence(status: ClusterStatus): string {
  const { services, problems, from } = status;
  const open = openProblems(status).filter((problem) => !isAdvisory(problem));
  const byVerdict = groupBy([...open, ...problems.filter(isUnknown)], summaryVerdict);
  const all = pluralize(services.length, "service");
  const parts: string[] = [];
  const counted = new Set<ServiceStatus>();
  for (const verdict of summaryVerdicts) {
    const found = [...servicesWith(byVerdict.get(verdict) ?? [])].filter((service) => !counted.has(service));
    for (const service of found) counted.add(service);
    if (found.length > 0) parts.push(`${found.length}${parts.length === 0 ? ` of ${all}` : ""} ${verdict}`);
  }
  parts.push(...clusterProblems(open));
  if (parts.length > 0) return parts.join(", ");
  return `${services.length === 1 ? `${all} is` : `all ${all} are`} ${inSync(services, from)}`;
}

/** Each service counts once, under the first of these that applies. */
const summaryVerdicts: readonly Verdict[] = [
  "down",
  "stopped",
  "unhealthy",
  "with corrupt data",
  "with an expired certificate",
  "out of sync",
  "with backup errors",
  "unknown",
];

function summaryVerdict(problem: Problem): Verdict {
  return summaryVerdicts.find((verdict) => verdict === verdictFor(problem)) ?? "out of sync";
}

/** Problems that belong to no service in the cluster file: `2 services not in the cluster file`, `main has no leader`. */
function clusterProblems(open: readonly Problem[]): readonly string[] {
  const parts: string[] = [];
  let unlisted = 0;
  for (const { status, diagnostic } of open) {
    if (status !== undefined) continue;
    if (["service-unknown", "agent-unknown"].includes(diagnostic.code.code)) unlisted++;
    else parts.push(visible(describe(diagnostic).message));
  }
  if (unlisted > 0) parts.unshift(`${pluralize(unlisted, "service")} not in the cluster file`);
  return parts;
}
