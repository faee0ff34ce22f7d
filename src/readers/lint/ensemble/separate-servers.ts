// Reports standalone servers in a project that another container uses as one ensemble.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { serverListMismatch } from "../codes.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";
import { locateOrDaemon } from "../container/context.ts";
import type { ContainerProject } from "../container/project.ts";
import { finding } from "../finding.ts";
import { locateDaemon } from "../locate.ts";
import { variablesFor } from "../variables.ts";
import { nameOf } from "./context.ts";
import { hasUsableList } from "./list-separators.ts";

export function* checkStandaloneServers({ connectionStrings, resolve }: ContainerProject): Iterable<Diagnostic> {
  for (const { client, list, addresses } of connectionStrings) {
    const named = new Set(addresses.flatMap(({ host }) => resolve(host.text.toLowerCase(), client) ?? []));
    const used = [...named].filter((server) => server.ensemble.majorityLines.length < 2 && hasUsableList(server));
    const [first, second] = used;
    if (first === undefined || second === undefined) continue;
    const variables = [serverKey(1), "myid"].map((option) => `\`${variablesFor(first.daemon, option)[0] ?? option}\``);
    yield finding(serverListMismatch, locateOrDaemon(first, list), {
      message: `${formatList(used.map(nameOf))} are used as one ensemble, but each runs standalone and has its own data`,
      label: "a client gets the data of whichever server it reaches",
      help: `set ${formatList(variables)} for each server, and run an odd number of them`,
      related: [{ span: locateDaemon(first), message: "has no list of servers" }],
    });
    return;
  }
}
