// Finds the problems that occur while only some services have their new settings, by running the checks on each mixed state.
//
// For example, if the masters stop accepting a role, the checks report the frameworks that still use it until their own step.
import { diagnose, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { messageOf } from "../../../compiler/diagnostics/describe.ts";
import type { CheckedCluster, Cluster } from "../../../compiler/model/cluster.ts";
import { wayUnsafe } from "../codes.ts";
import { intermediateVersion } from "../strategy/intermediate-version.ts";
import { isDeployed, mixedCluster, problemsIn, type GroupState, type GroupStates } from "./mixed-cluster.ts";
import type { Step } from "../steps/step.ts";
import { kindOf } from "../steps/step-kinds.ts";

/** A problem that one step causes and a later step resolves. Steps are numbered from 1. */
interface Interruption {
  readonly problem: Diagnostic;
  readonly from: number;
  readonly until: number;
}

/** A problem that the checks find only after step 1, and no longer after step 2, is reported as "between steps 1 and 2, …". */
export function findInterruptions(
  cluster: CheckedCluster,
  states: readonly GroupStates[],
  steps: readonly Step[],
): readonly Diagnostic[] {
  // All states of a group have the same representatives. A single one has no other changed service to conflict with.
  const representatives = states.flatMap(([state]) => state.representatives);
  if (representatives.length < 2) return [];
  const problemsAfter = (count: number): readonly Diagnostic[] =>
    problemsIn(clusterAfter(steps.slice(0, count), cluster, states));
  // A problem that exists before or after the change isn't caused by its steps.
  const unrelated = new Set([...problemsAfter(0), ...problemsAfter(steps.length)].map(messageOf));

  const interruptions = new Map<string, Interruption>();
  for (let count = 1; count < steps.length; count++) {
    for (const problem of problemsAfter(count)) {
      const message = messageOf(problem);
      if (unrelated.has(message)) continue;
      interruptions.set(message, { problem, from: interruptions.get(message)?.from ?? count, until: count + 1 });
    }
  }
  if (interruptions.size === 0) return [];

  const version = intermediateVersion(cluster, representatives.filter(isDeployed), unrelated);
  const first = version === undefined ? undefined : `roll out ${version} first, and then this change`;
  return [...interruptions].map(([message, { problem, from, until }]) =>
    diagnose(wayUnsafe, problem.span, { problem: `between steps ${from} and ${until}, ${message}`, first }),
  );
}

function clusterAfter(steps: readonly Step[], cluster: CheckedCluster, states: readonly GroupStates[]): Cluster {
  const deploying = steps.filter((step) => kindOf(step).starts);
  const lastSteps = new Map(deploying.map((step) => [step.group, step]));
  // A group is in the state that its latest step has deployed. For the final settings, both phases are undefined.
  const isCurrent = ({ group, completed }: GroupState): boolean => {
    const step = lastSteps.get(group.group);
    return step === undefined ? completed === 0 : completed > 0 && group.strategy.phases[completed - 1] === step.phase;
  };
  return mixedCluster(
    cluster,
    states.flatMap((groupStates) => groupStates.find(isCurrent)?.members ?? []),
  );
}
