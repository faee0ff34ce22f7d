// Edits that lose no data and split no quorum, either because they change no state or because `mesosc apply` moves it safely.
import { addAlias, addRole, harmless, mainEnsemble, pinIds, selectorStyles } from "./generate.ts";
import { activeRoles, frameworks, includesHost, poolOf, statefulFrameworks } from "./model.ts";
import type { Cluster, Host, Kind, Role } from "./model.ts";
import type { Random } from "./random.ts";

export interface HarmlessEdit {
  /** The kinds of role that it applies to. If the list is empty, it applies to all. */
  readonly kinds: readonly Kind[];
  /** Establishes a precondition, before the first compile. */
  readonly prepare?: (cluster: Cluster, role: Role, random: Random) => void;
  /** Changes the cluster in place. It changes nothing if the edit would not be harmless. */
  readonly make: (cluster: Cluster, role: Role, random: Random) => void;
}

export const harmlessEdits: Readonly<Record<string, HarmlessEdit>> = {
  "tune a role": {
    kinds: [],
    // A running agent refuses to restart with other attributes.
    make: (_cluster, { kind, settings }) =>
      Object.assign(settings, kind === "agents" ? { gc_delay: "72h" } : harmless[kind]),
  },
  "rewrite a selector": {
    kinds: [],
    make(_cluster, role, random) {
      role.selectorStyle = random.pick(selectorStyles.filter((style) => style !== role.selectorStyle));
    },
  },
  "grow an ensemble with pinned IDs": {
    kinds: ["ensemble"],
    prepare: ensurePinnedIds,
    make(cluster, role) {
      for (const neighbor of role.hosts.slice(0, 2)) addMember(cluster, role, neighbor);
    },
  },
  "replace a server with pinned IDs": {
    kinds: ["ensemble"],
    prepare: ensurePinnedIds,
    make(cluster, role, random) {
      const leaving = random.pick(role.hosts);
      // If two ensembles lose their only common host, the second one becomes a first instance, and gets the other's directory.
      if (sharesHosts(cluster, role)) return;
      addMember(cluster, role, leaving);
      removeHosts(role, [leaving]);
    },
  },
  "change a client port": {
    kinds: ["ensemble"],
    make: (_cluster, role) => Object.assign(role.settings, { clientPort: "2281" }),
  },
  "use an alias of the ensemble": {
    kinds: ["masters", ...statefulFrameworks],
    make(cluster) {
      if (cluster.externals.some(({ aliasOf }) => aliasOf !== undefined)) return;
      const { tag, name } = mainEnsemble(cluster);
      addAlias(cluster, tag);
      replaceEverywhere(cluster, name, "consul");
    },
  },
  "replace some servers of an external ensemble": {
    kinds: statefulFrameworks,
    prepare(cluster, role) {
      cluster.externals.push({
        tag: "rented",
        name: "rented",
        servers: ["10.7.0.1:2181", "10.7.0.2:2181", "10.7.0.3:2181"],
      });
      role.settings["zk"] = `rented/${role.tag}`;
    },
    make({ externals }, _role, random) {
      const external = externals.find(({ tag }) => tag === "rented");
      // Without a server in common, the new ones may be a different ensemble.
      const kept = random.pick([1, 2]);
      if (external !== undefined)
        external.servers = external.servers.map((server, index) =>
          index < kept ? server : `10.7.1.${index + 1}:2181`,
        );
    },
  },
  "rename nodes": {
    kinds: [],
    make(cluster, role, random) {
      const pool = poolOf(cluster, random.pick(role.hosts));
      const isInDirectory = JSON.stringify(cluster.roles).includes("node.name");
      if (pool.addressStyle !== "name" && !isInDirectory) pool.prefix = `n${pool.prefix}`;
    },
  },
  "rename the ensemble that Mesos uses": {
    kinds: ["masters", ...statefulFrameworks],
    make(cluster) {
      const { ensemble } = cluster.election;
      const role = activeRoles(cluster).find(({ tag }) => tag === ensemble);
      const renamed = role ?? cluster.externals.find(({ tag }) => tag === ensemble);
      if (renamed !== undefined && (role === undefined || !sharesHosts(cluster, role)))
        renameEnsemble(cluster, renamed, `${renamed.name}-new`);
    },
  },
  "rename agents, or a framework with its own path": {
    kinds: ["agents", ...statefulFrameworks],
    make(cluster, role) {
      const hasPath = role.kind === "agents" || "zk" in role.settings;
      if (hasPath && !sharesHosts(cluster, role)) role.name = `${role.name ?? role.tag}-new`;
    },
  },
  "add or remove an agent": {
    kinds: ["agents"],
    make(cluster, role, random) {
      const host = random.pick(role.hosts);
      if (random.chance(50)) addMember(cluster, role, host);
      else if (!sharesHosts(cluster, role)) removeHosts(role, [host]);
    },
  },
  "add agents or a framework on new hosts": {
    kinds: ["agents"],
    make(cluster, _role, random) {
      moveToNewHosts(cluster, addRole(cluster, random, random.pick(["agents", ...cluster.stack.frameworks] as const)));
    },
  },
  "remove agents or a framework": {
    kinds: ["agents", ...frameworks],
    make(cluster, role) {
      if (!sharesHosts(cluster, role)) cluster.roles = cluster.roles.filter((other) => other !== role);
    },
  },
  "move a framework to other hosts": {
    kinds: frameworks,
    make(cluster, role) {
      if (!sharesHosts(cluster, role)) moveToNewHosts(cluster, role);
    },
  },
  "let a second Marathon take over the hosts of a retired one": {
    kinds: ["marathon"],
    prepare(cluster, _role, random) {
      if (activeRoles(cluster, "marathon").length === 1) moveToNewHosts(cluster, addRole(cluster, random, "marathon"));
    },
    make(cluster, retired) {
      const successor = activeRoles(cluster, "marathon").find((other) => other !== retired);
      // On a shared host, the successor would get the other's service, which no rollout can do.
      if (successor === undefined || sharesHosts(cluster, retired)) return;
      cluster.roles = cluster.roles.filter((other) => other !== retired);
      successor.hosts.push(...retired.hosts.filter((host) => !includesHost(successor.hosts, host)));
    },
  },
  "move the data directory of servers or masters": {
    kinds: ["ensemble", "masters"],
    make(_cluster, { kind, tag, settings }, random) {
      const key = kind === "masters" ? "work_dir" : random.pick(["dataDir", "dataLogDir"]);
      settings[key] = `"/moved/${tag}"`;
    },
  },
};

/** Returns the tag of the role that the edit applies to. Adds such a role if the cluster has none. */
export function prepareFor({ kinds, prepare }: HarmlessEdit, cluster: Cluster, random: Random): string {
  const roles = activeRoles(cluster, ...kinds);
  const available: readonly Kind[] = ["ensemble", "agents", ...cluster.stack.frameworks];
  const missing = (): Kind => random.pick(kinds.filter((kind) => available.includes(kind)));
  const role = roles.length > 0 ? random.pick(roles) : addRole(cluster, random, missing());
  prepare?.(cluster, role, random);
  return role.tag;
}

function ensurePinnedIds(_cluster: Cluster, role: Role): void {
  if (role.ids.length === 0) pinIds(role, 1);
}

/** If two roles of a kind share a host, their names and their order decide their services and default directories. */
function sharesHosts(cluster: Cluster, role: Role): boolean {
  const hostsIn = ({ hosts, observers }: Role): readonly Host[] => [...hosts, ...observers];
  const others = activeRoles(cluster, role.kind).filter((other) => other !== role);
  return others.flatMap(hostsIn).some((host) => includesHost(hostsIn(role), host));
}

/** Declares a node in the pool of `neighbor`. */
export function addHost(cluster: Cluster, neighbor: Host): Host {
  const { subnet, numbers } = poolOf(cluster, neighbor);
  const number = Math.max(...numbers) + 1;
  numbers.push(number);
  return { subnet, number };
}

function addMember(cluster: Cluster, role: Role, neighbor: Host): void {
  const host = addHost(cluster, neighbor);
  role.hosts.push(host);
  if (role.ids.length > 0) role.ids.push({ host, id: Math.max(...role.ids.map(({ id }) => id)) + 1 });
}

export function moveToNewHosts(cluster: Cluster, role: Role): void {
  selectHosts(
    role,
    role.hosts.map((host) => addHost(cluster, host)),
  );
}

export function selectHosts(role: Role, hosts: readonly Host[]): void {
  removeHosts(
    role,
    role.hosts.filter((host) => !includesHost(hosts, host)),
  );
  role.hosts = [...hosts];
}

export function removeHosts(role: Role, hosts: readonly Host[]): void {
  role.hosts = role.hosts.filter((host) => !includesHost(hosts, host));
  role.ids = role.ids.filter(({ host }) => !includesHost(hosts, host));
  role.overrides = role.overrides.filter(({ host }) => !includesHost(hosts, host));
}

export function renameEnsemble(cluster: Cluster, ensemble: Pick<Role, "name">, name: string): void {
  replaceEverywhere(cluster, `${ensemble.name}`, name);
  ensemble.name = name;
}

/** Replaces the name of an ensemble in references such as `main/mesos` and `[main]`. */
function replaceEverywhere(cluster: Cluster, from: string, to: string): void {
  const reference = new RegExp(`(?<=^|[ [])${from}(?=[/\\]])`);
  cluster.clients = cluster.clients.map((client) => client.replace(reference, to));
  for (const { settings } of cluster.roles.flatMap((role) => [role, ...role.overrides])) {
    for (const [key, value] of Object.entries(settings)) settings[key] = value.replace(reference, to);
  }
}
