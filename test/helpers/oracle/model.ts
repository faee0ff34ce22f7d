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
}

/** A host keeps its pool and its number when its node is renamed. */
export interface Host {
  readonly subnet: number;
  readonly number: number;
}

export type Kind = "ensemble" | "masters" | "agents" | "marathon" | "chronos";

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
  readonly name: string;
  readonly servers: readonly string[];
  /** The tag of a managed ensemble, or the name of an external one. */
  readonly aliasOf?: string;
}

/** An operating system, with software that runs on it. */
export interface Stack {
  readonly cluster: Settings;
  readonly roles: Readonly<Record<Kind, Settings>>;
}

export interface Cluster {
  readonly stack: Stack;
  pools: Pool[];
  roles: Role[];
  externals: External[];
  /** Whole declarations. */
  clients: string[];
  includesComeFirst: boolean;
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
  const { addressStyle, subnet } = poolOf(cluster, host);
  if (addressStyle === "name") return nameOf(cluster, host);
  if (addressStyle === "dns") return `host${host.number}.net${subnet}.example.com`;
  return addressStyle === "ipv6" ? `fd00:${subnet}::${host.number}` : `10.0.${subnet}.${host.number}`;
}

export function includesHost(hosts: readonly Host[], { subnet, number }: Host): boolean {
  return hosts.some((host) => host.subnet === subnet && host.number === number);
}

/** The roles that aren't dropped. */
export function activeRoles({ roles }: Cluster, ...kinds: readonly Kind[]): Role[] {
  return roles.filter(({ kind, place }) => place !== "dropped" && (kinds.length === 0 || kinds.includes(kind)));
}
