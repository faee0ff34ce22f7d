// logs-unpruned: a log directory from which nothing deletes old files.
import { groupBy } from "../../../support/group-by.ts";
import { advise, onEach, removal } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Role, Setting } from "../../model/cluster.ts";
import { applies } from "../../model/conditions.ts";
import { optionsWith } from "../../model/option-relations.ts";
import { hasValue } from "../../model/option-values.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck, type Finding } from "../check.ts";

interface LogDirectory {
  readonly role: Role;
  readonly name: string;
  readonly setting: Setting;
}

export default declareCheck({
  code: "logs-unpruned",
  severity: "information",
  rank: "suggestion",
  // The files don't show the hosts' cron jobs.
  existingFiles: false,
  title: "log directory that grows without limit",
  why: `With \`log_dir\`, a Mesos master or agent starts a new file there at each restart and whenever a file is full. Neither Mesos nor mesosc deletes the old files, so they eventually fill the disk.

Without \`log_dir\`, Mesos writes the same messages only to standard error, and its web interface doesn't show them. They go to the journal, to syslog or to the service's log file, all of which are rotated. Removing the setting restarts the services, and leaves the existing files for you to delete.

To keep the log files, set \`cleanup_log_files\` with ClusterD 0.4.0 or newer. With other versions, prune them on each host, for example with the line \`e /var/log/mesos - - - 14d\` in /etc/tmpfiles.d/mesos.conf. mesosc can't see such a job, so allow this diagnostic afterward. Only \`mesosc check\` and editors show it, and it never fails \`--strict\`.`,
  bad: `
masters on m[1..3] { log_dir = "/var/log/mesos" }
^^^^^^^ \`log_dir\` grows without limit`,
  good: "masters on m[1..3]",
  *run({ roles }) {
    const logs = roles.flatMap((role) =>
      optionsWith(role.target, "unpruned").flatMap(({ name, unpruned }): LogDirectory[] => {
        const setting = role.members
          .find((member) => member.settings.has(name) && (typeof unpruned !== "object" || applies(unpruned, member)))
          ?.settings.get(name);
        return setting === undefined ? [] : [{ role, name, setting }];
      }),
    );
    for (const [directory, group] of groupBy(logs, ({ setting }) => setting.text)) {
      const [{ role, name }] = group;
      const titles = formatList([...new Set(group.map((each) => roleTitle(each.role)))]);
      yield {
        span: role.span,
        isExplicit: true,
        message: `nothing deletes the old log files of ${titles} in ${directory}`,
        label: `\`${name}\` grows without limit`,
        help: recommendRemoval(group, titles),
      };
    }
  },
});

function recommendRemoval(logs: readonly LogDirectory[], titles: string): Finding["help"] {
  const removals = onEach(logs, ({ role, name }) => removal(role, name));
  // A quiet daemon writes nothing to standard error, so it would have no log left.
  const quiet = logs.filter(({ role }) => role.members.some((member) => hasValue(member, "quiet", "true") === true));
  const first = quiet.length === 0 ? "" : advise`${onEach(quiet, ({ role }) => removal(role, "quiet"))}, and `;
  return advise`${first}${removals} from ${titles}, to log only to the journal or the init system's rotated log`;
}
