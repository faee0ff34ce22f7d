// The edits that an operator makes to a deployed cluster.
import { addExternal, addRole, chooseHosts, electionKey, generateDirectory, generateReference } from "./generate.ts";
import { harmless, mainEnsemble, pinIds, places, selectorStyles } from "./generate.ts";
import { addHost, harmlessEdits, moveToNewHosts, removeHosts, renameEnsemble, selectHosts } from "./harmless-edits.ts";
import { makeMistake } from "./mistakes.ts";
import { activeRoles, ensemblesOf, hostsOf, includesHost, isFramework, statefulFrameworks } from "./model.ts";
import type { Cluster, Ensemble, Host, Role } from "./model.ts";
import type { Random } from "./random.ts";

/** Changes the cluster in place. `role` is a random one of its roles. */
type Edit = (cluster: Cluster, role: Role, random: Random) => void;

const edits: Readonly<Record<string, Edit>> = {
  "add a role"(cluster, _role, random) {
    addRole(
      cluster,
      random,
      random.pick(["ensemble", "ensemble", "agents", "agents", ...cluster.stack.frameworks] as const),
    );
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
    const name = `${random.pick(["c", "x"])}${role.tag}`;
    const isAlone = cluster.roles.every(
      (other) => other === role || other.kind !== role.kind || other.name !== undefined,
    );
    if (role.kind === "ensemble") renameEnsemble(cluster, role, name);
    else role.name = isAlone && random.chance(30) ? undefined : name;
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
    const joining = addHost(cluster, leaving);
    const position = random.pick([role.hosts.indexOf(leaving), role.hosts.length]);
    removeHosts(role, [leaving]);
    role.hosts.splice(position, 0, joining);
    if (role.ids.length > 0) role.ids.push({ host: joining, id: 40 + joining.number });
  },
  "remove two members"(_cluster, role, random) {
    if (role.hosts.length > 3) removeHosts(role, random.shuffle(role.hosts).slice(0, 2));
  },
  "select other nodes"(cluster, role, random) {
    selectHosts(role, chooseHosts(cluster, random, role.kind));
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
    if (isFramework(role.kind)) return;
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
  "move the election to another ensemble": (cluster, _role, random) => moveElection(cluster, random),
  "change a client port"(_cluster, { kind, settings }) {
    if (kind === "ensemble") settings["clientPort"] = "2281";
  },
  "make a harmless edit"(cluster, _role, random) {
    const { kinds, make } = random.pick(Object.values(harmlessEdits));
    const roles = activeRoles(cluster, ...kinds);
    if (roles.length > 0) make(cluster, random.pick(roles), random);
  },
  "make a mistake": (cluster, _role, random) => makeMistake(cluster, random),
};

/** Edits that may separate a framework from its state. `role` is Marathon or Chronos. */
const frameworkEdits: Readonly<Record<string, Edit>> = {
  "move the masters to another ensemble": (cluster, _role, random) => moveElection(cluster, random),
  "move a framework to another ensemble"(cluster, role, random) {
    const path = /\/[\w/]+(?="?$)/.exec(role.settings["zk"] ?? "")?.[0] ?? `/${role.name ?? role.kind}`;
    role.settings["zk"] = generateReference(cluster, random, path, chooseOtherEnsemble(cluster, random));
  },
  "change or remove a framework's path"(cluster, role, random) {
    if (random.chance(30)) Reflect.deleteProperty(role.settings, "zk");
    else role.settings["zk"] = generateReference(cluster, random, `/${role.tag}b`);
  },
  "move a framework to other hosts, perhaps with a new name or path"(cluster, role, random) {
    moveToNewHosts(cluster, role);
    if (random.chance(50)) role.name = `moved${role.tag}`;
    if (random.chance(50)) role.settings["zk"] = generateReference(cluster, random, `/${role.tag}b`);
  },
  "give a framework the hosts of another, perhaps with its path"(cluster, role, random) {
    const retired = activeRoles(cluster, role.kind).find((other) => other !== role);
    if (retired === undefined) return;
    cluster.roles = cluster.roles.filter((other) => other !== retired);
    selectHosts(role, retired.hosts);
    if (random.chance(50))
      role.settings["zk"] = retired.settings["zk"] ?? `${mainEnsemble(cluster).name}/${retired.name ?? retired.kind}`;
  },
};

/** A copy of the cluster after one or two edits, and their names. */
export function editCluster(original: Cluster, random: Random): { cluster: Cluster; names: readonly string[] } {
  const cluster = structuredClone(original);
  const chosen = random.shuffle(Object.entries(edits)).slice(0, random.pick([1, 1, 2]));
  const names: string[] = [];
  const frameworks = activeRoles(cluster, ...statefulFrameworks);
  if (frameworks.length > 0 && random.chance(45)) {
    const [name, edit] = random.pick(Object.entries(frameworkEdits));
    edit(cluster, random.pick(frameworks), random);
    names.push(name);
    chosen.pop();
  }
  for (const [, edit] of chosen) {
    const roles = activeRoles(cluster);
    if (roles.length > 0) edit(cluster, random.pick(roles), random);
  }
  return { cluster, names: [...names, ...chosen.map(([name]) => name)] };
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

/** Declares an external ensemble if Mesos uses the only one. */
function chooseOtherEnsemble(cluster: Cluster, random: Random): Ensemble {
  const others = ensemblesOf(cluster).filter(({ tag }) => tag !== cluster.election.ensemble);
  return others.length > 0 ? random.pick(others) : addExternal(cluster, "fresh");
}

/** Also updates the roles that have the masters' URL. A framework without its own `zk` follows the masters. */
function moveElection(cluster: Cluster, random: Random): void {
  cluster.election.ensemble = chooseOtherEnsemble(cluster, random).tag;
  for (const { kind, settings } of cluster.roles)
    if (electionKey(kind) in settings) settings[electionKey(kind)] = generateReference(cluster, random);
}
