// Advice for a member that is derived from its target: a version to use, an option to set, or the target's own help.
import { listOf, type Condition } from "../catalog/condition.ts";
import { inVersionRange, type Version } from "../catalog/version.ts";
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
import { membersOf, type Cluster, type Member } from "../model/cluster.ts";
import { effectiveValue, optionOf, withRelease, wordsOf } from "../model/member-settings.ts";
import { recommendedVersion } from "../model/recommended-version.ts";
import { versionConflicts } from "./mesos/version-conflicts.ts";
import { existingFilesAt, settingsIn, spell } from "../diagnostics/spell.ts";

interface Wording {
  /** Follows the number, such as " or newer". */
  readonly qualifier?: string;
  /** Follows everything else. */
  readonly remark?: string;
}

/**
 * Reads as `3.9.3`, followed by what that version requires: another packaging, or another version of Mesos. `members`
 * run the same program.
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
  const roles = [...new Set(affected.map(({ role }) => role))];
  const number = isMesos
    ? newValue(clusterOwner, ["versions", target.program], version)
    : onEach(roles, (role) => newValue(role, "version", version));

  const requirements: Advice[] = [];
  const lacking = affected.find((member) => !provides(member.packaging, version, member));
  const packaging = lacking && Object.keys(target.packagings).find((name) => provides(name, version, lacking));
  if (packaging !== undefined && existingFilesAt(first.role) === undefined)
    requirements.push(onEach(roles, (role) => assignment(role, "packaging", packaging)));
  const upgraded = { ...first.role, members: [withRelease(first, version)] };
  const [conflict] = kind === "framework" && cluster.masters ? versionConflicts(upgraded, cluster.masters) : [];
  if (conflict !== undefined)
    requirements.push(advise`Mesos ${versionAdvice(cluster, [conflict.other], conflict.needs.version)}`);
  return advise`${number}${qualifier}${requirements.length === 0 ? "" : " with "}${together(requirements)}${remark}`;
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
  const { releases } = member.role.target;
  // A version of Mesos applies to all masters and agents.
  const { program } = member.role.target;
  const peers = cluster.roles.flatMap((role) =>
    role !== member.role && role.kind !== "ensemble" && role.target.program === program ? role.members.slice(0, 1) : [],
  );
  const isWorking = (version: Version): boolean =>
    works(withRelease(member, version)) && [member, ...peers].every((each) => keepsOptions(each, version));
  const later = releases.slice(releases.indexOf(member.version));
  const newer = recommendedVersion([member], later.filter(isWorking));
  // `--as` asks what a version requires, and an older version is no answer to that.
  const earlier = member.versionOrigin.kind === "derived" ? [] : releases.slice(0, -later.length);
  const best = newer ?? recommendedVersion([member], earlier.filter(isWorking).reverse());
  if (best === undefined) return undefined;
  const allWork = newer !== undefined && later.slice(later.indexOf(newer.version)).every(isWorking);
  return versionAdvice(cluster, [member], best.version, { qualifier: allWork ? " or newer" : "", remark: best.remark });
}

function keepsOptions(member: Member, version: Version): boolean {
  const other = withRelease(member, version);
  return [...member.settings.values()].every(
    ({ keySpan, option }) => keySpan === undefined || optionOf(other, option.name) !== undefined,
  );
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
  const parts = help?.split(recommendation).map((part, index) => {
    if (index % 2 === 0) return part;
    if (part.startsWith("`")) return assignments(member.role, settingsIn(part));
    const [since = ""] = part.split(" ");
    const version = member.role.target.releases.find((each) => inVersionRange({ since }, each)) ?? since;
    return versionAdvice(cluster, [member], version, { qualifier: part.slice(since.length) });
  });
  return either(parts ?? [], "");
}
