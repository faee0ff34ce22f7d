// Matching of the `exclude` globs in mesosc.json.
import { expect, test } from "vitest";
import { knownCodes } from "../../../../src/compiler/codes.generated.ts";
import { matchesExclude } from "../../../../src/compiler/settings/exclude.ts";
import { readSettings } from "../../../../src/compiler/settings/read-settings.ts";

const isExcluded = (glob: string, path: string): boolean => matchesExclude([glob], path, `/ops/${path}`);

test.each([
  ["old", "old/deep/a.mesos", "older/a.mesos"],
  ["./old/", "old/a.mesos", "new/old/a.mesos"],
  ["/ops/old", "old/a.mesos", "a.mesos"],
  ["*.mesos", ".a.mesos", "old/a.mesos"],
  ["**/draft?.mesos", "draft1.mesos", "a/redraft1.mesos"],
  ["a/**/b.mesos", "a/x/y/b.mesos", "a/xb.mesos"],
  ["old/**", "old/x/a.mesos", "a.mesos"],
  ["[!a-c].mesos", "d.mesos", "b.mesos"],
  ["[[:digit:]].mesos", "1.mesos", "b.mesos"],
  ["{a,b/{c,d}}.mesos", "b/d.mesos", "d.mesos"],
  ["v{8..12}.mesos", "v10.mesos", "v13.mesos"],
  ["v{01..12}.mesos", "v02.mesos", "v2.mesos"],
  ["{a..c}.mesos", "b.mesos", "d.mesos"],
  ["!(prod|test).mesos", "old.mesos", "prod.mesos"],
  ["+(ab|c)?(x).mesos", "abcab.mesos", "x.mesos"],
  ["a\\*.mesos", "a*.mesos", "ab.mesos"],
  ["*-*-*-*-*.mesos", "a-b-c-d-e-f.mesos", "a-b-c-d.mesos"],
  ["**.old.mesos", "c.old.mesos", "a/b/c.old.mesos"],
  ["[ab]+.mesos", "a+.mesos", "ab.mesos"],
  ["{a.mesos", "{a.mesos", "a.mesos"],
  ["{a}.mesos", "{a}.mesos", "a.mesos"],
  ["a (copy).mesos", "a (copy).mesos", "a.mesos"],
  ["+(test|tmp).mesos", "tmptest.mesos", "t.mesos"],
  ["@(old*|test*|tmp*).mesos", "tmp1.mesos", "prod.mesos"],
  ["!(prod).mesos", "prod-eu.mesos", "prod.mesos"],
  ["!(prod*).mesos", "test.mesos", "prod-eu.mesos"],
  ["!(a|b).mesos", "c.mesos", "a.mesos"],
  ["v{1..9..2}.mesos", "v3.mesos", "v2.mesos"],
  ["v{1..1000}.mesos", "v999.mesos", "v1001.mesos"],
  ["{./a/,b}", "a/x.mesos", "c/x.mesos"],
  ["{/ops/a,b}", "a/x.mesos", "c/x.mesos"],
  ["\\[old\\]", "[old]/a.mesos", "old/a.mesos"],
])("%s matches %s, and not %s", (glob, matching, other) => {
  expect([isExcluded(glob, matching), isExcluded(glob, other)]).toEqual([true, false]);
});

test.each([
  ["stars", `${"*a".repeat(50)}*b`, `${"a".repeat(200)}b`],
  ["directories", `${"**/a/".repeat(20)}b`, `${"a/".repeat(50)}b`],
  ["alternatives", `${"{a,a}".repeat(9)}*b`, `${"a".repeat(200)}b`],
  ["ambiguous repetitions", "+(a|aa|ab|b)c", `${"a".repeat(200)}c`],
  ["repetitions", "+(a|b)+(a|c)*b", `${"a".repeat(200)}b`],
])("a glob with many %s doesn't backtrack exponentially", (_, glob, matching) => {
  expect(isExcluded(glob, matching)).toBe(true);
  expect(isExcluded(glob, `${"a".repeat(200)}.mesos`)).toBe(false);
  expect(isExcluded(glob, `${"a/".repeat(50)}a.mesos`)).toBe(false);
});

test.each([
  ["many alternatives", `${"{a,a}".repeat(50)}b`],
  ["a huge range", "{1..99999999999}"],
  ["nested braces", `${"{a,".repeat(10_000)}${"}".repeat(10_000)}b`],
  ["nested repetitions", `${"+(".repeat(40)}a|aa${")".repeat(40)}b`],
  ["nested negations", `${"!(*".repeat(40)}a${")*".repeat(40)}b`],
  ["100,000 characters", "a".repeat(100_000)],
])("a glob with %s is rejected", (_, glob) => {
  const text = JSON.stringify({ exclude: [glob] });
  const settings = readSettings({ uri: "mesosc.json", name: "mesosc.json", text }, knownCodes);
  expect(settings).toMatchObject({ exclude: [], diagnostics: [{ code: { code: "settings-invalid" } }] });
});
