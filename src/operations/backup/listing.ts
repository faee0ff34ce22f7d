// Reads the output of a backup script's `list` command: the schedule, its last run, and the archives of one service.
import { findEarlierMismatch } from "../compat/backup/digest-verdicts.ts";
import { backupJson, type BackupJson } from "./backup-json.ts";
import { metadataFrom } from "./metadata.ts";

/** Ages are measured with the host's clock, which also dated the archives. */
export interface BackupListing {
  readonly directory: string;
  readonly everySeconds: number;
  /** The time since the timer or the cron entry was installed. Undefined if there is none. */
  readonly scheduledSeconds: number | undefined;
  /** Undefined before the first scheduled backup. */
  readonly lastRun: LastRun | undefined;
  /** What a backup found wrong with the server's current data. */
  readonly corruption: string | undefined;
  /** Oldest first. Only their metadata was read, so they may have been damaged since their load check. */
  readonly backups: readonly BackupJson[];
  /** The archives without valid metadata. */
  readonly damaged: readonly string[];
}

export interface LastRun {
  readonly result: "ok" | "failed" | "running";
  /** The time since it began. */
  readonly ageSeconds: number;
  /** Why it failed, without a final period. */
  readonly error: string | undefined;
  /** Whether it failed because the server wasn't running or serving at the time. */
  readonly wasUnavailable: boolean;
}

/** Nothing is known about the service's backups. */
export interface UnknownListing {
  readonly unknown: string;
}

export type Block = ReadonlyMap<string, string>;

/** Names each archive as `NODE:PATH`. The caller must have checked that the script ran to its end. */
export function parseListing(node: string, output: string): BackupListing | UnknownListing {
  const blocks = output.trim().split(/\n\n+/).map(parseBlock);
  const error = blocks.find((block) => block.has("error") && !block.has("archive"))?.get("error");
  if (error !== undefined) return { unknown: withoutPeriod(error) };
  const [head = new Map<string, string>(), ...archives] = blocks;
  const [directory, now, everySeconds] = [head.get("to"), Date.parse(head.get("now") ?? ""), Number(head.get("every"))];
  if (head.get("format") !== "1" || directory === undefined || Number.isNaN(now + everySeconds))
    return { unknown: "this version of mesosc can't read the output of the backup script" };

  const backups: BackupJson[] = [];
  const damaged: string[] = [];
  for (const block of archives.filter((each) => each.has("archive"))) {
    const archive = `${node}:${directory}/${block.get("archive")}`;
    const [metadata, bytes] = [metadataFrom(block), Number(block.get("size"))];
    if ("problem" in metadata || !(bytes > 0)) damaged.push(archive);
    else backups.push(backupJson(archive, bytes, metadata, now));
  }
  return {
    directory,
    everySeconds,
    scheduledSeconds: secondsSince(head.get("scheduled_since"), now),
    lastRun: lastRunIn(head, now),
    corruption: findEarlierMismatch(head.get("corrupt")) === undefined ? head.get("corrupt") : undefined,
    backups: backups.toSorted((left, right) => right.ageSeconds - left.ageSeconds),
    damaged,
  };
}

/** Values aren't escaped. The first occurrence of a key wins, so an archive's properties can't replace its name. */
export function parseBlock(text: string): Block {
  const entries = Array.from(text.matchAll(/^(\w+)=(.*)$/gm), ([, key = "", value = ""]) => [key, value] as const);
  return new Map(entries.toReversed());
}

/** The messages of `explain_silence` in the backup script. Deployed scripts record only the text, without a code. */
const outage = /^\S+ is not (?:running|serving clients) \(/;

function lastRunIn(head: Block, now: number): LastRun | undefined {
  const [result, error] = [head.get("last_result"), head.get("last_error")];
  const ageSeconds = secondsSince(head.get("last_run"), now);
  if (ageSeconds === undefined) return undefined;
  return {
    ageSeconds,
    result: result === "ok" || result === "running" ? result : "failed",
    error: error === undefined ? undefined : (findEarlierMismatch(error) ?? withoutPeriod(error)),
    wasUnavailable: outage.test(error ?? ""),
  };
}

function secondsSince(time: string | undefined, now: number): number | undefined {
  const then = Date.parse(time ?? "");
  return Number.isNaN(then) ? undefined : Math.round((now - then) / 1000);
}

function withoutPeriod(sentence: string): string {
  return sentence.replace(/\.$/, "");
}

/** Ignores archives from the future: after the clock was set back, they would hide that backups have stopped. */
export function lastBackup({ backups }: BackupListing): BackupJson | undefined {
  return backups.findLast(({ ageSeconds }) => ageSeconds >= 0);
}

/** In seconds. The tolerance covers the duration of a backup, a reboot, and the end of daylight saving time. */
const [minTolerance, maxTolerance] = [600, 7200];

/** The age at which the next backup is late by a whole interval, within the limits above. */
export function overdueSeconds(everySeconds: number): number {
  return everySeconds + Math.min(Math.max(everySeconds, minTolerance), maxTolerance);
}

/** A new schedule starts a new interval. */
export function isOverdue(listing: BackupListing): boolean {
  const { everySeconds, scheduledSeconds } = listing;
  const starts = [lastBackup(listing)?.ageSeconds, scheduledSeconds];
  const waited = Math.min(...starts.map((age) => (age !== undefined && age >= 0 ? age : Infinity)));
  return waited > overdueSeconds(everySeconds);
}
