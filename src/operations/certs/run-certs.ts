// Brings the certificate directory up to date, or checks it. Only this module leads to the libraries that issue certificates.
//
// For the cluster `prod` with `tls = true` on zk1, zk2 and zk3, the first `mesosc certs` takes these steps:
//
//     inventory.ts   reads an entry for each required certificate   nodes/zk1.pem to nodes/zk3.pem and mesosc.pem are missing
//     issue.ts       creates a CA, and issues them                  a company's CA needs requests.ts and accept.ts instead
//     directory.ts   commits the files                              certificates in certs/prod, keys in secrets/certs/prod
//     report.ts      describes the result                           a row for the CA and for each certificate, all "issued"
import { outputProblem } from "../../compiler/emit/problem.ts";
import {
  certificateFiles,
  requiredCertificates,
  type RequiredCertificate,
} from "../../compiler/model/tls/certificates.ts";
import type { Cluster } from "../../compiler/model/cluster.ts";
import { decodeText, withoutMark } from "../../compiler/text/decode.ts";
import { acceptCertificates, type DeliveredFile } from "./accept.ts";
import { assessDates, type Certificates } from "./assess.ts";
import { caDates, damaged, interrupted } from "./codes.ts";
import { CertificateDirectory } from "./directory.ts";
import { findExposedKeys, rejectOutputDirectory } from "./exposure.ts";
import { chainPem, readChain, readEntry, updateClientTrust, type Entry, type Inventory } from "./inventory.ts";
import { issueCertificates, type IssueOptions } from "./issue.ts";
import { relatedFilesOf } from "./layout.ts";
import { restoreDeployed, type DeployedFile } from "./restore-deployed.ts";
import { reportOf, type CertsReport } from "./report.ts";
import { writeRequests } from "./requests.ts";
import type { Subject } from "./x509.ts";
import { randomBytes } from "node:crypto";
import { createKeyStore, createTrustStore, storeMatches } from "./containers.ts";
import { findStrayKeys } from "../compat/certs/stray-keys.ts";

export interface CertsOptions extends IssueOptions {
  /** The path of the certificate directory, for messages. */
  readonly displayPath: string;
  /** The absolute path of the default output directory. */
  readonly output: string;
  readonly now: number;
  /** Changes nothing on disk. Writes to the directory stay in memory, because only `directory.update` commits them. */
  readonly check: boolean;
  readonly accept: readonly DeliveredFile[];
  /** With `--recover`, the files from the hosts. */
  readonly deployed?: readonly DeployedFile[] | undefined;
  readonly subject: Subject | undefined;
  readonly pkcs12: ReadonlySet<RequiredCertificate>;
}

/** Throws `OutputError` or a system error if the directory can't be used. */
export async function runCerts(cluster: Cluster, options: CertsOptions): Promise<CertsReport> {
  const directory = new CertificateDirectory(
    cluster.certificates.root,
    options.displayPath,
    cluster.certificates.keys?.root,
    cluster.certificates.unusedRoots,
  );
  rejectOutputDirectory(directory, options.output);
  const required = requiredCertificates(cluster);
  // A cluster that needs no certificates must not get a CA or a directory.
  const check = options.check || required.length === 0;
  const run = async (): Promise<Inventory> => {
    if (!check) restoreDeployed(directory, options.deployed ?? []);
    const inventory: Inventory = {
      cluster: cluster.name,
      directory,
      strayKeys: findStrayKeys(directory),
      policy: { ...cluster.certificates, now: options.now },
      trusted: readChain(directory, certificateFiles.ca),
      entries: required.map((each) => readEntry(directory, each)),
      problems: directory.isInterrupted ? [outputProblem(interrupted, { path: directory.displayPath() })] : [],
    };
    if (!check) await updateCertificates(inventory, options);
    const cas = updateClientTrust(inventory);
    for (const entry of inventory.entries.filter((each) => each.required.kind === "client"))
      await updateStores(inventory, entry, cas, { isRequested: options.pkcs12.has(entry.required), check });
    return inventory;
  };
  const inventory = await (check ? run() : directory.update(run));
  if (check) requireCa(inventory);
  checkCaDates(inventory);
  inventory.problems.push(...findExposedKeys(directory));
  return reportOf(inventory, check);
}

async function updateCertificates(inventory: Inventory, options: CertsOptions): Promise<void> {
  const { accept, newCa, subject } = options;
  if (inventory.policy.issuer === "mesosc") {
    // A recovery must not create a CA by itself, and is useful without one.
    const canIssue = options.deployed === undefined || newCa || inventory.directory.has(certificateFiles.caKey);
    if (canIssue) await issueCertificates(inventory, options);
  } else {
    if (accept.length > 0) await acceptCertificates(inventory, accept, newCa);
    // `--new-ca` alone requests all certificates again. With `--accept`, it has only permitted the new CA that signed them.
    await writeRequests(inventory, { ...options, newCa: newCa && accept.length === 0 }, subject);
  }
  for (const { required, key, chain } of inventory.entries)
    if (key !== undefined) inventory.directory.write(relatedFilesOf(required.file).chain, chainPem(chain));
}

/** Reports certificates without ca.pem, as in a checkout to which that file was never committed. */
function requireCa({ directory, entries, trusted, problems }: Inventory): void {
  if (trusted.length > 0 || entries.every(({ chain }) => chain.length === 0)) return;
  const path = directory.displayPath(certificateFiles.ca);
  const help = directory.adviceToMove(certificateFiles.ca) ?? "restore and commit it: it has no key";
  problems.push(outputProblem(damaged, { path, reason: "is missing", help }));
}

function checkCaDates({ directory, entries, trusted, policy, problems }: Inventory): void {
  const path = directory.displayPath(certificateFiles.ca);
  for (const ca of trusted) {
    const { state, reason } = assessDates([ca], policy);
    if (reason !== undefined && entries.some(({ chain }) => chain.at(-1)?.checkIssued(ca)))
      problems.push(outputProblem(caDates, { path, reason, isEarly: state === "not-yet-valid" }));
  }
}

/**
 * Keeps the clients' PKCS#12 stores in step with their certificates.
 * Does nothing for a client that has no stores, unless they are requested.
 */
async function updateStores(
  { directory }: Inventory,
  entry: Entry,
  trusted: Certificates,
  { isRequested, check }: { readonly isRequested: boolean; readonly check: boolean },
): Promise<void> {
  const { required, key, chain } = entry;
  const { keyStore, trustStore, password: passwordFile } = relatedFilesOf(required.file);
  if (!directory.has(passwordFile)) {
    if (!isRequested && !directory.has(keyStore)) return;
    directory.write(passwordFile, randomBytes(18).toString("hex"));
  }
  if (key === undefined) return;
  const password = withoutMark(decodeText(directory.read(passwordFile) ?? Buffer.of())).replace(/[\r\n]+$/, "");
  // Java rejects other passwords.
  if (!/^[ -~]+$/.test(password))
    throw directory.damaged(
      passwordFile,
      "is not one line of printable ASCII characters",
      "choose such a password, or remove the file to get a random one",
    );
  const isCurrent = async (file: string, certificates: Certificates): Promise<boolean> => {
    const content = directory.read(file);
    return content !== undefined && (await storeMatches(content, certificates, password));
  };
  const [hasChain, hasCas] = [await isCurrent(keyStore, chain), await isCurrent(trustStore, trusted)];
  if (!hasChain) directory.write(keyStore, await createKeyStore(required.name, key, chain, password));
  if (!hasCas) directory.write(trustStore, await createTrustStore(trusted, password));
  const changed = check ? "outdated" : "written";
  entry.stores = { keyStore, trustStore, passwordFile, state: hasChain && hasCas ? "current" : changed };
}
