// The files that only `mesosc certs` uses. The compiler's files are in `certificateFiles`.
import { chainFile } from "../../compiler/model/tls/certificates.ts";

export const PREVIOUS = "previous";

/** The start of the name of a directory in `PREVIOUS` that has a file from the hosts. */
export const RECOVERED = "recovered-";
export const TRUST = "trust.pem";

export interface RelatedFiles {
  readonly chain: string;
  readonly request: string;
  readonly requestKey: string;
  readonly keyStore: string;
  readonly trustStore: string;
  /** Of both stores. A client has stores as long as this file exists. */
  readonly password: string;
}

/** The files that belong to a certificate's PEM file. */
export function relatedFilesOf(file: string): RelatedFiles {
  const stem = file.replace(/\.pem$/, "");
  return {
    chain: chainFile(file),
    request: `requests/${stem}.csr`,
    // Not next to the requests, so that their directory can be sent to the CA.
    requestKey: `${stem}.pending.key`,
    keyStore: `${stem}.p12`,
    trustStore: `${stem}.truststore.p12`,
    password: `${stem}.password`,
  };
}

/** The lines of .gitignore, which cover the files of `isPrivate` and temporary files. */
export const ignorePatterns: readonly string[] = [
  // Many repositories ignore all *.pem and *.crt files, but `--check` needs these.
  "!/ca.pem",
  "!/trust.pem",
  "!*.crt",
  "/previous/**",
  "!/previous/**/",
  "!/previous/**/ca.pem",
  "*.key",
  "*.p12",
  "*.password",
  "mesosc.pem",
  "**/nodes/*.pem",
  "**/clients/*.pem",
  ".mesosc-*",
];

export function isPrivate(file: string): boolean {
  return /\.(?:key|p12|password)$|(?:^|\/)(?:mesosc|(?:nodes|clients)\/[^/]+)\.pem$/.test(file);
}
