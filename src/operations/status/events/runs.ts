// The runs that the hosts have recorded, and what they have left unfinished. The executor's history_entry.py writes the lines.
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { groupBy } from "../../../support/group-by.ts";
import { formatInstant } from "../../../support/instant.ts";
import { isObject, parseJson } from "../../../support/json.ts";
import { formatAgo } from "../../backup/amounts.ts";
import type { HolderState, HostReport } from "./host-report.ts";
import type { HistoryEntry, Unfinished } from "../status.ts";

/** As in the executor: after these times, a lock has expired, and a restart isn't resumed. */
const [leaseSeconds, resumeSeconds] = [600, 6 * 24 * 3600];

type Reports = ReadonlyMap<string, HostReport>;

/** Oldest first. Only some hosts may have recorded the end of a run. */
export function historyIn(reports: Reports, cluster: string): readonly HistoryEntry[] {
  const lines = new Set(reports.values().flatMap((report) => report.after("history")));
  const runs = new Map<string, HistoryEntry>();
  for (const line of lines) {
    const [, owner, maintenance, id = "", result = "", json = ""] =
      /^1 (\S+?)(?:-[0-9a-f]{8})?(\.maintenance)? (\S+) (\w+) (.*)$/.exec(line) ?? [];
    const fields = parseJson(json);
    if (owner !== cluster || !isObject(fields) || (result === "started" && runs.has(id))) continue;
    const text = (name: string): string => (typeof fields[name] === "string" ? fields[name] : "");
    const run = {
      time: formatInstant(1000 * (Number(fields["time"]) || 0)),
      by: text("by"),
      commit: text("commit") || null,
      isMaintenance: maintenance !== undefined,
      result,
      changes: text("changes").split("\t").filter(Boolean),
      steps: text("steps"),
    };
    const ended = Number(fields["ended"]) || undefined;
    const services = fields["services"] === undefined ? undefined : text("services").split(" ");
    // 0.11 and earlier record no command for a restore, but only a restore retains deployments.
    const command = text("command") || (text("retains") && "restore");
    runs.set(id, { run, command, remaining: text("remaining"), ended, services });
  }
  return [...runs.values()].toSorted((left, right) => left.run.time.localeCompare(right.run.time));
}

/** A period in which mesosc has restarted or stopped services, in seconds since 1970. */
export interface Disruption {
  readonly from: number;
  /** The end of the run itself, or of the start that has ended a stop. */
  readonly ended: number;
  /** The end of its consequences. */
  readonly until: number;
  /** Undefined if they are unknown. */
  readonly services: readonly string[] | undefined;
}

/** Chronos can exit 30 s after ZooKeeper has restarted, and Marathon 75 s after the masters have stopped. */
const aftermathSeconds = 90;

/** A run that is alive renews its lock on some host within this time, unless it waits for a command or a slow reboot. */
const idleSeconds = 120;

/**
 * A stop lasts until the next start of one of its services. A run without a recorded end lasts until the next run begins, until its
 * locks are no longer renewed, or until they would have expired.
 */
export function disruptionsIn(reports: Reports, history: readonly HistoryEntry[]): readonly Disruption[] {
  const startOf = ({ run }: HistoryEntry): number => Date.parse(run.time) / 1000;
  const renewals = locksIn(reports).map(({ renewed }) => renewed);
  const isBusy = reports.values().some((report) => report.after("busy").length > 0);
  const idleSince = isBusy || renewals.length === 0 ? Infinity : Math.max(...renewals) + idleSeconds;
  const endOf = (entry: HistoryEntry): number => {
    const next = history[history.indexOf(entry) + 1];
    return entry.ended ?? Math.min(next === undefined ? idleSince : startOf(next), startOf(entry) + leaseSeconds);
  };
  return history.map((entry, index) => {
    const { command, run, services } = entry;
    const period = { from: startOf(entry), ended: endOf(entry), services };
    if (command !== "stop" || run.result !== "finished" || services === undefined)
      return { ...period, until: period.ended + aftermathSeconds };
    const start = history
      .slice(index)
      .find((later) => later.command === "start" && (later.services?.some((name) => services.includes(name)) ?? true));
    if (start === undefined) return { ...period, until: Infinity };
    return { ...period, ended: endOf(start), until: endOf(start) + aftermathSeconds };
  });
}

interface Lock {
  readonly node: string;
  /** `USER@HOST:PID` */
  readonly holder: string;
  readonly holderState: HolderState;
  /** The seconds since its holder was last active on that host. */
  readonly age: number;
  /** The time of that activity, in seconds since 1970. */
  readonly renewed: number;
}

function locksIn(reports: Reports): readonly Lock[] {
  return [...reports].flatMap(([node, report]) =>
    report.after("locked").map((line) => {
      const [, holder = "", age] = line.split(" ");
      return {
        node,
        holder: holder.replace(/\/.*/, ""),
        holderState: report.holderState ?? "unknown",
        age: Number(age),
        renewed: report.now - (Number(age) || 0),
      };
    }),
  );
}

const lockAdvice: Readonly<Record<HolderState, string>> = {
  running: "That run is still in progress on this machine.",
  exited: "That run has exited, so the next run on this machine takes the lock over.",
  unknown: "If that run was killed, start the next one on the same machine, or add `--set unlock=true` to it.",
};

export function unfinishedIn(reports: Reports, history: readonly HistoryEntry[], now: number): readonly Unfinished[] {
  const commands = [...reports].flatMap(([node, report]) =>
    report.after("busy").map((line): Unfinished => ({ kind: "command", message: `On ${node}, ${line}` })),
  );
  const locks = locksIn(reports);
  const held = [...groupBy(locks, ({ holder }) => holder)].map(([holder, heldLocks]): Unfinished => {
    const age = Math.min(...heldLocks.map((each) => each.age));
    const advice = age > leaseSeconds ? "The next run takes it over." : lockAdvice[heldLocks[0].holderState];
    const nodes = joinNames(heldLocks.map(({ node }) => node));
    return {
      kind: "lock",
      message: `${holder} holds the lock on ${nodes}, and was last active ${formatAgo(age)}. ${advice}`,
    };
  });
  const mayBeRunning = locks.some(({ holderState }) => holderState !== "exited");
  const open = [false, true].flatMap((isMaintenance): readonly Unfinished[] => {
    // A stop or a start leaves nothing to resume: the services show its result. It doesn't end an unfinished restart either.
    const resumable = history.filter(({ command }) => command !== "stop" && command !== "start");
    const last = resumable.findLast(({ run }) => run.isMaintenance === isMaintenance && run.result !== "undone");
    if (last === undefined || last.run.result === "finished") return [];
    if (isMaintenance && now - Date.parse(last.run.time) > 1000 * resumeSeconds) return [];
    return [{ kind: "run", message: describeOpenRun(last, mayBeRunning) }];
  });
  return [...held, ...commands, ...open];
}

function describeOpenRun({ run, command, remaining }: HistoryEntry, mayBeRunning: boolean): string {
  const state = run.result !== "started" ? `has ${run.result}` : mayBeRunning ? "hasn't ended" : "was interrupted";
  const name = command || (run.isMaintenance ? "maintenance" : "rollout");
  const title = `The ${name} of ${formatTime(run.time)} by ${run.by} ${state}`;
  // The steps of a maintenance identify its command. Those of a rollout are mostly finished, and `--history` has them.
  if (run.isMaintenance) return `${title} (${run.steps}). The same command resumes it.`;
  if (command === "restore") return `${title}. \`mesosc restore\` shows how to continue.`;
  if (remaining === "") return `${title}. \`mesosc apply\` shows what is left.`;
  return `${title}. Still to do: ${remaining}. To continue, run \`mesosc apply\`.`;
}

/** `2026-12-21 14:05 UTC` */
export function formatTime(instant: string): string {
  return `${instant.slice(0, 16).replace("T", " ")} UTC`;
}
