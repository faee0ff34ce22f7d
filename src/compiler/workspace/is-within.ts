// Compares paths without reading the disk, so that it also works in a browser.
import { isAbsolute, relative, sep } from "node:path";

/** Whether a path is the directory, or is below it. Doesn't resolve links. */
export function isWithin(folder: string, path: string): boolean {
  const rest = relative(folder, path);
  return rest.split(sep)[0] !== ".." && !isAbsolute(rest);
}
