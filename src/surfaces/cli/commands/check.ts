// `mesosc check`: reports problems in cluster files.
import { existsSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { Option } from "commander";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { countDiagnostics } from "../../../compiler/diagnostics/count.ts";
import { formats } from "../../../compiler/diagnostics/formats.generated.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Source, Span } from "../../../compiler/text/source.ts";
import type { Analysis } from "../../../compiler/analysis.ts";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { analyseFiles } from "../analyse-files.ts";
import { withExamples, withSection, type CliCommand } from "../command.ts";
import { inputFiles } from "../input-files.ts";
import type { Shell } from "../shell.ts";
import { repeatable, single, withClusterSwitches } from "../switches.ts";

export const check: CliCommand = {
  name: "check",
  summary: "Check cluster files without writing anything.",
  configure(command) {
    command
      .argument("[files...]", "cluster files, directories or globs (default: this directory); - reads standard input")
      .addOption(new Option("--format <format>", "output format").choices([...formats.keys()]).default("text"))
      .option("--strict", "fail on warnings as well as errors");
    command.addOption(
      repeatable("--as <program=release,…>", "check against these releases instead of those in the file (repeatable)"),
    );
    withClusterSwitches(command);
    withExamples(command, {
      "mesosc check cluster.mesos": "check one cluster",
      "mesosc check --strict clusters/": "check every *.mesos file in a directory, fail on warnings",
      "mesosc check --as mesos=1.11.0 cluster.mesos": "see what an upgrade to Mesos 1.11.0 would break",
      "mesosc check --format json cluster.mesos": "print one JSON object",
      "mesosc check --format sarif . > mesosc.sarif": "write a report for code scanning",
      "mesosc check --format github .": "annotate the changes in GitHub Actions",
    });
    withSection(command, "Settings (mesosc.json next to the cluster files or in a parent directory)", [
      '{ "severities": { "framework-single": "off", "failure-domain": "error" },',
      '  "exclude": ["attic/**"] }',
      "overrides severities and excludes files",
    ]);
  },
  async run(shell, { operands, switches }) {
    const analyses = withoutParts(await analyseFiles(shell, await inputFiles(operands, shell), switches), shell.folder);
    const diagnostics = analyses.flatMap(({ diagnostics: active, allowed }) => [...active, ...allowed]);
    const { results } = shell;
    const format = single(switches, "format") ?? "text";
    const isForCodeHosts = format === "github" || format === "sarif";
    const print = await formats.get(format)?.();
    const missing = [...new Set(analyses.flatMap(({ missingSecrets }) => missingSecrets.map(({ name }) => name)))];
    const printed =
      print?.(isForCodeHosts ? withRepositoryPaths(diagnostics, shell) : diagnostics, results.palette, missing) ?? "";
    if (printed === "") shell.messages.write("no problems found\n");
    else results.write(printed);
    if (missing.length > 0)
      shell.messages.write(`secrets that are missing, and not checked: ${visible(formatList(missing))}\n`);
    const { errors, warnings } = countDiagnostics(diagnostics);
    return errors > 0 || (switches["strict"] === true && warnings > 0) ? 1 : 0;
  },
};

/** Drops files that another file includes: a glob matches them too, but they are not clusters of their own. */
function withoutParts(analyses: readonly Analysis[], folder: string): Analysis[] {
  const path = (source: Source) => resolve(folder, source.uri);
  const parts = new Set(analyses.flatMap(({ sources: [, ...included] }) => included.map(path)));
  return analyses.filter(({ sources: [main] }) => main === undefined || !parts.has(path(main)));
}

/** Names files from the root of their repository, as GitHub and other code hosts expect. */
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
  const root = repositoryAbove(dirname(path)) ?? environment["GITHUB_WORKSPACE"];
  const inside = root === undefined || !existsSync(path) ? ".." : relative(root, path);
  return inside.startsWith("..") ? file : inside.replaceAll("\\", "/");
}

function repositoryAbove(folder: string): string | undefined {
  if (existsSync(join(folder, ".git"))) return folder;
  return folder === dirname(folder) ? undefined : repositoryAbove(dirname(folder));
}
