// sync-undecided: an ensemble whose version is safe with neither value of `forceSnapshotSync`, and that doesn't choose one.
//
// The linker still derives the value, so that the commands for an outage work with the files that may already be deployed.
import { advise, assignment, either } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Member, Role } from "../../model/cluster.ts";
import { isWritten } from "../../model/spans.ts";
import { hasDefect, isNeededIn } from "../../targets/defaults.ts";
import type { SyncDefect } from "../../targets/target.ts";
import { dataVersion } from "../../catalog/newer-version.ts";
import type { Version } from "../../catalog/version.ts";
import type { Span } from "../../text/source.ts";
import { declareEnsembleCheck } from "../check.ts";
import { versionAdvice } from "../member-advice.ts";
import { currentVersion } from "../versions/lifecycle.ts";

export default declareEnsembleCheck({
  code: "sync-undecided",
  severity: "error",
  isAssumption: true,
  // Existing files have ZooKeeper's own default. `sync-unsafe` reports its risk.
  existingFiles: false,
  title: "ZooKeeper version without a safe default",
  why: `ZooKeeper 3.5.5 to 3.8.4, 3.9.0, 3.9.1 and 3.9.3 can lose data with either value of \`forceSnapshotSync\`. Debian 12, Debian 13 and Ubuntu 24.04 package such versions.

  - With \`true\`, a follower receives a snapshot after every restart and election. A znode that gets a new ACL meanwhile can become unreadable (ZOOKEEPER-4846), and the damage spreads to all servers if that follower is elected.
  - With \`false\`, a leader can discard or omit acknowledged writes after a follower has synced (ZOOKEEPER-4785 and ZOOKEEPER-4925).

So an ensemble of several servers has no default there. For a new cluster, use a current version with \`packaging = tarball\`, which requires no such setting.

If mesosc has deployed the cluster without the setting, \`forceSnapshotSync = true\` changes no file on its hosts. An \`allow\` comment for this error generates that value too. Plan the upgrade as a change of its own. For any other running cluster, \`mesosc import\` writes the value that is in use. The commands that you may need in an outage, such as \`status\`, \`restart\` and \`restore\`, work in spite of this error.`,
  bad: `
cluster c { os = debian12  firewall = none }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3]
^^^^^^^^^^^^^ no safe default for \`forceSnapshotSync\``,
  good: ["on z[1..3]", "on z[1..3] { packaging = tarball  version = 3.9.7 }"],
  complete: true,
  *checkEnsemble(ensemble, cluster) {
    const { members, target } = ensemble;
    for (const { option, value, prevents, causes } of findAssumptions(ensemble)) {
      const affected = members.filter(({ version }) => isNeededIn([version], target, option));
      const [first] = affected;
      if (first === undefined) continue;
      const isOneVersion = affected.every(({ release }) => release === first.release);
      const subject = isOneVersion ? `${target.title} ${first.release}` : `these ${target.title} versions`;
      const prevented = prevents.filter((defect) => affected.some(({ version }) => hasDefect(version, defect)));
      const damage = `with \`${option} = ${value}\`, a rolling restart of ${subject} can make znodes with a new ACL unreadable (${causes.name})`;
      const fixed = versionAdvice(cluster, [first, ...members], currentVersion(target) ?? first.version);
      yield {
        span: ensemble.span,
        message: `${damage}. Without it, a change of leader can lose acknowledged writes (${formatList(prevented.map(({ name }) => name))})`,
        label: `no safe default for \`${option}\``,
        // Only the user knows whether the cluster is deployed, so there is no `fix`. Editors offer the alternatives of the help.
        help: advise`use ${fixed}`,
        helpIfDeployed: either(
          [
            advise`for a new cluster, use ${fixed}`,
            advise`to keep a cluster that mesosc has deployed as it is, set ${assignment(ensemble, option, value)}, which changes no file`,
          ],
          ";\n",
        ),
        followsFrom: fixedButIgnoredVersion(affected, option) ?? packagingWithoutVersion(first),
      };
    }
  },
});

/** A workaround that the linker has derived, although the cluster file has to choose. */
interface Assumption {
  readonly option: string;
  readonly value: string;
  readonly prevents: readonly SyncDefect[];
  readonly causes: SyncDefect;
}

export function findAssumptions({ members, target }: Role): readonly Assumption[] {
  // A standalone server never syncs.
  if (members.length < 2) return [];
  return Object.entries(target.derived).flatMap(([option, derivation]) => {
    if (typeof derivation !== "object" || !("value" in derivation)) return [];
    const { isAssumed, value, prevents = [], causes } = derivation;
    if (isAssumed !== true || causes === undefined) return [];
    const isDerived = members.some(({ settings }) => settings.has(option) && !isWritten(settings.get(option)));
    return isDerived ? [{ option, value: String(value), prevents, causes }] : [];
  });
}

export function lacksSafeDefault({ target }: Role, version: Version): boolean {
  return Object.entries(target.derived).some(
    ([option, derivation]) =>
      typeof derivation === "object" && "isAssumed" in derivation && isNeededIn([version], target, option),
  );
}

/** The place where the cluster file asks for a fixed version, if only the operating system's package has the defects. */
function fixedButIgnoredVersion(affected: readonly Member[], option: string): Span | undefined {
  const asksForFixed = ({ ignoredVersion, role: { target } }: Member): boolean =>
    ignoredVersion !== undefined && !isNeededIn([dataVersion(target, ignoredVersion.release)], target, option);
  return affected.every(asksForFixed) ? affected[0]?.ignoredVersion?.span : undefined;
}

/** `version-unpinned` is reported at `packaging = tarball`, whose version is only assumed. */
function packagingWithoutVersion({ versionOrigin, packagingOrigin }: Member): Span | undefined {
  return versionOrigin.kind === "default" && packagingOrigin.kind === "written" ? packagingOrigin.span : undefined;
}
