// Generates plausible clusters. mistakes.ts then spoils some of them.
import { activeRoles, ensemblesOf, hostsOf } from "./model.ts";
import type { Cluster, Ensemble, Host, Kind, Place, Pool, Role, Settings } from "./model.ts";
import type { Random } from "./random.ts";
import { generateStack, generateSystem } from "./stacks.ts";

export const places: readonly Place[] = ["main", "main", "main", "main", "included", "glob", "glob", "amended"];
export const selectorStyles: readonly Role["selectorStyle"][] = ["list", "pattern", "wildcard", "group"];

/** For the second cluster of a pair. */
export interface Site {
  readonly number: number;
  /** The masters' path. */
  readonly path: string;
  /** If set, Mesos uses an external ensemble with these servers. */
  readonly servers?: readonly string[] | undefined;
}

export function generateCluster(random: Random, site: Site = { number: 0, path: "/mesos" }): Cluster {
  const cluster: Cluster = {
    name: "generated",
    filePrefix: "",
    site: site.number,
    election: { ensemble: "ensemble0", path: site.path },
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

  const isExternal = site.servers !== undefined || random.chance(15);
  const first = isExternal ? addExternal(cluster, "hq", site.servers) : addRole(cluster, random, "ensemble");
  cluster.election.ensemble = first.tag;
  if (random.chance(15)) addAlias(cluster, first.tag);
  if (random.chance(55)) {
    const second = random.chance(70) ? addRole(cluster, random, "ensemble") : addExternal(cluster, "annex");
    if (site.servers === undefined && random.chance(20)) cluster.election.ensemble = second.tag;
  }
  if (site.number > 0 || random.chance(65)) addRole(cluster, random, "masters");
  if (isExternal || random.chance(80)) {
    addRole(cluster, random, "agents");
    for (const kind of ["agents", "marathon", ...cluster.stack.frameworks] as const)
      if (random.chance(kind === "chronos" ? 35 : 25)) addRole(cluster, random, kind);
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

export function addExternal(cluster: Cluster, tag: string, servers?: readonly string[]): Ensemble {
  const subnet = `10.${90 + cluster.site}.${cluster.externals.length}`;
  const external = { tag, name: tag, servers: servers ?? [1, 2, 3].map((number) => `${subnet}.${number}:2181`) };
  cluster.externals.push(external);
  return external;
}

/** Declares `consul`, a DNS name for the servers of the ensemble with the tag `aliasOf`. */
export function addAlias({ externals, site }: Cluster, aliasOf: string): void {
  externals.push({ tag: "consul", name: "consul", servers: [`zookeeper.service.dc${site}.consul:2181`], aliasOf });
}

function addPool(cluster: Cluster, random: Random, prefix: string, size: number): void {
  const first = random.pick([1, 1, 1, 1, 2, 11]);
  const styles = ["pattern", "pattern", "pattern", "list", "variable", "json"] as const;
  // A name without an address may resolve differently at each site.
  const rareStyles = ["dns", "dns", cluster.site === 0 ? "name" : "dns", "ipv6"] as const;
  const pool: Pool = {
    prefix,
    numbers: Array.from({ length: size }, (_, index) => first + index),
    subnet: cluster.site * 10 + cluster.pools.length + 1,
    addressStyle: prefix === "z" && random.chance(15) ? random.pick(rareStyles) : random.pick(styles),
    settings: { disk: random.pick(["ssd", "hdd"]) },
  };
  if (random.chance(10)) Object.assign(pool.settings, generateSystem(random));
  if (random.chance(10)) pool.settings["note"] = '"""\n  A label with\n  two lines\n  """';
  cluster.pools.push(pool);
}

/** Appends a role. Its ports differ from those of the earlier roles of its kind, so that they can share nodes. */
export function addRole(cluster: Cluster, random: Random, kind: Kind): Role {
  const tagOf = (number: number): string => `${kind.replace("-", "")}${number}`;
  let index = 0;
  while (cluster.roles.some(({ tag }) => tag === tagOf(index))) index++;
  const hasUnnamed = cluster.roles.some((role) => role.kind === kind && role.name === undefined);
  const isNamed = kind === "ensemble" || hasUnnamed || (kind !== "masters" && random.chance(50));
  const tag = tagOf(index);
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
  const usual = kind === "ensemble" ? servers : kind === "agents" ? agents : masters;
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
  "mesos-dns": { ttl: "30" },
  "mesos-compose": { service: "{ open_files: 32768 }" },
  m3s: { service: "{ open_files: 32768 }" },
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
    role.settings["zk"] = generateReference(cluster, random);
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
    placeState(role, cluster, random);
  },
  chronos(role, index, cluster, random) {
    findMasters(role, cluster, random);
    role.settings["http_port"] = `${4400 + index}`;
    if (random.chance(20)) role.settings["chronos.user"] = "nobody";
    placeState(role, cluster, random);
  },
  "mesos-dns"(role, index, cluster, random) {
    findMasters(role, cluster, random);
    Object.assign(role.settings, { port: `${8053 + index}`, httpPort: `${8123 + index}`, resolvers: "[10.0.9.53]" });
  },
  "mesos-compose": (role, index) => configureHttpFramework(role, 10_000 + index),
  m3s: (role, index) => {
    configureHttpFramework(role, 10_100 + index);
    Object.assign(role.settings, { K3S_TOKEN: "unset", DS_MYSQL_PASSWORD: "unset" });
  },
};

/** These frameworks don't use ZooKeeper. */
function configureHttpFramework({ settings }: Role, port: number): void {
  Object.assign(settings, { MESOS_MASTER: '"leader.mesos:5050"', FRAMEWORK_PORT: `${port}` });
}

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

/** The setting with the URL of the masters' election. */
export function electionKey(kind: Kind): string {
  return kind === "masters" || kind === "mesos-dns" ? "zk" : "master";
}

function findMasters(role: Role, cluster: Cluster, random: Random): void {
  if (!hasMasters(cluster) || random.chance(25))
    role.settings[electionKey(role.kind)] = generateReference(cluster, random);
}

/** Without `zk`, a framework uses the masters' ensemble, at a path that depends on its name. */
function placeState(role: Role, cluster: Cluster, random: Random): void {
  if (hasMasters(cluster) && random.chance(50)) return;
  const ensemble = random.chance(30) ? random.pick([mainEnsemble(cluster), ...ensemblesOf(cluster)]) : undefined;
  role.settings["zk"] = generateReference(cluster, random, `/${role.tag}`, ensemble);
}

/** The ensemble that Mesos uses. If an edit removed it, references to the result are errors. */
export function mainEnsemble(cluster: Cluster): Ensemble {
  const tag = cluster.election.ensemble;
  return ensemblesOf(cluster).find((each) => each.tag === tag) ?? { tag, name: tag, servers: [] };
}

function mainName(cluster: Cluster): string {
  return mainEnsemble(cluster).name;
}

/** A path in an ensemble: by the ensemble's name, by its alias, or as a literal URL. The default is the masters' election. */
export function generateReference(
  cluster: Cluster,
  random: Random,
  path: string = cluster.election.path,
  { tag, name, servers }: Ensemble = mainEnsemble(cluster),
): string {
  if (random.chance(20)) return `"zk://${random.shuffle(servers).join(",")}${path}"`;
  const alias = cluster.externals.find(({ aliasOf }) => aliasOf === tag);
  return `${alias !== undefined && random.chance(50) ? alias.name : name}${path}`;
}
