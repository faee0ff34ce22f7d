// Steps for hosts whose deployed state is unknown, planned in advance for each number of joining and leaving nodes.
//
// Without a state file, only the executor finds out which hosts have the service, and it then picks the matching steps. For
// three ZooKeeper servers, the entry for one joining and one leaving node has the `counts` "1 1", and these steps:
//
//     zookeeper: stop {leaving}
//     zookeeper: full restart of {staying} (a few seconds of downtime)
//     zookeeper: start {joining}, and wait until `srvr` reports its mode
import type { ServiceRecord } from "../../compiler/record/record.ts";
import { withDependents } from "../plan/steps/dependents.ts";
import type { PlannedChange } from "../plan/changes/planned-change.ts";
import type { ServiceGroup } from "./service-groups.ts";
import { stepText } from "../plan/steps/step-text.ts";
import type { Step } from "../plan/steps/step.ts";
import { stepsFor } from "../plan/steps/steps.ts";
import { hasVoters, type VoterChange } from "../plan/strategy/membership.ts";
import { strategyFor } from "../plan/strategy/strategy.ts";

/**
 * Placeholders for the nodes that the playbook discovers. `joining` are the new voters, of which the `first` may have to start
 * before the `rest`. `observers` are the new observers. Existing observers restart with `staying`, but never count among the
 * healthy nodes that a step `needs`.
 */
type Part = "staying" | "joining" | "leaving" | "observers" | "first" | "rest";

interface Placeholders extends VoterChange {
  readonly observers: readonly string[];
}

export interface AdvanceSteps {
  /** The numbers of new voters and of leaving nodes, `1 0`, or `any`. */
  readonly counts: string;
  readonly steps: readonly AdvanceStep[];
}

/** Has placeholders instead of nodes, also in its sentences: `{joining}`. */
export interface AdvanceStep extends Step {
  readonly text: string;
  /** The sentence if the step applies to only one node. */
  readonly textForOne: string;
}

/**
 * Omits changes that need interim files, and changes that would keep too few of the old nodes. The playbook refuses those, but
 * writes the state file first, so that the next compile has a real plan.
 */
export function stepsInAdvance(group: ServiceGroup): readonly AdvanceSteps[] {
  // Without voters, the exact numbers don't matter: two nodes represent any number.
  if (!hasVoters(group.role.kind)) return [{ counts: "any", steps: stepsWith(group, placeholders(2, 2, 2)) ?? [] }];
  const voters = group.members.filter(({ observer }) => !observer).length;
  // Observers don't vote, so two of them represent any number too.
  const observers = Math.min(2, group.members.length - voters);
  const entries: AdvanceSteps[] = [];
  for (let joining = 0; joining <= voters; joining++) {
    const staying = voters - joining;
    // The voters that stay have to be a majority of the old ones.
    const mostLeaving = Math.max(0, staying - 1);
    for (let leaving = 0; leaving <= mostLeaving; leaving++) {
      const steps = stepsWith(group, placeholders(staying, joining, leaving, observers));
      if (steps !== undefined) entries.push({ counts: `${String(joining)} ${String(leaving)}`, steps });
    }
  }
  return entries;
}

/** Generates names for the given numbers of nodes. */
function placeholders(staying: number, joining: number, leaving: number, observers = 0): Placeholders {
  const names = (part: Part, length: number): readonly string[] =>
    Array.from({ length }, (_, index) => `${part}${String(index)}`);
  return {
    staying: names("staying", staying),
    joining: names("joining", joining),
    leaving: names("leaving", leaving),
    observers: names("observers", observers),
  };
}

/** Undefined if the change needs interim configurations (`phases`), or has no safe order of steps (`blockers`). */
function stepsWith(group: ServiceGroup, nodes: Placeholders): readonly AdvanceStep[] | undefined {
  const changes = placeholderChanges(group, nodes);
  const voters = hasVoters(group.role.kind) ? [...nodes.staying, ...nodes.joining] : [];
  // The second argument is for the changes of all groups, of which only this group's are known.
  const strategy = strategyFor(changes, changes, voters);
  if (strategy.phases.length > 0 || strategy.blockers.length > 0) return undefined;
  const [first, ...others] = changes;
  if (first === undefined) return [];
  const steps = stepsFor([{ group: group.id, changes: [first, ...others], voters, strategy }]);
  return steps.map((step) => withParts(withDependents(step, group.dependents), nodes));
}

function placeholderChanges(
  { service: name, role, target, members }: ServiceGroup,
  nodes: Placeholders,
): readonly PlannedChange[] {
  const service: ServiceRecord = {
    name,
    program: target.name,
    role: role.name,
    release: members[0]?.release,
    options: {},
    environment: {},
    jvm: [],
  };
  const common = { service, previous: service, target, changes: [], host: "kept" } as const;
  // The actual change is unknown.
  const something = { kind: "option", name: "files", before: "old", after: "new" } as const;
  return [
    ...nodes.staying.map((node): PlannedChange => ({ ...common, node, kind: "changed", changes: [something] })),
    ...[...nodes.joining, ...nodes.observers].map((node): PlannedChange => ({
      ...common,
      node,
      kind: "added",
      previous: undefined,
    })),
    ...nodes.leaving.map((node): PlannedChange => ({ ...common, node, kind: "removed" })),
  ];
}

function withParts(step: Step, all: Placeholders): AdvanceStep {
  const service = (name: string): string => name;
  const nodes = (names: readonly string[]): string => `{${partsOf(names, all).join()}}`;
  return {
    ...step,
    text: stepText(step, { service, nodes }),
    textForOne: stepText({ ...step, nodes: step.nodes.slice(0, 1) }, { service, nodes: () => nodes(step.nodes) }),
    nodes: partsOf(step.nodes, all),
    needs: { ...step.needs, of: partsOf(step.needs.of, all) },
    // For a step that copies the data: the only existing member.
    from: step.from === undefined ? undefined : partsOf([step.from], all)[0],
  };
}

/**
 * Converts generated names back to placeholders: `["joining0"]` is "first" if two nodes join. Steps only ever split `joining`.
 */
function partsOf(names: readonly string[], all: Placeholders): readonly Part[] {
  const parts: Part[] = [];
  for (const part of ["staying", "joining", "leaving", "observers"] as const) {
    const namesInPart = names.filter((name) => all[part].includes(name));
    if (namesInPart.length === 0) continue;
    if (namesInPart.length === all[part].length) parts.push(part);
    else parts.push(namesInPart.some((name) => name === all.joining[0]) ? "first" : "rest");
  }
  return parts;
}
