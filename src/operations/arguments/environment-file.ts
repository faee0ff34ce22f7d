// Reads the `NAME=value` lines of an `EnvironmentFile=` as systemd does (src/basic/env-file.c), which isn't how a shell does it.

// Only escapes repeat a group: V8 runs out of stack if each character of a long value does.
const inQuotes = /"[^"\\]*(?:\\[^][^"\\]*)*"|'[^']*'/g;

/** Quotes only count at the start of a value, and after other quotes. Then the rest of the line follows as it is. */
const assignment = new RegExp(
  String.raw`^[ \t]*([A-Za-z_]\w*)[ \t]*=((?:[ \t]*(?:${inQuotes.source}))*)[ \t]*([^\\\n]*(?:\\[^][^\\\n]*)*)`,
  "gm",
);

export function parseEnvironmentFile(text: string): ReadonlyMap<string, string> {
  const variables = new Map<string, string>();
  for (const [, name = "", start = "", rest = ""] of text.matchAll(assignment)) {
    const quoted = (start.match(inQuotes) ?? []).map(unquote);
    variables.set(name, quoted.join("") + unescape(rest, /\\([^])/g).trimEnd());
  }
  return variables;
}

function unquote(text: string): string {
  const inside = text.slice(1, -1);
  return text.startsWith("'") ? inside : unescape(inside, /\\(["\\$`\n])/g);
}

/** A backslash at the end of a line continues it. */
function unescape(text: string, escapes: RegExp): string {
  return text.replaceAll(escapes, (_, character: string) => (character === "\n" ? "" : character));
}
