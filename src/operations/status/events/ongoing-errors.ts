// Decides whether errors and crashes continue. Past ones explain no outage, get no remedy and don't affect the verdict.
import type { LogEntry } from "../../logs/log-entries.ts";
import { isOutOfMemory } from "./exits.ts";

/** A daemon that fails at something retries at least this often. */
const retrySeconds = 60;
/** A process that has run for this long after a crash has got past the start. */
const loopSeconds = 120;
/** The init system restarts a service within this time. An earlier crash doesn't belong to the current start. */
const restartSeconds = 300;

export interface CurrentRun {
  /** Whether the service passes its health check, as far as it has one. */
  readonly isWorking: boolean;
  /** Whether the masters lack a framework or an agent that passes its health check. */
  readonly isUnregistered: boolean;
  readonly uptimeSeconds: number | null;
}

/** `entries` are of one kind, and oldest first. `now` is the host's clock. */
export function isStillLogged(entries: readonly LogEntry[], now: number, run: CurrentRun): boolean {
  const ages = entries.map(({ time }) => now - time);
  if (Math.min(...ages) <= retrySeconds || isRecurring(ages)) return true;
  // These errors are logged once, and leave the process broken.
  const errors = entries.filter(({ isError }) => isError);
  if (run.isWorking) return run.isUnregistered && errors.length > 0;
  return errors.some(({ lines }) => lines.some(isOutOfMemory));
}

/** For an error of a running, unhealthy process that comes without its time. */
export function isStillRelevant(line: string, { uptimeSeconds }: CurrentRun): boolean {
  return (uptimeSeconds ?? 0) <= retrySeconds || isOutOfMemory(line);
}

/** Whether an unhealthy process is only the latest attempt to start after this exit. */
export function isCrashLoop(ageSeconds: number | null, { uptimeSeconds }: CurrentRun): boolean {
  return (uptimeSeconds ?? 0) < loopSeconds && (ageSeconds ?? 0) < restartSeconds;
}

/** Whether events of these ages, oldest first, have a rhythm by which the next one isn't overdue. */
export function isRecurring(ages: readonly number[]): boolean {
  const pauses = ages.slice(1).map((age, index) => (ages[index] ?? age) - age);
  // One long pause may only separate two incidents.
  const [, usualPause] = pauses.toSorted((left, right) => right - left);
  return usualPause !== undefined && Math.min(...ages) <= 2 * usualPause;
}
