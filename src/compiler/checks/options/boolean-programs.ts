// Finds a boolean in an option that names a program: `docker = true` makes the agent run `true` instead of Docker.
import { listOf, type Condition } from "../../catalog/condition.ts";
import { advise, helpText, removal, type Advice } from "../../diagnostics/advice.ts";
import { spell } from "../../diagnostics/spell.ts";
import type { Cluster, Member, Role, Setting } from "../../model/cluster.ts";
import { applies } from "../../model/conditions.ts";
import { optionOf, settingGroups } from "../../model/member-settings.ts";
import { keysWith } from "../../model/option-relations.ts";
import { writtenKey } from "../../model/spans.ts";
import type { Finding } from "../check.ts";
import { conditionAdvice } from "../member-advice.ts";
import { cgroupsAdvice } from "../hosts/cgroups-unsupported.ts";

const enabling = /^(?:true|yes|on|enabled?|1)$/i;
const disabling = /^(?:false|no|off|disabled?|0)$/i;

export function isBooleanProgram({ option, text, secret }: Setting): boolean {
  return option.facts.executable === true && secret === undefined && (enabling.test(text) || disabling.test(text));
}

/** `setting-ineffective` reports a program that never runs, so that its `allow` comments apply. `value-doubtful` reports the others. */
export function* booleanPrograms(role: Role, cluster: Cluster, kind: "run" | "never run"): Generator<Finding> {
  for (const key of keysWith(role, "executable")) {
    const groups = [...settingGroups(role.members, key, "written")];
    // A removal applies to the whole role, so it would also delete a real path in an `on` block.
    const isRemovable = groups.every(({ setting }) => isBooleanProgram(setting));
    for (const { setting, members, span } of groups) {
      const [member] = members;
      if (!isBooleanProgram(setting)) continue;
      // What makes the option effective is what the user meant to enable: `docker` in `containerizers`.
      const unmet = setting.option.facts.ineffective?.find((each) => applies(each, member, setting));
      if ((unmet === undefined) !== (kind === "run")) continue;
      const [condition] = enabling.test(setting.text) ? listOf(unmet?.unless) : [];
      const remove = removal(role, writtenKey(setting), "it");
      const help =
        condition === undefined
          ? advise`${remove}, or write the path of the executable`
          : advise`${remove}, and ${enableAdvice(cluster, member, setting, condition)}`;
      yield {
        span,
        message: `${spell(role, writtenKey(setting))} names an executable to run, but \`${setting.text}\` looks like a boolean`,
        label: "read as the name of an executable",
        help: isRemovable ? help : helpText(help),
      };
    }
  }
}

/** Sets the option of the condition. Docker's containerizer also depends on the cgroups of the host. */
function enableAdvice(cluster: Cluster, member: Member, written: Setting, condition: Condition): Advice {
  const set = advise`set ${conditionAdvice(member, condition)}`;
  const option = optionOf(member, condition.option ?? "");
  if (option?.type !== "list") return set;
  const items = listOf(condition.is);
  const setting: Setting = { ...written, option, text: items.join(), value: { kind: "list", items } };
  const cgroups = cgroupsAdvice(cluster, { ...member, settings: new Map(member.settings).set(option.name, setting) });
  return cgroups === undefined ? set : advise`${set}; with these cgroups, also ${cgroups}`;
}
