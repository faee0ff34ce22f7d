// The diagnostics about malformed source.
import { declareError, fromWords } from "../diagnostics/code.ts";

export type EscapeError = "unknown" | "continuation" | "no-character" | "open-interpolation" | "no-name";

/** `text` is the invalid sequence. */
export const invalidEscape = declareError<{ readonly text: string; readonly fault: EscapeError }>({
  code: "invalid-escape",
  title: "invalid escape sequence or interpolation",
  why: `In a string, a backslash starts an escape sequence and \`\${\` starts an interpolation. mesosc rejects invalid sequences. Passing them through could deploy a path or pattern that differs from the intended one by a single, easily overlooked character.`,
  bad: `
masters on m[1..3] { cluster = "corp\\main" }
                                    ^^ unknown escape`,
  good: ["\\main", "\\\\main"],
  message: ({ text, fault }) => {
    switch (fault) {
      case "unknown":
        return `unknown escape sequence \`${text}\``;
      case "continuation":
        return "a backslash doesn't continue a string on the next line";
      case "no-character":
        return `\`${text}\` is not a Unicode character`;
      case "open-interpolation":
        return `missing \`}\` after \`${text}\``;
      case "no-name":
        return /^\$\{\s*[A-Za-z_]/.test(text)
          ? `\`${text}\` is not a name, and there are no expressions`
          : `missing name in \`${text}\``;
    }
  },
  label: ({ fault }) =>
    ({
      unknown: "unknown escape",
      continuation: "remove this",
      "no-character": "not a character",
      "open-interpolation": "expected `}`",
      "no-name": "expected a name",
    })[fault],
  help: ({ fault }) => {
    switch (fault) {
      case "unknown":
        return 'to write a backslash, use \\\\; the escape sequences are \\" \\\\ \\n \\t \\$ and \\u{…}';
      case "continuation":
        return 'write the string on one line, or use """ if it should contain line breaks';
      case "no-character":
        return "write the code point in hexadecimal, up to 10ffff, for example \\u{e9}";
      default:
        return "write ${node.name}, ${cluster.name} or ${NAME} for a `let`; to write a literal ${, use \\${";
    }
  },
});

export const syntaxError = declareError({
  code: "syntax-error",
  title: "syntax error",
  why: `mesosc could not parse the file at this point. It does not guess the intended meaning, because a misread setting would be deployed to every host in the cluster.

The rest of the file is still parsed and checked, so the other diagnostics are still valid. If one mistake causes several errors, start with the first.`,
  bad: `
cluster demo
node n[1..3] at 10.0.0.[1..3] {
  rack r1
      ^ expected \`=\`
}
ensemble main on n[1..3]`,
  good: ["rack ", "rack = "],
  complete: true,
  ...fromWords,
});

export const unterminatedString = declareError<{ readonly opener: '"' | '"""' }>({
  code: "unterminated-string",
  title: "unterminated string",
  why: `A string in \`"\` ends on the line on which it starts, so a missing quote affects one line and not the rest of the file. Use \`"""\` for strings that span several lines.`,
  bad: `
cluster demo {
  os = "debian12
       ^^^^^^^^^ missing closing \`"\`
}`,
  good: ["debian12", 'debian12"'],
  message: ({ opener }) => `unterminated string: missing \`${opener}\``,
  label: ({ opener }) => `missing closing \`${opener}\``,
  help: ({ opener }) =>
    opener === '"' ? 'close it on the same line, or use """ for a multi-line string' : 'close it with """',
});
