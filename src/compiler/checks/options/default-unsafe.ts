// default-unsafe: an option without which a daemon starts, but may lose its state, disclose data or run tasks as root.
import { optionKey } from "../../link/values/language-settings.ts";
import { hasUnsafeDefault } from "../../model/conditions.ts";
import { instanceSuffix } from "../../model/layout-of.ts";
import { optionsWith } from "../../model/option-relations.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareRoleCheck } from "../check.ts";
import { addSetting } from "../fixes.ts";
import { targetAdvice } from "../member-advice.ts";

export default declareRoleCheck({
  code: "default-unsafe",
  severity: "error",
  isAssumption: true,
  // Existing files have the daemon's own defaults, which `import` writes down.
  existingFiles: false,
  title: "option without a safe default",
  why: `For a few options, no value is right for every cluster, and the daemon doesn't report a wrong one. Without Marathon's \`mesos_user\`, \`chronos.user\` or the \`FRAMEWORK_USER\` of M3s and mesos-compose, tasks run as root. With a different \`zk_path\` from the one that it has used, Chronos starts without its jobs. Without \`resolvers\`, Mesos-DNS sends the names that your hosts look up to a public DNS server. With \`quiet = true\` and no \`log_dir\`, Mesos discards its log. Without \`K3S_TOKEN\` and \`DS_MYSQL_PASSWORD\`, M3s uses published passwords. Without \`SKIP_SSL\`, M3s and mesos-compose send their password over TLS without verifying the masters' certificate; \`SKIP_SSL = false\` protects only their subscription, and not their other calls. So the cluster file has to set these options.

If mesosc has deployed the cluster without the option, the quick fix writes the value that is in use. For any other running cluster, \`mesosc import\` writes it. The commands that you may need in an outage, such as \`status\`, \`restart\` and \`restore\`, work in spite of this error.`,
  bad: `
framework chronos on m[1..2] { chronos.user = nobody  jvm { version = 8 } }
^^^^^^^^^^^^^^^^^ no \`zk_path\``,
  good: ["jvm {", 'zk_path = "/chronos"  jvm {'],
  *checkRole(role, cluster) {
    const fill = (text: string): string => text.replaceAll("{instance}", instanceSuffix(role.instance));
    for (const facts of optionsWith(role.target, "unsafeDefault")) {
      const member = role.members.find((each) => hasUnsafeDefault(facts, each));
      if (member === undefined || facts.unsafeDefault === undefined) continue;
      const { why, help, helpIfDeployed, keep } = facts.unsafeDefault;
      const key = optionKey(role.target, facts.name);
      yield {
        span: role.span,
        message: `the cluster file has to set \`${key}\` for ${roleTitle(role)}: ${why}`,
        label: `no \`${key}\``,
        help: targetAdvice(cluster, member, fill(help)),
        helpIfDeployed: targetAdvice(cluster, member, helpIfDeployed && fill(helpIfDeployed)),
        fix: addSetting(role, `${key} = ${fill(keep)}`),
      };
    }
  },
});
