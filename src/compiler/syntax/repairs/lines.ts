// Repairs the syntax of line-based formats: line continuations, comment markers and section headings.
import * as t from "../../../../grammar/tokens.ts";
import { endOf, isOf, startsLine, type Token } from "../../../../grammar/tokens.ts";
import { partOf } from "../../text/source.ts";
import * as problems from "../problem.ts";
import {
  consume,
  followsSeparator,
  getSpan,
  isAny,
  isInside,
  isTopLevel,
  peek,
  peekText,
  report,
  suggest,
  type Scan,
} from "./scan.ts";

const trailingBackslash = /^\\[ \t]*(?:[\n\r]|$)/;

/** Removes a backslash at the end of a line. */
export function repairLineContinuation(scan: Scan, token: Token): boolean {
  if (token.image !== "\\" || !trailingBackslash.test(peekText(scan, token))) return false;
  const span = getSpan(scan, token);
  const previous = peek(scan, -1);
  const start = previous === undefined || startsLine(token, previous) ? span.start : endOf(previous);
  const edits = [{ span: { ...span, start }, text: "" }];
  // A backslash that touches a word may be the end of that value.
  const safe = start < span.start;
  report(scan, span, problems.lineContinuation, { title: "Remove `\\`", edits, safe });
  return consume(scan, 1);
}

const dashComment = /^(--|<!--) +\w.*/;

/** Skips SQL's `-- note` and XML's `<!-- note -->`, on a line of their own. */
export function repairDashComment(scan: Scan, token: Token): boolean {
  if (token !== scan.firstOnLine || (token.image !== "--" && token.image !== "<!")) return false;
  // `--` is also a valid value.
  if (followsSeparator(scan) || isInside(scan, "values")) return false;
  const [line, marker] = dashComment.exec(peekText(scan, token)) ?? [];
  if (line === undefined || marker === undefined) return false;
  const endsOnLine = marker === "--" || line.includes("-->");
  return endsOnLine && skipComment(scan, token, marker);
}

/** Skips an INI file's `; note`. */
export function repairSemicolonComment(scan: Scan, token: Token): boolean {
  if (!token.image.startsWith(";")) return false;
  const [restOfLine = ""] = peekText(scan, token).split(/[\n\r]/, 1);
  const isComment = token === scan.firstOnLine ? /\w/.test(restOfLine) : isTrailingComment(scan, token, restOfLine);
  return isComment && skipComment(scan, token, ";");
}

const semicolonBeforeProse = /^;+ *\w[^={}]*$/;

/** Before another setting, a declaration or a `}`, a semicolon is meant as a separator instead. */
function isTrailingComment(scan: Scan, semicolon: Token, restOfLine: string): boolean {
  const followsSpace = /\s/.test(scan.source.text.charAt(semicolon.startOffset - 1));
  const isMidStatement = isAny(scan.output.at(-1), t.Separator, t.Clause, t.Keyword);
  const precedesProse = semicolonBeforeProse.test(restOfLine) && !isOf(peek(scan, 1), t.Keyword);
  return followsSpace && !isMidStatement && precedesProse;
}

function skipComment(scan: Scan, first: Token, marker: string): true {
  suggest(scan, partOf(getSpan(scan, first), 0, marker.length), problems.otherComment(marker), "#");
  let count = 1;
  while (peek(scan, count)?.startLine === first.startLine) count += 1;
  return consume(scan, count);
}

const unitHeading = /^\[(?:Unit|Service|Install)\](?=([\t ]*(?:\r?\n[\t ]*)?))/;

/** Removes a heading such as `[Service]` that was pasted from a systemd unit. */
export function repairUnitHeading(scan: Scan, bracket: Token): boolean {
  if (!isInside(scan, "block") || followsSeparator(scan)) return false;
  const [heading, spaceAfter = ""] = unitHeading.exec(peekText(scan, bracket)) ?? [];
  if (heading === undefined) return false;
  const span = getSpan(scan, bracket, peek(scan, 2));
  const edits = [{ span: { ...span, end: span.end + spaceAfter.length }, text: "" }];
  report(scan, span, problems.unitHeading(heading), { title: `Remove \`${heading}\``, edits });
  return consume(scan, 3);
}

const iniHeading = /^\[([A-Za-z][\w.-]*)\][\t ]*(?:[\r\n#]|$)/;

/** Skips `[jvm]` on a line of its own, as in INI and TOML. There is no fix, because the section's end is unknown. */
export function repairIniHeading(scan: Scan, bracket: Token): boolean {
  const isList = isAny(scan.output.at(-1), t.Separator, t.Clause, t.Comma) || isInside(scan, "values");
  if (bracket !== scan.firstOnLine || isList) return false;
  const [, name] = iniHeading.exec(peekText(scan, bracket)) ?? [];
  if (name === undefined) return false;
  report(scan, getSpan(scan, bracket, peek(scan, 2)), problems.iniHeading(name, !isTopLevel(scan)));
  return consume(scan, 3);
}
