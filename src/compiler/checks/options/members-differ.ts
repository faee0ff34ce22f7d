// members-differ: members of a role with different values for an option that must be uniform.
import type { Group } from "../../../support/group-by.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { familyOf } from "../../catalog/option.ts";
import { zkUses } from "../../model/clients/zk-uses.ts";
import { keysSetIn } from "../../model/option-relations.ts";
import { type Member, type Role, settingOf } from "../../model/cluster.ts";
import { effectiveText, optionOf } from "../../model/member-settings.ts";
import { nodeNames, roleTitle } from "../../model/role-title.ts";
import { ifKnown, isSameText, type Text } from "../../../support/secret.ts";
import { declareRoleCheck, type Finding } from "../check.ts";
import { isWritten, settingSpan, writtenKey } from "../../model/spans.ts";
import { spellName } from "../../diagnostics/spell.ts";

export default declareRoleCheck({
  code: "members-differ",
  severity: "warning",
  existingFiles: { help: "use the same value on every host" },
  title: "inconsistent settings within a role",
  why: `Only one master, or one instance of Marathon or Chronos, is the leader at any time. If the members have different settings, the cluster's behavior changes with each election: agents that one master accepts are rejected by the next, or tasks start running as a different user.

The credentials in their ZooKeeper URL must be the same too. Only the user that created a znode can write to it, so a member with other credentials, or without any, can't take part in the election.

Ensemble members with different tick times apply different timeouts: a member with a tick of 100 ms keeps joining and leaving an ensemble that uses 2000 ms.`,
  bad: `
framework marathon on m[1..3] {
  mesos_role = web
  on m3 { mesos_role = batch }
                       ^^^^^ web on the other members
}`,
  good: "framework marathon on m[1..3] { mesos_role = web }",
  *checkRole(role) {
    for (const key of uniformKeys(role)) {
      if (!role.members.some((member) => isWritten(settingOf(member, key)))) continue;
      const [most, ...rest] = ifKnown(() => groupsOf(role.members, key)) ?? [];
      if (most === undefined) continue;
      for (const group of rest) {
        const written = [group, most].map(([member]) => settingOf(member, key)).find((each) => isWritten(each));
        const nodes = nodeNames(group);
        const subject = `${written === undefined ? spellName(role, key) : writtenKey(written)} of ${roleTitle(role)}`;
        const [text, others] = [shownText(group[0], key), shownText(most[0], key)];
        const isHidden = text === others;
        yield {
          span: settingSpan(written, role),
          nodes,
          message: isHidden
            ? `${subject} has a different value on ${formatList(nodes)} than on the other members`
            : `${subject} is ${text ?? "not set"} on ${formatList(nodes)}, but ${others ?? "not set"} on the other members`,
          label: `${isHidden ? "different" : (others ?? "not set")} on the other members`,
          help: "set it once for the whole role",
        };
      }
    }
    yield* compareZkCredentials(role);
  },
});

/** Compares the URLs under which the members store their state. `zk-mismatch` compares their servers and paths. */
function* compareZkCredentials(role: Role): Iterable<Finding> {
  const keys = new Set(zkUses(role).flatMap(({ key, purpose }) => (purpose === "state" ? key : [])));
  for (const key of keys) {
    const credentialsOf = (member: Member): Text | undefined => {
      const value = settingOf(member, key)?.value;
      return value?.kind === "zk" ? (value.credentials ?? "") : undefined;
    };
    const [most, ...rest] = ifKnown(() => groupByText(role.members, credentialsOf)) ?? [];
    if (most === undefined) continue;
    for (const group of rest) {
      const written = [group, most].map(([member]) => settingOf(member, key)).find((each) => isWritten(each));
      const nodes = nodeNames(group);
      yield {
        span: settingSpan(written, role),
        nodes,
        message: `the ZooKeeper URL of ${roleTitle(role)} has different credentials on ${formatList(nodes)} than on the other members`,
        label: "different credentials on the other members",
        help: "use the same credentials on every member, because only the creator of a znode can write to it",
      };
    }
  }
}

/** Replaces a family, such as `group.N`, with the options that are set, such as `group.1`. */
function uniformKeys(role: Role): readonly string[] {
  const { uniform = [] } = role.target.contracts;
  return uniform.flatMap((name) =>
    name.endsWith(".N") ? keysSetIn(role).filter((key) => familyOf(key) === name) : name,
  );
}

function groupsOf(members: readonly Member[], key: string): readonly Group<Member>[] {
  return groupByText(members, (member) => {
    const isDefined = (optionOf(member, key) ?? optionOf(member, familyOf(key))) !== undefined;
    return isDefined && !member.invalidOptions.has(key) ? readComparableText(member, key) : undefined;
  });
}

/** Members by value, the largest group first. Omits those without a value. */
function groupByText(
  members: readonly Member[],
  textOf: (member: Member) => Text | undefined,
): readonly Group<Member>[] {
  const groups: Group<Member>[] = [];
  for (const member of members) {
    const text = textOf(member);
    if (text === undefined) continue;
    const group = groups.find(([other]) => isSameText(textOf(other) ?? "", text));
    if (group === undefined) groups.push([member]);
    else group.push(member);
  }
  return groups.sort((left, right) => right.length - left.length);
}

function readComparableText(member: Member, key: string): Text {
  const setting = settingOf(member, key);
  if (setting?.value.kind === "content") return setting.value.text;
  return setting?.secret ?? effectiveText(member, key) ?? effectiveText(member, familyOf(key)) ?? "";
}

/** Undefined if the option is not set or its value is confidential. */
function shownText(member: Member, key: string): string | undefined {
  const setting = settingOf(member, key);
  return setting?.value.kind === "content" || setting?.secret !== undefined ? undefined : effectiveText(member, key);
}
