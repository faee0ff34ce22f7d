// Reports a probe that requires a quorum, if the pods can't form a quorum before they are ready.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { majority } from "../../../compiler/model/voters.ts";
import { fieldsOf, textOf } from "../../hosts/containers/compose/yaml.ts";
import { textAt, valueAt, type Resource } from "../../hosts/containers/kubernetes/resources.ts";
import type { Pod, Workload } from "../../hosts/containers/kubernetes/workloads.ts";
import { shortName } from "../../import/nodes/host-names.ts";
import { endpointUnavailable } from "../codes.ts";
import { finding } from "../finding.ts";
import { locateText } from "../locate.ts";
import type { ServerWorkload } from "./workloads.ts";

/** A server without a quorum reports no mode. Only the last command of a probe decides its exit status. */
const requiresQuorum = /(?:zkServer\.sh status|\bgrep (?:-\w+ )*["']?\^?Mode:?["']?)(?: +[\d&]?>>? ?[^\s>]+)*\s*$/;

export function* checkPodReadiness(servers: ServerWorkload): Iterable<Diagnostic> {
  const { name, container, listed, server, subject, isCertain } = servers;
  const { workload, readinessCommands } = container;
  const probe = readinessCommands.find(({ text }) => requiresQuorum.test(text) && !text.includes("||"));
  // A server in read-only mode reports a mode without a quorum.
  const mayBeReadOnly = container.facts[0]?.variables.some(({ text }) => text.includes("readonlymode.enabled=true"));
  if (probe === undefined || mayBeReadOnly === true || server.daemon.options.has("readonlymode.enabled")) return;

  const voters = listed.filter(({ observes }) => !observes);
  const own = workload.pods.flatMap((pod) => {
    const entry = voters.find(({ host }) => pod.ownNames.includes(shortName(host)));
    return entry === undefined ? [] : [{ pod, host: entry.host }];
  });
  const [first] = own;
  // The first pod and the servers elsewhere may be enough.
  if (first === undefined || voters.length - own.length + 1 >= majority(voters.length)) return;

  const { kind, value } = workload.resource;
  const isOrdered = kind === "StatefulSet" && /^(?:OrderedReady)?$/.test(textAt(value, "spec.podManagementPolicy"));
  const service = findServiceOf(first.host, first.pod, workload);
  const hidesPods = service !== undefined && !publishesUnreadyPods(service);
  if (!isOrdered && !hidesPods) return;
  const changes = [
    ...(isOrdered ? ["`podManagementPolicy: Parallel`"] : []),
    ...(hidesPods ? [`\`publishNotReadyAddresses: true\` in the Service ${service.name}`] : []),
  ];
  const obstacle = isOrdered ? "the second pod starts only when the first is ready" : "only ready pods are reachable";
  yield finding(endpointUnavailable, locateText(subject, probe) ?? servers.span, {
    message: `${name} can't start: a pod is ready only with a quorum, but ${obstacle}`,
    label: "fails without a quorum",
    help: `set ${changes.join(", and ")}\nor use a probe that needs no quorum, such as \`tcpSocket\` with the client port`,
    severity: isCertain ? "error" : "warning",
  });
}

/** The Service through which the other servers reach a pod: one of its own, or else that of its subdomain. */
function findServiceOf(host: string, { services }: Pod, { subdomain }: Workload): Resource | undefined {
  const [first, second = subdomain] = host.split(".");
  return services.find(({ name }) => name === first) ?? services.find(({ name }) => name === second);
}

function publishesUnreadyPods({ value }: Resource): boolean {
  const annotations = fieldsOf(valueAt(value, "metadata.annotations"));
  // Older versions of Kubernetes read this annotation.
  const isTolerant = textOf(annotations["service.alpha.kubernetes.io/tolerate-unready-endpoints"]) === "true";
  return isTolerant || !/^(?:false)?$/.test(textAt(value, "spec.publishNotReadyAddresses"));
}
