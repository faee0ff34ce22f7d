// setting-fatal: a value of the right type that makes the daemon exit or fail.
import type { Role, Setting } from "../../model/cluster.ts";
import { targetAdvice } from "../member-advice.ts";
import { roleTitle } from "../../model/role-title.ts";
import { passedText } from "../../model/secret-settings.ts";
import { isWritten, spellWritten } from "../../model/spans.ts";
import { cautionsOf, optionsRuledOut } from "./cautions.ts";
import { declareRoleCheck } from "../check.ts";
import { existingFilesAt, spell } from "../../diagnostics/spell.ts";
import { unlessSetByJvm } from "../unseen-jvm-flags.ts";

export default declareRoleCheck({
  code: "setting-fatal",
  severity: "error",
  existingFiles: {},
  title: "fatal option value",
  why: `Some options have constraints beyond their type, often only in some versions. Marathon exits if \`leader_proxy_max_open_connections\` is not a power of two, if a Sentry tag has no colon, or if a ZooKeeper password contains \`@\`, which Mesos itself accepts. Mesos-DNS exits if its \`domain\` contains an underscore.`,
  bad: `
cluster c { versions { marathon = 1.9.109 } }
framework marathon on m[1..2] { leader_proxy_max_open_connections = 100 }
                                                                    ^^^`,
  good: ["= 100", "= 128"],
  *checkRole(role, cluster) {
    for (const { setting, member, caution, span } of cautionsOf(role, "fatal")) {
      // The readers report an address without its port, because only they can tell where else the port may come from.
      if (setting.option.name === "clientPortAddress" && existingFilesAt(role) !== undefined) continue;
      const message = `${subjectOf(setting, role)} ${caution.why}`;
      const help = targetAdvice(cluster, member, caution.help);
      yield unlessSetByJvm(member, { span, message, help }, optionsRuledOut(caution));
    }
  },
});

function subjectOf(setting: Setting, role: Role): string {
  const [name, text] = [spell(role, setting.option.name), passedText(setting)];
  if (isWritten(setting)) return spellWritten(setting, typeof text === "string" ? text : undefined);
  return existingFilesAt(role) ? name : `${name}, which mesosc derives for ${roleTitle(role)},`;
}
