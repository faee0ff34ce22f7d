// What all productions share: the place in the source, the errors, and how parsing goes on after them.
import { EmbeddedActionsParser, EOF } from "chevrotain";
import { scanWord } from "../../../grammar/scan.ts";
import * as t from "../../../grammar/tokens.ts";
import { endOf, isOf, startsLine, type Token, type TokenType } from "../../../grammar/tokens.ts";
import { diagnose, type Diagnostic, type Fix } from "../diagnostics/code.ts";
import { maxBrackets } from "../../support/limits.ts";
import { partOf, spanText, type Source, type Span } from "../text/source.ts";
import syntaxError from "./codes/syntax-error.ts";
import { makeWord, startsDeclaration } from "./keywords.ts";
import * as problems from "./problem.ts";
import type { Syntax, WordSyntax } from "./syntax.ts";

const nowhere: Source = { uri: "", name: "", text: "" };

interface OpenBracket {
  readonly token: Token;
  readonly closer: problems.Closer;
  /** Whether commas separate what is in it. */
  readonly hasCommas: boolean;
}

/**
 * Each production reports what is missing in it, and returns what it found. It ends where its bracket is closed, and also where a
 * declaration starts or an outer bracket is closed: then its own closing bracket is missing.
 */
export class Recovery extends EmbeddedActionsParser {
  protected source = nowhere;
  /** Errors after which something is missing in the syntax around them. */
  protected problems: Diagnostic[] = [];
  /** Errors where it is clear what was meant. */
  protected corrected: Diagnostic[] = [];
  /** False if contents of brackets were left out because they are nested too deep. */
  protected isComplete = true;
  private isCutOff = false;
  private open: OpenBracket[] = [];
  /** A block whose `}` is indented less than its opening line: if a `}` is missing at the end, it is probably this one's. */
  private suspect: OpenBracket | undefined;
  /** Whether an unterminated string or too deep nesting may have hidden a closing bracket; if so, no missing one is reported. */
  private mayHideCloser = false;
  /** The token after which a missing bracket was reported. */
  private unclosedAfter: Token | undefined;
  protected lastUnexpected: Token | undefined;

  constructor(skipValidations: boolean) {
    super(t.allTokens, { maxLookahead: 1, skipValidations });
  }

  start(source: Source, tokens: readonly Token[], isCutOff: boolean): void {
    this.input = [...tokens];
    [this.source, this.isCutOff, this.isComplete] = [source, isCutOff, true];
    [this.problems, this.corrected, this.open] = [[], [], []];
    [this.suspect, this.unclosedAfter, this.lastUnexpected] = [undefined, undefined, undefined];
  }

  /** So that the program isn't kept in memory. */
  protected finish(): void {
    this.start(nowhere, [], false);
  }

  protected isNext(type: TokenType, distance = 1): boolean {
    return isOf(this.LA(distance), type);
  }

  /** Whether the next token is on the line where the previous one ends. */
  protected sameLine(): boolean {
    return this.LA(1).startLine === this.LA(0).endLine;
  }

  /** Whether the next token touches the previous one. */
  protected isJoined(): boolean {
    return endOf(this.LA(0)) === this.LA(1).startOffset;
  }

  /** Whether the token at a distance starts a declaration. */
  protected startsDeclaration(distance = 1): boolean {
    if (!this.isNext(t.Keyword, distance)) return false;
    const look = (further: number): Token => this.LA(distance - 1 + further);
    return startsDeclaration(look, this.open.length > 0 ? "brackets" : "file");
  }

  protected startsName(): boolean {
    return this.isNext(t.Name) ? !this.startsDeclaration() : this.isNext(t.String) && this.LA(1).image !== '""';
  }

  protected spanOf(token: Token): Span {
    return { source: this.source, start: token.startOffset, end: endOf(token) };
  }

  /** From a token to the last one that was read. */
  protected since(first: Token): Span {
    const end = endOf(this.LA(0)) - (this.tookComma() ? 1 : 0);
    return { source: this.source, start: first.startOffset, end };
  }

  /** URLs contain commas, since ZooKeeper's do, but the last one belongs to the list around it. */
  protected tookComma(): boolean {
    const last = this.LA(0);
    return last.tokenType === t.Url && last.image.endsWith(",") && this.open.at(-1)?.hasCommas === true;
  }

  protected report(span: Span, problem: problems.Problem, fix?: Fix): void {
    this.problems.push(diagnose(syntaxError, span, problem, { fix }));
  }

  protected correct(span: Span, problem: problems.Problem, fix?: Fix): void {
    this.corrected.push(diagnose(syntaxError, span, problem, { fix }));
  }

  /** If what must be before it is missing as well, only that is reported. */
  protected missing(what: string, after: Token | Syntax | undefined): void {
    if (after === undefined) return;
    const span = "span" in after ? after.span : this.spanOf(after);
    this.report(this.spanAfter(span.end), problems.expected(what, spanText(span)));
  }

  /** Underlines only the bracket of a block or list, which may have many lines. */
  protected misplaced(span: Span, place: problems.ParsingContext): void {
    const shown = /^[[({]/.test(spanText(span)) ? partOf(span, 0, 1) : span;
    this.report(shown, problems.misplaced(spanText(shown), place));
  }

  /** One character, to underline where something is missing: the one at the offset or, at the end of a line, the one before. */
  private spanAfter(offset: number): Span {
    const next = this.source.text.charCodeAt(offset);
    const start = next >= 32 || next === 9 || offset === 0 ? offset : offset - 1;
    return { source: this.source, start, end: Math.min(start + 1, this.source.text.length) };
  }

  /** A keyword or separator. Skips what is often written after it: a colon, as in `ensemble: main`, or the same again. */
  protected keyword(token: Token): Token {
    const keyword = token.image.toLowerCase();
    if (keyword !== token.image && isOf(token, t.Keyword)) {
      const fix = replace(this.spanOf(token), keyword);
      this.correct(this.spanOf(token), problems.keywordCase(token.image, keyword), fix);
    }
    const isColon = this.isNext(t.Colon);
    if (isColon || this.isRepeated(token)) {
      const next = this.read();
      const edits = [{ span: this.spanOf(next), text: "" }];
      const problem = isColon ? problems.colonAfterKeyword(keyword) : problems.doubled(keyword);
      this.correct(this.spanOf(next), problem, { title: `Remove \`${next.image}\``, edits });
    }
    this.dropUnopened("line");
    return token;
  }

  /** `on on m1`, `node node m1`. But `node node at …` declares a node with that name. */
  private isRepeated({ tokenType }: Token): boolean {
    if (this.LA(1).tokenType !== tokenType) return false;
    if (this.isNext(t.Clause)) return !this.isNext(t.Equals, 2);
    const isNamed = (this.isNext(t.Name, 2) && !this.isNext(t.Keyword, 2)) || this.isNext(t.Text, 2);
    return this.sameLine() && (isNamed || (this.isNext(t.Masters) && this.isNext(t.On, 2)));
  }

  /** A name, key or value that was just read. Brackets that close nothing after it are skipped; `1..3]` is no name. */
  protected word(token: Token): WordSyntax {
    makeWord(token);
    const text = this.tookComma() ? token.image.slice(0, -1) : token.image;
    const word = { kind: "word", text, span: this.since(token) } as const;
    const isOpen = text.includes("[") && text.lastIndexOf("[") > text.lastIndexOf("]");
    if (isOpen) this.missing("`]`", word);
    const isClosed = this.isNext(t.RightBracket) && this.isJoined();
    return (this.dropUnopened("line") && isClosed) || isOpen ? { ...word, hasError: true } : word;
  }

  /** A string where only a name or a key can be. */
  protected unquoted(token: Token, what: "name" | "key"): WordSyntax {
    const span = this.spanOf(token);
    const text = token.image.slice(1, -1);
    const written = what === "name" ? text.trim().replace(/\s+/g, "-") : text;
    const instead = isWord(written) ? written : undefined;
    this.correct(span, problems.quoted(what, token.image, instead), replace(span, instead));
    const word = { kind: "word", text, span: partOf(span, 1, token.image.length - 1) } as const;
    return isWord(text) ? word : { ...word, hasError: true };
  }

  /** Skips the rest of `zk1:2181,zk2:2181/mesos` after its first word, and returns whether there was one. */
  protected skipJoined(separators: readonly TokenType[]): boolean {
    let length = 0;
    if (!this.isNext(t.Colon)) return false;
    for (let at = 1; endOf(this.LA(at - 1)) === this.LA(at).startOffset; at += 1) {
      if (this.isNext(t.Word, at)) {
        if (this.isNext(t.Equals, at + 1)) break;
        length = at;
      } else if (!separators.includes(this.LA(at).tokenType)) break;
    }
    for (let skipped = 0; skipped < length; skipped += 1) this.SKIP_TOKEN();
    return length > 0;
  }

  /** Skips closing brackets that close nothing, and returns whether there were any. */
  protected dropUnopened(where: "line" | "anywhere"): boolean {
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

  protected enter(token: Token, kind: "block" | "values"): Token {
    if (this.open.length === 0) {
      this.suspect = undefined;
      this.mayHideCloser = false;
    }
    const closer = isOf(token, t.LeftBrace) ? "}" : isOf(token, t.LeftBracket) ? "]" : ")";
    this.open.push({ token, closer, hasCommas: kind === "values" });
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
  protected atEnd(): boolean {
    this.dropUnopened("anywhere");
    const innermost = this.open.at(-1);
    if (innermost === undefined || this.isNext(EOF)) return this.isNext(EOF);
    // A setting on its own line isn't in a list.
    const isSetting = this.isNext(t.Equals, 2) && this.isNext(t.Word) && startsLine(this.LA(1), this.LA(0));
    return this.isNext(t.Closer) || this.startsDeclaration() || (isSetting && innermost.closer !== "}");
  }

  /** Returns whether the innermost bracket was closed. */
  protected leave(closer: Token | undefined): boolean {
    const opener = this.open.at(-1);
    if (opener !== undefined && closer === undefined) this.reportUnclosed(opener);
    this.open.pop();
    if (opener === undefined || closer === undefined) return false;
    const indentation = this.indentation(closer);
    if (indentation === closer.startColumn && indentation < this.indentation(opener.token)) this.suspect ??= opener;
    return true;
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
    this.corrected.push(diagnose(syntaxError, this.spanAfter(endOf(last)), problem, { related }));
  }

  /** The column of the first token on the line of a token. */
  private indentation({ startOffset, startColumn = 1 }: Token): number {
    const before = this.source.text.slice(startOffset - startColumn + 1, startOffset).search(/\S/);
    return before < 0 ? startColumn : before + 1;
  }

  /** Whether the next token closes the innermost bracket. */
  protected isClosing(): boolean {
    return this.LA(1).image === this.open.at(-1)?.closer;
  }

  /** Reads a token that belongs to no production. */
  protected read(): Token {
    const token = this.LA(1);
    this.SKIP_TOKEN();
    return token;
  }
}

/** No fix if nobody knows the text. */
export function replace(span: Span, text: string | undefined): Fix | undefined {
  return text === undefined ? undefined : { title: `Write \`${problems.excerpt(text)}\``, edits: [{ span, text }] };
}

function isWord(text: string): boolean {
  return scanWord(text, 0) === text.length;
}
