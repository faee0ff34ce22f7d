// Matches files against the `exclude` globs of mesosc.json.
//
// Since version 11, minimatch doesn't backtrack. picomatch, which fast-glob uses, can take years on `*a*a*a*a…b` or `+(a|aa)b`.
import { posix } from "node:path";
import { braceExpand, Minimatch } from "minimatch";
import { maxAlternatives } from "../../support/limits.ts";
import { memoize } from "../../support/memoize.ts";

/** Whether a glob matches a file or one of its parent directories. `relativePath` starts at the directory of mesosc.json. */
export function matchesExclude(globs: readonly string[], relativePath: string, absolutePath: string): boolean {
  return matchersOf(globs).some((each) => each.match(posix.isAbsolute(each.pattern) ? absolutePath : relativePath));
}

const options = { dot: true, nobrace: true, nocomment: true, nonegate: true };

/** `{./old/,tmp}` becomes `old`, `old/**`, `tmp` and `tmp/**`. A leading `!` has no effect: every glob excludes. */
const matchersOf = memoize((globs: readonly string[]): readonly Minimatch[] =>
  globs
    .flatMap(expandExclude)
    .map((glob) => posix.normalize(glob).replace(/\/$/, ""))
    .flatMap((glob) => [new Minimatch(glob, options), new Minimatch(`${glob}/**`, options)]),
);

export function expandExclude(glob: string): readonly string[] {
  return braceExpand(glob.replace(/^!(?!\()/, ""), { braceExpandMax: maxAlternatives });
}
