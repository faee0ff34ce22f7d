// Reports neighboring servers that were checked as separate ensembles, although their differing lists have a server in common.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { serverListMismatch } from "../codes.ts";
import { groupBy } from "../../../support/group-by.ts";
import { isReachable } from "../../import/nodes/host-names.ts";
import { parentOf, type InferredEnsemble } from "../../import/loose-files/ensembles.ts";
import { listsAgree } from "../../import/loose-files/linked-servers.ts";
import { isPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import type { Server, ServerLine } from "../../import/loose-files/server-lines.ts";
import { finding } from "../finding.ts";
import type { CheckedDaemon } from "../locate.ts";
import { nameOf, spanOfLine, type EnsembleContext } from "./context.ts";

interface Listing {
  readonly context: EnsembleContext;
  readonly server: Server;
  readonly line: ServerLine;
}

/** This is only a notice, because such files are usually variants, such as `dev/zoo.cfg` and `prod/zoo.cfg`. */
export function* reportSplitEnsembles(
  ensembles: readonly InferredEnsemble[],
  sourceOf: CheckedDaemon["sourceOf"],
): Iterable<Diagnostic> {
  const listings = ensembles.flatMap((ensemble): Listing[] => {
    const context: EnsembleContext = {
      ...ensemble,
      checkedDaemonOf: ({ host, daemon }) => ({ host, daemon, sourceOf }),
    };
    const [server] = ensemble.servers;
    const lines = server.serverLines.filter(({ host }) => isReachable(host) && !isPlaceholderHost(host));
    return server.serverLines.length < 2 ? [] : lines.map((line) => ({ context, server, line }));
  });
  const reported = new Set<Server>();
  for (const [first, ...others] of groupBy(listings, describeEndpoint).values()) {
    for (const { context, server, line } of others) {
      if (reported.has(server) || listsAgree(first.server, server)) continue;
      reported.add(server);
      const names = `${nameOf(first.server)} and ${nameOf(server)}`;
      yield finding(serverListMismatch, spanOfLine(server, line.key, context), {
        message: `${names} both list ${line.host}, but their server lists differ, so they were checked as separate ensembles`,
        help: "if they are one ensemble, give all servers the same list",
        related: [{ span: spanOfLine(first.server, first.line.key, first.context), message: "the same server" }],
        severity: "information",
      });
    }
  }
}

/** Separate Compose projects have separate networks. */
function describeEndpoint({ server: { host }, line }: Listing): string {
  return [
    host.containerName === undefined ? parentOf(host) : (host.projectKey ?? host.path),
    line.host,
    line.ports[0],
  ].join(" ");
}
