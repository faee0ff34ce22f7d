// Combines the grammar with error recovery and tree building.
import { EOF } from "chevrotain";
import { NAME, STRING, VARIABLE, WORD, type Terminal } from "../../../grammar/notation.ts";
import { Closer, isOf, Opener, type Token } from "../../../grammar/tokens.ts";
import type { Diagnostic } from "../diagnostics/code.ts";
import type { Source } from "../text/source.ts";
import { readName, readString, readWord } from "./read-token.ts";
import { Reader } from "./reader.ts";
import { createRecoveryHooks } from "./recovery/hooks.ts";
import type { DeclarationSyntax, ValueSyntax } from "./syntax.ts";
import { builders } from "./tree.ts";

interface StartRules {
  readonly file: readonly DeclarationSyntax[];
  readonly flagValue: ValueSyntax | undefined;
}

interface Parsed<T> {
  readonly syntax: T;
  readonly diagnostics: readonly Diagnostic[];
  readonly isComplete: boolean;
}

export class MesosParser extends Reader {
  constructor(skipValidations: "skip-validations" | "validate") {
    super(skipValidations === "skip-validations");
    const recovery = createRecoveryHooks(this);
    this.defineRules((rule) => ({
      ...recovery[rule],
      build: (parts, last) => builders[rule](parts, this.since(parts.first), last),
    }));
  }

  /** Accepts any tokens. `isCutOff` is true if the end of the source could not be tokenized. */
  parse<Rule extends keyof StartRules>(
    rule: Rule,
    source: Source,
    tokens: readonly Token[],
    isCutOff: boolean,
  ): Parsed<StartRules[Rule]> {
    this.start(source, tokens, isCutOff);
    const syntax = this.parseRule(rule) as StartRules[Rule];
    // Recovery is meant to handle every token. If it misses a case, report an error so that nothing is compiled.
    for (const { token } of this.errors) this.misplaced(this.spanOf(isOf(token, EOF) ? this.LA(0) : token), "file");
    const parsed = { syntax, diagnostics: [...this.corrected, ...this.problems], isComplete: this.isComplete };
    this.finish();
    return parsed;
  }

  protected readToken(token: Token, terminal: Terminal): unknown {
    switch (terminal) {
      case WORD:
        return readWord(this, token);
      case NAME:
        return readName(this, token, "name");
      case STRING:
        return readString(this, token);
      case VARIABLE:
        return { kind: "let-reference", name: token.image.slice(1), span: this.spanOf(token) };
      default:
        if (isOf(token, Opener)) return this.enter(token, "values");
        return isOf(token, Closer) ? token : this.keyword(token);
    }
  }
}
