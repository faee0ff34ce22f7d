// Finds the clusters in a user's files. A repository can have several.
//
// "Plain" files are those that a user keeps, rather than copies of whole hosts. Suppose that /repo has zk1/, zk2/ and zk3/, each
// with a `myid` and a zoo.cfg that lists all three:
//
//     search.ts, recognize.ts   find the inputs, by their content          /repo/zk1/zoo.cfg is a ZooKeeper configuration
//     mounts.ts                 presents them as the files of a host       its mount path is /etc/zookeeper/conf/zoo.cfg
//     plain-hosts.ts            reads each host with the importer          zk1 runs ZooKeeper with the ID 1
//     ensembles.ts              groups the servers                         one ensemble of zk1, zk2 and zk3
//     mesos-groups.ts           groups masters, agents and frameworks      none
//     this file                 joins those groups into clusters           one cluster, without guesses
//
// `check` lints each cluster, and import-plain.ts imports the largest. A container counts as a host too. An alternative is one
// way to start a Compose project, with a profile or a further file, and forms clusters of its own.
//
// Files often don't prove that hosts belong together. So the hosts are grouped twice: with all "likely" evidence, and then with
// only the "certain" evidence. The difference is a guess, and `check` turns an error that depends on a guess into a warning.
import type { Targets } from "../../../compiler/targets/target.ts";
import { groupBy, without } from "../../../support/group-by.ts";
import { findPlainEnsembles, withoutGuessedMembers, type PlainEnsemble } from "./ensembles.ts";
import { countMasters, ensembleUsedBy, hasAllMasters, mesosGroups, type Evidence } from "./mesos-groups.ts";
import { createPartition } from "./partition.ts";
import { readPlainHosts } from "./plain-hosts.ts";
import type { HostReader, PlainHost } from "./read-host.ts";
import { mayBeCompose, recognizeFile, recognizeOwnFile, startsContainers, type RecognizedInput } from "./recognize.ts";
import { findCommonFolder, folderOf } from "./paths.ts";
import { searchDirectories, type SearchResult } from "./search.ts";
import type { PlainFiles } from "./plain-files.ts";
import type { SkippedInput } from "./skipped-input.ts";
import { findStockFiles } from "./stock-files.ts";

/** What the user named, as absolute paths. `stated` has the daemons' versions, if the user has given any. */
export interface PlainOperands extends Pick<HostReader, "stated"> {
  readonly files: readonly string[];
  readonly folders: readonly string[];
}

export interface PlainCluster {
  readonly hosts: readonly PlainHost[];
  readonly ensembles: readonly PlainEnsemble[];
  /** If this is false, the masters in `hosts` are only some of the cluster's masters, and must not be counted. */
  readonly hasAllMasters: boolean;
  /** The clusters that remain if every guess about the grouping is wrong. Undefined if there is no guess. */
  readonly withoutGuesses?: readonly PlainCluster[];
}

export interface PlainClusters extends SearchResult {
  /** The largest comes first. */
  readonly clusters: readonly PlainCluster[];
  /** The untouched samples. They are read only if the user named them, or if there is no other configuration. */
  readonly stockFiles: ReadonlySet<string>;
}

/** Reads the named files, and searches the named directories. `import` leaves out the containers of manifests and scripts. */
export function findPlainClusters(
  operands: PlainOperands,
  files: PlainFiles,
  targets: Targets,
  purpose: "check" | "import" = "check",
): PlainClusters {
  const { inputs: below, ...search } = searchDirectories(operands.folders, files, targets);
  const named = operands.files.flatMap((path) => recognizeFile(path, files.peek(path) ?? "", targets) ?? []);
  const found = [...new Map([...named, ...below].map((input) => [input.path, input])).values()];
  // `import` keeps a manifest or a script only if its text is also recognized as a daemon's own file.
  const toImportable = (input: RecognizedInput): readonly RecognizedInput[] | RecognizedInput =>
    startsContainers(input) ? (recognizeOwnFile(input.path, files.peek(input.path) ?? "", targets) ?? []) : input;
  const all = purpose === "check" ? found : found.flatMap(toImportable);
  const root = findCommonFolder([...operands.folders, ...operands.files.map(folderOf)]);
  const composeFiles = [
    ...operands.files.filter((path) => mayBeCompose(files.peek(path) ?? "")),
    ...search.composeFiles,
  ];
  const read = (inputs: readonly RecognizedInput[]): readonly PlainHost[] =>
    readPlainHosts(
      {
        inputs,
        root,
        hasNamedFolders: operands.folders.length > 0,
        composeFiles,
        hasAlternatives: purpose === "check",
        stated: operands.stated,
      },
      files,
      targets,
    );

  // Unedited samples, such as zoo_sample.cfg, are skipped unless the user named them or there is no other configuration.
  const untouched = findStockFiles(all, search.serviceFiles, files);
  const samples = all.filter(({ path }) => untouched.has(path) && !operands.files.includes(path));
  const configured = read(without(all, samples));
  const needsSamples = configured.length === 0 && samples.length > 0;
  const unused = needsSamples ? [] : samples;
  const hosts = needsSamples ? read(all) : configured;
  // A sample that a unit or a container really starts is in use, so it doesn't count among the `stockFiles`.
  const started = hosts.flatMap(({ node, paths }) =>
    node.daemons.some(({ definedIn }) => definedIn !== undefined) ? paths : [],
  );

  // A few files that the user named one by one probably belong together, even across directories.
  const areRelated = operands.folders.length === 0 && hosts.length <= maxRelated;
  const clusters = [...groupBy(hosts, (host) => host.alternative ?? "").values()]
    .flatMap((own) => clustersOf(own, findPlainEnsembles(own, areRelated), "likely"))
    .map(recordGuesses);
  return {
    ...search,
    clusters: clusters.toSorted((left, right) => right.hosts.length - left.hosts.length),
    inputs: without(found, unused),
    skipped: [...search.skipped, ...unused.map(({ path }): SkippedInput => ({ path, reason: "sample" }))],
    stockFiles: new Set(without([...untouched], started)),
  };
}

/** More files than this are the result of a glob or a hook, rather than the servers of one ensemble. */
const maxRelated = 9;

/** Hosts belong to one cluster if an ensemble or a Mesos cluster connects them, directly or through others. */
function clustersOf(
  hosts: readonly PlainHost[],
  ensembles: readonly PlainEnsemble[],
  evidence: Evidence,
): readonly PlainCluster[] {
  const partition = createPartition(hosts);
  for (const { servers } of ensembles) partition.link(servers.map(({ host }) => host));
  for (const group of mesosGroups(hosts, evidence)) {
    const used = ensembleUsedBy(group, ensembles, evidence);
    partition.link(used === undefined ? group : [...group, used.servers[0].host]);
  }
  const byGroup = groupBy(ensembles, ({ servers: [{ host }] }) => partition.findGroup(host));
  return partition.listGroups().map((own) => {
    const used = byGroup.get(partition.findGroup(own[0])) ?? [];
    return { hosts: own, ensembles: used, hasAllMasters: hasAllMasters(own, used, evidence) };
  });
}

/** Groups the hosts again with only certain evidence, and adds the result as `withoutGuesses` if it differs. */
function recordGuesses(cluster: PlainCluster): PlainCluster {
  const ensembles = cluster.ensembles.flatMap(withoutGuessedMembers);
  const parts = clustersOf(cluster.hosts, ensembles, "certain").map((part) => ({
    ...part,
    // A part with only some of the cluster's masters may lack the others, however complete it looks by itself.
    hasAllMasters:
      part.hasAllMasters && cluster.hasAllMasters && countMasters(part.hosts) === countMasters(cluster.hosts),
  }));
  const isWhole = parts.length === 1 && ensembles.length === cluster.ensembles.length;
  return isWhole && parts[0]?.hasAllMasters === cluster.hasAllMasters ? cluster : { ...cluster, withoutGuesses: parts };
}
