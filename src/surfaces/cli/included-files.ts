// Tells the clusters among the files of a search from the files that those clusters include.
import { resolve } from "node:path";
import type { Analysis } from "../../compiler/analysis.ts";
import type { Source } from "../../compiler/text/source.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";

/** Returns a test of whether a file is part of one of the clusters, under any of its names. */
export function sourceTest(analyses: readonly Analysis[], folder: string): (file: string) => boolean {
  const paths = new Set(analyses.flatMap(({ sources }) => sources.map(({ uri }) => realPath(uri, folder))));
  return (file) => paths.has(realPath(file, folder));
}

function realPath(file: string, folder: string): string {
  return realDisk.identity(resolve(folder, file));
}

/**
 * A glob also matches the files that a cluster file includes. Those aren't complete clusters, so their own analyses are dropped.
 * The exception is the base that another cluster amends.
 */
export function withoutIncludedFiles(analyses: readonly Analysis[], folder: string): Analysis[] {
  const path = (source: Source) => realPath(source.uri, folder);
  const includedPaths = new Set(analyses.flatMap(({ sources: [, ...included] }) => included.map(path)));
  for (const { inheritance } of analyses)
    if (inheritance?.base !== undefined) includedPaths.delete(path(inheritance.base.source));
  return analyses.filter(({ sources: [main] }) => main === undefined || !includedPaths.has(path(main)));
}
