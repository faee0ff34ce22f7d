// Escapes strings for Markdown, so that they can't contain markup, links or mentions. Every string that can come from a user's file
// goes through one of these functions, in plans and in the editor.

/** Formats a string as inline code, in which GitHub and GitLab neither notify `@all` nor link URLs. */
export function codeSpan(text: string): string {
  // GitHub recognizes no delimiter of more than 80 backticks, so long runs are split.
  const line = text.replaceAll(/\s+/g, " ").replaceAll(/`{40}(?=`)/g, "$& ");
  if (line === "") return "` `";
  const fence = "`".repeat(longestBackticks(line) + 1);
  const blank = /^[` ]|[` ]$/.test(line) ? " " : "";
  return `${fence}${blank}${line}${blank}${fence}`;
}

export function codeBlock(text: string, language = ""): string {
  const fence = "`".repeat(Math.max(3, longestBackticks(text) + 1));
  return `${fence}${language}\n${text}\n${fence}`;
}

function longestBackticks(text: string): number {
  return (text.match(/`+/g) ?? []).reduce((longest, run) => Math.max(longest, run.length), 0);
}

/** Escapes one line of Markdown for a table cell. A backslash before a `|` would end the cell, even in inline code. */
export function tableCell(markdown: string): string {
  return markdown.replaceAll("\\|", "\\ |").replaceAll("|", "\\|");
}

const inlineCode = /(?<!`)(`{1,3})(?!`)(.+?)(?<!`)\1(?!`)/g;
/** Inline code can contain spaces. It starts a word, or follows punctuation, as in (`a b`). */
const word = new RegExp(String.raw`(?:(?<![\p{L}\d])${inlineCode.source}|[^ ])+`, "gu");
/** `GH-1` links to an issue, and a line of hyphens makes a heading. */
const plainWord = /^(?!gh-\d|--)(?:[\p{L}\d'"%\u2192\u2026\u00D7\u2013-]*|[\d.,]+|e\.g|i\.e)$/iu;

/**
 * Formats a message as one line of prose. Text in backticks remains inline code, and any word that could be markup becomes
 * inline code: ``set `a` to /x_y_ (not @all)`` becomes ``set `a` to `/x_y_` (not `@all`)``.
 */
export function prose(text: string): string {
  return text.replaceAll(/\s+/g, " ").replaceAll(word, (whole) => {
    const [, before = "", bare = "", after = ""] = /^(\(?)(.*?)(\)?[.,:;!?]?)$/.exec(whole) ?? [];
    // The parentheses of `secret(x)` belong to the word.
    const keepsBracket = after.startsWith(")") && bare.replaceAll(inlineCode, "").includes("(");
    if (keepsBracket) return before + codeSpan(`${bare})`) + after.slice(1);
    return plainWord.test(bare) || isCode(bare) ? whole : before + codeSpan(bare) + after;
  });
}

/** Also accepts `` `a`/`b` `` and `` `a`'s ``. */
function isCode(bare: string): boolean {
  return bare.startsWith("`") && /^(?:[/,=]*|'s)$/.test(bare.replaceAll(inlineCode, ""));
}
