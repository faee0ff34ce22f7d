// The type of the output formats of `mesosc check`. Each format is a file in `formats/`.
import type { Diagnostic } from "./code.ts";
import type { Palette } from "./palette.ts";

/** Formats all diagnostics as one string. `palette` applies to terminal output. */
export type PrintDiagnostics = (
  diagnostics: readonly Diagnostic[],
  palette?: Palette,
  missingSecrets?: readonly string[],
  fixed?: readonly FixedProblem[],
  skipped?: readonly Skipped[],
) => string;

/**
 * `kubernetes`: a Helm chart or another template of a manifest. `container-script`: a Dockerfile, or a script whose containers are unknown.
 * `unknown-image`: a Compose service whose image or command mesosc has no data on. `unknown-servers`: a server list that depends
 * on a placeholder, a variable or a missing file. `partly-checked`: a daemon on which some checks couldn't run. `unrecognized`:
 * settings in any other format. `unused`: a file that none of the daemons uses. `sample`: a backup, or a file as a product ships
 * it. Later versions can add reasons.
 */
export type SkipReason =
  | "kubernetes"
  | "container-script"
  | "too-large"
  | "unreadable"
  | "link"
  | "unknown-image"
  | "unknown-servers"
  | "partly-checked"
  | "unrecognized"
  | "unused"
  | "sample";

/** A file or a directory that seems to configure a daemon, but that was not checked, or only in part. */
export interface Skipped {
  readonly file: string;
  /** The service of a Compose file, if the rest of the file isn't affected. */
  readonly service?: string;
  readonly reason: SkipReason;
  /** A short phrase that is more precise than `reason`. Its wording can change. */
  readonly detail?: string;
}

/** A problem that `--fix` has corrected. It has no column, because the other fixes in its line have shifted it. */
export interface FixedProblem {
  readonly code: string;
  readonly file: string;
  readonly line: number;
  /** The title of the fix. */
  readonly title: string;
}
