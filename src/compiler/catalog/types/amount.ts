// Values with units: duration, size and rate, converted to the unit that each daemon expects.
import { diagnose } from "../../diagnostics/code.ts";
import { sumOfDurations } from "../../syntax/amounts.ts";
import { wrongType } from "../codes.ts";
import { plainText, showDatum, type Datum } from "../datum.ts";
import { maxMesosDuration } from "../number-range.ts";
import type { Option } from "../option.ts";
import type { Value } from "../value.ts";
import type { Report, ValueType } from "../value-type.ts";
import { isWithin, plainScale, type Scale } from "./limits.ts";
import { rejectValue } from "./text.ts";

interface Unit {
  /** The names in cluster files and option data. Mesos uses the last one. */
  readonly names: readonly string[];
  /** In nanoseconds or bytes. */
  readonly size: number;
  readonly words: string;
}

/** Largest first (in Mesos: 3rdparty/stout duration.hpp). */
const durationUnits: readonly Unit[] = [
  { names: ["week", "weeks"], size: 6.048e14, words: "weeks" },
  { names: ["d", "day", "days"], size: 8.64e13, words: "days" },
  { names: ["h", "hr", "hrs"], size: 3.6e12, words: "hours" },
  { names: ["m", "min", "mins"], size: 6e10, words: "minutes" },
  { names: ["s", "sec", "secs"], size: 1e9, words: "seconds" },
  { names: ["ms"], size: 1e6, words: "milliseconds" },
  { names: ["us"], size: 1e3, words: "microseconds" },
  { names: ["ns"], size: 1, words: "nanoseconds" },
];

const sizeUnits: readonly Unit[] = ["TB", "GB", "MB", "KB", "B"].map((name, index) => {
  return { names: [name], size: 2 ** (40 - 10 * index), words: name };
});

function unitNamed(units: readonly Unit[], name: string | undefined): Unit | undefined {
  return units.find(({ names }) => names.includes(name ?? ""));
}

const nanosecondsInMillisecond = 1e6;

/** Converts `30s`, `5mins` or `1.5h` to milliseconds. Undefined if the string is not a duration. */
export function parseDuration(text: string): number | undefined {
  const [, amount, name] = /^(\d+(?:\.\d+)?)([a-z]+)$/.exec(text) ?? [];
  const unit = unitNamed(durationUnits, name);
  return unit && (Number(amount) * unit.size) / nanosecondsInMillisecond;
}

/** Converts `512MB` to bytes. Units are powers of 1024, as in Mesos. */
export function parseSize(text: string): number | undefined {
  const [, amount, name] = /^(\d+(?:\.\d+)?)([KMGT]?B)$/i.exec(text) ?? [];
  const bytes = Number(amount) * (unitNamed(sizeUnits, name?.toUpperCase())?.size ?? Number.NaN);
  return Number.isSafeInteger(bytes) ? bytes : undefined;
}

/** Uses the largest unit that gives an integer, as Mesos does. */
function printAmount(amount: number, units: readonly Unit[]): string {
  const unit = units.find(({ size }) => amount !== 0 && Number.isInteger(amount / size)) ?? units.at(-1);
  return `${amount / (unit?.size ?? 1)}${unit?.names.at(-1) ?? ""}`;
}

function printMilliseconds(milliseconds: number): string {
  return printAmount(Math.round(milliseconds * nanosecondsInMillisecond), durationUnits);
}

/** The daemon accepts only integers in its unit, and rounding would change the value. `amount` is in that unit. */
function rejectFraction(
  datum: Datum,
  amount: number,
  option: Option,
  units: readonly Unit[],
  report: Report,
): undefined {
  // Zero often disables a feature.
  const nearest = `${Math.max(1, Math.round(amount))}${option.unit ?? ""}`;
  return rejectValue(datum, option, `a whole number of ${unitNamed(units, option.unit)?.words ?? ""}`, report, nearest);
}

/** The unit of a plain number, in milliseconds; undefined if plain numbers are not allowed. */
function optionUnit({ unit }: Option): number | undefined {
  const found = unitNamed(durationUnits, unit);
  return found && found.size / nanosecondsInMillisecond;
}

/** Durations and sizes are never negative, but some options give -1 a meaning. */
function isMinusOne(text: string, { minusOne }: Option): boolean {
  return minusOne !== undefined && text === "-1";
}

function readMinusOne(datum: Datum, option: Option): Value | undefined {
  const isSpecial = datum.kind === "word" && isMinusOne(datum.text, option);
  return isSpecial ? { kind: "number", value: -1, text: "-1" } : undefined;
}

/** A plain number is in the unit of the option. Ticks are converted when they are printed. */
export const duration: ValueType = {
  expects(option) {
    if (option.expects !== undefined) return option.expects;
    if (option.unit === "ticks") return "a number of ticks or a duration such as 20s";
    const unit = unitNamed(durationUnits, option.unit);
    return `a duration such as 30s${unit === undefined ? "" : `, or a number of ${unit.words}`}`;
  },
  read(datum, option, report) {
    const special = readMinusOne(datum, option);
    if (special !== undefined) return special;
    const text = plainText(datum);
    if (text === undefined) return rejectValue(datum, option, this.expects(option), report);
    const plain = /^\d+$/.test(text) ? Number(text) : undefined;
    if (option.unit === "ticks" && datum.kind === "word" && plain !== undefined) {
      const ticks: Scale = { unit: 1, name: " ticks", parse: () => undefined };
      return isWithin(plain, option, ticks, datum, option, report) ? { kind: "number", value: plain, text } : undefined;
    }
    const unit = optionUnit(option);
    const milliseconds = plain !== undefined && unit !== undefined ? plain * unit : parseDuration(text);
    if (datum.kind !== "word" || milliseconds === undefined) {
      const hint = doubtfulDuration(text, option);
      if (hint === undefined)
        return rejectValue(datum, option, this.expects(option), report, suggestDuration(text, option));
      const data = { key: option.name, expected: this.expects(option), found: showDatum(datum), hint };
      return report(diagnose(wrongType, datum.span, data));
    }
    const scale = { unit: unit ?? 1, name: unit === undefined ? "ms" : (option.unit ?? ""), parse: parseDuration };
    // Limits in ticks cannot be checked here: the length of a tick is another setting, `tickTime`.
    if (option.unit === "ticks") return { kind: "duration", milliseconds };
    if (!isWithin(milliseconds, option, scale, datum, option, report)) return undefined;
    const longest = { maximum: option.unit === "mesos" ? maxMesosDuration : undefined };
    if (!isWithin(milliseconds, longest, scale, datum, option, report)) return undefined;
    return unit === undefined || isNearlyInteger(milliseconds / unit)
      ? { kind: "duration", milliseconds }
      : rejectFraction(datum, milliseconds / unit, option, durationUnits, report);
  },
};

/** Allows for rounding errors: nanoseconds are fractions of a millisecond. */
function isNearlyInteger(amount: number): boolean {
  return Math.abs(amount - Math.round(amount)) < 1e-6 * Math.max(1, Math.abs(amount));
}

export function printDuration(milliseconds: number, option: Option, tick: number): string {
  if (option.unit === "ticks") return String(Math.ceil(milliseconds / tick));
  const unit = optionUnit(option);
  return unit === undefined ? printMilliseconds(milliseconds) : String(Math.round(milliseconds / unit));
}

/** The advice for a duration whose unit isn't evident, so that no fix may guess it. */
function doubtfulDuration(text: string, option: Option): string | undefined {
  const [, amount, unit] = /^(\d{1,6}) ?(M|mo|months?|y|years?)?$/.exec(text) ?? [];
  if (amount === undefined) return undefined;
  const days = Number(amount) * (unit?.startsWith("y") === true ? 365 : 30);
  if (unit === "M") return `write \`${amount}min\` for minutes, or \`${days}d\` for months`;
  if (unit !== undefined) return `the largest unit is a week; write \`${days}d\``;
  if (option.unit === "ticks" || optionUnit(option) !== undefined) return undefined;
  const isLong = (parseDuration(String(option.default)) ?? 0) >= 3_600_000;
  if (isLong) return `add a unit: \`${amount}s\`, \`${amount}min\`, \`${amount}h\` or \`${amount}d\``;
  // Other daemons take the same timeouts in milliseconds.
  return Number(amount) >= 1000 ? `add a unit: \`${amount}ms\` or \`${amount}s\`` : undefined;
}

/** `"30s"` needs no quotes, `5S` should be lower case, and `30` probably means seconds if the option has no unit. */
function suggestDuration(text: string, option: Option): string | undefined {
  if (isMinusOne(text, option)) return text;
  if (/^\d+$/.test(text)) {
    if (option.unit === "ticks" || optionUnit(option) !== undefined) return text;
    // An option with its own example isn't usually measured in seconds.
    return option.expects === undefined ? `${text}s` : undefined;
  }
  const lower = text.toLowerCase().replace(/\s/g, "");
  return parseDuration(lower) === undefined ? sumOfDurations(text) : lower;
}

export const size: ValueType = {
  expects({ unit }) {
    const plain = unitNamed(sizeUnits, unit) === undefined ? "" : `, or a number of ${unit ?? ""}`;
    return `a size such as 512MB${plain}`;
  },
  read(datum, option, report) {
    const special = readMinusOne(datum, option);
    if (special !== undefined) return special;
    const text = plainText(datum) ?? "";
    const unit = unitNamed(sizeUnits, option.unit);
    const bytes = unit !== undefined && /^\d+$/.test(text) ? Number(text) * unit.size : parseSize(text);
    if (datum.kind !== "word" || bytes === undefined) {
      const replacement = bytes !== undefined || isMinusOne(text, option) ? text : suggestSize(text);
      return rejectValue(datum, option, this.expects(option), report, replacement);
    }
    const scale: Scale = { unit: unit?.size ?? 1, name: unit?.words ?? "B", parse: parseSize };
    if (!isWithin(bytes, option, scale, datum, option, report)) return undefined;
    return unit === undefined || bytes % unit.size === 0
      ? { kind: "size", bytes }
      : rejectFraction(datum, bytes / unit.size, option, sizeUnits, report);
  },
};

/** `30GB` for `30G`, `30Gi` and `30 GiB`. */
export function suggestSize(text: string): string | undefined {
  const [, amount = "", prefix] = /^(\d+(?:\.\d+)?)\s*([KMGT])i?B?$/i.exec(text) ?? [];
  const suggestion = prefix === undefined ? undefined : `${amount}${prefix.toUpperCase()}B`;
  return suggestion !== undefined && parseSize(suggestion) !== undefined ? suggestion : undefined;
}

export function printSize(bytes: number, option: Option): string {
  const unit = unitNamed(sizeUnits, option.unit);
  return unit === undefined ? printAmount(bytes, sizeUnits) : String(Math.ceil(bytes / unit.size));
}

/** A count per duration, such as `1/10mins`. libprocess aborts if either is 0. */
export const rate: ValueType = {
  expects: () => "a rate such as 1/10mins",
  read(datum, option, report) {
    const [, count = "", time = ""] = /^(\d+)\/(\S+)$/.exec(plainText(datum) ?? "") ?? [];
    const milliseconds = parseDuration(time) ?? 0;
    if (Number(count) === 0 || milliseconds === 0) return rejectValue(datum, option, this.expects(option), report);
    if (!isWithin(Number(count), {}, plainScale, datum, option, report)) return undefined;
    return { kind: "text", text: `${count}/${printMilliseconds(milliseconds)}` };
  },
};
