// The ZooKeeper URLs of a role and their purpose: to locate the masters, or to store the role's own state.
import { isUnknown, type HostPort } from "../../catalog/value.ts";
import type { Cluster, Ensemble, Member, Role, Setting } from "../cluster.ts";
import { memoize } from "../../../support/memoize.ts";
import type { DerivedValue } from "../../targets/derived-value.ts";
import { settingGroups } from "../member-settings.ts";

/** A value of a ZooKeeper option, and the members that have it. */
export interface ZkUse {
  readonly role: Role;
  readonly key: string;
  /** `masters`: locates the masters. `state`: where the role elects its leader and stores its state. */
  readonly purpose: "masters" | "state";
  readonly setting: Setting;
  readonly members: readonly Member[];
  /** Undefined for an option that only contains a path, and for the plain address of a master. */
  readonly servers: readonly HostPort[] | undefined;
  /** Without a trailing slash; empty if it is missing, undefined for an option that only contains servers. */
  readonly path: string | undefined;
}

const purposes: Partial<Readonly<Record<DerivedValue, ZkUse["purpose"]>>> = {
  "masters-zk": "masters",
  "own-zk": "state",
  "own-zk-hosts": "state",
  "own-zk-path": "state",
};

/** The value that mesosc derives for an option that is not set. */
export function derivationOf(role: Role, key: string): DerivedValue | undefined {
  const derivation = role.target.derived[key];
  if (typeof derivation !== "object") return derivation;
  return "from" in derivation ? derivation.from : undefined;
}

/** The ZooKeeper URLs of a role, in the order of its members. Omits URLs whose value is unknown. */
export const zkUses = memoize((role: Role): readonly ZkUse[] => {
  const uses: ZkUse[] = [];
  for (const key of Object.keys(role.target.derived)) {
    const derivation = derivationOf(role, key);
    const purpose = derivation === undefined ? undefined : purposes[derivation];
    if (derivation === undefined || purpose === undefined) continue;
    for (const { setting, members } of settingGroups(role.members, key, "all")) {
      if (isUnknown(setting.value)) continue;
      const servers = derivation !== "own-zk-path" && setting.value.kind === "zk" ? setting.value.servers : undefined;
      uses.push({ role, key, purpose, setting, members, servers, path: pathOf(setting, derivation) });
    }
  }
  return uses;
});

/** Whether a ZooKeeper URL of the role is in a missing secret. */
export function hasUnknownZkUrl(role: Role): boolean {
  return zkKeys(role).some((key) =>
    settingGroups(role.members, key, "all").some(({ setting }) => isUnknown(setting.value)),
  );
}

/** Whether an error was reported about a ZooKeeper URL of the role. */
export function hasInvalidZkUrl(role: Role): boolean {
  return zkKeys(role).some((key) => role.members.some(({ invalidOptions }) => invalidOptions.has(key)));
}

function zkKeys(role: Role): readonly string[] {
  return Object.keys(role.target.derived).filter((key) => (derivationOf(role, key) ?? "") in purposes);
}

function pathOf({ value, text }: Setting, derivation: DerivedValue): string | undefined {
  if (derivation === "own-zk-path") return text.replace(/\/$/, "");
  return derivation === "own-zk-hosts" || value.kind !== "zk" ? undefined : value.path.replace(/\/$/, "");
}

/** Where a role keeps its state by default. */
export function usualStatePath({ kind, name }: Role): string {
  return kind === "masters" ? "/mesos" : `/${name}`;
}

/** The aliases that list all of these servers, the shortest first. */
export function findAliases(ensembles: readonly Ensemble[], servers: readonly HostPort[]): readonly Ensemble[] {
  if (servers.length === 0) return [];
  const listsAll = (alias: Ensemble): boolean =>
    servers.every(({ host, port }) => addressesOf(alias).has(`${host}:${port}`));
  const aliases = ensembles.filter((each) => each.aliasOf !== undefined && listsAll(each));
  return aliases.sort((left, right) => addressesOf(left).size - addressesOf(right).size);
}

/** Returns a function that replaces the servers of an alias with those of the original ensemble. */
export function resolveAliases({ ensembles }: Cluster): (servers: readonly HostPort[]) => readonly HostPort[] {
  const aliases = ensembles.filter(({ aliasOf }) => aliasOf !== undefined);
  return (servers) => {
    const [alias] = findAliases(aliases, servers);
    const original = alias && ensembles.find(({ name }) => name === alias.aliasOf);
    return original?.servers.map(({ clientHost: host, clientPort: port }) => ({ host, port })) ?? servers;
  };
}

/** Whether a role finds the masters through the ensemble or an alias of it, or stores its state there. */
export function usesEnsemble(role: Role, ensemble: Ensemble, { ensembles }: Cluster): boolean {
  return ensembles
    .filter((each) => each === ensemble || each.aliasOf === ensemble.name)
    .some((each) => serversOf(role).some((address) => addressesOf(each).has(address)));
}

const serversOf = memoize((role: Role) =>
  zkUses(role).flatMap(({ servers }) => (servers ?? []).map(({ host, port }) => `${host}:${port}`)),
);

const addressesOf = memoize(
  ({ servers }: Ensemble) =>
    new Set(
      servers.flatMap(({ host, clientHost, clientPort }) => [`${host}:${clientPort}`, `${clientHost}:${clientPort}`]),
    ),
);

/** Maps the names and addresses of a node to one canonical form, so that hosts can be compared. */
export type SameHost = (host: string) => string;

export function sameHost({ nodes, ensembles }: Cluster): SameHost {
  const byName = new Map(nodes.map((node) => [node.name.toLowerCase(), node]));
  for (const { clientHost, host, member } of ensembles.flatMap(({ servers }) => servers))
    if (member !== undefined && clientHost !== host) byName.set(clientHost, member.node);
  return (host) => {
    const bare = host.replace(/^\[(.*)\]$/, "$1").toLowerCase();
    const node = byName.get(bare);
    const spelling = node === undefined ? bare : (node.address?.text ?? node.name).toLowerCase();
    return spelling === "localhost" ? "127.0.0.1" : spelling;
  };
}
