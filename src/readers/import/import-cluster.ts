// Generates a cluster file from the files of a running cluster, and verifies that the two are equivalent.
//
// Suppose that the hosts zk1, zk2 and zk3 each have a `myid`, and a zoo.cfg with `dataDir=/var/lib/zk` and three `server.N`
// lines:
//
//     nodes/imported-node.ts   reads the daemons of each host          zk1 runs ZooKeeper with the ID 1
//     roles/infer-roles.ts     groups the daemons into roles           the ensemble `main` on all three
//     header.ts                chooses the OS and the versions         if the files show none: "TODO: Which operating system …?"
//     complete-source.ts       adds settings until the daemons match   `ensemble main on zk* { dataDir = "/var/lib/zk" … }`
//     allow-errors.ts          adds `allow` comments for the errors    none here
//     report/unsafe-values.ts  marks the unsafe values that it kept    "TODO: any host can connect, …" above `firewall = none`
//     imported-record.ts       builds the deployed state               each server's present configuration
//     report/                  compares it with the new cluster file   what a rollout would change
//
// loose-files/ prepares files that aren't copies of whole hosts, such as a loose zoo.cfg or a Compose file.
import { analyze, type Analysis, type AnalysisInput } from "../../compiler/analysis.ts";
import { parseFiles } from "../../compiler/link/includes.ts";
import { link } from "../../compiler/link/link.ts";
import type { Cluster, SshSection } from "../../compiler/model/cluster.ts";
import { compare } from "../records/compare.ts";
import { recordOf } from "../../compiler/record/record-of.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import { noSettings, type Settings } from "../../compiler/settings/settings.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import type { PemReader } from "../../support/pem.ts";
import { allowErrors, tryToFormat, type AllowedSource } from "./allow-errors.ts";
import { compareServices, type ServiceComparison } from "./report/compare-services.ts";
import { completeSource, type CompleteSource } from "./complete-source.ts";
import { withoutColocated } from "./roles/colocated-servers.ts";
import { withSeparateHosts, type ArrangedNodes } from "./loose-files/shared-hosts.ts";
import { possibleHeaders, type Header } from "./header.ts";
import { readNode, type ImportedNode, type NodeSource } from "./nodes/imported-node.ts";
import { inferRoles, type ImportedCluster } from "./roles/infer-roles.ts";
import { replacedNames, withoutTrailingDots, withRunningNames, type NamedCluster } from "./nodes/running-names.ts";
import { separateClusters } from "./roles/separate-clusters.ts";
import { allSkipped, type Skipped } from "./report/skipped.ts";
import { importedRecord, withoutIgnoredOptions } from "./imported-record.ts";
import { createExtractedFiles, type ExtractedFiles } from "./settings/extracted-files.ts";
import { missingAddressCodes, missingClients } from "./report/firewalls.ts";
import { printQuestion } from "./report/question.ts";
import { findUnsafeValues, markUnsafeValues } from "./report/unsafe-values.ts";
import { withoutStopped } from "./roles/stopped-services.ts";
import { compareNames } from "../../compiler/link/names/collapse-ranges.ts";
import { hostsUsedBy, isLocalOn } from "./nodes/host-names.ts";
import type { NewFile } from "../hosts/stores/create-files.ts";

export interface ImportOptions {
  readonly name: string;
  readonly targets: Targets;
  /** Without it, certificates aren't checked. */
  readonly pem?: PemReader | undefined;
  /** How the hosts were reached. */
  readonly ssh?: SshSection | undefined;
}

export interface ImportResult extends Pick<Analysis, "diagnostics" | "allowed"> {
  readonly cluster: ImportedCluster;
  /** The cluster file. */
  readonly text: string;
  /** The secrets and other files that the cluster file references. */
  readonly files: readonly NewFile[];
  /** Questions for the user. The cluster file has them as `TODO` comments. */
  readonly questions: readonly string[];
  /** The number of unsafe values that the cluster file keeps. Each has a `TODO` comment. */
  readonly unsafeValues: number;
  /** Says which nodes have settings that no running process confirms. */
  readonly unconfirmed: string | undefined;
  /** The names of invalid settings, whose new values depend on the user's answers. */
  readonly invalidSettingNames: ReadonlySet<string>;
  /** Names of servers, such as `localhost` or a container's name, that the cluster file replaces with the nodes' addresses. */
  readonly replacedNames: readonly string[];
  /** The names or addresses of ZooKeeper servers and masters that the configuration mentions, but that weren't provided. */
  readonly otherMembers: readonly string[];
  /** Configuration that was read but not imported. */
  readonly skipped: readonly Skipped[];
  /**
   * The deployed state. Undefined if the cluster file can't be linked, or if its servers get new hosts because they share a host
   * or come from a template.
   */
  readonly deployed: ClusterRecord | undefined;
  /** Undefined if the cluster has errors that cannot be allowed, so that nothing can be compiled. */
  readonly comparison: readonly ServiceComparison[] | undefined;
}

/** Imports a cluster from the files of each of its hosts. */
export async function importCluster(
  sources: AsyncIterable<NodeSource> | Iterable<NodeSource>,
  options: ImportOptions,
): Promise<ImportResult> {
  const nodes: ImportedNode[] = [];
  for await (const source of sources) nodes.push(readNode(source, options.targets));
  return importHosts(nodes, options);
}

/**
 * Imports hosts that were already read. A cluster file allows one ZooKeeper server on each host. So an ensemble is left out if
 * one host's files have several of its servers. If they are in separate directories, but all list `localhost`, each gets a new
 * host.
 */
export function importHosts(nodes: readonly ImportedNode[], options: ImportOptions): ImportResult {
  return importNodes(withSeparateHosts(withoutColocated(nodes)), options);
}

/** Imports nodes that already have at most one server of each ensemble. `hasNewHosts` is set if some were made up for that. */
export function importNodes(
  { nodes, questions: earlier, hasNewHosts }: ArrangedNodes,
  { name, targets, pem, ssh }: ImportOptions,
): ImportResult {
  const running = withoutStopped(nodes);
  const cluster = withoutTrailingDots(withRunningNames(oneCluster(running.nodes)));
  const declared = withoutIdleNodes(cluster);
  const write = (header: Header): Candidate => {
    const files = createExtractedFiles();
    const clusterFile = (text: string): AnalysisInput => clusterFileOf(text, targets, files, pem);
    const complete = completeSource(declared, { ...header, ssh }, files, (text) => linkClusterFile(clusterFile(text)));
    const allowed = allowErrors(complete.text, (each) =>
      analyze({ ...clusterFile(each), settings: withoutAddresses, mayBeDeployed: true }),
    );
    return { header, files, complete, ...allowed };
  };
  // Among the assumptions, the checks decide which one fits: Debian 12's Java rejects `-XX:+UseParNewGC`, for example.
  const [likeliest, ...others] = possibleHeaders(cluster, name, targets, [...earlier, ...running.questions]);
  let best = write(likeliest);
  for (const other of others) {
    if (countProblems(best).every((count) => count === 0)) break;
    const candidate = write(other);
    if (hasFewerProblems(candidate, best)) best = candidate;
  }
  const { header, files, complete, analysis, questions, invalidNames } = best;
  // The analysis has the source without its invalid settings, and so different positions.
  const input = clusterFileOf(best.text, targets, files, pem);
  const linked = linkClusterFile(input);
  const unsafe = linked === undefined ? [] : findUnsafeValues(linked);
  const text = tryToFormat(markUnsafeValues(unsafe, input.main.source));

  const { deployed, comparison } = compareWithHosts(cluster, analysis, targets);
  return {
    cluster,
    text: header.firewall === "nftables" ? text + missingClients : text,
    files: files.all(),
    questions: [...complete.questions, ...questions].map(printQuestion),
    unsafeValues: unsafe.length,
    unconfirmed: header.unconfirmed,
    invalidSettingNames: invalidNames,
    replacedNames: replacedNames(cluster),
    otherMembers: otherMembersOf(cluster),
    skipped: allSkipped(cluster, complete.skipped, comparison ?? []),
    diagnostics: analysis.diagnostics,
    allowed: analysis.allowed,
    deployed: hasNewHosts ? undefined : deployed,
    comparison,
  };
}

/** The user adds the firewall's addresses later. Until then, the services can still be compared. */
const withoutAddresses: Settings = {
  ...noSettings,
  severities: new Map(missingAddressCodes.map((code) => [code, "off"])),
};

/** A host whose daemons were all left out is reported, but not declared, because `check` warns about a node without a role. */
function withoutIdleNodes(cluster: NamedCluster): NamedCluster {
  const used = new Set(
    cluster.roles.flatMap(({ members, servers }) => [...servers.keys(), ...members.map(({ node }) => node.name)]),
  );
  return { ...cluster, nodes: cluster.nodes.filter(({ name }) => used.has(name)) };
}

/** The cluster file for one choice of the operating system and Java. */
interface Candidate extends AllowedSource {
  readonly header: Header;
  readonly files: ExtractedFiles;
  readonly complete: CompleteSource;
}

/** From the most serious kind to the least. Errors come first, because an error can mask other diagnostics. */
function countProblems({ analysis: { diagnostics, allowed }, invalidNames }: Candidate): readonly number[] {
  const count = (severity: string): number => diagnostics.filter(({ code }) => code.severity === severity).length;
  return [count("error"), invalidNames.size, allowed.length, count("warning")];
}

function hasFewerProblems(candidate: Candidate, other: Candidate): boolean {
  const others = countProblems(other);
  const differences = countProblems(candidate).map((count, index) => count - (others[index] ?? 0));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

/** Infers the roles. Of several independent Mesos clusters, it keeps the one with the most masters. */
export function oneCluster(nodes: readonly ImportedNode[]): ImportedCluster {
  const all = inferRoles(nodes);
  const separated = separateClusters(all, nodes);
  return separated === undefined ? all : { ...inferRoles(separated.nodes), otherClusters: separated.others };
}

function compareWithHosts(
  cluster: ImportedCluster,
  analysis: Analysis,
  targets: Targets,
): Pick<ImportResult, "deployed" | "comparison"> {
  if (analysis.cluster === undefined) return { deployed: undefined, comparison: undefined };
  const declared = recordOf(analysis.cluster);
  const deployed = importedRecord(withoutIgnoredOptions(cluster), declared);
  if (analysis.checked === undefined) return { deployed, comparison: undefined };
  return { deployed, comparison: compareServices(cluster, declared, compare(deployed, declared, targets).services) };
}

/** Wraps the generated source as a cluster file. The files that it references aren't on disk yet. */
export function clusterFileOf(
  text: string,
  targets: Targets,
  files: ExtractedFiles,
  pem: PemReader | undefined,
): AnalysisInput {
  return {
    main: { identity: "cluster.mesos", source: { uri: "cluster.mesos", name: "cluster.mesos", text } },
    find: () => [],
    host: {
      secret: (_kind, path) => files.read(path),
      file: files.read,
      definitions: new Map(),
      pem,
    },
    targets,
    targetDiagnostics: [],
  };
}

/** Links the cluster file even if it has errors. */
export function linkClusterFile({ main, find, targets, host }: AnalysisInput): Cluster | undefined {
  return link({ files: parseFiles(main, find).files, mainSource: main.source }, targets, host).cluster;
}

/**
 * Finds the members of a cluster that its configuration mentions, but whose files weren't provided.
 * Returns one name or address for each host, as the configuration has it.
 */
function otherMembersOf({ nodes, absent, hostName }: ImportedCluster): readonly string[] {
  const given = new Set(nodes.map(({ name }) => name).filter((name) => !absent.has(name)));
  const byNode = new Map<string, string>();
  for (const { name, address = name } of nodes) if (absent.has(name)) byNode.set(name, address);
  for (const node of nodes) {
    for (const host of node.daemons.flatMap(hostsUsedBy)) {
      const name = hostName(host);
      if (!isLocalOn(node, host) && !given.has(name) && !byNode.has(name)) byNode.set(name, host);
    }
  }
  return [...byNode.values()].sort(compareNames);
}
