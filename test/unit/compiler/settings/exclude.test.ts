// Matching of the `exclude` globs in mesosc.json.
import fc from "fast-check";
import fastGlob from "fast-glob";
import { expect, test } from "vitest";
import * as v5 from "../../../../fixtures/released/3b8df33c/exclude.ts";
import * as v4 from "../../../../fixtures/released/9857d54/exclude.ts";
import { knownCodes } from "../../../../src/compiler/codes.generated.ts";
import { matchesExclude } from "../../../../src/compiler/settings/exclude.ts";
import { readSettings } from "../../../../src/compiler/settings/read-settings.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runs } from "../../../helpers/fuzz.ts";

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
  ["@(old/a|b)", "old/a/x.mesos", "old/b.mesos"],
  ["*-*-*-*-*.mesos", "a-b-c-d-e-f.mesos", "a-b-c-d.mesos"],
  ["**.old.mesos", "a/b/c.old.mesos", "a/b/c.mesos"],
  ["[ab]+.mesos", "a+.mesos", "ab.mesos"],
  ["{a.mesos", "{a.mesos", "a.mesos"],
  ["{a}.mesos", "{a}.mesos", "a.mesos"],
  ["a (copy).mesos", "a (copy).mesos", "a.mesos"],
  ["+(test|tmp).mesos", "tmptest.mesos", "t.mesos"],
  ["@(old*|test*|tmp*).mesos", "tmp1.mesos", "prod.mesos"],
  ["!(prod).mesos", "prod-eu.mesos", "prod.mesos"],
  ["!(prod)*.mesos", "test.mesos", "prod-eu.mesos"],
  ["!({a,b}).mesos", "c.mesos", "a.mesos"],
  ["v{1..9..2}.mesos", "v3.mesos", "v2.mesos"],
  ["v{1..5000}.mesos", "v4999.mesos", "v5001.mesos"],
  ["{./a/,b}", "a/x.mesos", "c/x.mesos"],
  ["{/ops/a,b}", "a/x.mesos", "c/x.mesos"],
  ["[old]", "[old]/a.mesos", "old/a.mesos"],
])("%s matches %s, and not %s", (glob, matching, other) => {
  expect([isExcluded(glob, matching), isExcluded(glob, other)]).toEqual([true, false]);
});

test.each([
  ["stars", `${"*a".repeat(50)}*b`, `${"a".repeat(200)}b`],
  ["directories", `${"**/a/".repeat(20)}b`, `${"a/".repeat(50)}b`],
  ["alternatives", `${"{a,a}".repeat(9)}*b`, `${"a".repeat(200)}b`],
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
  ["an ambiguous repetition", "+(a|aa|ab|b)c"],
])("a glob with %s is accepted, and doesn't hang", (_, glob) => {
  const text = JSON.stringify({ exclude: [glob] });
  const settings = readSettings({ uri: "mesosc.json", name: "mesosc.json", text }, knownCodes);
  expect(settings).toMatchObject({ exclude: [glob], diagnostics: [] });
  expect(isExcluded(glob, `${"a".repeat(60)}.mesos`)).toBe(false);
});

const joined = (part: fc.Arbitrary<string>, separator: string, maxLength: number): fc.Arbitrary<string> =>
  fc.array(part, { minLength: 1, maxLength }).map((parts) => parts.join(separator));
const word = fc.constantFrom("a", "b", "ab", "1", "a*", "?", "[ab]", "[!a]", "{a,b}", "{1..3}", "{a,b/a}");
const group = fc
  .tuple(fc.constantFrom("@", "?", "+", "*", "!"), joined(word, "|", 3))
  .map(([operator, content]) => `${operator}(${content})`);
const globsOf = (part: fc.Arbitrary<string>): fc.Arbitrary<string> =>
  fc
    .tuple(
      fc.constantFrom("", "./", "**/", "*/", "a/**/"),
      joined(joined(part, "", 2), "/", 2),
      fc.constantFrom("", "/", "/**", ".m", "-*.m"),
    )
    .map((parts) => parts.join(""));
const paths = ["", "a/", "ab/", "b/a/", "a/b/", ".a/", "3/"].flatMap((folder) =>
  ["a", "b", "ab", "aa", "aba", "a-b", "1", "a2", "a3"].map((name) => `${folder}${name}.m`),
);
const excludedBy = (matches: typeof matchesExclude, globs: readonly string[]): readonly string[] =>
  paths.filter((path) => matches(globs, path, `/ops/${path}`));

test("random globs exclude the same files as in 0.4.0", () => {
  const property = fc.property(globsOf(fc.oneof(word, group)), (glob) => {
    expect(excludedBy(matchesExclude, [glob])).toEqual(excludedBy(v4.matchesExclude, [glob]));
  });
  fc.assert(property, runs(300));
});

test("random globs that 0.4.0 misread exclude the same files as in 0.3.0 and 0.5.0", () => {
  const cwd = temporaryFolder(Object.fromEntries(paths.map((path) => [path, ""])));
  const part = fc.oneof(word, fc.constantFrom("{1..5..2}", "{-1..2}", "{a..e..2}", "!(a)*", "!(ab|1)*", "@(a|b)"));
  const property = fc.property(globsOf(part), (glob) => {
    // Up to 0.3.0, fast-glob did the matching.
    const trimmed = glob.replace(/\/+$/, "");
    const kept = fastGlob.sync("**", { cwd, dot: true, ignore: [trimmed, `${trimmed}/**`] });
    const released = excludedBy(v5.matchesExclude, [glob]);
    const undisputed = (path: string): boolean => released.includes(path) !== kept.includes(path);
    // Picomatch reads a `?` after a group as a quantifier. In 0.4.0 and in shells, it matches one character.
    fc.pre(v5.globProblem(glob) === undefined && !glob.includes(")?"));
    expect(excludedBy(matchesExclude, [glob]).filter(undisputed)).toEqual(released.filter(undisputed));
  });
  fc.assert(property, runs(300));
});
