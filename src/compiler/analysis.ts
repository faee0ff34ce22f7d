// Parses, links and checks a cluster file. All input is passed in, so nothing here reads the disk.
import { applyAllows } from "./checks/apply-allows.ts";
import { dropRolesWithErrors } from "./checks/drop-roles-with-errors.ts";
import { checks } from "./checks/checks.ts";
import { portShared } from "./checks/codes.ts";
import { codes } from "./codes.generated.ts";
import type { Diagnostic } from "./diagnostics/code.ts";
import { sortDiagnostics } from "./diagnostics/sort.ts";
import { fileClashes } from "./generate/file-clashes.ts";
import { includeCycle, secretMissing } from "./link/codes.ts";
import { withSuggestionsInLets, withSuggestionsInText } from "./link/fix-safety.ts";
import { parseFiles, type FindFiles, type FoundFile } from "./link/includes.ts";
import { link, type Linked } from "./link/link.ts";
import type { CompilerHost } from "./link/values/compiler-host.ts";
import { withCutValues } from "./link/values/cut-values.ts";
import { withJsonLocation } from "./link/values/json-file.ts";
import type { CheckedCluster } from "./model/cluster.ts";
import type { ClusterRecord } from "./record/record.ts";
import { applySeverities, noSettings, type Settings } from "./settings/settings.ts";
import type { FileSyntax } from "./syntax/syntax.ts";
import type { Targets } from "./targets/target.ts";
import type { Source } from "./text/source.ts";
import { compareWithBase } from "./checks/inherited/compare-with-base.ts";
import { relocate } from "./checks/inherited/relocate.ts";

/** A cluster file and everything that it can refer to. */
export interface AnalysisInput {
  readonly main: FoundFile;
  readonly find: FindFiles;
  readonly host: CompilerHost;
  readonly targets: Targets;
  /** Errors in the targets, found while loading them. */
  readonly targetDiagnostics: readonly Diagnostic[];
  /** The deployed state, if it is known. */
  readonly previous: ClusterRecord | undefined;
  /** The mesosc.json that applies to the cluster file. */
  readonly settings?: Settings;
  /** Makes a missing secret an error, as compiling requires. Otherwise, checks that need its value are skipped. */
  readonly needsSecrets?: boolean | undefined;
}

export interface Analysis extends Linked {
  /** Sorted by position. Excludes diagnostics that an `allow` comment suppresses. */
  readonly diagnostics: readonly Diagnostic[];
  /** The suppressed diagnostics, with their reasons. */
  readonly allowed: readonly Diagnostic[];
  /** The main file, followed by the included files. */
  readonly sources: readonly Source[];
  readonly files: readonly FileSyntax[];
  /** The cluster that this one amends, followed by the bases of that cluster. */
  readonly bases: readonly Linked[];
  /** The cluster, if there are no errors. */
  readonly checked: CheckedCluster | undefined;
  readonly targets: Targets;
  readonly settings: Settings;
  /** Variable overrides from `-D` or the editor. */
  readonly definitions: CompilerHost["definitions"];
  /** For `plan`, which also reads the certificates that were replaced. */
  readonly host: CompilerHost;
}

/** Never throws for invalid input. */
export function analyze(input: AnalysisInput): Analysis {
  const { main, find, host, targets } = input;
  const parsed = parseFiles(main, find);
  const { files, includes } = parsed;
  const linked = link({ files, includes, mainSource: main.source }, targets, host);
  const parseDiagnostics = [...input.targetDiagnostics, ...withSuggestionsInText(parsed.diagnostics, files, targets)];
  const linkDiagnostics = withSuggestionsInLets(linked.diagnostics.map(withJsonLocation), files);
  const earlier = withCutValues([...parseDiagnostics, ...linkDiagnostics], files, host.definitions, targets);

  const checkable = parsed.areErrorsLocal
    ? dropRolesWithErrors(linked, files, parseDiagnostics.filter(isError))
    : undefined;
  const found =
    checkable === undefined
      ? []
      : checks.flatMap((check) => check.run(checkable, input.previous, host.pem)).map(withJsonLocation);
  const isComplete = checkable !== undefined && !earlier.some(isError);
  // In an include cycle, two clusters could be each other's base.
  const hasCycle = parsed.diagnostics.some(({ code }) => code.code === includeCycle.code);
  const base = hasCycle ? undefined : analyzeBase(linked, input);
  const bases = base === undefined ? [] : [base, ...base.bases];
  const overlaps = isComplete ? bases.flatMap((each) => compareWithBase(linked, each)) : [];

  // The comments in inherited files apply first. They are never unused, because other clusters may need them.
  const isInherited = ({ span }: FileSyntax): boolean => linked.inheritance?.sources.has(span.source) === true;
  const inherited = applyAllows(files.filter(isInherited), [...earlier, ...found], {
    codes,
    isComplete: false,
    skipped: new Set(),
  });
  const shared = [...parseDiagnostics, ...(base?.diagnostics ?? [])];
  const own = relocate([...inherited.diagnostics, ...overlaps], shared, files, linked);
  const remaining = applyAllows(
    files.filter((file) => !isInherited(file)),
    own,
    {
      codes,
      // An `allow` comment may refer to a check that was skipped because a secret is missing.
      isComplete: isComplete && linked.missingSecrets.length === 0,
      skipped: new Set([
        ...(input.previous === undefined ? comparingCodes : []),
        ...(host.pem === undefined ? certificateCodes : []),
        ...liveCodes,
        portShared.code,
      ]),
    },
  );
  // Finding services that write different contents to one file requires the final files, and thus no other errors.
  const clashes = isComplete && !remaining.diagnostics.some(isError) ? fileClashes(checkable) : [];

  const settings = input.settings ?? noSettings;
  const needsSecrets = input.needsSecrets === true || settings.severities.get(secretMissing.code) === "error";
  const missing =
    needsSecrets && host.withholdsSecrets !== true ? linked.missingSecrets.map(({ diagnostic }) => diagnostic) : [];
  const active = applySeverities([...remaining.diagnostics, ...clashes, ...missing], settings);
  // Errors from parsing and linking prevent compiling even if a comment or mesosc.json suppresses their code.
  const blocking = active.some(isError) ? [] : earlier.filter(isError);
  const all = [...settings.diagnostics, ...blocking, ...active];
  // Information would hide the errors.
  const diagnostics = sortDiagnostics(
    all.some(isError) ? all.filter(({ code }) => code.severity !== "information") : all,
  );
  const allowed = [...inherited.allowed, ...remaining.allowed].filter(
    ({ data }) => !blocking.some((error) => error.data === data),
  );
  return {
    ...linked,
    diagnostics,
    allowed: applySeverities(allowed, settings),
    sources: files.map(({ span }) => span.source),
    files,
    bases,
    checked: isComplete && !diagnostics.some(isError) ? (checkable as CheckedCluster) : undefined,
    targets,
    settings,
    definitions: host.definitions,
    host,
  };
}

/** Analyzes the cluster that this one amends, without reading its secrets. */
function analyzeBase({ inheritance }: Linked, input: AnalysisInput): Analysis | undefined {
  const main = inheritance?.base;
  if (main === undefined) return undefined;
  const host = { ...input.host, secret: () => undefined };
  return analyze({ ...input, main, host, previous: undefined, needsSecrets: false });
}

/** Codes that compare with the deployed state, so they can't occur in a first compile. */
const comparingCodes = checks.flatMap(({ code, comparesCompiles }) => (comparesCompiles === true ? [code] : []));

/** Codes that require a certificate reader. */
const certificateCodes = checks.flatMap(({ code, readsCertificates }) => (readsCertificates === true ? [code] : []));

/** Codes that only `preflight`, `status` and `plan` report. */
const liveCodes = [...codes].flatMap(([code, { layer }]) => (["host", "record"].includes(layer) ? [code] : []));

function isError({ code }: Diagnostic): boolean {
  return code.severity === "error";
}
