// Keeps the other files of a CI runner, such as its credentials, out of the plan that is posted on a pull request.
import { relative, resolve, sep } from "node:path";
import type { Analysis } from "../../../../compiler/analysis.ts";
import { foldersAbove } from "../../../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../../../compiler/workspace/real-disk.ts";

/** The real paths of the files that the cluster reads from outside the repository of `file`, other than secrets and certificates. */
export function outsideFiles({ sources, host }: Analysis, file: string, folder: string): readonly string[] {
  const root = foldersAbove(realDisk, realDisk.identity(resolve(folder, file))).at(-1) ?? sep;
  const read = [...(host.filesRead ?? [])].flatMap(([path, { isSecret }]) => (isSecret ? [] : path));
  const paths = [...sources.map(({ uri }) => resolve(folder, uri)), ...read].map((path) => realDisk.identity(path));
  const isOutside = (path: string): boolean => /(?:^|[\\/])(?:\.\.|\.git)[\\/]/.test(relative(root, path));
  return paths.filter((path) => isOutside(path) && !/\.(?:crt|pem)$/.test(path));
}
