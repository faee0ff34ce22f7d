// Repairs strings that lack their quotes, or that are quoted or interpolated as in another language.
import * as t from "../../../../grammar/tokens.ts";
import { endOf, isOf, type Token } from "../../../../grammar/tokens.ts";
import type { Edit, Fix } from "../../diagnostics/code.ts";
import { partOf, spanText, type Span } from "../../text/source.ts";
import * as problems from "../problem.ts";
import { consumeText, getColumn, getSpan, isInside, peek, peekText, report, suggest, type Scan } from "./scan.ts";

const variableReference = /\$\{ *([\w.-]+) *\}|\{\{ *([\w.-]+) *\}\}|\$([A-Za-z_]\w*)/g;
const unquotedTemplate = new RegExp(String.raw`^(?:[\w./-]|${variableReference.source})+`);
/** The characters at which the lexer splits an unquoted template into tokens. */
const templateBoundary = /^[${/]/;
const terraformNamespace = /^(?:var|local)\./;

/** Suggests an interpolated string for the values `${dir}`, `$dir/zk` and `{{ dir }}`. */
export function repairUnquotedTemplate(scan: Scan, token: Token): boolean {
  const previous = peek(scan, -1)?.image;
  if (previous !== "=" && previous !== "at") return false;
  const next = peek(scan, 1);
  const isSplit = next?.startOffset === endOf(token) && templateBoundary.test(next.image);
  if (!isSplit || isOf(token, t.Url)) return false;
  const [written = ""] = unquotedTemplate.exec(peekText(scan, token)) ?? [];
  const hasVariable = written.includes("$") || written.includes("{");
  if (written.length <= token.image.length || !hasVariable) return false;
  const contents = convertReferences(written);
  const span = consumeText(scan, token, written);
  suggest(scan, span, problems.unquotedTemplate(written, contents), `"${contents}"`, { safe: contents === written });
  return true;
}

function convertReferences(template: string): string {
  return template.replaceAll(variableReference, (_, braced?: string, jinja?: string, bare?: string) => {
    const name = braced ?? jinja ?? bare ?? "";
    return `\${${name.replace(terraformNamespace, "")}}`;
  });
}

const unquotedText = /^[^\s"'`;#$,()[\]{}]+(?=[\s,)\]}]|$)/;
const signThatNeedsQuotes = /[@~\\&|^!]/;
const lineContinuation = /^\\[\r\n]/;
const printableAscii = /^[ -~]*$/;

/** Suggests quotes for `ops@bastion:2222`, `~/keys` and `CORP\me`. `joinCredentials` handles `user:password@host`. */
export function repairUnquotedText(scan: Scan, token: Token): boolean {
  if (!isOf(token, t.Junk) && !isOf(peek(scan, 1), t.Junk)) return false;
  const previous = scan.output.at(-1);
  const startsItem = isInside(scan, "values") && ["[", ",", ":"].includes(previous?.image ?? "");
  if (!startsItem && !isOf(previous, t.Equals)) return false;
  const textAhead = peekText(scan, token);
  const [written = ""] = unquotedText.exec(textAhead) ?? [];
  const signIndex = written.search(signThatNeedsQuotes);
  if (signIndex < 0 || lineContinuation.test(textAhead.slice(signIndex))) return false;
  const looksLikeValue = /\w/.test(written) && printableAscii.test(written);
  if (!looksLikeValue) return false;
  const span = consumeText(scan, token, written);
  const problem = problems.unquotedSign(written.charAt(signIndex));
  report(scan, partOf(span, signIndex, signIndex + 1), problem, addQuotes(span));
  return true;
}

const unquotedFlag = /^[^\s"\\$,[\]{}]+(?=[\s,\]])/;

/** Suggests quotes for the item in `[-Dname=value]`. */
export function repairUnquotedFlag(scan: Scan, token: Token): boolean {
  const equals = peek(scan, 1);
  if (equals?.image !== "=" || equals.startOffset !== endOf(token) || !token.image.startsWith("-")) return false;
  const [written] = unquotedFlag.exec(peekText(scan, token)) ?? [];
  if (written === undefined) return false;
  const span = consumeText(scan, token, written);
  report(scan, getSpan(scan, equals), problems.unquotedSign("="), addQuotes(span));
  return true;
}

/** The edits only insert characters, so that they don't repeat the text, which can be a password. */
function addQuotes(span: Span): Fix {
  const written = spanText(span);
  const add = (text: string, offset: number): Edit => ({ span: partOf(span, offset, offset), text });
  const escapes = Array.from(written.matchAll(/\\/g), ({ index }) => add("\\", index));
  return { title: "Put it in quotes", edits: [add('"', 0), ...escapes, add('"', written.length)] };
}

const literalStarts = new Set(["f", "r", "$", "`", "`$"]);
const otherLiteral = /^(?:[fr]"[^"\n]*"|`[^`"\n]*`|\$\([^()"\n]*\))/;
const formatFieldStart = /\$?\{/g;
const needsEscape = /\\|\$(?=\{)/g;

/** Reports Python's `f"/srv/{name}"` and `r"…"`, JavaScript's template literal, and the shell's `$(command)`. */
export function repairStringLiteral(scan: Scan, token: Token): boolean {
  if (!literalStarts.has(token.image)) return false;
  const [written] = otherLiteral.exec(peekText(scan, token)) ?? [];
  if (written === undefined) return false;
  const span = consumeText(scan, token, written);
  const text = convertLiteral(written);
  if (text === undefined) report(scan, span, problems.commandSubstitution);
  else report(scan, span, problems.otherString(text), { title: "Write a plain string", edits: [{ span, text }] });
  return true;
}

/** Undefined for a command substitution, which is what backticks without `${` are assumed to be. */
function convertLiteral(literal: string): string | undefined {
  if (literal.startsWith("f")) return literal.slice(1).replaceAll(formatFieldStart, "$${");
  if (literal.startsWith("r")) return literal.slice(1).replaceAll(needsEscape, "\\$&");
  return literal.startsWith("`") && literal.includes("${") ? `"${literal.slice(1, -1)}"` : undefined;
}

const stringWithCall = /^"[^"\n]*?(?<!\\)\$\{ *(\w+)\(\\?"([^"\\\n]*)\\?"\) *\}(?:\$\{[^}\n]*\}|[^"\n])*"/;
const interpolatedCall = /\$\{ *\w+\([^}]*\}/;

/** Reports `"ops:${secret("env:X")}"`, whether or not the inner quotes are escaped. */
export function repairCallInString(scan: Scan, string: Token): boolean {
  if (!string.image.includes("(")) return false;
  const [written, callee, argument] = stringWithCall.exec(peekText(scan, string)) ?? [];
  if (written === undefined) return false;
  const span = consumeText(scan, string, written);
  const call = interpolatedCall.exec(written);
  const callSpan = call === null ? span : partOf(span, call.index, call.index + call[0].length);
  report(scan, callSpan, problems.callInString(`${callee}("${argument}")`));
  return true;
}

const heredocOpener = /^<<[-~]?["']?(\w+)["']?(?=[ \t]*[\r\n])/;

/** Suggests `"""` for `<<EOT … EOT`. */
export function repairHeredoc(scan: Scan, token: Token): boolean {
  if (token.image !== "<<" || scan.hasOpenHeredoc) return false;
  const [opener, delimiter = ""] = heredocOpener.exec(peekText(scan, token)) ?? [];
  if (opener === undefined) return false;
  const closingLine = new RegExp(`^[ \\t]*${delimiter}(?=[ \\t]*$)`, "gm");
  closingLine.lastIndex = token.startOffset;
  scan.hasOpenHeredoc = !closingLine.test(scan.source.text);
  if (scan.hasOpenHeredoc) return false;
  const span = consumeText(scan, token, scan.source.text.slice(token.startOffset, closingLine.lastIndex));
  const opening = partOf(span, 0, opener.length);
  report(scan, opening, problems.heredoc, useTripleQuotes(opening, { ...span, start: span.end - delimiter.length }));
  return true;
}

/** Suggests `"""` for YAML's `|` or `>`, before lines that are indented more than the key. */
export function repairBlockScalar(scan: Scan, token: Token): boolean {
  if (token.image !== "|" && token.image !== ">") return false;
  const indentedLine = String.raw`[ \t]*\r?\n[ \t]{${getColumn(scan.firstOnLine)},}[^\s}].*`;
  const blockScalar = new RegExp(`([|>][-+]?)(?:${indentedLine})+`, "y");
  blockScalar.lastIndex = token.startOffset;
  const [written, marker] = blockScalar.exec(scan.source.text) ?? [];
  if (written === undefined || marker === undefined) return false;
  const span = consumeText(scan, token, written);
  const opening = partOf(span, 0, marker.length);
  report(scan, opening, problems.blockScalar(marker), useTripleQuotes(opening, { ...span, start: span.end }));
  return true;
}

function useTripleQuotes(opening: Span, closing: Span): Fix {
  return { title: 'Use `"""`', edits: [opening, closing].map((span) => ({ span, text: '"""' })) };
}
