// option-managed: an option that mesosc sets, or that would prevent the service from running.
import { inVersionRange } from "../../catalog/version.ts";
import { advise, assignment, removal, type Help } from "../../diagnostics/advice.ts";
import { joinNames } from "../../link/names/collapse-ranges.ts";
import type { Role } from "../../model/cluster.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { isServerKey } from "../../record/server-line.ts";
import { adviseOnServerLines } from "./pasted-servers.ts";
import { declareRoleCheck } from "../check.ts";
import { removeSetting } from "../fixes.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { keyInSource, spanKey } from "../../model/spans.ts";
import { keysWith } from "../../model/option-relations.ts";

export default declareRoleCheck({
  code: "option-managed",
  severity: "error",
  allowable: false,
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "option managed by mesosc",
  why: `mesosc sets some options itself, because they must match on all nodes, such as the list of an ensemble's servers and which of them vote. If they were set manually for one role, they would eventually differ. ZooKeeper does not compare the server lists of its members, and different lists can lead to two leaders. A few other options would prevent a service from running at all: \`help\` prints the usage and exits.`,
  bad: `
ensemble main on m[1..3] { server.7 = "10.0.0.1:2888:3888" }
                           ^^^^^^^^ set by mesosc`,
  good: "ensemble main on m[1..3] { ids = { m1: 7 } }",
  *checkRole(role) {
    const managed = firstOfEach(managedSettings(role), ({ span }) => spanKey(span));
    const lines = managed.filter(({ setting }) => role.kind === "ensemble" && isServerKey(setting.option.name));
    const [first] = lines.sort((left, right) => left.span.start - right.span.start);
    if (role.kind === "ensemble" && first !== undefined) {
      const names = formatList(lines.map(({ setting }) => `\`${setting.option.name}\``));
      const advice = adviseOnServerLines(
        role,
        lines.map(({ setting }) => setting),
      );
      yield {
        span: first.span,
        message: `${names} cannot be set manually: ${first.facts.why}`,
        label: "set by mesosc",
        ...(advice ?? { help: first.facts.help }),
      };
    }
    for (const { span, setting, facts, member, value } of managed.filter((each) => !lines.includes(each))) {
      const { why, instead, help } = facts;
      yield {
        span,
        message:
          value === undefined
            ? `\`${setting.option.name}\` cannot be set manually: ${why}`
            : `\`${setting.option.name}\` is ${setting.text}, but ${member.node.name} is ${value}: ${why}`,
        label: value === undefined ? "set by mesosc" : "disagrees with `observers`",
        ...(value === undefined
          ? {
              help:
                help ?? (instead === undefined ? removal(role, keyInSource(setting), "it") : `write \`${instead}\``),
              fix: removeSetting(setting),
            }
          : { help: observersAdvice(role, setting.option.name) }),
      };
    }
  },
});

/** The `observers` that give each server the type that `key` requests. Removing `key` alone would ignore the request. */
function observersAdvice(role: Role, key: string): Help {
  const { members } = role;
  const names = members
    .filter(({ settings, observer }) => {
      const setting = settings.get(key);
      return setting?.keySpan === undefined ? observer : setting.text.toLowerCase() === "observer";
    })
    .map(({ node }) => node.name);
  // An even number of voters is an error.
  if (names.length === 0 && members.length % 2 === 0) return advise`${removal(role, key)} to keep the observers`;
  if (names.length === 0)
    return advise`to let every server vote, ${removal(role, "observers")} and ${removal(role, key)}`;
  const observers =
    names.length === members.length ? "`observers = …`" : assignment(role, "observers", joinNames(names));
  return advise`write ${observers} in the ensemble's block, and ${removal(role, key)}`;
}

/** Explicit settings of managed options, except those that are permitted because they match the derived value. */
function* managedSettings(role: Role) {
  for (const key of keysWith(role, "managed")) {
    for (const member of role.members) {
      const setting = member.settings.get(key);
      const facts = setting?.option.facts.managed;
      if (setting?.keySpan === undefined || facts === undefined || !inVersionRange(facts, member.version)) continue;
      const value = facts.follows && (member.observer ? "observer" : "participant");
      if (value !== setting.text.toLowerCase()) yield { span: setting.keySpan, setting, facts, member, value };
    }
  }
}
