// Decides how a generated cluster reads its nodes from JSON, and derives the handwritten cluster that must give the same result.
import { hostsOf, includesHost, nameOf, poolOf, usesLabels } from "./model.ts";
import type { Cluster, DataForm, Host, Role } from "./model.ts";
import type { Random } from "./random.ts";

/** Changes the cluster in place. */
export function moveToData(cluster: Cluster, random: Random): void {
  // A node without an address has no equivalent in data.
  const pools = cluster.pools.filter(({ addressStyle }) => addressStyle !== "name");
  const chosen = random.chance(65) ? pools : random.shuffle(pools).slice(0, random.pick([1, 2]));
  const some = (): Host[] => (random.chance(25) ? [random.pick(chosen.flatMap(hostsOf))] : []);
  const data: DataForm = {
    subnets: chosen.map(({ subnet }) => subnet),
    layout: random.pick(["one map", "one map", "a map for each pool"]),
    addressField: random.pick(["address", "ip", "ansible_host", "private_ip"]),
    isFromTerraform: random.chance(50),
    labeledRoles: cluster.roles.filter(() => random.chance(80)).map(({ tag }) => tag),
    amendedLabels: some(),
    amendedAddresses: some(),
    droppedTwins: some(),
    keyOrder: random.below(2 ** 30),
  };
  cluster.data = data;
  // The handwritten equivalent reads no JSON.
  cluster.pools = cluster.pools.map((pool) =>
    pool.addressStyle === "json" ? { ...pool, addressStyle: "list" } : pool,
  );
  sortMembers(cluster);
}

/** A label selects nodes in the order of their declarations, and the nodes of one map in the order of their names. */
export function sortMembers(cluster: Cluster): void {
  const { pools, data } = cluster;
  const inOneMap = pools.filter(({ subnet }) => data?.layout === "one map" && data.subnets.includes(subnet));
  for (const { numbers } of pools) numbers.sort((left, right) => left - right);
  const declared = [
    ...inOneMap.sort((left, right) => (left.prefix < right.prefix ? -1 : 1)),
    ...pools.filter((pool) => !inOneMap.includes(pool)),
  ].flatMap(hostsOf);
  for (const role of cluster.roles.filter((each) => usesLabels(cluster, each))) {
    role.hosts = declared.filter((host) => includesHost(role.hosts, host));
    role.observers = declared.filter((host) => includesHost(role.observers, host));
  }
}

/** The ID of each server, by the name of its node. If a server comes from data, the default is the number in the name. */
export function expectedIds(cluster: Cluster, role: Role): ReadonlyMap<string, number> {
  return new Map(
    [...role.hosts, ...role.observers].map((host, index) => [
      nameOf(cluster, host),
      role.ids.find((each) => includesHost([each.host], host))?.id ??
        (hasServerInData(cluster, role) ? host.number : index + 1),
    ]),
  );
}

function hasServerInData({ data }: Cluster, { kind, hosts, observers }: Role): boolean {
  return kind === "ensemble" && [...hosts, ...observers].some(({ subnet }) => data?.subnets.includes(subnet) === true);
}

/** The same cluster with patterns and names. It states the IDs for which its default would be a position. */
export function handwritten(original: Cluster): Cluster {
  const cluster = structuredClone(original);
  for (const role of cluster.roles.filter((each) => hasServerInData(cluster, each))) {
    const pinned = role.ids.map(({ host }) => host);
    for (const host of [...role.hosts, ...role.observers])
      if (!includesHost(pinned, host)) role.ids.push({ host, id: host.number });
  }
  return { ...cluster, data: undefined };
}

/** Changes the cluster in place. `host` comes from data, and `role` is a random one of the cluster's roles. */
type DataChange = (cluster: Cluster, host: Host, role: Role, random: Random) => void;

/** What happens to an inventory. The cluster file changes too if it names the host, as `ids` does. */
export const dataChanges: Readonly<Record<string, DataChange>> = {
  "a host appears": (cluster, host, _role, random) => addTwin(cluster, host, random),
  "two hosts appear"(cluster, host, _role, random) {
    addTwin(cluster, host, random);
    addTwin(cluster, host, random);
  },
  "a host disappears": (cluster, host) => removeHost(cluster, host),
  "two hosts disappear"(cluster, host, _role, random) {
    removeHost(cluster, host);
    removeHost(cluster, random.pick(hostsOf(poolOf(cluster, host))));
  },
  "a host is replaced"(cluster, host, _role, random) {
    addTwin(cluster, host, random);
    removeHost(cluster, host);
  },
  "two hosts are replaced"(cluster, host, _role, random) {
    for (const each of random.shuffle(hostsOf(poolOf(cluster, host))).slice(0, 2)) {
      addTwin(cluster, each, random);
      removeHost(cluster, each);
    }
  },
  "a label is added or removed"(_cluster, host, role) {
    if (includesHost(role.hosts, host)) leave(role, host);
    else if (!includesHost(role.observers, host)) role.hosts.push(host);
  },
  "a label moves to another host"(_cluster, host, role, random) {
    if (includesHost([...role.hosts, ...role.observers], host)) return;
    const leaving = random.pick(role.hosts);
    role.hosts.push(host);
    leave(role, leaving);
  },
  "a voter and an observer exchange their labels"({ roles }, _host, _role, random) {
    for (const { hosts, observers } of roles.filter((role) => role.observers.length > 0))
      observers.push(...hosts.splice(random.below(hosts.length), 1, ...observers.splice(0, 1)));
  },
  "an address changes"(cluster, host) {
    const pool = poolOf(cluster, host);
    pool.readdressed = [...(pool.readdressed ?? []), host.number];
  },
};

/** Adds a host with the same roles. Its name may sort before, between or after the others. */
function addTwin(cluster: Cluster, host: Host, random: Random): void {
  const { subnet, numbers } = poolOf(cluster, host);
  const free = [1, 2, 3, 9, 10, Math.max(...numbers) + 1, 90].filter((number) => !numbers.includes(number));
  const twin = { subnet, number: random.pick(free) };
  numbers.push(twin.number);
  for (const hosts of cluster.roles.flatMap((role) => [role.hosts, role.observers]))
    if (includesHost(hosts, host)) hosts.push(twin);
}

/** Keeps the host if a role or its pool would be empty without it. */
function removeHost(cluster: Cluster, host: Host): void {
  const pool = poolOf(cluster, host);
  const isOnly = (hosts: readonly Host[]): boolean => hosts.length === 1 && includesHost(hosts, host);
  if (isOnly(hostsOf(pool)) || cluster.roles.some(({ hosts }) => isOnly(hosts))) return;
  pool.numbers = pool.numbers.filter((number) => number !== host.number);
  for (const role of cluster.roles) leave(role, host);
}

function leave(role: Role, host: Host): void {
  const isOther = (each: Host): boolean => !includesHost([host], each);
  if (!role.hosts.some(isOther)) return;
  role.hosts = role.hosts.filter(isOther);
  role.observers = role.observers.filter(isOther);
  role.ids = role.ids.filter((each) => isOther(each.host));
  role.overrides = role.overrides.filter((each) => isOther(each.host));
}
