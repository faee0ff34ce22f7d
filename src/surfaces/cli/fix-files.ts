// `mesosc check --fix`: writes the safe fixes to the cluster files.
import { accessSync, constants, readFileSync, statSync } from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import type { Analysis, AnalysisInput } from "../../compiler/analysis.ts";
import type { FixedProblem } from "../../compiler/diagnostics/format.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { pluralize } from "../../compiler/diagnostics/wording.ts";
import { replaceFile } from "../../compiler/emit/whole-file.ts";
import type { FoundFile } from "../../compiler/link/includes.ts";
import { decodeText, encodeLike, isText, withoutMark } from "../../compiler/text/decode.ts";
import { position } from "../../compiler/text/line-column.ts";
import { clusterFilesIn, findOnDisk, foldersAbove, readMain } from "../../compiler/workspace/cluster-files.ts";
import { analyzeEdited, fixAll, type AppliedFix, type FixResult } from "../../compiler/workspace/fix-all.ts";
import { findMainFiles, reachableFrom } from "../../compiler/workspace/main-files.ts";
import { inputOnDisk, settingsOf } from "../../compiler/workspace/workspace.ts";
import type { Disk } from "../../support/disk.ts";
import { groupBy } from "../../support/group-by.ts";
import { tryTo } from "../../support/try-to.ts";
import { analyzeFiles, analysisRequest, unchangingDisk } from "./analyze-files.ts";
import type { Call } from "./command.ts";
import { repeated, type Flags } from "./flags.ts";
import { defaultComparison } from "./history-reader.ts";
import { isExcluded } from "./input-files.ts";
import { outsideProject, projectBounds } from "./project-bounds.ts";
import { UsageError, type CliContext } from "../../compiler/cli-context.ts";

export interface FixedFiles {
  /** The analyses after the fixes. */
  readonly analyses: readonly Analysis[];
  readonly fixed: readonly FixedProblem[];
}

/** Fixes the files and the files that they include, as far as they are in the project of the command's `operands`. */
export async function fixFiles(
  cli: CliContext,
  files: readonly string[],
  { operands, flags }: Call,
  source: Disk,
): Promise<FixedFiles> {
  const isFilter = files.includes("-");
  const disk = unchangingDisk(source);
  const comparisonOf = defaultComparison(cli, flags);
  // Rejects invalid flags before anything is written.
  const analyses = await analyzeFiles(cli, files, flags, { disk, comparisonOf });
  const inputsOf = (paths: readonly string[], given: Flags): Promise<AnalysisInput[]> =>
    Promise.all(
      paths.map(async (file) =>
        unmarked(await inputOnDisk({ ...analysisRequest(cli, given), disk, comparisonOf, file })),
      ),
    );
  const requested = await inputsOf(files, flags);
  // Fixes come from the files as they are written, because `-D` and `--as` apply only to this run.
  const hasOverrides = repeated(flags, "define").length + repeated(flags, "as").length > 0;
  const plainFlags = { targets: flags["targets"] };
  const clusters = hasOverrides ? await inputsOf(files, plainFlags) : requested;
  const overridden = hasOverrides ? requested : [];

  const parts = clusters.map(({ main, find }) => reachableFrom(main, find));
  const isInProject = projectBounds(operands, cli.folder);
  const reasons = new Map<string, string | undefined>();
  for (const path of new Set(parts.flatMap((paths) => [...paths]))) {
    const isInput = isFilter && path === clusters[0]?.main.identity;
    if (isFilter) reasons.set(path, whyNotFiltered(isInput, cli));
    else reasons.set(path, isInProject(path) ? await whyNotWritable(path, disk, cli.folder) : outsideProject);
  }
  const hasFixes = hasOverrides || analyses.some(({ diagnostics }) => diagnostics.some(({ fix }) => fix?.safe));
  const sharing = hasFixes && !isFilter ? await inputsOf(otherClusters(parts, disk, cli.folder), plainFlags) : [];

  const skipped = new Map<string, string>();
  const result = fixAll({
    clusters,
    others: [...overridden, ...sharing],
    accepts(path, { fix }) {
      const reason = reasons.get(path);
      if (reason !== undefined) skipped.set(fix?.edits[0]?.span.source.uri ?? path, reason);
      return reason === undefined && reasons.has(path);
    },
  });
  if (isFilter) printSource(result, cli);
  else writeFiles(result, disk, cli);
  for (const [file, reason] of skipped) cli.stderr.write(`not fixed: ${escapeControls(file)}: ${reason}\n`);
  const { applied, texts } = result;
  if (applied.length === 0) return { analyses, fixed: [] };
  cli.stderr.write(`fixed ${pluralize(applied.length, "problem")} in ${pluralize(texts.size, "file")}\n`);
  return { analyses: requested.map((input) => analyzeEdited(input, texts).analysis), fixed: fixedProblems(applied) };
}

/** Included files are read without their byte-order mark, and a file must have the same offsets in every cluster. */
function unmarked(input: AnalysisInput): AnalysisInput {
  const { identity, source } = input.main;
  return { ...input, main: { identity, source: { ...source, text: withoutMark(source.text) } } };
}

const notText = "it is not valid UTF-8 or UTF-16";

function whyNotFiltered(isInput: boolean, cli: CliContext): string | undefined {
  if (!isInput) return "it is not the standard input";
  return isText(cli.readStandardInput()) ? undefined : notText;
}

async function whyNotWritable(path: string, disk: Disk, folder: string): Promise<string | undefined> {
  const status = tryTo(() => statSync(path));
  if (status?.isFile() !== true) return "it is not a regular file";
  const settings = await settingsOf(disk, dirname(path), folder);
  // An invalid mesosc.json may be meant to exclude this file.
  if (settings.diagnostics.length > 0) return "its mesosc.json is invalid";
  if (await isExcluded(path, settings)) return "mesosc.json excludes it";
  if (!isText(disk.text(path))) return notText;
  // The mode counts too, because root has access to any file.
  const isWritable = (status.mode & 0o222) !== 0 && tryTo(() => accessSync(path, constants.W_OK) ?? true) === true;
  return isWritable ? undefined : "it is read-only";
}

/** The main files of the clusters that share a file with the given ones. `parts` has the files of each, main file first. */
function otherClusters(parts: readonly ReadonlySet<string>[], disk: Disk, folder: string): readonly string[] {
  const paths = new Set(parts.flatMap((own) => [...own]));
  const roots = new Set(parts.flatMap((own) => projectRoot([...own], disk) ?? []));
  const parents = new Set([...paths].flatMap((path) => foldersAbove(disk, path)));
  const candidates = [
    ...[...roots].flatMap((root) => disk.clusterFilesBelow(root)),
    ...[...parents].flatMap((parent) => clusterFilesIn(disk, parent).map((name) => join(parent, name))),
  ];
  const found = [...new Set(candidates.map((path) => disk.identity(path)))].flatMap(
    // Unlike `textOfAny`, `text` rejects a pipe.
    (path): FoundFile | [] =>
      tryTo(() => readMain({ ...disk, textOfAny: (file) => disk.text(file) }, path, folder, () => "")) ?? [],
  );
  const given = new Set(parts.map(([main]) => main));
  return [...findMainFiles(found, (main) => findOnDisk(disk, main, folder))]
    .filter(([main, own]) => !given.has(main) && !own.isDisjointFrom(paths))
    .map(([main]) => main);
}

/** The repository of a cluster, or else the closest directory that contains all of its files. Never the root directory. */
function projectRoot([main = "", ...included]: readonly string[], disk: Disk): string | undefined {
  const folders = foldersAbove(disk, main);
  return (
    folders.find((folder) => disk.kind(join(folder, ".git")) !== undefined) ??
    folders.find((folder) => included.every((path) => path.startsWith(folder + sep)))
  );
}

function printSource({ texts, applied }: FixResult, cli: CliContext): void {
  const input = cli.readStandardInput();
  const mark = input.slice(0, input.length - withoutMark(input).length);
  const fixed = texts.get(resolve(cli.folder, "-"));
  // The invalid bytes were lost in decoding.
  if (isText(input)) cli.stdout.write(fixed === undefined ? input : mark + fixed);
  printFixes(applied, cli);
}

function writeFiles({ texts, applied }: FixResult, disk: Disk, cli: CliContext): void {
  const contents = [...texts].map(([path, text]) => {
    const original = readFileSync(path);
    if (withoutMark(decodeText(original)) !== disk.text(path)) {
      throw new UsageError(
        `${escapeControls(path)} changed during the check, so nothing was fixed`,
        "run the command again",
      );
    }
    return { path, content: encodeLike(original, text) };
  });
  const fixesIn = groupBy(applied, ({ identity }) => identity);
  for (const { path, content } of contents) {
    replaceFile(path, content);
    printFixes(fixesIn.get(path) ?? [], cli);
  }
}

function fixedProblems(fixes: readonly AppliedFix[]): readonly FixedProblem[] {
  const problemOf = ({ diagnostic: { code, fix }, edits: [{ span }] }: AppliedFix): FixedProblem => {
    const { line } = position(span.source, span.start);
    return { code: code.code, file: span.source.uri, line, title: fix?.title ?? "" };
  };
  const byFile = [...groupBy(fixes, ({ identity }) => identity).values()];
  return byFile.flatMap((own) => own.map(problemOf).sort((left, right) => left.line - right.line));
}

function printFixes(fixes: readonly AppliedFix[], { stderr }: CliContext): void {
  const lines = fixedProblems(fixes).map(({ code, file, line, title }) => `fixed[${code}]: ${file}:${line}: ${title}`);
  stderr.write(lines.map((line) => `${escapeControls(line)}\n`).join(""));
}
