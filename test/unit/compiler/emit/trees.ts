// Creates file trees for the tests of output writers.
import type { NodeTree, ClusterTrees, TreeFile } from "../../../../src/compiler/generate/tree.ts";

/** A file's content, or the fields that differ from the defaults. */
export type GivenFile = string | (Partial<TreeFile> & Pick<TreeFile, "content">);

/** A tree with files by path. They belong to root and have mode 0644. */
export function nodeTree(
  node: string,
  files: Readonly<Record<string, GivenFile>>,
  more: Partial<NodeTree> = {},
): NodeTree {
  const sorted = Object.entries(files)
    .map(([path, given]): TreeFile => {
      const usual = {
        kind: "file",
        path,
        mode: 0o644,
        owner: "root",
        group: "root",
        services: ["mesos-master"],
        origins: [],
      } as const;
      return typeof given === "string" ? { ...usual, content: given } : { ...usual, ...given };
    })
    .sort((left, right) => (left.path < right.path ? -1 : 1));
  return {
    node,
    files: sorted,
    address: "10.0.0.1",
    os: "debian12",
    services: [],
    bundles: [],
    releases: {},
    fixed: {},
    ids: {},
    optionFolders: [],
    record: { name: node, address: "10.0.0.1", os: "debian12", services: [] },
    ...more,
  };
}

/** The trees of a whole cluster. */
export function treesOf(...nodes: readonly NodeTree[]): ClusterTrees {
  return { cluster: "test", nodeSets: () => new Map(), nodeNames: nodes.map((node) => node.node), nodes: () => nodes };
}

/** Trees with their files by path. */
export function trees(nodes: Readonly<Record<string, Readonly<Record<string, GivenFile>>>>): ClusterTrees {
  return treesOf(...Object.entries(nodes).map(([node, files]) => nodeTree(node, files)));
}

/** A cluster of any size, with twelve small files in eight directories for each node, like real ones. */
export function largeCluster(count: number, salt = ""): ClusterTrees {
  const nodeNames = Array.from({ length: count }, (_, index) => `slave${index + 1}`);
  return {
    cluster: "large",
    nodeSets: () => new Map(),
    nodeNames,
    *nodes() {
      for (const node of nodeNames) yield largeNode(node, salt);
    },
  };
}

function largeNode(node: string, salt: string): NodeTree {
  const zk = `zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos${salt}\n`;
  const flags = ["attributes", "hostname", "ip", "log_dir", "resources", "work_dir", "containerizers"];
  const files: Record<string, GivenFile> = {
    "/etc/mesos/zk": zk,
    "/etc/default/mesos": `ULIMIT="-n 8192"\n`,
    "/etc/default/mesos-slave": `MASTER=${zk}`,
    "/etc/init/mesos-master.override": "manual\n",
    "/usr/lib/systemd/system/mesos-slave.service": `[Unit]\nDescription=${node}\n`.repeat(20),
  };
  for (const flag of flags) files[`/etc/mesos-slave/${flag}`] = `${node} ${flag}\n`;
  const given = nodeTree(node, files);
  return {
    ...given,
    files: given.files.map((file) => ({ ...file, origins: [`cluster.mesos:3 agents on slave[1..3]`] })),
  };
}
