// Recovers from errors in `key = value` and `key: value`: a wrong or missing separator, and too few or too many values.
import type { PartHooks } from "../../../../grammar/parser.ts";
import type { Fix } from "../../diagnostics/code.ts";
import { spanText, type Span } from "../../text/source.ts";
import { withoutDigitGroups } from "../amounts.ts";
import * as problems from "../problem.ts";
import { replace, type Reader } from "../reader.ts";
import { selectorSetting, type Syntax, type ValueSyntax } from "../syntax.ts";
import type { Parts } from "../tree.ts";
import { getModifier } from "./declarations.ts";

type Separator = "=" | ":";

/** Parses the value as a list, so that `roles = web, batch` gets one error, and then checks the whole assignment. */
export function expectAssignedValue(reader: Reader, expected: Separator, afterValue?: () => void): PartHooks<Parts> {
  return {
    asList: {
      continues({ previous }) {
        if (previous === "nothing") return reader.startsValue();
        // In a map, a comma after the value starts the next entry.
        return previous === "comma" || (expected === "=" && reader.continuesValues());
      },
    },
    after(parts) {
      checkAssignment(reader, parts, expected);
      combineValues(reader, parts);
      afterValue?.();
    },
  };
}

function getKey(parts: Parts): Syntax | undefined {
  return parts.NAME ?? parts.WORD ?? parts.STRING;
}

function checkAssignment(reader: Reader, parts: Parts, expected: Separator): void {
  const key = getKey(parts);
  const separator = parts[expected];
  if (separator === undefined) {
    reportMissingSeparator(reader, parts, expected);
  } else if (separator.image !== expected && key !== undefined) {
    const span = reader.spanOf(separator);
    const fix = expected === "=" ? replaceColon(span, key, parts.items.length) : replaceEquals(span);
    reader.report(span, problems.wrongSeparator(spanText(key.span), expected), fix);
  } else if (parts.items.length === 0) {
    reader.missing("a value", separator);
  }
}

const commandLineFlag = /^--?[A-Za-z]/;

function reportMissingSeparator(reader: Reader, parts: Parts, expected: Separator): void {
  const key = getKey(parts);
  if (key === undefined) return;
  const hasValue = parts.items.length > 0;
  if (!hasValue && commandLineFlag.test(spanText(key.span))) {
    reader.report(key.span, problems.flagAsSetting(spanText(key.span)));
  } else if (getModifier(parts) !== "drop") {
    if (expected === "=" && !hasValue) reader.missing("`=` and a value", key);
    else reader.missingToken(expected, key, hasValue);
  }
}

/** The fix is safe for `key: value`. Without the space, the text may be an address such as `zk1:2181`. */
function replaceColon(span: Span, key: Syntax, valueCount: number): Fix {
  const precedesSpace = /\s/.test(span.source.text.charAt(span.end));
  const text = key.span.end === span.start ? " =" : "=";
  return { title: "Write `=`", edits: [{ span, text }], safe: valueCount === 1 && precedesSpace };
}

/** The fix is never safe, because a `=` in a map can also mean that the map's `}` is missing. */
function replaceEquals(span: Span): Fix {
  return { title: "Write `:`", edits: [{ span, text: ":" }], safe: false };
}

/** Replaces several comma-separated values with one list. */
function combineValues(reader: Reader, parts: Parts): void {
  const items = parts.items as ValueSyntax[];
  if (parts.value === undefined || items.length < 2) return;
  const key = getKey(parts);
  const name = key === undefined ? "" : spanText(key.span);
  const span = { ...reader.since(parts.first), start: parts.value.span.start };
  // A selector needs no brackets.
  if (name === selectorSetting) {
    parts.value = { kind: "list", items, span };
  } else {
    reportCommas(reader, name, span, items.length);
    parts.value = { kind: "list", items, span, hasError: true };
  }
}

/** Matches `1,5GB` and `10.0.0,1`. */
const commaInsteadOfDot = /^\d+,\d\d?[A-Za-z]*$|^\d+(?:[.,]\d+){2,3}$/;
/** Matches `60,000`, `1,5GB` and `10.0.0,1`, but not `100,200` or `0,1`, which can also be lists. */
const evidentNumber = /,0\d|[A-Za-z.]/;

/** Reports a value with commas, which is either a list without brackets or a number. */
function reportCommas(reader: Reader, key: string, span: Span, itemCount: number): void {
  const text = spanText(span);
  const needsDot = itemCount === 2 && commaInsteadOfDot.test(text);
  const number = withoutDigitGroups(text) ?? (needsDot ? text.replace(",", ".") : undefined);
  if (number === undefined) {
    const fix = { title: "Put it in brackets", edits: [{ span, text: `[${text}]` }] };
    reader.report(span, problems.listWithoutBrackets(key, `[${text}]`), fix);
  } else {
    const mayBeList = !evidentNumber.test(text);
    reader.report(span, problems.commaInNumber(text, number, mayBeList), mayBeList ? undefined : replace(span, number));
  }
}
