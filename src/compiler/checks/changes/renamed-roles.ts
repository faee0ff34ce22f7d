// Gives the services of the previous state the names that their roles have now, so that the checks can look them up by name.
//
//     previous state, on z1             cluster file                                   the service belongs to
//     main, port 2181                   core, port 2181                                core: a rename
//     main, port 2181                   kafka, port 2182, and main, port 2181          main
//     main, port 2181                   kafka, port 2182                               main, which was removed
//     no name (old snapshot), port 2181 kafka, port 2182, and main, port 2181          main, because it has the port
//
// The servers of an ensemble share their data, so an ensemble is renamed only as a whole. So is a framework with state in
// ZooKeeper; see renamed-frameworks.ts. The members of other roles share nothing, so they can be renamed one node at a time: an
// agent that moves from `agents` to `agents gpu` is still the same agent.
import { memoize } from "../../../support/memoize.ts";
import { membersOn, type Cluster, type Member, type Node } from "../../model/cluster.ts";
import type { ClusterRecord, NodeRecord, ServiceRecord } from "../../record/record.ts";
import { isAddress } from "../../record/value.ts";
import { hasOtherPort, previousNode, takenDirectories } from "./previous.ts";
import { findRenamedFrameworks } from "./renamed-frameworks.ts";

/** A service whose role is no longer on its node, and the member that is most likely to continue it. */
interface Succession {
  readonly node: NodeRecord;
  readonly service: ServiceRecord;
  readonly successor: Member;
}

/** A service without a successor keeps its earlier name, or has none. */
export function withCurrentRoles(cluster: Cluster, previous: ClusterRecord): ClusterRecord {
  return renamerOf(cluster)(previous);
}

/** Cached, because every check of changes needs the result. */
const renamerOf = memoize((cluster: Cluster) => memoize((previous: ClusterRecord) => renameRoles(cluster, previous)));

function renameRoles(cluster: Cluster, previous: ClusterRecord): ClusterRecord {
  const successions = cluster.nodes.flatMap((node) => findSuccessions(cluster, node, previous));
  const namedServers = successions.filter(isNamedServer);
  const ensembleNames = findRenamedEnsembles(namedServers, cluster, previous);
  const otherNames = new Map<NodeRecord, Map<ServiceRecord, string>>();
  for (const { node, service, successor } of successions) {
    if (isNamedServer({ node, service, successor }) || successor.role.target.statePaths.length > 0) continue;
    otherNames.set(node, (otherNames.get(node) ?? new Map<ServiceRecord, string>()).set(service, successor.role.name));
  }
  const renamed = withNames(
    previous,
    (node, service) => otherNames.get(node)?.get(service) ?? ensembleNames.get(keyOf(service)) ?? recordedRole(service),
  );

  // Frameworks come last, because they are recognized by their ensemble, which may have a new name.
  const frameworkNames = findRenamedFrameworks(cluster, renamed);
  if (frameworkNames.size === 0) return renamed;
  return withNames(renamed, (_, service) => frameworkNames.get(service) ?? service.role);
}

function withNames(
  previous: ClusterRecord,
  nameOf: (node: NodeRecord, service: ServiceRecord) => string | undefined,
): ClusterRecord {
  const nodes = previous.nodes.map((node) => {
    const services = node.services.map((service) => {
      const name = nameOf(node, service);
      return name === service.role ? service : { ...service, role: name };
    });
    return { ...node, services };
  });
  return { ...previous, nodes };
}

/** Snapshots of 0.11 and earlier, and the oldest manifests, name only the additional instances. */
function recordedRole({ role, instance }: ServiceRecord): string | undefined {
  return role ?? instance;
}

/** Roles of different daemons can have the same name. */
function keyOf(service: ServiceRecord): string {
  return `${service.program} ${recordedRole(service) ?? ""}`;
}

function isNamedServer({ service, successor }: Succession): boolean {
  return successor.role.kind === "ensemble" && recordedRole(service) !== undefined;
}

/** Pairs the services that have lost their role on this node with the members that are new on it. */
function findSuccessions(cluster: Cluster, current: Node, previous: ClusterRecord): readonly Succession[] {
  const node = previousNode(current, previous);
  if (node === undefined) return [];
  const members = membersOn(cluster, current);
  const isOwn = (service: ServiceRecord, member: Member): boolean =>
    service.program === member.role.target.name &&
    recordedRole(service) === member.role.name &&
    !hasGainedName(service, member, members);
  const orphans = new Set(node.services.filter((service) => !members.some((member) => isOwn(service, member))));
  if (orphans.size === 0) return [];
  const newcomers = new Set(members.filter((member) => !node.services.some((service) => isOwn(service, member))));

  const successions: Succession[] = [];
  // The port comes first, because the service and the default directories follow the order of the declarations.
  for (const continues of [keepsPort, keepsServiceOrState]) {
    for (const service of orphans) {
      const successor = [...newcomers].find(
        (member) => member.role.target.name === service.program && continues(member, service),
      );
      if (successor === undefined) continue;
      successions.push({ node, service, successor });
      orphans.delete(service);
      newcomers.delete(successor);
    }
  }
  return successions;
}

/** Whether the unnamed role's service continues under a name, and a new unnamed role with another port is declared beside it. */
function hasGainedName(service: ServiceRecord, namesake: Member, members: readonly Member[]): boolean {
  const { syntax, target } = namesake.role;
  if (syntax.kind === "masters" || syntax.name !== undefined || members.length === 1) return false;
  const others = members.filter((each) => each !== namesake && each.role.target === target);
  return others.some((each) => keepsPort(each, service));
}

function keepsPort(member: Member, service: ServiceRecord): boolean {
  return hasOtherPort(member, service) === false;
}

function keepsServiceOrState(member: Member, service: ServiceRecord): boolean {
  return member.role.instance === service.instance || takenDirectories(member, service).length > 0;
}

/** The new name of each renamed ensemble, by `keyOf`. */
function findRenamedEnsembles(
  successions: readonly Succession[],
  { ensembles }: Cluster,
  previous: ClusterRecord,
): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  if (successions.length === 0) return names;
  const services = previous.nodes.flatMap((node) => node.services);
  for (const { node, service, successor } of successions) {
    const isStillDeclared = ensembles.some(({ name, external }) => !external && name === recordedRole(service));
    // With another name and another port, it is another ensemble.
    if (isStillDeclared || names.has(keyOf(service)) || hasOtherPort(successor, service) === true) continue;
    // Two ensembles can't become one. But after an interrupted rollout, the servers of one ensemble can have both names.
    const { name, target } = successor.role;
    const withNewName = services.filter(
      (each) => each.program === target.name && (names.get(keyOf(each)) ?? recordedRole(each)) === name,
    );
    if (withNewName.length === 0 || withNewName.some((each) => listsServer(each, node)))
      names.set(keyOf(service), name);
  }
  return names;
}

function listsServer({ options }: ServiceRecord, { name, address }: NodeRecord): boolean {
  return Object.values(options).some((value) => isAddress(value) && (value.host === address || value.host === name));
}
