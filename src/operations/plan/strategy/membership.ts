// Membership changes of masters and ZooKeeper servers: the voters after each phase, the quorum, and weighted votes.
//
// For example, an ensemble grows from three voters to seven through an interim phase with five.
import type { RoleKind } from "../../../compiler/catalog/data-types.ts";
import type { Cluster } from "../../../compiler/model/cluster.ts";
import { faultTolerance, weightedQuorum } from "../../../compiler/model/quorum.ts";
import { isGroupOption, majority } from "../../../compiler/model/voters.ts";
import { isSecret, printRecordValue } from "../../../compiler/record/value.ts";
import { groupBy } from "../../../support/group-by.ts";
import { groupOfMember } from "../groups.ts";
import {
  alreadyDemoted,
  previousVoterCount,
  isDemoted,
  isPromoted,
  wasObserver,
  changesObservers,
} from "../changes/observers.ts";
import { nodesOf, type PlannedChange } from "../changes/planned-change.ts";
import type { Phase } from "./phase.ts";

/** Node names. A promoted observer joins the voters, and a demoted voter leaves them. */
export interface VoterChange {
  readonly staying: readonly string[];
  readonly joining: readonly string[];
  readonly leaving: readonly string[];
}

export function hasVoters(kind: RoleKind): boolean {
  return kind === "ensemble" || kind === "masters";
}

export function votersByGroup({ roles }: Cluster): ReadonlyMap<string, readonly string[]> {
  const members = roles.filter(({ kind }) => hasVoters(kind)).flatMap((role) => role.members);
  const voters = members.filter(({ observer }) => !observer);
  return new Map(
    [...groupBy(voters, groupOfMember)].map(([group, groupVoters]) => [
      group,
      groupVoters.map(({ node }) => node.name),
    ]),
  );
}

/** `voters` are the group's voters after the change. */
export function voterChange(changes: readonly PlannedChange[], voters: readonly string[]): VoterChange {
  if (voters.length === 0) return { staying: [], joining: [], leaving: [] };
  const joins = (change: PlannedChange): boolean =>
    change.kind === "added" ? voters.includes(change.node) : isPromoted(change, voters);
  const leaves = (change: PlannedChange): boolean =>
    change.kind === "removed" ? !wasObserver(change) : isDemoted(change, voters);
  const joining = nodesOf(changes.filter(joins));
  // `alreadyDemoted` are observers that other servers still list as voters, so that they count for those servers' quorum.
  const leaving = [...nodesOf(changes.filter(leaves)), ...alreadyDemoted(changes)];
  return { staying: voters.filter((node) => !joining.includes(node)), joining, leaving };
}

/**
 * The votes that the deployed settings require. After an interrupted membership change, they can count voters that were already
 * removed, or never started.
 */
export function deployedQuorum(changes: readonly PlannedChange[], voters: readonly string[]): number {
  const { staying, leaving } = voterChange(changes, voters);
  // A leaving voter may have missed earlier changes, so its settings count only if no other voter has any.
  const quorums = (staying.length > 0 ? staying : leaving).map((node) => quorumOn(node, changes, voters));
  return Math.max(majority(staying.length + leaving.length), ...quorums);
}

function quorumOn(node: string, changes: readonly PlannedChange[], voters: readonly string[]): number {
  const change = changes.find((each) => each.node === node);
  return change === undefined ? majority(voters.length) : previousQuorum(change);
}

export function previousQuorum(change: PlannedChange): number {
  const option = quorumOption(change);
  if (option === undefined) return majority(previousVoterCount(change));
  return Number(printRecordValue(change.previous?.options[option] ?? "0")) || 0;
}

/**
 * Whether a stage gives the masters a lower quorum than any of the `staying` ones has, as the step from five masters to three
 * does. A quorum of the lower size could consist of masters that have missed a write.
 *
 * The stage leads from the phase `previous` to `phase`. An undefined `previous` is the deployed configuration, and an undefined
 * `phase` is the final one.
 */
export function lowersQuorum(
  changes: readonly PlannedChange[],
  voters: readonly string[],
  staying: readonly string[],
  [previous, phase]: readonly (Phase | undefined)[],
): boolean {
  const member = changes.find(({ kind }) => kind !== "removed");
  const option = member && quorumOption(member);
  if (member === undefined || option === undefined || staying.length === 0) return false;
  const quorumIn = (each: Phase | undefined): number =>
    Number(each?.settings[option] ?? printRecordValue(member.service.options[option] ?? "")) || majority(voters.length);
  if (previous !== undefined) return quorumIn(phase) < quorumIn(previous);
  // A recorded quorum that is no majority is outdated: an interrupted change has replaced it.
  const deployed = voterChange(changes, voters);
  const least = majority(deployed.staying.length + deployed.leaving.length);
  const quorums = staying.map((node) => quorumOn(node, changes, voters)).filter((quorum) => quorum >= least);
  return quorumIn(phase) < (quorums.length === 0 ? least : Math.min(...quorums));
}

/** The option that sets the quorum size, if the daemon doesn't derive it itself. */
export function quorumOption({ target: { derived } }: PlannedChange): string | undefined {
  return Object.keys(derived).find((name) => derived[name] === "quorum");
}

/** Whether a single service of this group copies its state to all new members at once. */
export function copiesState(changes: readonly PlannedChange[]): boolean {
  return changes.some(({ target }) => target.rollout.handover !== undefined);
}

/**
 * The voters after each phase. `voters` are the final voters. From z[1..3] to z[1..7], there is one phase with z[1..5]. Most
 * changes need none, such as that from three voters to five.
 */
export function votersByPhase(
  changes: readonly PlannedChange[],
  voters: readonly string[],
): readonly (readonly string[])[] {
  const { staying, joining, leaving } = voterChange(changes, voters);
  // A single master copies its state to all new masters at once, so they needn't join gradually.
  if (staying.length + leaving.length === 1 && copiesState(changes)) return [];
  // Each server of an ensemble has a list of its peers. Leaving servers keep the old list and could form a quorum among
  // themselves, so they stop first. Masters are configured only with the quorum size.
  const stopFirst = changes[0]?.target.role === "ensemble";
  // An observer can't follow a leader that its list doesn't have as a voter. If it waited for its promotion while another server
  // joined, that server could be elected, and the observer would stop serving.
  const promotes = changes.some((change) => isPromoted(change, voters));
  return incrementalPhases(
    { staying, joining, leaving: stopFirst ? [] : leaving },
    promotes ? 1 : maxPerPhase,
    deployedQuorum(changes, voters),
    Math.min(...[...staying, ...leaving].map((node) => quorumOn(node, changes, voters))),
  );
}

/** The most voters that join or leave in one phase, so that the group still tolerates a failure. */
const maxPerPhase = 2;

/**
 * In a phase with new voters, the staying voters are a majority both before and after it. The leader therefore has all data, even
 * if a voter fails, starts late or comes back. A single voter can't be such a majority: up to two join it in one phase, whose
 * steps start them one after the other.
 *
 * After an interrupted change, the deployed quorums can differ. `firstQuorum` is the highest, and `lowestQuorum` the lowest.
 */
function incrementalPhases(
  { staying, joining, leaving }: VoterChange,
  mostJoins: number,
  firstQuorum: number,
  lowestQuorum: number,
): readonly (readonly string[])[] {
  const phases: (readonly string[])[] = [];
  const members = [...staying];
  const toJoin = [...joining];
  const toLeave = [...leaving];
  while (toJoin.length > 0) {
    const count = members.length + toLeave.length;
    if (count === 0) break;
    // This many voters can leave without losing the quorum. Each iteration after the first removes or adds at least one.
    const spare = Math.max(0, count - (phases.length === 0 ? firstQuorum : majority(count)));
    const leaves = Math.min(toLeave.length, maxPerPhase, spare);
    // A master that leaves later isn't restarted, so its quorum has to remain a majority: a quorum of 2 allows at most 3 voters.
    const mostVoters = leaves < toLeave.length ? 2 * Math.max(lowestQuorum, majority(count)) - 1 : Infinity;
    const remaining = count - leaves;
    // Fewer voters join than remain, so that the remaining ones are a majority afterward.
    const room = count === 1 ? maxPerPhase : Math.min(mostJoins, remaining - 1, mostVoters - remaining);
    const joins = Math.min(toJoin.length, room);
    // If this completes the change, the voters are those of the cluster file, so no interim phase is needed.
    if (joins === toJoin.length && leaves === toLeave.length) break;
    members.push(...toJoin.splice(0, joins));
    toLeave.splice(0, leaves);
    phases.push([...members, ...toLeave]);
  }
  return phases;
}

/** The weights and groups that change, or all of them in a membership change. With these, a majority isn't a server count. */
export function affectedWeights(changes: readonly PlannedChange[]): readonly string[] {
  const changesServers = changes.some(
    (each) => each.kind === "added" || each.kind === "removed" || changesObservers(each),
  );
  const names = changesServers
    ? changes.flatMap(({ service, previous }) => Object.keys({ ...service.options, ...previous?.options }))
    : changes.flatMap((change) => change.changes.map(({ name }) => name));
  return [...new Set(names.filter(isGroupOption))].sort();
}

/**
 * The smallest number of voters that is always a quorum, or 0 without groups. With the weights 2, 2, 1, 1 and 1, that is four,
 * although three servers are a majority. A group that is a secret is unknown, so all voters are assumed to be needed.
 */
export function sufficientVoters(changes: readonly PlannedChange[], voters: readonly string[]): number {
  const records = changes.flatMap(({ service, previous }) =>
    previous === undefined ? [service] : [service, previous],
  );
  const counts = (voters.length === 0 ? [] : records).map(({ options }) => {
    const votes = Object.entries(options).filter(([name]) => isGroupOption(name));
    if (votes.some(([, value]) => isSecret(value))) return voters.length;
    const quorum = weightedQuorum(votes.map(([name, value]) => [name, printRecordValue(value)]));
    return quorum === undefined ? 0 : voters.length - faultTolerance(quorum, quorum.flatMap(Object.keys));
  });
  return Math.max(0, ...counts);
}
