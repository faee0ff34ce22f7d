// The results of `mesosc check`. They are declared apart from check-daemon-files.ts, which is only imported on demand.
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import type { Skipped } from "../../compiler/diagnostics/format.ts";
import type { Analysis } from "../../compiler/analysis.ts";
import type { UsageError } from "../../compiler/cli-context.ts";
import type { FixedFiles } from "./fix-files.ts";

export interface ClusterResults {
  readonly analyses: readonly Analysis[];
  /** Undefined without `--fix`. */
  readonly fixed: FixedFiles["fixed"] | undefined;
}

export interface CheckResults extends ClusterResults {
  /** Undefined if there are only cluster files. */
  readonly daemonFiles: DaemonFilesResult | undefined;
  /** The diagnostics of all files, of either kind. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface DaemonFilesResult {
  readonly diagnostics: readonly Diagnostic[];
  readonly skipped: readonly Skipped[];
  readonly isAllSkipped: boolean;
  /** What was checked and what was skipped, in one line. Empty if no file concerns a daemon. */
  readonly summary: string;
  /** Set if everything was skipped. It is thrown after the report, which has the details. */
  readonly refusal: UsageError | undefined;
  /** How to state what was assumed, and how to import the files. */
  readonly hints: string;
}
