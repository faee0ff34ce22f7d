// Compares the hosts in a server list with the DNS names of the pods, which have the form POD.SERVICE.NAMESPACE.svc.DOMAIN.
// Every shorter form down to POD.SERVICE resolves too. The cluster's domain is unknown, and so is a Service that the files lack.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { listAt, valueAt } from "../../hosts/containers/kubernetes/resources.ts";
import { isHeadless, listSelector, type Pod, type Workload } from "../../hosts/containers/kubernetes/workloads.ts";
import { isAddress, isReachable, shortName } from "../../import/nodes/host-names.ts";
import { isPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import { namesOf } from "../../import/plain/server-lines.ts";
import { serverListMismatch } from "../codes.ts";
import { finding } from "../finding.ts";
import type { EnsembleContext } from "./context.ts";
import { isLiteralName, type ListedHost, type ServerWorkload } from "./workloads.ts";

/** Why a name that starts with a pod's host name doesn't lead to that pod. */
interface NameFault {
  /** Continues "…doesn't resolve, because". */
  readonly reason: string;
  readonly help: string;
  /** False if a resource outside the files, or the cluster's DNS server, can make the name resolve. */
  readonly isCertain: boolean;
}

/** Reports the first wrong name, because a template usually gives all names the same mistake. */
export function* checkPodNames(servers: ServerWorkload, context: EnsembleContext): Iterable<Diagnostic> {
  const { workload } = servers.container;
  if (hasOwnResolver(workload)) return;
  for (const pod of workload.pods) {
    // The same pod name in a different namespace or cluster is a different server, so one right name is enough.
    const entries = servers.listed.filter(({ host }) => shortName(host) === pod.hostname);
    const faults = entries.map((entry) => findFault(entry, pod, workload));
    const [[entry], [fault]] = [entries, faults];
    if (entry === undefined || fault === undefined || faults.includes(undefined)) continue;
    yield finding(serverListMismatch, entry.span, {
      message: `${entry.host} in the server list doesn't resolve to the pod ${pod.name}, because ${fault.reason}`,
      label: "the other servers can't reach this host",
      help: fault.help,
      severity: servers.isCertain && fault.isCertain ? "error" : "warning",
    });
    return;
  }
  yield* checkUnlistedPods(servers, context);
}

function hasOwnResolver({ pod }: Workload): boolean {
  const addsNames = listAt(pod, "hostAliases").length > 0 || listAt(pod, "dnsConfig.searches").length > 0;
  return addsNames || valueAt(pod, "dnsPolicy") === "None";
}

/** Undefined if the name resolves to the pod, or may do so. */
function findFault({ host, isFullName }: ListedHost, pod: Pod, workload: Workload): NameFault | undefined {
  const { subdomain, resource } = workload;
  const [hostname = "", service, namespace, suffix] = host.split(".");
  const isUnknown = !isFullName || ![service, subdomain].every((name) => !name || isLiteralName(name));
  // A Service for each server can have the name of its pod.
  const hasOwnService = workload.findService(hostname) !== undefined && service !== subdomain;
  if (isUnknown || hasOwnService) return undefined;
  const help = suggestName(pod, workload);

  const hasFormOfService =
    service === undefined || namespace === "svc" || (!namespace && service === resource.namespace);
  if (hasFormOfService && service !== subdomain)
    return { reason: "the name of a pod includes its Service", help, isCertain: false };
  if (service === undefined || subdomain === "" || !isInCluster(host, workload)) return undefined;
  if (service !== subdomain) {
    const reason = `its \`${subdomainKey(workload)}\` is ${subdomain}`;
    // With two labels, the name can also be SERVICE.NAMESPACE.
    return { reason, help, isCertain: suffix === "svc" && namespace === resource.namespace };
  }
  if (namespace === "svc" || suffix === "cluster")
    return { reason: "a full name has both the namespace and `svc`", help, isCertain: false };
  const areKnown = isLiteralName(namespace ?? "") && isLiteralName(resource.namespace);
  if (areKnown && namespace !== resource.namespace)
    return { reason: `the pod is in the namespace ${resource.namespace}`, help, isCertain: false };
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
  const { subdomain } = workload;
  const service = workload.findService(subdomain);
  if (service === undefined) {
    const other = pod.services.find(isHeadless);
    if (other === undefined) return undefined;
    const help = `rename the Service to ${subdomain}, or use ${other.name} in \`${subdomainKey(workload)}\` and in the list`;
    return { reason: `its headless Service is named ${other.name}`, help, isCertain: false };
  }
  if (listSelector(service).length > 0 && !pod.services.some(({ name }) => name === subdomain)) {
    const help = "give the Service's `selector` only labels that the pod template has";
    return { reason: `the Service ${subdomain} doesn't select the pod`, help, isCertain: false };
  }
  return undefined;
}

function subdomainKey({ resource }: Workload): string {
  return resource.kind === "StatefulSet" ? "serviceName" : "subdomain";
}

function suggestName({ hostname = "" }: Pod, workload: Workload): string {
  const { subdomain } = workload;
  if (subdomain === "")
    return `set \`${subdomainKey(workload)}\` to a headless Service, and list each pod as POD.SERVICE`;
  return `list each pod under its Service, as in \`${hostname}.${subdomain}\``;
}

/** Reports a name such as `zookeeper-1.zk` in the place of the pod `zk-1`. */
function* checkUnlistedPods(servers: ServerWorkload, context: EnsembleContext): Iterable<Diagnostic> {
  const { name, listed } = servers;
  const { workload } = servers.container;
  // An address, a wildcard or a placeholder can be any pod.
  if (listed.some(({ host }) => isAddress(host) || !isReachable(host) || isPlaceholderHost(host))) return;
  const listedNames = new Set(listed.map(({ host }) => shortName(host)));
  const unlisted = workload.pods.filter(
    ({ ownNames }) => ownNames.length > 0 && !ownNames.some((each) => listedNames.has(each)),
  );
  const podNames = new Set([
    ...workload.pods.flatMap(({ ownNames }) => ownNames),
    ...context.servers.flatMap(({ host }) => namesOf(host)),
  ]);
  const namesOtherPods = [...listedNames].some((each) => podNames.has(each));
  const stray = listed.find(({ host }) => {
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
