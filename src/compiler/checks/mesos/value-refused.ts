// value-refused: a value that the members of another role do not accept.
import { formatList } from "../../diagnostics/wording.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck } from "../check.ts";
import { findViolations } from "../options/comparisons.ts";
import { settingSpan, writtenKey } from "../../model/spans.ts";
import { spell, spellName } from "../../diagnostics/spell.ts";

export default declareCheck({
  code: "value-refused",
  severity: "error",
  appliesDuringRollout: true,
  existingFiles: {},
  title: "value rejected by another role",
  why: `If \`roles\` is set, the masters accept only frameworks with one of the listed roles. Other frameworks get the error "Role 'batch' is not present in the master's --roles" and exit. Agent resources that are reserved for an unlisted role are never offered.

Since Mesos 0.27, masters accept every role if \`roles\` isn't set.`,
  bad: `
cluster c { os = centos7  versions { mesos = 0.28.3  marathon = 1.1.7 } }
masters on m[1..3] { roles = [web] }  # mesosc: allow option-deprecated frameworks are restricted
framework marathon on m[1..2] { mesos_role = batch }
                                             ^^^^^ not in \`roles\` of masters`,
  good: ["[web]", "[web, batch]"],
  *run(cluster) {
    for (const found of findViolations(cluster, ({ must }) => must === "be-among" || must === "equal")) {
      const { role, key, setting, otherRole, otherSetting, comparison, text, otherText, unlisted } = found;
      const { option, otherwise = "" } = comparison;
      const name = setting === undefined ? spellName(role, key) : writtenKey(setting);
      const values = formatList(unlisted.length === 0 ? [text] : unlisted);
      yield {
        span: settingSpan(setting, role),
        message: `${name} of ${roleTitle(role)} ${found.isDefault ? `is ${values} by default` : `contains ${values}`}, but ${spellName(otherRole, option)} of ${roleTitle(otherRole)} is ${otherText}`,
        label: `not in ${spell(otherRole, option)} of ${roleTitle(otherRole)}`,
        help: `otherwise ${otherwise}`,
        related: otherSetting && [{ span: settingSpan(otherSetting, otherRole), message: option }],
      };
    }
  },
});
