// What the checks of replicas share: a Kubernetes workload or a scaled Compose service, and the server list that all replicas have.
import { serverKey } from "../../../compiler/record/server-line.ts";
import type { Span } from "../../../compiler/text/source.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { PodContainer } from "../../hosts/containers/kubernetes/containers.ts";
import { findMentionedServers } from "../../hosts/containers/kubernetes/mentions.ts";
import type { Replicas } from "../../hosts/containers/kubernetes/workloads.ts";
import { isReachable, shortName } from "../../import/nodes/host-names.ts";
import type { Server, ServerLine } from "../../import/loose-files/server-lines.ts";
import { certaintyOf } from "../certainty.ts";
import { locateDaemon, locateOptionPart, locateText, type CheckedDaemon } from "../locate.ts";
import { spanOfLine, type EnsembleContext } from "./context.ts";
import { hasUsableList } from "./list-separators.ts";

export interface ServerWorkload extends Replicas {
  readonly count: number;
  /** Undefined for a Compose service. */
  readonly container: PodContainer | undefined;
  /** What messages call one replica. */
  readonly replicaNoun: "pod" | "container";
  /** The first of the workload's servers, which stands for all of them. */
  readonly server: Server;
  readonly checkedDaemon: CheckedDaemon;
  /** The value of `replicas`, or else the image. */
  readonly span: Span;
  /** Empty for a standalone server, and if the list is unknown. */
  readonly listedHosts: readonly ListedHost[];
  /** False if `listedHosts` is only what the container's variables, scripts and files mention. */
  readonly hasKnownList: boolean;
  /** Whether the image and the list are known, as an error requires. */
  readonly hasKnownImageAndList: boolean;
  /** False if other workloads run servers of the same ensemble. */
  readonly isOnlyWorkload: boolean;
}

export interface ListedHost {
  /** In lowercase. */
  readonly host: string;
  readonly span: Span;
  readonly isObserver: boolean;
  /** False if a script can append a domain. */
  readonly isFullName: boolean;
}

/** Omits a workload whose count is unknown, or that is stopped with `replicas: 0`. */
export function* listRunningWorkloads(context: EnsembleContext): Iterable<ServerWorkload> {
  const serversByWorkload = groupBy(context.servers, ({ host }) => host.replicas);
  for (const [replicas, [server]] of serversByWorkload) {
    const { count, tracedCount } = replicas;
    const container = server.host.podContainer;
    if (count === undefined || count === 0) continue;
    const checkedDaemon = context.checkedDaemonOf(server);
    const span = (tracedCount && locateText(checkedDaemon, tracedCount)) ?? locateDaemon(checkedDaemon);
    const hasKnownList = hasUsableList(server);
    const hosts = server.isListKnown
      ? server.serverLines.filter(() => hasKnownList).map((line) => describeLine(line, server, context))
      : listMentionedHosts(container, checkedDaemon, span);
    yield {
      ...replicas,
      count,
      container,
      replicaNoun: container === undefined ? "container" : "pod",
      server,
      checkedDaemon,
      span,
      listedHosts: hosts.length > 1 ? hosts : [],
      hasKnownList,
      hasKnownImageAndList:
        hasKnownList && server.host.container !== undefined && certaintyOf(server, serverKey("N")) === "known",
      isOnlyWorkload: serversByWorkload.size === 1 && (container !== undefined || context.servers.length === 1),
    };
  }
}

function describeLine(
  { key, host, text, isObserver }: ServerLine,
  server: Server,
  context: EnsembleContext,
): ListedHost {
  const inLine = text.toLowerCase().startsWith(host)
    ? locateOptionPart(context.checkedDaemonOf(server), key, { start: 0, end: host.length })
    : undefined;
  return { host, span: inLine ?? spanOfLine(server, key, context), isObserver, isFullName: true };
}

/** Empty if a mention can stand for any server, as `zk-$i` does in a loop, or `0.0.0.0` in a replacement. */
function listMentionedHosts(
  container: PodContainer | undefined,
  checkedDaemon: CheckedDaemon,
  fallback: Span,
): readonly ListedHost[] {
  if (container === undefined) return [];
  const hosts = findMentionedServers(container).map(({ host, ...rest }) => ({
    ...rest,
    host: host.text.toLowerCase(),
    span: locateText(checkedDaemon, host) ?? fallback,
  }));
  return hosts.every(({ host }) => isReachable(host) && isLiteralName(shortName(host))) ? hosts : [];
}

/** False for a name with a reference or an unknown part. */
export function isLiteralName(name: string): boolean {
  return /^[a-z\d][\w.-]*$/.test(name);
}
