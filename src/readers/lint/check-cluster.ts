// Runs every check that concerns one cluster of existing files.
import type { Version } from "../../compiler/catalog/version.ts";
import zkMismatch from "../../compiler/checks/clients/zk-mismatch.ts";
import ensembleEven from "../../compiler/checks/zookeeper/ensemble-even.ts";
import ensembleSingle from "../../compiler/checks/zookeeper/ensemble-single.ts";
import myidDuplicate from "../../compiler/checks/zookeeper/myid-duplicate.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import type { Targets } from "../../compiler/targets/target.ts";
import type { InferredCluster } from "../import/loose-files/infer-clusters.ts";
import type { SkippedInput } from "../import/loose-files/skipped-input.ts";
import { buildVersionMatrix, type VersionMatrix } from "./version-matrix.ts";
import type { CheckedTexts } from "./checked-texts.ts";
import { consistentNodes } from "./consistent-nodes.ts";
import { checkContainers } from "./container/check-containers.ts";
import { checkServerLines } from "./ensemble/invalid-lines.ts";
import { checkServerLists } from "./ensemble/server-lists.ts";
import { checkUrlNames } from "./ensemble/url-names.ts";
import type { CheckedDaemon } from "./locate.ts";
import { runCompilerChecks } from "./compiler-checks.ts";
import { checkStartup } from "./start-findings.ts";
import { checkTemplateLines } from "./template-lines.ts";
import { checkUnimportedOptions } from "./unread-options.ts";
import { checkConfigurations } from "./zoo-cfg/check-configuration.ts";
import { configurationOf } from "./zoo-cfg/configuration.ts";
import { checkStandaloneId } from "./zoo-cfg/myid.ts";

export interface ClusterContext {
  readonly texts: CheckedTexts;
  readonly targets: Targets;
  /** What the user states: versions by program, and `os`. */
  readonly stated: ReadonlyMap<string, Version>;
  /** The paths of the files that have the syntax of a zoo.cfg. */
  readonly propertiesFiles: ReadonlySet<string>;
}

export interface ClusterFindings {
  readonly diagnostics: readonly Diagnostic[];
  readonly versionMatrix: VersionMatrix;
  /** The daemons on which the checks stopped early. */
  readonly skipped: readonly SkippedInput[];
}

export function checkCluster(cluster: InferredCluster, context: ClusterContext): ClusterFindings {
  const { texts, targets, stated, propertiesFiles } = context;
  const { sourceOf, rawFileAt } = texts;
  const { ensembles, hasAllMasters } = cluster;
  const nodes = consistentNodes(cluster);
  const versionMatrix = buildVersionMatrix([...nodes.values()], stated, targets);
  const checkedDaemons = listCheckedDaemons(cluster, sourceOf);
  const inOptions = [...checkUnimportedOptions(checkedDaemons, versionMatrix)];
  const ordinary = runCompilerChecks({ nodes, versionMatrix, hasAllMasters, sourceOf, targets });
  const standalone = ensembles.flatMap(({ servers, majorityLines }) => (majorityLines.length < 2 ? servers : []));
  const hasWrongUrl = ordinary.diagnostics.some(({ code }) => code.code === zkMismatch.code);
  const diagnostics = checkConfigurations(checkedDaemons, versionMatrix, rawFileAt, [
    ...ensembles.flatMap(({ servers }) =>
      servers.flatMap((server) => [...checkServerLines(server, versionMatrix, sourceOf)]),
    ),
    ...ensembles.flatMap((ensemble) => [...checkServerLists(ensemble, sourceOf)]),
    ...standalone.flatMap((server) => [...checkStandaloneId(configurationOf({ ...server, sourceOf }, versionMatrix))]),
    ...checkContainers(ensembles, versionMatrix, sourceOf),
    ...inOptions,
    ...(hasWrongUrl ? [] : checkedDaemons.flatMap((checkedDaemon) => [...checkUrlNames(checkedDaemon, cluster)])),
    ...checkedDaemons.flatMap((checkedDaemon) => [...checkTemplateLines(checkedDaemon, propertiesFiles)]),
    ...checkedDaemons.flatMap((checkedDaemon) => [...checkStartup(checkedDaemon, versionMatrix)]),
    ...dropUncertainCounts(ordinary.diagnostics, inOptions),
  ]);
  return { diagnostics, versionMatrix, skipped: ordinary.skipped };
}

export function listCheckedDaemons(
  { hosts }: InferredCluster,
  sourceOf: CheckedDaemon["sourceOf"],
): readonly CheckedDaemon[] {
  return hosts.flatMap((host) => host.node.daemons.map((daemon) => ({ host, daemon, sourceOf })));
}

/** A line whose number is repeated hides a server, so the number of servers is not the intended one. */
function dropUncertainCounts(findings: readonly Diagnostic[], inOptions: readonly Diagnostic[]): readonly Diagnostic[] {
  if (!inOptions.some(({ code }) => code.code === myidDuplicate.code)) return findings;
  return findings.filter(({ code }) => code.code !== ensembleEven.code && code.code !== ensembleSingle.code);
}
