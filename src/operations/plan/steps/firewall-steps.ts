// The steps that open ports before all other steps, and close ports after them.
// The playbook derives the same two steps from the hosts (mesosc_rollout/decisions/firewall.py), so that it needs no state file.
//
// If z4 replaces z3, the ports open on z1 to z4, and after the services' steps they close on z1, z2 and z4. In between, the hosts
// have temporary rules, which admit both the old and the new connections.
import { membersOn, type Cluster } from "../../../compiler/model/cluster.ts";
import { addsDynamicRule, covers, isFirewall, temporaryRules } from "../../../compiler/record/firewall-rules.ts";
import { memoizeText } from "../../../support/memoize.ts";
import type { BundleChange } from "../changes/bundle-changes.ts";
import { kindOf } from "./step-kinds.ts";
import { nodeLevelStep, type Step } from "./step.ts";

/** `inUse` has the nodes that already run a service. */
export function withFirewallSteps(
  steps: readonly Step[],
  bundles: readonly BundleChange[],
  inUse: ReadonlySet<string>,
  cluster: Cluster,
): readonly Step[] {
  const changes = bundles.filter(isFirewall);
  const [first] = changes;
  // Every step needs a daemon's `rollout` facts. These steps belong to no daemon, so any daemon's facts will do.
  const rollout = cluster.roles[0]?.target.rollout ?? steps[0]?.rollout;
  if (first === undefined || rollout === undefined) return steps;

  const unrestricted = new Set(
    cluster.nodes
      .filter((node) => node.firewall === undefined && membersOn(cluster, node).length > 0)
      .map(({ name }) => name),
  );
  const { gains, loses } = ruleComparer();
  // If some hosts join while others leave, the two sets must admit each other for a while, even if no other host's rules change.
  const isReplacement =
    steps.some((step) => kindOf(step).adds && !kindOf(step).removes) &&
    steps.some((step) => kindOf(step).removes && !kindOf(step).adds);
  const anyGains = isReplacement || changes.some(gains);
  const anyLoses = isReplacement || changes.some(loses);
  const opens = (change: BundleChange): boolean => {
    // A new host gets its firewall before its services start.
    if (change.kind === "added") return !inUse.has(change.node);
    // A host that stays in the cluster without a firewall opens all ports. One that leaves only has to admit the new sources.
    return change.kind === "removed" ? unrestricted.has(change.node) || anyGains : gains(change);
  };
  const closes = (change: BundleChange): boolean => {
    // A host in use gets its first firewall last. A new host has admitted the old sources too, and now drops them.
    if (change.kind === "added") return inUse.has(change.node) || anyLoses;
    return change.kind === "changed" && loses(change);
  };
  const stepFor = (action: "open" | "close", own: readonly BundleChange[]): readonly Step[] => {
    const removesFirewall = own.every(({ node }) => unrestricted.has(node));
    const step: Step = {
      ...nodeLevelStep(action, first.name, [...new Set(own.map(({ node }) => node))]),
      removesFirewall,
      restrictsDynamicPorts: own.some(
        ({ kind, differences }) => kind === "changed" && differences.some(addsDynamicRule),
      ),
      rollout: { ...rollout, until: `its table is ${removesFirewall ? "removed" : "loaded"}` },
    };
    return own.length === 0 ? [] : [step];
  };
  return [...stepFor("open", changes.filter(opens)), ...steps, ...stepFor("close", changes.filter(closes))];
}

/** Whether a host gains or loses connections. Most hosts have the same rules. */
function ruleComparer(): Readonly<Record<"gains" | "loses", (change: BundleChange) => boolean>> {
  const cached = memoizeText((outer) => memoizeText((inner) => covers(outer, inner)));
  const isCovered: typeof covers = (outer, inner) =>
    typeof outer === "string" && typeof inner === "string" ? cached(outer)(inner) : covers(outer, inner);
  return {
    gains: ({ differences }) => differences.some(({ before, after }) => !isCovered(before, after)),
    // The state file has the setting `temporaryRules` until a rollout has closed the ports, so that step is still to do.
    loses: ({ differences }) =>
      differences.some(({ name, before, after }) => name === temporaryRules || !isCovered(after, before)),
  };
}
