// The warnings about changes that are only safe in the planned order. Any tool may deliver the files, so each names that order.
import type { Finding } from "../../compiler/checks/check.ts";
import nodesRemoved from "../../compiler/checks/changes/nodes-removed.ts";
import { together } from "../../compiler/diagnostics/advice.ts";
import { diagnose, reword, type Diagnostic } from "../../compiler/diagnostics/code.ts";
import { helpOf } from "../../compiler/diagnostics/describe.ts";
import type { Cluster } from "../../compiler/model/cluster.ts";
import { roleTitle } from "../../compiler/model/role-title.ts";
import { orderRequired } from "./codes.ts";
import type { Schedule } from "./schedule.ts";
import { stepText } from "./steps/step-text.ts";
import { hasVoters } from "./strategy/membership.ts";
import type { GroupChange } from "./strategy/strategy.ts";
import { nodeNamer } from "../../compiler/link/nodes/node-sets.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";

/** `findings` are those of the checks. A plan has all steps anyway, so with `isPlanned`, no help repeats them. */
export function withRequiredOrder(
  findings: readonly Diagnostic[],
  { groups, steps }: Schedule,
  cluster: Cluster,
  isPlanned: boolean,
): readonly Diagnostic[] {
  const all = [...findings, ...groups.flatMap((group) => reportOrder(group, cluster))];
  const groupsOf = (diagnostic: Diagnostic): readonly GroupChange[] => {
    const { ordered } = diagnostic.data as Finding;
    return groups.filter(
      ({ changes: [{ service, target }] }) => service.role === ordered?.name && target.name === ordered?.target.name,
    );
  };
  // One edit shouldn't require several comments for one role, so these two yield to any other finding about its order.
  const fallbacks = [nodesRemoved.code, orderRequired.code];
  const rank = ({ code }: Diagnostic): number => fallbacks.indexOf(code.code);
  const isRedundant = (finding: Diagnostic, own: readonly GroupChange[]): boolean =>
    all.some((other) => rank(other) < rank(finding) && groupsOf(other).some((group) => own.includes(group)));

  return all.flatMap((finding) => {
    if ((finding.data as Finding).ordered === undefined || finding.code.severity !== "warning") return finding;
    const own = groupsOf(finding);
    if (isRedundant(finding, own)) return [];
    // `way-unsafe` reports that there is no safe order, so this only adds a detail.
    if (own.some(({ strategy }) => strategy.blockers.length > 0))
      return rank(finding) >= 0 ? [] : { ...finding, code: { ...finding.code, severity: "information" as const } };
    const style = { service: String, nodes: nodeNamer(cluster) };
    const ownSteps = steps.filter((step) => own.some(({ group }) => group === step.group));
    const order = isPlanned
      ? "deploy the change with `mesosc apply`, or follow the steps of the plan"
      : [
          "deploy the change with `mesosc apply`, or in this order:",
          ...ownSteps.map((step, index) => `  ${index + 1}. ${stepText(step, style)}`),
        ].join("\n");
    const help = helpOf(finding);
    return reword(finding, { help: help === undefined ? order : together([help, order], "\n") }, finding.fix);
  });
}

function reportOrder({ changes, strategy }: GroupChange, { roles }: Cluster): readonly Diagnostic[] {
  const [{ service, target }] = changes;
  const role = roles.find((each) => each.name === service.role && each.target.name === target.name);
  // A single member has no peers to lose.
  if (role === undefined || role.members.length < 2) return [];
  const { incompatibilities, phases, splitsGroup, pauses } = strategy;
  // An interrupted rollout may have completed the phases of a rule.
  const losesQuorum = hasVoters(target.role) && (splitsGroup || (incompatibilities.length > 0 && phases.length > 0));
  if (!losesQuorum && !pauses) return [];
  const harm = losesQuorum ? "lose the quorum" : "elect two leaders";
  const cause = formatList(incompatibilities) || "a new address, port, ID, CA or ZooKeeper location";
  const message = `${roleTitle(role)} can ${harm} in a plain rolling restart with this change: ${cause}`;
  return [diagnose(orderRequired, role.span, { message, label: "requires an order", ordered: role })];
}
