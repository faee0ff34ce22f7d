// The grammar of the language: chevrotain productions that build the syntax as they read.
import { EOF } from "chevrotain";
import * as t from "../../../grammar/tokens.ts";
import { isOf, startsLine, type Token } from "../../../grammar/tokens.ts";
import { cover, isWithin, spanText, type Source, type Span } from "../text/source.ts";
import { joinAmount } from "./amounts.ts";
import { commonPattern } from "./common-pattern.ts";
import * as problems from "./problem.ts";
import { Recovery, replace } from "./recovery.ts";
import { decodeString } from "./strings.ts";
import type {
  BlockItemSyntax,
  BlockSyntax,
  DeclarationSyntax,
  EntrySyntax,
  SelectorSyntax,
  StringSyntax,
  Syntax,
  ValueSyntax,
  WordSyntax,
} from "./syntax.ts";

/** Settings whose value is a selector, which needs no brackets. */
const selectorSettings: readonly string[] = ["observers"];

export class MesosParser extends Recovery {
  constructor(skipValidations: "skip-validations" | "validate") {
    super(skipValidations === "skip-validations");
    this.performSelfAnalysis();
  }

  /** Accepts any tokens. `isCutOff`: whether the end of the source could not be read. */
  parse<T>(production: () => T, source: Source, tokens: readonly Token[], isCutOff: boolean) {
    this.start(source, tokens, isCutOff);
    const syntax = production.call(this);
    // The productions accept any tokens. If there is a gap in them, it is reported, and nothing is compiled.
    for (const { token } of this.errors) this.misplaced(this.spanOf(isOf(token, EOF) ? this.LA(0) : token), "file");
    const parsed = { syntax, diagnostics: [...this.corrected, ...this.problems], isComplete: this.isComplete };
    this.finish();
    return parsed;
  }

  readonly file = this.RULE("file", (): readonly DeclarationSyntax[] => {
    const declarations: DeclarationSyntax[] = [];
    this.MANY({
      GATE: () => !this.atEnd(),
      DEF: () =>
        this.OR([
          { GATE: () => this.startsDeclaration(), ALT: () => this.SUBRULE(this.declaration, { ARGS: [declarations] }) },
          { ALT: () => this.SUBRULE(this.undeclared, { ARGS: [declarations] }) },
        ]),
    });
    return declarations;
  });

  /** A single value, for `-D name=value`. */
  readonly loneValue = this.RULE("loneValue", (): ValueSyntax | undefined => {
    const value = this.OPTION(() => this.SUBRULE(this.value));
    this.MANY(() => this.SUBRULE(this.unexpected, { ARGS: ["value"] }));
    return value;
  });

  private readonly declaration = this.RULE("declaration", (declarations: DeclarationSyntax[]): void => {
    const before = this.problems.length;
    const found = this.OR([
      { ALT: () => this.SUBRULE(this.include) },
      { ALT: () => this.SUBRULE(this.let) },
      { ALT: () => this.SUBRULE(this.cluster) },
      { ALT: () => this.SUBRULE(this.group) },
      { ALT: () => this.SUBRULE(this.node) },
      { ALT: () => this.SUBRULE(this.ensemble) },
      { ALT: () => this.SUBRULE(this.masters) },
      { ALT: () => this.SUBRULE(this.agents) },
      { ALT: () => this.SUBRULE(this.framework) },
    ]);
    this.ACTION(() => {
      const errors = this.problems.slice(before);
      for (const declaration of "kind" in found ? [found] : found) {
        const block = "block" in declaration ? declaration.block?.span : undefined;
        const hasError = errors.some(({ span }) => block === undefined || !isWithin(span, block));
        declarations.push(hasError ? { ...declaration, hasError } : declaration);
      }
    });
  });

  private readonly include = this.RULE("include", (): DeclarationSyntax => {
    const keyword = this.keyword(this.CONSUME(t.Include));
    const path = this.OPTION(() => this.string(this.CONSUME(t.Text)));
    const word = this.SUBRULE(this.rest, { ARGS: [path === undefined ? "words" : "nothing"] })[0];
    if (word !== undefined) this.reportUnquoted([word]);
    else if (path === undefined) this.missing("a path in quotes", keyword);
    return { kind: "include", path, span: this.since(keyword) };
  });

  private readonly let = this.RULE("let", (): DeclarationSyntax => {
    const keyword = this.keyword(this.CONSUME(t.Let));
    const name = this.SUBRULE(this.name, { ARGS: ["a name", keyword] });
    const value = this.SUBRULE(this.assigned, { ARGS: [name, "="] });
    this.SUBRULE(this.rest);
    return { kind: "let", name, value, span: this.since(keyword) };
  });

  private readonly cluster = this.RULE("cluster", (): DeclarationSyntax => {
    const keyword = this.keyword(this.CONSUME(t.Cluster));
    const name = this.SUBRULE(this.name, { ARGS: ["a name", keyword] });
    const words = this.SUBRULE(this.rest, { ARGS: ["words"] });
    this.ACTION(() => this.reportSpacesInName(name, words));
    const block = this.OPTION(() => this.SUBRULE(this.block));
    return { kind: "cluster", name, block, span: this.since(keyword) };
  });

  private readonly group = this.RULE("group", (): DeclarationSyntax => {
    const keyword = this.keyword(this.CONSUME(t.Group));
    const name = this.SUBRULE(this.name, { ARGS: ["a name", keyword] });
    const equals = this.OPTION(() => this.keyword(this.CONSUME(t.Equals)));
    if (equals === undefined) this.missing("`=`", name);
    const selector = this.SUBRULE(this.selector, { ARGS: [equals] });
    this.SUBRULE(this.rest);
    return { kind: "group", name, selector, span: this.since(keyword) };
  });

  /** One declaration, or for `node m1, m2`, which is an error, one for each name, so that all names are known. */
  private readonly node = this.RULE("node", (): DeclarationSyntax | readonly DeclarationSyntax[] => {
    const keyword = this.keyword(this.CONSUME(t.Node));
    const patterns = this.separated("a name", "name", () => this.SUBRULE(this.term));
    const [pattern] = patterns;
    if (pattern === undefined) this.missing("a name", keyword);
    const addresses = this.OPTION(() => this.SUBRULE(this.addresses));
    if (addresses === undefined && this.isWordInHead()) this.missing("`at`", pattern);
    this.SUBRULE(this.rest);
    const block = this.OPTION1(() => this.SUBRULE(this.block));
    const node = { kind: "node", pattern, addresses: addresses ?? [], block, span: this.since(keyword) } as const;
    if (patterns.length < 2) return node;
    this.reportSeveralNames(patterns);
    const shared = node.addresses.slice(0, 1).map((address) => ({ ...address, hasError: true }) as const);
    return patterns.map((each, index) => {
      return { ...node, pattern: each, addresses: shared, span: index === 0 ? node.span : each.span };
    });
  });

  private readonly ensemble = this.RULE("ensemble", (): DeclarationSyntax => {
    const keyword = this.keyword(this.CONSUME(t.Ensemble));
    const name = this.SUBRULE(this.name, { ARGS: ["a name", keyword] });
    const role = this.SUBRULE(this.role, { ARGS: [this.isWordInHead() ? name : undefined] });
    return { kind: "ensemble", name, ...role, span: this.since(keyword) };
  });

  private readonly masters = this.RULE("masters", (): DeclarationSyntax => {
    const keyword = this.keyword(this.CONSUME(t.Masters));
    return { kind: "masters", ...this.SUBRULE(this.role, { ARGS: [keyword] }), span: this.since(keyword) };
  });

  private readonly agents = this.RULE("agents", (): DeclarationSyntax => {
    const keyword = this.keyword(this.CONSUME(t.Agents));
    const name = this.SUBRULE(this.name);
    const role = this.SUBRULE(this.role, { ARGS: [name ?? keyword] });
    return { kind: "agents", name, ...role, span: this.since(keyword) };
  });

  private readonly framework = this.RULE("framework", (): DeclarationSyntax => {
    const keyword = this.keyword(this.CONSUME(t.Framework));
    const target = this.SUBRULE(this.name, { ARGS: ["the name of a framework", keyword] });
    const name = this.OPTION((): WordSyntax => {
      const as = this.keyword(this.CONSUME(t.As));
      // Without a name after `as`, the framework must not get the default name.
      const missing = { kind: "word", text: "", span: this.spanOf(as), hasError: true } as const;
      return this.SUBRULE1(this.name, { ARGS: ["a name", as] }) ?? missing;
    });
    const role = this.SUBRULE(this.role, { ARGS: [name ?? target] });
    return { kind: "framework", target, name, ...role, span: this.since(keyword) };
  });

  /** What follows the name of a role: `on`, which is missing if something is before it, and the block. */
  private readonly role = this.RULE("role", (before: Token | Syntax | undefined) => {
    const on = this.OPTION(() => ({ selector: this.SUBRULE(this.on) }));
    if (on === undefined) this.missing("`on`", before);
    this.SUBRULE(this.rest);
    return { selector: on?.selector, block: this.OPTION1(() => this.SUBRULE(this.block)) };
  });

  /** What starts no declaration: one that linking reports as unknown, or an error. */
  private readonly undeclared = this.RULE("undeclared", (declarations: DeclarationSyntax[]): void => {
    const first = this.LA(1);
    const isSetting = this.isNext(t.Word) && this.isNext(t.Equals, 2);
    const isUnknown = this.isNext(t.Word) && !isSetting && startsLine(first, this.LA(0));
    this.SUBRULE(this.unexpected, { ARGS: [isSetting || isUnknown ? undefined : "file"] });
    const keyword = { kind: "word", text: first.image, span: this.spanOf(first) } as const;
    if (isSetting) this.report(keyword.span, problems.looseSetting(first.image));
    this.MANY({
      GATE: () => (isSetting || isUnknown) && this.continuesHead(),
      DEF: () => this.SUBRULE1(this.unexpected),
    });
    this.OPTION({ GATE: () => isUnknown, DEF: () => this.skipAfter(this.CONSUME(t.LeftBrace)) });
    if (isUnknown) declarations.push({ kind: "unknown-declaration", keyword, span: this.since(first) });
  });

  /** Reports what doesn't belong on the first line of a declaration. Only words are left to the caller, if it takes them. */
  private readonly rest = this.RULE("rest", (taken: "words" | "nothing" = "nothing"): readonly Span[] => {
    const found: Span[] = [];
    let areWords = taken === "words";
    this.MANY({
      // The second `cluster` of `cluster my cluster` starts nothing.
      GATE: () => this.continuesHead() || (areWords && this.isNext(t.Cluster) && this.endsLine()),
      DEF: () => {
        const first = this.LA(1);
        areWords &&= this.isNext(t.Word);
        this.SUBRULE(this.unexpected);
        found.push(this.since(first));
      },
    });
    if (areWords || found[0] === undefined) return found;
    this.misplaced(found[0], "header");
    return [];
  });

  private continuesHead(): boolean {
    this.dropUnopened("line");
    return this.sameLine() && !this.isNext(t.LeftBrace) && !this.startsDeclaration();
  }

  /** Whether the next token is the last on the line of the two before it. */
  private endsLine(): boolean {
    const line = this.LA(1).startLine;
    return this.LA(-1).endLine === line && this.LA(0).endLine === line && this.LA(2).startLine !== line;
  }

  /** Whether a word follows where `on` or `at` seems to be missing. */
  private isWordInHead(): boolean {
    return this.continuesHead() && (this.isNext(t.Word) || this.isNext(t.Text));
  }

  private readonly name = this.RULE("name", (what?: string, after?: Token): WordSyntax | undefined => {
    const name = this.OPTION({ GATE: () => this.startsName(), DEF: () => this.SUBRULE(this.term) });
    if (name === undefined && what !== undefined) this.missing(what, after);
    return name;
  });

  private readonly term = this.RULE("term", (): WordSyntax =>
    this.OR([
      { ALT: () => this.word(this.CONSUME(t.Name)) },
      { ALT: () => this.unquoted(this.CONSUME(t.Text), "name") },
    ]),
  );

  private readonly on = this.RULE("on", (): SelectorSyntax | undefined =>
    this.SUBRULE(this.selector, { ARGS: [this.keyword(this.CONSUME(t.On))] }),
  );

  private readonly selector = this.RULE("selector", (after: Token | undefined): SelectorSyntax | undefined => {
    const first = this.LA(1);
    const terms = this.SUBRULE(this.terms, { ARGS: [after] });
    const except = this.OPTION(() => this.SUBRULE1(this.terms, { ARGS: [this.keyword(this.CONSUME(t.Except))] }));
    if (terms.length === 0 && except === undefined) return undefined;
    return { kind: "selector", terms, except: except ?? [], span: this.since(first) };
  });

  private readonly terms = this.RULE("terms", (after: Token | undefined): readonly WordSyntax[] => {
    const terms = this.separated("a node or a group", "selector", () => {
      const first = this.LA(1);
      const term = this.SUBRULE(this.term);
      if (!this.skipJoined([t.Colon, t.Comma])) return term;
      this.misplaced(this.since(first), "selector");
      return { ...term, hasError: true };
    });
    if (terms.length === 0) this.missing("a node or a group", after);
    return terms;
  });

  private readonly addresses = this.RULE("addresses", (): readonly (WordSyntax | StringSyntax)[] => {
    const at = this.OR2([
      { ALT: () => this.keyword(this.CONSUME(t.At)) },
      { ALT: () => this.insteadOfAt(this.CONSUME(t.Separator)) },
    ]);
    const addresses = this.separated("an address", "addresses", () =>
      this.OR1([{ ALT: () => this.string(this.CONSUME(t.Text)) }, { ALT: () => this.address(this.CONSUME(t.Name)) }]),
    );
    if (addresses.length === 0) this.missing("an address", at);
    return addresses;
  });

  private insteadOfAt(token: Token): Token {
    const span = this.spanOf(token);
    this.correct(span, problems.insteadOfAt(token.image), { title: "Write `at`", edits: [{ span, text: " at " }] });
    return token;
  }

  private address(first: Token): WordSyntax {
    const word = this.word(first);
    if (!this.skipJoined([t.Colon])) return word;
    const span = this.since(first);
    const [, host, port] = /^([^:]*)(:[0-9]*)$/.exec(spanText(span)) ?? [];
    if (host === undefined || port === undefined) {
      this.reportUnquoted([span]);
      return { kind: "word", text: spanText(span), span, hasError: true };
    }
    const after = { ...span, start: word.span.end };
    this.report(after, problems.addressPort(spanText(span), port), {
      title: "Remove the port",
      edits: [{ span: after, text: "" }],
    });
    return word;
  }

  private readonly block = this.RULE("block", (): BlockSyntax => {
    const items: BlockItemSyntax[] = [];
    const first = this.enter(this.CONSUME(t.LeftBrace), "block");
    this.MANY({
      GATE: () => !this.atEnd(),
      DEF: () =>
        this.OR([
          {
            GATE: () => this.isNext(t.On) && !this.isNext(t.Equals, 2),
            ALT: () => items.push(this.SUBRULE(this.narrowing)),
          },
          { GATE: () => this.startsSetting(), ALT: () => items.push(this.SUBRULE(this.setting)) },
          { ALT: () => this.SUBRULE(this.unexpected, { ARGS: ["block"] }) },
        ]),
    });
    this.leave(this.OPTION(() => this.CONSUME(t.RightBrace)));
    return { kind: "block", items, span: this.since(first) };
  });

  private startsSetting(): boolean {
    const isQuoted = this.isNext(t.Text) && !this.isNext(t.Equals, 0);
    return this.isNext(t.Word) || (isQuoted && (this.isNext(t.Separator, 2) || this.isNext(t.LeftBrace, 2)));
  }

  private readonly narrowing = this.RULE("narrowing", (): BlockItemSyntax => {
    const first = this.LA(1);
    const selector = this.SUBRULE(this.on);
    const block = this.OPTION(() => this.SUBRULE(this.block));
    if (block === undefined) this.missing("a block", selector);
    return { kind: "narrowing", selector, block, span: this.since(first) };
  });

  private readonly setting = this.RULE("setting", (): BlockItemSyntax => {
    const first = this.LA(1);
    const key = this.OR([
      { ALT: () => this.word(this.CONSUME(t.Word)) },
      { ALT: () => this.unquoted(this.CONSUME(t.Text), "key") },
    ]);
    return this.OR1([
      {
        GATE: () => this.isNext(t.LeftBrace),
        ALT: () => ({ kind: "section", key, block: this.SUBRULE(this.block), span: this.since(first) }) as const,
      },
      {
        ALT: () => {
          const value = this.SUBRULE(this.assigned, { ARGS: [key, "="] });
          const known = key.hasError === true ? undefined : value;
          return { kind: "setting", key, value: known, span: this.since(first) } as const;
        },
      },
    ]);
  });

  /** The separator and the value after a key. Several values, separated by commas, are only valid if they are a selector. */
  private readonly assigned = this.RULE("assigned", (key: Syntax | undefined, wanted: "=" | ":") => {
    const separator = this.OPTION(() => this.keyword(this.CONSUME(t.Separator)));
    const first = this.LA(1);
    const values: ValueSyntax[] = [];
    this.MANY({
      GATE: () => (values.length === 0 ? this.startsValue() : wanted === "=" && this.continuesValues()),
      DEF: () => {
        this.OPTION1(() => this.CONSUME(t.Comma));
        values.push(this.SUBRULE(this.value));
      },
    });
    const text = key === undefined ? "" : spanText(key.span);
    if (separator === undefined) {
      this.missing(wanted === "=" && values.length === 0 ? "`=` and a value" : `\`${wanted}\``, key);
    } else if (separator.image !== wanted && key !== undefined) {
      this.report(this.spanOf(separator), problems.wrongSeparator(text, wanted));
    } else if (values.length === 0) this.missing("a value", separator);
    return values.length < 2 ? values[0] : this.listWithoutBrackets(text, values, this.since(first));
  });

  private listWithoutBrackets(key: string, items: readonly ValueSyntax[], span: Span): ValueSyntax {
    if (selectorSettings.includes(key)) return { kind: "list", items, span };
    const bracketed = { title: "Put it in brackets", edits: [{ span, text: `[${spanText(span)}]` }] };
    this.report(span, problems.listWithoutBrackets(key), bracketed);
    return { kind: "list", items, span, hasError: true };
  }

  private readonly value = this.RULE("value", (unquoted?: Span[]): ValueSyntax =>
    this.OR([
      {
        ALT: () => {
          const first = this.LA(1);
          const word = this.wordValue(this.CONSUME(t.Word), unquoted);
          const values = this.OPTION(() => this.SUBRULE(this.parentheses));
          return values === undefined ? word : this.call(first, word, values);
        },
      },
      { ALT: () => this.string(this.CONSUME(t.Text)) },
      {
        ALT: () => {
          const token = this.CONSUME(t.LetReference);
          return { kind: "let-reference", name: token.image.slice(1), span: this.spanOf(token) } as const;
        },
      },
      { ALT: () => this.SUBRULE(this.list) },
      { ALT: () => this.SUBRULE(this.map) },
    ]),
  );

  private readonly parentheses = this.RULE("parentheses", (): readonly ValueSyntax[] => {
    const opener = this.enter(this.CONSUME(t.LeftParenthesis), "values");
    const values = this.separated("a value", "call", () => this.SUBRULE(this.value));
    if (values.length === 0) this.missing("a value", opener);
    this.leave(this.OPTION(() => this.CONSUME(t.RightParenthesis)));
    return values;
  });

  private readonly list = this.RULE("list", (): ValueSyntax => {
    const first = this.enter(this.CONSUME(t.LeftBracket), "values");
    const unquoted: Span[] = [];
    const items = this.separated("a value", "list", () => this.SUBRULE(this.value, { ARGS: [unquoted] }));
    this.reportUnquoted(unquoted);
    const isClosed = this.leave(this.OPTION(() => this.CONSUME(t.RightBracket)));
    const list = { kind: "list", items, span: this.since(first) } as const;
    return isClosed ? list : { ...list, hasError: true };
  });

  private readonly map = this.RULE("map", (): ValueSyntax => {
    const first = this.enter(this.CONSUME(t.LeftBrace), "values");
    const entries = this.separated("a key", "map", () => this.SUBRULE(this.entry));
    this.leave(this.OPTION(() => this.CONSUME(t.RightBrace)));
    return { kind: "map", entries, span: this.since(first) };
  });

  private readonly entry = this.RULE("entry", (): EntrySyntax => {
    const first = this.LA(1);
    const key = this.OR([
      { ALT: () => this.word(this.CONSUME(t.Word)) },
      { ALT: () => this.string(this.CONSUME(t.Text)) },
    ]);
    const value = this.SUBRULE(this.assigned, { ARGS: [key, ":"] });
    return { kind: "entry", key, value, span: this.since(first) };
  });

  /**
   * Anything that the other productions don't accept at its place: one token, a bracket with its contents, or `= 5` as a whole. It
   * is reported unless something unexpected is before it, or the caller reports it.
   */
  private readonly unexpected = this.RULE("unexpected", (place?: problems.ParsingContext): void => {
    const before = this.LA(0);
    const isJoined = this.isNext(t.Colon) && this.isJoined();
    const first = this.CONSUME(t.Any);
    if (isJoined || (place !== "list" && place !== "call")) this.skipAfter(first);
    if (place === undefined) return;
    const isRepeated = before === this.lastUnexpected;
    this.lastUnexpected = this.LA(0);
    if (isRepeated) return;
    // For example `zk1:[a]`.
    const joined = this.since(before);
    if (isJoined) this.report(joined, problems.unquoted(spanText(joined), 1));
    else if (place === "file" && isOf(first, t.LeftBrace)) this.report(this.spanOf(first), problems.looseBlock);
    else this.misplaced(this.since(first), place);
  });

  /** Skips the contents of a bracket, and the value after `=`. */
  private skipAfter(token: Token): void {
    const isValue = ![t.Closer, t.Separator, EOF].some((type) => this.isNext(type)) && this.startsValue();
    if (isOf(token, t.Separator) && isValue) {
      this.skipAfter(this.read());
      if (this.isNext(t.LeftParenthesis)) this.skipAfter(this.read());
    }
    if (!isOf(token, t.Opener)) return;
    this.enter(token, "values");
    while (!this.atEnd()) this.skipAfter(this.read());
    this.leave(this.isClosing() ? this.read() : undefined);
  }

  /** Items with commas between them: all in brackets, or those before a block. `what` is missing between two commas. */
  private separated<T extends Syntax>(
    what: string,
    place: "list" | "map" | "call" | "selector" | "addresses" | "name",
    item: () => T,
  ): readonly T[] {
    const items: T[] = [];
    const isBracketed = place === "list" || place === "map" || place === "call";
    let before = "nothing" as "nothing" | "item" | "comma";
    const continues = (): boolean => {
      if (isBracketed) return !this.atEnd();
      if (this.isNext(t.Comma)) return true;
      const isText = place === "addresses" && this.isNext(t.Text);
      if (before !== "item") return (isText || this.startsName()) && (this.sameLine() || !this.isNext(t.Equals, 2));
      // A comma is missing.
      return place !== "name" && this.isWordInHead() && (isText || this.isNext(t.Name)) && !this.isNext(t.Equals, 2);
    };
    const readItem = (): void => {
      if (before === "item") this.missing("`,`", items.at(-1));
      items.push(item());
      before = this.tookComma() ? "comma" : "item";
    };
    const readComma = (last: Token): void => {
      this.CONSUME(t.Comma);
      if (before === "comma" || (before === "nothing" && place !== "map" && place !== "addresses"))
        this.missing(what, last);
      before = "comma";
    };
    const readOther = (): void => {
      this.SUBRULE(this.unexpected, { ARGS: [isBracketed ? place : undefined] });
      before = "nothing";
    };
    const alternatives = [{ ALT: readItem }, { ALT: () => readComma(this.LA(0)) }, { ALT: readOther }];
    this.MANY({ GATE: continues, DEF: () => this.OR({ DEF: alternatives, IGNORE_AMBIGUITIES: true }) });
    if (!isBracketed && before === "comma") this.missing(what, this.LA(0));
    return items;
  }

  private string(token: Token): StringSyntax {
    const span = this.spanOf(token);
    if (isOf(token, t.OtherQuoted)) {
      const instead = `"${token.image.slice(1, -1).replace(/[\\"]/g, "\\$&")}"`;
      this.report(span, problems.otherQuotes(token.image, instead), replace(span, instead));
      return decodeString(span, "closed").syntax;
    }
    const isOpen = [t.UnterminatedString, t.UnterminatedMultilineString, t.BrokenString].some((type) =>
      isOf(token, type),
    );
    const { syntax, diagnostics } = decodeString(span, isOpen ? "open" : "closed");
    for (const diagnostic of diagnostics) this.problems.push(diagnostic);
    return syntax;
  }

  /** A word, with what was meant as a part of it: `zk1:2181`, `30 secs`. In a list, all such words are reported together. */
  private wordValue(token: Token, unquoted: Span[] | undefined): WordSyntax {
    const separators = this.isNext(t.Equals, -1) ? [t.Colon, t.Comma] : [t.Colon];
    const word = this.word(token);
    if (this.skipJoined(separators)) {
      const span = this.since(token);
      if (unquoted === undefined) this.reportUnquoted([span]);
      else unquoted.push(span);
      return { kind: "word", text: spanText(span), span, hasError: true };
    }
    const unit = this.LA(1);
    const instead = isOf(unit, t.Bare) && this.sameLine() ? joinAmount(token.image, unit.image) : undefined;
    if (instead === undefined || this.isNext(t.Separator, 2) || this.isNext(t.LeftBrace, 2)) return word;
    this.read();
    const span = this.since(token);
    const text = `${token.image} ${unit.image}`;
    this.report(span, problems.splitAmount(text, instead), replace(span, instead));
    return { kind: "word", text: spanText(span), span, hasError: true };
  }

  private call(first: Token, callee: WordSyntax, values: readonly ValueSyntax[]): ValueSyntax {
    const extra = values[1];
    if (extra !== undefined) this.misplaced(extra.span, "call");
    return { kind: "call", callee, argument: values[0], span: this.since(first) };
  }

  /** Reports texts that must be in quotes, all in one diagnostic. */
  private reportUnquoted(texts: readonly Span[]): void {
    const [first] = texts;
    if (first === undefined) return;
    const edits = texts.map((span) => ({ span, text: `"${spanText(span)}"` }));
    const title = texts.length > 1 ? "Put each in quotes" : "Put it in quotes";
    this.report(first, problems.unquoted(spanText(first), texts.length), { title, edits });
  }

  /** `cluster my cluster`. */
  private reportSpacesInName(name: WordSyntax | undefined, words: readonly Span[]): void {
    const [first, last] = [words[0], words.at(-1)];
    if (name === undefined || first === undefined || last === undefined) return;
    const instead = [name.span, ...words].map(spanText).join("-");
    const span = cover(first, last);
    this.report(span, problems.nameOfWords(spanText(span), instead), replace(cover(name.span, last), instead));
  }

  /** `node m1, m2`. */
  private reportSeveralNames(patterns: readonly WordSyntax[]): void {
    const [first, last] = [patterns[0], patterns.at(-1)];
    if (first === undefined || last === undefined) return;
    const instead = commonPattern(patterns.map(({ text }) => text));
    const span = cover(first.span, last.span);
    this.report(span, problems.severalNames(patterns.length, instead), replace(span, instead));
  }

  /**
   * Whether the next token is the value of the previous key. If not, that key has no value, and the token is the next key. Line
   * breaks only matter in programs with errors: in a correct one, what follows a value is never what follows a key.
   */
  private startsValue(): boolean {
    if (this.isNext(t.Comma) || this.startsDeclaration()) return false;
    const isSeparated = this.isNext(t.Separator, 0);
    if (this.isNext(t.Word) || this.isNext(t.Text)) {
      if (this.isNext(t.Equals, 2)) return false;
      // The value in `zk: zk1:2181` lacks quotes.
      if (this.isNext(t.Colon, 2)) return isSeparated && this.sameLine();
    }
    if (!isSeparated || this.sameLine() || !this.isNext(t.Word)) return isSeparated || this.sameLine();
    // `on m1 {` on a new line is a narrowing, not the value `on` and a section `m1`.
    const isNarrowing = this.isNext(t.On) && this.isNext(t.Name, 2) && !startsLine(this.LA(2), this.LA(1));
    return !this.isNext(t.LeftBrace, 2) && !(isNarrowing && !this.isNext(t.Equals, 3));
  }

  /** Whether the next token is a comma followed by another value, and not by the next item of the block. */
  private continuesValues(): boolean {
    const isValue = this.isNext(t.Name, 2) || this.isNext(t.Text, 2) || this.isNext(t.LetReference, 2);
    if (!this.isNext(t.Comma) || this.startsDeclaration(2)) return false;
    return isValue && !this.isNext(t.Separator, 3) && !this.isNext(t.LeftBrace, 3);
  }
}
