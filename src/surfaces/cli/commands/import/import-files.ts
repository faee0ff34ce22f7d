// Imports the operands as the trees of hosts or as loose files, whichever reading finds more daemons.
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { UsageError, type CliContext } from "../../../../compiler/cli-context.ts";
import { importHosts, type ImportResult, type ImportOptions } from "../../../../readers/import/import-cluster.ts";
import { readNode, type ImportedNode } from "../../../../readers/import/nodes/imported-node.ts";
import { importLooseFiles } from "../../../../readers/import/loose-files/import-loose-files.ts";
import { inferClusters } from "../../../../readers/import/loose-files/infer-clusters.ts";
import { startsContainers } from "../../../../readers/import/loose-files/recognize.ts";
import { nodeSources, NoNodes } from "../../hosts/node-sources.ts";
import { openUserFiles, searchLimit } from "../../hosts/open-user-files.ts";

export async function importFiles(
  operands: readonly string[],
  cli: CliContext,
  options: ImportOptions,
): Promise<ImportResult> {
  const nodes: ImportedNode[] = [];
  let isCollected = false;
  let refusal: NoNodes | undefined;
  try {
    for await (const source of nodeSources(operands, cli.folder)) {
      nodes.push(readNode(source, options.targets));
      isCollected ||= source.isArchive || source.files.entries("/")?.has("mesosc") === true;
    }
  } catch (error) {
    // The search doesn't open archives, so it would lose their hosts.
    if (!(error instanceof NoNodes) || isCollected) throw error;
    refusal = error;
  }
  const count = countDaemons(nodes);
  const isWhole = refusal === undefined && count > 0 && nodes.every(isComplete);
  if (isCollected || isWhole) return importHosts(nodes, options);

  const texts = new Map(operands.includes("-") ? [["-", cli.readStandardInput()]] : []);
  const { disk, ...paths } = openUserFiles(operands, cli.folder, texts);
  const { clusters, stoppedAt, inputs } = inferClusters(paths, disk, options.targets, "import");
  const [largest, ...others] = clusters;
  const countToExceed = refusal === undefined ? count : 0;
  const looseCount = countDaemons(largest?.hosts.map(({ node }) => node) ?? []);
  if (largest !== undefined && (looseCount > countToExceed || (looseCount === count && nodes.some(isComposeProject))))
    return importLooseFiles([largest, ...others], disk, options);
  if (stoppedAt !== undefined && countToExceed === 0) throw searchLimit(operands);
  const unsupported = countToExceed === 0 ? inputs.find(startsContainers) : undefined;
  if (unsupported !== undefined) {
    const kind = unsupported.kind === "manifest" ? "Kubernetes manifests" : "scripts with `docker run`";
    const message = `import doesn't read ${kind}, such as ${escapeControls(disk.displayPath(unsupported.path))}`;
    throw new UsageError(message, "to find mistakes in them, run `mesosc check` instead");
  }
  if (refusal !== undefined) throw refusal;
  return importHosts(nodes, options);
}

/** A daemon whose configuration file wasn't found counts as a half. */
function countDaemons(nodes: readonly ImportedNode[]): number {
  return nodes.flatMap(({ daemons }) => daemons).reduce((sum, { missing }) => sum + (missing.length > 0 ? 0.5 : 1), 0);
}

/** Whether the tree shows the host's system and what it starts. Any other configuration in such a tree is unused. */
function isComplete({ isCompiled, platform, colocated, daemons }: ImportedNode): boolean {
  if (isCompiled === true) return true;
  return platform !== undefined && colocated.length === 0 && daemons.every(({ init }) => init !== undefined);
}

/** Whether the tree isn't a host's, and has volumes that can only be located among loose files, such as `./data`. */
function isComposeProject({ platform, unknownSystem, daemons }: ImportedNode): boolean {
  const options = daemons.flatMap((daemon) => [...daemon.options.values()]);
  return (platform ?? unknownSystem) === undefined && options.some(({ mountedFrom }) => mountedFrom !== undefined);
}
