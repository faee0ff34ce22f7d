// Warns about unquoted values that a comment marker cuts short, and offers to quote them.
//
// `dataDir = /mnt//data` sets /mnt, because `//` starts a comment. The fix makes it `dataDir = "/mnt//data"`.
import { diagnose, reword, type Diagnostic, type Edit, type Fix } from "../../diagnostics/code.ts";
import { syntaxError } from "../../syntax/codes.ts";
import { maxDiagnostics } from "../../syntax/parse.ts";
import type { CommentSyntax, FileSyntax, Syntax, ValueSyntax } from "../../syntax/syntax.ts";
import type { Targets } from "../../targets/target.ts";
import { isWithin, partOf, spanText, type Span } from "../../text/source.ts";
import { commentInValue } from "../codes.ts";
import { pathTo, settingTypes } from "../fix-safety.ts";

/** No value of these types contains a comment marker. */
const scalarTypes: readonly string[] = ["integer", "number", "port", "boolean", "duration", "size"];

/**
 * Adds the warnings. An error that a cut causes gets its fix, because the error's own fix would make the cut permanent.
 * `definitions` has the values from `-D NAME=VALUE`.
 */
export function withCutValues(
  diagnostics: readonly Diagnostic[],
  files: readonly FileSyntax[],
  definitions: ReadonlyMap<string, ValueSyntax>,
  targets: Targets,
): readonly Diagnostic[] {
  const secrets = diagnostics.flatMap(({ redact }) => redact);
  const warnings = files
    .flatMap((file) => warningsIn(file, targets))
    .concat(cutDefinitions(definitions))
    .map((each) => (secrets.some((span) => isWithin(span, each.span)) ? { ...each, redact: [each.span] } : each));
  const others = diagnostics.map((diagnostic) => {
    const { code, span, fix } = diagnostic;
    const inFile = warnings.filter((warning) => warning.span.source === span.source);
    const cause = inFile.find((warning) => isWithin(span, warning.span));
    if (cause !== undefined && code.severity === "error")
      return reword(diagnostic, { help: "a comment marker cuts this value; put the whole value in quotes" }, cause.fix);
    // The comment may have swallowed a closing bracket, which causes a syntax error anywhere in the file.
    const isUncertain = cause !== undefined || (inFile.length > 0 && code.code === syntaxError.code);
    return isUncertain && fix !== undefined ? { ...diagnostic, fix: { ...fix, safe: false } } : diagnostic;
  });
  return [...others, ...warnings];
}

/** Warns about every marker after an unquoted value in `-D NAME=VALUE`, where a comment is never intended. */
function cutDefinitions(definitions: ReadonlyMap<string, ValueSyntax>): readonly Diagnostic[] {
  return [...definitions].flatMap(([name, { kind, span }]) => {
    const whole = { ...span, end: span.source.text.length };
    const marker = markerIn({ ...whole, start: span.end });
    if (marker === undefined || (kind !== "word" && kind !== "let-reference")) return [];
    const help = `put the value in double quotes, and protect them from the shell: \`-D '${name}="…"'\``;
    return diagnose(commentInValue, whole, { marker, help });
  });
}

function markerIn(span: Span): string | undefined {
  return /#|\/[/*]/.exec(spanText(span))?.[0];
}

function warningsIn(file: FileSyntax, targets: Targets): readonly Diagnostic[] {
  const warnings: Diagnostic[] = [];
  for (const comment of file.comments) {
    const warning = warningFor(comment, file, targets);
    if (warning !== undefined && warnings.push(warning) === maxDiagnostics) break;
  }
  return warnings;
}

function warningFor({ span, valueStart }: CommentSyntax, file: FileSyntax, targets: Targets): Diagnostic | undefined {
  // The parser sets `valueStart` if the comment touches an unquoted value, or takes a value's place: `password = #abc`.
  if (valueStart === undefined) return undefined;
  const path = pathTo({ ...span, start: valueStart }, [file]);
  const [parent, word] = [path.at(-2), path.at(-1)];
  const marker = markerIn(span) ?? "";
  const types = settingTypes(path, targets);
  const isScalar = types.length > 0 && types.every((type) => scalarTypes.includes(type));
  // In `on m1#old` and `tickTime = 2000#ms`, the rest can only be a comment.
  if (parent?.kind === "selector" || isScalar) return undefined;
  const value = { ...span, start: valueStart, end: span.start + restOfValue(span, path, file).length };
  const spaced = { title: "Add a space before the comment", edits: [{ span: partOf(span, 0, 0), text: " " }] };
  if (isName(word, parent)) {
    const help = `a name can't contain \`${marker}\`; if this is a comment, add a space before it`;
    return diagnose(commentInValue, value, { marker, help }, { fix: spaced });
  }
  // `/data#old disk` may end with a comment. But without a space in it, as in `/mnt//data`, the rest is evidently part of the
  // value. If the value starts at the marker, as in `#abc`, a comment would leave the setting without any.
  const otherFix = valueStart < span.start && /\s\S/.test(spanText(span)) ? spaced : undefined;
  return diagnose(commentInValue, value, { marker }, { fix: quoteFix(value), otherFix });
}

function isName(word: Syntax | undefined, parent: Syntax | undefined): boolean {
  if (word === undefined || parent === undefined) return false;
  return Object.entries(parent).some(([field, held]) => held === word && ["name", "pattern", "target"].includes(field));
}

/** The text from the marker to the next whitespace, without the punctuation of an enclosing list, map, call or block. */
function restOfValue(comment: Span, path: readonly Syntax[], { hasError }: FileSyntax): string {
  const [rest = ""] = /^\S*/.exec(comment.source.text.slice(comment.start, comment.start + 1000)) ?? [];
  // Outside a setting or a variable, the value is in a comma-separated list, such as a node's addresses.
  const isItem = !path.some(({ kind }) => kind === "setting" || kind === "let");
  if (isItem || path.some(({ kind }) => kind === "list" || kind === "map" || kind === "call"))
    return /^(?:\[[^[\]]*\]|\([^()]*\)|\{[^{}]*\}|[^,)\]}])*/.exec(rest)?.[0] ?? "";
  // In `{ dataDir = /a#b}`, the comment swallows the block's brace, so the file has an error. If it has none, the brace is
  // part of the value. `/*` can hide the following lines too, so a file without errors proves nothing there.
  const mayCloseBlock = hasError === true || rest.startsWith("/*");
  return mayCloseBlock && !rest.includes("{") ? rest.replace(/\}+$/, "") : rest;
}

/** The edits don't repeat the value, which may be a password. */
function quoteFix(value: Span): Fix {
  const text = spanText(value);
  const insert = (offset: number, inserted: string): Edit => ({ span: partOf(value, offset, offset), text: inserted });
  const [variable] = /^\$[A-Za-z_][\w.-]*/.exec(text) ?? [];
  const edits = [
    insert(0, '"'),
    ...(variable === undefined ? [] : [insert(1, "{"), insert(variable.length, "}")]),
    ...Array.from(text.matchAll(/["\\]|(?<!^)\$/g), ({ index }) => insert(index, "\\")),
    insert(text.length, '"'),
  ];
  return { title: "Put the whole value in quotes", edits };
}
