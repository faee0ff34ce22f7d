// group-wrong: in an ensemble with groups, a voter that is not in exactly one group, a group with a non-voter, or no quorum.
import { describedAs, removal, assignment, type Advice } from "../../diagnostics/advice.ts";
import { type Ensemble, type Member, type Setting, settingsOf } from "../../model/cluster.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { hasTrait } from "../../model/abilities.ts";
import { isIneffective, keysSetIn } from "../../model/option-relations.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareEnsembleCheck, type Finding } from "../check.ts";
import { selectorSpan, settingSpan } from "../../model/spans.ts";
import { distinctMembers } from "../../model/member-settings.ts";
import { isGroupOption, nameOf, votersOf } from "../../model/voters.ts";
import { isQuorum, weightedQuorum } from "../../model/quorum.ts";
import { quorumRulesOf } from "./quorum-rules.ts";

export default declareEnsembleCheck({
  code: "group-wrong",
  severity: "error",
  existingFiles: { about: "daemon" },
  title: "groups that don't match the voters",
  why: `If an ensemble has groups (\`group.1 = "1:2:3"\`), each voter must be in exactly one group, and groups can contain only the IDs of voters. Otherwise ZooKeeper does not start.

This usually happens when an ensemble grows: mesosc adds the new server to the server list, but you have to assign it to a group.

The voters must also have enough weight to form a quorum. If every weight is 0, the servers start, but never elect a leader.`,
  bad: `
ensemble main on m[1..3] { group.1 = "1:2" }
                 ^^^^^^^ m3 has ID 3`,
  good: ["1:2", "1:2:3"],
  *checkEnsemble(ensemble) {
    for (const member of distinctMembers(ensemble.members, [
      ...keysSetIn(ensemble).filter(isGroupOption),
      "oraclePath",
    ])) {
      const groups = findGroups(member);
      // `group-secret` reports a secret, whose IDs no message may show.
      if (groups.length === 0 || groups.some(({ secret }) => secret !== undefined)) continue;
      if (countsGroupMembers(ensemble, member) && ensemble.servers.length < 2) continue;
      const findings = [
        ...checkEachVoterHasOneGroup(ensemble, groups),
        ...checkGroupsHaveOnlyVoters(ensemble, groups, member),
      ];
      const hasError = findings.some(({ severity }) => severity === undefined);
      yield* hasError ? findings : [...findings, ...checkQuorumIsPossible(ensemble, member)];
    }
  },
});

/** Even all voters are no quorum if every weight is 0, or if servers that don't vote have too much of the weight. */
function* checkQuorumIsPossible(ensemble: Ensemble, member: Member): Iterable<Finding> {
  // A standalone server holds no election.
  if (ensemble.servers.length < 2) return;
  for (const { settings } of quorumRulesOf({ ...ensemble, members: [member] })) {
    const quorum = weightedQuorum(settings.map(({ option, text }) => [option.name, text])) ?? [];
    if (
      isQuorum(
        quorum,
        votersOf(ensemble).map(({ id }) => String(id)),
      )
    )
      continue;
    const weights = settings.filter(({ option }) => option.name.startsWith("weight."));
    yield {
      span: settingSpan(weights[0], ensemble),
      message: `${roleTitle(ensemble)} can never have a quorum, because ${quorum.length === 0 ? "every weight is 0" : "its voters have too little of the weight"}`,
      label: "no leader can be elected",
      help: "give the voters more than half of the weight in more than half of the groups",
    };
  }
}

function findGroups(member: Member): readonly Setting[] {
  return settingsOf(member).filter(
    (setting) => setting.option.name.startsWith("group.") && !isIneffective(setting, member),
  );
}

/**
 * Old versions of ZooKeeper require as many IDs in the groups as there are voters, and ignore the groups of a standalone
 * server. This distinction is made only for existing files. A cluster file has the same rules in every version.
 */
function countsGroupMembers(ensemble: Ensemble, member: Member): boolean {
  return isFromExistingFiles(ensemble) && hasTrait(member, "counts-group-members");
}

function* checkEachVoterHasOneGroup(ensemble: Ensemble, groups: readonly Setting[]): Iterable<Finding> {
  const isExisting = isFromExistingFiles(ensemble);
  for (const server of votersOf(ensemble)) {
    // A zoo.cfg must also have a group for the servers whose own files weren't given.
    if (server.member === undefined && !isExisting) continue;
    const id = String(server.id);
    const ownGroups = groups.filter((group) => parseIds(group).includes(id));
    if (ownGroups.length === 1) continue;

    const name = nameOf(server);
    const nodes = server.member === undefined ? [] : [server.member.node.name];
    const label = isExisting ? undefined : `${name} has ID ${id}`;
    if (ownGroups.length === 0) {
      const message = `${name} is a voter, but isn't in any group`;
      yield { span: selectorSpan(ensemble), nodes, message, label, help: `add ${id} to one of the groups` };
    } else {
      const message = `${name} is in several groups: ${ownGroups.map(({ option }) => option.name).join(" and ")}`;
      yield {
        span: settingSpan(ownGroups[1], ensemble),
        nodes,
        message,
        label,
        help: ownGroups[1] && removeFromGroup(id, ownGroups[1], ensemble),
      };
    }
  }
}

function removeFromGroup(id: string, group: Setting, ensemble: Ensemble): Advice {
  const rest = parseIds(group).filter((each) => each !== id);
  const { name } = group.option;
  const change = rest.length === 0 ? removal(ensemble, name) : assignment(ensemble, name, `"${rest.join(":")}"`);
  return describedAs(`remove ${id} from the group`, [change]);
}

function* checkGroupsHaveOnlyVoters(ensemble: Ensemble, groups: readonly Setting[], member: Member): Iterable<Finding> {
  const serversById = new Map(ensemble.servers.map((server) => [String(server.id), server]));
  for (const group of groups) {
    const span = settingSpan(group, ensemble);
    for (const id of parseIds(group)) {
      const server = serversById.get(id);
      // ZooKeeper tolerates the ID of a non-voter if that ID has a weight.
      const isTolerated = member.settings.has(`weight.${id}`) && !countsGroupMembers(ensemble, member);
      const help = removeFromGroup(id, group, ensemble);
      if (server === undefined) {
        const message = `${group.option.name} contains ${id}, but no server has this ID`;
        const finding = { span, message, label: "unknown ID", help };
        yield isTolerated && isFromExistingFiles(ensemble) ? { severity: "warning", ...finding } : finding;
      } else if (server.observer && !isTolerated) {
        const message = `${group.option.name} contains ${id}, but ${nameOf(server)} is an observer`;
        yield { span, message, label: `${id} is an observer`, help };
      }
    }
  }
}

function parseIds(group: Setting): readonly string[] {
  return group.text.split(":");
}

function isFromExistingFiles(ensemble: Ensemble): boolean {
  return existingFilesAt(ensemble) !== undefined;
}
