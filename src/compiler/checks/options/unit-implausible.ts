// unit-implausible: a number without a unit that was probably meant in a different unit than the daemon's.
import type { Option } from "../../catalog/option.ts";
import { parseDuration, parseSize } from "../../catalog/types/amount.ts";
import { replaceText } from "../../diagnostics/code.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import type { Role, Setting } from "../../model/cluster.ts";
import { writtenKey } from "../../model/spans.ts";
import { distinctSettings } from "../../model/transport.ts";
import { spanText } from "../../text/source.ts";
import { declareRoleCheck } from "../check.ts";

export default declareRoleCheck({
  code: "unit-implausible",
  severity: "warning",
  title: "implausible number without a unit",
  why: `A duration or size without a unit is in the unit that the daemon uses for that option, which differs from option to option. \`tickTime = 2\` is two milliseconds, \`preAllocSize = 67108864\` is 64 GB, and \`heap = 4\` is four megabytes. The daemon accepts such values, and then times out or runs out of space.

mesosc warns if a number is far from the option's usual value, and would be closer to it in another unit. A value with a unit is never reported.`,
  bad: `
ensemble main on m[1..3] { cnxTimeout = 5 }
                                        ^ did you mean \`5s\`?`,
  good: ["= 5", "= 5s"],
  *checkRole(role) {
    for (const setting of amountsOf(role)) {
      const { origin, option } = setting;
      if (origin.kind !== "written") continue;
      const number = spanText(origin.span);
      const meant = /^[1-9]\d*$/.test(number) ? likelyUnit(Number(number), option) : undefined;
      if (meant === undefined) continue;
      const literal = `${number}${option.unit ?? ""}`;
      yield {
        span: origin.span,
        message: `\`${writtenKey(setting)} = ${number}\` means ${literal}, but a usual value is ${String(typicalOf(option))}${option.unit ?? ""}`,
        label: didYouMean(number + meant, undefined),
        help: `if the value is intended, write \`${literal}\``,
        fix: replaceText(origin.span, number + meant),
      };
    }
  },
});

/** The role's distinct durations and sizes, including those of the `service` and `jvm` sections. */
function amountsOf(role: Role): readonly Setting[] {
  const settings = new Set(Array.from(distinctSettings(role), ({ setting }) => setting));
  for (const { service, jvm } of role.members)
    for (const section of [service, jvm]) for (const setting of section.values()) settings.add(setting);
  return [...settings].filter(({ value }) => value.kind === "duration" || value.kind === "size");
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

  const factor = (amount: number): number => Math.max(amount / typical, typical / amount);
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
