// Generates the files of every node from a checked cluster.
//
// The result is a tree for each node: its files in memory, and the facts that are needed to deploy them. The next stage,
// emit/write.ts, writes the trees to the disk.
//
// For a ZooKeeper server on Debian whose ensemble has a `backup` section:
//
//     service.ts        describes the service         runs `zkServer.sh start-foreground /etc/zookeeper/conf/zoo.cfg`
//     daemon-files.ts   drafts the daemon's files     zoo.cfg, myid, log4j.properties and environment
//     guard.ts          drafts the guard              /etc/mesosc/zookeeper-guard.sh, which prevents a start without data
//     init-files.ts     drafts the service's files    zookeeper.service, and the link that enables it
//     bundles.ts        drafts the bundles            `zookeeper-backup`, with its script and its timer
//     render-file.ts    renders each draft            its content, in which a `Quoter` has quoted each value
//
// A member is one role on one node. An installation is a member with its layout: the paths and the command of its packaging. A
// file's reader is the syntax for which its values are quoted. An origin is where a value comes from, which `mesosc why` shows.
import type { CheckedCluster, Node } from "../model/cluster.ts";
import { requiredCertificates } from "../model/tls/certificates.ts";
import { nodeRecord } from "../record/record-of.ts";
import { bundlesOn } from "./bundles.ts";
import { draftDaemons, type CommonDrafts } from "./common-drafts.ts";
import { optionFolders } from "./daemon-files.ts";
import { listFixedSettings } from "./fixed-settings.ts";
import { collectDrafts, type InstalledService } from "./node-drafts.ts";
import { renderOrReuse, type LatestFiles } from "./render-file.ts";
import type { ClusterTrees, NodeTree } from "./tree.ts";
import { nodeSetsOf } from "../link/nodes/node-sets.ts";

/** Each node is generated when the caller's loop reaches it, so the trees of a large cluster needn't fit in memory together. */
export function generate(cluster: CheckedCluster): ClusterTrees {
  const usesCertificates = requiredCertificates(cluster).length > 0;
  return {
    cluster: cluster.name,
    nodeNames: cluster.nodes.map(({ name }) => name),
    nodeSets: () => nodeSetsOf(cluster),
    certificateDirectory: usesCertificates ? cluster.certificates.root : undefined,
    *nodes() {
      const cache = createCache();
      for (const node of cluster.nodes) yield generateNode(cluster, node, cache);
    },
  };
}

/** A node without a role has an empty tree. */
export function generateNode(cluster: CheckedCluster, node: Node, cache: NodeCache = createCache()): NodeTree {
  // 1. Find the node's services, and draft their files, such as `zoo.cfg` and its systemd unit. A draft has a path and an
  //    owner, but no content yet.
  const { installed, drafts: daemonDrafts } = draftDaemons(cluster, node, cache.commonDrafts);

  // 2. Add the bundles, which are files that belong to no daemon, such as the firewall's rules. If several services need the
  //    same file, merge their drafts.
  const drafts = collectDrafts(installed, daemonDrafts);

  // 3. Render the content of each draft.
  const files = drafts.map((draft) => renderOrReuse(draft, cache.latestFiles));

  return {
    node: node.name,
    files,
    address: node.address?.text,
    os: node.platform.name,
    services: installed.map(({ service }) => service),
    bundles: bundlesOn(installed),
    releases: Object.fromEntries(installed.map(({ service, member }) => [service.name, member.release])),
    // Computed on demand, because only the manifest and users of the library read it.
    get fixed() {
      return listFixedSettings(installed);
    },
    ids: listServerIds(installed),
    optionFolders: installed.flatMap(optionFolders),
    record: nodeRecord(cluster, node),
  };
}

/** `{ main: 2 }` if the node is server 2 of the ZooKeeper ensemble `main`. */
function listServerIds(installed: readonly InstalledService[]): NodeTree["ids"] {
  const ids = new Map<string, number>();
  for (const { member } of installed) if (member.id !== undefined) ids.set(member.role.name, member.id);
  return Object.fromEntries(ids);
}

/** Most nodes share most settings, and therefore most files, so each node reuses the work for the nodes before it. */
export interface NodeCache {
  readonly commonDrafts: CommonDrafts;
  readonly latestFiles: LatestFiles;
}

/** A cache is valid for one cluster. */
export function createCache(): NodeCache {
  return { commonDrafts: new Map(), latestFiles: new Map() };
}
