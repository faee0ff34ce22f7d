// Members with the same server ID.
import { expect, test } from "vitest";
import { specificAnalysisOf } from "../../../../helpers/analyze.ts";
import { help, afterFix, messages, testMarks } from "../../../../helpers/findings.ts";

const nodes = "cluster c\nnode zk[1..5] at 10.0.0.[1..5]\n";

testMarks("myid-duplicate", {
  "of two written IDs, the later one is underlined": `${nodes}
ensemble main on zk[1..3] { ids = { zk1: 7, zk2: 7 } }
                                                 ^ already used by zk1`,
  "a written ID is underlined, not one that follows from the position": `${nodes}
ensemble main on zk[1..3] { ids = { zk1: 3 } }
                                         ^ already used by zk3`,
  "swapped IDs are not duplicates": `${nodes}ensemble main on zk[1..3] { ids = { zk1: 2, zk2: 1 } }`,
  "two ensembles can have the same IDs": `${nodes}ensemble a on zk[1..3]\nensemble b on zk[4..5]`,
});

test("the IDs of observers count too", () => {
  const text = `${nodes}ensemble main on zk[1..3] { observers = zk[4..5]  ids = { zk3: 4 } }\n`;
  expect(messages("myid-duplicate", text)).toEqual([
    "zk4 and zk3 have the same ZooKeeper server ID, 4, so only one of them can join the ensemble",
  ]);
});

test.each([
  ["zk[1,3,4,5] { ids = { zk1: 1, zk3: 3, zk4: 4 } }", 5],
  ["zk[1,2,4] { ids = { zk4: 2 } }", 4],
  ["zk[1..3] { ids = { zk1: 254, zk2: 254 } }", 1],
])("the help for %s suggests no ID that a retired server may have", (ensemble, id) => {
  expect(help("myid-duplicate", `${nodes}ensemble main on ${ensemble}\n`)).toContain(`such as ${id}`);
});

test("the fixes for three members with the same ID use different IDs", () => {
  const once = afterFix("myid-duplicate", `${nodes}ensemble main on zk[1..3] { ids = { zk1: 9, zk2: 9, zk3: 9 } }\n`);
  expect(afterFix("myid-duplicate", once)).toContain("ids = { zk1: 9, zk2: 10, zk3: 11 }");
});

// With ZooKeeper 3.8.0, the first ensemble elects a leader and creates ephemeral nodes. With extended types, it doesn't.
test.each([
  ["ids = { zk1: 1021, zk2: 1022, zk3: 1023 }", []],
  ["ids = { zk1: 1021, zk2: 253 }", ["myid-duplicate"]],
  ["ids = { zk3: 257 }", ["myid-duplicate"]],
  ["ids = { zk3: 1023 }  extendedTypesEnabled = true", ["setting-fatal"]],
  ['ids = { zk3: 1023 }  jvm { options = ["-Dzookeeper.extendedTypesEnabled=true"] }', ["setting-fatal"]],
  ["ids = { zk3: -3 }", ["myid-range"]],
])("with `myid-range` allowed, %s has the errors %j", (settings, codes) => {
  const { diagnostics, checked } = specificAnalysisOf(`cluster c { os = debian12 }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk* { ${settings} }  # mesosc: allow myid-range the servers already have these IDs`);
  expect(diagnostics.map(({ code }) => code.code)).toEqual(codes);
  expect(checked !== undefined).toBe(codes.length === 0);
});
