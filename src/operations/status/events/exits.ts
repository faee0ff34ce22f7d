// Reads how the last processes of a service have ended, and distinguishes crashes from expected exits.
//
// Mesos and its frameworks exit by design after an election, or in an outage of ZooKeeper or the masters. The daemon's catalog of
// log messages marks those exits with `exitsAfter`, which is "election" or "outage".
import { maskPasswords } from "../../../support/plain-passwords.ts";
import { exitByDesign, type KnownMessage } from "../../logs/known-messages.ts";
import type { HostReport } from "./host-report.ts";
import type { Disruption } from "./runs.ts";
import type { RunEnd, ServiceStatus } from "../status.ts";

/** This many exits within that time are a crash loop, even if each one is by design. A rolling restart causes up to three. */
const [loopExits, loopWindowSeconds] = [4, 3600];

/** Linux's signals from 1 on. The controller's own system may number them differently. */
const signalNames =
  `HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG
  XCPU XFSZ VTALRM PROF WINCH IO PWR SYS`.split(/\s+/);

/** The end of a process, with its evidence. */
export interface Exit {
  readonly end: RunEnd;
  readonly status: number | undefined;
  /** The signal that has killed the process, such as `KILL`. Undefined for a stop, and for the kernel's OOM killer. */
  readonly signal: string | undefined;
  /** The first errors that the process logged. */
  readonly errors: readonly string[];
  /** Set if the daemon has exited by design, which can still be part of a crash loop. */
  readonly byDesign: KnownMessage | undefined;
}

/** What is needed to recognize the exits and errors that mesosc itself has caused. */
export interface Announcements {
  /** The periods in which a command such as `mesosc apply` has restarted or stopped services. */
  readonly disruptions: readonly Disruption[];
  /** The services that Mesos and its frameworks depend on, such as `zookeeper` and `mesos-master`. */
  readonly foundations: readonly string[];
}

export const isOutOfMemory = (line: string): boolean => line.includes("OutOfMemoryError");

/**
 * Oldest first. `end.isCrash` is false for a stop, for the status 0, and for these expected exits:
 *
 * - an exit by design while mesosc disrupts ZooKeeper or the masters, because that causes both elections and outages;
 * - any other exit by design after an election, unless it is part of a crash loop;
 * - SIGKILL while mesosc restarts or stops this service, under an init system other than systemd.
 */
export function exitsOf(status: ServiceStatus, report: HostReport, announced: Announcements): readonly Exit[] {
  const { desired } = status.service;
  const lines = report.after("report", desired.name, "ended");
  const exits = lines.map((line, index) => exitOf(line, lines.length - index, status, report));
  const isDuringDisruptionOf = (affected: readonly string[], { end }: Exit): boolean => {
    const time = report.now - (end.ageSeconds ?? Number.NaN);
    const ongoing = announced.disruptions.filter(({ from, until }) => from <= time && time <= until);
    // mesosc 0.7 and earlier didn't record `services`, so any service may have been affected.
    return ongoing.some(({ services }) => services?.some((name) => affected.includes(name)) ?? true);
  };
  const notCausedByMesosc = exits.filter((exit) => exit.byDesign && !isDuringDisruptionOf(announced.foundations, exit));
  const isExpected = (exit: Exit): boolean => {
    // Only systemd records that it has killed a service that didn't stop in time.
    if (exit.byDesign === undefined)
      return desired.init !== "systemd" && isPlainKill(exit) && isDuringDisruptionOf([desired.name], exit);
    if (!notCausedByMesosc.includes(exit)) return true;
    return exit.byDesign.facts.exitsAfter === "election" && !isInLoop(exit, notCausedByMesosc);
  };
  return exits.map((exit) => (isExpected(exit) ? { ...exit, end: { ...exit.end, isCrash: false } } : exit));
}

function isPlainKill({ signal, errors }: Exit): boolean {
  return signal === "KILL" && !errors.some(isOutOfMemory);
}

function isInLoop(exit: Exit, exits: readonly Exit[]): boolean {
  const ageOf = ({ end }: Exit): number => end.ageSeconds ?? 0;
  return exits.some((first) => {
    const series = exits.filter(
      (each) => ageOf(each) <= ageOf(first) && ageOf(each) > ageOf(first) - loopWindowSeconds,
    );
    return series.length >= loopExits && series.includes(exit);
  });
}

/**
 * `line` is a time in seconds since 1970 (0 if unknown) and an event: `1799999880 status 1`, `… signal 9`, `… signal KILL`,
 * `… oom`, `… stopped` or `… started`. `number` is 1 for the latest line, and selects the log lines of that process in the
 * report. See `list_ends` and `report_runs` in diagnose.sh.
 */
function exitOf(line: string, number: number, { service }: ServiceStatus, report: HostReport): Exit {
  const logged = (keyword: string): readonly string[] =>
    report.after("report", service.desired.name, keyword, String(number)).map((each) => maskPasswords(each));
  const [time, reported = "", word = "", note] = line.split(" ");
  const value = (reported === "signal" ? signalNames[Number(word) - 1] : undefined) ?? word;
  // systemd ends a start that has timed out with SIGTERM too, but that is no stop.
  const kind = note === "overdue" ? reported : kindOf(reported, value, Number(time), report);
  const descriptions: Readonly<Record<string, string>> = {
    oom: "killed by the kernel's OOM killer",
    signal: `killed by SIG${value}`,
    status: `exited with status ${value}`,
    stopped: "stopped",
  };
  const how = descriptions[kind] ?? "started, and nothing has recorded its end";
  const ageSeconds = Number(time) > 0 ? report.now - Number(time) : null;
  const status = kind === "status" ? Number(value) : undefined;
  const signal = kind === "signal" ? value : undefined;
  const isCrash = kind !== "started" && kind !== "stopped" && status !== 0;
  const errors = logged("crash-error");
  const { role, version } = service.member;
  const byDesign =
    isCrash && kind !== "oom" && !errors.some(isOutOfMemory)
      ? exitByDesign([...logged("last-line"), ...errors], role.target, { version, status })
      : undefined;
  return { end: { kind, how, ageSeconds, isCrash }, status, signal, errors, byDesign };
}

function kindOf(reported: string, value: string, time: number, report: HostReport): string {
  // A stop ends Mesos with SIGTERM. Java then exits with 143, and Compose with 130, which a shell reports as SIGINT.
  if (["TERM", "INT", "143", "130"].includes(value)) return "stopped";
  // Only systemd with cgroups v2 names the OOM killer itself.
  const isOom = value === "KILL" && report.after("oom").some((each) => Math.abs(Number(each) - time) < 5);
  return isOom ? "oom" : reported;
}
