// account-missing: tasks that run as an account which agents don't have.
import { formatList } from "../diagnostics/wording.ts";
import { groupBy } from "../../support/group-by.ts";
import { membersOf, settingOf } from "../model/cluster.ts";
import { nodeNames, roleTitle } from "../model/role-title.ts";
import { settingSpan } from "../model/spans.ts";
import { accountsFor, packagedAccount } from "../model/task-accounts.ts";
import { declareCheck } from "./check.ts";

export default declareCheck({
  code: "account-missing",
  severity: "warning",
  title: "account missing on agents",
  why: `Agents run tasks as the account that the task or its framework names, unless they have \`switch_user = false\`. On a machine without this account, tasks fail with "No such user" or "Failed to get user information".

Packages create accounts for their services, but only where they are installed: \`marathon\` exists on machines with Marathon, not on all agents. mesosc can't know where other accounts exist, such as \`web\`. The playbook looks for them before it changes anything.`,
  bad: `
cluster c { versions { marathon = 1.11.24 } }
agents on a[1..2]
framework marathon on m[1..2] { mesos_user = marathon }
                                             ^^^^^^^^ missing on a1 and a2`,
  good: ["= marathon", "= root"],
  *run(cluster) {
    const packaged = new Set(membersOf(cluster.roles).map(packagedAccount));
    const needed = cluster.agents.flatMap(({ members }) =>
      members.flatMap((agent) => accountsFor(agent, cluster).map((account) => ({ agent, account }))),
    );
    for (const [{ name, member, option }, group] of groupBy(needed, ({ account }) => account)) {
      if (!packaged.has(name)) continue;
      const nodes = nodeNames(group.map(({ agent }) => agent));
      yield {
        span: settingSpan(settingOf(member, option), member.role),
        nodes,
        message: `${roleTitle(member.role)} runs tasks as ${name}, an account that is missing on ${formatList(nodes)}`,
        label: `missing on ${formatList(nodes)}`,
        help: "use root, or another account that exists on all agents",
      };
    }
  },
});
