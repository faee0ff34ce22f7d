// Generates plausible clusters. mistakes.ts then spoils some of them.
import { activeRoles, addressOf, hostsOf } from "./model.ts";
import type { Cluster, Host, Kind, Place, Pool, Role, Settings } from "./model.ts";
import type { Random } from "./random.ts";
import { generateStack, generateSystem } from "./stacks.ts";

export const places: readonly Place[] = ["main", "main", "main", "main", "included", "glob", "glob", "amended"];
export const selectorStyles: readonly Role["selectorStyle"][] = ["list", "pattern", "wildcard", "group"];

export function generateCluster(random: Random): Cluster {
  const cluster: Cluster = {
    stack: generateStack(random),
    pools: [],
    roles: [],
    externals: [],
    clients: [],
    includesComeFirst: random.chance(50),
  };
  addPool(cluster, random, "z", random.pick([3, 3, 4, 5, 5, 6, 9]));
  addPool(cluster, random, "m", random.pick([3, 3, 5]));
  addPool(cluster, random, "a", random.pick([2, 3, 4]));

  const isExternal = random.chance(15);
  if (isExternal) cluster.externals.push({ name: "hq", servers: ["10.9.0.1:2181", "10.9.0.2:2181", "10.9.0.3:2181"] });
  else addRole(cluster, random, "ensemble");
  if (random.chance(15)) {
    const aliasOf = cluster.roles[0]?.tag ?? "hq";
    cluster.externals.push({ name: "consul", servers: ["zookeeper.service.consul:2181"], aliasOf });
  }
  if (random.chance(40)) addRole(cluster, random, "ensemble");
  if (random.chance(65)) addRole(cluster, random, "masters");
  if (isExternal || random.chance(80)) {
    addRole(cluster, random, "agents");
    for (const kind of ["agents", "marathon", "marathon", "chronos"] as const)
      if (random.chance(25)) addRole(cluster, random, kind);
  }
  if (random.chance(20)) cluster.clients.push(`client billing at 10.32.0.0/24 { zk = ${mainName(cluster)}/billing }`);
  if (random.chance(10)) {
    cluster.clients.push(
      `client solr as search at 10.33.0.[1..2] { zk = ${mainName(cluster)}/search }`,
      `client operators at 10.34.0.0/24 { uses = [${mainName(cluster)}] }`,
    );
  }
  if (random.chance(50)) cluster.roles = random.shuffle(cluster.roles);
  return cluster;
}

function addPool(cluster: Cluster, random: Random, prefix: string, size: number): void {
  const first = random.pick([1, 1, 1, 1, 2, 11]);
  const styles = ["pattern", "pattern", "pattern", "list", "variable", "json"] as const;
  const pool: Pool = {
    prefix,
    numbers: Array.from({ length: size }, (_, index) => first + index),
    subnet: cluster.pools.length + 1,
    addressStyle:
      prefix === "z" && random.chance(15) ? random.pick(["dns", "dns", "name", "ipv6"] as const) : random.pick(styles),
    settings: { disk: random.pick(["ssd", "hdd"]) },
  };
  if (random.chance(10)) Object.assign(pool.settings, generateSystem(random));
  if (random.chance(10)) pool.settings["note"] = '"""\n  A label with\n  two lines\n  """';
  cluster.pools.push(pool);
}

/** Appends a role. Its ports differ from those of the earlier roles of its kind, so that they can share nodes. */
export function addRole(cluster: Cluster, random: Random, kind: Kind): Role {
  const index = cluster.roles.filter((role) => role.kind === kind).length;
  const hasUnnamed = cluster.roles.some((role) => role.kind === kind && role.name === undefined);
  const isNamed = kind === "ensemble" || hasUnnamed || (kind !== "masters" && random.chance(50));
  const tag = `${kind}${index}`;
  const role: Role = {
    kind,
    tag,
    // The first letter decides the order of the files that a glob includes.
    name: isNamed ? `${random.pick(["b", "k", "w"])}${tag}` : undefined,
    place: random.pick(places),
    hosts: chooseHosts(cluster, random, kind),
    observers: [],
    selectorStyle: random.pick(selectorStyles),
    ids: [],
    settings: { ...cluster.stack.roles[kind] },
    overrides: [],
  };
  configure[kind](role, index, cluster, random);
  if (random.chance(25)) role.overrides.push({ host: random.pick(role.hosts), settings: { ...harmless[kind] } });
  cluster.roles.push(role);
  return role;
}

export function chooseHosts({ pools }: Cluster, random: Random, kind: Kind): Host[] {
  const [servers = [], masters = [], agents = []] = pools.map(hostsOf);
  const usual = { ensemble: servers, masters, agents, marathon: masters, chronos: masters }[kind];
  const candidates = random.chance(80) ? usual : random.pick([servers, masters, [...masters, ...servers]]);
  const sizes = kind === "ensemble" || kind === "masters" ? [3, 3, 5, 9] : [2, 3, 4];
  const size = random.pick([3, ...sizes.filter((each) => each <= candidates.length)]);
  if (random.chance(15)) return random.shuffle(candidates).slice(0, size);
  return random.chance(80) ? candidates.slice(0, size) : candidates.slice(-size);
}

/** Settings that may differ between the nodes of a role. */
export const harmless: Readonly<Record<Kind, Settings>> = {
  ensemble: { maxClientCnxns: "$limit" },
  masters: { hostname: "unset" },
  agents: { attributes: '{ disk: "${node.disk}" }' },
  marathon: { service: "{ open_files: 32768 }" },
  chronos: { service: "{ open_files: 32768 }" },
};

type Configure = (role: Role, index: number, cluster: Cluster, random: Random) => void;

const configure: Readonly<Record<Kind, Configure>> = {
  ensemble(role, index, cluster, random) {
    const { settings, hosts } = role;
    if (index > 0) {
      settings["clientPort"] = `${2181 + index}`;
      settings["peerPort"] = `${2888 + index}`;
      settings["electionPort"] = `${3888 + index}`;
    }
    if (random.chance(20)) settings["dataDir"] = generateDirectory(role, random);
    if (random.chance(10)) settings["dataLogDir"] = `"/txlog/${role.tag}"`;
    if (hosts.length > 3 && random.chance(30)) role.observers = hosts.splice(-2);
    const isFromJson = cluster.pools.some(({ addressStyle }) => addressStyle === "json");
    if (random.chance(isFromJson ? 80 : 30)) pinIds(role, random.pick([1, 1, 10]));
    if (random.chance(15)) addGroups(role, hosts.length === 9 ? 3 : 1);
  },
  masters(role, _index, cluster, random) {
    role.settings["zk"] = generateReference(cluster, random, "/mesos");
    if (random.chance(20)) role.settings["work_dir"] = generateDirectory(role, random);
    if (random.chance(5)) role.settings["credentials"] = '[{ principal: "operator", secret: secret("env:PASSWORD") }]';
    if (random.chance(10)) role.settings["quorum"] = `${(role.hosts.length + 1) / 2}`;
  },
  agents(role, index, cluster, random) {
    findMasters(role, cluster, random);
    if (index > 0) role.settings["port"] = `${5051 + index}`;
    const firstPort = 31_000 + index * 100;
    role.settings["resources"] = `{ cpus: 4, mem: 8GB, ports: [${firstPort}..${firstPort + 99}] }`;
    if (random.chance(20)) role.settings["work_dir"] = generateDirectory(role, random);
  },
  marathon(role, index, cluster, random) {
    findMasters(role, cluster, random);
    role.settings["http_port"] = `${8090 + index}`;
    if (random.chance(40) || !hasMasters(cluster))
      role.settings["zk"] = generateReference(cluster, random, `/${role.tag}`);
  },
  chronos(role, index, cluster, random) {
    findMasters(role, cluster, random);
    role.settings["http_port"] = `${4400 + index}`;
    if (random.chance(20)) role.settings["chronos.user"] = "nobody";
    if (!hasMasters(cluster)) role.settings["zk"] = `${mainName(cluster)}/${role.tag}`;
  },
};

export function generateDirectory({ tag }: Role, random: Random): string {
  return random.pick([`"/data/${tag}"`, `"\${root}/${tag}"`, `"/data/\${node.name}/${tag}"`]);
}

export function pinIds(role: Role, first: number): void {
  role.ids = [...role.hosts, ...role.observers].map((host, index) => ({ host, id: first + index }));
}

/** Deals the voters' IDs out to `count` groups: `group.1 = "1:3"  group.2 = "2"`. Returns the IDs. */
export function addGroups(role: Role, count: number): readonly number[] {
  const ids = role.hosts.map((_, index) => role.ids[index]?.id ?? index + 1);
  for (let group = 0; group < count; group++)
    role.settings[`group.${group + 1}`] = `"${ids.filter((_, index) => index % count === group).join(":")}"`;
  return ids;
}

function hasMasters(cluster: Cluster): boolean {
  return activeRoles(cluster, "masters").length > 0;
}

function findMasters(role: Role, cluster: Cluster, random: Random): void {
  if (!hasMasters(cluster) || random.chance(25)) role.settings["master"] = generateReference(cluster, random, "/mesos");
}

/** The managed ensemble that Mesos uses. Undefined if Mesos uses the external ensemble `hq`. */
function mainEnsemble({ roles, externals }: Cluster): Role | undefined {
  return externals.some(({ name }) => name === "hq") ? undefined : roles.find(({ tag }) => tag === "ensemble0");
}

function mainName(cluster: Cluster): string {
  return mainEnsemble(cluster)?.name ?? "hq";
}

/** `["10.0.1.1:2181", …]` for the ensemble that Mesos uses. */
export function mainServers(cluster: Cluster): readonly string[] {
  const addresses = mainEnsemble(cluster)?.hosts.map((host) => addressOf(cluster, host));
  const servers = addresses?.map((address) => (address.includes(":") ? `[${address}]:2181` : `${address}:2181`));
  return servers ?? cluster.externals[0]?.servers ?? [];
}

/** A path in the ensemble that Mesos uses: by the ensemble's name, by its alias, or as a literal URL. */
export function generateReference(cluster: Cluster, random: Random, path: string): string {
  if (random.chance(20)) return `"zk://${random.shuffle(mainServers(cluster)).join(",")}${path}"`;
  const hasAlias = cluster.externals.some(({ name }) => name === "consul");
  return `${hasAlias && random.chance(50) ? "consul" : mainName(cluster)}${path}`;
}
