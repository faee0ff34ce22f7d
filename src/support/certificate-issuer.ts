// Identifies the CA behind a PEM file. Records are also built in browsers, which don't have `node:crypto`.
import { tryTo } from "./try-to.ts";

/** Each certificate in Base64, without white space. */
export function certificatesIn(pem: string): readonly string[] {
  const found = pem.matchAll(/-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g);
  return Array.from(found, ([, body = ""]) => body.replaceAll(/\s/g, ""));
}

const [SEQUENCE, KEY_ID, EXTENSIONS] = [0x30, 0x80, 0xa3];

/** The object identifier 2.5.29.35. */
const authorityKeyIdentifier = "\x06\x03\x55\x1d\x23";

/** The ID of the key that signed a certificate (RFC 5280, 4.2.1.1), in Base64. A name isn't enough: a new CA can reuse it. */
export function issuerKeyOf(certificate: string): string | undefined {
  const der = tryTo(() => atob(certificate)) ?? "";
  const extensions = elementsIn(descend(der, [SEQUENCE, SEQUENCE, EXTENSIONS, SEQUENCE]));
  const extension = extensions.find(({ body }) => body.startsWith(authorityKeyIdentifier));
  const value = elementsIn(extension?.body ?? "").at(-1);
  return btoa(descend(value?.body ?? "", [SEQUENCE, KEY_ID])) || undefined;
}

interface Element {
  readonly tag: number;
  readonly body: string;
}

/** Follows the first element with each tag. Empty if there is none. */
function descend(der: string, tags: readonly number[]): string {
  return tags.reduce((bytes, wanted) => elementsIn(bytes).find(({ tag }) => tag === wanted)?.body ?? "", der);
}

function elementsIn(der: string): readonly Element[] {
  const elements: Element[] = [];
  let at = 0;
  const next = (): number => der.codePointAt(at++) ?? 0;
  while (at < der.length) {
    const [tag, first] = [next(), next()];
    let length = first < 0x80 ? first : 0;
    for (let bytes = first - 0x80; bytes > 0; bytes--) length = length * 256 + next();
    elements.push({ tag, body: der.slice(at, at + length) });
    at += length;
  }
  return elements;
}
