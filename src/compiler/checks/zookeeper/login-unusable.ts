// login-unusable: a JAAS file that lacks a required section, or uses a login module that the daemon rejects.
import { formatCondition, listOf } from "../../catalog/condition.ts";
import { inVersionRange } from "../../catalog/version.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Member, Setting } from "../../model/cluster.ts";
import { sectionsOf, unquoted } from "../../model/java/jaas.ts";
import { effectiveText, writtenSettings } from "../../model/member-settings.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { passedText } from "../../model/secret-settings.ts";
import { mapText, matches, type Text } from "../../../support/secret.ts";
import { declareRoleCheck, type Finding } from "../check.ts";
import { keysWith } from "../../model/option-relations.ts";
import { applies } from "../../model/conditions.ts";

export default declareRoleCheck({
  code: "login-unusable",
  severity: "error",
  title: "unusable JAAS file",
  why: `ZooKeeper reads user names and passwords, or Kerberos settings, from a JAAS file with one section for each purpose: \`Server\` for clients, and \`QuorumServer\` and \`QuorumLearner\` for the other servers. Without \`Server\`, ZooKeeper starts, but no client can authenticate. If a quorum section is missing or the file has a syntax error, ZooKeeper exits.

Each section specifies a login module. Modules from Kafka or other software don't work. Since 3.9.6, ZooKeeper rejects password authentication in FIPS mode, which is enabled unless you set \`fips-mode = false\`.`,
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

/** Java's JAAS syntax: any number of sections such as `Server { MODULE required user_kafka="x"; };`, with comments. */
function isWellFormed(file: Text): boolean {
  const quoted = String.raw`"(?:[^"\\]|\\.)*"`;
  const name = String.raw`(?:${quoted}|[\w.$*-]+)`;
  const option = String.raw`\s+${name}\s*=\s*(?:${quoted}|[^\s;"{}=]+)`;
  const module = String.raw`\s*${name}\s+(?:required|requisite|sufficient|optional)(?:${option})*\s*;`;
  const sections = new RegExp(String.raw`^(?:\s*${name}\s*\{(?:${module})+\s*\}\s*;)*\s*$`, "i");
  // An unterminated string or comment consumes the rest of the file, which avoids quadratic matching.
  const comment = new RegExp(String.raw`(${quoted}?|/\*(?![^]*?\*/)[^]*)|//.*|/\*[^]*?\*/`, "g");
  return matches(
    mapText(file, (text) => text.replace(comment, "$1 ")),
    sections,
  );
}

function findProblems(setting: Setting, member: Member): readonly Omit<Finding, "span">[] {
  if (!isWellFormed(passedText(setting))) {
    const help = 'write sections such as `Server { MODULE required NAME="VALUE"; };`, with both semicolons';
    return [{ message: "Java can't parse the JAAS file", label: "syntax error", help }];
  }
  const { sections = [], modules = [] } = setting.option.facts.logins ?? {};
  const known = modules.filter((each) => inVersionRange(each, member.version));
  return sections
    .filter((section) => applies(section, member))
    .flatMap(({ option }) => {
      const section = effectiveText(member, option) ?? "";
      const module = unquoted(sectionsOf(setting).get(section)?.[0]);
      if (module === "")
        return { message: `the JAAS file has no section \`${section}\``, label: `no section \`${section}\`` };
      if (known.some((each) => applies(each, member) && each.name === module)) return [];
      const almost = listOf(known.find(({ name }) => name === module)?.when)[0];
      return {
        message: `${daemonTitle(member)} doesn't accept the login module in section \`${section}\``,
        help:
          almost === undefined
            ? `use ${formatList(known.map(({ name }) => name))}`
            : `set \`${formatCondition(almost)}\``,
      };
    });
}
