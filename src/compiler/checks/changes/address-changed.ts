// address-changed: nodes whose address differs from the previous compile, so their hosts may have been replaced.
import { formatList } from "../../diagnostics/wording.ts";
import { declareChangeCheck } from "../check.ts";
import { groupBy } from "../../../support/group-by.ts";
import { spanKey } from "../../model/spans.ts";
import { inClusterFile } from "../../text/source.ts";

export default declareChangeCheck({
  code: "address-changed",
  severity: "information",
  title: "changed node address",
  why: `When the address of a node changes, either its host has a new address or a different host has taken over the node's name. mesosc can't determine which from the cluster file.

\`mesosc plan\` assumes that the host was replaced: it stops the services on the old host and starts new ones, which replicate their data from their peers. \`mesosc apply\` follows the same plan. If it finds the old services at the new address, it records that the host is the same, and plans again.

If you deploy manually, stop the services on the old host yourself: two ZooKeeper servers with the same ID interfere with each other. If an agent's host only has a new address, drain the agent first, because it refuses to restart with a different \`hostname\`.`,
  bad: {
    before: "masters on m[1..3]",
    "cluster.mesos": `
node m[1..3] at 10.0.0.[1,9,3]
                ^^^^^^^^^^^^^^ m2 was at 10.0.0.2`,
  },
  good: `
node n[1..3] at 10.0.0.[1..3]
ensemble main on n[1..3]
masters on n[1..3]`,
  *compare({ nodes, roles }, previous) {
    const running = new Set(roles.flatMap(({ members }) => members.map(({ node }) => node)));
    const known = new Set(previous.nodes.map(({ address }) => address));
    const current = new Set(nodes.map(({ address }) => address?.text));
    const before = new Map(previous.nodes.map(({ name, address }) => [name, address]));
    const moves = nodes.flatMap((node) => {
      const from = before.get(node.name);
      // If another node has the old address, the host was only renamed.
      const isMoved = from !== undefined && !current.has(from) && !known.has(node.address?.text);
      return isMoved && running.has(node) && node.address !== undefined
        ? [{ name: node.name, from, span: inClusterFile(node.address.span) }]
        : [];
    });
    for (const group of groupBy(moves, ({ span }) => spanKey(span)).values()) {
      const [{ name, from, span }, ...others] = group;
      const isOne = others.length === 0;
      yield {
        span,
        message: `${formatList(group.map((move) => move.name))} ${isOne ? "has a new address" : "have new addresses"}`,
        label: `${name} was at ${from}`,
        help: "`mesosc apply` orders the steps; if you deploy manually, follow those of `mesosc plan`",
      };
    }
  },
});
