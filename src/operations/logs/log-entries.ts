// Splits the lines of a log into its warnings and errors, each with its exceptions. It reads the layouts of Java's loggers and of glog.
import { formatInstant } from "../../support/instant.ts";

export interface LogEntry {
  /** In seconds since 1970. */
  readonly time: number;
  readonly isError: boolean;
  readonly isGlog: boolean;
  /** The first line, without its time and its thread. */
  readonly message: string;
  /** The exception and its causes. */
  readonly exceptions: readonly string[];
  /** All lines, with the stack frames. */
  readonly lines: readonly string[];
}

/** `notable_lines` in diagnose.sh has the same levels. The ZooKeeper client in Mesos writes `ZOO_ERROR@`. */
const javaLevel = /(?:^|[[ _])(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)[\] :@]/;
/** Since version 0.6, glog's date includes the year. */
const glogStart = /^([IWEF])(\d{4})?(\d\d)(\d\d) ([\d:]{8})\S* +\d+ /;
/** The JVM prints these itself, without a level. */
const uncaught = /^(?:Exception in thread|Exception: java\.lang\.OutOfMemoryError)/;
const isoTime = /^\W?(\d{4}-\d\d-\d\d)[ T]([\d:]{8})/;
/** The time at which the journal has received the following entries. `separate_times` in diagnose.sh writes it. */
const journalTime = /^@(\d{4}-\d\d-\d\dT\S+)$/;
/** ZooKeeper's own layout has `[THREAD:CLASS@LINE] - ` after the level. */
const threadAfterLevel = /^ *\[.*?\] - /;

/** Every time zone differs from UTC by a multiple of this. */
const zoneStepSeconds = 900;

type Head = Omit<LogEntry, "time" | "exceptions" | "lines"> & { readonly isNotable: boolean };

/** `written` is when the last line was written, give or take five minutes. That reveals the time zone of the daemon. */
export function entriesIn(lines: readonly string[], written: number): readonly LogEntry[] {
  const blocks: { readonly head: Head; readonly lines: string[]; readonly received: number }[] = [];
  let received = Number.NaN;
  for (const line of lines) {
    const [, stamp] = journalTime.exec(line) ?? [];
    const head = headOf(line);
    if (stamp !== undefined) received = Date.parse(stamp) / 1000;
    else if (head === undefined) blocks.at(-1)?.lines.push(line);
    else blocks.push({ head, lines: [line], received });
  }
  if (blocks.length === 0) return [];
  const year = formatInstant(written * 1000).slice(0, 4);
  const times = blocks.map(({ lines: [first = ""] }) => localTimeOf(first, year));
  const newest = times.findLast((time) => time !== undefined) ?? written;
  const zone = Math.round((newest - written) / zoneStepSeconds) * zoneStepSeconds;
  const entries: LogEntry[] = [];
  // Outside the journal, an entry without a time takes that of the next one.
  let time = written;
  for (const [index, block] of [...blocks.entries()].reverse()) {
    const { head, lines: own } = block;
    const local = times[index];
    if (!Number.isNaN(block.received)) time = block.received;
    else if (local !== undefined) time = local - zone;
    const exceptions = own.slice(1).filter((line) => !/^\s*at /.test(line));
    if (head.isNotable) entries.push({ ...head, time, exceptions, lines: own });
  }
  return entries.reverse();
}

/** Undefined for a line that continues an entry. */
function headOf(line: string): Head | undefined {
  const [start, letter] = glogStart.exec(line) ?? [];
  if (start !== undefined)
    return { isNotable: letter !== "I", isError: letter !== "W", isGlog: true, message: line.slice(start.length) };
  const match = javaLevel.exec(line);
  if (match === null)
    return uncaught.test(line) ? { isNotable: true, isError: true, isGlog: false, message: line } : undefined;
  const [text, level = ""] = match;
  const rest = line.slice(match.index + text.length).replace(threadAfterLevel, "");
  const isNotable = !["TRACE", "DEBUG", "INFO"].includes(level);
  return { isNotable, isError: !level.startsWith("WARN"), isGlog: false, message: `${level} ${rest.trim()}` };
}

/** Reads the time as if it were in UTC. */
function localTimeOf(line: string, usualYear: string): number | undefined {
  const [, , year = usualYear, month, day, clock] = glogStart.exec(line) ?? [];
  const [, date = `${year}-${month}-${day}`, time = clock] = isoTime.exec(line) ?? [];
  const milliseconds = Date.parse(`${date}T${time}Z`);
  return Number.isNaN(milliseconds) ? undefined : milliseconds / 1000;
}

/** The same for all entries that differ only in numbers, addresses and IDs. */
export function kindOfEntry({ message, exceptions: [exception = ""] }: LogEntry): string {
  return `${message}\n${exception}`.replaceAll(/[\da-fx-]*\d[\da-fx-]*/gi, "#");
}
