// Puts the keys and CAs that the hosts use back into the certificate directory.
import { sha256 } from "../../compiler/emit/digest.ts";
import { certificateFiles, chainFile, isNewer } from "../../compiler/model/tls/certificates.ts";
import { readCertificates } from "./containers.ts";
import type { CertificateDirectory } from "./directory.ts";
import { chainPem } from "./inventory.ts";
import { PREVIOUS, RECOVERED } from "./layout.ts";

export interface DeployedFile {
  /** Its name in the certificate directory. */
  readonly file: string;
  readonly content: Buffer;
  /** False if it was deployed without `tls = true`. Such a certificate can be separate from its key. */
  readonly isIssued: boolean;
}

/** A deployed key replaces only an older one. Whichever version isn't current goes to previous/, where rollouts find it. */
export function restoreDeployed(directory: CertificateDirectory, deployed: readonly DeployedFile[]): void {
  const archive = (file: string, content: Buffer): void =>
    directory.write(`${PREVIOUS}/${RECOVERED}${sha256(content).slice(0, 8)}/${file}`, content);
  for (const { file, content, isIssued } of deployed) {
    const current = directory.read(file);
    if (current?.equals(content) === true) continue;
    const isCa = file === certificateFiles.ca;
    const chain = readCertificates(content);
    if (!isIssued || (current !== undefined && (isCa || !isNewer(chain, readCertificates(current))))) {
      archive(file, content);
      continue;
    }
    if (current !== undefined) archive(file, current);
    directory.write(file, content);
    if (!isCa) directory.write(chainFile(file), chainPem(chain));
  }
}
