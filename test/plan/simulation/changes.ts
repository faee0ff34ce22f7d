// Changes of a cluster file for the simulation, and what each node has after each step.
import type { CheckedCluster } from "../../../src/compiler/model/cluster.ts";
import { interimCluster } from "../../../src/operations/plan/interim.ts";
import { planChange, type Plan } from "../../../src/operations/plan/plan.ts";
import type { Round } from "../../../src/operations/plan/round.ts";
import { recordOf } from "../../../src/compiler/record/record-of.ts";
import type { ClusterRecord, ServiceRecord } from "../../../src/compiler/record/record.ts";
import { memoizeText } from "../../../src/support/memoize.ts";
import { analysisOf } from "../../kit/analyse.ts";
import { ensembleOf } from "./ensemble.ts";
import { none, only, unionOf, type NodeSet } from "./node-set.ts";
import { replicatedLogOf } from "./replicated-log.ts";
import { simulate, type Outcome, type SimulatedStep } from "./rollout.ts";
import { nothing } from "./service.ts";

/** Two cluster files, and the service whose votes count. */
export interface ClusterChange {
  readonly name: string;
  readonly service: "zookeeper" | "mesos-master";
  /** The nodes that vote. */
  readonly old: readonly string[];
  readonly now: readonly string[];
  readonly observers: { readonly old: readonly string[]; readonly now: readonly string[] };
  readonly before: string;
  readonly after: string;
}

export interface Planned {
  readonly cluster: CheckedCluster;
  readonly plan: Plan;
}

/** Many changes start from the same cluster. */
const recordBefore = memoizeText((text) => {
  const { cluster } = analysisOf(text);
  return cluster && recordOf(cluster);
});

export function planOf({ name, before, after }: ClusterChange): Planned {
  const former = recordBefore(before);
  const analysis = analysisOf(after, { previousRecord: former });
  if (former === undefined || analysis.checked === undefined) {
    const errors = analysis.diagnostics.filter(({ code }) => code.severity === "error");
    throw new Error([name, ...errors.map(({ code, data }) => code.message(data as never))].join("\n"));
  }
  return { cluster: analysis.checked, plan: planChange(former, analysis.checked, analysis) };
}

export function simulateChange(change: ClusterChange, { cluster, plan }: Planned): Outcome {
  const group = plan.steps.find(({ service }) => service === change.service)?.group ?? "";
  const rounds = plan.ways.get(group)?.rounds ?? [];
  const clusters = clustersOnTheWay(cluster, rounds, group, plan);
  /** What a node has before the change, after each round, and after the change. */
  const recordsOf = (node: string): readonly (ServiceRecord | undefined)[] => {
    const changed = plan.changes.find((each) => each.node === node && each.service.name === change.service);
    const now = clusters.map((each) => recordIn(each, node, change.service));
    return [changed === undefined ? now.at(-1) : changed.former, ...now];
  };
  const removed = plan.changes.flatMap(({ kind, node }) => (kind === "removed" ? [node] : []));
  const names = [...new Set([...cluster.nodes.map(({ name }) => name), ...removed])].filter((node) =>
    recordsOf(node).some((record) => record !== undefined),
  );
  const records = names.map(recordsOf);
  const setOf = (nodes: readonly string[]): NodeSet => unionOf(nodes.map((node) => only(names.indexOf(node))));
  const steps = plan.steps.filter((step) => step.group === group);
  const simulated = steps.map((step): SimulatedStep => {
    const round = rounds.findIndex((each) => each === step.round);
    return {
      step,
      nodes: setOf(step.nodes),
      needed: setOf(step.needs.of),
      from: step.from === undefined ? none : setOf([step.from]),
      configuration: round === -1 ? clusters.length : round + 1,
    };
  });
  const service = change.service === "zookeeper" ? ensembleOf(records) : replicatedLogOf(records);
  const configurations = records.map(([first]) => (first === undefined ? nothing : 0));
  const running = setOf(names.filter((_, index) => configurations[index] === 0));
  // An empty server of ZooKeeper can lead like any other.
  const filled = change.service === "zookeeper" ? setOf(names) : running;
  return simulate(names, simulated, service, { configurations, running, filled });
}

/** The cluster after each round, and after the change. */
function clustersOnTheWay(
  cluster: CheckedCluster,
  rounds: readonly Round[],
  group: string,
  { changes }: Plan,
): readonly ClusterRecord[] {
  return [...rounds.map((round) => interimCluster(cluster, new Map([[group, round]]), changes)), cluster].map(recordOf);
}

function recordIn({ nodes }: ClusterRecord, node: string, name: string): ServiceRecord | undefined {
  return nodes.find((each) => each.name === node)?.services.find((service) => service.name === name);
}
