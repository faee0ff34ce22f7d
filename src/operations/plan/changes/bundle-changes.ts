// Finds the bundles of node-level files that a rollout adds, changes or removes. None of that restarts a service.
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { bundleRecord, bundlesOn } from "../../../compiler/generate/bundles.ts";
import { installationsOn } from "../../../compiler/generate/installation.ts";
import type { Bundle } from "../../../compiler/generate/tree.ts";
import type { CheckedCluster, Node } from "../../../compiler/model/cluster.ts";
import { isSameValue } from "../../../readers/records/compare-values.ts";
import type { NotCompared } from "../../../readers/records/compare-settings.ts";
import { isFirewall, parseRule } from "../../../compiler/record/firewall-rules.ts";
import {
  driftedFiles,
  withoutLibraryDigest,
  type BundleRecord,
  type NodeRecord,
  type RecordText,
  type FileDigests,
} from "../../../compiler/record/record.ts";
import { groupBy, without } from "../../../support/group-by.ts";
import { memoizeLast, memoizeText } from "../../../support/memoize.ts";
import { missingIn, Secret } from "../../../support/secret.ts";
import { fileReasons, type Row } from "../output/change-table.ts";
import { describeSetting } from "../output/describe-change.ts";
import type { PlannedChange } from "./planned-change.ts";
import { isVersion07Digest } from "../../compat/plan/bundle-digests.ts";
import type { NameNodes } from "../../../compiler/link/names/name-sets.ts";

export interface BundleChange {
  readonly node: string;
  readonly name: string;
  /** The service that the files work with. */
  readonly service: string | undefined;
  readonly kind: "added" | "changed" | "removed";
  /** Empty for a bundle that is added or removed. */
  readonly differences: readonly Difference[];
  /** A reason for the change other than `differences`. `unknown` also applies if the host may not have the bundle yet. */
  readonly files?: "changed" | "drifted" | "unknown" | undefined;
  /** Whether only mesosc's own code changes, as it does after an upgrade of mesosc. */
  readonly isOwnCode?: boolean;
  /** Whether the new files are activated with commands. */
  readonly reloads: boolean;
}

interface Difference {
  readonly name: string;
  readonly before: RecordText | undefined;
  readonly after: RecordText | undefined;
}

export interface BundleComparison {
  readonly changes: readonly BundleChange[];
  readonly notCompared: readonly NotCompared[];
}

/** `deployed` has the nodes under their new names. Without `digestsOf`, only settings are compared. */
export function compareBundles(
  deployed: readonly NodeRecord[],
  cluster: CheckedCluster,
  digestsOf?: (node: Node) => FileDigests,
): BundleComparison {
  const changes: BundleChange[] = [];
  const notCompared: NotCompared[] = [];
  const remaining = new Map(deployed.map((node) => [node.name, node]));
  for (const node of cluster.nodes) {
    const host = remaining.get(node.name) ?? { bundles: [] };
    remaining.delete(node.name);
    const bundles = bundlesOf(cluster, node);
    for (const bundle of bundles) {
      const { service, onChange } = bundle;
      const change = { node: node.name, name: bundle.name, service, reloads: onChange.kind === "reload" };
      const previous = host.bundles?.find(({ name }) => name === bundle.name);
      if (previous === undefined) {
        changes.push({ ...change, kind: "added", differences: [], files: host.bundles ? undefined : "unknown" });
        continue;
      }
      const pairs = pairSettings(previous, bundle);
      const differences = pairs.filter((pair) => isSame(pair) === false);
      for (const { name, after } of pairs.filter((pair) => isSame(pair) === undefined)) {
        const missing = after instanceof Secret ? missingIn(after) : [];
        notCompared.push({ node: node.name, service: bundle.name, name, missing });
      }
      const planned = differences.length > 0 ? undefined : digestsOf && bundleRecord(bundle, digestsOf(node));
      const files = compareFiles(previous, planned);
      const isOwnCode = files === "changed" && differInLibraries(previous.files ?? "", planned?.files ?? "");
      if (differences.length > 0 || files !== undefined)
        changes.push({ ...change, kind: "changed", differences, files, isOwnCode });
    }
    const unwanted = host.bundles?.filter(({ name }) => !bundles.some((each) => each.name === name));
    changes.push(...removals(node.name, unwanted));
  }
  for (const { name, bundles, unreached } of remaining.values())
    if (unreached === undefined) changes.push(...removals(name, bundles));
  return { changes, notCompared };
}

export function bundlesOf(cluster: CheckedCluster, node: Node): readonly Bundle[] {
  return bundlesOn(installationsOn(cluster, node));
}

/** The names of the bundles before and after a rollout. */
export function bundleNames(cluster: CheckedCluster, deployed: readonly NodeRecord[]): readonly string[] {
  const planned = cluster.nodes.flatMap((node) => bundlesOf(cluster, node));
  return [...new Set([...planned, ...deployed.flatMap(({ bundles = [] }) => bundles)].map(({ name }) => name))];
}

function removals(node: string, bundles: readonly BundleRecord[] = []): readonly BundleChange[] {
  return bundles.map(({ name, service }) => ({
    node,
    name,
    service,
    kind: "removed",
    differences: [],
    reloads: false,
  }));
}

function pairSettings({ settings: before }: BundleRecord, { settings: after }: Bundle): readonly Difference[] {
  return Object.keys({ ...after, ...before }).map((name) => ({ name, before: before[name], after: after[name] }));
}

function isSame({ before, after }: Difference): boolean | undefined {
  return before !== undefined && after !== undefined && isSameValue(before, after);
}

/** `planned` is undefined if the digests don't have to be compared. */
function compareFiles({ files }: BundleRecord, planned: BundleRecord | undefined): BundleChange["files"] {
  if (files === driftedFiles) return "drifted";
  if (planned === undefined) return undefined;
  if (files === undefined || planned.files === undefined) return "unknown";
  return files === planned.files ? undefined : "changed";
}

/** Compares two different digests of a bundle whose settings are unchanged. */
function differInLibraries(before: string, after: string): boolean {
  const ownAfter = withoutLibraryDigest(after);
  const hasLibraries = ownAfter !== after;
  return hasLibraries && (withoutLibraryDigest(before) === ownAfter || isVersion07Digest(before));
}

/** The rows for the table of a plan. Nodes with the same change share a row. */
export function bundleRows(
  changes: readonly BundleChange[],
  services: readonly PlannedChange[],
  nameNodes: NameNodes,
): readonly Row[] {
  const reconfigured = new Set(
    services.filter((each) => each.changes.length > 0).map(({ node, service }) => `${node} ${service.name}`),
  );
  // Thousands of agents can share a rule that lists all of them.
  const describerOf = memoizeText(() => memoizeLast(describeRule));
  const describe = (change: BundleChange, each: Difference): readonly string[] =>
    isFirewall(change) ? describerOf(each.name)(each) : describeSetting(each.name, each);
  const rows = changes.map((change) => ({
    node: change.node,
    service: escapeControls(change.name),
    ...describeChange(
      change,
      change.differences.flatMap((each) => describe(change, each).map((line) => escapeControls(line))),
      reconfigured.has(`${change.node} ${change.service ?? ""}`),
    ),
  }));
  const groups = groupBy(rows, ({ service, lines, effect }) => [service, effect, ...lines].join("\n"));
  return [...groups.values()].map((group) => {
    const [{ service, lines, effect }] = group;
    return { nodes: nameNodes(group.map(({ node }) => node)), service, lines, effect };
  });
}

/** Shows only the ports and the sources that differ. */
function describeRule(difference: Difference): readonly string[] {
  const { name } = difference;
  const [before, after] = [parseRule(difference.before), parseRule(difference.after)];
  if (before === undefined || after === undefined) return describeSetting(name, difference);
  return (["ports", "sources"] as const).flatMap((part) => {
    const words = { before: without(before[part], after[part]), after: without(after[part], before[part]) };
    return words.before.length + words.after.length === 0 ? [] : describeSetting(`${name}:`, words);
  });
}

/** The files contain facts about their service, such as its port, so they usually change if `isReconfigured`. */
function describeChange(
  change: BundleChange,
  settings: readonly string[],
  isReconfigured: boolean,
): Pick<Row, "lines" | "effect"> {
  const { kind, service = "", files, reloads } = change;
  if (kind === "removed") return { lines: ["removed"], effect: "remove, no restart" };
  if (kind === "added")
    return { lines: [files === "unknown" ? "deployed files unknown" : "new"], effect: "install, no restart" };
  const reason =
    files === "changed" && isReconfigured ? `new settings of ${escapeControls(service)}` : files && fileReasons[files];
  const lines = reason === undefined ? settings : [...settings, reason];
  return { lines, effect: `${reloads ? "reload" : "update"}, no restart` };
}
