// The clusters of a workspace. Each is analyzed on first use after a change.
import { analyze, type Analysis, type AnalysisInput, type Comparison } from "../../compiler/analysis.ts";
import { isOwnError } from "../../compiler/reporting.ts";
import { filesBelow } from "../../compiler/workspace/workspace.ts";
import type { Disk } from "../../support/disk.ts";
import type { FoundFile } from "../../compiler/link/includes.ts";
import { isOversized, resolveReference, readReference, whyUnreadable } from "../../compiler/workspace/cluster-files.ts";
import { findMainFiles } from "../../compiler/workspace/main-files.ts";
import type { ValueSyntax } from "../../compiler/syntax/syntax.ts";
import type { LoadedTargets } from "../../compiler/targets/load.ts";
import type { Source } from "../../compiler/text/source.ts";
import type { Documents } from "./documents.ts";
import type { Files } from "./files.ts";
import { comparisonIn, type Outputs } from "./outputs.ts";

/** The editor's counterpart to the command line's `-D` and `--targets`. */
export interface EditorSettings {
  readonly definitions: ReadonlyMap<string, ValueSyntax>;
  readonly targets: LoadedTargets;
  /** The absolute path of the directory that the editor compiles to. */
  readonly output: string;
}

export interface EditorClusterFile extends AnalysisInput {
  /** Real paths of all its files. */
  readonly files: ReadonlySet<string>;
  readonly analysis: Analysis;
  /** The latest analysis without errors, which lenses and previews use while an edit is incomplete. */
  readonly lastValid: Analysis | undefined;
  /** Whether a mesosc.json excludes it from checks. */
  readonly isExcluded: boolean;
  /** Paths of the files that `file(…)`, `json(…)` and `secret(…)` read. */
  readonly valueFiles: ReadonlySet<string>;
  readonly disk: Disk;
  readonly output: EditorSettings["output"];
}

export type Project = ReturnType<typeof createProject>;

export interface ProjectContext {
  readonly disk: Disk;
  readonly documents: Documents;
  readonly files: Files;
  readonly settingsOf: (path: string) => EditorSettings;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly outputs?: Outputs | undefined;
}

export function createProject({ disk, documents, files, settingsOf, environment, outputs }: ProjectContext) {
  const analyzed = new Map<string, EditorClusterFile>();
  const lastValid = new Map<string, Analysis>();
  const comparisons = new Map<string, Comparison | undefined>();
  let mainFiles: ReadonlyMap<string, ReadonlySet<string>> | undefined;

  function findAll(): ReadonlyMap<string, ReadonlySet<string>> {
    const open = documents.all().map(({ identity }) => identity);
    const workspace = new Set([...files.inWorkspace().keys(), ...open]);
    // The main file of an open document may be above the workspace folder.
    const candidates = new Set([...workspace, ...open.flatMap((identity) => files.above(identity))]);
    const found = findMainFiles(
      [...candidates].sort().flatMap((identity) => files.main(identity) ?? []),
      (main) => files.find(main),
    );
    return new Map([...found].filter(([, parts]) => !parts.isDisjointFrom(workspace)));
  }

  const settingsOfMain = (identity: string): EditorSettings =>
    settingsOf(files.inWorkspace().get(identity) ?? identity);
  const isOpen = (parts: ReadonlySet<string>): boolean => documents.all().some(({ identity }) => parts.has(identity));

  function analyzeMain(main: FoundFile, parts: ReadonlySet<string>): EditorClusterFile {
    const { identity } = main;
    const { definitions, targets, output } = settingsOfMain(identity);
    const { settings, isExcluded } = files.settings(identity);
    const valueFiles = new Set<string>();
    const read = (path: string, from: Source) => {
      valueFiles.add(resolveReference(path, from.name, main));
      return readReference(disk, path, from.name, main);
    };
    const clusterFile: AnalysisInput = {
      main,
      find: files.find(main),
      host: {
        secret: (kind, name, from) => (kind === "env" ? environment[name] : read(name, from)),
        file: read,
        nameFile: (path, from) => ({ uri: files.uri(resolveReference(path, from.name, main)), name: path }),
        filesBelow: (directory, from, depth) => filesBelow(disk, resolveReference(directory, from.name, main), depth),
        whyUnreadable: (path, from) => whyUnreadable(disk, resolveReference(path, from.name, main)),
        isOversized: (path, from) => isOversized(disk, resolveReference(path, from.name, main)),
        definitions,
        pem: disk.pem,
      },
      targets: targets.targets,
      targetDiagnostics: targets.diagnostics,
      comparison: comparisons.get(identity),
      settings,
    };
    const analysis = analyzeForEditor(clusterFile);
    if (analysis.valid !== undefined) lastValid.set(identity, analysis);
    return {
      ...clusterFile,
      files: parts,
      analysis,
      lastValid: lastValid.get(identity),
      isExcluded,
      valueFiles,
      disk,
      output,
    };
  }

  function select(isWanted: (parts: ReadonlySet<string>) => boolean): readonly EditorClusterFile[] {
    mainFiles ??= findAll();
    return [...mainFiles].flatMap(([identity, parts]) => {
      const main = isWanted(parts) ? files.main(identity) : undefined;
      if (main === undefined) return [];
      const clusterFile = analyzed.get(identity) ?? analyzeMain(main, parts);
      analyzed.set(identity, clusterFile);
      return [clusterFile];
    });
  }

  return {
    /** The cluster files that include a file, or the file itself if it is a main file. */
    clusterFilesWith: (identity: string) => select((parts) => parts.has(identity)),
    /** The cluster files that are open or include an open document. */
    openClusterFiles: () => select(isOpen),
    allClusterFiles: () => select(() => true),
    /** Call this before using the analyses. It notices a new compile or rollout even if the editor watches no files. */
    async updateHistories(): Promise<void> {
      if (outputs === undefined) return;
      mainFiles ??= findAll();
      for (const [identity, parts] of mainFiles) {
        if (!isOpen(parts)) continue;
        const comparison = await comparisonIn(outputs, settingsOfMain(identity).output, identity);
        if (comparison !== comparisons.get(identity)) analyzed.delete(identity);
        comparisons.set(identity, comparison);
      }
    },
    /** Call this after an edit of an open document. */
    edited(identity: string): void {
      for (const [main, clusterFile] of analyzed) if (clusterFile.files.has(identity)) analyzed.delete(main);
      // Its includes may have changed.
      mainFiles = undefined;
    },
    /** Call this after any other change: documents opened or closed, files on disk, settings. */
    refresh(): void {
      analyzed.clear();
      mainFiles = undefined;
    },
  };
}

/** Reports a missing statement, such as `os`, but keeps the features that require a checked cluster, such as the generated files. */
function analyzeForEditor(input: AnalysisInput): Analysis {
  const analysis = analyze(input);
  const errors = analysis.diagnostics.filter(isOwnError);
  if (errors.length === 0 || errors.some(({ code }) => code.isAssumption !== true)) return analysis;
  const { diagnostics, allowed } = analysis;
  return { ...analyze({ ...input, acceptsAssumptions: true }), diagnostics, allowed, input };
}
