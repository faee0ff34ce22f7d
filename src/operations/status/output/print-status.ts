// Prints the status of a cluster as text: the verdict, a row for each role, and the problems of each host.
//
//     degraded: ensemble main is serving, but tolerates no more failures; z3 is down
//
//     z[1..3]  zookeeper  3.8.0  leader z1  1 down
//
//     z3  zookeeper  it isn't running  cluster.mesos:3
//
//     1 of 3 services down
//
// `--ssh` adds causes and remedies before the last line. Threshold violations, such as a backlog of requests, get paragraphs of
// their own.
import { listUnknownSettings } from "../../../readers/records/compare-settings.ts";
import { describeNotCompared } from "../../plan/changes/hidden-values.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { Palette } from "../../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { alignColumns } from "../../../compiler/text/columns.ts";
import { formatAge, formatAgo } from "../../backup/amounts.ts";
import { divergenceAdvice } from "./divergence-advice.ts";
import { diagnosisParagraphs, repairAdvice } from "./print-diagnoses.ts";
import { lastBackup } from "../../backup/listing.ts";
import { formatDay } from "../problems/certificate-problems.ts";
import { printThresholdViolations, printUnknownCounters } from "../counters/print-counters.ts";
import { isKnownCertificate } from "../probe/presented-certificates.ts";
import {
  isNonFailing,
  isHealthy,
  knownBackups,
  unsuppressedProblems,
  readThresholdViolation,
  runningVersion,
  type ClusterStatus,
  type ServiceStatus,
} from "../status.ts";
import { causalRank, printProblems } from "./print-problems.ts";
import { printUncheckedRestarts, printUnknownWrites, printUntestedConnections, printVerdict } from "./print-verdict.ts";
import { summarizeRole, summaryNotes, summarySentence } from "./summarize.ts";
import { defaultWidth, wrapRow, wrapTable } from "../../../support/wrap.ts";

export interface Layout {
  readonly width?: number;
  /** Text that follows the verdict, and ends with a blank line. */
  readonly details?: string;
}

export function printStatus(status: ClusterStatus, palette: Palette, layout: Layout = {}): string {
  const { width = defaultWidth, details = "" } = layout;
  const unsuppressed = unsuppressedProblems(status);
  const wrap = (text: string): string => wrapRow("", text, width).join("\n");
  const paragraphs = [
    printVerdict(status, palette, width),
    details + printRoles(status, palette, width),
    printProblems(
      unsuppressed.filter((each) => readThresholdViolation(each) === undefined),
      width,
    ),
    ...printThresholdViolations(status, "present", palette, width),
    ...(unsuppressed.length > 0 && areAllDisabled(status)
      ? [wrap(status.isStale === true ? updateFirst : applyFirst)]
      : explanations(status, palette, width)),
    ...(status.unfinished ?? []).map(({ message }) => wrap(escapeControls(message))),
    printUnknownWrites(status, width),
    printUntestedConnections(status, width),
    printUncheckedRestarts(status, width),
    printUnknownCounters(status, width),
    ...printThresholdViolations(status, "past", palette, width),
    ...diagnosisParagraphs(status.services, "past", palette, width),
    printSummary(status, palette, width),
  ];
  const notCompared = printNotCompared(status).replaceAll(/.+/g, wrap);
  return `${paragraphs.filter((each) => each !== "").join("\n\n")}\n${notCompared}`;
}

const applyFirst = "None of these services is enabled. If they are new, run `mesosc apply`.";

const updateFirst = "For advice on these problems, update this checkout, and run `mesosc status --ssh` again.";

/** Whether the hosts look as they do before the first rollout. Only their files can show that. */
function areAllDisabled({ source, services }: ClusterStatus): boolean {
  // The service is down, no file starts it (`next`), `mesosc stop` hasn't stopped it, and its host's files were collected.
  const isDisabled = ({ probe, next, stop, collectionFailure }: ServiceStatus): boolean =>
    probe.state === "down" && (next ?? stop ?? collectionFailure) === undefined;
  return source !== "probes" && services.length > 0 && services.every(isDisabled);
}

/** Why services have failed, and what to do. Without evidence, how to get it. */
function explanations(status: ClusterStatus, palette: Palette, width: number): readonly string[] {
  const wrap = (text: string): string => wrapRow("", text, width).join("\n");
  const failing = new Set(unsuppressedProblems(status).flatMap((each) => each.status ?? []));
  if (status.source !== "both") {
    const isAnyDown = [...failing].some((each) => isHealthy(each) === false && each.stop === undefined);
    return isAnyDown
      ? [wrap("To see why a service is unhealthy, or who has stopped it, run `mesosc status --ssh`.")]
      : [];
  }
  // An unhealthy service is omitted if comments allow all its problems. A healthy one stays: it may crash or log errors.
  const shown = status.services
    .filter((each) => failing.has(each) || isHealthy(each) === true)
    .toSorted((left, right) => causalRank(left) - causalRank(right));
  const roles = groupBy(shown, ({ service }) => service.member.role);
  const unreported = [...groupBy(status.unreported ?? [], ([, reason]) => reason)].map(([reason, same]) =>
    wrap(
      escapeControls(`Crashes and unfinished runs on ${joinNames(same.map(([node]) => node))} are unknown: ${reason}.`),
    ),
  );
  const advice = [...roles]
    .flatMap(([role, members]) => divergenceAdvice(role, status) ?? repairAdvice(members))
    .map(wrap);
  if (status.isStale !== true)
    return [...diagnosisParagraphs(shown, "present", palette, width), ...advice, ...unreported];
  // Advice that follows from an outdated cluster file can revert a colleague's change.
  const causes = shown.flatMap((each) =>
    each.diagnosis ? { ...each, diagnosis: { ...each.diagnosis, remedy: null } } : [],
  );
  return [
    ...diagnosisParagraphs(causes, "present", palette, width),
    ...(failing.size > 0 ? [wrap(updateFirst)] : []),
    ...unreported,
  ];
}

/** A line about the settings whose secrets are missing; empty if there are none. */
export function printNotCompared({ services }: ClusterStatus): string {
  const settings = services.flatMap(({ service: { desired, member } }) =>
    listUnknownSettings(desired, member.role.target).map((setting) => ({ service: desired.name, ...setting })),
  );
  return describeNotCompared(settings)
    .map((sentence) => `${sentence}\n`)
    .join("");
}

/** If the table is too wide, the details wrap, and each summary follows them on a line of its own. */
function printRoles(status: ClusterStatus, palette: Palette, width: number): string {
  const roles = [...groupBy(status.services, ({ service }) => service.member.role).values()];
  const rows = roles.map((members) => roleRow(members, status));
  const aligned = alignColumns(rows.map(({ names, details, summary }) => [...names, details, summary]));
  const stacked = rows.flatMap(({ names, details, summary }) =>
    [details, summary].filter(Boolean).map((text, index) => [...names.map((name) => (index === 0 ? name : "")), text]),
  );
  const lines = aligned.every((line) => line.length <= width) ? aligned : wrapTable(stacked, width);
  // Two kinds of summaries aren't colored as errors: `in sync …`, unless `; errors are being logged …` follows, and
  // `1 unknown, allowed`. `summarizeRole` in summarize.ts writes them.
  const faults = rows.map(({ summary }) => summary).filter((each) => !/^in sync[^;]*$|, allowed$/.test(each));
  const paint = (line: string): string => {
    const fault = faults.find((each) => line.endsWith(`  ${each}`));
    return fault === undefined ? line : line.slice(0, -fault.length) + palette.error(fault);
  };
  return lines.map(paint).join("\n");
}

interface RoleRow {
  /** The nodes, the service and its version. */
  readonly names: readonly string[];
  readonly details: string;
  readonly summary: string;
}

function roleRow(members: readonly ServiceStatus[], status: ClusterStatus): RoleRow {
  const services = [...new Set(members.map(({ service }) => service.desired.name))].join(", ");
  const role = members[0]?.service.member.role;
  const isShared =
    role?.kind === "framework" && status.cluster.roles.some((each) => each !== role && each.target === role.target);
  const versions = members.map(runningVersion).filter((version) => version !== undefined);
  return {
    names: [
      joinNames(members.map(({ service }) => service.node.name)),
      isShared && role.name !== services ? `${services} (${role.name})` : services,
      [...new Set(versions)].sort().join(", ") || "-",
    ],
    details: [summaryOf(members, status), shortestUptime(members), newestBackup(members), earliestExpiry(members)]
      .filter((part) => part !== "")
      .join(", "),
    summary: summarizeRole(members, status),
  };
}

/** The leader, or the number of registered agents. */
function summaryOf(members: readonly ServiceStatus[], { agents, source }: ClusterStatus): string {
  const leaders = members.filter(({ probe }) => probe.leads).map(({ service }) => service.node.name);
  if (leaders.length > 0) return members.length === 1 ? "leader" : `leader ${leaders.join(", ")}`;
  if (source === "files" || members[0]?.service.member.role.kind !== "agents") return "";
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

function printSummary(status: ClusterStatus, palette: Palette, width: number): string {
  const unsuppressed = unsuppressedProblems(status);
  const allowed = status.problems.length - unsuppressed.length;
  const notes = summaryNotes(status);
  const clauses = [
    summarySentence(status),
    ...notes,
    ...(allowed > 0 ? [pluralize(allowed, "allowed difference")] : []),
  ];
  const paint = !unsuppressed.every(isNonFailing) ? palette.error : notes.length > 0 ? palette.warning : palette.strong;
  return wrapRow("", clauses.join("; "), width).map(paint).join("\n");
}
