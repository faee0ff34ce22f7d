// Booleans and numbers.
import { diagnose, replaceText, reword } from "../../diagnostics/code.ts";
import { spanText } from "../../text/source.ts";
import { wrongType } from "../codes.ts";
import { plainText, showDatum } from "../datum.ts";
import type { Limits } from "../number-range.ts";
import type { Value } from "../value.ts";
import type { Report, ValueType } from "../value-type.ts";
import { isWithin, plainScale } from "./limits.ts";
import { isAllowed, rejectValue } from "./text.ts";

const wordsForTrue = ["true", "yes", "on", "1"];
const wordsForFalse = ["false", "no", "off", "0"];

/**
 * Only `true` and `false` are allowed: Mesos rejects `yes` and `TRUE`, and ZooKeeper before 3.7 parses `yes` as false.
 * An option whose `form` is `flag` can't be disabled if it is enabled by default.
 */
export const boolean: ValueType = {
  expects: () => "true or false",
  read(datum, option, report) {
    if (datum.kind === "word" && (datum.text === "true" || datum.text === "false")) {
      const off = datum.text === "false";
      if (!isAllowed(datum, datum.text, option, report)) return undefined;
      if (!off || option.form !== "flag" || option.default !== true) return { kind: "boolean", value: !off };
      const hint = "this version cannot disable the option; remove the setting";
      return report(
        diagnose(wrongType, datum.span, { key: option.name, expected: "true", found: showDatum(datum), hint }),
      );
    }
    const text = plainText(datum)?.toLowerCase() ?? "";
    const replacement = wordsForTrue.includes(text) ? "true" : wordsForFalse.includes(text) ? "false" : undefined;
    return rejectValue(datum, option, this.expects(option), report, replacement);
  },
};

/** `0.1` for `10%`. */
function fractionOf(text: string): string | undefined {
  const [, percent] = /^(100|\d\d?(?:\.\d{1,3})?) ?%$/.exec(text) ?? [];
  return percent && String(Number(`${percent}e-2`));
}

/** `16.0` and `016` are `16`, as for Mesos. Any other text is unchanged. */
export function normalizeNumber(text: string): string {
  const [, whole, fraction = ""] = /^(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  if (whole === undefined) return text;
  const digits = fraction.slice(0, Array.from(fraction).findLastIndex((digit) => digit !== "0") + 1);
  return whole.replace(/^0+(?=\d)/, "") + (digits && `.${digits}`);
}

/** `shape` matches the digits. */
function numberType(expected: string, shape: RegExp, defaults: Limits): ValueType {
  return {
    expects: () => expected,
    read(datum, option, report): Value | undefined {
      const text = plainText(datum);
      if (datum.kind !== "word" || text === undefined || !shape.test(text)) {
        const unquoted = datum.kind === "string" && shape.test(datum.text) ? datum.text : undefined;
        const fraction = option.maximum === 1 ? fractionOf(text ?? "") : undefined;
        return rejectValue(
          datum,
          option,
          expected,
          report,
          unquoted ?? (fraction && shape.test(fraction) ? fraction : undefined),
        );
      }
      const value = Number(text);
      const limits: Limits = { ...defaults, ...option };
      const reportRange: Report = (diagnostic) => {
        const fraction = option.maximum === 1 ? fractionOf(`${text}%`) : undefined;
        if (fraction === undefined || !shape.test(fraction) || value <= 1) return report(diagnostic);
        const fix = spanText(datum.span) === text ? replaceText(datum.span, fraction) : undefined;
        return report(reword(diagnostic, { help: `the value is a fraction: for ${text}%, use \`${fraction}\`` }, fix));
      };
      const isValid =
        isWithin(value, limits, plainScale, datum, option, reportRange) && isAllowed(datum, text, option, report);
      return isValid ? { kind: "number", value, text: text.includes(".") ? normalizeNumber(text) : text } : undefined;
    },
  };
}

// A double represents 15 digits exactly, and no option needs more.
export const integer = numberType("a whole number", /^-?\d{1,15}$/, {});
export const number = numberType("a number", /^-?\d+(?:\.\d+)?$/, {});
export const port = numberType("a port number", /^-?\d+$/, { minimum: 1, maximum: 65535 });
