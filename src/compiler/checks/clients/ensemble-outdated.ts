// ensemble-outdated: an external ensemble that lists some servers of a managed one, but not its current servers.
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { advise, assignment } from "../../diagnostics/advice.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { serverAddress } from "../../model/clients/zk-state.ts";
import type { Cluster, Ensemble, EnsembleServer } from "../../model/cluster.ts";
import { blockSetting } from "../../model/member-settings.ts";
import { isLoopback } from "../../model/network/loopback.ts";
import { normalHost } from "../../model/network/normal-host.ts";
import { portsOf } from "../../model/network/ports.ts";
import { declareCheck, type Finding } from "../check.ts";
import { formatServer } from "./compare-urls.ts";

export default declareCheck({
  code: "ensemble-outdated",
  severity: "warning",
  // `zk-mismatch` compares the URLs of existing files with their servers.
  existingFiles: false,
  title: "outdated list of external servers",
  why: `An external ensemble that has a server in common with a managed ensemble is a copy of that ensemble's list, and doesn't follow when servers are added or replaced. Its clients work only while one of the listed servers is running, so they tolerate fewer failures, and the next replacement can cut them off. A retired address may also be reused by a different ensemble.

mesosc compares each external ensemble with the managed ensembles of its own cluster, of the clusters that it amends, and of the other files that \`mesosc check\` checks in the same run. The list must have every voter, and may have observers. To list other addresses of the same servers, such as a load balancer, declare them with \`alias_of\` in the cluster that manages the ensemble.`,
  bad: `
ensemble main on m[1..3]

ensemble shared { servers = ["10.0.0.1:2181", "10.0.0.2:2181", "10.0.0.9:2181"] }
                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ differs from ensemble main
masters on m[1..3] { zk = shared/mesos }`,
  good: ["10.0.0.9", "10.0.0.3"],
  run: (cluster) => findOutdatedLists(cluster, () => [cluster]),
});

/**
 * Compares the external ensembles of `cluster` with the managed ones of `listOwners()`. Several files can be alternatives for one
 * cluster, so a list is outdated only if it matches none of them. The finding is about the first.
 */
export function* findOutdatedLists(cluster: Cluster, listOwners: () => readonly Cluster[]): Iterable<Finding> {
  for (const external of cluster.ensembles) {
    if (!external.external || external.aliasOf !== undefined || existingFilesAt(external) !== undefined) continue;
    // A loopback address is a different server on each host.
    if (external.servers.some(({ clientHost }) => isLoopback(clientHost))) continue;
    const listed = external.servers.map(({ clientHost, clientPort }) => serverAddress(cluster, clientHost, clientPort));
    const comparisons = listOwners().flatMap((owner) => {
      const ensembles = new Set(listed.flatMap((address) => managedAt(owner).get(address)?.[0].ensemble ?? []));
      return [...ensembles].map((ensemble) => ({ owner, ensemble, differences: compare(listed, ensemble, owner) }));
    });
    const [first] = comparisons;
    if (first === undefined || comparisons.some(({ differences }) => differences.length === 0)) continue;

    const { owner, ensemble, differences } = first;
    const title = `ensemble ${ensemble.name}${owner === cluster ? "" : ` of cluster \`${owner.name}\``}`;
    const voters = ensemble.servers.filter(({ observer }) => !observer).map(clientAddress);
    yield {
      span: blockSetting(external, "servers")?.value?.span ?? external.span,
      message: `ensemble ${external.name} has servers of ${title}, but ${differences.join(", and ")}`,
      label: `differs from ensemble ${ensemble.name}`,
      help:
        owner === cluster
          ? advise`use ensemble ${ensemble.name} instead; if these are other addresses of its servers, set ${assignment(external, "alias_of", ensemble.name)}`
          : advise`list its current servers: ${assignment(external, "servers", `[${voters.map((each) => `"${each}"`).join(", ")}]`)}`,
    };
  }
}

/** Each difference completes "the list …". */
function compare(listed: readonly string[], ensemble: Ensemble, owner: Cluster): readonly string[] {
  const addressesIn = ({ servers }: Ensemble): readonly string[] => servers.flatMap((each) => addressesOf(each, owner));
  const own = new Set(addressesIn(ensemble));
  const ofAliases = new Set(owner.ensembles.filter(({ aliasOf }) => aliasOf === ensemble.name).flatMap(addressesIn));
  const others = listed.filter((address) => !own.has(address));
  const extra = others.filter((address) => !ofAliases.has(address));
  // The address of an alias can stand for any of the servers.
  const expected = extra.length < others.length ? [] : ensemble.servers.filter(({ observer }) => !observer);
  const missing = expected.filter((server) => !addressesOf(server, owner).some((each) => listed.includes(each)));
  return [
    ...(missing.length > 0 ? [`lacks ${formatList(missing.map(clientAddress))}`] : []),
    ...(extra.length > 0 ? [`also lists ${formatList(extra)}`] : []),
  ];
}

function clientAddress({ clientHost, clientPort }: EnsembleServer): string {
  return formatServer({ host: clientHost, port: clientPort });
}

/** Includes a managed server's other ports, such as its TLS port. */
function addressesOf({ clientHost, clientPort, member }: EnsembleServer, owner: Cluster): readonly string[] {
  const ports = [clientPort, ...(member === undefined ? [] : portsOf(member).map(({ port }) => port))];
  return ports.flatMap((port) => [serverAddress(owner, clientHost, port), `${normalHost(clientHost)}:${port}`]);
}

const managedAt = memoize((owner: Cluster) => {
  const managed = owner.ensembles.filter(({ external }) => !external);
  const all = managed.flatMap((ensemble) =>
    ensemble.servers.flatMap((server) => addressesOf(server, owner).map((address) => ({ ensemble, address }))),
  );
  return groupBy(all, ({ address }) => address);
});
