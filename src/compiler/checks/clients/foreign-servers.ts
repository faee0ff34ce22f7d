// Finds an alias that lists a server of a different ensemble, for the check `zk-mismatch`. The other comparisons trust
// `alias_of`, so they would take a URL with that server for the ensemble that the alias names.
import { groupBy } from "../../../support/group-by.ts";
import type { HostPort } from "../../catalog/value.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { originalName } from "../../model/clients/zk-state.ts";
import { sameHost, zkUses } from "../../model/clients/zk-uses.ts";
import type { Cluster, Ensemble, EnsembleServer } from "../../model/cluster.ts";
import { isLoopback } from "../../model/network/loopback.ts";
import { portsOf } from "../../model/network/ports.ts";
import type { Finding } from "../check.ts";
import { formatServer } from "./compare-urls.ts";

/** Returns the same string for all names and addresses of a server. */
type Identify = (server: HostPort) => string;

export function* findForeignServers(cluster: Cluster): Iterable<Finding> {
  // Nobody declared the aliases of existing files.
  const aliases = cluster.ensembles.filter((each) => each.aliasOf !== undefined && existingFilesAt(each) === undefined);
  if (aliases.length === 0) return;
  const identifyHost = sameHost(cluster);
  const identify: Identify = ({ host, port }) => `${identifyHost(host)}:${port}`;
  const owners = groupBy(
    cluster.ensembles.flatMap((ensemble) => listAddresses(ensemble).map((address) => ({ ensemble, address }))),
    ({ address }) => identify(address),
  );
  const ownersOf = (address: HostPort): readonly Ensemble[] =>
    owners.get(identify(address))?.map(({ ensemble }) => ensemble) ?? [];

  for (const alias of aliases) {
    const isOriginal = ({ name }: Ensemble): boolean => name === alias.aliasOf;
    const findOther = (server: EnsembleServer): Ensemble | undefined => {
      const ensembles = ownersOf(addressOf(server));
      return ensembles.some(isOriginal) ? undefined : ensembles.find((each) => originalName(each) !== alias.aliasOf);
    };
    for (const [other, servers] of groupBy(alias.servers, findOther)) {
      const addresses = servers.map(addressOf);
      const foreign = new Set(addresses.map(identify));
      // An external ensemble may be the original under a second name. An alias that all services use, or none, separates nobody.
      const separatesServices =
        !other.external &&
        listSharedServers(cluster).some(
          (shared) =>
            shared.some((each) => foreign.has(identify(each))) &&
            shared.some((each) => ownersOf(each).some(isOriginal)),
        );
      const name = originalName(other);
      yield {
        span: servers[0].span,
        severity: separatesServices ? "error" : "warning",
        message: `ensemble ${alias.name} is an alias of ${alias.aliasOf}, but lists ${formatList(addresses.map(formatServer))} of ensemble ${name}`,
        label: `a server of ensemble ${name}`,
        help: `clients of the alias would use the data of ensemble ${name}; list only addresses of ensemble ${alias.aliasOf}, or correct \`alias_of\``,
      };
    }
  }
}

function addressOf({ host, clientPort: port }: EnsembleServer): HostPort {
  return { host, port };
}

/** Includes a managed server's other ports, such as its TLS port. In an external list, `localhost` identifies no server. */
function listAddresses({ servers }: Ensemble): readonly HostPort[] {
  return servers.flatMap((server) => {
    const { host, member } = server;
    if (member === undefined) return isLoopback(host) ? [] : [addressOf(server)];
    return [addressOf(server), ...portsOf(member).map(({ port }) => ({ host, port }))];
  });
}

/** The servers in each set of URLs that must lead to one ensemble: those of a role's state, and those that locate the masters. */
function listSharedServers({ roles, masters }: Cluster): readonly (readonly HostPort[])[] {
  const sets = groupBy(roles.flatMap(zkUses), ({ role, purpose }) => (purpose === "state" ? role : masters));
  return Array.from(sets.values(), (uses) => uses.flatMap(({ servers }) => servers ?? []));
}
