// Compiles a cluster for the playground: the files of its nodes, its diagram, and the plan for a change.
import type { Analysis } from "../../src/compiler/analysis.ts";
import { generate } from "../../src/compiler/generate/generate.ts";
import type { Cluster } from "../../src/compiler/model/cluster.ts";
import { drawCluster } from "../../src/surfaces/graph/draw-cluster.ts";
import type { Theme } from "../../src/surfaces/graph/style.ts";
import { memoryDisk } from "../../src/surfaces/library/memory-disk.ts";
import { comparingWith } from "../../src/operations/plan/verdict.ts";
import { planChange } from "../../src/operations/plan/plan.ts";
import { printPlan } from "../../src/operations/plan/output/print-plan.ts";
import { recordOf } from "../../src/compiler/record/record-of.ts";
import type { ClusterRecord } from "../../src/compiler/record/record.ts";
import { analyzeOnDisk } from "../../src/compiler/workspace/workspace.ts";
import { mask } from "../../src/support/secret.ts";
import type { State } from "./state.ts";

export interface CompileView {
  /** SVG, also for a cluster with errors; undefined if there is no cluster. */
  readonly picture: string | undefined;
  /** Undefined if the cluster has errors. */
  readonly result: Result | undefined;
}

export interface Result {
  readonly nodes: readonly string[];
  /** The node whose files are shown. */
  readonly node: string;
  readonly files: readonly ShownFile[];
  /** Markdown. */
  readonly plan: string;
  /** The files that the plan starts from: the first version of this cluster without errors. */
  readonly before: State["files"];
}

export interface ShownFile {
  readonly path: string;
  readonly text: string;
}

export interface CompileRequest {
  readonly files: State["files"];
  /** The files that the plan starts from. Defaults to `files`. */
  readonly before?: State["files"] | undefined;
  /** Defaults to the first node. */
  readonly node?: string | undefined;
  /** Defaults to the browser's color scheme. */
  readonly theme?: Theme | undefined;
}

export async function compile({ files, before = files, node: wanted, theme }: CompileRequest): Promise<CompileView> {
  const [file = "cluster.mesos"] = Object.keys(files);
  const isEdited = Object.entries(files).some(([path, text]) => before[path] !== text);
  const current = await analysisOf(files, file);
  const deployed = isEdited ? (await analysisOf(before, file)).checked : undefined;
  const previous = deployed && isSameCluster(deployed, current.cluster) ? recordOf(deployed) : undefined;
  const analysis = previous === undefined ? current : await analysisOf(files, file, previous);
  const picture = drawCluster(analysis, { theme });
  if (analysis.valid === undefined) return { picture, result: undefined };
  const trees = generate(analysis.valid);
  const node = trees.nodeNames.find((name) => name === wanted) ?? trees.nodeNames[0] ?? "";
  const tree = Array.from(trees.nodes()).find((each) => each.node === node);
  const shown = (tree?.files ?? []).map(({ kind, path, content }) => ({
    path,
    text: kind === "link" ? `→ ${mask(content)}\n` : mask(content),
  }));
  const plan = printPlan(planChange(previous ?? recordOf(analysis.valid), analysis.valid, analysis), "markdown");
  return { picture, result: { nodes: trees.nodeNames, node, files: shown, plan, before: previous ? before : files } };
}

/** Distinguishes an edit from a different cluster that was pasted over the example. */
function isSameCluster(deployed: Cluster, current: Cluster | undefined): boolean {
  const hosts = ({ nodes }: Cluster): string[] => nodes.flatMap(({ name, address }) => [name, address?.text ?? name]);
  const known = new Set(hosts(deployed));
  return current?.name === deployed.name && hosts(current).some((host) => known.has(host));
}

function analysisOf(files: State["files"], file: string, previous?: ClusterRecord): Promise<Analysis> {
  return analyzeOnDisk({
    disk: memoryDisk(new Map(Object.entries(files).map(([path, text]) => [`/${path}`, text]))),
    file,
    folder: "/",
    definitions: new Map(),
    targetFolders: [],
    environment: {},
    standardInput: () => "",
    comparisonOf: () => previous && comparingWith([{ record: previous }]),
  });
}

/** The requests that the page sends to the worker, in addition to those of the Language Server Protocol. */
export interface Requests {
  /** The files that the cluster file can include or read. */
  open(project: Pick<State, "files"> & { readonly folder: string }): Promise<void>;
  compile(request: CompileRequest): Promise<CompileView>;
  /** The cluster file for a zoo.cfg or a Compose file. Null if the file configures no daemon. */
  import(state: State): Promise<State | null>;
}
