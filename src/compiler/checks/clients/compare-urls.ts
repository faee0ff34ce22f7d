// Compares the ZooKeeper URLs of a cluster, for the check `zk-mismatch`. A URL that locates the masters must match the
// masters' own URL. A URL under which a role stores its state must match an ensemble, and the role's other members.
import { groupBy } from "../../../support/group-by.ts";
import type { HostPort } from "../../catalog/value.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { resolveAliases, sameHost, zkUses, type SameHost, type ZkUse } from "../../model/clients/zk-uses.ts";
import type { Cluster, Ensemble, Role, Setting } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { isWritten, keyInSource } from "../../model/spans.ts";

export interface UrlMismatch {
  readonly use: ZkUse;
  /** What the URL was compared with: `ensemble main`, `the masters' URL` or `the URL on the other nodes`. */
  readonly against: string;
  readonly differences: readonly Difference[];
  /** The correct servers and path. A part that is undefined can stay as it is. */
  readonly expected?: { readonly servers?: readonly HostPort[] | undefined; readonly path?: string | undefined };
  /** A replacement for the URL, such as `main/mesos`. Undefined if the setting should be removed. */
  readonly ensembleReference?: string | undefined;
}

export interface Difference {
  /** The server or path that is wrong. Undefined if a server is missing. */
  readonly wrongPart?: string;
  /** `the port of 10.0.0.9:2182 should be 2181` */
  readonly message: string;
  /** Undefined for a server on an unexpected host. */
  readonly label?: string;
}

interface Lookup {
  /** Returns the same string for all names and addresses of one host. */
  readonly identifyHost: SameHost;
  readonly findEnsemble: (servers: readonly HostPort[]) => Ensemble | undefined;
}

export function* findUrlMismatches(cluster: Cluster): Iterable<UrlMismatch> {
  const lookup = createLookup(cluster);
  const resolve = resolveAliases(cluster);
  const listUses = (role: Role): readonly ZkUse[] =>
    zkUses(role).map((use) => ({ ...use, servers: use.servers && resolve(use.servers) }));

  const masters = cluster.masters && findMostCommon(listUses(cluster.masters));
  for (const role of cluster.roles) {
    const uses = listUses(role);
    const peers = findMostCommon(uses.filter(({ purpose }) => purpose === "state"));
    for (const use of uses) {
      if (!isSetByUser(use.setting)) continue;
      const mismatch =
        use.purpose === "masters" ? compareWithMasters(use, masters, lookup) : compareStateUrl(use, peers, lookup);
      if (mismatch !== undefined) yield mismatch;
    }
  }
}

/** If the members of a role disagree, the URL that most of them use counts as the correct one. */
function findMostCommon(uses: readonly ZkUse[]): ZkUse | undefined {
  const withPath = uses.filter(({ path }) => path !== undefined);
  return withPath.sort((left, right) => right.members.length - left.members.length)[0];
}

/** Existing files may rely on the daemon's default, localhost, which works if ZooKeeper runs on the same host. */
function isSetByUser(setting: Setting): boolean {
  return isWritten(setting) && existingFilesAt(setting.keySpan)?.sets(keyInSource(setting)) !== false;
}

const mastersUrl = "the masters' URL";
const peersUrl = "the URL on the other nodes";

function compareWithMasters(use: ZkUse, masters: ZkUse | undefined, lookup: Lookup): UrlMismatch | undefined {
  if (masters?.servers === undefined) return undefined;
  if (use.servers === undefined) return checkDirectAddress(use, masters.role);

  // If this URL lists the masters' ensemble correctly, any mistake is in the masters' own URL, and is reported there.
  const ensemble = lookup.findEnsemble(use.servers);
  const isSameEnsemble = ensemble !== undefined && ensemble === lookup.findEnsemble(masters.servers);
  const hasCorrectServers = isSameEnsemble && compareServers(use.servers, listServers(ensemble), lookup).length === 0;
  const serverDifferences = hasCorrectServers ? [] : compareServers(use.servers, masters.servers, lookup);

  const differences = [...serverDifferences, ...comparePaths(use.path, masters.path)];
  if (differences.length === 0) return undefined;
  const expected = { servers: serverDifferences.length === 0 ? undefined : masters.servers, path: masters.path };
  return { use, against: mastersUrl, differences, expected };
}

const directAddress = /^(?:https?:\/\/)?[^/]+:\d+$/;

/** The address of one master, such as `10.0.0.1:5050`, works only until a different master becomes the leader. */
function checkDirectAddress(use: ZkUse, masters: Role): UrlMismatch | undefined {
  const { value, text } = use.setting;
  if (value.kind !== "text" || !directAddress.test(text) || masters.members.length < 2) return undefined;
  const label = `only one of ${masters.members.length} masters`;
  const message = `${text} is ${label}, and the leader can change`;
  return { use, against: mastersUrl, differences: [{ wrongPart: text, message, label }] };
}

/** The servers must be those of an ensemble, and the path must be that of `peers`, the role's most common URL. */
function compareStateUrl(use: ZkUse, peers: ZkUse | undefined, lookup: Lookup): UrlMismatch | undefined {
  const path = peers?.path;
  const pathDifferences = comparePaths(use.path, path);
  const ensemble = use.servers && lookup.findEnsemble(use.servers);
  const ensembleReference =
    ensemble === undefined || use.path === undefined ? undefined : `${ensemble.name}${path ?? use.path}`;

  if (use.servers !== undefined && ensemble !== undefined) {
    const servers = listServers(ensemble);
    const serverDifferences = compareServers(use.servers, servers, lookup);
    if (serverDifferences.length > 0) {
      const differences = [...serverDifferences, ...pathDifferences];
      return { use, against: roleTitle(ensemble), differences, ensembleReference, expected: { servers, path } };
    }
  }
  if (pathDifferences.length > 0)
    return { use, against: peersUrl, differences: pathDifferences, ensembleReference, expected: { path } };
  return peers && checkSameEnsemble(use, peers, lookup);
}

/** Each member's URL can be valid on its own, although the members use different ensembles. */
function checkSameEnsemble(use: ZkUse, peers: ZkUse, lookup: Lookup): UrlMismatch | undefined {
  if (use.servers === undefined || peers.servers === undefined || peers.key !== use.key) return undefined;
  const differences = compareServers(use.servers, peers.servers, lookup);
  const hasUnexpectedHost = differences.some(({ label }) => label === undefined);
  return hasUnexpectedHost ? { use, against: peersUrl, differences, expected: { servers: peers.servers } } : undefined;
}

interface ExpectedServer extends HostPort {
  readonly isOptional?: boolean;
}

/** Clients may list observers, but do not have to. */
function listServers(ensemble: Ensemble): readonly ExpectedServer[] {
  return ensemble.servers.map(({ host, clientPort, observer }) => ({ host, port: clientPort, isOptional: observer }));
}

/** Lists the wrong servers, and then the missing ones. The order of the servers in a URL doesn't matter. */
function compareServers(
  actual: readonly HostPort[],
  expected: readonly ExpectedServer[],
  { identifyHost }: Lookup,
): readonly Difference[] {
  const byHost = groupBy(expected.entries(), ([, { host }]) => identifyHost(host));
  const matchedIndexes = new Set<number>();
  const differences: Difference[] = [];
  for (const server of actual) {
    const address = formatServer(server);
    const candidates = byHost.get(identifyHost(server.host));
    if (candidates === undefined) {
      differences.push({ wrongPart: address, message: `${address} is not one of its servers` });
      continue;
    }
    const [index, { port }] = candidates.find(([, each]) => each.port === server.port) ?? candidates[0];
    matchedIndexes.add(index);
    if (port === server.port) continue;
    const message = `the port of ${address} should be ${port}`;
    differences.push({ wrongPart: address, message, label: `should be port ${port}` });
  }
  for (const [index, server] of expected.entries()) {
    if (server.isOptional === true || matchedIndexes.has(index)) continue;
    const message = `${formatServer(server)} is missing`;
    differences.push({ message, label: message });
  }
  return differences;
}

/** A missing path is no difference, because `zk-path-missing` reports it. */
export function comparePaths(actual: string | undefined, expected: string | undefined): readonly Difference[] {
  if (!actual || !expected || actual === expected) return [];
  return [{ wrongPart: actual, message: `the path is ${actual}, not ${expected}`, label: `should be ${expected}` }];
}

export function formatServer({ host, port }: HostPort): string {
  return `${host}:${port}`;
}

/**
 * To find the ensemble that a URL means, each ensemble scores a point for a matching host. Several ensembles can share their
 * hosts, so a matching port scores another. If the cluster has only one ensemble, every URL means that one.
 */
function createLookup(cluster: Cluster): Lookup {
  const identifyHost = sameHost(cluster);
  const listKeys = ({ host, port }: HostPort): readonly string[] => [
    identifyHost(host),
    `${identifyHost(host)}:${port}`,
  ];
  const ensembles = cluster.ensembles.filter(({ aliasOf }) => aliasOf === undefined);
  if (ensembles.length === 1) return { identifyHost, findEnsemble: () => ensembles[0] };

  const byKey = new Map<string, Set<Ensemble>>();
  for (const ensemble of ensembles) {
    for (const key of listServers(ensemble).flatMap(listKeys))
      byKey.set(key, (byKey.get(key) ?? new Set()).add(ensemble));
  }
  const findEnsemble = (servers: readonly HostPort[]): Ensemble | undefined => {
    const scores = new Map<Ensemble, number>();
    for (const key of servers.flatMap(listKeys)) {
      for (const ensemble of byKey.get(key) ?? []) scores.set(ensemble, (scores.get(ensemble) ?? 0) + 1);
    }
    const [best] = [...scores].sort(([, left], [, right]) => right - left);
    return best?.[0];
  };
  return { identifyHost, findEnsemble };
}
