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

interface ReplicatedServer extends Replicas {
  readonly count: number;
  readonly server: Server;
  readonly subject: Subject;
  /** Its `replicas`, or else its image. */
  readonly span: Span;
  /** False if a script can change the settings. */
  readonly isCertain: boolean;
}

/** Whether the server shares its settings with other pods, so that it can't be given an ID of its own. */
export function isReplica({ host: { replicas } }: Server): boolean {
  return replicas !== undefined && replicas.count !== 1;
}

export function* checkReplicas(context: EnsembleContext): Iterable<Diagnostic> {
  const workloads = groupBy(context.servers, ({ host }) => host.replicas);
  for (const [replicas, [server]] of workloads) {
    const { count = 0, written } = replicas;
    // No replicas is how a workload is stopped.
    if (count === 0) continue;
    const subject = context.subjectOf(server);
    const span = (written && locateText(subject, written)) ?? locateDaemon(subject);
    const isCertain = server.host.container?.isComplete === true;
    const workload = { ...replicas, count, server, subject, span, isCertain };
    if (hasUsableList(server) && server.lines.length > 1) {
      yield* compareWithList(workload, workloads.size === 1, context);
      if (count > 1) yield* checkSharedId(workload);
    } else if (count > 1 && isCertain && hasUsableList(server)) yield reportStandalone(workload);
    else if (count % 2 === 0 && workloads.size === 1 && server.host.service !== undefined)
      yield reportEvenCount(workload);
  }
}

function* compareWithList(
  workload: ReplicatedServer,
  isAlone: boolean,
  context: EnsembleContext,
): Iterable<Diagnostic> {
  const { name, count, server, span, written, firstOrdinal, isCertain } = workload;
  const findOrdinal = ({ host }: ServerLine): number | undefined => {
    const [, prefix, number] = /^(.*)-(\d+)$/.exec(shortName(host)) ?? [];
    return workload.kind === "StatefulSet" && prefix === name ? Number(number) : undefined;
  };
  const { lines } = server;
  const named = lines.filter((line) => findOrdinal(line) !== undefined);
  const isPod = (line: ServerLine): boolean => {
    const index = (findOrdinal(line) ?? NaN) - firstOrdinal;
    return index >= 0 && index < count;
  };
  const absent = named.filter((line) => !isPod(line));
  const related = [
    { span: spanOfLine(server, (absent[0] ?? lines.at(-1))?.key ?? "", context), message: "the server list" },
  ];
  const subject = `${name} has ${pluralize(count, "replica")}`;
  // The other lines can be servers of other workloads, or outside Kubernetes.
  const isWholeList = named.length === lines.length || (named.length === 0 && isAlone && count > 1);
  if (count > lines.length || (isWholeList && count < lines.length)) {
    const voters = lines.filter(({ observes }) => !observes).length;
    const lacksQuorum = count < majority(voters);
    const effect = lacksQuorum
      ? "the ensemble has no quorum"
      : `${pluralize(lines.length - count, "listed server")} can't start`;
    yield finding(serverListMismatch, span, {
      message: `${subject}, but its server list has ${lines.length} servers`,
      label: count > lines.length ? `${pluralize(count - lines.length, "pod")} can't join the ensemble` : effect,
      help: `set \`replicas: ${lines.length}\`, or list one server for each pod`,
      related,
      fix: written && replaceText(span, String(lines.length)),
      severity: isCertain && (count > lines.length || (lacksQuorum && named.length > 0)) ? "error" : "warning",
    });
  } else if (absent[0] !== undefined) {
    const pods = `${name}-${firstOrdinal}${count > 1 ? ` to ${name}-${firstOrdinal + count - 1}` : ""}`;
    yield finding(serverListMismatch, spanOfLine(server, absent[0].key, context), {
      message: `the server list has ${formatList(absent.map(({ host }) => shortName(host)))}, but ${subject}: ${pods}`,
      label: "no such pod",
      help: `list the pods by their names, whose numbers start at ${firstOrdinal}`,
      severity: "warning",
    });
  }
}

function* checkSharedId({
  kind,
  name,
  count,
  server,
  subject,
  span,
  isCertain,
}: ReplicatedServer): Iterable<Diagnostic> {
  const { id } = server.daemon;
  const { variables, mountsIdFile } = server.host.container ?? {};
  const [variable] = variablesFor(server.daemon, "myid");
  const place = locateId(subject)?.value;
  const separate = "declare one workload with `replicas: 1` for each server";
  const computed = variable === undefined ? "write `myid`" : `\`export ${variable}=$((\${HOSTNAME##*-} + 1))\``;
  const help =
    kind === "StatefulSet"
      ? `derive the ID from the pod's name in \`command\`, before the image's own script: ${computed}\nor ${separate}`
      : separate;
  const related = [{ span, message: "each replica is a server" }];
  if (id !== undefined) {
    yield finding(myidDuplicate, place ?? locateDaemon(subject), {
      message: `the ${count} replicas of ${name} have the same ZooKeeper server ID, ${id}`,
      label: place === undefined ? "the image's default ID" : "every pod gets this value",
      help,
      related,
      // An image keeps the `myid` that an init container has written.
      severity: isCertain && mountsIdFile !== true ? "error" : "warning",
    });
    return;
  }
  if (!isCertain || variable === undefined || mountsIdFile === true || variables?.has(variable) === true) return;
  const message = `the replicas of ${name} have no server ID`;
  yield finding(myidWrong, locateDaemon(subject), { message, label: `without \`${variable}\``, help, related });
}

function reportStandalone({ name, count, server, span }: ReplicatedServer): Diagnostic {
  const [list = serverKey(1)] = variablesFor(server.daemon, serverKey(1));
  return finding(serverListMismatch, span, {
    message: `${name} has ${count} replicas but no server list, so each pod runs standalone and has its own data`,
    label: "a client gets the data of whichever pod it reaches",
    help: `set \`replicas: 1\`, or run a StatefulSet whose pods are listed in \`${list}\` and have different IDs`,
    fix: replacePart(span, String(count), "1"),
  });
}

/** Only a warning, because the script that computes the list can make one of the pods an observer. */
function reportEvenCount({ name, count, span }: ReplicatedServer): Diagnostic {
  return finding(ensembleEven, span, {
    message: `${name} has an even number of replicas, ${count}`,
    label: describeEvenCount(count, "voters"),
    help: `set \`replicas: ${count + 1}\`: ${count + 1} voters tolerate ${toleratedFailures(count + 1)}`,
    fix: replacePart(span, String(count), String(count + 1)),
    severity: "warning",
  });
}
