// Creates keys, certificates and signing requests.
// @peculiar/x509 requires this polyfill.
import "reflect-metadata";
import * as x509 from "@peculiar/x509";
import { createPublicKey, generateKeyPair, randomBytes, webcrypto, X509Certificate, type KeyObject } from "node:crypto";
import { promisify } from "node:util";
import { ipv6Groups, isIPv4 } from "../../compiler/catalog/ip-address.ts";
import type { RequiredCertificate } from "../../compiler/model/tls/certificates.ts";
import { tryTo } from "../../support/try-to.ts";

export interface Issuer {
  readonly key: KeyObject;
  readonly certificate: X509Certificate;
}

/** In milliseconds since the epoch. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

const signingAlgorithm = { name: "RSASSA-PKCS1-v1_5", hash: "SHA-256" };
const { keyCertSign, cRLSign, digitalSignature, keyEncipherment } = x509.KeyUsageFlags;

/** RSA, because Mesos' default ciphers accept no other type. Runs in Node's thread pool. */
export async function createKey(modulusLength = 2048): Promise<KeyObject> {
  return (await promisify(generateKeyPair)("rsa", { modulusLength })).privateKey;
}

export function keyPem(key: KeyObject): string {
  return key.export({ type: "pkcs8", format: "pem" });
}

export function publicKeyOf(key: KeyObject): Buffer<ArrayBuffer> {
  return (key.type === "public" ? key : createPublicKey(key)).export({ type: "spki", format: "der" });
}

function signingKeyOf(key: KeyObject): Promise<webcrypto.CryptoKey> {
  const der = key.export({ type: "pkcs8", format: "der" });
  return webcrypto.subtle.importKey("pkcs8", der, signingAlgorithm, false, ["sign"]);
}

async function keyPairOf(key: KeyObject): Promise<webcrypto.CryptoKeyPair> {
  const publicKey = await webcrypto.subtle.importKey("spki", publicKeyOf(key), signingAlgorithm, true, ["verify"]);
  return { publicKey, privateKey: await signingKeyOf(key) };
}

/** RFC 5280 limits each of these attributes to 64 characters. */
function distinguishedName(attributes: Readonly<Record<string, string>>): x509.Name {
  return new x509.Name(
    Object.entries(attributes).map(([type, value]) => ({ [type]: [{ utf8String: value.slice(0, 64) }] })),
  );
}

export async function createCa(cluster: string, { from, to }: Period): Promise<Issuer> {
  const key = await createKey(3072);
  const created = await x509.X509CertificateGenerator.createSelfSigned({
    // ZooKeeper indexes a PEM trust store by subject, so the old and the new CA need different names.
    name: distinguishedName({ O: cluster, CN: `mesosc CA ${randomBytes(4).toString("hex")}` }),
    notBefore: new Date(from),
    notAfter: new Date(to),
    keys: await keyPairOf(key),
    signingAlgorithm,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(keyCertSign | cRLSign, true),
      await x509.SubjectKeyIdentifierExtension.create(publicKeyOf(key)),
    ],
  });
  return { key, certificate: new X509Certificate(Buffer.from(created.rawData)) };
}

/** The extended key usages that a certificate needs, with their object identifiers. */
export function usagesOf({ kind }: RequiredCertificate): Readonly<Record<string, string>> {
  const { serverAuth, clientAuth } = x509.ExtendedKeyUsage;
  return kind === "node" ? { serverAuth, clientAuth } : { clientAuth };
}

/** The address without a zone and without abbreviations. */
export function fullAddress(address: string): string {
  if (isIPv4(address)) return address;
  const groups = ipv6Groups(address.replace(/%.*/, ""));
  return groups.map((group) => group.toString(16)).join(":");
}

function extensionsOf(required: RequiredCertificate): x509.Extension[] {
  const names = [
    ...required.dnsNames.map((value) => ({ type: "dns", value }) as const),
    ...required.ipAddresses.map((address) => ({ type: "ip", value: fullAddress(address) }) as const),
  ];
  return [
    new x509.BasicConstraintsExtension(false, undefined, true),
    new x509.KeyUsagesExtension(digitalSignature | keyEncipherment, true),
    new x509.ExtendedKeyUsageExtension(Object.values(usagesOf(required))),
    ...(names.length === 0 ? [] : [new x509.SubjectAlternativeNameExtension(names)]),
  ];
}

export type Sign = (required: RequiredCertificate, key: KeyObject) => Promise<X509Certificate>;

export async function createSigner(issuer: Issuer, cluster: string, { from, to }: Period): Promise<Sign> {
  const ca = new x509.X509Certificate(issuer.certificate.raw);
  const caKeyId = ca.getExtension(x509.SubjectKeyIdentifierExtension)?.keyId;
  const signingKey = await signingKeyOf(issuer.key);
  return async (required, key) => {
    const publicKey = new x509.PublicKey(publicKeyOf(key));
    const created = await x509.X509CertificateGenerator.create({
      // ACLs name a client by its whole subject, and zkCli splits them at commas.
      subject: distinguishedName({
        ...(required.kind !== "client" && { O: cluster, OU: required.kind }),
        CN: required.name,
      }),
      issuer: ca.subjectName,
      notBefore: new Date(from),
      notAfter: new Date(to),
      publicKey,
      signingKey,
      signingAlgorithm,
      extensions: [
        ...extensionsOf(required),
        await x509.SubjectKeyIdentifierExtension.create(publicKey),
        ...(caKeyId === undefined ? [] : [new x509.AuthorityKeyIdentifierExtension(caKeyId)]),
      ],
    });
    return new X509Certificate(Buffer.from(created.rawData));
  };
}

/** The attributes of a distinguished name, in order. */
export type Subject = Record<string, string[]>[];

/** The subject of a request or certificate, without the common name. Undefined if the file is damaged. */
export function subjectOf(kind: "request" | "certificate", pem: string): Subject | undefined {
  const parsed = tryTo(() => new (kind === "request" ? x509.Pkcs10CertificateRequest : x509.X509Certificate)(pem));
  return parsed?.subjectName.toJSON().filter((attribute) => !("CN" in attribute));
}

/** RFC 4519 requires IA5String for domain components, but the library defaults to PrintableString. */
function withStringType(attribute: Subject[number]): x509.JsonNameParams[number] {
  return attribute["DC"] === undefined ? attribute : { DC: attribute["DC"].map((ia5String) => ({ ia5String })) };
}

/** The same arguments produce the same text. */
export async function createRequest(required: RequiredCertificate, key: KeyObject, subject: Subject): Promise<string> {
  const commonName = required.dnsNames.find((name) => name.length <= 64) ?? required.name.slice(0, 64);
  const request = await x509.Pkcs10CertificateRequestGenerator.create({
    name: new x509.Name([...subject.map(withStringType), { CN: [commonName] }]),
    keys: await keyPairOf(key),
    signingAlgorithm,
    extensions: extensionsOf(required),
  });
  return `${request.toString("pem")}\n`;
}

export function isSignedWithSha1({ raw }: X509Certificate): boolean {
  const { hash } = new x509.X509Certificate(raw).signatureAlgorithm as { hash?: { name: string } };
  return hash?.name === "SHA-1";
}

/** The key usages that the certificate needs but excludes. Servers need `keyEncipherment` for RSA key exchange. */
export function missingKeyUsages({ raw }: X509Certificate, { kind }: RequiredCertificate): readonly string[] {
  const allowed = new x509.X509Certificate(raw).getExtension(x509.KeyUsagesExtension)?.usages ?? ~0;
  const needed = kind === "node" ? { digitalSignature, keyEncipherment } : { digitalSignature };
  return Object.entries(needed).flatMap(([name, flag]) => ((allowed & flag) === 0 ? [name] : []));
}
