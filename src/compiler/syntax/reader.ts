// The parser state that error recovery works with: lookahead, open brackets and diagnostics.
//
// The token classes (grammar/tokens.ts) are:
//
//     Word      any unquoted key or value
//     Clause    the words `on`, `at`, `as` and `except`
//     Name      any other word: a Keyword such as `node`, a Modifier (`amend`, `drop`), or an ordinary one
//     Text      a string of any form; String is a well-formed one in double quotes
//
// A Separator is `=` or `:`.
import { EOF } from "chevrotain";
import { GrammarParser } from "../../../grammar/parser.ts";
import * as t from "../../../grammar/tokens.ts";
import { endOf, isOf, startsLine, type Token, type TokenType } from "../../../grammar/tokens.ts";
import { diagnose, type Diagnostic, type Fix } from "../diagnostics/code.ts";
import { maxBrackets } from "../../support/limits.ts";
import { partOf, spanText, type Source, type Span } from "../text/source.ts";
import { syntaxError } from "./codes.ts";
import { startsDeclaration } from "./keywords.ts";
import * as problems from "./problem.ts";
import type { Syntax, WordSyntax } from "./syntax.ts";
import type { Parts } from "./tree.ts";

const emptySource: Source = { uri: "", name: "", text: "" };

interface OpenBracket {
  readonly token: Token;
  readonly closer: problems.Closer;
  /** Whether its items are separated by commas. */
  readonly hasCommas: boolean;
  /** In a list, the values that lack quotes. They are reported together. */
  readonly unquoted: Span[];
}

/**
 * A bracket ends at its closing bracket. It also ends where a declaration starts or an outer bracket is closed, in which
 * case its own closing bracket is reported as missing.
 */
export abstract class Reader extends GrammarParser<Parts> {
  private source = emptySource;
  /** Errors that leave the enclosing syntax node incomplete. */
  problems: Diagnostic[] = [];
  /** Errors that the parser corrected, because the intent is clear. */
  protected corrected: Diagnostic[] = [];
  /** False if brackets were skipped because they are nested too deeply. */
  protected isComplete = true;
  /** Whether an unterminated comment or multi-line string has swallowed the end of the source. */
  private isCutOff = false;
  private open: OpenBracket[] = [];
  /** A block whose `}` is indented less than its opening line. If a `}` is missing later, it is probably this block's. */
  private suspect: OpenBracket | undefined;
  /** Whether an unterminated string or excessive nesting may hide a closing bracket. If so, none is reported missing. */
  private mayHideCloser = false;
  /** The token after which a missing bracket was reported. */
  private unclosedAfter: Token | undefined;
  /** The last token of the most recent unexpected construct. */
  lastUnexpected: Token | undefined;
  /** The names in the most recent `node` declaration. More than one is an error. */
  nodeNames: readonly WordSyntax[] = [];
  /** The key `observers` of an ensemble, while its value is being read. Only that value can select nodes by label. */
  selectorKey: Token | undefined;

  protected start(source: Source, tokens: readonly Token[], isCutOff: boolean): void {
    this.input = [...tokens];
    [this.source, this.isCutOff, this.isComplete] = [source, isCutOff, true];
    [this.problems, this.corrected, this.open, this.nodeNames] = [[], [], [], []];
    [this.suspect, this.unclosedAfter, this.lastUnexpected] = [undefined, undefined, undefined];
    this.selectorKey = undefined;
  }

  /** Releases the source, so that the shared parser doesn't keep it in memory. */
  protected finish(): void {
    this.start(emptySource, [], false);
  }

  /** The token at a distance: 0 is the last one that was read, and 1 the next. */
  peek(distance: number): Token {
    return this.LA(distance);
  }

  /** `distance` is the same as for `peek`. */
  isNext(type: TokenType, distance = 1): boolean {
    return isOf(this.LA(distance), type);
  }

  /** Whether the next token is on the line where the previous one ends. */
  sameLine(): boolean {
    return this.LA(1).startLine === this.LA(0).endLine;
  }

  startsDeclaration(distance = 1): boolean {
    if (!this.isNext(t.Keyword, distance) && !this.isNext(t.Modifier, distance)) return false;
    const look = (further: number): Token => this.LA(distance - 1 + further);
    return startsDeclaration(look, this.open.length > 0 ? "brackets" : "file");
  }

  startsName(): boolean {
    return this.isNext(t.Name) ? !this.startsDeclaration() : this.isNext(t.String) && this.LA(1).image !== '""';
  }

  /** Whether the next token is the key of a setting or section. A quoted key must be followed by `=`, `:` or `{`. */
  startsKey(): boolean {
    // A string directly after `=` is never a key, whatever follows it.
    const isQuoted = this.isNext(t.Text) && !this.isNext(t.Equals, 0);
    return this.isNext(t.Word) || (isQuoted && (this.isNext(t.Separator, 2) || this.isNext(t.LeftBrace, 2)));
  }

  /** Whether `{` follows the next token, apart from stray `]` and `)` on the same line. */
  isKeyOfSection(): boolean {
    const line = this.LA(1).endLine;
    let distance = 2;
    while (/^[\])]$/.test(this.LA(distance).image) && this.LA(distance).startLine === line) distance += 1;
    return this.isNext(t.LeftBrace, distance);
  }

  /**
   * Whether the next token is the value of the previous key. If not, that key has no value, and the token is the next key.
   * A key is followed by `=`, `:` or `{`, and a valid value never is, so line breaks matter only in files with errors.
   */
  startsValue(): boolean {
    if (this.isNext(t.Comma) || this.startsDeclaration()) return false;
    const isSeparated = this.isNext(t.Separator, 0);
    if (this.isNext(t.Word) || this.isNext(t.Text)) {
      if (this.startsLabelTerm()) return true;
      // `b` is the next key in `a = b = 1`, and in `a b { … }`.
      if (this.isNext(t.Equals, 2) || (!isSeparated && this.isNext(t.LeftBrace, 2))) return false;
      // The value in `zk: zk1:2181` lacks quotes.
      if (this.isNext(t.Colon, 2)) return isSeparated && this.sameLine();
    }
    // This includes `a 5`, which only lacks its `=`.
    if (this.sameLine()) return true;
    if (!isSeparated) return false;
    if (!this.isNext(t.Word)) return true;
    // A word on the line after `a =` is the value, unless it starts a section or an override. `on m1 {` is an override, but in
    // `on b = 1`, `on` is the value and `b` is the next key.
    const isOverride = this.isNext(t.On) && this.isNext(t.Name, 2) && !startsLine(this.LA(2), this.LA(1));
    return !this.isNext(t.LeftBrace, 2) && !(isOverride && !this.isNext(t.Equals, 3));
  }

  /** Whether the word at `distance` starts a term in the value of `observers`, as `role` does in `observers = role = observer`. */
  startsLabelTerm(distance = 1): boolean {
    const [key, bracket] = [this.selectorKey, this.innermost()];
    if (key === undefined || !this.isNext(t.Word, distance) || !this.isNext(t.Equals, distance + 1)) return false;
    const [previous, word] = [this.LA(distance - 1), this.LA(distance)];
    if (bracket?.closer === "]" && (previous === bracket.token || previous.image.endsWith(","))) return true;
    // A word directly below `observers` is the key of the next setting, so a value is missing or a comma is extra.
    const isAligned = startsLine(word, previous) && word.startColumn === key.startColumn && this.isFirstInLine(key);
    return !isAligned && (bracket?.closer === "]" || bracket?.hasCommas === false);
  }

  private isFirstInLine({ startOffset, startColumn = 1 }: Token): boolean {
    return this.source.text.slice(startOffset - startColumn + 1, startOffset).trim() === "";
  }

  /** Whether the next token is a comma followed by another value, and not by the next item of the block. */
  continuesValues(): boolean {
    const isValue = this.isNext(t.Name, 2) || this.isNext(t.Text, 2) || this.isNext(t.LetReference, 2);
    if (!this.isNext(t.Comma) || this.startsDeclaration(2)) return false;
    if (this.startsLabelTerm(2)) return true;
    return isValue && !this.isNext(t.Separator, 3) && !this.isNext(t.LeftBrace, 3);
  }

  /** Whether the next token belongs to the header of the current declaration, which is the part before its block. */
  continuesHeader(): boolean {
    this.skipUnmatched("line");
    return this.sameLine() && !this.isNext(t.LeftBrace) && !this.startsDeclaration();
  }

  /** Whether the header continues with a word or string, which suggests that `on`, `at` or a comma is missing. */
  isWordInHeader(): boolean {
    return this.continuesHeader() && (this.isNext(t.Word) || this.isNext(t.Text));
  }

  innermost(): OpenBracket | undefined {
    return this.open.at(-1);
  }

  spanOf(token: Token): Span {
    return { source: this.source, start: token.startOffset, end: endOf(token) };
  }

  /** The span from `first` to the last token that was read. */
  since(first: Token): Span {
    const end = endOf(this.LA(0)) - (this.consumedComma() ? 1 : 0);
    return { source: this.source, start: first.startOffset, end };
  }

  /** Whether the last token is a URL that ends in a list's comma. ZooKeeper URLs contain commas, so the lexer keeps them. */
  consumedComma(): boolean {
    const last = this.LA(0);
    return last.tokenType === t.Url && last.image.endsWith(",") && this.open.at(-1)?.hasCommas === true;
  }

  report(span: Span, problem: problems.Problem, fix?: Fix): void {
    this.problems.push(diagnose(syntaxError, span, problem, { fix }));
  }

  correct(span: Span, problem: problems.Problem, fix?: Fix): void {
    this.corrected.push(diagnose(syntaxError, span, problem, { fix }));
  }

  /** Reports that `what` is missing. Does nothing if the preceding part is missing too, which is already reported. */
  missing(what: string, after: Token | Syntax | undefined, fix?: Fix): void {
    if (after === undefined) return;
    const span = "span" in after ? after.span : this.spanOf(after);
    this.report(this.spanAfter(span.end), problems.expected(what, spanText(span)), fix);
  }

  /** Reports a missing keyword or separator. The fix inserts it after `after`, if `isFollowed` by the part that it introduces. */
  missingToken(token: "on" | "at" | "=" | ":", after: Token | Syntax | undefined, isFollowed: boolean): void {
    if (after === undefined) return;
    const span = "span" in after ? after.span : this.spanOf(after);
    const text = token === ":" ? token : ` ${token}`;
    const fix = { title: `Add \`${token}\``, edits: [{ span: { ...span, start: span.end }, text }] };
    this.missing(`\`${token}\``, after, isFollowed ? fix : undefined);
  }

  /** Reports an unexpected construct. Underlines only the opening bracket of a block or list, which may be long. */
  misplaced(span: Span, place: problems.ParsingContext): void {
    const shown = /^[[({]/.test(spanText(span)) ? partOf(span, 0, 1) : span;
    this.report(shown, problems.misplaced(spanText(shown), place));
  }

  /** The character to underline where something is missing: the one at the offset, or the last one of the line. */
  private spanAfter(offset: number): Span {
    const next = this.source.text.charCodeAt(offset);
    const start = next >= 32 || next === 9 || offset === 0 ? offset : offset - 1;
    return { source: this.source, start, end: Math.min(start + 1, this.source.text.length) };
  }

  /** Checks a keyword or separator, and skips a stray colon (`ensemble: main`) or a duplicate after it. */
  keyword(token: Token): Token {
    const keyword = token.image.toLowerCase();
    if (keyword !== token.image && isOf(token, t.Keyword)) {
      const fix = replace(this.spanOf(token), keyword, { safe: true });
      this.correct(this.spanOf(token), problems.keywordCase(token.image, keyword), fix);
    }
    const isColon = this.isNext(t.Colon);
    if (isColon || this.isRepeated(token)) {
      const next = this.read();
      const edits = [{ span: this.spanOf(next), text: "" }];
      const problem = isColon ? problems.colonAfterKeyword(keyword) : problems.doubled(keyword);
      this.correct(this.spanOf(next), problem, { title: `Remove \`${next.image}\``, edits });
    }
    this.skipUnmatched("line");
    return token;
  }

  /** Detects `on on m1` and `node node m1`. However, `node node at …` declares a node named `node`. */
  private isRepeated({ tokenType }: Token): boolean {
    if (this.LA(1).tokenType !== tokenType) return false;
    // In `on on = 1`, the second word is the key of a setting.
    if (this.isNext(t.Clause)) return !this.isNext(t.Equals, 2);
    const isNamed = (this.isNext(t.Name, 2) && !this.isNext(t.Keyword, 2)) || this.isNext(t.Text, 2);
    // `masters` takes no name, so in `masters masters on m1`, `on` follows the duplicate.
    return this.sameLine() && (isNamed || (this.isNext(t.Masters) && this.isNext(t.On, 2)));
  }

  /** Skips and reports unmatched closing brackets, and returns whether there were any. */
  skipUnmatched(where: "line" | "anywhere"): boolean {
    const before = this.LA(0);
    while (this.isNext(t.Closer) && !this.closesBracket(this.LA(1)) && (where === "anywhere" || this.sameLine())) {
      const next = this.read();
      this.correct(this.spanOf(next), problems.unopened(next.image));
    }
    return this.LA(0) !== before;
  }

  /** `)` and `]` can't close anything outside of their block. */
  private closesBracket({ image }: Token): boolean {
    return this.open.findLast(({ closer }) => closer === image || closer === "}")?.closer === image;
  }

  enter(token: Token, kind: "block" | "values"): Token {
    if (this.open.length === 0) {
      this.suspect = undefined;
      this.mayHideCloser = false;
    }
    const closer = isOf(token, t.LeftBrace) ? "}" : isOf(token, t.LeftBracket) ? "]" : ")";
    this.open.push({ token, closer, hasCommas: kind === "values", unquoted: [] });
    if (this.open.length > maxBrackets) this.skipContents(token);
    return token;
  }

  private skipContents(opener: Token): void {
    this.report(this.spanOf(opener), problems.tooDeep(maxBrackets));
    this.mayHideCloser = true;
    this.isComplete = false;
    for (let depth = 1; !this.isNext(EOF) && !this.startsDeclaration(); this.SKIP_TOKEN()) {
      if (this.isNext(t.Opener)) depth += 1;
      else if (this.isNext(t.Closer) && --depth === 0) break;
    }
  }

  /** Whether the innermost bracket, or the file, ends before the next token. */
  atEnd(): boolean {
    this.skipUnmatched("anywhere");
    const innermost = this.open.at(-1);
    if (innermost === undefined || this.isNext(EOF)) return this.isNext(EOF);
    // A setting on its own line isn't in a list.
    const isSetting = this.isNext(t.Equals, 2) && this.isNext(t.Word) && startsLine(this.LA(1), this.LA(0));
    if (isSetting && innermost.closer !== "}" && !this.startsLabelTerm()) return true;
    return this.isNext(t.Closer) || this.startsDeclaration();
  }

  /** Ends the innermost bracket, and reports it if `closer` is missing. */
  leave(closer: Token | undefined): void {
    const opener = this.open.at(-1);
    if (opener !== undefined && closer === undefined) this.reportUnclosed(opener);
    this.open.pop();
    if (opener === undefined || closer === undefined) return;
    const indentation = this.indentation(closer);
    if (indentation === closer.startColumn && indentation < this.indentation(opener.token)) this.suspect ??= opener;
  }

  private reportUnclosed(innermost: OpenBracket): void {
    const last = this.LA(0);
    if (isOf(last, t.UnterminatedString)) this.mayHideCloser = true;
    const isAtEnd = this.isNext(EOF);
    const isHidden = this.mayHideCloser || (isAtEnd && this.isCutOff);
    if (isHidden || this.unclosedAfter === last) return;
    this.unclosedAfter = last;
    const { token, closer } = (isAtEnd || this.startsDeclaration() ? this.suspect : undefined) ?? innermost;
    const related = [{ span: this.spanOf(token), message: "opened here" }];
    const problem = problems.unclosed(closer, token.startLine ?? 1);
    // The end of a bracket that is merely suspected is unknown.
    const fix =
      token === innermost.token
        ? addCloser(closer, this.spanOf(token), this.spanOf(last), this.indentation(token))
        : undefined;
    this.corrected.push(diagnose(syntaxError, this.spanAfter(endOf(last)), problem, { related, fix }));
  }

  /** The column of the first token on the line of a token. */
  private indentation({ startOffset, startColumn = 1 }: Token): number {
    const before = this.source.text.slice(startOffset - startColumn + 1, startOffset).search(/\S/);
    return before < 0 ? startColumn : before + 1;
  }

  /** Reads a token outside of any rule. */
  read(): Token {
    const token = this.LA(1);
    this.SKIP_TOKEN();
    return token;
  }
}

/** Closes a bracket after the token `last`. If the bracket spans several lines, the closer gets its own line, at `column`. */
function addCloser(closer: problems.Closer, opener: Span, last: Span, column: number): Fix {
  const { source } = last;
  const [lineBreak] = /\r?\n/.exec(source.text.slice(opener.end, last.start)) ?? [];
  const [comment = ""] = lineBreak === undefined ? [] : (/^[ \t]*(?:#|\/\/).*/.exec(source.text.slice(last.end)) ?? []);
  const before = lineBreak === undefined ? (closer === "}" ? " " : "") : lineBreak + " ".repeat(column - 1);
  const end = last.end + comment.length;
  return { title: `Add \`${closer}\``, edits: [{ span: { source, start: end, end }, text: before + closer }] };
}

/** A fix that replaces a span, or undefined if there is no replacement. */
export function replace(span: Span, text: string | undefined, { safe = false } = {}): Fix | undefined {
  return text === undefined
    ? undefined
    : { title: `Write \`${problems.excerpt(text)}\``, edits: [{ span, text }], safe };
}
