import { expect, test } from "vitest";
import { starterEnsemble, starterFile } from "../../../../../src/surfaces/cli/commands/init/starter-file.ts";
import { UsageError } from "../../../../../src/compiler/cli-context.ts";
import { noSettings } from "../../../../../src/compiler/settings/settings.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";
import { targets } from "../../../../helpers/init.ts";

const textFor = (nodes: readonly string[]): string => starterFile({ nodes }).text;
const line = (text: string, start: string) => text.split("\n").find((each) => each.startsWith(start));

test.each([
  [1, "masters on master1 {"],
  [2, "masters on master1 {"],
  [3, "masters on master[1..3] {"],
  [4, "masters on master[1..3] {"],
  [7, "masters on master[1..3] {"],
  [40, "masters on master[1..5] {"],
])("%d hosts: %s", (count, masters) => {
  expect(line(textFor([`10.0.0.[1..${count}]`]), "masters")).toBe(masters);
});

test("host names are kept", () => {
  const text = textFor(["alpha", "beta.example.com"]);
  expect(line(text, "node alpha")).toBe('node alpha at "alpha"');
  expect(line(text, "node beta")).toBe('node beta  at "beta.example.com"');
});

test("lists, patterns and repeated flags are equivalent", () => {
  expect(textFor(["10.0.0.1,10.0.0.2", "10.0.0.3"])).toBe(textFor(["10.0.0.[1..3]"]));
});

test("without other hosts, the masters also run agents", () => {
  expect(line(textFor(["10.0.0.[1..3]"]), "agents")).toBe("agents on master[1..3] {");
});

test.each([["10.0.0.1", "10.0.0.1"], ["10.0.0.[1..", ""], ["what is this"], ["10.0.0.300"]])(
  "%j %j is a usage error",
  (...nodes) => {
    expect(() => textFor(nodes.filter(Boolean))).toThrow(UsageError);
  },
);

test("a list can have spaces, and a range of addresses with a hyphen is not a host name", () => {
  expect(textFor(["10.0.0.1, 10.0.0.2"])).toBe(textFor(["10.0.0.1", "10.0.0.2"]));
  expect(() => textFor(["10.0.0.11-13"])).toThrow("invalid pattern 10.0.0.11-13");
});

test.each(
  [...targets.platforms.keys()].flatMap((os) => [
    [os, "zk[1..3]"],
    [os, "host[57..59]"],
  ]),
)("on %s with %s, nothing is assumed, also with Marathon, whose tasks don't run as root", (os, nodes) => {
  const mesos = starterFile({ nodes: [nodes], os }).text.replace("# framework marathon", "framework marathon");
  expect(line(mesos, "framework")).toContain("mesos_user = nobody");
  for (const text of [mesos, starterEnsemble([], { nodes: [nodes], os }).text]) {
    const { cluster, diagnostics } = analysisOf(text, { settings: noSettings });
    expect(diagnostics.filter(({ code }) => code.isAssumption === true || code.code === "account-missing")).toEqual([]);
    expect(cluster?.ensembles[0]?.members[0]?.release).not.toMatch(/^3\.4\./);
  }
});
