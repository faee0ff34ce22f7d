// options-disagree: two options of a daemon whose values contradict each other.
import { writtenSettings } from "../../model/member-settings.ts";
import type { Comparison } from "../../catalog/option.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { settingOf } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { type Finding, declareRoleCheck } from "../check.ts";
import { type Mismatch, compareOptions } from "./comparisons.ts";
import { isIneffective, optionsWith } from "../../model/option-relations.ts";
import { isWritten, settingSpan, writtenKey } from "../../model/spans.ts";
import { spellName } from "../../diagnostics/spell.ts";

export default declareRoleCheck({
  code: "options-disagree",
  severity: "error",
  allowable: false,
  existingFiles: {},
  title: "inconsistent option values",
  why: `Each value is valid on its own, but together they prevent the daemon from starting. Examples are a measurement that takes longer than the interval between measurements, a cache that holds fewer versions than running deployments need, two different sorters, or a weight for a role that is not in the list of roles. mesosc cannot determine which of the two values is correct.`,
  bad: `
masters on m[1..3] { role_sorter = random  framework_sorter = drf }
                                   ^^^^^^ framework_sorter is drf`,
  good: ["drf", "random"],
  *checkRole(role) {
    for (const { name, compared = [] } of optionsWith(role.target, "compared")) {
      for (const comparison of compared) {
        if (comparison.otherwise !== undefined) continue;
        // Only one of the two may have been written; the other then has its default.
        const groups = [...writtenSettings(role.members, name), ...writtenSettings(role.members, comparison.option)];
        for (const [index, { setting, members, span }] of groups.entries()) {
          const member = members.find(
            (each) =>
              !isIneffective(settingOf(each, name) ?? setting, each) && compareOptions(name, comparison, each, each),
          );
          const found = member && compareOptions(name, comparison, member, member);
          if (member === undefined || found === undefined) continue;
          const own = settingOf(member, name);
          const other = settingOf(member, comparison.option);
          const key = own === undefined ? spellName(role, name) : writtenKey(own);
          yield {
            span,
            // Files with a mismatch only in a later override have always compiled, and must keep compiling.
            severity: index === 0 ? "error" : "warning",
            ...textsFor(key, { ...comparison, option: spellName(role, comparison.option) }, found, roleTitle(role)),
            related:
              isWritten(other) && other !== setting
                ? [{ span: settingSpan(other, role), message: comparison.option }]
                : [],
          };
          break;
        }
      }
    }
  },
});

function textsFor(
  key: string,
  { option, must, times = 1 }: Comparison,
  { text, otherText, unlisted }: Mismatch,
  role: string,
): Pick<Finding, "message" | "label"> {
  switch (must) {
    case "equal":
      return {
        message: `${key} and ${option} of ${role} must be the same, but are ${text} and ${otherText}`,
        label: `${option} is ${otherText}`,
      };
    case "not-exceed":
      return {
        message: `${key} (${text}) of ${role} must not be greater than ${option} (${otherText})`,
        label: `greater than ${option} (${otherText})`,
      };
    case "exceed":
      return {
        message: `${key} (${text}) of ${role} must be greater than ${times === 1 ? "" : `${times} times `}${option} (${otherText})`,
        label: `must be greater than ${times === 1 ? "" : `${times} × `}${otherText}`,
      };
    case "be-among":
      return {
        message: `${key} of ${role} contains ${formatList(unlisted)}, but ${option} ${otherText === "" ? "is empty" : `is ${otherText}`}`,
        label: `not in ${option}`,
      };
  }
}
