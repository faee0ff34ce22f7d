// Identifies the CA that signed a certificate. Records are also built in browsers, which don't have `node:crypto`.
import { AsnParser } from "@peculiar/asn1-schema";
import { AuthorityKeyIdentifier, Certificate, id_ce_authorityKeyIdentifier } from "@peculiar/asn1-x509";
import { tryTo } from "./try-to.ts";

/**
 * The ID of the key that signed a certificate (RFC 5280, 4.2.1.1). A name isn't enough: a new CA can reuse it.
 * The certificate and the ID are in Base64. Undefined if the certificate is damaged, or has no such ID.
 */
export function issuerKeyOf(certificate: string): string | undefined {
  return tryTo(() => {
    const der = Uint8Array.from(atob(certificate), (byte) => byte.codePointAt(0) ?? 0);
    const { extensions } = AsnParser.parse(der, Certificate).tbsCertificate;
    const extension = extensions?.find(({ extnID }) => extnID === id_ce_authorityKeyIdentifier);
    const id = extension && AsnParser.parse(extension.extnValue, AuthorityKeyIdentifier).keyIdentifier;
    return id && btoa(String.fromCodePoint(...new Uint8Array(id.buffer)));
  });
}
