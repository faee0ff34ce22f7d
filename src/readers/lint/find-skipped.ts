// Lists the input that seems to concern a daemon, but that was not checked, or only in part.
import type { SkipReason } from "../../compiler/diagnostics/format.ts";
import type { Source } from "../../compiler/text/source.ts";
import { firstOfEach } from "../../support/group-by.ts";
import type { InferredCluster, InferredClusters } from "../import/loose-files/infer-clusters.ts";
import type { InferredHost } from "../import/loose-files/read-host.ts";
import { folderOf } from "../import/loose-files/paths.ts";
import type { SkippedInput } from "../import/loose-files/skipped-input.ts";
import { findMainUncertainty } from "./certainty.ts";
import { skipDocuments, skipNamed, skipUnused } from "./skip-reasons.ts";

/**
 * For `mesosc check Dockerfile`, the result is `[{ path: "/…/Dockerfile", reason: "container-script" }]` if that file builds a
 * daemon's image. Each file or service is listed once.
 *
 * `named` has the files on the command line. In `found`, `inputs` are the files that were recognized, `clusters` were read from
 * them, and `skipped` is what the search of directories has passed over. `partlyChecked` has the daemons on which the checks
 * stopped.
 */
export function findSkipped(
  named: readonly string[],
  inferred: InferredClusters,
  partlyChecked: readonly SkippedInput[],
  sourceOf: (path: string) => Source,
): readonly SkippedInput[] {
  const used = new Set(inferred.clusters.flatMap(({ hosts }) => hosts.flatMap(({ paths }) => paths)));
  const usedFolders = new Set([...used].map(folderOf));
  // Compose files with more profiles or overlays than mesosc checks.
  const unchecked = inferred.clusters.flatMap(({ hosts }) => hosts.flatMap((host) => host.uncheckedVariants ?? []));
  const isNamed = new Set(named);
  const recognized = new Set(inferred.inputs.map(({ path }) => path));
  // A directory such as /etc/mesos-master is in use if any of its files is.
  const unusedInputs = inferred.inputs
    .filter(({ kind, path }) => kind !== "option-directory" || !usedFolders.has(path))
    .flatMap((input) => (used.has(input.path) ? [] : skipUnused(input, isNamed.has(input.path), sourceOf)));
  const unrecognized = named.filter((path) => !recognized.has(path)).map((path) => skipNamed(path, sourceOf(path)));
  // A Kubernetes manifest that is in use can still have documents that can't be parsed.
  const documents = inferred.inputs.flatMap(({ kind, path }) =>
    kind === "manifest" && used.has(path) ? skipDocuments(path, sourceOf(path).text) : [],
  );
  // The search can pass over a file that a daemon then refers to, such as an `env_file` or a unit. That file isn't skipped,
  // unless its content couldn't be read.
  const whole = [...inferred.skipped, ...unusedInputs, ...unrecognized].filter(
    ({ path, reason }) => !used.has(path) || reason === "too-large" || reason === "unreadable",
  );
  const parts = inferred.clusters.flatMap(skippedParts);
  return firstOfEach(
    [
      ...unchecked.map((path): SkippedInput => ({ path, reason: "partly-checked" })),
      ...whole,
      ...documents,
      ...parts,
      ...partlyChecked,
    ],
    ({ path, service = "" }) => `${path}\0${service}`,
  );
}

function skippedParts({ hosts, ensembles }: InferredCluster): readonly SkippedInput[] {
  const services = hosts.flatMap(({ path, unreadServices = [] }) =>
    unreadServices.map(({ name: service }): SkippedInput => ({ path, service, reason: "unknown-image" })),
  );
  const incomplete = hosts.flatMap((host) => {
    const uncertainty = (host.container ?? host.podContainer) && findMainUncertainty(host);
    return uncertainty === undefined ? [] : { ...skipHost(host, "partly-checked"), detail: uncertainty.reason };
  });
  const lists = ensembles
    .flatMap(({ servers }) => servers.filter(({ isListKnown }) => !isListKnown))
    .map(({ host }) => skipHost(host, "unknown-servers"));
  return [...services, ...incomplete, ...lists];
}

/** Names the host's service, or else its main file. */
export function skipHost({ path, paths, containerName }: InferredHost, reason: SkipReason): SkippedInput {
  if (containerName !== undefined) return { path, service: containerName, reason };
  return { path: paths.find((each) => /\.(?:cfg|properties)\b[^/]*$/.test(each)) ?? path, reason };
}
