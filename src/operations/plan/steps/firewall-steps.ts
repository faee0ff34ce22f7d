// The steps that open ports before all other steps, and close ports after them.
// The playbook derives the same two steps from the hosts (mesosc_rollout/decisions/firewall.py), so that it needs no state file.
import { membersOn, type Cluster } from "../../../compiler/model/cluster.ts";
import { covers, isFirewall, temporaryRules } from "../../../compiler/record/firewall-rules.ts";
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
  const rollout = cluster.roles[0]?.target.rollout ?? steps[0]?.rollout;
  if (first === undefined || rollout === undefined) return steps;

  const unrestricted = new Set(
    cluster.nodes
      .filter((node) => node.firewall === undefined && membersOn(cluster, node).length > 0)
      .map(({ name }) => name),
  );
  const { gains, loses } = ruleComparer();
  // The hosts that join or leave also admit the sources that the other hosts gain or lose.
  const isReplacement =
    steps.some((step) => kindOf(step).adds && !kindOf(step).removes) &&
    steps.some((step) => kindOf(step).removes && !kindOf(step).adds);
  const anyGains = isReplacement || changes.some(gains);
  const anyLoses = isReplacement || changes.some(loses);
  const opens = (change: BundleChange): boolean => {
    if (change.kind === "added") return !inUse.has(change.node);
    return change.kind === "removed" ? unrestricted.has(change.node) || anyGains : gains(change);
  };
  const closes = (change: BundleChange): boolean => {
    if (change.kind === "added") return inUse.has(change.node) || anyLoses;
    return change.kind === "changed" && loses(change);
  };
  const stepFor = (action: "open" | "close", own: readonly BundleChange[]): readonly Step[] => {
    const removesFirewall = own.every(({ node }) => unrestricted.has(node));
    const step: Step = {
      ...nodeLevelStep(action, first.name, [...new Set(own.map(({ node }) => node))]),
      removesFirewall,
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
    loses: ({ differences }) =>
      differences.some(({ name, before, after }) => name === temporaryRules || !isCovered(after, before)),
  };
}
