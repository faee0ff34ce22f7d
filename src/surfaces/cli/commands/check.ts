// `mesosc check`: reports problems in cluster files, and in the files of daemons, such as zoo.cfg.
import { existsSync } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { compareClusters } from "../../../compiler/checks/inherited/compare-clusters.ts";
import { countDiagnostics } from "../../../compiler/diagnostics/count.ts";
import { formats } from "../../../compiler/diagnostics/formats.generated.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Source, Span } from "../../../compiler/text/source.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { keepVerifiedFixes, listDiagnostics } from "../../../compiler/workspace/verify-fixes.ts";
import { realDisk } from "../../../compiler/workspace/real-disk.ts";
import { alreadyRead, analysisRequest, analyzeFiles } from "../analyze-files.ts";
import { sourceTest, withoutIncludedFiles } from "../included-files.ts";
import { withExamples, withSection, type CliCommand, type Call } from "../command.ts";
import { checkOperands, daemonOperands, type CheckOperands } from "../check-operands.ts";
import { UsageError, type CliContext, type ExitCode } from "../../../compiler/cli-context.ts";
import { repeatable, repeated, sharedFlag, single, withClusterFlags } from "../flags.ts";
import { defaultComparison } from "../history-reader.ts";
import type { CheckResults, ClusterResults, DaemonFilesResult } from "../check-results.ts";
import { explainArgumentsFor } from "../../../compiler/workspace/workspace.ts";

export const check: CliCommand = {
  name: "check",
  summary: "Check cluster files, a zoo.cfg or containers for mistakes.",
  configure(command) {
    command
      .argument(
        "[files...]",
        "files, directories or globs (default: the cluster files below this directory); - reads standard input",
      )
      .addOption(
        sharedFlag("--format <format>")
          .choices([...formats.keys()])
          .default("text"),
      )
      .option("--fix", "apply the safe fixes, then report the remaining problems; with -, print the fixed source")
      .option("--daemon-files", "search directories for zoo.cfg and similar files instead of cluster files")
      .option("--strict", "fail on warnings as well as errors")
      .option("--omit-allowed", "omit the diagnostics that `allow` comments suppress");
    command.addOption(
      repeatable("--as <daemon=version,…>", "check against these versions instead of those in the file (repeatable)"),
    );
    withClusterFlags(command);
    withExamples(command, {
      "mesosc check cluster.mesos": "check one cluster",
      "mesosc check zoo.cfg": "check ZooKeeper's own file, a Compose file or a manifest",
      "mesosc check --as zookeeper=3.8.4,os=debian12 hosts/": "check a directory with such files of several hosts",
      "mesosc check --strict clusters/": "check every *.mesos file in a directory, fail on warnings",
      "mesosc check --fix .": "correct the notation, and keep the meaning",
      "mesosc check --as mesos=1.11.0 cluster.mesos": "see what an upgrade to Mesos 1.11.0 would break",
      "mesosc check --format json cluster.mesos": "print one JSON object",
      "mesosc check --format sarif --omit-allowed .": "write a report for code scanning",
      "mesosc check --format github .": "print annotations for GitHub Actions",
      "mesosc check --format gitlab .": "write a Code Quality report for GitLab",
    });
    withSection(command, "Settings", [
      "Override severities and exclude files in a mesosc.json next to the cluster",
      "files or in a parent directory:",
      '  { "severities": { "framework-single": "off", "failure-domain": "error" },',
      '    "exclude": ["attic/**"] }',
    ]);
  },
  run,
};

/** Verifying a fix takes a whole analysis, so it is done only for the formats that print fixes. */
const formatsWithFixes = ["json", "sarif"];
const formatsWithRepositoryPaths = ["github", "gitlab", "sarif"];

async function run(cli: CliContext, call: Call): Promise<ExitCode> {
  const { operands, flags } = call;
  const classifyOperands = flags["daemonFiles"] === true ? daemonOperands : checkOperands;
  const inputs = await classifyOperands(operands, cli);
  rejectInapplicableFlags(call, inputs);

  const format = single(flags, "format") ?? "text";
  const results = await checkFiles(cli, inputs, call, formatsWithFixes.includes(format));
  await printResults(cli, results, format, call);
  if (results.daemonFiles?.refusal !== undefined) throw results.daemonFiles.refusal;

  const { errors, warnings } = countDiagnostics(results.diagnostics);
  const failures = flags["strict"] === true ? errors + warnings : errors;
  return failures > 0 ? 1 : 0;
}

function rejectInapplicableFlags(call: Call, { clusterFiles, others }: CheckOperands): void {
  if (isFixingStandardInput(call) && clusterFiles.length + others.length > 1)
    throw new UsageError("--fix can't combine standard input with files", "fix them in separate commands");
  const hasOnlyDaemonFiles = clusterFiles.length === 0 && others.length > 0;
  if (hasOnlyDaemonFiles && repeated(call.flags, "define").length > 0)
    throw new UsageError("-D sets a variable of a cluster file, and none of these files is one");
}

function isFixingStandardInput({ operands, flags }: Call): boolean {
  return flags["fix"] === true && operands.includes("-");
}

async function checkFiles(
  cli: CliContext,
  inputs: CheckOperands,
  call: Call,
  printsFixes: boolean,
): Promise<CheckResults> {
  const { flags } = call;
  // Cluster files come first, because a file that one of them includes is never a daemon's file, whatever it contains.
  const clusters = await checkClusterFiles(cli, inputs, call);
  const isRead = sourceTest(clusters.analyses, cli.folder);
  const otherOperands = inputs.others.filter((operand) => !isRead(operand));
  const unread = inputs.unread.filter(({ file }) => !isRead(file));
  let daemonFiles: DaemonFilesResult | undefined;
  if (otherOperands.length > 0) {
    // Imported on demand, so that a check of cluster files doesn't load the readers.
    const { checkDaemonFiles } = await import("../check-daemon-files.ts");
    daemonFiles = await checkDaemonFiles(otherOperands, inputs.texts, cli, flags, printsFixes);
  }

  const analyses = withoutIncludedFiles(clusters.analyses, cli.folder);
  // The files of a daemon are checked together, so `explain` needs all of them.
  const explainArguments = explainArgumentsFor(otherOperands, analysisRequest(cli, flags));
  const all = [
    ...inputs.settingsErrors,
    ...(unread.length === 0 ? [] : (await import("../check-daemon-files.ts")).reportUnread(unread)),
    ...analyses.flatMap(printsFixes ? keepVerifiedFixes : listDiagnostics),
    ...compareClusters(analyses),
    ...(daemonFiles?.diagnostics.map((each) => ({ ...each, explainArguments })) ?? []),
  ];
  const diagnostics = flags["omitAllowed"] === true ? all.filter(({ allowed }) => !allowed) : all;
  return { analyses, fixed: clusters.fixed, daemonFiles, diagnostics };
}

async function checkClusterFiles(
  cli: CliContext,
  { clusterFiles, texts }: CheckOperands,
  call: Call,
): Promise<ClusterResults> {
  const { flags } = call;
  const disk = alreadyRead(texts, cli);
  const shouldFix = flags["fix"] === true;
  if (shouldFix && clusterFiles.length > 0) {
    const { fixFiles } = await import("../fix-files.ts");
    return fixFiles(cli, clusterFiles, call, disk);
  }
  const analyses = await analyzeFiles(cli, clusterFiles, flags, { disk, comparisonOf: defaultComparison(cli, flags) });
  return { analyses, fixed: shouldFix ? [] : undefined };
}

async function printResults(cli: CliContext, results: CheckResults, format: string, call: Call): Promise<void> {
  const { analyses, diagnostics, fixed, daemonFiles } = results;
  const { stderr } = cli;
  // With `--fix -`, standard output has the fixed source.
  const stream = isFixingStandardInput(call) ? stderr : cli.stdout;
  const print = await formats.get(format)?.();
  const unchecked = analyses.flatMap((each) => each.missingSecrets);
  const missingSecrets = [...new Set(unchecked.map(({ name }) => name))];
  const shown = formatsWithRepositoryPaths.includes(format)
    ? withRepositoryPaths(diagnostics, format, cli)
    : diagnostics;
  const report = print?.(shown, stream.palette, missingSecrets, fixed, daemonFiles?.skipped) ?? "";
  if (report !== "") stream.write(report);

  const summary = summarize(results, report);
  if (summary !== "") stderr.write(`${summary}\n`);
  const absent = new Set(unchecked.flatMap(({ name, reason }) => (reason === undefined ? name : [])));
  const unreadable = new Set(
    unchecked.flatMap(({ name, reason }) => (reason === undefined ? [] : `${name} (${reason})`)),
  );
  for (const [state, names] of [
    ["missing", absent],
    ["unreadable", unreadable],
  ] as const)
    if (names.size > 0) stderr.write(`${state} secrets were not checked: ${escapeControls(formatList([...names]))}\n`);
  if (daemonFiles?.hints && stderr.terminal === "terminal") stderr.write(`\n${daemonFiles.hints}`);
}

function summarize({ analyses, daemonFiles }: CheckResults, report: string): string {
  const parts: string[] = [];
  const isAllSkipped = analyses.length === 0 && daemonFiles?.isAllSkipped === true;
  if (report === "" && !isAllSkipped) parts.push("no problems found");
  if (daemonFiles?.summary) parts.push(daemonFiles.summary);
  return parts.join(": ");
}

/** Makes paths relative to the repository root, as GitHub and other code hosts expect. */
function withRepositoryPaths(diagnostics: readonly Diagnostic[], format: string, cli: CliContext): Diagnostic[] {
  // GitLab accepts no absolute path, even for a file outside the repository.
  const elsewhere = (file: string): string =>
    format === "gitlab" && isAbsolute(file) ? relative(cli.folder, file).replaceAll("\\", "/") : file;
  const rename = memoize((source: Source): Source => ({
    ...source,
    uri: toRepositoryPath(source.uri, cli) ?? elsewhere(source.uri),
  }));
  const relocate = <Part extends { readonly span: Span }>(part: Part): Part => ({
    ...part,
    span: { ...part.span, source: rename(part.span.source) },
  });
  return diagnostics.map((diagnostic) => ({
    ...relocate(diagnostic),
    related: diagnostic.related.map(relocate),
    fix: diagnostic.fix && { ...diagnostic.fix, edits: diagnostic.fix.edits.map(relocate) },
  }));
}

/** Undefined for a file outside of a repository, and for standard input. */
function toRepositoryPath(file: string, { folder, environment }: CliContext): string | undefined {
  const path = resolve(folder, file);
  const root = findRepositoryRoot(dirname(path)) ?? environment["GITHUB_WORKSPACE"] ?? environment["CI_PROJECT_DIR"];
  if (root === undefined || !existsSync(path)) return undefined;
  // A code host shows annotations only at the real path of a linked file.
  const candidates = [relative(realDisk.identity(root), realDisk.identity(path)), relative(root, path)];
  return candidates.find((each) => !each.startsWith(".."))?.replaceAll("\\", "/");
}

function findRepositoryRoot(folder: string): string | undefined {
  if (existsSync(join(folder, ".git"))) return folder;
  return folder === dirname(folder) ? undefined : findRepositoryRoot(dirname(folder));
}
