// Strings, hosts, IP addresses, URLs, paths and percentages.
import { isIPv4, isIPv6 } from "../ip-address.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { replaceText, diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import { isKnown, revealOutline } from "../../../support/secret.ts";
import { spanText, type Span } from "../../text/source.ts";
import { emptyValue, notInEnum, outOfRange, wrongType } from "../codes.ts";
import { plainText, showDatum, type Datum } from "../datum.ts";
import type { Option } from "../option.ts";
import { describeAvailability } from "../shape.ts";
import type { Value } from "../value.ts";
import type { Report, ValueType } from "../value-type.ts";

/** Reports a type mismatch, with a fix if there is an obvious replacement. */
export function rejectValue(
  datum: Datum,
  { name: key }: Pick<Option, "name">,
  expected: string,
  report: Report,
  replacement?: string,
): undefined {
  const data = { key, expected, found: showDatum(datum) };
  if (replacement === undefined) return report(diagnose(wrongType, datum.span, data));
  const written = spanText(datum.span);
  // Replacing a variable or an interpolation would hard-code its current value.
  const isLiteral = written === (datum.kind === "string" ? `"${datum.text}"` : plainText(datum));
  const fix = isLiteral
    ? { ...replaceText(datum.span, replacement), safe: isSameValue(plainText(datum) ?? "", replacement) }
    : undefined;
  return report(diagnose(wrongType, datum.span, { ...data, hint: `use \`${replacement}\`` }, { fix }));
}

/** Whether two spellings differ only in quotes, case, a space before the unit, or the name of a size: `4 GiB`, `4G`, `4GB`. */
function isSameValue(written: string, replacement: string): boolean {
  const text = written.toLowerCase().replace(/(?<=\d) (?=[a-z])/, "");
  if (/^[\d.]+[KMGT]B$/.test(replacement)) return text.replace(/i?b?$/, "b") === replacement.toLowerCase();
  return written === replacement || text === replacement;
}

/** Accepts words, strings, secrets and files. An empty string is an error unless the option's pattern allows it. */
function readText(datum: Datum, option: Option, expected: string, report: Report): Value | undefined {
  if (datum.kind === "list" || datum.kind === "map") return rejectValue(datum, option, expected, report);
  if (revealOutline(datum.text) === "" && !(option.pattern !== undefined && new RegExp(option.pattern).test("")))
    return report(diagnose(emptyValue, datum.span, { key: option.name }));
  return { kind: "text", text: datum.text };
}

/** A type for non-empty strings that satisfy `accepts`. */
export function textType(
  expected: string,
  accepts: (text: string) => boolean,
  secrets: "allowed" | "rejected",
): ValueType {
  return {
    expects: () => expected,
    read(datum, option, report) {
      if (datum.kind === "secret" && secrets === "rejected") return rejectValue(datum, option, expected, report);
      const value = readText(datum, option, expected, report);
      if (value?.kind !== "text") return value;
      if (!isKnown(value.text)) return value;
      if (!accepts(revealOutline(value.text))) return rejectValue(datum, option, expected, report);
      return isAllowed(datum, revealOutline(value.text), option, report) ? value : undefined;
    },
  };
}

/** Reports a value that is not in `values` or doesn't match `pattern`. A separate check validates module names. */
export function isAllowed(datum: Datum, text: string, option: Option, report: Report): boolean {
  const { values, pattern, expects = "a different value" } = option;
  if (!isKnown(text)) return true;
  if (values !== undefined && option.modules !== true && !values.includes(text)) {
    report(unknownWord(datum.span, showDatum(datum), text, option));
    return false;
  }
  if (pattern === undefined || new RegExp(pattern, "u").test(text)) return true;
  rejectValue(datum, option, expects, report);
  return false;
}

const maxWords = 12;

/** The diagnostic for a value that is not in the option's enumeration. */
export function unknownWord(span: Span, found: string, text: string, option: Option): Diagnostic {
  const { values = [] } = option;
  const elsewhere = describeAvailability(option.facts.words ?? [], text);
  const near = elsewhere === undefined ? (nearest(text, values) ?? matchByPrefix(text, values)) : undefined;
  const family = text.includes("/")
    ? values.filter((value) => value.startsWith(text.slice(0, text.indexOf("/") + 1)))
    : [];
  const excerpt = values.length > maxWords ? ({ excerpt: "nearest" } as const) : {};
  const shown = values.length > maxWords ? (family.length > 0 ? family : values.slice(0, maxWords)) : values;
  const fix = near === undefined ? undefined : replaceText(span, near);
  const data = { key: option.name, found, values: shown, nearest: near, elsewhere, ...excerpt };
  return diagnose(notInEnum, span, data, { fix });
}

/** Suggests a value by prefix: `WARN` for `warning`, or `WARNING` for `warn`. */
function matchByPrefix(text: string, values: readonly string[]): string | undefined {
  const written = text.toLowerCase();
  return values.find((value) => written.startsWith(value.toLowerCase()) || value.toLowerCase().startsWith(written));
}

export const string: ValueType = {
  expects({ values, expects = "a string", modules }) {
    if (values === undefined) return expects;
    const words = values.length === 0 ? [] : [`one of ${values.join(", ")}`];
    return [...words, ...(modules === true ? ["the name of a module"] : [])].join(", or ");
  },
  read(datum, option, report) {
    // Secrets are rejected for enumerations, because listing the valid values would hint at the secret.
    if (datum.kind === "secret" && option.values !== undefined) {
      return rejectValue(datum, option, this.expects(option), report);
    }
    const value = readText(datum, option, this.expects(option), report);
    return value?.kind === "text" && !isAllowed(datum, revealOutline(value.text), option, report) ? undefined : value;
  },
};

/** A host name or address without scheme and port. Host names are public, so secrets are rejected. */
export const host = textType(
  "a host name or address",
  (text) => isIPv6(text) || /^[A-Za-z0-9_.-]+$/.test(text),
  "rejected",
);

export const ip = textType("an IP address", (text) => isIPv4(text) || isIPv6(text), "rejected");
export const ipv4 = textType("an IPv4 address", isIPv4, "rejected");
export const ipv6 = textType("an IPv6 address", isIPv6, "rejected");

/** Secrets are allowed, because URLs can contain passwords. */
export const url = textType(
  "a URL such as http://example.com",
  (text) => /^[A-Za-z][A-Za-z0-9+.-]*:\S+$/.test(text),
  "allowed",
);

/** In the output directory on Windows, a backslash separates names too. */
const dotSegment = /\/\.(?:\/|$)|[\\/]\.\.(?:[\\/]|$)/;

/** An absolute path without `.` and `..`, or a URL such as `file:///…`. */
function isPlainPath(text: string): boolean {
  return /^(?:\/|file:\/|[a-z]+:\/\/)/.test(text) && !/[\n\r]/.test(text) && !dotSegment.test(text);
}

/** If the option names a file, `file("…")` and `secret("…")` provide its content; the target determines its path on the node. */
export const path: ValueType = {
  expects: () => "an absolute path",
  read(datum, option, report) {
    if (datum.kind === "secret" || datum.kind === "file") {
      if (option.facts.file !== true) return rejectValue(datum, option, this.expects(option), report);
      return { kind: "content", text: datum.text, file: datum.file };
    }
    // Most daemons would treat `file:` as a directory name.
    const isFileUrl = plainText(datum)?.startsWith("file:/") === true;
    if (isFileUrl && option.pattern?.startsWith("^file:") !== true && option.facts.takesFileUrl !== true)
      return rejectValue(datum, option, "an absolute path, not a URL", report);
    const hasDotSegment =
      (datum.kind === "string" || datum.kind === "word") && datum.text.startsWith("/") && dotSegment.test(datum.text);
    const expected = hasDotSegment ? "an absolute path without `.` and `..`" : this.expects(option);
    return textType(expected, isPlainPath, "rejected").read(datum, option, report);
  },
};

/** From 0 to 100; Mesos reads `50%`. */
export const percentage: ValueType = {
  expects: () => "a percentage such as 50%",
  read(datum, option, report) {
    const text = plainText(datum);
    const digits = text === undefined ? null : /^(\d+(?:\.\d+)?)%?$/.exec(text);
    if (digits?.[1] === undefined) return rejectValue(datum, option, this.expects(option), report);
    if (Number(digits[1]) > 100) {
      const data = { key: option.name, found: showDatum(datum), range: "between 0% and 100%" };
      return report(diagnose(outOfRange, datum.span, data));
    }
    return { kind: "text", text: `${digits[1]}%` };
  },
};

// Fast path for nearly all strings. V8 takes almost a millisecond to compile the Unicode expression.
const plain = /^[\t\n -~]*$/;

/** Whether all daemons and init systems can read the string. Some of them drop values with control characters. */
export function isPrintable(text: string): boolean {
  return plain.test(text) || !/\p{Cs}|\p{Noncharacter_Code_Point}|(?![\t\n])\p{Cc}/u.test(text);
}

/** Describes the expected value in messages. */
export const printableText = "a string without control characters";
