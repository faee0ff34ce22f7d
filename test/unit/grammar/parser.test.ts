// The grammar is unambiguous, the parser accepts what the rules describe, and error recovery handles any tokens.
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import type { Expression } from "../../../grammar/notation.ts";
import { rules } from "../../../grammar/rules.ts";
import { tokenize } from "../../../grammar/tokens.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { MesosParser } from "../../../src/compiler/syntax/parser.ts";
import { runs } from "../../helpers/fuzz.ts";

test("chevrotain accepts the grammar", () => {
  expect(() => new MesosParser("validate")).not.toThrow();
});

const lexeme = fc.constantFrom(
  ..."include let cluster group node ensemble masters agents framework amend drop from on at as except".split(" "),
  ...[
    "word",
    "observers",
    "n[1..3]",
    "zk://a:1,",
    "::1",
    '"text"',
    "$name",
    "{",
    "}",
    "[",
    "]",
    "(",
    ")",
    ",",
    ":",
    "=",
    "\n",
  ],
);

test.each(["file", "flagValue"] as const)("a %s accepts any tokens without errors from chevrotain", async (rule) => {
  const parser = new MesosParser("skip-validations");
  // Chevrotain passes each of its errors to this method.
  const saveError = vi.spyOn(parser as unknown as { SAVE_ERROR(): void }, "SAVE_ERROR");
  await fc.assert(
    fc.property(fc.array(lexeme, { maxLength: 40 }), (lexemes) => {
      const text = lexemes.join(" ");
      parser.parse(rule, { uri: "a", name: "a", text }, tokenize(text).tokens, false);
      expect(saveError).not.toHaveBeenCalled();
    }),
    runs(1000),
  );
});

const samples: Readonly<Record<string, readonly string[]>> = {
  NAME: ["main", "n[1..3]", "10.0.0.1", "m*", "from"],
  WORD: ["port", "30s", "main/mesos", "from"],
  STRING: ['"text"', '"""two\nlines"""'],
  VARIABLE: ["$name"],
};

/** A label in an address or a value is valid only in a few places, which syntax/labels.test.ts covers. */
function withoutLabels(expression: Expression): Expression {
  if (expression.kind !== "seq" && expression.kind !== "choice") return expression;
  const members = expression.members.filter((member) => member.kind !== "optional" || member.item.name !== "equality");
  return { ...expression, members: members.map(withoutLabels) };
}

const derivedRules = { ...rules, address: withoutLabels(rules.address), value: withoutLabels(rules.value) };

/** Derives a random sentence from an expression. `pick(n)` returns a number below `n`, and 0 ends every recursion. */
function derive(expression: Expression, pick: (count: number) => number): string {
  const oneOf = <T>(items: readonly T[]): T => items[pick(items.length)] as T;
  const several = (item: Expression, least: number): string[] =>
    Array.from({ length: least + pick(3) }, () => derive(item, pick));
  switch (expression.kind) {
    case "literal":
      return expression.name;
    case "token":
      return oneOf(samples[expression.name] ?? []);
    case "rule":
      return derive(derivedRules[expression.name], pick);
    case "seq":
      return expression.members.map((member) => derive(member, pick)).join(oneOf([" ", "\n  "]));
    case "choice":
      return derive(oneOf(expression.members), pick);
    case "optional":
      return pick(2) === 0 ? "" : derive(expression.item, pick);
    case "repeat":
      return several(expression.item, 0).join("\n");
    case "commaSep1":
      return several(expression.item, 1).join(", ");
    case "commaSep": {
      const items = several(expression.item, 0);
      return items.join(", ") + (items.length > 0 ? oneOf(["", ","]) : "");
    }
  }
}

test("every sentence that the rules describe parses without a diagnostic", async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(), { minLength: 20, maxLength: 80 }), (numbers) => {
      const remaining = [...numbers];
      const text = derive(rules.file, (count) => (remaining.pop() ?? 0) % count);
      expect(parse({ uri: "a", name: "a", text }).diagnostics, text).toEqual([]);
    }),
    runs(1000),
  );
});
