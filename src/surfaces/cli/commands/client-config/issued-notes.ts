// The notes of `mesosc client-config` about the files that `mesosc certs` issues for a client.
import { existsSync } from "node:fs";
import { isAbsolute, join, relative } from "node:path";
import { clientCertificate } from "../../../../compiler/model/tls/certificates.ts";
import type { ClientFiles } from "../../../../compiler/model/clients/client-files.ts";
import type { Client } from "../../../../compiler/model/clients/client.ts";
import type { Cluster } from "../../../../compiler/model/cluster.ts";
import { companionsOf, TRUST } from "../../../../operations/certs/layout.ts";

/** How to obtain each of the client's files, by its path on the client's hosts. `folder` is the working directory. */
export function issuedNotes(
  name: string,
  files: ClientFiles,
  declared: Client | undefined,
  cluster: Cluster,
  folder: string,
): ReadonlyMap<string, string> {
  const { directory, root } = cluster.certificates;
  const source = (file: string): string => join(isAbsolute(directory) ? root : relative(folder, root), file);
  const copy = (file: string, path: string): string => `copy ${source(file)} to ${path}`;
  const notes = new Map([[files.trustStore, copy(TRUST, files.trustStore)]]);
  const own = declared && clientCertificate(declared, cluster)?.file;
  if (own === undefined) {
    const step = declared === undefined ? `declare \`client ${name}\`` : `set \`tls = true\` for client ${name}`;
    for (const path of [files.keyStore, files.pkcs12KeyStore])
      notes.set(path, `to get a certificate for ${path}, ${step} and run \`mesosc certs\``);
    return notes;
  }
  const { chain, keyStore, trustStore, password } = companionsOf(own);
  // A checkout without keys has only the chain.
  const isIssued = [own, chain].some((file) => existsSync(join(root, file)));
  const firstStep = isIssued ? "" : "run `mesosc certs`, and ";
  return notes
    .set(files.keyStore, `${firstStep}${copy(own, files.keyStore)}, readable only by the client's user`)
    .set(
      files.pkcs12TrustStore,
      `run \`mesosc certs --pkcs12 ${name}\`, and ${copy(trustStore, files.pkcs12TrustStore)}`,
    )
    .set(files.pkcs12KeyStore, `${copy(keyStore, files.pkcs12KeyStore)}; STORE_PASSWORD is in ${source(password)}`);
}
