// Parses the `NAME=value` lines of an `EnvironmentFile=` as systemd does (src/basic/env-file.c), which differs from a shell.
import { decoded, join, matchAll, setting, type TracedSetting, type Traced } from "./traced.ts";

// Groups repeat only per escape. V8 runs out of stack if a group repeats for each character of a long value.
const inQuotes = /"[^"\\]*(?:\\[^][^"\\]*)*"|'[^']*'/g;

/** Quotes are special only at the start of a value or after other quotes. The rest of the line is taken literally. */
const assignment = new RegExp(
  String.raw`^[ \t]*([A-Za-z_]\w*)[ \t]*=((?:[ \t]*(?:${inQuotes.source}))*)[ \t]*([^\\\n]*(?:\\[^][^\\\n]*)*)`,
  "dgm",
);

/** Every assignment, in the order of the file. */
export function parseEnvironmentFile(file: Traced): readonly TracedSetting[] {
  return Array.from(matchAll(file, assignment), ([line, name = line, start = line, rest = line]) => {
    const quoted = Array.from(matchAll(start, inQuotes), ([part]) => decoded(part, unquote(part.text)));
    return setting("variable", name, join([...quoted, decoded(rest, unescape(rest.text, /\\([^])/g).trimEnd())]));
  });
}

function unquote(text: string): string {
  const inside = text.slice(1, -1);
  return text.startsWith("'") ? inside : unescape(inside, /\\(["\\$`\n])/g);
}

/** A backslash at the end of a line continues it. */
function unescape(text: string, escapes: RegExp): string {
  return text.replaceAll(escapes, (_, character: string) => (character === "\n" ? "" : character));
}
