// Decides whether a plan can start from the last compile although there is a snapshot.
//
// The snapshot outranks it, but has only the settings of the services. The last compile also shows which files change.
import type { ClusterRecord } from "../../compiler/record/record.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import { compare } from "../../readers/records/compare.ts";

/** Whether every change gets the same verdict from both. */
export function agree(snapshot: ClusterRecord, compiled: ClusterRecord, targets: Targets): boolean {
  return (
    describeDeclarations(snapshot) === describeDeclarations(compiled) &&
    compare(snapshot, compiled, targets).services.length === 0
  );
}

/** The clients' paths and the `allow` comments, which aren't settings. */
function describeDeclarations({ nodes }: ClusterRecord): string {
  const all = nodes
    .flatMap(({ services }) => services)
    .flatMap(({ clients = [], consents = [] }) => [
      ...clients.map(({ name, ensemble, path }) => `${name} ${ensemble}${path}`),
      ...consents,
    ]);
  return [...new Set(all)].sort().join();
}
