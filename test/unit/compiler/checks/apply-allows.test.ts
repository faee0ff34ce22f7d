// An allow comment suppresses exactly one diagnostic, and requires a reason.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import { specificDiagnosticsOf, specificAnalysisOf } from "../../../helpers/analyze.ts";

const head = "cluster c\nnode m1 at 10.0.0.1\n";
const found = (program: string): string[] =>
  specificDiagnosticsOf(program).map((diagnostic) => inWords(diagnostic).code);

test("a comment applies to the next line", () => {
  const program = `${head}# mesosc: allow ensemble-single a laptop\nensemble main on m1\n# mesosc: allow masters-single a laptop\nmasters on m1\n`;
  expect(found(program)).toEqual([]);
});

test("a trailing comment applies to its line, in either comment style", () => {
  const program = `${head}ensemble main on m1 # mesosc: allow ensemble-single a laptop\nmasters on m1 // mesosc: allow masters-single a laptop\n`;
  expect(found(program)).toEqual([]);
});

test("a comment for a different code or line suppresses nothing", () => {
  const program = `${head}# mesosc: allow masters-single a laptop\nensemble main on m1\nmasters on m1\n`;
  expect(found(program)).toEqual(["allow-unused", "ensemble-single", "masters-single"]);
});

test("a comment without a reason suppresses nothing", () => {
  const program = `${head}ensemble main on m1 # mesosc: allow ensemble-single\nmasters on m1 # mesosc: allow masters-single x\n`;
  expect(found(program)).toEqual(["ensemble-single", "allow-malformed"]);
});

test("an unknown code is reported with the closest match", () => {
  const program = `${head}ensemble main on m1 # mesosc: allow ensemble-singel why\nmasters on m1 # mesosc: allow masters-single x\n`;
  const labels = specificDiagnosticsOf(program).map((diagnostic) => inWords(diagnostic).label);
  expect(labels).toContain("did you mean `ensemble-single`?");
});

test("other mesosc comments are rejected", () => {
  const program = `${head}# mesosc: alow ensemble-single a laptop\nensemble main on m1\nmasters on m1\n`;
  const messages = specificDiagnosticsOf(program).map((diagnostic) => inWords(diagnostic).message);
  expect(messages).toContain("expected `allow` in a mesosc comment, found `alow`");
  expect(found(`${head}# mesosc writes this\n# by mesosc: no matter\n`)).not.toContain("allow-malformed");
});

const twoMasters = `cluster c
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
# mesosc: allow masters-even the third machine arrives in May
masters on m[1..2]`;

test("an allowed error doesn't prevent a compile, and keeps its reason", () => {
  const { diagnostics, allowed, checked } = specificAnalysisOf(`${twoMasters}\n`);
  expect(diagnostics).toEqual([]);
  expect(allowed.map(({ code, allowed: reason }) => [code.code, reason])).toEqual([
    ["masters-even", "the third machine arrives in May"],
  ]);
  expect(checked).toBeDefined();
});

test("allowing one code does not hide another", () => {
  const program = `${twoMasters} { quorum = 1 }\n`;
  expect(found(program)).toEqual(["quorum-wrong"]);
  expect(specificAnalysisOf(program).checked).toBeUndefined();
});

test("an error that would keep the cluster from running cannot be allowed", () => {
  const program = `${head}ensemble main on m1 # mesosc: allow ensemble-single x
# mesosc: allow masters-single x
masters on m1 {
  quorum = 2 # mesosc: allow quorum-unreachable we know
}\n`;
  expect(found(program)).toEqual(["quorum-unreachable", "allow-unused"]);
  expect(specificDiagnosticsOf(program).map((each) => inWords(each).message)).toContain(
    "`quorum-unreachable` cannot be allowed, because the cluster would not run",
  );
});

test("a comment without a code is reported", () => {
  const messages = specificDiagnosticsOf(`${head}# mesosc: allow\nensemble main on m1\nmasters on m1\n`).map(inWords);
  expect(messages.map(({ message }) => message)).toContain("the allow comment has no code");
});

test("unused comments are not reported while the cluster file has errors", () => {
  const program = `${head}# mesosc: allow ensemble-single a laptop\nensemble main on m1 {\n`;
  expect(found(program)).not.toContain("allow-unused");
});

test("a comment about a change is only unused if there is a previous compile without the change", () => {
  const program =
    "cluster c\nnode m[1..3] at 10.0.0.[1..3]\n# mesosc: allow majority-new one at a time\nensemble main on m[1..3]\nmasters on m[1..3]\n";
  const codes = (previous?: string) =>
    specificDiagnosticsOf(program, previous === undefined ? {} : { previous }).map(
      (diagnostic) => inWords(diagnostic).code,
    );
  expect(codes()).toEqual([]);
  expect(codes(program.replace("main on m[1..3]", "main on m1").replace(/#.*/, ""))).toEqual([]);
  expect(codes(program)).toEqual(["allow-unused"]);
});
