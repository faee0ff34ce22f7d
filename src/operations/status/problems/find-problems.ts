// Finds the services of a running cluster that are unhealthy or out of sync with the cluster file.
import { diagnose, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { addressOf } from "../../clients/connection-settings.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { Cluster, Role } from "../../../compiler/model/cluster.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import type { RecordValue } from "../../../compiler/record/record.ts";
import { isAddress, isList, isRecordText, isServerList, printRecordValue } from "../../../compiler/record/value.ts";
import {
  leaderMissing,
  serviceDiffers,
  serviceDown,
  statusUnknown,
  type DefaultVariable,
  type DifferenceData,
} from "../codes.ts";
import { isSameSetting, printSettingName } from "../../../readers/records/setting-name.ts";
import { withHiddenValues } from "../../plan/changes/hidden-values.ts";
import { isRecognized } from "../probe/probe-result.ts";
import { frameworkProblems, registeredAgents } from "../members/registrations.ts";
import { findRunningMembers } from "../members/running-members.ts";
import type { LiveService } from "../probe/service.ts";
import { mayLeadSilently } from "../members/silent-leader.ts";
import { sourceOf } from "../settings/setting-source.ts";
import { hasUnknownRole, isResponding, type ClusterStatus, type Problem, type ServiceStatus } from "../status.ts";

/** Missing leaders and registrations. */
export function roleProblems(
  cluster: Cluster,
  services: readonly ServiceStatus[],
): Pick<ClusterStatus, "problems" | "agents"> {
  const byRole = groupBy(services, ({ service }) => service.member.role);
  const leaders = [...byRole].flatMap(([role, members]) => leaderProblems(role, members));
  const master = services.find(({ probe }) => probe.leads && Array.isArray(probe.facts.agents));
  if (master === undefined) return { problems: leaders, agents: undefined };
  const registered = registeredAgents(cluster, services, master);
  return {
    problems: [...leaders, ...registered.problems, ...frameworkProblems(byRole, master)],
    agents: registered.agents,
  };
}

/** The problems that the health check shows, such as `service-down` for a refused connection. Empty for a healthy service. */
export function healthProblems({ service, probe }: ServiceStatus): readonly Diagnostic[] {
  const { node, desired, endpoint, member } = service;
  const names = { service: desired.name, node: node.name };
  const { state, why, remedy } = probe;
  const at = endpoint === undefined ? undefined : addressOf(endpoint);
  // `strange` means that a different application responds on the service's port.
  if (state === "down" || state === "strange") return [diagnose(serviceDown, node.span, { ...names, at, why })];
  if (state === "unknown") return [diagnose(statusUnknown, node.span, { ...names, at, why, remedy })];
  const problems: Diagnostic[] = [];
  // The service has responded, but isn't ready. With `at`, the message would say that it is unavailable at that address.
  if (state === "starting") problems.push(diagnose(serviceDown, node.span, { ...names, at: undefined, why }));
  for (const reason of probe.refused)
    problems.push(diagnose(statusUnknown, member.span, { ...names, why: reason, remedy }));
  return problems;
}

/** The problems that one service shows on its own, as opposed to `roleProblems`: its health, its TLS mode and its settings. */
export function ownProblems(status: ServiceStatus): readonly Diagnostic[] {
  const { service, probe } = status;
  const { node, desired, endpoint, declaredEndpoint: declared = endpoint, member } = service;
  const problems = [...healthProblems(status)];
  // Unless the service itself has responded, there is nothing to compare.
  if (!isRecognized(probe)) return problems;
  // `hasOtherTls`: it responded only with TLS although the cluster file has none, or the reverse. `tlsDifference`: it responded
  // as expected, but differs in whether it accepts the other protocol too.
  const opposite = declared?.tls === undefined ? { running: "on", written: "off" } : { running: "off", written: "on" };
  const hasOtherTls = probe.hasOtherTls || (endpoint?.tls === undefined) !== (declared?.tls === undefined);
  const modes = hasOtherTls ? opposite : status.tlsDifference;
  const names = { service: desired.name, node: node.name };
  if (modes !== undefined) problems.push(diagnose(serviceDiffers, member.span, { ...names, name: "TLS", ...modes }));
  // A service that responds at its deployed endpoint is out of sync, even if it reports none of its settings.
  else if (endpoint && declared && endpoint !== declared && status.changes.length === 0) {
    const addresses = { running: addressOf(endpoint), written: addressOf(declared) };
    problems.push(diagnose(serviceDiffers, member.span, { ...names, name: "address", ...addresses }));
  }
  // Differences are reported for an unhealthy service too, because they may be the cause.
  return [...problems, ...differencesIn(status)];
}

/**
 * `changes` compares the running process with the cluster file. `next` does the same for the host's files, which take effect at
 * the next start. If the cluster file has `tickTime` 2000:
 *
 *     process   files
 *     3000      3000    "zookeeper on z1 runs with tickTime 3000, not 2000 …"
 *     3000      2000    "until it restarts, zookeeper on z1 runs with tickTime 3000, not 2000 …"
 *     2000      4000    "after a restart, zookeeper on z1 runs with tickTime 4000, not 2000 …"
 *     3000      4000    both of the last two messages
 *
 * An inherited setting is in no file of the service, but a restart doesn't change it.
 */
export function differencesIn(status: ServiceStatus): readonly Diagnostic[] {
  const { service, changes, next = changes, inherited = [] } = status;
  const variableOf = (change: Change): DefaultVariable | undefined =>
    inherited.find((each) => isSameSetting(each, change))?.variable;
  const found = changes.map((change) => {
    const inheritedFrom = variableOf(change);
    if (inheritedFrom !== undefined) return difference(service, change, { inheritedFrom });
    return difference(service, change, { when: isIn(next, change) ? undefined : "until-restart" });
  });
  for (const change of next) {
    if (!isIn(changes, change) && variableOf(change) === undefined)
      found.push(difference(service, change, { when: "after-restart" }));
  }
  return found;
}

/** Whether `changes` has the same setting with the same actual value (`before`). */
function isIn(changes: readonly Change[], change: Change): boolean {
  return changes.some((other) => isSameSetting(other, change) && printed(other.before) === printed(change.before));
}

function difference(
  { node, desired, member }: LiveService,
  change: Change,
  details: Pick<DifferenceData, "when" | "inheritedFrom">,
): Diagnostic {
  const { span = member.span, source } = sourceOf(member, desired, change);
  const name = printSettingName(change, member.role.target);
  const data = {
    service: desired.name,
    node: node.name,
    name,
    ...shownValues(withHiddenValues(change, member)),
    source,
    ...details,
  };
  return diagnose(serviceDiffers, span, data);
}

/** For resources, servers and JVM arguments, only the items that differ. For secrets, both strings are the same. */
function shownValues({ before, after }: Change): Pick<DifferenceData, "running" | "written"> {
  if (before === undefined || after === undefined) return { running: printed(before), written: printed(after) };
  const running = itemsOf(before);
  const written = itemsOf(after);
  const onlyRunning = running.filter((item) => !written.includes(item)).join(" ");
  const onlyWritten = written.filter((item) => !running.includes(item)).join(" ");
  if (onlyRunning === "" && onlyWritten === "") return { running: running.join(" "), written: written.join(" ") };
  return { running: onlyRunning, written: onlyWritten };
}

function printed(value: RecordValue | undefined): string | undefined {
  return value === undefined ? undefined : printRecordValue(value);
}

function itemsOf(value: RecordValue): readonly string[] {
  if (isServerList(value)) return value.path === undefined ? value.servers : [...value.servers, value.path];
  if (isRecordText(value) || isAddress(value)) return [printRecordValue(value)];
  return isList(value) ? value.map(String) : Object.entries(value.parts).map((part) => part.join(":"));
}

function leaderProblems(role: Role, members: readonly ServiceStatus[]): readonly Problem[] {
  const leaders = leadersOf(role, members);
  if (leaders === undefined || leaders.length === 1) return [];
  return [{ diagnostic: diagnose(leaderMissing, role.span, { role: role.name, leaders: leaders.join(", ") }) }];
}

/** Whether the role's services report which of them is the leader. */
export function reportsLeader({ target: { rollout, status } }: Role): boolean {
  // Either the health check shows it, or one of the other requests (`asks`) has the leader among its facts (`tells`).
  return rollout.health?.leads !== undefined || status.asks.some(({ tells }) => tells.leader !== undefined);
}

/** The nodes of the role's leaders; undefined if they are unknown. */
export function leadersOf(role: Role, members: readonly ServiceStatus[]): readonly string[] | undefined {
  const { rollout } = role.target;
  const wereAllProbed = members.length >= role.members.length;
  const responding = members.filter(isResponding);
  if (!reportsLeader(role) || !wereAllProbed || responding.length === 0) return undefined;
  const leaders = responding.filter(({ probe }) => probe.leads).map(({ service }) => service.node.name);
  // The version has no endpoint that names the leader, or the service runs without elections.
  const isUnreported =
    rollout.health?.leads === undefined && responding.every(({ probe }) => probe.facts.leader === undefined);
  // With `leaderServes = no`, a ZooKeeper leader leads silently: it responds like a server that is still starting.
  const mayHaveHiddenLeader = isUnreported || members.some(hasUnknownRole) || members.some(mayLeadSilently);
  if (leaders.length > 0) return leaders;
  if (mayHaveHiddenLeader) return undefined;
  // The leader can also be a running member that the cluster file lacks, and that therefore wasn't probed.
  return findRunningMembers(role, members).unlisted > 0 ? undefined : leaders;
}
