// Finds the clusters in a user's files. A repository can have several.
//
// Suppose that /repo has zk1/, zk2/ and zk3/, each with a `myid` and a zoo.cfg that lists all three:
//
//     search.ts, recognize.ts   find the inputs, by their content          /repo/zk1/zoo.cfg is a ZooKeeper configuration
//     virtual-store.ts          presents them as the files of a host       its virtual path is /etc/zookeeper/conf/zoo.cfg
//     infer-hosts.ts            reads each host with the importer          zk1 runs ZooKeeper with the ID 1
//     ensembles.ts              groups the servers                         one ensemble of zk1, zk2 and zk3
//     mesos-groups.ts           groups masters, agents and frameworks      none
//     this file                 joins those groups into clusters           one cluster, without assumptions
//
// `check` lints each cluster, and import-loose-files.ts imports the largest. A container counts as a host too. Each profile or
// overlay of a Compose project forms clusters of its own.
//
// Files often don't prove that hosts belong together. So the hosts are grouped twice: with all "likely" evidence, and then with
// only the "certain" evidence. The difference is an assumption, and `check` turns an error that depends on an assumption into a
// warning.
import type { Targets } from "../../../compiler/targets/target.ts";
import { groupBy, without } from "../../../support/group-by.ts";
import { inferEnsembles, splitIntoConfirmedEnsembles, type InferredEnsemble } from "./ensembles.ts";
import { countMasters, ensembleUsedBy, hasAllMasters, mesosGroups, type MinConfidence } from "./mesos-groups.ts";
import { createPartition } from "./partition.ts";
import { inferHosts } from "./infer-hosts.ts";
import type { HostReader, InferredHost } from "./read-host.ts";
import { mayBeCompose, recognizeFile, recognizeOwnFile, startsContainers, type RecognizedInput } from "./recognize.ts";
import { findCommonFolder, folderOf } from "./paths.ts";
import { searchDirectories, type SearchResult } from "./search.ts";
import type { UserFiles } from "./user-files.ts";
import type { SkippedInput } from "./skipped-input.ts";
import { findUneditedSamples } from "./unedited-samples.ts";

/** What the user named, as absolute paths. `stated` has the daemons' versions, if the user has given any. */
export interface InputPaths extends Pick<HostReader, "stated"> {
  readonly files: readonly string[];
  readonly folders: readonly string[];
}

export interface InferredCluster {
  readonly hosts: readonly InferredHost[];
  readonly ensembles: readonly InferredEnsemble[];
  /** If this is false, the masters in `hosts` are only some of the cluster's masters, and must not be counted. */
  readonly hasAllMasters: boolean;
  /** The clusters that remain if every assumption about the grouping is wrong. Undefined if there is no assumption. */
  readonly confirmedClusters?: readonly InferredCluster[];
}

export interface InferredClusters extends SearchResult {
  /** The largest comes first. */
  readonly clusters: readonly InferredCluster[];
  /** The untouched samples. They are read only if the user named them, or if there is no other configuration. */
  readonly uneditedSamples: ReadonlySet<string>;
}

/** Reads the named files, and searches the named directories. `import` leaves out the containers of manifests and scripts. */
export function inferClusters(
  operands: InputPaths,
  files: UserFiles,
  targets: Targets,
  purpose: "check" | "import" = "check",
): InferredClusters {
  const { inputs: below, ...search } = searchDirectories(operands.folders, files, targets);
  const named = operands.files.flatMap((path) => recognizeFile(path, files.tryRead(path) ?? "", targets) ?? []);
  const recognizedInputs = [...new Map([...named, ...below].map((input) => [input.path, input])).values()];
  // `import` keeps a manifest or a script only if its text is also recognized as a daemon's own file.
  const toImportable = (input: RecognizedInput): readonly RecognizedInput[] | RecognizedInput =>
    startsContainers(input) ? (recognizeOwnFile(input.path, files.tryRead(input.path) ?? "", targets) ?? []) : input;
  const all = purpose === "check" ? recognizedInputs : recognizedInputs.flatMap(toImportable);
  const root = findCommonFolder([...operands.folders, ...operands.files.map(folderOf)]);
  const composeFiles = [
    ...operands.files.filter((path) => mayBeCompose(files.tryRead(path) ?? "")),
    ...search.composeFiles,
  ];
  const read = (inputs: readonly RecognizedInput[]): readonly InferredHost[] =>
    inferHosts(
      {
        inputs,
        root,
        hasNamedFolders: operands.folders.length > 0,
        composeFiles,
        readsVariants: purpose === "check",
        stated: operands.stated,
      },
      files,
      targets,
    );

  // Unedited samples, such as zoo_sample.cfg, are skipped unless the user named them or there is no other configuration.
  const untouched = findUneditedSamples(all, search.serviceFiles, files);
  const samples = all.filter(({ path }) => untouched.has(path) && !operands.files.includes(path));
  const configured = read(without(all, samples));
  const needsSamples = configured.length === 0 && samples.length > 0;
  const skippedSamples = needsSamples ? [] : samples;
  const hosts = needsSamples ? read(all) : configured;
  // A sample that a unit or a container really starts is in use, so it doesn't count among the `uneditedSamples`.
  const started = hosts.flatMap(({ node, paths }) =>
    node.daemons.some(({ definedIn }) => definedIn !== undefined) ? paths : [],
  );

  // A few files that the user named one by one probably belong together, even across directories.
  const areRelated = operands.folders.length === 0 && hosts.length <= maxRelated;
  const clusters = [...groupBy(hosts, (host) => host.composeVariant ?? "").values()]
    .flatMap((relatedHosts) => clustersOf(relatedHosts, inferEnsembles(relatedHosts, areRelated), "likely"))
    .map(addConfirmedClusters);
  return {
    ...search,
    clusters: clusters.toSorted((left, right) => right.hosts.length - left.hosts.length),
    inputs: without(recognizedInputs, skippedSamples),
    skipped: [...search.skipped, ...skippedSamples.map(({ path }): SkippedInput => ({ path, reason: "sample" }))],
    uneditedSamples: new Set(without([...untouched], started)),
  };
}

/** More files than this are the result of a glob or a hook, rather than the servers of one ensemble. */
const maxRelated = 9;

/** Hosts belong to one cluster if an ensemble or a Mesos cluster connects them, directly or through others. */
function clustersOf(
  hosts: readonly InferredHost[],
  ensembles: readonly InferredEnsemble[],
  minConfidence: MinConfidence,
): readonly InferredCluster[] {
  const partition = createPartition(hosts);
  for (const { servers } of ensembles) partition.link(servers.map(({ host }) => host));
  for (const group of mesosGroups(hosts, minConfidence)) {
    const used = ensembleUsedBy(group, ensembles, minConfidence);
    partition.link(used === undefined ? group : [...group, used.servers[0].host]);
  }
  const byGroup = groupBy(ensembles, ({ servers: [{ host }] }) => partition.findGroup(host));
  return partition.listGroups().map((clusterHosts) => {
    const used = byGroup.get(partition.findGroup(clusterHosts[0])) ?? [];
    return { hosts: clusterHosts, ensembles: used, hasAllMasters: hasAllMasters(clusterHosts, used, minConfidence) };
  });
}

/** Groups the hosts again with only certain evidence, and adds the result as `confirmedClusters` if it differs. */
function addConfirmedClusters(cluster: InferredCluster): InferredCluster {
  const ensembles = cluster.ensembles.flatMap(splitIntoConfirmedEnsembles);
  const parts = clustersOf(cluster.hosts, ensembles, "certain").map((part) => ({
    ...part,
    // A part with only some of the cluster's masters may lack the others, however complete it looks by itself.
    hasAllMasters:
      part.hasAllMasters && cluster.hasAllMasters && countMasters(part.hosts) === countMasters(cluster.hosts),
  }));
  const isWhole = parts.length === 1 && ensembles.length === cluster.ensembles.length;
  return isWhole && parts[0]?.hasAllMasters === cluster.hasAllMasters
    ? cluster
    : { ...cluster, confirmedClusters: parts };
}
