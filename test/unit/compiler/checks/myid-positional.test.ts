// The notice about IDs that differ from the numbers in the names, which stands in for a comparison with the earlier state.
import { expect, test } from "vitest";
import { analysisOf, diagnosticsOf, type Given } from "../../../helpers/analyze.ts";

function clusterOf(names: string, rest = ""): string {
  const nodes = names.split(", ").map((name, index) => `node ${name} at 10.0.0.${index + 1}\n`);
  return `cluster c { os = debian12 }\n${nodes.join("")}ensemble main on ${names} ${rest}\n`;
}

const fixesOf = (source: string, given?: Given): readonly (string | undefined)[] =>
  diagnosticsOf(source, given).flatMap(({ code, fix }) => (code.code === "myid-positional" ? [fix?.title] : []));

test.each([
  ["zk2, zk3, zk4", "{ zk2: 1, zk3: 2, zk4: 3 }"],
  ["zk1, zk3, zk2", "{ zk1: 1, zk3: 2, zk2: 3 }"],
  ["zk0, zk1, zk2", "{ zk0: 1, zk1: 2, zk2: 3 }"],
  ["zk01, zk02, zk04", "{ zk01: 1, zk02: 2, zk04: 3 }"],
])("the fix for %s pins the current IDs", (names, ids) => {
  expect(fixesOf(clusterOf(names))).toEqual([`Add \`ids = ${ids}\``]);
});

test.each([
  ["zk1, zk2, zk3", ""],
  ["alpha, beta, gamma", ""],
  ["east1, west1, north1", ""],
  ["zk2", ""],
  ["zk1, zk2, zk4", "{ ids = { zk4: 3 } }"],
])("%s %s gets no notice", (names, block) => {
  expect(fixesOf(clusterOf(names, block))).toEqual([]);
});

test("with an earlier state, there is no notice, and a comment that allows it isn't unused", () => {
  const source = clusterOf("zk2, zk3, zk4", "# mesosc: allow myid-positional zk1 was never a server");
  expect(analysisOf(source).allowed).toHaveLength(1);
  expect(analysisOf(source, { previous: source })).toMatchObject({ diagnostics: [], allowed: [] });
});
