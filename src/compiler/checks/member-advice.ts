// Advice for a member that is derived from its target: a version to use, an option to set, or the target's own help.
import { listOf, type Condition } from "../catalog/condition.ts";
import { inVersionRange, seriesOf, type Version } from "../catalog/version.ts";
import {
  advise,
  assignment,
  assignments,
  clusterOwner,
  either,
  newValue,
  onEach,
  together,
  type Advice,
  type Help,
} from "../diagnostics/advice.ts";
import { membersOf, membersOn, type Cluster, type Member, type Role } from "../model/cluster.ts";
import { layoutOf } from "../model/layout-of.ts";
import { effectiveValue, optionOf, withRelease, wordsOf } from "../model/member-settings.ts";
import { hasPackage, recommendedVersion } from "../model/recommended-version.ts";
import { supportsCgroups } from "../model/cgroups-limits.ts";
import { versionConflicts, type VersionConflict } from "./mesos/version-conflicts.ts";
import { advisoriesOf } from "./versions/lifecycle.ts";
import { existingFilesAt, settingsIn, spell } from "../diagnostics/spell.ts";
import { formatList } from "../diagnostics/wording.ts";
import { roleTitle } from "../model/role-title.ts";
import { serviceUser } from "../model/service-user.ts";
import type { Platform } from "../targets/target.ts";

interface Wording {
  /** Follows the number, such as " or newer". */
  readonly qualifier?: string;
  /** Follows everything else. */
  readonly remark?: string;
}

/**
 * Reads as `3.9.3`, followed by where to set it, and by what that version requires: another packaging, or another version
 * of Mesos. `members` run the same program.
 */
export function versionAdvice(
  cluster: Cluster,
  members: readonly [Member, ...Member[]],
  version: Version,
  { qualifier = "", remark = "" }: Wording = {},
): Advice {
  const [first] = members;
  const { kind, target } = first.role;
  // Masters and agents are one program, and are upgraded together.
  const isMesos = kind === "masters" || kind === "agents";
  const affected = isMesos
    ? membersOf(cluster.roles.filter((role) => role.target.program === target.program))
    : members;
  const roles = listRoles(affected);
  const isShared = cluster.roles.some((role) => role.target.program === target.program && !roles.includes(role));
  const isInCluster = isMesos || (!isShared && affected.every(({ versionLevel }) => versionLevel === "cluster"));
  const setVersion = isInCluster
    ? newValue(clusterOwner, ["versions", target.program], version)
    : onEach(roles, (role) => newValue(role, "version", version));
  const isOverridden = affected.some(({ versionLevel = "cluster" }) => versionLevel !== "cluster");
  const place = isInCluster
    ? `\`versions { ${target.program} = ${version} }\` in the cluster block${isOverridden ? ", and remove its overrides" : ""}`
    : `\`version = ${version}\` in ${formatList(roles.map(roleTitle))}`;
  // Existing files have no such setting, and `--as` overrides it.
  const canSet = existingFilesAt(first.role) === undefined && first.versionOrigin.kind !== "derived";
  const where = canSet ? ` (set ${place})` : "";

  const packaging = suggestPackaging(first.role, affected, version);
  const requirements = [
    // Unlike `versions`, the packaging is set in the roles.
    packaging && isInCluster ? advise`${packaging} in ${formatList(roles.map(roleTitle))}` : packaging,
    suggestMesosVersion(cluster, first, version),
  ].filter((each) => each !== undefined);
  return advise`${setVersion}${qualifier}${where}${requirements.length === 0 ? "" : " with "}${together(requirements)}${remark}`;
}

function listRoles(members: readonly Member[]): readonly Role[] {
  return [...new Set(members.map(({ role }) => role))];
}

/** A packaging that provides the version, if the current packaging of an affected member doesn't. */
export function suggestPackaging(role: Role, affected: readonly Member[], version: Version): Advice | undefined {
  // Only a cluster file can set `packaging`. Existing files, such as a zoo.cfg, have no such setting.
  if (existingFilesAt(role) !== undefined) return undefined;
  const memberWithoutPackage = affected.find((member) => !provides(member.packaging, version, member));
  if (memberWithoutPackage === undefined) return undefined;
  const packaging = Object.keys(role.target.packagings).find((name) => provides(name, version, memberWithoutPackage));
  if (packaging === undefined) return undefined;
  // A packaging that creates its user requires `user` for some settings, which the current version may have rejected. So the
  // service keeps its current user.
  const layout = layoutOf(memberWithoutPackage);
  const next = layoutOf({ ...withRelease(memberWithoutPackage, version), packaging });
  const keepsUser =
    layout !== undefined && memberWithoutPackage.user === undefined && next?.service.createsUser === true;
  const user = keepsUser ? [["user", serviceUser(memberWithoutPackage, layout)] as const] : [];
  return onEach(listRoles(affected), (each) => assignments(each, [["packaging", packaging], ...user]));
}

/** The version of Mesos that a framework requires at `version`, if it would conflict with the current masters. */
function suggestMesosVersion(cluster: Cluster, member: Member, version: Version): Advice | undefined {
  if (member.role.kind !== "framework" || cluster.masters === undefined) return undefined;
  const frameworkAtVersion = { ...member.role, members: [withRelease(member, version)] };
  const [conflict] = versionConflicts(frameworkAtVersion, cluster.masters);
  if (conflict === undefined) return undefined;
  return advise`Mesos ${requiredMesosAdvice(cluster, conflict)}`;
}

/** A version of Mesos that the framework accepts: a tested one, or else the closest. */
export function requiredMesosAdvice(cluster: Cluster, { other, accepts, needs }: VersionConflict): Advice {
  const accepted = other.role.target.releases.filter((each) => inVersionRange(accepts, each));
  const mesos = cluster.roles.filter(({ target }) => target.program === other.role.target.program);
  const peers = mesos.flatMap(({ members }) => members.slice(0, 1));
  const usable = accepted.filter((version) => peers.every((each) => keepsOptions(each, version)));
  return versionAdvice(cluster, [other], testedUpgrade(other, usable) ?? needs.version);
}

function provides(packaging: string, version: Version, member: Member): boolean {
  const { platform } = member.node;
  const { packagings, program } = member.role.target;
  const layout = packagings[packaging]?.find((each) => inVersionRange(each, version));
  if (layout === undefined || layout.families?.includes(platform.family) === false) return false;
  if (layout.ofPlatform === true) return platform.packages?.[program] === version;
  // A product such as Kafka bundles only a few versions.
  return layout.partOf === undefined;
}

/**
 * Suggests a version for which `works` is true and that has the member's options: `1.5.10`, or `1.5.10 or newer` if all
 * later versions qualify.
 */
export function suggestVersion(
  cluster: Cluster,
  member: Member,
  works: (member: Member) => boolean,
): Advice | undefined {
  const { releases, program } = member.role.target;
  // A version of Mesos applies to all masters and agents.
  const peers = cluster.roles.flatMap((role) =>
    role !== member.role && role.kind !== "ensemble" && role.target.program === program ? role.members.slice(0, 1) : [],
  );
  const isWorking = (version: Version): boolean =>
    works(withRelease(member, version)) && [member, ...peers].every((each) => keepsOptions(each, version));

  const later = releases.slice(releases.indexOf(member.version));
  const newer = recommendedVersion([member], later.filter(isWorking));
  // Only `check --as mesos=1.11.0` derives a version. That user wants to reach the version, so don't suggest an older one.
  const isRequestedWithAs = member.versionOrigin.kind === "derived";
  const earlier = isRequestedWithAs ? [] : releases.slice(0, -later.length);
  const best = newer ?? recommendedVersion([member], earlier.filter(isWorking).reverse());
  if (best === undefined) return undefined;
  const allWork = newer !== undefined && later.slice(later.indexOf(newer.version)).every(isWorking);
  // Setting a version with a critical advisory would only lead to the next diagnostic.
  const canSet = existingFilesAt(member.role) === undefined && !isRequestedWithAs;
  const isVulnerable = canSet && advisoriesOf(member.role.target, best.version).length > 0;
  const series = releases.filter((each) => isVulnerable && seriesOf(each) === seriesOf(best.version));
  const { version, remark } = recommendedVersion([member], series.filter(isWorking).reverse()) ?? best;
  const qualifier = allWork ? " or newer" : "";
  const tested = testedUpgrade(member, later.filter(isWorking));
  return versionAdvice(cluster, [member], tested ?? version, { qualifier, remark: tested === undefined ? remark : "" });
}

/** The first candidate that is tested, has no critical advisory, and that the member's host can install and run. */
function testedUpgrade(member: Member, candidates: readonly Version[]): Version | undefined {
  const { target } = member.role;
  return candidates.find(
    (version) =>
      target.testedReleases?.includes(version) === true &&
      advisoriesOf(target, version).length === 0 &&
      hasPackage(member, version) &&
      supportsCgroups(withRelease(member, version)),
  );
}

/**
 * Reads as "Debian 13", followed by where to set it: the newest system of the same family for which `works` is true,
 * preferably of the same distribution. Undefined if the nodes also run a different program, which might
 * not support that system.
 */
export function suggestSystem(
  cluster: Cluster,
  members: readonly [Member, ...Member[]],
  works: (platform: Platform) => boolean,
): Advice | undefined {
  const [{ node, role }] = members;
  const nodes = [...new Set(members.map((member) => member.node))];
  const onNodes = nodes.flatMap((each) => membersOn(cluster, each));
  if (existingFilesAt(role) !== undefined || onNodes.some((each) => each.role.target.program !== role.target.program))
    return undefined;
  const distributionOf = ({ name }: Platform): string => name.replace(/[\d.]+$/, "");
  const systems = [...(cluster.platforms?.values() ?? [])]
    .filter((each) => each.family === node.platform.family && works(each))
    .sort((left, right) => right.name.localeCompare(left.name, "en", { numeric: true }));
  const system = systems.find((each) => distributionOf(each) === distributionOf(node.platform)) ?? systems[0];
  if (system === undefined) return undefined;
  const setting = onEach(nodes, ({ name }) => assignment({ kind: "node", name }, "os", system.name));
  return advise`${system.title} (set ${setting} in the block of these nodes)`;
}

/** Whether the version has every option that the user has set for the member. */
function keepsOptions(member: Member, version: Version): boolean {
  const memberAtVersion = withRelease(member, version);
  return member.settings.values().every(({ keySpan, option }) => {
    const isSetByUser = keySpan !== undefined;
    return !isSetByUser || optionOf(memberAtVersion, option.name) !== undefined;
  });
}

/** Makes an option meet a condition. A list keeps its items. Only names the option if any value will do. */
export function conditionAdvice(member: Member, condition: Condition): Help {
  const { option = "" } = condition;
  const [value] = listOf(condition.is);
  if (value === undefined) return spell(member.role, option);
  if (optionOf(member, option)?.type !== "list") return assignment(member.role, option, value);
  const items = wordsOf(effectiveValue(member, option));
  return assignment(member.role, option, `[${[...items, value].join(", ")}]`);
}

/** Code such as `a = 1  b = 2`, or the version in "upgrade to 1.0" and "use Chronos 3.0.2". */
const recommendation = /(`[\w.-]+ = [^`]+`|(?<=\b(?:upgrade to|use) (?:[A-Z]\w+ )?)\d+(?:\.\d+)+(?: or newer)?)/;

/** Reads a `help` of the target data, in which each setting or version is an alternative for the member's role. */
export function targetAdvice(cluster: Cluster, member: Member, help: string | undefined): Advice | undefined {
  if (help === undefined) return undefined;
  // The pattern has one group, so `split` alternates between prose and recommendations.
  const parts = help
    .split(recommendation)
    .map((part, index) => (index % 2 === 0 ? part : parseRecommendation(cluster, member, part)));
  // The prose already connects the alternatives, so they need no separator. It adds only text, and no remedy.
  return either(parts, "");
}

function parseRecommendation(cluster: Cluster, member: Member, text: string): Advice {
  if (text.startsWith("`")) return assignments(member.role, settingsIn(text));
  // "1.5 or newer" becomes a tested version, or else the first one since 1.5, followed by " or newer".
  const [since = ""] = text.split(" ");
  const later = member.role.target.releases.filter((each) => inVersionRange({ since }, each));
  const usable = text === since ? [] : later.filter((each) => keepsOptions(member, each));
  const version = testedUpgrade(member, usable) ?? later[0] ?? since;
  return versionAdvice(cluster, [member], version, { qualifier: text.slice(since.length) });
}
