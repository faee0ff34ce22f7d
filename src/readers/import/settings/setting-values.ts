// Converts a daemon's option strings to cluster file values.
import type { Option } from "../../../compiler/catalog/option.ts";
import type { NewValue } from "../../../compiler/syntax/literal-value.ts";
import { toWordOrString, wordOf } from "../../../formatter/write-value.ts";

/** A setting in a role's block. Its name is prefixed with its section, if any: `quorum`, `environment GLOG_v`. */
export type SettingEntry = readonly [name: string, value: NewValue];

/** Each entry of `resources` and `attributes` becomes a separate setting. */
export function settingsFor({ type, separator }: Option, name: string, text: string): readonly SettingEntry[] {
  if (type === "resources" || type === "attributes") {
    const entries = text.split(type === "attributes" ? /[;\n]/ : ";").map((entry) => readEntry(entry, type));
    const joined = entries.every((entry) => entry !== undefined) ? joinRanges(entries) : undefined;
    if (joined !== undefined) return joined.map(([key, value]) => [`${name} ${key}`, value]);
  }
  const isList = type === "list" && text !== "" && separator === undefined;
  return [[name, isList ? listOf(text.split(",").map((item) => item.trim())) : toWordOrString(text)]];
}

/** Merges repeated ranges, as in `ports:[1-2];ports:[5-6]`. Returns undefined if any other entry is repeated. */
function joinRanges(entries: readonly SettingEntry[]): readonly SettingEntry[] | undefined {
  const joined = new Map<string, NewValue>();
  for (const [name, value] of entries) {
    const before = joined.get(name);
    if (before === undefined) joined.set(name, value);
    else if (before.kind === "list" && value.kind === "list")
      joined.set(name, { kind: "list", items: [...before.items, ...value.items] });
    else return undefined;
  }
  return [...joined];
}

export type StringPart = Extract<NewValue, { readonly kind: "string" }>["parts"][number];

/** Omits empty parts. */
export function stringOf(parts: readonly StringPart[]): NewValue {
  return { kind: "string", parts: parts.filter((part) => part.kind !== "text" || part.text !== "") };
}

/** Formats a setting of the `service` section. Records store durations as seconds, so `20` becomes `20s`. */
export function formatServiceSetting(name: string, value: string): string {
  return /_(?:delay|timeout)$/.test(name) ? `${value}s` : value;
}

export function listOf(texts: readonly string[]): NewValue {
  return { kind: "list", items: texts.map(toWordOrString) };
}

/** Parses `cpus:8` or `ports:[31000-32000]`. Returns undefined for entries that need a string, such as reservations. */
function readEntry(entry: string, type: "resources" | "attributes"): SettingEntry | undefined {
  const [, name, value = ""] = /^([A-Za-z][\w-]*)\s*:\s*(.*)$/.exec(entry.trim()) ?? [];
  if (name === undefined || value === "") return undefined;
  if (type === "attributes") return [name, toWordOrString(value)];
  const ranges = /^\[(\d+-\d+(?:\s*,\s*\d+-\d+)*)\]$/.exec(value)?.[1]?.split(",");
  const items = ranges?.map((range) => wordOf(range.trim().replace("-", "..")));
  if (items !== undefined) return [name, { kind: "list", items }];
  if (!/^[\d.]+$/.test(value)) return undefined;
  return [name, toWordOrString(name === "mem" || name === "disk" ? sizeText(value, "M") : value)];
}

/** `30720` megabytes are `30GB`. */
export function sizeText(amount: string, unit: string): string {
  const units = ["K", "M", "G", "T"];
  const larger = units[units.indexOf(unit.toUpperCase()) + 1];
  const number = Number(amount);
  if (larger !== undefined && number > 0 && number % 1024 === 0) return sizeText(String(number / 1024), larger);
  return `${amount}${unit.toUpperCase()}B`;
}
