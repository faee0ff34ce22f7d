// Loads a cluster file with its targets and settings. This is the entry point to analysis for the CLI and the library.
//
// For `{ file: "prod/cluster.mesos", … }`, `analyzeOnDisk` gathers everything that the pure `analyze` needs, and calls it:
//
//     cluster-files.ts     reads the main file, and finds its includes and mesosc.json
//     builtin-targets.ts   supplies the data in targets/, to which `targetFolders` adds the user's
//     createHost           reads secrets and other files when the cluster file refers to them
//
// All reads go through a `Disk`, which is real-disk.ts for the command line. verify-fixes.ts and fix-all.ts then apply fixes in
// memory, and analyze the result again.
import { dirname, join, parse, resolve } from "node:path";
import { analyze, type Analysis, type AnalysisInput, type Comparison } from "../analysis.ts";
import { builtinTargets } from "./builtin-targets.ts";
import type { Version } from "../catalog/version.ts";
import { knownCodes } from "../codes.generated.ts";
import type { Disk } from "../../support/disk.ts";
import type { FoundFile } from "../link/includes.ts";
import type { CompilerHost, FileRead } from "../link/values/compiler-host.ts";
import {
  findOnDisk,
  findSettings,
  nameReference,
  readReference,
  readMain,
  resolveReference,
  isOversized,
  whyUnreadable,
} from "./cluster-files.ts";
import { noSettings, type Settings } from "../settings/settings.ts";
import { parseValue } from "../syntax/parse.ts";
import type { ValueSyntax } from "../syntax/syntax.ts";
import { linkTargets } from "../targets/link.ts";
import type { LoadedTargets } from "../targets/load.ts";
import type { Targets } from "../targets/target.ts";
import type { Source } from "../text/source.ts";
import { quoteShell } from "../generate/quote/shell.ts";
import { escapeControls } from "../diagnostics/escape-controls.ts";

/** A cluster file on disk, and the inputs of its analysis. */
export interface AnalysisRequest {
  readonly disk: Disk;
  /** A path, relative to `folder`, or `-` for standard input. */
  readonly file: string;
  readonly folder: string;
  /** `-D name=value`. */
  readonly definitions: ReadonlyMap<string, string>;
  /** `--as mesos=1.11.0`: versions, by daemon, that override the cluster file. */
  readonly versions?: ReadonlyMap<string, Version>;
  readonly targetFolders: readonly string[];
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly standardInput: () => string;
  /** Reads the earlier states of a cluster file. */
  readonly comparisonOf?: ((file: string) => Promise<Comparison | undefined> | Comparison | undefined) | undefined;
  /** Whether a missing secret is an error. */
  readonly needsSecrets?: boolean | undefined;
  /** Omits the errors that only ask for a statement, such as `os`. */
  readonly acceptsAssumptions?: boolean | readonly string[] | undefined;
  /** Reads neither secrets nor the certificate directory, so that the result is the same for everyone. */
  readonly withholdsSecrets?: boolean | undefined;
  /** Includes the advice for deployed clusters even if there is no earlier state. */
  readonly mayBeDeployed?: boolean | undefined;
}

/** Reads a cluster file from disk and analyzes it. Rejects if the main file can't be read. */
export async function analyzeOnDisk(request: AnalysisRequest): Promise<Analysis> {
  return analyze(await inputOnDisk(request));
}

/** Rejects if the main file can't be read. */
export async function inputOnDisk(request: AnalysisRequest): Promise<AnalysisInput> {
  const main = readMain(request.disk, request.file, request.folder, request.standardInput);
  const { targets, diagnostics } = await targetsOf(request);
  return {
    main,
    find: findOnDisk(request.disk, main, request.folder),
    host: createHost(request, main),
    targets,
    targetDiagnostics: diagnostics,
    comparison: await request.comparisonOf?.(request.file),
    needsSecrets: request.needsSecrets,
    acceptsAssumptions: request.acceptsAssumptions,
    mayBeDeployed: request.mayBeDeployed,
    explainArguments: explainArgumentsFor([request.file], request),
    settings: await settingsOf(request.disk, dirname(main.identity), request.folder),
  };
}

/** Undefined if `explain` can't repeat the analysis: it has no `--as`, standard input is used up, and `-D` may have a password. */
export function explainArgumentsFor(
  paths: readonly string[],
  { definitions, versions, targetFolders }: Pick<AnalysisRequest, "definitions" | "versions" | "targetFolders">,
): string | undefined {
  if (paths.includes("-") || definitions.size > 0 || (versions?.size ?? 0) > 0) return undefined;
  const operands = paths.map((path) => (path.startsWith("-") ? `./${path}` : path));
  const text = [...operands, ...targetFolders.flatMap((folder) => ["--targets", folder])].map(quoteShell).join(" ");
  // A message escapes control characters, and ends a command at a backtick.
  return escapeControls(text) === text && !text.includes("`") ? text : undefined;
}

/** The settings that apply to a directory, and the directory of their file. */
export async function settingsOf(
  disk: Disk,
  start: string,
  folder: string,
): Promise<Settings & { readonly folder?: string }> {
  const found = findSettings(disk, start, folder);
  if (found === undefined) return noSettings;
  const { readSettings } = await import("../settings/read-settings.ts");
  return { ...readSettings(found.source, knownCodes), folder: found.folder };
}

/** The built-in targets and the user's targets. */
export async function targetsOf({
  disk,
  targetFolders,
  folder,
}: Pick<AnalysisRequest, "disk" | "targetFolders" | "folder">): Promise<LoadedTargets> {
  if (targetFolders.length === 0) return { targets: linkedBuiltinTargets(), diagnostics: [] };
  const { loadTargets } = await import("../targets/load.ts");
  return loadTargets(
    disk,
    targetFolders.map((path) => resolve(folder, path)),
    builtinTargets(),
  );
}

/** The default output directory of the docs and editors, next to the cluster file. */
export const defaultOutputDirectory = "out";

/** `prod/out` for `prod/cluster.mesos`. For standard input, or without a file, it is in the working directory. */
export function defaultOutputOf(file = "."): string {
  return join(dirname(file), defaultOutputDirectory);
}

/** `envs/prod.snap` for `envs/prod.mesos`. Standard input has no snapshot. */
export function snapshotOf(file: string): string | undefined {
  return file === "-" ? undefined : join(dirname(file), `${parse(file).name}.snap`);
}

let builtin: Targets | undefined;

/** The built-in targets, linked once. */
export function linkedBuiltinTargets(): Targets {
  builtin ??= linkTargets(builtinTargets());
  return builtin;
}

function createHost(request: AnalysisRequest, main: FoundFile): CompilerHost {
  const { disk, withholdsSecrets = false } = request;
  const filesRead = new Map<string, FileRead>();
  const read = (path: string, from: Source, isSecret = false): string | undefined => {
    const text = readReference(disk, path, from.name, main);
    if (text === undefined) return undefined;
    // `filesRead` lists the inputs of the analysis. A file that was once read as a secret stays marked as one.
    const absolute = resolveReference(path, from.name, main);
    const earlier = filesRead.get(absolute);
    filesRead.set(absolute, {
      isSecret: isSecret || earlier?.isSecret === true,
      isData: !isSecret || earlier?.isData === true,
      hasText: earlier?.isSecret === true ? earlier.hasText : (other) => other === text,
    });
    return text;
  };
  const secret: CompilerHost["secret"] = (kind, name, from) =>
    kind === "env" ? request.environment[name] : read(name, from, true);
  return {
    secret: withholdsSecrets ? () => undefined : secret,
    withholdsSecrets,
    file: read,
    nameFile: (path, from) => nameReference(path, from.name, main, request.folder),
    mainPath: main.identity,
    filesRead,
    resolvePath: (path, from) => resolveReference(path, from.name, main),
    filesBelow: (directory, from, depth) => filesBelow(disk, resolveReference(directory, from.name, main), depth),
    whyUnreadable: (path, from) => whyUnreadable(disk, resolveReference(path, from.name, main)),
    isOversized: (path, from) => isOversized(disk, resolveReference(path, from.name, main)),
    definitions: definitionValues(request.definitions),
    versions: request.versions,
    pem: withholdsSecrets ? undefined : disk.pem,
  };
}

/** `depth` ends a cycle of symbolic links. */
export function filesBelow(disk: Disk, directory: string, depth = 4): readonly string[] {
  return disk.entries(directory).flatMap(({ name, kind }) => {
    if (kind === "file") return name;
    const below = depth === 0 || name.startsWith(".") ? [] : filesBelow(disk, resolve(directory, name), depth - 1);
    return below.map((each) => `${name}/${each}`);
  });
}

/** Parses `-D` values. Input that isn't a valid value is treated as a string. */
export function definitionValues(definitions: ReadonlyMap<string, string>): ReadonlyMap<string, ValueSyntax> {
  const values = new Map<string, ValueSyntax>();
  for (const [name, text] of definitions) {
    const source: Source = { uri: `-D ${name}`, name: `-D ${name}`, text };
    const span = { source, start: 0, end: text.length };
    const parsed = parseValue(source);
    const literal: ValueSyntax = { kind: "string", span, parts: text === "" ? [] : [{ kind: "text", text, span }] };
    values.set(name, parsed.diagnostics.length === 0 && parsed.value !== undefined ? parsed.value : literal);
  }
  return values;
}
