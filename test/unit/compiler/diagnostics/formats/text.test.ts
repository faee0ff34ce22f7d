import { expect, test } from "vitest";
import { colored } from "../../../../../src/compiler/diagnostics/palette.ts";
import { printDiagnostic, printText } from "../../../../../src/compiler/diagnostics/formats/text.ts";
import type { Span } from "../../../../../src/compiler/text/source.ts";
import { sample, source, spanOf } from "../sample.ts";

/** The terminal output, without the message line. */
function shown(...diagnostic: Parameters<typeof sample>): string {
  return printDiagnostic(sample(...diagnostic))
    .split("\n")
    .slice(1, -1)
    .join("\n");
}

function part(of: ReturnType<typeof source>, from: string, to: string): Span {
  return { source: of, start: of.text.indexOf(from), end: of.text.indexOf(to) + to.length };
}

test("a diagnostic has a code, a position, the source line, a label and help", () => {
  const text = source(`${"\n".repeat(13)}  quorum = 1\n`);
  const words = {
    message: "quorum 1 is not a majority of 3 masters",
    label: "must be 2",
    help: "leave it out, and mesosc computes it",
  };
  expect(printDiagnostic(sample(spanOf(text, "1"), words))).toBe(
    `error[sample-code]: quorum 1 is not a majority of 3 masters
  ┌─ cluster.mesos:14:12
14│   quorum = 1
  │            ^ must be 2
  = help: leave it out, and mesosc computes it
`,
  );
});

test("the lines of help are aligned", () => {
  const text = source("ids");
  expect(shown(spanOf(text, "ids"), { help: "write\n  ids = { a: 1 }" })).toBe(
    ` ┌─ cluster.mesos:1:1
1│ ids
 │ ^^^
 = help: write
           ids = { a: 1 }`,
  );
});

test("a related span is underlined with dashes and has its own label", () => {
  const text = source("node a at 10.0.0.1\nnode b at 10.0.0.1\n");
  const related = [{ span: spanOf(text, "10.0.0.1"), message: "first here" }];
  expect(shown(spanOf(text, "10.0.0.1", 2), { label: "again here" }, "error", related)).toBe(
    ` ┌─ cluster.mesos:2:11
1│ node a at 10.0.0.1
 │           -------- first here
2│ node b at 10.0.0.1
 │           ^^^^^^^^ again here`,
  );
});

test("lines between two spans are omitted, except for a single one", () => {
  const text = source("one\ntwo\nthree\nfour\nfive\nsix");
  const related = ["one", "three"].map((word) => ({ span: spanOf(text, word), message: word }));
  expect(shown(spanOf(text, "six"), {}, "error", related)).toBe(
    ` ┌─ cluster.mesos:6:1
1│ one
 │ --- one
2│ two
3│ three
 │ ----- three
 ·
6│ six
 │ ^^^`,
  );
});

test("a span in another file is shown under its name", () => {
  const text = source("node a at 10.0.0.1\n");
  const other = source("\nnode b at 10.0.0.1\n", "racks/b.mesos");
  expect(shown(spanOf(text, "10.0.0.1"), {}, "error", [{ span: spanOf(other, "10.0.0.1"), message: "and here" }])).toBe(
    ` ┌─ cluster.mesos:1:11
1│ node a at 10.0.0.1
 │           ^^^^^^^^
 ┌─ racks/b.mesos:2:11
2│ node b at 10.0.0.1
 │           -------- and here`,
  );
});

test("the labels of several spans on one line are stacked", () => {
  const text = source("node b at 10.0.0.1");
  const related = [
    { span: spanOf(text, "node"), message: "a node" },
    { span: spanOf(text, "b"), message: "its name" },
  ];
  expect(shown(spanOf(text, "10.0.0.1"), { label: "its address" }, "error", related)).toBe(
    ` ┌─ cluster.mesos:1:11
1│ node b at 10.0.0.1
 │ ---- -    ^^^^^^^^ its address
 │ │    │
 │ │    its name
 │ a node`,
  );
});

test("a span over several lines is underlined on the first one", () => {
  const text = source("cluster c {\n  a = 1\n}\n");
  expect(shown(part(text, "cluster", "}"), { label: "all of it" })).toBe(
    ` ┌─ cluster.mesos:1:1
1│ cluster c {
 │ ^^^^^^^^^^^ all of it`,
  );
});

test("a span that ends with a newline covers one line", () => {
  const text = source("one\ntwo\n");
  expect(shown({ source: text, start: 0, end: 4 })).toBe(" ┌─ cluster.mesos:1:1\n1│ one\n │ ^^^");
});

test("the end of the file can be underlined", () => {
  const text = source("cluster c {");
  expect(shown({ source: text, start: 11, end: 11 }, { label: "} is missing" })).toBe(
    ` ┌─ cluster.mesos:1:12
1│ cluster c {
 │            ^ } is missing`,
  );
});

test("carets are aligned after tabs, wide characters, combining accents and emoji", () => {
  const text = source('\ta = "日本 e\u0301 👨‍👩‍👧" b = 1');
  expect(shown(spanOf(text, "b"))).toBe(
    ` ┌─ cluster.mesos:1:${Array.from('\ta = "日本 e\u0301 👨‍👩‍👧" ').length + 1}
1│     a = "日本 e\u0301 👨‍👩‍👧" b = 1
 │                     ^`,
  );
});

test("control characters and direction overrides are made visible", () => {
  const text = source('x = "\u001b[31m\u202e" y');
  const printed = printDiagnostic(sample(spanOf(text, "y"), { message: "\u001b[2J", label: "\u0007", help: "\u009b" }));
  expect(printed).toBe(
    `error[sample-code]: ␛[2J
 ┌─ cluster.mesos:1:${'x = "\u001b[31m\u202e" '.length + 1}
1│ x = "␛[31m<U+202E>" y
 │                     ^ ␇
 = help: <U+009B>
`,
  );
});

test("a very long line is cropped around the span", () => {
  const text = source(`a = 1 ${"x".repeat(10_000_000)} b = 2 ${"y".repeat(1000)}`);
  expect(shown(spanOf(text, "b"), { label: "here" }, "error", [{ span: spanOf(text, "a"), message: "there" }])).toBe(
    ` ┌─ cluster.mesos:1:10000008
1│ a = 1 xxxxxxxxxxxxxxxxxxx…xxxxxxxxxxxxxxxxxxxxxxx b = 2 yyyyyyyyyyyyyyyyyyy…
 │ -                                                 ^ here
 │ │
 │ there`,
  );
});

test("the middle of a very long value is omitted", () => {
  const text = source(`a = "${"x".repeat(1_000_000)}" b`);
  const widest = Math.max(
    ...shown({ source: text, start: 4, end: 1_000_006 })
      .split("\n")
      .map((line) => line.length),
  );
  expect(widest).toBeLessThan(160);
});

test("a message with a very long value stays short", () => {
  const printed = printDiagnostic(
    sample(spanOf(source("a"), "a"), { message: `${"x".repeat(1_000_000)} is too long` }),
  );
  expect(printed.split("\n")[0]).toMatch(/^error\[sample-code\]: x{100,300}…x* is too long$/);
});

test("Windows line endings and byte order marks are not shown", () => {
  const text = source("\ufeffone\r\ntwo\r\n");
  expect(shown(spanOf(text, "one"))).toBe(" ┌─ cluster.mesos:1:1\n1│ one\n │ ^^^");
});

test("colors are only used on request", () => {
  const diagnostics = [sample(spanOf(source("a"), "a"))];
  expect(printText(diagnostics)).not.toContain("\u001b");
  expect(printText(diagnostics, colored)).toContain("\u001b[1;31m^");
});

test("the last line counts the diagnostics by severity", () => {
  const text = source("a b c d");
  const diagnostics = [
    sample(spanOf(text, "a")),
    sample(spanOf(text, "b")),
    sample(spanOf(text, "c"), {}, "warning"),
    sample(spanOf(text, "d"), {}, "information"),
  ];
  expect(printText(diagnostics).split("\n").at(-2)).toBe(
    "2 errors, 1 warning, 1 notice; for details, run `mesosc explain sample-code`",
  );
});

test("without diagnostics, nothing is printed", () => {
  expect(printText([])).toBe("");
});

test("an allowed error is only counted", () => {
  const allowed = { ...sample(spanOf(source("x"), "x")), allowed: "until May" };
  expect(printText([allowed])).toBe("1 allowed error\n");
});
