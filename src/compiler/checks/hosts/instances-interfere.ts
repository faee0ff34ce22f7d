// instances-interfere: an instance of a daemon that removes resources of other instances on the same host.
import { formatCondition, listOf, type Condition } from "../../catalog/condition.ts";
import { inVersionRange } from "../../catalog/version.ts";
import { advise } from "../../diagnostics/advice.ts";
import type { Fix } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { type Member, membersOn, settingOf } from "../../model/cluster.ts";
import { conditionAdvice } from "../member-advice.ts";
import { roleTitle } from "../../model/role-title.ts";
import { meets } from "../../model/conditions.ts";
import { declareCheck, mergeNodes } from "../check.ts";
import { addSetting, changeSetting } from "../fixes.ts";
import { isWritten, settingSpan } from "../../model/spans.ts";
import { spellMarked } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "instances-interfere",
  severity: "error",
  existingFiles: {},
  title: "agents that remove each other's containers",
  why: `At startup, an agent removes the containers that it doesn't recognize, assuming that an earlier process left them behind. On a host with two agents, these can be the running containers of the other agent. mesosc gives the second agent its own directories and cgroups, but some resources, such as Docker containers, are shared by the whole host.

With \`docker_kill_orphans = false\`, an agent doesn't remove unrecognized Docker containers. Mesos 0.22 doesn't have this option.`,
  bad: `
cluster c { versions { mesos = 1.11.0-0.9.0 } }
agents on a* {
  containerizers                = [docker, mesos]
                                  ^^^^^^^^^^^^^^^ removes Docker containers of agents preprod
  docker_kill_orphans           = true
  executor_registration_timeout = 5min
  resources { cpus = 4  mem = 8GB  ports = [31000..31499] }
}
agents preprod on a* {
  containerizers                = [docker, mesos]
  executor_registration_timeout = 5min
  port                          = 5052
  resources { cpus = 4  mem = 8GB  ports = [31500..32000] }
}`,
  good: ["true", "false"],
  *run(cluster) {
    const additional = cluster.roles.filter(({ instance }) => instance !== undefined);
    const shared = new Set(additional.flatMap(({ members }) => members.map(({ node }) => node)));
    const found = [...shared].flatMap((node) => interferencesIn(membersOn(cluster, node)));
    const merged = mergeNodes(
      found,
      ({ member, other, facts }) => `${member.role.name} ${other.role.name} ${formatCondition(facts.when)}`,
    );
    for (const { member, other, facts, nodes } of merged) {
      const removes = `${facts.removes} of ${roleTitle(other.role)}`;
      yield {
        span: settingSpan(settingOf(member, facts.when.option), member.role),
        nodes,
        message: `a restart of ${roleTitle(member.role)} on ${formatList(nodes)} removes the ${removes}`,
        label: `removes ${removes}`,
        help:
          facts.unless === undefined
            ? `only one of them can have ${spellMarked(member.role, `\`${formatCondition(facts.when)}\``)}`
            : advise`add ${conditionAdvice(member, facts.unless)}`,
        fix: facts.unless && meetCondition(member, facts.unless),
      };
    }
  },
});

/** Changes the option if it is set, because a second setting would be a duplicate. */
function meetCondition(member: Member, condition: Condition): Fix | undefined {
  const setting = settingOf(member, condition.option ?? "");
  const [value] = listOf(condition.is);
  if (!isWritten(setting)) return addSetting(member.role, formatCondition(condition));
  return value === undefined ? undefined : changeSetting(setting, value);
}

/** If no option prevents the interference, it is mutual, but only the additional instance is reported. */
function interferencesIn(members: readonly Member[]) {
  return members.flatMap((member) => {
    const { role, version } = member;
    return (role.target.contracts.interference ?? []).flatMap((facts) => {
      if (!inVersionRange(facts, version) || meets(member, facts.when) !== true) return [];
      if (facts.unless === undefined ? role.instance === undefined : meets(member, facts.unless) !== false) return [];
      const other = members.find(
        (each) => each !== member && each.role.target === role.target && meets(each, facts.when) === true,
      );
      return other === undefined ? [] : [{ member, other, facts }];
    });
  });
}
