// agent-unprivileged: an agent that doesn't run as root, but has to start tasks as another user.
// apache/mesos: src/slave/paths.cpp (createSandboxDirectory), src/slave/containerizer/mesos/launch.cpp (setuid)
import { advise, assignment, either } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { membersOf, settingOf } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { settingSpan, spanKey } from "../../model/spans.ts";
import { usersToSwitchTo } from "../../model/task-users.ts";
import { declareCheck, mergeNodes } from "../check.ts";

export default declareCheck({
  code: "agent-unprivileged",
  severity: "warning",
  // The files don't show the users of the hosts.
  existingFiles: false,
  title: "agent that can't switch to the task user",
  why: `Unless \`switch_user = false\` is set, an agent makes a task's user the owner of the sandbox, and starts the task as that user. Only root can do this for another user. An agent with a different \`user\` registers and passes its health check, but these tasks fail with "Failed to chown".

mesosc compares the agent's user with the default task user of each framework. Allow the warning if every app and job specifies the agent's user.`,
  bad: `
cluster c { os = centos7 }
agents on a[1..2] { user = svc }
                           ^^^ can't switch to root
framework chronos on m[1..2] { zk_path = "/chronos"  chronos.user = root }`,
  good: ["= svc", "= svc  switch_user = false"],
  *run(cluster) {
    const denied = membersOf(cluster.agents).flatMap((member) => {
      const { user: own = "root", userOrigin, role } = member;
      if (own === "root") return [];
      const span = userOrigin?.kind === "written" ? userOrigin.span : role.span;
      return usersToSwitchTo(member, cluster).flatMap((user) => (user.name === own ? [] : { member, own, span, user }));
    });
    const merged = mergeNodes(denied, ({ span, own, user }) => `${spanKey(span)} ${own} ${user.member.role.name}`);
    for (const { member: agent, own, span, user, nodes } of merged) {
      const { name, member, option } = user;
      const framework = roleTitle(member.role);
      // Without the prefix, `user` is the user of the service.
      const key = option === "user" ? `${member.role.target.name}.${option}` : option;
      yield {
        span,
        nodes,
        message: `agents on ${formatList(nodes)} run as ${own}, so they can't start the tasks of ${framework} as ${name}`,
        label: `can't switch to ${name}`,
        help: either([
          advise`set ${assignment(agent.role, "switch_user", "false")} to run all tasks as ${own}`,
          advise`set ${assignment(member.role, key, own)} in ${framework}`,
        ]),
        related: [{ span: settingSpan(settingOf(member, option), member.role), message: `runs tasks as ${name}` }],
      };
    }
  },
});
