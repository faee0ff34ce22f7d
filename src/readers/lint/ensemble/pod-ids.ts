// Derives the server ID of each replica of a workload or a Compose service, and compares the IDs with each other and with the server list.
//
// A StatefulSet with `replicas: 3` and `ZOO_MY_ID: "1"` gives every pod the same ID, which is reported as `myid-duplicate`. An
// error requires that the files show what it rests on. One ID for all pods is wrong with any server list.
import myidDuplicate from "../../../compiler/checks/zookeeper/myid-duplicate.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import type { Span } from "../../../compiler/text/source.ts";
import { findMentionedValue } from "../../hosts/containers/kubernetes/mentions.ts";
import type { Pod } from "../../hosts/containers/kubernetes/workloads.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { shortName } from "../../import/nodes/host-names.ts";
import type { Server } from "../../import/loose-files/server-lines.ts";
import { certaintyOf, certaintyOfImage } from "../certainty.ts";
import { myidWrong } from "../codes.ts";
import { finding } from "../finding.ts";
import { locateDaemon, locateId, locateText } from "../locate.ts";
import { imageOf, variablesFor } from "../variables.ts";
import type { ServerWorkload } from "./workloads.ts";

/** Whether the server shares its settings with other pods, so that it can't be given an ID of its own. */
export function isReplica({ host: { replicas } }: Server): boolean {
  return replicas !== undefined && replicas.count !== 1;
}

export function* checkPodIds(workload: ServerWorkload): Iterable<Diagnostic> {
  const { name, count, server, checkedDaemon, container, listedHosts, hasKnownList } = workload;
  const isStandalone = hasKnownList && listedHosts.length === 0;
  if (isStandalone) return;
  const { id } = server.daemon;
  const [variable] = variablesFor(server.daemon, "myid");
  const isIdKnown = server.host.container !== undefined && certaintyOf(server, "myid") === "known";

  if (id !== undefined) {
    // The ID is a literal, or the image's default.
    if (count > 1) yield reportSharedId(workload, String(id), locateId(checkedDaemon)?.value, isIdKnown);
  } else if (variable === undefined || mayScriptSetId(server, variable)) {
    // A script may set the ID. That is wrong if it sets a constant, as in `echo 1 > /data/myid`. If the image's variable for the
    // ID is unknown, the last argument makes the container's variables count as such statements too.
    const mentioned =
      count > 1 && container !== undefined ? findMentionedValue(container, "myid", variable !== undefined) : undefined;
    if (mentioned !== undefined)
      yield reportSharedId(
        workload,
        mentioned.text,
        locateText(checkedDaemon, mentioned),
        certaintyOfImage(server.host) === "known" && server.host.container?.mountsIdFile !== true,
      );
  } else if (server.host.container?.variables.has(variable) === true) {
    // The variable is set, but not to a literal number.
    yield* checkIdsFromFields(workload, variable);
  } else if (count > 1 && isIdKnown && hasKnownList) {
    // Nothing sets the ID.
    yield finding(myidWrong, locateDaemon(checkedDaemon), {
      message: `the replicas of ${name} have no server ID`,
      label: `without \`${variable}\``,
      help: suggestDistinctIds(workload),
      related: [{ span: workload.span, message: "each replica is a server" }],
    });
  }
}

function mayScriptSetId({ host }: Server, variable: string): boolean {
  const isMentioned = host.uncertainties?.some(
    ({ settingsWritten }) => settingsWritten?.has(variable) === true || settingsWritten?.has("myid") === true,
  );
  return isMentioned === true || host.container?.mountsIdFile === true || certaintyOfImage(host) === "unknown";
}

function reportSharedId(workload: ServerWorkload, id: string, span: Span | undefined, isCertain: boolean): Diagnostic {
  const { name, count, checkedDaemon, replicaNoun } = workload;
  return finding(
    myidDuplicate,
    span ?? locateDaemon(checkedDaemon),
    {
      message: `the ${count} replicas of ${name} have the same ZooKeeper server ID, ${id}`,
      label: span === undefined ? "the image's default ID" : `every ${replicaNoun} gets this value`,
      help: suggestDistinctIds(workload),
      related: [{ span: workload.span, message: "each replica is a server" }],
    },
    isCertain ? undefined : "unknown-image",
  );
}

/**
 * Reports the first pod whose name or index gives it a wrong ID. A variable gets such a field through `fieldRef`. Its value
 * differs between the pods, so the workload's own `variables` have `unknownMarker` in its place, and `variablesIn` has it for one
 * pod.
 */
function* checkIdsFromFields(workload: ServerWorkload, variable: string): Iterable<Diagnostic> {
  const { container, server, checkedDaemon, count, hasKnownImageAndList } = workload;
  if (container === undefined) return;
  // The ID of a single pod is checked like that of any other server, unless it comes from a field.
  if (count === 1 && server.host.container?.variables.get(variable)?.includes(unknownMarker) !== true) return;
  for (const pod of container.workload.pods) {
    const value = container.variablesIn(pod).get(variable)?.origin.value;
    const problem = value && findIdProblem(value.text, pod, workload);
    if (value === undefined || problem === undefined) continue;
    const span = locateText(checkedDaemon, value) ?? locateId(checkedDaemon)?.value ?? locateDaemon(checkedDaemon);
    // An image of somebody's own can derive the ID from the name or the index.
    const severityCap = certaintyOfImage(server.host) === "known" ? "unread-file" : "assumed-image";
    yield finding(myidWrong, span, problem, hasKnownImageAndList ? undefined : severityCap);
    return;
  }
}

function findIdProblem(
  id: string,
  pod: Pod,
  workload: ServerWorkload,
): { readonly message: string; readonly label: string; readonly help: string } | undefined {
  const { name, server, count, listedHosts, hasKnownList } = workload;
  if (/\D/.test(id.replaceAll(unknownMarker, "").trim())) {
    const message = `the pods of ${name} get a server ID that is not a number, such as ${id.replaceAll(unknownMarker, "…")}`;
    return { message, label: "expected a number", help: suggestDistinctIds(workload) };
  }
  // If there are more pods than lines, replicas.ts reports that.
  if (!/^\d+$/.test(id) || !hasKnownList || count > listedHosts.length) return undefined;
  const podLines = server.serverLines.filter(({ host }) => pod.ownNames.includes(shortName(host)));
  const candidates = podLines.length > 0 ? podLines : server.serverLines;
  if (candidates.some((line) => line.id === Number(id))) return undefined;
  const help = `number the servers in the list like the pods, starting at ${id}\nor ${suggestDistinctIds(workload)}`;
  if (podLines[0] !== undefined) {
    const message = `${pod.name} has the server ID ${id}, but the list has it as \`${podLines[0].key}\``;
    return { message, label: `${id} in ${pod.name}`, help };
  }
  const ids = formatList(server.serverLines.map((line) => String(line.id)));
  const message = `the server ID of ${pod.name}, ${id}, is not in its server list, which has ${ids}`;
  return { message, label: "not in the server list", help: "give the list a line with each pod's ID" };
}

function suggestDistinctIds({ kind, count, server, firstOrdinal, replicaNoun }: ServerWorkload): string {
  const splitWorkload = `declare one ${replicaNoun === "pod" ? "workload" : "service"} with \`replicas: 1\` and a literal ID for each server`;
  // Only the pods of a StatefulSet have an ordinal in their names.
  if (kind !== "StatefulSet" || count === 1) return splitWorkload;
  const [variable] = variablesFor(server.daemon, "myid");
  const offset = (server.isListKnown ? (server.serverLines[0]?.id ?? 1) : 1) - firstOrdinal;
  const sum = `$((\${HOSTNAME##*-} ${offset < 0 ? "-" : "+"} ${Math.abs(offset)}))`;
  const start = imageOf(server.daemon)?.startCommand;
  if (variable !== undefined && start !== undefined) {
    const command = `command: [bash, -c, 'export ${variable}=${sum}; exec ${start}']`;
    return `derive the ID from the pod's name: \`${command}\`\nor ${splitWorkload}`;
  }
  const setId = variable === undefined ? `write \`${sum}\` to \`myid\`` : `\`export ${variable}=${sum}\``;
  return `derive the ID from the pod's name in \`command\`, before the image's own script: ${setId}\nor ${splitWorkload}`;
}
