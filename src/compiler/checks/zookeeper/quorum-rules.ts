// Determines how the servers of an ensemble count votes: by a plain majority, or by groups and weights.
import { firstOfEach, without } from "../../../support/group-by.ts";
import { settingsOf, type Ensemble, type EnsembleServer, type Member, type Setting } from "../../model/cluster.ts";
import { isIneffective } from "../../model/option-relations.ts";
import { isQuorum, readGroups, weightedQuorum, type Groups, type Quorum } from "../../model/quorum.ts";
import { isGroupOption, votersOf } from "../../model/voters.ts";

/** The groups and weights that are in effect on a server. Both are empty for a plain majority. */
export interface QuorumRule extends Groups {
  /** The IDs of the servers without which there is no quorum. */
  readonly needed: readonly string[];
  readonly member: Member;
  readonly settings: readonly Setting[];
}

/** One rule for each distinct configuration of the servers. Omits those with a group or weight that is invalid or a secret. */
export function quorumRulesOf({ members }: Ensemble): readonly QuorumRule[] {
  const known = members.flatMap((member) => {
    const settings = settingsOf(member).filter(
      (each) => isGroupOption(each.option.name) && !isIneffective(each, member),
    );
    const options = settings.map(({ option, text }) => [option.name, text] as const);
    const isUnknown =
      settings.some(({ secret }) => secret !== undefined) || [...member.invalidOptions].some(isGroupOption);
    return isUnknown ? [] : { member, settings, options };
  });
  const distinct = firstOfEach(known, ({ options }) => options.join(" "));
  return distinct.map(({ member, settings, options }) => ({
    member,
    settings,
    ...readGroups(options),
    needed: listNeeded(weightedQuorum(options) ?? []),
  }));
}

function listNeeded(quorum: Quorum): readonly string[] {
  const ids = quorum.flatMap((group) => Object.keys(group));
  return ids.filter((id) => !isQuorum(quorum, without(ids, [id])));
}

/**
 * The voters of which a quorum is a plain majority, or undefined if the quorum is hierarchical. Groups make no difference if
 * there is only one with equal weights (`group.1 = "1:2:3"`), or if each has a single vote. A weight of 0 is no vote.
 */
export function equalVotersOf(ensemble: Ensemble, rule: QuorumRule): readonly EnsembleServer[] | undefined {
  const voters = votersOf(ensemble);
  if (rule.groups.length === 0) return voters;
  const hasVote = (id: string): boolean => rule.weightOf([id]) > 0;
  const groups = rule.groups.map((ids) => ids.filter(hasVote));
  const weights = new Set(groups.flat().map((id) => rule.weightOf([id])));
  const isPlain = groups.length === 1 ? weights.size === 1 : groups.every((ids) => ids.length === 1);
  return isPlain ? voters.filter(({ id }) => hasVote(String(id))) : undefined;
}
