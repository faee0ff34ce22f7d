// Decides which findings of the compiler's checks hold if the files don't state the versions or the operating system.
import { compareVersions, type Version } from "../../compiler/catalog/version.ts";
import { memoizeText } from "../../support/memoize.ts";
import type { VersionCombination, VersionMatrix } from "./version-matrix.ts";
import { findFailingVersions, possibleVersionsOf } from "./failing-versions.ts";
import type { SourceMappedFinding } from "./relocate.ts";
import { decideSeverity } from "./severity.ts";

/** The findings under one combination. Undefined if its versions can't be installed together, and so aren't plausible. */
export type CheckCombination = (combination: VersionCombination) => readonly SourceMappedFinding[] | undefined;

/**
 * The facts about a daemon are ranges of versions, so the newest and the oldest plausible combination stand for those between
 * them. A finding has to hold under both. An error that doesn't gets a severity cap, and names the versions that fail.
 */
export function keepAcrossVersions(
  underNewest: readonly SourceMappedFinding[],
  versionMatrix: VersionMatrix,
  checkUnder: CheckCombination,
): readonly SourceMappedFinding[] {
  // The newest combination comes first, and the oldest second. The rest replace the oldest if its versions don't fit together.
  const [newest, ...others] = versionMatrix.all;
  if (newest === undefined) return [];
  const underOldest = firstResult(others, checkUnder) ?? underNewest;
  const keysInOldest = new Set(underOldest.map(keyOf));
  // If the oldest version rejects a value, its error hides the warnings at that place. Such an error confirms them too.
  const errorPlacesInOldest = new Set(underOldest.filter(isError).map(placeOf));
  // If the newest version lacks an option and the oldest lacks another, no version accepts the file.
  const isTooNewForOldest = underOldest.some(({ code }) => code.code === "option-too-new");
  const isConfirmed = (each: SourceMappedFinding): boolean =>
    errorPlacesInOldest.has(placeOf(each)) || (isTooNewForOldest && each.code.code === "option-removed");
  const holdsInOldest = (each: SourceMappedFinding): boolean =>
    keysInOldest.has(keyOf(each)) || (each.severity === "warning" && isConfirmed(each));
  const nonErrorsInBoth = underNewest.filter((each) => !isError(each) && holdsInOldest(each));

  // Old versions of Mesos reject so much that only ZooKeeper's are worth a notice.
  const oldErrors = underOldest.filter((each) => isError(each) && each.checkedDaemon.daemon.target.role === "ensemble");
  const keysInNewest = new Set(underNewest.map(keyOf));
  const errors = [...underNewest.filter(isError), ...oldErrors.filter((each) => !keysInNewest.has(keyOf(each)))];

  const identify = (finding: SourceMappedFinding): string => `${finding.severity} ${keyOf(finding)}`;
  // The findings if one program has a different version, as in "zookeeper 3.5.9", and everything else is the newest.
  const identitiesUnder = memoizeText((programAndVersion) => {
    const [program = "", version = ""] = programAndVersion.split(" ");
    const isNewest = newest.versions.get(program) === version;
    const versions = new Map([...newest.versions, [program, version]]);
    return new Set(((isNewest ? undefined : checkUnder({ ...newest, versions })) ?? underNewest).map(identify));
  });
  const identitiesInOldest = new Set(underOldest.map(identify));
  const identitiesInBoth = new Set([
    ...underNewest.map(identify).filter((key) => identitiesInOldest.has(key)),
    ...nonErrorsInBoth.map(identify),
  ]);
  return [...errors, ...nonErrorsInBoth].flatMap((finding) => {
    const { daemon } = finding.checkedDaemon;
    const holdsInBoth = identitiesInBoth.has(identify(finding));
    const { likely, possible } = possibleVersionsOf(daemon, versionMatrix);
    // If the files only suggest a version, as the tag `dev` does, more versions are possible than the combinations cover.
    const isVersionAssumed = possible.length > likely.length;
    if (finding.severity === "information" || (holdsInBoth && !isVersionAssumed)) return finding;
    const fails = bisectVersions(possible, (version) =>
      identitiesUnder(`${daemon.target.program} ${version}`).has(identify(finding)),
    );
    const failure = findFailingVersions(daemon, versionMatrix, (_traits, version) => fails(version));
    // Either no likely version fails, or every possible one does, so the message can't name versions. An error that holds under
    // only one combination is then due to the operating system or to another daemon's version, and is dropped.
    if (failure?.severityCap === undefined) return holdsInBoth ? finding : [];
    const message = `${finding.message}; this affects ${failure.failingVersions}`;
    return { ...finding, severity: decideSeverity(finding.severity, failure.severityCap), message };
  });
}

function firstResult(
  combinations: readonly VersionCombination[],
  checkUnder: CheckCombination,
): readonly SourceMappedFinding[] | undefined {
  for (const combination of combinations) {
    const findings = checkUnder(combination);
    if (findings !== undefined) return findings;
  }
  return undefined;
}

function isError({ severity }: SourceMappedFinding): boolean {
  return severity === "error";
}

function keyOf(finding: SourceMappedFinding): string {
  return `${finding.code.code} ${placeOf(finding)}`;
}

function placeOf({ span }: SourceMappedFinding): string {
  return `${span.source.uri} ${span.start}`;
}

/** Each test is a whole analysis, so this assumes that the result changes at most once, and finds that version by bisection. */
function bisectVersions(
  versions: readonly Version[],
  test: (version: Version) => boolean,
): (version: Version) => boolean {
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
