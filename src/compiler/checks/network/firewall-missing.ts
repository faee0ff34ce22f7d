// firewall-missing: a cluster file that doesn't say who may connect.
import { advise, assignment, clusterOwner, either, type Advice } from "../../diagnostics/advice.ts";
import type { Fix } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { listRequiredSchemes } from "../../model/clients/client-credentials.ts";
import { membersOf, type Cluster, type Member, type Node, type Role } from "../../model/cluster.ts";
import { isNameSet } from "../../model/option-values.ts";
import { roleTitle } from "../../model/role-title.ts";
import { findUnboundListener } from "../../model/network/bindings.ts";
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

If the cluster was deployed without \`firewall\`, \`firewall = none\` changes no file on its hosts. The commands that you may need in an outage, such as \`status\`, \`restart\` and \`restore\`, work in spite of this error.`,
  bad: `
cluster c { os = debian12 }
        ^ no \`firewall\`
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3]
client kafka at 10.30.0.0/24`,
  good: ["os = debian12", "os = debian12  firewall = nftables"],
  complete: true,
  *run(cluster) {
    // An external ensemble has no members, and a node without a role has no ports.
    const open = cluster.roles
      .map((role) => ({ role, members: role.members.filter((member) => lacksStatement(role, member, cluster)) }))
      .filter(({ members }) => members.length > 0);
    const nodes = [...new Set(open.flatMap(({ members }) => members.map(({ node }) => node)))];
    const [first] = nodes;
    if (first === undefined) return;

    const isSetElsewhere = cluster.nodes.some(({ lacksFirewall }) => lacksFirewall !== true);
    const where = isSetElsewhere ? ` for ${formatList(nodes.map(({ name }) => name))}` : "";
    const scope = where + describeUnbound(open.flatMap(({ members }) => members));
    const roles = open.map(({ role }) => role);
    const firewall = firewallAdvice(cluster, nodes);
    yield {
      span: isSetElsewhere ? first.span : cluster.span,
      message: `\`firewall\` isn't set${scope}: anyone who can connect to ${formatList(roles.map(roleTitle))} can ${describeHarm(roles, cluster)}`,
      label: "no `firewall`",
      help: firewall === undefined ? helpWithoutFirewall(nodes) : either([firewall, keepOpen], ";\nor "),
      fix: firewall && enableFirewall(cluster),
      otherFix: addClusterSetting(cluster, "firewall = none"),
    };
  },
});

function lacksStatement(role: Role, member: Member, cluster: Cluster): boolean {
  if (member.node.lacksFirewall !== true || findUnboundListener(member) === undefined) return false;
  return !needsNoStatement(role, member, cluster);
}

/** On a loopback node, the user expects every port to be bound: ", and port 10000 (API) of framework m3s isn't …". */
function describeUnbound(members: readonly Member[]): string {
  const member = members.find(({ node }) => loopbackAddressOf(node) !== undefined);
  const listener = member && findUnboundListener(member);
  if (member === undefined || listener === undefined) return "";
  const port = listener.port === undefined ? "a port" : `port ${listener.port}`;
  return `, and ${port} (${listener.purpose}) of ${roleTitle(member.role)} isn't bound to loopback`;
}

/** Whether the member's ports are safe without a firewall. */
function needsNoStatement(_role: Role, _member: Member, _cluster: Cluster): boolean {
  return false;
}

/** With authentication, only what remains open is named. */
function describeHarm(roles: readonly Role[], { masters }: Cluster): string {
  if (roles.some(({ kind }) => kind !== "ensemble")) {
    const hasCredentials = masters?.members.some((member) => isNameSet(member, "credentials") === true) === true;
    return hasCredentials
      ? "use each interface that requires no password, and forge messages between Mesos' processes"
      : "run commands as root";
  }
  const requiresLogin = membersOf(roles).every((member) => listRequiredSchemes(member).length > 0);
  return requiresLogin ? "use the ports that require no authentication" : "read and change all data";
}

const none = assignment(clusterOwner, "firewall", "none");
const keepOpen = advise`set ${none} if something else restricts the ports; that changes no file on a host`;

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
