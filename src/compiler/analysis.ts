// Parses, links and checks a cluster file. All input is passed in, so nothing here reads the disk.
import { checksOfOneState } from "./checks/checks.ts";
import { dropRolesWithErrors } from "./checks/drop-roles-with-errors.ts";
import { chooseEarlierState, type Candidate, type History } from "./checks/history.ts";
import { compareWithBase } from "./checks/inherited/compare-with-base.ts";
import type { Diagnostic } from "./diagnostics/code.ts";
import { withMaskedPasswords } from "./diagnostics/mask-passwords.ts";
import { fileClashes } from "./generate/file-clashes.ts";
import { includeCycle } from "./link/codes.ts";
import { withSuggestionsInLets, withSuggestionsInText } from "./link/fix-safety.ts";
import { parseFiles, type FindFiles, type FoundFile } from "./link/includes.ts";
import { link, type Linked, type ClusterFileSyntax } from "./link/link.ts";
import { withSyntaxRemedies } from "./link/remedies/syntax-errors.ts";
import type { CompilerHost } from "./link/values/compiler-host.ts";
import { withCutValues } from "./link/values/cut-values.ts";
import { withJsonLocations } from "./link/values/json-diagnostics.ts";
import type { CheckedCluster, Cluster } from "./model/cluster.ts";
import {
  isError,
  isOwnError,
  report,
  type ChangeFindings,
  type RawDiagnostics,
  type Report,
  listConsents,
} from "./reporting.ts";
import { noSettings, type Settings } from "./settings/settings.ts";
import type { FileSyntax } from "./syntax/syntax.ts";
import type { Targets } from "./targets/target.ts";
import type { Source } from "./text/source.ts";
import { withVersionForOption } from "./checks/missing-options.ts";
import { withApplicableHelp } from "./diagnostics/deployed-advice.ts";

/** A cluster file and everything that it can refer to. */
export interface AnalysisInput {
  readonly main: FoundFile;
  readonly find: FindFiles;
  readonly host: CompilerHost;
  readonly targets: Targets;
  /** Errors in the targets, found while loading them. */
  readonly targetDiagnostics: readonly Diagnostic[];
  /** Without it, the cluster is checked by itself. */
  readonly comparison?: Comparison | undefined;
  /** The mesosc.json that applies to the cluster file. */
  readonly settings?: Settings;
  /** Makes a missing secret an error, as compiling requires. Otherwise, checks that need its value are skipped. */
  readonly needsSecrets?: boolean | undefined;
  /**
   * Omits the errors that only ask for a statement (`isAssumption`), to work with a cluster as it may already be deployed.
   * A list omits only those codes.
   */
  readonly acceptsAssumptions?: boolean | readonly string[] | undefined;
  /** Includes the advice for deployed clusters even if there is no earlier state. */
  readonly mayBeDeployed?: boolean | undefined;
  /** The file and flags, quoted for a shell, with which `mesosc explain CODE` repeats this analysis. */
  readonly explainArguments?: string | undefined;
}

/** The verdict on a change requires the planner, which the compiler can't import. So `comparingWith` in verdict.ts creates this. */
export interface Comparison {
  /** The stored states, from which `chooseEarlierState` picks one. */
  readonly candidates: readonly Candidate[];
  readonly judge: (history: History, subject: Subject) => Review;
}

/** A cluster whose change is judged. */
export interface Subject extends Pick<AnalysisInput, "host" | "targets"> {
  readonly cluster: Cluster | undefined;
  /** The report of all diagnostics, with these findings about the change among them. */
  readonly review: (change?: ChangeFindings) => Review;
}

export interface Review extends Report {
  /** The cluster, if it has no errors of its own. The change to it may still be blocked. */
  readonly valid: CheckedCluster | undefined;
}

/**
 * The assumptions that `export` and `graph` accept. Without `firewall`, the cluster has none, whereas a missing version or server
 * ID would make them present a guess as a fact.
 */
export const exactAssumptions: readonly string[] = ["firewall-missing"];

export interface Analysis extends Linked, Review, Pick<Subject, "review"> {
  /** The earlier state that the cluster was compared with. */
  readonly history: History | undefined;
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
  /** For verifying a fix, which analyzes the edited files. */
  readonly input: AnalysisInput;
}

/** Never throws for invalid input. Each stage continues with the valid parts, so that one run reports as many errors as it can. */
export function analyze(input: AnalysisInput): Analysis {
  const analysis = analyzeUnmasked(input);
  const { review } = analysis;
  return { ...analysis, ...mask(analysis, analysis), review: (change) => mask(review(change), analysis) };
}

function mask({ diagnostics, allowed, valid }: Review, { sources, definitions, cluster, input }: Analysis): Review {
  const flags = [...definitions.values()].map(({ span }) => span.source);
  const daemons = [...new Set(cluster?.roles.map(({ target }) => target))];
  const isSensitive = (name: string): boolean => daemons.some(({ options }) => options.get(name)?.sensitive === true);
  const { explainArguments } = input;
  const all = [...diagnostics.map((each) => ({ ...each, explainArguments })), ...allowed];
  const masked = withMaskedPasswords(all, [...sources, ...flags], isSensitive);
  return { valid, diagnostics: masked.slice(0, diagnostics.length), allowed: masked.slice(diagnostics.length) };
}

/**
 * For a command that checks the cluster file before it compares. If that has failed for a missing statement, the earlier state may
 * have better advice: after `zk[1..3]` became `zk[1,3,4]`, `myid-changed` has the IDs that `myid-positional` can only ask for.
 */
export function analyzeAgain(alone: Analysis, comparison: Comparison | undefined): Analysis {
  return comparison === undefined ? alone : analyze({ ...alone.input, comparison });
}

/** The diagnostics of a base are compared with those of the cluster, so neither can be masked yet. */
function analyzeUnmasked(input: AnalysisInput): Analysis {
  const { main, host, targets, comparison, settings = noSettings } = input;

  const parsed = parse(input);
  const { files, includes } = parsed;
  const linked = linkForRecords({ files, includes, mainSource: main.source }, input);
  const { cluster, bases, raw } = check(parsed, linked, input);
  // Only now, because the cluster's name and hosts decide whether a state is its own.
  const history =
    linked.cluster &&
    chooseEarlierState(comparison?.candidates ?? [], linked.cluster, {
      targets,
      bases: bases.flatMap((base) => base.cluster ?? []),
      hasVariables: host.definitions.size > 0,
    });
  // An error can leave no cluster to choose a state for. A state without nodes stands for a cluster that didn't exist yet.
  const states = linked.cluster === undefined ? (comparison?.candidates ?? []) : [history ?? []].flat();
  const mayBeDeployed = input.mayBeDeployed === true || states.some(({ record }) => record?.nodes.length !== 0);
  const review = (change?: ChangeFindings): Review => {
    const found = report(raw, change, files, linked, { ...input, settings, mayBeDeployed });
    // Only now, because `allow` comments and mesosc.json decide which diagnostics are errors.
    const isValid = raw.isComplete && !found.diagnostics.some(isOwnError);
    return { ...found, valid: isValid ? (cluster as CheckedCluster) : undefined };
  };
  const { diagnostics, allowed, valid } =
    history && comparison ? comparison.judge(history, { cluster, host, targets, review }) : review();

  return {
    ...linked,
    diagnostics,
    allowed,
    sources: files.map(({ span }) => span.source),
    files,
    bases,
    checked: diagnostics.some(isError) ? undefined : valid,
    valid,
    history,
    review,
    targets,
    settings,
    definitions: host.definitions,
    host,
    input,
  };
}

/** Adds what records need to judge the next change: the `allow` comments, and which secret each setting refers to. */
function linkForRecords(syntax: ClusterFileSyntax, { targets, host }: AnalysisInput): Linked {
  const linked = link(syntax, targets, host);
  const { cluster, secretUses, missingSecrets } = linked;
  const consents = listConsents(syntax.files);
  if (cluster === undefined || consents.length + secretUses.length === 0) return linked;

  const withheld = { ...host, secret: () => undefined, withholdsSecrets: true };
  let second = missingSecrets.length === secretUses.length ? cluster : undefined;
  const withoutSecrets = (): Cluster | undefined => (second ??= link(syntax, targets, withheld).cluster);
  return {
    ...linked,
    cluster: { ...cluster, ...(consents.length > 0 && { consents }), ...(secretUses.length > 0 && { withoutSecrets }) },
  };
}

type Parsed = ReturnType<typeof parseFiles>;

/** Parses the main file and the files that it includes. Errors in the targets count as syntax errors. */
function parse({ main, find, targets, targetDiagnostics }: AnalysisInput): Parsed {
  const parsed = parseFiles(main, find);
  // The parser doesn't read the targets, so the advice that depends on an option's type is added here.
  const withAdvice = withSyntaxRemedies(parsed.diagnostics, parsed.files, targets);
  const diagnostics = withSuggestionsInText(withAdvice, parsed.files, targets);
  return { ...parsed, diagnostics: [...targetDiagnostics, ...diagnostics] };
}

interface Checked {
  /** The cluster without the roles that have errors. Undefined if an error may affect any role. */
  readonly cluster: Cluster | undefined;
  readonly bases: readonly Linked[];
  readonly raw: RawDiagnostics;
}

/** Runs the checks on the roles that were parsed and linked without errors, and compares the cluster with its bases. */
function check(parsed: Parsed, linked: Linked, input: AnalysisInput, selected = checksOfOneState): Checked {
  const syntaxErrors = parsed.diagnostics.filter(isError);
  const cluster = parsed.areErrorsLocal ? dropRolesWithErrors(linked, parsed.files, syntaxErrors) : undefined;
  const fromSource = collectSourceDiagnostics(parsed, linked, input);
  const fromChecks =
    cluster === undefined ? [] : selected.flatMap((each) => each.run(cluster, undefined, input.host.pem));
  const isComplete = cluster !== undefined && !fromSource.some(isError);

  // In an include cycle, two clusters could be each other's base.
  const hasCycle = parsed.diagnostics.some(({ code }) => code.code === includeCycle.code);
  const base = hasCycle ? undefined : analyzeBase(linked, input);
  const bases = base === undefined ? [] : [base, ...base.bases];

  let clashes: readonly Diagnostic[] | undefined;
  const raw: RawDiagnostics = {
    isComplete,
    fromSource,
    fromChecks: withJsonLocations(fromChecks),
    fromComparingBases: isComplete ? bases.flatMap((each) => compareWithBase(linked, each)) : [],
    sharedWithBase: [...parsed.diagnostics, ...(base?.diagnostics ?? [])],
    findFileClashes: () => (clashes ??= isComplete ? fileClashes(cluster) : []),
  };
  return { cluster, bases, raw };
}

/** The diagnostics of parsing and linking. */
function collectSourceDiagnostics(
  parsed: Parsed,
  linked: Linked,
  { host, targets }: AnalysisInput,
): readonly Diagnostic[] {
  const advised = linked.diagnostics.map((each) => withVersionForOption(each, linked.cluster, parsed.files));
  // A fix inside a `let` would change every use of the variable, so it is only suggested.
  const fromLinking = withSuggestionsInLets(withJsonLocations(advised), parsed.files);
  // A comment marker inside an unquoted value cuts the value short, which can cause errors in either stage.
  return withCutValues([...parsed.diagnostics, ...fromLinking], parsed.files, host.definitions, targets);
}

/** Analyzes the cluster that this one amends, without reading its secrets. */
function analyzeBase({ inheritance }: Linked, input: AnalysisInput): Analysis | undefined {
  const main = inheritance?.base;
  if (main === undefined) return undefined;
  const host = { ...input.host, secret: () => undefined };
  return analyzeUnmasked({ ...input, main, host, comparison: undefined, needsSecrets: false });
}

interface Problems extends Pick<Checked, "cluster"> {
  readonly diagnostics: readonly Diagnostic[];
}

/** For a cluster file that was imported from a daemon's own files: its diagnostics, before any is suppressed or hidden. */
export function findProblems(input: AnalysisInput): Problems {
  const parsed = parse(input);
  const { files, includes } = parsed;
  const linked = link({ files, includes, mainSource: input.main.source }, input.targets, input.host);
  const applicable = checksOfOneState.filter(({ existingFiles }) => existingFiles !== false);
  const { cluster, raw } = check(parsed, linked, input, applicable);
  return { cluster, diagnostics: [...raw.fromSource, ...raw.fromChecks].map((each) => withApplicableHelp(each, true)) };
}
