// Finds the cluster files that the command line refers to.
import { statSync, type Stats } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { nearest } from "../../compiler/diagnostics/nearest.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { STATE_SUFFIX } from "../../compiler/emit/output.ts";
import { isLink } from "../../compiler/emit/own-files.ts";
import type { Settings } from "../../compiler/settings/settings.ts";
import { clusterFilesIn } from "../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import { defaultOutputOf, settingsOf, snapshotOf } from "../../compiler/workspace/workspace.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";
import { firstOfEach } from "../../support/group-by.ts";
import { printOmissions, searchClusterFiles, type Omission } from "./cluster-search.ts";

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
  /** Has one name for each file, even if several links lead to it. */
  readonly files: readonly string[];
  /** What a search couldn't read. A command that verifies files must not succeed as if it had checked these. */
  readonly unread: readonly Omission[];
  /** The errors in the mesosc.json of each file, including the excluded ones. May contain duplicates. */
  readonly settingsErrors: readonly Diagnostic[];
  /** The directories without cluster files that `mayLackFiles` accepted. */
  readonly otherFolders: readonly string[];
}

/**
 * Like `inputFile`, for several operands (default: the current directory). Directories, and globs that the shell did
 * not expand, are expanded to cluster files. Prints what it leaves out on purpose, except for the files that a
 * mesosc.json excludes from a directory or a glob that has others.
 */
export async function inputFiles(
  operands: readonly string[],
  { folder, stderr, environment }: CliContext,
  mayLackFiles?: (operand: string) => boolean,
): Promise<InputFiles> {
  const otherFolders: string[] = [];
  const files = new Map<string, string>();
  const unread: Omission[] = [];
  const settingsErrors: Diagnostic[] = [];
  const isExcludedPath = async (path: string): Promise<boolean> => {
    // In a linked directory, the settings of the real directory apply too.
    for (const directory of new Set([dirname(path), realDisk.identity(dirname(path))])) {
      const settings = await settingsOf(realDisk, directory, folder);
      for (const error of settings.diagnostics) settingsErrors.push(error);
      if (await isExcluded(join(directory, basename(path)), settings)) return true;
    }
    return false;
  };
  for (const operand of operands.length === 0 ? ["."] : operands) {
    const found = operand === "-" ? undefined : await searchClusterFiles(operand, folder, isExcludedPath);
    if (found === undefined) {
      const path = resolve(folder, inputFile(operand, folder));
      if (operand !== "-" && (await isExcludedPath(path)))
        stderr.write(printOmissions([{ file: operand, reason: excludedReason }]));
      else files.set(realDisk.identity(path), operand);
      continue;
    }
    const isEmpty = found.files.length + found.excluded === 0;
    if (isEmpty && mayLackFiles?.(operand) === true && !found.unread.some(({ file }) => file.endsWith(".mesos"))) {
      // The search for the files of daemons reports the directories that it can't read.
      stderr.write(printOmissions(found.ignored));
      otherFolders.push(operand);
      continue;
    }
    if (found.error !== undefined) throw found.error;
    stderr.write(printOmissions(found.ignored));
    // The pre-commit hooks run for every commit, also in a repository without cluster files.
    if (isEmpty && environment["PRE_COMMIT"] === undefined) {
      stderr.write(printOmissions(found.unread));
      const place = operand === "." ? "the current directory" : escapeControls(operand);
      if (found.unread.length > 0) throw new UsageError(`no readable *.mesos files in ${place}`);
      const help = mayLackFiles && "to check a zoo.cfg, a Compose file or Mesos' option files, run `mesosc check .`";
      throw new UsageError(`no *.mesos files in ${place}`, help);
    }
    if (found.files.length === 0 && found.excluded > 0 && operand !== ".")
      stderr.write(printOmissions([{ file: operand, reason: excludedReason }]));
    for (const omission of found.unread) unread.push(omission);
    for (const file of found.files) {
      const identity = realDisk.identity(resolve(folder, file));
      const first = files.get(identity);
      // Earlier states are found by the file's name, so a name that has one is preferred.
      const names = first === undefined ? [file, relative(folder, identity)] : [first, file];
      const isOnlyName = first === undefined && !isLink(resolve(folder, file));
      files.set(
        identity,
        (isOnlyName ? undefined : names.find((name) => hasEarlierState(name, folder))) ?? first ?? file,
      );
    }
  }
  return { files: [...files.values()], unread: firstOfEach(unread, ({ file }) => file), settingsErrors, otherFolders };
}

function hasEarlierState(file: string, folder: string): boolean {
  const output = defaultOutputOf(file);
  const paths = [snapshotOf(file) ?? output, output, output + STATE_SUFFIX];
  return paths.some((path) => realDisk.kind(resolve(folder, path)) !== undefined);
}

const excludedReason = "excluded by mesosc.json";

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
  return matchesExclude(exclude, relative(base, path), path);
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
