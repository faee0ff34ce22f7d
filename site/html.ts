// HTML helpers: escaping and syntax highlighting.
import { classHighlighter, highlightCode } from "@lezer/highlight";
import { escape } from "./client/escape.ts";
import { mesos } from "./client/language.ts";

export { escape } from "./client/escape.ts";

/** Converts text with backticks to HTML with inline code. */
export function prose(text: string): string {
  return text
    .split(/`([^`]+)`/)
    .map((part, index) => (index % 2 === 0 ? escape(part) : `<code>${words(part)}</code>`))
    .join("");
}

/** Escapes code, and marks the words in which a browser would break the line, such as `--dry-run`. */
export function words(code: string): string {
  return code.replaceAll(/\S+/g, (word) =>
    /^[\w./=]+$/.test(word) ? word : `<span class="word">${escape(word)}</span>`,
  );
}

/** On a phone, a block wraps, unless it is output with columns or markers, which scrolls. */
export function codeBlock(code: string, language = "text"): string {
  const isAligned = ["", "text", "console"].includes(language) && /\S {2,}\S|│/.test(code);
  const print = { mesos: highlight, console: highlightConsole }[language] ?? words;
  return `<pre tabindex="0"${isAligned ? ' class="aligned"' : ""}><code>${print(code)}</code></pre>`;
}

/** Highlights a cluster file with the editor's colors. */
export function highlight(code: string): string {
  let html = "";
  highlightCode(
    code,
    mesos.parser.parse(code),
    classHighlighter,
    (text, classes) => (html += classes === "" ? escape(text) : `<span class="${classes}">${escape(text)}</span>`),
    () => (html += "\n"),
  );
  return html;
}

/** Shows commands in bold, and highlights the cluster files that they print. */
function highlightConsole(code: string): string {
  let isCluster = false;
  return code
    .split(/^(\$ (?:.*\\\n)*.*\n?)/m)
    .map((part) => {
      if (!part.startsWith("$ ")) return isCluster ? highlight(part) : escape(part);
      isCluster = /^\$ cat \S+\.mesos$/.test(part.trim());
      return `<b>${words(part)}</b>`;
    })
    .join("");
}
