// Reports expressions, which cluster files don't have, and suggests the resulting value where it is evident.
import * as t from "../../../../grammar/tokens.ts";
import { endOf, isOf, type Token } from "../../../../grammar/tokens.ts";
import { spanText } from "../../text/source.ts";
import * as problems from "../problem.ts";
import { consumeRange, getSpan, isAny, isInside, maxLookahead, peek, report, type Scan } from "./scan.ts";

const joinOperators = new Set(["+", "~", ".", ".."]);
const conditionalOperators = new Set(["?", "if", "else", "||", "??", "or"]);
const allOperators = new Set([...joinOperators, ...conditionalOperators, "*", "/", "-", "%"]);

export function isOperator(token: Token | undefined): boolean {
  return token !== undefined && allOperators.has(token.image);
}

interface Expression {
  readonly operands: readonly string[];
  readonly operators: readonly string[];
  readonly tokenCount: number;
}

interface Evaluation {
  readonly problem: problems.Problem;
  /** The source of a value that can replace the expression. */
  readonly value?: string | undefined;
}

/** Reports `"a." + $domain`, `2 * 1000` and `$big ? 8 : 4`. */
export function repairExpression(scan: Scan, token: Token): boolean {
  const firstEnd = findOperandEnd(scan, 0);
  if (firstEnd === undefined) return false;
  const operator = peek(scan, firstEnd);
  if (operator === undefined || !isOperator(operator)) return false;
  // A dash on a later line starts an item of a YAML list.
  if (operator.image === "-" && operator.startLine !== token.endLine) return false;
  const expression = peekExpression(scan, token, firstEnd);
  // An operator without a second operand can be a valid key, as in `a = 1  or = 2`.
  if (expression.operands.length < 2) return false;
  const endsWithKey = peek(scan, expression.tokenCount)?.image === "=";
  if (endsWithKey) return false;

  const { problem, value } = evaluate(expression);
  const span = consumeRange(scan, token, peek(scan, expression.tokenCount - 1));
  const fix = value === undefined ? undefined : { title: "Write it as one value", edits: [{ span, text: value }] };
  report(scan, getSpan(scan, operator), problem, fix);
  return true;
}

/** Extends the first operand, which ends at the distance `firstEnd`, for as long as an operator and an operand follow. */
function peekExpression(scan: Scan, first: Token, firstEnd: number): Expression {
  const getText = (start: number, end: number): string =>
    spanText(getSpan(scan, peek(scan, start) ?? first, peek(scan, end - 1)));
  const operands = [getText(0, firstEnd)];
  const operators: string[] = [];
  let tokenCount = firstEnd;
  for (;;) {
    const operator = peek(scan, tokenCount)?.image ?? "";
    const continues = allOperators.has(operator) || (operator === ":" && operators[0] === "?");
    const end = continues ? findOperandEnd(scan, tokenCount + 1) : undefined;
    if (end === undefined) return { operands, operators, tokenCount };
    operators.push(operator);
    operands.push(getText(tokenCount + 1, end));
    tokenCount = end;
  }
}

/** If a value starts at the distance `start`, returns the distance of the token after that value. */
function findOperandEnd(scan: Scan, start: number): number | undefined {
  const first = peek(scan, start);
  const isCall = isOf(first, t.Bare) && peek(scan, start + 1)?.image === "(";
  const isList = first?.image === "[";
  if (!isCall && !isList) return isAny(first, t.Word, t.String, t.LetReference) ? start + 1 : undefined;
  for (let distance = start + (isCall ? 2 : 1); distance < start + maxLookahead; distance++) {
    const token = peek(scan, distance);
    // Nested brackets are rejected, because they would be examined again at each level.
    if (token === undefined || isOf(token, t.Opener)) return undefined;
    if (isOf(token, t.Closer)) return distance + 1;
  }
  return undefined;
}

const safeInteger = /^\d{1,15}$/;
const leadingDigit = /^\d/;

/** Infers the purpose of an expression from its operators and the kinds of its operands. */
function evaluate({ operands, operators }: Expression): Evaluation {
  const [operator = ""] = operators;
  if (operators.some((each) => conditionalOperators.has(each))) return { problem: problems.conditional(operator) };
  if (operands.every((operand) => safeInteger.test(operand))) {
    const value = calculate(operands.map(Number), operators);
    return { problem: problems.arithmetic(operator, value), value };
  }

  const hasString = operands.some((operand) => operand.startsWith('"'));
  const hasList = operands.some((operand) => operand.startsWith("["));
  const hasCall = operands.some((operand) => operand.endsWith(")"));
  if (!hasString && !hasList && !hasCall) {
    // `$a * $b` and `$a + 1` are arithmetic, but `$a + $b` more likely joins strings.
    const isArithmetic = operator !== "+" || operands.some((operand) => leadingDigit.test(operand));
    const describe = isArithmetic ? problems.arithmetic : problems.joinedStrings;
    return { problem: describe(operator, undefined) };
  }

  const isJoin = operators.every((each) => joinOperators.has(each));
  // Lists come before calls, because a list can contain a call, which a string can't.
  if (isJoin && hasList) return { problem: problems.joinedLists(operator), value: joinLists(operands) };
  if (hasCall) return { problem: problems.joinedCall(operator) };
  if (!isJoin) return { problem: problems.joinedStrings(operator, undefined) };
  const value = joinStrings(operands);
  return { problem: problems.joinedStrings(operator, value.includes("${") ? value : undefined), value };
}

/** Calculates only pure sums and products, which need no rules of precedence. */
function calculate(numbers: readonly number[], operators: readonly string[]): string | undefined {
  const isSum = operators.every((operator) => operator === "+");
  const isProduct = operators.every((operator) => operator === "*");
  if (!isSum && !isProduct) return undefined;
  const result = numbers.reduce((total, number) => (isSum ? total + number : total * number));
  return Number.isSafeInteger(result) ? String(result) : undefined;
}

const outerBrackets = /^\[\s*|,?\s*\]$/g;
const outerQuotes = /^"|"$/g;
/** In the languages that have these operators, an unquoted name is a variable even without `$`. */
const variable = /^\$?([A-Za-z_][\w.-]*)$/;

function joinLists(operands: readonly string[]): string {
  const items = operands.map((operand) => operand.replace(outerBrackets, "")).filter((item) => item !== "");
  return `[${items.join(", ")}]`;
}

function joinStrings(operands: readonly string[]): string {
  const parts = operands.map((operand) => {
    const [, name] = variable.exec(operand) ?? [];
    return name === undefined ? operand.replace(outerQuotes, "") : `\${${name}}`;
  });
  return `"${parts.join("")}"`;
}

/** The lexer reads the `+1` in `$port+1`, and Python's `.format`, as words. */
const attachedOperation = /^(?:\+\w|\.format$)/;
const addedNumber = /^\+\d/;

/** Reports `"/srv/"$dir`, `$port+1`, `"{}".format(dir)`, and the words of a command line: `"-Da=b" "-Dc=d"`. */
export function repairAdjacentValues(scan: Scan, token: Token): boolean {
  if (!isAny(token, t.String, t.LetReference) && !token.image.startsWith("-")) return false;
  // In a map, a comma is more likely to be missing.
  if (isInside(scan, "values")) return false;
  let tokenCount = 1;
  for (let end = findAdjacentEnd(scan, 1); end !== undefined; end = findAdjacentEnd(scan, end)) tokenCount = end;
  const second = peek(scan, 1);
  if (tokenCount === 1 || second === undefined) return false;
  const isSum = addedNumber.test(second.image) && !isOf(token, t.String);
  report(scan, getSpan(scan, second), isSum ? problems.arithmetic("+", undefined) : problems.adjacentValues);
  consumeRange(scan, token, peek(scan, tokenCount - 1));
  return true;
}

/** Like `findOperandEnd`, but only for a value that continues the previous one, on its line or after a backslash. */
function findAdjacentEnd(scan: Scan, distance: number): number | undefined {
  const hasBackslash = peek(scan, distance)?.image === "\\";
  const start = hasBackslash ? distance + 1 : distance;
  const previous = peek(scan, distance - 1);
  const value = peek(scan, start);
  const end = findOperandEnd(scan, start);
  if (previous === undefined || value === undefined || end === undefined) return undefined;
  const continuesLine = hasBackslash || value.startLine === previous.endLine;
  if (!continuesLine) return undefined;
  const isKey = isOf(peek(scan, end), t.Separator) || peek(scan, end)?.image === "{";
  if (isKey) return undefined;
  const isOperation = value.startOffset === endOf(previous) && attachedOperation.test(value.image);
  const isFlag = hasBackslash && value.image.startsWith("-");
  return isAny(value, t.String, t.LetReference) || isOperation || isFlag ? end : undefined;
}
