// sync-unsafe: an ensemble that is exposed to a defect that loses data when a follower syncs.
//
// `derived` in ZooKeeper's target has each workaround, with the defects that it `prevents`, and the one that it `causes`.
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
import { findAssumptions } from "./sync-undecided.ts";

export default declareEnsembleCheck({
  code: "sync-unsafe",
  severity: "information",
  existingFiles: { about: "daemon" },
  title: "ensemble that can lose data",
  why: `Four defects of ZooKeeper can lose data when a follower syncs with the leader, as it does after every restart and election:

  - A leader that once received a snapshot can have a gap in its transaction log. A follower that syncs from that log skips the transactions in the gap. \`snapshotSizeFactor = -1\` prevents this, by sending a snapshot instead.
  - ZOOKEEPER-4785: a follower that crashes during a sync can win the next election, and its followers then discard the writes that it lacks.
  - ZOOKEEPER-4925: a leader can omit the transactions that it received while it synced as a follower.
  - ZOOKEEPER-4846: a znode that gets a new ACL while a follower receives a snapshot can become unreadable. With \`forceSnapshotSync = true\`, which prevents the previous two defects, every rolling restart sends snapshots. With \`snapshotSizeFactor = -1\`, a rolling restart of a busy ensemble does.

No setting prevents all of them, so upgrade. ZooKeeper 3.8.5, 3.9.4 and the later versions of both series have only the first defect, for which mesosc generates \`snapshotSizeFactor = -1\`. A snapshot must then take less than \`initLimit\`.

\`mesosc import\` keeps the values of the running servers. If existing files don't state their version, the notice lists the affected versions; pass \`--as zookeeper=VERSION\` to check yours.`,
  bad: `
ensemble main on m[1..3] { packaging = tarball  version = 3.9.7  snapshotSizeFactor = 0.33 }
                                                                                      ^^^^ disables the workaround`,
  good: ["  snapshotSizeFactor = 0.33", ""],
  *checkEnsemble(ensemble, cluster) {
    if (ensemble.members.length < 2) return;
    const voters = ensemble.members.filter(({ observer }) => !observer);
    const files = existingFilesAt(ensemble);
    // `sync-undecided` explains the risks, even if a comment or mesosc.json accepts it.
    if (files === undefined && findAssumptions(ensemble).length > 0) return;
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

/** A defect that would lose data if this voter were the leader. */
interface Exposure {
  readonly defect: SyncDefect;
  readonly voter: Member;
  /** The workaround. */
  readonly option: string;
  readonly value: string;
  /**
   * The workaround is `missing`, and safe to add; or `unavailable` in the voter's version; or `harmful`, because it would cause
   * another defect; or it is in effect, and the `cause` of this one.
   */
  readonly workaround: "missing" | "unavailable" | "harmful" | "cause";
}

function findExposures(ensemble: Ensemble, voters: readonly Member[], versions: readonly Version[]): Exposure[] {
  const isVersionKnown = existingFilesAt(ensemble)?.shows("version") !== false;
  /** The voters, if the version of any server has the defect. Without a known version, they get the newest that has it. */
  const votersWith = (defect: SyncDefect): readonly Member[] => {
    const affected = versions.findLast((version) => hasDefect(version, defect));
    if (affected === undefined) return [];
    return isVersionKnown ? voters : voters.map((each) => withRelease(each, affected));
  };
  const exposures: Exposure[] = [];
  for (const [option, derivation] of Object.entries(ensemble.target.derived)) {
    if (typeof derivation !== "object" || !("value" in derivation)) continue;
    const { prevents = [], causes } = derivation;
    const value = String(derivation.value);
    const harmed = causes === undefined ? [] : votersWith(causes);

    // These defects require a change of the leader, and so a second voter.
    for (const defect of voters.length < 2 ? [] : prevents) {
      for (const voter of votersWith(defect)) {
        if (optionOf(voter, option) === undefined)
          exposures.push({ defect, voter, option, value, workaround: "unavailable" });
        else if (listOf(defect.unless).every((condition) => meets(voter, condition) === false))
          exposures.push({ defect, voter, option, value, workaround: harmed.length > 0 ? "harmful" : "missing" });
      }
    }

    const conditions = prevents.flatMap(({ unless }) => listOf(unless)).filter((each) => each.option === option);
    for (const voter of harmed) {
      if (
        causes !== undefined &&
        optionOf(voter, option) !== undefined &&
        conditions.some((condition) => meets(voter, condition) === true)
      )
        exposures.push({ defect: causes, voter, option, value, workaround: "cause" });
    }
  }
  return exposures;
}

function requiresUpgrade({ workaround }: Exposure): boolean {
  return workaround !== "missing";
}

function isDamage({ workaround }: Exposure): boolean {
  return workaround === "cause";
}

/** The cluster file that is imported from existing files also gets mesosc's defaults, which those files may lack. */
function asInFiles(member: Member, files: ExistingFiles): Member {
  const settings = [...member.settings].filter(([name, setting]) => isWritten(setting) || files.allHave(name));
  return { ...member, settings: new Map(settings) };
}

function defectsOf(exposures: readonly Exposure[]): readonly SyncDefect[] {
  return firstOfEach(
    exposures.map(({ defect }) => defect),
    ({ name }) => name,
  );
}

function describeExposures(ensemble: Ensemble, exposures: readonly Exposure[], versions: readonly Version[]): string {
  const { title } = ensemble.target;
  const subject = versions.length === 1 ? `${title} ${versions.join()}` : `some ${title} versions`;
  const causesOf = (some: readonly Exposure[]): string => formatList(defectsOf(some).map(({ name }) => name));
  // The help says where existing files take the settings, such as in `ZOO_CFG_EXTRA`.
  const equals = existingFilesAt(ensemble) === undefined ? " = " : "=";
  const spelled = ({ option, value }: Exposure): string => `\`${option}${equals}${value}\``;

  const losses = exposures.filter((each) => !isDamage(each));
  const loss = `lose acknowledged writes because of ${causesOf(losses)}`;
  if (!exposures.some(requiresUpgrade))
    return `without ${formatList([...new Set(losses.map(spelled))])}, ${subject} can ${loss}`;
  // Of two workarounds that send snapshots, the later one sends more.
  const cause = exposures.findLast(isDamage);
  if (cause === undefined) return `${subject} can ${loss}`;
  const damage = `make a znode unreadable if it gets a new ACL while a follower syncs, as in a rolling restart (${cause.defect.name})`;
  return losses.length === 0
    ? `with ${spelled(cause)}, ${subject} can ${damage}`
    : `${subject} can ${loss}, and ${damage}`;
}

/** Such as `affected versions: ZOOKEEPER-4785 in 3.9.0 to 3.9.1; ZOOKEEPER-4925 in 3.9.3`. */
function listAffected({ target }: Ensemble, exposures: readonly Exposure[], versions: readonly Version[]): string {
  const lists = defectsOf(exposures).map((defect) => {
    const affected = versionIntervals(target.releases, (each) => versions.includes(each) && hasDefect(each, defect));
    return `${defect.name} ${inVersions(affected, target.releases)}`;
  });
  return `affected versions: ${lists.join("; ")}`;
}

const noSafeSetting = "no setting makes this version safe";

function inClusterFile(cluster: Cluster, ensemble: Ensemble, exposures: readonly Exposure[], found: Finding): Finding {
  const overrides = firstOfEach(
    exposures
      .flatMap(({ voter, option }) => voter.unsetOptions.get(option) ?? voter.settings.get(option) ?? [])
      .filter(({ keySpan }) => keySpan !== undefined),
    ({ valueSpan }) => valueSpan,
  );
  const removals = [...new Set(overrides.map(({ option }) => option.name))].map((name) => removal(ensemble, name));
  const outdated = exposures.find(requiresUpgrade)?.voter;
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
  const help = together([advise`upgrade to ${upgrade}`, ...removals], ", and ");
  const version = outdated.versionOrigin.kind === "written" ? outdated.versionOrigin.span : found.span;
  if (!exposures.some(({ workaround }) => workaround === "unavailable"))
    return { ...found, span: overrides.at(-1)?.valueSpan ?? version, label: noSafeSetting, help };
  const brief = { subject: `${ensemble.target.title} ${outdated.release}`, remark: "can lose acknowledged writes" };
  return { ...found, span: version, rank: "version", brief, label: noSafeSetting, help };
}

function inExistingFiles(files: ExistingFiles, first: Member, exposures: readonly Exposure[], found: Finding): Finding {
  const outdated = exposures.find(requiresUpgrade);
  if (outdated === undefined) {
    const missing = firstOfEach(exposures, ({ option }) => option);
    const help = together(
      missing.map(({ option, value }) =>
        describedAs(files.instruction(option, value), [assignment(first.role, option, value)]),
      ),
    );
    const options = missing.map(({ option }) => option);
    return unlessSetByJvm(first, { ...found, help }, options);
  }

  const newest = newestVersion(first);
  const isFixedIn = (version: Version): boolean =>
    exposures.every(({ defect }) => !hasDefect(version, defect) || hasDefect(newest, defect));
  const upgrade = upgradeOfExisting(files, outdated.voter, newest, isFixedIn);
  // The order matters, because the workaround is only safe after the upgrade. So this is no advice that an editor could apply.
  const remaining = exposures.find(({ defect }) => hasDefect(newest, defect));
  const help =
    remaining === undefined
      ? upgrade
      : `${upgrade}, and only then ${files.instruction(remaining.option, remaining.value)}`;
  return { ...found, label: found.label ?? noSafeSetting, help };
}

function newestVersion({ role: { target }, version }: Member): Version {
  return currentVersion(target) ?? version;
}
