// Repairs blocks and maps that are written as in HCL, YAML or JSON, and blocks whose `}` is missing or misplaced.
//
// A block in another notation gets one error, at its start. The edits of its fix stay in the open bracket's
// `conversionEdits`, and `convertEntry` adds to them as the scan reaches each entry.
import * as t from "../../../../grammar/tokens.ts";
import { endOf, isOf, startsLine, type Token } from "../../../../grammar/tokens.ts";
import { diagnose, type Edit } from "../../diagnostics/code.ts";
import { syntaxError } from "../codes.ts";
import * as problems from "../problem.ts";
import { sectionWords } from "../syntax.ts";
import {
  consume,
  editSeparator,
  followsSeparator,
  getColumn,
  getSpan,
  insert,
  isAny,
  isInside,
  isTopLevel,
  peek,
  report,
  retype,
  unquote,
  type Scan,
} from "./scan.ts";

/** Repairs the block or map that starts after a `=` or `:`. */
export function repairBlockStart(scan: Scan, separator: Token): boolean {
  const key = peek(scan, -1);
  const next = peek(scan, 1);
  if (!scan.hasBalancedBraces || key === undefined || next === undefined) return false;
  if (next.image !== "{") return repairYamlSection(scan, key, separator, next);
  // Both repairs match `jvm = { heap = 2GB }`, where the key shows that a block is intended.
  return repairAssignedBlock(scan, key, separator, next) || repairHclMap(scan, separator, next);
}

/** Reads `jvm:` before indented lines as `jvm {`. `closeYamlSections` adds the `}`. */
function repairYamlSection(scan: Scan, key: Token, separator: Token, next: Token): boolean {
  if (separator.image !== ":" || !isSectionKey(scan, key)) return false;
  const isIndented = startsLine(next, separator) && getColumn(next) > getColumn(key);
  if (!isIndented || peek(scan, 2)?.image !== ":") return false;
  const span = getSpan(scan, separator);
  const edits = [{ span, text: " {" }];
  report(scan, span, problems.indentedSection(key.image), { title: "Use braces", edits });
  scan.open.push({ kind: "block", conversionEdits: edits, keyColumn: getColumn(key) });
  return consume(scan, 1, retype(separator, t.LeftBrace, "{"));
}

/** Adds a `}` for each YAML section that ends before `token`. */
export function closeYamlSections(scan: Scan, token: Token): void {
  for (let section = scan.open.at(-1); section?.keyColumn !== undefined; section = scan.open.at(-1)) {
    const isDedented = token === scan.firstOnLine && getColumn(token) <= section.keyColumn;
    if (!isDedented && token.image !== "}") return;
    closeBlock(scan, startNewLine(section.keyColumn), section.conversionEdits ?? []);
  }
}

/** Removes the separator from `cluster c = { … }`, `jvm = { heap = 2GB }` and `jvm: { … }`. */
function repairAssignedBlock(scan: Scan, key: Token, separator: Token, brace: Token): boolean {
  const isHeaderLine = isTopLevel(scan) && takesBlock(scan.firstOnLine);
  const isDeclaration = isHeaderLine && key !== scan.firstOnLine && !isOf(peek(scan, -2), t.Let);
  // `resources = { cpus: 8 }` is a valid map.
  const isSection = isSectionKey(scan, key) && (separator.image === ":" || peekFirstSetting(scan) !== undefined);
  if (!isDeclaration && !isSection) return false;
  const edits = [editSeparator(scan, separator, "")];
  const problem = problems.assignedBlock(separator.image, isDeclaration ? undefined : key.image);
  report(scan, getSpan(scan, separator), problem, { title: `Remove \`${separator.image}\``, edits, safe: true });
  scan.open.push({ kind: "block", conversionEdits: edits });
  return consume(scan, 2, brace);
}

/** Reads `ids = { m1 = 1 }` as `ids = { m1: 1 }`. */
function repairHclMap(scan: Scan, separator: Token, brace: Token): boolean {
  const setting = peekFirstSetting(scan);
  if (setting === undefined) return false;
  const edits: Edit[] = [];
  const problem = problems.wrongSeparator(setting.key.image, ":");
  report(scan, getSpan(scan, setting.equals), problem, { title: "Write `key: value`", edits, safe: true });
  scan.open.push({ kind: "values", conversionEdits: edits });
  return consume(scan, 2, separator, brace);
}

/** At the start of `= { key =`, returns the last two of those tokens. */
function peekFirstSetting(scan: Scan): { key: Token; equals: Token } | undefined {
  const key = peek(scan, 2);
  const equals = peek(scan, 3);
  if (key === undefined || equals?.image !== "=") return undefined;
  return isAny(key, t.Word, t.String) ? { key, equals } : undefined;
}

const quotedWord = /^"\w[\w.-]*"$/;

/** Reads the block `{ "tickTime": 2000 }` as `{ tickTime = 2000 }`. */
export function repairJsonBlock(scan: Scan, key: Token): boolean {
  const block = scan.open.at(-1);
  const colon = peek(scan, 1);
  if (colon?.image !== ":" || !quotedWord.test(key.image) || !scan.hasBalancedBraces) return false;
  if (block?.kind !== "block" || block.conversionEdits !== undefined) return false;
  const isFirstEntry = scan.output.at(-1)?.image === "{";
  // A `{` at the start of the source begins the map of a `-D` flag.
  if (!isFirstEntry || block.openerIndex === 0) return false;
  const edits: Edit[] = [];
  const problem = problems.jsonKey(key.image.slice(1, -1));
  report(scan, getSpan(scan, key, colon), problem, { title: "Write `key = value`", edits });
  scan.open.splice(-1, 1, { ...block, conversionEdits: edits });
  return convertEntry(scan, key);
}

/** Converts the punctuation of one entry in a block or map that is already reported. */
export function convertEntry(scan: Scan, token: Token): boolean {
  const edits = scan.open.at(-1)?.conversionEdits;
  const next = peek(scan, 1);
  if (edits === undefined || next === undefined) return false;
  const isBlock = isInside(scan, "block");
  if (isBlock && token.image === ",") return removeComma(scan, token, next, edits);
  const isKey = isAny(token, t.Word, t.String) && !followsSeparator(scan);
  if (!isKey) return false;
  if (isBlock) return next.image === ":" && convertToSetting(scan, token, next, edits);
  return next.image === "=" && convertToMapEntry(scan, token, next, edits);
}

function removeComma(scan: Scan, comma: Token, next: Token, edits: Edit[]): boolean {
  const endsBlock = next.image === "}";
  const precedesKey = isOf(peek(scan, 2), t.Separator);
  if (!endsBlock && !precedesKey) return false;
  edits.push(editSeparator(scan, comma, endsBlock || startsLine(next, comma) ? "" : " "));
  return consume(scan, 1);
}

function convertToSetting(scan: Scan, key: Token, colon: Token, edits: Edit[]): true {
  consume(scan, 1, quotedWord.test(key.image) ? unquote(scan, key, edits) : key);
  // A nested section takes no `=`, so its colon is left to `repairBlockStart`.
  if (isSectionKey(scan, key)) return true;
  edits.push(editSeparator(scan, colon, " ="));
  consume(scan, 1, retype(colon, t.Equals, "="));
  return enterNestedMap(scan, edits);
}

function convertToMapEntry(scan: Scan, key: Token, equals: Token, edits: Edit[]): true {
  const previous = scan.output.at(-1)?.image ?? "";
  // The comma after a URL is part of the URL's token.
  if (previous !== "{" && !previous.endsWith(",")) insert(scan, t.Comma, ",", edits);
  consume(scan, 1, key);
  edits.push(editSeparator(scan, equals, ":"));
  consume(scan, 1, retype(equals, t.Colon, ":"));
  return enterNestedMap(scan, edits);
}

/** If the value of a converted entry is a map, the same fix converts that map too. */
function enterNestedMap(scan: Scan, edits: Edit[]): true {
  const brace = peek(scan, 0);
  if (brace?.image !== "{") return true;
  scan.open.push({ kind: "values", conversionEdits: edits });
  return consume(scan, 1, brace);
}

/** Adds the missing `}` of an inner block, before a key that is aligned with that block's own key. */
export function repairUnclosedSection(scan: Scan, key: Token): boolean {
  const opener = findUnclosedBrace(scan, key);
  if (opener === undefined) return false;
  const last = scan.output.at(-1) ?? opener;
  const edits: Edit[] = [];
  const isOneLine = last.endLine === opener.startLine;
  closeBlock(scan, isOneLine ? " " : startNewLine(getColumn(key)), edits);

  const help = `add \`}\` before line ${key.startLine ?? 0}, whose indentation is that of the outer block`;
  const problem = { ...problems.unclosed("}", opener.startLine ?? 1), help };
  const related = [{ span: getSpan(scan, opener), message: "opened here" }];
  const span = { source: scan.source, start: endOf(last) - 1, end: endOf(last) };
  scan.diagnostics.push(diagnose(syntaxError, span, problem, { related, fix: { title: "Add `}`", edits } }));
  // The key isn't consumed, so it is scanned again as part of the outer block.
  return true;
}

/** The innermost `{`, if the indentation shows that it should have been closed before `key`. */
function findUnclosedBrace(scan: Scan, key: Token): Token | undefined {
  if (scan.closingBraces === undefined || key !== scan.firstOnLine) return undefined;
  const { owner, openerIndex = -1 } = scan.open.at(-1) ?? {};
  const outer = scan.open.at(-2);
  const opener = scan.tokens[openerIndex];
  if (outer?.kind !== "block" || opener?.image !== "{") return undefined;
  const column = getColumn(owner);
  const isIndentedByDepth = getColumn(outer.owner) < column && column < getColumn(scan.tokens[openerIndex + 1]);
  const hasOwnCloser = getColumn(scan.closingBraces.get(openerIndex)) >= column;
  return isIndentedByDepth && !hasOwnCloser && getColumn(key) === column ? opener : undefined;
}

/** Reads `cluster c { node … }` as `cluster c { } node …`. `removeMovedClusterBrace` completes the fix. */
export function repairNestedDeclaration(scan: Scan, keyword: Token): boolean {
  const isInCluster = scan.open.length === 1 && isInside(scan, "block") && isOf(scan.open[0]?.owner, t.Cluster);
  if (!isInCluster || !scan.hasBalancedBraces || !startsDeclaration(scan, keyword)) return false;
  const edits: Edit[] = [];
  const problem = problems.nestedDeclaration(keyword.image);
  report(scan, getSpan(scan, keyword), problem, { title: "Close the cluster block first", edits });
  closeBlock(scan, "\n", edits);
  scan.clusterBraceEdits = edits;
  return consume(scan, 1, keyword);
}

/** Keywords are also valid keys and values, so this requires a line that starts like `masters on` or `node m1 at`. */
function startsDeclaration(scan: Scan, keyword: Token): boolean {
  if (keyword !== scan.firstOnLine || !takesBlock(keyword) || followsSeparator(scan)) return false;
  const next = peek(scan, 1);
  if (next === undefined || startsLine(next, keyword)) return false;
  return isOf(next, t.On) || (isOf(next, t.Name) && isOf(peek(scan, 2), t.Clause));
}

export function removeMovedClusterBrace(scan: Scan, brace: Token): boolean {
  if (scan.clusterBraceEdits === undefined || !isTopLevel(scan)) return false;
  scan.clusterBraceEdits.push({ span: getSpan(scan, brace), text: "" });
  scan.clusterBraceEdits = undefined;
  return consume(scan, 1);
}

function closeBlock(scan: Scan, spaceBefore: string, edits: Edit[]): void {
  insert(scan, t.RightBrace, `${spaceBefore}}`, edits);
  scan.open.pop();
}

function startNewLine(column: number): string {
  return `\n${" ".repeat(column - 1)}`;
}

function isSectionKey(scan: Scan, key: Token): boolean {
  return isInside(scan, "block") && sectionWords.some((word) => word === key.image);
}

function takesBlock(keyword: Token | undefined): boolean {
  return isOf(keyword, t.Keyword) && !isAny(keyword, t.Let, t.Group, t.Include);
}
