// Keeps the commands that rewrite the user's files inside the project, although includes and links can lead anywhere.
import { dirname, extname, join, relative, resolve } from "node:path";
import { isInGit } from "../../compiler/emit/output.ts";
import { isLink, refusal, requireOutsideGit } from "../../compiler/emit/own-files.ts";
import { isWithin } from "../../compiler/workspace/is-within.ts";
import { pathExists, physicalPath } from "../../compiler/emit/system.ts";
import { foldersAbove, textOnDisk } from "../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";

export const outsideProject = "it is outside the project; run the command in a directory that contains it";

/** Returns a test of whether a file is in the project of one of the operands, once its links are resolved. */
export function projectBounds(operands: readonly string[], folder: string): (file: string) => boolean {
  const projects = new Set((operands.length === 0 ? ["."] : operands).map((operand) => projectOf(operand, folder)));
  return (file) => {
    const path = physicalPath(resolve(folder, file));
    return [...projects].some((project) => isWithin(project, path) && !isInGit(`/${relative(project, path)}`));
  };
}

/** The operand's Git repository. Without one, the working directory if that contains the operand, or else the operand's directory. */
function projectOf(operand: string, folder: string): string {
  const path = resolve(folder, realDisk.kind(resolve(folder, operand)) ? operand : operand.replace(/[*?[{].*/s, "x"));
  const isDirectory = realDisk.kind(path) === "folder";
  const current = repositoryOf(folder);
  // The user has named this directory, even if it is a link to another repository.
  const linked = isDirectory && physicalPath(path) !== path ? repositoryOf(physicalPath(path)) : undefined;
  if (linked !== undefined && (current === undefined || !isWithin(physicalPath(current), linked))) return linked;
  // Any other link in a repository belongs to the checkout, so it doesn't choose a different project.
  const typed =
    current !== undefined && isWithin(current, path)
      ? current
      : repositoryOf(isDirectory && !isLink(path) ? path : dirname(path));
  if (typed !== undefined) return physicalPath(typed);
  const [directory, working] = [physicalPath(isDirectory ? path : dirname(path)), physicalPath(folder)];
  return repositoryOf(directory) ?? (isWithin(working, directory) ? working : directory);
}

function repositoryOf(directory: string): string | undefined {
  return foldersAbove(realDisk, join(directory, "any")).find((folder) => pathExists(join(folder, ".git")));
}

/**
 * The path of `-o FILE`. The user names the file, but a commit can replace it with a link to any other, such as a key. So the target
 * must have the same extension, or be empty, or have content that `isSameKind` accepts.
 */
export function outputFile(output: string, folder: string, isSameKind?: (text: string) => boolean): string {
  const path = resolve(folder, output);
  requireOutsideGit(path);
  const isInCheckout = isWithin(folder, path) || repositoryOf(dirname(path)) !== undefined;
  if (!isInCheckout || !isLink(path) || dirname(path) === "/dev") return path;
  const help = "remove the link, or pass its target to -o";
  if (realDisk.kind(path) === undefined) throw refusal(path, "is a broken link", help);
  if (!projectBounds([output], folder)(path)) throw refusal(path, "is a link to a file outside the project", help);
  if (extname(physicalPath(path)) === extname(path)) return path;
  const text = textOnDisk(realDisk, path);
  if (text === "" || (text !== undefined && isSameKind?.(text) === true)) return path;
  throw refusal(path, "is a link to a different kind of file", help);
}
