// Reads a name, a label or an address from a JSON file, which a person or a template may have written.
import { plainText, type Datum } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { excerpt } from "../../syntax/problem.ts";
import { asSeen } from "../../text/decode.ts";
import { jsonInvalid } from "../codes.ts";

/** The delimiters of Jinja, Go, Terraform, the shell and ERB. */
const delimiters = [
  ["{{", "}}"],
  ["{%", "%}"],
  ["${", "}"],
  ["<%", "%>"],
] as const;

/** Returns any other datum unchanged, and undefined if an error was reported. */
export function asTyped(datum: Datum, report: Report): Datum | undefined {
  const written = datum.span.source.readBy === undefined ? undefined : plainText(datum);
  if (written === undefined) return datum;
  const text = asSeen(written);
  if (delimiters.some(([open, close]) => text.includes(open) && text.indexOf(open) < text.lastIndexOf(close))) {
    const words = {
      message: `\`${excerpt(text)}\` is a template that wasn't evaluated`,
      label: "not a value",
      help: "write the value itself where this file is generated from; `ansible-inventory` prints templates as they are",
    };
    return report(diagnose(jsonInvalid, datum.span, words));
  }
  return text === written || datum.kind !== "string" ? datum : { ...datum, text };
}
