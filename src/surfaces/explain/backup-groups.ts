// Summarizes the backup settings of a role, for the cluster diagram and for hovers.
import { groupBy } from "../../support/group-by.ts";
import type { BackupSettings, Member, Node } from "../../compiler/model/cluster.ts";
import { keepsLogs } from "../../compiler/model/backup.ts";

/** Groups the nodes of the members that take backups by a description of their settings. */
export function backupGroups(
  members: readonly Member[],
  describe: (backup: BackupSettings) => string,
): readonly { readonly key: string; readonly nodes: readonly Node[] }[] {
  const described = members
    .filter(keepsLogs)
    .flatMap(({ node, backup }) => (backup === undefined ? [] : { node, key: describe(backup) }));
  return Array.from(
    groupBy(described, ({ key }) => key),
    ([key, group]) => ({ key, nodes: group.map(({ node }) => node) }),
  );
}
