// `mesosc check`: reports problems in cluster files.
import { existsSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { compareClusters } from "../../../compiler/checks/inherited/compare-clusters.ts";
import { countDiagnostics } from "../../../compiler/diagnostics/count.ts";
import { formats } from "../../../compiler/diagnostics/formats.generated.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Source, Span } from "../../../compiler/text/source.ts";
import type { Analysis } from "../../../compiler/analysis.ts";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { keepVerifiedFixes, listDiagnostics } from "../../../compiler/workspace/verify-fixes.ts";
import { alreadyRead, analyzeFiles } from "../analyze-files.ts";
import { withExamples, withSection, type CliCommand } from "../command.ts";
import { checkOperands, daemonOperands } from "../check-operands.ts";
import { UsageError, type Shell } from "../../../compiler/shell.ts";
import { repeatable, repeated, sharedFlag, single, withClusterFlags } from "../flags.ts";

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
  async run(shell, { operands, flags }) {
    const fixes = flags["fix"] === true;
    const sortOperands = flags["daemonFiles"] === true ? daemonOperands : checkOperands;
    const { clusterFiles: files, others, texts, settingsErrors } = await sortOperands(operands, shell);
    if (fixes && operands.includes("-") && files.length + others.length > 1)
      throw new UsageError("--fix can't combine standard input with files", "fix them in separate commands");
    if (files.length === 0 && others.length > 0 && repeated(flags, "define").length > 0)
      throw new UsageError("-D sets a variable of a cluster file, and none of these files is one");
    const disk = alreadyRead(texts, shell);
    const { analyses: all, fixed } =
      fixes && files.length > 0
        ? await (await import("../fix-files.ts")).fixFiles(shell, files, flags, disk)
        : { analyses: await analyzeFiles(shell, files, flags, { disk }), fixed: fixes ? [] : undefined };
    const format = single(flags, "format") ?? "text";
    const printsFixes = ["json", "sarif"].includes(format);
    // An included file is part of a cluster, whatever it contains.
    const included = new Set(all.flatMap(({ sources }) => sources.map(({ uri }) => resolve(shell.folder, uri))));
    const plainOperands = others.filter((operand) => !included.has(resolve(shell.folder, operand)));
    const readers = plainOperands.length === 0 ? undefined : await import("../check-plain-files.ts");
    const plain = await readers?.checkPlainFiles(plainOperands, texts, shell, flags, printsFixes);
    const analyses = withoutIncludedFiles(all, shell.folder);
    const found = analyses.flatMap(printsFixes ? keepVerifiedFixes : listDiagnostics);
    // Standard output has the fixed source.
    const results = fixes && operands.includes("-") ? shell.messages : shell.results;
    const shared = [...compareClusters(analyses), ...(plain?.diagnostics ?? [])];
    const diagnostics = [...settingsErrors, ...found, ...shared].filter(
      ({ allowed }) => !allowed || flags["omitAllowed"] !== true,
    );
    const needsRepositoryPaths = ["github", "gitlab", "sarif"].includes(format);
    const print = await formats.get(format)?.();
    const missing = [...new Set(analyses.flatMap(({ missingSecrets }) => missingSecrets.map(({ name }) => name)))];
    const shown = needsRepositoryPaths ? withRepositoryPaths(diagnostics, shell) : diagnostics;
    const printed = print?.(shown, results.palette, missing, fixed, plain?.skipped) ?? "";
    if (printed !== "") results.write(printed);
    // If everything was skipped, there was nothing to find.
    const isClean = printed === "" && (analyses.length > 0 || plain?.isAllSkipped !== true);
    const summary = [isClean ? "no problems found" : "", plain?.summary ?? ""].filter((part) => part !== "").join(": ");
    if (summary !== "") shell.messages.write(`${summary}\n`);
    if (missing.length > 0) shell.messages.write(`missing secrets were not checked: ${visible(formatList(missing))}\n`);
    if (plain?.hints && shell.messages.terminal === "terminal") shell.messages.write(`\n${plain.hints}`);
    const { errors, warnings } = countDiagnostics(diagnostics);
    return errors > 0 || (flags["strict"] === true && warnings > 0) ? 1 : 0;
  },
};

/** Drops files that another file includes: a glob matches them too, but only the base of another cluster is standalone. */
function withoutIncludedFiles(analyses: readonly Analysis[], folder: string): Analysis[] {
  const path = (source: Source) => resolve(folder, source.uri);
  const includedPaths = new Set(analyses.flatMap(({ sources: [, ...included] }) => included.map(path)));
  for (const { inheritance } of analyses)
    if (inheritance?.base !== undefined) includedPaths.delete(path(inheritance.base.source));
  return analyses.filter(({ sources: [main] }) => main === undefined || !includedPaths.has(path(main)));
}

/** Makes paths relative to the repository root, as GitHub and other code hosts expect. */
function withRepositoryPaths(diagnostics: readonly Diagnostic[], shell: Shell): Diagnostic[] {
  const renamed = memoize((source: Source): Source => ({ ...source, uri: repositoryPath(source.uri, shell) }));
  const moved = <Part extends { readonly span: Span }>(part: Part): Part => ({
    ...part,
    span: { ...part.span, source: renamed(part.span.source) },
  });
  return diagnostics.map((diagnostic) => ({
    ...moved(diagnostic),
    related: diagnostic.related.map(moved),
    fix: diagnostic.fix && { ...diagnostic.fix, edits: diagnostic.fix.edits.map(moved) },
  }));
}

/** Files outside of a repository, and standard input, keep their names. */
function repositoryPath(file: string, { folder, environment }: Shell): string {
  const path = resolve(folder, file);
  const root = repositoryAbove(dirname(path)) ?? environment["GITHUB_WORKSPACE"] ?? environment["CI_PROJECT_DIR"];
  const inside = root === undefined || !existsSync(path) ? ".." : relative(root, path);
  return inside.startsWith("..") ? file : inside.replaceAll("\\", "/");
}

function repositoryAbove(folder: string): string | undefined {
  if (existsSync(join(folder, ".git"))) return folder;
  return folder === dirname(folder) ? undefined : repositoryAbove(dirname(folder));
}
