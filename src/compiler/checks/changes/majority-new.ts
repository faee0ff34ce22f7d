// majority-new: an ensemble in which new, empty servers can elect a leader on their own.
import { formatList } from "../../diagnostics/wording.ts";
import type { Node } from "../../model/cluster.ts";
import { majority, hasWeights, votersOf } from "../../model/voters.ts";
import { declareChangeCheck } from "../check.ts";
import { previousIds, previousNode } from "./previous.ts";
import { selectorSpan } from "../../model/spans.ts";

export default declareChangeCheck({
  code: "majority-new",
  severity: "warning",
  title: "majority of new ensemble servers",
  why: `A majority of an ensemble's servers elects a leader, and the other servers replicate the leader's data. If the new servers form a majority, they can elect one of themselves while their data directories are still empty, and clients see an empty ensemble. This happens when you grow an ensemble from one server to three and start all of them at the same time.

A single existing server discards its data to follow the new leader, and logs only "Getting a snapshot from leader". The existing servers of a larger ensemble fail to join: "Leaders epoch, 1 is less than accepted epoch, 3".

The generated files are correct, but the order of the rollout matters. \`mesosc plan\` lists steps that preserve the data, and \`mesosc apply\` runs them. If you start the servers manually, follow those steps. After each server, wait until \`echo srvr | nc SERVER 2181\` prints its mode, which means that it has synchronized.

To recover, stop the clients. Both the existing and the new servers may have writes that the others lack, so keep all of their files. Run \`mesosc restore\`, which lists each server's data and the backups, and choose the copy that your clients need. The restore moves the data of every server aside.

A single existing server that has followed the new leader still has its original files, but no longer loads them. Before the restore, stop all servers. On that server, move \`acceptedEpoch\`, \`currentEpoch\` and all files written after the change from \`version-2\` to another directory.`,
  bad: {
    before: "ensemble main on m[1..3]",
    "cluster.mesos": `
node m[1..7] at 10.0.0.[1..7]
ensemble main on m[1..7]
                 ^^^^^^^ 4 of 7 servers are new`,
  },
  good: `
node m[1..5] at 10.0.0.[1..5]
ensemble main on m[1..5]`,
  *compare(cluster, previous) {
    for (const ensemble of cluster.ensembles) {
      const { name } = ensemble;
      const ids = previousIds(ensemble, cluster, previous);
      const voters = votersOf(ensemble).flatMap(({ member }) => member?.node ?? []);
      // A replaced server has an earlier ID, but no data.
      const hasData = (node: Node): boolean => ids.has(node.name) && previousNode(node, previous) !== undefined;
      const old = voters.filter(hasData).map((node) => node.name);
      const added = voters.filter((node) => !hasData(node)).map((node) => node.name);
      if (ids.size === 0 || hasWeights(ensemble) || added.length < majority(voters.length)) continue;
      yield {
        span: selectorSpan(ensemble),
        message:
          old.length === 0
            ? `no server of ensemble ${name} has its data, because ${formatList(added)} ${added.length === 1 ? "is" : "are"} new`
            : `${formatList(added)} can elect a leader without ${formatList(old)}, and without the data of ensemble ${name}`,
        label: voters.length === 1 ? "new server" : `${added.length} of ${voters.length} servers are new`,
        ordered: ensemble,
      };
    }
  },
});
