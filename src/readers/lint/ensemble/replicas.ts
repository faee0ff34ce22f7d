// Compares the replicas of a Kubernetes workload with the server list and the ID that all of them share.
import ensembleEven from "../../../compiler/checks/zookeeper/ensemble-even.ts";
import myidDuplicate from "../../../compiler/checks/zookeeper/myid-duplicate.ts";
import { replaceText, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList, pluralize } from "../../../compiler/diagnostics/wording.ts";
import { describeEvenCount, majority, toleratedFailures } from "../../../compiler/model/voters.ts";
import { myidWrong, serverListMismatch } from "../codes.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";
import type { Span } from "../../../compiler/text/source.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { Replicas } from "../../hosts/containers/kubernetes/workloads.ts";
import { shortName } from "../../import/nodes/host-names.ts";
import type { Server, ServerLine } from "../../import/plain/server-lines.ts";
import { finding } from "../finding.ts";
import { replacePart } from "../line-fixes.ts";
import { locateDaemon, locateId, locateText, type Subject } from "../locate.ts";
import { variablesFor } from "../variables.ts";
import { spanOfLine, type EnsembleContext } from "./context.ts";
import { hasUsableList } from "./list-separators.ts";
import { certaintyOf } from "../certainty.ts";

interface Workload extends Replicas {
  readonly count: number;
  /** The first of the workload's servers, which stands for all of them. */
  readonly server: Server;
  readonly subject: Subject;
  /** The value of `replicas`, or else the image. */
  readonly span: Span;
  /** False if a script can change the settings. */
  readonly isCertain: boolean;
  /** False if other workloads run servers of the same ensemble. */
  readonly isOnlyWorkload: boolean;
}

/** The server lines whose hosts are named like the pods of a StatefulSet. */
interface PodLines {
  readonly all: readonly ServerLine[];
  /** Such as `zk-3`, if the pods are `zk-0` to `zk-2`. */
  readonly outOfRange: readonly ServerLine[];
}

/** A StatefulSet's name and an ordinal, such as `zk-0`. */
const podName = /^(.*)-(\d+)$/;

export function* checkReplicas(context: EnsembleContext): Iterable<Diagnostic> {
  for (const workload of listRunningWorkloads(context)) {
    const { count, server, isCertain, isOnlyWorkload } = workload;
    const hasPeers = hasUsableList(server) && server.lines.length > 1;
    const isStandalone = !hasPeers && isCertain && hasUsableList(server);
    const isWholeEnsemble = isOnlyWorkload && server.host.service !== undefined;
    if (hasPeers) {
      yield* compareWithList(workload, context);
      if (count > 1) yield* checkSharedId(workload);
    } else if (isStandalone && count > 1) {
      yield reportStandalone(workload);
    } else if (isWholeEnsemble && count % 2 === 0) {
      yield reportEvenCount(workload);
    }
  }
}

/** Whether the server shares its settings with other pods, so that it can't be given an ID of its own. */
export function isReplica({ host: { replicas } }: Server): boolean {
  return replicas !== undefined && replicas.count !== 1;
}

/** Omits a workload whose count is unknown, or that is stopped with `replicas: 0`. */
function* listRunningWorkloads(context: EnsembleContext): Iterable<Workload> {
  const serversByWorkload = groupBy(context.servers, ({ host }) => host.replicas);
  for (const [replicas, [server]] of serversByWorkload) {
    const { count, written } = replicas;
    if (count === undefined || count === 0) continue;
    const subject = context.subjectOf(server);
    const span = (written && locateText(subject, written)) ?? locateDaemon(subject);
    const isCertain = server.host.container !== undefined && certaintyOf(server, serverKey("N")) !== "unknown";
    yield { ...replicas, count, server, subject, span, isCertain, isOnlyWorkload: serversByWorkload.size === 1 };
  }
}

function* compareWithList(workload: Workload, context: EnsembleContext): Iterable<Diagnostic> {
  const { count, server, isOnlyWorkload } = workload;
  const listed = server.lines.length;
  const podLines = findPodLines(workload);
  // A longer list can be right, because it can include servers of other workloads, or outside Kubernetes.
  const mayListPodsByOtherNames = podLines.all.length === 0 && isOnlyWorkload && count > 1;
  const listsOnlyOwnPods = podLines.all.length === listed || mayListPodsByOtherNames;
  const isCountWrong = count > listed || (listsOnlyOwnPods && count < listed);
  // The count comes first, because too few replicas also leave listed pods missing.
  if (isCountWrong) yield reportWrongCount(workload, podLines, context);
  else if (podLines.outOfRange.length > 0) yield reportMissingPods(workload, podLines, context);
}

function findPodLines({ kind, name, count, firstOrdinal, server }: Workload): PodLines {
  const all: ServerLine[] = [];
  const outOfRange: ServerLine[] = [];
  for (const line of server.lines) {
    const [, prefix, ordinal] = podName.exec(shortName(line.host)) ?? [];
    if (kind !== "StatefulSet" || prefix !== name) continue;
    all.push(line);
    const index = Number(ordinal) - firstOrdinal;
    const podExists = index >= 0 && index < count;
    if (!podExists) outOfRange.push(line);
  }
  return { all, outOfRange };
}

function reportWrongCount(workload: Workload, podLines: PodLines, context: EnsembleContext): Diagnostic {
  const { name, count, server, span, written, isCertain } = workload;
  const listed = server.lines.length;
  const voters = server.lines.filter(({ observes }) => !observes).length;
  const lacksQuorum = count < majority(voters);
  // If no line names a pod, the rest of the quorum may run elsewhere.
  const isFatal = count > listed || (lacksQuorum && podLines.all.length > 0);
  const relatedLine = podLines.outOfRange[0] ?? server.lines.at(-1);
  return finding(serverListMismatch, span, {
    message: `${name} has ${pluralize(count, "replica")}, but its server list has ${listed} servers`,
    label: describeWrongCount(count, listed, lacksQuorum),
    help: `set \`replicas: ${listed}\`, or list one server for each pod`,
    related: [{ span: spanOfLine(server, relatedLine?.key ?? "", context), message: "the server list" }],
    fix: written && replaceText(span, String(listed)),
    severity: isCertain && isFatal ? "error" : "warning",
  });
}

function describeWrongCount(count: number, listed: number, lacksQuorum: boolean): string {
  if (count > listed) return `${pluralize(count - listed, "pod")} can't join the ensemble`;
  return lacksQuorum ? "the ensemble has no quorum" : `${pluralize(listed - count, "listed server")} can't start`;
}

function reportMissingPods(workload: Workload, { outOfRange }: PodLines, context: EnsembleContext): Diagnostic {
  const { name, count, server, firstOrdinal } = workload;
  const missing = formatList(outOfRange.map(({ host }) => shortName(host)));
  const firstPod = `${name}-${firstOrdinal}`;
  const pods = count > 1 ? `${firstPod} to ${name}-${firstOrdinal + count - 1}` : firstPod;
  return finding(serverListMismatch, spanOfLine(server, outOfRange[0]?.key ?? "", context), {
    message: `the server list has ${missing}, but ${name} has ${pluralize(count, "replica")}: ${pods}`,
    label: "no such pod",
    help: `list the pods by their names, whose numbers start at ${firstOrdinal}`,
    severity: "warning",
  });
}

/** Reports replicas that all have the same ID, or that have none. */
function* checkSharedId(workload: Workload): Iterable<Diagnostic> {
  const { name, count, server, subject, span } = workload;
  const { id } = server.daemon;
  const { variables } = server.host.container ?? {};
  const [idVariable] = variablesFor(server.daemon, "myid");
  const lacksIdVariable = idVariable !== undefined && variables?.has(idVariable) !== true;
  const isIdCertain = server.host.container !== undefined && certaintyOf(server, "myid") === "known";
  const help = suggestDistinctIds(workload, idVariable);
  const related = [{ span, message: "each replica is a server" }];
  if (id !== undefined) {
    const idSpan = locateId(subject)?.value;
    yield finding(myidDuplicate, idSpan ?? locateDaemon(subject), {
      message: `the ${count} replicas of ${name} have the same ZooKeeper server ID, ${id}`,
      label: idSpan === undefined ? "the image's default ID" : "every pod gets this value",
      help,
      related,
      severity: isIdCertain ? "error" : "warning",
    });
  } else if (isIdCertain && lacksIdVariable) {
    const message = `the replicas of ${name} have no server ID`;
    yield finding(myidWrong, locateDaemon(subject), { message, label: `without \`${idVariable}\``, help, related });
  }
}

function suggestDistinctIds({ kind }: Workload, idVariable: string | undefined): string {
  const splitWorkload = "declare one workload with `replicas: 1` for each server";
  // Only the pods of a StatefulSet have an ordinal in their names.
  if (kind !== "StatefulSet") return splitWorkload;
  const setId = idVariable === undefined ? "write `myid`" : `\`export ${idVariable}=$((\${HOSTNAME##*-} + 1))\``;
  return `derive the ID from the pod's name in \`command\`, before the image's own script: ${setId}\nor ${splitWorkload}`;
}

function reportStandalone({ name, count, server, span }: Workload): Diagnostic {
  const [list = serverKey(1)] = variablesFor(server.daemon, serverKey(1));
  return finding(serverListMismatch, span, {
    message: `${name} has ${count} replicas but no server list, so each pod runs standalone and has its own data`,
    label: "a client gets the data of whichever pod it reaches",
    help: `set \`replicas: 1\`, or run a StatefulSet whose pods are listed in \`${list}\` and have different IDs`,
    fix: replacePart(span, String(count), "1"),
  });
}

/** Only a warning, because the script that computes the list can make one of the pods an observer. */
function reportEvenCount({ name, count, span }: Workload): Diagnostic {
  return finding(ensembleEven, span, {
    message: `${name} has an even number of replicas, ${count}`,
    label: describeEvenCount(count, "voters"),
    help: `set \`replicas: ${count + 1}\`: ${count + 1} voters tolerate ${toleratedFailures(count + 1)}`,
    fix: replacePart(span, String(count), String(count + 1)),
    severity: "warning",
  });
}
