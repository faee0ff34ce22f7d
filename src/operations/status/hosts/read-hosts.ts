// Reads the deployed state of a cluster from the hosts' own files: collector archives, or a backup.
import { createNodeFiles, nameOf, type FileStore, type NodeFiles } from "../../../readers/hosts/files/node-files.ts";
import { unlistedScripts } from "../../../readers/hosts/init/sysv.ts";
import { runningProcesses } from "../../../readers/hosts/processes/processes.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { generateNode } from "../../../compiler/generate/generate.ts";
import { servicesOn } from "../../../compiler/generate/node-drafts.ts";
import { overridesOf } from "../../../readers/hosts/overrides.ts";
import {
  nodeWithoutFiles,
  readNode,
  type ImportedNode,
  type NodeSource,
} from "../../../readers/import/nodes/imported-node.ts";
import { inferRoles } from "../../../readers/import/roles/infer-roles.ts";
import { shortName } from "../../../readers/import/nodes/host-names.ts";
import { importedRecord } from "../../../readers/import/imported-record.ts";
import { addressesIn } from "../../../readers/import/nodes/node-facts.ts";
import { findOverriding, type OverridingFile } from "../../../readers/import/report/overriding-files.ts";
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { CheckedCluster, Node } from "../../../compiler/model/cluster.ts";
import { recordOf } from "../../../compiler/record/record-of.ts";
import type { ClusterRecord, FileDigests } from "../../../compiler/record/record.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { collectedBundles, type CollectedBundles } from "./compare-bundles.ts";
import { collectedDigests, driftedOn, uncomparedServices, type DriftedFile } from "./compare-files.ts";
import type { DefaultVariable } from "../codes.ts";
import { defaultVariablesIn } from "./inherited-variables.ts";
import { collectedBackups, type CollectedBackups } from "./inspect-backups.ts";
import { collectedChains, type CollectedChains } from "../probe/presented-certificates.ts";
import { hasAllProcesses } from "../../../readers/hosts/processes/stopped-daemons.ts";

/** Facts about a host that aren't part of its record. */
export interface CollectedHost {
  /** The target names of the daemons that are known not to be running. */
  readonly stopped: ReadonlySet<string>;
  /** The process ID of each running daemon, by the name of its target. Omits a target with several processes. */
  readonly pids: ReadonlyMap<string, string>;
  /** The services that a rollout has deployed. Empty unless the collector ran as root. */
  readonly deployed: ReadonlySet<string>;
  /** The kind of the unfinished run that has stopped a service, such as `restore`, by service. */
  readonly paused: ReadonlyMap<string, string>;
  /** The services that are down, and have logged that their data is corrupt. */
  readonly corrupt: ReadonlySet<string>;
  /** The record of `mesosc stop`, by service. */
  readonly stops: ReadonlyMap<string, string>;
  /** Why the start guard refuses to start a service, by service. */
  readonly refusals: ReadonlyMap<string, string>;
  /** Files that have changed since a service read them. */
  readonly outdated: readonly { readonly service: string; readonly path: string }[];
  /** Files that take precedence over a service's generated files. */
  readonly winning: readonly (OverridingFile & { readonly service: string })[];
  readonly drifted: readonly DriftedFile[];
  readonly defaultVariables: readonly DefaultVariable[];
  /** See `uncomparedServices`. */
  readonly uncompared: readonly string[];
  /** See `unlistedScripts`. */
  readonly unlisted: readonly string[];
  /** See `collectedDigests`. */
  readonly files: FileDigests;
  readonly bundles: CollectedBundles;
  readonly backups: CollectedBackups;
  readonly chains: CollectedChains;
}

export interface CollectedHosts {
  /** The running configuration, with the node names of the cluster file. Hosts that aren't in it keep their own names. */
  readonly record: ClusterRecord;
  /** The configuration after the next start, which differs if files were edited while a daemon was running. */
  readonly next: ClusterRecord;
  /** Keyed by the same names. */
  readonly hosts: ReadonlyMap<string, CollectedHost>;
  /** Why a node's files couldn't be collected, by node name. */
  readonly failures?: ReadonlyMap<string, string>;
  /** The names of those nodes on which the collector didn't run at all. */
  readonly unreached?: ReadonlySet<string>;
}

export interface HostSource extends NodeSource {
  /** Set if the files are known to come from this node's host. Otherwise, their names and addresses identify the node. */
  readonly node?: Node | undefined;
}

export async function readHosts(
  sources: Iterable<HostSource> | AsyncIterable<HostSource>,
  cluster: CheckedCluster,
  targets: Targets,
): Promise<CollectedHosts | { readonly unclear: readonly string[] }> {
  const found: { readonly now: ImportedNode; readonly next: ImportedNode }[] = [];
  const sourceByNode = new Map<string, string>();
  const hosts = new Map<string, CollectedHost>();
  /** Messages about sources that can't be assigned to exactly one node. */
  const unclear: string[] = [];
  for await (const source of sources) {
    const files = createNodeFiles(source.files);
    const host = readNode(source, targets);
    const possible = source.node === undefined ? matchingNodes(host, files, cluster) : [source.node];
    const [node] = possible;
    const name = node?.name ?? source.name;
    const other = sourceByNode.get(name);
    if (possible.length > 1) {
      const names = formatList(possible.map((each) => each.name));
      unclear.push(`${source.name} matches ${names} by its names and addresses`);
    } else if (other !== undefined) unclear.push(`${other} and ${source.name} are both ${name}`);
    sourceByNode.set(name, source.name);

    const address = addressOf(host, files, node);
    const hasProcesses = runningProcesses(files).length > 0;
    const next = hasProcesses ? readNode({ ...source, files: withoutProcesses(source.files) }, targets) : host;
    found.push({ now: { ...host, name, address }, next: { ...next, name, address } });
    const winning = node === undefined ? [] : winningFilesOn(node, cluster, files);
    const tree = node && generateNode(cluster, node);
    const drifted = node === undefined || tree === undefined ? [] : driftedOn(cluster, node, tree, files);
    const overridden = [...winning, ...drifted].map(({ service }) => service);
    hosts.set(name, {
      stopped: stoppedDaemons(host, files, targets),
      pids: daemonPids(host),
      deployed: deployedServices(files),
      paused: markersIn(files, ".paused"),
      corrupt: new Set(files.read("/mesosc/corrupt")?.split("\n")),
      stops: markersIn(files, ".stopped"),
      refusals: guardRefusals(files),
      outdated: outdatedFiles(host),
      winning,
      drifted,
      defaultVariables: defaultVariablesIn(files),
      uncompared: tree === undefined ? [] : uncomparedServices(tree, files),
      unlisted: unlistedScripts(files),
      files:
        node === undefined || tree === undefined ? new Map() : collectedDigests(cluster, node, tree, files, overridden),
      bundles: collectedBundles(cluster.name, tree, files),
      backups: collectedBackups(name, files),
      chains: collectedChains(files),
    });
  }
  if (unclear.length > 0) return { unclear };
  // The configuration of other hosts refers to these nodes too.
  const unseen = cluster.nodes
    .filter(({ name }) => !hosts.has(name))
    .map(({ name, address }) => nodeWithoutFiles(name, address?.text));
  const desired = recordOf(cluster);
  const recordFor = (nodes: readonly ImportedNode[]): ClusterRecord => {
    const record = importedRecord(inferRoles([...nodes, ...unseen]), desired);
    return { ...record, nodes: record.nodes.filter(({ name }) => hosts.has(name)) };
  };
  return { hosts, record: recordFor(found.map(({ now }) => now)), next: recordFor(found.map(({ next }) => next)) };
}

/** The address of the host's node in the cluster file, unless the host is known to have a different one. */
function addressOf(host: ImportedNode, files: NodeFiles, node: Node | undefined): string | undefined {
  if (node?.address === undefined) return host.address;
  const hostAddresses = addressesIn(files);
  const hasMoved =
    node.address.kind === "ipv4" && hostAddresses.length > 0 && !hostAddresses.includes(node.address.text);
  return hasMoved ? host.address : node.address.text;
}

const records = "/var/lib/mesosc";

/** The contents of the records with this suffix, by service. */
function markersIn(files: NodeFiles, suffix: string): ReadonlyMap<string, string> {
  const names = files.list(records).filter((name) => name.endsWith(suffix));
  return new Map(names.map((name) => [name.slice(0, -suffix.length), files.read(`${records}/${name}`) ?? ""]));
}

function daemonPids({ daemons, colocated }: ImportedNode): CollectedHost["pids"] {
  const byTarget = groupBy([...daemons, ...colocated], ({ target, process }) => process && target.name);
  const pids = new Map<string, string>();
  for (const [target, [{ process }, ...others]] of byTarget) {
    if (process !== undefined && others.length === 0) pids.set(target, nameOf(process));
  }
  return pids;
}

function deployedServices(files: NodeFiles): CollectedHost["deployed"] {
  const lists = files.list("/mesosc/deployed").filter((name) => name.endsWith(".files"));
  return new Set(lists.map((name) => name.slice(0, -".files".length)));
}

function guardRefusals(files: NodeFiles): CollectedHost["refusals"] {
  const lines = (files.read("/mesosc/refusals") ?? "").matchAll(/^mesosc: not starting (\S+): (.*?)\.?$/gm);
  return new Map(Array.from(lines, ([, service = "", reason = ""]) => [service, reason]));
}

function outdatedFiles({ daemons }: ImportedNode): CollectedHost["outdated"] {
  return daemons.flatMap(({ service, importIssues }) => {
    const paths = importIssues.filter(({ cause }) => cause === "outdated").flatMap(({ names }) => names);
    return paths.map((path) => ({ service, path }));
  });
}

function winningFilesOn(node: Node, cluster: CheckedCluster, files: NodeFiles): CollectedHost["winning"] {
  return servicesOn(cluster, node).flatMap((each) =>
    findOverriding(overridesOf(each), files).map((file) => ({ ...file, service: each.service.name })),
  );
}

/** The entries in which the collector describes running processes. */
const ofProcesses: ReadonlySet<string> = new Set([
  "processes",
  "environments",
  "services",
  "containers",
  "daemons",
  "programs",
]);

function withoutProcesses(store: FileStore): FileStore {
  return {
    ...store,
    entries(directory) {
      const entries = store.entries(directory);
      if (directory !== "/mesosc") return entries;
      return new Map([...(entries ?? [])].filter(([name]) => !ofProcesses.has(name)));
    },
  };
}

/** The daemons of which no process runs, as far as the collector could see. */
function stoppedDaemons({ daemons, colocated }: ImportedNode, files: NodeFiles, targets: Targets): ReadonlySet<string> {
  const all = [...daemons, ...colocated];
  const stopped = [...targets.daemons.values()].filter((target) => {
    const instances = all.filter((daemon) => daemon.target === target);
    return instances.every(({ state }) => state === "stopped") && hasAllProcesses(target, all, files);
  });
  return new Set(stopped.map(({ name }) => name));
}

/** The nodes in the cluster file that match a host by its source name, host name and addresses. */
function matchingNodes(host: ImportedNode, files: NodeFiles, cluster: CheckedCluster): readonly Node[] {
  const known = nodesByHost(cluster);
  const nodesAt = (hosts: readonly string[]): readonly Node[] => [
    ...new Set(hosts.flatMap((host) => known.get(host) ?? known.get(shortName(host)) ?? [])),
  ];
  const evidence = [[host.name], [files.read("/etc/hostname")?.trim() ?? ""], addressesIn(files)].map(nodesAt);
  const given = evidence.filter((nodes) => nodes.length > 0);
  const inAll = given[0]?.filter((node) => given.every((nodes) => nodes.includes(node))) ?? [];
  if (inAll.length === 1) return inAll;
  // Settings are often copied from another host, so the configured address is only a last resort.
  return given.length === 0 ? nodesAt([host.address ?? ""]) : [...new Set(given.flat())];
}

const nodesByHost = memoize(({ nodes }: CheckedCluster): ReadonlyMap<string, readonly Node[]> => {
  const byHost = new Map<string, Node[]>();
  for (const node of nodes) {
    const nodeNames = [node.name, node.address?.text ?? node.name];
    for (const host of new Set([...nodeNames, ...nodeNames.map(shortName)]))
      byHost.set(host, [...(byHost.get(host) ?? []), node]);
  }
  return byHost;
});
