// sync-unsafe: an ensemble that lacks the workaround for a defect that loses writes when a follower syncs.
//
// `derived` in ZooKeeper's target has each workaround, with the defects that it `prevents`.
import { inVersions, versionIntervals } from "../../catalog/availability.ts";
import { listOf } from "../../catalog/condition.ts";
import type { Version } from "../../catalog/version.ts";
import { advise, assignment, describedAs, removal, together } from "../../diagnostics/advice.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Cluster, Ensemble, Member } from "../../model/cluster.ts";
import { meets } from "../../model/conditions.ts";
import { optionOf, withRelease } from "../../model/member-settings.ts";
import { isWritten } from "../../model/spans.ts";
import { hasDefect } from "../../targets/defaults.ts";
import type { SyncDefect } from "../../targets/target.ts";
import type { ExistingFiles } from "../../text/existing-files.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { declareEnsembleCheck, type Finding } from "../check.ts";
import { removeSetting } from "../fixes.ts";
import { versionAdvice } from "../member-advice.ts";
import { unlessSetByJvm } from "../unseen-jvm-flags.ts";
import { currentVersion, upgradeOfExisting } from "../versions/lifecycle.ts";

export default declareEnsembleCheck({
  code: "sync-unsafe",
  severity: "information",
  existingFiles: { about: "daemon" },
  title: "ensemble that can lose acknowledged writes",
  why: `Three defects of ZooKeeper can lose acknowledged writes when a follower syncs with the leader, as it does after every restart and election:

  - A leader that once received a snapshot can have a gap in its transaction log. A follower that syncs from that log skips the transactions in the gap. \`snapshotSizeFactor = -1\` prevents this.
  - ZOOKEEPER-4785: a follower that crashes during a sync can win the next election, and its followers then discard the writes that it lacks. \`forceSnapshotSync = true\` prevents this.
  - ZOOKEEPER-4925: a leader can omit the transactions that it received while it synced as a follower. \`forceSnapshotSync = true\` prevents this too.

mesosc generates these settings for the versions that require them, but \`mesosc import\` keeps the values of the running servers. With the settings, followers receive a snapshot more often, which must take less than \`initLimit\`.

\`snapshotSizeFactor\` requires ZooKeeper 3.5.4, and \`forceSnapshotSync\` 3.5.5, so older versions can only be upgraded. If existing files don't state their version, the notice lists the affected versions; pass \`--as zookeeper=VERSION\` to check yours.`,
  bad: `
ensemble main on m[1..3] { forceSnapshotSync = false }
                                               ^^^^^ disables the workaround`,
  good: "ensemble main on m[1..3]",
  *checkEnsemble(ensemble, cluster) {
    // With a single voter, the leader never changes.
    const voters = ensemble.members.filter(({ observer }) => !observer);
    if (voters.length < 2) return;
    const files = existingFilesAt(ensemble);
    const versions = files?.possibleVersions() ?? [...new Set(ensemble.members.map(({ version }) => version))];
    const configured = files === undefined ? voters : voters.map((each) => asInFiles(each, files));
    const exposures = findExposures(ensemble, configured, versions);
    const [first] = exposures;
    if (first === undefined) return;
    const message = describeExposures(ensemble, exposures, versions);
    const label = versions.length === 1 ? undefined : listAffected(ensemble, exposures, versions);
    const found: Finding = { span: ensemble.span, message, label };
    yield files === undefined
      ? inClusterFile(cluster, ensemble, exposures, found)
      : inExistingFiles(files, first.voter, exposures, found);
  },
});

/** A defect that would lose writes if this voter were the leader. */
interface Exposure {
  readonly defect: SyncDefect;
  readonly voter: Member;
  /** The workaround. */
  readonly option: string;
  readonly value: string;
  /** False if the voter's version lacks the option. */
  readonly isAvailable: boolean;
}

function findExposures(ensemble: Ensemble, voters: readonly Member[], versions: readonly Version[]): Exposure[] {
  const isVersionKnown = existingFilesAt(ensemble)?.shows("version") !== false;
  const exposures: Exposure[] = [];
  for (const [option, derivation] of Object.entries(ensemble.target.derived)) {
    if (typeof derivation !== "object" || !("value" in derivation)) continue;
    for (const defect of derivation.prevents ?? []) {
      const affected = versions.findLast((version) => hasDefect(version, defect));
      if (affected === undefined) continue;
      for (const each of voters) {
        const voter = isVersionKnown ? each : withRelease(each, affected);
        const isAvailable = optionOf(voter, option) !== undefined;
        if (!isAvailable || listOf(defect.unless).every((condition) => meets(voter, condition) === false))
          exposures.push({ defect, voter, option, value: String(derivation.value), isAvailable });
      }
    }
  }
  return exposures;
}

/** The cluster file that is imported from existing files also gets mesosc's defaults, which those files may lack. */
function asInFiles(member: Member, files: ExistingFiles): Member {
  const settings = [...member.settings].filter(([name, setting]) => isWritten(setting) || files.allHave(name));
  return { ...member, settings: new Map(settings) };
}

function defectsOf(exposures: readonly Exposure[]): readonly SyncDefect[] {
  return [...new Set(exposures.map(({ defect }) => defect))];
}

function describeExposures(ensemble: Ensemble, exposures: readonly Exposure[], versions: readonly Version[]): string {
  const { title } = ensemble.target;
  const subject = versions.length === 1 ? `${title} ${versions.join()}` : `some ${title} versions`;
  const causes = formatList(defectsOf(exposures).map(({ name }) => name));
  const problem = `${subject} can lose acknowledged writes because of ${causes}`;
  if (!exposures.every(({ isAvailable }) => isAvailable)) return problem;
  // The help says where existing files take the settings, such as in `ZOO_CFG_EXTRA`.
  const equals = existingFilesAt(ensemble) === undefined ? " = " : "=";
  const workarounds = new Set(exposures.map(({ option, value }) => `\`${option}${equals}${value}\``));
  return `without ${formatList([...workarounds])}, ${problem}`;
}

/** Such as `affected versions: ZOOKEEPER-4785 in 3.9.0 to 3.9.1; ZOOKEEPER-4925 in 3.9.3`. */
function listAffected({ target }: Ensemble, exposures: readonly Exposure[], versions: readonly Version[]): string {
  const lists = defectsOf(exposures).map((defect) => {
    const affected = versionIntervals(target.releases, (each) => versions.includes(each) && hasDefect(each, defect));
    return `${defect.name} ${inVersions(affected, target.releases)}`;
  });
  return `affected versions: ${lists.join("; ")}`;
}

const noWorkaround = "this version has no setting that prevents it";

function inClusterFile(cluster: Cluster, ensemble: Ensemble, exposures: readonly Exposure[], found: Finding): Finding {
  const overrides = firstOfEach(
    exposures.flatMap(({ voter, option }) => voter.unsetOptions.get(option) ?? voter.settings.get(option) ?? []),
    ({ valueSpan }) => valueSpan,
  );
  const removals = [...new Set(overrides.map(({ option }) => option.name))].map((name) => removal(ensemble, name));
  const outdated = exposures.find(({ isAvailable }) => !isAvailable)?.voter;
  if (outdated === undefined) {
    const edits = overrides.flatMap((setting) => removeSetting(setting)?.edits ?? []);
    return {
      ...found,
      span: overrides[0]?.valueSpan ?? found.span,
      label: "disables the workaround",
      help: advise`${together(removals)} to use mesosc's default`,
      fix: edits.length === 0 ? undefined : { title: "Use mesosc's default", edits },
    };
  }
  const upgrade = versionAdvice(cluster, [outdated, ...ensemble.members], newestVersion(outdated));
  return {
    ...found,
    span: outdated.versionOrigin.kind === "written" ? outdated.versionOrigin.span : found.span,
    rank: "version",
    brief: { subject: `${ensemble.target.title} ${outdated.release}`, remark: "can lose acknowledged writes" },
    label: noWorkaround,
    help: together([advise`upgrade to ${upgrade}`, ...removals]),
  };
}

function inExistingFiles(files: ExistingFiles, first: Member, exposures: readonly Exposure[], found: Finding): Finding {
  const { role } = first;
  const outdated = exposures.find(({ isAvailable }) => !isAvailable);
  if (outdated !== undefined) {
    const hasOption = (version: Version): boolean =>
      optionOf(withRelease(first, version), outdated.option) !== undefined;
    const help = upgradeOfExisting(files, outdated.voter, newestVersion(first), hasOption);
    return { ...found, label: found.label ?? noWorkaround, help };
  }
  const missing = firstOfEach(exposures, ({ option }) => option);
  const help = together(
    missing.map(({ option, value }) =>
      describedAs(files.instruction(option, value), [assignment(role, option, value)]),
    ),
  );
  const options = missing.map(({ option }) => option);
  return unlessSetByJvm(first, { ...found, help }, options);
}

function newestVersion({ role: { target }, version }: Member): Version {
  return currentVersion(target) ?? version;
}
