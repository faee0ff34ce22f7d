// Lists of words, ranges, weights and hosts.
import { diagnose } from "../../diagnostics/code.ts";
import { duplicateValue, emptyValue, outOfRange, wrongType } from "../codes.ts";
import { plainText, showDatum, splitDatum, type Datum, type DatumEntry } from "../datum.ts";
import { joinTexts, revealOutline, type Text } from "../../../support/secret.ts";
import type { Option } from "../option.ts";
import type { Report, ValueType } from "../value-type.ts";
import { printRanges, readRanges, type Fault } from "./ranges.ts";
import { isAllowed, rejectValue } from "./text.ts";

/**
 * Splits a string at the separator, and trims the items because Mesos does not. If the separator is whitespace, the
 * string is not split.
 */
function splitItems(datum: Datum, separator: string): readonly Datum[] {
  const isSplit = separator.trim() !== "" && plainText(datum)?.includes(separator) === true;
  return isSplit ? splitDatum(datum, separator) : [datum];
}

/** Reports duplicates. */
function isUnique(text: string, item: Datum, seen: Map<string, Datum>, option: Option, report: Report): boolean {
  const first = seen.get(text);
  if (first === undefined) {
    seen.set(text, item);
    return true;
  }
  const related = [{ span: first.span, message: "first here" }];
  report(diagnose(duplicateValue, item.span, { key: option.name, found: showDatum(item) }, { related }));
  return false;
}

/** A list, or a string with separators. */
export const list: ValueType = {
  expects({ values, modules }) {
    const words = [...(values ?? []), ...(modules === true ? ["names of modules"] : [])];
    return `a list such as [a, b]${values === undefined ? "" : ` of ${words.join(", ")}`}`;
  },
  read(datum, option, report) {
    if (datum.kind === "map") return rejectValue(datum, option, this.expects(option), report);
    const separator = option.separator ?? ",";
    const items = datum.kind === "list" ? datum.items : splitItems(datum, separator);
    const values: Text[] = [];
    const seen = new Map<string, Datum>();
    for (const item of items) {
      const isUnknownWord = item.kind === "secret" && option.values !== undefined;
      const text = item.kind === "list" || item.kind === "map" || isUnknownWord ? undefined : revealOutline(item.text);
      if (text === undefined || text.includes("\n")) return rejectValue(item, option, this.expects(option), report);
      if (datum.kind === "list" && option.separateItems !== true && text.includes(separator)) {
        return rejectValue(item, option, `items without \`${separator}\``, report);
      }
      if (text === "") return report(diagnose(emptyValue, item.span, { key: option.name }));
      if (!isAllowed(item, text, option, report)) return undefined;
      if (option.unique === true && !isUnique(text, item, seen, option, report)) return undefined;
      values.push(item.kind === "secret" ? item.text : text);
    }
    if (values.length > 0) return { kind: "list", items: values };
    return report(diagnose(emptyValue, datum.span, { key: option.name }));
  },
};

/** Ranges, which Mesos reads as `[10000-20000,30000-40000]`. */
export const ranges: ValueType = {
  expects: () => "ranges such as [10000..20000]",
  read(datum, option, report) {
    const text = plainText(datum) ?? "";
    const written = datum.kind === "string" ? text.replace(/^\s*\[(.*)\]\s*$/, "$1") : text;
    const items = datum.kind === "list" ? datum.items : splitDatum({ ...datum, kind: "word", text: written }, ",");
    const fault: Fault = (at, found, label) => {
      const data = { key: option.name, expected: this.expects(option), found: showDatum(datum) };
      report(diagnose(wrongType, at.span, { ...data, hint: `${found}: ${label}` }));
    };
    const read = items.length === 0 ? undefined : readRanges(items, fault);
    if (items.length === 0) report(diagnose(emptyValue, datum.span, { key: option.name }));
    return read === undefined ? undefined : { kind: "text", text: printRanges(read) };
  },
};

/** `{ web: 2, batch: 0.5 }`, which Mesos reads as `web=2,batch=0.5`. */
export const weights: ValueType = {
  expects: () => "a map from roles to weights such as { web: 2, batch: 1 }",
  read(datum, option, report) {
    const items = datum.kind === "list" ? datum.items : splitItems(datum, ",");
    const entries = datum.kind === "map" ? datum.entries : items.map(weightOf);
    if (entries.length === 0) return report(diagnose(emptyValue, datum.span, { key: option.name }));
    const seen = new Map<string, Datum>();
    for (const { key: role, keySpan, value } of entries) {
      const weight = plainText(value) ?? "";
      if (role === "" || !/^-?\d+(?:\.\d+)?$/.test(weight))
        return rejectValue(value, option, this.expects(option), report);
      if (Number(weight) <= 0) {
        const data = { key: `${option.name}.${role}`, found: showDatum(value), range: "more than 0" };
        return report(diagnose(outOfRange, value.span, data));
      }
      const item = { kind: "word", text: role, span: keySpan } as const;
      if (!isAllowed(item, role, option, report) || !isUnique(role, item, seen, option, report)) return undefined;
    }
    return { kind: "text", text: entries.map(({ key, value }) => `${key}=${plainText(value) ?? ""}`).join(",") };
  },
};

/** `web=2`. Without a role, the key is empty. */
function weightOf(item: Datum): DatumEntry {
  const text = plainText(item) ?? "";
  const equals = text.indexOf("=");
  const value = { kind: "word", text: text.slice(equals + 1).trim(), span: item.span } as const;
  return { key: text.slice(0, Math.max(equals, 0)).trim(), keySpan: item.span, value };
}

/** Agent host names, which are written to a file that the master rereads periodically, or the path of such a file. */
export const whitelist: ValueType = {
  expects: () => "a list of host names such as [agent1, agent2], or the path of a file",
  read(datum, option, report) {
    if (datum.kind === "secret" || datum.kind === "map")
      return rejectValue(datum, option, this.expects(option), report);
    if (datum.kind === "file") return { kind: "content", text: datum.text };
    const text = plainText(datum);
    // In the oldest versions, `*` means all hosts.
    if (text !== undefined && (text === "*" || /^(?:file:\/\/)?\//.test(text))) {
      if (text !== "*" || option.default === "*") return { kind: "text", text };
      return rejectValue(datum, option, `${this.expects(option)}; omit the setting to allow all agents`, report);
    }
    const hosts = list.read(datum, { ...option, unique: true }, report);
    if (hosts?.kind !== "list") return undefined;
    return { kind: "content", text: joinTexts(hosts.items.flatMap((host) => [host, "\n"])) };
  },
};
