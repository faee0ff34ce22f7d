// The part of `mesosc check` for the files of daemons. It is loaded only if an operand, or a path that a search finds,
// isn't a cluster file.
//
// For a single zoo.cfg, the result has its diagnostics and the summary "checked 1 ZooKeeper server". The closest mesosc.json
// applies to each file, with its severities and its `exclude`.
import { basename, dirname, join, relative, resolve } from "node:path";
import { knownCodes } from "../../compiler/codes.generated.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { matchesExclude } from "../../compiler/settings/exclude.ts";
import { readSettings } from "../../compiler/settings/read-settings.ts";
import { noSettings, type Settings } from "../../compiler/settings/settings.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";
import { platformNamed } from "../../compiler/targets/newer-platform.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import { settingsIn } from "../../compiler/workspace/cluster-files.ts";
import { isKernelDirectory } from "../../compiler/workspace/glob.ts";
import { isWithin } from "../../compiler/workspace/is-within.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import { targetsOf } from "../../compiler/workspace/workspace.ts";
import { ignoredByGit } from "../../readers/hosts/stores/ignored-folders.ts";
import { findCommonFolder } from "../../readers/import/loose-files/paths.ts";
import { showSkipped } from "../../readers/import/loose-files/skipped-input.ts";
import { fileUnrecognized } from "../../readers/lint/codes.ts";
import { finding } from "../../readers/lint/finding.ts";
import { lint, type CheckedFiles, type LintInput, type LintResult } from "../../readers/lint/lint.ts";
import { keepVerifiedLintFixes } from "../../readers/lint/verify-fixes.ts";
import { memoizeText } from "../../support/memoize.ts";
import { analysisRequest, validateVersion } from "./analyze-files.ts";
import type { Omission } from "./cluster-search.ts";
import type { Flags } from "./flags.ts";
import { placeOf, openUserFiles, searchLimit } from "./hosts/open-user-files.ts";
import { describeSkipped, suggestNextSteps, summarize } from "./daemon-files-summary.ts";
import type { DaemonFilesResult } from "./check-results.ts";

/**
 * `texts` has the content of the operands that were already read, by operand, because a pipe can be read only once. `printsFixes`
 * is set if the report includes fixes, which then have to be verified.
 */
export async function checkDaemonFiles(
  operands: readonly string[],
  texts: ReadonlyMap<string, string>,
  cli: CliContext,
  flags: Flags,
  printsFixes = false,
): Promise<DaemonFilesResult> {
  const { folder } = cli;
  const request = analysisRequest(cli, flags);
  const { targets, diagnostics: inTargets } = await targetsOf(request);
  const stated = request.versions ?? new Map<string, string>();
  validateStated(stated, targets, cli);
  const { files, folders, disk } = openUserFiles(operands, folder, texts);
  const realPath = memoizeText((path) => realDisk.identity(path));
  const settingsAt = settingsFinder(folder);
  const realSettingsAt = (directory: string): LocatedSettings => settingsAt(realPath(directory));
  // A mesosc.json can have errors itself. Those are only reported if it applies to an operand, a checked file or a finding.
  const applied = new Set([...folders, ...files.map(dirname)].map(realSettingsAt));
  const settingsFor = (path: string): Settings => {
    const settings = realSettingsAt(dirname(path));
    applied.add(settings);
    return settings;
  };
  const excluded: string[] = [];
  const isExcluded = (path: string): boolean => {
    // The path of a directory ends with a slash, and its own mesosc.json applies to it.
    const [directory, name] = path.endsWith("/") ? [resolve(path), ""] : [dirname(path), basename(path)];
    // In a linked directory, the settings of the real directory apply too.
    const matches = [...new Set([directory, realPath(directory)])].some((each) => {
      const { exclude, folder: base } = settingsAt(each);
      return exclude.length > 0 && matchesExclude(exclude, relative(base, join(each, name)), join(each, name));
    });
    if (matches) excluded.push(path);
    return matches;
  };
  const leadsElsewhere = (link: string): boolean =>
    realPath(link) !== link &&
    !isKernelDirectory(realPath(link)) &&
    !folders.some((each) => isWithin(realPath(each), realPath(link)) || isWithin(realPath(link), realPath(each)));
  const isHook = cli.environment["PRE_COMMIT"] !== undefined;
  const { input, result } = lintWithoutIgnored(
    { files, folders, disk: { ...disk, isExcluded, leadsElsewhere }, targets, stated, settingsFor },
    isHook,
  );
  for (const { path } of result.skipped) if (input.disk.isIgnored?.(path)) excluded.push(`${path}/`);
  const { clusters } = result;
  const diagnostics = printsFixes ? keepVerifiedLintFixes(input, result) : result.diagnostics;
  // The search has given up, because the directories have too many files.
  if (result.stoppedAt !== undefined) throw searchLimit(operands);
  const skipped = result.skipped.map((each) => showSkipped(each, disk.displayPath));
  const place = placeOf(operands.map((operand) => (operand === "-" ? "standard input" : operand)));
  const isEmpty = clusters.length + diagnostics.length === 0 && !isHook;
  // Finding nothing to check is an error, except in a commit hook. If something was skipped, the report has to list it first, so
  // the error is returned as `refusal`. Even in a hook, `isAllSkipped` suppresses "no problems found".
  if (isEmpty && skipped.length === 0) {
    if (flags["daemonFiles"] === true) throw new UsageError(`no configuration of ZooKeeper or Mesos in ${place}`);
    throw new UsageError(`no *.mesos files in ${place}, and no configuration of ZooKeeper or Mesos`);
  }
  const used = new Set(clusters.flatMap(({ hosts }) => hosts.flatMap(({ paths }) => paths)));
  for (const path of used) applied.add(realSettingsAt(dirname(path)));

  if (flags["fix"] === true) {
    // As a filter, `--fix` prints the source.
    if (operands.includes("-")) cli.stdout.write(cli.readStandardInput());
    cli.stderr.write("--fix changes only cluster files\n");
  }
  const unused = new Set(files.filter((path) => !used.has(path)).map(disk.displayPath));
  const importable =
    excluded.length > 0
      ? pathsAvoiding(excluded, clusters).map(disk.displayPath)
      : operands.filter((operand) => !unused.has(operand));
  return {
    diagnostics: [...inTargets, ...[...applied].flatMap((each) => each.diagnostics), ...diagnostics],
    skipped,
    isAllSkipped: clusters.length === 0 && skipped.length > 0,
    summary: isEmpty ? "" : summarize(clusters, skipped),
    refusal: isEmpty
      ? new UsageError(`nothing could be checked in ${place}; skipped ${describeSkipped(skipped)}`)
      : undefined,
    hints: suggestNextSteps(clusters, importable, disk),
  };
}

/** The search for cluster files reports an unreadable path with the same warning as the search for the files of daemons. */
export function reportUnread(unread: readonly Omission[]): readonly Diagnostic[] {
  const help = "correct the link or the permissions, or exclude the path in mesosc.json";
  return unread.map(({ file, reason }) => {
    const span = { source: { uri: file, name: file, text: "" }, start: 0, end: 0 };
    return finding(fileUnrecognized, span, {
      message: `${file} was not checked: ${reason}`,
      help,
      severity: "warning",
    });
  });
}

/**
 * Skips the directories that Git ignores, except in an operand that has no other daemon. A commit hook always skips them, because
 * they can't be committed.
 */
function lintWithoutIgnored(all: LintInput, isHook: boolean): { input: LintInput; result: LintResult } {
  const lintWithout = (isIgnored: (folder: string) => boolean): { input: LintInput; result: LintResult } => {
    const input = { ...all, disk: { ...all.disk, isIgnored } };
    return { input, result: lint(input) };
  };
  const isIgnored = ignoredByGit(all.folders);
  const first = lintWithout(isIgnored);
  const used = first.result.clusters.flatMap(({ hosts }) => hosts.flatMap(({ paths }) => paths));
  const emptyFolders = all.folders.filter((folder) => !used.some((path) => path.startsWith(`${folder}/`)));
  const isNeeded = (path: string): boolean => emptyFolders.some((folder) => path.startsWith(`${folder}/`));
  if (isHook || !first.result.skipped.some(({ path }) => isNeeded(path) && isIgnored(path))) return first;
  const second = lintWithout((folder) => isIgnored(folder) && !isNeeded(folder));
  // If the ignored directories have too many files to search, they stay skipped.
  return second.result.stoppedAt === undefined ? second : first;
}

/** Import reads everything that it is given, so its operands must not contain an excluded path. */
function pathsAvoiding(excluded: readonly string[], clusters: readonly CheckedFiles[]): readonly string[] {
  const hosts = clusters.flatMap((cluster) => cluster.hosts);
  const isClean = (folder: string): boolean => !excluded.some((path) => path.startsWith(`${folder}/`));
  const common = findCommonFolder(hosts.flatMap(({ path, paths }) => [path, ...paths]));
  if (isClean(common)) return [common];
  return [...new Set(hosts.flatMap(({ path, paths }) => (isClean(path) ? path : paths)))];
}

/** Throws `UsageError` for a value of `--as` that no target describes. */
function validateStated(stated: ReadonlyMap<string, string>, targets: Targets, cli: CliContext): void {
  for (const [name, value] of stated) {
    if (name !== "os") validateVersion(name, value, targets, cli);
    else if (platformNamed(targets.platforms, value) === undefined) {
      const help = `use one of ${[...targets.platforms.keys()].join(", ")}`;
      throw new UsageError(`--as os=${escapeControls(value)}: unknown operating system`, help);
    }
  }
}

type LocatedSettings = Settings & { readonly folder: string };

/** Finds the closest mesosc.json, as `findSettings` does, but reads each directory only once. */
function settingsFinder(workingFolder: string): (folder: string) => LocatedSettings {
  const settingsAt = memoizeText((folder): LocatedSettings => {
    // The search reports a directory that can't be entered.
    const canEnter = realDisk.kind(`${folder}/.`) !== undefined;
    const result = canEnter ? settingsIn(realDisk, folder, workingFolder) : undefined;
    if (result !== undefined) return { ...readSettings(result.source, knownCodes), folder };
    return dirname(folder) === folder ? { ...noSettings, folder } : settingsAt(dirname(folder));
  });
  return settingsAt;
}
