// Matches files against the `exclude` globs of mesosc.json.
//
// Glob libraries compile to regular expressions, which can backtrack for years on `*a*a*a*a…b` or `+(a|aa)b`. This matcher
// tracks the set of offsets that the glob can have reached in the path, so every glob takes polynomial time.
import { posix } from "node:path";
import { expand } from "brace-expansion";
import picomatch from "picomatch";
import { maxAlternatives, maxBrackets } from "../../support/limits.ts";
import { memoize } from "../../support/memoize.ts";

/** Maps the offsets at which a part of a glob can start to the offsets at which it can end. */
type Step = (path: string, starts: ReadonlySet<number>) => ReadonlySet<number>;

/** Whether a glob matches a file or one of its parent directories. `relativePath` starts at the directory of mesosc.json. */
export function matchesExclude(globs: readonly string[], relativePath: string, absolutePath: string): boolean {
  return compileAll(globs).some(({ isAbsolute, step }) => {
    const path = isAbsolute ? absolutePath : relativePath.replaceAll("\\", "/");
    return [...step(path, new Set([0]))].some((end) => end === path.length || path[end] === "/");
  });
}

const compileAll = memoize((globs: readonly string[]) => {
  // A leading `!` has no effect: every glob excludes.
  const normalized = globs.map((glob) => normalize(glob.replace(/^!(?!\()/, "")));
  const all = new Set([...normalized, ...normalized.flatMap(expansionsOf)]);
  return Array.from(all, (glob) => ({ isAbsolute: posix.isAbsolute(glob), step: stepOf(glob, 0) }));
});

function normalize(glob: string): string {
  return posix.normalize(glob).replace(/\/$/, "");
}

const maxExpandedLength = 4096;

/** Steps match braces of any size, but `{./a,/b,c/}` and `{1..9..2}` match only when they are expanded. */
function expansionsOf(glob: string): readonly string[] {
  // `!({a,b})` would become `!(a)` and `!(b)`, which together match everything.
  if (glob.length > maxExpandedLength || !glob.includes("{") || hasNegatedBraces(glob)) return [];
  return expand(glob, { max: maxAlternatives }).map((each) => normalize(each).replaceAll("{", "\\{"));
}

function hasNegatedBraces(glob: string): boolean {
  return [...closingBrackets(glob)].some(
    ([open, close]) => glob[open - 1] === "!" && glob.slice(open, close).includes("{"),
  );
}

/** Brackets that are nested deeper than `maxBrackets` are ordinary characters. */
function stepOf(glob: string, depth: number): Step {
  const closing = depth < maxBrackets ? closingBrackets(glob) : new Map<number, number>();
  const steps: Step[] = [];
  for (let at = 0; at < glob.length;) {
    const open = /^(?:\{|[@?*+!]?\()/.exec(glob.slice(at, at + 2))?.[0] ?? "";
    const close = open === "" ? undefined : closing.get(at + open.length - 1);
    if (close === undefined) {
      plainPart.lastIndex = at;
      const part = plainPart.exec(glob)?.[0] ?? glob.charAt(at);
      steps.push(plainStep(part));
      at += part.length;
    } else {
      const content = glob.slice(at + open.length, close);
      at = close + 1;
      // `!(a)*` matches the names that don't start with `a`. If the star could match the `a`, the negation would have no effect.
      const negatesPrefix = open === "!(" && glob[at] === "*" && glob[at + 1] !== "(";
      steps.push(negatesPrefix ? unless(groupStep("@(", content, depth + 1)) : groupStep(open, content, depth + 1));
    }
  }
  return (path, starts) =>
    steps.reduce((offsets, step) => (offsets.size === 0 ? offsets : step(path, offsets)), starts);
}

/** `**` as a whole name, stars, a character class, or one character. */
const plainPart = /(?<=^|\/)\*\*(?:\/|$)|\*+(?!\()|\[[!^]?(?:\[:\w+:\]|[^/])(?:\[:\w+:\]|[^\]/[])*\]|\\?[^]/y;

function plainStep(part: string): Step {
  if (part === "**/") return (path, starts) => onwards(path, starts, (end) => starts.has(end) || path[end - 1] === "/");
  if (part === "**") return (path, starts) => onwards(path, starts, () => true);
  if (part.startsWith("*")) return withinName;
  if (part === "?") return fixedStep(1, (text) => text !== "/");
  if (!part.startsWith("[") || part.length === 1) return fixedStep(1, (text) => text === part.at(-1));
  // A character class can't backtrack. `[old]` also matches itself.
  const pattern = picomatch.makeRe(part, { dot: true, posix: true });
  return anyOf([1, part.length].map((length) => fixedStep(length, (text) => text !== "/" && pattern.test(text))));
}

function fixedStep(length: number, accepts: (text: string) => boolean): Step {
  return (path, starts) => {
    const ends = Array.from(starts, (start) => start + length);
    return new Set(ends.filter((end) => end <= path.length && accepts(path.slice(end - length, end))));
  };
}

function anyOf(steps: readonly Step[]): Step {
  return (path, starts) => new Set(steps.flatMap((step) => [...step(path, starts)]));
}

/** A negative lookahead. */
function unless(step: Step): Step {
  return fromEach((path, start) => (step(path, start).size === 0 ? start : new Set()));
}

function groupStep(open: string, content: string, depth: number): Step {
  const range = open === "{" ? /^(?:(\d+)\.\.(\d+)|([a-z])\.\.([a-z]))$/i.exec(content) : null;
  if (range !== null) return rangeStep(range[1] ?? range[3] ?? "", range[2] ?? range[4] ?? "");
  const alternatives = split(content, open === "{" ? "," : "|").map((each) => stepOf(each, depth));
  const once = anyOf(alternatives);
  if (open === "?(") return (path, starts) => new Set([...starts, ...once(path, starts)]);
  if (open === "*(") return repeated(fromEach(once));
  if (open === "+(") {
    const known = fromEach(once);
    return (path, starts) => repeated(known)(path, known(path, starts));
  }
  if (open.length === 1 && alternatives.length === 1) {
    // Brackets without alternatives are literal: `a (copy).mesos`.
    const [left, right] = [plainStep(open), plainStep(open === "{" ? "}" : ")")];
    return (path, starts) => right(path, once(path, left(path, starts)));
  }
  if (open !== "!(") return once;
  return fromEach((path, start) => {
    const refused = once(path, start);
    return new Set([...withinName(path, start)].filter((end) => !refused.has(end)));
  });
}

/** `{1..12}`, `{01..12}` or `{a..c}`. */
function rangeStep(first: string, last: string): Step {
  if (!/^\d/.test(first)) return plainStep(`[${[first, last].sort().join("-")}]`);
  const [least, most] = [Math.min(Number(first), Number(last)), Math.max(Number(first), Number(last))];
  const width = /^0\d/.test(first) || /^0\d/.test(last) ? Math.max(first.length, last.length) : 0;
  const isIn = (text: string): boolean =>
    Number(text) >= least && Number(text) <= most && String(parseInt(text)).padStart(width, "0") === text;
  return fromEach((path, starts) => onwards(path, starts, (end) => isIn(path.slice(Math.min(...starts), end))));
}

function withinName(path: string, starts: ReadonlySet<number>): ReadonlySet<number> {
  const ends = new Set(starts);
  // The loop also visits the offsets that it adds.
  for (const end of ends) if (end < path.length && path[end] !== "/") ends.add(end + 1);
  return ends;
}

/** The offsets from the first start on that pass a test. */
function onwards(path: string, starts: ReadonlySet<number>, isEnd: (end: number) => boolean): ReadonlySet<number> {
  const ends = new Set<number>();
  for (let end = Math.min(...starts); end <= path.length; end++) if (isEnd(end)) ends.add(end);
  return ends;
}

function repeated(step: Step): Step {
  return (path, starts) => {
    const ends = new Set(starts);
    for (const end of ends) for (const next of step(path, new Set([end]))) ends.add(next);
    return ends;
  };
}

/** Runs the step for each start separately, and caches the results, because nested groups would multiply the work. */
function fromEach(step: Step): Step {
  const known = new Map<number, ReadonlySet<number>>();
  let knownPath = "";
  return (path, starts) => {
    if (path !== knownPath) known.clear();
    knownPath = path;
    const ends = new Set<number>();
    for (const start of starts) {
      const own = known.get(start) ?? step(path, new Set([start]));
      known.set(start, own);
      for (const end of own) ends.add(end);
    }
    return ends;
  };
}

/** Maps the offset of each opening bracket to that of its closing bracket. */
function closingBrackets(glob: string): ReadonlyMap<number, number> {
  const closing = new Map<number, number>();
  const open: number[] = [];
  for (const { 0: sign, index } of glob.matchAll(/\\.|[{}()]/g)) {
    const last = open.at(-1) ?? -1;
    if (sign === "{" || sign === "(") open.push(index);
    else if (["{}", "()"].includes(glob.charAt(last) + sign)) {
      closing.set(last, index);
      open.pop();
    }
  }
  return closing;
}

/** Splits at the separators outside brackets. */
function split(content: string, separator: string): readonly string[] {
  const closing = closingBrackets(content);
  const parts: string[] = [];
  let start = 0;
  for (let at = 0; at < content.length; at++) {
    if (content[at] === separator) {
      parts.push(content.slice(start, at));
      start = at + 1;
    } else at = content[at] === "\\" ? at + 1 : (closing.get(at) ?? at);
  }
  return [...parts, content.slice(start)];
}
