// The number of voters with groups, weights, an oracle and external ensembles.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../../helpers/analyze.ts";
import { problemsIn, zooCfg } from "../../../../helpers/daemon-files.ts";

function found(count: number, settings: string): readonly string[] {
  const source = `cluster c\nnode z[1..${count}] at 10.0.0.[1..${count}]\nensemble main on z* { ${settings} }\n`;
  return diagnosticsOf(source).map(({ code }) => code.code);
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
  const diagnostics = diagnosticsOf('cluster c\nensemble hq { servers = ["a:1", "b:1", "c:1", "d:1"] }\n');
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
  [4, "", "1:2:3:4", ["ensemble-even"]],
  [3, "", "1:2:3", []],
  [4, "weight.4 = 0", "1:2:3:4", []],
  [3, "weight.1 = 2", "1:2:3", ["ensemble-groups"]],
  [4, 'group.2 = "2"  group.3 = "3"', "1:4", ["ensemble-groups"]],
  [3, "", "1:2:77", ["group-wrong"]],
])("%i servers with %j and the secret group %s get the warnings %j", (count, settings, G, codes) => {
  const source = `cluster c\nnode z[1..${count}] at 10.0.0.[1..${count}]
ensemble main on z* { group.1 = secret("env:G")  ${settings} }\n`;
  const problems = diagnosticsOf(source, { environment: { G } }).map(inWords);
  expect(problems.map(({ severity, code }) => `${severity} ${code}`)).toEqual(codes.map((code) => `warning ${code}`));
  expect(problems.map(({ message, label, help }) => [message, label, help]).join()).not.toMatch(/\d:\d|77/);
  const unknown = diagnosticsOf(source, { withoutSecrets: true }).map(({ code }) => code.code);
  expect(unknown.filter((code) => /^(?:ensemble|group)-/.test(code))).toEqual([]);
});

test("the suggested voter doesn't get an ID from a gap, which may be a retired server's", () => {
  const source = "cluster c\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z[1..2] { ids = { z2: 7 } }\n";
  expect(
    diagnosticsOf(source)
      .map((each) => inWords(each).help)
      .join(),
  ).toContain("z3: 8");
});
