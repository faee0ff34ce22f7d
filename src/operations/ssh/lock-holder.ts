// Checks whether the run that holds a lock is a process on this controller, as the executor's facts/lock.py does before a takeover.
import { createHash } from "node:crypto";
import { readFileSync, readlinkSync } from "node:fs";
import type { HolderState, HostReport } from "../status/events/host-report.ts";

/** A host with a lock reports `locked TIME HOLDER AGE`. */
export function withHolderState(report: HostReport): HostReport {
  const [, holder] = report.after("locked")[0]?.split(" ") ?? [];
  return holder === undefined ? report : { ...report, holderState: stateOfHolder(holder) };
}

/** `holder` is `USER@HOST:PID/SPACE/TOKEN`. Two runs have the same `SPACE` if they share a process ID namespace. */
function stateOfHolder(holder: string): HolderState {
  const [, pid, space] = /:(\d+)\/(\w+)\/\w+$/.exec(holder) ?? [];
  if (pid === undefined || space !== processSpace()) return "unknown";
  try {
    // In a container, an exited process often remains as a zombie.
    return /\) Z [^)]*$/.test(readFileSync(`/proc/${pid}/stat`, "utf8")) ? "exited" : "running";
  } catch {
    return isHidden(Number(pid)) ? "running" : "exited";
  }
}

function processSpace(): string | undefined {
  try {
    const identity = readFileSync("/proc/sys/kernel/random/boot_id", "ascii") + readlinkSync("/proc/self/ns/pid");
    return createHash("sha256").update(identity).digest("hex").slice(0, 12);
  } catch {
    return undefined;
  }
}

/** With `hidepid`, /proc omits the processes of other users. The signal 0 only tests whether a process exists. */
function isHidden(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}
