// Syntax tree traversal.
import { describe, expect, test } from "vitest";
import { parse } from "../../../../src/compiler/syntax/parse.ts";
import { syntaxAt, visit } from "../../../../src/compiler/syntax/walk.ts";

const fileOf = (text: string) => parse({ uri: "a", name: "a", text }).file;

describe("visit", () => {
  test("visits parents first, in source order, with the path", () => {
    const met: string[] = [];
    visit(fileOf("node a at b { c = d }"), ({ kind }, ancestors) => {
      met.push([...ancestors.map((ancestor) => ancestor.kind), kind].join("/"));
    });
    expect(met).toEqual([
      "file",
      "file/node",
      "file/node/word",
      "file/node/word",
      "file/node/block",
      "file/node/block/setting",
      "file/node/block/setting/word",
      "file/node/block/setting/word",
    ]);
  });

  test("omits the children of skipped nodes", () => {
    const met: string[] = [];
    visit(fileOf("let a = [b] cluster c"), ({ kind }) => {
      met.push(kind);
      return kind === "let" ? "skip" : undefined;
    });
    expect(met).toEqual(["file", "let", "cluster", "word"]);
  });
});

describe("syntaxAt", () => {
  const text = "masters on a { b = [c, d] }  ";
  const at = (offset: number) => syntaxAt(fileOf(text), offset).map(({ kind }) => kind);

  test("returns the path to the innermost node", () => {
    expect(at(text.indexOf("c"))).toEqual(["file", "masters", "block", "setting", "list", "word"]);
  });

  test("includes the position after a word", () => {
    expect(at(text.indexOf("b") + 1)).toEqual(["file", "masters", "block", "setting", "word"]);
  });

  test("returns only the file outside of declarations", () => {
    expect(at(text.length)).toEqual(["file"]);
  });
});
