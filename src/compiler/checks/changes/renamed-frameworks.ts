// Decides which framework in the cluster file continues each previous framework that had state in ZooKeeper.
//
//     previous state                        cluster file                   result
//     marathon at /marathon                 prod at /marathon              a rename
//     marathon at /marathon                 prod at /prod, on any nodes    a rename, which `state-moved` reports
//     marathon, and secure at /secure       secure, also on marathon's     marathon was removed, and secure keeps its state
//     marathon on m1 and m2                 marathon on m2, secure on m1   secure is new
import { groupBy, type Group } from "../../../support/group-by.ts";
import type { Cluster, Member, Role } from "../../model/cluster.ts";
import type { ClusterRecord, ServiceRecord } from "../../record/record.ts";
import { isServerList, printRecordValue } from "../../record/value.ts";
import { foundZkState, serversOption } from "./framework-state.ts";
import { hasOtherPort, previousServices } from "./previous.ts";

/** The services of one previous framework. */
type Former = Group<ServiceRecord>;

/** The new name of each service whose name changes. */
export function findRenamedFrameworks(cluster: Cluster, previous: ClusterRecord): ReadonlyMap<ServiceRecord, string> {
  const names = new Map<ServiceRecord, string>();
  const withState = cluster.frameworks.filter(({ target }) => target.statePaths.length > 0);
  for (const roles of groupBy(withState, ({ target }) => target).values()) {
    for (const [former, successor] of findSuccessors(roles, cluster, previous)) {
      for (const service of former) if (service.role !== successor.name) names.set(service, successor.name);
    }
  }
  return names;
}

/** All `roles` run the same daemon. */
function findSuccessors(roles: Group<Role>, cluster: Cluster, previous: ClusterRecord): ReadonlyMap<Former, Role> {
  const hasName = (role: Role, [{ role: name }]: Former): boolean => role.name === name;
  const hasState = ({ members: [member] }: Role, former: Former): boolean =>
    member !== undefined && former.some((each) => foundZkState(member, each, cluster, previous) !== undefined);
  const sharedNodes = ({ members }: Role, former: Former): readonly Member[] =>
    members.filter((member) => previousServices(member, previous).some((each) => former.includes(each)));
  const sharesNode = (role: Role, former: Former): boolean => sharedNodes(role, former).length > 0;
  const hasPort = (role: Role, former: Former): boolean =>
    sharedNodes(role, former).some((member) => hasOtherPort(member, former[0]) === false);
  // An unnamed framework has a name only by default. It may have got a name, while a new unnamed one is declared beside it.
  const keepsName = (role: Role, former: Former): boolean =>
    hasName(role, former) &&
    (isNamed(role) || !roles.some((other) => other !== role && hasPort(other, former) && hasState(other, former)));

  // The strongest evidence comes first. A framework that disappears while another one appears counts as renamed.
  const criteria: readonly ((role: Role, former: Former) => boolean)[] = [
    keepsName,
    // Without a name, the framework that stays on the nodes may be the same one, whose path another one takes.
    (role, former) => hasState(role, former) && (former[0].role !== undefined || sharesNode(role, former)),
    hasPort,
    sharesNode,
    hasState,
    () => true,
  ];
  const formers = listFormers(roles[0], previous);
  const unmatched = new Set(roles);
  const successors = new Map<Former, Role>();
  for (const continues of criteria) {
    for (const former of formers.filter((each) => !successors.has(each))) {
      const successor = [...unmatched].find((role) => continues(role, former));
      if (successor === undefined) continue;
      successors.set(former, successor);
      unmatched.delete(successor);
    }
  }
  // After an interrupted rollout, the services of one framework can have both names.
  for (const former of formers.filter((each) => !successors.has(each))) {
    const [, successor] = [...successors].find(([own, role]) => hasState(role, own) && hasState(role, former)) ?? [];
    if (successor !== undefined) successors.set(former, successor);
  }
  return successors;
}

function isNamed({ syntax }: Role): boolean {
  return syntax.kind !== "masters" && syntax.name !== undefined;
}

/** A snapshot of 0.11 or earlier doesn't name the first instance on a node, so such services are grouped by their state. */
function listFormers(role: Role, { nodes }: ClusterRecord): readonly Former[] {
  const options = [...role.target.statePaths, serversOption(role) ?? ""];
  const locationOf = (service: ServiceRecord): readonly string[] =>
    options.map((option) => {
      const value = service.options[option] ?? "";
      return printRecordValue(isServerList(value) ? { ...value, login: undefined } : value);
    });
  const services = nodes
    .flatMap((node) => (node.unreached === undefined ? node.services : []))
    .filter(({ program }) => program === role.target.name);
  return [...groupBy(services, (service) => service.role ?? JSON.stringify(locationOf(service))).values()];
}
