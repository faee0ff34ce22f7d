// Finds the certificates in a PEM file, without parsing them.

/** Each certificate in Base64, without white space. */
export function certificatesIn(pem: string): readonly string[] {
  const found = pem.matchAll(/-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g);
  return Array.from(found, ([, body = ""]) => body.replaceAll(/\s/g, ""));
}
