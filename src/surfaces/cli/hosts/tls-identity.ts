// Reads the files with which mesosc connects to services that have `tls = true`.
//
// `mesosc certs` keeps the public files in `root`. The private ones are in `keys.root`, unless the cluster file names one
// directory for both. Until a new CA is rolled out, the services only accept the certificates of the old one, so earlier versions
// are read too:
//
//     mesosc.pem, ca.pem   the current client certificate with its key, and the current CA
//     previous/            those from before the last change of the CA
//     previous/N/          archived files; a higher number is more recent
//     previous/recovered-…/   files that `mesosc certs --recover` has fetched from the hosts
import { join } from "node:path";
import { certificateFiles } from "../../../compiler/model/tls/certificates.ts";
import type { Cluster } from "../../../compiler/model/cluster.ts";
import { realDisk } from "../../../compiler/workspace/real-disk.ts";
import { relatedFilesOf, PREVIOUS, RECOVERED } from "../../../operations/certs/layout.ts";
import type { TlsIdentity } from "../../../operations/status/probe/service.ts";
import { issuerKeyOf } from "../../../support/certificate-issuer.ts";
import { certificatesIn } from "../../../support/pem-text.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { readPem } from "../../../support/pem.ts";
import { Secret } from "../../../support/secret.ts";
import { tryTo } from "../../../support/try-to.ts";

/** Omits missing files, because not every service requires them. */
export function readTlsIdentity({ certificates: { root, keys } }: Cluster): TlsIdentity {
  const roots = [root, ...(keys === undefined ? [] : [keys.root])];
  const read = (...path: readonly string[]): string | undefined =>
    roots.flatMap((each) => tryTo(() => realDisk.text(join(each, ...path))) ?? [])[0];
  const names = roots.flatMap((each) => realDisk.entries(join(each, PREVIOUS))).map(({ name }) => name);
  const runs = names.map(Number).filter(Number.isInteger);
  const archives = [...runs.sort((left, right) => right - left), ...names.filter((name) => name.startsWith(RECOVERED))];
  const newestFirst = ["", PREVIOUS, ...archives.map((name) => `${PREVIOUS}/${name}`)];
  const versionsOf = (file: string): readonly string[] => newestFirst.flatMap((each) => read(each, file) ?? []);
  // The certificates are tried in turn, but only the newest one from each CA.
  const onePerCa = firstOfEach(
    versionsOf(certificateFiles.mesosc),
    (pem) => issuerKeyOf(certificatesIn(pem)[0] ?? "") ?? pem,
  );
  return {
    clientCertificates: onePerCa.map((pem) => new Secret(pem)),
    authorities: versionsOf(certificateFiles.ca).flatMap((pem) => readPem(pem).certificates),
    // The public copy of a node's certificate, without its key.
    issuedChain: (node) => read(relatedFilesOf(certificateFiles.node(node)).chain),
  };
}
