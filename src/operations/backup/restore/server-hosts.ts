// Lists the hosts that may have a copy of an ensemble's data: its servers in the cluster file, and those in the state file.
import { weightedQuorumOf, type Quorum } from "../../../compiler/model/quorum.ts";
import { isServerKey } from "../../../compiler/record/server-line.ts";
import { isObserverLine, ownLine } from "../../plan/changes/observers.ts";
import { endpointOf } from "../../../compiler/generate/endpoint.ts";
import { installationOf } from "../../../compiler/generate/installation.ts";
import { loadVariables } from "../../../compiler/generate/load-check.ts";
import type { Cluster, Ensemble, Member, Node } from "../../../compiler/model/cluster.ts";
import { stateDirectoriesOf } from "../../../compiler/model/state-directories.ts";
import type { ServiceRecord } from "../../../compiler/record/record.ts";
import type { StateLine } from "../../../compiler/record/state-file.ts";
import { ifKnown, isKnown, type Text } from "../../../support/secret.ts";

/** A present or former server. */
export interface ServerHost {
  /** A node's name, or else the address. */
  readonly host: string;
  /** The address for SSH. */
  readonly destination: string;
  readonly service: string;
  readonly cluster: string;
  /** In the deployed ensemble or, without a state file, in the cluster file. */
  readonly membership: "voter" | "observer" | "new" | "removed";
  readonly isInStateFile: boolean;
  /** Whether it runs without mesosc's records, because no rollout has followed the import. */
  readonly isImported: boolean;
  /** Whether its record, or else the cluster file, has other servers. Then it must not be standalone. */
  readonly hasPeers: boolean;
  /** The groups and weights of the ensemble, by `host`. Undefined for a plain majority. */
  readonly weights: Quorum | undefined;
  /** The shell variables for src/runtime/host/copies/copies.sh. */
  readonly variables: Readonly<Record<string, Text | readonly string[]>>;
}

/** `ensemble` must have members. */
export function listServerHosts(
  cluster: Cluster,
  ensemble: Ensemble,
  state: readonly StateLine[],
): readonly ServerHost[] {
  const services = ensemble.members.map((member) => installationOf(cluster, member).layout.service.name);
  // The two files are matched by address, because a node may have been renamed or moved to another host.
  const members = new Map(ensemble.members.map((member) => [toDestination(member.node), member]));
  const serverLines = state.filter((line) => isServerLine(line, cluster, ensemble, services));
  const lines = new Map(serverLines.map((line) => [line.node.address ?? line.node.name, line]));
  const backupDirectories = listBackupDirectories(ensemble, state, services);

  const serverHosts: ServerHost[] = [];
  for (const destination of new Set([...members.keys(), ...lines.keys()])) {
    const member = members.get(destination);
    const line = lines.get(destination);
    // The settings of a former server are probably those of the present ones.
    const model = member ?? ensemble.members[0];
    if (model === undefined) continue;
    const host = cluster.nodes.find((node) => toDestination(node) === destination)?.name ?? destination;
    const record = line?.service;
    const service = record?.name ?? installationOf(cluster, model).layout.service.name;
    const variables = {
      ...buildServerVariables(cluster, model, record),
      ...(member === undefined && { address: destination }),
      service,
      cluster: cluster.name,
      node: host,
      backup_directories: backupDirectories,
    };
    const declaredMembership = model.observer ? "observer" : "voter";
    const membership = lines.size === 0 ? declaredMembership : findDeployedMembership(line, member);
    const isInStateFile = record !== undefined;
    const isImported = isInStateFile && record.files === undefined;
    const servers = isInStateFile ? Object.keys(record.options).filter(isServerKey) : ensemble.members;
    const hasPeers = servers.length > 1;
    serverHosts.push({
      host,
      destination,
      service,
      cluster: cluster.name,
      membership,
      isInStateFile,
      isImported,
      hasPeers,
      weights: weightedQuorumOf(ensemble.members),
      variables,
    });
  }
  return serverHosts;
}

function toDestination({ name, address }: Node): string {
  return address?.text ?? name;
}

/** Whether a line of the state file is about a server of `ensemble`. `services` are the names of the ensemble's services. */
function isServerLine(
  { service, serviceName }: StateLine,
  cluster: Cluster,
  ensemble: Ensemble,
  services: readonly string[],
): boolean {
  if (service === undefined) return services.includes(serviceName);
  // The ensemble may have been renamed, so any role counts, unless it is the name of another ensemble.
  const isInOtherEnsemble = cluster.ensembles.some((each) => each !== ensemble && each.name === service.role);
  return service.program === ensemble.target.name && !isInOtherEnsemble;
}

function listBackupDirectories(
  ensemble: Ensemble,
  state: readonly StateLine[],
  services: readonly string[],
): readonly string[] {
  const declared = ensemble.members.map(({ backup }) => backup?.to);
  const deployed = state
    .filter(({ bundle }) => services.includes(bundle?.service ?? ""))
    .map(({ bundle }) => bundle?.settings["to"]);
  return [...new Set([...declared, ...deployed])].filter((each) => typeof each === "string");
}

function findDeployedMembership(line: StateLine | undefined, member: Member | undefined): ServerHost["membership"] {
  if (line?.service === undefined || line.node.unreached !== undefined) return member === undefined ? "removed" : "new";
  return isObserverLine(ownLine(line.service)) ? "observer" : "voter";
}

/** The recorded settings take precedence, because the cluster file may have changed since the last rollout. */
function buildServerVariables(
  cluster: Cluster,
  member: Member,
  record: ServiceRecord | undefined,
): ServerHost["variables"] {
  const installation = installationOf(cluster, member);
  const [snapshots = [], logs = snapshots] = listDataDirectories(member, record);
  const endpoint = ifKnown(() => endpointOf(installation));
  const hasTls = endpoint?.tls !== undefined;
  const recordedPort = hasTls ? undefined : readRecordedOption(record, "clientPort");
  const { keyStore = "", password = "", passwordFile = "" } = endpoint?.tls ?? {};
  return {
    ...ifKnown(() => loadVariables(installation)),
    ensemble: member.role.name,
    version: record?.release ?? member.release,
    address: endpoint?.address ?? "",
    port: recordedPort ?? String(endpoint?.port ?? ""),
    tls: hasTls ? "yes" : "",
    key_store: keyStore,
    password: isKnown(password) ? password : "",
    password_file: passwordFile,
    snapshot_directories: snapshots,
    log_directories: logs,
  };
}

/** Where to search for the snapshots, and then for the transaction logs. A relative path in the record can't be searched. */
function listDataDirectories(
  member: Member,
  record: ServiceRecord | undefined,
): readonly (readonly [deployed: string, declared: string])[] {
  return stateDirectoriesOf(member).map(({ option, fallback = option, base: declared }) => {
    const recorded = readRecordedOption(record, option) ?? readRecordedOption(record, fallback);
    return [recorded?.startsWith("/") ? recorded : declared, declared];
  });
}

function readRecordedOption(record: ServiceRecord | undefined, name: string): string | undefined {
  const value = record?.options[name];
  return typeof value === "string" ? value : undefined;
}
