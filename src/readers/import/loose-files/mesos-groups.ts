// Decides which masters, agents and frameworks in a user's files form a Mesos cluster, and which of those decisions are
// assumptions.
//
// If m1/ and m2/ have a master's files, a1/ has an agent's, and all have the URL `zk://zk1:2181/mesos`, they form one group.
import { groupBy, without, type Group } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { hostsUsedBy, isReachable, locationIn, shortName, zkServersIn } from "../nodes/host-names.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import { namePatternOf, parentOf, type InferredEnsemble } from "./ensembles.ts";
import { createPartition } from "./partition.ts";
import type { InferredHost } from "./read-host.ts";
import { withoutTemplateSuffix } from "../../hosts/syntax/placeholders.ts";
import { findCommonFolder } from "./paths.ts";

/** With `likely`, a decision may rest on an assumption. */
export type MinConfidence = "certain" | "likely";

/** Masters in one directory or Compose file can form a cluster. Every other daemon joins the masters that fit it best. */
export function mesosGroups(
  hosts: readonly InferredHost[],
  minConfidence: MinConfidence,
): readonly (readonly InferredHost[])[] {
  const mesos = hosts.filter(({ node }) => node.daemons.some(({ target }) => target.role !== "ensemble"));
  const masters = mesos.filter((host) => masterOn(host) !== undefined);
  const groups = [...groupBy(masters, fileOrParentOf).values()].flatMap((neighbors) =>
    groupMasters(neighbors, minConfidence),
  );
  const partition = createPartition(mesos);
  for (const group of groups) partition.link(group);
  const withoutMasters: InferredHost[] = [];
  for (const host of without(mesos, masters)) {
    const [master] = findMasters(host, groups, minConfidence) ?? [];
    if (master === undefined) withoutMasters.push(host);
    else partition.link([master, host]);
  }
  // Agents whose masters aren't in the files are still compared with each other.
  for (const neighbors of groupBy(withoutMasters, fileOrParentOf).values()) {
    if (minConfidence === "likely" || neighbors[0].containerName !== undefined) partition.link(neighbors);
    else for (const same of groupByKeys(neighbors, listNamePatternKeys)) partition.link(same);
  }
  return partition.listGroups();
}

function fileOrParentOf(host: InferredHost): string {
  return host.containerName === undefined ? parentOf(host) : host.path;
}

function masterOn({ node }: InferredHost): ImportedDaemon | undefined {
  return node.daemons.find(({ target }) => target.role === "masters");
}

/**
 * Masters certainly belong together if they have a ZooKeeper server in common, and either its path or a name pattern, as m1 and
 * m2 do.
 */
function groupMasters(masters: Group<InferredHost>, minConfidence: MinConfidence): readonly Group<InferredHost>[] {
  const withoutUrl = masters.filter((host) => serversUsedBy(host).length === 0);
  // A master without a URL has no server in common with any other, so it is linked by its name pattern alone.
  const patternsWithoutUrl = new Set(withoutUrl.map(namePatternOf));
  const certain = groupByKeys(masters, (host) => {
    // A template can be for any hosts, so it is at best likely to belong to the other masters.
    if (minConfidence === "certain" && standsForManyHosts(host)) return [];
    const patterns = patternsWithoutUrl.has(namePatternOf(host)) ? [namePatternOf(host)] : [];
    return [...patterns, ...listLocations(host), ...listNamePatternKeys(host)];
  });
  if (minConfidence === "certain") return certain;

  // A master whose URL is all wrong still has its peers' quorum, or a name like theirs.
  const partition = createPartition(masters);
  for (const group of certain) partition.link(group);
  const [largest = masters] = certain.toSorted((left, right) => right.length - left.length);
  const quorumOf = (host: InferredHost): string | undefined => masterOn(host)?.options.get("quorum")?.text;
  for (const [host] of certain.filter(({ length }) => length === 1)) {
    const lacksUrl = withoutUrl.includes(host) || withoutUrl.includes(largest[0]);
    // Two single masters with different URLs can be two clusters, even if their quorum is the same.
    const hasSameQuorum = quorumOf(host) === quorumOf(largest[0]) && (largest.length > 1 || lacksUrl);
    if (hasSameQuorum || host.containerName !== undefined || namePatternOf(host) === namePatternOf(largest[0]))
      partition.link([largest[0], host]);
  }
  return partition.listGroups();
}

function groupByKeys(
  hosts: readonly InferredHost[],
  listKeys: (host: InferredHost) => readonly string[],
): readonly Group<InferredHost>[] {
  const partition = createPartition(hosts);
  const entries = hosts.flatMap((host) => listKeys(host).map((key) => ({ key, host })));
  for (const same of groupBy(entries, ({ key }) => key).values()) partition.link(same.map(({ host }) => host));
  return partition.listGroups();
}

/** Each ZooKeeper server with the path at which the host's daemons find the masters. */
function listLocations(host: InferredHost): readonly string[] {
  const urls = host.node.daemons.map(({ options }) => options.get("master")?.text ?? options.get("zk")?.text);
  const path = urls.map((url) => locationIn(url)?.path).find((each) => each !== undefined) ?? "";
  return serversUsedBy(host).map((server) => `${server} ${path}`);
}

function listNamePatternKeys(host: InferredHost): readonly string[] {
  return serversUsedBy(host).map((server) => `${server} ${namePatternOf(host)}`);
}

/** A Compose file's services use only its own masters. Other daemons prefer masters with their URL, and then close ones. */
function findMasters(
  host: InferredHost,
  groups: readonly Group<InferredHost>[],
  minConfidence: MinConfidence,
): Group<InferredHost> | undefined {
  const neighbors = groups.filter(([master]) => fileOrParentOf(master) === fileOrParentOf(host));
  const onHosts = groups.filter(([master]) => master.containerName === undefined);
  const candidates = host.containerName !== undefined || neighbors.length > 0 ? neighbors : onHosts;
  for (const listKeys of [listLocations, serversUsedBy]) {
    const hostKeys = listKeys(host);
    const fitting = candidates.filter((group) =>
      group.some((each) => listKeys(each).some((key) => hostKeys.includes(key))),
    );
    if (fitting.length > 0) return closestTo(host, fitting, ([master]) => master, minConfidence);
  }
  // No masters have the daemon's URL. Choosing some is then an assumption, unless it has no URL or is in their Compose file.
  const hasUrl = host.node.daemons.some((daemon) => hostsUsedBy(daemon).length > 0);
  if (minConfidence === "certain" && hasUrl && host.containerName === undefined) return undefined;
  // Masters in other directories are only chosen if there is just one such group.
  const likely = candidates === neighbors || onHosts.length === 1 ? candidates : [];
  return closestTo(host, likely, ([master]) => master, minConfidence);
}

/** The closest ensemble that has a server in the group's URLs. A Compose file's services use only its own. */
export function ensembleUsedBy(
  group: readonly InferredHost[],
  ensembles: readonly InferredEnsemble[],
  minConfidence: MinConfidence,
): InferredEnsemble | undefined {
  const [first] = group;
  if (first === undefined) return undefined;
  const used = new Set(group.flatMap(serversUsedBy));
  const isUsed = ({ servers: [{ host }], majorityLines }: InferredEnsemble): boolean =>
    [host.node.name, ...majorityLines.map((line) => line.host)].some((name) => used.has(shortName(name)));
  const usable = ensembles.filter(({ servers: [{ host }] }) =>
    first.containerName === undefined && host.containerName === undefined ? true : host.path === first.path,
  );
  const named = usable.filter(isUsed);
  const candidates = named.length === 0 && first.containerName !== undefined ? usable : named;
  return closestTo(first, candidates, ({ servers: [{ host }] }) => host, minConfidence);
}

/**
 * Whether the files have all masters, so that their number can be compared with the quorum. No file lists the masters. They are
 * all there if the files also have every ZooKeeper server, and probably if there are at least as many masters as servers in their
 * URL.
 */
export function hasAllMasters(
  hosts: readonly InferredHost[],
  ensembles: readonly InferredEnsemble[],
  minConfidence: MinConfidence,
): boolean {
  const masters = hosts.filter((host) => masterOn(host) !== undefined);
  const first = masters[0] && masterOn(masters[0]);
  if (first === undefined || masters.some(standsForManyHosts)) return false;
  // A directory whose options fit several daemons may be a further master. Another Compose profile can have more of them too.
  if (hosts.some(({ assumedRole }) => assumedRole === "ambiguous")) return false;
  if (masters[0]?.composeVariant?.lacksMasters === true) return false;
  const servers = zkServersIn(first).length;
  const hasEnsemble =
    servers > 0 &&
    ensembles.some(
      ({ servers: serversWithFiles, majorityLines }) =>
        serversWithFiles.length >= Math.max(servers, majorityLines.length),
    );
  if (masters.some(({ isCountUnknown }) => isCountUnknown === true)) return false;
  // The same script can start one master on each host.
  if (masters.length === 1 && masters[0]?.fileKind === "script") return false;
  const areContainers = masters.some(({ containerName }) => containerName !== undefined);
  // The files of a single master can stand for all of them, whereas a Compose file lists each container.
  if (masters.length === 1) return areContainers && hasEnsemble;
  return hasEnsemble || (masters.length >= servers && (areContainers || minConfidence === "likely"));
}

export function countMasters(hosts: readonly InferredHost[]): number {
  return hosts.filter((host) => masterOn(host) !== undefined).length;
}

/** A template, or a role of Ansible, Chef or Puppet, is applied to any number of hosts. */
function standsForManyHosts({ path, paths, containerName }: InferredHost): boolean {
  if (containerName !== undefined) return false;
  const isTemplate = (file: string): boolean =>
    withoutTemplateSuffix(file) !== file || file.startsWith(`${path}/templates/`);
  return /\/(?:roles|cookbooks|modules)\/[^/]+$/.test(path) || paths.some(isTemplate);
}

/** The servers and masters that the host's daemons connect to. `localhost` is a different one on each host. */
const serversUsedBy = memoize(({ node }: InferredHost): readonly string[] => {
  const hosts = node.daemons.flatMap(hostsUsedBy).filter(isReachable);
  return hosts.map((host) => shortName(host.toLowerCase()));
});

/** The item whose host has the longest path in common with this one. In a tie, any choice is an assumption. */
function closestTo<Item>(
  host: InferredHost,
  items: readonly Item[],
  hostOf: (item: Item) => InferredHost,
  minConfidence: MinConfidence,
): Item | undefined {
  const depthOf = (item: Item): number => findCommonFolder([host.path, hostOf(item).path]).length;
  const [best, next] = items.toSorted((left, right) => depthOf(right) - depthOf(left));
  const isTie = best !== undefined && next !== undefined && depthOf(best) === depthOf(next);
  return isTie && minConfidence === "certain" ? undefined : best;
}
