// What must be true of the services that read.ts found. Each function lists the violations.
import type { Cluster, External } from "./model.ts";
import type { Service } from "./read.ts";

type Violations = Iterable<string>;

export function* checkServices(services: readonly Service[], externals: readonly External[]): Violations {
  for (const servers of groupByRole(services, "zookeeper")) {
    yield* checkIds(servers);
    yield* checkVoters(servers);
  }
  for (const masters of groupByRole(services, "master")) yield* checkMasters(masters);
  yield* checkUrls(services, externals);
}

function groupByRole(services: readonly Service[], daemon: Service["daemon"]): Service[][] {
  const tags = new Set(services.filter((service) => service.daemon === daemon).map(({ tag }) => tag));
  return [...tags].map((tag) => services.filter((service) => service.tag === tag));
}

/** A missing option is a failure, so that two unreadable values never count as equal. */
function option({ options, tag, host }: Service, key: string): string {
  const value = options.get(key);
  if (value === undefined) throw new Error(`${tag} on ${host} has no ${key}`);
  return value;
}

/** `[["1", "10.0.1.1:2888:3888"], …]` for the prefix `server.` */
function entriesOf({ options }: Service, prefix: string): (readonly [string, string])[] {
  return [...options]
    .filter(([key]) => key.startsWith(prefix))
    .map(([key, value]) => [key.slice(prefix.length), value]);
}

/** An IPv6 address has brackets in some places, and none in others. */
function removeBrackets(address: string): string {
  return address.replace(/[[\]]/g, "");
}

function parseUrl(url: string): { listed: readonly string[]; path: string } {
  const [, list = "", path = ""] = /^(?:zk:\/\/)?([^/]*)(.*)$/.exec(removeBrackets(url)) ?? [];
  return { listed: list.split(","), path };
}

function isObserver(server: Service): boolean {
  return server.options.get(`server.${option(server, "myid")}`)?.includes(":observer") === true;
}

/** The servers, groups and weights that a server is configured with. The default weight is 1. */
function formatMembership(server: Service): string {
  const weights = entriesOf(server, "weight.").filter(([, weight]) => weight !== "1");
  return JSON.stringify([entriesOf(server, "server."), entriesOf(server, "group.").sort(), weights.sort()]);
}

function* checkIds(servers: readonly Service[]): Violations {
  if (new Set(servers.map(formatMembership)).size > 1) yield "the servers have different lists";
  const ids = servers.map((server) => option(server, "myid"));
  if (new Set(ids).size < ids.length) yield `an ID is not unique: ${ids.join(", ")}`;
  // A single server runs standalone, without a list.
  if (servers.length === 1) return;
  for (const server of servers) {
    const line = server.options.get(`server.${option(server, "myid")}`) ?? "";
    if (!removeBrackets(line).startsWith(`${server.host}:`))
      yield `an ID doesn't match its line: ${server.host} has ${line}`;
    if (entriesOf(server, "server.").length !== servers.length) yield "the list doesn't have one line for each server";
  }
}

function* checkVoters(servers: readonly Service[]): Violations {
  const [first] = servers as [Service];
  const groups = entriesOf(first, "group.").map(([, members]) => members.split(":"));
  const ids = servers.filter((server) => !isObserver(server)).map((server) => option(server, "myid"));
  // ZooKeeper ignores weights unless there are groups.
  const weightOf = (id: string): number => (groups.length === 0 ? 1 : Number(first.options.get(`weight.${id}`) ?? 1));
  const voters = ids.filter((id) => weightOf(id) > 0);

  if (groups.length > 0 && ids.some((id) => groups.flat().filter((member) => member === id).length !== 1))
    yield "a voter isn't in exactly one group";
  if (voters.length % 2 === 1) return;

  // An even number is sound only if something breaks every tie: an oracle between two servers, or the weights.
  if (voters.length === 2 && groups.length === 0 && servers.every(({ options }) => options.has("oraclePath"))) return;
  const sum = (members: readonly string[]): number => members.reduce((total, id) => total + weightOf(id), 0);
  const voting = groups.length === 0 ? [voters] : groups.filter((group) => sum(group) > 0);
  const hasQuorum = (side: readonly string[]): boolean =>
    voting.filter((group) => 2 * sum(group.filter((id) => side.includes(id))) > sum(group)).length * 2 > voting.length;
  for (let split = 0; split < 2 ** voters.length; split++) {
    const left = voters.filter((_, index) => (split >> index) % 2 === 1);
    const right = voters.filter((id) => !left.includes(id));
    if (hasQuorum(left) || hasQuorum(right)) continue;
    yield `the number of voters is even: neither ${left.join(", ")} nor ${right.join(", ")} have a quorum`;
    return;
  }
}

function* checkMasters(masters: readonly Service[]): Violations {
  if (masters.length % 2 === 0) yield `the number of masters is even: ${masters.length}`;
  const quorums = new Set(masters.map((master) => Number(option(master, "quorum"))));
  const isMajority = (quorum: number): boolean => 2 * quorum > masters.length && quorum <= masters.length;
  if (quorums.size > 1 || ![...quorums].every(isMajority))
    yield `the quorum is not one majority: ${[...quorums].join(", ")} of ${masters.length}`;
}

function* checkUrls(services: readonly Service[], externals: readonly External[]): Violations {
  const servers = services.filter(({ daemon }) => daemon === "zookeeper");
  const addressOf = (server: Service): string => `${server.host}:${option(server, "clientPort")}`;
  const observers = servers.filter(isObserver).map(addressOf);
  const resolveAlias = (address: string): readonly string[] => {
    const aliasOf = externals.find((external) => external.servers.includes(address))?.aliasOf;
    if (aliasOf === undefined) return [address];
    const external = externals.find(({ tag }) => tag === aliasOf);
    return external?.servers ?? servers.filter(({ tag }) => tag === aliasOf).map(addressOf);
  };
  /** The order of the servers doesn't matter, and observers are optional. */
  const normalize = (url: string): string => {
    const { listed, path } = parseUrl(url);
    const voters = listed.flatMap(resolveAlias).filter((address) => !observers.includes(address));
    return [...new Set(voters)].sort().join(",") + path;
  };

  const urls = new Set(services.flatMap((service) => mastersUrlOf(service) ?? []).map(normalize));
  if (urls.size > 1) yield `the URLs of the masters differ: ${[...urls].join(" and ")}`;
  for (const members of [...groupByRole(services, "marathon"), ...groupByRole(services, "chronos")]) {
    const states = new Set(members.flatMap((member) => ownUrlOf(member) ?? []).map(normalize));
    if (states.size > 1) yield `the URLs of a framework's state differ: ${[...states].join(" and ")}`;
  }
}

/** Where a service finds the masters. Undefined if it doesn't use ZooKeeper for that. */
function mastersUrlOf(service: Service): string | undefined {
  const { daemon } = service;
  if (daemon === "master" || daemon === "mesos-dns") return option(service, "zk");
  return daemon === "agent" || daemon === "marathon" || daemon === "chronos" ? option(service, "master") : undefined;
}

/** Where a service holds its election, and where a framework also stores its state. */
function ownUrlOf(service: Service): string | undefined {
  const { daemon } = service;
  if (daemon === "chronos") return option(service, "zk_hosts") + option(service, "zk_path");
  return daemon === "master" || daemon === "marathon" ? option(service, "zk") : undefined;
}

/** Where a service keeps its data on its host, and its ID: `{ dataDir: "/var/lib/zookeeper", dataLogDir: "/txlog", myid: "2" }`. */
function stateOf(service: Service): Readonly<Record<string, string>> {
  const { daemon, options } = service;
  if (daemon === "master" || daemon === "agent") return { work_dir: option(service, "work_dir") };
  if (daemon !== "zookeeper") return {};
  const dataDir = option(service, "dataDir");
  return { dataDir, dataLogDir: options.get("dataLogDir") ?? dataDir, myid: option(service, "myid") };
}

function hasRole(services: readonly Service[], { tag }: Pick<Service, "tag">): boolean {
  return services.some((each) => each.tag === tag);
}

/** A directory whose move mesosc has reported. A rollout moves that of a server or a master. */
export interface AnnouncedMove extends Pick<Service, "tag" | "host"> {
  readonly option: string;
}

function isAnnounced(old: Service, key: string, moves: readonly AnnouncedMove[]): boolean {
  const state = stateOf(old);
  // `dataLogDir` moves with `dataDir` if both were the same directory.
  const covers = ({ tag, host, option }: AnnouncedMove): boolean =>
    tag === old.tag && host === old.host && state[option] === state[key];
  return old.daemon !== "agent" && moves.some(covers);
}

export function* checkEdit(
  before: readonly Service[],
  after: readonly Service[],
  moves: readonly AnnouncedMove[],
): Violations {
  for (const old of before) {
    for (const current of after.filter(({ host, daemon }) => host === old.host && daemon === old.daemon)) {
      // If one role disappears and another appears, the cluster files are the same as for a rename.
      const mayBeRenamed = !hasRole(after, old) && !hasRole(before, current);
      for (const [key, from] of Object.entries(stateOf(old))) {
        const to = stateOf(current)[key];
        if (current.tag === old.tag && to !== from && !isAnnounced(old, key, moves))
          yield `a role lost its ${key}: ${old.tag} on ${old.host} had ${from}, and has ${to}`;
        if (current.tag !== old.tag && to === from && key !== "myid" && !mayBeRenamed)
          yield `a role took another's ${key}: ${current.tag} on ${old.host} has ${from} of ${old.tag}`;
      }
    }
  }
}

/** The services in the generated files. The model adds what those don't contain: external ensembles, and the names of roles. */
export interface Deployment {
  readonly cluster: Cluster;
  readonly services: readonly Service[];
}

/** A path in ZooKeeper that the masters or a framework own. */
interface Location extends Pick<Service, "tag" | "daemon"> {
  readonly url: string;
  readonly path: string;
  /** Every `address:port` of the ensemble and of its aliases, even if the URL omits it. */
  readonly addresses: readonly string[];
  /** The tags of the ensemble and of its aliases. They only identify it within one cluster's history. */
  readonly ensembles: readonly string[];
}

/** One for each role and distinct URL. */
function locationsOf({ cluster, services }: Deployment): readonly Location[] {
  const managed = services
    .filter(({ daemon }) => daemon === "zookeeper")
    .map((server) => ({ tag: server.tag, address: `${server.host}:${option(server, "clientPort")}` }));
  const external = cluster.externals.flatMap(({ tag, aliasOf, servers }) =>
    servers.map((server) => ({ tag: aliasOf ?? tag, address: removeBrackets(server) })),
  );
  const servers = [...managed, ...external];

  const locations = new Map<string, Location>();
  for (const service of services) {
    const url = ownUrlOf(service);
    if (url === undefined) continue;
    const { listed, path } = parseUrl(url);
    const ensembles = servers.filter(({ address }) => listed.includes(address)).map(({ tag }) => tag);
    const addresses = [
      ...listed,
      ...servers.filter(({ tag }) => ensembles.includes(tag)).map(({ address }) => address),
    ];
    locations.set(`${service.tag} ${url}`, {
      tag: service.tag,
      daemon: service.daemon,
      url,
      path,
      addresses,
      ensembles,
    });
  }
  return [...locations.values()];
}

function overlap(left: readonly string[], right: readonly string[]): boolean {
  return left.some((item) => right.includes(item));
}

/** Every remaining framework has its ensemble and its path, whichever hosts run it, and no other framework has them. */
export function* checkFrameworks(before: Deployment, after: Deployment): Violations {
  // If a role takes the name of another, the cluster files are the same as if that other role had been edited.
  const reusingNames = before.cluster.roles.flatMap((old) =>
    after.cluster.roles
      .filter(({ tag, kind, name }) => tag !== old.tag && kind === old.kind && name === old.name)
      .flatMap(({ tag }) => [tag, old.tag]),
  );
  const frameworksIn = (deployment: Deployment): readonly Location[] =>
    locationsOf(deployment).filter(({ daemon, tag }) => daemon !== "master" && !reusingNames.includes(tag));

  const currentLocations = frameworksIn(after);
  for (const old of frameworksIn(before)) {
    for (const current of currentLocations.filter(({ daemon }) => daemon === old.daemon)) {
      const hasEnsemble = overlap(old.ensembles, current.ensembles) || overlap(old.addresses, current.addresses);
      const isSame = hasEnsemble && current.path === old.path;
      if (current.tag === old.tag && !isSame)
        yield `a framework lost its ${hasEnsemble ? "path" : "ensemble"}: ${old.tag} had ${old.url}, and has ${current.url}`;
      const mayBeRenamed = !hasRole(after.services, old) && !hasRole(before.services, current);
      if (current.tag !== old.tag && isSame && !mayBeRenamed)
        yield `a framework took another's state: ${current.tag} has ${old.url} of ${old.tag}`;
    }
  }
}

/** For two clusters on different hosts. `nested` is set if a path of one lies inside a path of the other, as /a/b in /a. */
export function findSharedElections(
  first: Deployment,
  second: Deployment,
): { shared: readonly string[]; nested: boolean } {
  const others = locationsOf(second);
  const pairs = locationsOf(first).flatMap((own) =>
    others.filter((other) => overlap(own.addresses, other.addresses)).map((other) => [own, other] as const),
  );
  return {
    shared: pairs
      .filter(([own, other]) => own.path === other.path)
      .map(([own, other]) => `${own.tag} at ${own.url} and ${other.tag} at ${other.url}`),
    nested: pairs.some(
      ([own, other]) => own.path.startsWith(`${other.path}/`) || other.path.startsWith(`${own.path}/`),
    ),
  };
}
