// Prepares the nodes of a cluster for the compiler's checks, without the contradictions that were reported already. A cluster
// file can't express servers that disagree.
import { parsePort, printServerValue } from "../../compiler/record/server-line.ts";
import { versionOfLatest } from "../hosts/containers/container-images.ts";
import { isReachable } from "../import/nodes/host-names.ts";
import type { ImportedDaemon, ImportedNode } from "../import/nodes/imported-node.ts";
import { nodesOf } from "../import/loose-files/cluster-nodes.ts";
import type { InferredEnsemble } from "../import/loose-files/ensembles.ts";
import type { InferredCluster } from "../import/loose-files/infer-clusters.ts";
import { withoutPackage } from "../import/loose-files/packaging.ts";
import type { InferredHost } from "../import/loose-files/read-host.ts";
import {
  findInvalidKeys,
  isValidLine,
  lineOf,
  type Server,
  type ServerLine,
} from "../import/loose-files/server-lines.ts";
import { findListFault, hasUsableList } from "./ensemble/list-separators.ts";
import { imageOf } from "./variables.ts";

/** If two servers have `server.3=z3:2888:3888` and the third has a different host there, all three get the majority's line. */
export function consistentNodes(cluster: InferredCluster): ReadonlyMap<InferredHost, ImportedNode> {
  const nodes = nodesOf(cluster, (server, ensemble) => {
    const daemon = withCommonList(server, ensemble);
    return daemon && withoutPackage(findListFault(server) === undefined ? daemon : withClientPort(daemon));
  });
  return new Map(
    [...nodes].map(([host, node]) => [
      host,
      { ...node, daemons: node.daemons.map((each) => withMemoryLimit(withLatestVersion(each), host)) },
    ]),
  );
}

/** Gives the server the list that most servers have, and a free ID in it. Undefined if that list has no line for it. */
function withCommonList(
  server: Server,
  { servers, majorityLines, expectedIds }: InferredEnsemble,
): ImportedDaemon | undefined {
  // Without a usable list, a made-up one of three servers stands in, because that size causes no finding. Further servers have no
  // line in it, and are left out.
  if (!servers.some(hasUsableList)) {
    const id = servers.indexOf(server) + 1;
    return id > 3 ? undefined : withLines(server, [1, 2, 3].map(madeUpLine), id);
  }
  if (majorityLines.length < 2) return withLines(server, [], undefined);
  const withFiles = new Set(expectedIds.values());
  const valid = majorityLines.map((line) => repairLine(line, withFiles.has(line.id)));
  return expectedIds.has(server) ? withLines(server, valid, expectedIds.get(server)) : undefined;
}

/** A list with the wrong syntax can hide the client port. */
function withClientPort(daemon: ImportedDaemon): ImportedDaemon {
  const port = { text: "2181", content: undefined, file: "" };
  return { ...daemon, options: new Map([["clientPort", port], ...daemon.options]) };
}

/** Keeps the server's role and as much of its address as possible. `hasFiles` is true if that server's own files were read. */
function repairLine(line: ServerLine, hasFiles: boolean): ServerLine {
  const { id, addresses, faults } = line;
  const [first] = addresses;
  const hasHost = !faults.some(({ kind }) => kind === "invalid-host" || kind === "unclosed-bracket");
  // Import ignores a local address such as 0.0.0.0, except in a server's own files. So other servers get a made-up host.
  const host = hasHost && (hasFiles || isReachable(first.host)) ? first.host : madeUpLine(id).host;
  if (isValidLine(line)) return lineOf(id, printServerValue(line, host, line.ports));
  const [quorum = 0, election = 0] = line.ports.map(parsePort);
  const ports = quorum > 0 && election > 0 && quorum !== election ? [quorum, election] : madeUpLine(id).ports;
  return lineOf(id, printServerValue({ ...line, addresses: [first] }, host, ports));
}

function madeUpLine(id: number): ServerLine {
  return lineOf(id, `server${id}.invalid:2888:3888`);
}

function withLines(
  { daemon, serverLines: ownLines }: Server,
  lines: readonly ServerLine[],
  id: number | undefined,
): ImportedDaemon {
  const options = new Map(daemon.options);
  for (const key of [...ownLines.map((line) => line.key), ...findInvalidKeys(daemon)]) options.delete(key);
  for (const { key, text } of lines) options.set(key, { text, content: undefined, file: "" });
  return { ...daemon, options, id };
}

function withLatestVersion(daemon: ImportedDaemon): ImportedDaemon {
  const { version, container, target } = daemon;
  if (version !== undefined || container === undefined) return daemon;
  return { ...daemon, version: versionOfLatest(container.image, target) };
}

/** Presents a container's memory limit as that of a unit, because the checks know no other. */
function withMemoryLimit(daemon: ImportedDaemon, { container: given }: InferredHost): ImportedDaemon {
  const { container, target, jvm } = daemon;
  const hasHeap = jvm.some((word) => word.startsWith("-Xmx"));
  // `KAFKA_HEAP_OPTS` replaces the default heap, and the JVM then fits its heap to the limit, so there is nothing to compare. The
  // checks would still assume the default `-Xmx`, and wrongly report that it overrides `-XX:MaxRAMPercentage=75`.
  if (!hasHeap && given?.variables.has("KAFKA_HEAP_OPTS") === true)
    return { ...daemon, jvm: jvm.filter((word) => !word.includes("RAMPercentage=")) };
  const [, amount, unit = ""] = /^(\d+(?:\.\d+)?)([kmg]?)i?b?$/i.exec(given?.memory ?? "") ?? [];
  if (container === undefined || amount === undefined) return daemon;
  const megabytes = Number(amount) * 1024 ** (["", "k", "m", "g"].indexOf(unit.toLowerCase()) - 2);
  // Docker treats 0 as no limit.
  if (megabytes < 1) return daemon;
  const heap = hasHeap ? undefined : imageOf(daemon)?.heap;
  return {
    ...daemon,
    init: "systemd",
    // The checks ignore a unit's limit if the packaging is an image, which only ZooKeeper has.
    container: { ...container, packaging: target.role === "ensemble" ? "tarball" : container.packaging },
    serviceSettings: new Map([...daemon.serviceSettings, ["MemoryLimit", `${Math.round(megabytes)}M`]]),
    jvm: heap === undefined ? jvm : [...jvm, `-Xmx${heap}`],
  };
}
