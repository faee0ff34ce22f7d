// Finds the nodes whose files `compile --node` leaves out of date.
import { digestWith, readKey } from "../emit/digest.ts";
import { entryOf, nodeEntry, readManifest } from "../emit/manifest.ts";
import type { Digest } from "../emit/output.ts";
import type { OutputLocation } from "../emit/state-file.ts";
import type { ClusterTrees } from "../generate/tree.ts";
import { isObject, itemsOf } from "../../support/json.ts";

export interface OutdatedNodes {
  /** A full compile would change their files. */
  readonly changed: readonly string[];
  /** They have files, but are no longer in the cluster file. */
  readonly removed: readonly string[];
}

/** Nodes that were never compiled have no files, so they aren't out of date. */
export function findOutdatedNodes(
  location: OutputLocation,
  trees: ClusterTrees,
  selected: ReadonlySet<string>,
): OutdatedNodes {
  const manifest = readManifest(location.root, location.shown);
  if (manifest === undefined || "code" in manifest) return { changed: [], removed: [] };
  // Without a key, no earlier digest of a secret can be confirmed.
  const digest: Digest = digestWith(readKey(location) ?? "");
  const changed: string[] = [];
  for (const tree of trees.nodes()) {
    const { node } = tree;
    const oldEntry = manifest.entries.get(node);
    if (oldEntry === undefined || selected.has(node)) continue;
    const entry = nodeEntry(tree, digest);
    if (entry !== oldEntry && listFiles(node, entry) !== listFiles(node, oldEntry)) changed.push(node);
  }
  const current = new Set(trees.nodeNames);
  return { changed, removed: [...manifest.entries.keys()].filter((node) => !current.has(node)) };
}

/** The rest of an entry also depends on the output format, and on where the cluster file sets each value. */
function listFiles(node: string, entry: string): string {
  const files = itemsOf(entryOf(node, entry)?.["files"]).filter(isObject);
  return JSON.stringify(files.map((file) => fileKeys.map((key) => file[key])));
}

const fileKeys = ["path", "mode", "owner", "group", "sha256", "hmac", "target"];
