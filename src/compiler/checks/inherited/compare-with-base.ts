// Finds what a cluster must not share with the cluster that it amends: its name, hosts, ZooKeeper paths and secrets.
import { ifKnown, isSameText } from "../../../support/secret.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { advise, assignment } from "../../diagnostics/advice.ts";
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { atJsonCall } from "../../link/values/json-diagnostics.ts";
import { inClusterFile, spanText } from "../../text/source.ts";
import type { Linked } from "../../link/link.ts";
import { joinNames } from "../../link/names/collapse-ranges.ts";
import type { Client } from "../../model/clients/client.ts";
import {
  ensembleAt,
  routableAddresses,
  serverAddress,
  zkStatesOf,
  type ZkState,
} from "../../model/clients/zk-state.ts";
import type { Cluster, EnsembleServer, Node, Role, Setting } from "../../model/cluster.ts";
import { isLoopback } from "../../model/network/loopback.ts";
import { normalHost } from "../../model/network/normal-host.ts";
import { roleTitle } from "../../model/role-title.ts";
import { isWritten, settingSpan, spanKey, writtenKey } from "../../model/spans.ts";
import ensembleOutdated, { findOutdatedLists } from "../clients/ensemble-outdated.ts";
import { clusterOverlap, secretShared, valueInherited } from "../codes.ts";

/** The help of these codes already says which amendment to write. */
export const baseCodes: ReadonlySet<string> = new Set([clusterOverlap.code, secretShared.code, valueInherited.code]);

export function compareWithBase(own: Linked, other: Linked): readonly Diagnostic[] {
  const [cluster, base] = [own.cluster, other.cluster];
  if (cluster === undefined || base === undefined) return [];
  const hosts = sharedHosts(cluster, base);
  const paths = hosts.length > 0 ? [] : [...sharedPaths(cluster, base), ...sharedClientPaths(cluster, base)];
  // With hosts in common, the cluster has the base's ensembles itself.
  const lists = hosts.length > 0 ? [] : [...findOutdatedLists(cluster, () => [base])];
  const outdated = lists.map((finding) => diagnose(ensembleOutdated, finding.span, finding));
  const overlaps = [...sharedName(cluster, base), ...hosts, ...paths, ...outdated];
  const values = [
    ...sharedSecrets(own, other, base.name),
    ...sharedHostData(own, base),
    ...sharedAddresses(cluster, base),
    ...sharedAliases(cluster, base),
    ...sharedSources(cluster, base),
    ...sharedCommands(cluster, base),
    ...sharedClients(cluster, base),
  ];
  // A value that the cluster's own files repeat is shared on purpose.
  const inherited = values.map(atJsonCall).filter(({ span }) => own.inheritance?.sources.has(span.source));
  return firstOfEach([...overlaps.map(atJsonCall), ...inherited], ({ code, span }) => `${code.code} ${spanKey(span)}`);
}

function sharedName({ name, span }: Cluster, base: Cluster): Diagnostic[] {
  if (name !== base.name) return [];
  const message = `this cluster has the same name as the cluster that it amends, \`${name}\``;
  const help = "give it its own name with `amend cluster NAME`, so that the two can't share a state file";
  return [diagnose(clusterOverlap, span, { message, label: "same name", help })];
}

function hostOf({ address, name }: Node): string {
  return normalHost(address?.text ?? name);
}

/** Excludes nodes without a role, such as a monitoring host that serves both clusters. */
function managedNodes({ roles }: Cluster): Node[] {
  return [...new Set(roles.flatMap(({ members }) => members.map(({ node }) => node)))];
}

function sharedHosts(cluster: Cluster, base: Cluster): Diagnostic[] {
  const taken = new Set(managedNodes(base).map(hostOf));
  const shared = managedNodes(cluster).filter((node) => taken.has(hostOf(node)));
  return [...groupBy(shared, ({ address, span }) => inClusterFile(address?.span ?? span))].map(([span, found]) => {
    const nodes = found.map(({ name }) => name);
    const message = `${joinNames(nodes)} ${nodes.length === 1 ? "is also a host" : "are also hosts"} of cluster \`${base.name}\``;
    const [{ entry, span: pattern }] = found;
    const help =
      entry === undefined
        ? "set other addresses with `amend node PATTERN at ADDRESSES`, or remove the nodes with `drop node PATTERN`"
        : `read this cluster's hosts from its own file, with \`amend node ${spanText(pattern)} from json("PATH")\``;
    return diagnose(clusterOverlap, span, { message, label: "used by both clusters", help, nodes });
  });
}

/** A JSON file with the address of the base's node describes that host, and not the one that has the node's name in this cluster. */
function sharedHostData({ cluster, nodeLookups }: Linked, base: Cluster): Diagnostic[] {
  const fileOf = ({ address }: Node): string | undefined => address?.span.source.uri;
  const baseNodes = new Map(base.nodes.map((node) => [node.name, node]));
  const replaced = (cluster?.nodes ?? []).filter((node) => {
    const original = baseNodes.get(node.name);
    return original !== undefined && hostOf(original) !== hostOf(node) && fileOf(original) !== fileOf(node);
  });
  const baseFiles = new Map(replaced.map(({ name }) => [name, baseNodes.get(name)?.address?.span.source.uri]));
  const reads = [
    ...nodeLookups.flatMap(({ source, names }) => names.map((name) => ({ source, name }))),
    ...replaced.flatMap(({ name, settings }) =>
      Array.from(settings.values(), ({ span }) => ({ source: span.source, name })),
    ),
  ].filter(({ source, name }) => baseFiles.get(name) === source.uri);
  return [...groupBy(reads, ({ source }) => source.readBy)].map(([call, all]) => {
    const message = `this cluster reads values for ${joinNames(all.map(({ name }) => name))} from ${all[0].source.name}, which describes the hosts of cluster \`${base.name}\``;
    const help = "read them from this cluster's own file, in an amendment or with `${cluster.name}` in the path";
    return diagnose({ ...valueInherited, severity: "error" }, call, { message, label: "describes other hosts", help });
  });
}

function settingsOf({ members }: Role): Setting[] {
  return [...new Set(members.flatMap(({ settings }) => [...settings.values()]))];
}

/** The paths that a cluster's roles use, each as `host:port/path` for every address of its ensemble. */
function pathsOf(cluster: Cluster): readonly { role: Role; setting: Setting; path: string }[] {
  const urlsOf = (role: Role): readonly ZkState[] =>
    settingsOf(role).flatMap((setting) => {
      const { value } = setting;
      if (value.kind !== "zk" || value.path === "" || value.servers.length === 0) return [];
      const addresses = value.servers.map(({ host, port }) => serverAddress(cluster, host, port));
      return { role, setting, path: value.path, ensemble: ensembleAt(cluster, addresses) };
    });
  return cluster.roles
    .flatMap((role) => [...urlsOf(role), ...zkStatesOf(role, cluster)])
    .flatMap((use) => routableAddresses(use.ensemble).map((address) => ({ ...use, path: address + use.path })));
}

function sharedPaths(cluster: Cluster, base: Cluster): Diagnostic[] {
  const taken = new Set(pathsOf(base).map(({ path }) => path));
  const shared = firstOfEach(
    pathsOf(cluster).filter(({ path }) => taken.has(path)),
    ({ setting }) => setting,
  );
  // Agents and frameworks derive their URL from that of the masters.
  return firstOfEach(shared, ({ path }) => path).map(({ role, setting, path }) => {
    const message = `the ZooKeeper path of ${roleTitle(role)}, ${path}, is also used by cluster \`${base.name}\``;
    const help = "amend the role with another path, or the ensemble with other `servers`";
    return diagnose(clusterOverlap, settingSpan(setting, role), { message, label: "used by both clusters", help });
  });
}

/** Undefined for a loopback address, which is a different server on each host. */
function serverKey({ clientHost, clientPort }: EnsembleServer): string | undefined {
  return isLoopback(clientHost) ? undefined : `${normalHost(clientHost)}:${clientPort}`;
}

/** An alias stands for its original. A command-line tool owns no data. */
function clientPathsOf({ zk, product }: Client, { ensembles }: Cluster): string[] {
  if (zk === undefined || product?.interactive === true) return [];
  const ensemble = ensembles.find(({ name }) => name === zk.ensemble);
  const { servers = [] } = ensembles.find(({ name }) => name === ensemble?.aliasOf) ?? ensemble ?? {};
  return servers.flatMap((server) => serverKey(server) ?? []).map((server) => `${server}${zk.path || "/"}`);
}

function sharedClientPaths(cluster: Cluster, base: Cluster): Diagnostic[] {
  const taken = new Set(base.clients.flatMap((client) => clientPathsOf(client, base)));
  return cluster.clients.flatMap((client) => {
    const { name, zk } = client;
    const path = clientPathsOf(client, cluster).find((each) => taken.has(each));
    if (zk === undefined || path === undefined) return [];
    const message = `the ZooKeeper path of client \`${name}\`, ${path}, is also used by cluster \`${base.name}\``;
    const help = advise`set ${assignment({ kind: "client", name }, "zk", `${zk.ensemble}/${cluster.name}/${name}`)} in \`amend client ${name}\`, or amend the ensemble with other \`servers\``;
    return [diagnose(clusterOverlap, zk.span, { message, label: "used by both clusters", help })];
  });
}

/** Only a warning, because a name such as `zookeeper.service.consul` can resolve differently in each environment. */
function sharedAliases(cluster: Cluster, base: Cluster): Diagnostic[] {
  const taken = new Set(base.ensembles.flatMap(({ servers }) => servers.map(serverKey)));
  taken.delete(undefined);
  const managed = new Set(cluster.ensembles.filter(({ external }) => !external).map(({ name }) => name));
  return cluster.ensembles.flatMap(({ name, aliasOf, servers }) => {
    const shared = servers.find((server) => taken.has(serverKey(server)));
    if (aliasOf === undefined || !managed.has(aliasOf) || shared === undefined) return [];
    const message = `the clients of alias \`${name}\` would connect to cluster \`${base.name}\`, at ${shared.clientHost}`;
    const help = `set this cluster's addresses with \`amend ensemble ${name} { servers = […] }\``;
    return [diagnose(valueInherited, shared.span, { message, label: "same in both clusters", help })];
  });
}

/** These addresses replace DNS names in firewall rules, so the wrong ones cut the servers off from each other. */
function sharedSources(cluster: Cluster, base: Cluster): Diagnostic[] {
  const taken = new Set(
    managedNodes(base).flatMap(({ sourceAddresses = [] }) => sourceAddresses.map(({ text }) => text)),
  );
  return managedNodes(cluster).flatMap(({ sourceAddresses }) => {
    const shared = sourceAddresses?.find(({ text }) => taken.has(text));
    if (shared === undefined) return [];
    const message = `\`source_addresses\` has ${shared.text}, which the nodes of cluster \`${base.name}\` connect from`;
    const help = "amend `source_addresses` with the addresses of this cluster's nodes, or a firewall may block them";
    return [diagnose(valueInherited, shared.span, { message, label: "same in both clusters", help })];
  });
}

function sharedSecrets(own: Linked, other: Linked, base: string): Diagnostic[] {
  // Paths are relative to the file that contains them.
  const taken = new Set(other.secretUses.map(({ name, span }) => `${span.source.uri} ${name}`));
  const shared = own.secretUses.filter(({ name, span }) => taken.has(`${span.source.uri} ${name}`));
  return [...groupBy(shared, ({ span }) => span)].map(([span, uses]) => {
    const message = `cluster \`${base}\` also uses ${formatList(uses.map(({ name }) => `\`${name}\``))}`;
    const help = "set another secret with `amend`, or use `${cluster.name}` in the secret's name";
    return diagnose(secretShared, span, { message, label: "same secret in both clusters", help });
  });
}

/** The options with which a daemon announces its own host. */
const announcing: ReadonlySet<string> = new Set(["hostname", "advertise_ip"]);

function sharedAddresses(cluster: Cluster, base: Cluster): Diagnostic[] {
  const announced = base.roles
    .flatMap(settingsOf)
    .filter((setting) => announcing.has(setting.option.name) && isWritten(setting));
  const taken = new Set([...managedNodes(base).map(hostOf), ...announced.map(({ text }) => normalHost(text))]);
  // Shared hosts are already reported.
  for (const node of cluster.nodes) taken.delete(hostOf(node));
  return cluster.roles.flatMap((role) =>
    settingsOf(role)
      .filter((setting) => isWritten(setting) && taken.has(normalHost(setting.text)) && !isLoopback(setting.text))
      .map((setting) => {
        const message = `\`${writtenKey(setting)}\` is ${setting.text}, which is a host of cluster \`${base.name}\``;
        const help = `change or drop the setting in \`amend ${roleTitle(role)}\``;
        return diagnose(valueInherited, settingSpan(setting, role), { message, label: "same in both clusters", help });
      }),
  );
}

/** `to` can be shared, because archives are named and pruned by cluster. */
function sharedCommands(cluster: Cluster, base: Cluster): Diagnostic[] {
  const commandsOf = ({ members }: Role): Setting[] =>
    members.flatMap(({ backup }) => backup?.written.get("after") ?? []);
  const taken = base.ensembles.flatMap(commandsOf).map(({ secret, text }) => secret ?? text);
  return cluster.ensembles.flatMap((role) => {
    const message = `the backups of ${roleTitle(role)} run the same \`after\` command as in cluster \`${base.name}\``;
    const help = `set another command, or write \`amend ${roleTitle(role)} { backup { drop after } }\``;
    return commandsOf(role)
      .filter(({ secret, text }) => taken.some((each) => ifKnown(() => isSameText(each, secret ?? text))))
      .map((setting) =>
        diagnose(valueInherited, settingSpan(setting, role), { message, label: "same in both clusters", help }),
      );
  });
}

/** Operators and monitoring, which have no ZooKeeper session, commonly serve several clusters. */
function sharedClients(cluster: Cluster, base: Cluster): Diagnostic[] {
  const taken = new Set(base.clients.flatMap(({ addresses }) => addresses.map(({ text }) => text)));
  return cluster.clients.flatMap(({ name, zk, addresses }) => {
    const shared = addresses.find(({ text }) => taken.has(text));
    if (zk === undefined || shared === undefined) return [];
    const message = `client \`${name}\` has the same addresses as in cluster \`${base.name}\``;
    const help = `write \`amend client ${name} at ADDRESSES\` or \`drop client ${name}\``;
    return [diagnose(valueInherited, shared.span, { message, label: "same in both clusters", help })];
  });
}
