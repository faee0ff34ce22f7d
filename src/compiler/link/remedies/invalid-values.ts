// Remedies for invalid values that other tools would accept, such as `keep = 7d`, `every = daily`, `2_000` or `null`.
import { parseDuration } from "../../catalog/types/amount.ts";
import { replaceText, reword, type Diagnostic, type Fix } from "../../diagnostics/code.ts";
import { removeItem } from "../../syntax/edits.ts";
import type { BlockSyntax, ValueSyntax } from "../../syntax/syntax.ts";
import { plainText } from "../../syntax/literal-value.ts";
import { isNullWord } from "../values/ambiguous.ts";
import { sectionOptions } from "../values/language-settings.ts";
import type { Item } from "./items.ts";

/** A setting whose value is a literal. */
interface InvalidSetting extends Item {
  /** The section, a dot and the key: `backup.keep`. Outside a section, the path starts with the dot. */
  readonly path: string;
  readonly value: ValueSyntax;
  /** The value without quotes. */
  readonly text: string;
}

interface Remedy {
  readonly help: string;
  readonly fix?: Fix;
}

/** Undefined if no remedy applies. */
export function explainInvalidValue(diagnostic: Diagnostic, item: Item): Diagnostic | undefined {
  if (diagnostic.code.code === "not-in-enum") return explainFirewall(diagnostic, item);
  const { syntax, section = "", value } = item;
  const text = value && plainText(value);
  if (value === undefined || text === undefined) return undefined;
  const setting = { ...item, path: `${section}.${syntax.key.text}`, value, text };
  // If the setting was misunderstood, the linker's own fix is beside the point. If only the notation is wrong, that fix stays.
  let remedy = explainMeaning(setting);
  if (diagnostic.fix === undefined) remedy ??= explainNotation(setting);
  return remedy && reword(diagnostic, { help: remedy.help }, remedy.fix);
}

/** `firewall = ufw` names what restricts the ports, but the setting selects the rules that mesosc generates. */
function explainFirewall(diagnostic: Diagnostic, { syntax, section }: Item): Diagnostic | undefined {
  if (section !== undefined || syntax.key.text !== "firewall") return undefined;
  const help =
    "write `nftables` to let mesosc generate the rules, or `none` if something else restricts the ports, such as ufw or a security group";
  return reword(diagnostic, { help }, diagnostic.fix);
}

const secondJvmOption = /\s-/;

/** Covers the settings that take a different kind of value from what users expect. */
function explainMeaning(setting: InvalidSetting): Remedy | undefined {
  switch (setting.path) {
    case "backup.keep":
      return explainBackupCount(setting);
    case "backup.every":
      return explainBackupInterval(setting);
    case "backup.to":
      return explainBackupDirectory(setting);
    case ".autopurge.snapRetainCount":
      if (parseAge(setting.text) === undefined) return undefined;
      return { help: "ZooKeeper keeps a number of snapshots, regardless of their age" };
    case "jvm.options":
      if (!secondJvmOption.test(setting.text)) return undefined;
      return { help: 'write a list with one item for each option: `["-Da=b", "-Dc=d"]`' };
    default:
      return undefined;
  }
}

/** With `every = 12h`, `keep = 7d` should be `keep = 14`. */
function explainBackupCount({ text, value, block }: InvalidSetting): Remedy | undefined {
  const age = parseAge(text);
  if (age === undefined) return undefined;
  const every = readBackupInterval(block);
  const count = Math.ceil(age / (parseDuration(every) ?? Number.NaN));
  const cause = "`keep` is a number of backups, not an age";
  if (!Number.isSafeInteger(count) || count < 1) return { help: `${cause}: divide the age by \`every\`` };
  return {
    help: `${cause}: with \`every = ${every}\`, ${text} is \`keep = ${count}\``,
    fix: replaceText(value.span, String(count)),
  };
}

const weeksSuffix = /(?<=\d)w$/;

/** Like `parseDuration`, but also accepts `7 days` and `2w`. */
function parseAge(text: string): number | undefined {
  return parseDuration(text.replaceAll(" ", "").replace(weeksSuffix, "weeks"));
}

/** Empty if `every` isn't a literal. */
function readBackupInterval(backup: BlockSyntax): string {
  for (const item of backup.items) {
    if (item.kind === "setting" && item.key.text === "every" && item.value !== undefined)
      return plainText(item.value) ?? "";
  }
  return String(sectionOptions.backup.get("every")?.default);
}

const namedIntervals: ReadonlyMap<string, string> = new Map([
  ["hourly", "1h"],
  ["daily", "1d"],
  ["nightly", "1d"],
  ["weekly", "7d"],
]);
const cronExpression = /^(?:[\d*/,-]+ ){4}\S+$/;

/** `daily`, `@daily` and `0 3 * * *` are schedules, but `every` takes a duration. */
function explainBackupInterval({ text, value }: InvalidSetting): Remedy | undefined {
  const interval = namedIntervals.get(text.replace(/^@/, ""));
  if (interval !== undefined) return suggestValue(value, interval);
  if (!cronExpression.test(text)) return undefined;
  return { help: "write an interval instead of a cron expression; mesosc chooses the time of each backup" };
}

const copyCommandsByScheme: ReadonlyMap<string, string> = new Map([
  ["s3", "aws s3 cp"],
  ["gs", "gcloud storage cp"],
]);
const remoteLocation = /^(?!file:)[\w.@+-]+:/;
const urlScheme = /^([\w+]+):\/\//;
/** Excludes `@`, because a location with a user can also have a password, which the help must not repeat. */
const printableLocation = /^[\w:/.-]+$/;

/** `s3://bucket` and `host:/path` are remote, but `to` takes a local directory. */
function explainBackupDirectory({ text }: InvalidSetting): Remedy | undefined {
  if (!remoteLocation.test(text)) return undefined;
  const advise = (after: string): string =>
    `\`to\` is a directory on each server; to copy the archives elsewhere, write \`to = "/backup/zookeeper"  after = ${after}\``;
  const scheme = urlScheme.exec(text)?.[1];
  const command = scheme === undefined ? "rsync" : copyCommandsByScheme.get(scheme);
  if (command === undefined || !printableLocation.test(text))
    return { help: `${advise("…")} with a command that copies \`$1\`` };
  return { help: advise(`"${command} $1 ${text.replace(/\/$/, "")}/"`) };
}

const percentage = /^[\d.]+%$/;
const maxHeapFlag = /^-Xmx(\d+[kmg])$/i;

/** Covers the notations that cluster files don't have: `50%`, `-Xmx2g`, `2_000` and `null`. */
function explainNotation({ path, text, value, syntax }: InvalidSetting): Remedy | undefined {
  if (percentage.test(text))
    return {
      help: "write an absolute amount: mesosc can't compute a percentage, because it has no data about the hosts",
    };

  const heap = path === "jvm.heap" ? maxHeapFlag.exec(text)?.[1] : undefined;
  if (heap !== undefined) return suggestValue(value, `${heap.toUpperCase()}B`);

  const number = evaluateNumber(text);
  if (number !== undefined) return suggestValue(value, String(number));

  if (value.kind !== "word" || !isNullWord(text)) return undefined;
  return {
    help: "there is no null value: remove the setting to use its default",
    fix: { title: `Remove \`${syntax.key.text}\``, edits: [removeItem(syntax)] },
  };
}

/** Matches `2_000`, `2e3`, `0x10` and `4*1024`. */
const numericExpression = /^(?:\d+(?:_\d{3})+|\d+e\d+|0x[\da-f]+|\d+(?:\*\d+)+)$/i;

function evaluateNumber(text: string): number | undefined {
  if (!numericExpression.test(text)) return undefined;
  const product = text.split("*").reduce((total, factor) => total * Number(factor.replaceAll("_", "")), 1);
  return Number.isSafeInteger(product) ? product : undefined;
}

function suggestValue({ span }: ValueSyntax, replacement: string): Remedy {
  return { help: `write \`${replacement}\``, fix: replaceText(span, replacement) };
}
