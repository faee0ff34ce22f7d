// Explains a failure by the errors in the service's log, and by the way that its process ended.
//
// The errors are looked up in the daemon's catalog of known messages, which has a cause and a remedy for each. For an exit
// without any error, the result is `{ error: null, cause: "unknown", remedy: "Read its log" }`.
import type { Member } from "../../../compiler/model/cluster.ts";
import { healthOf } from "../../../compiler/model/health.ts";
import { firstKnownMessage, messagesIn, remedyIn, type KnownMessage } from "../../logs/known-messages.ts";
import { isOutOfMemory, type Exit } from "../events/exits.ts";
import type { RecentError } from "../events/recent-errors.ts";
import { isStillRelevant } from "../events/ongoing-errors.ts";
import type { RunEnd, ServiceStatus } from "../status.ts";
import { isWarning, type Evidence, type Explanation } from "./evidence.ts";

/** For a running, unhealthy process: tries its ongoing error, and then its first errors. Undefined if the catalog has neither. */
export function explainByCurrentLog(evidence: Evidence): Explanation | undefined {
  return explainMessage(evidence.ongoingError?.known) ?? explainErrors(listRunErrors(evidence), evidence);
}

/** The last resort, so it always returns an explanation, even without an `exit`. The cause may be `unknown`. */
export function explainExit(evidence: Evidence, exit: Exit | undefined): Explanation {
  const { status, ongoingError } = evidence;
  const ended = exit?.end ?? null;
  const errors = listErrorsBefore(exit, listRunErrors(evidence));
  const isRunning = ended === null && status.probe.state !== "down";
  return (
    explainStopOrOomKill(ended, status) ??
    // The message with which a daemon exits on purpose, such as a master's "Lost leadership... committing suicide!".
    explainMessage(exit?.byDesign) ??
    explainErrors(errors, evidence, exit?.status) ??
    explainUnknownCause(ended, isRunning ? listCurrentErrors(ongoingError, errors) : errors, status)
  );
}

/** The first errors of the latest run. Warnings don't count, and neither do errors that the process has long survived. */
function listRunErrors({ status, facts, logContext }: Evidence): readonly string[] {
  const isDown = status.probe.state === "down";
  return facts("error").filter((line) => !isWarning(line) && (isDown || isStillRelevant(line, logContext)));
}

/** SIGKILL is unrelated to the log, except that Java sends it to itself when it runs out of memory. */
function listErrorsBefore(exit: Exit | undefined, runErrors: readonly string[]): readonly string[] {
  const logged = [...(exit?.errors ?? []), ...runErrors];
  return logged.filter((line) => (exit?.signal === "KILL" ? isOutOfMemory(line) : !isWarning(line)));
}

/** Such as `java.io.IOException: …`, which follows a log entry, and has no level of its own. */
const exceptionLine = /^[\w.$]+Exception\b/;

/**
 * The errors to quote for a running service: its ongoing error, if any. Otherwise, its warnings are routine or past, so the
 * exceptions that follow them are omitted too.
 */
function listCurrentErrors(ongoingError: RecentError | undefined, errors: readonly string[]): readonly string[] {
  return ongoingError === undefined ? errors.filter((line) => !exceptionLine.test(line)) : [ongoingError.logged.line];
}

function explainStopOrOomKill(ended: RunEnd | null, { service }: ServiceStatus): Explanation | undefined {
  if (ended?.kind === "stopped") return { cause: "it was stopped on its host, without `mesosc stop`", remedy: null };
  if (ended?.kind !== "oom") return undefined;
  const heap = service.member.role.target.java.length === 0 ? "" : ", or lower `jvm { heap }`";
  return {
    cause: "the host, or the service's control group, ran out of memory",
    remedy: `Add memory, raise its \`MemoryMax\` if it has one${heap}`,
  };
}

/** Looks the errors up in the daemon's catalog of known messages. */
function explainErrors(
  errors: readonly string[],
  { status: { service, probe }, logContext: { observed } }: Evidence,
  exitStatus?: number,
): Explanation | undefined {
  const { target } = service.member.role;
  const mayBeCausedByProbe = (line: string): boolean =>
    messagesIn([line], target).some(({ alsoAfter }) => alsoAfter === "probe");
  const relevant = errors.filter((line) => !mayBeCausedByProbe(line));
  const knownMessage = firstKnownMessage(relevant, target, {
    version: service.member.version,
    status: exitStatus,
    observed,
  });
  // A message has a `recovery` if its repair may require deleting or replacing data.
  const isAboutDamage = knownMessage?.facts.recovery !== undefined;
  // While a service is down, its host searches the log for corruption since the data directory last changed. If that had found
  // any, diagnosis.ts would have reported it without calling this file. So the data was replaced after this message.
  const isRepaired = probe.state === "down" && isAboutDamage && showsCorruption(errors, service.member);
  return isRepaired ? undefined : explainMessage(knownMessage);
}

function showsCorruption(errors: readonly string[], member: Member): boolean {
  const pattern = healthOf(member)?.log_corruption;
  return pattern !== undefined && errors.some((line) => new RegExp(pattern).test(line));
}

function explainMessage(knownMessage: KnownMessage | undefined): Explanation | undefined {
  return (
    knownMessage && {
      error: knownMessage.line,
      cause: knownMessage.facts.cause,
      remedy: remedyIn(knownMessage.facts) ?? null,
    }
  );
}

function explainUnknownCause(
  ended: RunEnd | null,
  [error]: readonly string[],
  { probe, service, hasUnloadedFiles }: ServiceStatus,
): Explanation {
  // `closed` means that the service runs, but rejects the health check. That is a separate problem, with its own remedy.
  if (ended === null && probe.state === "closed") return { cause: null, remedy: null };
  const sentences = ["Read its log"];
  if (ended?.kind === "signal") sentences.push("`dmesg` shows whether the kernel has killed it");
  if (probe.state === "starting") sentences.push("It may be waiting for other services, so repair those first");
  else if (ended === null && probe.state !== "down") {
    // The health check follows from the cluster file and the host's files, so it may not suit the running process.
    const mayBeMisjudged = service.deployed !== undefined || hasUnloadedFiles === true;
    sentences.push(
      mayBeMisjudged
        ? "It may be healthy, because it runs with settings that differ from the cluster file: check your checkout first"
        : `If it hangs, run \`mesosc restart ${service.desired.name} ${service.node.name}\``,
    );
  }
  return { error: error ?? null, cause: "unknown", remedy: sentences.join(". ") };
}
