// Checks the files that a user already has, such as a zoo.cfg or a Compose file, with the checks for cluster files.
//
// Suppose that a Compose service of `zookeeper:3.9` has `ZOO_TICK_TIME: 2`. That line gets the warning "`ZOO_TICK_TIME: 2` means
// 2ms, but a usual value is 3000ms". The files take these steps:
//
//   ../import/plain       finds the hosts, and groups them into clusters: here, one ZooKeeper server with `tickTime=2`
//   check-cluster.ts      runs the checks for each cluster. Those in zoo-cfg/, ensemble/ and container/ read the files directly.
//   assumptions.ts        lists the versions that the files leave possible: every 3.9.x
//   ordinary-checks.ts    imports the cluster as a cluster file in memory, and runs the compiler's checks on it
//   relocate.ts           moves their findings to the user's files
//   locate.ts             traces `tickTime` back to `ZOO_TICK_TIME`, and spelling.ts writes advice in that syntax
//   severity.ts           lowers a finding that rests on a guess, or that does no harm
//
//   plain             read from a user's own files, as in `PlainHost`. A container counts as a host.
//   subject           one daemon, with its host and its files
//   ordinary checks   the checks for cluster files, in src/compiler/checks
//   assumption        one choice of the versions and the operating system
//   doubt             a reason why a container's settings can differ from its files, such as a start script (certainty.ts)
//   `unknownText`     a marker for the part of a value that the files don't show, such as a template's placeholder
//   skipped           input that seems to concern a daemon, but that wasn't checked, or only in part
import type { Version } from "../../compiler/catalog/version.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { hideInformationIfErrors } from "../../compiler/reporting.ts";
import { applySeverities, type Settings } from "../../compiler/settings/settings.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import { ExpansionError } from "../hosts/expansion-limit.ts";
import { findPlainClusters, type PlainCluster, type PlainOperands } from "../import/plain/plain-clusters.ts";
import { folderOf } from "../import/plain/paths.ts";
import type { PlainFiles } from "../import/plain/plain-files.ts";
import type { SkippedInput } from "../import/plain/skipped-input.ts";
import type { Assumptions } from "./assumptions.ts";
import { withAllows } from "./allow-comments.ts";
import { checkCluster, listSubjects } from "./check-cluster.ts";
import { openTexts } from "./checked-texts.ts";
import { mergeAlternatives } from "./compose-alternatives.ts";
import { withComposeErrors } from "./compose-errors.ts";
import { findSkipped } from "./find-skipped.ts";
import { mergeRepeated } from "./merge-repeated.ts";
import { checkProjects } from "./container/check-containers.ts";
import { reportSplitEnsembles } from "./ensemble/split-ensembles.ts";
import { checkDespiteGuesses } from "./guesses.ts";
import { withRedactions } from "./redact.ts";
import { judgeFile, withReservation } from "./severity.ts";
import { reportExpansion, unreadableFiles, unusableFiles } from "./unusable-files.ts";

export interface LintInput extends PlainOperands {
  readonly disk: PlainFiles;
  readonly targets: Targets;
  /** What the user states: versions by program, and `os`. */
  readonly stated: ReadonlyMap<string, Version>;
  /** The mesosc.json that applies to a file. */
  readonly settingsFor: (path: string) => Pick<Settings, "severities">;
}

export interface LintResult {
  /** A mistake that several hosts share is listed once. Includes those that an `allow` comment suppresses. */
  readonly diagnostics: readonly Diagnostic[];
  /** The same diagnostics with one for each place, as an editor needs them. */
  readonly unmerged: readonly Diagnostic[];
  /** The largest comes first. */
  readonly clusters: readonly CheckedFiles[];
  /** What seems to concern a daemon, but was not checked. */
  readonly skipped: readonly SkippedInput[];
  /** The files that the search recognized, and those that may be part of a Compose project. */
  readonly relevantFiles: ReadonlySet<string>;
  /** The directory at which the search reached its limit. Nothing was checked then. */
  readonly stoppedAt: string | undefined;
}

export interface CheckedFiles extends PlainCluster {
  readonly assumptions: Assumptions;
}

/** Never throws for invalid input. */
export function lint(input: LintInput): LintResult {
  try {
    return checkFiles(input);
  } catch (error) {
    if (!(error instanceof ExpansionError)) throw error;
    const diagnostics = withRedactions([reportExpansion(error, input.disk)], []);
    const skipped: SkippedInput[] = [{ path: error.position.path, reason: "too-large" }];
    return {
      diagnostics,
      unmerged: diagnostics,
      clusters: [],
      skipped,
      relevantFiles: new Set(),
      stoppedAt: undefined,
    };
  }
}

function checkFiles(input: LintInput): LintResult {
  const { targets, stated, settingsFor } = input;
  const texts = openTexts(input.disk);
  const { sourceOf, pathOf } = texts;
  const found = findPlainClusters(input, texts.disk, targets);
  const propertiesFiles = new Set(found.inputs.flatMap(({ kind, path }) => (kind === "properties" ? path : [])));
  const context = { texts, targets, stated, propertiesFiles };
  const results = found.clusters.map((cluster) => {
    const result = checkDespiteGuesses(cluster, (part) => checkCluster(part, context), sourceOf);
    return { ...result, cluster, diagnostics: withComposeErrors(listSubjects(cluster, sourceOf), result.diagnostics) };
  });
  const checked = mergeAlternatives(results, sourceOf);
  const ensembles = found.clusters.flatMap((cluster) => cluster.ensembles);
  const betweenClusters = [
    ...checkProjects(
      ensembles,
      checked.flatMap(({ diagnostics }) => diagnostics),
      targets,
      sourceOf,
    ),
    ...reportSplitEnsembles(ensembles, sourceOf),
  ];

  const withSeverities = (diagnostics: readonly Diagnostic[]): readonly Diagnostic[] =>
    diagnostics.flatMap((each) => applySeverities([each], settingsFor(pathOf(each.span.source) ?? "/")));
  const applyUserChoices = (findings: readonly Diagnostic[]): readonly Diagnostic[] => {
    const { diagnostics, allowed } = withAllows(findings);
    return [...hideInformationIfErrors(withSeverities(diagnostics)), ...withSeverities(allowed)];
  };
  const lowerIfHarmless = (each: Diagnostic): Diagnostic => {
    const { source } = each.span;
    const path = pathOf(source) ?? "";
    return withReservation(
      each,
      judgeFile(pathInProject(path, source.uri, input), found.stockFiles.has(path), each.code.code),
    );
  };

  const unmerged = withRedactions(
    [
      ...unusableFiles(input.files, found, sourceOf),
      ...unreadableFiles(found.unreadable, sourceOf),
      ...applyUserChoices(betweenClusters.map(lowerIfHarmless)),
      ...checked.flatMap(({ diagnostics }) => applyUserChoices(diagnostics.map(lowerIfHarmless))),
    ],
    found.clusters.flatMap((cluster) => listSubjects(cluster, sourceOf)),
  );
  const partlyChecked = checked.flatMap(({ skipped }) => skipped);
  return {
    diagnostics: mergeRepeated(unmerged),
    unmerged,
    clusters: checked.map(({ cluster, assumptions }) => ({ ...cluster, assumptions })),
    skipped: findSkipped(input.files, found, partlyChecked, sourceOf),
    relevantFiles: new Set([...found.inputs.map(({ path }) => path), ...found.composeFiles]),
    stoppedAt: found.stoppedAt,
  };
}

/** The path from the working directory, or else from the operand. The directories above those say nothing about the file. */
function pathInProject(path: string, uri: string, { folders }: PlainOperands): string {
  if (!/^(?:\/|\.\.\/|\w+:)/.test(uri)) return uri;
  return path.slice((folders.find((folder) => path.startsWith(`${folder}/`)) ?? folderOf(path)).length);
}
