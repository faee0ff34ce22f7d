// Finds the nodes to import: directories and archives with a node's files, or the output of an earlier compile.
import { readdirSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import type { FileStore } from "../../../readers/hosts/files/node-files.ts";
import { isTree, treeIn } from "../../../readers/hosts/files/tree-in.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { directoryStore } from "../../../readers/hosts/stores/directory-store.ts";
import { readNodeFacts } from "../../../compiler/output/read-output.ts";
import { archiveName, readArchive } from "../../../readers/hosts/stores/read-archive.ts";
import type { NodeSource } from "../../../readers/import/nodes/imported-node.ts";
import { maxNodes } from "../../../support/limits.ts";
import { readHosts, type CollectedHosts } from "../../../operations/status/hosts/read-hosts.ts";
import type { CheckedCluster } from "../../../compiler/model/cluster.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { UsageError, type CliContext } from "../../../compiler/cli-context.ts";

export const collectorHelp =
  "`--ssh` collects the required files from running hosts, and `mesosc import --collector` prints the script that it runs";

/** The path has neither the tree nor the archive of a node. */
export class NoNodes extends UsageError {}

const otherArchive = /\.(?:tar\.\w+|tbz2?|txz|tzst|zip|7z|rar)$/;

interface StoredNode extends NodeSource {
  readonly isArchive: boolean;
}

/** Each path is the tree of one node, or a directory with one tree or archive for each node. */
export async function* nodeSources(paths: readonly string[], folder: string): AsyncIterable<StoredNode> {
  const seen = new Map<string, string>();
  for (const shown of paths) {
    const path = resolve(folder, shown);
    const status = statSync(path, { throwIfNoEntry: false });
    if (status === undefined)
      throw new (shown === "-" ? NoNodes : UsageError)(`${escapeControls(shown)} does not exist`);
    if (status.isFile() && otherArchive.test(path) && !archiveName.test(path)) throw notAnArchive(shown);
    if (status.isFile() && !archiveName.test(path))
      throw new NoNodes(`${escapeControls(shown)} is not a tar archive, or a configuration of ZooKeeper or Mesos`);
    const isNode = status.isFile() || isTree(directoryStore(path));
    const factsOf = readNodeFacts(path, shown);
    let count = 0;
    const names = isNode ? [""] : readdirSync(path).sort();
    if (names.length > maxNodes)
      throw new UsageError(`${escapeControls(shown)} has more than ${maxNodes.toLocaleString("en-US")} entries`);
    for (const name of names) {
      const place = join(path, name);
      const files = await filesAt(place, join(shown, name));
      if (files === undefined) continue;
      count++;
      const node = basename(place).replace(archiveName, "");
      const other = seen.get(node);
      if (other !== undefined)
        throw new UsageError(
          `node ${escapeControls(node)} appears twice: ${escapeControls(other)} and ${escapeControls(join(shown, name))}`,
        );
      seen.set(node, join(shown, name));
      yield { ...factsOf(node), name: node, files, isArchive: archiveName.test(place) };
    }
    if (count === 0) {
      throw new NoNodes(
        `${escapeControls(shown)} contains no nodes`,
        `expected a directory or a tar archive for each node, each with the node's /etc, or an output directory of \`mesosc compile\`\n${collectorHelp}`,
      );
    }
  }
}

/** Undefined if the path doesn't contain a node's files. */
async function filesAt(path: string, shown: string): Promise<FileStore | undefined> {
  if (basename(path).startsWith(".")) return undefined;
  const status = statSync(path, { throwIfNoEntry: false });
  const isArchive = status?.isFile() === true && archiveName.test(path);
  if (status?.isFile() === true && !isArchive && otherArchive.test(path)) throw notAnArchive(shown);
  if (status?.isDirectory() !== true && !isArchive) return undefined;
  const files = isArchive ? await readArchive(path) : directoryStore(path);
  if (files === undefined) throw new UsageError(`${escapeControls(shown)} is not a tar archive, or it is incomplete`);
  // A failed SSH connection leaves an empty archive. Empty directories, such as `lost+found`, are not an error.
  if (isArchive && (files.entries("/")?.size ?? 0) === 0)
    throw new UsageError(`${escapeControls(shown)} is empty`, "collect the files of that node again, or remove it");
  return treeIn(files);
}

function notAnArchive(shown: string): UsageError {
  return new UsageError(
    `${escapeControls(shown)} is not a tar archive`,
    "mesosc reads directories, .tar, .tar.gz and .tgz",
  );
}

/** Reads the services of the hosts whose files are in the `--from` directory. */
export async function hostsIn(
  path: string,
  { folder }: CliContext,
  cluster: CheckedCluster,
  targets: Targets,
): Promise<CollectedHosts> {
  const hosts = await readHosts(nodeSources([path], folder), cluster, targets);
  if (!("unclear" in hosts)) return hosts;
  throw new UsageError(
    `--from ${escapeControls(path)}: cannot match the files to nodes`,
    [...hosts.unclear, "name each archive after its node, such as a1.tar"].map(escapeControls).join("\n"),
  );
}
