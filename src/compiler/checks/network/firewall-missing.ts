// firewall-missing: a cluster file that doesn't say who may connect.
import { advise, assignment, clusterOwner, either, type Advice } from "../../diagnostics/advice.ts";
import type { Fix } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Cluster, Member, Node, Role } from "../../model/cluster.ts";
import { anonymousListenersOf, requiresCredentials } from "../../model/network/anonymous-ports.ts";
import { portsOf } from "../../model/network/ports.ts";
import { isNameSet } from "../../model/option-values.ts";
import { roleTitle } from "../../model/role-title.ts";
import { findUnboundListener, type UnboundListener } from "../../model/network/bindings.ts";
import { loopbackAddressOf } from "../../model/network/loopback.ts";
import { declareCheck } from "../check.ts";
import { addClusterSetting } from "../fixes.ts";
import { firewallAdvice, oldestKernel, supportsFirewall } from "./firewall-advice.ts";

export default declareCheck({
  code: "firewall-missing",
  severity: "error",
  isAssumption: true,
  rank: "security",
  // Only a cluster file declares the firewall.
  existingFiles: false,
  title: "cluster that doesn't say who may connect",
  why: `By default, ZooKeeper and Mesos accept every connection. Anyone who can reach ZooKeeper can read and change all of its data, and anyone who can reach Mesos can run commands as root on the agents. A firewall prevents that, but it also blocks every client that isn't declared. Neither choice is safe for every cluster, so \`firewall\` has no default.

Set \`firewall = nftables\` in the cluster block, and declare the clients. If something else restricts the ports, such as a security group or your own rules, set \`firewall = none\`. A node's block can override either value. A node needs neither if all of its listeners are bound to a loopback address, which is the default for a node at 127.0.0.1.

An ensemble without Mesos needs no \`firewall\` if each of its ports requires authentication or is bound to a loopback address. That takes \`users\` and \`peer_users\`, or \`kerberos\`, or \`tls = true\` without a plaintext port. The metrics port has no authentication. Neither do the four-letter words, so \`4lw.commands.whitelist\` must not enable those that list znodes: \`dump\`, \`wchc\`, \`wchp\` or \`*\`.

If the cluster was deployed without \`firewall\`, \`firewall = none\` changes no file on its hosts. The commands that you may need in an outage, such as \`status\`, \`restart\` and \`restore\`, work in spite of this error.`,
  bad: `
cluster c { os = debian12 }
        ^ no \`firewall\`
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3] { packaging = tarball  version = 3.9.7 }
client kafka at 10.30.0.0/24`,
  good: ["os = debian12", "os = debian12  firewall = nftables"],
  complete: true,
  *run(cluster) {
    // An external ensemble has no members, and a node without a role has no ports.
    const open = cluster.roles
      .map((role) => ({ role, members: role.members.filter(lacksStatement) }))
      .filter(({ members }) => members.length > 0);
    const nodes = [...new Set(open.flatMap(({ members }) => members.map(({ node }) => node)))];
    const [first] = nodes;
    if (first === undefined) return;

    const isSetElsewhere = cluster.nodes.some(({ lacksFirewall }) => lacksFirewall !== true);
    const where = isSetElsewhere ? ` for ${formatList(nodes.map(({ name }) => name))}` : "";
    const members = open.flatMap((each) => each.members);
    const remaining = listRemainingPorts(members);
    const scope = where + (remaining.length > 0 ? "" : describeUnbound(members));
    const roles = open.map(({ role }) => role);
    const firewall = firewallAdvice(cluster, nodes);
    const titles = formatList(roles.map(roleTitle));
    const risk =
      remaining.length > 0
        ? `anyone can connect to ${titles} without credentials on ${formatList(remaining)}`
        : `anyone who can connect to ${titles} can ${describeHarm(roles, cluster)}`;
    yield {
      span: isSetElsewhere ? first.span : cluster.span,
      message: `\`firewall\` isn't set${scope}: ${risk}`,
      label: "no `firewall`",
      help: firewall === undefined ? helpWithoutFirewall(nodes) : either([firewall, keepOpen], ";\nor "),
      helpIfDeployed: firewall && either([firewall, advise`${keepOpen}; that changes no file on a host`], ";\nor "),
      fix: firewall && enableFirewall(cluster),
      otherFix: addClusterSetting(cluster, "firewall = none"),
    };
  },
});

function lacksStatement(member: Member): boolean {
  if (member.node.lacksFirewall !== true || findUnboundListener(member) === undefined) return false;
  // Mesos' processes accept each other's messages without authentication, so only ZooKeeper can do without a firewall.
  return member.role.kind !== "ensemble" || anonymousListenersOf(member).length > 0;
}

/** On a loopback node, the user expects every port to be bound: ", and port 10000 (API) of framework m3s isn't …". */
function describeUnbound(members: readonly Member[]): string {
  const member = members.find(({ node }) => loopbackAddressOf(node) !== undefined);
  const listener = member && findUnboundListener(member);
  if (member === undefined || listener === undefined) return "";
  return `, and ${describeListener(listener)} of ${roleTitle(member.role)} isn't bound to loopback`;
}

function describeListener({ port, purpose }: UnboundListener): string {
  return `${port === undefined ? "a port" : `port ${port}`} (${purpose})`;
}

/** The ports that are still open, if all members are ZooKeeper servers that require credentials on another port. */
function listRemainingPorts(members: readonly Member[]): readonly string[] {
  const hasBegun = (member: Member): boolean =>
    member.role.kind === "ensemble" &&
    portsOf(member).some((port) => port.facts.serves !== "monitoring" && requiresCredentials(port));
  return members.every(hasBegun) ? [...new Set(members.flatMap(anonymousListenersOf).map(describeListener))] : [];
}

/** With authentication, only what remains open is named. */
function describeHarm(roles: readonly Role[], { masters }: Cluster): string {
  if (roles.some(({ kind }) => kind !== "ensemble")) {
    const hasCredentials = masters?.members.some((member) => isNameSet(member, "credentials") === true) === true;
    return hasCredentials
      ? "use each interface that requires no password, and forge messages between Mesos' processes"
      : "run commands as root";
  }
  return "read and change all data";
}

const none = assignment(clusterOwner, "firewall", "none");
const keepOpen = advise`set ${none} if something else restricts the ports`;

function helpWithoutFirewall(nodes: readonly Node[]): Advice {
  const tooOld = nodes.filter(({ platform }) => !supportsFirewall(platform));
  const subject = tooOld.length === nodes.length ? "these hosts" : formatList(tooOld.map(({ name }) => name));
  const place = tooOld.length === nodes.length ? "the cluster block" : "the cluster block, or only in their blocks";
  return advise`mesosc's firewall needs Linux ${oldestKernel} or newer, so it can't protect ${subject};\nrestrict the ports that \`mesosc ports\` lists by other means, and set ${none} in ${place}`;
}

/** The clients are left to the user, whom `firewall-no-clients` asks for them. */
function enableFirewall(cluster: Cluster): Fix | undefined {
  const fix = addClusterSetting(cluster, "firewall = nftables");
  return fix && { ...fix, isUnfinished: true };
}
