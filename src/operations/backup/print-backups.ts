// Prints the backups of a cluster as text: a table for each role, and then a line for each service.
import type { Palette } from "../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { pluralize } from "../../compiler/diagnostics/wording.ts";
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import { alignColumns } from "../../compiler/text/columns.ts";
import { groupBy } from "../../support/group-by.ts";
import { formatAgo, formatSize } from "./amounts.ts";
import type { BackupJson } from "./backup-json.ts";
import type { BackupsJson, ServiceBackupsJson } from "./backups-json.ts";
import { paragraphs } from "../../support/wrap.ts";

export function printBackups({ services }: BackupsJson, palette: Palette): string {
  const tables = [...groupBy(services, ({ role }) => role).values()].map((ofRole) => table(ofRole, palette));
  const rows = services.flatMap((each) => summaryRows(each, palette));
  const isEmpty = services.some(({ schedule }) => schedule) && services.every(({ backups }) => backups?.length === 0);
  const advice = isEmpty ? ["To take a backup now, run `mesosc backups --take`."] : [];
  return paragraphs([...tables, alignColumns(rows), advice]);
}

/** The newest backup is last, so it stays on the screen. */
function table(services: readonly ServiceBackupsJson[], palette: Palette): readonly string[] {
  const backups = services.flatMap((each) => each.backups ?? []);
  const [first] = backups;
  if (first === undefined) return [];
  const rows = backups.toSorted((left, right) => Date.parse(left.time) - Date.parse(right.time)).map(backupRow);
  const lines = alignColumns([["TAKEN", "REASON", "VERSION", "SIZE", "VERIFIED", "ARCHIVE"], ...rows]);
  const title = first.zxid === null ? "Replicated logs of the masters:" : `Ensemble ${escapeControls(first.ensemble)}:`;
  return [palette.strong(title), ...lines];
}

function backupRow(backup: BackupJson): readonly string[] {
  const { ageSeconds, reason, stale, stopped, version, bytes, loadable, disagrees, archive } = backup;
  const kind = [reason, stale && "stale", stopped && "stopped"].filter(Boolean).join(", ");
  const cells = [formatAgo(ageSeconds), kind, version, formatSize(bytes), disagrees ? "disagrees" : loadable];
  return [...cells, quoteShell(archive)].map(escapeControls);
}

function summaryRows(listed: ServiceBackupsJson, palette: Palette): readonly (readonly string[])[] {
  const { node, service, unknown, directory, schedule, backups, damaged } = listed;
  const error = (text: string): string => palette.error(escapeControls(text));
  if (backups === null) return [[node, service, error(`unknown: ${unknown}`)]];
  const age = schedule?.lastBackupAgeSeconds ?? undefined;
  const count = `${pluralize(backups.length, "backup")} in ${escapeControls(directory ?? "")}`;
  const last = age === undefined ? "" : `, the last ${formatAgo(age)}`;
  const lines = [
    count + last + (schedule?.overdue === true ? ` ${error("(overdue)")}` : ""),
    ...(schedule?.lastRun === "failed" ? [error(`the last run failed: ${schedule.lastError}`)] : []),
    ...(schedule?.corruption ? [error(`the server's data is corrupt: ${schedule.corruption}`)] : []),
    ...unverifiedLines(backups).map(escapeControls),
    ...(damaged ?? []).map((archive) => error(`damaged: ${archive}`)),
  ];
  return lines.map((line) => [node, service, line]);
}

/** A line for each reason. */
function unverifiedLines(backups: readonly BackupJson[]): readonly string[] {
  const unverified = backups.filter(({ loadable, zxid }) => loadable !== "yes" && zxid !== null);
  const describe = ({ loadable, loadProblem }: BackupJson): string =>
    `${loadable === "no" ? "unloadable" : "not verified"}: ${loadProblem}`;
  return Array.from(groupBy(unverified, describe), ([text, { length }]) => `${pluralize(length, "backup")} ${text}`);
}
