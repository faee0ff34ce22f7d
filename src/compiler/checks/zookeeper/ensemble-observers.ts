// ensemble-observers: observers in an ensemble with too few voters.
// Observed on three hosts with ZooKeeper 3.8.0: with one voter and two observers, all exit with "Observers w/o quorum".
import { pluralize } from "../../diagnostics/wording.ts";
import { type Member, settingOf } from "../../model/cluster.ts";
import { declareEnsembleCheck } from "../check.ts";
import { offer, promoteObservers } from "../resize.ts";
import { selectorSpan } from "../../model/spans.ts";
import { votersOf } from "../../model/voters.ts";
import { roleTitle } from "../../model/role-title.ts";

export default declareEnsembleCheck({
  code: "ensemble-observers",
  severity: "error",
  allowable: false,
  existingFiles: { about: "members" },
  title: "too few voters for observers",
  why: `Observers replicate the ensemble's data but don't vote. ZooKeeper refuses to start with observers alone ("Observers w/o participants is an invalid configuration"). It also refuses to start with observers and a single voter ("Observers w/o quorum"), because a single voter runs in standalone mode and doesn't replicate. Since 3.5, \`standaloneEnabled = false\` allows the second case.`,
  bad: `
node m[1..5] at 10.0.0.[1..5]
ensemble main on m1 { observers = m[2..5] }
                 ^^ ZooKeeper does not start`,
  good: ["m1 { observers = m[2..5]", "m[1..3] { observers = m[4..5]"],
  *checkEnsemble(ensemble) {
    const voters = votersOf(ensemble).length;
    const observers = ensemble.servers.length - voters;
    const alone = voters === 1 && ensemble.members.every(isStandalone);
    if (ensemble.members.length === 0 || observers === 0 || (voters !== 0 && !alone)) return;
    yield {
      span: selectorSpan(ensemble),
      message: `${roleTitle(ensemble)} has ${pluralize(observers, "observer")} but ${voters === 0 ? "no voters" : "only 1 voter"}`,
      label: "ZooKeeper does not start",
      help: "use three voters, or remove the observers",
      ...offer(promoteObservers(ensemble, 3 - voters)),
    };
  },
});

function isStandalone(member: Member): boolean {
  return settingOf(member, "standaloneEnabled")?.text !== "false" && !member.invalidOptions.has("standaloneEnabled");
}
