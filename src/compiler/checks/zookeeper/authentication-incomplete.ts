// authentication-incomplete: an ensemble that authenticates its clients, but gives its data to anyone on another port.
import {
  advise,
  assignment,
  assignments,
  describedAs,
  either,
  onEach,
  removal,
  together,
  type Help,
} from "../../diagnostics/advice.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { findSaslLogin, listRequiredSchemes } from "../../model/clients/client-credentials.ts";
import type { Cluster, Member } from "../../model/cluster.ts";
import { jaasOption } from "../../model/java/jaas.ts";
import { optionOf } from "../../model/member-settings.ts";
import { requiresCredentials } from "../../model/network/anonymous-ports.ts";
import { openInterfacesOf, type OpenInterface } from "../../model/network/open-interfaces.ts";
import { portsOf, type Port } from "../../model/network/ports.ts";
import { isNameSet } from "../../model/option-values.ts";
import { roleTitle } from "../../model/role-title.ts";
import { isWritten } from "../../model/spans.ts";
import { declareEnsembleCheck, type Finding } from "../check.ts";
import { targetAdvice } from "../member-advice.ts";
import { firewallAdvice } from "../network/firewall-advice.ts";

export default declareEnsembleCheck({
  code: "authentication-incomplete",
  severity: "error",
  isAssumption: true,
  rank: "security",
  // The files don't show whether a firewall closes the ports.
  existingFiles: { about: "daemon", severity: "information" },
  title: "port that bypasses the authentication of clients",
  why: `\`users\`, \`kerberos\` and client certificates protect only the ports for clients. Unless the servers also authenticate to each other, any host can join the ensemble as an observer, without being in its server list. That host receives every znode, whatever its ACL, and can write as any user.

Add \`peer_users\`, or restrict the ports with \`firewall = nftables\`. \`tls = true\` also authenticates the servers. On a running ensemble, \`mesosc apply\` enables \`peer_users\` with three rolling restarts, and clients need no change. If something else restricts the ports, allow this diagnostic, which changes no file on a host. The commands that you may need in an outage, such as \`status\`, \`restart\` and \`restore\`, work in spite of this error.

Two ports that are off by default get a warning:

  - Since 3.9, the admin server can download and replace all data. It checks only the ACL of \`/\`, which is open by default. In every version, it shows \`SASLAuthenticationProvider.superPassword\`. Bind it to a loopback address, or require certificates with \`admin.forceHttps\` and \`admin.needClientAuth\`.
  - A JMX client can run its own code in the server, and the start scripts turn JMX's authentication off. Set \`JMXAUTH = true\` in \`environment\`, or \`-Dcom.sun.management.jmxremote.authenticate=true\` if you don't use \`JMXPORT\`. Java then requires a file in \`-Dcom.sun.management.jmxremote.password.file\`.`,
  bad: `
cluster c { os = debian12  firewall = none }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3] {
^^^^^^^^^^^^^ no authentication between servers
  packaging = tarball
  version   = 3.9.7
  users { kafka = secret("env:KAFKA_PASSWORD") }
}`,
  good: ["  users {", '  peer_users { quorum = secret("env:QUORUM_PASSWORD") }\n  users      {'],
  complete: true,
  context: { environment: { KAFKA_PASSWORD: "Xk7Qm2pLw9", QUORUM_PASSWORD: "Rt4Vn8cHs3" } },
  *checkEnsemble(ensemble, cluster) {
    // Existing files get only the clear case. Their admin server and JMX also depend on JVM options that may be elsewhere.
    const isClusterFile = existingFilesAt(ensemble) === undefined;
    // Optional passwords count too, because ACLs rely on them.
    const hasLogin = isClusterFile && ensemble.members.some((member) => findSaslLogin(member) !== undefined);
    if (!hasLogin && !ensemble.members.every(rejectsAnonymousClients)) return;
    for (const open of openInterfacesOf(ensemble, cluster)) {
      const [port] = open.ports;
      if (port === undefined) continue;
      if (open.ports.some(({ facts }) => facts.serves === "peers")) yield peersFinding(open, port, cluster);
      else if (isClusterFile) yield otherPortFinding(open, port, cluster);
    }
  },
});

function rejectsAnonymousClients(member: Member): boolean {
  if (listRequiredSchemes(member).length > 0) return true;
  const ports = portsOf(member).filter(({ facts }) => facts.serves === "sessions");
  return ports.length > 0 && ports.every(requiresCredentials);
}

function peersFinding(open: OpenInterface, { member }: Port, cluster: Cluster): Finding {
  const { role } = open;
  const isClusterFile = existingFilesAt(role) === undefined;
  const accept =
    "if something else restricts the ports, add `# mesosc: allow authentication-incomplete`, followed by your reason";
  const alternatives = isClusterFile
    ? [closeWithFirewall(open, cluster), accept]
    : ["restrict the ports with a firewall"];
  return {
    span: role.span,
    message: `${roleTitle(role)} authenticates its clients but not its servers, so anyone who can connect to ${describePorts(open)} can read and change all data`,
    label: "no authentication between servers",
    help: either([authenticatePeers(member), ...alternatives], ";\nor "),
  };
}

function otherPortFinding(open: OpenInterface, { member, span }: Port, cluster: Cluster): Finding {
  const { role, access } = open;
  const setting = targetAdvice(
    cluster,
    member,
    `set ${access.missing}, as \`mesosc explain authentication-incomplete\` describes`,
  );
  return {
    span,
    severity: "warning",
    message: `${roleTitle(role)} authenticates its clients, but anyone who can connect to ${describePorts(open)} can bypass that through ${access.through}`,
    label: "no authentication",
    help: either([setting, closeWithFirewall(open, cluster)], ";\nor "),
  };
}

/** "port 2888 or 3888", followed by "on zk3" unless they are open on all servers. */
function describePorts({ role, ports }: OpenInterface): string {
  const numbers = [...new Set(ports.map(({ port }) => String(port)))];
  const nodes = [...new Set(ports.map(({ member }) => member.node.name))];
  return `port ${formatList(numbers, "or")}${nodes.length < role.members.length ? ` on ${formatList(nodes)}` : ""}`;
}

const saslOptions = ["quorum.auth.enableSasl", "quorum.auth.learnerRequireSasl", "quorum.auth.serverRequireSasl"];

function authenticatePeers(member: Member): Help | undefined {
  const { role, settings } = member;
  if (saslOptions.some((name) => optionOf(member, name) === undefined)) return undefined;
  const file = settings.get(jaasOption);
  const isGenerated = file?.origin.kind === "derived";
  // `peer_users` can't be combined with the user's own JAAS file.
  if (existingFilesAt(role) !== undefined || (!isGenerated && isNameSet(member, jaasOption) === true)) {
    const enabled = assignments(
      role,
      saslOptions.map((name) => [name, "true"]),
    );
    return advise`add the sections \`QuorumServer\` and \`QuorumLearner\` to the JAAS file, and set ${enabled}`;
  }
  const hasPeerUsers = file?.value.kind === "content" && file.value.sections?.includes("peer_users") === true;
  const hasKerberos = member.kerberos !== undefined && member.kerberos.get("peers")?.text !== "false";
  const section = assignment(role, ["peer_users", "quorum"], 'secret("env:QUORUM_PASSWORD")');
  const overrides = saslOptions.filter((name) => isWritten(settings.get(name)) || member.unsetOptions.has(name));
  return together([
    ...(hasPeerUsers || hasKerberos ? [] : [advise`add ${section}`]),
    ...overrides.map((name) => removal(role, name)),
  ]);
}

function closeWithFirewall({ ports }: OpenInterface, cluster: Cluster): Help | undefined {
  const nodes = [...new Set(ports.map(({ member }) => member.node))].filter(({ firewall }) => firewall === undefined);
  if (nodes.length === 0) return "narrow the network ending in `/0`, for which the firewall admits everyone";
  const advice = firewallAdvice(cluster, nodes);
  if (advice === undefined) return undefined;
  if (cluster.nodes.every(({ firewall }) => firewall === undefined)) {
    // A user who has chosen `firewall = none` doesn't need the steps.
    const hasChosenNone = nodes.every(({ lacksFirewall }) => lacksFirewall !== true);
    return hasChosenNone ? describedAs("switch to `firewall = nftables`", [advice]) : advice;
  }
  const setting = onEach(nodes, ({ name }) => assignment({ kind: "node", name }, "firewall", "nftables"));
  return advise`set ${setting} for ${formatList(nodes.map(({ name }) => name))} too`;
}
