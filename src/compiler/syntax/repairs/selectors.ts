// Repairs lists of nodes or addresses that are written as prose, or as in Ansible, Kubernetes or the shell.
import { scanWord } from "../../../../grammar/scan.ts";
import * as t from "../../../../grammar/tokens.ts";
import { endOf, isOf, startsLine, type Token, type TokenType } from "../../../../grammar/tokens.ts";
import type { Edit } from "../../diagnostics/code.ts";
import { spanText, type Span } from "../../text/source.ts";
import * as problems from "../problem.ts";
import { expandLetterRange } from "../suggest-patterns.ts";
import { selectorSetting } from "../syntax.ts";
import {
  consume,
  consumeText,
  getSpan,
  insert,
  isAny,
  isInside,
  isTopLevel,
  maxLookahead,
  peek,
  peekText,
  placeholder,
  report,
  retype,
  suggest,
  unquote,
  type Scan,
} from "./scan.ts";

const unions = new Set(["and", "or", "plus", "+", "&", "&&", "|", "||", ";"]);
const exclusions = new Set(["not", "but", "without", "minus", "exclude", "excluding", "-", "!"]);

/** One or two words between two names, such as `and` or `but not`. */
interface Connective {
  readonly span: Span;
  readonly isExclusion: boolean;
  /** Includes a leading `,` or `:`, unlike `span`. */
  readonly tokenCount: number;
  readonly nextName: Token;
}

/** Reads `a* and gpu1` as `a*, gpu1`, and both `a* but not a1` and Ansible's `a*:!a1` as `a* except a1`. */
export function repairConnective(scan: Scan, token: Token): boolean {
  const connective = peekConnective(scan, token);
  if (connective === undefined) return false;
  const { span, isExclusion, tokenCount, nextName } = connective;
  const clause = findClause(scan);
  const previous = scan.output.at(-1);
  if (clause === undefined || previous === undefined || isKey(scan, tokenCount, clause)) return false;
  if (isExclusion && !allowsExclusion(scan, clause)) return false;

  // After `except`, a comma already excludes the next name.
  const needsExcept = isExclusion && !isOf(clause, t.Except);
  const intended = needsExcept ? "except" : ",";
  const start = startsLine(token, previous) ? token.startOffset : endOf(previous);
  const edits = [{ span: { ...span, start, end: nextName.startOffset }, text: needsExcept ? " except " : ", " }];
  const problem = problems.connective(spanText(span), intended, isOf(clause, t.At) ? "addresses" : "nodes");
  report(scan, span, problem, { title: `Write \`${intended}\``, edits });
  return consume(scan, tokenCount, retype(token, needsExcept ? t.Except : t.Comma, intended));
}

function peekConnective(scan: Scan, token: Token): Connective | undefined {
  const start = token.image === "," || token.image === ":" ? 1 : 0;
  const first = peekConnectiveWord(scan, start);
  if (first === undefined) return undefined;
  const last = peekConnectiveWord(scan, start + 1) ?? first;
  const tokenCount = start + (last === first ? 1 : 2);
  const nextName = peek(scan, tokenCount);
  if (nextName === undefined || !isOf(nextName, t.Bare) || startsLine(nextName, last)) return undefined;
  return { span: getSpan(scan, first, last), isExclusion: exclusions.has(last.image), tokenCount, nextName };
}

function peekConnectiveWord(scan: Scan, distance: number): Token | undefined {
  const token = peek(scan, distance);
  return token !== undefined && (unions.has(token.image) || exclusions.has(token.image)) ? token : undefined;
}

/** Whether the word at `distance` starts the next item of a block, as `tickTime` does in `observers = a; tickTime = 2s`. */
function isKey(scan: Scan, distance: number, clause: Token): boolean {
  if (isTopLevel(scan)) return false;
  const next = peek(scan, distance + 1)?.image;
  // In `on a and b {`, the block belongs to `on`.
  return next === "=" || (next === "{" && !isOf(clause, t.On));
}

function allowsExclusion(scan: Scan, clause: Token): boolean {
  const isSetting = isOf(clause, t.Equals) && !isTopLevel(scan);
  return !isSetting && !isOf(clause, t.At);
}

const filterWords = new Set(["where", "with", "if", "and", "&", "&&"]);
const labelComparison =
  /^(?:(?:where|with|if|and|&&?) +)?(?:node\.)?([\w.-]+) *(==|!=|[<>]=?|=~|[=:]) *("[^"\n]*"|\$?[\w.-]+)/;

/** Reports a label with a different operator (`on role == worker`), or as a filter (`on a* where rack = r1`). */
export function repairLabelSelector(scan: Scan, token: Token): boolean {
  const previous = scan.output.at(-1);
  const isTerm = expectsNode(scan);
  const clause = isTerm || !filterWords.has(token.image) ? undefined : findClause(scan);
  if ((!isTerm && clause === undefined) || startsLine(token, previous)) return false;
  const [written, key = "", operator, value = ""] = labelComparison.exec(peekText(scan, token)) ?? [];
  if (written === undefined) return false;
  const term = `${key} = ${value}`;
  if (!isTerm) {
    // In `drop on a1 with = 1`, `with` is the key of a setting.
    if (key === token.image) return false;
    // The placeholder becomes another item of the list, so the parser needs a comma before it.
    insert(scan, t.Comma, ",", []);
    report(scan, consumeText(scan, token, written), problems.labelFilter(written, term));
    return true;
  }
  if (operator === "=") return false;
  // `zk1:2181` is more likely a node with a port, and the colons in `fd00:a::1` are part of a word.
  if (operator === ":" && (/^\d/.test(value) || token.image.includes(":"))) return false;
  if (/[<>~]/.test(operator ?? "")) {
    report(scan, consumeText(scan, token, written), problems.labelComparison(written, key));
    return true;
  }
  const selector = operator === "!=" ? `* except ${term}` : term;
  // `except` applies to the whole selector, so it can replace only a negation that is the only term.
  const isAlone =
    !isAny(previous, t.Except, t.Comma) && !/^ *(?:,|except\b)/.test(peekText(scan, token).slice(written.length));
  const span = consumeText(scan, token, written);
  if (operator === "!=" && !isAlone) report(scan, span, problems.labelOperator(written, `NODES except ${term}`));
  else suggest(scan, span, problems.labelOperator(written, selector), selector, { safe: operator === "==" });
  return true;
}

/** Reads `agents where role = agent` as `agents on role = agent`. */
export function repairWhere(scan: Scan, token: Token): boolean {
  const isRole =
    isAny(scan.output.at(-1), t.Agents, t.Masters) ||
    isAny(scan.output.at(-2), t.Agents, t.Ensemble, t.Framework, t.As);
  if (token.image !== "where" || !isRole || !isTopLevel(scan) || findClause(scan) !== undefined) return false;
  if (peek(scan, 2)?.image !== "=" || isOf(scan.output.at(-1), t.On)) return false;
  suggest(scan, getSpan(scan, token), problems.whereForOn, "on", { safe: true });
  return consume(scan, 1, retype(token, t.On, "on"));
}

const membershipTest = /^([\w.-]+) +in +[[(] *([^[\](){}\r\n]+?) *[\])](?! *=)/;

/** Suggests `rack = a, rack = b` for `rack in [a, b]`, and for Kubernetes' `rack in (a, b)`. */
export function repairLabelMembership(scan: Scan, token: Token): boolean {
  if (peek(scan, 1)?.image !== "in" || !expectsNode(scan)) return false;
  const [written, key = "", list = ""] = membershipTest.exec(peekText(scan, token)) ?? [];
  if (written === undefined) return false;
  report(scan, consumeText(scan, token, written), problems.labelList(key, list.split(/ *, */)));
  return true;
}

/** Reads the brace in `on rack = { … }` as the start of a block, and not of a map. */
export function repairMissingLabelValue(scan: Scan, equals: Token): boolean {
  const key = scan.output.at(-1);
  if (key === undefined || peek(scan, 1)?.image !== "{" || !isAny(findClause(scan), t.On, t.Except)) return false;
  // A pattern is no label, so `masters on m* = { … }` has an extra `=`.
  if (/[*?[]/.test(key.image) && isTopLevel(scan)) return false;
  // In `on rack = a = { … }`, the label has its value.
  if (isOf(scan.output.at(-2), t.Equals)) return false;
  report(scan, getSpan(scan, equals), problems.labelWithoutValue(key.image));
  scan.output.splice(-1, 1, { ...key, payload: placeholder });
  return consume(scan, 1);
}

const quantifiers = new Set(["all", "every", "each"]);
/** The singular `node` must end the header, because it could otherwise start the next declaration. */
const allNodesPhrase = /^\w+ +(?:the +)?(?:nodes|(?:host|server|machine)s?|node(?= *(?:[{\r\n]|$)))(?![\w.-])(?! *=)/;

/** Suggests `on *` for `on all nodes` and `on every host`. */
export function repairAllNodes(scan: Scan, token: Token): boolean {
  if (!quantifiers.has(token.image) || !expectsNode(scan)) return false;
  const [written] = allNodesPhrase.exec(peekText(scan, token)) ?? [];
  if (written === undefined) return false;
  const span = consumeText(scan, token, written);
  suggest(scan, span, problems.allNodes(written), "*");
  return true;
}

/** Removes the brackets from `on [m1, m2]`, `at [10.0.0.1]` and `group g = ["m1"]`, and the quotes around nodes. */
export function repairBracketedNames(scan: Scan, opener: Token): boolean {
  const kind = getExpectedList(scan);
  if (kind === undefined) return false;
  const contents = peekCommaSeparated(scan, kind === "nodes" ? [t.Name, t.String] : [t.Name, t.String, t.LetReference]);
  const tokenCount = contents.length + 2;
  const closer = peek(scan, tokenCount - 1);
  if (closer?.image !== "]" || contents.length === 0) return false;

  const trailingComma = isOf(contents.at(-1), t.Comma) ? contents.splice(-1) : [];
  const edits: Edit[] = [opener, ...trailingComma, closer].map((token) => ({ span: getSpan(scan, token), text: "" }));
  for (const token of contents) {
    scan.output.push(kind === "nodes" && isQuotedName(token) ? unquote(scan, token, edits) : token);
  }
  const fix = { title: "Remove the brackets", edits, safe: true };
  report(scan, getSpan(scan, opener), problems.bracketedNames(kind), fix);
  return consume(scan, tokenCount);
}

/** The kind of list that must start at the current token, if any. */
function getExpectedList(scan: Scan): "nodes" | "addresses" | undefined {
  const previous = peek(scan, -1)?.image;
  if (previous === "=") return isTopLevel(scan) && isOf(peek(scan, -3), t.Group) ? "nodes" : undefined;
  const followsValue = isInside(scan, "values") || isOf(peek(scan, -2), t.Separator);
  if (followsValue) return undefined;
  if (previous === "at") return "addresses";
  return previous === "on" || previous === "except" ? "nodes" : undefined;
}

/** The tokens after the current one, for as long as items and commas alternate. */
function peekCommaSeparated(scan: Scan, itemTypes: readonly TokenType[]): Token[] {
  const tokens: Token[] = [];
  for (;;) {
    const token = peek(scan, tokens.length + 1);
    const isExpected = tokens.length % 2 === 0 ? isAny(token, ...itemTypes) : token?.image === ",";
    if (token === undefined || !isExpected) return tokens;
    tokens.push(token);
  }
}

function isQuotedName(token: Token): boolean {
  const name = token.image.slice(1, -1);
  return isOf(token, t.String) && scanWord(name, 0) === name.length;
}

const shellBraces = /\{(\d+\.\.\d+|[a-z]\.\.[a-z]|[\w.-]+(?:,[\w.-]+)+)\}/g;
const wordWithBraces = new RegExp(String.raw`^(?:[\w.:*-]|\[[\w., ]+\]|${shellBraces.source})+`);

/** Reads the shell's `m{1..3}` and `m{a,b}` as `m[1..3]` and `m[a,b]`. */
export function repairBraceExpansion(scan: Scan, token: Token): boolean {
  if (scan.source.text[endOf(token)] !== "{") return false;
  const [written = ""] = wordWithBraces.exec(peekText(scan, token)) ?? [];
  if (written.length <= token.image.length) return false;
  const pattern = written.replaceAll(shellBraces, (_, inner: string) => `[${expandLetterRange(inner) ?? inner}]`);
  // In the value of an ordinary setting, square brackets aren't expanded either.
  const isExpanded = peek(scan, -1)?.image !== "=" || isTopLevel(scan) || peek(scan, -2)?.image === selectorSetting;
  // A token's span follows from its length, so a pattern of a different length can't stand in for the written text.
  const word = isExpanded && pattern.length === written.length ? pattern : undefined;
  const span = consumeText(scan, token, written, word);
  suggest(scan, span, problems.braceExpansion(written, pattern), pattern, { safe: isExpanded });
  return true;
}

/** Whether the current token must be a node or a group. */
function expectsNode(scan: Scan): boolean {
  const { output } = scan;
  const previous = output.at(-1);
  if (previous?.image === "=") return isTopLevel(scan) && isOf(output.at(-3), t.Group);
  if (previous?.image === ",") {
    const clause = isTopLevel(scan) ? findClause(scan, output.length - 2) : undefined;
    return clause !== undefined && !isOf(clause, t.At);
  }
  // `on` is a value in `key = on`, and `except` is a key in `drop except`.
  if (isOf(previous, t.On)) return !isOf(output.at(-2), t.Separator);
  if (isOf(previous, t.Node)) return isOf(output.at(-2), t.Drop) && isTopLevel(scan);
  return isOf(previous, t.Except) && !isAny(output.at(-2), t.Separator, t.Drop);
}

/** Walks back through the list of terms that ends at `output[lastIndex]`, and returns its `on`, `at`, `except` or `=`. */
function findClause({ output }: Scan, lastIndex = output.length - 1): Token | undefined {
  for (let index = lastIndex; index > output.length - maxLookahead; index -= 2) {
    const isLabelValue = output[index - 1]?.image === "=" && !introducesNames(output, index - 1);
    if (isLabelValue) index -= 2;
    if (!isOf(output[index], t.Name)) return undefined;
    if (output[index - 1]?.image !== ",") return introducesNames(output, index - 1) ? output[index - 1] : undefined;
  }
  return undefined;
}

function introducesNames(tokens: readonly Token[], index: number): boolean {
  const previous = tokens[index - 1];
  if (tokens[index]?.image === "=") return isOf(tokens[index - 2], t.Group) || previous?.image === selectorSetting;
  // `drop except` removes a setting with that name.
  if (isOf(previous, t.Drop)) return isAny(tokens[index], t.On, t.Node);
  return isAny(tokens[index], t.On, t.At, t.Except) && !isOf(previous, t.Separator);
}
