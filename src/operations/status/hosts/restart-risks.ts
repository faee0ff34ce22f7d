// Finds the running services that would fail at their next restart or election, with the tests of preflight and the start guard.
//
// If Java was removed from z3, its server stays healthy. The result marks it with `failsRestart`, so that it adds no fault tolerance, and
// has the problem `service-at-risk`: "there is no `java` on the service's PATH".
import { diagnose } from "../../../compiler/diagnostics/code.ts";
import type { Node } from "../../../compiler/model/cluster.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { Policy } from "../../preflight/allows.ts";
import type { Requirement } from "../../preflight/requirement.ts";
import { restartRequirementsOf } from "../../preflight/restart.ts";
import { resultsOf, type HostRun, type PreflightFinding } from "../../preflight/results.ts";
import { serviceAtRisk } from "../codes.ts";
import { isHealthy, withServices, type ClusterStatus, type Problem, type ServiceStatus } from "../status.ts";
import type { CollectedHosts } from "./read-hosts.ts";

export type RunPreflight = (node: Node, requirements: readonly Requirement[]) => Promise<HostRun["result"]>;

/** An unhealthy service isn't checked, because it has a diagnosis, and adds no fault tolerance anyway. */
export async function withRestartRisks(
  status: ClusterStatus,
  { record, hosts }: Pick<CollectedHosts, "record" | "hosts">,
  policy: Policy,
  runPreflight: RunPreflight,
): Promise<ClusterStatus> {
  const isChecked = (each: ServiceStatus): boolean => isHealthy(each) !== false && hosts.has(each.service.node.name);
  const byNode = groupBy(status.services.filter(isChecked), ({ service }) => service.node);
  const runs = [...byNode].map(async ([node, services]): Promise<readonly HostRun[]> => {
    const changes = new Map(services.filter(isManaged).map(({ service, next = [] }) => [service.desired.name, next]));
    const requirements = restartRequirementsOf(status.cluster, node, { running: record, changes, policy });
    return requirements.length === 0 ? [] : [{ node, requirements, result: await runPreflight(node, requirements) }];
  });
  const results = new Map(resultsOf((await Promise.all(runs)).flat()).map(({ node, findings }) => [node, findings]));

  const problems: Problem[] = [];
  const services = status.services.map((each): ServiceStatus => {
    if (!isChecked(each)) return each;
    if (each.record.predecessor !== undefined)
      return { ...each, uncheckedRestart: "it runs outside the generated service" };
    if (!isManaged(each)) return { ...each, uncheckedRestart: "the generated service isn't enabled" };
    const { node, desired, member } = each.service;
    // A finding without a service means that the script has failed.
    const findings = (results.get(node) ?? []).filter(
      ({ service = desired.name, allowed }) => service === desired.name && allowed === undefined,
    );
    const reasons = findings.filter(isCertain).map(({ message, remedy }) => `${message}; ${remedy}`);
    const refusal = hosts.get(node.name)?.refusals.get(desired.name);
    if (refusal !== undefined) reasons.push(`its start guard refuses: ${refusal}`);
    if (reasons.length === 0) return { ...each, uncheckedRestart: explainUnchecked(findings) };

    const marked = { ...each, failsRestart: true };
    for (const why of new Set(reasons)) {
      const data = { service: desired.name, node: node.name, why };
      problems.push({ status: marked, diagnostic: diagnose(serviceAtRisk, member.span, data) });
    }
    return marked;
  });
  const replaced = withServices(status, services);
  return { ...replaced, problems: [...replaced.problems, ...problems] };
}

/** Whether a restart would use the generated service, which the requirements describe. */
function isManaged({ next, record }: ServiceStatus): boolean {
  return next !== undefined && record.predecessor === undefined;
}

function isCertain({ severity, unknown }: PreflightFinding): boolean {
  return severity === "error" && unknown === undefined;
}

/** Undefined if all tests have passed. */
function explainUnchecked(findings: readonly PreflightFinding[]): string | undefined {
  const reasons = findings.map(({ unknown, message }) => unknown ?? `with the cluster file's settings, ${message}`);
  return reasons.length === 0 ? undefined : [...new Set(reasons)].join("; ");
}
