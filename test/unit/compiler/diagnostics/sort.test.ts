import { expect, test } from "vitest";
import { sortDiagnostics } from "../../../../src/compiler/diagnostics/sort.ts";
import { sample, source, spanOf } from "./sample.ts";

test("diagnostics are sorted by file and position", () => {
  const [one, two] = [source("x y", "a.mesos"), source("x y", "b.mesos")];
  const sorted = sortDiagnostics([sample(spanOf(two, "y")), sample(spanOf(two, "x")), sample(spanOf(one, "y"))]);
  expect(sorted.map(({ span }) => [span.source.uri, span.start])).toEqual([
    ["a.mesos", 2],
    ["b.mesos", 0],
    ["b.mesos", 2],
  ]);
});

test("problems in a file that two cluster files include are reported once", () => {
  const found = () => sample(spanOf(source("x", "shared.mesos"), "x"));
  expect(sortDiagnostics([found(), found()])).toHaveLength(1);
});

test("two different problems at the same span are both reported", () => {
  const span = spanOf(source("x"), "x");
  expect(sortDiagnostics([sample(span, { message: "one" }), sample(span, { message: "two" })])).toHaveLength(2);
});
