// Groups the ZooKeeper servers that start together, such as the services of a Compose file, and finds the servers that each
// client's connection string refers to.
import type { Targets } from "../../../compiler/targets/target.ts";
import { groupBy, type Group } from "../../../support/group-by.ts";
import type { ContainerSpec } from "../../hosts/containers/container-spec.ts";
import { findConnectionStrings, type ConnectionString } from "./connection-strings.ts";
import { listDeclaredNames, type ContainerizedServer } from "./context.ts";

export interface ContainerProject {
  readonly servers: Group<ContainerizedServer>;
  /** Includes the containers of the servers. */
  readonly containers: readonly ContainerSpec[];
  /** The connection strings of the containers that aren't servers. */
  readonly connectionStrings: readonly ConnectionString[];
  /**
   * The servers that a client reaches at a host name or address. Empty if the name is defined, but leads to something other
   * than a server of this project. Undefined if neither a container nor the client's `extra_hosts` define the name.
   */
  readonly resolve: (hostName: string, client: ContainerSpec) => readonly ContainerizedServer[] | undefined;
}

export function listProjects(
  allServers: readonly ContainerizedServer[],
  targets: Targets,
): readonly ContainerProject[] {
  // The servers of a project all share one array of containers, so it can be the key.
  const serversByContainers = groupBy(allServers, (server) => server.host.container?.siblingContainers);
  return Array.from(serversByContainers, ([containers, servers]) => createProject(containers, servers, targets));
}

function createProject(
  containers: readonly ContainerSpec[],
  servers: Group<ContainerizedServer>,
  targets: Targets,
): ContainerProject {
  const serversByContainer = groupBy(servers, ({ spec: container }) => container);
  const containersByName = indexByName(containers);
  const clients = containers.filter((container) => !serversByContainer.has(container));
  return {
    servers,
    containers,
    connectionStrings: clients.flatMap((client) => findConnectionStrings(client, targets)),
    resolve(hostName, client) {
      const reached = findContainers(hostName, client, containersByName);
      return reached?.flatMap((container) => serversByContainer.get(container) ?? []);
    },
  };
}

/** Addresses count as names. Several containers can share a name, such as a network alias. */
type ContainersByName = ReadonlyMap<string, readonly ContainerSpec[]>;

function indexByName(containers: readonly ContainerSpec[]): ContainersByName {
  const byName = new Map<string, ContainerSpec[]>();
  for (const container of containers) {
    const { names = [], addresses = [] } = container.network ?? {};
    for (const name of new Set([...names, ...addresses])) {
      const group = byName.get(name) ?? [];
      group.push(container);
      byName.set(name, group);
    }
  }
  return byName;
}

function findContainers(
  hostName: string,
  client: ContainerSpec,
  byName: ContainersByName,
): readonly ContainerSpec[] | undefined {
  // The client's `extra_hosts` and `links` redirect a name to an address or to another container's name.
  const redirect = client.network?.extraHosts.get(hostName);
  const destination = redirect ?? hostName;
  // If the client uses a local name, shorter forms match too: `zk.backend` and `shop-zk-1` both reach the container `zk`.
  const candidates = isLocalName(hostName, client) ? listDeclaredNames(destination) : [destination];
  const match = candidates.find((name) => byName.has(name));
  if (match !== undefined) return byName.get(match);
  // A redirected name is defined even if it leads out of the project.
  return redirect === undefined ? undefined : [];
}

const kubernetesServiceDomain = /\.svc\b/;

/** True for `zk`, `zk.backend` and `zk-0.zk-hs.default.svc`. False for `zk.example.com`, which isn't the container `zk`. */
function isLocalName(hostName: string, { engine }: ContainerSpec): boolean {
  return hostName.split(".").length <= 2 || (engine === "kubernetes" && kubernetesServiceDomain.test(hostName));
}
