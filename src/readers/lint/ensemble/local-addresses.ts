// Reports the loopback and wildcard addresses in the list of an ensemble whose servers run on different hosts.
import addressLoopback from "../../../compiler/checks/network/address-loopback.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { isWildcard } from "../../../compiler/model/network/loopback.ts";
import { isReachable } from "../../import/nodes/host-names.ts";
import { isPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import { isValidLine, type Server, type ServerLine } from "../../import/loose-files/server-lines.ts";
import { finding } from "../finding.ts";
import { spanOfLine, type EnsembleContext } from "./context.ts";
import { hasUsableList } from "./list-separators.ts";

export function* checkLocalAddresses(context: EnsembleContext): Iterable<Diagnostic> {
  for (const server of context.servers.filter(hasUsableList)) {
    for (const line of findUnreachableLines(server, context)) {
      const kind = isWildcard(line.host) ? "wildcard" : "loopback";
      yield finding(addressLoopback, spanOfLine(server, line.key, context), {
        message: `\`${line.key}\` has the ${kind} address ${line.host}, so servers on different hosts can't connect to it`,
        label: "unreachable from other hosts",
        help: "write a name or an address at which the other servers reach that server",
      });
    }
  }
}

function findUnreachableLines(server: Server, context: EnsembleContext): readonly ServerLine[] {
  const lines = server.serverLines.filter(isValidLine);
  const local = lines.filter(({ host }) => !isReachable(host));
  const wildcards = local.filter(({ host }) => isWildcard(host));
  const hasRemoteLine = lines.some(({ host }) => isReachable(host) && !isPlaceholderHost(host));
  // Without a remote line, all servers run on one host, where they need different ports.
  if (!hasRemoteLine && new Set(wildcards.map(({ ports }) => ports[0])).size === wildcards.length) return [];

  // A server binds the address in its own line, so that line works with a wildcard, or if the server binds all addresses anyway.
  const bindsAll = server.daemon.options.get("quorumListenOnAllIPs")?.text?.toLowerCase() === "true";
  const bindable = bindsAll ? local : wildcards;
  const ownEntry = bindable.find(({ id }) => id === server.daemon.id || id === context.expectedIds.get(server));
  // If the server's ID selects another line, the check of the IDs reports that.
  const excused = ownEntry ?? bindable[0];
  return local.filter((line) => line !== excused && !isReportedAsMismatch(line, server, context));
}

/** The comparison of the lists reports a peer for which the other servers have a usable address. */
function isReportedAsMismatch(
  { id }: ServerLine,
  server: Server,
  { majorityLines, expectedIds }: EnsembleContext,
): boolean {
  const isOwn = id === expectedIds.get(server) || id === server.daemon.id;
  return !isOwn && majorityLines.some((usual) => usual.id === id && isReachable(usual.host));
}
