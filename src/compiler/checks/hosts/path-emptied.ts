// path-emptied: a directory that a daemon empties at startup, and that is also used for other data.
import { inVersionRange } from "../../catalog/version.ts";
import { type Cluster, type Member, type Setting, membersOn } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck } from "../check.ts";
import { isSystemDirectory, isWithin, normalizePath } from "../../model/state-directories.ts";
import { writtenSettings } from "../../model/member-settings.ts";
import { keysWith } from "../../model/option-relations.ts";
import { writtenKey } from "../../model/spans.ts";

export default declareCheck({
  code: "path-emptied",
  severity: "error",
  existingFiles: {},
  title: "directory emptied at startup",
  why: `An agent deletes its fetcher cache at startup. Mesos 1.4.0 and later delete the whole directory, and earlier versions delete only the agent's own part. If the cache is the work directory, a restart deletes the sandboxes of all running tasks, and the agent aborts. If it is /home, a restart deletes every user's files.`,
  bad: `
agents on a* { work_dir = "/data/mesos"  fetcher_cache_dir = "/data/mesos" }
                                                             ^^^^^^^^^^^^^ contains work_dir of agents`,
  good: ['fetcher_cache_dir = "/data/mesos', 'fetcher_cache_dir = "/data/fetch'],
  *run(cluster) {
    for (const role of cluster.roles) {
      for (const key of keysWith(role, "emptied")) {
        for (const { setting, members, span } of writtenSettings(role.members, key)) {
          const path = normalizePath(setting.text);
          const [held] = members.flatMap((member) => heldIn(path, member, setting, cluster));
          if (held === undefined) continue;
          const isSystem = held === systemDirectory;
          yield {
            span,
            message: `${writtenKey(setting)} of ${roleTitle(role)} is emptied at each start, but ${path} is ${isSystem ? "a " : "also used for "}${held}`,
            label: isSystem ? held : `contains ${held}`,
            help: `use a separate directory for ${writtenKey(setting)}`,
          };
        }
      }
    }
  },
});

const systemDirectory = "system directory";

/** Describes the data that the member would delete on its host: `work_dir of agents`. */
function heldIn(path: string, member: Member, emptied: Setting, cluster: Cluster): readonly string[] {
  // Earlier versions delete only their own entries, which conflict only if both paths are the same.
  const isWhole = inVersionRange(emptied.option.facts.emptied ?? {}, member.version);
  for (const { role, settings } of membersOn(cluster, member.node)) {
    for (const { option, text } of settings.values()) {
      if (option.type !== "path" || !text.startsWith("/") || option === emptied.option) continue;
      const other = normalizePath(text);
      if (isWhole ? isWithin(other, path) : other === path) return [`${option.name} of ${roleTitle(role)}`];
    }
  }
  return isWhole && isSystemDirectory(path) ? [systemDirectory] : [];
}
