// Compares the hosts in a server list with the DNS names of the pods, which have the form POD.SERVICE.NAMESPACE.svc.DOMAIN.
// Every shorter form down to POD.SERVICE resolves too. The cluster's domain is unknown, and so is a Service that the files lack.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { fieldsOf } from "../../hosts/containers/compose/yaml.ts";
import { seemsToRunEnsemble } from "../../hosts/containers/kubernetes/mentions.ts";
import { listAt, traceKey, valueAt } from "../../hosts/containers/kubernetes/resources.ts";
import { isHeadless, listSelector, type Pod, type Workload } from "../../hosts/containers/kubernetes/workloads.ts";
import { isAddress, isReachable, shortName } from "../../import/nodes/host-names.ts";
import { isPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import { namesOf } from "../../import/loose-files/server-lines.ts";
import { serverListMismatch } from "../codes.ts";
import { finding } from "../finding.ts";
import { locateText } from "../locate.ts";
import type { EnsembleContext } from "./context.ts";
import { isLiteralName, type ListedHost, type ServerWorkload } from "./workloads.ts";

/** Why a name that starts with a pod's host name doesn't lead to that pod. */
interface NameFault {
  /** Continues "…doesn't resolve, because". */
  readonly reason: string;
  readonly help: string;
  /** Whether no resource outside the files can make the name resolve. */
  readonly isCertain?: boolean;
}

/** Reports the first wrong name, because a template usually gives all names the same mistake. */
export function* checkPodNames(servers: ServerWorkload, context: EnsembleContext): Iterable<Diagnostic> {
  const workload = servers.container?.workload;
  if (workload === undefined) return;
  // A wildcard, an address or a placeholder can stand for the only pod, and then the names are those of other servers.
  const hasUnnamedHost = servers.listedHosts.some(
    ({ host }) => isAddress(host) || !isReachable(host) || isPlaceholderHost(host),
  );
  if (hasOwnResolver(workload) || (hasUnnamedHost && servers.count === 1)) return;
  for (const pod of workload.pods) {
    // The same pod name in a different namespace or cluster is a different server, so one right name is enough.
    const entries = servers.listedHosts.filter(({ host }) => shortName(host) === pod.hostname);
    const faults = entries.map((entry) => findFault(entry, pod, workload));
    const [[entry], [fault]] = [entries, faults];
    if (entry === undefined || fault === undefined || faults.includes(undefined)) continue;
    yield finding(serverListMismatch, entry.span, {
      message: `${entry.host} in the server list doesn't resolve to the pod ${pod.name}, because ${fault.reason}`,
      label: fault.isCertain === true ? "no such host" : "nothing in these files declares this host",
      help: fault.help,
      severity: servers.hasKnownImageAndList && fault.isCertain === true ? "error" : "warning",
    });
    return;
  }
  if (!hasUnnamedHost) yield* checkUnlistedPods(servers, workload, context);
  if (!servers.hasKnownList && servers.listedHosts.length === 0) yield* checkService(servers, workload);
}

/** A list that a script computes has the pods' DNS names, unless each pod has a Service of its own. */
function* checkService(servers: ServerWorkload, workload: Workload): Iterable<Diagnostic> {
  const { name, count, container, server, checkedDaemon, span } = servers;
  const [pod] = workload.pods;
  const runsServers = server.host.container !== undefined || (container !== undefined && seemsToRunEnsemble(container));
  if (!runsServers || count < 2 || server.host.isFragment === true || pod?.ownNames.length !== 1) return;
  // Kustomize or a template can add the labels.
  if (Object.keys(fieldsOf(valueAt(workload.metadata, "labels"))).length === 0) return;
  const fault = isLiteralName(workload.subdomain) ? findServiceFault(pod, workload) : undefined;
  if (fault === undefined) return;
  const serviceName = traceKey(valueAt(workload.resource.value, "spec"), "serviceName");
  yield finding(serverListMismatch, (serviceName && locateText(checkedDaemon, serviceName)) ?? span, {
    message: `the servers of ${name} can't reach each other by name: ${pod.name}.${workload.subdomain} doesn't resolve, because ${fault.reason}`,
    label: "gives the pods no DNS names",
    help: fault.help,
    severity: "warning",
  });
}

function hasOwnResolver({ pod }: Workload): boolean {
  const addsNames = listAt(pod, "hostAliases").length > 0 || listAt(pod, "dnsConfig.searches").length > 0;
  return addsNames || valueAt(pod, "dnsPolicy") === "None";
}

/** Undefined if the name resolves to the pod, or may do so. */
function findFault({ host, isFullName }: ListedHost, pod: Pod, workload: Workload): NameFault | undefined {
  const { subdomain, resource } = workload;
  const [hostname = "", service = "", namespace = "", suffix = ""] = host.split(".");
  if (!isFullName || !isLiteralName(subdomain)) return undefined;
  const help = `list each pod under its Service, as in \`${hostname}.${subdomain}\``;

  if (service !== subdomain) {
    // A Service for each server can have the name of its pod.
    if (workload.findService(hostname) !== undefined) return undefined;
    const lacksService = service === "" || service === resource.namespace || namespace === "svc";
    if (lacksService) return { reason: "the name of a pod includes its Service", help };
    if (!isLiteralName(service) || !isInCluster(host, workload)) return undefined;
    // A shorter name can also be SERVICE.NAMESPACE, or be outside the cluster.
    const isCertain = namespace === resource.namespace && suffix === "svc";
    return { reason: `its \`${subdomainKey(workload)}\` is ${subdomain}`, help, isCertain };
  }
  if (namespace === "svc" || suffix === "cluster")
    return { reason: "a full name has both the namespace and `svc`", help };
  if (!isInCluster(host, workload)) return undefined;
  if (isLiteralName(namespace) && isLiteralName(resource.namespace) && namespace !== resource.namespace)
    return { reason: `the pod is in the namespace ${resource.namespace}`, help };
  return findServiceFault(pod, workload);
}

/** False for a name such as `zk-0.example.com`, which a DNS server outside the cluster can resolve. */
function isInCluster(host: string, { resource, subdomain, findService }: Workload): boolean {
  const [, service = "", namespace, ...domain] = host.split(".");
  if (domain.length > 0) return domain[0] === "svc" || domain.join(".") === "cluster.local";
  const resemblesService =
    service === subdomain || service.includes(resource.name) || findService(service) !== undefined;
  return namespace === undefined || namespace === (resource.namespace || "default") || resemblesService;
}

/** A pod has a DNS record only if the Service of its subdomain is headless and selects it. */
function findServiceFault(pod: Pod, workload: Workload): NameFault | undefined {
  const { subdomain, unusedService, resource } = workload;
  const service = workload.findService(subdomain);
  if (service === undefined) {
    if (unusedService !== undefined && [unusedService, resource].every(({ namespace }) => isLiteralName(namespace))) {
      const help = `move the Service to the pod's namespace, ${resource.namespace}`;
      return { reason: `the Service ${subdomain} is in the namespace ${unusedService.namespace}`, help };
    }
    const other = pod.services.find(isHeadless);
    if (other === undefined) return undefined;
    const help = `rename the Service to ${subdomain}, or use ${other.name} in \`${subdomainKey(workload)}\` and in the list`;
    return { reason: `its headless Service is named ${other.name}`, help };
  }
  if (listSelector(service).length > 0 && !pod.services.some(({ name }) => name === subdomain)) {
    const help = "give the Service's `selector` only labels that the pod template has";
    return { reason: `the Service ${subdomain} doesn't select the pod`, help };
  }
  return undefined;
}

function subdomainKey({ resource }: Workload): string {
  return resource.kind === "StatefulSet" ? "serviceName" : "subdomain";
}

/** Reports a name such as `zookeeper-1.zk` in the place of the pod `zk-1`. */
function* checkUnlistedPods(
  servers: ServerWorkload,
  workload: Workload,
  context: EnsembleContext,
): Iterable<Diagnostic> {
  const { name, listedHosts } = servers;
  const listedNames = new Set(listedHosts.map(({ host }) => shortName(host)));
  const unlisted = workload.pods.filter(
    ({ ownNames }) => ownNames.length > 0 && !ownNames.some((each) => listedNames.has(each)),
  );
  const podNames = new Set([
    ...workload.pods.flatMap(({ ownNames }) => ownNames),
    ...context.servers.flatMap(({ host }) => namesOf(host)),
  ]);
  const namesOtherPods = !listedNames.isDisjointFrom(podNames);
  const stray = listedHosts.find(({ host }) => {
    const [first = "", second, , fourth] = host.split(".");
    const isDeclared = podNames.has(first) || workload.findService(first) !== undefined;
    // The check of the count reports an ordinal that is out of range.
    if (isDeclared || !isLiteralName(first) || first.replace(/-\d+$/, "") === name) return false;
    // If no pod is listed, the names can be those of Services that the files lack, unless they have the form of a pod's name.
    return namesOtherPods ? isInCluster(host, workload) : second === workload.subdomain || fourth === "svc";
  });
  if (stray === undefined || unlisted[0] === undefined) return;
  const meant = unlisted[0].ownNames.at(-1) ?? "";
  yield finding(serverListMismatch, stray.span, {
    message: `the server list has ${shortName(stray.host)}, which is not a pod of ${name}, and lacks ${formatList(unlisted.map((pod) => pod.name))}`,
    label: "no such pod or Service in these files",
    help: `replace ${shortName(stray.host)} with ${meant}`,
    severity: "warning",
  });
}
