// Determines why a service is unhealthy, has crashed or logs errors, from its host's report. This file ranks the kinds of
// evidence, and the files in causes/ interpret one kind each.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isOutOfMemory, type Announcements, type Exit } from "../events/exits.ts";
import type { HostReport } from "../events/host-report.ts";
import { isCrashLoop, isRecurring } from "../events/ongoing-errors.ts";
import type { Diagnosis, ServiceStatus } from "../status.ts";
import { gatherEvidence, hasExited, type Evidence, type Explanation, type Surroundings } from "./evidence.ts";
import { explainByHost } from "./host-faults.ts";
import { explainIsolation } from "./isolation.ts";
import { explainByCurrentLog, explainExit } from "./logged-errors.ts";

/** Older crashes of a healthy service aren't reported. */
export const recentHours = 24;

/**
 * For a server that is down, and whose host reports `report zookeeper ended TIME oom`, the result has `crashes: 1` and the
 * `cause` "the host, or the service's control group, ran out of memory". A healthy service without crashes has a null `cause`.
 *
 * `surroundings` has the statuses of the role's other members. `announced` has the periods in which mesosc itself has restarted
 * or stopped services, which makes some exits expected.
 */
export function diagnoseService(
  status: ServiceStatus,
  surroundings: Surroundings,
  report: HostReport,
  announced: Announcements,
): Diagnosis {
  const evidence = gatherEvidence(status, surroundings, report, announced);
  // `logContext` has the health and the uptime. `facts(KEYWORD)` returns the rest of each line `report SERVICE KEYWORD …`:
  // `log` is the command that shows the log, and `deployed` is the time of the last rollout that changed the service's files.
  const { logContext, facts, logged } = evidence;
  // `exits` also has requested stops, and starts without a recorded end. `hasExited` is false for both.
  const recentExits = evidence.exits.filter(({ end }) => hasExited(end) && (end.ageSeconds ?? 0) < recentHours * 3600);
  const crashes = recentExits.filter(({ end }) => end.isCrash);
  const exit = logContext.isWorking ? crashes.at(-1) : findFatalExit(evidence);
  const unexplained: Diagnosis = {
    uptimeSeconds: logContext.uptimeSeconds,
    crashes: crashes.length,
    expectedExits: recentExits.length - crashes.length,
    ended: exit?.end ?? null,
    log: facts("log")[0] ?? "",
    error: null,
    hasLostData: false,
    ...(logged && { logged }),
    cause: null,
    remedy: null,
    isPast: false,
  };
  if (isOutOfServiceOnPurpose(evidence, report)) return unexplained;
  const explanation = logContext.isWorking
    ? explainCrashes(evidence, crashes, report.now)
    : explainOutage(evidence, exit);
  return { ...unexplained, ...explanation };
}

/** The exit from which an unhealthy service hasn't recovered. */
function findFatalExit({ status, logContext, exits }: Evidence): Exit | undefined {
  const last = exits.at(-1);
  if (last === undefined || status.probe.state === "down") return last;
  // A process may be running. The exit then matters only if that process is just the next attempt to start.
  return hasExited(last.end) && isCrashLoop(last.end.ageSeconds, logContext) ? last : undefined;
}

/** Whether mesosc has stopped the service, has removed it, or has never started it. */
function isOutOfServiceOnPurpose({ status, facts, exits }: Evidence, report: HostReport): boolean {
  // `stop` is set by `mesosc stop`, and `paused` by a rollout or a restore.
  const wasStopped = status.stop !== undefined || facts("paused").length > 0;
  if (wasStopped) return true;
  // `next` describes the service's next start, so it is undefined if no file on the host starts the service.
  const startsAtBoot = status.next !== undefined;
  const isAbsent = status.probe.state === "down" && !startsAtBoot && facts("deployed").length === 0;
  // A rollout that removes a service leaves a marker, which the host reports as `fact ended SERVICE …`.
  const wasRemoved = report.after("fact", "ended", status.service.desired.name).length > 0;
  const hasNeverRun = exits.length === 0;
  return isAbsent && (wasRemoved || hasNeverRun);
}

/** Takes the most reliable evidence that names a cause. */
function explainOutage(evidence: Evidence, exit: Exit | undefined): Explanation {
  const { status, apply } = evidence;
  // 1. A server that can't join its peers logs many errors, and may exit, but neither is the cause.
  const isolation = explainIsolation(evidence);
  if (isolation !== undefined) return { ...isolation, ended: null };
  // 2. The state of the host is a fact, while a log only has symptoms.
  const onHost = explainByHost(evidence);
  if (onHost !== undefined) return onHost;
  // 3. The errors of a running process outweigh those of an earlier one, whose fault may have been repaired.
  const current = status.probe.state === "down" ? undefined : explainByCurrentLog(evidence);
  if (current !== undefined) return { ...withDriftRemedy(current, status, apply), ended: null };
  // 4. The last exit remains, or else the cause is unknown.
  return withDriftRemedy(explainExit(evidence, exit), status, apply);
}

/** Drift doesn't prove a cause, but the usual remedies assume the generated files, so correcting it comes first. */
function withDriftRemedy(explanation: Explanation, { drifted = [] }: ServiceStatus, apply: string): Explanation {
  const { cause, remedy } = explanation;
  if (drifted.length === 0 || cause === null) return explanation;
  const first = `Run \`${apply}\` to undo the changes to ${formatList(drifted)}`;
  return { ...explanation, remedy: remedy === null ? first : `${first}. If that doesn't help: ${remedy}` };
}

/** Explains the last crash of a service that is healthy again, with a remedy only if more are likely. `now` is the host's clock. */
function explainCrashes(evidence: Evidence, crashes: readonly Exit[], now: number): Explanation | undefined {
  const last = crashes.at(-1);
  if (last === undefined) return undefined;
  // A restart doesn't remove a cause outside the process: a signal, a lack of memory, or the failure of another service.
  const wasKilled = last.end.kind !== "status";
  const reactedToOtherService = last.byDesign !== undefined;
  const canRecur = wasKilled || last.errors.some(isOutOfMemory) || reactedToOtherService;
  // A rollout since the crash may have removed any cause.
  const secondsSinceRollout = now - Number(evidence.facts("deployed")[0]);
  const wasRedeployed = secondsSinceRollout < (last.end.ageSeconds ?? 0);
  const continues = canRecur && !wasRedeployed && isRecurring(crashes.flatMap(({ end }) => end.ageSeconds ?? []));
  const explanation = explainExit(evidence, last);
  return continues ? explanation : { ...explanation, remedy: null, isPast: true };
}
