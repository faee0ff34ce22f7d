// The options and the outcome of writing an output directory.
import type { OutputProblem } from "./problem.ts";

export interface WriteOptions {
  /** The version of mesosc, for the manifest. */
  readonly version: string;
  /** The digest key in secrets/, for a directory that has no copy of it. */
  readonly keyFile?: string | undefined;
  /** Overwrite and delete files that mesosc did not create or that were edited. */
  readonly force?: boolean;
  /** Write only these nodes. */
  readonly nodes?: ReadonlySet<string> | undefined;
  /** Allows changing the working directory while files are written, which is faster. Only for the owner of the process. */
  readonly mayChangeDirectory?: boolean;
  /** Called after each node that was compared. */
  readonly progress?: (counts: NodeCounts) => void;
}

/** Numbers of files and links. */
export interface Counts {
  readonly written: number;
  readonly unchanged: number;
  readonly removed: number;
}

export interface NodeCounts extends Counts {
  readonly node: string;
}

export interface WriteResult extends Counts {
  /** In the order of the cluster file, followed by the nodes that were removed from it. */
  readonly nodes: readonly NodeCounts[];
  /** Whether anything in the directory changed, including the manifest. */
  readonly changed: boolean;
}

/** If there is no result, the directory is unchanged, and `problems` has the reasons. */
export interface WriteOutcome {
  readonly result: WriteResult | undefined;
  readonly problems: readonly OutputProblem[];
}

export function failWith(...problems: readonly OutputProblem[]): WriteOutcome {
  return { result: undefined, problems };
}
