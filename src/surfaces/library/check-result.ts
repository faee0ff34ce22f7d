// The result of the library's `check`, for a cluster file or a daemon's own file.
import type { Skipped } from "../../compiler/diagnostics/format.ts";
import type { DiagnosticJson, SuppressedJson } from "../../compiler/diagnostics/formats/json.ts";

export interface CheckResult {
  /** Sorted by position. */
  readonly diagnostics: readonly DiagnosticJson[];
  /** Diagnostics suppressed by `mesosc: allow` comments, with their reasons. */
  readonly suppressed: readonly SuppressedJson[];
  /** Missing secrets, such as `env:PASSWORD`. Checks of their values were skipped. Omitted if none are missing. */
  readonly missingSecrets?: readonly string[];
  /** Only for a daemon's own file: the relevant input that was not checked. Omitted if there is none. */
  readonly skipped?: readonly Skipped[];
  /**
   * True if there are no errors, unless a daemon's own file was skipped entirely. A missing secret is an error in `compile`, and in
   * `check` if mesosc.json makes it one.
   */
  readonly ok: boolean;
}
