// path-system: a system directory used as the data directory of a service.
import { layoutOf } from "../../model/layout-of.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareRoleCheck } from "../check.ts";
import { writtenSettings } from "../../model/member-settings.ts";
import { isSystemDirectory, normalizePath } from "../../model/state-directories.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { writtenKey } from "../../model/spans.ts";

export default declareRoleCheck({
  code: "path-system",
  severity: "error",
  existingFiles: { severity: "information" },
  title: "system directory used for service data",
  why: `A service's directories are created before it starts and owned by its user, and the service treats everything in them as its own. ZooKeeper deletes anything that looks like an old snapshot, an agent deletes old files, and the documented fix for a failed recovery is \`rm -rf\` of the work directory. If that directory is /var/log, other software can no longer write their logs. If it is /etc or /, users can no longer log in to the host.`,
  bad: `
masters on m[1..3] { log_dir = "/var/log" }
                               ^^^^^^^^^^ system directory`,
  good: ["/var/log", "/var/log/mesos"],
  *checkRole(role) {
    const layouts = new Set(role.members.map(layoutOf));
    const keys = new Set([...layouts].flatMap((layout) => layout?.service.directories ?? []));
    for (const key of keys) {
      for (const { setting, span } of key.startsWith("/") ? [] : writtenSettings(role.members, key)) {
        const path = normalizePath(setting.text);
        if (!isSystemDirectory(path)) continue;
        yield {
          span,
          message: `${writtenKey(setting)} of ${roleTitle(role)} is a system directory: ${path}`,
          label: "system directory",
          help: `use a separate directory, such as ${path === "/" ? "/data" : path}/${existingFilesAt(span) ? role.target.program : "mesos"}`,
        };
      }
    }
  },
});
