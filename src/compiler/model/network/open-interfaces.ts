// Finds the interfaces in a target's `taskAccess` that neither authentication nor the firewall closes.
import { firstOfEach } from "../../../support/group-by.ts";
import type { TaskAccess } from "../../targets/target.ts";
import { usesEnsemble } from "../clients/zk-uses.ts";
import type { Address, Cluster, Member, Role } from "../cluster.ts";
import { applies } from "../conditions.ts";
import { anonymousPortsOf } from "./anonymous-ports.ts";
import { findUnboundListener } from "./bindings.ts";
import { ownPortsOn } from "./connections.ts";
import type { Port } from "./ports.ts";

export interface OpenInterface {
  readonly role: Role;
  readonly access: TaskAccess;
  /** The open ports of all members. Empty unless the interface has ports of its own. */
  readonly ports: readonly Port[];
}

export function openInterfacesOf(role: Role, cluster: Cluster): readonly OpenInterface[] {
  const open = interfacesOf(role).flatMap((access): readonly OpenInterface[] => {
    if (access.ports === undefined) {
      const isOpen = reachableMembers(role, access, cluster).some(
        (member) => applies(access, member) && isExposed(member, access),
      );
      return isOpen ? [{ role, access, ports: [] }] : [];
    }
    const ports = role.members
      .filter((member) => applies(access, member))
      .flatMap(anonymousPortsOf)
      .filter((port) => access.ports?.includes(port.key) === true && isReachable(port, cluster));
    return ports.length > 0 ? [{ role, access, ports }] : [];
  });
  // An interface has an entry for each set of conditions that opens it.
  return firstOfEach(open, ({ access }) => `${access.through} ${access.missing}`);
}

/** A custom framework that doesn't list its interfaces is taken to be like Marathon, if it has the same option. */
function interfacesOf({ kind, target }: Role): readonly TaskAccess[] {
  if (target.taskAccess.length > 0 || kind !== "framework" || !target.options.has("http_credentials"))
    return target.taskAccess;
  return [{ through: "its API", unless: { option: "http_credentials" }, missing: "`http_credentials`" }];
}

/** Whether the port's node has no firewall, or one that admits everyone to this port. */
function isReachable({ member: { node, role }, key }: Port, cluster: Cluster): boolean {
  if (node.firewall === undefined) return true;
  return ownPortsOn(cluster, node)
    .filter((port) => port.role === role && port.key === key)
    .some(({ sources }) => sources.some(({ addresses }) => addresses.some(isEveryone)));
}

/** A member's znodes are exposed by its ensemble's ports, and not by its own. */
function isExposed(member: Member, { inZooKeeper }: TaskAccess): boolean {
  return inZooKeeper === true || findUnboundListener(member) !== undefined;
}

/** The members whose interface no firewall protects. */
function reachableMembers(role: Role, { inZooKeeper }: TaskAccess, cluster: Cluster): readonly Member[] {
  const withoutFirewall = (each: Role): readonly Member[] =>
    admitsEveryone(each, cluster) ? each.members : each.members.filter(({ node }) => node.firewall === undefined);
  if (inZooKeeper !== true) return withoutFirewall(role);
  // mesosc's firewall doesn't cover an ensemble that isn't in the cluster file.
  const ensembles = ensemblesOf(role, cluster);
  const isOpen = ensembles.length === 0 || ensembles.flatMap(withoutFirewall).some(findUnboundListener);
  return isOpen ? role.members : [];
}

/** `client anyone at 0.0.0.0/0 { uses = [masters] }` opens the firewall again. */
function admitsEveryone({ kind, name }: Role, { clients }: Cluster): boolean {
  return clients.some(({ addresses, uses, zk }) => {
    const isUsed = uses.some(({ role, access }) => access === "api" && role.kind === kind && role.name === name);
    return (isUsed || (kind === "ensemble" && zk?.ensemble === name)) && addresses.some(isEveryone);
  });
}

function isEveryone({ text }: Address): boolean {
  return text.endsWith("/0");
}

/** The ensembles in the cluster file that the role uses. */
export function ensemblesOf(role: Role, cluster: Cluster): readonly Role[] {
  return cluster.ensembles.filter((each) => each.members.length > 0 && usesEnsemble(role, each, cluster));
}
