// Converts the value of one agent resource to Mesos' syntax: `2GB` becomes `2048`, and `[80..90]` becomes `[80-90]`.
import { diagnose, replaceText } from "../../diagnostics/code.ts";
import { spanText } from "../../text/source.ts";
import { unitMissing } from "../codes.ts";
import { plainText, showDatum, splitDatum, type Datum } from "../datum.ts";
import type { Report } from "../value-type.ts";
import { parseSize, suggestSize } from "./amount.ts";
import { isRange, printRanges, readRanges, readSet, type Fault, type NumberRange } from "./ranges.ts";
import { normalizeNumber } from "./number.ts";

/** The values that a resource accepts. A `custom` resource accepts a number, ranges or a set. */
type ResourceKind = "cores" | "integer" | "megabytes" | "ports" | "custom";

export const predefinedResources: ReadonlyMap<string, ResourceKind> = new Map([
  ["cpus", "cores"],
  ["gpus", "integer"],
  ["mem", "megabytes"],
  ["disk", "megabytes"],
  ["ports", "ports"],
]);

const plainNumber = /^\d+(?:\.\d+)?$/;
const singleRange = /^\d+\.\.\d+$/;

/** Undefined if an error was reported. */
export function readResourceValue(name: string, datum: Datum, fault: Fault, report: Report): string | undefined {
  checkMissingUnit(name, datum, report);
  const kind = predefinedResources.get(name) ?? "custom";
  if (datum.kind === "list") return readList(datum.items, datum, kind, fault);
  const text = plainText(datum);
  if (text === undefined) return reportInvalid(datum, kind, fault);
  if (plainNumber.test(text)) return readNumber(text, datum, kind, fault);
  const bytes = parseSize(text);
  if (bytes !== undefined) return readSize(bytes, datum, kind, fault);
  if (singleRange.test(text)) return readList([datum], datum, kind, fault);
  return datum.kind === "string" ? readMesosSyntax(text, datum, kind, fault) : reportInvalid(datum, kind, fault);
}

/** A plain number of megabytes below this probably means gigabytes. */
const minPlausibleMegabytes: ReadonlyMap<string, number> = new Map([
  ["mem", 256],
  ["disk", 1000],
]);
const positiveInteger = /^[1-9]\d*$/;

/** Warns about `mem = 16`. Strings are exempt, because Mesos' own syntax has no units. */
function checkMissingUnit(name: string, datum: Datum, report: Report): void {
  if (datum.kind !== "word" || !positiveInteger.test(datum.text)) return;
  if (Number(datum.text) >= (minPlausibleMegabytes.get(name) ?? 0)) return;
  const nearest = `${datum.text}GB`;
  const fix = isLiteral(datum) ? replaceText(datum.span, nearest) : undefined;
  report(diagnose(unitMissing, datum.span, { name, amount: datum.text, nearest }, { fix }));
}

function readNumber(text: string, datum: Datum, kind: ResourceKind, fault: Fault): string | undefined {
  if (kind === "ports") return readPorts([datum], fault);
  const number = normalizeNumber(text);
  if (kind === "integer" && number.includes(".")) {
    return fault(datum, `${showDatum(datum)} is not a whole number`, "must be a whole number");
  }
  return number;
}

const megabyte = 2 ** 20;

function readSize(bytes: number, datum: Datum, kind: ResourceKind, fault: Fault): string | undefined {
  if (kind !== "megabytes") {
    const label = kind === "custom" ? "only for `mem` and `disk`" : "must be a plain number";
    return fault(datum, `${showDatum(datum)} is a size, which only mem and disk accept`, label);
  }
  if (bytes % megabyte === 0) return String(bytes / megabyte);
  return fault(datum, `${showDatum(datum)} is not a whole number of megabytes`, "must be whole megabytes");
}

function readList(items: readonly Datum[], list: Datum, kind: ResourceKind, fault: Fault): string | undefined {
  const [first] = items;
  if (first === undefined) return fault(list, "the list is empty", "empty");
  if (kind === "ports") return readPorts(items, fault);
  if (kind !== "custom") return fault(list, "the value cannot be a list", "must be a number");
  // A list contains either ranges or words, and its first item decides which.
  if (!isRange(plainText(first) ?? "")) return readSet(items, fault);
  const ranges = readRanges(items, fault);
  return ranges === undefined ? undefined : printRanges(ranges);
}

const maxPort = 65535;

/** Accepts single ports as well as ranges. */
function readPorts(items: readonly Datum[], fault: Fault): string | undefined {
  const ranges = readRanges(items, fault, true);
  if (ranges === undefined) return undefined;
  if (ranges.every(({ last }) => last <= maxPort) && !hasOverlap(ranges)) return printRanges(ranges);
  reportInvalidPorts(ranges, items, fault);
  return undefined;
}

function reportInvalidPorts(ranges: readonly NumberRange[], items: readonly Datum[], fault: Fault): void {
  // Finding the overlapping pairs takes quadratic time, so it is skipped if there are none.
  const candidates = hasOverlap(ranges) ? ranges : [];
  for (const [index, { first, last }] of ranges.entries()) {
    const item = items[index];
    if (item === undefined) continue;
    const earlier = candidates.find(
      (other, position) => position < index && other.first <= last && first <= other.last,
    );
    if (last > maxPort) {
      fault(item, `port ${last} is out of range`, `ports range from 0 to ${maxPort}`);
    } else if (earlier !== undefined) {
      fault(item, `${first}-${last} overlaps ${earlier.first}-${earlier.last}`, "overlaps");
    }
  }
}

function hasOverlap(ranges: readonly NumberRange[]): boolean {
  const sorted = ranges.toSorted((left, right) => left.first - right.first);
  return sorted.some(({ first }, index) => first <= (sorted[index - 1]?.last ?? -1));
}

const mesosRanges = /^\[\d+-\d+(?:,\s*\d+-\d+)*\]$/;
const mesosRangesOrPorts = /^\[\d+(?:-\d+)?(?:,\s*\d+(?:-\d+)?)*\]$/;
const mesosSet = /^\{[^\s;:{}[\]]+\}$/;

/** Reads the strings `"[80-90, 443-443]"` and `"{sda,sdb}"`. */
function readMesosSyntax(text: string, datum: Datum, kind: ResourceKind, fault: Fault): string | undefined {
  const isSet = kind === "custom" && mesosSet.test(text);
  const isRangeList = (kind === "ports" ? mesosRangesOrPorts : mesosRanges).test(text);
  if (!isSet && !isRangeList) return reportInvalid(datum, kind, fault);
  const items = splitDatum({ ...datum, kind: "string", text: text.slice(1, -1) }, ",");
  if (isSet) return readSet(items, fault);
  const normalized = readList(items, datum, kind, fault);
  if (normalized === undefined) return undefined;
  // The user's spelling is kept unless it has a single port, which Mesos accepts only as a range.
  return mesosRanges.test(text) ? text : normalized;
}

const negativeNumber = /^-\d/;

function reportInvalid(datum: Datum, kind: ResourceKind, fault: Fault): undefined {
  const expected = kind === "ports" ? "must be ports or ranges, such as [80, 31000..32000]" : "must be a number";
  const text = plainText(datum);
  const shown = showDatum(datum);
  if (text === "") return fault(datum, "the value is empty", expected);
  if (negativeNumber.test(text ?? "")) return fault(datum, `${shown} is negative`, "must not be negative");
  const amount = text === undefined ? undefined : suggestAmount(text, kind);
  if (amount === undefined) return fault(datum, `the value cannot be ${shown}`, expected);
  return fault(datum, `${shown} has an unknown unit`, `write ${amount}`, isLiteral(datum) ? amount : undefined);
}

/** Kubernetes writes 0.5 CPUs as `500m`. */
const millicores = /^\d{3,6}m$/;

function suggestAmount(text: string, kind: ResourceKind): string | undefined {
  if (kind === "megabytes") return suggestSize(text);
  return kind === "cores" && millicores.test(text) ? String(Number.parseInt(text) / 1000) : undefined;
}

/** Whether a fix can replace the value, which is false inside a string and for interpolations. */
function isLiteral(datum: Datum): boolean {
  return datum.kind === "word" && spanText(datum.span) === datum.text;
}
