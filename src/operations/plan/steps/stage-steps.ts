// The steps of one stage: the order of stops, starts and restarts, and the services that must be healthy meanwhile.
//
// A stage takes the services of one role to an interim configuration (its `phase`), or to the final one if `phase` is undefined.
//
// From z[1..3] to z[1..5], `stepsIn` returns: start z4, restart z[1..3] one at a time, start z5.
import { majority } from "../../../compiler/model/voters.ts";
import { groupOf } from "../groups.ts";
import {
  movedDirectories,
  needsInstallation,
  nodesOf,
  versionOf,
  type PlannedChange,
  productOf,
} from "../changes/planned-change.ts";
import { changesVoters, type Stage } from "../order/stages.ts";
import { kindOf } from "./step-kinds.ts";
import type { Step } from "./step.ts";
import type { Overlap } from "../strategy/overlap.ts";
import { acceptsUnlisted, changesOnlyServers, lineOf } from "../strategy/mixed-lists.ts";
import { listsFormerHost, successionIn } from "../strategy/succession.ts";

type Needs = Step["needs"];
type Details = Partial<
  Pick<
    Step,
    | "needs"
    | "wait"
    | "isWhole"
    | "from"
    | "becomes"
    | "replaced"
    | "keepsLeader"
    | "cause"
    | "line"
    | "retained"
    | "quorum"
  >
>;

export function stepsIn(stage: Stage): readonly Step[] {
  const { before, after, staying, target } = stage;
  if (after.length === 0) return withoutVoters(stage);
  if (stage.overlap !== undefined) return withFourVoters(stage, stage.overlap);
  const needsStateCopy = target.rollout.handover !== undefined;
  if (before.length === 1 && newVoters(stage).length > 0 && needsStateCopy) return copyStateToNewVoters(stage);
  if (staying.length === 0) return startFromScratch(stage);
  if (staying.length < majority(after.length)) return growFromOne(stage);
  if (allowsRollingRestart(stage)) return rollingRestart(stage);
  // New ZooKeeper servers that take over the IDs of leaving ones can still avoid downtime. A `blocker` says why these can't, such
  // as that other settings change too.
  const succession = successionIn(stage);
  if (succession === undefined || succession.blocker !== undefined) return fullRestart(stage, succession?.blocker);
  return takeOverIds(stage, succession.replaced);
}

/** For agents, frameworks, and groups that are removed entirely. */
function withoutVoters(stage: Stage): readonly Step[] {
  const { restarting, starting, target } = stage;
  const { added, removed, restart: pace } = target.rollout;
  // Agents are independent. A framework needs one other instance to take over during a restart.
  const needs = { of: nodesOf(restarting), count: pace === "batches" ? 0 : Math.min(1, restarting.length - 1) };
  // A change is "refused" if an agent can't restart with it and keep its tasks. The first stage then replaces the agent: it
  // drains it, and starts it with a new ID. In later stages, that new agent restarts like any other.
  const accepting = restarting.filter(({ kind }) => kind !== "refused" || !stage.isFirst);
  const refusing = restarting.filter(({ kind }) => kind === "refused" && stage.isFirst);
  const restart = [
    ...makeStep("restart", accepting, stage, { needs }),
    ...makeStep("replace", refusing, stage, { needs }),
  ];
  const start = makeStep("start", starting, stage);
  const steps = added === "first" ? [...start, ...restart] : [...restart, ...start];
  return removed === "first" ? [...stop(stage), ...steps] : [...steps, ...stop(stage)];
}

/** The new voters would outvote the only old one, so they receive a copy of its state. */
function copyStateToNewVoters(stage: Stage): readonly Step[] {
  const joining = newVoters(stage);
  return [
    ...makeStep("copy", joining, stage, { from: stage.before[0] }),
    // They have the state by now, so none of them joins empty.
    ...makeStep("start", [...stage.restarting, ...joining], stage, { wait: "together", isWhole: false }),
    ...stop(stage),
  ];
}

/** No voter has data, and the new voters need each other to elect a leader. */
function startFromScratch(stage: Stage): readonly Step[] {
  const added = newVoters(stage).filter(({ kind }) => kind === "added");
  return [
    ...leave(stage),
    ...promote(stage.promoting, stage, { wait: added.length > 0 ? "later" : "together" }),
    ...makeStep("start", added, stage, { wait: "together" }),
    ...makeStep("restart", stage.restarting, stage),
    ...makeStep("start", newObservers(stage), stage),
  ];
}

/** A single old voter isn't a majority of the new voters, so it is unavailable until the first new one starts. */
function growFromOne(stage: Stage): readonly Step[] {
  const joining = newVoters(stage);
  return [
    ...leave(stage),
    ...makeStep("restart", stage.restarting, stage, { wait: "later" }),
    ...enter(joining.slice(0, 1), stage, noPeers),
    ...join(joining.slice(1), stage),
  ];
}

/** Whether the other voters form a majority of both the old and the new voters while one restarts. */
function allowsRollingRestart(stage: Stage): boolean {
  if (stage.mustRestartTogether) return false;
  const others = stage.staying.length - 1;
  return others >= stage.quorum && others + earlyVoters(stage).length >= majority(stage.after.length);
}

function rollingRestart(stage: Stage): readonly Step[] {
  const early = earlyVoters(stage);
  const rest = newVoters(stage).filter((change) => !early.includes(change));
  // The early voters must be healthy, because the others need their votes.
  const required = [...stage.permanentVoters, ...nodesOf(early)];
  const count = changesVoters(stage) ? required.length - 1 : Math.max(stage.quorum, stage.sufficientVoters);
  const needs = { of: required, count };
  // After an interrupted `takeOverIds`, the new voter runs, but some servers still list its ID with the old host. They can't
  // follow it if it is elected, so `keepsLeader` forbids restarting the leader before all others.
  const keepsLeader = !changesVoters(stage) && stage.restarting.some(listsFormerHost);
  return [
    ...leave(stage),
    ...enter(early, stage, allVoters(stage)),
    ...makeStep("restart", stage.restarting, stage, { needs, keepsLeader }),
    ...join(rest, stage),
  ];
}

/** The new voters have the IDs of the old ones, so their votes count while the others restart. */
function takeOverIds(stage: Stage, replaced: readonly string[]): readonly Step[] {
  const needs = { of: stage.after, count: stage.after.length - 1 };
  return [
    ...leave(stage),
    ...join(newVoters(stage), stage),
    ...makeStep("restart", stage.restarting, stage, { needs, replaced, keepsLeader: true }),
  ];
}

/**
 * To replace C with D, the first stage goes from the list ABC to ABCD, and the last one, which has no `phase`, to ABD
 * (overlap.ts). Each step needs the other three voters, so the restarts name the leaving one as `retained`. A server with the
 * final list can't follow the leaving one, so that must not lead.
 */
function withFourVoters(stage: Stage, { leaving, line }: Overlap): readonly Step[] {
  const details = { needs: { of: [...new Set([...stage.after, leaving.node])], count: 3 }, isWhole: true };
  const restart = makeStep("restart", stage.restarting, stage, { ...details, retained: leaving.node });
  if (stage.phase === undefined) return [...makeStep("yield", [leaving], stage, details), ...restart, ...stop(stage)];
  return [
    // If the leaving server still led at `extend`, that restart would cause an election, after which it and the new server would
    // each lack a third vote.
    ...makeStep("yield", [leaving], stage, { ...details, needs: allVoters(stage) }),
    ...makeStep("start", stage.starting, stage, details),
    ...makeStep("extend", [leaving], stage, { ...details, line }),
    ...restart,
  ];
}

function fullRestart(stage: Stage, cause: string | undefined): readonly Step[] {
  // Health is required first only of masters that still have their quorum. ZooKeeper servers may be unhealthy in any case,
  // because others may have already restarted with a different server list.
  const canWork = stage.staying.length >= stage.quorum && stage.target.role !== "ensemble";
  const needs = canWork ? allOthers(stage) : noPeers;
  const late = unlistedVoters(stage);
  const together = stage.restarting.filter((change) => !late.includes(change));
  // A late server may be unable to rejoin until it has the final list.
  const permanentVoters = stage.permanentVoters.filter((node) => !nodesOf(late).includes(node));
  return [
    ...leave({ ...stage, permanentVoters }),
    ...makeStep("restart", together, stage, { needs, wait: "together", cause }),
    ...makeStep("restart", late, stage, { needs: allOthers(stage) }),
    ...join(newVoters(stage), stage),
  ];
}

/**
 * After an interrupted `withFourVoters`, writes may have bypassed the new server and one old server. With the final list, those
 * two would be a quorum, so the new server gets it last.
 */
function unlistedVoters({ restarting, staying, after, mustRestartTogether }: Stage): readonly PlannedChange[] {
  if (staying.length !== 3 || after.length !== 3 || mustRestartTogether || !restarting.every(changesOnlyServers))
    return [];
  const added = restarting.flatMap(({ changes }) => changes).filter(({ before }) => before === undefined);
  const unlisted = restarting.filter((change) => added.some(({ name }) => name === lineOf(change)));
  return unlisted.length === 1 ? unlisted : [];
}

/**
 * The first server that restarts with the new list needs a majority of that list, which can require one new voter. Several new
 * voters could form a majority with that server while the old servers still accept writes. Even one is a risk: servers with the old
 * list can't follow it if it is elected. So unless its vote is needed, even a promoted observer waits, although writes can stall
 * if a leader is elected before it has restarted (docs/reference/changes.md).
 */
function earlyVoters(stage: Stage): readonly PlannedChange[] {
  const { staying, after, restarting, promoting, target } = stage;
  const areEnough = staying.length - 1 >= majority(after.length);
  // Only ZooKeeper can add a voter before the restarts. New masters always start last.
  if (areEnough || target.rollout.added !== "first") return [];
  // The old servers don't list a new one yet. In some versions, they only accept it if its ID is higher than theirs.
  const accepted = newVoters(stage).filter(
    (change) => promoting.includes(change) || restarting.every((old) => acceptsUnlisted(old, change.service.id)),
  );
  return accepted.slice(0, 1);
}

/** New members join once all remaining voters are healthy: two empty voters could form a majority with an outdated one. */
function join(voters: readonly PlannedChange[], stage: Stage): readonly Step[] {
  return enter([...voters, ...newObservers(stage)], stage, allVoters(stage));
}

/** A promoted observer restarts with its data. A new server starts without any. */
function enter(changes: readonly PlannedChange[], stage: Stage, needs: Needs): readonly Step[] {
  const promoted = changes.filter((change) => stage.promoting.includes(change));
  const added = changes.filter((change) => !promoted.includes(change));
  return [...promote(promoted, stage, { needs }), ...makeStep("start", added, stage, { needs })];
}

function promote(changes: readonly PlannedChange[], stage: Stage, details: Details): readonly Step[] {
  return makeStep("restart", changes, stage, { ...details, becomes: "voter" });
}

/** Voters leave before the others get the new list: with the old one, they could form a second majority. */
function leave(stage: Stage): readonly Step[] {
  return stage.lowersQuorum ? stopAndElect(stage) : [...stop(stage), ...demote(stage)];
}

/**
 * A master that has missed a write doesn't catch up, and nothing shows that. But each new leader writes the whole registry to a
 * quorum. So the masters elect one with their old quorum, once so few are left that every new quorum overlaps with it.
 */
function stopAndElect(stage: Stage): readonly Step[] {
  const { stopping, staying, quorum } = stage;
  // If the staying masters are no quorum, the last ones to leave still take part.
  const early = stopping.length - Math.max(0, quorum - staying.length);
  // Even with all leaving masters, there is no quorum, so no election is possible.
  if (early < 0) return stop(stage);
  const late = stopping.slice(early);
  const nodes = [...staying, ...nodesOf(late)];
  const needs = { of: nodes, count: Math.min(quorum, nodes.length - 1) };
  // The changes only supply the step's service and group. Its nodes are all masters that still run, since any of them may lead.
  const election = makeStep("yield", [...stage.restarting, ...stage.starting], stage, { needs, quorum });
  return [
    ...makeStep("stop", stopping.slice(0, early), stage, { needs: allVoters(stage) }),
    ...election.map((step) => ({ ...step, nodes })),
    ...makeStep("stop", late, stage, { needs: allVoters(stage), wait: "later" }),
  ];
}

function stop(stage: Stage): readonly Step[] {
  const { before, after, staying, stopping, demoting } = stage;
  const needs = allVoters(stage);
  const keepsQuorum = after.length === 0 || staying.length + demoting.length >= stage.quorum;
  const withDemoted = { of: [...staying, ...nodesOf(demoting)], count: stage.quorum };
  const countsOnDemoted = demoting.length > 0 && staying.length < stage.quorum;
  if (keepsQuorum) return makeStep("stop", stopping, stage, { needs: countsOnDemoted ? withDemoted : needs });
  // Observers stop first: after the last of the voters, no server is healthy, so `needs` can't be met.
  const voters = stopping.filter(({ node }) => before.includes(node));
  const observers = stopping.filter((change) => !voters.includes(change));
  return [
    ...makeStep("stop", observers, stage, { needs }),
    ...makeStep("stop", voters, stage, { needs, wait: "later" }),
  ];
}

/**
 * A demoted server only follows a leader that is a voter in the new list. Several restart together, because one of them could
 * be the leader until its own restart.
 */
function demote(stage: Stage): readonly Step[] {
  const { quorum, after, staying, demoting, mustRestartTogether } = stage;
  const canFollow = !mustRestartTogether && staying.length >= Math.max(quorum, majority(after.length));
  const pace = demoting.length > 1 ? "together" : "each";
  const wait = canFollow ? pace : "later";
  return makeStep("restart", demoting, stage, { needs: allVoters(stage), wait, becomes: "observer" });
}

/** Promoted observers come first, because they have the data. */
function newVoters({ promoting, starting, after }: Stage): readonly PlannedChange[] {
  return [...promoting, ...starting.filter(({ node }) => after.includes(node))];
}

function newObservers({ starting, after }: Stage): readonly PlannedChange[] {
  return starting.filter(({ node }) => !after.includes(node));
}

const noPeers: Needs = { of: [], count: 0 };

function allVoters({ permanentVoters }: Stage): Needs {
  return { of: permanentVoters, count: permanentVoters.length };
}

/** All voters except the one that restarts. */
function allOthers({ permanentVoters }: Stage): Needs {
  return { of: permanentVoters, count: Math.max(0, permanentVoters.length - 1) };
}

/** Empty if there are no nodes. By default, the nodes change one at a time and require no healthy peers. */
function makeStep(
  action: Step["action"],
  changes: readonly PlannedChange[],
  stage: Stage,
  details: Details = {},
): readonly Step[] {
  const [first] = changes;
  if (first === undefined) return [];
  const { starts, restartsInPlace } = kindOf({ action });
  const firstStarts = stage.isFirst && starts ? changes : [];
  const step: Step = {
    action,
    wait: "each",
    service: first.service.name,
    group: groupOf(first.service),
    nodes: nodesOf(changes),
    needs: noPeers,
    isWhole: changesVoters(stage),
    installs: [...new Set(firstStarts.filter(needsInstallation).map(versionOf))],
    product: productOf(first),
    moves: [...new Set(firstStarts.flatMap(movedDirectories))],
    phase: stage.phase,
    // The stage's part in replacing a CA. It describes the new files, which only a step that starts the service deploys.
    rotation: starts ? stage.rotation : undefined,
    // How the final settings differ from the last phase's. That only describes a service that has run with that phase.
    final: restartsInPlace ? stage.final : undefined,
    rollout: first.target.rollout,
  };
  return [{ ...step, ...details }];
}
