// Generates the files of single nodes on demand, for plans and rollouts that write no output directory.
import { memoize } from "../../support/memoize.ts";
import { ifKnown } from "../../support/secret.ts";
import { createCache, generateNode } from "../../compiler/generate/generate.ts";
import type { NodeTree } from "../../compiler/generate/tree.ts";
import type { CheckedCluster, Node } from "../../compiler/model/cluster.ts";
import type { FileDigests } from "../../compiler/record/record.ts";
import { fileDigests } from "../../compiler/emit/service-files.ts";

/** Lets the nodes of a cluster share their files, so that each is generated and hashed once. */
const cacheOf = memoize((_: CheckedCluster) => createCache());

export function treeOf(cluster: CheckedCluster, node: Node): NodeTree {
  return generateNode(cluster, node, cacheOf(cluster));
}

/** Empty if the node's files require a secret that is missing. */
export function fileDigestsOf(cluster: CheckedCluster, node: Node, generate = treeOf): FileDigests {
  return ifKnown(() => fileDigests(generate(cluster, node))) ?? new Map<string, string>();
}
