// Decides what a quorum is. The executor's inputs/quorum.py does the same, and both pass the cases in test/helpers/quorums.json.
import type { Member } from "./cluster.ts";
import { isGroupOption, majority } from "./voters.ts";

/**
 * The weight of each voter, by group. A quorum has more than half of the weight in more than half of the groups. A plain majority
 * is one group in which every voter has the weight 1.
 */
export type Quorum = readonly Readonly<Record<string, number>>[];

type Options = Iterable<readonly [name: string, text: string]>;

export function isQuorum(quorum: Quorum, voters: Iterable<string>): boolean {
  const present = new Set(voters);
  const agreeing = quorum.filter((group) => sum(weightsIn(group, present)) >= majority(sum(Object.values(group))));
  return agreeing.length >= majority(quorum.length);
}

/** How many of these voters can fail, whichever they are. Negative if they aren't a quorum. */
export function faultTolerance(quorum: Quorum, voters: Iterable<string>): number {
  const present = new Set(voters);
  const failuresToLose = (group: Quorum[number]): number => {
    const heaviestFirst = weightsIn(group, present).sort((one, other) => other - one);
    const needed = majority(sum(Object.values(group)));
    let [failures, left] = [0, sum(heaviestFirst)];
    while (left >= needed) left -= heaviestFirst[failures++] ?? 0;
    return failures;
  };
  // The worst case is that the heaviest servers of the weakest groups fail.
  const weakestFirst = quorum.map(failuresToLose).sort((one, other) => one - other);
  return sum(weakestFirst.slice(0, quorum.length - majority(quorum.length) + 1)) - 1;
}

export function plainQuorum(voters: readonly string[]): Quorum {
  return [Object.fromEntries(voters.map((voter) => [voter, 1]))];
}

/**
 * The quorum of a server with `group.1 = "1:2:3"` and `weight.1 = 2`, by server ID. Undefined if it is a plain majority, because
 * ZooKeeper ignores weights without groups. It also ignores a group without any weight.
 */
export function weightedQuorum(options: Options): Quorum | undefined {
  const { groups, weightOf } = readGroups(options);
  if (groups.length === 0) return undefined;
  return groups.map((ids) => Object.fromEntries(ids.map((id) => [id, weightOf([id])])));
}

/** The `weightedQuorum` of these members, by node name. `group-secret` ensures that no group or weight is a secret. */
export function weightedQuorumOf(members: readonly Member[]): Quorum | undefined {
  const settings = [...(members[0]?.settings.values() ?? [])].filter(({ option }) => isGroupOption(option.name));
  const names = new Map(members.map(({ id, node }) => [String(id), node.name]));
  return weightedQuorum(settings.map(({ option, text }) => [option.name, text]))?.map((group) =>
    Object.fromEntries(Object.entries(group).map(([id, weight]) => [names.get(id) ?? `ID ${id}`, weight])),
  );
}

/** The quorum of a role's members, by node name. */
export function quorumOf(members: readonly Member[]): Quorum {
  const voters = members.filter(({ observer }) => !observer);
  return weightedQuorumOf(members) ?? plainQuorum(voters.map(({ node }) => node.name));
}

export interface Groups {
  /** The IDs in each group that has any weight. */
  readonly groups: readonly (readonly string[])[];
  readonly weightOf: (ids: readonly string[]) => number;
}

export function readGroups(options: Options): Groups {
  const texts = new Map(options);
  const weightOf = (ids: readonly string[]): number => sum(ids.map((id) => Number(texts.get(`weight.${id}`) ?? "1")));
  const groups = [...texts].flatMap(([name, text]) => (name.startsWith("group.") ? [text.split(":")] : []));
  return { groups: groups.filter((ids) => weightOf(ids) > 0), weightOf };
}

function weightsIn(group: Quorum[number], voters: ReadonlySet<string>): number[] {
  return Object.entries(group).flatMap(([voter, weight]) => (voters.has(voter) ? weight : []));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
