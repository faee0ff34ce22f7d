// jvm-mismatch: a Java system property that contradicts a setting or an address in the cluster file.
// Observed with ZooKeeper 3.8.0 on Java 17: with `preferIPv4Stack`, servers at ::1 form no quorum.
import { isIPv6 } from "../../catalog/ip-address.ts";
import type { Cluster, Member, Setting } from "../../model/cluster.ts";
import { membersWithJvmOptions } from "../../model/java/jvm-command-line.ts";
import { writtenProperties, type WrittenProperty } from "../../model/java/system-properties.ts";
import { roleTitle } from "../../model/role-title.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { settingSpan, spanKey } from "../../model/spans.ts";
import { declareCheck, mergeNodes, type Problem } from "../check.ts";

export default declareCheck({
  code: "jvm-mismatch",
  severity: "warning",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "JVM option that contradicts the cluster file",
  why: `With \`-Djava.net.preferIPv4Stack=true\`, Java can neither listen on an IPv6 address nor connect to one. ZooKeeper servers with such addresses log "Protocol family unavailable", and form no quorum.

\`-Djava.rmi.server.hostname\` is the address to which a JVM redirects JMX clients, so it must be different on each node.

ZooKeeper reads a few options both from zoo.cfg and from a system property. If the two differ, zoo.cfg doesn't show how the server behaves.`,
  bad: `
cluster c { os = debian12 }
node z[1..3] at 2001:db8::[1..3]
ensemble main on z[1..3] { jvm { options = ["-Djava.net.preferIPv4Stack=true"] } }
                                             ^^^^^^^^^^^^^^^^^^^^^^^^^^ disables IPv6`,
  good: ["=true", "=false"],
  complete: true,
  *run(cluster) {
    for (const role of cluster.roles) {
      const found = membersWithJvmOptions(role).flatMap((member) =>
        writtenProperties(member).flatMap((property) => {
          const problem = findProblem(property, member, cluster);
          return problem === undefined ? [] : [{ member, property, problem }];
        }),
      );
      const merged = mergeNodes(found, ({ property }) => `${spanKey(property.span)} ${property.name}`);
      for (const { property, problem, nodes } of merged) {
        const message = `${property.name} of ${roleTitle(role)} on ${formatList(nodes)} ${problem.message}`;
        yield { ...problem, span: property.span, nodes, message };
      }
    }
  },
});

/** The message follows the name of the property. */
function findProblem(written: WrittenProperty, member: Member, cluster: Cluster): Problem | undefined {
  const { property, value } = written;
  if (property === "java.net.preferIPv4Stack") return value.toLowerCase() === "true" ? needsIPv6(member) : undefined;
  if (property === "java.rmi.server.hostname") return otherNode(value, member, cluster);
  return otherValue(written, member);
}

function needsIPv6({ role, node, settings }: Member): Problem | undefined {
  const peers = role.kind === "ensemble" ? role.servers.map(({ host }) => host) : [];
  const address = [node.address?.text ?? "", ...peers, ...settings.values().flatMap(hostsIn)].find(isIPv6);
  if (address === undefined) return undefined;
  return {
    message: `disables IPv6, which the address ${address} requires`,
    label: "disables IPv6",
    help: "remove the option, or use IPv4 addresses",
  };
}

function hostsIn({ option, value, text, secret }: Setting): readonly string[] {
  if (secret !== undefined) return [];
  if (value.kind === "zk") return value.servers.map(({ host }) => host);
  return ["ip", "ipv6", "host"].includes(option.type) ? [text] : [];
}

function otherNode(host: string, { node }: Member, { nodes }: Cluster): Problem | undefined {
  const other = nodes.find(({ name, address }) => address?.text === host || name === host);
  if (other === undefined || other === node) return undefined;
  return {
    message: `redirects JMX clients to ${other.name}`,
    label: `address of ${other.name}`,
    help: 'use each node\'s own address: "-Djava.rmi.server.hostname=${node.address}"',
  };
}

function otherValue({ property, value }: WrittenProperty, { role, settings }: Member): Problem | undefined {
  const setting = settings.get(role.target.otherProperties[property] ?? "");
  if (setting === undefined || setting.secret !== undefined || setting.text === value.toLowerCase()) return undefined;
  return {
    message: `contradicts \`${setting.option.name} = ${setting.text}\``,
    label: `is ${value}`,
    help: "use the same value in both",
    related: [{ span: settingSpan(setting, role), message: "the setting" }],
  };
}
