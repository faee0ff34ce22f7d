// masters-even: an even number of masters, which tolerates no more failures than one fewer.
import { describeEvenCount, majority, toleratedFailures } from "../../model/voters.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { nodeNames } from "../../model/role-title.ts";
import { declareCheck } from "../check.ts";
import { addNodes, leaveOutLast, leaveOutStray, offer, whereToAdd } from "../resize.ts";
import { selectorSpan } from "../../model/spans.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "masters-even",
  severity: "error",
  isExact: true,
  existingFiles: { about: "members", needs: ["all masters"] },
  title: "even number of masters",
  why: `The masters keep the list of agents in a replicated log, and a majority of them must confirm each write. With four masters that is three, so one can fail, the same as with three masters. With two masters it is both, so the cluster is down if either fails. Do not lower the quorum to half the masters: if the network splits, both halves would accept writes and lose each other's agents.

In addition, a new log is initialized only when 2 × quorum - 1 replicas respond, which is 5 for a quorum of 3. With four masters this never happens: each elected master gives up after a minute ("Failed to perform fetch within 1mins"), and so does the next.`,
  bad: `
node m[1..4] at 10.0.0.[1..4]
masters on m[1..4]
           ^^^^^^^ 4 masters tolerate only 1 failure, the same as 3`,
  good: "masters on m[1..3]",
  *run(cluster) {
    const { masters } = cluster;
    const count = masters?.members.length ?? 0;
    if (masters === undefined || count === 0 || count % 2 === 1) return;
    const fewer = count > 2 ? leaveOutLast(masters, cluster) : undefined;
    yield {
      span: selectorSpan(masters),
      message: `the cluster has an even number of masters: ${formatList(nodeNames(masters.members))}`,
      label: describeEvenCount(count, "masters"),
      help: existingFilesAt(masters)
        ? adviceWithQuorum(count)
        : `add another node ${whereToAdd(masters)}: ${count + 1} masters tolerate ${toleratedFailures(count + 1)}`,
      ...offer(leaveOutStray(masters, cluster), addNodes(masters, 1, cluster), fewer),
    };
  },
});

/** Without a cluster file, the quorum doesn't follow the number of masters. */
function adviceWithQuorum(count: number): string {
  const run = (masters: number): string => `to run ${masters} masters with a quorum of ${majority(masters)}`;
  return count === 2 ? `add one, ${run(3)}` : `add one, ${run(count + 1)}\nor remove one, ${run(count - 1)}`;
}
