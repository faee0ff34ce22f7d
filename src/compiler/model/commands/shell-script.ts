// Splits the outline of a shell script into commands and words, and finds the quotes around each secret.
//
// An outline is a text with one character, a hole, in place of each secret. With ① for a hole, `login '①' | tee log` has the
// commands `["login", "①"]` and `["tee", "log"]`, and `places` maps ① to `{ within: "single-quotes", … }`.
import { holesIn, isHole } from "./outline.ts";

/** A program with its arguments, without their quotes. */
export interface Command {
  readonly words: string[];
  /** A here-document or a here-string. */
  input?: string;
  /** The command before it in a pipeline. */
  readonly pipedFrom?: Command | undefined;
}

/** Where a secret is in a script. */
export interface Place {
  readonly within: "word" | "single-quotes" | "double-quotes" | "comment" | "document" | "quoted-document";
  /** The number of backquoted commands around it. */
  readonly backquotes: number;
  /** It follows a `\` or a `$`, which would change the meaning of its first character. */
  readonly isJoined: boolean;
  /** It is part of `${NAME:-…}`, `$((…))` or `$'…'`, in which shells differ. */
  readonly isInExpansion: boolean;
}

export interface Script {
  readonly commands: readonly Command[];
  readonly places: ReadonlyMap<string, Place>;
}

/** Stands for the unknown result of an expansion. */
export const expanded = "_";

/** Accepts any text: the shell reports syntax errors. */
export function parseScript(outline: string): Script {
  const script = { commands: [], places: new Map() };
  new Scanner(outline, script, 0).readCommands();
  return script;
}

/** A here-document, whose body begins on the next line. */
interface Document {
  readonly command: Command;
  readonly delimiter: string;
  readonly isQuoted: boolean;
}

class Scanner {
  #rest: string;
  #backquotes: number;
  #expansions = 0;
  readonly #script: { readonly commands: Command[]; readonly places: Map<string, Place> };
  readonly #documents: Document[] = [];

  constructor(text: string, script: { commands: Command[]; places: Map<string, Place> }, backquotes: number) {
    this.#rest = text;
    this.#script = script;
    this.#backquotes = backquotes;
  }

  /** Reads up to and including `end`. */
  readCommands(end?: ")" | "`"): void {
    let command = this.#addCommand();
    while (this.#rest !== "") {
      if (this.#take(/^(?:[\t ]|\\\n)+/)) continue;
      if (this.#rest.startsWith("#")) this.#place(this.#take(/^[^\n]*/), "comment");
      else if (end !== undefined && this.#take(end === ")" ? /^\)/ : /^`/)) return;
      else if (this.#take(/^\(/)) this.readCommands(")");
      else if (this.#take(/^<<<[\t ]*/)) command.input = this.#readWord(end);
      else if (this.#take(/^<<-?[\t ]*/)) this.#addDocument(command, end);
      else if (this.#take(/^\d*[<>][>&|]?[\t ]*/)) this.#readWord(end);
      else if (this.#take(/^\|(?!\|)/)) command = this.#addCommand(command);
      else if (this.#take(/^(?:\|\||[;&)])/)) command = this.#addCommand();
      else if (this.#take(/^\n/)) {
        for (const document of this.#documents.splice(0)) this.#readDocument(document);
        if (command.words.length > 0) command = this.#addCommand();
      } else command.words.push(this.#readWord(end));
    }
  }

  #addCommand(pipedFrom?: Command): Command {
    const command = { words: [], pipedFrom };
    this.#script.commands.push(command);
    return command;
  }

  #readWord(end: string | undefined): string {
    let word = "";
    while (/^[^\t\n ;&|<>()]/.test(this.#rest) && !(end === "`" && this.#rest.startsWith(end))) {
      word += /^["']/.test(this.#rest) ? this.#readQuotes() : this.#readPart("word");
    }
    return word;
  }

  /** Reads a secret, an escape sequence, an expansion or a character, and returns what the shell makes of it. */
  #readPart(within: "word" | "double-quotes" | "document"): string {
    // A hole is a lone surrogate (`\p{Cs}`), which no real text contains. If the match is longer, a `\` or a `$` is joined to it.
    const secret = this.#take(/^[\\$]?\p{Cs}/u);
    if (secret !== "") return this.#place(secret, within, !isHole(secret));
    if (this.#take(/^\\\n/)) return "";
    const escapes = { word: /^\\[^]/u, "double-quotes": /^\\[$`"\\]/, document: /^\\[$`\\]/ };
    const escaped = this.#take(escapes[within]);
    if (escaped !== "") return escaped.slice(1);
    return this.#readExpansion(within) ? expanded : this.#take(/^[^]/u);
  }

  #readExpansion(within: "word" | "double-quotes" | "document"): boolean {
    const isIrregular = /^\$(?:\{|\(\()/.test(this.#rest) || (within === "word" && this.#rest.startsWith("$'"));
    if (isIrregular) this.#expansions++;
    // This includes `$((…))`, which is read like a subshell in `$(…)`. That is enough to find its end.
    if (this.#take(/^\$\(/)) this.readCommands(")");
    else if (isIrregular && this.#take(/^\$(?=')/)) this.#readQuotes();
    else if (this.#take(/^`/)) {
      this.#backquotes++;
      this.readCommands("`");
      this.#backquotes--;
    } else if (this.#take(/^\$\{/)) {
      while (this.#rest !== "" && !this.#take(/^\}/)) {
        if (within === "word" && /^["']/.test(this.#rest)) this.#readQuotes();
        else this.#readPart(within);
      }
    } else return this.#take(/^\$(?:\w+|[$#@*?!])/) !== "";
    if (isIrregular) this.#expansions--;
    return true;
  }

  /** Reads a string in single or double quotes. */
  #readQuotes(): string {
    if (this.#take(/^'/)) {
      const text = this.#place(this.#take(/^[^']*/), "single-quotes");
      this.#take(/^'/);
      return text;
    }
    let text = "";
    this.#take(/^"/);
    while (this.#rest !== "" && !this.#take(/^"/)) text += this.#readPart("double-quotes");
    return text;
  }

  #addDocument(command: Command, end: string | undefined): void {
    const isQuoted = /^\w*["'\\]/.test(this.#rest);
    this.#documents.push({ command, isQuoted, delimiter: this.#readWord(end) });
  }

  #readDocument({ command, delimiter, isQuoted }: Document): void {
    let body = "";
    while (this.#rest !== "") {
      const line = this.#take(/^[^\n]*\n?/);
      if (line.trim() === delimiter) break;
      body += line;
    }
    if (isQuoted) {
      command.input = this.#place(body, "quoted-document");
      return;
    }
    const scanner = new Scanner(body, this.#script, this.#backquotes);
    command.input = "";
    while (scanner.#rest !== "") command.input += scanner.#readPart("document");
  }

  /** Records the place of the secrets in `text`, and returns it. */
  #place(text: string, within: Place["within"], isJoined = false): string {
    const place = { within, isJoined, backquotes: this.#backquotes, isInExpansion: this.#expansions > 0 };
    for (const hole of holesIn(text)) this.#script.places.set(hole, place);
    return text;
  }

  /** Consumes a match at the current position. Empty if there is none. */
  #take(pattern: RegExp): string {
    const [text = ""] = pattern.exec(this.#rest) ?? [];
    this.#rest = this.#rest.slice(text.length);
    return text;
  }
}
