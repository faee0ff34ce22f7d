// Syntax errors, and the trees that error recovery produces.
import { describe, expect, test } from "vitest";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import type { Diagnostic } from "../../../../src/compiler/diagnostics/code.ts";
import { maxDiagnostics, parse, parseValue } from "../../../../src/compiler/syntax/parse.ts";
import { position } from "../../../../src/compiler/text/line-column.ts";
import { readMarked } from "../../../helpers/marked.ts";
import { outline } from "../../../helpers/outline.ts";

const source = (text: string) => ({ uri: "a.mesos", name: "a.mesos", text });
const messages = (diagnostics: readonly Diagnostic[]) => diagnostics.map((diagnostic) => inWords(diagnostic).message);
const messagesOf = (text: string) => messages(parse(source(text)).diagnostics);

/** Expects exactly the errors under the carets, and returns an outline of the syntax tree. */
function check(text: string): string {
  const { clusterFile: program, marks } = readMarked(text.replace(/^\n/, ""));
  const { file, diagnostics } = parse(source(program));
  const found = diagnostics.map((diagnostic) => {
    const { source, start, end } = diagnostic.span;
    return { ...position(source, start), length: end - start, label: inWords(diagnostic).message };
  });
  expect(found).toEqual(marks);
  return outline(file);
}

describe("a missing closing bracket", () => {
  test("is reported before the next declaration", () => {
    const read = check(`
masters on a {
  quorum = 2
           ^ missing \`}\` for the block opened on line 1

agents on b { x = 1 }
`);
    expect(read).toBe("masters on <a> {quorum = 2}\nagents ? on <b> {x = 1}");
  });

  test("at the end of the file underlines the last character", () => {
    check("cluster a {\n  os = b\n       ^ missing `}` for the block opened on line 1");
  });

  test("is reported for the inner block if the indentation suggests that", () => {
    const text =
      "agents on a {\n  service {\n    restart = always\n}\n^ missing `}` for the block opened on line 2\nnode b at 10.0.0.1\n";
    expect(check(text)).toBe("agents ? on <a> {service {restart = always}}\nnode b at <10.0.0.1> ?");
  });

  test("refers to the opening bracket", () => {
    const [diagnostic] = parse(source("cluster a {")).diagnostics;
    expect(diagnostic?.related.map(({ span, message }) => [span.start, span.end, message])).toEqual([
      [10, 11, "opened here"],
    ]);
  });

  test("of a list doesn't affect the next line", () => {
    const read = check("cluster x {\n  a = [1, 2\n          ^ missing `]` for the list opened on line 2\n  b = 3\n}\n");
    expect(read).toBe("cluster x {a = [1, 2]; b = 3}");
  });

  test("of a list before `}`", () => {
    const read = check("cluster x { a = [1, 2 }\n                     ^ missing `]` for the list opened on line 1");
    expect(read).toBe("cluster x {a = [1, 2]}");
  });

  test("is not reported after an unterminated string that may contain it", () => {
    const read = check(
      'cluster x { a = "b }\n                ^^^^ unterminated string: missing `"`\nnode n at 10.0.0.1',
    );
    expect(read).toBe('cluster x {a = "b }"}\nnode n at <10.0.0.1> ?');
  });
});

test("a closing bracket without an opening one is ignored", () => {
  expect(check("cluster a {}\n}\n^ unmatched `}`\nnode n at 10.0.0.1")).toBe("cluster a {}\nnode n at <10.0.0.1> ?");
  expect(check("cluster a { b = c ) }\n                  ^ unmatched `)`")).toBe("cluster a {b = c}");
});

describe("in a block", () => {
  test.each([
    ["quorum 2", "      ^ expected `=` after `quorum`", "quorum = 2"],
    ["quorum =", "       ^ expected a value after `=`", "quorum = ?"],
    ["quorum", "     ^ expected `=` and a value after `quorum`", "quorum = ?"],
    ["quorum: 2", "      ^ expected `=` after `quorum`, found `:`", "quorum = 2"],
    ["zk = zk1:2181", "     ^^^^^^^^ `zk1:2181` must be in quotes", "zk = zk1:2181"],
    ["zk = a:1,b:2/m", "     ^^^^^^^^^ `a:1,b:2/m` must be in quotes", "zk = a:1,b:2/m"],
    ["t = 30 secs", "    ^^^^^^^ unexpected space between a number and its unit: `30 secs`", "t = 30 secs"],
    ["t = a[1..3", "         ^ expected `]` after `a[1..3`", "t = a[1..3"],
    ["roles = a, b", "        ^^^^ missing brackets around the list for `roles`", "roles = [a, b]"],
    ['"cpus" = 3', '^^^^^^ a key must not be in quotes: `"cpus"`', "cpus = 3"],
    ["a = 1, b = 2", "     ^ unexpected `,` in a block", "a = 1; b = 2"],
    ['"text"', '^^^^^^ unexpected `"text"` in a block', ""],
    ["a = b { c = 1 }", "      ^ unexpected `{` in a block", "a = b"],
    ["a = 'x'", "    ^^^ `'x'` is in single quotes", 'a = "x"'],
    ["a = “x y”", "    ^^^^^ `“x y”` is in curly quotes", 'a = "x y"'],
    ["on { a = 1 }", "  ^ expected a node or a group after `on`", "on ? {a = 1}"],
    ["on m1", "    ^ expected a block after `m1`", "on <m1> ?"],
    ["on m1 m2 {}", "     ^ expected `,` after `m1`", "on <m1, m2> {}"],
    ["on m1 except {}", "            ^ expected a node or a group after `except`", "on <m1> {}"],
  ])("%s", (line, carets, read) => {
    const all = check(`cluster x {\n${line}\n${carets}\nlast = z\n}\n`);
    expect(all).toBe(`cluster x {${read === "" ? "" : read + "; "}last = z}`);
  });

  test("a missing value is not read from the next line", () => {
    expect(check("masters on a {\n  b =\n    ^ expected a value after `=`\n  c = 1\n}")).toBe(
      "masters on <a> {b = ?; c = 1}",
    );
    expect(check("masters on a {\n  b =\n    ^ expected a value after `=`\n  s { c = 1 }\n}")).toBe(
      "masters on <a> {b = ?; s {c = 1}}",
    );
    expect(check("masters on a {\n  b =\n    ^ expected a value after `=`\n  on m1 { c = 1 }\n}")).toBe(
      "masters on <a> {b = ?; on <m1> {c = 1}}",
    );
  });
});

describe("in a list, a map and a call", () => {
  test.each([
    ["[a b]", "  ^ expected `,` after `a`", "[a, b]"],
    ["[a,,b]", "   ^ expected a value after `,`", "[a, b]"],
    ["[,a]", " ^ expected a value after `[`", "[a]"],
    ["[a = b]", "   ^ unexpected `=` in a list", "[a, b]"],
    ["[zk1:2181, b]", " ^^^^^^^^ `zk1:2181` must be in quotes", "[zk1:2181, b]"],
    ["{ a: 1 b: 2 }", "      ^ expected `,` after `a: 1`", "{a: 1, b: 2}"],
    ["{ a = 1 }", "    ^ expected `:` after `a`, found `=`", "{a: 1}"],
    ["{ a 1 }", "   ^ expected `:` after `a`", "{a: 1}"],
    ["{ a: , b: 2 }", "    ^ expected a value after `:`", "{a: ?, b: 2}"],
    ["{ a: 1,, b: 2 }", "       ^ expected a key after `,`", "{a: 1, b: 2}"],
    ["{ a: zk1:2181 }", "     ^^^^^^^^ `zk1:2181` must be in quotes", "{a: zk1:2181}"],
    ["secret()", "       ^ expected a value after `(`", "secret(?)"],
    ['file("a", "b")', '          ^^^ unexpected `"b"` in these parentheses', 'file("a")'],
  ])("%s", (line, carets, read) => {
    expect(check(`let x =\n${line}\n${carets}\n`)).toBe(`let x = ${read}`);
  });
});

describe("before the block of a declaration", () => {
  test.each([
    ["cluster {}", "       ^ expected a name after `cluster`", "cluster ? {}"],
    ["cluster a b {}", "          ^ a name must be a single word, found `b`", "cluster a {}"],
    ["cluster my cluster {}", "           ^^^^^^^ a name must be a single word, found `cluster`", "cluster my {}"],
    ["cluster my cluster", "           ^^^^^^^ a name must be a single word, found `cluster`", "cluster my ?"],
    ['cluster "multi"', '        ^^^^^^^ a name must not be in quotes: `"multi"`', "cluster multi ?"],
    ['masters on "a", "b"', '           ^^^ a name must not be in quotes: `"a"`', "masters on <a, b> ?"],
    ["CLUSTER c {}", "^^^^^^^ unknown keyword `CLUSTER`: keywords are lowercase", "cluster c {}"],
    ["ensemble: main on a", "        ^ unexpected `:` after `ensemble`", "ensemble main on <a> ?"],
    ["masters on: a", "          ^ unexpected `:` after `on`", "masters on <a> ?"],
    [
      "node m1, m2 at a, b",
      "     ^^^^^^ expected one name or pattern in a `node` declaration, found 2",
      "node m1 at <a> ?\nnode m2 at <a> ?",
    ],
    ["node a at b:5050", "           ^^^^^ unexpected port after the address `b:5050`", "node a at <b> ?"],
    ["let x 5", "     ^ expected `=` after `x`", "let x = 5"],
    ["let = 5", "   ^ expected a name after `let`", "let ? = 5"],
    ["let x =", "      ^ expected a value after `=`", "let x = ?"],
    ["group g a", "       ^ expected `=` after `g`", "group g = <a>"],
    ["group g =", "        ^ expected a node or a group after `=`", "group g = ?"],
    ["node at 10.0.0.1", "    ^ expected a name after `node`", "node ? at <10.0.0.1> ?"],
    ["node a 10.0.0.1 {}", "      ^ expected `at` after `a`", "node a at <> {}"],
    ["node a at {}", "         ^ expected an address after `at`", "node a at <> {}"],
    ["node a at b c", "           ^ expected `,` after `b`", "node a at <b, c> ?"],
    ["masters a { b = 1 }", "       ^ expected `on` after `masters`", "masters on ? {b = 1}"],
    ["masters on { b = 1 }", "          ^ expected a node or a group after `on`", "masters on ? {b = 1}"],
    ["agents a {}", "        ^ expected `on` after `a`", "agents a on ? {}"],
    ["ensemble main a {}", "             ^ expected `on` after `main`", "ensemble main on ? {}"],
    ["framework on a", "         ^ expected the name of a framework after `framework`", "framework ? as ? on <a> ?"],
    [
      "framework marathon as on a",
      "                     ^ expected a name after `as`",
      "framework marathon as ? on <a> ?",
    ],
    ["framework marathon {}", "                  ^ expected `on` after `marathon`", "framework marathon as ? on ? {}"],
    ["include a.mesos", "        ^^^^^^^ `a.mesos` must be in quotes", "include ?"],
    ["include", "      ^ expected a path in quotes after `include`", "include ?"],
  ])("%s", (line, carets, read) => {
    expect(check(`${line}\n${carets}\nnode last at 10.0.0.9\n`)).toBe(`${read}\nnode last at <10.0.0.9> ?`);
  });

  test("a declaration on the next line is not mistaken for a missing name", () => {
    expect(check("let\n  ^ expected a name after `let`\nnode a at 10.0.0.1")).toBe("let ? = ?\nnode a at <10.0.0.1> ?");
  });
});

test("a declaration after a trailing comma is not mistaken for a value", () => {
  expect(check("let x = a,\n         ^ unexpected `,` in this declaration\nmasters on b")).toBe(
    "let x = a\nmasters on <b> ?",
  );
});

test.each([
  ["let x =\n  Agents\nmasters on a", "let x = Agents\nmasters on <a> ?"],
  [
    "node a at b\ngroup g = a,\n  Node\nlet s = 30\nlet m = 5",
    "node a at <b> ?\ngroup g = <a, Node>\nlet s = 30\nlet m = 5",
  ],
  ["masters on a {\n  x = 30 s = 4\n  d = {k:v,l:[w,x]}\n}", "masters on <a> {x = 30; s = 4; d = {k: v, l: [w, x]}}"],
  ['let x = { "a":"b" }', 'let x = {"a": "b"}'],
])("correct, although it looks like a common mistake: %j", (text, read) => {
  expect(check(text)).toBe(read);
});

describe("between declarations", () => {
  test("an unknown declaration is kept as a whole, and is not a syntax error", () => {
    expect(check('mastres on a, b except c "x" { quorum = 2 }\nnode n at 10.0.0.1')).toBe(
      "unknown mastres\nnode n at <10.0.0.1> ?",
    );
    const [unknown] = parse(source("mastres on a\nnodes x")).file.declarations;
    expect(unknown?.span).toMatchObject({ start: 0, end: 12 });
  });

  test("several unexpected tokens are reported once", () => {
    expect(check('= 5 "x" [a]\n^^^ unexpected `= 5` between declarations\ncluster a')).toMatch("cluster a ?");
  });

  test("a setting and a block outside of declarations", () => {
    expect(
      check(
        "cluster a {}\nos = b\n^^ setting `os` is outside any block\n{ c = 1 }\n^ this block does not belong to a declaration",
      ),
    ).toBe("cluster a {}");
  });
});

test("all errors are reported in order, and the rest is parsed", () => {
  const read = check(`
cluster a {
  os debian12
    ^ expected \`=\` after \`os\`
}
node n[1..3] 10.0.0.[1..3]
            ^ expected \`at\` after \`n[1..3]\`
masters on n[1..3] {
  quorum =
         ^ expected a value after \`=\`
  roles = [a b]
            ^ expected \`,\` after \`a\`
}
`);
  expect(read).toBe(
    "cluster a {os = debian12}\nnode n[1..3] at <> ?\nmasters on <n[1..3]> {quorum = ?; roles = [a, b]}",
  );
});

test("only the first syntax error of a line is reported", () => {
  expect(messagesOf("cluster a { b 1 c 2 = }")).toHaveLength(1);
});

test("an unterminated comment is the only error", () => {
  check("cluster a { /* b\n            ^^ unterminated comment\n}");
});

test("the number of syntax errors is limited", () => {
  expect(messagesOf(",\n".repeat(1000))).toHaveLength(1);
  expect(messagesOf("cluster a {}\n=\n".repeat(1000))).toHaveLength(maxDiagnostics);
});

describe("a file that is not text", () => {
  test("with a NUL is a binary file", () => {
    expect(messagesOf("ELF\0\0\u0001= = =\n=")).toEqual(["this is a binary file, not a cluster file"]);
  });

  test("with one invalid byte is still parsed", () => {
    expect(check("# caf\uFFFD\n     ^ invalid UTF-8\ncluster a { b = c }")).toBe("cluster a {b = c}");
  });

  test.each([
    ["with a byte order mark", "\uFFFD\uFFFDc\0l\0u\0s\0t\0"],
    ["without one", "c\0l\0u\0s\0t\0"],
    ["big-endian", "\0c\0l\0u\0s\0t"],
  ])("in UTF-16, %s", (_, text) => {
    expect(messagesOf(text)).toEqual(["the file is encoded as UTF-16"]);
  });

  test("with many invalid bytes has another encoding", () => {
    expect(messagesOf("# gr\uFFFD\uFFFDer\n".repeat(100))).toEqual(["the file is not encoded as UTF-8"]);
  });

  test("with many invalid bytes and control characters is a binary file", () => {
    expect(messagesOf("\uFFFD\u0003 = ".repeat(100))).toEqual(["this is a binary file, not a cluster file"]);
  });

  test("with half of a surrogate pair", () => {
    expect(messagesOf("# \uD83D\ncluster a")).toEqual(["invalid character U+D83D"]);
    expect(messagesOf("# 😀\ncluster a")).toEqual([]);
  });
});

describe("parseValue", () => {
  test.each(["2181", "node", "zk://a:1,b:2/mesos", '"a b"', "[a, b]", "{a: 1}", 'secret("env:X")'])("%s", (text) => {
    const { value, diagnostics } = parseValue(source(text));
    expect(messages(diagnostics)).toEqual([]);
    expect(outline(value)).toBe(text);
  });

  test.each([
    ["", "expected a value"],
    ["a b", "unexpected `b` after the value"],
    ["zk1:2181", "`zk1:2181` must be in quotes"],
    ["[a", "missing `]` for the list opened on line 1"],
    ["= 5", "unexpected `= 5` after the value"],
    ["\x1b", "invalid character U+001B"],
  ])("%j is rejected", (text, message) => {
    expect(messages(parseValue(source(text)).diagnostics)).toEqual([message]);
  });
});
