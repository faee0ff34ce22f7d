// A key or truststore that a phase can deploy although the cluster file doesn't refer to it.
import { certificatesIn } from "../../../support/pem-text.ts";
import { Secret, type Text } from "../../../support/secret.ts";

/** As a record value, it equals the `contentValue` of its text. */
export class PemFile extends Secret {
  /** A secret only if the file has a key, because other users on the host may need the CAs. */
  readonly content: Text;
  /** In Base64. */
  readonly certificates: readonly string[];

  constructor(text: string) {
    super(text.replace(/\n$/, ""));
    this.content = text.includes("PRIVATE KEY-----") ? new Secret(text) : text;
    this.certificates = certificatesIn(text);
  }
}

/** The same certificates always give the same file, so that the next plan can recognize it by its digest. */
export function truststoreOf(certificates: readonly string[]): PemFile {
  return chainOf([...new Set(certificates)].sort());
}

export function chainOf(certificates: readonly string[]): PemFile {
  const blocks = certificates.map(
    (each) => `-----BEGIN CERTIFICATE-----\n${each.replaceAll(/.{1,64}/g, "$&\n")}-----END CERTIFICATE-----\n`,
  );
  return new PemFile(blocks.join(""));
}
