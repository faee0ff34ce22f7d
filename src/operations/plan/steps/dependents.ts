// Finds the services that a step interrupts without changing them.
import type { Cluster, Role } from "../../../compiler/model/cluster.ts";
import { applies } from "../../../compiler/model/conditions.ts";
import { usesEnsemble } from "../../../compiler/model/clients/zk-uses.ts";
import { groupBy } from "../../../support/group-by.ts";
import { groupOfMember, serviceName } from "../groups.ts";
import type { PlannedChange } from "../changes/planned-change.ts";
import type { Dependent, Step } from "./step.ts";
import { drains, kindOf } from "./step-kinds.ts";

/** The roles that a restart of `role` can interrupt, in start order. */
export function dependentsOf(role: Role, cluster: Cluster): readonly Dependent[] {
  const dependents: Dependent[] = [];
  for (const other of cluster.roles) {
    if (role.kind === "ensemble" && !usesEnsemble(other, role, cluster)) continue;
    for (const facts of other.target.rollout.interruptedBy ?? []) {
      const member = facts.role === role.kind ? other.members.find((each) => applies(facts, each)) : undefined;
      if (member === undefined) continue;
      const { effect, onlyByDowntime = false, onlyByLeader = false } = facts;
      dependents.push({ role: other.name, service: serviceName(member), effect, onlyByDowntime, onlyByLeader });
    }
  }
  return dependents;
}

/** The role whose services the step changes; undefined if it was removed from the cluster file. */
export function roleOfStep({ group }: Step, { roles }: Cluster): Role | undefined {
  return roles.find(({ members }) => members.some((member) => groupOfMember(member) === group));
}

/** A role that the same rollout adds isn't running yet. */
export function withRunningDependents(
  steps: readonly Step[],
  cluster: Cluster,
  changes: readonly PlannedChange[],
): readonly Step[] {
  const added = groupBy(
    changes.filter(({ kind }) => kind === "added"),
    ({ service }) => service.role,
  );
  const running = cluster.roles.filter(({ name, members }) => (added.get(name)?.length ?? 0) < members.length);
  return steps.map((step) => {
    const role = roleOfStep(step, cluster);
    if (role === undefined) return step;
    const nodes = new Set(step.nodes);
    const sparesMembers = role.members.some(({ node }) => !nodes.has(node.name));
    // A `copy` stops the only existing member, which isn't one of its `nodes`.
    const maySpareLeader = sparesMembers && step.wait === "each" && step.action !== "copy";
    return withDependents({ ...step, maySpareLeader }, dependentsOf(role, { ...cluster, roles: running }));
  });
}

export function withDependents(step: Step, dependents: readonly Dependent[]): Step {
  if (!kindOf(step).stops || drains(step)) return step;
  const hasDowntime = step.wait !== "each" || kindOf(step).leavesStopped === true;
  return { ...step, interrupts: dependents.filter(({ onlyByDowntime }) => hasDowntime || !onlyByDowntime) };
}
