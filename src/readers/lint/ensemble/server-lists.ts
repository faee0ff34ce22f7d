// Runs the checks that compare the servers of an ensemble, or the pods of a Kubernetes workload, and reports lines that disagree.
//
// Suppose that zk1/, zk2/ and zk3/ each have a zoo.cfg and a `myid`. zk2 has a wrong port for server.1, and zk3 has the ID 2:
//
//     ensembles.ts    groups the three servers   `majorityLines` from zk1 and zk3, and the `expectedIds` 1, 2 and 3
//     this file       compares each list         `server.1` differs: zk2 has zk1:2889:3888 instead of zk1:2888:3888
//     server-ids.ts   compares each `myid`       zk2 and zk3 have the same ID; give zk3 the ID 3
//
// invalid-lines.ts checks each line by itself. replicas.ts and the `pod-…` files check a workload, whose replicas share one list.
import { replaceText, type Diagnostic, type Related, type Severity } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { serverListMismatch } from "../codes.ts";
import { spanText } from "../../../compiler/text/source.ts";
import { isAddress, isReachable, shortName } from "../../import/nodes/host-names.ts";
import type { InferredEnsemble } from "../../import/loose-files/ensembles.ts";
import { linesDiffer } from "../../import/loose-files/linked-servers.ts";
import { isPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import {
  idsOnSharedHosts,
  isValidLine,
  lineMatchesHost,
  type Server,
  type ServerLine,
} from "../../import/loose-files/server-lines.ts";
import { finding } from "../finding.ts";
import type { CheckedDaemon } from "../locate.ts";
import { checkContainerNames } from "./container-names.ts";
import { nameOf, spanOfLine, type EnsembleContext } from "./context.ts";
import { hasUsableList } from "./list-separators.ts";
import { checkLocalAddresses } from "./local-addresses.ts";
import { checkPodIds } from "./pod-ids.ts";
import { checkPodNames } from "./pod-names.ts";
import { checkPodReadiness, checkStartOrder } from "./readiness.ts";
import { checkReplicas } from "./replicas.ts";
import { checkServerIds } from "./server-ids.ts";
import { checkSharedHosts } from "./shared-hosts.ts";
import { listRunningWorkloads } from "./workloads.ts";

export function* checkServerLists(
  ensemble: InferredEnsemble,
  sourceOf: CheckedDaemon["sourceOf"],
): Iterable<Diagnostic> {
  const context: EnsembleContext = { ...ensemble, checkedDaemonOf: ({ host, daemon }) => ({ host, daemon, sourceOf }) };
  const workloads = [...listRunningWorkloads(context)];
  for (const workload of workloads) {
    yield* checkReplicas(workload);
    yield* checkPodIds(workload);
    yield* checkPodNames(workload, context);
  }
  yield* checkPodReadiness(workloads);
  if (ensemble.majorityLines.length < 2) return;
  for (const server of ensemble.servers.filter(hasUsableList)) {
    yield* absentLines(server, context);
    for (const line of server.serverLines) yield* differentLine(line, server, context);
  }
  yield* checkServerIds(context);
  yield* checkSharedHosts(context);
  yield* checkLocalAddresses(context);
  yield* checkContainerNames(context);
  yield* checkStartOrder(context);
}

const help = "give all servers the same list";

function* absentLines(server: Server, context: EnsembleContext): Iterable<Diagnostic> {
  const absent = context.majorityLines.filter(({ id }) => !server.serverLines.some((line) => line.id === id));
  const [first] = absent;
  if (first === undefined) return;
  const keys = formatList(absent.map(({ key }) => `\`${key}\``));
  const words =
    server.serverLines.length < 2
      ? {
          message: `${nameOf(server)} runs standalone, although the other servers list it`,
          label: "no list of servers",
        }
      : { message: `the server list of ${nameOf(server)} lacks ${keys}`, label: "the list ends here" };
  const span = spanOfLine(server, server.serverLines.at(-1)?.key ?? "", context);
  yield finding(serverListMismatch, span, { ...words, help, related: inOtherList(first, context) });
}

function* differentLine(line: ServerLine, server: Server, context: EnsembleContext): Iterable<Diagnostic> {
  const { servers, majorityLines, expectedIds } = context;
  const usual = majorityLines.find(({ id }) => id === line.id);
  if (usual === undefined) {
    const others = servers.filter((each) => hasUsableList(each) && !each.serverLines.some(({ id }) => id === line.id));
    const message = `${nameOf(server)} lists \`${line.key}\`, unlike ${formatList(others.map(nameOf))}`;
    yield finding(serverListMismatch, spanOfLine(server, line.key, context), {
      message,
      label: "not in all lists",
      help,
    });
    return;
  }
  // If `myid` is wrong, the two IDs differ. Either line may be meant as the server's own, so both get the milder rules.
  const isOwn = line.id === expectedIds.get(server) || line.id === server.daemon.id;
  const severity = isOwn ? compareOwnLine(line, usual, server, context) : comparePeerLine(line, usual, context);
  if (severity === undefined) return;
  const span = spanOfLine(server, line.key, context);
  const countLists = ({ text }: ServerLine): number =>
    servers.filter((each) => each.serverLines.some((other) => other.id === line.id && other.text === text)).length;
  // In a tie, either line can be the wrong one, so there is no fix, unless the usual line has the name of a checked server.
  const isOutvoted = countLists(usual) > countLists(line) || servers.some((each) => lineMatchesHost(usual, each));
  yield finding(serverListMismatch, span, {
    message: `\`${line.key}\` differs between the servers: ${nameOf(server)} has ${line.text} instead of ${usual.text}`,
    label: "differs",
    help,
    related: inOtherList(usual, context),
    fix: isOutvoted && spanText(span) === line.text ? replaceText(span, usual.text) : undefined,
    severity,
  });
}

/** A server can listen on a local address, and a container on ports other than those that it publishes. */
function compareOwnLine(
  line: ServerLine,
  usual: ServerLine,
  server: Server,
  context: EnsembleContext,
): Severity | undefined {
  const isContainer = server.daemon.container !== undefined;
  const ports = isContainer ? usual.ports : line.ports;
  if (linesDiffer({ ...line, host: usual.host, ports }, usual)) return "error";
  // `0.0.0.0`, `localhost` and the server's own host name are all valid ways to name itself.
  const isOwnName = !isReachable(line.host) || (!isAddress(line.host) && lineMatchesHost(line, server));
  if (isOwnName || !linesDiffer({ ...line, ports }, usual)) return undefined;
  // If another line of this list differs too, the list already has a finding, whose help covers this line.
  if (
    server.serverLines.some(
      (otherLine) =>
        otherLine !== line &&
        context.majorityLines.some((each) => each.id === otherLine.id && linesDiffer(otherLine, each)),
    )
  )
    return undefined;
  // Behind NAT, each server has its private address in its own line. If only one does, the address is probably a mistake.
  const hasPrivateAddress = (other: Server): boolean => {
    const [ownLine, common] = [other.serverLines, context.majorityLines].map((lines) =>
      lines.find(({ id }) => id === context.expectedIds.get(other)),
    );
    return ownLine !== undefined && common !== undefined && isReachable(ownLine.host) && ownLine.host !== common.host;
  };
  return context.servers.some((other) => other !== server && hasPrivateAddress(other)) ? undefined : "warning";
}

function comparePeerLine(
  line: ServerLine,
  usual: ServerLine,
  { majorityLines }: EnsembleContext,
): Severity | undefined {
  if (linesDiffer(line, usual)) {
    // One host can have a name in several domains.
    const isOtherDomain =
      shortName(line.host) === shortName(usual.host) && !linesDiffer({ ...line, host: usual.host }, usual);
    return isOtherDomain ? "warning" : "error";
  }
  // `linesDiffer` ignores the hosts if one is a name and the other an address, so `127.0.0.1` for `zk2` arrives here.
  // A local address leads to the other server only if both run on one host.
  const isRemote =
    isReachable(usual.host) && !isPlaceholderHost(usual.host) && !idsOnSharedHosts(majorityLines).has(usual.id);
  return isRemote && isValidLine(line) && !isReachable(line.host) ? "warning" : undefined;
}

function inOtherList(line: ServerLine, context: EnsembleContext): readonly Related[] {
  const other = context.servers.find(({ serverLines }) => serverLines.includes(line));
  if (other === undefined) return [];
  return [{ span: spanOfLine(other, line.key, context), message: `in the list of ${nameOf(other)}` }];
}
