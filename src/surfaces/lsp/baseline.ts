// What the editor's plan compares with. The host of the language server reads it, because a browser has no output directories.
import type { OutputProblem } from "../../compiler/emit/problem.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import type { DigestFiles } from "../../operations/plan/file-changes.ts";

export interface Baseline {
  readonly record: ClusterRecord;
  readonly digestFiles: DigestFiles;
}

/** Undefined if the cluster was neither compiled to the directory nor deployed from it. */
export type ReadBaseline = (directory: string, cluster: string) => Promise<Baseline | OutputProblem | undefined>;
