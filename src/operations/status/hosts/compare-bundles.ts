// Compares the node-level files that were collected from a host with the generated ones.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { bundleFiles, fileDigests } from "../../../compiler/emit/service-files.ts";
import { bundleRecord } from "../../../compiler/generate/bundles.ts";
import { temporaryRulesPath } from "../../../compiler/generate/firewall.ts";
import type { Bundle, NodeTree } from "../../../compiler/generate/tree.ts";
import { isFirewall, temporaryRules } from "../../../compiler/record/firewall-rules.ts";
import { driftedFiles, otherFiles, type BundleRecord } from "../../../compiler/record/record.ts";
import { parseState } from "../../../compiler/record/state-file.ts";
import { isKnown } from "../../../support/secret.ts";
import type { NodeFiles } from "../../../readers/hosts/files/node-files.ts";
import { compareFile, isCollected } from "./compare-files.ts";

export interface CollectedBundles {
  /** The bundles that the host has. Undefined if that is unknown. */
  readonly records: readonly BundleRecord[] | undefined;
  readonly problems: readonly BundleProblem[];
}

export interface BundleProblem extends Pick<BundleRecord, "name" | "service"> {
  readonly problem: string;
  /** The bundle couldn't be compared, and `problem` is the reason. */
  readonly isUnknown: boolean;
}

/** A bundle that the playbook has delivered. */
interface Delivered {
  readonly record: BundleRecord;
  /** The result of its `verify` commands: `active`, `inactive` or `unknown`. */
  readonly state: string;
}

interface InspectedBundle {
  /** Undefined if the host doesn't have the bundle. Its `files` are undefined if they couldn't be compared. */
  readonly record: BundleRecord | undefined;
  readonly problem?: string;
}

/** `tree` is undefined for a host that isn't in the cluster file. */
export function collectedBundles(cluster: string, tree: NodeTree | undefined, files: NodeFiles): CollectedBundles {
  const delivered = readDelivered(files, cluster);
  if (tree === undefined) return { records: delivered?.map(({ record }) => record), problems: [] };
  const planned = tree.bundles.map((bundle) => ({ ...bundle, ...inspect(bundle, tree, files, delivered) }));
  const leftover = (delivered ?? [])
    .filter(({ record }) => !tree.bundles.some(({ name }) => name === record.name))
    .map(({ record }) => ({ ...record, record, problem: "isn't in the cluster file" }));
  const all = [...planned, ...leftover];
  return {
    records: all.flatMap(({ record }) => record ?? []),
    problems: all.flatMap(({ name, service, problem, record }) =>
      problem === undefined ? [] : { name, service, problem, isUnknown: record !== undefined && !record.files },
    ),
  };
}

/** Undefined for a backup of the host, or if the collector was too old or didn't run as root. */
function readDelivered(files: NodeFiles, cluster: string): readonly Delivered[] | undefined {
  const lines = files.read("/mesosc/bundles")?.split("\n");
  return lines?.flatMap((line) => {
    const [, state = "", json = ""] = /^(\w+) (.*)$/.exec(line) ?? [];
    const parsed = parseState(json);
    const [own] = "kind" in parsed ? [] : parsed;
    return own?.bundle !== undefined && own.cluster === cluster ? [{ record: own.bundle, state }] : [];
  });
}

function inspect(
  bundle: Bundle,
  tree: NodeTree,
  collected: NodeFiles,
  all: readonly Delivered[] | undefined,
): InspectedBundle {
  const planned = bundleRecord(bundle, fileDigests(tree));
  const delivered = all?.find(({ record }) => record.name === bundle.name);
  const files = bundleFiles(tree, bundle);
  const missing = files.filter(({ path }) => !isCollected(path, collected));
  const different = files.filter((file) => !missing.includes(file) && compareFile(file, collected) === "different");
  const subject = (some: typeof files, one: string, many: string): string =>
    `${formatList(some.map(({ path }) => path))} ${some.length === 1 ? one : many}`;

  if (delivered !== undefined && planned.files !== delivered.record.files && different.length + missing.length > 0)
    return { record: delivered.record, problem: "has changes that aren't rolled out" };
  const outOfSync = { ...planned, files: delivered === undefined ? otherFiles : driftedFiles };
  if (different.length > 0)
    return { record: outOfSync, problem: `${subject(different, "differs", "differ")} from the cluster file` };
  const unknown = { ...planned, files: undefined };
  if (missing.length > 0 && all === undefined)
    return { record: unknown, problem: `${subject(missing, "was", "were")} not collected` };
  if (missing.length === files.length && delivered === undefined)
    return { record: undefined, problem: "isn't installed" };
  if (missing.length > 0) return { record: outOfSync, problem: `${subject(missing, "is", "are")} missing` };
  if (delivered?.state === "inactive") {
    const problem = isFirewall(bundle)
      ? "its table is missing or modified, or its service is stopped"
      : "is installed, but not active";
    return { record: outOfSync, problem };
  }
  if (delivered?.state === "unknown") return { record: unknown, problem: "the check whether it is active timed out" };
  if (isCollected(temporaryRulesPath(bundle.name), collected)) {
    const record = { ...planned, settings: { ...planned.settings, [temporaryRules]: "loaded" } };
    return { record, problem: "still has the temporary rules of an unfinished rollout" };
  }
  // Equal files imply equal settings, unless a secret is missing.
  return { record: files.every(({ content }) => isKnown(content)) ? planned : (delivered?.record ?? planned) };
}
