// Turns the rules into a chevrotain parser. Error recovery and tree building are hooks that the compiler supplies.
import {
  EmbeddedActionsParser,
  LLkLookaheadStrategy,
  type AlternationLookahead,
  type ILookaheadStrategy,
  type IOrAlt,
  type IToken,
  type OptionalLookahead,
} from "chevrotain";
import type { Expression, Reference, RuleName, Terminal } from "./notation.ts";
import { rules } from "./rules.ts";
import { allTokens, Any, Comma, type Token, type TokenType } from "./tokens.ts";

/** The parts that a rule has matched so far. The result of each token and subrule is added under its name in the rule. */
export interface Match {
  readonly first: Token;
  readonly parent: Match | undefined;
  /** The items of the rule's list. A rule has at most one list. */
  readonly items: unknown[];
  /** The kind of element that was last read in the list. */
  previous: "nothing" | "item" | "comma";
}

/** Hooks for one token or subrule of a rule. */
export interface PartHooks<M> {
  /** A condition for parsing the part, where one token of lookahead isn't enough. */
  readonly when?: () => boolean;
  /** Token types that are accepted instead of the rule's own. They include the common mistakes. */
  readonly accept?: readonly TokenType[];
  /** Converts a token to the part's result. */
  readonly read?: (token: Token) => unknown;
  /** Called if the part is absent. With this hook, parsing continues even if the rule requires the part. */
  readonly missing?: (match: M) => void;
  /** Called after the part, whether or not it was present. */
  readonly after?: (match: M) => void;
  /** Accepts a comma-separated list where the rule allows one item. The part's result is the first item. */
  readonly asList?: ListHooks<M>;
}

/** A list accepts items and commas in any order. Its hooks decide where it ends, and report what is missing. */
export interface ListHooks<M> {
  readonly continues: (match: M) => boolean;
  readonly beforeItem?: (match: M) => void;
  readonly afterItem?: (match: M) => void;
  readonly comma?: (match: M) => void;
  /** Called with a token that starts no item. Without this hook, such a token ends the list. */
  readonly unexpected?: (token: Token, match: M) => void;
  readonly end?: (match: M) => void;
}

export interface RuleHooks<M> {
  readonly parts?: Readonly<Record<string, PartHooks<M>>>;
  readonly list?: ListHooks<M>;
  /** Builds the rule's result. `last` is the result of its last part. */
  readonly build: (match: M, last: unknown) => unknown;
}

type Parse = () => unknown;

/**
 * Computes each lookahead on first use, which shortens start-up: most files use only part of the grammar. Chevrotain's
 * lookahead is a function, a table by token type, or the only token type that matches.
 */
class LazyLookahead extends LLkLookaheadStrategy {
  override buildLookaheadForAlternation(options: OptionsOf<"buildLookaheadForAlternation">) {
    const build = () => super.buildLookaheadForAlternation(options);
    let lookahead: AlternationLookahead | undefined;
    return function (this: Tokens, alternatives: IOrAlt<unknown>[]): number | undefined {
      lookahead ??= build();
      return typeof lookahead === "function" ? lookahead.call(this, alternatives) : lookahead[this.LA(1).tokenTypeIdx];
    };
  }

  override buildLookaheadForOptional(options: OptionsOf<"buildLookaheadForOptional">) {
    const build = () => super.buildLookaheadForOptional(options);
    let lookahead: OptionalLookahead | undefined;
    return function (this: Tokens): boolean {
      lookahead ??= build();
      if (typeof lookahead === "function") return lookahead.call(this);
      const next = this.LA(1).tokenTypeIdx;
      return typeof lookahead === "number" ? next === lookahead : lookahead[next] === true;
    };
  }
}

type OptionsOf<Method extends keyof ILookaheadStrategy> = Parameters<Required<ILookaheadStrategy>[Method]>[0];

/** The parser, as a lookahead function receives it. */
interface Tokens {
  LA(distance: number): IToken;
}

export abstract class GrammarParser<M extends Match> extends EmbeddedActionsParser {
  private readonly parsers = {} as Record<RuleName, Parse>;
  private current: M | undefined;
  /** Chevrotain requires a distinct index for each call of its DSL in a rule. */
  private index = 0;

  constructor(skipValidations: boolean) {
    super(allTokens, { maxLookahead: 1, lookaheadStrategy: new LazyLookahead({ maxLookahead: 1 }), skipValidations });
  }

  /** Converts a token for which the rule has no `read` hook. */
  protected abstract readToken(token: Token, terminal: Terminal): unknown;

  /** Must be called once, before parsing. */
  protected defineRules(hooksOf: (rule: RuleName) => RuleHooks<M>): void {
    for (const name of Object.keys(rules) as RuleName[]) {
      const hooks = hooksOf(name);
      this.index = 0;
      const body = this.compile(rules[name], hooks);
      this.parsers[name] = this.RULE(`${name}Rule`, () => {
        // Chevrotain first calls each rule without input, to record its structure. No hook runs in that phase.
        if (this.RECORDING_PHASE) return body();
        const parent = this.current;
        const match: Match = { first: this.LA(1), parent, items: [], previous: "nothing" };
        this.current = match as M;
        try {
          return hooks.build(this.current, body());
        } finally {
          this.current = parent;
        }
      });
      // Chevrotain finds rules as properties of the parser.
      Object.assign(this, { [`${name}Rule`]: this.parsers[name] });
    }
    this.performSelfAnalysis();
  }

  protected parseRule(name: RuleName): unknown {
    return this.parsers[name].call(this);
  }

  private get match(): M {
    if (this.current === undefined) throw new Error("no rule is being parsed");
    return this.current;
  }

  private run(hook: ((match: M) => void) | undefined): void {
    if (!this.RECORDING_PHASE) hook?.(this.match);
  }

  private compile(expression: Expression, hooks: RuleHooks<M>): Parse {
    switch (expression.kind) {
      case "literal":
      case "token":
      case "rule":
        return this.compilePart(expression, hooks, "required");
      case "optional":
        return this.compilePart(expression.item, hooks, "optional");
      case "seq": {
        const members = expression.members.map((member) => this.compile(member, hooks));
        return () => members.reduce<unknown>((_, member) => member(), undefined);
      }
      case "choice":
        return this.compileChoice(this.alternativesOf(expression, hooks));
      case "repeat":
      case "commaSep":
      case "commaSep1": {
        if (hooks.list === undefined) throw new Error("a rule with a list needs list hooks");
        return this.compileList(this.alternativesOf(expression.item, hooks), hooks.list, expression.kind !== "repeat");
      }
    }
  }

  private alternativesOf(expression: Expression, hooks: RuleHooks<M>): IOrAlt<unknown>[] {
    return (expression.kind === "choice" ? expression.members : [expression]).map((member) => {
      const when = "name" in member ? hooks.parts?.[member.name]?.when : undefined;
      return { ALT: this.compile(member, hooks), ...(when === undefined ? {} : { GATE: when }) };
    });
  }

  private compileChoice(alternatives: IOrAlt<unknown>[]): Parse {
    const index = this.index++;
    return () => this.or(index, alternatives);
  }

  private compilePart(part: Terminal | Reference, { parts }: RuleHooks<M>, need: "required" | "optional"): Parse {
    const hooks = parts?.[part.name] ?? {};
    const index = this.index++;
    const one: Parse =
      part.kind === "rule" ? () => this.subrule(index, this.parsers[part.name]) : this.compileToken(part, hooks);
    const parse = hooks.asList === undefined ? one : this.compileList([{ ALT: one }], hooks.asList, true);
    const store = (): boolean => {
      const result = parse();
      if (!this.RECORDING_PHASE) (this.match as Record<string, unknown>)[part.name] = result;
      return true;
    };
    const mayBeAbsent = need === "optional" || hooks.missing !== undefined;
    const option = hooks.when === undefined ? store : { GATE: hooks.when, DEF: store };
    return () => {
      const isPresent = mayBeAbsent ? this.option(index, option) : store();
      if (this.RECORDING_PHASE) return undefined;
      if (isPresent !== true) hooks.missing?.(this.match);
      hooks.after?.(this.match);
      return (this.match as Record<string, unknown>)[part.name];
    };
  }

  private compileToken(terminal: Terminal, { accept = [terminal.type], read }: PartHooks<M>): Parse {
    const alternatives = accept.map((type) => {
      const index = this.index++;
      const ALT = (): unknown => {
        const token = this.consume(index, type);
        if (this.RECORDING_PHASE) return undefined;
        return read === undefined ? this.readToken(token, terminal) : read(token);
      };
      return { ALT };
    });
    const [only, other] = alternatives;
    return only !== undefined && other === undefined ? only.ALT : this.compileChoice(alternatives);
  }

  /** The result is the first item. */
  private compileList(items: readonly IOrAlt<unknown>[], hooks: ListHooks<M>, hasCommas: boolean): Parse {
    const [index, commaIndex] = [this.index++, this.index++];
    const DEF = items.map((item) => ({ ...item, ALT: () => this.readItem(item.ALT, hooks) }));
    if (hasCommas) DEF.push({ ALT: () => this.readComma(commaIndex, hooks) });
    if (hooks.unexpected !== undefined) DEF.push({ ALT: () => this.readUnexpected(index, hooks) });
    // The last alternative accepts any token, so it overlaps with the others on purpose.
    const choice = { DEF, IGNORE_AMBIGUITIES: true };
    const loop = { GATE: () => hooks.continues(this.match), DEF: () => this.or(index, choice) };
    return () => {
      this.many(index, loop);
      this.run(hooks.end);
      return this.current?.items[0];
    };
  }

  private readItem(parse: Parse, hooks: ListHooks<M>): void {
    this.run(hooks.beforeItem);
    const item = parse();
    if (this.RECORDING_PHASE) return;
    this.match.items.push(item);
    this.match.previous = "item";
    hooks.afterItem?.(this.match);
  }

  private readComma(index: number, hooks: ListHooks<M>): void {
    this.consume(index, Comma);
    if (this.RECORDING_PHASE) return;
    hooks.comma?.(this.match);
    this.match.previous = "comma";
  }

  private readUnexpected(index: number, hooks: ListHooks<M>): void {
    const token = this.consume(index, Any);
    if (this.RECORDING_PHASE) return;
    hooks.unexpected?.(token, this.match);
    this.match.previous = "nothing";
  }
}
