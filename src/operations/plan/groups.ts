// Groups services by their role and their name. The services of a group are rolled out together.
import type { RoleKind } from "../../compiler/catalog/data-types.ts";
import type { Member } from "../../compiler/model/cluster.ts";
import { layoutOf } from "../../compiler/model/layout-of.ts";
import type { ServiceRecord } from "../../compiler/record/record.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";

/** The key of a group. The name isn't enough: two ensembles have services of the same name. */
export function groupOf({ role, name }: Pick<ServiceRecord, "role" | "name">): string {
  return `${role ?? ""} ${name}`;
}

export function groupOfMember(member: Member): string {
  return groupOf({ role: member.role.name, name: serviceName(member) });
}

export function serviceName(member: Member): string {
  return layoutOf(member)?.service.name ?? "";
}

const order: readonly RoleKind[] = ["ensemble", "masters", "agents", "framework"];

/** Sorts daemons before the daemons that depend on them. */
export function byStartOrder(
  left: { readonly target: DaemonTarget },
  right: { readonly target: DaemonTarget },
): number {
  return order.indexOf(left.target.role) - order.indexOf(right.target.role);
}
