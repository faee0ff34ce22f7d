// logs-unpruned: a log directory from which nothing deletes old files.
import { groupBy } from "../../../support/group-by.ts";
import { advise, assignment, onEach, removal } from "../../diagnostics/advice.ts";
import type { Fix } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Role, Setting } from "../../model/cluster.ts";
import { optionsWith } from "../../model/option-relations.ts";
import { hasValue } from "../../model/option-values.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck, type Finding } from "../check.ts";
import { addSetting } from "../fixes.ts";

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
  why: `mesosc sets \`log_dir\` for masters and agents, so that their web interfaces can show the log. Mesos starts a new file there at each restart and whenever a file is full. Neither Mesos nor mesosc deletes the old files, so they eventually fill the disk.

With \`log_dir = unset\`, Mesos writes the same messages only to standard error, and its web interface no longer shows them. They go to the journal with systemd. With upstart and SysV init, they go to syslog or to the service's log file, which logrotate rotates. The change restarts the services, and leaves the existing files for you to delete.

To keep the log files, prune them on each host, for example with the line \`e /var/log/mesos - - - 14d\` in /etc/tmpfiles.d/mesos.conf. mesosc can't see such a job, so allow this diagnostic afterward. Only \`mesosc check\` and editors show it, and it never fails \`--strict\`.`,
  bad: `
masters on m[1..3]
^^^^^^^ \`log_dir\` grows without limit`,
  good: "masters on m[1..3] { log_dir = unset }",
  *run({ roles }) {
    const logs = roles.flatMap((role) =>
      optionsWith(role.target, "unpruned").flatMap(({ name }): LogDirectory[] => {
        const settings = role.members.flatMap((member) => member.settings.get(name) ?? []);
        const setting = settings.find(isDefault) ?? settings[0];
        return setting === undefined ? [] : [{ role, name, setting }];
      }),
    );
    for (const [directory, group] of groupBy(logs, ({ setting }) => setting.text)) {
      const { role, name, setting } = group.find((each) => isDefault(each.setting)) ?? group[0];
      const titles = formatList([...new Set(group.map((each) => roleTitle(each.role)))]);
      yield {
        span: role.span,
        isExplicit: !isDefault(setting),
        message: `nothing deletes the old log files of ${titles} in ${directory}`,
        label: `\`${name}\` grows without limit`,
        ...recommendUnset(group, titles),
      };
    }
  },
});

function recommendUnset(logs: readonly LogDirectory[], titles: string): Pick<Finding, "help" | "fix"> {
  const unset = onEach(logs, ({ role, name }) => assignment(role, name, "unset"));
  // A quiet daemon writes nothing to standard error, so it would have no log left.
  const quiet = logs.filter(({ role }) => role.members.some((member) => hasValue(member, "quiet", "true") === true));
  const first = quiet.length === 0 ? "" : advise`${onEach(quiet, ({ role }) => removal(role, "quiet"))}, and `;
  return {
    help: advise`${first}set ${unset} for ${titles}, to log only to the journal or the init system's rotated log`,
    fix: quiet.length === 0 ? unsetDefaults(logs) : undefined,
  };
}

/** Undefined if the cluster file chooses one of the directories itself. */
function unsetDefaults(logs: readonly LogDirectory[]): Fix | undefined {
  if (!logs.every(({ setting }) => isDefault(setting))) return undefined;
  const fixes = logs.map(({ role, name }) => addSetting(role, `${name} = unset`));
  return fixes[0] && { ...fixes[0], edits: fixes.flatMap(({ edits }) => edits) };
}

function isDefault({ origin }: Setting): boolean {
  return origin.kind === "default";
}
