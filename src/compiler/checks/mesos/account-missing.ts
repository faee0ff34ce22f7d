// account-missing: tasks that run as a user that doesn't exist on the agents.
import { formatList } from "../../diagnostics/wording.ts";
import { membersOf, settingOf } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { settingSpan } from "../../model/spans.ts";
import { requiredTaskUsers, packageUser } from "../../model/task-users.ts";
import { declareCheck, mergeNodes } from "../check.ts";

export default declareCheck({
  code: "account-missing",
  severity: "warning",
  // The files don't show the users of the hosts.
  existingFiles: false,
  title: "task user missing on agents",
  why: `Unless \`switch_user = false\` is set, an agent runs each task as the user that the task or its framework specifies. If that user doesn't exist on the host, the task fails with "No such user" or "Failed to get user information".

A package creates the user for its service only on the hosts where it is installed: \`marathon\` exists on Marathon hosts, not on every agent. mesosc can't check other users, such as \`web\`, at compile time. \`mesosc apply\` verifies that they exist before it changes anything.`,
  bad: `
cluster c { versions { marathon = 1.11.24 } }
agents on a[1..2]
framework marathon on m[1..2] { mesos_user = marathon }
                                             ^^^^^^^^ missing on a1 and a2`,
  good: ["= marathon", "= nobody"],
  *run(cluster) {
    const packaged = new Set(membersOf(cluster.roles).map(packageUser));
    const needed = cluster.agents.flatMap(({ members }) =>
      members.flatMap((member) => requiredTaskUsers(member, cluster).map((user) => ({ member, user }))),
    );
    for (const { user, nodes } of mergeNodes(needed, ({ user }) => user)) {
      const { name, member, option } = user;
      if (!packaged.has(name)) continue;
      yield {
        span: settingSpan(settingOf(member, option), member.role),
        nodes,
        message: `${roleTitle(member.role)} runs tasks as ${name}, a user that doesn't exist on ${formatList(nodes)}`,
        label: `missing on ${formatList(nodes)}`,
        help: "use a user that exists on all agents, such as nobody",
      };
    }
  },
});
