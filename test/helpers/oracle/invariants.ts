// What must be true of the services that read.ts found. Each function lists the violations.
import type { External } from "./model.ts";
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
    const external = externals.find(({ name }) => name === aliasOf);
    return external?.servers ?? servers.filter(({ tag }) => tag === aliasOf).map(addressOf);
  };
  /** The order of the servers doesn't matter, and observers are optional. */
  const normalize = (url: string): string => {
    const [, list = "", path = ""] = /^(?:zk:\/\/)?([^/]*)(.*)$/.exec(removeBrackets(url)) ?? [];
    const voters = list
      .split(",")
      .flatMap(resolveAlias)
      .filter((address) => !observers.includes(address));
    return [...new Set(voters)].sort().join(",") + path;
  };

  const mesos = services.filter(({ daemon }) => daemon !== "zookeeper");
  const urls = new Set(
    mesos.map((service) => normalize(option(service, service.daemon === "master" ? "zk" : "master"))),
  );
  if (urls.size > 1) yield `the URLs of the masters differ: ${[...urls].join(" and ")}`;
  for (const members of groupByRole(services, "marathon")) {
    const states = new Set(members.map((member) => normalize(option(member, "zk"))));
    if (states.size > 1) yield `the URLs of a framework's state differ: ${[...states].join(" and ")}`;
  }
}

/** Where a service keeps its data, and its ID: `{ dataDir: "/var/lib/zookeeper", dataLogDir: "/txlog", myid: "2" }`. */
function stateOf(service: Service): Readonly<Record<string, string>> {
  const { daemon, options } = service;
  if (daemon === "master" || daemon === "agent") return { work_dir: option(service, "work_dir") };
  if (daemon === "chronos") return { zk_path: option(service, "zk_path") };
  if (daemon === "marathon") return { zk: option(service, "zk").replace(/^zk:\/\/[^/]*/, "") };
  const dataDir = option(service, "dataDir");
  return { dataDir, dataLogDir: options.get("dataLogDir") ?? dataDir, myid: option(service, "myid") };
}

export function* checkEdit(before: readonly Service[], after: readonly Service[]): Violations {
  const hasRole = (services: readonly Service[], { tag }: Service): boolean =>
    services.some((each) => each.tag === tag);
  for (const old of before) {
    for (const current of after.filter(({ host, daemon }) => host === old.host && daemon === old.daemon)) {
      // If one role disappears and another appears, the cluster files are the same as for a rename.
      const mayBeRenamed = !hasRole(after, old) && !hasRole(before, current);
      for (const [key, from] of Object.entries(stateOf(old))) {
        const to = stateOf(current)[key];
        if (current.tag === old.tag && to !== from)
          yield `a role lost its ${key}: ${old.tag} on ${old.host} had ${from}, and has ${to}`;
        if (current.tag !== old.tag && to === from && key !== "myid" && !mayBeRenamed)
          yield `a role took another's ${key}: ${current.tag} on ${old.host} has ${from} of ${old.tag}`;
      }
    }
  }
}
