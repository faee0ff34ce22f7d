// option-conflict: two options that cannot be used together.
import { listOf, ownCondition } from "../../catalog/condition.ts";
import { type Setting, settingOf } from "../../model/cluster.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { isPassed } from "../../model/secret-settings.ts";
import { declareRoleCheck } from "../check.ts";
import { hasWrittenCredentials } from "../clients/keep-credentials.ts";
import { removeSetting } from "../fixes.ts";
import { laterFirst, relationsOf } from "../../model/option-relations.ts";
import { hasValue } from "../../model/option-values.ts";
import { settingSpan, spellWritten, wordSpan } from "../../model/spans.ts";

export default declareRoleCheck({
  code: "option-conflict",
  severity: "error",
  allowable: false,
  existingFiles: {},
  title: "conflicting options",
  why: `Some options are mutually exclusive, such as an address and a command that prints it, or a list of modules and a directory that contains them. If both are set, the daemon exits with an error that names the two options. The service then enters a restart loop on every node.`,
  bad: `
cluster c { versions { mesos = 1.11.0 } }
masters on m[1..3] {
  modules = { libraries: [] }
  modules_dir = "/etc/mesos/modules"
  ^^^^^^^^^^^ conflicts with \`modules\`
}`,
  good: ["modules = { libraries: [] }\n  ", ""],
  *checkRole(role) {
    for (const { member, setting, relation, word } of relationsOf(role, "conflicts")) {
      const other = settingOf(member, relation.option);
      if (other === undefined || !isPassed(other)) continue;
      const has = listOf(relation.has).find((value) => hasValue(member, relation.option, value) === true);
      if (relation.has !== undefined && has === undefined) continue;
      const names = (first: string, second: string) => ({
        message: `${first} and ${second} cannot be used together in ${daemonTitle(member)}`,
        label: `conflicts with ${second}`,
        help: "remove one of them",
      });
      // Both values are in the same list.
      if (other === setting && has !== undefined) {
        yield { span: wordSpan(setting, role, has), ...names(`\`${has}\``, `\`${word}\``) };
        continue;
      }
      const [here, there] = laterFirst(setting, other);
      /** The key, with its value if the conflict depends on it: `ip`, `registry = in_memory`. */
      const named = (each: Setting): string => {
        const value = each === setting ? ownCondition(relation)?.is && word : has;
        return spellWritten(each, value);
      };
      yield {
        span: here.keySpan ?? settingSpan(here, role),
        ...names(named(here), named(there)),
        related: there.keySpan && [{ span: there.keySpan, message: "set here" }],
        fix: hasWrittenCredentials(here) ? undefined : removeSetting(here),
      };
    }
  },
});
