// Compiles a cluster for the playground: the files of its nodes, its diagram, and the plan for a change.
import type { Analysis, Comparison } from "../../src/compiler/analysis.ts";
import { generate } from "../../src/compiler/generate/generate.ts";
import { drawCluster } from "../../src/surfaces/graph/draw-cluster.ts";
import type { Theme } from "../../src/surfaces/graph/style.ts";
import { memoryDisk } from "../../src/surfaces/library/memory-disk.ts";
import { comparingWith } from "../../src/operations/plan/verdict.ts";
import { planChange } from "../../src/operations/plan/plan.ts";
import { printPlan } from "../../src/operations/plan/output/print-plan.ts";
import { recordOf } from "../../src/compiler/record/record-of.ts";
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
}

export interface ShownFile {
  readonly path: string;
  readonly text: string;
}

export interface CompileRequest {
  readonly files: State["files"];
  /** The deployed files, if the example is about a change. */
  readonly before?: State["files"] | undefined;
  /** Defaults to the first node. */
  readonly node?: string | undefined;
  /** Defaults to the browser's color scheme. */
  readonly theme?: Theme | undefined;
}

export async function compile({ files, before, node: wanted, theme }: CompileRequest): Promise<CompileView> {
  const analysis = await analysisOf(files, await comparisonWith(before));
  const picture = drawCluster(analysis, { theme });
  if (analysis.valid === undefined) return { picture, result: undefined };
  const trees = generate(analysis.valid);
  const node = trees.nodeNames.find((name) => name === wanted) ?? trees.nodeNames[0] ?? "";
  const tree = Array.from(trees.nodes()).find((each) => each.node === node);
  const shown = (tree?.files ?? []).map(({ kind, path, content }) => ({
    path,
    text: kind === "link" ? `→ ${mask(content)}\n` : mask(content),
  }));
  const previous = analysis.history?.record ?? { cluster: undefined, nodes: [] };
  const plan = printPlan(planChange(previous, analysis.valid, analysis), "markdown");
  return { picture, result: { nodes: trees.nodeNames, node, files: shown, plan } };
}

/** The diagram, the plan and the list of problems all use this. It doesn't apply to a cluster with a different name. */
export async function comparisonWith(before: State["files"] | undefined): Promise<Comparison | undefined> {
  const deployed = before && (await analysisOf(before)).checked;
  return deployed && comparingWith([{ owner: deployed.name, record: recordOf(deployed) }]);
}

function analysisOf(files: State["files"], comparison?: Comparison): Promise<Analysis> {
  const [file = "cluster.mesos"] = Object.keys(files);
  return analyzeOnDisk({
    disk: memoryDisk(new Map(Object.entries(files).map(([path, text]) => [`/${path}`, text]))),
    file,
    folder: "/",
    definitions: new Map(),
    targetFolders: [],
    environment: {},
    standardInput: () => "",
    comparisonOf: () => comparison,
  });
}

/** The requests that the page sends to the worker, in addition to those of the Language Server Protocol. */
export interface Requests {
  /** The files that the cluster file can include or read. */
  open(project: Pick<CompileRequest, "files" | "before"> & { readonly folder: string }): Promise<void>;
  compile(request: CompileRequest): Promise<CompileView>;
  /** The cluster file for a zoo.cfg or a Compose file. Null if the file configures no daemon. */
  import(state: State): Promise<State | null>;
}
