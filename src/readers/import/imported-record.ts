// Builds the deployed state of an imported cluster from the configuration of the daemons on its hosts.
//
// A difference from the record of the new cluster file shows up in `mesosc plan` as a change, so the functions here remove the
// differences that are only in spelling. For example, zk1's own line `server.1=0.0.0.0:2888:3888` is recorded with the host zk1.
import { serverKey } from "../../compiler/record/server-line.ts";
import { withUnknownKeys } from "../hosts/files/omitted-keys.ts";
import type { DaemonArguments } from "../hosts/daemon-arguments.ts";
import { daemonRecord } from "../hosts/daemon-record.ts";
import { resolveOption } from "../hosts/resolve-option.ts";
import { findOption } from "../../compiler/link/roles/option-lookup.ts";
import { isWildcard } from "../../compiler/model/network/loopback.ts";
import { isSameService } from "../records/compare.ts";
import { isSameValue, withHosts, type HostName } from "../records/compare-values.ts";
import type { ClusterRecord, NodeRecord, RecordValue, ServiceRecord } from "../../compiler/record/record.ts";
import { isAddress, isServerList } from "../../compiler/record/value.ts";
import { ifKnown, mapText, Secret } from "../../support/secret.ts";
import type { ImportedNode, ImportedDaemon } from "./nodes/imported-node.ts";
import type { ImportedCluster } from "./roles/infer-roles.ts";
import { unlessManaged } from "./nodes/predecessor.ts";
import { lacksSuffixOf } from "../records/version-suffix.ts";
import { stripArtifacts } from "../hosts/files/encoding.ts";

/** `declared` also supplies the records of servers whose files weren't provided. */
export function importedRecord(
  { nodes, roles, absent, hostName }: ImportedCluster,
  declared: ClusterRecord,
): ClusterRecord {
  const writtenNodes = new Map(declared.nodes.map((node) => [node.name, node]));
  const records: NodeRecord[] = [];
  for (const node of nodes) {
    const declaredNode = writtenNodes.get(node.name);
    if (!absent.has(node.name)) records.push(hostRecord(node, declaredNode, hostName));
    else if (declaredNode !== undefined) records.push(declaredNode);
  }
  // Unless the masters configure a cluster name, it is a placeholder that users are likely to change.
  const isNamed = roles.some(
    ({ kind, members }) => kind === "masters" && members.some(({ daemon }) => daemon.options.has("cluster")),
  );
  return { cluster: isNamed ? declared.cluster : undefined, nodes: records };
}

/**
 * Removes the settings that a daemon's version doesn't have, so that `plan` doesn't show them as changes. The report lists them.
 * If the version is assumed or has no data, such a setting may be in effect, and stays.
 */
export function withoutIgnoredOptions(cluster: ImportedCluster): ImportedCluster {
  const strip = (daemon: ImportedDaemon): ImportedDaemon => {
    const { target, version, unknownVersion, options, lines } = daemon;
    const isCertain = version !== undefined && unknownVersion === undefined && target.releases.includes(version);
    // `lines` has an entry for each option that the version may not have.
    if (lines.size === 0 || !isCertain) return daemon;
    const known = [...options].filter(([name, given]) => resolveOption(target, version, name, given) !== undefined);
    return { ...daemon, options: new Map(known) };
  };
  return { ...cluster, nodes: cluster.nodes.map((node) => ({ ...node, daemons: node.daemons.map(strip) })) };
}

function hostRecord(node: ImportedNode, declared: NodeRecord | undefined, hostName: HostName): NodeRecord {
  const { name, address, platform, daemons } = node;
  const services = daemons.map((daemon) => {
    const key = { program: daemon.target.name, instance: daemon.instance };
    const service = declared?.services.find((each) => isSameService(each, key));
    return withPredecessor(runningRecord(daemon, service, address, hostName), daemon, service);
  });
  return { name, address, os: declared?.os ?? platform?.name, services };
}

/**
 * Adds the predecessor: the unit, container or process that runs the daemon now, unless it already has the generated service's
 * name. The rollout handles the predecessor as a part of that service, so the record gets the service's name, but no init system,
 * because the service isn't installed yet.
 */
function withPredecessor(
  record: ServiceRecord,
  daemon: ImportedDaemon,
  declared: ServiceRecord | undefined,
): ServiceRecord {
  const name = declared?.name ?? daemon.layout.service.name;
  const predecessor = unlessManaged(daemon.predecessor, name);
  return predecessor === undefined ? record : { ...record, name, init: undefined, predecessor };
}

/** `address` is the node's address. */
function runningRecord(
  daemon: ImportedDaemon,
  declared: ServiceRecord | undefined,
  address: string | undefined,
  hostName: HostName,
): ServiceRecord {
  const given = declared === undefined ? daemon : withPaths(withoutLookedUpName(daemon, declared), declared);
  const { options: configured, ...record } = withStrayCharacters(
    daemonRecord(given, daemon.version, address),
    declared,
  );
  const ownLine = serverKey(record.id);
  const options = Object.entries(configured).map(([name, value]): NamedValue => {
    // The cluster file can keep a client's own names for the servers, such as `localhost`. They then mustn't become node names.
    const kept = declared?.options[name];
    if (isServerList(value) && kept !== undefined && isSameValue(sorted(value), sorted(kept)) === true)
      return [name, value];
    return [name, withHosts(name === ownLine ? atAddress(value, address) : value, hostName)];
  });
  // ZooKeeper ignores the list if it has only one server.
  const writtenServers = serversIn(declared?.options ?? {});
  if (writtenServers.length === 1 && serversIn(configured).length < 2) options.push(...writtenServers);
  // A daemon reports 1.11.0 even if its package is 1.11.0-0.9.0, so the deployed version is unknown in that case.
  const release = lacksSuffixOf(record.release, declared?.release) ? undefined : record.release;
  const running = { ...record, release, role: declared?.role, options: Object.fromEntries(options) };
  // Private keys aren't copied from the hosts, so their settings are recorded with an unknown value.
  return withUnknownKeys(running, daemon, declared);
}

/** An agent that has looked up its own host name is in sync with a cluster file that doesn't set one. */
function withoutLookedUpName(daemon: DaemonArguments, declared: ServiceRecord): DaemonArguments {
  if (daemon.options.get("hostname")?.isImplied !== true || "hostname" in declared.options) return daemon;
  return { ...daemon, options: new Map([...daemon.options].filter(([name]) => name !== "hostname")) };
}

/** `withHosts` also sorts a list of servers, which is all that it does if no host is renamed. */
function sorted(value: RecordValue): RecordValue {
  return withHosts(value, (host) => host);
}

/** Hosts' files are read without Windows line endings and invisible characters, so a value that lacks only those is in sync. */
function withStrayCharacters(record: ServiceRecord, declared: ServiceRecord | undefined): ServiceRecord {
  if (declared === undefined) return record;
  return {
    ...record,
    options: restoreValues(record.options, declared.options),
    environment: restoreValues(record.environment, declared.environment),
  };
}

function restoreValues<Value extends RecordValue>(
  read: Readonly<Record<string, Value>>,
  declared: Readonly<Record<string, Value>>,
): Readonly<Record<string, Value>> {
  const restored = Object.entries(declared).filter(([name, value]) => {
    const hostValue = Object.hasOwn(read, name) ? read[name] : undefined;
    if (hostValue === undefined || !(typeof value === "string" || value instanceof Secret)) return false;
    // A record keeps the CR of a final CRLF.
    const typed = ifKnown(() => mapText(value, (text) => stripArtifacts(text).replace(/\r$/, "")));
    return typed !== undefined && isSameValue(hostValue, typed) === true;
  });
  return { ...read, ...Object.fromEntries(restored) };
}

/** A server that listens on all addresses is still listed by its peers under its own address. */
function atAddress(value: RecordValue, address: string | undefined): RecordValue {
  return address !== undefined && isAddress(value) && isWildcard(value.host) ? { ...value, host: address } : value;
}

/** If the cluster file only references a file on the host, compares the path and ignores the contents. */
function withPaths(daemon: DaemonArguments, declared: ServiceRecord): DaemonArguments {
  const { target } = daemon;
  const options = new Map(daemon.options);
  for (const [name, given] of daemon.options) {
    if (given.reference === undefined) continue;
    const option = findOption(target, declared.release ?? target.defaultRelease, name);
    const value = option === undefined ? undefined : declared.options[option.name];
    if (value === undefined) continue;
    const path = given.reference.replace(/^file:(?:\/\/)?/, "");
    const isNamed = [given.reference, path, `file://${path}`].some((each) => isSameValue(value, each) === true);
    if (isNamed) options.set(name, { ...given, text: given.reference, content: undefined });
  }
  return { ...daemon, options };
}

type NamedValue = readonly [name: string, value: RecordValue];

function serversIn(options: ServiceRecord["options"]): readonly NamedValue[] {
  return Object.entries(options).filter(([, value]) => isAddress(value));
}
