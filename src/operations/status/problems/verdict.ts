// Decides whether each role and the cluster serve, and how many more failures they tolerate.
//
// With one of three ZooKeeper servers down, the verdict is `{ level: "degraded", serving: true }`, and tolerates 0 more failures.
// It counts the members that a role runs with, which can differ from those in the cluster file (running-members.ts).
import type { Role } from "../../../compiler/model/cluster.ts";
import { serviceUnregistered } from "../codes.ts";
import { groupBy } from "../../../support/group-by.ts";
import { leadersOf } from "./find-problems.ts";
import { findRunningMembers, type RunningMembers, type ServerEntry } from "../members/running-members.ts";
import {
  divergedServices,
  isAtRisk,
  isNonFailing,
  isHealthy,
  isResponding,
  unsuppressedProblems,
  readThresholdViolation,
  type ClusterStatus,
  type ServiceStatus,
} from "../status.ts";

export interface Availability {
  /** Null if that is unknown. */
  readonly serving: boolean | null;
  /** How many more members can fail, whichever they are. Both are 0 without a quorum that commits. They differ if members are unknown. */
  readonly tolerates: { readonly atLeast: number; readonly atMost: number };
}

export interface RoleVerdict extends Availability {
  readonly role: Role;
  /** The members that were checked. */
  readonly services: readonly ServiceStatus[];
  readonly running: RunningMembers;
  /** The members whose data is wrong, or may be. They vote, but add no fault tolerance. */
  readonly diverged: readonly ServiceStatus[];
  /** Why it isn't serving, or why that is in doubt although its members have responded. */
  readonly fault:
    | "no quorum"
    | "no leader"
    | "no writes"
    | "several leaders"
    | "unregistered"
    | "leader without quorum"
    | undefined;
}

export interface Verdict extends Availability {
  /**
   * The first that applies. `down`: a role isn't serving. `unknown`: it is unknown whether an ensemble or the masters serve.
   * `degraded`: a leader lacks a quorum, a service is unhealthy, overloaded, diverged, cut off or at risk, or writes through it time out. `warning`: there is
   * any other finding.
   */
  readonly level: "down" | "unknown" | "degraded" | "warning" | "ok";
  /** Each role precedes those that depend on it. Omits agents, external ensembles, and roles that weren't checked. */
  readonly roles: readonly RoleVerdict[];
  /** Whether an ensemble or the masters weren't checked at all, because `--node` selects none of their members. */
  readonly isPartial: boolean;
}

/** Each kind of role depends on those before it. */
export const dependencyOrder: readonly Role["kind"][] = ["ensemble", "masters", "framework", "agents"];

export function hasQuorum({ kind }: Role): boolean {
  return kind === "ensemble" || kind === "masters";
}

/** The cluster's fault tolerance is that of its ensembles and masters. Frameworks usually have fewer members. */
export function verdictOf(status: ClusterStatus): Verdict {
  const byRole = groupBy(status.services, ({ service }) => service.member.role);
  const all = status.cluster.roles
    .filter(({ kind, members }) => kind !== "agents" && members.length > 0)
    .toSorted((left, right) => dependencyOrder.indexOf(left.kind) - dependencyOrder.indexOf(right.kind))
    .map((role) => roleVerdict(role, byRole.get(role) ?? [], status));
  const roles = all.filter(({ services }) => services.length > 0);
  const quorums = all.filter(({ role }) => hasQuorum(role));
  const isServing = quorums.length > 0 && quorums.every(({ serving }) => serving === true);
  const least = (bound: "atLeast" | "atMost"): number =>
    quorums.length === 0 ? 0 : Math.min(...quorums.map(({ tolerates }) => tolerates[bound]));
  return {
    level: levelOf(roles, status),
    serving: roles.some(({ serving }) => serving === false) ? false : isServing || null,
    tolerates: { atLeast: least("atLeast"), atMost: least("atMost") },
    roles,
    isPartial: quorums.some(({ services }) => services.length === 0),
  };
}

function levelOf(roles: readonly RoleVerdict[], status: ClusterStatus): Verdict["level"] {
  const { services, unfinished = [] } = status;
  if (roles.some(({ serving }) => serving === false)) return "down";
  if (roles.some(({ role, serving, fault }) => hasQuorum(role) && serving === null && !fault)) return "unknown";
  // A server that the cluster file declares, but that the running ensemble doesn't list, degrades nothing by being down.
  const nonMembers = new Set(roles.flatMap(({ running }) => running.nonMembers));
  if (services.some((each) => isHealthy(each) === false && !nonMembers.has(each)) || roles.some(({ fault }) => fault))
    return "degraded";
  // A counter has reached a threshold that is an error, such as a backlog of requests or constant garbage collection.
  const hasCounterError = unsuppressedProblems(status).some(
    (each) => readThresholdViolation(each) && !isNonFailing(each),
  );
  if (hasCounterError || roles.some(({ diverged }) => diverged.length > 0)) return "degraded";
  if (services.some((each) => hasStalledWrite(each) || each.isCutOff === true || isAtRisk(each))) return "degraded";
  const hasWarning =
    unsuppressedProblems(status).length > 0 ||
    unfinished.length > 0 ||
    services.some((each) => keepsCrashing(each) || logsErrors(each));
  return hasWarning ? "warning" : "ok";
}

/** Whether a member passes its health check, but can't acknowledge a write. */
export function cannotVote({ isLogStalled, isCutOff }: ServiceStatus): boolean {
  return isLogStalled === true || isCutOff === true;
}

/** Whether a server has counted unrecoverable errors, and only its host could show whether they have damaged its log. */
export function hasUnexplainedErrors({ logWrites, counters }: ServiceStatus): boolean {
  return logWrites === "unknown" && counters?.some(({ values }) => Number(values.unrecoverableErrors) > 0) === true;
}

export function hasStalledWrite({ write }: ServiceStatus): boolean {
  return write?.isCommitted === false;
}

/** One commit proves that the ensemble of these servers accepts writes. Null if no write has committed or timed out. */
export function acceptsWrites(servers: readonly ServiceStatus[]): boolean | null {
  if (servers.some(({ write }) => write?.isCommitted === true)) return true;
  return servers.some(hasStalledWrite) ? false : null;
}

/** Why it is unknown whether an ensemble that may be serving accepts writes. Empty if that is known, or wasn't to be checked. */
export function explainUnknownWrites({ serving, services }: RoleVerdict): readonly string[] {
  if (serving === false || acceptsWrites(services) !== null) return [];
  return [...new Set(services.flatMap(({ write }) => write?.unknown ?? []))];
}

/** Whether the service is healthy between two crashes: it has a recent one (`ended`), and more are likely (not `isPast`). */
export function keepsCrashing(status: ServiceStatus): boolean {
  return isHealthy(status) === true && Boolean(status.diagnosis?.ended) && status.diagnosis?.isPast === false;
}

/** Whether the service is still logging errors (not `isPast`), although it hasn't failed its health check. */
export function logsErrors(status: ServiceStatus): boolean {
  return isHealthy(status) !== false && status.diagnosis?.logged?.isPast === false;
}

/** Whether the other members are known to be a reliable quorum, so that this one can be stopped. */
export function keepsQuorumWithout({ service: { member } }: ServiceStatus, { services }: ClusterStatus): boolean {
  const members = services.filter(({ service }) => service.member.role === member.role);
  const reliable = members.filter(
    (each) => isHealthy(each) === true && !cannotVote(each) && !isAtRisk(each) && !hasUnexplainedErrors(each),
  );
  const counts = (entry: ServerEntry): boolean =>
    entry.isVoter && entry.member !== member && reliable.some(({ service }) => service.member === entry.member);
  const { configurations } = findRunningMembers(member.role, members);
  return configurations.every((each) => each.countTolerated(each.entries.filter(counts)) >= 0);
}

function roleVerdict(role: Role, services: readonly ServiceStatus[], status: ClusterStatus): RoleVerdict {
  const running = findRunningMembers(role, services);
  const health = new Map(services.map((each) => [each.service.member, !cannotVote(each) && isHealthy(each)]));
  const doubtful = new Set(services.filter(hasUnexplainedErrors).map(({ service }) => service.member));
  // The health is unknown if the cluster file lacks the member.
  const isEntryHealthy = ({ member }: ServerEntry): boolean | undefined => member && health.get(member);
  // One number for each configuration, because the servers can disagree during a membership change. The number is negative if
  // the counted voters are no quorum. `atLeast` assumes that the voters of unknown health have failed, and `atMost` that they
  // haven't.
  const countTolerated = (counts: (voter: ServerEntry) => boolean): readonly number[] =>
    running.configurations.map((each) =>
      each.countTolerated(each.entries.filter((entry) => entry.isVoter && counts(entry))),
    );
  const diverged = [...divergedServices(status).keys()].filter(({ service }) => service.member.role === role);
  // These members vote now, but can't be relied on after another one has failed.
  const unreliable = [...diverged, ...services.filter(isAtRisk)];
  const isReliable = ({ member }: ServerEntry): boolean => !unreliable.some(({ service }) => service.member === member);
  const isCertain = (voter: ServerEntry): boolean =>
    isEntryHealthy(voter) === true && !(voter.member && doubtful.has(voter.member));
  const atLeast = Math.min(...countTolerated((voter) => isCertain(voter) && isReliable(voter)));
  const atMost = Math.max(...countTolerated((voter) => isEntryHealthy(voter) !== false && isReliable(voter)));
  const mayHaveQuorum = Math.max(...countTolerated((voter) => isEntryHealthy(voter) !== false)) >= 0;
  // `isLocated` is false if no member responds or is known to be deployed. If the hosts' files confirm that, the role may be
  // serving on other hosts. If only the ports were probed, an outage is far more likely.
  const hasReadFiles = status.source !== "probes";
  const mayHaveMoved = hasQuorum(role) && !running.isLocated && hasReadFiles;
  const { serving, fault } = servingOf(role, services, mayHaveQuorum || mayHaveMoved, status);
  const tolerates =
    fault === "no writes" ? { atLeast: 0, atMost: 0 } : { atLeast: Math.max(0, atLeast), atMost: Math.max(0, atMost) };
  return { role, services, running, diverged, serving, fault, tolerates };
}

function servingOf(
  role: Role,
  services: readonly ServiceStatus[],
  mayHaveQuorum: boolean,
  { problems }: ClusterStatus,
): Pick<RoleVerdict, "serving" | "fault"> {
  const leaders = services.filter((each) => isResponding(each) && each.probe.leads);
  if (leaders.length > 1) return { serving: false, fault: "several leaders" };
  if (acceptsWrites(services) === false) return { serving: false, fault: "no writes" };
  // A ZooKeeper server is only healthy while it has a leader. A master or a framework is also healthy without one.
  const hasLeader = leaders.length > 0 || (role.kind === "ensemble" && services.some(isHealthy));
  if (!hasLeader) {
    if (!mayHaveQuorum) return { serving: false, fault: hasQuorum(role) ? "no quorum" : "no leader" };
    // No leader has responded. `leadersOf` is empty only if there certainly is none, and undefined if one may have been missed.
    const isLeaderless = leadersOf(role, services)?.length === 0;
    return isLeaderless ? { serving: false, fault: "no leader" } : { serving: null, fault: undefined };
  }
  // Either the leader has yet to notice the failures, or it runs with different members that no server has reported.
  if (!mayHaveQuorum) return { serving: null, fault: "leader without quorum" };
  const isUnregistered = problems.some(
    ({ status, diagnostic }) => status === leaders[0] && diagnostic.code.code === serviceUnregistered.code,
  );
  return isUnregistered ? { serving: false, fault: "unregistered" } : { serving: true, fault: undefined };
}
