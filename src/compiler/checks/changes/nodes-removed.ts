// nodes-removed: a role that loses more than a third of its nodes at once.
import { formatList, pluralize } from "../../diagnostics/wording.ts";
import { roleTitle } from "../../model/role-title.ts";
import { selectorSpan } from "../../model/spans.ts";
import { declareChangeCheck } from "../check.ts";
import { hasData, listFormerRoles } from "./removed-roles.ts";

export default declareChangeCheck({
  code: "nodes-removed",
  severity: "warning",
  title: "loss of more than a third of a role's nodes",
  why: `An incomplete inventory, a changed label or a narrower selector can remove many nodes without an obvious edit. The remaining agents may not have room for the tasks. The remaining servers or masters lose their quorum if the others stop too early.

If the removal is intended, allow this warning, and deploy the change in the order of \`mesosc plan\`, as \`mesosc apply\` does. A host counts as lost even if a new one replaces it, except in a framework, which keeps nothing on its hosts. A host that is renamed, or an agent that moves to a different \`agents\` declaration, isn't lost.`,
  bad: {
    before: `
node m[1..3] at 10.0.0.[1..3]
node a[1..6] at 10.0.1.[1..6]
agents on a*`,
    "cluster.mesos": `
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
agents on a*
          ^^ had 6 nodes`,
  },
  good: ["a[1..2] at 10.0.1.[1..2]", "a[1..4] at 10.0.1.[1..4]"],
  *compare(cluster, previous) {
    if (cluster.isPartial === true) return;
    for (const { name, target, role, services, lost } of listFormerRoles(cluster, previous)) {
      // `data-abandoned` reports that.
      if (role === undefined && hasData(target)) continue;
      const count = target.role === "framework" ? services.length - (role?.members.length ?? 0) : lost.length;
      if (3 * count <= services.length) continue;
      const title = roleTitle({ kind: target.role, name });
      yield {
        span: role === undefined ? cluster.span : selectorSpan(role),
        ordered: { name, target },
        message: `the change removes ${count} of ${pluralize(services.length, "node")} from ${title}: ${formatList(lost)}`,
        label: role === undefined ? `no longer has ${title}` : `had ${pluralize(services.length, "node")}`,
        help: "check that the selector and the list of hosts are complete",
      };
    }
  },
});
