// Issues certificates with mesosc's own CA.
import { expiryOf } from "../../support/pem.ts";
import { OutputError, outputProblem } from "../../compiler/emit/problem.ts";
import { certificateFiles, type RequiredCertificate } from "../../compiler/model/tls/certificates.ts";
import { assessDates, isIssuedTo, isRoot } from "./assess.ts";
import { caDates, caUnavailable, otherCluster } from "./codes.ts";
import {
  assessEntry,
  forEachEntry,
  hasCa,
  install,
  pathOf,
  readKey,
  replaceCa,
  type Entry,
  type Inventory,
  type Progress,
} from "./inventory.ts";
import { createCa, createKey, createSigner, keyPem, type Issuer } from "./x509.ts";

/** Certificates are backdated by an hour, for hosts whose clocks are behind. */
const CLOCK_SKEW = 3_600_000;
const CA_VALIDITY = 3650 * 86_400_000;

export interface IssueOptions {
  /** These get a new key and certificate, even if they are valid. */
  readonly renew: ReadonlySet<RequiredCertificate>;
  readonly newCa: boolean;
  readonly progress: Progress;
}

export async function issueCertificates(inventory: Inventory, { renew, newCa, progress }: IssueOptions): Promise<void> {
  const { cluster, directory, entries, policy } = inventory;
  if (newCa || !hasCa(directory)) await installNewCa(inventory);
  const isForced = ({ required }: Entry): boolean => newCa || renew.has(required);
  const due = entries.filter((entry) => isForced(entry) || isDue(entry, inventory));
  if (due.length === 0) return;
  for (const entry of due) if (!isForced(entry)) requireOwnCertificate(entry, inventory);
  const issuer = readIssuer(inventory);
  const to = Math.min(policy.now + policy.validitySeconds * 1000, expiryOf([issuer.certificate]));
  const sign = await createSigner(issuer, cluster, { from: policy.now - CLOCK_SKEW, to });
  await forEachEntry(due, progress, async (entry) => {
    const { state, reason } = assessEntry(entry, inventory);
    entry.action = state === "missing" ? "issued" : "renewed";
    if (state !== "missing" && !newCa) entry.reason = entry.key === undefined ? "has no key" : reason;
    // Routine renewals keep the key, because generating thousands of keys takes minutes.
    const keepsKey = !isForced(entry) && state !== "untrusted" && isIssuedTo(entry.required, entry.chain[0]);
    const key = (keepsKey ? entry.key : undefined) ?? (await createKey());
    install(inventory, entry, key, [await sign(entry.required, key)]);
  });
}

function requireOwnCertificate({ required, chain }: Entry, { cluster, directory }: Inventory): void {
  const owner = /^O=([\w.-]+)\nOU=node\n/.exec(chain[0]?.subject ?? "")?.[1];
  if (owner !== undefined && owner !== cluster.slice(0, 64))
    throw new OutputError(outputProblem(otherCluster, { path: directory.displayPath(required.file), owner, cluster }));
}

function isDue(entry: Entry, inventory: Inventory): boolean {
  if (entry.key === undefined) return true;
  const { state } = assessEntry(entry, inventory);
  if (state !== "expiring" && state !== "expired") return state !== "valid";
  // Renewal can't extend a certificate that expires with its CA.
  return expiryOf(entry.chain) < expiryOf(pathOf(entry, inventory).slice(-1));
}

async function installNewCa(inventory: Inventory): Promise<void> {
  const { cluster, directory, policy, trusted } = inventory;
  const to = policy.now + Math.max(CA_VALIDITY, 2 * policy.validitySeconds * 1000);
  const { key, certificate } = await createCa(cluster, { from: policy.now - CLOCK_SKEW, to });
  // Other CAs that the operator added to ca.pem stay, if the replaced one can be identified.
  const oldKey = readKey(directory, certificateFiles.caKey);
  const others = trusted.filter((each) => oldKey === undefined || !each.checkPrivateKey(oldKey));
  replaceCa(inventory, [certificate], others.length < trusted.length ? others : []);
  directory.write(certificateFiles.caKey, keyPem(key));
}

function readIssuer({ directory, trusted, policy }: Inventory): Issuer {
  const { ca, caKey } = certificateFiles;
  const unavailable = (file: string, reason: string): OutputError =>
    new OutputError(
      outputProblem(caUnavailable, { path: directory.displayPath(file), reason, help: directory.adviceToMove(file) }),
    );
  if (trusted.length === 0) throw unavailable(ca, "is missing");
  const key = readKey(directory, caKey);
  if (key === undefined) throw unavailable(caKey, "is missing");
  const certificate = trusted.find((each) => isRoot(each) && each.checkPrivateKey(key));
  if (certificate === undefined) throw unavailable(caKey, `is not the key of a root CA in ${ca}`);
  const { state, reason = "" } = assessDates([certificate], policy);
  if (state === "valid" || state === "expiring") return { key, certificate };
  throw new OutputError(
    outputProblem(caDates, { path: directory.displayPath(ca), reason, isEarly: state !== "expired" }),
  );
}
