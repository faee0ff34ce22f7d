// Checks the files that a user already has, such as a zoo.cfg or a Compose file, with the checks for cluster files.
//
// Suppose that a Compose service of `zookeeper:3.9` has `ZOO_TICK_TIME: 2`. That line gets the warning "`ZOO_TICK_TIME: 2` means
// 2ms, but a usual value is 3000ms". The files take these steps:
//
//   ../import/loose-files   finds the hosts, and groups them into clusters: here, one ZooKeeper server with `tickTime=2`
//   check-cluster.ts        runs the checks for each cluster. Those in zoo-cfg/, ensemble/ and container/ read the files directly.
//   version-matrix.ts       lists the versions that the files leave possible: every 3.9.x
//   compiler-checks.ts      imports the cluster as a cluster file in memory, and runs the compiler's checks on it
//   relocate.ts             moves their findings to the user's files
//   locate.ts               traces `tickTime` back to `ZOO_TICK_TIME`, and spelling.ts writes advice in that syntax
//   severity.ts             lowers a finding that rests on an assumption, or that does no harm
import type { Version } from "../../compiler/catalog/version.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { hideInformationIfErrors } from "../../compiler/reporting.ts";
import { applySeverities, type Settings } from "../../compiler/settings/settings.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import { ExpansionError } from "../hosts/expansion-limit.ts";
import { inferClusters, type InferredCluster, type InputPaths } from "../import/loose-files/infer-clusters.ts";
import { folderOf } from "../import/loose-files/paths.ts";
import type { UserFiles } from "../import/loose-files/user-files.ts";
import type { SkippedInput } from "../import/loose-files/skipped-input.ts";
import type { VersionMatrix } from "./version-matrix.ts";
import { withAllows } from "./allow-comments.ts";
import { checkCluster, listCheckedDaemons } from "./check-cluster.ts";
import { openTexts } from "./checked-texts.ts";
import { mergeVariants } from "./compose-variants.ts";
import { withComposeErrors } from "./compose-errors.ts";
import { findSkipped } from "./find-skipped.ts";
import { mergeRepeated } from "./merge-repeated.ts";
import { checkProjects } from "./container/check-containers.ts";
import { reportSplitEnsembles } from "./ensemble/split-ensembles.ts";
import { checkAndCapUncertain } from "./uncertain-findings.ts";
import { withRedactions } from "./redact.ts";
import { capForFile, capSeverity } from "./severity.ts";
import { reportExpansion, reportUnreadableFiles, reportUnusableFiles } from "./unusable-files.ts";

export interface LintInput extends InputPaths {
  readonly disk: UserFiles;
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

export interface CheckedFiles extends InferredCluster {
  readonly versionMatrix: VersionMatrix;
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
  const inferred = inferClusters(input, texts.disk, targets);
  const propertiesFiles = new Set(inferred.inputs.flatMap(({ kind, path }) => (kind === "zoo-cfg" ? path : [])));
  const context = { texts, targets, stated, propertiesFiles };
  const results = inferred.clusters.map((cluster) => {
    const result = checkAndCapUncertain(cluster, (part) => checkCluster(part, context), sourceOf);
    return {
      ...result,
      cluster,
      diagnostics: withComposeErrors(listCheckedDaemons(cluster, sourceOf), result.diagnostics),
    };
  });
  const checked = mergeVariants(results, sourceOf);
  const ensembles = inferred.clusters.flatMap((cluster) => cluster.ensembles);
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
    return capSeverity(
      each,
      capForFile(pathInProject(path, source.uri, input), inferred.uneditedSamples.has(path), each.code.code),
    );
  };

  const unmerged = withRedactions(
    [
      ...reportUnusableFiles(input.files, inferred, sourceOf),
      ...reportUnreadableFiles(inferred.unreadable, sourceOf),
      ...applyUserChoices(betweenClusters.map(lowerIfHarmless)),
      ...checked.flatMap(({ diagnostics }) => applyUserChoices(diagnostics.map(lowerIfHarmless))),
    ],
    inferred.clusters.flatMap((cluster) => listCheckedDaemons(cluster, sourceOf)),
  );
  const partlyChecked = checked.flatMap(({ skipped }) => skipped);
  return {
    diagnostics: mergeRepeated(unmerged),
    unmerged,
    clusters: checked.map(({ cluster, versionMatrix }) => ({ ...cluster, versionMatrix })),
    skipped: findSkipped(input.files, inferred, partlyChecked, sourceOf),
    relevantFiles: new Set([...inferred.inputs.map(({ path }) => path), ...inferred.composeFiles]),
    stoppedAt: inferred.stoppedAt,
  };
}

/** The path from the working directory, or else from the operand. The directories above those say nothing about the file. */
function pathInProject(path: string, uri: string, { folders }: InputPaths): string {
  if (!/^(?:\/|\.\.\/|\w+:)/.test(uri)) return uri;
  return path.slice((folders.find((folder) => path.startsWith(`${folder}/`)) ?? folderOf(path)).length);
}
