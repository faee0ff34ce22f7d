// Writes a directory for each node.
import type { ClusterTrees, NodeTree, TreeFile } from "../generate/tree.ts";
import { nodeEntry } from "./manifest.ts";
import { contentOf, type ClusterOutput, type NodeOutput } from "./output.ts";
import { settingsEncoder } from "./shared-settings.ts";

/** Files get their modes regardless of the umask, and belong to the current user. */
export function treeOutput(trees: ClusterTrees): ClusterOutput {
  const encodeBundle = settingsEncoder();
  return {
    trees,
    format: (tree, digest) => ({ entry: nodeEntry(tree, digest, { encodeBundle }), ...folderOf(tree) }),
  };
}

/** A node's files in its directory. */
export function folderOf(
  { node, files, optionFolders }: NodeTree,
  linkKeyOf?: (file: TreeFile) => string | undefined,
): Omit<NodeOutput, "entry"> {
  return {
    outputs: files.map((file) => {
      const { content, secret } = contentOf(file);
      return { kind: file.kind, path: node + file.path, mode: file.mode, content, secret, linkKey: linkKeyOf?.(file) };
    }),
    optionFolders: optionFolders.map(({ path, ignores }) => ({ path: node + path, ignores })),
  };
}
