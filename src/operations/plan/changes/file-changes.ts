// Finds the services that restart because of their files, whether or not a setting changes.
import type { CheckedCluster, Node } from "../../../compiler/model/cluster.ts";
import type { ServiceChange, ServicePairing } from "../../../readers/records/compare.ts";
import { driftedFiles, withoutLibraryDigest, type FileDigests } from "../../../compiler/record/record.ts";
import type { BundleChange } from "./bundle-changes.ts";
import type { NodeTree } from "../../../compiler/generate/tree.ts";
import { memoize } from "../../../support/memoize.ts";
import { inlineLibraries } from "../../compat/plan/inlined-scripts.ts";

/**
 * Generates a node's files, applies `convert`, and hashes them. Callers supply this function, because hashing isn't available in
 * browsers.
 */
export type DigestFiles = (cluster: CheckedCluster, node: Node, convert?: (tree: NodeTree) => NodeTree) => FileDigests;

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

/** `digestsOf` is the cached result of `digestFiles`, which the comparison of bundles also uses. */
export function fileComparer(
  cluster: CheckedCluster,
  digestsOf: (node: Node) => FileDigests,
  digestFiles: DigestFiles,
): FileComparer {
  // mesosc 0.5 copied its shell libraries into each script, so its digests differ even if the daemon's own files are the same.
  const digestAsVersion05 = memoize((node: Node) =>
    digestFiles(cluster, node, (tree) => inlineLibraries(cluster, node, tree)),
  );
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
    const hasSameOwnFiles = withoutLibraryDigest(digest) === withoutLibraryDigest(previous.files);
    if (!hasSameOwnFiles && digestAsVersion05(node).get(service.name) !== previous.files) return "changed";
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
