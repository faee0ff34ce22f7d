// The certificates and keys in the directory, as one run of `mesosc certs` reads and replaces them.
import { expiryOf } from "../../support/pem.ts";
import { isUtf8 } from "node:buffer";
import { createPrivateKey, type KeyObject } from "node:crypto";
import type { OutputProblem } from "../../compiler/emit/problem.ts";
import { certificateFiles, isNewer, type RequiredCertificate } from "../../compiler/model/tls/certificates.ts";
import { tryTo } from "../../support/try-to.ts";
import { assess, buildPath, distinct, type Assessment, type Certificates, type Policy } from "./assess.ts";
import type { CertificateJson, StoresJson } from "./certs-json.ts";
import { readCertificates } from "./containers.ts";
import type { CertificateDirectory } from "./directory.ts";
import { relatedFilesOf, PREVIOUS, TRUST } from "./layout.ts";
import { keyPem } from "./x509.ts";

export interface Entry {
  readonly required: RequiredCertificate;
  /** Undefined in a checkout without keys. */
  key: KeyObject | undefined;
  /** The certificate and its intermediates. Empty if it is missing. */
  chain: Certificates;
  action?: CertificateJson["action"];
  reason?: string | undefined;
  stores?: StoresJson;
  /** The certificate that this run replaced. */
  replaced?: Certificates[number] | undefined;
}

export interface Inventory {
  readonly cluster: string;
  readonly directory: CertificateDirectory;
  readonly policy: Policy;
  readonly entries: readonly Entry[];
  readonly problems: OutputProblem[];
  /** See `findStrayKeys`. */
  readonly strayKeys: readonly string[];
  /** The content of ca.pem. */
  trusted: Certificates;
  /** The CAs that this run added. */
  added?: Certificates;
  archive?: string;
  /** Whether an existing trust.pem had to change. */
  changesTrust?: boolean;
}

/** Empty if the file doesn't exist. */
export function readChain(directory: CertificateDirectory, file: string): Certificates {
  const content = directory.read(file);
  if (content === undefined) return [];
  const chain = readCertificates(content);
  if (chain.length === 0) throw directory.damaged(file, "has no readable certificate in PEM format");
  // The compiler copies the file as text.
  if (isUtf8(content) && content.includes("-----BEGIN CERTIFICATE-----")) return chain;
  const help = "convert it, for example with `openssl x509 -in FILE` or `openssl pkcs7 -print_certs -in FILE`";
  throw directory.damaged(file, "has certificates, but is not a PEM file in UTF-8", help);
}

export function readKey(directory: CertificateDirectory, file: string): KeyObject | undefined {
  const content = directory.read(file);
  if (content === undefined) return undefined;
  const key = tryTo(() => createPrivateKey({ key: content, passphrase: "" }));
  if (key?.asymmetricKeyType !== "rsa") throw directory.damaged(file, "has no unencrypted RSA private key");
  return key;
}

export function readEntry(directory: CertificateDirectory, required: RequiredCertificate): Entry {
  const { file } = required;
  const key = readKey(directory, file);
  const chain = readChain(directory, key === undefined ? relatedFilesOf(file).chain : file);
  if (key !== undefined && chain[0]?.checkPrivateKey(key) !== true)
    throw directory.damaged(file, "has a key that doesn't match its certificate");
  if (key !== undefined) rejectStaleKeyFile(directory, file, chain);
  return { required, key, chain };
}

/** Git updates the .crt file, but not the file with the key. Overwriting the former would undo a renewal. */
function rejectStaleKeyFile(directory: CertificateDirectory, file: string, chain: Certificates): void {
  const committed = relatedFilesOf(file).chain;
  const content = directory.read(committed);
  if (content === undefined || content.toString() === chainPem(chain)) return;
  const certificates = readCertificates(content);
  if (certificates.length === 0) {
    const help = `restore it from Git; if ${directory.displayPath(file)} is known to be current, delete the .crt file instead`;
    throw directory.damaged(committed, "has no readable certificate, so a renewal could go unnoticed", help);
  }
  if (isNewer(certificates, chain)) {
    const help = [
      "if it was issued in a different checkout, copy that checkout's keys here, or run `mesosc certs --recover`",
      "if your CA signed it, move it elsewhere and pass it to --accept; to keep the older certificate, delete the .crt file",
    ].join("\n");
    throw directory.damaged(committed, `has a newer certificate than ${directory.displayPath(file)}`, help);
  }
}

export function pathOf({ chain: [leaf, ...intermediates] }: Entry, { trusted }: Inventory): Certificates {
  return leaf === undefined ? [] : buildPath(leaf, intermediates, trusted);
}

export function assessEntry(entry: Entry, inventory: Inventory): Assessment {
  return assess(entry.required, pathOf(entry, inventory), inventory.trusted, inventory.policy);
}

export function chainPem(chain: Certificates): string {
  return chain.map((each) => each.toString()).join("");
}

export function install(inventory: Inventory, entry: Entry, key: KeyObject, chain: Certificates): void {
  const { directory } = inventory;
  archive(inventory, entry.required.file);
  directory.write(entry.required.file, keyPem(key) + chainPem(chain));
  directory.write(relatedFilesOf(entry.required.file).chain, chainPem(chain));
  entry.replaced = entry.chain[0];
  entry.key = key;
  entry.chain = chain;
}

/** The files of all nodes and clients, including those that the cluster no longer has, and mesosc's own. */
export function issuedFiles(directory: CertificateDirectory): readonly string[] {
  const mesoscFiles = [certificateFiles.mesosc, relatedFilesOf(certificateFiles.mesosc).chain];
  const files = [...directory.list("nodes"), ...directory.list("clients"), ...mesoscFiles];
  return files.filter((file) => /\.(?:pem|crt)$/.test(file) && directory.has(file));
}

/** Copies a file that is about to be replaced to this run's own directory in previous/. Hosts may still use it. */
function archive(inventory: Inventory, file: string): void {
  const { directory } = inventory;
  const content = directory.read(file);
  if (content === undefined) return;
  // The target of a link stays as it is. Unless this run has read it as a certificate, it could be any file of the user.
  const isCertificate =
    file === certificateFiles.ca || inventory.entries.some(({ required }) => required.file === file);
  if (!isCertificate && directory.isMounted(file)) return;
  inventory.archive ??= directory.newArchive();
  directory.write(`${inventory.archive}/${file}`, content);
}

/** Writes and returns the CAs for clients, which include the replaced CAs so that clients work throughout a rotation. */
export function updateClientTrust(inventory: Inventory): Certificates {
  const { directory, trusted, policy } = inventory;
  const files = directory.listAll(PREVIOUS).filter((file) => file.endsWith(`/${certificateFiles.ca}`));
  const previous = files.flatMap((file) => readChain(directory, file));
  const cas = distinct([...trusted, ...previous.filter((each) => each.ca && expiryOf([each]) > policy.now)]);
  // Git may have converted the line endings.
  const current = directory.read(TRUST)?.toString().replaceAll("\r", "");
  if (trusted.length === 0 || current === chainPem(cas)) return cas;
  inventory.changesTrust = current !== undefined;
  // Without previous/, the operator has declared that the old files are no longer deployed.
  if (files.length > 0) archive(inventory, TRUST);
  directory.write(TRUST, chainPem(cas));
  return cas;
}

export function replaceCa(inventory: Inventory, added: Certificates, kept: Certificates = []): void {
  const { directory } = inventory;
  const { ca, caKey, mesosc } = certificateFiles;
  for (const file of [ca, caKey]) archive(inventory, file);
  // `status` uses these copies until the rollout is complete.
  for (const file of [ca, mesosc]) {
    const content = directory.read(file);
    if (content === undefined) continue;
    archive(inventory, `${PREVIOUS}/${file}`);
    directory.write(`${PREVIOUS}/${file}`, content);
  }
  inventory.added = added;
  inventory.trusted = [...added, ...kept];
  directory.remove(caKey);
  directory.write(ca, chainPem(inventory.trusted));
}

/** Whether the directory has any file of a CA, or a certificate from one. */
export function hasCa(directory: CertificateDirectory): boolean {
  const { ca, caKey } = certificateFiles;
  return directory.has(ca) || directory.has(caKey) || issuedFiles(directory).length > 0;
}

/** Called with the number of finished items. */
export type Progress = (done: number, total: number) => void;

/** Keeps Node's thread pool busy, without queuing thousands of keys ahead of the first signature. */
export async function forEachEntry(
  entries: readonly Entry[],
  progress: Progress,
  action: (entry: Entry) => Promise<void>,
): Promise<void> {
  const queue = entries.values();
  let done = 0;
  const work = async (): Promise<void> => {
    for (const entry of queue) {
      await action(entry);
      progress(++done, entries.length);
    }
  };
  await Promise.all(Array.from({ length: 32 }, work));
}
