// Compares the number of replicas of a workload or a Compose service with the server list that all of them share.
//
// `replicas: 2` with three server lines gives "zk has 2 replicas, but its server list has 3 servers". Unless both the list and
// the image are known, no finding is an error, and an empty list doesn't prove that the servers are standalone.
import ensembleEven from "../../../compiler/checks/zookeeper/ensemble-even.ts";
import { replaceText, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList, pluralize } from "../../../compiler/diagnostics/wording.ts";
import { describeEvenCount, majority, toleratedFailures } from "../../../compiler/model/voters.ts";
import { serverListMismatch } from "../codes.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";
import { mentionsOtherPods, seemsToRunEnsemble } from "../../hosts/containers/kubernetes/mentions.ts";
import { shortName } from "../../import/nodes/host-names.ts";
import { finding } from "../finding.ts";
import { replacePart } from "../line-fixes.ts";
import { variablesFor } from "../variables.ts";
import type { ListedHost, ServerWorkload } from "./workloads.ts";

/** The listed hosts that are named like the pods of a StatefulSet. */
interface ListedPods {
  readonly all: readonly ListedHost[];
  /** Such as `zk-3`, if the pods are `zk-0` to `zk-2`. */
  readonly outOfRange: readonly ListedHost[];
}

/** A StatefulSet's name and an ordinal, such as `zk-0`. */
const podName = /^(.*)-(\d+)$/;

export function* checkReplicas(workload: ServerWorkload): Iterable<Diagnostic> {
  const { count, server, container, listedHosts, hasKnownList, hasKnownImageAndList, isOnlyWorkload } = workload;
  // `containerName` is set if the container itself was recognized as a server. One that only mounts a zoo.cfg can be a client.
  const runsServers =
    server.host.containerName !== undefined || (container !== undefined && seemsToRunEnsemble(container));
  if (listedHosts.length > 0) {
    yield* compareWithList(workload);
    // The compiler's checks count the voters in a known list.
    const isEven = count === listedHosts.length && count % 2 === 0 && !listedHosts.some(({ isObserver }) => isObserver);
    if (isEven && !hasKnownList) yield reportEvenCount(workload);
  } else if (hasKnownImageAndList && count > 1) {
    yield reportStandalone(workload);
  } else if (isOnlyWorkload && runsServers && count % 2 === 0 && !(container && mentionsOtherPods(container))) {
    // Without a list, the replicas are all the voters only if no other workload adds any.
    yield reportEvenCount(workload);
  }
}

function* compareWithList(workload: ServerWorkload): Iterable<Diagnostic> {
  const { count, listedHosts, isOnlyWorkload } = workload;
  const pods = findListedPods(workload);
  // A list with more servers than replicas is wrong only if all of them are this workload's pods, because others can run
  // elsewhere. That is assumed too if the list has no pod's name, and no other workload exists. But a single replica may be one
  // of several servers that are each deployed separately.
  const mayListPodsByOtherNames = pods.all.length === 0 && isOnlyWorkload && count > 1;
  // A StatefulSet of the same name can run in several namespaces or clusters.
  const distinctPods = new Set(pods.all.map(({ host }) => shortName(host)));
  const listsOnlyOwnPods = distinctPods.size === listedHosts.length || mayListPodsByOtherNames;
  const isCountWrong = count > listedHosts.length || (listsOnlyOwnPods && count < listedHosts.length);
  // The count comes first, because too few replicas also leave listed pods missing.
  if (isCountWrong) yield reportWrongCount(workload, pods);
  else if (pods.outOfRange.length > 0) yield reportMissingPods(workload, pods);
}

function findListedPods({ kind, name, count, firstOrdinal, listedHosts }: ServerWorkload): ListedPods {
  const all: ListedHost[] = [];
  const outOfRange: ListedHost[] = [];
  for (const entry of listedHosts) {
    const [, prefix, ordinal] = podName.exec(shortName(entry.host)) ?? [];
    if (kind !== "StatefulSet" || prefix !== name) continue;
    all.push(entry);
    const index = Number(ordinal) - firstOrdinal;
    const podExists = index >= 0 && index < count;
    if (!podExists) outOfRange.push(entry);
  }
  return { all, outOfRange };
}

function reportWrongCount(workload: ServerWorkload, pods: ListedPods): Diagnostic {
  const { name, count, span, tracedCount, replicaNoun, hasKnownImageAndList } = workload;
  const listed = workload.listedHosts.length;
  const voters = workload.listedHosts.filter(({ isObserver }) => !isObserver).length;
  const lacksQuorum = count < majority(voters);
  // If no line names a pod, the rest of the quorum may run elsewhere.
  const isFatal = count > listed || (lacksQuorum && pods.all.length > 0);
  const related = pods.outOfRange[0] ?? workload.listedHosts.at(-1);
  const isBase = workload.server.host.uncertainties?.some(({ cause }) => cause === "base") === true;
  const condition = isBase ? "unless a Kustomize overlay changes the count, " : "";
  return finding(serverListMismatch, span, {
    message: `${name} has ${pluralize(count, "replica")}, but its server list has ${listed} servers`,
    label: describeWrongCount(workload, listed, lacksQuorum),
    help: `${condition}set \`replicas: ${listed}\`, or list one server for each ${replicaNoun}`,
    related: [{ span: related?.span ?? span, message: "the server list" }],
    // Without the key `replicas`, there is nothing to replace.
    fix: isBase ? undefined : tracedCount && replaceText(span, String(listed)),
    severity: hasKnownImageAndList && isFatal ? "error" : "warning",
  });
}

function describeWrongCount({ count, replicaNoun }: ServerWorkload, listed: number, lacksQuorum: boolean): string {
  if (count > listed) return `${pluralize(count - listed, replicaNoun)} can't join the ensemble`;
  return lacksQuorum ? "the ensemble has no quorum" : `${pluralize(listed - count, "listed server")} can't start`;
}

function reportMissingPods(
  { name, count, span, firstOrdinal }: ServerWorkload,
  { outOfRange }: ListedPods,
): Diagnostic {
  const missing = formatList(outOfRange.map(({ host }) => shortName(host)));
  const firstPod = `${name}-${firstOrdinal}`;
  const pods = count > 1 ? `${firstPod} to ${name}-${firstOrdinal + count - 1}` : firstPod;
  return finding(serverListMismatch, outOfRange[0]?.span ?? span, {
    message: `the server list has ${missing}, but ${name} has ${pluralize(count, "replica")}: ${pods}`,
    label: "no such pod",
    help: `list the pods by their names, whose numbers start at ${firstOrdinal}`,
    severity: "warning",
  });
}

function reportStandalone({ name, count, server, span, replicaNoun }: ServerWorkload): Diagnostic {
  const [list = serverKey(1)] = variablesFor(server.daemon, serverKey(1));
  const servers = replicaNoun === "pod" ? "run a StatefulSet whose pods" : "declare several services that";
  return finding(serverListMismatch, span, {
    message: `${name} has ${count} replicas but no server list, so each ${replicaNoun} runs standalone and has its own data`,
    label: `a client gets the data of whichever ${replicaNoun} it reaches`,
    help: `set \`replicas: 1\`, or ${servers} are listed in \`${list}\` and have different IDs`,
    fix: replacePart(span, String(count), "1"),
    // Clients can use each container of a Compose service separately, through its own published port.
    severity: replicaNoun === "pod" ? "error" : "warning",
  });
}

/** Only a warning, because the script that computes the list can make one of the pods an observer. */
function reportEvenCount({ name, count, span }: ServerWorkload): Diagnostic {
  return finding(ensembleEven, span, {
    message: `${name} has an even number of replicas, ${count}`,
    label: describeEvenCount(count, "voters"),
    help: `set \`replicas: ${count + 1}\`: ${count + 1} voters tolerate ${toleratedFailures(count + 1)}`,
    fix: replacePart(span, String(count), String(count + 1)),
    severity: "warning",
  });
}
