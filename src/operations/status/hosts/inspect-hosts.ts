// Compares the files of hosts with the cluster file, as `probeCluster` does for running services.
//
// The hosts' files yield two configurations: `record` is what the process runs with, and `next` is what it would run with after a
// restart. If z1 runs with `tickTime=3000`, and the cluster file has 2000, the result has that entry in the `changes` of z1's
// service, and the problem `service-differs`.
import { diagnose, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { groupBy } from "../../../support/group-by.ts";
import { backupOf, isOnlyVoter } from "../../../compiler/model/backup.ts";
import type { Cluster } from "../../../compiler/model/cluster.ts";
import {
  bundleDiffers,
  dataCorrupt,
  dataDiverged,
  fileDiffers,
  fileOverrides,
  serviceDiffers,
  serviceDisabled,
  serviceDown,
  serviceUnknown,
  serviceUnmanaged,
  statusUnknown,
} from "../codes.ts";
import { isSameService } from "../../../readers/records/compare.ts";
import type { HostName } from "../../../readers/records/compare-values.ts";
import { compareServices, listUnknownSettings, type Change } from "../../../readers/records/compare-settings.ts";
import type { ClusterRecord, ServiceRecord } from "../../../compiler/record/record.ts";
import { describePredecessor } from "../../../readers/records/predecessor.ts";
import { emptyProbeResult, type ProbeResult } from "../probe/probe-result.ts";
import { collectedCertificates } from "../probe/presented-certificates.ts";
import { withDeployed } from "../probe/deployed-service.ts";
import { isOwnScript } from "./compare-files.ts";
import { differencesIn } from "../problems/find-problems.ts";
import { inheritedSettings } from "./inherited-variables.ts";
import { backupProblems } from "./inspect-backups.ts";
import type { CollectedHost, CollectedHosts } from "./read-hosts.ts";
import { hostNameIn, servicesOf, type LiveService, type TlsIdentity } from "../probe/service.ts";
import { isHealthy, knownBackups, type ClusterStatus, type Problem, type ServiceStatus, type Stop } from "../status.ts";

/** `nodes` names the nodes to inspect; undefined means all. */
export function inspectHosts(
  cluster: Cluster,
  { record, next, hosts, failures }: CollectedHosts,
  nodes: ReadonlySet<string> | undefined,
  identity?: TlsIdentity,
): ClusterStatus {
  const hostName = hostNameIn(cluster);
  const appliesTo = ({ name }: { readonly name: string }): boolean => nodes?.has(name) ?? true;
  const files = { running: servicesByNode(record), starting: servicesByNode(next), hosts };
  const desired = servicesOf(cluster, identity);
  const services = desired
    .filter(({ node }) => appliesTo(node))
    .map((service) => withBackups(inspectService(service, files, hostName), cluster, hosts))
    .map((status) => withHostFacts(status, { hosts, failures }));

  const problems: Problem[] = [];
  for (const status of services) {
    const host = hosts.get(status.service.node.name);
    const diagnostics = host === undefined ? [uncollected(status)] : problemsOf(status, host);
    for (const diagnostic of diagnostics) problems.push({ status, diagnostic });
  }
  problems.push(...bundleProblems(cluster, hosts, services, appliesTo));
  const writtenByNode = groupBy(desired, ({ node }) => node.name);
  for (const { name: node, services: found } of record.nodes.filter(appliesTo)) {
    for (const service of found) {
      if (writtenByNode.get(node)?.some((each) => isSameService(each.desired, service)) === true) continue;
      problems.push({ diagnostic: diagnose(serviceUnknown, cluster.span, { service: service.name, node }) });
    }
  }
  return { cluster, services, problems, agents: undefined, source: "files" };
}

/**
 * A bundle is a set of files that belongs to the node instead of a daemon, such as the backup script and its timer. A problem
 * counts for the bundle's service, or else for the first service of the node.
 */
function* bundleProblems(
  cluster: Cluster,
  hosts: CollectedHosts["hosts"],
  services: readonly ServiceStatus[],
  appliesTo: (node: { readonly name: string }) => boolean,
): Iterable<Problem> {
  const byNode = groupBy(services, ({ service }) => service.node.name);
  for (const [node, { bundles }] of hosts) {
    for (const { name, service, problem, isUnknown } of appliesTo({ name: node }) ? bundles.problems : []) {
      const nodeServices = byNode.get(node);
      const status = nodeServices?.find((each) => each.service.desired.name === service) ?? nodeServices?.[0];
      const span = (status?.service.member ?? cluster).span;
      const diagnostic = isUnknown
        ? diagnose(statusUnknown, span, { service: name, node, why: problem })
        : diagnose(bundleDiffers, span, { service: name, node, problem });
      yield status === undefined ? { diagnostic } : { status, diagnostic };
    }
  }
}

type ServicesByNode = ReadonlyMap<string, readonly ServiceRecord[]>;

function servicesByNode({ nodes }: ClusterRecord): ServicesByNode {
  return new Map(nodes.map(({ name, services }) => [name, services]));
}

interface HostFiles extends Pick<CollectedHosts, "hosts"> {
  readonly running: ServicesByNode;
  /** The configurations that the services will have after their next start. */
  readonly starting: ServicesByNode;
}

function inspectService(service: LiveService, files: HostFiles, hostName: HostName): ServiceStatus {
  const { node, desired, member } = service;
  const { target } = member.role;
  const host = files.hosts.get(node.name);
  const isStopped = host?.stopped.has(desired.program) === true;
  const probe: ProbeResult = { ...emptyProbeResult, state: isStopped ? "down" : "unknown" };
  const recordIn = (services: ServicesByNode): ServiceRecord | undefined =>
    services.get(node.name)?.find((each) => isSameService(each, desired));
  const changesFrom = (record: ServiceRecord): readonly Change[] =>
    compareServices(record, desired, target, hostName).changes;

  const running = recordIn(files.running);
  // The host lacks the service, or wasn't collected. The status needs a record, so the desired one stands in, but its version
  // (`release`) must not be shown as the running one. `problemsOf` or `uncollected` reports the absence.
  if (running === undefined) return { service, probe, record: desired, notKnown: ["release"], changes: [] };
  const starting = recordIn(files.starting);
  const unknown = [desired, running].flatMap((record) => listUnknownSettings(record, target));
  const secrets = [...new Set(unknown.map(({ name }) => name))];
  return {
    service: withDeployed(service, running),
    probe,
    record: running,
    notKnown: running.release === undefined ? ["release", ...secrets] : secrets,
    changes: changesFrom(running),
    next: starting === undefined ? undefined : changesFrom(starting),
    inherited: starting && inheritedSettings(host?.defaultVariables ?? [], running, starting, target),
  };
}

function withBackups(status: ServiceStatus, cluster: Cluster, hosts: CollectedHosts["hosts"]): ServiceStatus {
  const { node, desired, member } = status.service;
  if (member.role.kind !== "ensemble" || backupOf(member, cluster) === undefined) return status;
  const result = { ...status, backups: hosts.get(node.name)?.backups(desired.name) };
  return knownBackups(result) === undefined ? { ...result, notKnown: [...status.notKnown, "backups"] } : result;
}

function withHostFacts(
  status: ServiceStatus,
  { hosts, failures }: { readonly hosts: CollectedHosts["hosts"]; readonly failures: CollectedHosts["failures"] },
): ServiceStatus {
  const { node, desired, member } = status.service;
  const host = hosts.get(node.name);
  const marker = host?.stops.get(desired.name);
  const [, time = null, by = null, reason = null] = /^(\S+Z) (\S+)(?: (.+))?/.exec(marker ?? "") ?? [];
  return {
    ...status,
    collectionFailure: host === undefined ? (failures?.get(node.name) ?? "no files from this host") : undefined,
    hasLoggedCorruption: member.role.kind === "ensemble" && host?.corrupt.has(desired.name) === true,
    certificates: collectedCertificates(status.service, status.probe, host?.chains),
    hasUnloadedFiles: host?.outdated.some(({ service }) => service === desired.name) === true,
    stop: marker === undefined ? undefined : { by, time, reason },
    divergedAs: divergenceParts.find((part) => marker?.split("\n").includes(`diverged ${part}`)),
    drifted: host?.drifted.filter(({ service }) => service === desired.name).map(({ path }) => path),
  };
}

/** The executor's work/diverged.py records them. */
const divergenceParts = ["culprit", "leader", "follower"] as const;

function describeStop({ by, time, reason }: Stop): string {
  const when = time === null ? "" : ` on ${time.slice(0, 16).replace("T", " ")} UTC`;
  return `stopped by ${by ?? "an unknown user"}${when}${reason === null ? "" : ` (${reason})`}`;
}

/** The problem of a service whose host's files weren't collected, with its health if that is known from elsewhere. */
export function uncollected(status: ServiceStatus): Diagnostic {
  const { service, probe, collectionFailure = "" } = status;
  const health = isHealthy(status);
  const state = health === true ? "it is healthy, but its files are unknown" : probe.why;
  const why = health === undefined ? collectionFailure : `${state} (SSH: ${collectionFailure})`;
  return diagnose(serviceDown, service.node.span, {
    service: service.desired.name,
    node: service.node.name,
    at: undefined,
    why,
  });
}

const recordedDivergences = {
  culprit: { other: "the other servers", why: "their digests showed that before it was stopped", digests: "culprit" },
  leader: { other: "a follower", why: "it was the leader when it was stopped", digests: "unconfirmed" },
  follower: { other: "a leader", why: "it had counted digest mismatches when it was stopped", digests: "unconfirmed" },
} as const;

function* problemsOf(status: ServiceStatus, host: CollectedHost): Iterable<Diagnostic> {
  const { node, desired, member } = status.service;
  const names = { service: desired.name, node: node.name };
  if (host.paused.get(desired.name)?.trim() === "restore") {
    const why = "an unfinished restore has stopped it; run the same `mesosc restore` again";
    yield diagnose(serviceDown, member.span, { ...names, at: undefined, why });
  } else if (status.stop !== undefined) {
    const { stop, divergedAs } = status;
    const why = describeStop(stop) + (divergedAs === undefined ? ", until `mesosc start`" : "");
    yield diagnose(serviceDown, member.span, { ...names, at: undefined, why });
    if (divergedAs !== undefined)
      yield diagnose(dataDiverged, node.span, { ...names, ...recordedDivergences[divergedAs] });
  } else if (status.probe.state === "down") {
    // The start guard is a generated script that keeps a service from starting if its data is missing.
    const refusal = host.refusals.get(desired.name);
    const why =
      refusal === undefined ? "it isn't running" : `it isn't running, and its start guard refuses: ${refusal}`;
    yield diagnose(serviceDown, member.span, { ...names, at: undefined, why });
  }
  if (status.hasLoggedCorruption) {
    const why = "its log shows that it can't load the data";
    yield diagnose(dataCorrupt, member.span, { ...names, why, isOnlyVoter: isOnlyVoter(member), isDown: true });
  }
  // A predecessor runs the daemon instead of the generated service: a unit with a different name, or a supervisor, for example.
  const { predecessor } = status.record;
  if (predecessor !== undefined) {
    yield diagnose(serviceUnmanaged, member.span, {
      ...names,
      predecessor: describePredecessor(predecessor),
      pid: host.pids.get(desired.program),
      isDeployed: host.deployed.has(desired.name) && !host.paused.has(desired.name),
    });
  }
  // A host that boots from insserv's list, /etc/init.d/.depend.start, skips the SysV scripts that aren't in it.
  const isSkippedAtBoot = status.record.init === "sysv" && host.unlisted.includes(desired.name);
  // Without `next`, no file on the host starts the service.
  if (status.next === undefined || isSkippedAtBoot) yield diagnose(serviceDisabled, member.span, names);
  yield* differencesIn(status);
  for (const { service, path } of host.outdated) {
    if (service !== desired.name) continue;
    // The file's contents at the time the daemon read it are unknown.
    const unknown = { running: undefined, written: undefined };
    yield diagnose(serviceDiffers, member.span, { ...names, name: path, ...unknown, when: "until-restart" });
  }
  // These files take precedence over the generated ones, as a systemd drop-in that sets `LimitNOFILE` does.
  for (const { service, path, names: sets } of host.winning) {
    if (service === desired.name) yield diagnose(fileOverrides, member.span, { ...names, path, names: sets });
  }
  yield* fileProblems(status, host);
  if (status.stop === undefined) yield* backupProblems(status);
}

/** The files that have changed since the last rollout. */
function* fileProblems(
  { service: { node, desired, member }, next }: ServiceStatus,
  host: CollectedHost,
): Iterable<Diagnostic> {
  if (host.uncompared.includes(desired.name)) {
    const why = `tar couldn't compare its files with /var/lib/mesosc/${desired.name}.tar, the record of the last rollout`;
    yield diagnose(statusUnknown, member.span, { service: desired.name, node: node.name, why });
  }
  // If a setting in the files differs, or the service is disabled (no `next`), that is reported already, and may have an `allow`
  // comment. It explains the drift of any file except mesosc's own scripts in /etc/mesosc, such as the start guard.
  const isExplained = next === undefined || next.length > 0;
  for (const { service, path, isMissing } of host.drifted) {
    if (service !== desired.name || (isExplained && !isOwnScript(path))) continue;
    const problem = `${path} ${isMissing ? "is missing" : "was modified"}`;
    yield diagnose(fileDiffers, member.span, { service, node: node.name, problem });
  }
}
