// For projects in which `certs` of mesosc 0.5 wrote private files next to the certificates, although the others are in secrets/.
// Without this, those files would stay there, and a backup of secrets/ would lack the current keys.
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { pathExists } from "../../../compiler/emit/system.ts";
import { certificateFiles } from "../../../compiler/model/tls/certificates.ts";
import { isPrivate } from "../../certs/layout.ts";
import { listFiles } from "../../certs/list-files.ts";

interface Directories {
  /** Contains the certificates. */
  readonly root: string;
  /** Where private files belong. */
  readonly keyRoot: string;
}

export function findStrayKeys({ root, keyRoot }: Directories): readonly string[] {
  if (keyRoot === root) return [];
  const files = listFiles(root).filter((file) => isPrivate(file) && fs.lstatSync(join(root, file)).isFile());
  // The user supplies the key of an offline CA for one run, so it must not end up in secrets/.
  const { caKey } = certificateFiles;
  const isOfflineCa = files.join() === caKey && !pathExists(join(keyRoot, caKey));
  return isOfflineCa ? [] : files.sort();
}

/** The files that the stray keys supersede are kept in `archive`, a subdirectory of `keyRoot`. */
export function moveStrayKeys(directories: Directories, archive: string): void {
  const { root, keyRoot } = directories;
  for (const file of findStrayKeys(directories)) {
    const [stray, inSecrets] = [join(root, file), join(keyRoot, file)];
    const content = fs.readFileSync(stray);
    const superseded = pathExists(inSecrets) ? fs.readFileSync(inSecrets) : content;
    if (!superseded.equals(content)) writePrivate(join(keyRoot, archive, file), superseded);
    writePrivate(inSecrets, content);
    // Last, so that an interruption loses nothing: a stray file has precedence for as long as it exists.
    fs.unlinkSync(stray);
  }
}

function writePrivate(path: string, content: Buffer): void {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, content, { mode: 0o600, flush: true });
}
