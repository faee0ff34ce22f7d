// Finds the services that restart because of their files, whether or not a setting changes.
import type { CheckedCluster, Node } from "../../../compiler/model/cluster.ts";
import type { ServiceChange, ServicePairing } from "../../../readers/records/compare.ts";
import { driftedFiles, withoutLibraryDigest, type FileDigests } from "../../../compiler/record/record.ts";
import type { BundleChange } from "./bundle-changes.ts";

/** Generates a node's files, and hashes them. Callers supply this function, because hashing isn't available in browsers. */
export type DigestFiles = (cluster: CheckedCluster, node: Node) => FileDigests;

export interface FileComparer {
  /**
   * The callback with which `compare` asks whether a service has to restart because of its files:
   *
   *   "changed"   this mesosc generates different files for the same settings
   *   "drifted"   the files were edited on the host
   *   "unknown"   a digest is missing
   *   undefined   they are the same, or the service restarts anyway, or only mesosc's own code differs
   */
  readonly compareFiles: (pairing: ServicePairing) => ServiceChange["files"];
  /**
   * The compared services in which only mesosc's own code changes. They get new scripts without a restart, like a bundle of
   * node-level files. `compareFiles` fills this list.
   */
  readonly scriptUpdates: readonly BundleChange[];
}

export function fileComparer(cluster: CheckedCluster, digestsOf: (node: Node) => FileDigests): FileComparer {
  const scriptUpdates: BundleChange[] = [];
  const nodes = new Map(cluster.nodes.map((node) => [node.name, node]));
  const compareFiles: FileComparer["compareFiles"] = ({ node: name, previous, service, changes }) => {
    // `files` is the digest of the deployed files, or this marker if a rollout has found them out of sync.
    if (previous.files === driftedFiles) return "drifted";
    const node = nodes.get(name);
    // A changed setting already requires a restart, and so does taking over an imported daemon from its `predecessor`. Generating
    // files takes time.
    if (changes.length > 0 || previous.predecessor !== undefined || node === undefined) return undefined;
    if (previous.files === undefined) return "unknown";
    const digest = digestsOf(node).get(service.name);
    if (digest === undefined) return "unknown";
    if (digest === previous.files) return undefined;
    if (withoutLibraryDigest(digest) !== withoutLibraryDigest(previous.files)) return "changed";
    const update = { node: name, name: `${service.name}-scripts`, service: service.name };
    scriptUpdates.push({
      ...update,
      kind: "changed",
      differences: [],
      files: "changed",
      isOwnCode: true,
      reloads: false,
    });
    return undefined;
  };
  return { compareFiles, scriptUpdates };
}
