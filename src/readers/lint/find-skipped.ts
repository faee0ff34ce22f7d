// Lists the input that seems to concern a daemon, but that was not checked, or only in part.
import type { SkipReason } from "../../compiler/diagnostics/format.ts";
import type { Source } from "../../compiler/text/source.ts";
import { firstOfEach } from "../../support/group-by.ts";
import { fieldsOf, parseYaml } from "../hosts/containers/compose/yaml.ts";
import { unknownText } from "../hosts/syntax/shell-words.ts";
import type { PlainCluster, PlainClusters } from "../import/plain/plain-clusters.ts";
import type { PlainHost } from "../import/plain/read-host.ts";
import { type RecognizedInput } from "../import/plain/recognize.ts";
import { withoutTemplateSuffix } from "../hosts/syntax/placeholders.ts";
import { folderOf } from "../import/plain/paths.ts";
import { classifyUnused, type SkippedInput } from "../import/plain/skipped-input.ts";
import { findMainDoubt } from "./certainty.ts";

/** `partlyChecked` has the daemons on which the checks themselves stopped. Each file or service is listed once. */
export function findSkipped(
  named: readonly string[],
  found: PlainClusters,
  partlyChecked: readonly SkippedInput[],
  sourceOf: (path: string) => Source,
): readonly SkippedInput[] {
  const used = new Set(found.clusters.flatMap(({ hosts }) => hosts.flatMap(({ paths }) => paths)));
  const usedFolders = new Set([...used].map(folderOf));
  const unchecked = found.clusters.flatMap(({ hosts }) => hosts.flatMap((host) => host.uncheckedAlternatives ?? []));
  const recognized = new Set(found.inputs.map(({ path }) => path));
  const unusedInputs = found.inputs
    .filter(({ kind, path }) => kind !== "options" || !usedFolders.has(path))
    .flatMap((input) => (used.has(input.path) ? [] : skipInput(input, sourceOf)));
  const unrecognized = named
    .filter((path) => !recognized.has(path))
    .map((path): SkippedInput => ({ path, reason: classifyNamed(path, sourceOf(path)) }));
  // The search can't foresee which files a daemon refers to, such as an `env_file` or a unit.
  const whole = [...found.skipped, ...unusedInputs, ...unrecognized].filter(
    ({ path, reason }) => !used.has(path) || reason === "too-large" || reason === "unreadable",
  );
  const parts = found.clusters.flatMap(skippedParts);
  return firstOfEach(
    [
      ...unchecked.map((path): SkippedInput => ({ path, reason: "partly-checked" })),
      ...whole,
      ...parts,
      ...partlyChecked,
    ],
    ({ path, service = "" }) => `${path}\0${service}`,
  );
}

function classifyNamed(path: string, { text }: Source): SkipReason {
  return text === unknownText ? "too-large" : (classifyUnused(path, text) ?? "unrecognized");
}

function skipInput({ kind, path }: RecognizedInput, sourceOf: (path: string) => Source): readonly SkippedInput[] {
  // The template of an ID has nothing to check.
  if (kind === "id" && path !== withoutTemplateSuffix(path)) return [];
  if (kind === "manifest" || kind === "script")
    return [{ path, reason: classifyUnused(path, sourceOf(path).text) ?? "unused" }];
  if (kind !== "compose") return [{ path, reason: "unused" }];
  const { text } = sourceOf(path);
  // A Compose file that only has clients of a daemon isn't relevant.
  const reason = classifyUnused(path, text) ?? (daemonService.test(text) ? "unrecognized" : undefined);
  if (reason === undefined) return [];
  const parsed = parseYaml(text);
  const hasServices = "fields" in parsed && Object.keys(fieldsOf(parsed.fields["services"])).length > 0;
  return [{ path, reason: hasServices ? "unknown-image" : reason }];
}

/** A service whose image is built, or is in a variable. */
const daemonService = /^ {1,8}(?:zookeeper|zk|zoo|mesos[-_]?(?:master|slave|agent)|marathon|chronos)[-_]?\d*: *$/im;

function skippedParts({ hosts, ensembles }: PlainCluster): readonly SkippedInput[] {
  const services = hosts.flatMap(({ path, unreadServices = [] }) =>
    unreadServices.map(({ name: service }): SkippedInput => ({ path, service, reason: "unknown-image" })),
  );
  const incomplete = hosts
    .filter((host) => host.container !== undefined && findMainDoubt(host) !== undefined)
    .map((host) => skipHost(host, "partly-checked"));
  const lists = ensembles
    .flatMap(({ servers }) => servers.filter(({ isListKnown }) => !isListKnown))
    .map(({ host }) => skipHost(host, "unknown-servers"));
  return [...services, ...incomplete, ...lists];
}

/** Names the host's service, or else its main file. */
export function skipHost({ path, paths, service }: PlainHost, reason: SkipReason): SkippedInput {
  if (service !== undefined) return { path, service, reason };
  return { path: paths.find((each) => /\.(?:cfg|properties)\b[^/]*$/.test(each)) ?? path, reason };
}
