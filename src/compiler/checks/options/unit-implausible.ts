// unit-implausible: an amount that was probably meant in a different unit.
import type { Option } from "../../catalog/option.ts";
import { parseDuration, parseSize } from "../../catalog/types/amount.ts";
import { replaceText } from "../../diagnostics/code.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import type { Setting } from "../../model/cluster.ts";
import { spellWritten } from "../../model/spans.ts";
import { settingsIn } from "../../model/transport.ts";
import { spanText } from "../../text/source.ts";
import { declareCheck } from "../check.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "unit-implausible",
  severity: "warning",
  existingFiles: { help: "if the value is intended, allow this diagnostic; see `mesosc explain unit-implausible`" },
  title: "implausible unit",
  why: `A duration or size without a unit is in the unit that the daemon uses for that option, which differs from option to option. \`tickTime = 2\` is two milliseconds, \`preAllocSize = 67108864\` is 64 GB, and \`heap = 4\` is four megabytes. The daemon accepts such values, and then times out or runs out of space.

mesosc warns if a number is far from the option's usual value, and would be closer to it in another unit. It also warns about \`ms\` and \`B\` where a letter seems to be wrong, and about \`m\` where the usual value is a month or longer. For other long durations, minutes may be intended, so the message is only a notice.`,
  bad: `
ensemble main on m[1..3] { cnxTimeout = 5 }
                                        ^ did you mean \`5s\`?`,
  good: ["= 5", "= 5s"],
  *run(cluster) {
    for (const setting of settingsIn(cluster)) {
      const { origin, value } = setting;
      if (origin.kind !== "written" || (value.kind !== "duration" && value.kind !== "size")) continue;
      const [, number, unit] = /^([1-9]\d*)(m|ms|B|)$/.exec(spanText(origin.span)) ?? [];
      const doubt = unit === "" ? missingUnit(Number(number), setting) : wrongUnit(Number(number), unit, setting);
      if (doubt === undefined) continue;
      const { meant, ...words } = doubt;
      const files = existingFilesAt(origin.span);
      const label = didYouMean(files?.value(setting.option.name, meant) ?? meant, undefined);
      // Existing files can't confirm a number with a unit. Only a confusion with seconds is likely enough for a warning.
      const isUnlikely = files !== undefined && !["ms", "ticks"].includes(setting.option.unit ?? "");
      const severity = isUnlikely ? "information" : words.severity;
      yield { span: origin.span, ...words, label, severity, fix: replaceText(origin.span, meant) };
    }
  },
});

interface Doubt {
  readonly meant: string;
  readonly message: string;
  readonly help: string;
  readonly severity?: "information";
}

function missingUnit(number: number, setting: Setting): Doubt | undefined {
  const { option } = setting;
  const unit = likelyUnit(number, option);
  if (unit === undefined) return undefined;
  const literal = `${number}${option.unit ?? ""}`;
  return {
    meant: `${number}${unit}`,
    message: `${spellWritten(setting, String(number))} means ${literal}, but a usual value is ${String(typicalOf(option))}${option.unit ?? ""}`,
    help: `if the value is intended, write \`${literal}\``,
  };
}

/** `6m` for six months, `5ms` for `5m`, or `4B` for `4GB`. The daemon's own unit is how to confirm a small number. */
function wrongUnit(number: number, unit: string | undefined, setting: Setting): Doubt | undefined {
  const { option } = setting;
  if (unit === undefined || unit === option.unit) return undefined;
  const parse = unit === "B" ? parseSize : parseDuration;
  const usual =
    typeof option.default === "string" ? option.default : `${String(typicalOf(option))}${option.unit ?? ""}`;
  const factor = (text: string): number => factorBetween(parse(text) ?? Number.NaN, parse(usual) ?? Number.NaN);
  const candidates = { m: [`${30 * number}d`], ms: [`${number}s`, `${number}min`], B: [`${number}MB`, `${number}GB`] }[
    unit
  ];
  const [meant] = (candidates ?? []).sort((left, right) => factor(left) - factor(right));
  if (meant === undefined || !(factor(`${number}${unit}`) > Math.max(1000, 20 * factor(meant)))) return undefined;
  const words = { m: "minutes, not months", ms: "milliseconds", B: "bytes" }[unit] ?? "";
  const message = `${spellWritten(setting, `${number}${unit}`)} is in ${words}, and a usual value is ${usual}`;
  if (unit !== "m") return { meant, message, help: "if the value is intended, allow this warning" };
  const minutes = `${number}min`;
  const isUsuallyMonths = (parse(usual) ?? 0) >= (parse("30d") ?? 0);
  if (isUsuallyMonths) return { meant, message, help: `if the value is intended, write \`${minutes}\`` };
  const help = `write \`${minutes}\` to confirm the minutes, or \`${meant}\` for months`;
  return { meant: minutes, message, help, severity: "information" };
}

function factorBetween(left: number, right: number): number {
  return Math.max(left / right, right / left);
}

/** The units that people confuse with each unit. */
const confusedUnits: Readonly<Record<string, readonly string[]>> = {
  ns: ["ms", "s"],
  ms: ["s"],
  s: ["ms"],
  min: ["s", "ms"],
  h: ["s", "ms"],
  B: ["KB", "MB"],
  KB: ["B", "MB", "GB"],
  MB: ["B", "KB", "GB"],
};

/** A number is implausible if it differs from the usual value by this factor. Sizes vary more than durations. */
const implausibleFactor = { duration: 50, size: 100 };

/** Undefined if the number is plausible in the option's own unit. */
function likelyUnit(number: number, option: Option): string | undefined {
  const { type, unit = "" } = option;
  const typical = typicalOf(option);
  const parse = type === "size" ? parseSize : parseDuration;
  const own = parse(`1${unit}`);
  if (typical === undefined || own === undefined) return undefined;
  // 500 or 2000 milliseconds are deliberate, however long the default is.
  if (unit === "ms" && number % 500 === 0) return undefined;

  const factor = (amount: number): number => factorBetween(amount, typical);
  if (factor(number) < implausibleFactor[type === "size" ? "size" : "duration"]) return undefined;
  const [best] = (confusedUnits[unit] ?? [])
    .map((name) => ({ name, amount: (number * (parse(`1${name}`) ?? Number.NaN)) / own }))
    .filter(({ amount }) => Number.isInteger(amount) && factor(amount) < factor(number))
    .sort((left, right) => factor(left.amount) - factor(right.amount));
  return best?.name;
}

/** In the option's unit. Defaults such as 0 and -1 have a special meaning, and say nothing about the magnitude. */
function typicalOf(option: Option): number | undefined {
  const typical = option.facts.typical ?? Number(option.default);
  return typical > 0 ? typical : undefined;
}
