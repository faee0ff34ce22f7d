// Determines the members that a role runs with. They differ from the cluster file's in a stale checkout, or after an aborted change.
//
// If the cluster file declares z[1..5], but z4 and z5 are down, and the healthy servers list only z[1..3], the configurations
// have three entries, and z4 and z5 are `nonMembers`. If it declares three, but the servers list five, `unlisted` is 2.
import { normalHost } from "../../../compiler/model/network/normal-host.ts";
import type { Ensemble, EnsembleServer, Masters, Member, Role } from "../../../compiler/model/cluster.ts";
import { derivationOf } from "../../../compiler/model/clients/zk-uses.ts";
import { faultTolerance, weightedQuorum } from "../../../compiler/model/quorum.ts";
import { majority } from "../../../compiler/model/voters.ts";
import type { ServerAddress } from "../../../compiler/record/record.ts";
import { isObserverAddress, peerPortsOf } from "../../../compiler/record/server-address.ts";
import { hasServerId, parseServerId } from "../../../compiler/record/server-line.ts";
import { isAddress, isSecret, printRecordValue } from "../../../compiler/record/value.ts";
import { faultToleranceOf, toleratedAmong } from "./fault-tolerance.ts";
import { isAt } from "../probe/service.ts";
import { isHealthy, isResponding, type ServiceStatus } from "../status.ts";

/** One member in the running configuration, such as a `server.N` line of ZooKeeper. */
export interface ServerEntry {
  readonly id: number | undefined;
  /** Undefined if the cluster file lacks it, so that it wasn't checked. */
  readonly member: Member | undefined;
  readonly isVoter: boolean;
}

/** The members according to one service. */
interface Configuration {
  readonly entries: readonly ServerEntry[];
  /** How many of these voters can fail, whichever they are. Negative if they aren't a quorum. */
  countTolerated(voters: readonly ServerEntry[]): number;
}

export interface RunningMembers {
  /** They differ during a membership change. If no service reports one, the cluster file's is assumed. */
  readonly configurations: readonly Configuration[];
  /** False if nothing shows that the role is still on the hosts of the cluster file. */
  readonly isLocated: boolean;
  /** The services of the cluster file that no configuration has, and whose failure is thus no loss. Never a healthy one. */
  readonly nonMembers: readonly ServiceStatus[];
  /** The number of members that the cluster file lacks. */
  readonly unlisted: number;
}

/** `services` are those of the role that were checked. */
export function findRunningMembers(role: Role, services: readonly ServiceStatus[]): RunningMembers {
  // A server that has failed to join or has missed a change has a configuration that isn't in force.
  const healthy = services.filter(isHealthy);
  const sources = healthy.length > 0 ? healthy : services.filter(isOnItsHost);
  const reported = sources
    .filter(({ collectionFailure }) => collectionFailure === undefined)
    .flatMap((source) => readConfiguration(role, source, services) ?? []);
  const configurations = reported.length > 0 ? reported : [declaredConfiguration(role)];
  const listedMembers = new Set(configurations.flatMap(({ entries }) => entries.map(({ member }) => member)));
  return {
    configurations,
    isLocated: sources.length > 0,
    // `isHealthy` is undefined if the health is unknown, as after a timeout.
    nonMembers: services.filter((each) => !listedMembers.has(each.service.member) && isHealthy(each) !== true),
    unlisted: Math.max(...configurations.map(({ entries }) => entries.filter(({ member }) => !member).length)),
  };
}

/**
 * Whether the service shows that the role is on this host, although the service may be unhealthy. A standalone server doesn't: a
 * membership change may have left it behind, while the ensemble runs elsewhere.
 */
function isOnItsHost(status: ServiceStatus): boolean {
  const { probe } = status;
  return probe.isStandalone !== true && (isResponding(status) || probe.state === "starting" || isDeployed(status));
}

/** Whether the host's files start the service (they then yield `next`), or show that `mesosc stop` has stopped it. */
function isDeployed({ next, stop }: ServiceStatus): boolean {
  return next !== undefined || stop !== undefined;
}

function readConfiguration(
  role: Role,
  source: ServiceStatus,
  services: readonly ServiceStatus[],
): Configuration | undefined {
  if (role.kind === "ensemble") return readServerList(role, source, services);
  return role.kind === "masters" ? inferMasters(role, source, services) : undefined;
}

function declaredConfiguration(role: Role): Configuration {
  return {
    entries: role.members.map(toServerEntry),
    countTolerated: (voters) =>
      toleratedAmong(
        role,
        voters.flatMap(({ member }) => member ?? []),
      ),
  };
}

function toServerEntry(member: Member): ServerEntry {
  return { id: member.id, member, isVoter: !member.observer };
}

function readServerList(
  ensemble: Ensemble,
  { record, notKnown }: ServiceStatus,
  services: readonly ServiceStatus[],
): Configuration | undefined {
  // For the options in `notKnown`, which the server didn't report, the record only repeats the cluster file.
  const options = Object.entries(record.options).filter(([name]) => !notKnown.includes(name));
  const lines = options.flatMap(([name, address]) =>
    hasServerId(name) && isAddress(address) ? { id: parseServerId(name), address } : [],
  );
  const votes = options.filter(([name]) => /^(?:group|weight)\./.test(name));
  if (lines.length === 0 || votes.some(([, value]) => isSecret(value))) return undefined;

  const byAddress = lines.map(({ id, address }) => ensemble.servers.find((each) => isSameServer(each, id, address)));
  // The others can list a healthy server under an address that the cluster file doesn't have.
  const renamed = services
    .filter(isHealthy)
    .map(({ service }) => service.member)
    .filter((member) => !byAddress.some((server) => server?.member === member));
  const entries = lines.map(({ id, address }, index) => ({
    id,
    member: byAddress[index]?.member ?? renamed.find((member) => member.id === id),
    isVoter: !isObserverAddress(address),
  }));
  const texts = votes.map(([name, value]) => [name, printRecordValue(value)] as const);
  const { length: size } = entries.filter(({ isVoter }) => isVoter);
  const quorum = weightedQuorum(texts);
  const countTolerated = (voters: readonly ServerEntry[]): number =>
    quorum === undefined
      ? voters.length - majority(size)
      : faultTolerance(
          quorum,
          voters.map(({ id }) => String(id)),
        );
  return { entries, countTolerated };
}

/** Several servers can share a host. */
function isSameServer(server: EnsembleServer, id: number | undefined, address: ServerAddress): boolean {
  const node = server.member?.node;
  const hosts = [server.host, node?.name, node?.address?.text].flatMap((host) => (host ? normalHost(host) : []));
  const isOnHost = hosts.includes(normalHost(address.host));
  return isOnHost && (peerPortsOf(address)[0] === String(server.peerPort) || id === server.id);
}

/** Masters have no list of members, but their quorum implies their number. */
function inferMasters(
  masters: Masters,
  source: ServiceStatus,
  services: readonly ServiceStatus[],
): Configuration | undefined {
  const option = Object.keys(masters.target.derived).find((key) => derivationOf(masters, key) === "quorum") ?? "";
  const quorum = Number(printRecordValue(source.record.options[option] ?? ""));
  if (!(quorum > 0)) return undefined;
  const isAsDeclared = quorum === faultToleranceOf(masters)?.quorum;
  const size = isAsDeclared ? masters.members.length : 2 * quorum - 1;
  const isLedFromOutside = hasUnlistedLeader(masters, source, services);

  // A master that is down may be a former member. If its host's files were collected, they decide. Otherwise, it is a former
  // member only if the masters are complete without it, or if their leader isn't in the cluster file.
  const mayBeReplaced = services.filter(isHealthy).length >= size || isLedFromOutside;
  const isFormer = (status: ServiceStatus): boolean => {
    const hasCollectedFiles = status.drifted !== undefined;
    return status.probe.state === "down" && (hasCollectedFiles ? !isDeployed(status) : mayBeReplaced);
  };
  const former = new Set(services.filter(isFormer).map(({ service }) => service.member));
  const listed = masters.members.filter((member) => !former.has(member)).map(toServerEntry);
  const unlisted = Math.max(size - listed.length, Number(isLedFromOutside));
  const others = Array.from({ length: unlisted }, () => ({ id: undefined, member: undefined, isVoter: true }));
  // The two differ only if the cluster file sets its own `quorum`. One below the majority doesn't count as more fault tolerance.
  const needed = Math.max(quorum, majority(size));
  return { entries: [...listed, ...others], countTolerated: (voters) => voters.length - needed };
}

function hasUnlistedLeader(
  { members }: Masters,
  { probe }: ServiceStatus,
  services: readonly ServiceStatus[],
): boolean {
  const { leader } = probe.facts;
  if (typeof leader !== "string" || services.length < members.length) return false;
  return !services.some((each) => each.probe.leads || isAt(each.service, leader, each.probe.reached));
}
