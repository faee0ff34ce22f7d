// Reads systemd unit files.
import { unknownMarker } from "./shell-words.ts";
import {
  decoded,
  join,
  matchAll,
  replaceAll,
  setting,
  slice,
  toText,
  toTraced,
  trim,
  type TracedSetting,
  type Traceable,
  type Traced,
} from "./traced.ts";

export interface UnitSetting {
  /** With its section: `Service.ExecStart`. */
  readonly key: string;
  /** The raw value, including quotes. */
  readonly value: string;
  readonly traced: TracedSetting;
}

export function parseUnit(text: Traceable): readonly UnitSetting[] {
  const settings: UnitSetting[] = [];
  let section = "";
  let pending: Traced[] = [];
  for (const [, line = { text: "" }] of matchAll(toTraced(text), /([^\n]*?)(?:\r?\n|$)/dg)) {
    if (/^\s*[#;]/.test(line.text)) continue;
    if (line.text.endsWith("\\")) {
      pending.push(slice(line, 0, line.text.length - 1));
      continue;
    }
    const whole = trim(join([...pending, line], " "));
    pending = [];
    if (/^\[.*\]$/.test(whole.text)) section = whole.text.slice(1, -1);
    const [start = "", key] = /^([\w-]+)\s*=\s*/.exec(whole.text) ?? [];
    if (key === undefined) continue;
    const traced = setting("key", slice(whole, 0, key.length), slice(whole, start.length));
    settings.push({ key: `${section}.${key}`, value: traced.text, traced });
  }
  return settings;
}

const escapes: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
  s: " ",
};

function unescape(text: string): string {
  return text.replaceAll(/\\(x[\da-f]{2}|u[\da-f]{4}|[0-7]{3}|[^])/gi, (_, escape: string) => {
    if (/^[xu]./.test(escape)) return String.fromCharCode(Number.parseInt(escape.slice(1), 16));
    if (/^[0-7]{3}$/.test(escape)) return String.fromCharCode(Number.parseInt(escape, 8));
    return escapes[escape] ?? escape;
  });
}

/** A word, including its quotes and escapes. */
const rawWord = /\s*((?:[^\s"'\\]|\\[^]|"(?:[^"\\]|\\[^])*"|'(?:[^'\\]|\\[^])*')+)/dgy;
/** A double-quoted, single-quoted or unquoted part of a word. */
const wordPart = /"((?:[^"\\]|\\[^])*)"|'((?:[^'\\]|\\[^])*)'|((?:\\[^]|[^"'\\])+)/g;

/**
 * Splits a value into words as systemd does. With variables, `$NAME` and `${NAME}` are replaced, as in commands; without, `$` has
 * no special meaning, as in `Environment=`.
 */
export function splitTracedWords(value: Traced, variables?: ReadonlyMap<string, Traceable>): readonly Traced[] {
  const words: Traced[] = [];
  for (const [, raw = { text: "" }] of matchAll(value, rawWord)) {
    const word = decoded(raw, unquote(raw.text));
    if (variables === undefined) words.push(word);
    else if (/^\$\w+$/.test(raw.text))
      words.push(...splitTracedWords(toTraced(variables.get(raw.text.slice(1)) ?? "")));
    else words.push(expand(word, variables));
  }
  return words;
}

export function splitWords(value: string, variables?: ReadonlyMap<string, string>): readonly string[] {
  return splitTracedWords({ text: value }, variables).map(toText);
}

function unquote(raw: string): string {
  let word = "";
  for (const [, double, single, plain] of raw.matchAll(wordPart)) word += unescape(double ?? single ?? plain ?? "");
  return word.replaceAll("%%", "%");
}

/** `${NAME}` stays one word, and `$$` is a dollar sign. A directory that no collected file sets is unknown. */
function expand(word: Traced, variables: ReadonlyMap<string, Traceable>): Traced {
  return replaceAll(word, /\$\$|\$\{(\w+)\}(?=(\/)?)/g, ([, name, slash]) =>
    name === undefined ? "$" : (variables.get(name) ?? (slash === undefined ? "" : unknownMarker)),
  );
}
