// Groups the warnings and errors that a service has logged in the last five minutes, and looks the largest groups up.
//
// If a healthy server has logged "Too many connections from … - max is 60" 19 times in the last minute, `findRecentError` returns
// that line, its count, and a cause that names `maxClientCnxns`. The cause comes from the daemon's catalog of messages
// (src/compiler/catalog/message.ts).
import { groupBy } from "../../../support/group-by.ts";
import { maskPasswords } from "../../../support/plain-passwords.ts";
import {
  firstKnownMessage,
  messagesIn,
  remedyIn,
  type KnownMessage,
  type Observations,
} from "../../logs/known-messages.ts";
import { entriesIn, kindOfEntry, type LogEntry } from "../../logs/log-entries.ts";
import type { Announcements } from "./exits.ts";
import type { HostReport } from "./host-report.ts";
import { isStillLogged, type CurrentRun } from "./ongoing-errors.ts";
import type { LoggedError, ServiceStatus } from "../status.ts";

/** `report_recent` in diagnose.sh reads the same period. */
const recentSeconds = 300;
/** A daemon warns once of many things when it starts. */
const startupSeconds = 60;
/** This many entries are no accident. */
const minRepetitions = 3;
/** More than elections and the probes of mesosc cause. */
const frequentRepetitions = 12;
const maxGroups = 30;

export interface RecentError {
  readonly logged: LoggedError;
  /** Undefined if the catalog doesn't have the message. */
  readonly known: KnownMessage | undefined;
}

export interface LogContext extends CurrentRun {
  readonly hasFailingPeer: boolean;
  /** Whether a peer runs without being healthy, and its own host doesn't show why. */
  readonly hasStrugglingPeer: boolean;
  /** Whether the service is the leader, and the failure of each unhealthy peer has a known cause. */
  readonly leadsFailedPeers: boolean;
  readonly observed: Observations;
}

interface EntryGroup {
  /** Oldest first. */
  readonly entries: readonly [LogEntry, ...LogEntry[]];
  readonly last: LogEntry;
  readonly known: KnownMessage | undefined;
  /** Whether a healthy cluster logs the message too. The exception below it can still show a cause, which is then `known`. */
  readonly isRoutine: boolean;
  /** Whether a probe or an election may have caused it. */
  readonly mayBeSideEffect: boolean;
  /** With fewer entries, a probe or an election explains it. */
  readonly minEntries: number;
  readonly isPast: boolean;
}

/** The group that most likely shows a cause. */
export function findRecentError(
  { service: { member, desired } }: ServiceStatus,
  report: HostReport,
  { disruptions }: Announcements,
  logContext: LogContext,
): RecentError | undefined {
  const reportLines = (keyword: string): readonly string[] => report.after("report", desired.name, keyword);
  const started = report.now - (logContext.uptimeSeconds ?? Infinity);
  // A healthy service's errors during a rollout or a restart by mesosc don't count: restarts make the other services log errors.
  const isAnnounced = ({ time }: LogEntry): boolean =>
    disruptions.some(({ from, ended }) => from <= time && time <= ended);
  // `recent` has the log lines. `written` is the time of the log's last write, from which their time zone is inferred.
  const entries = entriesIn(reportLines("recent"), Number(reportLines("written")[0]))
    .filter(({ time }) => time >= Math.max(started - 1, report.now - recentSeconds))
    .filter((entry) => !logContext.isWorking || !isAnnounced(entry));
  const groups = [...groupBy(entries, kindOfEntry).values()]
    .toSorted((left, right) => right.length - left.length)
    .slice(0, maxGroups)
    .map((sameKind): EntryGroup => {
      const last = sameKind.at(-1) ?? sameKind[0];
      const known = firstKnownMessage(last.lines, member.role.target, {
        version: member.version,
        observed: logContext.observed,
      });
      const messages = messagesIn(last.lines, member.role.target);
      const isRoutine = messages.some(({ inconclusive }) => inconclusive);
      const followsProbes = messages.some(({ alsoAfter }) => alsoAfter === "probe");
      const followsElections = messages.some(({ alsoAfter }) => alsoAfter === "election");
      // An election that has left the service unhealthy wasn't a normal one, so fewer of its messages suffice.
      const mayBeSideEffect = followsProbes || (followsElections && logContext.isWorking);
      let minEntries = 1;
      if (mayBeSideEffect) minEntries = frequentRepetitions;
      else if (followsElections) minEntries = minRepetitions;
      const isPast = !isStillLogged(sameKind, report.now, logContext);
      return { entries: sameKind, last, known, isRoutine, mayBeSideEffect, minEntries, isPast };
    })
    .filter((group) => group.entries.length >= group.minEntries)
    .filter((group) => group.known !== undefined || !group.isRoutine)
    .filter((group) => !logContext.isWorking || affectsHealthyService(group, started, logContext));
  const [top] = groups.toSorted((left, right) => rankOf(right) - rankOf(left));
  return top && { known: top.known, logged: describeGroup(top, report.now) };
}

/** Whether a group is worth reporting although the service is healthy. `started` is the time at which its process started. */
function affectsHealthyService(
  { entries, last, known, isRoutine }: EntryGroup,
  started: number,
  logContext: LogContext,
): boolean {
  const isRepeated = entries.length >= minRepetitions;
  // Mesos warns of everyday events, such as a declined offer that has expired.
  if (known === undefined) return isRepeated && (last.isError || !last.isGlog) && last.time > started + startupSeconds;
  // A vague message, such as a failed connection, is probably just the consequence of the peer's failure.
  if (known.facts.general === true && logContext.hasFailingPeer) return false;
  // A leader logs the same timeout for a follower with a slow disk, and for one that has crashed or is cut off.
  if (logContext.leadsFailedPeers && known.facts.codes?.includes("zk-timing") === true) return false;
  // One routine entry can explain a peer's failure: only the leader logs why it has dropped a follower that can't join.
  if (isRepeated || (isRoutine && logContext.hasStrugglingPeer)) return true;
  return !isRoutine && (last.isError || last.time > started + startupSeconds);
}

/** Ongoing errors come first, and then a specific cause. The sort is stable, so the count decides the rest. */
function rankOf({ known, mayBeSideEffect, isPast }: EntryGroup): number {
  // A server that rejects a connection for any reason also logs a failed handshake.
  const isVague = known?.facts.general === true || mayBeSideEffect;
  const precision = known === undefined ? 0 : isVague ? 1 : 2;
  return isPast ? precision : 3 + precision;
}

function describeGroup({ entries, last, known, isPast }: EntryGroup, now: number): LoggedError {
  // The catalog's match, or else the root cause.
  const exception = last.exceptions.find((line) => line === known?.line) ?? last.exceptions.at(-1);
  return {
    line: maskPasswords(last.message),
    exception: exception === undefined ? null : maskPasswords(exception),
    count: entries.length,
    minutes: Math.max(1, Math.ceil((now - entries[0].time) / 60)),
    ageSeconds: Math.max(0, now - last.time),
    cause: known?.facts.cause ?? "unknown",
    remedy: known === undefined || isPast ? null : (remedyIn(known.facts) ?? null),
    isPast,
  };
}
