// login-unusable: a login file without a section that the program looks for, or with a module that it doesn't accept.
import { formatCondition, listOf } from "../catalog/condition.ts";
import { inEra } from "../catalog/release.ts";
import { formatList } from "../diagnostics/wording.ts";
import type { Member, Setting } from "../model/cluster.ts";
import { effectiveText } from "../model/effective-text.ts";
import { programTitle } from "../model/role-title.ts";
import { passedText } from "../model/secret-settings.ts";
import { mapText, matches, type Text } from "../../support/secret.ts";
import { declareRoleCheck, type Finding } from "./check.ts";
import { writtenSettings } from "../model/member-settings.ts";
import { keysWith } from "../model/option-relations.ts";
import { applies } from "../model/conditions.ts";

export default declareRoleCheck({
  code: "login-unusable",
  severity: "error",
  title: "unusable login file",
  why: `ZooKeeper reads names and passwords, or the settings for Kerberos, from a login file (JAAS) with a section for each purpose: \`Server\` for clients, \`QuorumServer\` and \`QuorumLearner\` for the other servers. Without the first, it starts, and no client can log in. Without the others, or with a syntax error, it exits.

Each section names a login module. That of Kafka or another program doesn't work. Since 3.9.6, ZooKeeper refuses passwords in FIPS mode, which is on unless you set \`fips-mode = false\`.`,
  bad: `
ensemble main on m[1..3] {
  authProvider.sasl               = org.apache.zookeeper.server.auth.SASLAuthenticationProvider
  java.security.auth.login.config = secret("file:jaas.conf")
                                    ^^^^^^^^^^^^^^^^^^^^^^^^ no section \`Server\`
}`,
  good: ["jaas.conf", "zookeeper.conf"],
  context: {
    otherFiles: {
      "jaas.conf": 'Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="kafka"; };',
      "zookeeper.conf": 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_kafka="s3cret"; };',
    },
  },
  *checkRole(role) {
    for (const key of keysWith(role, "logins")) {
      for (const { setting, members, span } of writtenSettings(role.members, key)) {
        if (setting.value.kind === "content")
          yield* findProblems(setting, members[0]).map((found) => ({ span, ...found }));
      }
    }
  },
});

/** As Java reads it: `Server { MODULE required user_kafka="s3cret"; };`, in any number and with comments. */
function isWellFormed(file: Text): boolean {
  const quoted = String.raw`"(?:[^"\\]|\\.)*"`;
  const name = String.raw`(?:${quoted}|[\w.$*-]+)`;
  const option = String.raw`\s+${name}\s*=\s*(?:${quoted}|[^\s;"{}=]+)`;
  const module = String.raw`\s*${name}\s+(?:required|requisite|sufficient|optional)(?:${option})*\s*;`;
  const sections = new RegExp(String.raw`^(?:\s*${name}\s*\{(?:${module})+\s*\}\s*;)*\s*$`, "i");
  // A quote or a comment without an end takes the rest of the file, so that it isn't searched again for each one.
  const comment = new RegExp(String.raw`(${quoted}?|/\*(?![^]*?\*/)[^]*)|//.*|/\*[^]*?\*/`, "g");
  return matches(
    mapText(file, (text) => text.replace(comment, "$1 ")),
    sections,
  );
}

function findProblems(setting: Setting, member: Member): readonly Omit<Finding, "span">[] {
  if (!isWellFormed(passedText(setting))) {
    const help = 'write sections such as `Server { MODULE required NAME="VALUE"; };`, with both semicolons';
    return [{ message: "Java can't read the login file", label: "syntax error", help }];
  }
  const { sections = [], modules = [] } = setting.option.facts.logins ?? {};
  const known = modules.filter((each) => inEra(each, member.release));
  return sections
    .filter((section) => applies(section, member))
    .flatMap(({ option }) => {
      const section = effectiveText(member, option) ?? "";
      const name = section.replaceAll(/\W/g, String.raw`\$&`);
      const has = (module = ""): boolean =>
        matches(passedText(setting), new RegExp(String.raw`(?:^|[\s;}"])${name}"?\s*\{\s*${module}`));
      if (!has())
        return { message: `the login file has no section \`${section}\``, label: `no section \`${section}\`` };
      if (known.some((each) => applies(each, member) && has(each.name))) return [];
      const almost = listOf(known.find(({ name }) => has(name))?.when)[0];
      return {
        message: `${programTitle(member)} doesn't accept the login module in the section \`${section}\``,
        help:
          almost === undefined
            ? `use ${formatList(known.map(({ name }) => name))}`
            : `set \`${formatCondition(almost)}\``,
      };
    });
}
