// Follows each secret in a command through the interpreters that parse it, and quotes it for those that are shells.
//
// A command gets a secret through a variable, so its own shell never parses the value. But a program that it starts may:
//
//     ssh db "login '${password}'"           the remote shell reads the password between single quotes
//     python3 -c "login('${password}')"      Python reads it as part of its code
//
// The folder handles the first line in four steps. A hole, shown here as ①, is one character that stands for a secret.
//
//     outline.ts        replaces each secret with a hole   ssh db "login '①'"
//     shell-script.ts   splits that outline into words     ["ssh", "db", "login '①'"]
//     interpreters.ts   finds the words that are code      { program: "ssh", language: "shell", text: "login '①'" }
//     this file         parses that code, recursively      ① → { places: [{ within: "single-quotes", … }] }
//
// That result is the secret's route. With it, `quoteFor` turns the password `it's` into `it'\''s`.
//
// mesosc quotes only for shells. The route of the second line therefore has no places, but a limit: `python3` misreads a password
// with `'` or `\`. The check `secret-interpreted` reports limits.
import { Secret } from "../../../support/secret.ts";
import { codeOf, type Code } from "./interpreters.ts";
import { holesIn, isHole } from "./outline.ts";
import { parseScript, type Command, type Place } from "./shell-script.ts";

/** A restriction on a secret's value, because it reaches an interpreter for which mesosc can't quote it. */
export interface Limit {
  readonly program: string;
  /** The characters that the interpreter wouldn't read as text. */
  readonly special: Special;
}

export interface Special {
  readonly pattern: RegExp;
  /** For messages. */
  readonly words: string;
}

/** The interpreters that parse a secret's value, such as the remote shell of `ssh`. */
export interface Route {
  /** Its place in the script of each shell, the innermost first. */
  readonly places: readonly Place[];
  readonly limit?: Limit | undefined;
}

/** By hole. Omits a secret that is only an argument, and one that is a whole script, which is meant as code. */
export function routesIn(commands: readonly Command[]): ReadonlyMap<string, Route> {
  const routes = new Map<string, Route>();
  for (const code of commands.flatMap(codeOf)) {
    const { program, language, text } = code;
    // `sh -c ①` is meant to run the secret. But `printf ①` ("format") and `sudo -i login ①` ("variables") take it for plain text.
    const isWholeScript = isHole(text.trim()) && language !== "variables" && language !== "format";
    if (holesIn(text).length === 0 || isWholeScript) continue;
    if (language !== "shell") {
      for (const hole of holesIn(text))
        routes.set(hole, { places: [], limit: { program, special: specialIn(code, hole) } });
      continue;
    }
    const script = parseScript(text);
    const inner = routesIn(script.commands);
    for (const [hole, place] of script.places) {
      const { places = [], limit } = inner.get(hole) ?? {};
      const special = unquotableAt(place);
      routes.set(hole, { places: [...places, place], limit: limit ?? (special && { program, special }) });
    }
  }
  return routes;
}

/** The value for the secret's variable. It is unchanged unless it has characters that are special in their place. */
export function quoteFor(route: Route | undefined, secret: Secret): Secret {
  return route === undefined ? secret : Secret.quoted(secret, (text) => route.places.reduce(quoteAt, text));
}

export function singleQuoted(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** Also matches the start of a comment, a home directory, and bash's brace expansion. */
const specialInWord = /[\t\n "$&'()*;<>?[\\`|]|^#|(?:^|:)~|\{.*(?:,|\.\.).*\}/;

const quotings: Readonly<Record<Place["within"], (text: string) => string>> = {
  word: (text) => (specialInWord.test(text) ? singleQuoted(text) : text),
  "single-quotes": (text) => singleQuoted(text).slice(1, -1),
  "double-quotes": (text) => text.replaceAll(/["$\\`]/g, String.raw`\$&`),
  document: (text) => text.replaceAll(/[$\\`]/g, String.raw`\$&`),
  "quoted-document": (text) => text,
  comment: (text) => text,
};

function quoteAt(text: string, { within, backquotes }: Place): string {
  let quoted = quotings[within](text);
  // Inside "`…`", bash mistakes the inner quotes for the end of the outer ones, and expands braces.
  if (backquotes > 0 && within === "double-quotes") quoted = quoted.replaceAll(/\{(?=.*(?:,|\.\.).*\})/g, '"\\{"');
  for (let level = 0; level < backquotes; level++) quoted = quoted.replaceAll(/[\\`]/g, String.raw`\$&`);
  return quoted;
}

const punctuation: Special = { pattern: /[^\w.,:=@+/\u0080-\uffff-]/, words: "spaces or special characters" };

function unquotableAt({ within, isJoined, isInExpansion }: Place): Special | undefined {
  // No quoting is reliable directly after a `\` or a `$` (`isJoined`), or inside an expansion such as `${NAME:-①}`.
  if (isJoined || isInExpansion) return punctuation;
  const endsWithLine = within === "comment" || within.endsWith("document");
  return endsWithLine ? { pattern: /\n/, words: "line breaks" } : undefined;
}

/** The characters that the language wouldn't read as text at the hole: `'` and `\` for Python's `login('①')`. */
function specialIn({ language, text }: Code, hole: string): Special {
  const before = text.slice(0, text.indexOf(hole));
  if (language === "variables") return anyOf("$");
  if (language === "format") return anyOf("%\\");
  if (language === "sed") return anyOf(`\\&${[...before.matchAll(/\bs([^\w\s])/g)].at(-1)?.[1] ?? ""}`);
  const quote = openQuoteIn(before);
  if (quote === undefined) return punctuation;
  // In standard SQL, only the quote is special. An earlier backslash or an `E'…'` string suggests that backslashes are special
  // too.
  if (language === "sql" && !/\\|\bE'/i.test(before)) return anyOf(quote);
  // "piped" code is what `echo` or `printf` prints into an interpreter, which may be a shell.
  const interpolates = quote === "`" || (quote === '"' && (language === "perl" || language === "piped"));
  return anyOf(`${quote}\\${interpolates ? "$`" : ""}${interpolates && language === "perl" ? "@" : ""}`);
}

/** The quotation mark of the string in which this code ends. */
export function openQuoteIn(code: string): string | undefined {
  let open: string | undefined;
  for (const [next] of code.matchAll(/\\[^]|["'`]/g)) {
    if (next === open) open = undefined;
    else if (next.length === 1) open ??= next;
  }
  return open;
}

function anyOf(characters: string): Special {
  const pattern = new RegExp(`[${RegExp.escape(characters)}]`);
  return { pattern, words: `any of ${Array.from(characters).join(" ")}` };
}
