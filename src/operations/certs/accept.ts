// Verifies and installs the certificates that a company's CA has signed.
import { expiryOf } from "../../support/pem.ts";
import type { KeyObject, X509Certificate } from "node:crypto";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { outputProblem } from "../../compiler/emit/problem.ts";
import { certificateFiles } from "../../compiler/model/tls/certificates.ts";
import { decodeText } from "../../compiler/text/decode.ts";
import { assess, buildPath, distinct, isRoot, shortName, type Certificates } from "./assess.ts";
import { rejected } from "./codes.ts";
import { readCertificates } from "./containers.ts";
import {
  assessEntry,
  chainPem,
  hasCa,
  install,
  pathOf,
  readKey,
  replaceCa,
  type Entry,
  type Inventory,
} from "./inventory.ts";
import { relatedFilesOf } from "./layout.ts";
import { isSignedWithSha1, keyPem, missingKeyUsages, publicKeyOf } from "./x509.ts";
import { Duplex, PassThrough, type Readable, type Writable } from "node:stream";
import type { ReadableWritablePair } from "node:stream/web";
import { connect, createServer, type TLSSocket } from "node:tls";

export interface DeliveredFile {
  readonly path: string;
  readonly content: Buffer;
  /** The directory that the operator named instead of this file. */
  readonly directory?: string;
}

interface Owner {
  readonly entry: Entry;
  readonly key: KeyObject;
}

interface Candidate extends Owner {
  readonly leaf: X509Certificate;
  /** From the leaf to the root. */
  readonly path: Certificates;
}

interface Rejection {
  readonly reason: string;
  readonly help: string;
}

/** A delivered root is only trusted if the directory has no CA yet, or with `newCa`. */
export async function acceptCertificates(
  inventory: Inventory,
  files: readonly DeliveredFile[],
  newCa: boolean,
): Promise<void> {
  const { directory, entries } = inventory;
  const delivered = readDelivery(inventory, files);
  const cas = distinct(delivered.map(({ certificate }) => certificate).filter(({ ca }) => ca));
  const issuers = distinct([...cas, ...entries.flatMap(({ chain }) => chain.slice(1))]);
  const trusted = newCa || !hasCa(directory) ? cas.filter(isRoot) : inventory.trusted;
  const owners = ownersByKey(inventory);
  const chosen = new Map<Entry, Candidate>();
  for (const { file, certificate: leaf } of delivered) {
    const owner = owners.get(keyId(leaf.publicKey));
    if (owner === undefined) {
      const reason = `the certificate "${shortName(leaf.subject)}" matches no key in ${directory.displayPath()}`;
      if (!leaf.ca)
        reject(inventory, file, { reason, help: `have the requests in ${directory.displayPath("requests")} signed` });
      continue;
    }
    const candidate = { ...owner, leaf, path: buildPath(leaf, issuers, trusted) };
    const rejection = await verify(candidate, trusted, inventory);
    if (rejection !== undefined)
      reject(inventory, file, {
        ...rejection,
        reason: `the certificate of ${owner.entry.required.name} ${rejection.reason}`,
      });
    else if (isBetter(candidate, chosen.get(owner.entry))) chosen.set(owner.entry, candidate);
  }
  if (chosen.size === 0 && inventory.problems.length === 0) {
    const named = new Set(files.map((file) => file.directory ?? file.path));
    const [reason, help] =
      delivered.length === 0
        ? ["found no certificates", formatHelp]
        : ["found only CA certificates", "pass the signed certificates and their CAs in the same command"];
    reject(inventory, formatList([...named]), { reason, help });
  }
  if (adoptRoots(inventory, chosen)) for (const candidate of chosen.values()) installCandidate(inventory, candidate);
}

function reject({ problems }: Inventory, path: string, rejection: Rejection): void {
  problems.push(outputProblem(rejected, { path, ...rejection }));
}

const formatHelp = "pass signed certificates in PEM, DER or PKCS#7 format; unpack an archive first";

/** A directory can also have instructions, requests and keys. A damaged certificate must not pass for one of those. */
function shouldHaveCertificate({ path, content, directory }: DeliveredFile): boolean {
  const text = decodeText(content);
  if (directory === undefined || /BEGIN (?:CERTIFICATE|PKCS7)\W+MI/.test(text)) return true;
  return /\.(?:pem|crt|cert?|der|p7[bc]|ca-bundle)$/i.test(path) && !/BEGIN [A-Z\d ]*(?:REQUEST|KEY|CRL)-/.test(text);
}

function readDelivery(
  inventory: Inventory,
  files: readonly DeliveredFile[],
): readonly { file: string; certificate: X509Certificate }[] {
  return files.flatMap((file) => {
    const { path, content } = file;
    const certificates = readCertificates(content);
    if (certificates.length === 0 && shouldHaveCertificate(file)) {
      const reason = content.includes("CERTIFICATE REQUEST") ? "this is a signing request" : "no readable certificate";
      reject(inventory, path, { reason, help: formatHelp });
    }
    return certificates.map((certificate) => ({ file: path, certificate }));
  });
}

function keyId(key: KeyObject): string {
  return publicKeyOf(key).toString("base64");
}

/** Includes the current keys, because some CAs renew a certificate from its original request. */
function ownersByKey({ directory, entries }: Inventory): ReadonlyMap<string, Owner> {
  const owners = new Map<string, Owner>();
  for (const entry of entries) {
    for (const key of [entry.key, readKey(directory, relatedFilesOf(entry.required.file).requestKey)])
      if (key !== undefined) owners.set(keyId(key), { entry, key });
  }
  return owners;
}

/** Prefers the key of the request, and then the later expiry. */
function isBetter({ entry, key, path }: Candidate, other: Candidate | undefined): boolean {
  if (other === undefined) return true;
  return key === other.key ? expiryOf(path) > expiryOf(other.path) : key !== entry.key;
}

async function verify(
  { entry: { required }, key, leaf, path }: Candidate,
  trusted: Certificates,
  { directory, policy }: Inventory,
): Promise<Rejection | undefined> {
  const top = path.at(-1) ?? leaf;
  if (!isRoot(top)) {
    const reason = `has an incomplete chain: the CA "${shortName(top.issuer)}" is missing`;
    return { reason, help: "also pass the certificates of the root CA and all intermediate CAs to --accept" };
  }
  const { state, reason = "" } = assess(required, path, trusted, policy);
  if (state === "untrusted" && !trusted.some(isRoot)) {
    const file = directory.displayPath(certificateFiles.ca);
    return {
      reason: `${reason}, but ${file} ${trusted.length === 0 ? "is missing" : "has only intermediate CAs"}`,
      help: "put the root CA in that file, or add --new-ca to trust the root that you pass",
    };
  }
  if (state === "untrusted") {
    const help = "to replace the CA, accept all certificates in one command, with --new-ca";
    return { reason: `${reason}, which is not in ${directory.displayPath(certificateFiles.ca)}`, help };
  }
  if (state === "not-yet-valid") return { reason, help: "accept it after that time, or check this machine's clock" };
  if (state === "expired") return { reason, help: "ask your CA for a current certificate and chain" };
  const help = "ask your CA to sign the request again, with all of its subject alternative names and usages";
  if (state === "mismatched") return { reason, help };
  const usages = missingKeyUsages(leaf, required);
  if (usages.length > 0) return { reason: `lacks the key usage ${formatList(usages)}`, help };
  if (path.slice(0, -1).some(isSignedWithSha1))
    return { reason: "has a SHA-1 signature in its chain, which is too weak", help: "ask your CA to use SHA-256" };
  const credentials = { key: keyPem(key), cert: chainPem(path.slice(0, -1)), ca: top.toString() };
  const error = await handshakeError(credentials, required.kind === "node");
  if (error === undefined) return undefined;
  return {
    reason: `fails in a TLS handshake: ${error}`,
    help: "ask your CA to check the signature algorithm, and the constraints and usages of the issuing CA",
  };
}

/** Updates ca.pem if the certificates have a new root. Returns false if other certificates still need the old one. */
function adoptRoots(inventory: Inventory, chosen: ReadonlyMap<Entry, Candidate>): boolean {
  const { directory, entries, trusted } = inventory;
  const roots = distinct([...chosen.values()].flatMap(({ path }) => path.slice(-1)));
  if (roots.every((root) => trusted.some(({ raw }) => raw.equals(root.raw)))) return true;
  const left = entries.filter((entry) => entry.chain.length > 0 && !chosen.has(entry));
  if (left.length === 0) replaceCa(inventory, roots);
  else {
    reject(inventory, directory.displayPath(certificateFiles.ca), {
      reason: `can't replace the CA without new certificates for ${formatList(left.map(({ required }) => required.name))}`,
      help: "accept all certificates in one command; `mesosc certs --new-ca` writes the requests",
    });
  }
  return left.length === 0;
}

function installCandidate(inventory: Inventory, { entry, key, path }: Candidate): void {
  const { state } = assessEntry(entry, inventory);
  const isUsable = state === "valid" || state === "expiring";
  // The certificate was accepted before, or is older than the current one.
  if (key === entry.key && isUsable && expiryOf(path) <= expiryOf(pathOf(entry, inventory))) return;
  const { request, requestKey } = relatedFilesOf(entry.required.file);
  // A request with a different key may still be at the CA.
  const isAnswered = key !== entry.key;
  install(inventory, entry, key, path.slice(0, -1));
  entry.action = "accepted";
  if (isAnswered) for (const file of [request, requestKey]) inventory.directory.remove(file);
}

/** In PEM format. */
interface Credentials {
  readonly key: string;
  readonly cert: string;
  readonly ca: string;
}

/**
 * Verifies a certificate with a TLS handshake in memory, which applies all of OpenSSL's rules, such as name constraints.
 * The reason why a peer rejects the certificate, if it does. Both ends present the same certificate.
 */
async function handshakeError(credentials: Credentials, isServer: boolean): Promise<string | undefined> {
  const [up, down] = [new PassThrough(), new PassThrough()];
  // The types of Node.js omit this documented form of `from`.
  const joined = (readable: Readable, writable: Writable): Duplex =>
    Duplex.from({ readable, writable } as unknown as ReadableWritablePair);
  let client: TLSSocket | undefined;
  try {
    return await new Promise((resolve, reject) => {
      const server = createServer({ ...credentials, requestCert: true, rejectUnauthorized: false }, (peer) => {
        peer.on("error", reject);
        resolve(peer.authorized ? undefined : String(peer.authorizationError).toLowerCase().replaceAll("_", " "));
      });
      server.on("tlsClientError", reject).emit("connection", joined(up, down));
      const socket = joined(down, up);
      client = connect({ ...credentials, socket, rejectUnauthorized: isServer, checkServerIdentity: () => undefined });
      client.on("error", reject);
    });
  } catch (error) {
    return (error as Error).message.replace(/^.*::/, "");
  } finally {
    client?.destroy();
  }
}
