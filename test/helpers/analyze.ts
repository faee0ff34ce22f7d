// Analyzes in-memory cluster files the same way as the command line analyzes files on disk.
import type { Diagnostic, ExampleContext } from "../../src/compiler/diagnostics/code.ts";
import { applyFix } from "../../src/compiler/diagnostics/fixes.ts";
import type { FindFiles, FoundFile } from "../../src/compiler/link/includes.ts";
import { readPem } from "../../src/support/pem.ts";
import { comparingWith } from "../../src/operations/plan/verdict.ts";
import { recordOf } from "../../src/compiler/record/record-of.ts";
import type { ClusterRecord } from "../../src/compiler/record/record.ts";
import { noSettings, type Settings } from "../../src/compiler/settings/settings.ts";
import type { Targets } from "../../src/compiler/targets/target.ts";
import { analyze, type Analysis } from "../../src/compiler/analysis.ts";
import { definitionValues, linkedBuiltinTargets } from "../../src/compiler/workspace/workspace.ts";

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
  /** By default, the codes in `offByDefault` are off. */
  readonly settings?: Settings;
}

/** Tests select many old versions, and most of them exist only as tarballs. No test deletes log files, and few set `os` or `firewall`. */
export const offByDefault = [
  "authentication-incomplete",
  "firewall-missing",
  "logs-unpruned",
  "os-assumed",
  "runs-as-root",
  "sync-undecided",
  "sync-unsafe",
  "tasks-unrestricted",
  "user-required",
  "version-end-of-life",
  "version-unpinned",
  "version-vulnerable",
];

/** The default settings of tests, with these codes turned on again. */
export function settingsWith(...codes: readonly string[]): Settings {
  const off = offByDefault.filter((code) => !codes.includes(code));
  const severities = new Map<string, "off" | "warning">(off.map((code) => [code, "off"]));
  // Tests combine each packaging with versions that it lacks.
  if (!codes.includes("release-unpackaged")) severities.set("release-unpackaged", "warning");
  return { ...noSettings, severities };
}

const defaultSettings = settingsWith();

/** A single string is `cluster.mesos`. With several files, the first is the main file. */
export type Files = string | Readonly<Record<string, string>>;

/** The sorted diagnostics of a cluster file. */
export function diagnosticsOf(files: Files, given: Given = {}): readonly Diagnostic[] {
  return analysisOf(files, given).diagnostics;
}

/** A test that may omit `os` may also omit the user of a framework's tasks, which is then written into its text. */
export function analysisOf(files: Files, given: Given = {}): Analysis {
  const texts = typeof files === "string" ? { "cluster.mesos": files } : files;
  const analysis = analyzeTexts(texts, given);
  if ((given.settings ?? defaultSettings).severities.get("os-assumed") !== "off") return analysis;
  const stated = withTaskUsers(texts, analysis);
  return stated === texts ? analysis : analyzeTexts(stated, given);
}

/** Writes `root` as the user of the tasks, wherever the analysis of these texts asks for one. */
export function withTaskUsers(texts: Readonly<Record<string, string>>, analysis: Analysis): typeof texts {
  const edits = analysis.diagnostics.flatMap(({ code, fix, span }) => {
    const setting = code.code === "default-unsafe" ? /`(.* = root)`/.exec(fix?.title ?? "")?.[1] : undefined;
    const syntax = setting && analysis.cluster?.roles.find((role) => role.span === span)?.syntax;
    if (!syntax) return [];
    // At the end of the declaration, the setting moves nothing that a test points to.
    const end = syntax.block === undefined ? syntax.span.end : syntax.block.span.end - 1;
    const text = syntax.block === undefined ? ` { ${setting} }` : ` ${setting} `;
    return { span: { source: syntax.span.source, start: end, end }, text };
  });
  if (edits.length === 0) return texts;
  const stated = [...applyFix({ title: "", edits })].map(([{ name }, text]) => [name, text] as const);
  return { ...texts, ...Object.fromEntries(stated) };
}

export function analyzeTexts(texts: Readonly<Record<string, string>>, given: Given): Analysis {
  const found = Object.entries(texts).map(([name, text]): FoundFile => ({
    identity: name,
    source: { uri: name, name, text },
  }));
  const [main] = found;
  if (main === undefined) throw new Error("at least one file is required");
  const secrets: Given = given.withoutSecrets === true ? {} : given;
  const record = given.previous === undefined ? given.previousRecord : recordIn(given.previous, secrets);
  return analyze({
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
    settings: given.settings ?? defaultSettings,
    needsSecrets: given.withoutSecrets !== true,
    comparison: record && comparingWith([{ record }]),
  });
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
