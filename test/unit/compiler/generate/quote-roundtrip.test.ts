// Parsers that follow each format's manual read back exactly the string that was quoted.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { canQuote, quote, type QuoteStyle } from "../../../../src/compiler/generate/quote.ts";
import { hostileText } from "../../../helpers/hostile-text.ts";
import { runs } from "../../../helpers/fuzz.ts";

/** systemd.syntax(7) and systemd.service(5), "Command lines": words, quotes, escapes; then `%` and `$`. */
function readCommand(line: string, variables: "expanded" | "plain"): string[] {
  const words: string[] = [];
  let index = 0;
  while (index < line.length) {
    if (line[index] === " ") {
      index++;
      continue;
    }
    const quoteMark = line[index] === '"' || line[index] === "'" ? line[index++] : undefined;
    let word = "";
    while (index < line.length && line[index] !== (quoteMark ?? " ")) {
      const character = line[index++] ?? "";
      if (character === "\n") throw new Error("unexpected end of line in a word");
      if (character !== "\\") {
        word += character;
        continue;
      }
      const escape = line[index++] ?? "";
      if (escape === "x") {
        word += String.fromCharCode(Number.parseInt(line.slice(index, index + 2), 16));
        index += 2;
      } else {
        const known: Record<string, string> = { n: "\n", t: "\t", '"': '"', "\\": "\\", "'": "'", s: " " };
        const meaning = known[escape];
        if (meaning === undefined) throw new Error(`unknown escape: \\${escape}`);
        word += meaning;
      }
    }
    if (quoteMark !== undefined && line[index++] !== quoteMark) throw new Error("unterminated quote");
    words.push(expand(word, variables));
  }
  return words;
}

function expand(word: string, variables: "expanded" | "plain"): string {
  const specified = word.replaceAll(/%(.?)/gsu, (_, next: string) => {
    if (next !== "%") throw new Error(`unexpected specifier: %${next}`);
    return "%";
  });
  if (variables === "plain") return specified;
  return specified.replaceAll(/\$(.?)/gsu, (_, next: string) => {
    if (next !== "$") throw new Error(`unexpected variable: $${next}`);
    return "$";
  });
}

/** java.util.Properties.load: the logical line after the key and `=`. */
function readProperty(text: string): string {
  if (/[\n\r]|[^\0-\x7f]/.test(text)) throw new Error("expected one line of ASCII");
  const unescaped = /\\(?:u([0-9a-f]{4})|(.))/g;
  const known: Record<string, string> = { n: "\n", r: "\r", t: "\t", f: "\f" };
  return text
    .replace(/^[ \t\f]+/, "")
    .replaceAll(unescaped, (_, code: string | undefined, other: string) =>
      code === undefined ? (known[other] ?? other) : String.fromCharCode(Number.parseInt(code, 16)),
    );
}

async function property(style: QuoteStyle, read: (quoted: string) => string): Promise<void> {
  await fc.assert(
    fc.property(
      hostileText((text) => canQuote(style, text)),
      (text) => {
        expect(read(quote(style, text))).toBe(text);
      },
    ),
    runs(1000),
  );
}

describe("quoting and parsing returns the same string", () => {
  it("for an argument in a systemd unit", async () => {
    await property("systemd", (quoted) => readCommand(quoted, "expanded").join("\0"));
  });

  it("for an assignment in a systemd unit, where $ has no special meaning", async () => {
    await property("systemd-assignment", (quoted) => readCommand(quoted, "plain").join("\0"));
  });

  it("for the rest of a line in a systemd unit", async () => {
    await property("systemd-line", (quoted) => expand(quoted.trim(), "plain"));
  });

  it("for a Java property", async () => {
    await property("properties", readProperty);
  });

  it("for JSON", async () => {
    await property("json", (quoted) => String(JSON.parse(quoted)));
  });
});

describe("quoted strings have no line breaks", () => {
  it.each<QuoteStyle>([
    "systemd",
    "systemd-program",
    "systemd-assignment",
    "systemd-line",
    "upstart",
    "properties",
    "json",
  ])("for %s", async (style) => {
    await fc.assert(
      fc.property(
        hostileText((text) => canQuote(style, text)),
        (text) => {
          // Upstart and shells treat a carriage return as an ordinary character.
          expect(quote(style, text)).not.toMatch(style === "upstart" ? /\n/ : /[\n\r]/);
        },
      ),
      runs(1000),
    );
  });
});
