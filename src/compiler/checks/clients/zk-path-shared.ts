// zk-path-shared: two daemons that store their state under the same ZooKeeper path.
import type { Fix } from "../../diagnostics/code.ts";
import type { Cluster } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck } from "../check.ts";
import { removeSetting } from "../fixes.ts";
import { isWritten, settingSpan } from "../../model/spans.ts";
import { ensemblesAt, zkStatesOf, type ZkState } from "../../model/clients/zk-state.ts";
import { usualStatePath } from "../../model/clients/zk-uses.ts";
import { hasWrittenCredentials, replaceLocation } from "./keep-credentials.ts";

export default declareCheck({
  code: "zk-path-shared",
  severity: "error",
  existingFiles: {},
  title: "shared ZooKeeper path",
  why: `The ZooKeeper path identifies a framework or a set of masters. Two Marathon roles with the same path act as one: they elect a single leader, and the other instances become standbys. Regardless of their names, the leader registers as one framework with the tasks of both. The same applies to Chronos. If Marathon or Chronos shares a path with the masters or with the other framework, both create znodes with the same names, such as \`state\`, and read each other's data. A separate scheduler requires a separate path, not just a different name.`,
  bad: `
framework marathon on m[1..2] { zk = main/mesos }
                                     ^^^^^^^^^^ already used by masters`,
  good: ["main/mesos", "main/marathon"],
  *run(cluster) {
    const holders = new Map<string, ZkState>();
    for (const role of cluster.roles) {
      for (const claim of zkStatesOf(role, cluster)) {
        const keys = [...claim.ensemble].map((server) => `${server}${claim.path}`);
        const other = keys
          .map((key) => holders.get(key))
          .find((holder) => holder !== undefined && holder.role !== role);
        if (other === undefined) {
          for (const key of keys) holders.set(key, claim);
          continue;
        }
        // Point to the path that was written, or to the later role if both or neither were.
        const [first, second] = isWritten(claim.setting) || !isWritten(other.setting) ? [other, claim] : [claim, other];
        const own = usualStatePath(second.role);
        const holder = roleTitle(first.role);
        yield {
          span: settingSpan(second.setting, second.role),
          message: `${holder} and ${roleTitle(second.role)} use the same ZooKeeper path, ${claim.path}`,
          label: `already used by ${holder}`,
          help: `use a separate path for each; the default is ${own}`,
          related: [{ span: settingSpan(first.setting, first.role), message: `path of ${holder}` }],
          fix: own === claim.path ? undefined : resetPath(second, cluster),
        };
      }
    }
  },
});

/** Restores the default path. A setting with credentials has to stay. */
function resetPath({ role, setting, ensemble: [address = ""] }: ZkState, cluster: Cluster): Fix | undefined {
  if (!hasWrittenCredentials(setting)) return removeSetting(setting);
  const [ensemble] = ensemblesAt(cluster, address);
  return ensemble && replaceLocation(setting, ensemble.name + usualStatePath(role));
}
