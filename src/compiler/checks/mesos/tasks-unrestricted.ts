// tasks-unrestricted: a Mesos cluster on which anyone who can connect can run tasks.
import { either, type Help } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { type Cluster, type Member, type Role } from "../../model/cluster.ts";
import { optionOf } from "../../model/member-settings.ts";
import { hasValue, isNameSet } from "../../model/option-values.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck } from "../check.ts";
import { firewallAdvice } from "../network/firewall-advice.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "tasks-unrestricted",
  severity: "information",
  rank: "security",
  existingFiles: { about: "daemon", help: "restrict access with a firewall, or require authentication" },
  title: "cluster on which anyone can run tasks",
  why: `By default, the masters accept any framework, and Marathon and Chronos accept any request. Tasks can run as root, so anyone who can reach one of these ports controls every agent.

Restrict the ports with \`firewall = nftables\`, or require authentication:

  - On the masters, set \`authenticate_frameworks = true\` (named \`authenticate\` before Mesos 1.0) and \`credentials = [{ principal: …, secret: secret("env:MESOS_SECRET") }]\`. Since Mesos 1.0, also set \`authenticate_http_frameworks = true\` and \`http_framework_authenticators = basic\`.
  - Give each framework its principal and secret. For Marathon, set \`mesos_authentication = true\`, \`mesos_authentication_principal = …\` and \`mesos_authentication_secret_file = secret("env:MESOS_SECRET")\`. For other frameworks and versions, \`mesosc check\` names the options once the masters require authentication.
  - Protect the API of Marathon and Chronos with \`http_credentials = secret("env:USER_AND_PASSWORD")\`.

If the network already restricts them, allow this diagnostic. It never fails \`--strict\`.`,
  bad: `
masters on m[1..3]
^^^^^^^ no authentication or firewall
agents on a[1..2]`,
  good: `
cluster c { firewall = nftables }
masters on m[1..3]
agents on a[1..2]
client operators at 10.9.0.0/24 { uses = [main, masters, agents, tasks] }`,
  *run(cluster) {
    const { masters, agents, frameworks } = cluster;
    if (masters === undefined || agents.length === 0) return;
    const open = [masters, ...frameworks].filter(({ members }) => members.some(acceptsAnyone));
    if (open[0] === undefined) return;
    yield {
      span: open[0].span,
      message: `anyone who can connect to ${formatList(open.map(roleTitle))} can run tasks as root on the agents`,
      label: existingFilesAt(masters) ? "no authentication" : "no authentication or firewall",
      help: helpFor(open, cluster),
    };
  },
});

/** Authentication takes many settings, so the help only names those that turn it on. */
function helpFor(open: readonly Role[], cluster: Cluster): Help | undefined {
  const firewall = firewallAdvice(cluster);
  const hasCredentials = cluster.masters?.members.some((member) => isNameSet(member, "credentials") === true) === true;
  const lines = ["require authentication, as `mesosc explain tasks-unrestricted` describes"];
  for (const role of firewall === undefined || hasCredentials ? open : []) {
    const names = new Set(role.members.filter(acceptsAnyone).flatMap(missingOptions));
    lines.push(`missing in ${roleTitle(role)}: ${formatList([...names].map((name) => `\`${name}\``))}`);
  }
  return either([firewall, lines.join("\n")], ";\nor ");
}

function acceptsAnyone(member: Member): boolean {
  return member.node.firewall === undefined && missingOptions(member).length > 0;
}

/** The options that would make the member authenticate requests. */
function missingOptions(member: Member): readonly string[] {
  const nameOf = (key: string): string | undefined => optionOf(member, key)?.name;
  if (member.role.kind === "framework") {
    // A plugin of Marathon can authenticate requests too.
    const isProtected = ["http_credentials", "plugin_conf"].some((key) => isNameSet(member, key) !== false);
    return nameOf("http_credentials") === undefined || isProtected ? [] : ["http_credentials"];
  }
  const switches = ["authenticate", "authenticate_frameworks", "authenticate_http_frameworks"].flatMap(
    (key) => nameOf(key) ?? [],
  );
  return [...new Set(switches)].filter((name) => hasValue(member, name, "true") === false);
}
