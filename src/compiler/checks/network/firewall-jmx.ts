// firewall-jmx: remote JMX uses a random port, for which the user's own firewall can't have a rule.
//
// A client first asks the registry, and then connects to the RMI port, which is random unless it is set.
import { firstOfEach } from "../../../support/group-by.ts";
import { helpText } from "../../diagnostics/advice.ts";
import type { Member } from "../../model/cluster.ts";
import {
  effectiveAssignments,
  jvmCommandLine,
  membersWithJvmOptions,
  scriptVariableOf,
} from "../../model/java/jvm-command-line.ts";
import { isBoundToLoopback } from "../../model/network/anonymous-ports.ts";
import { registryPortProperty } from "../../model/network/jmx.ts";
import { portsOf, rmiPortProperty } from "../../model/network/ports.ts";
import { mayHideProperty } from "../../model/option-values.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck, type Finding } from "../check.ts";
import { addSetting } from "../fixes.ts";

export default declareCheck({
  code: "firewall-jmx",
  severity: "information",
  rank: "security",
  // Only a cluster file declares the firewall.
  existingFiles: false,
  title: "random JMX port",
  why: `With a JMX port, only the registry listens on that port. JMX accepts its connections on a second, random port, unless \`${rmiPortProperty}\` is set too. A firewall that you manage yourself then blocks monitoring, or leaves the second port open. JMX usually has no authentication, and lets a client control the JVM.

\`firewall = nftables\` restricts the random port to the clients that use \`metrics\`, so its nodes aren't reported.`,
  complete: true,
  bad: `
cluster prod { firewall = none }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk* {
  environment { JMXPORT = 9010 }
                          ^^^^ only the registry's port
}`,
  good: ["9010 }", `9010 }\n  jvm         { options = ["-D${rmiPortProperty}=9010"] }`],
  *run(cluster) {
    const members = cluster.roles.flatMap(membersWithJvmOptions).filter(({ node }) => node.firewall === undefined);
    yield* firstOfEach(members.flatMap(findingsFor), ({ message, help }) => `${message} ${helpText(help) ?? ""}`);
  },
});

function findingsFor(member: Member): readonly Finding[] {
  const options = effectiveAssignments(jvmCommandLine(member));
  const registry = portsOf(member).find(({ purpose }) => purpose === "JMX");
  // A start script may set both ports from a variable that isn't passed to Java, such as Kafka's `JMX_PORT`.
  if (registry === undefined || !options.has(`-D${registryPortProperty}`)) return [];
  if (isBoundToLoopback(registry)) return [];
  if (options.has(`-D${rmiPortProperty}`) || mayHideProperty(member, rmiPortProperty)) return [];
  // A variable that holds JVM options can't be combined with `jvm { options }`.
  const variable = scriptVariableOf(member);
  const option = `"-D${rmiPortProperty}=${registry.port}"`;
  // A new section would repeat an existing one, or replace its options.
  const canAddSection = variable === undefined && member.role.members.every(({ jvm }) => jvm.size === 0);
  return [
    {
      span: registry.span,
      message: `JMX of ${roleTitle(member.role)} accepts remote connections on a random port in addition to ${registry.port}`,
      label: "only the registry's port",
      help: `add ${option} to \`${variable ?? "jvm { options }"}\``,
      fix: canAddSection ? addSetting(member.role, `jvm { options = [${option}] }`) : undefined,
    },
  ];
}
