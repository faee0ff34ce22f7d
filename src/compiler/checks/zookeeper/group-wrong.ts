// group-wrong: in an ensemble with groups, a voter that is not in exactly one group, or a group with a non-voter.
import { describedAs, removal, assignment, type Advice } from "../../diagnostics/advice.ts";
import { type Ensemble, type Member, type Setting, settingsOf } from "../../model/cluster.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { hasTrait } from "../../model/abilities.ts";
import { isIneffective, keysSetIn } from "../../model/option-relations.ts";
import { roleTitle } from "../../model/role-title.ts";
import { ifKnown } from "../../../support/secret.ts";
import { declareEnsembleCheck, type Finding } from "../check.ts";
import { selectorSpan, settingSpan } from "../../model/spans.ts";
import { distinctMembers } from "../../model/member-settings.ts";
import { isGroupOption, nameOf, votersOf } from "../../model/voters.ts";
import { readGroupOption } from "./quorum-rules.ts";

export default declareEnsembleCheck({
  code: "group-wrong",
  severity: "error",
  existingFiles: { about: "daemon" },
  title: "server not in exactly one group",
  why: `If an ensemble has groups (\`group.1 = "1:2:3"\`), each voter must be in exactly one group, and groups can contain only the IDs of voters. Otherwise ZooKeeper does not start.

This usually happens when an ensemble grows: mesosc adds the new server to the server list, but you have to assign it to a group. If a group is a secret, this is only a warning, which doesn't show the IDs.`,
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
      if (groups.length === 0) continue;
      if (countsGroupMembers(ensemble, member) && ensemble.servers.length < 2) continue;
      const findings =
        ifKnown(() => [
          ...checkEachVoterHasOneGroup(ensemble, groups),
          ...checkGroupsHaveOnlyVoters(ensemble, groups, member),
        ]) ?? [];
      const secretGroup = groups.find(({ secret }) => secret !== undefined);
      if (secretGroup === undefined) yield* findings;
      else if (findings.length > 0) yield describeWithoutIds(ensemble, secretGroup);
    }
  },
});

/** The usual findings would show which IDs the secret contains. */
function describeWithoutIds(ensemble: Ensemble, secretGroup: Setting): Finding {
  return {
    span: settingSpan(secretGroup, ensemble),
    severity: "warning",
    message: `the groups of ${roleTitle(ensemble)} don't match its voters`,
    label: "the IDs are a secret, and aren't shown",
    help: "put the ID of each voter in exactly one group, and remove all other IDs",
  };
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
  return readGroupOption(group).split(":");
}

function isFromExistingFiles(ensemble: Ensemble): boolean {
  return existingFilesAt(ensemble) !== undefined;
}
