// Builds the "not imported" list: configuration that was read but isn't in the cluster file.
import { manualBootFiles } from "../../records/predecessor.ts";
import type { ServiceComparison } from "./compare-services.ts";
import type { ImportedCluster } from "../roles/infer-roles.ts";
import type { UnimportedFile } from "./unread-files.ts";

export interface Skipped extends UnimportedFile {
  readonly node: string;
}

/** `options` are the options that the cluster file can't express. */
export function allSkipped(
  cluster: ImportedCluster,
  options: readonly Skipped[],
  comparison: readonly ServiceComparison[],
): readonly Skipped[] {
  const unread = cluster.nodes.flatMap((node) => node.unread.map((each) => ({ node: node.name, ...each })));
  const all = [...options, ...replacedServices(comparison), ...unread];
  // The collector stores the command lines of processes in these files.
  return all.map((each) => ({ ...each, path: each.path.replace("/mesosc/processes/", "process ") }));
}

/** Finds the services and start files that would start a second copy of a daemon next to the generated service. */
function* replacedServices(comparison: readonly ServiceComparison[]): Iterable<Skipped> {
  for (const { node, newService, predecessor } of comparison) {
    if (predecessor === undefined) continue;
    const { kind, name, image, bootFiles } = predecessor;
    const definition = kind === "service" ? `service ${name ?? ""}` : (bootFiles[0] ?? "");
    const replacement = `replaced by the generated service ${newService}`;
    // Other programs in the same file keep running.
    const subject = kind === "supervisor" ? `the supervised program ${name ?? ""}` : "it";
    if (name !== undefined)
      yield { node, path: definition, reason: `${replacement}; the first rollout stops and disables ${subject}` };
    // A container is already listed.
    for (const path of image === undefined ? manualBootFiles(predecessor) : [])
      yield { node, path, reason: `${replacement}; remove the daemon from this file` };
  }
}
