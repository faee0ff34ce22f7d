// Child nodes are returned in source order.
import { expect, test } from "vitest";
import { childrenOf } from "../../../../src/compiler/syntax/walk.ts";
import { parse } from "../../../../src/compiler/syntax/parse.ts";

const childrenIn = (text: string) =>
  parse({ uri: "a", name: "a", text }).file.declarations.map((declaration) =>
    childrenOf(declaration).map(({ kind }) => kind),
  );

test("returns children in source order", () => {
  expect(childrenIn('framework a as b on c { }\nnode n at x, "y" { }')).toEqual([
    ["word", "word", "selector", "block"],
    ["word", "word", "string", "block"],
  ]);
});

test("omits missing children", () => {
  expect(childrenIn("let x =\nmasters on")).toEqual([["word"], []]);
});
