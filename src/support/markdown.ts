// Escapes strings for Markdown, so that they can't contain markup, links or mentions.

/** Formats a string as inline code, in which GitHub and GitLab neither notify `@all` nor link URLs. */
export function codeSpan(text: string): string {
  const line = text.replaceAll(/\s+/g, " ");
  const longest = Math.max(0, ...(line.match(/`+/g) ?? []).map((run) => run.length));
  const fence = "`".repeat(longest + 1);
  const blank = /^[` ]|[` ]$/.test(line) ? " " : "";
  return `${fence}${blank}${line}${blank}${fence}`;
}

/** Inline code for a table cell, where a backslash before a `|` would end the cell. */
export function codeCell(text: string): string {
  return codeSpan(text.replaceAll("\\|", "\\ |")).replaceAll("|", "\\|");
}

/** Formats a message as prose. Text in backticks becomes inline code, and so does any word that could be markup. */
export function prose(text: string): string {
  return text.replaceAll(/\s+/g, " ").replaceAll(/`([^`]+)`|[^ `]+|`/g, (word, code: string | undefined) => {
    if (code !== undefined) return codeSpan(code);
    if (word === "`") return "'";
    const bare = word.replace(/[.,:;]$/, "");
    return /^(?:[\p{L}\d'-]*|[\d.]+)$/u.test(bare) ? word : codeSpan(bare) + word.slice(bare.length);
  });
}
