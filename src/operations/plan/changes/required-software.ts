// Finds the software that must be installed on a host before a change: Java, and the dependencies of a new version.
//
// `member.release` is the version to install. `member.version` is the one to look up in the target data, which only differs if
// the release is newer than that data. `dataVersion` converts a deployed release in the same way.
import { compareVersions, inVersionRange } from "../../../compiler/catalog/version.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { recommendedVersion, type RecommendedVersion } from "../../../compiler/model/recommended-version.ts";
import type { Member } from "../../../compiler/model/cluster.ts";
import { applies } from "../../../compiler/model/conditions.ts";
import {
  formatJavaRange,
  isInJavaRange,
  javaRuntimeOf,
  supportedJava,
} from "../../../compiler/model/java/java-runtime.ts";
import { namedPackages } from "../../../compiler/model/software.ts";
import { layoutOf } from "../../../compiler/model/layout-of.ts";
import type { PrerequisiteFacts, JavaFacts } from "../../../compiler/targets/target.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { PlannedChange } from "./planned-change.ts";
import type { ManualAction } from "../steps/step.ts";
import { dataVersion } from "../../../compiler/catalog/newer-version.ts";

interface MissingDependency {
  readonly need: PrerequisiteFacts;
  readonly service: string;
  readonly member: Member;
}

/**
 * For an upgrade of Marathon from 1.6.590 to 1.7.189 on z2: "install libmesos 1.5.0 or newer on z2 first". The target's fact for
 * that is `{ since: 1.7.37, program: libmesos, release: 1.5.0, comesWith: mesos }`, where `since` is Marathon's version.
 *
 * `all` are the members of the cluster after the change.
 */
export function requiredDependencies(
  changes: readonly PlannedChange[],
  memberOf: (change: PlannedChange) => Member | undefined,
  all: readonly Member[],
): readonly ManualAction[] {
  const missing: MissingDependency[] = [];
  for (const change of changes) {
    const member = memberOf(change);
    if (member === undefined) continue;
    for (const need of newNeeds(change, member))
      if (!isInstalled(need, member, all)) missing.push({ need, service: change.service.name, member });
  }
  const byRequirement = groupBy(missing, ({ need, service }) => `${service} ${need.program} ${need.release}`);
  return [...byRequirement.values()].map((some) => {
    const [{ need, service }] = some;
    const members = some.map(({ member }) => member);
    const nodes = joinNames(members.map(({ node }) => node.name));
    const { version, remark } = oldestFor(need, members, all);
    return { service, text: `install ${need.program} ${version} or newer${remark} on ${nodes} first` };
  });
}

/** A dependency that ships with other software in the cluster is installed from that software's package. */
function oldestFor(need: PrerequisiteFacts, members: readonly Member[], all: readonly Member[]): RecommendedVersion {
  const provider = all.find(({ role }) => role.target.program === need.comesWith);
  const required = { version: need.release, remark: "" };
  if (provider === undefined) return required;
  const sufficient = provider.role.target.releases.filter((each) => compareVersions(need.release, each) <= 0);
  // Prefers a version that is packaged for these nodes. If none is, `remark` is like " (no package for Debian 12)".
  const onAffectedNodes = members.map(({ node }) => ({ ...provider, node }));
  return recommendedVersion(onAffectedNodes, sufficient) ?? required;
}

function newNeeds({ previous, target }: PlannedChange, member: Member): readonly PrerequisiteFacts[] {
  const before = previous?.release;
  if (before === undefined || compareVersions(before, member.release) >= 0) return [];
  return (target.rollout.needs ?? []).filter((need) => applies(need, member) && !inVersionRange(need, before));
}

/** Whether the member's `software` section mentions the package. Preflight verifies the result. */
function isInSoftware(name: RegExp, member: Member): boolean {
  return name.test([...namedPackages(member), String(member.software?.command ?? "")].join(" "));
}

/** Whether the member's image, its `software`, or the package of another service on the node provides the dependency. */
function isInstalled({ comesWith, release }: PrerequisiteFacts, member: Member, all: readonly Member[]): boolean {
  if (layoutOf(member)?.isImage === true || (comesWith === "mesos" && isInSoftware(/mesos(?!phere)/, member)))
    return true;
  return all.some(
    ({ node, role, version: own }) =>
      node === member.node && role.target.program === comesWith && compareVersions(release, own) <= 0,
  );
}

/** For a new `jvm { home = "/opt/jdk11" }` in an ensemble: "install Java 8 or newer in /opt/jdk11 on z[1..3] first". */
export function requiredJava(
  changes: readonly PlannedChange[],
  memberOf: (change: PlannedChange) => Member | undefined,
): readonly ManualAction[] {
  const needs = changes.flatMap((change) => {
    const member = memberOf(change);
    const java = member && javaToInstall(change, member);
    return member === undefined || java === undefined ? [] : { service: change.service.name, java, member };
  });
  return [...groupBy(needs, ({ service, java }) => `${service} ${java}`).values()].map((group) => {
    const [{ service, java }] = group;
    return { service, text: `install ${java} on ${joinNames(group.map(({ member }) => member.node.name))} first` };
  });
}

/** `Java 8 in /opt/jdk8`; undefined if the change requires nothing new of the host's Java. */
function javaToInstall({ kind, previous, target, changes }: PlannedChange, member: Member): string | undefined {
  const supported = supportedJava(target, member.version);
  if (kind === "removed" || supported === undefined || layoutOf(member)?.isImage === true) return undefined;
  if (isInSoftware(/java|jdk|jre/i, member)) return undefined;
  const range = formatJavaRange(supported);
  const home = member.jvm.get("home")?.text;
  const hasNewHome = previous === undefined || changes.some(({ name }) => name === "JAVA_HOME");
  if (home !== undefined && hasNewHome) return `${range} in ${home}`;

  if (previous === undefined) {
    // The declared Java version, or else that of `JAVA_HOME` or the operating system. If it is unknown, nothing shows a need.
    const runtime = javaRuntimeOf(member);
    return runtime === undefined || isInJavaRange(supported, runtime.version) ? undefined : range;
  }
  const before =
    previous.release === undefined ? undefined : supportedJava(target, dataVersion(target, previous.release));
  if (before === undefined || includesRange(supported, before)) return undefined;
  return home === undefined ? range : `${range} in ${home}`;
}

function includesRange(outer: JavaFacts, { oldest, newest = Infinity }: JavaFacts): boolean {
  return isInJavaRange(outer, oldest) && isInJavaRange(outer, newest);
}
