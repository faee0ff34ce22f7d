// Repairs syntax that users bring from other languages, such as HCL, YAML, INI files and the shell.
//
// This pass runs between the lexer and the parser. For `port := 1`, it reports `:=` and outputs the tokens of `port = 1`.
// The user gets one specific error with a fix, instead of the parser's follow-on errors.
import * as t from "../../../../grammar/tokens.ts";
import { isOf, startsLine, type Token, type TokenType } from "../../../../grammar/tokens.ts";
import type { Source } from "../../text/source.ts";
import {
  repairAssignmentOperator,
  repairCompoundAssignment,
  repairEnvironmentPrefix,
  repairVariableName,
} from "./assignments.ts";
import {
  closeYamlSections,
  convertEntry,
  removeMovedClusterBrace,
  repairBlockStart,
  repairJsonBlock,
  repairNestedDeclaration,
  repairUnclosedSection,
} from "./blocks.ts";
import { repairAdjacentValues, repairExpression } from "./expressions.ts";
import { repairExtraAs, repairHeaderWord, repairInventoryAddress, repairMissingPattern } from "./headers.ts";
import {
  repairDashComment,
  repairIniHeading,
  repairLineContinuation,
  repairSemicolonComment,
  repairUnitHeading,
} from "./lines.ts";
import { repairSemicolonInList, repairTuple, repairYamlList } from "./lists.ts";
import {
  repairBlockScalar,
  repairCallInString,
  repairHeredoc,
  repairStringLiteral,
  repairUnquotedFlag,
  repairUnquotedTemplate,
  repairUnquotedText,
} from "./quoting.ts";
import { consume, followsSeparator, isAny, isInside, peek, type Repair, type Scan } from "./scan.ts";
import {
  repairAllNodes,
  repairBraceExpansion,
  repairBracketedNames,
  repairConnective,
  repairLabelMembership,
  repairLabelSelector,
  repairMissingLabelValue,
  repairWhere,
} from "./selectors.ts";

/**
 * Each repair, followed by the types of token that it can start at. Without types, it can start at any token.
 * The first repair that matches wins.
 */
const repairs: readonly (readonly [Repair, ...TokenType[]])[] = [
  [repairLineContinuation, t.Junk],
  [repairDashComment, t.Bare, t.Junk],
  // Before `repairSemicolonInList` and `repairConnective`, which would read the comment in `a ; note` as another item.
  [repairSemicolonComment, t.Junk],
  [repairSemicolonInList, t.Junk],
  // Before `repairIniHeading`, which also matches `[Service]`, but has no fix.
  [repairUnitHeading, t.LeftBracket],
  [repairIniHeading, t.LeftBracket],
  [repairCompoundAssignment, t.Word, t.LetReference],
  [repairAssignmentOperator, t.Separator],
  [repairVariableName, t.Word, t.LetReference],
  [repairExtraAs, t.As],
  [repairMissingPattern, t.From],
  [repairWhere, t.Bare],
  [repairHeaderWord, t.Bare, t.String, t.At],
  // Before `repairConnective`, which would read the `and` before a label as a comma.
  [repairLabelSelector, t.Name, t.Junk],
  [repairLabelMembership, t.Name],
  [repairConnective, t.Bare, t.Junk, t.Comma, t.Colon],
  [repairAllNodes, t.Bare],
  [repairUnclosedSection, t.Word],
  [repairYamlList, t.Bare],
  [repairEnvironmentPrefix, t.Bare],
  [repairUnquotedTemplate],
  [repairCallInString, t.String],
  // Before `repairUnquotedText`, which would put the expression `a||b` in quotes.
  [repairValue, t.Word, t.String, t.LetReference, t.Junk, t.LeftBracket, t.LeftParenthesis],
  [repairUnquotedText],
  [repairHeredoc, t.Junk],
  [repairBraceExpansion, t.Name],
  [repairBracketedNames, t.LeftBracket],
  [repairInventoryAddress, t.Bare],
  // Before `repairBlockStart`, which would read the block as a map.
  [repairMissingLabelValue, t.Equals],
  [repairBlockStart, t.Separator],
  [repairJsonBlock, t.String],
  [convertEntry],
  [repairNestedDeclaration, t.Keyword],
  [removeMovedClusterBrace, t.RightBrace],
];

/** Returns the intended tokens, and one diagnostic for each mistake. */
export function repairTokens(source: Source, tokens: readonly Token[]): Pick<Scan, "output" | "diagnostics"> {
  const scan = startScan(source, tokens);
  for (let token = peek(scan, 0); token !== undefined; token = peek(scan, 0)) scanToken(scan, token);
  return scan;
}

function startScan(source: Source, tokens: readonly Token[]): Scan {
  const count = (image: string): number => tokens.reduce((sum, token) => sum + Number(token.image === image), 0);
  const unclosedBraces = count("{") - count("}");
  return {
    source,
    tokens,
    index: 0,
    firstOnLine: undefined,
    open: [],
    output: [],
    diagnostics: [],
    hasBalancedBraces: unclosedBraces === 0,
    closingBraces: unclosedBraces > 0 ? pairBraces(tokens) : undefined,
    hasOpenHeredoc: false,
  };
}

function pairBraces(tokens: readonly Token[]): ReadonlyMap<number, Token> {
  const closingBraces = new Map<number, Token>();
  const open: number[] = [];
  for (const [index, token] of tokens.entries()) {
    if (token.image === "{") open.push(index);
    else if (token.image === "}") closingBraces.set(open.pop() ?? -1, token);
  }
  return closingBraces;
}

function scanToken(scan: Scan, token: Token): void {
  if (startsLine(token, peek(scan, -1))) scan.firstOnLine = token;
  // Sections are closed first, because the repairs depend on which bracket the token is in.
  closeYamlSections(scan, token);
  for (const repair of selectRepairs(token)) if (repair(scan, token)) return;
  trackBrackets(scan, token);
  consume(scan, 1, token);
}

const repairsByType = new Map<TokenType, readonly Repair[]>();

/** Trying every repair at every token would slow down the parsing of correct files. */
function selectRepairs(token: Token): readonly Repair[] {
  let selected = repairsByType.get(token.tokenType);
  if (selected === undefined) {
    selected = repairs.filter(([, ...types]) => types.length === 0 || isAny(token, ...types)).map(([repair]) => repair);
    repairsByType.set(token.tokenType, selected);
  }
  return selected;
}

function trackBrackets(scan: Scan, token: Token): void {
  if (isOf(token, t.Opener)) {
    // Where a value is expected, `{` starts a map.
    const isBlock = token.image === "{" && !isInside(scan, "values") && !followsSeparator(scan);
    scan.open.push({ kind: isBlock ? "block" : "values", owner: scan.firstOnLine, openerIndex: scan.index });
  } else if (isOf(token, t.Closer)) scan.open.pop();
}

const assignedValueRepairs: readonly Repair[] = [
  repairExpression,
  repairAdjacentValues,
  repairStringLiteral,
  repairTuple,
  repairBlockScalar,
];

/** Groups the repairs that apply only at the start of a value, so that other tokens skip them all at once. */
function repairValue(scan: Scan, token: Token): boolean {
  if (followsSeparator(scan)) return assignedValueRepairs.some((repair) => repair(scan, token));
  const previous = scan.output.at(-1);
  // `at 10.0.0.1 + 10.0.0.2` is a list of addresses, which `repairConnective` handles.
  if (isOf(previous, t.At)) return !isOf(token, t.Word) && repairExpression(scan, token);
  const startsItem = isInside(scan, "values") && isAny(previous, t.Opener, t.Comma);
  return startsItem && (repairExpression(scan, token) || repairUnquotedFlag(scan, token));
}
