// For manifests of mesosc 0.1, which have no digests of the files with secrets.
// Without this, the next compile would report those files as edited, and refuse to replace them.
import { lstatSync, type Stats } from "node:fs";
import { MANIFEST } from "../../emit/output.ts";

/** The manifest was written after all other files, so a newer file has been edited. */
export function isNewerThanManifest(file: Stats, root: string): boolean {
  return file.mtimeMs > lstatSync(`${root}/${MANIFEST}`).mtimeMs;
}
