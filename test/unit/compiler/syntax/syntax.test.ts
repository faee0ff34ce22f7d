// The list of declaration keywords matches the grammar.
import { expect, test } from "vitest";
import { declarationKeywords } from "../../../../grammar/tokens.ts";
import { declarationWords } from "../../../../src/compiler/syntax/syntax.ts";

test("matches the grammar", () => {
  expect(declarationKeywords.map(({ name }) => name.toLowerCase())).toEqual([...declarationWords]);
});
