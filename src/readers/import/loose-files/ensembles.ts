// Decides which ZooKeeper servers in a user's files form an ensemble, which line each one is, and which of those decisions are
// assumptions.
//
// zk1/zoo.cfg, zk2/zoo.cfg and zk3/zoo.cfg with the same three `server.N` lines form one ensemble. dev/zoo.cfg and prod/zoo.cfg
// with those lines are two variants, and so two ensembles. Servers are linked if they list the same host and port, or one lists
// the other.
import { isWildcard } from "../../../compiler/model/network/loopback.ts";
import { groupBy, groupsOfSeveral, without, type Group } from "../../../support/group-by.ts";
import { isReachable } from "../nodes/host-names.ts";
import { fitsOneEnsemble, groupLinkedServers } from "./linked-servers.ts";
import { isPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import type { InferredHost } from "./read-host.ts";
import { folderOf } from "./paths.ts";
import { idsOnSharedHosts, lineMatchesHost, ownLine, serverOf, type Server, type ServerLine } from "./server-lines.ts";
import { isAddressName } from "../../../compiler/link/roles/ids.ts";

export interface InferredEnsemble {
  readonly servers: Group<Server>;
  /** For each ID that most servers list, the line that most of them have. A standalone server has at most one. */
  readonly majorityLines: readonly ServerLine[];
  /**
   * The ID of each server's line in `majorityLines`, even if its `myid` is wrong. No two get the same, and a surplus server gets
   * none.
   */
  readonly expectedIds: ReadonlyMap<Server, number>;
  /** The servers whose line neither their name nor their `myid` selects. */
  readonly serversWithAssumedId: ReadonlySet<Server>;
  /** The groups of servers that certainly belong together. If there are several, the ensemble is only assumed. */
  readonly confirmedGroups: Parts;
}

type Parts = Group<Group<Server>>;

/**
 * Only the services of one Compose file, and hosts in the same directory, certainly form an ensemble, because a repository can
 * have many examples with the same host names. `areRelated` is set if the user named the files one by one.
 */
export function inferEnsembles(hosts: readonly InferredHost[], areRelated: boolean): readonly InferredEnsemble[] {
  const servers = hosts.flatMap((host) =>
    host.node.daemons.filter(({ target }) => target.role === "ensemble").map((daemon) => serverOf(host, daemon)),
  );
  // A scope has the servers that may belong together. `host.projectKey` separates the containers of one file that never run
  // together.
  const containerFiles = groupsOfSeveral(servers, ({ host }) =>
    host.containerName === undefined ? undefined : host.path,
  );
  const scopeOf = ({ host }: Server): string => {
    if (host.projectKey !== undefined || containerFiles.has(host.path)) return host.projectKey ?? host.path;
    return areRelated ? "" : parentOf(host);
  };
  const inScopes = [...groupBy(servers, scopeOf)].flatMap(([scope, scopeServers]) => {
    const linked = groupLinkedServers(scopeServers);
    const scopeEnsembles =
      containerFiles.has(scope) || scopeServers[0].host.projectKey !== undefined
        ? linked.map((group): Parts => [group])
        : linked.flatMap((group) => separateVariants(group, areRelated));
    return scopeEnsembles.map(createEnsemble);
  });
  // Common hosts are better evidence than a vacant line, so they are used first.
  const neighbors = groupBy(joinAcrossDirectories(inScopes), ({ servers: [first] }) => scopeOf(first));
  return [...neighbors.values()].flatMap(fillVacancies);
}

/** The ensembles that remain if every assumption about membership is wrong. */
export function splitIntoConfirmedEnsembles(ensemble: InferredEnsemble): readonly InferredEnsemble[] {
  return ensemble.confirmedGroups.length === 1
    ? [ensemble]
    : ensemble.confirmedGroups.map((part) => createEnsemble([part]));
}

/** The directory that has the host and its siblings. A Compose file with the default name stands for its directory. */
export function parentOf({ path }: InferredHost): string {
  return folderOf(path.replace(/\/(?:docker-)?compose\.ya?ml$/, ""));
}

/** Whether several servers run on one host, or in one Compose file. A cluster file has at most one server on each host. */
export function sharesHost({ servers, majorityLines }: InferredEnsemble): boolean {
  const composeFiles = servers.flatMap(({ host }) => (host.containerName === undefined ? [] : host.path));
  return new Set(composeFiles).size < composeFiles.length || idsOnSharedHosts(majorityLines).size > 0;
}

/** The same for `zk1/zoo.cfg` and `zk2/zoo.cfg`, and for the services `zk1` and `zk2`. */
export function namePatternOf({ path, containerName = "" }: InferredHost): string {
  return `${path} ${containerName}`.replaceAll(/\d+/g, "0");
}

function patternOf({ host }: Server): string {
  return namePatternOf(host);
}

/** Files that list the same hosts can also be variants of one file, such as `dev/zoo.cfg` and `prod/zoo.cfg`. */
function separateVariants(servers: Group<Server>, areRelated: boolean): readonly Parts[] {
  const alone = servers.map((server): Parts => [[server]]);
  // Two hosts with one name, such as a/zk1 and b/zk1, are in different examples, unless every example would have one server.
  const examples = [...groupBy(servers, ({ host }) => parentOf(host)).values()];
  const hasNameTwice = groupsOfSeveral(servers, ({ host }) => host.node.name).size > 0;
  if (hasNameTwice && examples.length > 1 && examples.length < servers.length)
    return examples.flatMap((each) => separateVariants(each, false));
  // Servers with the same `host.path` are variants, unless the user named the files one by one. The same goes for more servers
  // than the lists have room for. Each set of numbered hosts, such as zk1 to zk3, is then tried by itself.
  const hasOwnFiles = new Set(servers.map(({ host }) => host.path)).size === servers.length;
  if (!(areRelated || hasOwnFiles) || !fitsOneEnsemble(servers)) {
    const series = [...groupBy(servers, patternOf).values()];
    return series.length === 1 ? alone : series.flatMap((each) => separateVariants(each, false));
  }
  const [first, ...others] = findCertainMembers(servers);
  const core: Group<Server> = first === undefined ? [servers[0]] : [first, ...others];
  const isOneForEachLine =
    servers.filter(({ serverLines }) => serverLines.length === servers.length).length * 2 > servers.length;
  const isOneSeries = new Set(servers.map(patternOf)).size === 1;
  const haveOwnIds = (): boolean => servers.filter((server) => idInOwnFiles(server) !== undefined).length > 1;
  // Any one sign is enough to assume that the other servers belong to the core. dev/ and prod/ without a `myid` have none.
  const isLikely = areRelated || core.length > 1 || isOneForEachLine || isOneSeries || haveOwnIds();
  return isLikely ? [[core, ...without(servers, core).map((server): Group<Server> => [server])]] : alone;
}

/** The servers whose files show that they are different hosts of one ensemble. */
function findCertainMembers(servers: Group<Server>): readonly Server[] {
  const lines = findCommonLines(servers);
  const idByHostName = (server: Server): number | undefined => lines.find((line) => lineMatchesHost(line, server))?.id;
  const series = [...groupsOfSeveral(servers, patternOf).values()];
  const [numbered] = series.toSorted((left, right) => right.length - left.length);
  const isIdentified = (server: Server): boolean => (idByHostName(server) ?? idInOwnFiles(server)) !== undefined;
  // The largest set of numbered hosts is certain if it has a server for each line, or if each of its servers has an ID.
  if (numbered !== undefined && (numbered.length >= lines.length || numbered.every(isIdentified))) {
    // Another server joins it if a line names that server, or if its ID fills a gap. Beside zk1 to zk3, `example/zoo.cfg` with
    // the ID 1 does neither.
    const taken = new Set(numbered.map(likelyIdOf));
    const isAdditional = (server: Server): boolean =>
      idByHostName(server) !== undefined ||
      (isIdentified(server) && numbered.length < lines.length && !taken.has(idInOwnFiles(server)));
    return servers.filter((server) => numbered.includes(server) || isAdditional(server));
  }
  // Variants of one file have the same ID.
  const identified = servers.filter(isIdentified);
  const ids = new Set(identified.map((server) => idByHostName(server) ?? idInOwnFiles(server)));
  return ids.size > 1 ? identified : [];
}

function idInOwnFiles(server: Server): number | undefined {
  return ownLine(server)?.id ?? server.daemon.id ?? onlyLocalId(server);
}

function numberInName({ host }: Server): number | undefined {
  const digits = isAddressName(host.node.name) ? undefined : host.node.name.match(/\d+/g)?.at(-1);
  return digits === undefined ? undefined : Number(digits);
}

/** An image has a default ID, which says less than the name of the service. */
function likelyIdOf(server: Server): number | undefined {
  const isDefault = server.host.containerName !== undefined && server.serverLines.length === 0;
  return isDefault ? (numberInName(server) ?? server.daemon.id) : (idInOwnFiles(server) ?? numberInName(server));
}

function hasVacancy({ servers, majorityLines }: InferredEnsemble): boolean {
  return servers.length < majorityLines.length;
}

/** Assumes that a server whose list has nothing in common with its neighbors' is the one that their ensemble lacks. */
function fillVacancies(ensembles: readonly InferredEnsemble[]): readonly InferredEnsemble[] {
  const lone = new Set(ensembles.filter(({ servers }) => servers.length === 1));
  const results = new Map(ensembles.map((ensemble) => [ensemble, ensemble]));
  const incomplete = ensembles.filter(hasVacancy).sort((left, right) => right.servers.length - left.servers.length);
  for (const original of incomplete.slice(0, maxIncomplete)) {
    for (const candidate of lone) {
      const ensemble = results.get(original);
      if (ensemble === undefined || candidate === original || !isLacking(ensemble, candidate.servers[0])) continue;
      results.set(original, createEnsemble([...ensemble.confirmedGroups, candidate.servers]));
      results.delete(candidate);
      lone.delete(candidate);
      lone.delete(original);
    }
  }
  return [...results.values()];
}

/** More incomplete ensembles than this in one directory are a collection of files, and comparing all pairs would be slow. */
const maxIncomplete = 20;

function isLacking(ensemble: InferredEnsemble, server: Server): boolean {
  const { servers, majorityLines } = ensemble;
  const id = likelyIdOf(server);
  const isVacant = majorityLines.some((line) => line.id === id) && !servers.some((each) => likelyIdOf(each) === id);
  if (!isVacant || !hasVacancy(ensemble)) return false;
  const isNamedAlike = servers.some((each) => patternOf(each) === patternOf(server));
  const hasOwnLine = server.serverLines.length === majorityLines.length && idInOwnFiles(server) !== undefined;
  if (servers.length > 1) return isNamedAlike || hasOwnLine;
  // `cluster1/zoo.cfg` and `cluster2/zoo.cfg` are two ensembles, unless their IDs say otherwise.
  return isNamedAlike && hasOwnLine && idInOwnFiles(servers[0]) !== undefined;
}

/** Assumes that servers such as `east/zk1` and `west/zk2` belong together if their lists are linked and their IDs differ. */
function joinAcrossDirectories(ensembles: readonly InferredEnsemble[]): readonly InferredEnsemble[] {
  const isIdentified = (server: Server): boolean => likelyIdOf(server) !== undefined;
  // A file without `server.N` lines can still be the server that another list names. A container without any is standalone.
  const lacksList = ({ majorityLines, servers: [{ host }] }: InferredEnsemble): boolean =>
    majorityLines.length === 0 && host.containerName === undefined;
  const open = ensembles.filter((each) => (hasVacancy(each) || lacksList(each)) && each.servers.every(isIdentified));
  const ofServer = new Map(open.flatMap((ensemble) => ensemble.servers.map((server) => [server, ensemble] as const)));
  const results = new Map(ensembles.map((ensemble) => [ensemble, ensemble]));
  for (const group of groupLinkedServers([...ofServer.keys()])) {
    const linked = [...new Set(group.flatMap((server) => ofServer.get(server) ?? []))];
    const [first, ...others] = linked.filter((each) => results.get(each) === each);
    const servers = linked.flatMap((each) => each.servers);
    if (first === undefined || others.length === 0 || groupsOfSeveral(servers, likelyIdOf).size > 0) continue;
    results.set(
      first,
      createEnsemble([...first.confirmedGroups, ...others.flatMap(({ confirmedGroups }) => confirmedGroups)]),
    );
    for (const other of others) results.delete(other);
  }
  return [...results.values()];
}

function createEnsemble(confirmedGroups: Parts): InferredEnsemble {
  const [first, ...others] = confirmedGroups;
  const servers: Group<Server> = [...first, ...others.flat()];
  const majorityLines = findCommonLines(servers);
  return { servers, majorityLines, confirmedGroups, ...assignLines(servers, majorityLines) };
}

function findCommonLines(servers: readonly Server[]): readonly ServerLine[] {
  const lists = servers
    .filter(({ serverLines, isListKnown }) => isListKnown && serverLines.length > 0)
    .map(({ serverLines }) => serverLines);
  const byId = [...groupBy(lists.flat(), ({ id }) => id).values()];
  const inMost = byId.filter(({ length }) => length * 2 > lists.length);
  const inHalf = byId.filter(({ length }) => length * 2 === lists.length);
  // In a tie, the list with an odd number of servers is more likely to be the intended one.
  const common = inMost.length % 2 === 1 ? inMost : [...inMost, ...inHalf];
  return common.map((lines) => mostCommonLine(lines, servers)).sort((left, right) => left.id - right.id);
}

/** A server's own line can have a local address, so a line that others can use wins, and then one that names a server. */
function mostCommonLine(lines: Group<ServerLine>, servers: readonly Server[]): ServerLine {
  const usable = lines.filter(({ host }) => !isWildcard(host) && !isPlaceholderHost(host));
  const groups = [...groupBy(usable, ({ host, ports, isObserver }) => [host, ...ports, isObserver].join()).values()];
  const rank = ([line]: Group<ServerLine>): number =>
    Number(isReachable(line.host)) + Number(servers.some((server) => lineMatchesHost(line, server)));
  groups.sort((left, right) => right.length - left.length || rank(right) - rank(left));
  return groups[0]?.[0] ?? lines[0];
}

/** Uses the most certain evidence first. */
function assignLines(
  servers: readonly Server[],
  lines: readonly ServerLine[],
): Pick<InferredEnsemble, "expectedIds" | "serversWithAssumedId"> {
  const expectedIds = new Map<Server, number>();
  const free = new Set(lines.map(({ id }) => id));
  const assign = (choose: (server: Server) => number | undefined): void => {
    for (const server of servers) {
      const id = expectedIds.has(server) ? undefined : choose(server);
      if (id !== undefined && free.delete(id)) expectedIds.set(server, id);
    }
  };
  assign((server) => ownLine(server, lines)?.id);
  assign(({ daemon }) => daemon.id);
  const serversWithAssumedId = new Set(without(servers, expectedIds.keys()));
  // The directory of a single file can have any name, and its only local line can be a mistake.
  if (servers.length > 1) {
    assign(onlyLocalId);
    assign(numberInName);
  }
  assign(() => [...free][0]);
  return { expectedIds, serversWithAssumedId };
}

function onlyLocalId({ serverLines }: Server): number | undefined {
  const [only, ...others] = serverLines.filter(({ host }) => !isReachable(host));
  return others.length === 0 && serverLines.length > 1 ? only?.id : undefined;
}
