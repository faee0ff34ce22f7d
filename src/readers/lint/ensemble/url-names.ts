// Reports a ZooKeeper URL that has the names of the server list, except for one name that no file declares.
//
// With the servers oak1 to oak3, `zk://elm1:2181,oak2:2181,oak3:2181/marathon` gets a warning. The compiler's checks accept it,
// because the import takes `elm1` for a second name of the only server that is left.
import zkMismatch from "../../../compiler/checks/clients/zk-mismatch.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { without } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { isPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import { isAddress, isReachable, locationIn, shortName, withoutPort } from "../../import/nodes/host-names.ts";
import type { InferredCluster } from "../../import/loose-files/infer-clusters.ts";
import { namesOf } from "../../import/loose-files/server-lines.ts";
import { finding } from "../finding.ts";
import { locateOption, type CheckedDaemon } from "../locate.ts";
import { isLiteralName } from "./workloads.ts";

export function* checkUrlNames(checkedDaemon: CheckedDaemon, cluster: InferredCluster): Iterable<Diagnostic> {
  const { host, daemon } = checkedDaemon;
  // container/clients.ts resolves the names that a container uses.
  if (host.containerName !== undefined) return;
  for (const option of ["zk", "master"]) {
    const used =
      locationIn(daemon.options.get(option)?.text)?.servers.map((each) => withoutPort(each).toLowerCase()) ?? [];
    const lists = cluster.ensembles.map(({ majorityLines }) => majorityLines.map((line) => line.host));
    const listed = lists.find((hosts) => hosts.length === used.length && without(used, hosts).length === 1) ?? [];
    const [[stray], [meant]] = [without(used, listed), without(listed, used)];
    if (listed.length < 3 || stray === undefined || meant === undefined || ![stray, meant].every(isHostName)) continue;
    // A name in a different domain, or one such as `oak1-public`, is probably a second name of the server.
    const [name, ownName] = [shortName(stray), shortName(meant)];
    if (stray.slice(name.length) !== meant.slice(ownName.length) || name.startsWith(`${ownName}-`)) continue;
    const span = locateOption(checkedDaemon, option)?.value;
    if (span === undefined || listHostNames(cluster).has(name) || host.node.hostsFile?.includes(name) === true)
      continue;
    yield finding(zkMismatch, span, {
      message: `the ZooKeeper URL of ${daemon.target.title} has ${stray}, which is not in the server list, and lacks ${meant}`,
      label: "differs from the server list",
      help: `replace ${stray} with ${meant}, unless both are names of the same host`,
      severity: "warning",
    });
  }
}

function isHostName(host: string): boolean {
  return isLiteralName(host) && isReachable(host) && !isAddress(host) && !isPlaceholderHost(host);
}

const listHostNames = memoize(({ hosts }: InferredCluster) => new Set(hosts.flatMap(namesOf)));
