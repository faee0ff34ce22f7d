// Joins and splits absolute paths that are already normalized.

export function joinPath(folder: string, name: string): string {
  return folder === "/" ? `/${name}` : `${folder}/${name}`;
}

export function folderOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/")) || "/";
}

/** The deepest directory that contains all of these directories. */
export function findCommonFolder([first = "/", ...others]: readonly string[]): string {
  let common = first;
  for (const other of others) while (common !== "/" && !`${other}/`.startsWith(`${common}/`)) common = folderOf(common);
  return common;
}
