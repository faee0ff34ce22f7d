// cgroups-unsupported: a daemon or option that doesn't support the host's cgroups version.
//
// The target data lists what a daemon doesn't support. Each entry is a `CgroupsLimit`, which is unrelated to resource limits:
//
//     { on: [v2], until: 1.11.0-0.5.0, when: { option: containerizers, is: [docker] } }
//
// Without `when`, the daemon doesn't start at all. The "words" of a setting are its value, or the items of its list.
import { listOf } from "../../catalog/condition.ts";
import { advise, assignment, clusterOwner, either, removal, type Advice } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { type Cluster, type Member, type Setting } from "../../model/cluster.ts";
import { wordsOf } from "../../model/member-settings.ts";
import { isIneffective, isSatisfied, isSetIn, relationsOf } from "../../model/option-relations.ts";
import { nodeNames, daemonTitle } from "../../model/role-title.ts";
import type { Cgroups, CgroupsLimit } from "../../targets/target.ts";
import type { Span } from "../../text/source.ts";
import { declareRoleCheck } from "../check.ts";
import { groupBy } from "../../../support/group-by.ts";
import { applies } from "../../model/conditions.ts";
import { wordOf } from "../../model/option-values.ts";
import { keyInSource, settingSpan, spanKey, wordSpan } from "../../model/spans.ts";
import { suggestSystem, suggestVersion } from "../member-advice.ts";
import { existingFilesAt, spell } from "../../diagnostics/spell.ts";
import { isLimited, settingFor } from "../../model/cgroups-limits.ts";

export default declareRoleCheck({
  code: "cgroups-unsupported",
  severity: "error",
  // The check also runs on a daemon's own files, such as a zoo.cfg. `existingFilesAt` describes those files, and is undefined
  // for a cluster file that the user wrote.
  existingFiles: { needs: ["operating system"] },
  title: "unsupported cgroups version",
  why: `Debian 11, Ubuntu 22.04, Enterprise Linux 9 and their successors boot with cgroups v2 only. Apache Mesos requires v1 to limit the resources of containers and to run Docker. Without it, the agent exits immediately and logs "Failed to find a mounted cgroups hierarchy for the 'cpu' subsystem" or "Failed to initialize systemd".

Most operators install ClusterD, the successor of Mesos, which supports v2 since 1.11.0-0.5.1. Alternatively, boot the hosts with v1. An agent without Docker and without \`cgroups/\` isolators runs with either version, but its tasks can use more CPU and memory than they requested.`,
  bad: `
cluster c { os = debian12  versions { mesos = 1.11.0 } }
agents on a[1..2] {
  containerizers                = [docker, mesos]
                                   ^^^^^^ does not work with cgroups v2
  executor_registration_timeout = 5min
}`,
  good: ["1.11.0", "1.11.0-0.9.0"],
  *checkRole(role, cluster) {
    for (const limit of role.target.cgroups) {
      if (limit.when?.option !== undefined && !isSetIn(role, limit.when.option)) continue;
      const members = role.members.filter((member) => isLimited(limit, member));
      if (members.length === 0) continue;
      const groups = groupBy(members, (member) => {
        const { cgroups } = member.node;
        return [spanKey(spanOf(limit, member)), cgroups, otherCgroups(limit, member)?.kernelOptions].join(" ");
      });
      for (const group of groups.values()) {
        const [member] = group;
        const nodes = nodeNames(group);
        const { cgroups = "" } = member.node;
        const named = cgroups === "hybrid" ? "hybrid cgroups" : `cgroups ${cgroups}`;
        const setting = settingFor(limit, member);
        const words = setting === undefined ? [] : wordsIn(limit, setting);
        const key = setting === undefined ? "" : keyInSource(setting);
        const what = spell(setting?.keySpan, key, words.length === 0 ? undefined : words.join(","));
        // If only some items of a list are unsupported, the advice keeps the others. Otherwise, it removes the whole setting.
        const isList = setting?.value.kind === "list" && limit.when?.is !== undefined;
        yield {
          span: spanOf(limit, member),
          nodes,
          message: `${daemonTitle(member)} does not ${setting === undefined ? "start" : `support ${what}`} on ${formatList(nodes)}, which ${nodes.length === 1 ? "has" : "have"} ${named}`,
          label: `does not work with ${named}`,
          help: remedies(
            cluster,
            limit,
            [member, ...group.slice(1)],
            setting && (isList ? withoutWords(member, setting, words) : removal(role, key)),
          ),
        };
      }
    }
  },
});

/**
 * The advice to drop items from a list: without `docker`, `[docker, mesos]` becomes "set `containerizers = [mesos]`".
 * Undefined if that would cause another error, as when a remaining item or another setting requires (`has`) a dropped item.
 */
function withoutWords(member: Member, setting: Setting, words: readonly string[]): Advice | undefined {
  const { role } = member;
  const isRequired = [...relationsOf(role, "requires")].some(
    ({ relation, word }) =>
      relation.option === setting.option.name &&
      !words.includes(word) &&
      listOf(relation.has).some((each) => words.includes(each)),
  );
  const rest = wordsOf(setting.value).filter((word) => !words.includes(word));
  if (isRequired || enablesIncompleteSetting(member, setting, rest)) return undefined;
  if (rest.length === 0) return removal(role, keyInSource(setting));
  return advise`set ${assignment(role, keyInSource(setting), `[${rest.join(", ")}]`)}`;
}

/**
 * Whether reducing the list to `items` activates a setting that lacks a required option.
 * For example, the agent ignores `network_cni_config_dir` with `containerizers = docker`. Without that line, the setting takes
 * effect, and requires a further option.
 */
function enablesIncompleteSetting(member: Member, list: Setting, items: readonly string[]): boolean {
  const settings = new Map(member.settings);
  if (items.length === 0) settings.delete(list.option.name);
  else settings.set(list.option.name, { ...list, value: { kind: "list", items }, text: items.join(",") });
  const changed = { ...member, settings };
  return [...settings.values()]
    .filter((setting) => isIneffective(setting, member) && !isIneffective(setting, changed))
    .some((setting) =>
      setting.option.facts.requires?.some(
        (relation) => applies(relation, changed, setting) && !isSatisfied(relation, changed),
      ),
    );
}

/** What a member needs in order to run with the cgroups of its host. Undefined if it already does. */
export function cgroupsAdvice(cluster: Cluster, member: Member): Advice | undefined {
  const limit = member.role.target.cgroups.find((each) => isLimited(each, member));
  return limit && remedies(cluster, limit, [member], undefined);
}

/** The possible fixes, most common first. */
function remedies(
  cluster: Cluster,
  limit: CgroupsLimit,
  members: readonly [Member, ...Member[]],
  remove: Advice | undefined,
): Advice | undefined {
  const [member] = members;
  const version = suggestVersion(cluster, member, (each) => works(limit, each));
  const boot = otherCgroups(limit, member);
  // Only a cluster file has the setting `cgroups`.
  const declare =
    boot && !existingFilesAt(member.role) ? advise` and set ${assignment(clusterOwner, "cgroups", boot.cgroups)}` : "";
  const needsNewerSystem = boot === undefined && works(limit, { ...member, node: { ...member.node, cgroups: "v2" } });
  const system = needsNewerSystem ? suggestSystem(cluster, members, ({ cgroups }) => cgroups === "v2") : undefined;
  return either([
    version && advise`use version ${version}`,
    needsNewerSystem && advise`move to an operating system with cgroups v2${system && advise`, such as ${system}`}`,
    boot && advise`boot with the kernel options \`${boot.kernelOptions}\`${declare}`,
    remove,
  ]);
}

/** Whether the daemon starts and supports the option that the limit refers to. */
function works({ when }: CgroupsLimit, member: Member): boolean {
  // A limit without `when` keeps the daemon from starting, so it affects every option.
  const affectsOption = (limit: CgroupsLimit): boolean => (limit.when ?? when)?.option === when?.option;
  return !member.role.target.cgroups.some((limit) => affectsOption(limit) && isLimited(limit, member));
}

/** A cgroups mode that the daemon supports, and the kernel options that enable it. */
function otherCgroups(limit: CgroupsLimit, member: Member) {
  const { node } = member;
  const all = Object.entries(node.platform.kernelOptions ?? {}) as [Cgroups, string][];
  return all
    .map(([cgroups, kernelOptions]) => ({ cgroups, kernelOptions }))
    .find(({ cgroups }) => cgroups !== node.cgroups && works(limit, { ...member, node: { ...node, cgroups } }));
}

/** The values or list items that the limit refers to. */
function wordsIn({ when }: CgroupsLimit, setting: Setting): readonly string[] {
  return listOf(when?.is).filter((word) => wordOf(word, setting) !== undefined);
}

function spanOf(limit: CgroupsLimit, member: Member): Span {
  const setting = settingFor(limit, member);
  if (setting === undefined || limit.when?.is === undefined) return settingSpan(setting, member.role);
  return wordSpan(setting, member.role, wordOf(limit.when.is, setting) ?? "");
}
