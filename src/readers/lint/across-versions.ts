// Decides which findings of the ordinary checks hold if the files don't state the versions or the operating system.
//
// The ordinary checks are those for cluster files. An assumption is one choice of the versions and the operating system, and a
// `Relocated` is a finding that has been moved to the user's own files.
import { compareVersions, type Version } from "../../compiler/catalog/version.ts";
import { memoizeText } from "../../support/memoize.ts";
import type { Assumption, Assumptions } from "./assumptions.ts";
import { judgeVersions, possibleVersionsOf } from "./failing-versions.ts";
import type { Relocated } from "./relocate.ts";
import { decideSeverity } from "./severity.ts";

/** The findings under one assumption. Undefined if its versions can't be installed together, and so aren't plausible. */
export type CheckUnder = (assumption: Assumption) => readonly Relocated[] | undefined;

/**
 * The facts about a daemon are ranges of versions, so the newest and the oldest plausible assumption stand for those between
 * them. A finding has to hold under both. An error that doesn't gets a reservation, and names the versions that fail.
 */
export function acrossVersions(
  underNewest: readonly Relocated[],
  assumptions: Assumptions,
  checkUnder: CheckUnder,
): readonly Relocated[] {
  // The newest assumption comes first, and the oldest second. The rest replace the oldest if its versions don't fit together.
  const [newest, ...others] = assumptions.all;
  if (newest === undefined) return [];
  const underOldest = firstResult(others, checkUnder) ?? underNewest;
  const confirmed = new Set(underOldest.map(keyOf));
  // If the oldest version rejects a value, its error hides the warnings at that place. Such an error confirms them too.
  const rejected = new Set(underOldest.filter(isError).map(placeOf));
  const holds = (each: Relocated): boolean =>
    confirmed.has(keyOf(each)) || (each.severity === "warning" && rejected.has(placeOf(each)));
  const lesser = underNewest.filter((each) => !isError(each) && holds(each));

  // Old versions of Mesos reject so much that only ZooKeeper's are worth a notice.
  const oldErrors = underOldest.filter((each) => isError(each) && each.subject.daemon.target.role === "ensemble");
  const inNewest = new Set(underNewest.map(keyOf));
  const errors = [...underNewest.filter(isError), ...oldErrors.filter((each) => !inNewest.has(keyOf(each)))];

  const identify = (finding: Relocated): string => `${finding.severity} ${keyOf(finding)}`;
  // The findings if one program has a different version, as in "zookeeper 3.5.9", and everything else is the newest.
  const foundUnder = memoizeText((programAndVersion) => {
    const [program = "", version = ""] = programAndVersion.split(" ");
    const isNewest = newest.versions.get(program) === version;
    const versions = new Map([...newest.versions, [program, version]]);
    return new Set(((isNewest ? undefined : checkUnder({ ...newest, versions })) ?? underNewest).map(identify));
  });
  const oldKeys = new Set(underOldest.map(identify));
  const certain = new Set([...underNewest.map(identify).filter((key) => oldKeys.has(key)), ...lesser.map(identify)]);
  return [...errors, ...lesser].flatMap((found) => {
    const { daemon } = found.subject;
    const isCertain = certain.has(identify(found));
    const { likely, possible } = possibleVersionsOf(daemon, assumptions);
    // If the files only suggest a version, as the tag `dev` does, more versions are possible than the assumptions cover.
    const isVersionGuessed = possible.length > likely.length;
    if (found.severity === "information" || (isCertain && !isVersionGuessed)) return found;
    const fails = asRange(possible, (version) =>
      foundUnder(`${daemon.target.program} ${version}`).has(identify(found)),
    );
    const failure = judgeVersions(daemon, assumptions, (_traits, version) => fails(version));
    // Either no likely version fails, or every possible one does, so the message can't name versions. An error that holds under
    // only one assumption is then due to the operating system or to another daemon's version, and is dropped.
    if (failure?.reservation === undefined) return isCertain ? found : [];
    // `who` is a phrase such as "ZooKeeper 3.5.0 or later".
    const message = `${found.message}; this affects ${failure.who}`;
    return { ...found, severity: decideSeverity(found.severity, failure.reservation), message };
  });
}

function firstResult(assumptions: readonly Assumption[], checkUnder: CheckUnder): readonly Relocated[] | undefined {
  for (const assumption of assumptions) {
    const found = checkUnder(assumption);
    if (found !== undefined) return found;
  }
  return undefined;
}

function isError({ severity }: Relocated): boolean {
  return severity === "error";
}

function keyOf(finding: Relocated): string {
  return `${finding.code.code} ${placeOf(finding)}`;
}

function placeOf({ span }: Relocated): string {
  return `${span.source.uri} ${span.start}`;
}

/** Each test is a whole analysis, so this assumes that the result changes at most once, and finds that version by bisection. */
function asRange(versions: readonly Version[], test: (version: Version) => boolean): (version: Version) => boolean {
  const testAt = (index: number): boolean => test(versions[index] ?? "");
  let [low, high] = [0, versions.length - 1];
  const [early, late] = [testAt(low), testAt(high)];
  while (early !== late && high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (testAt(middle) === early) low = middle;
    else high = middle;
  }
  const firstLate = versions[high];
  return (version) => (firstLate !== undefined && compareVersions(version, firstLate) < 0 ? early : late);
}
