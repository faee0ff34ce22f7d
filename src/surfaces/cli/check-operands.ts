// Sorts the operands of `mesosc check` into cluster files and the files of daemons, such as a zoo.cfg.
import { resolve } from "node:path";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";
import { isClusterSource } from "../../compiler/workspace/cluster-source.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import type { Omission } from "./cluster-search.ts";
import { inputFiles } from "./input-files.ts";

export interface CheckOperands {
  readonly clusterFiles: readonly string[];
  /** Files with other content, and directories without cluster files. */
  readonly others: readonly string[];
  /** The files that were read to recognize them, by operand. A pipe can be read only once. */
  readonly texts: ReadonlyMap<string, string>;
  readonly settingsErrors: readonly Diagnostic[];
  /** The paths that the search for cluster files couldn't read. */
  readonly unread: readonly Omission[];
}

/** For `--daemon-files`: the directories are searched for the files of daemons, even if they have cluster files. */
export function daemonOperands(operands: readonly string[], { folder }: CliContext): CheckOperands {
  const others = operands.length === 0 ? ["."] : operands;
  const file = others.find((operand) => realDisk.kind(resolve(folder, operand)) !== "folder");
  if (file !== undefined)
    throw new UsageError(
      `--daemon-files: ${escapeControls(file)} is not a directory`,
      "to check a file, omit the flag",
    );
  return { clusterFiles: [], others, texts: new Map(), settingsErrors: [], unread: [] };
}

export async function checkOperands(operands: readonly string[], cli: CliContext): Promise<CheckOperands> {
  // The hooks for cluster files pass `.`, and must not start to report other files.
  const isHook = cli.environment["PRE_COMMIT"] !== undefined;
  const mayLackFiles = (operand: string): boolean => operands.length > 0 && !(isHook && operand === ".");
  const { files, unread, otherFolders, settingsErrors } = await inputFiles(operands, cli, mayLackFiles);
  const named = new Set(operands);
  const texts = new Map<string, string>();
  const others = new Set(otherFolders);
  for (const file of files) {
    // A directory or a glob selects cluster files by their names.
    if (file.endsWith(".mesos") && !named.has(file)) continue;
    const text = file === "-" ? cli.readStandardInput() : realDisk.textOfAny(resolve(cli.folder, file));
    texts.set(file, text);
    if (!isClusterSource(text, file === "-" || file.endsWith(".mesos"))) others.add(file);
  }
  const clusterFiles = files.filter((file) => !others.has(file));
  return { clusterFiles, others: [...others], texts, settingsErrors, unread };
}
