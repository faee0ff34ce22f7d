// backup-at-risk: backups in a directory that a service, the system or a recovery procedure deletes.
import { groupBy } from "../../../support/group-by.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Related } from "../../diagnostics/code.ts";
import { backupOf } from "../../model/backup.ts";
import { membersOf, membersOn, type Cluster, type Node } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { isWritten, settingSpan, spanKey } from "../../model/spans.ts";
import { declareCheck } from "../check.ts";
import { serviceDirectoriesOf, volatileDirectoryOf } from "./directories.ts";
import { isSystemDirectory, isWithin } from "../../model/state-directories.ts";

export default declareCheck({
  code: "backup-at-risk",
  severity: "warning",
  // Only a cluster file declares backups.
  existingFiles: false,
  title: "unsafe directory for backups",
  why: `A backup is only useful if it outlives the data. Backups in a service's data directory are lost with that disk, are deleted when someone resets the service, and can fill the disk that the service writes to. This includes ZooKeeper's \`dataDir\` and \`dataLogDir\`, which are also the volumes of its container, and the directories of Mesos on the same host. Backups in /tmp, /var/tmp or /run are deleted by the system.

Use a dedicated directory, preferably on a different disk, and copy the archives off the host with \`after\`. Masters save their replicated log under the same path, so mesosc also checks their hosts.`,
  bad: `
ensemble main on m[1..3] { backup { to = "/var/lib/zookeeper/backup" } }
                                         ^^^^^^^^^^^^^^^^^^^^^^^^^^^ inside dataDir of ensemble main`,
  good: ["/var/lib/zookeeper/backup", "/backup/zookeeper"],
  *run(cluster) {
    const found = membersOf(cluster.roles).flatMap((member) => {
      const backup = backupOf(member, cluster);
      const risk = backup && (riskOnNode(backup.to, member.node, cluster) ?? riskOfPath(backup.to));
      if (backup === undefined || risk === undefined) return [];
      return { ...risk, node: member.node.name, span: backup.written.get("to")?.valueSpan ?? backup.span };
    });
    for (const group of groupBy(found, ({ span, place }) => `${spanKey(span)} ${place}`).values()) {
      const [{ span, place, label, related }] = group;
      const nodes = [...new Set(group.map(({ node }) => node))];
      const message = `backups on ${formatList(nodes)} are stored ${place}`;
      const help = "use a dedicated directory, preferably on a different disk, such as /backup/zookeeper";
      yield { span, nodes, message, label, help, related };
    }
  },
});

interface Risk {
  /** Completes "backups are stored …". */
  readonly place: string;
  readonly label: string;
  readonly related?: readonly Related[];
}

function riskOnNode(to: string, node: Node, cluster: Cluster): Risk | undefined {
  const directories = membersOn(cluster, node).flatMap(serviceDirectoriesOf);
  const directory = directories.find(({ path }) => isWithin(to, path));
  if (directory === undefined) return undefined;
  const { member, key, setting, path } = directory;
  const name = `${key} of ${roleTitle(member.role)}`;
  const isEmptied = member.role.target.options.get(key)?.emptied !== undefined;
  return {
    place: `in ${name} (${path}), ${isEmptied ? "which is emptied at each start" : "so they would be lost with that directory"}`,
    label: `${to === path ? "same as" : "inside"} ${name}`,
    related: isWritten(setting) ? [{ span: settingSpan(setting, member.role), message: name }] : [],
  };
}

function riskOfPath(to: string): Risk | undefined {
  const volatile = volatileDirectoryOf(to);
  if (volatile !== undefined)
    return { place: `in ${volatile.directory}, which ${volatile.reason}`, label: "not permanent storage" };
  if (isWithin(to, "/etc"))
    return { place: "in /etc, which is for configuration, and usually on a small disk", label: "inside /etc" };
  return isSystemDirectory(to)
    ? { place: `directly in the system directory ${to}`, label: "system directory" }
    : undefined;
}
