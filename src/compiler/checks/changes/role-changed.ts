// role-changed: a framework that re-registers with a different role, which old masters ignore.
import { inVersionRange } from "../../catalog/version.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { hasTrait } from "../../model/abilities.ts";
import { settingOf } from "../../model/cluster.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { daemonTitle, nodeNames, roleTitle } from "../../model/role-title.ts";
import { settingSpan } from "../../model/spans.ts";
import type { RecordValue } from "../../record/record.ts";
import { isSecret, isUnknownText, optionValue, printRecordValue } from "../../record/value.ts";
import { declareChangeCheck } from "../check.ts";
import { continuedService } from "./framework-state.ts";
import { previousValue } from "./previous.ts";

export default declareChangeCheck({
  code: "role-changed",
  severity: "error",
  title: "framework role that the masters don't update",
  why: `After a restart, a framework re-registers with its previous ID. Before Mesos 1.3, the leading master then keeps the previous role, and only logs "Cannot update FrameworkInfo.role". The framework is healthy, but still receives the offers, weight and quota of the previous role.

The new role takes effect when another master becomes the leader, which could otherwise be months later.`,
  bad: {
    before: `
cluster c { os = centos7  versions { mesos = 1.1.0 } }
framework chronos on m[1..2] { mesos_role = jobs  zk_path = "/chronos" }`,
    "cluster.mesos": `
cluster c { os = centos7  versions { mesos = 1.1.0 } }
framework chronos on m[1..2] { mesos_role = batch  zk_path = "/chronos" }
                                            ^^^^^ was jobs`,
  },
  good: ["= batch", "= jobs"],
  *compare(cluster, previous) {
    const { frameworks, masters } = cluster;
    const master = masters?.members.find((each) => hasTrait(each, "keeps-framework-roles"));
    if (master === undefined) return;
    for (const framework of frameworks) {
      const role = framework.target.contracts.registration?.role;
      if (role === undefined) continue;
      const { option } = role;
      const changes = framework.members.flatMap((member) => {
        const deployed = continuedService(member, cluster, previous);
        if (deployed === undefined) return [];
        if (!inVersionRange(role, member.version) || member.invalidOptions.has(option)) return [];
        const [before, after] = [previousValue(deployed, member, option), optionValue(member, option)].map(roleName);
        return before === undefined || after === undefined || before === after ? [] : [{ member, before }];
      });
      const [first] = changes;
      if (first === undefined) continue;
      const nodes = nodeNames(changes.map(({ member }) => member));
      yield {
        span: settingSpan(settingOf(first.member, option), framework),
        nodes,
        message: `${roleTitle(framework)} on ${formatList(nodes)} changes its role, but ${daemonTitle(master)} keeps the previous role until it restarts`,
        label: `was ${first.before}`,
        help: `after this rollout, restart the masters: \`mesosc apply --set restart=${layoutOf(master)?.service.name ?? master.role.target.name}\``,
      };
    }
  },
});

/** A framework without a role has the default role. Undefined if the value is unknown. */
function roleName(value: RecordValue | undefined): string | undefined {
  if (value === undefined) return "*";
  return isSecret(value) || isUnknownText(value) ? undefined : printRecordValue(value);
}
