// Syntax highlighting for cluster files, in pages and in the editor.
import { StreamLanguage } from "@codemirror/language";
import { declarationDocs } from "../../src/surfaces/explain/language-docs.ts";

interface State {
  /** Matches the end of a string or comment that continues from the previous line. */
  open: RegExp | undefined;
  kind: "string" | "comment";
}

const clauses = new Set(["on", "at", "as", "except"]);
const rules: readonly (readonly [RegExp, string | undefined])[] = [
  [/^(?:#|\/\/).*/, "comment"],
  [/^"(?:[^"\\]|\\.)*"?/, "string"],
  // The slashes of a URL don't start a comment.
  [/^[a-z][\w+.-]*:\/\/[^\s"{}]*/, "string"],
  [/^\$\w+/, "variableName"],
  [/^(?:\d+(?:\.\d+){3}|[\da-f]*:[\da-f]*:[\da-f:.]*)(?:\/\d+)?(?![\w.])/i, "number"],
  [/^[\w.-]+(?=\s*(?:=|:|\{))/, "propertyName"],
  [/^(?:true|false)\b/, "bool"],
  [/^\d[\w.]*/, "number"],
  [/^[A-Za-z_][\w./-]*/, undefined],
  [/^[{}[\]()]/, "bracket"],
];

const followsEquals = /=\s*$/;
const startsDeclaration = /^(?:\s*|(?:amend|drop)\s+)$/;
const followsNodePattern = /^\s*(?:amend\s+)?node\s+(?:[^\s[=]|\[[^\]]*\])+\s+$/;

/** `before` is the text of the line up to the word. */
function isKeyword(word: string, before: string): boolean {
  if (word === "from") return followsNodePattern.test(before);
  if (clauses.has(word)) return !followsEquals.test(before);
  return Object.hasOwn(declarationDocs, word) && startsDeclaration.test(before);
}

export const mesos = StreamLanguage.define<State>({
  name: "mesos",
  startState: () => ({ open: undefined, kind: "comment" }),
  token(stream, state) {
    if (state.open === undefined && stream.match("/*")) Object.assign(state, { open: /^.*?\*\//, kind: "comment" });
    else if (state.open === undefined && stream.match('"""')) Object.assign(state, { open: /^.*?"""/, kind: "string" });
    if (state.open !== undefined) {
      if (stream.match(state.open)) state.open = undefined;
      else stream.skipToEnd();
      return state.kind;
    }
    if (stream.eatSpace()) return null;
    const before = stream.string.slice(0, stream.pos);
    for (const [pattern, style] of rules) {
      const from = stream.pos;
      if (!stream.match(pattern)) continue;
      const word = stream.string.slice(from, stream.pos);
      // In `on rack = a {`, `a` is a value, and not the name of a section.
      if (style === "propertyName" && followsEquals.test(before) && /^\s*\{/.test(stream.string.slice(stream.pos)))
        return null;
      return isKeyword(word, before) ? "keyword" : (style ?? null);
    }
    stream.next();
    return null;
  },
  languageData: { commentTokens: { line: "#", block: { open: "/*", close: "*/" } } },
});
