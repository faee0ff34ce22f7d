// `mesosc fmt`: formats cluster files.
import { readFileSync } from "node:fs";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { printText } from "../../../compiler/diagnostics/formats/text.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { readMain } from "../../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../../compiler/workspace/real-disk.ts";
import { textDifference } from "../../../compiler/emit/unified.ts";
import { format } from "../../../formatter/format.ts";
import { encodeLike, withoutMark } from "../../../compiler/text/decode.ts";
import { printOmissions } from "../cluster-search.ts";
import { withExamples, withSection, type CliCommand } from "../command.ts";
import { sharedFlag } from "../flags.ts";
import { inputFiles } from "../input-files.ts";
import { outsideProject, projectBounds } from "../project-bounds.ts";
import { replaceFile } from "../../../compiler/emit/whole-file.ts";
import type { ExitCode, CliContext } from "../../../compiler/cli-context.ts";

export const fmt: CliCommand = {
  name: "fmt",
  summary: "Format cluster files.",
  configure(command) {
    command
      .argument(
        "[files...]",
        "cluster files, directories or globs (default: this directory); - formats standard input to standard output",
      )
      .addOption(sharedFlag("--check"));
    withExamples(command, {
      "mesosc fmt cluster.mesos": "format one file in place",
      "mesosc fmt .": "format every *.mesos file in this directory",
      "mesosc fmt --check .": "print a diff instead of writing, for example in CI",
      "mesosc fmt - < cluster.mesos": "print the formatted source",
    });
    withSection(command, "Settings", [
      "Exclude files in a mesosc.json next to the cluster files or in a parent",
      "directory:",
      '  { "exclude": ["attic/**"] }',
    ]);
  },
  async run(cli, { operands, flags }): Promise<ExitCode> {
    const { files, unread, settingsErrors } = await inputFiles(operands, cli);
    // With invalid settings, it is unknown which files are excluded.
    if (settingsErrors.length > 0) {
      cli.stderr.write(`${printText(settingsErrors, cli.stderr.palette)}nothing was formatted\n`);
      return 1;
    }
    cli.stderr.write(printOmissions(unread));
    const mode = flags["check"] === true ? "compare" : "write";
    const selected = mode === "write" ? withoutOutsideFiles(files, operands, cli) : files;
    const outcomes = selected.map((file) => outcomeOf(file, cli));
    for (const outcome of outcomes) finish(outcome, mode, cli);
    const exitCode = printSummary(outcomes, mode, cli);
    return mode === "compare" && unread.length > 0 ? 1 : exitCode;
  },
};

/** A directory or a glob can reach other files through links. A file that the user names is formatted wherever it is. */
function withoutOutsideFiles(
  files: readonly string[],
  operands: readonly string[],
  cli: CliContext,
): readonly string[] {
  const [named, isInProject] = [new Set(operands), projectBounds(operands, cli.folder)];
  const outside = new Set(files.filter((file) => !named.has(file) && !isInProject(file)));
  for (const file of outside) cli.stderr.write(`skipped ${escapeControls(file)}: ${outsideProject}\n`);
  return files.filter((file) => !outside.has(file));
}

type Mode = "write" | "compare";

type Outcome = ReturnType<typeof outcomeOf>;

/** Symbolic links in `path` are resolved. `after` is undefined if the file has syntax errors. */
function outcomeOf(file: string, cli: CliContext) {
  const { identity: path, source } = readMain(realDisk, file, cli.folder, () => cli.readStandardInput());
  const result = format(source);
  const [after, diagnostics] = "text" in result ? [result.text, []] : [undefined, result.diagnostics];
  return { file, path, before: withoutMark(source.text), after, diagnostics };
}

/** Writes a file and prints its name, or prints what would change. Standard input is always printed. */
function finish({ file, path, before, after }: Outcome, mode: Mode, { stdout }: CliContext): void {
  if (after === undefined) return;
  if (mode === "write" && file === "-") stdout.write(after);
  else if (after === before) return;
  else if (mode === "compare") {
    stdout.write(textDifference(file === "-" ? "<stdin>" : file.replace(/^\/+/, ""), before, after));
  } else {
    replaceFile(path, encodeLike(readFileSync(path), after));
    stdout.write(`${escapeControls(file)}\n`);
  }
}

/** Prints the errors of skipped files and the totals. */
function printSummary(outcomes: readonly Outcome[], mode: Mode, { stderr }: CliContext): ExitCode {
  const invalid = outcomes.filter(({ after }) => after === undefined);
  // Standard input isn't counted when its formatted source is printed.
  const counted = outcomes.filter(({ file, after }) => after !== undefined && (mode === "compare" || file !== "-"));
  const changed = counted.filter(({ before, after }) => after !== before).length;
  const same = counted.length - changed;
  const verb = mode === "write" ? "formatted" : `${changed === 1 ? "needs" : "need"} formatting`;
  const parts = [
    ...(changed > 0 ? [`${pluralize(changed, "file")} ${verb}`] : []),
    ...(same > 0 ? [`${same} unchanged`] : []),
    ...(invalid.length > 0 ? [`${invalid.length} skipped because of errors`] : []),
  ];
  const errors = invalid.flatMap(({ diagnostics }) => diagnostics);
  stderr.write(printText(errors, stderr.palette) + (parts.length > 0 ? `${parts.join(", ")}\n` : ""));
  return invalid.length > 0 || (mode === "compare" && changed > 0) ? 1 : 0;
}
