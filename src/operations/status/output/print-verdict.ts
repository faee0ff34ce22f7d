// Prints the verdict, which is the first line of the status.
import type { Palette } from "../../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { formatList, pluralize } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import type { Role } from "../../../compiler/model/cluster.ts";
import { listCounterClauses } from "../counters/print-counters.ts";
import type { RunningMembers } from "../members/running-members.ts";
import {
  divergedServices,
  isAtRisk,
  isHealthy,
  unsuppressedProblems,
  type ClusterStatus,
  type ServiceStatus,
} from "../status.ts";
import { summaryClauses } from "./summarize.ts";
import {
  cannotVote,
  explainUnknownWrites,
  hasQuorum,
  hasStalledWrite,
  keepsCrashing,
  logsErrors,
  verdictOf,
  type Availability,
  type RoleVerdict,
  type Verdict,
} from "../problems/verdict.ts";
import { groupBy } from "../../../support/group-by.ts";
import { wrapRow } from "../../../support/wrap.ts";

/** If the cluster has several roles, a line for each follows. */
export function printVerdict(status: ClusterStatus, palette: Palette, width: number): string {
  const verdict = verdictOf(status);
  const { level, roles } = verdict;
  const paint = level === "ok" ? palette.strong : level === "down" ? palette.error : palette.warning;
  const first = wrapRow("", headline(verdict, status), width, 2).map(paint);
  if (status.cluster.roles.length === 1 || isUnchecked(verdict, status)) return first.join("\n");
  const external = status.cluster.ensembles.filter((each) => each.external && each.aliasOf === undefined);
  const sentences = [
    ...external.map(({ name }) => `ensemble ${name} is external, and wasn't checked`),
    ...roles.map((each) => roleSentence(each, status)),
  ];
  return [...first, ...sentences.flatMap((each) => wrapRow("  ", each, width, 4))].join("\n");
}

/** `degraded: ensemble main is serving, but tolerates no more failures; z3 is down` */
export function headline(verdict: Verdict, status: ClusterStatus): string {
  const { level, roles } = verdict;
  const [only] = status.cluster.roles.length === 1 ? roles : [];
  if (isUnchecked(verdict, status)) {
    const sentence = `\`--from\` doesn't check whether cluster ${status.cluster.name} is serving`;
    return [`${level}: ${sentence}`, ...summaryClauses(status).slice(0, 1)].join("; ");
  }
  const sentence = only === undefined ? clusterSentence(verdict, status) : roleSentence(only, status);
  // The sentence about a role names the members that aren't healthy.
  const namesReason =
    only?.services.some(
      (each) =>
        !isHealthy(each) ||
        hasStalledWrite(each) ||
        logsErrors(each) ||
        keepsCrashing(each) ||
        isAtRisk(each) ||
        only.diverged.includes(each),
    ) === true;
  const open = unsuppressedProblems(status);
  // Counters at their thresholds, such as `backlog of requests on z1`. A "past" one may no longer apply, so it comes last.
  const ofCounters = listCounterClauses(open, "present");
  const needsReason = (level === "warning" || level === "degraded") && !namesReason && ofCounters.length === 0;
  const reasons = needsReason ? summaryClauses(status).slice(0, 1) : ofCounters;
  return [`${level}: ${sentence}`, ...new Set([...reasons, ...listCounterClauses(open, "past")])].join("; ");
}

/** Collected files can show that too few processes run, but never that a service is healthy. */
function isUnchecked({ serving }: Verdict, { source }: ClusterStatus): boolean {
  return source === "files" && serving === null;
}

/** `isPartial` means that `--node` has left out an entire ensemble, or all masters. */
function clusterSentence(verdict: Verdict, { cluster, services }: ClusterStatus): string {
  const { roles, serving, isPartial } = verdict;
  const subject = `cluster ${cluster.name}`;
  const cause = roles.find((each) => each.serving === false);
  if (cause !== undefined) {
    const isDown = cause.role.kind === "masters" || roles.every((each) => each.serving !== true);
    const state = isDown && !isPartial ? "is not serving" : "is not fully serving";
    return `${subject} ${state}, because ${faultClause(cause)}`;
  }
  if (serving === true) {
    const hasAllVoters = roles.every((each) => !hasQuorum(each.role) || failedIn(each).length === 0);
    return `${subject} is serving, ${toleranceClause(verdict, { hasAllVoters, isPlural: false })}`;
  }
  // The only fault that leaves `serving` unknown is a leader with too few healthy members for a quorum.
  const doubtful = roles.find(({ fault }) => fault !== undefined);
  if (doubtful !== undefined) return `${subject} may not be serving, because ${faultClause(doubtful)}`;
  if (!isPartial && roles.some(({ role }) => hasQuorum(role))) return `${subject} is not known to be serving`;
  const healthy = `${services.filter(isHealthy).length} of ${pluralize(services.length, "service")} healthy`;
  return `${healthy}; the rest of ${subject} wasn't checked`;
}

function subjectOf({ kind, name }: Role): string {
  return kind === "masters" ? "the masters" : `${kind} ${name}`;
}

function roleSentence(verdict: RoleVerdict, status: ClusterStatus): string {
  const { role, services, running } = verdict;
  const isAbsent = services.length === role.members.length && services.every(({ probe }) => probe.state === "down");
  // `isLocated` is false if no member responds or is known to be deployed, so the role may have moved to other hosts.
  if (isAbsent && hasQuorum(role) && !running.isLocated) {
    const subject = `${subjectOf(role)} ${role.kind === "masters" ? "are" : "is"}`;
    return `${subject} not running on the hosts in the cluster file (${namesOf(services)})`;
  }
  return [stateClause(verdict), ...writeClauses(verdict), ...memberClauses(verdict, status)].join("; ");
}

/** What qualifies the statement that an ensemble is serving. */
function writeClauses(verdict: RoleVerdict): readonly string[] {
  if (verdict.serving !== true) return [];
  if (explainUnknownWrites(verdict).length > 0) return ["whether it accepts writes is unknown"];
  const stalled = verdict.services.filter(hasStalledWrite);
  return stalled.length === 0 ? [] : [`writes through ${namesOf(stalled)} time out`];
}

/** `Not checked: whether ensemble main accepts writes (it closed the connection).` Empty if that is known for all ensembles. */
export function printUnknownWrites(status: ClusterStatus, width: number): string {
  const lines = verdictOf(status).roles.flatMap((each) => {
    const reasons = explainUnknownWrites(each).join("; ");
    if (reasons === "") return [];
    return wrapRow(
      "",
      escapeControls(`Not checked: whether ${subjectOf(each.role)} accepts writes (${reasons}).`),
      width,
    );
  });
  return lines.join("\n");
}

/** Empty if all connections between the healthy masters were tested, or weren't to be tested. */
export function printUntestedConnections({ services }: ClusterStatus, width: number): string {
  const sources = services.filter(({ untestedPeers = [] }) => untestedPeers.length > 0);
  if (sources.length === 0) return "";
  const text = `Not checked: whether ${namesOf(sources)} can connect to all other masters. They still count toward the quorum.`;
  return wrapRow("", escapeControls(text), width).join("\n");
}

/** `Not checked: whether zookeeper on z[1..3] can restart (this requires root).` Empty if all tests have run. */
export function printUncheckedRestarts({ services }: ClusterStatus, width: number): string {
  const lines = [...groupBy(services, ({ uncheckedRestart }) => uncheckedRestart)].flatMap(([reason, same]) => {
    const byName = [...groupBy(same, ({ service }) => service.desired.name)];
    const subjects = formatList(byName.map(([name, members]) => `${name} on ${namesOf(members)}`));
    return wrapRow("", escapeControls(`Not checked: whether ${subjects} can restart (${reason}).`), width);
  });
  return lines.join("\n");
}

function stateClause(verdict: RoleVerdict): string {
  const { role, serving, fault, services, running } = verdict;
  if (fault !== undefined) return faultClause(verdict);
  const isPlural = role.kind === "masters";
  const subject = `${subjectOf(role)} ${isPlural ? "are" : "is"}`;
  const hasAllVoters = failedIn(verdict).length === 0;
  if (serving === true) return `${subject} serving, ${toleranceClause(verdict, { hasAllVoters, isPlural })}`;
  const wereAllChecked = services.length === role.members.length && running.unlisted === 0;
  // A server that is `starting` has found no quorum. That suggests an outage, unless members went unchecked. It is no proof,
  // so the verdict says "probably": the members that don't respond may have a quorum on the other side of a partition.
  const isWaiting = wereAllChecked && services.some(({ probe }) => probe.state === "starting" && !probe.isStandalone);
  return isWaiting && role.kind === "ensemble" ? `${subject} probably down` : `${subject} not known to be serving`;
}

function faultClause({ role, fault, services }: RoleVerdict): string {
  const subject = `${subjectOf(role)} ${role.kind === "masters" ? "have" : "has"}`;
  if (fault === "no writes") {
    // A server that wasn't checked, or whose result is unknown, may still commit.
    const isCertain = services.length === role.members.length && !services.some(({ write }) => write?.unknown);
    const scope = isCertain ? "" : ` through ${namesOf(services.filter(hasStalledWrite))}`;
    return `${subjectOf(role)} accepts no writes${scope}`;
  }
  if (fault === "unregistered") return `${subjectOf(role)} isn't registered with the masters`;
  if (fault === "leader without quorum" && services.some(({ isCutOff }) => isCutOff))
    return `${subject} a leader, but too few healthy members that can connect to each other for a quorum`;
  if (fault === "leader without quorum")
    return `${subject} a leader, but too few healthy members in the cluster file for a quorum`;
  const leaders = services.filter(({ probe }) => probe.leads);
  return `${subject} ${fault ?? ""}${fault === "several leaders" ? ` (${namesOf(leaders)})` : ""}`;
}

function toleranceClause(
  { tolerates: { atLeast, atMost } }: Availability,
  { hasAllVoters, isPlural }: { readonly hasAllVoters: boolean; readonly isPlural: boolean },
): string {
  const [verb, failure] = [isPlural ? "tolerate" : "tolerates", hasAllVoters ? "failure" : "more failure"];
  if (atMost === 0) return `but ${verb} no ${failure}s`;
  if (atLeast === 0) return "with unknown fault tolerance";
  return `and ${verb} ${atLeast < atMost ? "at least " : ""}${pluralize(atLeast, failure)}`;
}

/** The voters that have failed, even if they pass their health checks. */
function failedIn({ services, running, diverged }: RoleVerdict): readonly ServiceStatus[] {
  const failed = services.filter((each) => isHealthy(each) === false || cannotVote(each) || diverged.includes(each));
  return failed.filter((each) => hasVote(each, running));
}

function hasVote({ service }: ServiceStatus, { configurations }: RunningMembers): boolean {
  return configurations.some(({ entries }) =>
    entries.some(({ member, isVoter }) => isVoter && member === service.member),
  );
}

function namesOf(services: readonly ServiceStatus[]): string {
  return joinNames(services.map(({ service }) => service.node.name));
}

/** The members that aren't known to be healthy. A member that only waits for a quorum is a consequence, and is omitted. */
function memberClauses(verdict: RoleVerdict, status: ClusterStatus): readonly string[] {
  const { role, running, fault } = verdict;
  const services = verdict.services.filter((each) => !running.nonMembers.includes(each));
  const clause = (members: readonly ServiceStatus[], singular: string, plural: string): readonly string[] => {
    const observers = members.every((each) => services.includes(each) && !hasVote(each, running)) ? "observer" : "";
    const prefix = observers && `${observers}${members.length > 1 ? "s" : ""} `;
    return members.length === 0 ? [] : [`${prefix}${namesOf(members)} ${members.length === 1 ? singular : plural}`];
  };
  const failed = services.filter((each) => isHealthy(each) === false);
  const down = failed.filter(({ probe }) => probe.state !== "starting");
  const standalone = failed.filter(({ probe }) => probe.isStandalone);
  const isCauseKnown = fault !== undefined && down.length + standalone.length > 0;
  const notReady = isCauseKnown ? [] : failed.filter((each) => !down.includes(each) && !standalone.includes(each));
  const unknown = status.source === "files" ? [] : services.filter((each) => isHealthy(each) === undefined);
  const cutOff = services.filter(({ isCutOff }) => isCutOff);
  const atRisk = services.filter(isAtRisk);
  const culprits = verdict.diverged.filter((each) => divergedServices(status).get(each));
  const unselected = role.members.length - verdict.services.length;
  // `unlisted` counts the running members that the cluster file lacks. ZooKeeper lists its servers, but the number of masters is
  // only estimated from their quorum, so it isn't printed.
  const unlisted = role.kind === "ensemble" ? running.unlisted : 0;
  return [
    ...clause(standalone, "runs standalone", "run standalone"),
    ...clause(down, "is down", "are down"),
    ...clause(notReady, "isn't ready", "aren't ready"),
    ...clause(cutOff, "is cut off from other masters", "are cut off from other masters"),
    ...clause(atRisk, "is at risk", "are at risk"),
    ...clause(culprits, "has diverged", "have diverged"),
    ...(culprits.length < verdict.diverged.length ? ["the servers have different data"] : []),
    ...clause(services.filter(keepsCrashing), "keeps crashing", "keep crashing"),
    ...clause(services.filter(logsErrors), "logs errors", "log errors"),
    ...clause(unknown, "is unknown", "are unknown"),
    ...clause(running.nonMembers, "isn't a member", "aren't members"),
    ...(unlisted > 0 ? [`the cluster file lacks ${pluralize(unlisted, "member")}`] : []),
    ...(unselected > 0 ? [`${pluralize(unselected, "member")} not checked`] : []),
  ];
}
