// Finds the certificates and keys in a PEM file, without parsing them.

const certificate = /-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g;

/** Each certificate in Base64, without white space. */
export function certificatesIn(pem: string): readonly string[] {
  const found = pem.matchAll(certificate);
  return Array.from(found, ([, body = ""]) => body.replaceAll(/\s/g, ""));
}

export function hasOnlyCertificates(text: string): boolean {
  return text.replaceAll(certificate, "").trim() === "";
}

export function hasPrivateKey(text: string): boolean {
  return /^-----BEGIN [A-Z ]*PRIVATE KEY-----/m.test(text);
}
