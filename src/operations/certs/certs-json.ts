// The output of `mesosc certs --format json`. `npm run generate` derives its JSON Schema from these types.

export interface CertsJson {
  readonly cluster: string;
  readonly directory: string;
  /** Has the private files: the directory to back up. */
  readonly keyDirectory: string;
  /** The private files that were in `directory` instead, as version 0.5 leaves them. Omitted if there were none. */
  readonly strayKeys?: { readonly files: readonly string[]; readonly moved: boolean };
  readonly issuer: "mesosc" | "external";
  /** The trusted CAs, the required certificates, and then the unused ones. */
  readonly certificates: readonly CertificateJson[];
  /** Whether trust.pem had the right CAs. Only `--check` reports `outdated`. */
  readonly trust: "current" | "written" | "outdated";
  /** The directory with the files that this run replaced. */
  readonly archive: string | null;
  readonly problems: readonly ProblemJson[];
}

/** `mismatched`: wrong names or usages. `untrusted`: not from a CA in ca.pem. `unused`: no longer needed. */
export type CertificateState =
  | "valid"
  | "missing"
  | "expiring"
  | "expired"
  | "not-yet-valid"
  | "mismatched"
  | "untrusted"
  | "unused";

export interface CertificateJson {
  readonly kind: "ca" | "node" | "client" | "mesosc";
  readonly name: string;
  /** Relative to `directory`, like the other paths. */
  readonly file: string;
  /** After this run. */
  readonly state: CertificateState;
  /** What this run did. */
  readonly action: "issued" | "renewed" | "accepted" | "requested" | null;
  /** The reason for the action, or details of the state. */
  readonly reason: string | null;
  /** The earliest expiry in the certificate's chain, in ISO 8601 format. */
  readonly expires: string | null;
  /** SHA-256. */
  readonly fingerprint: string | null;
  /** In RFC 2253 order: `CN=solr,O=Example`. */
  readonly subject: string | null;
  /** Set if this run replaced a certificate with a different subject. */
  readonly previousSubject: string | null;
  /** The DNS names and IP addresses in the certificate. */
  readonly names: readonly string[];
  /** Whether the private key is in the directory. */
  readonly hasKey: boolean;
  /** The signing request that is waiting for the CA. */
  readonly request: string | null;
  readonly pkcs12: StoresJson | null;
}

export interface StoresJson {
  readonly keyStore: string;
  readonly trustStore: string;
  readonly passwordFile: string;
  /** Only `--check` reports `outdated`. */
  readonly state: "current" | "written" | "outdated";
}

export interface ProblemJson {
  readonly code: string;
  readonly message: string;
  readonly help: string | null;
}
