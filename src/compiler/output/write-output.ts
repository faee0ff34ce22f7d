// Writes the generated trees to the output directory, or compares them with it, and prints the result.
import { escapeControls } from "../diagnostics/escape-controls.ts";
import { pluralize } from "../diagnostics/wording.ts";
import { compareOutput as compare } from "../emit/compare.ts";
import type { ClusterOutput } from "../emit/output.ts";
import { printProblems } from "../emit/problem.ts";
import { tarOutput } from "../emit/tar.ts";
import { treeOutput } from "../emit/tree.ts";
import { writeOutput as write } from "../emit/write.ts";
import type { ClusterTrees } from "../generate/tree.ts";
import { version } from "../../support/version.ts";
import type { ExitCode, CliContext, Stream } from "../cli-context.ts";
import { printWriteSummary } from "./write-summary.ts";

export interface OutputRequest {
  readonly cluster: ClusterOutput;
  readonly directory: string;
  readonly keyFile: string | undefined;
  /** Undefined for all nodes. */
  readonly nodes: ReadonlySet<string> | undefined;
}

/** An archive for each node if `format` is `tar`, and otherwise a directory. */
export function plainOutput(format: string | undefined, trees: ClusterTrees): ClusterOutput {
  return format === "tar" ? tarOutput(trees) : treeOutput(trees);
}

/** Prints a summary with a line for each node; `force` overwrites files that mesosc did not create. */
export async function writeOutput(
  cli: CliContext,
  output: OutputRequest,
  mode: "careful" | "force",
): Promise<ExitCode> {
  const { cluster, directory, keyFile, nodes } = output;
  const progress = progressLine(cli.stderr, nodes?.size ?? cluster.trees.nodeNames.length);
  const options = {
    version,
    keyFile,
    force: mode === "force",
    progress: progress.step,
    nodes,
    mayChangeDirectory: true,
  };
  const { result, problems } = await write(cluster, directory, options);
  progress.end();
  cli.stderr.write(printProblems(problems, cli.stderr.palette));
  if (result === undefined) return 2;
  cli.stdout.write(printWriteSummary(result, directory));
  return 0;
}

/** Prints what would change in the directory as one unified diff. */
export async function compareOutput(
  cli: CliContext,
  { cluster, directory, ...options }: OutputRequest,
): Promise<ExitCode> {
  let differences = 0;
  let problems = 0;
  let skipped = 0;
  const onSkip = (count: number): void => void (skipped += count);
  let writtenBy: string | undefined;
  const onOtherCode = (other: string): void => void (writtenBy = other);
  for await (const each of compare(cluster, directory, { version, onSkip, onOtherCode, ...options })) {
    if ("change" in each) {
      differences++;
      cli.stdout.write(each.text);
    } else {
      problems++;
      cli.stderr.write(printProblems([each], cli.stderr.palette));
    }
  }
  if (problems > 0) return 2;
  if (skipped > 0)
    cli.stderr.write(
      `Not compared, because the digest key is missing: ${pluralize(skipped, "file")} with secrets or their digests.\n`,
    );
  if (writtenBy !== undefined)
    cli.stderr.write(
      `Not compared: mesosc's own scripts, which are from version ${escapeControls(writtenBy)}. The next compile replaces them.\n`,
    );
  const unchanged =
    skipped === 0 && writtenBy === undefined ? "is up to date" : "has no differences in the other files";
  const verdict = differences === 0 ? unchanged : `is out of date: ${pluralize(differences, "file")} would change`;
  cli.stderr.write(`${escapeControls(directory)} ${verdict}\n`);
  return differences === 0 ? 0 : 1;
}

const delayMilliseconds = 1000;
const intervalMilliseconds = 100;

/** Shows the progress of a long compile. Prints nothing during the first second, or if `stream` is not a terminal. */
export function progressLine(stream: Stream, total: number) {
  if (stream.terminal === "no terminal") return { step: () => undefined, end: () => undefined };
  let done = 0;
  let next = Date.now() + delayMilliseconds;
  let shown = false;
  return {
    /** Counts one more node. */
    step: () => {
      done++;
      const now = Date.now();
      if (now < next) return;
      next = now + intervalMilliseconds;
      shown = true;
      stream.write(`\r\u001b[K${done} of ${total} nodes written`);
    },
    /** Removes the line. */
    end: () => {
      if (shown) stream.write("\r\u001b[K");
    },
  };
}
