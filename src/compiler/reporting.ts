// Decides which diagnostics are reported, by applying `allow` comments and the severities in mesosc.json.
import { applyAllows } from "./checks/apply-allows.ts";
import myidChanged from "./checks/changes/myid-changed.ts";
import type { Finding } from "./checks/check.ts";
import { checks, checksOfChanges } from "./checks/checks.ts";
import ensembleOutdated from "./checks/clients/ensemble-outdated.ts";
import { comparisonSkipped, portShared, stateShared } from "./checks/codes.ts";
import { relocate } from "./checks/inherited/relocate.ts";
import myidPositional from "./checks/zookeeper/myid-positional.ts";
import { knownCodes } from "./codes.generated.ts";
import type { Code, Diagnostic } from "./diagnostics/code.ts";
import { withApplicableHelp } from "./diagnostics/deployed-advice.ts";
import { sortDiagnostics } from "./diagnostics/sort.ts";
import { secretInSource, secretMissing, secretSuspected, type HardCodedSecret } from "./link/codes.ts";
import type { Linked } from "./link/link.ts";
import type { CompilerHost } from "./link/values/compiler-host.ts";
import { applySeverities, type Settings } from "./settings/settings.ts";
import type { FileSyntax } from "./syntax/syntax.ts";
import { consentOf, findAllows } from "./syntax/allows.ts";

/** The diagnostics of all stages, before any is suppressed. */
export interface RawDiagnostics {
  /** Whether parsing and linking had no errors, so that every role was checked. */
  readonly isComplete: boolean;
  /** From parsing and linking. */
  readonly fromSource: readonly Diagnostic[];
  readonly fromChecks: readonly Diagnostic[];
  /** From comparing the cluster with the clusters that it amends. */
  readonly fromComparingBases: readonly Diagnostic[];
  /** The problems that inherited files also have without this cluster. They keep their location in those files. */
  readonly sharedWithBase: readonly Diagnostic[];
  /** Finds services that write different contents to one file. It generates the files, so there must be no other errors. */
  findFileClashes(): readonly Diagnostic[];
}

/** The result of comparing the cluster with its earlier state. */
export interface ChangeFindings {
  readonly found: readonly Diagnostic[];
  /** The codes for which an `allow` comment is unused if there is no finding. */
  readonly judged: readonly string[];
  /** The `allow` comments that the earlier state was compiled with. */
  readonly spent: ReadonlySet<string>;
}

/** The parts of `AnalysisInput` that affect the report. */
interface Options {
  readonly host: CompilerHost;
  readonly settings: Settings;
  readonly needsSecrets?: boolean | undefined;
  readonly acceptsAssumptions?: boolean | readonly string[] | undefined;
  readonly mayBeDeployed: boolean;
}

export interface Report {
  /** Sorted by position. Excludes diagnostics that an `allow` comment suppresses. */
  readonly diagnostics: readonly Diagnostic[];
  /** The suppressed diagnostics, with their reasons. */
  readonly allowed: readonly Diagnostic[];
}

export function report(
  raw: RawDiagnostics,
  change: ChangeFindings | undefined,
  files: readonly FileSyntax[],
  linked: Linked,
  options: Options,
): Report {
  const { settings, acceptsAssumptions = false } = options;
  const { diagnostics: unsuppressed, allowed } = applyComments(raw, change, files, linked, options);
  const isAccepted = ({ code }: Diagnostic): boolean =>
    code.isAssumption === true &&
    (typeof acceptsAssumptions === "boolean" ? acceptsAssumptions : acceptsAssumptions.includes(code.code));
  const relevant = unsuppressed.filter((each) => !isAccepted(each)).map(raisePublicPassword);
  const diagnostics = omitConsequences(preferChangedIds(relevant, settings), settings);
  // mesosc.json can lower an error, so that files are generated in spite of it.
  const clashes = applySeverities(diagnostics, settings).some(isOwnError) ? [] : raw.findFileClashes();
  const reported = applySeverities([...diagnostics, ...clashes, ...missingSecrets(linked, options)], settings);

  // Errors from parsing and linking prevent compiling, even if a comment or mesosc.json suppresses their code.
  const reinstated = reported.some(isOwnError) ? [] : raw.fromSource.filter(isError);
  const stillAllowed = allowed.filter(({ data }) => !reinstated.some((error) => error.data === data));
  return {
    diagnostics: sortDiagnostics(hideInformationIfErrors([...settings.diagnostics, ...reinstated, ...reported])),
    allowed: applySeverities(stillAllowed, settings),
  };
}

/**
 * After `zk[1..3]` became `zk[1,3,4]`, `myid-changed` has the IDs that `myid-positional` can only ask for. If the change is allowed,
 * the new IDs must still be stated, because the file has to pass without this earlier state too.
 */
function preferChangedIds(diagnostics: readonly Diagnostic[], settings: Settings): readonly Diagnostic[] {
  const changed = diagnostics.filter(({ code }) => code.code === myidChanged.code);
  if (!applySeverities(changed, settings).some(isError)) return diagnostics;
  return diagnostics.filter(({ code }) => code.code !== myidPositional.code);
}

/** With `version = 3.9.7` on Debian 13, the mistake is the missing `packaging`, and not a defect of the packaged 3.9.3. */
function omitConsequences(diagnostics: readonly Diagnostic[], settings: Settings): readonly Diagnostic[] {
  const errors = applySeverities(diagnostics, settings).filter(isError);
  return diagnostics.filter(({ data }) => {
    const cause = (data as Partial<Finding> | undefined)?.followsFrom;
    return cause === undefined || !errors.some(({ span }) => span === cause);
  });
}

/** A password that can't become a secret is an error. The linker reports it with a lower severity, so that a comment can allow it. */
function raisePublicPassword(diagnostic: Diagnostic): Diagnostic {
  const { code, data } = diagnostic;
  const isPassword = code.code === secretInSource.code || code.code === secretSuspected.code;
  const isRejected = isPassword && (data as HardCodedSecret).isRejected === true;
  return isRejected ? { ...diagnostic, code: { ...code, severity: "error" } } : diagnostic;
}

/** Applies the comments of inherited files, moves the remaining diagnostics to the cluster's own files, and applies their comments. */
function applyComments(
  raw: RawDiagnostics,
  change: ChangeFindings | undefined,
  files: readonly FileSyntax[],
  linked: Linked,
  options: Options,
): Report {
  const isInherited = ({ span }: FileSyntax): boolean => linked.inheritance?.sources.has(span.source) === true;
  const ownFiles = files.filter((file) => !isInherited(file));

  const found = [...raw.fromSource, ...raw.fromChecks, ...(change?.found ?? [])].map((each) =>
    withApplicableHelp(each, options.mayBeDeployed),
  );
  const inherited = applyAllows(files.filter(isInherited), found, {
    codes: knownCodes,
    // An inherited comment is never reported as unused, because other clusters may need it.
    isComplete: false,
    skipped: new Set(),
    spent: change?.spent,
  });
  const unsuppressed = [...inherited.diagnostics, ...raw.fromComparingBases];
  const own = applyAllows(ownFiles, relocate(unsuppressed, raw.sharedWithBase, files, linked), {
    codes: knownCodes,
    // A comment may refer to a check that was skipped because a secret is missing.
    isComplete: raw.isComplete && linked.missingSecrets.length === 0,
    skipped: skippedCodes(change, options),
    spent: change?.spent,
  });
  return { diagnostics: own.diagnostics, allowed: [...inherited.allowed, ...own.allowed] };
}

/** The codes that this analysis can't report, so an `allow` comment for one of them isn't unused. */
function skippedCodes(change: ChangeFindings | undefined, { host }: Options): ReadonlySet<string> {
  return new Set([
    ...changeCodes.filter((code) => change?.judged.includes(code) !== true),
    ...(host.pem === undefined ? certificateCodes : []),
    ...liveCodes,
    comparisonSkipped.code,
    portShared.code,
    stateShared.code,
    ensembleOutdated.code,
  ]);
}

/** The codes of a verdict on a change: those of the checks, and the planner's. */
export const changeCodes: readonly string[] = [...checksOfChanges.map(({ code }) => code), ...codesIn("plan")];

/** The `allow` comments for changes, which records store. */
export function listConsents(files: readonly FileSyntax[]): readonly string[] {
  const allows = files.flatMap((file) => findAllows(file)).filter(({ code }) => changeCodes.includes(code));
  return [...new Set(allows.map(consentOf))].sort();
}

/** Whether the diagnostic comes from a comparison with the earlier state. */
export function comparesStates({ code }: { readonly code: Pick<Code, "code"> }): boolean {
  return changeCodes.includes(code.code);
}

/** An error that the cluster has whatever its earlier state. */
export function isOwnError(diagnostic: Diagnostic): boolean {
  return isError(diagnostic) && !comparesStates(diagnostic);
}

/** Codes that require a certificate reader. */
const certificateCodes = checks.flatMap(({ code, readsCertificates }) => (readsCertificates === true ? [code] : []));

/** Codes that require running hosts. */
const liveCodes = codesIn("preflight", "status");

function codesIn(...layers: readonly string[]): readonly string[] {
  return [...knownCodes].flatMap(([code, { layer }]) => (layers.includes(layer) ? [code] : []));
}

/** A missing secret is reported only if the command or mesosc.json requires secrets. */
function missingSecrets(linked: Linked, { needsSecrets, settings, host }: Options): readonly Diagnostic[] {
  const areRequired = needsSecrets === true || settings.severities.get(secretMissing.code) === "error";
  return areRequired && host.withholdsSecrets !== true ? linked.missingSecrets.map(({ diagnostic }) => diagnostic) : [];
}

/** Notices would distract from the errors. Those about a change stay, because the verdict includes what wasn't compared. */
export function hideInformationIfErrors(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  if (!diagnostics.some(isError)) return diagnostics;
  return diagnostics.filter(
    (each) => each.code.severity !== "information" || each.mayCauseErrors === true || isInVerdict(each),
  );
}

/** A finding about a change, or a notice that something wasn't compared. */
export function isInVerdict(diagnostic: Diagnostic): boolean {
  return comparesStates(diagnostic) || diagnostic.code.code === comparisonSkipped.code;
}

export function isError({ code }: Diagnostic): boolean {
  return code.severity === "error";
}
