// Validates an ensemble's `backup` section, and applies its defaults.
import type { Text } from "../../../support/secret.ts";
import { parseDuration } from "../../catalog/types/amount.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, replaceText } from "../../diagnostics/code.ts";
import { backupIntervals, formatInterval, type BackupSettings } from "../../model/backup.ts";
import type { Ensemble, Setting } from "../../model/cluster.ts";
import { normalizePath } from "../../model/state-directories.ts";
import { spanText, type Span } from "../../text/source.ts";
import { backupInvalid } from "../codes.ts";
import { sectionOptions } from "../values/language-settings.ts";
import { shellCommand } from "./after-command.ts";
import type { EffectiveSection } from "./cascade.ts";

/** `written` has the section's entries whose values are valid. Returns undefined without a valid `to`. */
export function linkBackup(
  section: EffectiveSection,
  written: ReadonlyMap<string, Setting>,
  report: Report,
): BackupSettings | undefined {
  const span = section.keySpan;
  const everySeconds = intervalOf(written.get("every"), span, report);
  const after = commandOf(written.get("after"), span, report);
  const keep = Number(written.get("keep")?.text ?? defaultOf("keep"));
  const to = written.get("to")?.text;
  if (to !== undefined) return { to: normalizePath(to), everySeconds, keep, after, span, written };

  // An invalid `to` and an unknown key, which is probably meant to be `to`, are already reported.
  const keys = [...section.entries.keys()];
  if (keys.every((key) => key !== "to" && sectionOptions.backup.has(key))) {
    const help = 'add the directory for the archives, such as `to = "/backup/zookeeper"`';
    report(diagnose(backupInvalid, span, { message: "`backup` has no destination", label: "missing `to`", help }));
  }
  return undefined;
}

/** Archives are named after their ensemble, and those of the masters after `masters`. Each would prune the other's. */
export function checkArchiveName({ name, span, members }: Ensemble, report: Report): void {
  if (name !== "masters" || members.every(({ backup }) => backup === undefined)) return;
  const message = "an ensemble with backups can't be named `masters`";
  const words = { message, label: "reserved for the archives of Mesos masters", help: "rename the ensemble" };
  report(diagnose(backupInvalid, span, words));
}

function defaultOf(key: string): string {
  return String(sectionOptions.backup.get(key)?.default);
}

/** In seconds. */
function intervalOf(setting: Setting | undefined, section: Span, report: Report): number {
  const fallback = (parseDuration(defaultOf("every")) ?? 0) / 1000;
  if (setting?.value.kind !== "duration") return fallback;
  const seconds = setting.value.milliseconds / 1000;
  if (backupIntervals.includes(seconds)) return seconds;

  const shorter = backupIntervals.findLast((interval) => interval < seconds);
  const longer = backupIntervals.find((interval) => interval > seconds);
  const choices = [shorter, longer].filter((interval) => interval !== undefined).map(formatInterval);
  const span = setting.origin.kind === "written" ? setting.origin.span : (setting.valueSpan ?? section);
  const isLiteral = parseDuration(spanText(span)) !== undefined;
  const [fix, otherFix] = isLiteral ? choices.map((text) => replaceText(span, text)) : [];
  const words = {
    message: `backups can't be scheduled every ${isLiteral ? spanText(span) : setting.text}`,
    label: describeMismatch(seconds),
    help: `use ${choices.map((text) => `\`${text}\``).join(" or ")}`,
  };
  report(diagnose(backupInvalid, span, words, { fix, otherFix }));
  return fallback;
}

function describeMismatch(seconds: number): string {
  if (seconds < 60) return "shorter than a minute";
  if (seconds % 60 !== 0) return "not a whole number of minutes";
  if (seconds < 3600) return "doesn't divide an hour";
  if (seconds > 86_400) return "longer than a day, but not a week";
  return seconds % 3600 === 0 ? "doesn't divide a day" : "not a whole number of hours";
}

function commandOf(setting: Setting | undefined, section: Span, report: Report): Text | undefined {
  if (setting === undefined) return undefined;
  const command = shellCommand(setting);
  if (command !== undefined) return command;
  const words = {
    message: "`after` has a secret in a quoted here-document",
    label: "the shell can't insert a secret there",
    help: "remove the quotes from the delimiter, as in `<<END`",
  };
  report(diagnose(backupInvalid, setting.valueSpan ?? section, words));
  return undefined;
}
