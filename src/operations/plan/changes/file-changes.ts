// Finds the services that restart because of their files, whether or not a setting changes.
import type { CheckedCluster, Node } from "../../../compiler/model/cluster.ts";
import type { ServiceChange, ServicePairing } from "../../../readers/records/compare.ts";
import { driftedFiles, withoutLibraryDigest, type FileDigests } from "../../../compiler/record/record.ts";
import type { BundleChange } from "./bundle-changes.ts";

/** Generates the files of a node. It is a parameter because hashing isn't available in browsers. */
export type DigestFiles = (cluster: CheckedCluster, node: Node, form?: "inlined") => FileDigests;

export interface FileComparer {
  /** The argument of `compare`. */
  readonly compareFiles: (pairing: ServicePairing) => ServiceChange["files"];
  /** The compared services in which only mesosc's own code changes. They get new scripts like a bundle, without a restart. */
  readonly scriptUpdates: readonly BundleChange[];
}

/** `inlinedDigestsOf` returns the digests that mesosc 0.5 recorded for the same files. */
export function fileComparer(
  cluster: CheckedCluster,
  digestsOf: (node: Node) => FileDigests,
  inlinedDigestsOf: (node: Node) => FileDigests,
): FileComparer {
  const scriptUpdates: BundleChange[] = [];
  const nodes = new Map(cluster.nodes.map((node) => [node.name, node]));
  const compareFiles: FileComparer["compareFiles"] = ({ node: name, previous, service, changes }) => {
    if (previous.files === driftedFiles) return "drifted";
    const node = nodes.get(name);
    // A changed setting or a handover is already the reason for a restart, and generating files takes time.
    if (changes.length > 0 || previous.predecessor !== undefined || node === undefined) return undefined;
    if (previous.files === undefined) return "unknown";
    const digest = digestsOf(node).get(service.name);
    if (digest === undefined) return "unknown";
    if (digest === previous.files) return undefined;
    const hasSameOwnFiles = withoutLibraryDigest(digest) === withoutLibraryDigest(previous.files);
    if (!hasSameOwnFiles && inlinedDigestsOf(node).get(service.name) !== previous.files) return "changed";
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
