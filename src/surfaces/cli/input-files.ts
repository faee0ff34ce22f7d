// Finds the cluster files that the command line refers to.
import { statSync, type Stats } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve } from "node:path";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { nearest } from "../../compiler/diagnostics/nearest.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { noSettings, type Settings } from "../../compiler/settings/settings.ts";
import { clusterFilesIn } from "../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import { filesBelow, globFiles } from "../../compiler/workspace/glob.ts";
import { settingsOf } from "../../compiler/workspace/workspace.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";

/** Validates a file operand; `-` is standard input. Throws `UsageError` if it doesn't exist or can't be a cluster file. */
export function inputFile(operand: string, folder: string): string {
  if (operand === "-") return operand;
  const found = statOf(resolve(folder, operand));
  if (found === undefined) throw noSuchFile(operand, folder);
  if (found.isCharacterDevice() || found.isBlockDevice() || found.isSocket()) {
    throw new UsageError(`${escapeControls(operand)} is a device, not a cluster file`, "use - for standard input");
  }
  if (!found.isDirectory() && basename(operand) === "mesosc.json") {
    const help = "pass a cluster file or directory instead; its mesosc.json is checked along with it";
    throw new UsageError(`${escapeControls(operand)} is not a cluster file`, help);
  }
  if (!found.isDirectory()) return operand;
  const files = clusterFilesIn(realDisk, resolve(folder, operand)).map((name) => join(operand, name));
  throw new UsageError(
    `${escapeControls(operand)} is a directory, not a cluster file`,
    files.length === 0
      ? "it contains no *.mesos files"
      : `did you mean ${files.slice(0, 5).map(escapeControls).join(" or ")}?`,
  );
}

interface InputFiles {
  readonly files: readonly string[];
  /** The errors in the mesosc.json of each file, including the excluded ones. May contain duplicates. */
  readonly settingsErrors: readonly Diagnostic[];
  /** The directories without cluster files that `mayLackFiles` accepted. */
  readonly otherFolders: readonly string[];
}

/**
 * Like `inputFile`, for several operands (default: the current directory). Directories, and globs that the shell did
 * not expand, are expanded to cluster files in name order. Skips files that a mesosc.json excludes, with a message if
 * the file was named explicitly.
 */
export async function inputFiles(
  operands: readonly string[],
  { folder, stderr, environment }: CliContext,
  mayLackFiles?: (operand: string) => boolean,
): Promise<InputFiles> {
  const otherFolders: string[] = [];
  const files = new Set<string>();
  const settingsErrors: Diagnostic[] = [];
  for (const operand of operands.length === 0 ? ["."] : operands) {
    const isOptional = mayLackFiles?.(operand) === true;
    const expanded = expandOperand(operand, folder, isOptional);
    if (expanded?.length === 0 && isOptional) otherFolders.push(operand);
    // The pre-commit hooks run for every commit, also in a repository without cluster files.
    else if (expanded?.length === 0 && environment["PRE_COMMIT"] === undefined) {
      throw new UsageError(
        `no *.mesos files in ${operand === "." ? "the current directory" : escapeControls(operand)}`,
        mayLackFiles && "to check a zoo.cfg, a Compose file or Mesos' option files, run `mesosc check .`",
      );
    }
    for (const file of expanded ?? [inputFile(operand, folder)]) {
      const path = resolve(folder, file);
      const settings = file === "-" ? noSettings : await settingsOf(realDisk, dirname(path), folder);
      for (const error of settings.diagnostics) settingsErrors.push(error);
      if (!(await isExcluded(path, settings))) files.add(file);
      else if (expanded === undefined) stderr.write(`skipped ${escapeControls(file)}: excluded by mesosc.json\n`);
    }
  }
  return { files: [...files], settingsErrors, otherFolders };
}

/** Expands a directory or a glob; undefined for any other operand. */
function expandOperand(operand: string, folder: string, isOptional: boolean): readonly string[] | undefined {
  const path = resolve(folder, operand);
  const found = operand === "-" ? undefined : statOf(path);
  if (found?.isDirectory() === true) return clusterFilesBelow(path, isOptional).map((name) => join(operand, name));
  if (found !== undefined || !/[*?[{]/.test(operand)) return undefined;
  const files = globFiles(operand, folder);
  if (files.length === 0) throw new UsageError(`no files match ${escapeControls(operand)}`);
  return isAbsolute(operand) ? files : files.map((file) => relative(folder, file));
}

/** An unreadable directory is an error, unless there is no cluster file and the caller searches for other files. */
function clusterFilesBelow(path: string, isOptional: boolean): readonly string[] {
  try {
    return filesBelow(path, ".mesos");
  } catch (error) {
    if (isOptional && filesBelow(path, ".mesos", { suppressErrors: true }).length === 0) return [];
    throw error;
  }
}

/** For commands whose file operand is optional. */
export const clusterFileHelp =
  "cluster file (default: the *.mesos file in the current directory); - reads standard input";

/** The only `*.mesos` file in the directory, for commands whose file operand is optional. */
export function onlyClusterFile(folder: string): string {
  const files = clusterFilesIn(realDisk, folder);
  const [only] = files;
  if (only !== undefined && files.length === 1) return only;
  throw new UsageError(
    only === undefined
      ? "no *.mesos file in the current directory"
      : `${files.length} *.mesos files in the current directory`,
    only === undefined ? "specify the cluster file" : `specify one of them: ${files.map(escapeControls).join(", ")}`,
  );
}

export async function isExcluded(
  path: string,
  { exclude, folder: base }: Settings & { readonly folder?: string },
): Promise<boolean> {
  if (base === undefined || exclude.length === 0) return false;
  const { matchesExclude } = await import("../../compiler/settings/exclude.ts");
  return matchesExclude(exclude, relative(base, path), path) && statOf(path) !== undefined;
}

function statOf(path: string): Stats | undefined {
  return statSync(path, { throwIfNoEntry: false });
}

function noSuchFile(operand: string, folder: string): UsageError {
  const siblings = clusterFilesIn(realDisk, resolve(folder, operand, "..")).map((name) => join(operand, "..", name));
  const near = nearest(operand, siblings) ?? (siblings.length === 1 ? siblings[0] : undefined);
  return new UsageError(
    `${escapeControls(operand)}: no such file or directory`,
    near === undefined ? undefined : `did you mean ${escapeControls(near)}?`,
  );
}
