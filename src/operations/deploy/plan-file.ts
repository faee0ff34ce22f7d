// `plan.json`, from which src/runtime/executor runs a rollout: the steps of `mesosc plan`, and steps for hosts whose deployed
// state is unknown. The keys are stored, so they keep their names.
import { weightedQuorumOf, type Quorum } from "../../compiler/model/quorum.ts";
import type { Member } from "../../compiler/model/cluster.ts";
import { serverTiming } from "../../compiler/model/timing.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { describe, messageOf } from "../../compiler/diagnostics/describe.ts";
import type { Row } from "../plan/output/change-table.ts";
import { rowsOf } from "../plan/output/print-plan.ts";
import { backupStepsOn } from "../plan/steps/backup-steps.ts";
import { withDependents } from "../plan/steps/dependents.ts";
import { backupFacts, changeId, type BackupFacts } from "./backup-risks.ts";
import { ownTriggerSettings, triggerSettings } from "../plan/strategy/transition-rules.ts";
import { reminderText, timingText } from "../plan/clients/client-change.ts";
import { groupOf } from "../plan/groups.ts";
import { importedFacts } from "./imported-facts.ts";
import { blockingDecisions, type Plan } from "../plan/plan.ts";
import { nodesOf } from "../plan/changes/planned-change.ts";
import { identityFiles, mayDisconnect, taskProtection, type TaskProtection } from "./task-protection.ts";
import type { ServiceGroup } from "./service-groups.ts";
import type { Step } from "../plan/steps/step.ts";
import { drains, kindOf } from "../plan/steps/step-kinds.ts";
import { stepsInAdvance, type AdvanceStep } from "./steps-in-advance.ts";
import { nodeNames } from "../../compiler/model/role-title.ts";
import { describeDependents, stepText } from "../plan/steps/step-text.ts";
import { stepsFor } from "../plan/steps/steps.ts";
import { rollingStrategy } from "../plan/strategy/strategy.ts";
import { hasVoters } from "../plan/strategy/membership.ts";
import type { Finding } from "../../compiler/checks/check.ts";

/** The executor's input, which alone determines the order of a rollout. */
export interface ExecutorPlan {
  /** Whether the deployed state is known. If it isn't, `steps` has only backups, and the executor uses the steps in `groups`. */
  readonly isKnown: boolean;
  readonly steps: readonly PlannedStep[];
  /** All steps of `mesosc plan`, including those for node-level files. */
  readonly outline: readonly OutlineStep[];
  /** Identifies the change that a backup belongs to: a digest of the members, their versions and their data directories. */
  readonly change: string;
  /** The group whose leader lists the registered agents; "" if there is none. */
  readonly registrar: string;
  /** Whether agents and frameworks may be unable to register until a later step changes them or the masters. */
  readonly mayDisconnect: boolean;
  /** Why the steps are unsafe. */
  readonly problems: readonly string[];
  /** Omitted if no declared client changes. */
  readonly clientChanges?: readonly PlannedClientChange[];
  /** For the hosts' history: the first rows of the table in `mesosc plan`. Omitted without a state file. */
  readonly changedSettings?: readonly string[];
  /** By node: facts about the services that were deployed by other means, as lines such as `zookeeper port 2182`. */
  readonly imported: Readonly<Record<string, string>>;
  /** In start order. */
  readonly groups: readonly PlannedGroup[];
}

interface OutlineStep {
  readonly action: string;
  readonly subject: string;
  readonly text: string;
}

interface PlannedStep extends Pick<Step, "wait" | "service" | "group" | "nodes" | "needs" | "isWhole" | "installs"> {
  readonly action: Step["action"];
  /** The position in `outline`, from 1; 0 for a step planned in advance. */
  readonly number: number;
  /** The sentence that `mesosc plan` prints. */
  readonly text: string;
  /** For a step planned in advance: the sentence if it applies to only one node. */
  readonly textForOne: string;
  /** For `copy`: the node that has the data. Otherwise, "". */
  readonly source: string;
  /**
   * For a restart that follows the start of new servers with reused IDs: the old servers that had those IDs. Unless they are
   * known to be removed, this step becomes a full restart, and precedes that start.
   */
  readonly replaced?: readonly string[];
  /** The sentence of that full restart. */
  readonly fallbackText?: string;
  /** Whether the leader must go last, because an election could fail until all other nodes have taken the step. */
  readonly keepsLeader?: boolean;
  /** For the election that precedes a lower quorum of the masters: the old quorum. */
  readonly quorum?: number;
  /** Whether to allow time for a leader election first. After some steps, no leader can be elected. */
  readonly settles: boolean;
  /** Whether the nodes join as new members, which must not use any state left on the host. */
  readonly joins: boolean;
  /** The subdirectory of a node's services directory that has the step's files; "" for the final files. */
  readonly files: string;
  /** Whether the daemon may be missing or have a different version. No other change installs anything. */
  readonly mayInstall: boolean;
  readonly movesData: boolean;
  /**
   * For the removal of a whole ensemble or of all masters, and for the backup before it: the name that the operator has to type
   * to confirm the loss of the data, such as `main`. Otherwise, "".
   */
  readonly abandons: string;
  /** With `abandons`: each voter's quorum, which its host records in case the group is declared again. */
  readonly quorums: Readonly<Record<string, number>>;
  /** Whether the nodes are agents that must be drained first. */
  readonly drains: boolean;
  /** By node: the deployed file with the ID of each agent that the step drains. */
  readonly identityFiles: Readonly<Record<string, string>>;
  /** Set if clients must be updated before the next step: what the step makes possible for them. */
  readonly clients: string;
  /** Like `clients`, if the clients must be updated before this step, and no earlier step pauses for them. */
  readonly presumesClients?: string;
}

interface PlannedClientChange {
  readonly client: string;
  /** A format string, whose arguments are the steps in `outline`: `must change before {0}`. */
  readonly timing: string;
  readonly action: string;
  /** The sentence to print when the steps are done; "" for a precaution, which is too late by then. */
  readonly reminder: string;
  /** The position in `steps`, from 1, of the step after which the playbook stops for this change; 0 if there is none. */
  readonly stop: number;
  /** The operator confirms a required change: at the `start`, or `later` if it needs some steps first. */
  readonly confirm: "start" | "later" | "";
  /** The position of the step that cuts the client off; 0 if there is none, or if the firewall does that. */
  readonly blocks: number;
}

interface PlannedGroup extends TaskProtection, BackupFacts {
  readonly name: string;
  readonly service: string;
  readonly inventoryGroup: string;
  readonly members: readonly string[];
  /** The members that already have the service, according to the plan. */
  readonly before: readonly string[];
  /** Empty if the service has no quorum. */
  readonly voters: readonly string[];
  /** Only if the quorum isn't a plain majority of the voters: the weight of each voter, by group. */
  readonly weights?: Quorum;
  /** The services that a rolling restart interrupts, and those that a downtime does; "" if there are none. */
  readonly interrupts: string;
  readonly interruptsByDowntime: string;
  /** The services in `interrupts` that are affected even if the leader keeps running. */
  readonly interruptsByStandby: string;
  /** Whether a canary restarts first, and then batches of 10 %. */
  readonly isBatched: boolean;
  /** Whether the leading master has to list the members after their restart. */
  readonly registers: boolean;
  /** The health check in words: `it answers /ping`. */
  readonly until: string;
  /** How long the restarted members have to stay healthy before a step is done. */
  readonly stableSeconds: number;
  /** How long a ZooKeeper leader lets its followers copy its data: the longest `initLimit`. 0 for other services. */
  readonly syncSeconds: number;
  /** The directories with the files for each phase. */
  readonly files: readonly string[];
  /** Settings whose change needs more than a restart. */
  readonly watched: readonly string[];
  /** By node: additional watched settings, which count only if they differ on that node. */
  readonly watchedOn: Readonly<Record<string, readonly string[]>>;
  /** Keyed by the numbers of joining and leaving nodes (`1 0`), or `any`. The steps have placeholders such as `joining` for nodes. */
  readonly inAdvance: Readonly<Record<string, readonly PlannedStep[]>>;
  /** When one of three servers is replaced: the leaving server, which stays as a fourth voter until the last step. */
  readonly retained?: string;
  /** The new server's `server.N=…`, which the first step adds to the leaving server's configuration. */
  readonly addedLine?: string;
  /** The steps of the membership change if that server can't vote. */
  readonly fallback?: readonly PlannedStep[];
}

function changeText({ service, nodes, lines, effect }: Row): string {
  return `${service} on ${nodes}: ${lines.join(", ") || effect}`;
}

export function executorPlan(groups: readonly ServiceGroup[], plan: Plan | undefined): ExecutorPlan {
  const masters = groups.find(({ target }) => target.rollout.health?.members !== undefined);
  return {
    isKnown: plan !== undefined,
    registrar: masters?.id ?? "",
    mayDisconnect: mayDisconnect(plan),
    steps: plan === undefined ? possibleBackups(groups) : plannedSteps(plan, groups),
    outline: (plan?.steps ?? []).map((step) => ({ action: step.action, subject: step.service, text: stepText(step) })),
    change: changeId(groups),
    problems:
      plan === undefined
        ? []
        : blockingDecisions(plan)
            .filter(({ data }) => (data as Finding).isConfirmedByName !== true)
            .map(problemText),
    ...(plan !== undefined && plan.clients.length > 0 && { clientChanges: clientChanges(plan) }),
    ...(plan !== undefined && { changedSettings: rowsOf(plan).slice(0, 50).map(changeText) }),
    imported: importedFacts(plan?.changes ?? []),
    groups: groups.map((group) => plannedGroup(group, groups, plan)),
  };
}

function plannedSteps({ steps, strategies, changes }: Plan, groups: readonly ServiceGroup[]): readonly PlannedStep[] {
  return steps.flatMap((step, index) => {
    if (kindOf(step).isNodeLevel) return [];
    const text = stepText({ ...step, omitsFallback: true });
    const phases = strategies.get(step.group)?.phases ?? [];
    return {
      ...plannedStep({ ...step, text, textForOne: text }, steps[index - 1]),
      number: index + 1,
      files: step.phase === undefined ? "" : phaseDirectory(phases.indexOf(step.phase)),
      identityFiles: identityFiles(step, changes),
      ...(step.presumesClients !== undefined && { presumesClients: step.presumesClients }),
      ...(step.keepsLeader === true && { keepsLeader: true }),
      ...(step.replaced && { replaced: step.replaced, fallbackText: fallbackText(step, step.replaced, groups) }),
    };
  });
}

function fallbackText(step: Step, replaced: readonly string[], groups: readonly ServiceGroup[]): string {
  const cause = `${replaced.join(" or ")} can't be removed first, and may still vote`;
  const { dependents = [] } = groups.find(({ id }) => id === step.group) ?? {};
  return stepText(withDependents({ ...step, wait: "together", cause }, dependents));
}

function clientChanges({ clients, steps }: Plan): readonly PlannedClientChange[] {
  const serviceSteps = steps.filter((step) => !kindOf(step).isNodeLevel);
  const stops = new Map(
    serviceSteps.flatMap((step, index) => (step.clientChanges ?? []).map((each) => [each, index + 1] as const)),
  );
  return clients.map((change) => {
    // The client's new settings work after step `after`, and its old ones end with step `before`. Steps count from 1.
    const { client, action, urgency, after, before = 0 } = change;
    const stop = stops.get(change) ?? 0;
    const blocks = serviceSteps.findIndex((step) => step === steps[before - 1]) + 1;
    // The operator can confirm at the start if the new settings already work, and no pause is planned for this change.
    const when = after === 0 && blocks > 0 && stop === 0 ? "start" : "later";
    // A confirmation is only required if the client would be cut off, and can change in time.
    const confirm = urgency === "must" && after < before ? when : "";
    const timing = timingText(change, (number) => `{${number - 1}}`);
    return { client, timing, action, reminder: reminderText(change), stop, confirm, blocks };
  });
}

/** The executor skips these steps unless it finds a risky change. */
function possibleBackups(groups: readonly ServiceGroup[]): readonly PlannedStep[] {
  const servers = groups.filter(({ role }) => role.kind === "ensemble").flatMap(({ backedUp }) => backedUp);
  return backupStepsOn(servers).map((step) => {
    const text = stepText(step);
    return plannedStep({ ...step, text, textForOne: text }, undefined);
  });
}

function problemText(decision: Diagnostic): string {
  const { help } = describe(decision);
  return help === undefined ? `${messageOf(decision)}.` : `${messageOf(decision)}. To avoid that, ${help}.`;
}

function phaseDirectory(index: number): string {
  return `round${String(index + 1)}/`;
}

function syncSecondsOf(member: Member): number {
  const { initLimit = 0, tickTime = 0 } = serverTiming(member) ?? {};
  return Math.ceil((initLimit * tickTime) / 1000);
}

function plannedGroup(group: ServiceGroup, all: readonly ServiceGroup[], plan: Plan | undefined): PlannedGroup {
  const { id, name, service, role, target, members } = group;
  const { restart, drained = false, until, stableSeconds = 0 } = target.rollout;
  const voters = hasVoters(role.kind) ? members.filter(({ observer }) => !observer).map(({ node }) => node.name) : [];
  const weights = weightedQuorumOf(role.members);
  return {
    name: id,
    service,
    inventoryGroup: name,
    members: nodeNames(group.members),
    before: plan === undefined ? [] : previousMembers(group, plan),
    voters,
    ...(weights !== undefined && { weights }),
    interrupts: describeDependents(group.dependents.filter(({ onlyByDowntime }) => !onlyByDowntime)),
    interruptsByDowntime: describeDependents(group.dependents),
    interruptsByStandby: describeDependents(
      group.dependents.filter((each) => !each.onlyByDowntime && !each.onlyByLeader),
    ),
    isBatched: restart === "batches",
    // Only Mesos agents are `drained`, and they are also the services whose members register with the masters.
    registers: drained,
    until,
    stableSeconds,
    syncSeconds: role.kind === "ensemble" ? Math.max(0, ...members.map(syncSecondsOf)) : 0,
    ...taskProtection(group, all, plan?.downtime ?? group.downtime),
    ...backupFacts(group, plan),
    files: plan?.strategies.get(id)?.phases.map((_, index) => phaseDirectory(index)) ?? [],
    watched: triggerSettings(target, members),
    // Only ZooKeeper servers have an `id`. Each watches that and its own line: `{ z1: ["id", "server.1"], … }`.
    watchedOn: Object.fromEntries(
      members.flatMap((member) => (member.id === undefined ? [] : [[member.node.name, ownTriggerSettings(member)]])),
    ),
    inAdvance: advanceSteps(group, plan !== undefined),
    ...(plan && overlapFacts(group, voters, plan)),
  };
}

/**
 * Empty unless a leaving server keeps voting while its replacement joins (an "overlap"). If that server is unhealthy, the
 * executor takes the `fallback` steps instead, which remove it first, and then restart the others together.
 */
function overlapFacts(
  { id, dependents }: ServiceGroup,
  voters: readonly string[],
  plan: Plan,
): Pick<PlannedGroup, "retained" | "addedLine" | "fallback"> {
  const { leaving, line = "" } = plan.strategies.get(id)?.overlap ?? {};
  if (leaving === undefined) return {};
  const others = plan.changes.filter((change) => change !== leaving && groupOf(change.service) === id);
  const steps = stepsFor([{ group: id, changes: [leaving, ...others], voters, strategy: rollingStrategy }]);
  const fallback = steps.map((step, index) => {
    // The full restart is the step with downtime, so its sentence gives the reason.
    const cause = step.wait === "together" ? `${leaving.node} is not a healthy voter with known settings` : undefined;
    const text = stepText(withDependents({ ...step, cause }, dependents));
    // A fallback step takes the number of the group's last planned step with the same action.
    const number = plan.steps.findLastIndex(({ group, action }) => group === id && action === step.action) + 1;
    return { ...plannedStep({ ...step, text, textForOne: text }, steps[index - 1]), number };
  });
  return { retained: leaving.node, addedLine: line, fallback };
}

function previousMembers(group: ServiceGroup, { changes }: Plan): readonly string[] {
  const added = new Set(
    nodesOf(changes.filter(({ kind, service }) => kind === "added" && groupOf(service) === group.id)),
  );
  return nodeNames(group.members).filter((node) => !added.has(node));
}

/** With a plan, only drift can require an additional step: a restart of the existing nodes. */
function advanceSteps(group: ServiceGroup, hasPlan: boolean): PlannedGroup["inAdvance"] {
  const found: Record<string, readonly PlannedStep[]> = {};
  for (const { counts, steps: all } of stepsInAdvance(group)) {
    if (hasPlan && counts !== "any" && counts !== "0 0") continue;
    const steps = hasPlan ? all.filter((step) => kindOf(step).restartsInPlace) : all;
    found[counts] = steps.map((step, index) => plannedStep(step, steps[index - 1]));
  }
  return found;
}

function plannedStep(step: AdvanceStep, previous: Step | undefined): PlannedStep {
  const { text, textForOne, action, wait, service, group, nodes, needs, isWhole, installs } = step;
  const { adds = false, removes = false } = kindOf(step);
  // Only ZooKeeper and the masters have `data`. A new member starts without any, unless the previous step has copied it there.
  const startsEmpty = step.rollout.data !== undefined && previous?.from === undefined;
  return {
    number: 0,
    text,
    textForOne,
    action,
    wait,
    service,
    group,
    nodes,
    needs,
    isWhole,
    installs,
    ...(step.quorum !== undefined && { quorum: step.quorum }),
    source: step.from ?? "",
    // After a step whose nodes only become healthy later, the group is down.
    settles: previous?.wait !== "later",
    // These must not reuse state that is on their hosts: members that start empty, new voters (`isWhole`), and agents that are
    // replaced, which both `adds` and `removes`. The start after a copy doesn't have `isWhole`, so its `joins` is false.
    joins: adds && (startsEmpty || isWhole || removes),
    files: "",
    // A new node may lack the daemon, whereas a replaced agent already has it.
    mayInstall: (adds && !removes) || installs.length > 0,
    movesData: step.moves.length > 0,
    abandons: step.abandons?.name ?? "",
    quorums: Object.fromEntries(step.abandons?.quorums ?? []),
    drains: drains(step),
    identityFiles: {},
    clients: step.awaitsClients ?? "",
  };
}
