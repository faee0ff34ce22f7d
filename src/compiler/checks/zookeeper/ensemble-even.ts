// ensemble-even: an even number of voters, which tolerates no more failures than one fewer.
// Observed on four hosts with ZooKeeper 3.8.0: the ensemble survives one failure but not two, even with an observer.
import type { Ensemble } from "../../model/cluster.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { declareEnsembleCheck } from "../check.ts";
import { addNodes, demoteVoter, leaveOutLast, leaveOutStray, offer, promoteObservers } from "../resize.ts";
import { selectorSpan } from "../../model/spans.ts";
import { describeEvenCount, hasWeights, nameOf, toleratedFailures, votersOf } from "../../model/voters.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { roleTitle } from "../../model/role-title.ts";

export default declareEnsembleCheck({
  code: "ensemble-even",
  severity: "error",
  isExact: true,
  existingFiles: { about: "members" },
  title: "even number of ensemble voters",
  why: `ZooKeeper is available as long as more than half of its voters are up. Four voters have a quorum of three, so they tolerate one failure, the same as three voters, with one more host that can fail. Two voters tolerate no failures, which is worse than a single server. If a network partition splits an even ensemble in half, neither half has a quorum: the masters lose their leader, and so do Marathon and Chronos.

Each additional voter also makes writes slightly slower. If the extra host should only serve reads, make it an observer: it stores the data but does not vote.`,
  bad: `
node m[1..4] at 10.0.0.[1..4]
ensemble main on m[1..4]
                 ^^^^^^^ 4 voters tolerate only 1 failure, the same as 3`,
  good: ["on m[1..4]", "on m[1..3] { observers = m4 }"],
  *checkEnsemble(ensemble, cluster) {
    const voters = votersOf(ensemble).length;
    if (voters === 0 || voters % 2 === 1 || hasWeights(ensemble)) return;
    const more = promoteObservers(ensemble, 1) ?? addNodes(ensemble, 1, cluster);
    const fewer = voters > 2 ? [demoteVoter(ensemble), leaveOutLast(ensemble, cluster)] : [];
    yield {
      span: selectorSpan(ensemble),
      message: `${roleTitle(ensemble)} has an even number of voting servers: ${formatList(votersOf(ensemble).map(nameOf))}`,
      label: describeEvenCount(voters, "voters"),
      help: existingFilesAt(ensemble)
        ? adviceForLists(ensemble, voters)
        : `add another voter after \`on\`: ${voters + 1} voters tolerate ${toleratedFailures(voters + 1)}`,
      ...offer(leaveOutStray(ensemble, cluster), more, ...fewer),
    };
  },
});

function adviceForLists({ servers }: Ensemble, voters: number): string {
  const observer = servers.find((server) => server.observer);
  if (observer !== undefined)
    return `let ${nameOf(observer)} vote: remove its role \`observer\` on every server, or add another voter`;
  const add = `to the list on every server: ${voters + 1} voters tolerate ${toleratedFailures(voters + 1)}`;
  if (voters === 2) return `add a third server ${add}`;
  return `add a server ${add}\nor remove one, or end its address with \`:observer\` so that it doesn't vote`;
}
