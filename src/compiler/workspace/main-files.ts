// Decides which of a project's files are the main files of clusters, and which are only included.
import { memoize } from "../../support/memoize.ts";
import { findAmendments } from "../link/amend/amendments.ts";
import { inheritanceOf } from "../link/amend/inheritance.ts";
import { parseFiles, type FindFiles, type FoundFile } from "../link/includes.ts";
import type { Source } from "../text/source.ts";

/** Finds the main files among `files`. Maps the real path of each to the real paths of itself and its includes. */
export function findMainFiles(
  files: readonly FoundFile[],
  findFor: (main: FoundFile) => FindFiles,
): ReadonlyMap<string, ReadonlySet<string>> {
  const reachable = new Map(files.map((file) => [file.identity, reachableFrom(file, findFor(file))]));
  const included = new Set([...reachable].flatMap(([main, reached]) => [...reached].filter((file) => file !== main)));
  for (const base of files.flatMap((file) => baseOf(file, findFor(file)) ?? [])) included.delete(base.identity);
  const mainFiles = new Map([...reachable].filter(([main]) => !included.has(main)));
  const covered = new Set(mainFiles.values().flatMap((reached) => reached));
  // In an include cycle every file is included: the one that declares the cluster is the main file.
  const declaresCluster = ({ source }: FoundFile): number => Number(/^[ \t]*cluster\s/m.test(source.text));
  for (const { identity } of [...files].sort((left, right) => declaresCluster(right) - declaresCluster(left))) {
    const reached = reachable.get(identity);
    if (reached === undefined || covered.has(identity)) continue;
    mainFiles.set(identity, reached);
    for (const file of reached) covered.add(file);
  }
  return mainFiles;
}

/** Avoids parsing most files. Cached, because the editor looks for the main files again after each edit. */
const mayInclude = memoize(({ text }: Source) => text.includes("include"));

/** A cluster that another one amends is both an included file and a main file. */
function baseOf(main: FoundFile, find: FindFiles): FoundFile | undefined {
  if (!mayInclude(main.source)) return undefined;
  const { files, includes } = parseFiles(main, find);
  const amendments = findAmendments(files, includes, () => undefined);
  return inheritanceOf(files, includes, amendments)?.base;
}

/** The real paths of a file and of the files that it includes. */
export function reachableFrom(main: FoundFile, find: FindFiles): ReadonlySet<string> {
  const reached = new Set([main.identity]);
  if (!mayInclude(main.source)) return reached;
  parseFiles(main, (pattern, from) => {
    const found = find(pattern, from);
    if (!("reason" in found)) for (const { identity } of found) reached.add(identity);
    return found;
  });
  return reached;
}
