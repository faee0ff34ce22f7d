// The way of a group: what its change needs besides a restart on one node after the other. Usually, that is nothing.
import type { Change } from "../../compiler/record/compare.ts";
import { isAddress, isServerList } from "../../compiler/record/value.ts";
import type { ServerAddress } from "../../compiler/record/record.ts";
import type { Group } from "../../support/group-by.ts";
import { detoursFor, waitsForOthers } from "./detours.ts";
import { obstaclesFor, type Obstacle } from "./obstacles.ts";
import type { PlannedChange } from "./planned-change.ts";
import type { FinalSettings, Round } from "./round.ts";
import { finalSettings, roundsFor } from "./rounds.ts";
import { needsAllServers } from "./weights.ts";

/** All that changes for one group. */
export interface GroupChange {
  /** See `groupOf`. */
  readonly group: string;
  readonly changes: Readonly<Group<PlannedChange>>;
  /** The nodes that vote after the change. */
  readonly voters: readonly string[];
  readonly way: Way;
}

export interface Way {
  /** What all services restart with before they get their new settings. */
  readonly rounds: readonly Round[];
  /** Undefined if no detour has rounds. */
  readonly final: FinalSettings | undefined;
  /** Whether, in the default order, the last stage follows the other groups. */
  readonly comesLast: boolean;
  /** Whether all old services stop before the first new one starts. */
  readonly pauses: boolean;
  /** Whether those that have restarted once don't find the others. */
  readonly splitsGroup: boolean;
  /** Whether nobody leads while one of them restarts. */
  readonly needsEveryVote: boolean;
  /** Why no order of steps is safe. */
  readonly obstacles: readonly Obstacle[];
}

export const plainWay: Way = {
  rounds: [],
  final: undefined,
  comesLast: false,
  pauses: false,
  splitsGroup: false,
  needsEveryVote: false,
  obstacles: [],
};

/** `changes` are those of one group, and `all` those of all groups. `voters` vote after the change. */
export function wayFor(
  changes: readonly PlannedChange[],
  all: readonly PlannedChange[],
  voters: readonly string[],
): Way {
  const detours = [...new Set(changes.flatMap((change) => detoursFor(change, all)))];
  const rounds = roundsFor(changes, detours, voters);
  const areSeveral = changes.length > 1;
  return {
    rounds,
    final: finalSettings(changes, detours),
    // Also after an interrupted rollout, which has done the rounds.
    comesLast: detours.some(waitsForOthers),
    pauses: areSeveral && detours.some(({ stops }) => stops),
    splitsGroup: detours.some(({ apart }) => apart) || (areSeveral && changes.some(hasMoved)),
    needsEveryVote: changes.some(({ service }) => needsAllServers(service)),
    obstacles: obstaclesFor(changes, detours, voters, rounds),
  };
}

/** Whether the others look for a service at another address, port or path, or know it by another ID. */
function hasMoved({ changes, service, target }: PlannedChange): boolean {
  return changes.some((change) => {
    if (change.kind === "id") return true;
    if (change.name === target.rollout.meetAt) return changesPath(change);
    return change.name === `server.${String(service.id)}` && changesAddress(change);
  });
}

export function changesPath({ before, after }: Change): boolean {
  return isServerList(before) && isServerList(after) && before.path !== after.path;
}

function changesAddress({ before, after }: Change): boolean {
  return isAddress(before) && isAddress(after) && hostAndPorts(before) !== hostAndPorts(after);
}

/** Without the server's role. */
function hostAndPorts({ host, ports }: ServerAddress): string {
  return `${host}:${ports.replace(/:[a-z]+$/, "")}`;
}
