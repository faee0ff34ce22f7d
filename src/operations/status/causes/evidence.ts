// Gathers the evidence for one service's diagnosis from its probe, its peers and its host's report.
import type { Observations } from "../../logs/known-messages.ts";
import { chooseApplyCommand } from "./apply-command.ts";
import { exitsOf, isOutOfMemory, type Announcements, type Exit } from "../events/exits.ts";
import type { HostReport } from "../events/host-report.ts";
import { findRecentError, type LogContext, type RecentError } from "../events/recent-errors.ts";
import { isHealthy, type Diagnosis, type RunEnd, type ServiceStatus } from "../status.ts";
import { maskPasswords } from "../../../support/plain-passwords.ts";

/** The init system records a start before the process exists. A start that is at most this old isn't the end of a run. */
const launchSeconds = 120;

/** A cause and its remedy, with the other fields of the diagnosis that depend on the cause. */
export type Explanation = Pick<Diagnosis, "cause" | "remedy"> &
  Partial<Pick<Diagnosis, "error" | "hasLostData" | "ended" | "isPast">>;

/** Returns the lines that the host reports about the service. `diagnose` in src/runtime/host/rollout/diagnose.sh lists the keywords. */
type Facts = (keyword: string) => readonly string[];

/** What the rest of the cluster shows about a service. */
export interface Surroundings {
  /** The other members of its role. */
  readonly peers: readonly ServiceStatus[];
  readonly isUnregistered: boolean;
  readonly observed: Observations;
}

export interface Evidence {
  readonly status: ServiceStatus;
  readonly peers: readonly ServiceStatus[];
  readonly facts: Facts;
  readonly logContext: LogContext;
  /** Oldest first. */
  readonly exits: readonly Exit[];
  /** The most significant recent warning or error of the running process, even if it is no longer logged. */
  readonly logged: Diagnosis["logged"];
  /** The warning or error that the running process is still logging. */
  readonly ongoingError: RecentError | undefined;
  /** The command that corrects drift in this situation. */
  readonly apply: string;
}

export function gatherEvidence(
  status: ServiceStatus,
  surroundings: Surroundings,
  report: HostReport,
  announced: Announcements,
): Evidence {
  const { peers } = surroundings;
  const facts: Facts = (keyword) =>
    report.after("report", status.service.desired.name, keyword).map((line) => maskPasswords(line));
  const logContext = describeSituation(status, surroundings, facts);
  const exits = exitsOf(status, report, announced).filter(({ end }) => !isLaunching(end));
  const recent = status.probe.state === "down" ? undefined : findRecentError(status, report, announced, logContext);
  const ongoingError = recent?.logged.isPast === false ? recent : undefined;
  const apply = chooseApplyCommand(status, [status, ...peers]);
  return { status, peers, facts, logContext, exits, logged: recent?.logged, ongoingError, apply };
}

function describeSituation(
  status: ServiceStatus,
  { peers, isUnregistered, observed }: Surroundings,
  facts: Facts,
): LogContext {
  const [uptimeSeconds = null] = facts("uptime").map(Number);
  const hasHealthCheck = status.service.endpoint !== undefined;
  const failing = peers.filter((peer) => isHealthy(peer) !== true);
  return {
    isWorking: hasHealthCheck ? isHealthy(status) === true : status.probe.state !== "down",
    isUnregistered,
    hasFailingPeer: failing.length > 0,
    leadsFailedPeers: status.probe.leads && failing.length > 0 && failing.every(hasKnownFailure),
    hasStrugglingPeer: peers.some(isStruggling),
    uptimeSeconds,
    observed,
  };
}

/** Whether a peer runs without being healthy, and its own host doesn't show why. */
function isStruggling({ probe, diagnosis }: ServiceStatus): boolean {
  return probe.state !== "down" && diagnosis?.cause === "unknown" && diagnosis.ended === null;
}

/** A host that is down sends no report. */
function hasKnownFailure({ probe, diagnosis }: ServiceStatus): boolean {
  return diagnosis === undefined ? probe.state === "down" : (diagnosis.cause ?? "unknown") !== "unknown";
}

function isLaunching({ kind, ageSeconds }: RunEnd): boolean {
  return kind === "started" && (ageSeconds ?? 0) <= launchSeconds;
}

/** Whether the process exited or was killed, as opposed to a requested stop, or a run whose end wasn't recorded. */
export function hasExited({ kind }: RunEnd): boolean {
  return kind !== "started" && kind !== "stopped";
}

const javaWarning = /(?:^|[ [])WARN[ \]]/;
/** `W0131 …`, or `W20240131 …` with the year. */
const glogWarning = /^W\d{4,8} /;

/** An OutOfMemoryError counts as an error at any log level. */
export function isWarning(line: string): boolean {
  return (javaWarning.test(line) || glogWarning.test(line)) && !isOutOfMemory(line);
}

export function splitFirstWord(line = ""): readonly [first: string, rest: string] {
  const [first = "", ...rest] = line.split(" ");
  return [first, rest.join(" ")];
}
