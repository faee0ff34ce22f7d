// Reports the ports and directories that two servers on one host have in common. The imported cluster has them on separate nodes.
import pathClash from "../../../compiler/checks/hosts/path-clash.ts";
import portClash from "../../../compiler/checks/network/port-clash.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { isWildcard } from "../../../compiler/model/network/loopback.ts";
import { groupsOfSeveral } from "../../../support/group-by.ts";
import { standsForHost } from "../../hosts/syntax/placeholders.ts";
import { isValidLine, type Server, type ServerLine } from "../../import/loose-files/server-lines.ts";
import { finding } from "../finding.ts";
import { locateOption } from "../locate.ts";
import { nameOf, spanOfLine, type EnsembleContext } from "./context.ts";

export function* checkSharedHosts(context: EnsembleContext): Iterable<Diagnostic> {
  yield* sharedEndpoints(context);
  yield* clientPortInLines(context);
  for (const option of ["clientPort", "dataDir", "dataLogDir"]) yield* sharedOption(option, context);
}

function* sharedEndpoints(context: EnsembleContext): Iterable<Diagnostic> {
  const users = new Map<string, ServerLine>();
  for (const line of context.majorityLines) {
    if (!isValidLine(line) || isWildcard(line.host) || standsForHost(line.host)) continue;
    const endpoints = line.ports.map((port) => `${line.host}:${port}`);
    const taken = endpoints.find((endpoint) => users.has(endpoint)) ?? "";
    const first = users.get(taken);
    for (const endpoint of endpoints) if (!users.has(endpoint)) users.set(endpoint, line);
    if (first === undefined) continue;
    const server = context.servers.find(({ serverLines }) => serverLines.includes(line)) ?? context.servers[0];
    yield finding(portClash, spanOfLine(server, line.key, context), {
      message: `\`${first.key}\` and \`${line.key}\` both use ${taken}`,
      label: "already in use",
      help: "correct the host, or give servers on the same host different ports",
      related: [{ span: spanOfLine(server, first.key, context), message: "first use" }],
    });
  }
}

/**
 * The compiler's checks compare the ports of each server that the files have. Any other server probably has the same
 * `clientPort`.
 */
function* clientPortInLines(context: EnsembleContext): Iterable<Diagnostic> {
  const [server] = context.servers;
  const { options } = server.daemon;
  const clashes = server.serverLines.filter(isValidLine).flatMap((line) => {
    const { host = "", port = options.get("clientPort")?.text ?? "" } = line.client ?? {};
    return line.ports.includes(port) && (host === "" || isWildcard(host)) ? { line, port } : [];
  });
  const [first] = clashes;
  const checked = new Set(context.expectedIds.values());
  if (first === undefined || options.has("clientPortAddress") || clashes.some(({ line }) => checked.has(line.id)))
    return;
  const { line, port } = first;
  yield finding(portClash, spanOfLine(server, line.key, context), {
    message: `\`${line.key}\` has ${port} as its ${line.ports[0] === port ? "quorum" : "election"} port, but that is the client port`,
    label: "a server can't listen on one port for both clients and peers",
    help: "use two other ports in the line, such as 2888 and 3888",
    severity: "warning",
  });
}

function* sharedOption(option: string, context: EnsembleContext): Iterable<Diagnostic> {
  const { servers, majorityLines, expectedIds, serversWithAssumedId, checkedDaemonOf } = context;
  const hasOneHost = majorityLines.every(({ host }) => host === majorityLines[0]?.host);
  const isPort = option === "clientPort";
  const useBy = (server: Server): string | undefined => {
    const { options, container } = server.daemon;
    const host = majorityLines.find(({ id }) => id === expectedIds.get(server))?.host;
    const value = options.get(option)?.text ?? "";
    // A container has its own ports and directories, and a relative path depends on where the server starts.
    if (host === undefined || standsForHost(host) || container !== undefined || !/^[\d/]/.test(value)) return undefined;
    return [host, isPort ? options.get("clientPortAddress")?.text : "", value].join(" ");
  };
  for (const [first, ...others] of groupsOfSeveral(servers, useBy).values()) {
    for (const other of others) {
      const [laterSpan, earlier] = [other, first].map((server) => locateOption(checkedDaemonOf(server), option)?.value);
      // One file for all servers is a template that a script adapts.
      if (laterSpan === undefined || earlier === undefined || laterSpan.source === earlier.source) continue;
      yield finding(
        isPort ? portClash : pathClash,
        laterSpan,
        {
          message: `${nameOf(first)} and ${nameOf(other)} run on the same host, and have the same \`${option}\``,
          label: "already in use",
          help: `give each server its own \`${option}\``,
          related: [{ span: earlier, message: `used by ${nameOf(first)}` }],
        },
        !hasOneHost && (serversWithAssumedId.has(first) || serversWithAssumedId.has(other))
          ? "assumed-grouping"
          : undefined,
      );
    }
  }
}
