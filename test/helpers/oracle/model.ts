// A generated cluster as plain data, which the edits change and print.ts turns into cluster files.

/** Values as they are written in a cluster file: `{ tickTime: "2s" }`. */
export type Settings = Record<string, string>;

/** One `node` declaration, such as `node z[1..3] at 10.0.1.[1..3]`. */
export interface Pool {
  prefix: string;
  numbers: number[];
  readonly subnet: number;
  readonly addressStyle: "pattern" | "list" | "variable" | "json" | "dns" | "ipv6" | "name";
  readonly settings: Settings;
  /** The numbers of the hosts that have moved to another address. */
  readdressed?: readonly number[];
}

/** A host keeps its pool and its number when its node is renamed. */
export interface Host {
  readonly subnet: number;
  readonly number: number;
}

export const frameworks = ["marathon", "chronos", "mesos-dns", "mesos-compose", "m3s"] as const;
export type Framework = (typeof frameworks)[number];
export type Kind = "ensemble" | "masters" | "agents" | Framework;

/** The frameworks that store their state, and elect their leader, in ZooKeeper. */
export const statefulFrameworks: readonly Kind[] = ["marathon", "chronos"];

export function isFramework(kind: Kind): kind is Framework {
  return frameworks.some((framework) => framework === kind);
}

/** Where a role is declared. An amended or dropped role is in a base file, which the main file amends. */
export type Place = "main" | "included" | "glob" | "amended" | "dropped";

export interface Role {
  readonly kind: Kind;
  /** Stays the same when the role is renamed. It is an environment variable, so it appears in the role's generated files. */
  readonly tag: string;
  name: string | undefined;
  place: Place;
  hosts: Host[];
  observers: Host[];
  selectorStyle: "list" | "pattern" | "wildcard" | "group";
  ids: { readonly host: Host; readonly id: number }[];
  settings: Settings;
  overrides: { readonly host: Host; readonly settings: Settings }[];
}

/** An ensemble that is declared with `servers`. */
export interface External {
  /** Stays the same when the ensemble is renamed. */
  readonly tag: string;
  name: string;
  servers: readonly string[];
  /** The tag of another ensemble. */
  readonly aliasOf?: string;
}

/** An operating system, with software that runs on it. */
export interface Stack {
  readonly cluster: Settings;
  readonly roles: Readonly<Record<Kind, Settings>>;
  readonly frameworks: readonly Framework[];
}

/** How a cluster reads its nodes from JSON. Apart from the default IDs, none of this may affect the generated files. */
export interface DataForm {
  /** The pools in the JSON file. The nodes of the others are declared one by one, with the same labels. */
  readonly subnets: readonly number[];
  readonly layout: "one map" | "a map for each pool";
  readonly addressField: "address" | "ip" | "ansible_host" | "private_ip";
  readonly isFromTerraform: boolean;
  /** The tags of the roles that select their members, observers and overrides by label. */
  readonly labeledRoles: readonly string[];
  /** The hosts whose labels, or addresses, are wrong in the data, and corrected by `amend node`. */
  readonly amendedLabels: readonly Host[];
  readonly amendedAddresses: readonly Host[];
  /** The hosts whose entry has a copy with another name, which `drop node` removes. */
  readonly droppedTwins: readonly Host[];
  /** The seed for the order of all keys. */
  readonly keyOrder: number;
}

export interface Cluster {
  name: string;
  /** Starts the name of each cluster file, so that two clusters can be checked together. */
  filePrefix: string;
  /** Clusters at different sites have no address in common. */
  readonly site: number;
  /** Where the masters hold their election: the tag of an ensemble, and a path. */
  readonly election: { ensemble: string; readonly path: string };
  readonly stack: Stack;
  pools: Pool[];
  roles: Role[];
  externals: External[];
  /** Whole declarations. */
  clients: string[];
  includesComeFirst: boolean;
  /** Undefined if all nodes are handwritten. */
  data?: DataForm | undefined;
}

export function hostsOf({ subnet, numbers }: Pool): Host[] {
  return numbers.map((number) => ({ subnet, number }));
}

export function poolOf({ pools }: Cluster, { subnet }: Host): Pool {
  return pools.find((pool) => pool.subnet === subnet) as Pool;
}

export function nameOf(cluster: Cluster, host: Host): string {
  return `${poolOf(cluster, host).prefix}${host.number}`;
}

export function addressOf(cluster: Cluster, host: Host): string {
  const { addressStyle, subnet, readdressed = [] } = poolOf(cluster, host);
  if (addressStyle === "name") return nameOf(cluster, host);
  const number = readdressed.includes(host.number) ? host.number + 120 : host.number;
  if (addressStyle === "dns") return `host${number}.net${subnet}.example.com`;
  return addressStyle === "ipv6" ? `fd00:${subnet}::${number}` : `10.0.${subnet}.${number}`;
}

export function includesHost(hosts: readonly Host[], { subnet, number }: Host): boolean {
  return hosts.some((host) => host.subnet === subnet && host.number === number);
}

/** A role without a member from data keeps its names, because the default IDs would depend on who else has its label. */
export function usesLabels({ data }: Cluster, { tag, hosts }: Role): boolean {
  return data?.labeledRoles.includes(tag) === true && hosts.some(({ subnet }) => data.subnets.includes(subnet));
}

/** The roles that aren't dropped. */
export function activeRoles({ roles }: Cluster, ...kinds: readonly Kind[]): Role[] {
  return roles.filter(({ kind, place }) => place !== "dropped" && (kinds.length === 0 || kinds.includes(kind)));
}

/** A managed or an external ensemble. */
export type Ensemble = Readonly<Pick<External, "tag" | "name" | "servers">>;

/** Excludes aliases. The servers of a managed ensemble are its voters: `["10.0.1.1:2181", …]`. */
export function ensemblesOf(cluster: Cluster): readonly Ensemble[] {
  const managed = activeRoles(cluster, "ensemble").map(({ tag, name = tag, hosts, settings }) => {
    const addresses = hosts
      .map((host) => addressOf(cluster, host))
      .map((each) => (each.includes(":") ? `[${each}]` : each));
    return { tag, name, servers: addresses.map((address) => `${address}:${settings["clientPort"] ?? 2181}`) };
  });
  return [...managed, ...cluster.externals.filter(({ aliasOf }) => aliasOf === undefined)];
}

/** The label that has the IDs of a role's servers, if each of them has a pinned one. */
export function idLabelOf(cluster: Cluster, role: Role): string | undefined {
  const pinned = role.ids.map(({ host }) => host);
  const isComplete = [...role.hosts, ...role.observers].every((host) => includesHost(pinned, host));
  return isComplete && usesLabels(cluster, role) ? `number_in_${role.tag}` : undefined;
}
