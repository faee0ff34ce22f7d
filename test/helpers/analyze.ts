// Analyzes in-memory cluster files the same way as the command line analyzes files on disk.
import type { Diagnostic, Edit, ExampleContext, Fix } from "../../src/compiler/diagnostics/code.ts";
import { applyEdits, applyFix } from "../../src/compiler/diagnostics/fixes.ts";
import type { FindFiles, FoundFile } from "../../src/compiler/link/includes.ts";
import { readPem } from "../../src/support/pem.ts";
import { comparingWith } from "../../src/operations/plan/verdict.ts";
import { recordOf } from "../../src/compiler/record/record-of.ts";
import type { ClusterRecord } from "../../src/compiler/record/record.ts";
import { noSettings, type Settings } from "../../src/compiler/settings/settings.ts";
import type { Targets } from "../../src/compiler/targets/target.ts";
import { analyze, type Analysis, type AnalysisInput } from "../../src/compiler/analysis.ts";
import { definitionValues, linkedBuiltinTargets } from "../../src/compiler/workspace/workspace.ts";
import type { Source, Span } from "../../src/compiler/text/source.ts";
import { statementsFor, type Texts } from "./statements.ts";

/** The context of a cluster file: environment variables, other files, definitions and targets. */
export interface Given extends ExampleContext {
  /** The cluster file of the previous compile. */
  readonly previous?: string | undefined;
  /** The record of the previous compile, as an alternative to `previous`. */
  readonly previousRecord?: ClusterRecord | undefined;
  readonly definitions?: Readonly<Record<string, string>>;
  readonly targets?: Targets;
  /** The date for certificate checks; 2026-01-01 by default. */
  readonly date?: string;
  /** Treats all secrets as missing and optional. By default they are required, as in a compile. */
  readonly withoutSecrets?: boolean;
  readonly settings?: Settings;
  /** Includes the advice for deployed clusters, as `mesosc explain` does. */
  readonly mayBeDeployed?: boolean;
  /** The errors whose settings statements.ts must not write into the text. With `true`, the text is analyzed as it is. */
  readonly unstated?: readonly string[] | true;
}

/** The notices about the age of a version, and about the defaults of Mesos, which almost every small cluster gets. */
export const commonNotices: readonly string[] = [
  "logs-unpruned",
  "runs-as-root",
  "sync-unsafe",
  "tasks-unrestricted",
  "version-end-of-life",
  "version-vulnerable",
];

/** A single string is `cluster.mesos`. With several files, the first is the main file. */
export type Files = string | Readonly<Record<string, string>>;

/** The sorted diagnostics of a cluster file. */
export function diagnosticsOf(files: Files, given: Given = {}): readonly Diagnostic[] {
  return analysisOf(files, given).diagnostics;
}

/** Analyzes the files, after writing the required settings into them. */
export function analysisOf(files: Files, given: Given = {}): Analysis {
  const texts = typeof files === "string" ? { "cluster.mesos": files } : files;
  const edits = given.unstated === true ? [] : statementsFor(inputOf(texts, given), given.unstated ?? []);
  const input = inputOf(texts, given, edits);
  const secrets: Given = given.withoutSecrets === true ? {} : given;
  const record = given.previous === undefined ? given.previousRecord : recordIn(given.previous, secrets);
  return analyze({ ...input, comparison: record && comparingWith([{ record }]) });
}

/** For a test that lists all diagnostics, and isn't about the common notices. */
export function specificDiagnosticsOf(files: Files, given: Given = {}): readonly Diagnostic[] {
  return specificAnalysisOf(files, given).diagnostics;
}

/** Like `analysisOf`, but its list of diagnostics leaves out the common notices. */
export function specificAnalysisOf(files: Files, given: Given = {}): Analysis {
  const analysis = analysisOf(files, given);
  return { ...analysis, diagnostics: analysis.diagnostics.filter(({ code }) => !commonNotices.includes(code.code)) };
}

/** The places of the settings that `analysisOf` has written. */
const statements = new WeakMap<Source, readonly Span[]>();

/** Like `applyFix`, but the result is the test's own text, without the settings that `analysisOf` has written. */
export function applyToOwnText(fix: Fix): Map<Source, string> {
  const written = new Set(fix.edits.flatMap(({ span }) => statements.get(span.source) ?? []));
  const isEdited = ({ source, start, end }: Span): boolean =>
    fix.edits.some(({ span }) => span.source === source && span.start < end && start < span.end);
  const removals = [...written].filter((span) => !isEdited(span)).map((span) => ({ span, text: "" }));
  return applyFix({ ...fix, edits: [...fix.edits, ...removals] });
}

function sourceOf(name: string, text: string, all: readonly Edit[]): Source {
  const edits = all.filter(({ span }) => span.source.name === name);
  const source = { uri: name, name, text: applyEdits({ uri: name, name, text }, edits) };
  let shift = 0;
  const spans = edits
    .toSorted((left, right) => left.span.start - right.span.start)
    .map(({ span, text: { length } }) => ({ source, start: span.start + shift, end: span.start + (shift += length) }));
  statements.set(source, spans);
  return source;
}

function inputOf(texts: Texts, given: Given, edits: readonly Edit[] = []): AnalysisInput {
  const found = Object.entries(texts).map(([name, text]): FoundFile => ({
    identity: name,
    source: sourceOf(name, text, edits),
  }));
  const [main] = found;
  if (main === undefined) throw new Error("at least one file is required");
  const secrets: Given = given.withoutSecrets === true ? {} : given;
  return {
    main,
    find: findIn(found),
    host: {
      secret: (kind, name) => (kind === "env" ? secrets.environment : secrets.otherFiles)?.[name],
      file: (path) => given.otherFiles?.[path],
      filesBelow: (directory) =>
        Object.keys(given.otherFiles ?? {})
          .filter((path) => path.startsWith(`${directory}/`))
          .map((path) => path.slice(directory.length + 1)),
      definitions: definitionValues(new Map(Object.entries(given.definitions ?? {}))),
      pem: { now: Date.parse(given.date ?? "2026-01-01"), read: readPem },
    },
    targets: given.targets ?? linkedBuiltinTargets(),
    targetDiagnostics: [],
    settings: given.settings ?? noSettings,
    mayBeDeployed: given.mayBeDeployed,
    needsSecrets: given.withoutSecrets !== true,
  };
}

/** The deployed state of a cluster file, ignoring its errors. */
function recordIn(source: string, { environment = {} }: Given): ClusterRecord | undefined {
  const { cluster } = analysisOf(source, { environment });
  return cluster && recordOf(cluster);
}

/** Finds files by name, with `*` as a wildcard. Directories are covered by the tests that use a disk. */
function findIn(files: readonly FoundFile[]): FindFiles {
  return (pattern) => {
    const shape = new RegExp(`^${pattern.replace(/[.+^$()|[\]\\{}]/g, "\\$&").replaceAll("*", "[^/]*")}$`);
    const matching = files.filter(({ source }) => shape.test(source.name));
    if (matching.length > 0) return matching.sort((left, right) => (left.identity < right.identity ? -1 : 1));
    return { reason: pattern.includes("*") ? "no file matches" : "no such file" };
  };
}
