// Imports a daemon's own files into a state of the playground.
import { memoryDisk } from "../../src/surfaces/library/memory-disk.ts";
import { linkedBuiltinTargets } from "../../src/compiler/workspace/workspace.ts";
import type { ImportResult } from "../../src/readers/import/import-cluster.ts";
import { importLooseFiles } from "../../src/readers/import/loose-files/import-loose-files.ts";
import { inferClusters } from "../../src/readers/import/loose-files/infer-clusters.ts";
import { Secret } from "../../src/support/secret.ts";
import { userFilesOn } from "../../src/readers/import/loose-files/disk-files.ts";
import type { State } from "./state.ts";

/** Null if the files configure no daemon. */
export function importTexts({ files }: State): State | null {
  const texts = new Map(Object.entries(files).map(([path, text]) => [`/${path}`, text]));
  const disk = userFilesOn(memoryDisk(texts));
  const targets = linkedBuiltinTargets();
  const [largest, ...others] = inferClusters({ files: [...texts.keys()], folders: [] }, disk, targets).clusters;
  if (largest === undefined) return null;
  return stateOf(importLooseFiles([largest, ...others], disk, { name: "imported", targets }));
}

/** Playground links contain the files, so secrets are omitted. */
export function stateOf({ text, files }: ImportResult): State {
  const beside = files.flatMap(({ path, content }) => (content instanceof Secret ? [] : [[path, content] as const]));
  return { files: { "cluster.mesos": text, ...Object.fromEntries(beside) } };
}
