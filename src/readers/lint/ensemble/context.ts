// What the checks of an ensemble's files share: its servers, and the places of their lines.
import type { Span } from "../../../compiler/text/source.ts";
import type { InferredEnsemble } from "../../import/loose-files/ensembles.ts";
import type { Server } from "../../import/loose-files/server-lines.ts";
import { locateDaemon, locateOption, type CheckedDaemon } from "../locate.ts";

export interface EnsembleContext extends InferredEnsemble {
  readonly checkedDaemonOf: (server: Server) => CheckedDaemon;
}

export function nameOf({ host }: Server): string {
  return host.node.name;
}

export function spanOfLine(server: Server, key: string, { checkedDaemonOf }: EnsembleContext): Span {
  return locateOption(checkedDaemonOf(server), key)?.value ?? locateDaemon(checkedDaemonOf(server));
}
