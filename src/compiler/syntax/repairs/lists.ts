// Repairs lists of values that are written with semicolons, parentheses or YAML's dashes.
import * as t from "../../../../grammar/tokens.ts";
import { endOf, isOf, startsLine, type Token } from "../../../../grammar/tokens.ts";
import type { Edit } from "../../diagnostics/code.ts";
import { partOf, spanText } from "../../text/source.ts";
import * as problems from "../problem.ts";
import { isOperator } from "./expressions.ts";
import {
  consume,
  consumeRange,
  editSeparator,
  followsSeparator,
  getColumn,
  getSpan,
  isAny,
  isInside,
  maxLookahead,
  peek,
  report,
  retype,
  suggest,
  type Scan,
} from "./scan.ts";

/** Reads `[a; b]` as `[a, b]`. */
export function repairSemicolonInList(scan: Scan, token: Token): boolean {
  if (token.image !== ";" || !isInside(scan, "values")) return false;
  // In a map that is being converted, `convertEntry` adds the commas.
  if (scan.open.at(-1)?.conversionEdits !== undefined) return false;
  const isBetweenItems = isAny(scan.output.at(-1), t.Word, t.Text) && !isOf(peek(scan, 1), t.Closer);
  // Without a space, `a;b` may be one value.
  const precedesSpace = /\s/.test(scan.source.text.charAt(endOf(token)));
  if (!isBetweenItems || !precedesSpace) return false;
  suggest(scan, getSpan(scan, token), problems.misplaced(";", "list"), ",");
  return consume(scan, 1, retype(token, t.Comma, ","));
}

/** Suggests `[a, b]` for Python's `(a, b)` and the shell's `(a b)`. */
export function repairTuple(scan: Scan, token: Token): boolean {
  if (token.image !== "(") return false;
  const items: Token[] = [];
  let distance = 1;
  for (; peek(scan, distance)?.image !== ")"; distance++) {
    const next = peek(scan, distance);
    if (next === undefined || !isAny(next, t.Word, t.String, t.LetReference, t.Comma)) return false;
    if (next.image !== ",") items.push(next);
  }
  // `(a)` and `(a + b)` aren't lists.
  if (items.length < 2 || items.some(isOperator)) return false;
  const key = findKey(scan);
  const span = consumeRange(scan, token, peek(scan, distance));
  const list = `[${items.map(({ image }) => image).join(", ")}]`;
  const fix = { title: "Use brackets and commas", edits: [{ span, text: list }] };
  report(scan, partOf(span, 0, 1), problems.tuple(key, list), fix);
  return true;
}

/** The key whose value comes next. Empty in a list or a map. */
function findKey(scan: Scan): string {
  return followsSeparator(scan) && !isInside(scan, "values") ? (scan.output.at(-2)?.image ?? "") : "";
}

type YamlItem = [dash: Token, ...contents: Token[]];

/** Suggests brackets and commas for a value that consists of YAML's `- item` lines. */
export function repairYamlList(scan: Scan, dash: Token): boolean {
  if (dash.image !== "-" || dash !== scan.firstOnLine || !followsSeparator(scan)) return false;
  const next = peek(scan, 1);
  if (next === undefined || startsLine(next, dash) || isAny(next, t.Closer, t.Comma)) return false;
  const items = peekYamlItems(scan, dash);
  const last = items.at(-1)?.at(-1);
  // A single dash is also a valid value, which a key or a declaration can follow.
  if (last === undefined || (items.length === 1 && mayStartStatement(next, peek(scan, 2)))) return false;

  const edits: Edit[] = [];
  convertColon(scan, edits);
  let list = "";
  for (const [index, [itemDash, ...contents]] of items.entries()) {
    const before = index === 0 ? "[" : " ";
    const after = index === items.length - 1 ? "]" : ",";
    const text = before + convertYamlItem(scan, contents) + after;
    edits.push({ span: getSpan(scan, itemDash, contents.at(-1)), text });
    list += text;
  }
  report(scan, getSpan(scan, dash), problems.dashedList(findKey(scan), list), {
    title: "Use brackets and commas",
    edits,
  });
  consumeRange(scan, dash, last);
  return true;
}

/** Returns no items if the tokens turn out not to be a list. */
function peekYamlItems(scan: Scan, firstDash: Token): readonly YamlItem[] {
  const dashColumn = getColumn(firstDash);
  let item: YamlItem = [firstDash];
  const items = [item];
  let depth = 0;
  for (let distance = 1; ; distance++) {
    const previous = peek(scan, distance - 1);
    const token = peek(scan, distance);
    if (token === undefined || (depth === 0 && isOf(token, t.Closer))) return items;
    const continuesItem = !startsLine(token, previous) || getColumn(token) > dashColumn || isOf(token, t.Closer);
    if (continuesItem) {
      item.push(token);
      // Items can contain lists, which would otherwise be examined again at each level.
      if (item.length > maxLookahead) return [];
      if (isOf(token, t.Opener)) depth += 1;
      if (isOf(token, t.Closer)) depth -= 1;
      continue;
    }
    if (token.image !== "-" || getColumn(token) < dashColumn) return items;
    // After `key =`, the dash is the value of that key.
    if (isOf(previous, t.Separator)) return [];
    item = [token];
    items.push(item);
  }
}

const functionNames = new Set(["secret", "file", "json"]);

function mayStartStatement(first: Token, second: Token | undefined): boolean {
  const isKey = ["=", "{", "("].includes(second?.image ?? "") && !functionNames.has(first.image);
  return isKey || isAny(first, t.Keyword, t.Modifier, t.On);
}

/** Changes the `key:` that was just output to `key =`, unless it is in a map. */
function convertColon(scan: Scan, edits: Edit[]): void {
  const colon = scan.output.at(-1);
  if (colon?.image !== ":" || isInside(scan, "values")) return;
  // The colon is removed first, because `editSeparator` expects the key at the end of the output.
  scan.output.pop();
  edits.push(editSeparator(scan, colon, " ="));
  scan.output.push(retype(colon, t.Equals, "="));
}

const yamlKey = /^[\w.-]+:\s/;

/** `a: 1` becomes a map, and unquoted text becomes a string. */
function convertYamlItem(scan: Scan, tokens: readonly Token[]): string {
  const [first, second] = tokens;
  if (first === undefined) return '""';
  const text = spanText(getSpan(scan, first, tokens.at(-1)));
  const isOneValue = second === undefined || second.image === "(" || isOf(first, t.Opener);
  if (isOneValue) return text;
  return yamlKey.test(text) ? `{ ${text.replaceAll(/\r?\n/g, ",$&")} }` : JSON.stringify(text);
}
