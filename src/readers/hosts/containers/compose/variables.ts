// Interpolates Compose variables such as `${NAME:-default}`, and parses the files that set them.
import { unknownMarker } from "../../syntax/shell-words.ts";
import {
  decoded,
  expanded,
  join,
  matchAll,
  setting,
  slice,
  toText,
  toTraced,
  type TracedSetting,
  type Traceable,
  type Traced,
} from "../../syntax/traced.ts";
import { withoutComments } from "../start-script.ts";

export type Variables = ReadonlyMap<string, Traceable>;

/**
 * The unknown value that `resolveProject` gives to a variable that the project requires but doesn't set, because the user's shell
 * may set it. Any file that does set the variable, such as the `.env` of an included file, overrides it.
 */
export const unknownShellValue: Traced = { text: unknownMarker };

export interface Interpolated extends Traced {
  /** Variables that the string uses but that are unset. Compose uses their defaults, or treats them as empty. */
  readonly unset: readonly string[];
}

interface Draft {
  readonly parts: Traceable[];
  readonly unset: string[];
}

/** A `${NAME:-` whose brace isn't closed yet, with the text after the operator. */
interface OpenBrace extends Draft {
  readonly name: string;
  readonly operator: string;
  readonly start: number;
}

const tokens = /\$\$|\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)(:?[-+?])?|[^$}]+|[$}]/g;

/** Expands `$NAME` and `${NAME}`, including operators and nesting. `$$` is a dollar sign, and quotes aren't special. */
export function interpolate(text: Traceable, variables: Variables): Interpolated {
  const written = toTraced(text);
  if (!written.text.includes("$")) return { ...written, unset: [] };
  const whole: Draft = { parts: [], unset: [] };
  const open: OpenBrace[] = [];
  const close = (brace: OpenBrace, end: number): void => {
    const [{ parts, unset }, current] = [expandReference(brace, variables), open.at(-1) ?? whole];
    current.parts.push(expanded(slice(written, brace.start, end), join(parts)));
    for (const name of unset) current.unset.push(name);
  };
  for (const { 0: token, 1: plain, 2: braced, 3: operator = "", index: start } of written.text.matchAll(tokens)) {
    const end = start + token.length;
    const closed = token === "}" ? open.pop() : undefined;
    if (closed !== undefined) close(closed, end);
    else if (plain !== undefined) close({ name: plain, operator: "", start, parts: [], unset: [] }, end);
    else if (braced !== undefined) open.push({ name: braced, operator, start, parts: [], unset: [] });
    else (open.at(-1) ?? whole).parts.push(slice(written, token === "$$" ? start + 1 : start, end));
  }
  for (const { name, operator, parts } of open) whole.parts.push(`\${${name}${operator}`, join(parts));
  return { ...join(whole.parts), unset: whole.unset };
}

function expandReference(brace: OpenBrace, variables: Variables): Draft {
  const { name, operator } = brace;
  const value = variables.get(name);
  // With a colon, an empty variable counts as not set.
  const isSet = value !== undefined && (toText(value) !== "" || !operator.startsWith(":"));
  if (operator.endsWith("+")) return isSet ? brace : { parts: [], unset: [] };
  if (isSet) return { parts: [value], unset: [] };
  return operator.endsWith("-") ? { parts: brace.parts, unset: [name, ...brace.unset] } : { parts: [], unset: [name] };
}

const assignment =
  /^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*(?:[=:][ \t]*(?:'((?:[^'\\]|\\[^])*)'|"((?:[^"\\]|\\[^])*)"|(.*))|$)/dgm;

/**
 * The variables that a text uses without a default: `$NAME`, `${NAME}` and `${NAME:?}`. A line with only `- NAME`, `NAME:` or
 * `NAME` counts too, because it passes that variable on to the container. Comments don't count.
 */
export function listRequired(text: string): readonly string[] {
  const uses = /(?<!\$)\$(?:([A-Za-z_]\w*)|\{(\w+)(?=\}|:?\?))|^[ \t]*(?:- +)?([A-Z][A-Z\d_]*):?[ \t]*$/gm;
  return [...withoutComments(text).matchAll(uses)].map((match) => match.slice(1).join(""));
}

/** `\$` becomes `$$`, because the value is interpolated next, which turns that into one literal dollar sign. */
const escapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", $: "$$" };

interface VariableFile {
  readonly variables: ReadonlyMap<string, TracedSetting>;
  readonly unset: readonly string[];
  /** The variables whose values use an unset one that has no default. */
  readonly uncertain: ReadonlySet<string>;
}

/**
 * Reads `.env` or an `env_file`. Except in single quotes, a value can use other variables. In the order of precedence, those are
 * `known`, the earlier lines of this file, and `earlier`, which has the variables of the service's previous `env_file` entries.
 */
export function parseVariables(file: Traced, known: Variables, earlier: Variables = new Map()): VariableFile {
  const variables = new Map<string, TracedSetting>();
  const visible = new Map(known);
  const hasKnownValue = (name: string): boolean => (known.get(name) ?? unknownShellValue) !== unknownShellValue;
  for (const [name, value] of earlier) if (!hasKnownValue(name)) visible.set(name, value);
  const unset: string[] = [];
  const uncertain = new Set<string>();
  for (const [line, writtenName = line, single, double, plain] of matchAll(file, assignment)) {
    const name = writtenName.text;
    const written = single ?? double ?? plain;
    if (written === undefined) {
      // A name without a value passes on a known variable.
      const passed = known.get(name);
      if (passed !== undefined) variables.set(name, setting("variable", writtenName, expanded(writtenName, passed)));
      continue;
    }
    const unquoted =
      single?.text.replaceAll("\\'", "'") ??
      double?.text.replaceAll(/\\([nrt$"\\])/g, (_, letter: string) => escapes[letter] ?? letter) ??
      written.text.replace(/ #.*/, "").trim();
    const text = decoded(written, unquoted);
    const value = single === undefined ? interpolate(text, visible) : { ...text, unset: [] };
    variables.set(name, setting("variable", writtenName, value));
    const lacksValue = value.unset.length > 0 && listRequired(unquoted).some((each) => !visible.has(each));
    // Without `PWD`, `A=$PWD/data` is uncertain. It stays out of `visible`, so that a later `B=$A/x` is uncertain too.
    if (lacksValue) uncertain.add(name);
    else if (!hasKnownValue(name)) visible.set(name, value);
    unset.push(...new Set(value.unset));
  }
  return { variables, unset, uncertain };
}
