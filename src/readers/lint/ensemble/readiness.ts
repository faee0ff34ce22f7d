// Reports a probe or a health check that requires a quorum, if the servers can't form a quorum before it succeeds.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { majority } from "../../../compiler/model/voters.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { fieldsOf, textOf } from "../../hosts/containers/compose/yaml.ts";
import { findShellSyntax, type ContainerSpec, type HealthCheck } from "../../hosts/containers/container-spec.ts";
import { textAt, valueAt, type Resource } from "../../hosts/containers/kubernetes/resources.ts";
import type { Pod, Workload } from "../../hosts/containers/kubernetes/workloads.ts";
import { join, type Traced } from "../../hosts/syntax/traced.ts";
import { shortName } from "../../import/nodes/host-names.ts";
import type { Server } from "../../import/loose-files/server-lines.ts";
import { certaintyOf } from "../certainty.ts";
import { endpointUnavailable } from "../codes.ts";
import { finding } from "../finding.ts";
import { locateDaemon, locateText } from "../locate.ts";
import { nameOf, type EnsembleContext } from "./context.ts";
import { hasUsableList } from "./list-separators.ts";
import type { ServerWorkload } from "./workloads.ts";

/** A server without a quorum reports no mode. Only the last command of a probe decides its exit status. */
const requiresQuorum = /(?:zkServer\.sh status|\bgrep (?:-\w+ )*["']?\^?Mode:?["']?)(?: +[\d&]?>>? ?[^\s>]+)*\s*$/;

function findQuorumProbe(checks: readonly HealthCheck[], { host, daemon }: Server): Traced | undefined {
  const spec = host.podContainer?.specByPod[0] ?? host.container?.spec;
  // A server in read-only mode reports a mode without a quorum.
  const mayBeReadOnly = spec?.variables.some(({ text }) => text.includes("readonlymode.enabled=true"));
  if (mayBeReadOnly === true || daemon.options.has("readonlymode.enabled")) return undefined;
  // With groups, a quorum isn't a majority of the voters.
  if (daemon.options.keys().some((key) => key.startsWith("group."))) return undefined;
  const commands = checks.flatMap((check) =>
    check.kind === "command" && findShellSyntax(check.words) === undefined ? join(check.words, " ") : [],
  );
  return commands.find(({ text }) => {
    const command = text.replace(/\|\| *exit 1\s*$/, "");
    return requiresQuorum.test(command) && !command.includes("||");
  });
}

/** Reports Compose services that wait for a healthy server, if that server has no quorum without them. */
export function* checkStartOrder({
  servers,
  majorityLines,
  expectedIds,
  checkedDaemonOf,
}: EnsembleContext): Iterable<Diagnostic> {
  const probes = servers.flatMap((server) => {
    const { spec, siblingContainers = [] } = server.host.container ?? {};
    if (spec?.scheduling === undefined || !hasUsableList(server) || server.serverLines.length !== majorityLines.length)
      return [];
    const probe = findQuorumProbe(spec.healthChecks ?? [], server);
    return probe === undefined
      ? []
      : [{ server, name: spec.name, probe, dependents: indexDependents(siblingContainers) }];
  });
  const awaited = probes.flatMap(({ dependents, ...each }) =>
    (dependents.get(each.name) ?? []).flatMap(({ service, condition }) =>
      condition === "service_healthy" ? { ...each, service, dependents } : [],
    ),
  );
  const waiting = new Set(awaited.map(({ service }) => service));
  const first = awaited.find(({ name }) => !waiting.has(name));
  if (first === undefined) return;
  // The loop also visits the services that it adds.
  for (const name of waiting) for (const { service } of first.dependents.get(name) ?? []) waiting.add(service);

  const voters = new Set(majorityLines.flatMap(({ id, isObserver }) => (isObserver ? [] : id)));
  const blocked = servers.filter(
    (each) => waiting.has(each.host.containerName ?? "") && voters.has(expectedIds.get(each) ?? NaN),
  );
  if (blocked.length === 0 || voters.size - blocked.length >= majority(voters.size)) return;
  const checkedDaemon = checkedDaemonOf(first.server);
  yield finding(endpointUnavailable, locateText(checkedDaemon, first.probe) ?? locateDaemon(checkedDaemon), {
    message: `the ensemble can't start: ${first.name} is healthy only with a quorum, but ${formatList(blocked.map(nameOf))} can't start until a server is healthy`,
    label: "fails without a quorum",
    help: "remove `depends_on` between the servers, or use `condition: service_started`",
    severity: certaintyOf(first.server, serverKey("N")) === "known" ? "error" : "warning",
  });
}

/** For each service, the services that depend on it. */
const indexDependents = memoize((project: readonly ContainerSpec[]) =>
  groupBy(
    project.flatMap(({ name: service, scheduling }) =>
      Array.from(scheduling?.dependencies ?? [], ([dependency, condition]) => ({ service, dependency, condition })),
    ),
    ({ dependency }) => dependency,
  ),
);

/** A workload whose voters can't take part in an election until they are ready. */
interface WaitingWorkload {
  readonly servers: ServerWorkload;
  readonly probe: Traced;
  readonly voterCount: number;
  /** Whether each pod starts only when the previous one is ready. */
  readonly isOrdered: boolean;
  /** The Services that omit a voter until it is ready, one for each such voter. */
  readonly hidingServices: readonly string[];
}

/** Takes the workloads of one ensemble, which can have one for each server. */
export function* checkPodReadiness(workloads: readonly ServerWorkload[]): Iterable<Diagnostic> {
  const lists = workloads.map(({ listedHosts }) => listedHosts.filter(({ isObserver }) => !isObserver));
  // A server's own line can have 0.0.0.0, so its name comes from the other lists.
  const hosts = [...new Set(lists.flat().map(({ host }) => host))];
  const waiting = workloads.flatMap((each) => findWaitingVoters(each, hosts) ?? []);
  const [first] = waiting;
  if (first === undefined) return;
  const voters = lists.reduce((most, list) => Math.max(most, list.length), 0);
  let [blocked, affected] = [0, 0];
  for (const { voterCount, isOrdered, hidingServices } of waiting) {
    blocked += Math.max(hidingServices.length, isOrdered ? voterCount - 1 : 0);
    affected += voterCount;
  }
  if (voters - blocked >= majority(voters)) return;

  const isOrdered = waiting.some((each) => each.isOrdered);
  const services = [...new Set(waiting.flatMap(({ hidingServices }) => hidingServices))];
  const inServices = `the ${services.length > 1 ? "Services" : "Service"} ${formatList(services)}`;
  const changes = [
    ...(isOrdered ? ["`podManagementPolicy: Parallel`"] : []),
    ...(services.length > 0 ? [`\`publishNotReadyAddresses: true\` in ${inServices}`] : []),
  ];
  const obstacle = isOrdered ? "the second pod starts only when the first is ready" : "only ready pods are reachable";
  // An unreachable pod can still connect to the others. If a quorum lacks only one voter, that works with some IDs and data.
  const isCertain = voters - affected + 1 < majority(voters);
  yield finding(endpointUnavailable, locateText(first.servers.checkedDaemon, first.probe) ?? first.servers.span, {
    message: `${formatList(waiting.map(({ servers }) => servers.name))} can't start: a pod is ready only with a quorum, but ${obstacle}`,
    label: "fails without a quorum",
    help: `set ${changes.join(", and ")}\nor use a probe that needs no quorum, such as \`tcpSocket\` with the client port`,
    severity: isCertain && waiting.every(({ servers }) => servers.hasKnownImageAndList) ? "error" : "warning",
  });
}

function findWaitingVoters(servers: ServerWorkload, hosts: readonly string[]): WaitingWorkload | undefined {
  const { container, server } = servers;
  const probe = container && findQuorumProbe(container.readinessChecks, server);
  if (container === undefined || probe === undefined) return undefined;
  const { workload } = container;
  const voters = workload.pods.flatMap((pod) => {
    const host = hosts.find((each) => pod.ownNames.includes(each) || pod.ownNames.includes(shortName(each)));
    return host === undefined ? [] : [{ service: findServiceOf(host, pod, workload) }];
  });
  const { kind, value } = workload.resource;
  const startsInOrder = /^(?:OrderedReady)?$/.test(textAt(value, "spec.podManagementPolicy"));
  const isOrdered = kind === "StatefulSet" && startsInOrder && voters.length > 1;
  const hidingServices = voters.flatMap(({ service }) =>
    service === undefined || publishesUnreadyPods(service) ? [] : service.name,
  );
  if (!isOrdered && hidingServices.length === 0) return undefined;
  return { servers, probe, voterCount: voters.length, isOrdered, hidingServices };
}

/** The Service through which the other servers reach a pod: one of its own, or else that of its subdomain. */
function findServiceOf(host: string, { services }: Pod, { subdomain }: Workload): Resource | undefined {
  const [first, second = subdomain] = host.split(".");
  const own = services.find(({ name, value }) => name === first || textAt(value, "spec.clusterIP") === host);
  return own ?? services.find(({ name }) => name === second);
}

function publishesUnreadyPods({ value }: Resource): boolean {
  const annotations = fieldsOf(valueAt(value, "metadata.annotations"));
  // Older versions of Kubernetes read this annotation.
  const isTolerant = textOf(annotations["service.alpha.kubernetes.io/tolerate-unready-endpoints"]) === "true";
  return isTolerant || !/^(?:false)?$/.test(textAt(value, "spec.publishNotReadyAddresses"));
}
