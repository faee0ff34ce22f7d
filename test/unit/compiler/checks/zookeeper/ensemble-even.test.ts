// The number of voters with groups, weights, an oracle and external ensembles.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";
import { problemsIn, zooCfg } from "../../../../helpers/daemon-files.ts";

function found(count: number, settings: string): readonly string[] {
  const source = `cluster c\nnode z[1..${count}] at 10.0.0.[1..${count}]\nensemble main on z* { ${settings} }\n`;
  return specificDiagnosticsOf(source).map(({ code }) => code.code);
}

test.each([
  [2, 'group.1 = "1:2"'],
  [4, 'group.1 = "1:2:3:4"'],
  [2, 'group.1 = "1:2"  weight.1 = 3  weight.2 = 3'],
  [2, 'group.1 = "1"  group.2 = "2"'],
  [5, 'group.1 = "1:2:3:4:5"  weight.5 = 0'],
  [5, 'group.1 = "1:2:3:4"  observers = z5'],
  [4, 'oraclePath = "/o"'],
  [2, 'on z2 { oraclePath = "/o" }'],
])("%i servers with %s have an even number of votes", (count, settings) => {
  expect(found(count, settings)).toEqual(["ensemble-even"]);
});

test.each([
  [4, 'group.1 = "1:2:3:4"  weight.4 = 0'],
  [4, 'group.1 = "1:2:3:4"  weight.1 = 2'],
  [9, 'group.1 = "1:2:3"  group.2 = "4:5:6"  group.3 = "7:8:9"'],
  [2, 'oraclePath = "/o"'],
  [3, 'oraclePath = "/o"  observers = z3'],
])("%i servers with %s are accepted", (count, settings) => {
  expect(found(count, settings)).toEqual([]);
});

test.each([
  [2, 'group.1 = "1:2"  weight.1 = 2'],
  [6, 'group.1 = "1:2"  group.2 = "3:4"  group.3 = "5:6"'],
  [4, 'group.1 = "1:4"  group.2 = "2"  group.3 = "3"'],
  [8, 'group.1 = "1:2"  group.2 = "3:4"  group.3 = "5:6"  group.4 = "7:8"'],
  [4, 'group.1 = "1:2:3"  group.2 = "4"  weight.1 = 0  weight.2 = 0  weight.3 = 2  weight.4 = 0'],
])("%i servers with %s get a warning about the groups", (count, settings) => {
  expect(found(count, settings)).toEqual(["ensemble-groups"]);
});

test("an external ensemble with four servers gets a notice, because one may be an observer", () => {
  const diagnostics = specificDiagnosticsOf('cluster c\nensemble hq { servers = ["a:1", "b:1", "c:1", "d:1"] }\n');
  expect(diagnostics.map(({ code }) => `${code.severity} ${code.code}`)).toContain("information ensemble-even");
});

test("a zoo.cfg has the same rules", async () => {
  const two = zooCfg(["z1", "z2"]);
  const withOracle = { "zoo.cfg": `${two}oraclePath=/srv/oracle\n` };
  expect(await problemsIn({ "zoo.cfg": `${two}group.1=1:2\n` })).toEqual(["error ensemble-even zoo.cfg:8"]);
  expect(await problemsIn(withOracle)).toEqual([]);
  expect(await problemsIn(withOracle, [".", "--as", "zookeeper=3.7.2"])).toContain("error ensemble-even zoo.cfg:8");
});

test.each([
  [4, 'group.1 = secret("env:G")', "1:2:3:4"],
  [3, 'group.1 = secret("env:G")', "1:2:77"],
  [3, 'on z2 { group.1 = secret("env:G") }', "1:2:77"],
])("%i servers with %s are rejected, and the secret isn't shown", (count, settings, G) => {
  const source = `cluster c\nnode z[1..${count}] at 10.0.0.[1..${count}]\nensemble main on z* { ${settings} }\n`;
  for (const given of [{ environment: { G } }, { withoutSecrets: true }]) {
    const problems = specificDiagnosticsOf(source, given).map(inWords);
    expect(problems.map(({ code }) => code).filter((code) => /^(?:ensemble|group)-/.test(code))).toEqual([
      "group-secret",
    ]);
    expect(problems.map(({ message, label, help }) => [message, label, help]).join()).not.toMatch(/\d:\d|77/);
  }
});

test("a weight can't be a secret either", () => {
  const source =
    'cluster c\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* { group.1 = "1:2:3"  weight.1 = secret("env:W") }';
  expect(specificDiagnosticsOf(source, { environment: { W: "1" } }).map(({ code }) => code.code)).toEqual([
    "wrong-type",
  ]);
});

test.each([
  ['group.1 = "1:2:3"  weight.1 = 0  weight.2 = 0  weight.3 = 0', "every weight is 0"],
  ['observers = z4  group.1 = "1:2:3:4"  weight.4 = 3', "its voters have too little of the weight"],
])("%s can never have a quorum", (settings, reason) => {
  const source = `cluster c\nnode z[1..4] at 10.0.0.[1..4]\nensemble main on z[1..3] { ${settings} }\n`;
  const errors = specificDiagnosticsOf(source)
    .map(inWords)
    .filter(({ severity }) => severity === "error");
  expect(errors.map(({ message }) => message)).toEqual([`ensemble main can never have a quorum, because ${reason}`]);
});

test("the suggested voter doesn't get an ID from a gap, which may be a retired server's", () => {
  const source = "cluster c\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z[1..2] { ids = { z2: 7 } }\n";
  expect(
    specificDiagnosticsOf(source)
      .map((each) => inWords(each).help)
      .join(),
  ).toContain("z3: 8");
});
