// firewall-unsupported: a firewall that a node can't load, or ports that it can't restrict.
import { groupBy } from "../../../support/group-by.ts";
import { advise, assignment, onEach } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { membersOn, type Cluster, type Node, type Role } from "../../model/cluster.ts";
import { firewallLoaderOf } from "../../model/network/firewall-loader.ts";
import { taskPortsOf } from "../../model/network/offered-ports.ts";
import { roleTitle } from "../../model/role-title.ts";
import { spanKey } from "../../model/spans.ts";
import { firewallScriptPath } from "../../record/firewall-rules.ts";
import type { Span } from "../../text/source.ts";
import { declareCheck, type Finding } from "../check.ts";
import { oldestKernel, supportsFirewall } from "./firewall-advice.ts";

export default declareCheck({
  code: "firewall-unsupported",
  severity: "error",
  rank: "security",
  // Only a cluster file declares the firewall.
  existingFiles: false,
  title: "unsupported use of the firewall",
  why: `The generated rules need nftables on Linux ${oldestKernel} or newer. On an older system, loading them fails, and the rollout stops.

An agent that reads \`resources\` from a file on its host gets a warning, because its task ports are unknown. They stay open, unless they are among the kernel's random TCP ports. The clients of its tasks may connect to all of those, including the executors' ports.

With a custom init system that doesn't use init scripts, mesosc can't load the rules at boot. A notice shows the command that you have to run then.`,
  complete: true,
  bad: `
cluster prod { os = ubuntu16.04  firewall = nftables }
                                            ^^^^^^^^ needs Linux 4.10 or newer
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk*
client app at 10.30.0.0/24 { zk = main/app }`,
  good: ["ubuntu16.04", "debian12"],
  *run(cluster) {
    const protectedNodes = cluster.nodes.flatMap((node) =>
      node.firewall === undefined || membersOn(cluster, node).length === 0 ? [] : { node, span: node.firewall.span },
    );
    for (const group of groupBy(
      protectedNodes,
      ({ node, span }) => `${spanKey(span)} ${node.platform.name}`,
    ).values()) {
      const [{ node, span }] = group;
      const { kernel, title } = node.platform;
      if (supportsFirewall(node.platform)) continue;
      const nodes = group.map((each) => each.node.name);
      yield {
        span,
        nodes,
        message: `the firewall isn't supported on ${formatList(nodes)}: ${title} has Linux ${kernel ?? ""}`,
        label: `needs Linux ${oldestKernel} or newer`,
        help: advise`set ${onEach(nodes, (name) => assignment({ kind: "node", name }, "firewall", "none"))} in the block of these nodes, and write your own rules from \`mesosc ports\``,
      };
    }
    if (protectedNodes.length > 0) for (const role of cluster.roles) yield* unknownTaskPorts(role);
    for (const group of groupBy(protectedNodes, ({ span }) => spanKey(span)).values()) {
      const nodes = group.map(({ node }) => node);
      yield* unloadedAtBoot(cluster, nodes, group[0].span);
    }
  },
});

function* unloadedAtBoot(cluster: Cluster, protectedNodes: readonly Node[], span: Span): Generator<Finding> {
  const members = protectedNodes
    .map((node) => membersOn(cluster, node))
    .filter((onNode) => onNode.every((member) => firewallLoaderOf(member) === undefined))
    .flat();
  for (const [init, group] of groupBy(members, (member) => member.init.title)) {
    const nodes = [...new Set(group.map(({ node }) => node.name))];
    yield {
      span,
      nodes,
      severity: "information",
      message: `${init} doesn't load the firewall at boot on ${formatList(nodes)}`,
      label: "the ports may be open after a reboot",
      help: `unless the hosts boot with systemd, run \`sh ${firewallScriptPath(cluster.name)} start\` at boot, before the services start`,
    };
  }
}

function* unknownTaskPorts(role: Role): Generator<Finding> {
  if (!role.members.some((member) => member.node.firewall !== undefined && taskPortsOf(member) === undefined)) return;
  yield {
    span: role.span,
    severity: "warning",
    message: `the firewall can't restrict the task ports of ${roleTitle(role)}`,
    label: "open to every address",
    help: "write `resources` in the cluster file",
  };
}
