// The parts of the library that Node.js and browsers share.
import { analyze, exactAssumptions, analyzeAgain, type Analysis, type AnalysisInput } from "../../compiler/analysis.ts";
import { diagnosticsJson, type DiagnosticJson } from "../../compiler/diagnostics/formats/json.ts";
import { printText } from "../../compiler/diagnostics/formats/text.ts";
import { plain } from "../../compiler/diagnostics/palette.ts";
import type { CheckedCluster } from "../../compiler/model/cluster.ts";
import type { Disk } from "../../support/disk.ts";
import { generate } from "../../compiler/generate/generate.ts";
import { isSnapshot, printSnapshot } from "../../compiler/emit/snapshot.ts";
import { snapshotDifference } from "../../compiler/emit/snapshot-diff.ts";
import { withUnixLines } from "../../compiler/text/decode.ts";
import { drawCluster, type DrawOptions } from "../graph/draw-cluster.ts";
import type { ClusterTrees, NodeTree } from "../../compiler/generate/tree.ts";
import { format as formatSource } from "../../formatter/format.ts";
import { readMain } from "../../compiler/workspace/cluster-files.ts";
import { isClusterSource } from "../../compiler/workspace/cluster-source.ts";
import { keepVerifiedFixes } from "../../compiler/workspace/verify-fixes.ts";
import { isInVerdict } from "../../compiler/reporting.ts";
import { analyzeOnDisk, inputOnDisk, type AnalysisRequest } from "../../compiler/workspace/workspace.ts";
import type { CheckResult } from "./check-result.ts";

/** A cluster file and its context. */
export interface Input {
  /** The cluster file's path or its source text. A path, and includes in source text, are relative to `folder`. */
  readonly source: { readonly file: string } | { readonly text: string };
  /** Defaults to the working directory; in a browser, to the root directory. */
  readonly folder?: string;
  /** Overrides `let` variables, like `-D name=value`. */
  readonly definitions?: Readonly<Record<string, string>>;
  /** Directories with additional targets. */
  readonly targets?: readonly string[];
  /** The variables for `secret("env:NAME")`. Defaults to `process.env`; in a browser, to an empty environment. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
}

export interface Compiled extends CheckResult {
  readonly cluster: string | undefined;
  /**
   * The files and services of each node, in the order of the cluster file. Empty if there are errors. Nodes are generated
   * during the iteration and not kept, so large clusters need little memory.
   */
  nodes(): Iterable<NodeTree>;
  /**
   * Returns an SVG picture of the cluster, like `mesosc graph`, with any errors marked. Returns undefined if the cluster
   * file declares no cluster. The colors follow the viewer's color scheme unless you set a theme.
   */
  picture(options?: DrawOptions): string | undefined;
}

/** The formatted source, or the syntax errors that prevent formatting. */
export type FormatResult = { readonly text: string } | { readonly diagnostics: readonly DiagnosticJson[] };

/** Formats the source of a cluster file, like `mesosc fmt`. `file` is its name in diagnostics. */
export function format(text: string, file = "<text>"): FormatResult {
  const result = formatSource({ uri: file, name: file, text });
  return "text" in result ? result : { diagnostics: diagnosticsJson(result.diagnostics).diagnostics };
}

type CompleteInput = Input & Required<Pick<Input, "folder" | "environment">>;

function toRequest(
  { source, folder, environment, definitions = {}, targets = [] }: CompleteInput,
  disk: Disk,
): AnalysisRequest {
  return {
    disk,
    file: "file" in source ? source.file : "-",
    standardInput: () => ("text" in source ? source.text : ""),
    folder,
    definitions: new Map(Object.entries(definitions)),
    targetFolders: targets,
    environment,
  };
}

type ExtraRequest = Pick<AnalysisRequest, "needsSecrets" | "withholdsSecrets" | "acceptsAssumptions">;

/** For `exportCluster`. */
export const exportRequest: ExtraRequest = { withholdsSecrets: true, acceptsAssumptions: exactAssumptions };

export function readInput(input: CompleteInput, disk: Disk, more: ExtraRequest): Promise<AnalysisInput> {
  return inputOnDisk({ ...toRequest(input, disk), ...more });
}

export async function analyzeInput(input: CompleteInput, disk: Disk, more: ExtraRequest = {}): Promise<Analysis> {
  return analyze(await readInput(input, disk, more));
}

/** Recognizes a daemon's own file by its content, as `mesosc check` does. */
export async function checkInput(input: CompleteInput, disk: Disk): Promise<CheckResult> {
  const request = toRequest(input, disk);
  const { file } = request;
  const { text } = readMain(disk, file, request.folder, request.standardInput).source;
  if (!isClusterSource(text, file === "-" || file.endsWith(".mesos")))
    return (await import("./check-daemon-file.ts")).checkDaemonFile(request, text);
  // A pipe can be read only once.
  return checkResult(await analyzeOnDisk({ ...request, disk: { ...disk, textOfAny: () => text } }));
}

function checkResult(analysis: Analysis): CheckResult {
  const { checked, missingSecrets } = analysis;
  const { diagnostics, suppressed } = diagnosticsJson(keepVerifiedFixes(analysis));
  const missing = [...new Set(missingSecrets.map(({ name }) => name))];
  return { diagnostics, suppressed, ...(missing.length > 0 && { missingSecrets: missing }), ok: checked !== undefined };
}

/** Thrown by `snapshot`, `snapshotDiff` and `exportCluster` if the cluster file has errors. The message shows them as the command line does. */
export class ClusterError extends Error {
  readonly diagnostics: readonly DiagnosticJson[];

  constructor(message: string, diagnostics: readonly DiagnosticJson[]) {
    super(message);
    this.name = "ClusterError";
    this.diagnostics = diagnostics;
  }
}

/** Throws `ClusterError`, so that a test can't pass with an empty result. */
export function requireChecked(analysis: Analysis): CheckedCluster {
  const { checked, diagnostics } = analysis;
  if (checked !== undefined) return checked;
  const errors = diagnostics.filter(({ code }) => code.severity === "error");
  throw new ClusterError(
    `the cluster file has errors\n\n${printText(errors, plain)}`,
    diagnosticsJson(keepVerifiedFixes(analysis)).diagnostics,
  );
}

/** Like `compile --check`, accepts Windows line endings. Unsafe changes come first. */
export async function differenceFrom(saved: string, input: CompleteInput, disk: Disk): Promise<string> {
  if (typeof saved !== "string")
    throw new TypeError('the snapshot must be a string: read its file with the encoding "utf8"');
  const request = await readInput(input, disk, { withholdsSecrets: true });
  const before = withUnixLines(saved);
  const alone = analyze(request);
  const compare = async (): Promise<Analysis> => {
    if (!isSnapshot(before)) return alone;
    const { snapshotState } = await import("../../readers/hosts/stores/snapshot-state.ts");
    const { comparingWith } = await import("../../operations/plan/verdict.ts");
    return analyzeAgain(alone, comparingWith([snapshotState(before)]));
  };
  const after = printSnapshot(generate(alone.checked ?? requireChecked(await compare())));
  if (before === after) return "";
  const { diagnostics, allowed } = await compare();
  const findings = [...diagnostics, ...allowed].filter(isInVerdict);
  return [printText(findings, plain), snapshotDifference("snapshot", before, after)].filter(Boolean).join("\n");
}

/** The result, and the trees if there are no errors. */
export function compileResult(analysis: Analysis): {
  readonly result: Compiled;
  readonly trees?: ClusterTrees;
} {
  const trees = analysis.checked === undefined ? undefined : generate(analysis.checked);
  const result: Compiled = {
    ...checkResult(analysis),
    cluster: analysis.cluster?.name,
    nodes: () => trees?.nodes() ?? [],
    picture: (options) => drawCluster(analysis, options),
  };
  return trees === undefined ? { result } : { result, trees };
}
