// ensemble-groups: groups or weights that make one server or one group a single point of failure.
import { describedAs, removal } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Ensemble, Setting } from "../../model/cluster.ts";
import { describeEvenCount, nameOf, votersOf } from "../../model/voters.ts";
import { settingSpan } from "../../model/spans.ts";
import { declareEnsembleCheck, type Finding } from "../check.ts";
import { equalVotersOf, quorumRulesOf, type QuorumRule } from "./quorum-rules.ts";
import { roleTitle } from "../../model/role-title.ts";

export default declareEnsembleCheck({
  code: "ensemble-groups",
  severity: "warning",
  existingFiles: {},
  title: "groups without fault tolerance",
  why: `With groups (\`group.1 = "1:2:3"\`), a quorum requires more than half of the weight in more than half of the groups. If one server has half of its group's weight, or if there are only two groups, the ensemble becomes unavailable as soon as that server or either group fails. For example, two groups for two datacenters are worse than no groups: without groups, the ensemble at least survives the loss of the smaller datacenter.

To survive the loss of any datacenter, use three datacenters with one group each. Four groups tolerate the loss of only one, the same as three.`,
  bad: `
ensemble main on m[1..3] { group.1 = "1:2:3"  weight.1 = 2 }
                                                         ^ no quorum without m1`,
  good: ["  weight.1 = 2", ""],
  *checkEnsemble(ensemble) {
    const voters = votersOf(ensemble);
    for (const rule of voters.length < 2 ? [] : quorumRulesOf(ensemble)) {
      const grouped = new Set(rule.groups.flat());
      // `group-wrong` reports voters that are in no group, and `ensemble-even` an even number of equal votes.
      const hasAllVoters = voters.every(({ id }) => grouped.has(String(id)) || rule.weightOf([String(id)]) === 0);
      const isEven = (equalVotersOf(ensemble, rule)?.length ?? 1) % 2 === 0;
      if (hasAllVoters && !isEven) yield* checkRule(ensemble, rule);
    }
  },
});

function* checkRule(ensemble: Ensemble, { settings, groups, needed, weightOf }: QuorumRule): Iterable<Finding> {
  const isWeight = ({ option }: Setting): boolean => needed.some((id) => option.name === `weight.${id}`);
  const span = settingSpan(settings.find(isWeight) ?? settings[0], ensemble);
  const title = roleTitle(ensemble);
  const help = describedAs(
    "remove the groups, so that any majority of the servers is a quorum",
    settings.map(({ option }) => removal(ensemble, option.name)),
  );
  const essential = votersOf(ensemble).filter(({ id }) => needed.includes(String(id)));
  const names = essential.map(nameOf);
  if (names.length > 0) {
    yield {
      span,
      nodes: essential.flatMap(({ member }) => member?.node.name ?? []),
      message: `${title} has a majority only while ${formatList(names)} ${names.length === 1 ? "is" : "are"} up`,
      label: names.length === 1 ? `no quorum without ${formatList(names)}` : "no quorum if one of them fails",
      help,
    };
  } else if (groups.length === 2) {
    yield {
      span,
      message: `${title} requires a majority in both of its groups`,
      label: "no quorum if one of them fails",
      help,
    };
  } else if (groups.length > 0 && groups.length % 2 === 0) {
    const label = describeEvenCount(groups.length, "groups");
    yield { span, message: `${title} has an even number of groups`, label, help: "use an odd number of groups" };
  } else {
    // With `1:4`, `2` and `3`, neither the servers 1 and 2 nor the servers 3 and 4 have a quorum.
    const count = votersOf(ensemble).filter(({ id }) => weightOf([String(id)]) > 0).length;
    const even = groups.find((ids) => weightOf(ids) % 2 === 0);
    if (count % 2 === 1 || even === undefined) return;
    yield {
      span,
      message: `${title} has an even number of voters, and the group ${even.join(":")} has an even number of votes`,
      label: "a network partition can leave both sides without a quorum",
      help: "give each group an odd number of votes",
    };
  }
}
