// Builds values and prints them as source code, for `import` and the editor.
import { invisible } from "../../grammar/scan.ts";
import type { EntrySyntax, StringSyntax, WordSyntax } from "../compiler/syntax/syntax.ts";
import type { NewValue, New } from "../compiler/syntax/literal-value.ts";

export function wordOf(text: string): New<WordSyntax> {
  return { kind: "word", text };
}

/** A word if the string is valid without quotes, and a quoted string otherwise. */
export function toWordOrString(text: string): NewValue {
  const isWord = /^(?:[A-Za-z][\w.-]*|-?\d+(?:\.\d+)?[A-Za-z]*|\d+(?:\.\d+){2,3})$/.test(text);
  return isWord && !/^(?:on|at|as|except|unset)$/.test(text)
    ? wordOf(text)
    : { kind: "string", parts: [{ kind: "text", text }] };
}

/** Omits an option or a variable that mesosc would otherwise set. */
export const unset: NewValue = wordOf("unset");

export function writeValue(value: NewValue): string {
  switch (value.kind) {
    case "word":
      return value.text;
    case "string":
      return writeString(value);
    case "let-reference":
      return `$${value.name}`;
    case "list":
      return `[${value.items.map(writeValue).join(", ")}]`;
    case "map":
      return `{ ${value.entries.map(writeEntry).join(", ")} }`;
    case "call":
      return `${value.callee.text}(${value.argument === undefined ? "" : writeValue(value.argument)})`;
  }
}

function writeEntry({ key, value }: New<EntrySyntax>): string {
  return `${writeValue(key)}: ${value === undefined ? "" : writeValue(value)}`;
}

/** The parser removes invisible characters from strings, and rejects control characters. */
const unwritable = new RegExp(String.raw`[${invisible}\0-\x08\x0b-\x1f\x7f\ufffd]`, "g");

function escapeInvisible(text: string): string {
  return text.replaceAll(unwritable, (character) => `\\u{${character.charCodeAt(0).toString(16)}}`);
}

/** Between `"""`, a line of blanks becomes empty, and the indentation of the last line can be removed from all lines. */
const losesBlanks = /\n[^\S\n]+\n|\n[ \t][^\n]*$/;

/** JSON is easier to read between `"""`, without a backslash before each quote. */
function writeString({ parts }: New<StringSyntax>): string {
  const text = parts.map((part) => (part.kind === "text" ? part.text : "")).join("");
  const isLong = text.includes('"') && !/"""|\\|"$/.test(text) && !losesBlanks.test(text);
  const written = parts.map((part) => {
    if (part.kind === "interpolation") return `\${${part.path}}`;
    if (isLong) return escapeInvisible(part.text.replaceAll("$", "\\$"));
    const escaped = part.text.replaceAll(/["\\$]/g, String.raw`\$&`);
    return escapeInvisible(escaped.replaceAll("\n", "\\n").replaceAll("\t", "\\t"));
  });
  return isLong ? `"""${text.startsWith("\n") ? "\n" : ""}${written.join("")}"""` : `"${written.join("")}"`;
}
