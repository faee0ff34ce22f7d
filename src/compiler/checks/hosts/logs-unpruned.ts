// logs-unpruned: a log directory that mesosc selects by default, and from which nothing deletes old files.
import { groupBy } from "../../../support/group-by.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { optionsWith } from "../../model/option-relations.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck } from "../check.ts";

export default declareCheck({
  code: "logs-unpruned",
  severity: "information",
  isSuggestion: true,
  title: "log directory that grows without limit",
  why: `mesosc sets \`log_dir\` for masters and agents, so that their web interfaces can show the log. Mesos starts a new file there at each restart and whenever a file is full. Neither Mesos nor mesosc deletes the old files, so they eventually fill the disk.

Delete them on each host, for example with the line \`e /var/log/mesos - - - 14d\` in /etc/tmpfiles.d/mesos.conf, or with a daily \`find /var/log/mesos -type f -mtime +14 -delete\`. Then set \`log_dir\` explicitly, which removes this diagnostic. The same path changes no file on the hosts. Only \`mesosc check\` and editors show the diagnostic, and it never fails \`--strict\`.`,
  bad: `
masters on m[1..3]
^^^^^^^ default \`log_dir\``,
  good: 'masters on m[1..3] { log_dir = "/var/log/mesos" }',
  *run({ roles }) {
    const defaults = roles.flatMap((role) =>
      optionsWith(role.target, "unpruned").flatMap(({ name }) => {
        const settings = role.members.map((member) => member.settings.get(name));
        const setting = settings.find((each) => each?.origin.kind === "default");
        return setting === undefined ? [] : [{ role, name, directory: setting.text }];
      }),
    );
    for (const [directory, group] of groupBy(defaults, (each) => each.directory)) {
      const [{ role, name }] = group;
      const titles = [...new Set(group.map((each) => roleTitle(each.role)))];
      yield {
        span: role.span,
        message: `nothing deletes the old log files of ${formatList(titles)} in ${directory}`,
        label: `default \`${name}\``,
        help: `delete them regularly, for example with \`find ${directory} -type f -mtime +14 -delete\`, and then set \`${name} = "${directory}"\``,
      };
    }
  },
});
