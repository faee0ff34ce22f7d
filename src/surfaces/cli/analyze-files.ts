// Analyzes the cluster files given on the command line.
import { resolve } from "node:path";
import type { Analysis } from "../../compiler/analysis.ts";
import type { Version } from "../../compiler/catalog/version.ts";
import { nearest } from "../../compiler/diagnostics/nearest.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { didYouMean, formatList } from "../../compiler/diagnostics/wording.ts";
import { nearestVersions } from "../../compiler/link/roles/nearest-versions.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import { analyzeOnDisk, type AnalysisRequest } from "../../compiler/workspace/workspace.ts";
import { isDaemonSource } from "../../compiler/workspace/cluster-source.ts";
import { printDiagnostics } from "../../compiler/output/print-diagnostics.ts";
import type { Disk } from "../../support/disk.ts";
import { memoizeText } from "../../support/memoize.ts";
import { inputFile } from "./input-files.ts";
import { unknownName, UsageError, type CliContext } from "../../compiler/cli-context.ts";
import { definitionsOf, repeated, type Flags } from "./flags.ts";
import { knownVersion } from "../../compiler/catalog/newer-version.ts";
import { requestedVersion } from "./daemon-lookup.ts";

export type ExtraRequest = Partial<
  Pick<
    AnalysisRequest,
    "comparisonOf" | "needsSecrets" | "withholdsSecrets" | "acceptsAssumptions" | "mayBeDeployed" | "disk"
  >
>;

/** Analyzes each file as a separate cluster. Throws `UsageError` for a `-D` or `--as` that applies to none of them. */
export async function analyzeFiles(
  cli: CliContext,
  files: readonly string[],
  flags: Flags,
  more: ExtraRequest = {},
): Promise<Analysis[]> {
  const request = { ...analysisRequest(cli, flags), ...more };
  const { definitions, versions = new Map<string, Version>() } = request;
  const analyses = await Promise.all(files.map((file) => analyzeOnDisk({ ...request, file })));
  validateVersionOverrides(versions, analyses, cli);
  const lets = new Set(analyses.flatMap((analysis) => analysis.lets));
  const unknown = definitions.keys().find((name) => !lets.has(name));
  if (unknown === undefined) return analyses;
  // An error may have hidden the declaration.
  for (const analysis of analyses) if (analysis.checked === undefined) printDiagnostics(cli, analysis);
  const help = `declare it in the cluster file: let ${escapeControls(unknown)} = …`;
  throw unknownName(`-D ${escapeControls(unknown)}: no such variable`, unknown, lets, help);
}

/** The inputs that the flags and the environment give to every cluster file. */
export function analysisRequest(cli: CliContext, flags: Flags): Omit<AnalysisRequest, "file"> {
  return {
    disk: realDisk,
    definitions: definitionsOf(flags),
    versions: parseVersionOverrides(repeated(flags, "as")),
    targetFolders: repeated(flags, "targets"),
    folder: cli.folder,
    environment: cli.environment,
    standardInput: () => cli.readStandardInput(),
  };
}

/** Analyzes the file of a command that takes exactly one. */
export async function analyzeFile(cli: CliContext, file: string, flags: Flags, more?: ExtraRequest): Promise<Analysis> {
  const [analysis] = (await analyzeFiles(cli, [inputFile(file, cli.folder)], flags, more)) as [Analysis];
  if (analysis.checked === undefined && isDaemonSource(analysis.sources[0]?.text ?? "")) {
    const help = `check it with \`mesosc check\`, or turn it into one with \`mesosc import ${escapeControls(file)} -o cluster.mesos\``;
    throw new UsageError(`${escapeControls(file)} is the configuration of a daemon, not a cluster file`, help);
  }
  return analysis;
}

/** Reads each file once, so that an edit during a command doesn't affect its later analyses. */
export function unchangingDisk(disk: Disk = realDisk): Disk {
  const cached = (method: "text" | "textOfAny") => memoizeText((path) => disk[method](path));
  return { ...disk, text: cached("text"), textOfAny: cached("textOfAny") };
}

/** Supplies the files in `texts` without reading them again. Its keys are operands. */
export function alreadyRead(texts: ReadonlyMap<string, string>, cli: CliContext): Disk {
  const byPath = new Map([...texts].map(([operand, text]) => [resolve(cli.folder, operand), text]));
  return { ...realDisk, textOfAny: (path) => byPath.get(path) ?? realDisk.textOfAny(path) };
}

/** Without a PEM reader, the checks skip certificate files. */
export function diskWithoutPem(): Disk {
  const { pem: _, ...disk } = realDisk;
  return disk;
}

/** For the commands that must work in an outage: after a certificate has expired, or if the cluster file lacks a statement. */
export function analyzeWithoutCertificates(cli: CliContext, file: string, flags: Flags): Promise<Analysis> {
  return analyzeFile(cli, file, flags, { disk: diskWithoutPem(), acceptsAssumptions: true });
}

/** Parses `--as mesos=1.11.0,marathon=1.11.24`. If a daemon is repeated, its last version wins. */
function parseVersionOverrides(values: readonly string[]): ReadonlyMap<string, Version> {
  return new Map(
    values
      .flatMap((value) => value.split(","))
      .map((pair) => {
        const [, daemon, version] = /^([^=]+)=(.+)$/s.exec(pair.trim()) ?? [];
        if (daemon === undefined || version === undefined) {
          throw new UsageError(
            `--as ${escapeControls(pair)}: missing version`,
            "use DAEMON=VERSION, such as mesos=1.11.0",
          );
        }
        return [daemon, version] as const;
      }),
  );
}

/** Throws `UsageError` for unknown daemons and versions, and for daemons that none of the clusters runs. */
function validateVersionOverrides(
  overrides: ReadonlyMap<string, Version>,
  analyses: readonly Analysis[],
  cli: CliContext,
): void {
  const targets = analyses[0]?.targets;
  if (overrides.size === 0 || targets === undefined) return;
  for (const [daemon, version] of overrides) validateVersion(daemon, version, targets, cli);
  // A cluster file with errors may still run the daemon.
  if (analyses.some(({ cluster }) => cluster === undefined)) return;
  const running = new Set(analyses.flatMap(({ cluster }) => cluster?.roles.map(({ target }) => target.program) ?? []));
  for (const daemon of overrides.keys()) {
    if (running.has(daemon)) continue;
    throw new UsageError(`--as ${daemon}: the cluster doesn't run ${daemon}`, `it runs ${formatList([...running])}`);
  }
}

export function validateVersion(daemon: string, version: Version, { daemons }: Targets, cli: CliContext): void {
  const all = [...daemons.values()];
  const versions = [...new Set(all.filter((each) => each.program === daemon).flatMap((each) => each.releases))];
  if (versions.length === 0) {
    const names = [...new Set(all.map((each) => each.program))];
    const suggestion = daemons.get(daemon)?.program ?? nearest(daemon, names);
    throw new UsageError(
      `--as ${escapeControls(daemon)}: unknown daemon`,
      didYouMean(suggestion, `supported daemons: ${names.join(", ")}`),
    );
  }
  const target = all.find((each) => each.program === daemon && knownVersion(each, version) !== undefined);
  if (target !== undefined) return void requestedVersion(version, target, cli);
  const near = nearestVersions(version, versions).slice(0, 3);
  throw new UsageError(
    `--as ${daemon}=${escapeControls(version)}: unknown version`,
    `closest versions: ${near.join(", ")}`,
  );
}

/** For a command that prints diagnostics only if errors stop it. */
export function checkedOrReported(cli: CliContext, analysis: Analysis): Analysis["checked"] {
  if (analysis.checked === undefined) printDiagnostics(cli, analysis);
  return analysis.checked;
}
