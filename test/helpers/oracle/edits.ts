// The edits that an operator makes to a deployed cluster.
import { addRole, chooseHosts, generateDirectory, harmless, pinIds, places, selectorStyles } from "./generate.ts";
import { makeMistake } from "./mistakes.ts";
import { activeRoles, hostsOf, includesHost, poolOf, type Cluster, type Host, type Role } from "./model.ts";
import type { Random } from "./random.ts";

/** Changes the cluster in place. `role` is a random one of its roles. */
type Edit = (cluster: Cluster, role: Role, random: Random) => void;

const edits: Readonly<Record<string, Edit>> = {
  "add a role"(cluster, _role, random) {
    addRole(cluster, random, random.pick(["ensemble", "agents", "marathon", "chronos"] as const));
    moveLastRole(cluster, random);
  },
  "add a role on the nodes of another"(cluster, { kind, hosts }, random) {
    if (kind === "masters") return;
    const added = addRole(cluster, random, kind);
    Object.assign(added, { hosts: [...hosts], observers: [], ids: [], overrides: [] });
    moveLastRole(cluster, random);
  },
  "remove a role"(cluster, role, random) {
    if (random.chance(30)) role.place = "dropped";
    else cluster.roles = cluster.roles.filter((other) => other !== role);
  },
  "reorder the declarations"(cluster, _role, random) {
    cluster.roles = random.shuffle(cluster.roles);
    cluster.includesComeFirst = random.chance(50);
  },
  "move a role to another file"(_cluster, role, random) {
    role.place = random.pick(places);
  },
  "rename a role"(cluster, role, random) {
    if (role.kind === "masters") return;
    const { name } = role;
    const isAlone = cluster.roles.every(
      (other) => other === role || other.kind !== role.kind || other.name !== undefined,
    );
    const losesName = role.kind !== "ensemble" && isAlone && random.chance(30);
    role.name = losesName ? undefined : `${random.pick(["c", "x"])}${role.tag}`;
    if (role.kind === "ensemble") replaceEverywhere(cluster, `${name}/`, `${role.name}/`);
  },
  "rename nodes"(cluster, _role, random) {
    const pool = random.pick(cluster.pools);
    pool.prefix = `n${pool.prefix}`;
  },
  "reverse a node declaration"(cluster, _role, random) {
    const pool = random.pick(cluster.pools);
    const before = hostsOf(pool);
    pool.numbers.reverse();
    for (const role of rolesOnAll(cluster, before)) role.hosts = hostsOf(pool);
  },
  "add two nodes"(cluster, _role, random) {
    const pool = random.pick(cluster.pools);
    const before = hostsOf(pool);
    const last = Math.max(...pool.numbers);
    pool.numbers.splice(random.pick([0, before.length]), 0, last + 1, last + 2);
    for (const role of rolesOnAll(cluster, before)) role.hosts = hostsOf(pool);
  },
  "replace a member"(cluster, role, random) {
    const leaving = random.pick(role.hosts);
    const pool = poolOf(cluster, leaving);
    const joining = { subnet: pool.subnet, number: Math.max(...pool.numbers) + 1 };
    pool.numbers.push(joining.number);
    const position = random.pick([role.hosts.indexOf(leaving), role.hosts.length]);
    removeHosts(role, [leaving]);
    role.hosts.splice(position, 0, joining);
    if (role.ids.length > 0) role.ids.push({ host: joining, id: 40 + joining.number });
  },
  "remove two members"(_cluster, role, random) {
    if (role.hosts.length > 3) removeHosts(role, random.shuffle(role.hosts).slice(0, 2));
  },
  "select other nodes"(cluster, role, random) {
    const hosts = chooseHosts(cluster, random, role.kind);
    removeHosts(
      role,
      role.hosts.filter((host) => !includesHost(hosts, host)),
    );
    role.hosts = hosts;
  },
  "rewrite a selector"(_cluster, role, random) {
    role.selectorStyle = random.pick(selectorStyles);
    if (random.chance(50)) role.hosts = random.shuffle(role.hosts);
  },
  "exchange a voter and an observer"(_cluster, role) {
    const observer = role.observers.shift();
    if (observer !== undefined) role.observers.unshift(...role.hosts.splice(-1, 1, observer));
  },
  "pin or unpin the IDs"(_cluster, role, random) {
    if (role.ids.length > 0) role.ids = [];
    else if (role.kind === "ensemble") pinIds(role, random.pick([1, 1, 2]));
  },
  "set or remove a data directory"(_cluster, role, random) {
    if (role.kind === "marathon" || role.kind === "chronos") return;
    const key = role.kind === "ensemble" ? random.pick(["dataDir", "dataDir", "dataLogDir"]) : "work_dir";
    const directory = { [key]: generateDirectory(role, random) };
    if (key in role.settings) Reflect.deleteProperty(role.settings, key);
    else if (random.chance(50)) Object.assign(role.settings, directory);
    else role.overrides = [{ host: random.pick(role.hosts), settings: directory }];
  },
  "exchange the data directories of two roles"(cluster, role, random) {
    const other = random.pick(activeRoles(cluster, role.kind));
    const key = role.kind === "ensemble" ? "dataDir" : "work_dir";
    const [own, others] = [role.settings[key], other.settings[key]];
    if (own === undefined) return;
    if (others === undefined) Reflect.deleteProperty(role.settings, key);
    else role.settings[key] = others;
    other.settings[key] = own;
  },
  "change a packaging"(_cluster, role) {
    if (role.kind !== "ensemble")
      role.settings["packaging"] = role.settings["packaging"] === "tarball" ? "mesosphere" : "tarball";
    else Object.assign(role.settings, { packaging: "tarball", version: role.settings["version"] ?? "3.8.7" });
  },
  "change a harmless setting"(_cluster, role) {
    Object.assign(role.settings, harmless[role.kind]);
  },
  "make a mistake": (cluster, _role, random) => makeMistake(cluster, random),
};

/** A copy of the cluster after one or two edits, and their names. */
export function editCluster(original: Cluster, random: Random): { cluster: Cluster; names: readonly string[] } {
  const cluster = structuredClone(original);
  const chosen = random.shuffle(Object.entries(edits)).slice(0, random.pick([1, 1, 2]));
  for (const [, edit] of chosen) {
    const roles = activeRoles(cluster);
    if (roles.length > 0) edit(cluster, random.pick(roles), random);
  }
  return { cluster, names: chosen.map(([name]) => name) };
}

function moveLastRole({ roles }: Cluster, random: Random): void {
  const last = roles.splice(-1);
  roles.splice(random.pick([0, 0, roles.length]), 0, ...last);
}

/** The roles that a wildcard would extend to new nodes. */
function rolesOnAll({ roles }: Cluster, hosts: readonly Host[]): readonly Role[] {
  return roles.filter(
    (role) => role.hosts.length === hosts.length && hosts.every((host) => includesHost(role.hosts, host)),
  );
}

function removeHosts(role: Role, hosts: readonly Host[]): void {
  role.hosts = role.hosts.filter((host) => !includesHost(hosts, host));
  role.ids = role.ids.filter(({ host }) => !includesHost(hosts, host));
  role.overrides = role.overrides.filter(({ host }) => !includesHost(hosts, host));
}

function replaceEverywhere(cluster: Cluster, from: string, to: string): void {
  cluster.clients = cluster.clients.map((client) => client.replace(from, to));
  for (const { settings } of cluster.roles.flatMap((role) => [role, ...role.overrides])) {
    for (const [key, value] of Object.entries(settings)) settings[key] = value.replace(from, to);
  }
}
