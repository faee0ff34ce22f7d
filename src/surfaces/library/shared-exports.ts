// The exports that `mesosc` and `mesosc/browser` have in common.
export type {
  DiagnosticJson as Diagnostic,
  SuppressedJson as SuppressedDiagnostic,
} from "../../compiler/diagnostics/formats/json.ts";
export type { NodeTree, TreeFile, Service } from "../../compiler/generate/tree.ts";
export type {
  ExportJson as ExportedCluster,
  ServiceJson as ExportedService,
} from "../../operations/export/export-json.ts";
export type { CheckResult } from "./check-result.ts";
export { ClusterError, format, type FormatResult, type Input } from "./library.ts";
export { version } from "../../support/version.ts";
