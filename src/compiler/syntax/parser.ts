// Combines the grammar with error recovery and tree building.
//
// For the tokens of `let x = [1 2]`, `parse("file", …)` returns one `let` declaration as `syntax`, and the diagnostic
// "expected `,` after `1`".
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
  /** False if brackets were skipped because they are nested too deeply. `isCutOff` doesn't affect it. */
  readonly isComplete: boolean;
}

export class MesosParser extends Reader {
  constructor(skipValidations: "skip-validations" | "validate") {
    super(skipValidations === "skip-validations");
    const recovery = createRecoveryHooks(this);
    this.defineRules((rule) => ({
      ...recovery[rule],
      // `parts` are the rule's matched parts, `last` is the last one's result, and `since` is the span of all the rule's tokens.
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
    for (const { token } of this.errors) {
      // The end of the file has no position, so the last token is underlined. "file" words the error for the top level.
      const underlined = isOf(token, EOF) ? this.LA(0) : token;
      this.misplaced(this.spanOf(underlined), "file");
    }
    // `corrected` has errors too: those whose intent was clear, such as `Cluster c` for `cluster c`.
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
        // The reader tracks open brackets. A recovery hook ends each one, because it must also do so if the closer is missing.
        if (isOf(token, Opener)) return this.enter(token, "values");
        return isOf(token, Closer) ? token : this.keyword(token);
    }
  }
}
