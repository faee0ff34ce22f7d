// Parses and formats values according to their option's type.
//
// Each file in types/ implements `ValueType` for some of the types that targets/ gives to options. For `tickTime = 3s`:
//
//     datum    the value as the cluster file has it, with its position    the word `3s`
//     option   the option's type, unit and limits in one version          a duration, in milliseconds
//     value    what `readValue` returns, through types/amount.ts          { kind: "duration", milliseconds: 3000 }
//     text     what `printValue` returns for the daemon                   3000
import { joinTexts, revealOutline, type Text } from "../../support/secret.ts";
import type { Datum } from "./datum.ts";
import type { Option, TypeName } from "./option.ts";
import type { Value } from "./value.ts";
import type { Report, ValueType } from "./value-type.ts";
import { attributes } from "./types/attributes.ts";
import { duration, printDuration, printSize, rate, size } from "./types/amount.ts";
import { boolean, integer, number, port } from "./types/number.ts";
import { resources } from "./types/resources.ts";
import { credentials } from "./types/credentials.ts";
import { json, printJson } from "./types/json.ts";
import { list, ranges, weights, whitelist } from "./types/lists.ts";
import {
  host,
  ip,
  ipv4,
  ipv6,
  path,
  percentage,
  rejectValue,
  string,
  url,
  isPrintable,
  printableText,
} from "./types/text.ts";
import { users } from "./types/users.ts";
import { master, printZk, zk, zkHosts, zkPath } from "./types/zk.ts";

const types: Readonly<Record<TypeName, ValueType>> = {
  string,
  boolean,
  integer,
  number,
  duration,
  size,
  path,
  port,
  ip,
  ipv4,
  ipv6,
  host,
  url,
  list,
  zk,
  "zk-hosts": zkHosts,
  "zk-path": zkPath,
  master,
  json,
  resources,
  attributes,
  credentials,
  users,
  percentage,
  rate,
  ranges,
  whitelist,
  weights,
};

/** Returns undefined, and reports at least one diagnostic, if the datum is invalid. */
export function readValue(datum: Datum, option: Option, report: Report): Value | undefined {
  const value = types[option.type].read(datum, option, report);
  if (value === undefined || value.kind === "number" || value.kind === "boolean" || value.kind === "duration")
    return value;
  // File contents are copied verbatim, so reject only characters that UTF-8 files and environment variables can't hold.
  const readable =
    value.kind === "content"
      ? !/\0|\p{Cs}/u.test(revealOutline(value.text))
      : isPrintable(revealOutline(printValue(value, option)));
  return readable ? value : rejectValue(datum, option, printableText, report);
}

/** Parses a daemon's argument, or the contents of the file that the option names. Undefined if the value is invalid. */
export function readText(text: string, option: Option, from: "argument" | "file" = "argument"): Value | undefined {
  const span = { source: { uri: "", name: "", text }, start: 0, end: text.length };
  const read = (kind: "word" | "string" | "file"): Value | undefined =>
    readValue({ kind, text, span }, option, () => undefined);
  return from === "file" ? read("file") : (read("word") ?? read("string"));
}

/** Formats a value for its daemon, unquoted. The result is a secret if any part is. `tick` is in milliseconds. */
export function printValue(value: Value, option: Option, tick = 1): Text {
  switch (value.kind) {
    case "text":
    case "content":
    case "number":
      return value.text;
    case "boolean":
      return String(value.value);
    case "duration":
      return printDuration(value.milliseconds, option, tick);
    case "size":
      return printSize(value.bytes, option);
    case "list":
      return joinTexts(value.items, option.separator ?? ",");
    case "zk":
      return printZk(value, option);
    case "json":
      return printJson(value.json);
    case "pairs":
      return value.pairs.map(({ name, text }) => `${name}:${text}`).join(";");
  }
}

/** Describes the values of an option: `a duration such as 30s`. */
export function expectedOf(option: Option): string {
  return types[option.type].expects(option);
}
