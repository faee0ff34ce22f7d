// The limits of the globs in `include` and in `exclude` of mesosc.json.
import { maxAlternatives, maxWildcards } from "./limits.ts";

/** The length of the longest path on Linux. */
const maxLength = 4096;

/**
 * The limit that a glob exceeds. Each wildcard multiplies the search time, and braces multiply the number of searches.
 */
export function exceededGlobLimit(glob: string): string | undefined {
  if (glob.length > maxLength) return `${maxLength.toLocaleString("en-US")} characters`;
  if ((glob.match(/\*+|[{(]/g) ?? []).length > maxWildcards) return `${maxWildcards} stars and groups`;
  let alternatives = 1;
  for (const [, content = ""] of glob.matchAll(/\{([^{}]*)\}/g)) {
    const range = /^(-?\d+)\.\.(-?\d+)/.exec(content);
    alternatives *= range === null ? content.split(",").length : Math.abs(Number(range[2]) - Number(range[1])) + 1;
  }
  return alternatives > maxAlternatives ? `${maxAlternatives.toLocaleString("en-US")} alternatives` : undefined;
}
