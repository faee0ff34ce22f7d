// wildcard-stray: a wildcard that also selects nodes with unrelated names.
import { formatList } from "../../diagnostics/wording.ts";
import type { Role } from "../../model/cluster.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import { spanText } from "../../text/source.ts";
import { declareRoleCheck } from "../check.ts";
import { leaveOut, namedNodes, offer, replaceWildcard } from "../resize.ts";
import { findStrays } from "../strays.ts";

export default declareRoleCheck({
  code: "wildcard-stray",
  severity: "information",
  // Only a cluster file has selectors.
  existingFiles: false,
  title: "wildcard that selects differently named nodes",
  why: `A wildcard selects every node whose name matches, including nodes that are declared later for another purpose. \`m*\` is meant for m1, m2 and m3, but it also makes mail1 a ZooKeeper voter or a Mesos master. The quorum then depends on a host that nobody maintains as part of it.

mesosc judges only by the names. If the nodes belong to the role, list them in the selector instead of using the wildcard.`,
  bad: `
node m[1..3]    at 10.0.0.[1..3]
node mail[1..2] at 10.0.2.[1..2]
ensemble main on m*
                 ^^ also matches mail1 and mail2`,
  good: ["on m*", "on m* except mail[1..2]"],
  *checkRole(role, cluster) {
    const strays = findStrays(role, namedNodes(role));
    const [first] = strays;
    if (first?.wildcard === undefined) return;
    const names = formatList(nodeNames(strays));
    const removal = keepsParity(role, strays.length) ? leaveOut(role, strays, cluster) : undefined;
    yield {
      span: first.span,
      message: `\`${spanText(first.wildcard)}\` also selects ${names} for ${roleTitle(role)}, perhaps by accident`,
      label: `also matches ${names}`,
      help: "list the intended nodes instead of using the wildcard",
      ...offer(removal, replaceWildcard(role, first.wildcard)),
    };
  },
});

/** Voters and masters must remain odd in number. */
function keepsParity({ kind }: Role, removedCount: number): boolean {
  return removedCount % 2 === 0 || (kind !== "ensemble" && kind !== "masters");
}
