// For projects in which `certs` of mesosc 0.5 wrote private files next to the certificates, although the others are in secrets/.
// Without this, those files would stay there, and a backup of secrets/ would lack the current keys.
import { lstatSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listOwn, moveOwn, readOwn } from "../../../compiler/emit/own-files.ts";
import { pathExists } from "../../../compiler/emit/system.ts";
import { certificateFiles } from "../../../compiler/model/tls/certificates.ts";
import { isPrivate } from "../../certs/layout.ts";

interface Directories {
  /** Contains the certificates. */
  readonly root: string;
  /** Where private files belong. */
  readonly keyRoot: string;
}

export function findStrayKeys({ root, keyRoot }: Directories): readonly string[] {
  if (keyRoot === root) return [];
  const files = listOwn(root).filter((file) => isPrivate(file) && lstatSync(join(root, file)).isFile());
  // The user supplies the key of an offline CA for one run, so it must not end up in secrets/.
  const { caKey } = certificateFiles;
  const isOfflineCa = files.join() === caKey && !pathExists(join(keyRoot, caKey));
  return isOfflineCa ? [] : files.sort();
}

/** The files that the stray keys supersede are kept in `archive`, a subdirectory of `keyRoot`. */
export function moveStrayKeys(directories: Directories, archive: string): void {
  const { root, keyRoot } = directories;
  for (const file of findStrayKeys(directories)) {
    const superseded = readOwn(keyRoot, file);
    if (superseded?.equals(readFileSync(join(root, file))) === false)
      moveOwn([keyRoot, file], [keyRoot, `${archive}/${file}`], 0o600);
    // Last, so that an interruption loses nothing: a stray file has precedence for as long as it exists.
    moveOwn([root, file], [keyRoot, file], 0o600);
  }
}
