// Groups the files that a search recognized into hosts, and reads each host with the importer.
//
// /repo/zk1/zoo.cfg and /repo/zk1/myid become the host `{ path: "/repo/zk1", paths: [both files], node }`, whose node zk1 runs
// ZooKeeper. A directory with `etc` is a tree, which is read like the host's own file system. From any other, a host is assembled
// by assuming that each file is where a package would install it. Each container is a host too.
import type { Targets } from "../../../compiler/targets/target.ts";
import { groupBy } from "../../../support/group-by.ts";
import { readComposeHosts } from "./compose-hosts.ts";
import { withDockerfileChanges } from "./dockerfiles.ts";
import { folderOf } from "./paths.ts";
import type { UserFiles } from "./user-files.ts";
import type { HostReader, InferredHost } from "./read-host.ts";
import { startsContainers, type RecognizedInput } from "./recognize.ts";
import { withManifestAndScriptHosts } from "./script-hosts.ts";
import { withSolrSettings } from "./unedited-samples.ts";
import { assembleHosts, findHostFolder } from "./assemble-hosts.ts";
import { readHostTree } from "./host-tree.ts";

/** `stated` has the daemons' versions, if the user has given any. */
interface HostSources extends Pick<HostReader, "stated"> {
  readonly inputs: readonly RecognizedInput[];
  /** No host's directory is above this one. */
  readonly root: string;
  /** Whether the user named directories. Their other files then count too, such as units and `os-release`. */
  readonly hasNamedFolders: boolean;
  /** The Compose files, including those that mention no daemon. */
  readonly composeFiles: readonly string[];
  /** Whether to also read the other profiles and overlays of each Compose project. */
  readonly readsVariants: boolean;
}

export function inferHosts(sources: HostSources, files: UserFiles, targets: Targets): readonly InferredHost[] {
  const { inputs, stated } = sources;
  const reader: HostReader = { files, targets, stated, inputs: new Map(inputs.map((input) => [input.path, input])) };

  // Compose projects come first, because a file that a container mounts must not become a host of its own.
  const composeHosts = readComposeProjects(sources, reader);
  const usedByCompose = new Set(composeHosts.flatMap(({ paths }) => paths));
  const daemonInputs = inputs.filter((input) => !definesContainers(input) && !usedByCompose.has(input.path));
  const folderHosts = withDockerfileChanges(readHostFolders(daemonInputs, sources, reader), reader);

  // Scripts and manifests come last, because a script that a host's service starts was read with that host.
  const hosts = withManifestAndScriptHosts([...composeHosts, ...folderHosts], reader);
  // The zoo.cfg of the server that Solr embeds lacks `dataDir` and `clientPort`, which Solr supplies.
  return hosts
    .filter(({ node }) => node.daemons.length > 0)
    .map((host) => withSolrSettings(markAssumedRole(host, reader), files));
}

function readComposeProjects(sources: HostSources, reader: HostReader): readonly InferredHost[] {
  const { inputs, composeFiles, root, hasNamedFolders, readsVariants } = sources;
  const recognized = inputs.filter(({ kind }) => kind === "compose").map(({ path }) => path);
  const candidates = [...new Set([...recognized, ...composeFiles])];
  // Without directories, the user has named each file, so files in different directories can belong to one project.
  return readComposeHosts({ candidates, root, areNamed: !hasNamedFolders, readsVariants }, reader);
}

function definesContainers(input: RecognizedInput): boolean {
  return input.kind === "compose" || startsContainers(input);
}

/** Reads a host's directory as a copy of its file system if possible, and assembles hosts from the remaining files. */
function readHostFolders(
  daemonInputs: readonly RecognizedInput[],
  { root, hasNamedFolders }: HostSources,
  reader: HostReader,
): readonly InferredHost[] {
  const folders = [...groupBy(daemonInputs, (input) => findHostFolder(input, root))];
  // Servers that share a `zoo.cfg` can each have a subdirectory with only an ID: `zoo.cfg`, `z1/myid`, `z2/myid`.
  const idFolders = folders.filter(([, inputs]) => inputs.every(isIdFile));
  const idFoldersByParent = groupBy(idFolders, ([folder]) => folderOf(folder));

  return folders.flatMap(([folder, inputs]) => {
    if (inputs.every(isIdFile)) return [];
    const idFiles = (idFoldersByParent.get(folder) ?? []).map(([, [idFile]]) => idFile);
    const tree = hasNamedFolders ? readHostTree(folder, inputs, reader) : undefined;
    if (tree === undefined) return assembleHosts(folder, inputs, idFiles, reader);
    return mergeHosts(tree.host, assembleHosts(folder, tree.remainingInputs, idFiles, reader));
  });
}

function isIdFile({ kind }: RecognizedInput): boolean {
  return kind === "myid";
}

/**
 * Merges the first assembled host into the tree's host, if they have the same directory and different daemons. Only the first can
 * stand for the whole directory: the others are single files, such as zoo1.cfg and zoo2.cfg.
 */
function mergeHosts(treeHost: InferredHost, assembled: readonly InferredHost[]): readonly InferredHost[] {
  const [first, ...others] = assembled;
  if (first === undefined) return [treeHost];
  const daemons = [...treeHost.node.daemons, ...first.node.daemons];
  const hasDuplicateDaemon = new Set(daemons.map(({ target }) => target)).size < daemons.length;
  if (first.path !== treeHost.path || hasDuplicateDaemon) return [treeHost, ...assembled];
  // The tree's list of unread files is dropped, because it can include those that the assembled host has read.
  const node = { ...treeHost.node, daemons, unread: first.node.unread };
  return [{ ...treeHost, node, paths: [...treeHost.paths, ...first.paths] }, ...others];
}

/** Marks a host whose daemon was inferred from file names. A container's daemon follows from its service instead. */
function markAssumedRole(host: InferredHost, { inputs }: HostReader): InferredHost {
  // With one file for each option, as in /etc/mesos-master, the recognized input is the directory.
  const assumedRoles = host.paths.flatMap((path) => inputs.get(folderOf(path))?.assumedRole ?? []);
  return assumedRoles.length === 0 || host.containerName !== undefined
    ? host
    : { ...host, assumedRole: assumedRoles[0] };
}
