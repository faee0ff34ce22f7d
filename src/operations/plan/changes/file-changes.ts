// Finds the services that restart because of their files, whether or not a setting changes.
import type { CheckedCluster, Node } from "../../../compiler/model/cluster.ts";
import type { ServiceChange, ServicePairing } from "../../../compiler/record/compare.ts";
import { driftedFiles, type FileDigests } from "../../../compiler/record/record.ts";

/** Generates the files of a node. It is a parameter because hashing isn't available in browsers. */
export type DigestFiles = (cluster: CheckedCluster, node: Node) => FileDigests;

/** Returns the `compareFiles` argument of `compare`. */
export function fileComparer(
  cluster: CheckedCluster,
  digestsOf: (node: Node) => FileDigests,
): (pairing: ServicePairing) => ServiceChange["files"] {
  const nodes = new Map(cluster.nodes.map((node) => [node.name, node]));
  return ({ node: name, previous, service, changes }) => {
    if (previous.files === driftedFiles) return "drifted";
    const node = nodes.get(name);
    // A changed setting or a handover is already the reason for a restart, and generating files takes time.
    if (changes.length > 0 || previous.predecessor !== undefined || node === undefined) return undefined;
    if (previous.files === undefined) return "unknown";
    const digest = digestsOf(node).get(service.name);
    if (digest === undefined) return "unknown";
    return digest === previous.files ? undefined : "changed";
  };
}
