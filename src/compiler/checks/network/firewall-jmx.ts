// firewall-jmx: JMX listens on a random port, which a firewall can't restrict.
//
// Remote JMX uses two ports: a client first asks the registry, and then connects to the RMI port, which is random unless it is
// set. Without a registry port, JMX still listens on a random port, which accepts remote clients if `local.only` is false.
import { advise, assignment, helpText, type Help } from "../../diagnostics/advice.ts";
import { replaceText, type Fix } from "../../diagnostics/code.ts";
import { spanText } from "../../text/source.ts";
import type { Member } from "../../model/cluster.ts";
import { isNameSet, mayHideProperty } from "../../model/option-values.ts";
import {
  effectiveAssignments,
  jvmCommandLine,
  membersWithJvmOptions,
  scriptVariableOf,
} from "../../model/java/jvm-command-line.ts";
import { portsOf, rmiPortProperty } from "../../model/network/ports.ts";
import { roleTitle } from "../../model/role-title.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { declareCheck, type Finding } from "../check.ts";

const registryProperty = "com.sun.management.jmxremote.port";

export default declareCheck({
  code: "firewall-jmx",
  severity: "information",
  rank: "security",
  // Only a cluster file declares the firewall.
  existingFiles: false,
  title: "random JMX port",
  why: `The firewall restricts only the ports that mesosc can determine, and leaves all others open. JMX accepts its connections on a random port of every address, usually without authentication, and lets a client control the JVM. Unless a JMX port is set, the client also needs a random object ID, which the JVM publishes only on its host.

mesosc restricts ZooKeeper's JMX to local connections, unless the cluster file changes \`JMXLOCALONLY\` or sets a JMX port. With a JMX port, only the registry listens on that port, unless \`${rmiPortProperty}\` is set too. A firewall that you manage yourself then blocks monitoring, or leaves the second port open, so this case is reported even without \`firewall\`.`,
  complete: true,
  bad: `
cluster prod { firewall = nftables }
node zk[1..3] at 10.0.0.[1..3]
client kafka at 10.30.0.0/24
ensemble main on zk* { environment { JMXLOCALONLY = false } }
^^^^^^^^^^^^^ accepts JMX connections from any host`,
  good: ["= false", "= true"],
  *run(cluster) {
    const members = cluster.roles.flatMap((role) => {
      const behindFirewall = role.target.java.length > 0 ? role.members.filter(({ node }) => node.firewall) : [];
      return [...new Set([...behindFirewall, ...membersWithJvmOptions(role)])];
    });
    yield* firstOfEach(members.flatMap(findingsFor), ({ message, help }) => `${message} ${helpText(help) ?? ""}`);
  },
});

function findingsFor(member: Member): readonly Finding[] {
  const options = effectiveAssignments(jvmCommandLine(member));
  const registry = portsOf(member).find(({ purpose }) => purpose === "JMX");
  const localOnly = options.get("-Dcom.sun.management.jmxremote.local.only");
  const finding = (help: Help, fix?: Fix): Finding => ({
    span: member.role.span,
    message: `the firewall doesn't cover the random JMX port of ${roleTitle(member.role)}`,
    label: "accepts JMX connections from any host",
    help,
    fix,
  });
  const hasFirewall = member.node.firewall !== undefined;
  // The registry has a port, but the RMI port doesn't. Nothing is reported if a secret among the JVM options may set it.
  if (registry !== undefined && !options.has(`-D${rmiPortProperty}`) && !mayHideProperty(member, rmiPortProperty)) {
    const found = finding(rmiPortHelp(member, registry.port));
    const isPassedToJava = options.has(`-D${registryProperty}`);
    // If Java doesn't get the port as an option, the port is from a variable of the start script, which `JMXDISABLE` overrides.
    if (hasFirewall) return isPassedToJava || !isNameSet(member, "JMXDISABLE") ? [found] : [];
    const message = `JMX of ${roleTitle(member.role)} accepts remote connections on a random port in addition to ${registry.port}`;
    // Without a firewall, Kafka's `JMX_PORT` isn't reported, because newer start scripts set both ports from it.
    return isPassedToJava ? [{ ...found, span: registry.span, message, label: "only the registry's port" }] : [];
  }
  if (!hasFirewall || localOnly?.value !== "false") return [];
  // The start script supplies the option, from its default (which has no span) or from `JMXLOCALONLY`. Any other is the user's.
  const isScript = localOnly.span === undefined || localOnly.key === "JMXLOCALONLY";
  if (!isScript) return [finding(`remove "${localOnly.word}"`)];
  const setting = assignment(member.role, ["environment", "JMXLOCALONLY"], "true");
  return [finding(advise`set ${setting}; the next rollout then restarts the servers`, localOnlyFix(member))];
}

/** A variable that holds JVM options can't be combined with `jvm { options }`. */
function rmiPortHelp(member: Member, port: number): string {
  const variable = scriptVariableOf(member);
  return `add "-D${rmiPortProperty}=${port}" to \`${variable ?? "jvm { options }"}\``;
}

function localOnlyFix({ environment }: Member): Fix | undefined {
  const own = environment.find(({ name }) => name === "JMXLOCALONLY");
  // The cluster file has `JMXLOCALONLY = unset`.
  if (own === undefined) return undefined;
  // Other settings may use the same `let`.
  const { origin, keySpan } = own;
  if (origin.kind !== "written" || origin.span.source !== keySpan.source) return undefined;
  const isInPlace = /^JMXLOCALONLY\s*=\s*"?false"?$/.test(spanText({ ...keySpan, end: origin.span.end }));
  return isInPlace ? replaceText(origin.span, "true") : undefined;
}
