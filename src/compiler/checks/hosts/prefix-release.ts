// prefix-release: an installation directory that is named after a different version from the configured one.
import { daemonTitle, roleTitle } from "../../model/role-title.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { blockSetting } from "../../model/member-settings.ts";
import { declareRoleCheck } from "../check.ts";

export default declareRoleCheck({
  code: "prefix-release",
  severity: "warning",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "version mismatch in the installation prefix",
  why: `\`prefix\` is the directory where a tarball is unpacked. If its name contains the version, an upgrade requires two changes: the new version in \`versions\`, and the new directory in \`prefix\`. Otherwise the service restarts with the old version.

You can also use an unversioned symbolic link, such as \`/opt/zookeeper\`. Point it to the new directory on each host before the rollout.`,
  bad: `
cluster c { versions { zookeeper = 3.9.4 } }
ensemble main on m[1..3] {
  packaging = tarball
  prefix    = "/opt/apache-zookeeper-3.9.3-bin"
              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ contains version 3.9.3
}`,
  good: ["3.9.3", "3.9.4"],
  *checkRole(role) {
    for (const member of firstOfEach(
      role.members,
      ({ prefix = "", release, packaging }) => `${prefix} ${release} ${packaging}`,
    )) {
      // A Kafka directory is named after the Kafka version.
      if (member.prefix === undefined || layoutOf(member)?.partOf !== undefined) continue;
      const named = /-(\d+(?:\.\d+)+)(?=[^/\d.]|\/|$)/.exec(member.prefix)?.[1];
      if (named === undefined || named === member.release || member.release.startsWith(`${named}-`)) continue;
      yield {
        span: blockSetting(role, "prefix")?.value?.span ?? role.span,
        message: `\`prefix = ${member.prefix}\` of ${roleTitle(role)} is named after ${named}, but the configured version is ${daemonTitle(member)}`,
        label: `contains version ${named}`,
        help: `change \`prefix\`, or the version in \`versions\``,
      };
    }
  },
});
